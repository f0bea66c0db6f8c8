"""``govern import``: members, past payments or a standard from a file; and taking an import back."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import click

from govern.cli.application import make_app, opened
from govern.cli.comparing import read_path
from govern.cli.migrating import require_database
from govern.cli.refusing import refuse
from govern.database import READ_FIRST, in_mode
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import GovernError, InputError, NotFoundError
lazy from govern.finance.banking.actions.past import import_past, undo_past
lazy from govern.finance.banking.queries.past import get_past_import, last_past_import
lazy from govern.finance.banking.queries.past import plan_of as plan_of_payments
lazy from govern.people.members.actions.import_undo import undo_import
lazy from govern.people.members.actions.importing import apply_import, upload_import
lazy from govern.people.members.queries.imports import get_run, last_run, plan_of
lazy from govern.services.cluster.queries import find_cluster
lazy from govern.standards.actions.importing import import_edition
lazy from govern.standards.rules.faults import stray_duties
lazy from govern.standards.rules.reading import LONGEST, Reading, read_standard

MOST_WARNINGS_PRINTED = 20


@click.group("import")
def import_group() -> None:
    """Import members, past payments or a standard, or undo an import."""


@import_group.command("members")
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--map", "map_file", type=click.Path(path_type=Path), help='JSON file: {"field": "heading"}.')
@click.option("--dry-run", is_flag=True, help="Show what would happen, without saving anything.")
@click.option("--skip-refused", is_flag=True, help="Import the rest, without the refused rows.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def members(file: Path, map_file: Path | None, *, dry_run: bool, skip_refused: bool, as_json: bool) -> None:
    """Create and update members from FILE. If any row is refused, nothing is imported."""
    content = _read(file)
    given = _read_map(map_file)
    with opened(make_app()), in_mode(READ_FIRST):
        require_database()
        report, faults = _import_members(file.name, content, given, dry_run=dry_run, skip_refused=skip_refused)
    if as_json:
        click.echo(json.dumps(report, ensure_ascii=False))
    else:
        _print_members_report(report, dry_run=dry_run, written=not faults)
    _refuse_rows(file, faults)


def _refuse_rows(file: Path, faults: list[dict[str, Any]]) -> None:
    if faults:
        rows = (f"{file}: row {fault['row']}, {fault['field']}: {fault['why']}" for fault in faults)
        refuse(*rows, "Nothing was written. Correct these rows, or leave them out with --skip-refused.")


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise InputError(f"{path}: {error.strerror}") from None


def _read_map(path: Path | None) -> dict[str, str]:
    if path is None:
        return {}
    try:
        given: Any = json.loads(_read(path))
    except ValueError:
        given = None
    if not isinstance(given, dict) or not all(isinstance(value, str) for value in given.values()):
        raise InputError(f'{path}: a map must be one JSON object of strings, such as {{"name": "Company"}}.')
    return given


def _import_members(
    name: str, content: bytes, given: dict[str, str], *, dry_run: bool, skip_refused: bool
) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """The report and the rows that stop the import; a dry run is rolled back whatever it finds."""
    today = clock.today(zone_of_cluster())
    plan = plan_of(content, given, today=today)
    report = plan.report()
    faults = [] if skip_refused else report["refused"]
    if dry_run or faults or not (plan.created or plan.changed):
        db.session.rollback()
        return report, faults
    run = upload_import(SYSTEM, file_name=name, content=content, given=given, today=today)
    apply_import(SYSTEM, run, today=today, skip_refused=skip_refused)
    db.session.commit()
    return report | {"run": run.id}, []


def zone_of_cluster() -> str:
    """The zone of the cluster; one sentence when there is no cluster to import into yet."""
    cluster = find_cluster()
    if cluster is None:
        raise GovernError("There is no cluster yet to import members into. Set it up first.")
    return cluster.zone


def _print_members_report(report: dict[str, Any], *, dry_run: bool, written: bool) -> None:
    verb = "would be " if dry_run or not written else ""
    click.echo(
        f"{report['created']} {verb}created, {report['changed']} {verb}changed, {report['unchanged']} unchanged, "
        f"{len(report['refused'])} refused."
    )
    if report["new_categories"]:
        names = ", ".join(report["new_categories"])
        click.echo(f"New categories: {names}. Where your members vote in colleges, assign one to each.")
    if report["ignored_columns"]:
        click.echo(f"Columns left out: {', '.join(report['ignored_columns'])}. Name them with --map if they matter.")
    if people := report.get("people"):
        click.echo(f"People named: {people}. The import invites nobody; do it in the browser, under Members.")
    warned = [*report.get("warnings", []), *report.get("likely_duplicates", [])]
    for told in warned[:MOST_WARNINGS_PRINTED]:
        click.echo(f"row {told['row']}, {told['field']}: {told['why']}")
    if len(warned) > MOST_WARNINGS_PRINTED:
        click.echo(f"and {len(warned) - MOST_WARNINGS_PRINTED} more such rows; --json lists them all.")
    if "run" in report:
        click.echo(f"This is import {report['run']}. Undo it with: govern import undo {report['run']}")


@import_group.command("undo")
@click.argument("run", type=int, required=False)
def undo(run: int | None) -> None:
    """Undo the import of members numbered RUN, or the last one."""
    with opened(make_app()):
        require_database()
        try:
            found = last_run() if run is None else get_run(run)
        except NotFoundError:
            raise GovernError(f"There is no import {run}.") from None
        undo_import(SYSTEM, found)
        number = found.id
        db.session.commit()
    click.echo(f"Import {number} is undone.")


@import_group.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--map", "map_file", type=click.Path(path_type=Path), help='JSON file: {"field": "heading"}.')
@click.option("--dry-run", is_flag=True, help="Show what would happen, without saving anything.")
@click.option("--skip-refused", is_flag=True, help="Import the rest, without the refused rows.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def payments(file: Path, map_file: Path | None, *, dry_run: bool, skip_refused: bool, as_json: bool) -> None:
    """Record the past payments of FILE (member or invoice, date, amount), all of them or nothing."""
    content = _read(file)
    given = _read_map(map_file)
    with opened(make_app()), in_mode(READ_FIRST):
        require_database()
        report, faults = _import_payments(file.name, content, given, dry_run=dry_run, skip_refused=skip_refused)
    if as_json:
        click.echo(json.dumps(report, ensure_ascii=False))
    else:
        _print_payments_report(report, written=not dry_run and not faults)
    _refuse_rows(file, faults)


def _import_payments(
    name: str, content: bytes, given: dict[str, str], *, dry_run: bool, skip_refused: bool
) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Return the report and the rows that stop the import; a dry run is rolled back whatever it finds."""
    today = clock.today(zone_of_cluster())
    report: dict[str, Any] = plan_of_payments(content, given, today=today).report()
    faults = [] if skip_refused else report["refused"]
    if dry_run or faults:
        db.session.rollback()
        return report, faults
    run, _plan = import_past(
        SYSTEM, file_name=name, content=content, given=given, today=today, skip_refused=skip_refused
    )
    if run is not None:
        report["run"] = run.id
    db.session.commit()
    return report, []


