"""Bring a database to this version, after a copy of it; go on without a key that is lost."""

from collections.abc import Collection

import click
from flask import Flask

from govern.cli import databases
from govern.cli.application import make_app, opened
from govern.cli.archives import Manifest
from govern.cli.backup import write_copy
from govern.cli.copies import BEFORE_UPGRADE
from govern.cli.locks import nothing_running
from govern.cli.migrating import migrate_database, require_version, revisions
from govern.cli.other_users import check_unused
from govern.kernel.errors import GovernError, RuleBrokenError
from govern.services.audit.keys import SIGNING, VARIABLES, key_file, signing_key
from govern.services.audit.rules.heads import fingerprint, public_bytes


@click.command()
@click.option("--no-backup", is_flag=True, help="Skip the backup, if you have just made one yourself.")
def upgrade(*, no_backup: bool) -> None:
    """Back up the database and upgrade it to this version. Stop the server and the background service first."""
    upgrade_database(make_app(), copy_first=not no_backup, always_alone=True)
    click.echo("The database is up to date.")


def upgrade_database(
    app: Flask, lost: Collection[str] = (), *, copy_first: bool = True, always_alone: bool = False
) -> None:
    """Copy a database of an older version, unchecked, so that no flaw stops it; then ``migrate_database``.

    RuleBrokenError while anything else uses a database of an older version: an older server would go on writing rows
    that the log does not know. With ``always_alone``, also one of this version.
    """
    with opened(app):
        there, needed = revisions()
        database = databases.of_application()
    is_older = there is not None and there < needed
    if not is_older and not always_alone:
        migrate_database(app, lost)
        return
    instance = app.config["GOVERN"].instance
    with nothing_running(database, instance):
        check_unused(database, instance)
        if is_older and copy_first:
            _copy_before_upgrade(app)
            check_unused(database, instance)  # the copy takes time, and our locks do not stop an older release
        migrate_database(app, lost)


def _copy_before_upgrade(app: Flask) -> None:
    file = app.config["GOVERN"].instance / f"{BEFORE_UPGRADE}{Manifest.stamp()}.zip"
    with opened(app):
        try:
            write_copy(lambda _verdict: file)
        except GovernError as error:
            raise RuleBrokenError(
                f"No backup could be made, so nothing was upgraded. {error}\n"
                "With a backup of your own, run: govern upgrade --no-backup"
            ) from error
        if misfit := databases.of_application().find_misfit():
            click.echo(misfit.text, err=True)
    click.echo("That is the installation before the upgrade. It is deleted with the nightly backups of its day.")


@click.command("replace-key")
@click.argument("lost", nargs=-1, required=True, type=click.Choice(list(VARIABLES)))
def replace_key(lost: tuple[str, ...]) -> None:
    """Replace a key that is lost for good; the audit log records it. Stop the server and background service first.

    Check your backups first: each contains both keys. A key saved in the place of the lost one becomes the new key.
    """
    app = make_app()
    with opened(app):
        if revisions()[0] is None:
            require_version()
    upgrade_database(app, lost, always_alone=True)
    with opened(app):
        for name in dict.fromkeys(lost):
            place = key_file(name) if key_file(name).exists() else VARIABLES[name]
            click.echo(f"The {name} key is replaced. Copy {place} to every other server, and make a backup.")
        if SIGNING in lost:
            click.echo(
                "What the old key signed stays valid. Give everybody who verifies your bundles the new fingerprint: "
                + fingerprint(public_bytes(signing_key()))
            )
