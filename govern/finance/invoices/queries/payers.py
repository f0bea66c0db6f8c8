"""Who pays: whom a typed name, code or invoice number means, and whom to write to about money."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from flask_babel import gettext as _
from sqlalchemy import and_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import NOT_UNDONE, list_other_numbers, list_referenced
from govern.finance.invoices.rules.references import key_of_number
from govern.kernel.actor import Role
from govern.kernel.errors import InputError
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import agreed_on
from govern.people.members.models import Member
from govern.people.members.queries.addresses import member_address
from govern.people.members.queries.register import get_member, list_names
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.tables.headings import key_of

MOST_NAMED = 5
"""Members that an error names because their names hold what was typed."""


def get_payer(text: str) -> Member:
    """Return the member that ``text`` names, or whose invoice has that number; InputError for none or several."""
    members = list_names()
    key = key_of(text)
    found = index_by_code_and_name(members).get(key) or _find_billed(text)
    if found is not None:
        return get_member(found)
    if any(key_of(member.name) == key for member in members):
        raise InputError(_("Several members are called %(text)s. Enter the member code.", text=text))
    if near := [member.name for member in members if key and key in key_of(member.name)][:MOST_NAMED]:
        raise InputError(
            _("There is no member called %(text)s. Did you mean %(names)s?", text=text, names=", ".join(near))
        )
    raise InputError(_("No member has the name or code %(text)s, and no invoice has this number.", text=text))


def _find_billed(text: str) -> int | None:
    """Return the member whose bill has this number, other number or payment reference; InputError for several."""
    key = key_of_number(text)
    numbers = [number for number, other in list_other_numbers().items() if key_of_number(other) == key]
    numbers += list_referenced(text)
    members = set(db.session.scalars(select(Invoice.member_id).where(Invoice.number.in_([text, *numbers]), NOT_UNDONE)))
    if len(members) > 1:
        raise InputError(
            _("More than one member has an invoice numbered %(text)s. Enter the member's name.", text=text)
        )
    return members.pop() if members else None


@dataclass(frozen=True, slots=True)
class Contact:
    """An address for bills and reminders; ``id``: the person's, None for the organisation's own address.

    ``locale``: the language that the person chose, if any.
    """

    id: int | None
    name: str
    email: str
    locale: str = ""


def contacts_of(members: Iterable[int], on: date, *, with_delegates: bool = False) -> dict[int, list[Contact]]:
    """Return for each member its dues contacts, or else its delegates, or else its addresses for billing.

    The people of a member that has left stay: what it owes stays owed. ``with_delegates``: these beside the dues
    contacts, for what concerns the vote.
    """
    person = aliased(User)
    post = and_(
        Appointment.member_id == member_address.c.id,
        agreed_on(on),
        Appointment.role.in_([Role.DUES_CONTACT, Role.DELEGATE]),
    )
    statement = (
        select(member_address.c.id, member_address.c.name, member_address.c.billing, Appointment.role, person)
        .outerjoin(Appointment, post)
        .outerjoin(person, person.id == Appointment.user_id)
        .where(member_address.c.id.in_(list(members)))
        .order_by(Appointment.id)
    )
    people: dict[int, dict[Role | None, list[Contact]]] = defaultdict(lambda: defaultdict(list))
    for member_id, name, addresses, role, user in db.session.execute(statement):
        if user:
            people[member_id][Role(role)].append(Contact(user.id, user.name, user.email, user.locale or ""))
        else:
            people[member_id][None] = [Contact(None, name, email) for email in addresses_in(addresses)]
    if with_delegates:
        return {key: [*of[Role.DUES_CONTACT], *of[Role.DELEGATE]] or of[None] for key, of in people.items()}
    return {key: of[Role.DUES_CONTACT] or of[Role.DELEGATE] or of[None] for key, of in people.items()}


def addresses_in(written: str) -> list[str]:
    """Return the addresses in a member's field, which often holds several. Sending names one that is faulty."""
    return [word for word in re.split(r"[\s,;<>()]+", written) if "@" in word]
