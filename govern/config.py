"""Settings: GOVERN_* variables and, where they say nothing, the file settings.env of the instance folder.

No secret has a default; production refuses to start without one. How mail is sent can be changed in the browser, so it
is read whenever it is needed.
"""

import os
import stat
import time
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from secrets import token_hex
from urllib.parse import urlsplit

from flask import current_app

DEMO = "demo"
PRODUCTION = "production"
MODES = (PRODUCTION, DEMO, "test")
SHORTEST_SECRET = 32
THREADS = 8
"""Of each server process. Python works in one at a time; the others let ballots pass a passphrase or a PDF."""
WRITING_TRIES = 50
WRITING_PAUSE = 0.02
SECOND_STEPS = ("", "staff", "all")
FILE = "settings.env"
MAIL = ("GOVERN_MAIL_URL", "GOVERN_MAIL_FROM", "GOVERN_MAIL_CA_FILE")
IN_FILE = (
    "GOVERN_DATABASE_URL",
    "GOVERN_SECRET_KEY",
    "GOVERN_ORIGIN",
    "GOVERN_PROXIES",
    "GOVERN_SECOND_STEP",
    *MAIL,
)
DEFAULT_ORIGIN = "http://127.0.0.1:8000"
NOBODY = "govern@localhost"
ROOT = Path(__file__).parent
# A link to the folder beside the package; some programs that unpack an archive of the code lose it.
MIGRATIONS = ROOT / "migrations" if (ROOT / "migrations").is_dir() else ROOT.parent / "migrations"


class SettingsError(Exception):
    """A setting is missing or wrong; the message says which and what to do."""


@dataclass(frozen=True, slots=True)
class Settings:
    """What the installation decides.

    ``instance``: folder for the database, keys and logs. ``proxies``: how many stand before Govern, each adding its
    X-Forwarded headers. ``second_step``: who must sign in with one (staff, all, "" = nobody).
    """

    mode: str
    instance: Path
    database_url: str
    secret_key: str
    origin: str = DEFAULT_ORIGIN
    mail_url: str = ""
    mail_from: str = NOBODY
    mail_ca_file: str = ""
    https: bool = False
    proxies: int = 0
    second_step: str = ""

    @property
    def is_demo(self) -> bool:
        """True for the demonstration, where sign-in without a password is offered on this machine only."""
        return self.mode == DEMO


def load(environ: Mapping[str, str] | None = None, *, mode: str | None = None) -> Settings:
    """Read the environment and the file; SettingsError when production lacks what it needs."""
    env = os.environ if environ is None else environ
    chosen = mode or env.get("GOVERN_MODE", PRODUCTION)
    if chosen not in MODES:
        raise SettingsError(f"GOVERN_MODE is {chosen!r}; use one of {', '.join(MODES)}.")
    instance = Path(env.get("GOVERN_INSTANCE", "instance")).absolute()
    mail_url, mail_from, mail_ca_file = (env.get(name, "") for name in MAIL)
    env = with_file(env)
    origin = env.get("GOVERN_ORIGIN", DEFAULT_ORIGIN).rstrip("/")
    return Settings(
        mode=chosen,
        instance=instance,
        database_url=database_url(env.get("GOVERN_DATABASE_URL", ""), instance),
        secret_key=_secret_key(env.get("GOVERN_SECRET_KEY", ""), instance, chosen),
        origin=origin,
        mail_url=mail_url,
        mail_from=mail_from or NOBODY,
        mail_ca_file=mail_ca_file,
        https=origin.startswith("https://"),
        proxies=_count(env.get("GOVERN_PROXIES", "0")),
        second_step=_whose(env.get("GOVERN_SECOND_STEP", "")),
    )


def load_production() -> Settings:
    """``load`` for serving others; SettingsError in any other mode: its secrets are made up, its doors open."""
    if (mode := os.environ.get("GOVERN_MODE", PRODUCTION)) != PRODUCTION:
        raise SettingsError(
            f"GOVERN_MODE is {mode!r}, and only {PRODUCTION} is served to others. To see the demonstration: govern demo"
        )
    return load()


def backup_folder(instance: Path) -> Path:
    """Where ``govern run`` keeps its backups: GOVERN_BACKUPS, or else beside the instance folder."""
    if given := os.environ.get("GOVERN_BACKUPS"):
        return Path(given).absolute()
    if instance.name == "instance":
        return instance.with_name("backups")
    # Several installations may lie side by side, and none may delete the copies of another.
    return instance.with_name(f"{instance.name}-backups")


def is_in_container() -> bool:
    """Tell whether this is Govern's own image, where advice must name Docker's commands."""
    return bool(os.environ.get("GOVERN_CONTAINER"))


def with_file(env: Mapping[str, str]) -> dict[str, str]:
    """``env``, and for what it leaves out the file of its instance folder; SettingsError when others can read that."""
    path = Path(env.get("GOVERN_INSTANCE", "instance")).absolute() / FILE
    if path.exists():
        _refuse_open(path)
    return read_file(path) | {name: value for name, value in env.items() if value}


