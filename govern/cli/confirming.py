"""``govern confirm-restore``: say that a restored copy replaces the original, and what went out after its backup."""

from collections.abc import Mapping, Sequence

import click

from govern.cli.application import COMMAND_LINE, describe_assumed_origin, make_app, opened
from govern.cli.migrating import require_database
from govern.database import WRITE, set_mode
from govern.extensions import db
from govern.kernel.local_time import zone_here
from govern.people.installation.rules.restoring import SERIES, SKIPPED, LastNumbers
from govern.services.audit.rules.gaps import describe_gap
lazy from govern.people.installation import handlers

SKIPS = f"Without it, {SKIPPED} numbers are skipped."


@click.command("confirm-restore")
@click.option("--last-invoice", "invoice", multiple=True, metavar="NUMBER", help="Or credit note, such as 2026-0061.")
@click.option("--last-decision", "decision", multiple=True, metavar="NUMBER", help="Such as 2026-014.")
@click.option("--last-application", "application", multiple=True, metavar="NUMBER", help=SKIPS)
@click.option("--last-complaint", "case", multiple=True, metavar="NUMBER", help=SKIPS)
@click.option("--last-debit", "debit", multiple=True, metavar="NUMBER", help=SKIPS)
@click.option("--nothing-lost", is_flag=True, help="The original was stopped before the backup and has not run since.")
def confirm_restore(*, nothing_lost: bool, **typed: Sequence[str]) -> None:
    """Confirm that the restored copy replaces the original, which is no longer running. Emails are then sent again.

    Give the last numbers that were issued, once for each year since the backup, so that none is used twice.
    """
    with opened(make_app()):
        require_database()
        set_mode(WRITE)
        years = handlers.get_restore().years
        last_numbers = _read_numbers(typed, years[-1])
        gap = handlers.confirm_restore(COMMAND_LINE, last_numbers, nothing_lost=nothing_lost)
        db.session.commit()
        zone = zone_here()
    click.echo("Confirmed. Govern is sending emails again.")
    if gap is None:
        return
    click.echo(describe_gap(gap, zone))
    click.echo("Members, chairs and auditors will get an email. Give each witness the new name and key of the log.")
    if assumed := describe_assumed_origin():
        click.echo(assumed, err=True)
    for series in SERIES.values():
        unknown = [str(year) for year in years if (series.name, year) not in last_numbers]
        if series.is_gapless and unknown:
            click.echo(
                f"Warning: no --last-{series.name} for {', '.join(unknown)}. A number issued after the backup will "
                "be used again. Enter the last one now, in Settings > Numbering.",
                err=True,
            )


def _read_numbers(typed: Mapping[str, Sequence[str]], this_year: int) -> LastNumbers:
    numbers: LastNumbers = {}
    for name, texts in typed.items():
        for text in texts:
            year, sequence = SERIES[name].read(text, this_year)
            numbers[name, year] = max(sequence, numbers.get((name, year), 0))
    return numbers
