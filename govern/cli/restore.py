"""``govern restore``: bring an installation back from a backup, and confirm that it replaces the original."""

import os
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, tzinfo
from pathlib import Path
from secrets import token_hex
from typing import IO
from zoneinfo import ZoneInfoNotFoundError

import click
from flask import Flask

from govern import config
from govern.cli import databases, services
from govern.cli.application import describe_assumed_origin, mode_of, opened
from govern.cli.archives import Manifest, file_digest, read_archive
from govern.cli.checking import run_checks
from govern.cli.copies import (
    DATABASE_VARIABLE,
    SECRET_VARIABLE,
    SET_ASIDE_PREFIX,
    list_installation_files,
    record_backup,
    work_folder,
)
from govern.cli.encryption import ask_for_key, decrypt_backup, is_encrypted
from govern.cli.locks import nothing_running
from govern.cli.migrating import migrate_database
from govern.database import WRITE, set_mode
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import InputError, RuleBrokenError, WrongKeyError
from govern.kernel.local_time import zone_here
from govern.kernel.messages import gettext as _
from govern.people.installation.rules.alarms import Event
from govern.services.audit.keys import VARIABLES
lazy from govern.app import create_app
lazy from govern.people.installation.actions import note_restored, raise_alarm
lazy from govern.system.actions.findings import store_check
lazy from govern.system.actions.tasks import forget_tasks


class FlawedCopyError(InputError):
    """The copy is whole, but does not pass the check. The first of ``faults`` says so, the others name the flaws."""


@click.command()
@click.argument("file", type=click.Path(path_type=Path, exists=True, dir_okay=False))
@click.option("--force", is_flag=True, help="Replace what is there; it is set aside, not deleted.")
@click.option("--accept-flaws", is_flag=True, help="Restore a backup that fails the check, and list its errors.")
@click.option(
    "--recovery-key",
    "key_file",
    type=click.File(errors="replace"),
    help="File with the key of a downloaded backup. Without it, the key is asked for.",
)
def restore(file: Path, key_file: IO[str] | None, *, force: bool, accept_flaws: bool) -> None:
    """Restore an installation from FILE. Stop the server and the background service first.

    It sends no email until you confirm that it replaces the original.
    """
    plan = restore_backup(file, ask_for_key(file, key_file), force=force, accept_flaws=accept_flaws)
    if config.is_in_container():
        # The copy may come from a machine with systemd, whose services are of no use here.
        click.echo("Start Govern again: docker compose up -d")
    elif plan:
        _write_services(plan)
    # Said here too, because after the confirmation its email is already written.
    if assumed := describe_assumed_origin():
        click.echo(assumed, err=True)
    prefix = "docker compose exec govern " if config.is_in_container() else ""
    click.echo(f"It sends no email yet. If it replaces the original, run: {prefix}govern confirm-restore")


def restore_backup(file: Path, recovery_key: str, *, force: bool, accept_flaws: bool) -> services.Plan | None:
    """Restore into the instance folder and say what was done; return the plan of its services, if it has any."""
    folder = Path(os.environ.get("GOVERN_INSTANCE", "instance")).absolute()
    here = config.with_file(os.environ)
    target = databases.of_settings(here, folder)
    occupied = [*list_installation_files(folder, target), *target.contents()]
    if occupied and not force:
        raise RuleBrokenError(
            f"There is an installation already: {', '.join(str(one) for one in occupied[:3])}. "
            "Restore into an empty folder and database, or add --force to set the present one aside."
        )
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    with work_folder(folder) as work:
        archive = file
        if is_encrypted(file):
            archive = work / "decrypted.zip"
            decrypt_backup(file, archive, recovery_key)
        manifest = read_archive(archive, work)
        copy = work / "instance"
        _check_fit(manifest, target)
        copy.mkdir(exist_ok=True, mode=0o700)
        changes = _adopt_local_settings(copy, here)
        plan = services.find_plan(folder) or services.find_plan(copy)
        aside = folder / f"{SET_ASIDE_PREFIX}{manifest.stamp()}"
        with nothing_running(target, folder):
            with target.replaced(work / manifest.database, aside) as url:
                flaws, zone = _upgrade_and_check(
                    _app_in(copy, url), file_digest(archive), manifest.made_at, accept_flaws=accept_flaws
                )
            _move_in(copy, folder, aside, target)
    for flaw in flaws:
        click.echo(flaw.replace(str(copy), str(folder)), err=True)
    result = "IT HAS THE ERRORS ABOVE" if flaws else "it passes every check"
    made_at = datetime.fromisoformat(manifest.made_at).astimezone(zone)
    click.echo(f"Restored the backup of {made_at:%Y-%m-%d %H:%M} {zone}; {result}.")
    if aside.exists() or target.set_aside:
        click.echo(f"What was there before is in {target.set_aside or aside}.")
    for change in changes:
        click.echo(change)
    return plan


