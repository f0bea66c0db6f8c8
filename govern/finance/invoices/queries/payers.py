"""Whose money it is that somebody types a name, a code or an invoice number for."""

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.kernel.errors import InputError
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member, list_names
from govern.people.members.rules import by_text
from govern.tables.headings import key_of

MOST_NAMED = 5
"""Members that an error names because their names hold what was typed."""


def get_payer(text: str) -> Member:
    """The member that ``text`` names, or whose invoice has that number; InputError for nobody and for several."""
    members, key = list_names(), key_of(text)
    found = by_text(members).get(key) or db.session.scalar(select(Invoice.member_id).where(Invoice.number == text))
    if found is not None:
        return get_member(found)
    if any(key_of(member.name) == key for member in members):
        raise InputError(_("Several members are called %(text)s. Type the code.", text=text))
    if near := [member.name for member in members if key and key in key_of(member.name)][:MOST_NAMED]:
        raise InputError(_("No member is called %(text)s. Do you mean: %(names)s?", text=text, names=", ".join(near)))
    raise InputError(_("No member has the name or code %(text)s, and no invoice this number.", text=text))
