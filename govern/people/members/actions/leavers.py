"""The copies that members have of the address of a person who leaves, or moves to another mailbox."""

import re
from collections.abc import Iterator
from functools import partial

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_held, list_representatives
from govern.people.accounts.rules.appointments import AGREED_FIRST
from govern.people.accounts.rules.leaving import Belonging
from govern.people.members.actions.contacts import remove_contact
from govern.people.members.actions.register import change_member
from govern.people.members.models import Contact, Member
from govern.people.members.queries.contacts import list_contacts
from govern.services.cluster.queries import today_here


def list_addresses(actor: Actor, user: User) -> Iterator[Belonging]:
    """List the members that have the person's address as their own, or as that of a contact for dues."""
    of_contact = select(Contact.member_id).where(
        func.lower(Contact.email) == user.email, Contact.role == Role.DUES_CONTACT
    )
    has_contact = Member.id.in_(of_contact)
    statement = select(Member, has_contact).where(Member.email.icontains(user.email, autoescape=True) | has_contact)
    if not actor.is_staff:
        statement = statement.where(Member.id == actor.member_id)
    for member, is_contact in db.session.execute(statement.order_by(Member.id)).all():
        if is_contact or user.email in _split(member.email):
            yield Belonging(
                key=f"address:{member.id}",
                label=_("Invoices for %(member)s are sent to %(email)s", member=member.name, email=user.email),
                detail=_(
                    "This address will be removed. If the successor represents this member, they will get the "
                    "invoices instead."
                ),
                for_successor=_("Invoices for %(member)s", member=member.name),
                pass_on=partial(_replace_address, actor, member, user.email),
                member_id=member.id,
                gets_invoices=True,
            )


def follow_address(actor: Actor, user: User, old: str) -> None:
    """Put a person's new address in the place of the old one, at the members that they act for."""
    accepted = [held for held, _label in list_held(user.id, today_here()) if held.awaits is None]
    for member_id in sorted({held.member_id for held in accepted if held.member_id}):
        for contact in list_contacts(member_id):
            if contact.email.lower() == old:
                contact.email = user.email
        _replace_address(actor, db.session.get_one(Member, member_id), old, user.id)


def _split(written: str) -> list[str]:
    """Return the addresses in a member's field, which may hold several."""
    return re.findall(r"[^\s,;]+", written.lower())


def _replace_address(actor: Actor, member: Member, old: str, successor_id: int | None) -> bool:
    # The successor to a seat may work for a competitor.
    people = list_representatives(member.id, today_here(), awaited=True)
    confirmed = {user.id: user.email for appointment, user in people if appointment.awaits not in AGREED_FIRST}
    new = confirmed.get(successor_id or 0)
    addresses = _split(member.email)
    if old in addresses and new != old:
        kept = [address for address in addresses if address not in {old, new}]
        change_member(actor, member, email=", ".join([*kept, new] if new else kept))
    for contact in list_contacts(member.id):
        if contact.email.lower() == old and contact.role is Role.DUES_CONTACT and new != old:
            remove_contact(actor, contact)
    return new is not None
