"""Copies of a whole installation: database, keys and files in one zip with a manifest (backup), and back (restore)."""

import os
import re
import shutil
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from secrets import token_hex
from tempfile import mkdtemp

import click
from flask import Flask
from sqlalchemy import event

from govern import config
from govern.cli import databases, refuse, services
from govern.cli.archives import Manifest, Verdict, file_digest, find_verdict, read_archive, write_archive
from govern.cli.checking import note_outcome, require_database, run_checks
from govern.cli.locks import RUNNING, WORKING, nothing_running
from govern.cli.running import COMMAND_LINE, make_app, migrate_database, mode_of, opened, require_version, revisions
from govern.database import WRITE, set_mode
from govern.extensions import db
from govern.kernel.errors import InputError, RuleBrokenError, WrongKeyError
from govern.people.installation.rules import Event
from govern.services.audit.keys import VARIABLES

SECRET = "GOVERN_SECRET_KEY"  # noqa: S105 - the name of a variable
DATABASE = "GOVERN_DATABASE_URL"
FLAWED = "-flawed"
COPIES = re.compile(rf"govern-\d{{8}}T\d{{6}}Z({FLAWED})?\.zip")
"""Those that got their name here; what somebody has named is never deleted."""
ASIDE = "before-restore-"
BEFORE_UPGRADE = "before-upgrade-"
WORK = ".restore-"


@click.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--keep", type=click.IntRange(1), help="FILE is a folder: keep so many copies there, the newest.")
def backup(file: Path, keep: int | None) -> None:
    """Write a consistent copy of the database, the keys and the files to FILE, while the server goes on, and check it.

    In a folder it gets a name with the time. A copy with flaws is written too, and the command ends with 1. The last
    copy that passed the check is never deleted.
    """
    app = make_app()
    try:
        _check_place(file, app.config["GOVERN"].instance, counted=bool(keep))
        with opened(app):
            written, verdict = write_copy(lambda found: _name(file, found))
        if keep:
            _rotate(written, keep)
    except Exception as error:
        note_outcome(app, failed=Event.BACKUP_FAILED, reason=str(error))
        raise
    if verdict is None:
        click.echo("The copy is not checked, because the database is of another version. Run: govern upgrade")
    elif verdict.flaws:
        note_outcome(app, failed=Event.BACKUP_FLAWED, mended=[Event.BACKUP_FAILED])
        refuse(
            *verdict.flaws,
            f"THE RECORD DOES NOT PASS THE CHECK. {written} holds it with these flaws, "
            "and is restored only with --accept-flaws. Keep the older copies.",
        )
    else:
        note_outcome(app, mended=[Event.BACKUP_FAILED, Event.BACKUP_FLAWED, Event.CHECK_FAILED])
        click.echo("The copy passes every check.")


def _check_place(file: Path, instance: Path, *, counted: bool) -> None:
    if counted and not file.is_dir():
        raise click.UsageError(f"{file} is no folder: --keep counts the copies in one. Make it, or mount its disk.")
    folder = file if file.is_dir() else file.absolute().parent
    if not folder.is_dir():
        raise click.ClickException(f"There is no folder {folder}. Make it, or mount the disk it lies on.")
    if folder.resolve().is_relative_to(instance.resolve()):
        raise click.ClickException(
            f"{file} lies in the instance folder itself. Keep copies elsewhere, best on another machine."
        )


def _name(file: Path, verdict: Verdict | None) -> Path:
    """A flawed copy says so in a name that is made here, and never takes the place of another copy."""
    mark = FLAWED if verdict and verdict.flaws else ""
    if file.is_dir():
        return file / f"govern-{Manifest.stamp()}{mark}.zip"
    return file.with_stem(file.stem + mark) if file.exists() else file


def write_copy(name: Callable[[Verdict | None], Path]) -> tuple[Path, Verdict | None]:
    """Copy the application's installation, and record that; ``name`` says where to, once the copy is checked.

    A database of another version is copied without a verdict: the checks are written for this one.
    """
    from govern.services.audit.queries.verification import find_wrong_keys

    there, needed = revisions()
    if there is None:
        require_version()
    settings, database = config.current(), databases.of_application()
    elsewhere = [variable for variable in (*VARIABLES.values(), SECRET) if os.environ.get(variable)]
    with _work_folder(settings.instance) as work:
        copy = work / database.copy_name
        manifest = Manifest.now(
            engine=database.engine, revision=there or "", database=copy.name, keys_elsewhere=elsewhere
        )
        with database.copied(copy) as view:
            verdict = _judge(settings, view) if there == needed else None
        files = {
            f"instance/{path.relative_to(settings.instance).as_posix()}": path
            for path in _files(settings.instance, database)
        }
        file = name(verdict)
        digest = write_archive(file, manifest, {copy.name: copy} | files, verdict)
    click.echo(f"{file}: {file.stat().st_size:,} bytes, SHA-256 {digest}")
    for variable in elsewhere:
        click.echo(f"{variable} comes from the environment and is not in the copy: keep it somewhere safe as well.")
    set_mode(WRITE)
    if not find_wrong_keys():  # an entry made with another key would spoil the log
        _record("backup.made", digest, {"bytes": file.stat().st_size})
    db.session.commit()
    return file, verdict


