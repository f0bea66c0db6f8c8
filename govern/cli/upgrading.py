"""Bring a database to this version, after a copy of it; go on without a key that is lost."""

from collections.abc import Collection

import click
from flask import Flask

from govern.cli import databases
from govern.cli.archives import Manifest
from govern.cli.copies import BEFORE_UPGRADE, write_copy
from govern.cli.locks import nothing_running
from govern.cli.running import make_app, migrate_database, opened, require_version, revisions
from govern.kernel.errors import GovernError, RuleBrokenError
from govern.services.audit.keys import SIGNING, VARIABLES, key_file, signing_key
from govern.services.audit.rules.heads import fingerprint, public_bytes


@click.command()
@click.option("--no-backup", is_flag=True, help="Make no copy first: you have just made one in another way.")
def upgrade(*, no_backup: bool) -> None:
    """Bring an existing database to this version. It is copied first."""
    (migrate_database if no_backup else upgrade_database)(make_app())
    click.echo("The database is up to date.")


def upgrade_database(app: Flask, lost: Collection[str] = ()) -> None:
    """Copy a database of an older version, unchecked, so that no flaw stops it; then ``migrate_database``."""
    with opened(app):
        there, needed = revisions()
        if there is not None and there < needed:
            file = app.config["GOVERN"].instance / f"{BEFORE_UPGRADE}{Manifest.stamp()}.zip"
            try:
                write_copy(lambda _verdict: file)
            except GovernError as error:
                raise RuleBrokenError(
                    f"No copy could be made, so nothing was upgraded. {error}\n"
                    "With a backup of your own, run: govern upgrade --no-backup"
                ) from error
            click.echo("That is the installation before the upgrade. Delete the file when the new version works.")
    migrate_database(app, lost)


@click.command("replace-key")
@click.argument("lost", nargs=-1, required=True, type=click.Choice(list(VARIABLES)))
def replace_key(lost: tuple[str, ...]) -> None:
    """Go on with a new key where one is lost for good; the audit log records it. Stop server and worker first.

    Look in your backups before: each holds both keys. A key that lies in the place of the lost one becomes the new one.
    """
    app = make_app()
    with opened(app):
        if revisions()[0] is None:
            require_version()
        database = databases.of_application()
    with nothing_running(database, app.config["GOVERN"].instance):
        upgrade_database(app, lost)
    with opened(app):
        for name in dict.fromkeys(lost):
            place = key_file(name) if key_file(name).exists() else VARIABLES[name]
            click.echo(f"The {name} key is replaced. Copy {place} to every other server, and make a backup.")
        if SIGNING in lost:
            click.echo(
                "What the old key signed stays valid. Tell all who verify your bundles the new fingerprint: "
                + fingerprint(public_bytes(signing_key()))
            )
