"""An email address that a member and its people both have, because a list gave one address for the row."""

from collections.abc import Sequence

from sqlalchemy import func, select

from govern.extensions import db
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import list_people_at
from govern.people.accounts.queries.people import list_representatives
from govern.people.accounts.rules.names import same_name
from govern.people.members.models import Contact, Member
from govern.people.members.queries.contacts import list_contacts
from govern.services.cluster.queries import today_here


def list_members_sharing(person: User | Contact) -> Sequence[Member]:
    """Return the person's members whose own address is the same as theirs."""
    if isinstance(person, Contact):
        is_theirs = Member.id == person.member_id
    else:
        is_theirs = Member.id.in_(select(Appointment.member_id).where(Appointment.user_id == person.id))
    has_same = func.lower(Member.email) == person.email.lower()
    return db.session.scalars(select(Member).where(is_theirs, has_same, Member.email != "").order_by(Member.id)).all()


def list_people_sharing(member: Member, email: str) -> list[User | Contact]:
    """Return the member's people, invited or not, who have this address."""
    if not email:
        return []
    appointed = [user for _appointment, user in list_representatives(member.id, today_here(), awaited=True)]
    people: list[User | Contact] = [*dict.fromkeys(appointed), *list_contacts(member.id)]
    return [person for person in people if person.email.lower() == email.lower()]


def list_other_names_at(email: str, names: Sequence[str]) -> list[str]:
    """Name everybody, invited or not, who has this address and none of these ``names``."""
    if not email or not names:
        return []
    contacts = db.session.scalars(select(Contact).where(func.lower(Contact.email) == email.lower(), Contact.name != ""))
    people: list[User | Contact] = [*contacts, *list_people_at(email)]
    others = set()
    for person in people:
        if not any(same_name(person.name, name) for name in names):
            others.add(person.name)
    return sorted(others)