def _judge(settings: config.Settings, view: databases.View) -> Verdict:
    """Check the copy, not the database that goes on changing beside it."""
    from govern.app import create_app
    from govern.voting.secret_ballots.queries import has_sealed_ballots

    with opened(create_app(replace(settings, database_url=view.url))):
        if view.begin:
            event.listen(db.engine, "begin", lambda connection: connection.exec_driver_sql(view.begin))
        flaws = _list_flaws()
        return Verdict(flaws, sealed_ballots=not flaws and has_sealed_ballots())


def _list_flaws() -> list[str]:
    """The one check of a copy, when it is made and when it is restored."""
    return [str(fault) for finding in run_checks() for fault in finding.faults]


def _rotate(newest: Path, keep: int) -> None:
    """Delete all but ``keep`` copies, and never the last that passed; while none did, none that was never checked."""
    others = [path for path in newest.parent.iterdir() if COPIES.fullmatch(path.name) and path != newest]
    verdicts = {path: find_verdict(path) for path in (newest, *sorted(others, reverse=True))}
    good = next((path for path, verdict in verdicts.items() if verdict and not verdict.flaws), None)
    for path, verdict in list(verdicts.items())[keep:]:
        if verdict and path == good:
            click.echo(f"{path} stays: it is the last copy that passed the check.", err=True)
            if verdict.sealed_ballots:
                click.echo(
                    "It holds sealed ballots of a secret vote. With the holders' passphrases it shows who voted how: "
                    "mend the record soon, so that this copy can go.",
                    err=True,
                )
        elif good or verdict:
            path.unlink()


@click.command()
@click.argument("file", type=click.Path(path_type=Path, exists=True, dir_okay=False))
@click.option("--force", is_flag=True, help="Replace what is there; it is set aside, not deleted.")
@click.option("--accept-flaws", is_flag=True, help="Restore a copy that does not pass the check; its flaws are named.")
def restore(file: Path, *, force: bool, accept_flaws: bool) -> None:
    """Bring an installation back from FILE. Stop the server and the worker first.

    It sends no mail until you confirm that it replaces the original.
    """
    folder = Path(os.environ.get("GOVERN_INSTANCE", "instance")).absolute()
    here = config.with_file(os.environ)
    target = databases.of_settings(here, folder)
    occupied = [*_files(folder, target), *target.contents()]
    if occupied and not force:
        refuse(
            f"There is an installation already: {', '.join(str(one) for one in occupied[:3])}. "
            "Restore into an empty folder and database, or add --force to set the present one aside."
        )
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    with _work_folder(folder) as work:
        manifest, copy = read_archive(file, work), work / "instance"
        _check_fit(file, manifest, target)
        copy.mkdir(exist_ok=True, mode=0o700)
        changes = _settle(copy, here)
        plan = services.find_plan(folder) or services.find_plan(copy)
        aside = folder / f"{ASIDE}{manifest.stamp()}"
        with nothing_running(target, folder):
            with target.replaced(work / manifest.database, aside) as url:
                flaws = _prove(_app_in(copy, url), file_digest(file), manifest.made_at, accept_flaws=accept_flaws)
            _move_in(copy, folder, aside, target)
    for flaw in flaws:
        click.echo(flaw.replace(str(copy), str(folder)), err=True)
    result = "IT HAS THE FLAWS ABOVE" if flaws else "every check holds"
    click.echo(f"Restored the copy of {manifest.made_at}; {result}.")
    if aside.exists() or target.set_aside:
        click.echo(f"What was there before is in {target.set_aside or aside}.")
    for change in changes:
        click.echo(change)
    if plan:
        _write_services(plan)
    click.echo("It sends no mail yet. If it replaces the original, run: govern confirm-restore")


def _check_fit(file: Path, manifest: Manifest, target: databases.Database) -> None:
    missing = [name for name in manifest.keys_elsewhere if name in VARIABLES.values() and not os.environ.get(name)]
    if missing:
        raise InputError(f"The copy was made with {' and '.join(missing)} in the environment: set it before restoring.")
    if manifest.engine != target.engine:
        raise InputError(
            f"{file} holds a copy from {manifest.engine}, but {DATABASE} names a database of "
            f"{target.engine}. Restore into the same kind of database."
        )


