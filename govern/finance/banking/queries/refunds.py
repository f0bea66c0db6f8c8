"""Propose money that goes out to a member with credit as its refund."""

from collections import defaultdict
from collections.abc import Container, Sequence
from typing import Any

from sqlalchemy import Select, select, union

from govern.database.columns import Folded
from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine
from govern.finance.banking.queries.lines import LineRow
from govern.finance.banking.rules.matching import LIKELY, ProposedBooking
from govern.finance.dues.models import Credit
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here


def propose_refunds(rows: Sequence[LineRow], maybe_returned: Container[int]) -> dict[int, ProposedBooking]:
    """Return a proposal for each line to a member whose credit covers it. One that may be a return is never likely."""
    rows = [row for row in rows if row.line.amount_minor < 0]
    if not rows:
        return {}
    recipients = defaultdict(list)
    credit = {}
    for line_id, member_id, minor in db.session.execute(_select_recipients([row.line.id for row in rows])):
        recipients[line_id].append(member_id)
        credit[member_id] = minor
    proposals = {}
    for row in rows:
        line = row.line
        fitting = [member_id for member_id in recipients[line.id] if credit[member_id] >= -line.amount_minor]
        if len(fitting) != 1:
            continue
        [member_id] = fitting
        credit[member_id] += line.amount_minor
        # A member can also be a supplier, so only the whole credit speaks for itself.
        is_likely = credit[member_id] == 0 and line.id not in maybe_returned
        reason = _("a refund of the member's credit") if is_likely else _("this may be a returned payment or a refund")
        score = LIKELY if is_likely else LIKELY - 1
        parts = ((member_id, line.amount_minor),)
        proposals[line.id] = ProposedBooking(line.id, parts=parts, invoices=(), score=score, reasons=(reason,))
    return proposals


def _select_recipients(line_ids: Sequence[int]) -> Select[*tuple[Any, ...]]:
    """Select (line, member, its credit) for the members that have a line's name, or have paid from its account."""
    lines = select(BankLine.id).where(BankLine.id.in_(line_ids))
    by_account = lines.join(AccountMemory, AccountMemory.account == BankLine.counter_account)
    by_name = lines.join(Member, Folded(Member.name) == Folded(BankLine.counterparty))
    named = union(by_account.add_columns(AccountMemory.member_id), by_name.add_columns(Member.id)).subquery()
    today = today_here()
    return (
        select(named, Credit.minor)
        .join(Credit, Credit.member_id == named.c.member_id)
        .where(Credit.first_on <= today, Credit.until_on > today)
    )
