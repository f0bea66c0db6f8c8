"""Read a bank statement without booking it."""

import sys

import click

lazy from govern.bankfiles.command import run


@click.command()
@click.argument("file", type=click.Path())
@click.option(
    "--map", "map_file", type=click.Path(), help='JSON file naming CSV columns: {"date": "Day", "amount": 4}.'
)
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def bank(file: str, map_file: str | None, *, as_json: bool) -> None:
    """Show what FILE (camt, MT940, OFX, CSV, Excel, or a ZIP of them) contains. No database is needed."""
    code, out, told = run(file, map_file, as_json=as_json)
    click.echo(out, nl=False)
    click.echo(told, nl=False, err=True)
    sys.exit(code)
