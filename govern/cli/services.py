"""What makes an installation run by itself: services and a timer for systemd, and a proxy that speaks HTTPS (Caddy)."""

import os
import re
import shlex
import sys
from dataclasses import dataclass, field
from pathlib import Path
from pwd import getpwuid
from urllib.parse import urlsplit

import click

from govern.config import Settings
from govern.kernel.errors import RuleBrokenError

FOLDER = "services"
PROXY = "Caddyfile"
COMMAND = "govern"
SNIPPET = "/etc/caddy/govern.caddy"
PORT = 8000
KEEP = 14
SERVICE = """\
[Unit]
Description=Govern: {about}
After=network-online.target postgresql.service
Wants=network-online.target

[Service]
{more}User={user}
Environment={instance}
ExecStart={command}
NoNewPrivileges=yes
PrivateTmp=yes
ProtectSystem=full
"""
ALWAYS = """\
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
"""
TIMER = """\
[Unit]
Description=Govern: a backup every night

[Timer]
OnCalendar=*-*-* 03:30:00
Persistent=yes

[Install]
WantedBy=timers.target
"""
SCRIPT = """\
#!/bin/sh
# The command of this installation. Root runs it as the installation's account, so that its files stay that account's.
[ -n "$GOVERN_INSTANCE" ] || export GOVERN_INSTANCE={instance}
[ "$(id -u)" != 0 ] || exec runuser -u {user} -- {python} -P -m govern "$@"
exec {python} -P -m govern "$@"
"""


@dataclass(frozen=True, slots=True)
class Plan:
    """What was chosen for the services; ``keep``: how many backups stay in ``backups``."""

    port: int = PORT
    backups: Path = field(default_factory=lambda: Path.home() / "backups")
    keep: int = KEEP


def find_plan(instance: Path) -> Plan | None:
    """Read the choices back from the services of an instance folder; None where none were written."""
    if not (instance / FOLDER).is_dir():
        return None
    serve = _read_command(instance / FOLDER / "govern.service")
    backup = _read_command(instance / FOLDER / "govern-backup.service")
    usual = Plan()
    backups = usual.backups
    if backup and backup[-1].startswith("/"):
        backups = Path(backup[-1])
    return Plan(
        port=_read_option(serve, "--port") or usual.port,
        backups=backups,
        keep=_read_option(backup, "--keep") or usual.keep,
    )


def _read_command(service: Path) -> list[str]:
    """Return the words of the command that a service starts; none if there is no such service."""
    if not service.exists():
        return []
    line = re.search(r"^ExecStart=(.*)", service.read_text(), re.MULTILINE)
    if line is None:
        return []
    # systemd wants these two signs doubled.
    command = line[1].replace("$$", "$").replace("%%", "%")
    return shlex.split(command)


def _read_option(words: list[str], option: str) -> int | None:
    found = re.search(rf" {option}[ =](\d+)", " ".join(words))
    return int(found[1]) if found else None


def make_backup_folder(folder: Path) -> None:
    """Make it, unless it seems to lie on a disk that is not mounted: below a folder that is missing or empty."""
    if folder.is_file():
        raise RuleBrokenError(f"{folder} is a file, perhaps an old backup. Move it away: mv {folder} {folder}.zip")
    above = folder.parent
    is_there = above.is_dir() and (above.is_mount() or any(above.iterdir()))
    if not (folder.is_dir() or is_there or folder.is_relative_to(Path.home())):
        raise RuleBrokenError(f"There is no folder {folder}. Mount its disk, and create it there.")
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)


def write_services(settings: Settings, plan: Plan) -> bool:
    """Write the files into the instance folder; returns whether any is new or has changed."""
    (settings.instance / FOLDER).mkdir(exist_ok=True)
    port = [] if plan.port == PORT else ["--port", str(plan.port)]
    words = {"instance": str(settings.instance), "user": _current_account(), "python": sys.executable}
    files = {
        f"{FOLDER}/govern.service": _service(settings, "the pages", "serve", *port) + ALWAYS,
        f"{FOLDER}/govern-worker.service": _service(settings, "emails, deadlines and the audit log", "work") + ALWAYS,
        f"{FOLDER}/govern-backup.service": _service(
            settings, "a backup", "backup", "--keep", str(plan.keep), str(plan.backups), more="Type=oneshot\n"
        ),
        f"{FOLDER}/govern-backup.timer": TIMER,
        COMMAND: SCRIPT.format(**{name: shlex.quote(word) for name, word in words.items()}),
    }
    if settings.https:
        files[PROXY] = f"{urlsplit(settings.origin).netloc} {{\n\treverse_proxy 127.0.0.1:{plan.port}\n}}\n"
    paths = {settings.instance / name: text for name, text in files.items()}
    changed = [path for path, text in paths.items() if not path.exists() or path.read_text() != text]
    for path in changed:
        path.write_text(paths[path])
    return bool(changed)


def show_next(settings: Settings) -> None:
    """Print the commands that are left to whoever may change the machine."""
    folder = Path(shlex.quote(str(settings.instance)))
    if os.geteuid() == 0:
        click.echo("\nGovern would run as root. It is safer to create an account for it, and run this as that account.")
    for path in (sys.prefix, sys.base_prefix):
        # PrivateTmp gives each service empty temporary folders of its own.
        if re.match(r"(/var)?/tmp/", os.path.realpath(path)):
            click.echo(f"\nThe services cannot run the Python in {path}, a temporary folder. Install it elsewhere.")
    click.echo(
        f"\nTo start it now and with the machine, run as root:\n"
        f"  install {folder / COMMAND} /usr/local/bin/\n"
        f"  cp {folder / FOLDER}/* /etc/systemd/system/\n"
        "  systemctl daemon-reload\n"
        "  systemctl enable govern govern-worker govern-backup.timer\n"
        "  systemctl restart govern govern-worker govern-backup.timer"
    )
    if settings.https:
        click.echo(
            f"\nTo open {settings.origin} with HTTPS, run as root (Debian: apt install caddy):\n"
            f"  install -m 644 {folder / PROXY} {SNIPPET}\n"
            f"  grep -q {SNIPPET} /etc/caddy/Caddyfile || printf '\\nimport {SNIPPET}\\n' >> /etc/caddy/Caddyfile\n"
            "  systemctl reload caddy\n"
            "Other sites stay as they are. If /etc/caddy/Caddyfile names this address itself, remove that block first."
        )
    click.echo()


def _current_account() -> str:
    return getpwuid(os.geteuid()).pw_name


def _service(settings: Settings, about: str, *command: str, more: str = "") -> str:
    return SERVICE.format(
        about=about,
        more=more,
        user=_current_account(),
        instance=_quoted(f"GOVERN_INSTANCE={settings.instance}"),
        command=" ".join(map(_quoted, (sys.executable, "-P", "-m", "govern", *command))).replace("$", "$$"),
    )


def _quoted(word: str) -> str:
    """As systemd reads it back; a word without anything special stays as it is."""
    word = word.replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%")
    return f'"{word}"' if set(word) & set(" \t'\"\\;") else word