def _settle(copy: Path, here: Mapping[str, str]) -> list[str]:
    """Give the copy the settings of the place it is restored into; returns a sentence for each that changes.

    Its secret stays, which has signed the links people hold. Its database never does.
    """
    then = config.read_file(copy / config.FILE)
    given = {name: here[name] for name in config.IN_FILE if name in here and name != SECRET}
    now = {DATABASE: ""} | given
    if SECRET not in then and not os.environ.get(SECRET) and mode_of(os.environ, copy) == config.PRODUCTION:
        now[SECRET] = here.get(SECRET) or token_hex(32)
    changed = {name: value for name, value in now.items() if value != then.get(name, "")}
    if changed:
        config.store(copy, changed)
    return [f"{name} is not that of the copy: {_shown(name, value)}." for name, value in changed.items()]


def _shown(name: str, value: str) -> str:
    if name == DATABASE:
        return f"it is {databases.without_password(value)}" if value else "the database is in the instance folder"
    return "this machine has its own" if name in {SECRET, "GOVERN_MAIL_URL"} else f"it is {value}"


def _prove(app: Flask, digest: str, made_at: str, *, accept_flaws: bool) -> Sequence[str]:
    """Bring the restored installation to this version where it lies, and check it; returns the flaws accepted."""
    from govern.people.installation.actions import note_restored, raise_alarm

    has_keys = True
    try:
        migrate_database(app)
    except WrongKeyError:  # a flaw like others, which the check names
        has_keys = False
    with opened(app):
        flaws = _list_flaws()
        if flaws and not accept_flaws:
            told = "The copy does not pass the check, nothing was restored. To take it as it is, add --accept-flaws."
            raise InputError([told, *flaws])
        set_mode(WRITE)
        note_restored()
        if flaws:
            raise_alarm(Event.CHECK_FAILED)
        if has_keys:
            _record("backup.restored", digest, {"made_at": made_at, "flaws": len(flaws)})
        db.session.commit()
    return flaws


def _write_services(plan: services.Plan) -> None:
    """For this folder, this account and this Python; backups go to the usual place where theirs is missing here."""
    try:
        services.make_backup_folder(plan.backups)
    except (RuleBrokenError, OSError):
        click.echo(f"There is no folder {plan.backups} here. To use it again, run: govern setup --backups FOLDER")
        plan = replace(plan, backups=services.Plan().backups)
        services.make_backup_folder(plan.backups)
    settings = config.load(mode=mode_of(os.environ))
    services.write_services(settings, plan)
    click.echo(f"The services are written anew; the daily backup goes to {plan.backups}.")
    click.echo("If this is a trial, leave the next commands out: they would replace the services of the original.")
    services.show_next(settings)


@click.command("confirm-restore")
def confirm_restore() -> None:
    """Say that the restored copy replaces the original, which no longer runs: its mails go out from now on."""
    from govern.people.installation import actions

    with opened(make_app()):
        require_database()
        set_mode(WRITE)
        actions.confirm_restore(COMMAND_LINE)
        db.session.commit()
    click.echo("Confirmed. Mails go out again.")


def _app_in(instance: Path, url: str) -> Flask:
    from govern.app import create_app

    env = os.environ | {"GOVERN_INSTANCE": str(instance), DATABASE: url}
    return create_app(config.load(env, mode=mode_of(env)))


def _record(action: str, digest: str, after: dict[str, object]) -> None:
    from govern.services.audit.actions import record

    record(COMMAND_LINE, action, "backup", digest[:16], after={"sha256": digest} | after)


@contextmanager
def _work_folder(folder: Path) -> Iterator[Path]:
    """A private folder beside what is copied, so that moving is renaming; gone afterwards."""
    work = Path(mkdtemp(prefix=WORK, dir=folder))
    try:
        yield work
    finally:
        shutil.rmtree(work, ignore_errors=True)


def _files(folder: Path, database: databases.Database) -> list[Path]:
    """The installation's files, without the database, locks, and what restoring and upgrading leave behind."""
    own = database.paths()
    return [
        path
        for path in sorted(folder.rglob("*"))
        if path.is_file()
        and not path.is_symlink()
        and path not in own
        and path.name not in {RUNNING, WORKING}
        and not path.relative_to(folder).parts[0].startswith((ASIDE, BEFORE_UPGRADE, WORK))
    ]


def _move_in(source: Path, folder: Path, aside: Path, database: databases.Database) -> None:
    for path in _files(folder, database):
        _move(path, aside / path.relative_to(folder))
    for path in _files(source, database):
        to = folder / path.relative_to(source)
        if to not in database.paths():  # a file of that name that lay unused beside the original's database
            _move(path, to)


def _move(path: Path, to: Path) -> None:
    to.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    path.rename(to)
