"""Enter in the register what becomes of a decision: superseded, rescinded, stayed, annulled."""

from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.voting.votes import signals
from govern.voting.votes.actions.register_mails import list_who_heard, tell_of_act
from govern.voting.votes.models import Decision, RegisterAct
from govern.voting.votes.queries.advice import list_unchecked_advice
from govern.voting.votes.queries.decisions import get_decision, get_decision_by_number
from govern.voting.votes.queries.register import acts_of, statuses_of
from govern.voting.votes.queries.votes import get_vote, lock_vote
from govern.voting.votes.rules.decisions import BY_DECISION, ActKind, check_act, check_other


def enter_act(  # noqa: PLR0913 - the fields of an act
    actor: Actor,
    decision: Decision,
    kind: ActKind,
    *,
    reason: str,
    effective_on: date,
    by: str = "",
    ends_on: date | None = None,
) -> RegisterAct:
    """Note that ``decision`` was superseded or rescinded by decision number ``by``, or stayed until ``ends_on``.

    RuleBrokenError or InputError when that cannot be; a second act of the same kind is refused while the first stands.
    """
    vote = lock_vote(decision.vote_id)
    if vote.amends_id is not None:
        raise RuleBrokenError(_("This decision was never in force."))
    zone = get_cluster().zone
    check_act(
        kind,
        takes_effect=decision.takes_effect,
        annulled=vote.annulled_at is not None,
        reason=reason,
        effective_on=effective_on,
        ends_on=ends_on,
        decided_on=clock.local_day(decision.decided_at, zone),
    )
    other = None
    if kind in BY_DECISION:
        other = _get_later_decision(decision, by)
    present = statuses_of([decision.id], effective_on)[decision.id].act
    if present is not None and present.kind is kind:
        raise RuleBrokenError(_("The register already contains this entry."))
    # Asked first, because it depends on what the decision has in force.
    readers = list_who_heard(decision)
    act = RegisterAct(
        decision_id=decision.id,
        kind=kind,
        by_id=other.id if other else None,
        effective_on=effective_on,
        ends_on=ends_on if kind is ActKind.STAYED else None,
        reason=reason.strip(),
        recorded_at=clock.now(),
        recorded_by=actor.signature,
    )
    db.session.add(act)
    db.session.flush()
    after = {"act": act.id, "number": decision.number, "by": other.number if other else None, "reason": act.reason}
    dates = {"effective_on": effective_on, "ends_on": act.ends_on}
    record(actor, f"decision.{kind.value}", "decision", decision.id, after=after | dates)
    signals.act_entered.send(decision, act)
    tell_of_act(actor, decision, act, readers, by_number=other.number if other else "")
    return act


def _get_later_decision(decision: Decision, number: str) -> Decision:
    """Return the decision with the typed ``number``, which is to supersede or rescind ``decision``.

    Refuse unless it exists, is a later one, and took effect.
    """
    try:
        other = get_decision_by_number(number.strip())
    except NotFoundError:
        raise InputError(_("There is no decision with this number. Numbers look like 2026-014.")) from None
    vote = get_vote(other.vote_id)
    check_other(
        own=other.id == decision.id,
        takes_effect=other.takes_effect,
        annulled=vote.annulled_at is not None,
        earlier=(other.decided_at, other.id) < (decision.decided_at, decision.id),
    )
    return other


def end_act(actor: Actor, act: RegisterAct, *, reason: str, effective_on: date) -> RegisterAct:
    """Lift a stay, or take back an entry, from ``effective_on`` on, and tell those who heard of it."""
    end = store_end(actor, act, reason=reason, effective_on=effective_on)
    decision = get_decision(act.decision_id)
    tell_of_act(actor, decision, end, list_who_heard(decision))
    return end


def store_end(actor: Actor, act: RegisterAct, *, reason: str, effective_on: date) -> RegisterAct:
    """End an entry by a further one. Both stay in the register."""
    decision = get_decision(act.decision_id)
    lock_vote(decision.vote_id)
    db.session.refresh(act)
    # An entry is ended by a further entry, which cannot be ended in its turn.
    if act.kind is ActKind.ENDED or any(line.act.ends_id == act.id for line in acts_of(decision.id)):
        raise RuleBrokenError(_("This entry in the register has already been ended."))
    if not reason.strip():
        raise InputError(_("Give a reason."))
    if effective_on < act.effective_on:
        raise InputError(_("The end date cannot be before the date this entry takes effect. Choose a later date."))
    end = RegisterAct(
        decision_id=decision.id,
        kind=ActKind.ENDED,
        ends_id=act.id,
        effective_on=effective_on,
        reason=reason.strip(),
        recorded_at=clock.now(),
        recorded_by=actor.signature,
    )
    db.session.add(end)
    db.session.flush()
    after = {"act": end.id, "ends": act.id, "reason": end.reason, "effective_on": effective_on}
    record(actor, "decision.act_ended", "decision", decision.id, before={"act": act.id, "kind": act.kind}, after=after)
    signals.act_entered.send(decision, end)
    return end


def note_advice_checked(actor: Actor) -> None:
    """Note that the secretariat has seen the advice from earlier releases. No effect changes."""
    for detail in list_unchecked_advice(actor):
        detail.vote.advice_unchecked = False
        record(actor, "vote.advice_checked", "vote", detail.vote.id)