def read_file(path: Path) -> dict[str, str]:
    """The settings in the file, none when there is no file; SettingsError naming the line that holds none."""
    try:
        lines = path.read_text().splitlines()
    except FileNotFoundError, NotADirectoryError:
        return {}
    found = {}
    for number, line in enumerate(lines, 1):
        name, _equals, value = line.partition("=")
        if line.strip() and not line.startswith("#"):
            if name not in IN_FILE:
                raise SettingsError(f"{path}, line {number}: {name!r} is no setting. There are {', '.join(IN_FILE)}.")
            found[name] = _unquoted(value.strip())
    return found


def _unquoted(value: str) -> str:
    """Take away quotes around the whole value, as shells and systemd do."""
    quote = value[:1]
    inside = value[1:-1]
    is_quoted = quote in {'"', "'"} and value[1:].endswith(quote) and quote not in inside
    return inside if is_quoted else value


def store(instance: Path, values: Mapping[str, str]) -> None:
    """Write settings into the file, which only its owner can read; all else in it stays, and an empty value goes."""
    if wrong := next((name for name, value in values.items() if len(value.splitlines()) > 1), None):
        raise SettingsError(f"{wrong} must be one line.")
    path = instance / FILE
    before = path.read_text().splitlines() if path.exists() else []
    lines = [line for line in before if line.partition("=")[0] not in values]
    lines += [f"{name}={value}" for name, value in values.items() if value]
    write_private(path, "\n".join([*lines, ""]))


def write_private(path: Path, text: str) -> None:
    """Replace the file in one step by one that only its owner can read."""
    unfinished = path.with_name(f".{path.name}.{token_hex(4)}")
    with os.fdopen(os.open(unfinished, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    unfinished.replace(path)


def current() -> Settings:
    """The settings with the mail server of this moment: the variables go before what was set in the browser."""
    settings: Settings = current_app.config["GOVERN"]
    url, sender, ca_file = (read_file(settings.instance / FILE).get(name, "") for name in MAIL)
    return replace(
        settings,
        mail_url=settings.mail_url or url,
        mail_from=(sender or NOBODY) if settings.mail_from == NOBODY else settings.mail_from,
        mail_ca_file=settings.mail_ca_file or ca_file,
    )


def address(path: str) -> str:
    """The full address of a page of this installation, for mails and files: its origin and ``path`` ("/tasks/7")."""
    settings: Settings = current_app.config["GOVERN"]
    return settings.origin + path


def sender() -> str:
    """Who mails come from: "Govern <govern@example.org>"."""
    return current().mail_from


def secret() -> str:
    """The key this installation signs addresses with."""
    settings: Settings = current_app.config["GOVERN"]
    return settings.secret_key


def private_file(path: Path, make: str) -> str:
    """The text of ``path``, written with ``make`` and mode 0600 when it does not exist yet."""
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        _refuse_open(path)
        return _written(path)
    with os.fdopen(handle, "w") as file:
        file.write(make)
    return make


def _refuse_open(path: Path) -> None:
    if path.stat().st_mode & (stat.S_IRWXG | stat.S_IRWXO):
        raise SettingsError(f"{path} can be read by others; run: chmod 600 {path}")


def _written(path: Path) -> str:
    """The text of a file that another process may be writing at this instant; an empty key is no key."""
    for _try in range(WRITING_TRIES):
        if text := path.read_text().strip():
            return text
        time.sleep(WRITING_PAUSE)
    raise SettingsError(f"{path} is empty: whoever made it did not finish. Remove it and start again.")


def database_url(given: str, instance: Path) -> str:
    """``given`` as SQLAlchemy wants it, or the file in ``instance`` when empty; SettingsError for another kind."""
    if not given:
        return f"sqlite:///{instance / 'govern.db'}"
    try:
        _ = urlsplit(given).port
    except ValueError:
        raise SettingsError("GOVERN_DATABASE_URL names a port that is no number. Write one such as 5432.") from None
    if given.startswith(("postgresql://", "postgres://")):
        return "postgresql+psycopg://" + given.split("://", 1)[1]
    if given.startswith(("sqlite:///", "postgresql+psycopg://")):
        return given
    raise SettingsError("GOVERN_DATABASE_URL must start with sqlite:/// or postgresql://.")


def _secret_key(given: str, instance: Path, mode: str) -> str:
    if mode == PRODUCTION:
        if len(given) < SHORTEST_SECRET or (instance / "demo.key").exists():
            raise SettingsError(
                "GOVERN_SECRET_KEY must hold at least 32 characters, and the instance folder must not be a demo's. "
                "A new installation gets one by: govern setup"
            )
        return given
    return given or private_file(instance / f"{mode}.key", token_hex(32))


def _count(text: str) -> int:
    if not text.isdigit():
        raise SettingsError("GOVERN_PROXIES must be a whole number: how many proxies stand before Govern.")
    return int(text)


def _whose(text: str) -> str:
    if text not in SECOND_STEPS:
        raise SettingsError("GOVERN_SECOND_STEP says who must use one: staff, all, or empty for nobody.")
    return text
