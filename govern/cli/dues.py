"""Dues before anything is written: a tariff file applied to a list of members."""

from datetime import datetime
from pathlib import Path

import click

from govern.cli.refusing import refuse
lazy from govern import tariffs as engine
lazy from govern.kernel import clock


@click.group("dues")
def dues_group() -> None:
    """Try a fee scale on a list of members."""


@dues_group.command("preview")
@click.argument("tariff", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.argument("members", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--year", type=click.IntRange(1900, 2200), help="The financial year. By default, the fee scale's first.")
@click.option("--on", type=click.DateTime(["%Y-%m-%d"]), default=None, help="The date on which ages are calculated.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def preview_dues(tariff: Path, members: Path, year: int | None, on: datetime | None, *, as_json: bool) -> None:
    """Show how the fee scale TARIFF (JSON) works out for MEMBERS (CSV, Excel or ODS). No database is needed."""
    try:
        text = tariff.read_text(encoding="utf-8-sig")
    except UnicodeDecodeError as fault:
        refuse(f"The fee scale is not UTF-8 text: {fault.reason}.")
    starts = engine.read_tariff(text).valid_from
    day = on.date() if on else None
    if year is None:
        year = (day or starts or clock.now()).year
    found = engine.preview(text, members.read_bytes(), year=year, on=day)
    if as_json:
        click.echo(engine.as_json(found), nl=False)
    if found.faults:
        refuse(*found.faults)
    if not as_json:
        click.echo(engine.as_text(found), nl=False)
