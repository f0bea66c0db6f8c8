"""Set the small amount: with the first tariff, or later with a second person, because it decides who may vote."""

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.models import SmallAmount, TariffDraft
from govern.finance.dues.queries.small_amount import comes_with_tariff, find_drafted_amount, find_requested_amount
from govern.finance.dues.second_person import describe_small_amount
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.second_person import NOTHING_WAITS, REQUEST_CHANGED, check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def draft_small_amount(actor: Actor, draft: TariffDraft, minor: int) -> None:
    """Let a draft of the first tariff bring this small amount with it."""
    if not comes_with_tariff():
        return
    drafted = find_drafted_amount(draft) or SmallAmount(draft_id=draft.id)
    drafted.amount_minor = minor
    drafted.asked_by_id = actor.user_id
    drafted.asked_by = actor.name
    db.session.add(drafted)
    db.session.flush()


def start_small_amount(actor: Actor, small: SmallAmount) -> None:
    """Put the amount in force from today. Earlier days keep theirs."""
    small.valid_from = today_here()
    db.session.flush()
    after = {"amount_minor": small.amount_minor, "on": small.valid_from, "proposed_by": small.asked_by}
    record(actor, "small_amount.set", "small_amount", small.id, after=after)


def ask_small_amount(actor: Actor, minor: int) -> None:
    lock_accounts()
    if find_requested_amount() is not None:
        raise RuleBrokenError(
            _(
                "Another change to the write-off limit is waiting for a second person's approval. "
                "Withdraw or refuse that change first."
            )
        )
    small = SmallAmount(amount_minor=minor, asked_by_id=actor.user_id, asked_by=actor.name)
    db.session.add(small)
    db.session.flush()
    record(actor, "small_amount.asked", "small_amount", small.id, after={"amount_minor": minor})
    ask_second_person(describe_small_amount(small))


def agree_small_amount(actor: Actor, small_id: int) -> None:
    small = _lock_request(small_id)
    check_second_person(actor.user_id, small.asked_by_id)
    start_small_amount(actor, small)
    tell_asker_of_agreement(actor, describe_small_amount(small))


def refuse_small_amount(actor: Actor, small_id: int) -> None:
    """Refuse the request. Whoever made it withdraws it the same way."""
    small = _lock_request(small_id)
    small.refused_on = today_here()
    db.session.flush()
    record(actor, "small_amount.refused", "small_amount", small.id)
    tell_asker_of_refusal(actor, describe_small_amount(small))


def _lock_request(small_id: int) -> SmallAmount:
    lock_accounts()
    small = find_requested_amount()
    if small is None:
        raise RuleBrokenError(NOTHING_WAITS)
    if small.id != small_id:
        raise RuleBrokenError(REQUEST_CHANGED)
    return small
