"""``govern backup``: database, keys and files in one zip with a manifest."""

import os
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime
from functools import partial
from pathlib import Path

import click
from flask import Flask
from sqlalchemy import event
from sqlalchemy.exc import DatabaseError

from govern import config
from govern.cli import databases
from govern.cli.application import make_app, opened
from govern.cli.archives import Manifest, Verdict, write_archive
from govern.cli.checking import note_outcome, run_checks
from govern.cli.copies import SECRET_VARIABLE, list_installation_files, note_unfinished, record_backup, work_folder
from govern.cli.migrating import require_version, revisions
from govern.cli.refusing import refuse
from govern.cli.rotation import FLAWED, rotate
from govern.database import WRITE, set_mode
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.people.installation.rules.alarms import Event
from govern.services.audit.keys import VARIABLES
from govern.system.rules.tasks import Step
lazy from govern.app import create_app
lazy from govern.services.audit.queries.key_check import find_wrong_keys
lazy from govern.system.actions.findings import store_check
lazy from govern.system.queries.findings import count_accepted
lazy from govern.voting.secret_ballots.queries.exposure import has_sealed_ballots, list_wiped_periods

Progress = Callable[[Step, float], None]
"""Hears the step, and which share of it is done. It stops the backup by raising."""


@click.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--keep", type=click.IntRange(1), help="If FILE is a folder, the number of backups to keep there.")
def backup(file: Path, keep: int | None) -> None:
    """Back up the database, keys and files to FILE, and check the backup. The server can keep running.

    If FILE is a folder, the backup is named after the time. A backup that fails the check is still written, with exit
    status 1. The last backup that passed is never deleted.
    """
    make_backup(make_app(), file, keep)


def make_backup(app: Flask, file: Path, keep: int | None, progress: Progress = lambda _step, _share: None) -> None:
    """Do all that the command does: it raises or ends the alarms, prints, and leaves by SystemExit after flaws."""
    try:
        check_place(file, app.config["GOVERN"].instance, counted=bool(keep))
        with opened(app):
            written, verdict = write_copy(lambda found: name_copy(file, found), progress=progress)
            # Before older copies are deleted: they may be the last that this server can restore.
            check_restorable(written)
            wiped = _list_wiped() if keep and verdict and not verdict.flaws else []
        if keep:
            rotate(written, keep, app.config["GOVERN"].instance, wiped)
    except Exception as error:
        note_outcome(app, failed=Event.BACKUP_FAILED, reason=str(error))
        raise
    if verdict is None:
        click.echo("The backup was not checked, because the database is from another version. Run: govern upgrade")
        return
    failed, mended = alarms_after(verdict)
    note_outcome(app, failed=failed, mended=mended)
    if verdict.flaws:
        refuse(
            *verdict.flaws,
            f"THE RECORD DOES NOT PASS THE CHECK. {written} contains these errors, and can only be restored with "
            "--accept-flaws. Keep the older backups.",
        )
    if verdict.accepted:
        click.echo(f"The backup passes every check. Accepted errors: {verdict.accepted}.")
    else:
        click.echo("The backup passes every check.")


def check_restorable(file: Path) -> None:
    """Refuse to count a copy that this server could not restore. It stays, because a newer server can."""
    misfit = databases.of_application().find_misfit()
    if misfit is None:
        return
    if misfit.is_certain:
        raise RuleBrokenError(
            _("%(reason)s %(file)s has been kept, and so have all older backups.", reason=misfit.text, file=file.name)
        )
    click.echo(misfit.text, err=True)


def alarms_after(verdict: Verdict) -> tuple[Event | None, list[Event]]:
    """Return the alarm that a backup with this verdict raises, and those that it ends."""
    if verdict.flaws:
        return Event.BACKUP_FLAWED, [Event.BACKUP_FAILED]
    return None, [Event.BACKUP_FAILED, Event.BACKUP_FLAWED, Event.CHECK_FAILED]


