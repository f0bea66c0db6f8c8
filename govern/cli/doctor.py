"""``govern doctor``: is the installation in order?"""

import json

import click

from govern import database
from govern.cli.application import make_app, opened
from govern.cli.refusing import refuse
lazy from govern.cli.health import examine
lazy from govern.people.installation.rules.signs import BAD


@click.command()
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def doctor(*, as_json: bool) -> None:
    """Check the installation: versions, settings, file permissions, email, backups, background service and clock."""
    with opened(make_app()) as app:
        database.set_mode(database.READ)
        signs = examine(app.config["GOVERN"])
    if as_json:
        click.echo(json.dumps([{"level": sign.level, "about": sign.about, "text": sign.text} for sign in signs]))
    else:
        for sign in signs:
            click.echo(f"{sign.level:<5} {sign.about}: {sign.text}")
    faults = [f"{sign.about}: {sign.text}" for sign in signs if sign.level == BAD]
    if faults:
        refuse(*faults)
