"""``govern import payments``: record past payments from a file, and take such an import back."""

import json
from pathlib import Path
from typing import Any

import click

from govern.cli.importing import _read, _read_map, import_group, zone_of_cluster
from govern.kernel.errors import GovernError


@import_group.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--map", "map_file", type=click.Path(path_type=Path), help='JSON file: {"field": "heading"}.')
@click.option("--dry-run", is_flag=True, help="Say what would happen and write nothing.")
@click.option("--skip-refused", is_flag=True, help="Go on without the refused rows.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def payments(file: Path, map_file: Path | None, *, dry_run: bool, skip_refused: bool, as_json: bool) -> None:
    """Record the past payments of FILE (member or invoice, date, amount), all of them or nothing."""
    from govern.cli.checking import require_database
    from govern.cli.running import make_app, opened
    from govern.database import READ_FIRST, in_mode

    content, given = _read(file), _read_map(map_file)
    with opened(make_app()), in_mode(READ_FIRST):
        require_database()
        report, faults = _record(file.name, content, given, dry_run=dry_run, skip_refused=skip_refused)
    if as_json:
        click.echo(json.dumps(report, ensure_ascii=False))
    else:
        _tell(report, written=not dry_run and not faults)
    for fault in faults:
        click.echo(f"{file}: row {fault['row']}, {fault['field']}: {fault['why']}", err=True)
    if faults:
        click.echo("Nothing was written. Correct these rows, or leave them out with --skip-refused.", err=True)
        raise SystemExit(1)


def _record(
    name: str, content: bytes, given: dict[str, str], *, dry_run: bool, skip_refused: bool
) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """The report and the rows that stop the import; a dry run is rolled back whatever it finds."""
    from govern.extensions import db
    from govern.finance.banking.actions.past import import_past
    from govern.finance.banking.queries.past import plan_of
    from govern.kernel import clock
    from govern.kernel.actor import SYSTEM

    today = clock.today(zone_of_cluster())
    report: dict[str, Any] = plan_of(content, given, today=today).report()
    faults = [] if skip_refused else report["refused"]
    if dry_run or faults:
        db.session.rollback()
        return report, faults
    run, _plan = import_past(
        SYSTEM, file_name=name, content=content, given=given, today=today, skip_refused=skip_refused
    )
    number = run.id if run is not None else None
    db.session.commit()
    return report | ({"run": number} if number is not None else {}), []


def _tell(report: dict[str, Any], *, written: bool) -> None:
    verb = "" if written else "would be "
    click.echo(
        f"{report['created']} {verb}recorded, {report['unchanged']} recorded before, {len(report['refused'])} refused."
    )
    for line in report.get("warnings", ()):
        click.echo(f"row {line['row']}: {line['why']}")
    if "run" in report:
        click.echo(f"This is import {report['run']}; take it back with: govern import undo-payments {report['run']}")


@import_group.command("undo-payments")
@click.argument("run", type=int, required=False)
def undo_payments(run: int | None) -> None:
    """Take import RUN of past payments back as a whole, or the last one."""
    from govern.cli.checking import require_database
    from govern.cli.running import make_app, opened
    from govern.extensions import db
    from govern.finance.banking.actions.past import undo_past
    from govern.finance.banking.queries.past import get_past_import, last_past_import
    from govern.kernel.actor import SYSTEM
    from govern.kernel.errors import NotFoundError

    with opened(make_app()):
        require_database()
        try:
            found = last_past_import() if run is None else get_past_import(run)
        except NotFoundError:
            raise GovernError(f"There is no import of payments {run}.") from None
        number = found.id
        count = undo_past(SYSTEM, found)
        db.session.commit()
    click.echo(f"Import {number} is undone: {count} payment{'s' if count != 1 else ''} taken back.")