def check_place(file: Path, instance: Path, *, counted: bool = False) -> None:
    if counted and not file.is_dir():
        raise click.UsageError(f"{file} is not a folder, and --keep needs one. Create it, or mount its disk.")
    folder = file if file.is_dir() else file.absolute().parent
    if not folder.is_dir():
        raise click.ClickException(f"There is no folder {folder}. Create it, or mount its disk.")
    if folder.resolve().is_relative_to(instance.resolve()):
        raise click.ClickException(
            f"{file} is inside the instance folder. Keep backups elsewhere, ideally on another machine."
        )


def name_copy(file: Path, verdict: Verdict | None) -> Path:
    """Return where a copy goes. A flawed one says so in its name, and never takes the place of another copy."""
    mark = FLAWED if verdict and verdict.flaws else ""
    if file.is_dir():
        return file / f"govern-{Manifest.stamp()}{mark}.zip"
    if file.exists():
        misfit = databases.of_application().find_misfit()
        if misfit and misfit.is_certain:
            mark = FLAWED
        return file.with_stem(file.stem + mark)
    return file


def write_copy(
    name: Callable[[Verdict | None], Path], *, progress: Progress = lambda _step, _share: None, is_kept: bool = True
) -> tuple[Path, Verdict | None]:
    """Copy the application's installation, and record that; ``name`` says where to, once the copy is checked.

    A database of another version is copied without a verdict: the checks are written for this one. A copy that
    is not kept counts as no backup.
    """
    there, needed = revisions()
    if there is None:
        require_version()
    settings = config.current()
    database = databases.of_application()
    elsewhere = [variable for variable in (*VARIABLES.values(), SECRET_VARIABLE) if os.environ.get(variable)]
    with work_folder(settings.instance) as work:
        copy = work / database.copy_name
        manifest = Manifest.now(
            engine=database.engine, revision=there or "", database=copy.name, keys_elsewhere=elsewhere
        )
        progress(Step.COPYING, 0)
        began_at = clock.now()
        findings: list[Finding] = []
        verdict = None
        with database.copied(copy) as view:
            if there == needed:
                findings, verdict = _check_copy(settings, view, progress)
        progress(Step.WRITING, 0)
        files = {
            f"instance/{path.relative_to(settings.instance).as_posix()}": path
            for path in list_installation_files(settings.instance, database)
        }
        file = name(verdict)
        note_unfinished(work, file)
        digest = write_archive(file, manifest, {copy.name: copy} | files, verdict)
    if is_kept:
        click.echo(f"{file}: {file.stat().st_size:,} bytes, SHA-256 {digest}")
    for variable in elsewhere:
        click.echo(f"{variable} comes from the environment and is not in the backup: keep it somewhere safe as well.")
    set_mode(WRITE)
    if is_kept and not find_wrong_keys():  # an entry made with another key would spoil the log
        record_backup("backup.made", digest, {"bytes": file.stat().st_size})
    if verdict is not None:
        store_check(findings, began_at)
    db.session.commit()
    return file, verdict


def _list_wiped() -> list[tuple[datetime, datetime]]:
    return list_wiped_periods()


def _check_copy(settings: config.Settings, view: databases.View, progress: Progress) -> tuple[list[Finding], Verdict]:
    """Check the copy, not the database that goes on changing beside it."""
    with opened(create_app(replace(settings, database_url=view.url))):
        if view.begin:
            event.listen(db.engine, "begin", lambda connection: connection.exec_driver_sql(view.begin))
        findings = run_checks(progress=partial(progress, Step.CHECKING))
        try:
            is_sealed = has_sealed_ballots()
        except DatabaseError:  # the copy of a damaged record is still written
            is_sealed = True
    flaws = [str(fault) for finding in findings for fault in finding.faults]
    return findings, Verdict(flaws, is_sealed, count_accepted(findings))
