"""The people whom member lists name: inviting them, and forgetting contact data that is no longer needed."""

from collections.abc import Collection, Mapping

from flask_babel import gettext as _
from sqlalchemy import and_, delete, func, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.texts import plain_words
from govern.people.accounts.actions.appointments import tell_others
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import find_person, list_people_at
from govern.people.accounts.rules import AGREED_FIRST, looks_like_email
from govern.people.members.models import Application, Contact
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import Invitee, list_contacts, list_invitees
from govern.people.members.rules.admission import ended_on
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here
from govern.tariffs.years import add_months

# --- Inviting whom the member list names: all at once, each under the rules for one.


def invite_people(actor: Actor, chosen: Mapping[int, str], *, document: str) -> tuple[list[Appointment], list[str]]:
    """Invite these contacts (key -> address, "" for the known one); returns who is, and why others are not.

    InputError for what is typed and no address; nobody is invited then.
    """
    people = [one for one in list_invitees(today_here()) if one.id in chosen]
    wrong = [(one, text) for one in people if (text := chosen[one.id]) and not looks_like_email(text)]
    if wrong:
        raise InputError(
            [_("%(name)s: %(text)s is no e-mail address.", name=one.person.name, text=text) for one, text in wrong]
        )
    made: list[Appointment] = []
    refused: list[str] = []
    for one in people:
        # Two people who press at once invite nobody twice.
        if db.session.get(Contact, one.id, with_for_update=True) is None:
            continue
        try:
            with db.session.begin_nested():
                made.append(
                    _invite(
                        actor,
                        one,
                        chosen[one.id] or one.person.email,
                        document,
                        {post.user_id for post in made},
                    )
                )
        except RuleBrokenError as broken:
            refused.append(f"{one.person.name} ({one.member}): {broken}")
    if told := [post for post in made if post.awaits not in AGREED_FIRST]:
        tell_others(actor, began=told)
    return made, refused


def _invite(actor: Actor, one: Invitee, email: str, document: str, new: Collection[int]) -> Appointment:
    """``new``: whom the same press has invited; they may share a mailbox."""
    name = one.person.name
    others = [user.name for user in list_people_at(email) if user.id not in new]
    if others and find_person(email, name) is None:
        raise RuleBrokenError(
            _("%(email)s is known as the address of %(names)s.", email=email, names=", ".join(others))
            + " "
            + _("Appoint the person on the page of the member, which asks whom you mean.")
        )
    post = invite(
        actor,
        email=email,
        name=name,
        role=one.person.role or Role.DELEGATE,
        target=one.member_id,
        target_name=one.member,
        day=today_here(),
        document=document,
        phone=one.person.phone,
        alone=False,
    )
    db.session.execute(delete(Contact).where(Contact.id == one.id))
    return post


def settle_contact(member_id: int, user: User) -> None:
    """Whoever is appointed is no contact any more; its phone number stays with the person."""
    for one in list_contacts(member_id):
        if plain_words(one.name) == plain_words(user.name):
            user.phone = user.phone or one.phone
            db.session.delete(one)
    db.session.flush()


def remove_contact(actor: Actor, contact: Contact) -> None:
    key = contact.member_id
    db.session.delete(contact)
    db.session.flush()
    record(actor, "contact.removed", "member", key)


# --- Contact data is kept as long as it is needed: that of applicants, and of people whom member lists named.


def forget_contacts(_arguments: object = None) -> None:
    """Daily job: once the months of the by-laws are over, the person and the address of a refused applicant go.

    So does who was named by a member list and is appointed by now.

    What the organisation asked for, and how it was decided with which reasons, stays on record.
    """
    cluster = find_cluster()
    if cluster is None:
        return
    today, months = clock.today(cluster.zone), get_by_laws().contact_months
    named = or_(Application.contact != "", Application.email != "")
    waiting = select(Application).where(Application.member_id.is_(None), named).order_by(Application.id)
    for application in db.session.scalars(waiting):
        ended = ended_on(application)
        if ended is None or today <= add_months(ended, months):
            continue
        application.contact, application.email, application.address = "", "", ""
        record(SYSTEM, "application.contact_erased", "application", application.id, after={"ended_on": ended})
    _forget_appointed()
    db.session.flush()


def _forget_appointed() -> None:
    """Whoever acts for a member by now says itself how it is reached."""
    acts = and_(Appointment.member_id == Contact.member_id, Appointment.ended_at.is_(None))
    statement = select(Contact.member_id, User).join(Appointment, acts).join(Appointment.user)
    for member_id, user in db.session.execute(statement.where(User.email == func.lower(Contact.email))).all():
        settle_contact(member_id, user)
