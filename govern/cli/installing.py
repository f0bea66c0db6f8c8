"""Make an installation that runs by itself: settings, cluster, services and an address with HTTPS."""

import os
from dataclasses import replace
from pathlib import Path
from secrets import token_hex
from urllib.parse import urlsplit

import click
lazy from idna import IDNAError, encode

from govern import config
from govern.cli.application import describe_unused_database, make_app
from govern.cli.founding import answer, found, show_link
from govern.cli.services import KEEP, PORT, Plan, find_plan, make_backup_folder, show_next, write_services
from govern.config import Settings
from govern.kernel.errors import RuleBrokenError
lazy from govern.services.notifications.actions.composing import read_sender
lazy from govern.services.notifications.actions.server_url import guess_server, read_server, server_url


@click.command()
@click.option("--address", help="Web address of the cluster, such as govern.example.org.")
@click.option("--mail", help="Mail server: HOST, HOST:PORT or a URL with name and password; empty: later.")
@click.option("--mail-from", help="Address that emails come from.  [default: the name at the mail server]")
@click.option("--name", help="Name of the cluster.")
@click.option("--zone", help="Time zone for its deadlines, such as Europe/Lisbon.")
@click.option("--country", help="Its country, such as MX: sets paper size and formats, and suggests the currency.")
@click.option("--currency", help="Currency of its accounts, such as EUR.")
@click.option("--admin-email", help="Email address of the first administrator.")
@click.option("--admin-name", help="Full name of the first administrator.")
@click.option("--locale", help="Language of the cluster.  [default: en]")
@click.option("--backups", type=click.Path(path_type=Path), help="Folder of the daily backups.  [default: ~/backups]")
@click.option("--keep", type=click.IntRange(1), help=f"Number of daily backups to keep.  [default: {KEEP}]")
@click.option("--port", type=click.IntRange(1, 65535), help=f"Port of the server behind the proxy.  [default: {PORT}]")
def setup(  # noqa: PLR0913 - one option per answer
    *,
    address: str | None,
    mail: str | None,
    mail_from: str | None,
    backups: Path | None,
    keep: int | None,
    port: int | None,
    **cluster: str | None,
) -> None:
    """Set up a cluster with everything it needs to run: settings, services, a daily backup and a proxy with HTTPS.

    You are asked for anything that you do not give as an option. All files go into the instance folder, and you are
    told where to copy them. Run it again to rewrite the services: the cluster and your other settings are kept.
    """
    if warning := describe_unused_database():
        click.echo(warning, err=True)
    settings = _store_settings(address, mail, mail_from)
    before = find_plan(settings.instance) or Plan()
    plan = Plan(port or before.port, (backups or before.backups).absolute(), keep or before.keep)
    if backups or not find_plan(settings.instance):  # a disk that is away today does not stop a new sign-in link
        make_backup_folder(plan.backups)
    link = found(make_app(), **cluster)
    if write_services(settings, plan) or not cluster["admin_email"]:
        show_next(settings)
    show_link(link)


def _store_settings(address: str | None, mail: str | None, mail_from: str | None) -> Settings:
    """Write the settings that are given or asked for; those that are there stay."""
    env = config.with_file(os.environ)
    instance = Path(env.get("GOVERN_INSTANCE", "instance")).absolute()
    if (instance / "demo.key").exists():
        raise RuleBrokenError(
            f"{instance} contains the demo. Move it (mv {instance} {instance}-demo), then run this again."
        )
    values = {name: env[name] for name in config.IN_FILE if name in env}
    values.setdefault("GOVERN_SECRET_KEY", token_hex(32))
    first = "GOVERN_ORIGIN" not in values
    if address is not None or first:
        values["GOVERN_ORIGIN"] = answer("--address", "Web address, such as govern.example.org", address, _read_origin)
        # Govern does not speak HTTPS itself, so such an address means one proxy in front of it.
        values["GOVERN_PROXIES"] = "1" if values["GOVERN_ORIGIN"].startswith("https:") else "0"
    if mail is not None or (first and "GOVERN_MAIL_URL" not in values):
        values |= _ask_mail_settings(mail, mail_from, urlsplit(values["GOVERN_ORIGIN"]).hostname or "")
    instance.mkdir(parents=True, exist_ok=True, mode=0o700)
    config.store(instance, values)
    return config.load()


def _read_origin(text: str) -> str:
    """The address with https:// unless another way is given; a name with other letters as servers know it."""
    address = text.strip()
    if "://" not in address:
        address = f"https://{address}"
    try:
        parts = urlsplit(address)
        host = encode(parts.hostname or "", uts46=True).decode()
        port = f":{parts.port}" if parts.port else ""
    except IDNAError, ValueError:
        host = port = ""
    if not host or parts.scheme not in {"http", "https"} or parts.path.strip("/") or parts.query or parts.username:
        raise click.UsageError(f"{text} is not a web address. Use one like govern.example.org.")
    return f"{parts.scheme}://{host}{port}"


def _ask_mail_settings(given: str | None, sender: str | None, domain: str) -> dict[str, str]:
    """The settings of the mail server; none when it is to be set later."""
    question = "Mail server, such as mail.example.org (empty: set it later in the browser)"
    text = answer("--mail", question, given, str, "")
    if not text.strip():
        return {}
    server = read_server(text) if "://" in text else guess_server(text)
    if given is None:
        user = click.prompt(
            "Your user name at the mail server (leave empty if none is needed)", default="", show_default=False
        )
        password = click.prompt("Your password there", hide_input=True) if user else ""
        server = replace(server, user=user, password=password)
    if not sender:
        sender = server.user if "@" in server.user else f"govern@{domain}"
    read_sender(sender)
    return {"GOVERN_MAIL_URL": server_url(server), "GOVERN_MAIL_FROM": sender}
