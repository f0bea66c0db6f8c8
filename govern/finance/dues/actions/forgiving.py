"""Forgive money: at once, after a second person has agreed, or not at all. ``judge_reduction`` says which."""

from collections.abc import Collection, Mapping
from datetime import date

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.declarations import propose_relief, refuse_relief
from govern.finance.dues.actions.notices import Change, fee_words, has_vote, tell_member, write_off_words
from govern.finance.dues.actions.reducing import book_reduction, check_reduction, check_still_wanted, start_deduction
from govern.finance.dues.models import ForgivenAlone, ReductionRequest, Relief
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.queries.reductions import Reduction, is_due
from govern.finance.dues.queries.small_amount import list_family, small_amount_left
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.reductions import Cause, Leeway, Verdict, explain_own_member
from govern.finance.dues.second_person import has_second_person
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_member, list_roll
from govern.people.members.rules.voting_rights import why_no_vote
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.submissions import find_made, note_made

_DONE = 0
"""What a form has made, in place of a relief's key, if it acted at once."""


def judge_reduction(actor: Actor, member_id: int, minor: int) -> Verdict:
    """Say what happens if this person wants to forgive so much of a member's debt today, for whatever cause."""
    return get_leeway(actor, payer_of(member_id, today_here()), list_family(member_id)).judge(minor)


def get_leeway(actor: Actor, payer_id: int, family: Collection[int]) -> Leeway:
    """Read how this person stands to a member's debt. ``family``: the member and all that mergers join to it."""
    is_own_member = not actor.members.isdisjoint(family)
    return Leeway(
        is_own_member=is_own_member,
        small_minor=small_amount_left(family, today_here().year),
        # One of the two, at least, must have nothing to gain.
        has_second_person=has_second_person(actor, payer_id, impartial=is_own_member),
    )


def reduce_debt(actor: Actor, reduction: Reduction, *, key: str = "", is_told: bool = True) -> Verdict:
    """Book a reduction or ask a second person for it, and return which; RuleBrokenError if it is refused.

    ``key`` identifies the form: if that is sent again, nothing more happens. Without ``is_told``, the member gets no
    email about a fee that is booked at once.
    """
    lock_accounts()
    made = find_made(key)
    if made is not None:
        return Verdict.AT_ONCE if made == _DONE else Verdict.WAITS
    verdict = judge_reduction(actor, reduction.member.id, reduction.minor)
    if verdict is Verdict.REFUSED:
        raise RuleBrokenError(explain_own_member(reduction.member.name))
    check_reduction(reduction)
    if verdict is Verdict.WAITS:
        note_made(key, _ask(actor, reduction).id)
    else:
        _forgive(actor, reduction, is_told=is_told)
        note_made(key, _DONE)
    return verdict


def finish_alone(actor: Actor, relief: Relief) -> Reduction:
    """Withdraw one's own request, which nobody is left to answer, and book it alone."""
    lock_accounts()
    if relief.kind is not ReliefKind.WRITE_OFF or actor.user_id != relief.proposed_by_id:
        raise RuleBrokenError(_("A second person has to approve the concession."))
    verdict = judge_reduction(actor, relief.member_id, relief.amount_minor)
    if verdict is Verdict.REFUSED:
        raise RuleBrokenError(explain_own_member(relief.member.name))
    if verdict is Verdict.WAITS:
        raise RuleBrokenError(_("A second person has to approve the concession."))
    refuse_relief(actor, relief)
    reduction = check_still_wanted(relief)
    _forgive(actor, reduction, relief_id=relief.id)
    return reduction


def _ask(actor: Actor, reduction: Reduction) -> Relief:
    today = today_here()
    relief = propose_relief(
        actor,
        get_member(payer_of(reduction.member.id, today)),
        kind=ReliefKind.WRITE_OFF,
        valid_from=today,
        valid_to=today,
        reason=reduction.reason,
        amount_minor=reduction.minor,
    )
    request = ReductionRequest(
        relief_id=relief.id,
        cause=reduction.cause,
        invoice_id=reduction.invoice.id if reduction.invoice else None,
        was_due=is_due(reduction),
    )
    db.session.add(request)
    db.session.flush()
    if reduction.payment is not None:
        start_deduction(reduction.payment.id, relief.id)
    return relief


def _forgive(actor: Actor, reduction: Reduction, *, relief_id: int | None = None, is_told: bool = True) -> None:
    """Book a reduction that one person has decided, and keep it for the annual accounts."""
    today = today_here()
    member_id = reduction.member.id
    had_vote = has_vote(member_id, today)
    entries = book_reduction(actor, reduction)
    restored_vote = not had_vote and has_vote(member_id, today) and _is_voter(member_id, today)
    note_forgiven(actor, reduction, entries, restored_vote=restored_vote, relief_id=relief_id)
    # A credit note is its own notice.
    if is_told and reduction.cause is not Cause.CREDIT:
        words = fee_words if reduction.cause is Cause.BANK_FEE else write_off_words
        tell_member(Change("", member_id, today, *words(reduction.minor)), had_vote=had_vote)


def _is_voter(member_id: int, today: date) -> bool:
    """Return whether whoever owes the member's debt has a vote at all, dues apart."""
    return any(not why_no_vote(member) for member in list_roll(today, {payer_of(member_id, today)}))


def note_forgiven(
    actor: Actor, reduction: Reduction, entries: Mapping[int, int], *, restored_vote: bool, relief_id: int | None = None
) -> None:
    """Store that one person has forgiven this. ``entries``: by entry of the books, its part of the amount."""
    is_own_member = not actor.members.isdisjoint(list_family(reduction.member.id))
    for entry_id, minor in entries.items():
        forgiven = ForgivenAlone(
            entry_id=entry_id,
            member_id=reduction.member.id,
            cause=reduction.cause,
            on=today_here(),
            amount_minor=minor,
            reason=reduction.reason,
            forgiven_by=actor.name,
            # Of a write-off over several bills, the last part gave the vote back.
            restored_vote=restored_vote and entry_id == max(entries),
            is_own_member=is_own_member,
            relief_id=relief_id,
        )
        db.session.merge(forgiven)
    db.session.flush()
    after = {"cause": reduction.cause.value, "amount_minor": reduction.minor, "reason": reduction.reason}
    record(actor, "debt.reduced_alone", "member", reduction.member.id, after=after)
