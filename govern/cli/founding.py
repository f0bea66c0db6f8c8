"""Make a new installation: database, profile of the cluster, first administrator, and the link that lets it in."""

import sys
from collections.abc import Callable, Mapping

import click
from flask import Flask, url_for
lazy from babel.numbers import list_currencies

from govern import config, database
from govern.cli.application import COMMAND_LINE, make_app, opened
from govern.cli.migrating import require_database
from govern.cli.upgrading import upgrade_database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.catalogues import languages
from govern.kernel.clock import is_zone
from govern.kernel.conventions import currency_of
from govern.kernel.countries import country_code
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.services.cluster.queries import find_cluster, in_cluster_language, today_here
lazy from govern.kernel.emails import is_email
lazy from govern.people.accounts.actions.inviting import renew_invitation
lazy from govern.people.accounts.actions.people import add_user, appoint
lazy from govern.people.accounts.queries.people import get_user, list_holders
lazy from govern.people.bodies.actions.bodies import add_body
lazy from govern.people.bodies.rules import BodyKind
lazy from govern.services.audit.actions import record
lazy from govern.services.cluster.actions import add_department, found_cluster


@click.command(hidden=True)  # the part of setup that came first; scripts still call it
@click.option("--name", help="Name of the cluster.")
@click.option("--zone", help="Time zone for its deadlines, such as Europe/Lisbon.")
@click.option("--country", help="Its country, such as MX: sets paper size and formats, and suggests the currency.")
@click.option("--currency", help="Currency of its accounts, such as EUR.")
@click.option("--admin-email", help="Email address of the first administrator.")
@click.option("--admin-name", help="Full name of the first administrator.")
@click.option("--locale", help="Language of the cluster.  [default: en]")
def init(**answers: str | None) -> None:
    """Create the database and the cluster, and print a one-time link for its first administrator.

    You are asked for anything that you do not give as an option. Run it again with --admin-email for a new link.
    """
    show_link(found(make_app(), **answers))


def found(  # noqa: PLR0913 - one per answer
    app: Flask,
    *,
    name: str | None,
    zone: str | None,
    currency: str | None,
    admin_email: str | None,
    admin_name: str | None,
    locale: str | None,
    country: str | None = None,
) -> str:
    """Found the cluster unless it is there; returns a sign-in link, "" when it is there and nobody asks for one."""
    upgrade_database(app)
    with opened(app):
        database.set_mode(database.READ)
        founded = find_cluster()
        if founded is not None:
            return _again(app, founded.name, admin_email)
        country = _country(country) if country else ""
        if currency is None:
            currency = currency_of(country, clock.now().date()) or None
        answers = {
            "country": country,
            "name": answer("--name", "Name of the cluster", name, _text),
            "zone": answer("--zone", "Time zone, such as Europe/Lisbon", zone, _zone),
            "currency": answer("--currency", "Currency, such as EUR", currency, _currency),
            "locale": _locale(locale or "en"),
        }
        email = answer("--admin-email", "Email address of the first administrator", admin_email, _email)
        person = answer("--admin-name", "Full name of the first administrator", admin_name, _text)
        user = add_cluster(answers, email=email, person=person)
        link = _link(app, user.id)
    click.echo(f"{answers['name']} has been set up; {person} is its administrator and its secretariat.")
    click.echo(f"Its files are in {app.config['GOVERN'].instance}")
    return link


@click.command()
@click.argument("code")
@click.argument("name")
def department(code: str, name: str) -> None:
    """Add a government department that reviews decisions, such as: health "Department of Health"."""
    code = _text(code)
    name = _text(name)
    with opened(make_app()):
        require_database()
        database.set_mode(database.WRITE)
        if find_cluster() is None:
            raise RuleBrokenError("There is no cluster yet. Set it up with: govern setup")
        add_department(COMMAND_LINE, code=code, name=name)
        db.session.commit()
    click.echo(f"{name} can now review decisions. Invite its liaison under Settings > Government liaisons.")


