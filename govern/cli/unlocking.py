"""Let somebody in who has lost the phone and the recovery codes, where no two people of a secretariat can."""

import click

from govern import database
from govern.cli.application import COMMAND_LINE, make_app, opened
from govern.cli.migrating import require_database
from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
lazy from govern.people.accounts.actions.auth_methods import stop_second_step
lazy from govern.people.accounts.queries.mailboxes import list_people_at
lazy from govern.people.accounts.rules.names import same_name


@click.command()
@click.argument("email")
@click.option("--name", default="", help="Who it is, where several people have this address.")
def unlock(email: str, name: str) -> None:
    """Remove two-step verification for the person with this email address, who has lost phone and recovery codes.

    For whoever runs the server. A secretariat of two or more people does it under People.
    """
    with opened(make_app()):
        require_database()
        database.set_mode(database.WRITE)
        found = [user for user in list_people_at(email) if user.totp_secret]
        if name:
            found = [user for user in found if same_name(user.name, name)]
        if not found:
            raise RuleBrokenError(f"Nobody with the address {email} uses two-step verification.")
        if len(found) > 1:
            names = ", ".join(user.name for user in found)
            raise RuleBrokenError(f"Several people have this address: {names}. Say who it is with --name.")
        [user] = found
        name = user.name
        stop_second_step(COMMAND_LINE, user)
        db.session.commit()
    click.echo(f"{name} signs in without a code from now on, and will be notified by email.")