def _check_fit(manifest: Manifest, target: databases.Database) -> None:
    missing = [name for name in manifest.keys_elsewhere if name in VARIABLES.values() and not os.environ.get(name)]
    if missing:
        raise InputError(
            f"The backup was made with {' and '.join(missing)} in the environment: set it before restoring."
        )
    if manifest.engine == target.engine:
        return
    if isinstance(target, databases.SQLiteDatabase):
        raise InputError(
            _(
                "This is a PostgreSQL backup, but this installation uses SQLite. Set GOVERN_DATABASE_URL to an "
                "empty PostgreSQL database, then start again. If you use Docker, copy the three PostgreSQL lines "
                "from the manual into the .env file.",
            )
        )
    raise InputError(
        _(
            "This is an SQLite backup, but this installation uses PostgreSQL. Restore the backup to a new "
            "installation where GOVERN_DATABASE_URL is not set. You can move to PostgreSQL afterwards.",
        )
    )


def _adopt_local_settings(copy: Path, local: Mapping[str, str]) -> list[str]:
    """Give the copy the settings of the place it is restored into; return a sentence for each that changes."""
    copied = config.read_file(copy / config.FILE)
    # The copy's database is never used: it may be the original, which still runs.
    wanted = {DATABASE_VARIABLE: ""}
    for name in config.IN_FILE:
        # The copy's secret stays, because it has signed the links that people hold.
        if name in local and name != SECRET_VARIABLE:
            wanted[name] = local[name]
    has_secret = SECRET_VARIABLE in copied or os.environ.get(SECRET_VARIABLE)
    if not has_secret and mode_of(os.environ, copy) == config.PRODUCTION:
        wanted[SECRET_VARIABLE] = local.get(SECRET_VARIABLE) or token_hex(32)

    changed = {name: value for name, value in wanted.items() if value != copied.get(name, "")}
    if changed:
        config.store(copy, changed)
    return [f"{name} differs from the backup: {_describe_setting(name, value)}." for name, value in changed.items()]


def _describe_setting(name: str, value: str) -> str:
    """Say what a setting is now, without printing a password."""
    if name in {SECRET_VARIABLE, "GOVERN_MAIL_URL"}:
        return "this machine has its own"
    if name != DATABASE_VARIABLE:
        return f"it is {value}"
    if value:
        return f"it is {databases.without_password(value)}"
    return "the database is in the instance folder"


def _upgrade_and_check(app: Flask, digest: str, made_at: str, *, accept_flaws: bool) -> tuple[Sequence[str], tzinfo]:
    """Bring the restored installation to this version and check it; return the flaws accepted, and its zone."""
    has_keys = True
    try:
        migrate_database(app)
    except WrongKeyError:  # a flaw like others, which the check names
        has_keys = False
    with opened(app):
        findings = run_checks()
        flaws = [str(fault) for finding in findings for fault in finding.faults]
        if flaws and not accept_flaws:
            told = "The backup does not pass the check. Nothing was restored. To restore it anyway, add --accept-flaws."
            raise FlawedCopyError([told, *flaws])
        set_mode(WRITE)
        note_restored()
        forget_tasks()
        store_check(findings, clock.now())
        if flaws:
            raise_alarm(Event.CHECK_FAILED)
        if has_keys:
            record_backup("backup.restored", digest, {"made_at": made_at, "flaws": len(flaws)})
        db.session.commit()
        zone = _zone_of_copy()
    return flaws, zone


def _zone_of_copy() -> tzinfo:
    try:
        return zone_here()
    except ZoneInfoNotFoundError, ValueError:
        # A zone that this machine lacks must not undo the restore; ``govern doctor`` names it.
        return UTC


def _write_services(plan: services.Plan) -> None:
    """For this folder, this account and this Python; backups go to the usual place where theirs is missing here."""
    try:
        services.make_backup_folder(plan.backups)
    except RuleBrokenError, OSError:
        click.echo(f"There is no folder {plan.backups} here. To use it again, run: govern setup --backups FOLDER")
        plan = replace(plan, backups=services.Plan().backups)
        services.make_backup_folder(plan.backups)
    settings = config.load(mode=mode_of(os.environ))
    services.write_services(settings, plan)
    click.echo(f"The services have been rewritten; the daily backup goes to {plan.backups}.")
    click.echo("If this is a trial, leave the next commands out: they would replace the services of the original.")
    services.show_next(settings)


def _app_in(instance: Path, url: str) -> Flask:
    env = os.environ | {"GOVERN_INSTANCE": str(instance), DATABASE_VARIABLE: url}
    return create_app(config.load(env, mode=mode_of(env)))


def _move_in(source: Path, folder: Path, aside: Path, database: databases.Database) -> None:
    for path in list_installation_files(folder, database):
        _move(path, aside / path.relative_to(folder))
    for path in list_installation_files(source, database):
        to = folder / path.relative_to(source)
        if to not in database.paths():  # a file of that name that lay unused beside the original's database
            _move(path, to)


def _move(path: Path, to: Path) -> None:
    to.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    path.rename(to)
