"""Nobody books a payment to themselves or their member unseen.

The treasurer is refused, and leaves it to the secretariat. The secretariat may have nobody to leave it to, so it books
the payment and those who check the books get an email.
"""

from collections.abc import Sequence

from govern.finance.banking.mails import tell_of_own_payment
from govern.finance.banking.queries.limits import OWN_PAYMENT, Limits
from govern.finance.banking.queries.lines import LineRow
from govern.finance.banking.rules.access import has_treasurers_limits, may_match_bank
from govern.finance.banking.rules.parts import Part
from govern.finance.ledger.models import Entry
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster


def follow_typed_payment(actor: Actor, entry: Entry, legs: Sequence[LegDraft]) -> None:
    """Refuse or report a cost or a payment that goes to the person who typed it."""
    if not may_match_bank(actor) or not Limits(actor).is_own_entry(entry, legs):
        return
    if has_treasurers_limits(actor):
        raise RuleBrokenError(
            _("This may be a payment to you or your organisation, so the secretariat must record it.")
        )
    amount = Money(sum(leg.minor for leg in legs if leg.minor > 0), get_cluster().currency)
    tell_of_own_payment(actor, entry.text, amount, entry.booked_on, path=f"/ledger/entries/{entry.id}")


def follow_matched_payment(actor: Actor, row: LineRow, parts: Sequence[Part]) -> None:
    """Report a line of the bank that somebody of the secretariat matches or sets aside, if it pays that person."""
    line = row.line
    if not actor.is_staff or line.amount_minor >= 0:
        return
    limits = Limits(actor)
    if limits.is_own_payment(line) or OWN_PAYMENT in limits.judge_parts(parts).values():
        amount = Money(-line.amount_minor, row.movement.currency)
        words = line.counterparty or line.reference
        tell_of_own_payment(actor, words, amount, row.movement.booked_on, path=f"/bank/lines/{line.id}")
