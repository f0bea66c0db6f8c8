"""What an admitted member has to pay before it is active."""

from datetime import date

from govern.finance.dues.queries.accounts import get_policy, load_facts
from govern.finance.dues.rules.account import claims_on, reckon
from govern.people.members.models import StatusChange
from govern.services.cluster.queries import today_here


def owes_first_dues(activation: StatusChange) -> bool:
    """Return whether more than the small amount is still asked of what a member was billed before it became active."""
    today = today_here()
    return sum_first_dues(activation.member_id, activation.valid_from, today) > get_policy(today).small_minor


def sum_first_dues(member_id: int, begins_on: date, on: date) -> int:
    """Return what is still asked on a day of the dues that a membership from ``begins_on`` has to wait for.

    Of each invoice issued by then, that is the first instalment and all that is due by then: a member that pays by
    the month does not wait until December.
    """
    facts = load_facts([member_id])[member_id]
    claims = {part: minor for one in facts.family(on) for part, minor in claims_on(one, on).items()}
    parts = [part for part in claims if part.issued_on <= begins_on]
    first_due: dict[int, date] = {}
    for part in parts:  # those of an invoice come oldest first
        first_due.setdefault(part.invoice_id, part.due_on)
    awaited = {part.id for part in parts if part.due_on <= max(begins_on, first_due[part.invoice_id])}
    items = reckon(facts, on).items
    asked_minor = sum(item.asked_minor for item in items if item.instalment_id in awaited)

    # The second month may fall due before the joining fee, and take the money that was sent for that.
    later_minor = sum(minor for part, minor in claims.items() if part.id not in awaited)
    paid_ahead_minor = later_minor - sum(item.open_minor for item in items if item.instalment_id not in awaited)
    unnamed_minor = sum(span.minor for span in facts.money if not span.named and span.first <= on < span.until)
    return max(0, asked_minor - max(0, min(paid_ahead_minor, unnamed_minor)))