def _again(app: Flask, cluster: str, email: str | None) -> str:
    """The cluster is there: nothing is founded twice, but an administrator who cannot get in gets a new link."""
    click.echo(f"The database is up to date, and {cluster} has already been set up.")
    if email is None:
        click.echo("For a new sign-in link for an administrator, add --admin-email ADDRESS.")
        return ""
    administrators = list_holders({Role.ADMIN}, today_here())
    user_id = next((user.id for user in administrators if user.email == email.strip().lower()), None)
    if user_id is None:
        raise RuleBrokenError(f"{email} is not the address of an administrator of {cluster}.")
    db.session.rollback()
    return _link(app, user_id)


def add_cluster(answers: Mapping[str, str], *, email: str, person: str) -> User:
    """Add the cluster with this profile, its assembly and its first administrator. The caller commits."""
    db.session.rollback()
    database.set_mode(database.WRITE)
    found_cluster(
        COMMAND_LINE,
        name=answers["name"],
        country=answers.get("country", ""),
        zone=answers["zone"],
        currency=answers["currency"],
        locale=answers["locale"],
        help_email=email,
    )
    add_body(COMMAND_LINE, code="GA", name=in_cluster_language(_("General assembly")), kind=BodyKind.ASSEMBLY)
    user = add_user(COMMAND_LINE, email=email, name=person)
    today = clock.today(answers["zone"])
    # Both roles are one capacity: who installs it can also work in it, until the secretariat's own people are invited.
    for role, title in ((Role.ADMIN, _("Administrator")), (Role.SECRETARIAT, _("Secretariat"))):
        appoint(COMMAND_LINE, user, Capacity.STAFF, role, valid_from=today, title=in_cluster_language(title))
    return user


def _link(app: Flask, user_id: int) -> str:
    database.set_mode(database.WRITE)
    link, token = renew_invitation(get_user(user_id))
    record(COMMAND_LINE, "invitation.made", "user", user_id, after={"until": link.expires_at})
    db.session.commit()
    with app.test_request_context():
        return config.address(url_for("accounts.invitation", token=token))


def show_link(link: str) -> None:
    if link:
        click.echo("Open this link within 14 days; it works once:")
        click.echo(f"  {link}")


def answer(
    option: str, question: str, given: str | None, check: Callable[[str], str], default: str | None = None
) -> str:
    """The option as given, or what is typed at the question; click.UsageError for what cannot be right."""
    if given is not None:
        return check(given)
    try:
        return str(click.prompt(question, default=default, show_default=False, value_proc=check))
    except click.Abort:
        if default == "" and not sys.stdin.isatty():  # nobody can be asked, and the answer may stay empty
            click.echo()
            return ""
        raise click.UsageError(f"Nothing was set up: give {option}, or answer when asked.") from None


def _text(text: str) -> str:
    if not text.strip():
        raise click.UsageError("Enter a name.")
    return text.strip()


def _zone(text: str) -> str:
    if not is_zone(text):
        raise click.UsageError(f"{text} is not a time zone. Use a name from the IANA list, such as Europe/Lisbon.")
    return text


def _country(text: str) -> str:
    code = country_code(text)
    if not code:
        raise click.UsageError(f"{text} is not a country. Use its two-letter ISO 3166 code, such as PT.")
    return code


def _currency(text: str) -> str:
    if text.upper() not in list_currencies():
        raise click.UsageError(f"{text} is not a currency. Use its three-letter ISO 4217 code, such as EUR.")
    return text.upper()


def _email(text: str) -> str:
    if not is_email(text):
        raise click.UsageError(f"{text} is not an email address. Use one like name@example.org.")
    return text.strip().lower()


def _locale(text: str) -> str:
    if text not in languages():
        raise click.UsageError(f"There is no translation {text}. There are: {', '.join(languages())}.")
    return text