def _print_payments_report(report: dict[str, Any], *, written: bool) -> None:
    verb = "" if written else "would be "
    click.echo(
        f"{report['created']} {verb}recorded, {report['unchanged']} recorded before, {len(report['refused'])} refused."
    )
    for line in report.get("warnings", ()):
        click.echo(f"row {line['row']}: {line['why']}")
    if "run" in report:
        click.echo(f"This is import {report['run']}. Undo it with: govern import undo-payments {report['run']}")


@import_group.command("undo-payments")
@click.argument("run", type=int, required=False)
def undo_payments(run: int | None) -> None:
    """Undo the import of past payments numbered RUN, or the last one."""
    with opened(make_app()):
        require_database()
        try:
            found = last_past_import() if run is None else get_past_import(run)
        except NotFoundError:
            raise GovernError(f"There is no import of payments {run}.") from None
        number = found.id
        count = undo_past(SYSTEM, found)
        db.session.commit()
    noun = "payment" if count == 1 else "payments"
    click.echo(f"Import {number} is undone: {count} {noun} reversed.")


@import_group.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--dry-run", is_flag=True, help="Show the draft without saving it. No database is needed.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def standard(file: Path, *, dry_run: bool, as_json: bool) -> None:
    """Draft an edition of a standard from FILE (Word, PDF, Markdown or plain text), all of it or nothing."""
    read = read_standard(read_path(file, LONGEST))
    read = replace(read, title=read.title or file.stem)
    where = ""
    if not dry_run and not read.refused:
        where = _draft(read)
    if as_json:
        click.echo(json.dumps(read.report, ensure_ascii=False))
    else:
        duties = sum(each["level"] is not None for each in read.passages)
        click.echo(
            f"{read.title}, edition {read.edition}: {len(read.passages)} passages, {duties} of them with a duty."
        )
        if unconfirmed := sum(block.pending is not None for block in read.blocks):
            click.echo(f"Paragraphs to confirm: {unconfirmed}. In the draft, choose who they apply to.")
        for why, words in read.asides:
            click.echo(f"{why}: {words}")
        for block in stray_duties(read.blocks):
            click.echo(f"reads like a duty, but is not a clause: {block.words}")
        click.echo(f"The draft has been saved. Continue at {where}" if where else "Nothing was written.")
    for each in read.refused:
        click.echo(f"{file}: line {each['line']}: {each['why']}", err=True)
    if read.refused:
        raise SystemExit(1)


def _draft(read: Reading) -> str:
    with opened(make_app()):
        require_database()
        edition = import_edition(SYSTEM, read)
        db.session.commit()
        return f"/standards/editions/{edition.id}"
