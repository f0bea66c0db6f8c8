"""Enter in the register what becomes of a decision: superseded, rescinded, stayed, annulled."""

from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.notifications.rules.shape import Item, Listing, Outcome, Quote
from govern.voting.bylaws.actions import drop_adopted_by
from govern.voting.bylaws.queries import terms_of
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Annulment, Decision, RegisterAct
from govern.voting.votes.queries.decisions import (
    acts_of,
    get_decision,
    get_decision_by_number,
    list_done_by,
    statuses_of,
)
from govern.voting.votes.queries.votes import get_vote, get_vote_detail, list_appeal_bodies, lock_vote
from govern.voting.votes.rules.access import check_annulling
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
    zone = get_cluster().zone
    check_act(
        kind,
        outcome=decision.outcome,
        annulled=vote.annulled_at is not None,
        reason=reason,
        effective_on=effective_on,
        ends_on=ends_on,
        decided_on=clock.local_day(decision.decided_at, zone),
    )
    other = _other(decision, by) if kind in BY_DECISION else None
    present = statuses_of([decision.id], effective_on)[decision.id].act
    if present is not None and present.kind is kind:
        raise RuleBrokenError(_("The register already contains this entry."))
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
    return act


def _other(decision: Decision, number: str) -> Decision:
    try:
        other = get_decision_by_number(number.strip())
    except NotFoundError:
        raise InputError(_("There is no decision with this number. Numbers look like 2026-014.")) from None
    vote = get_vote(other.vote_id)
    check_other(
        own=other.id == decision.id,
        outcome=other.outcome,
        annulled=vote.annulled_at is not None,
        earlier=(other.decided_at, other.id) < (decision.decided_at, decision.id),
    )
    return other


def end_act(actor: Actor, act: RegisterAct, *, reason: str, effective_on: date) -> RegisterAct:
    """Lift a stay, or take back an entry, from ``effective_on`` on; the entry itself stays in the register."""
    decision = get_decision(act.decision_id)
    lock_vote(decision.vote_id)
    db.session.refresh(act)
    if act.kind is ActKind.ENDED or any(line.act.ends_id == act.id for line in acts_of(decision.id)):
        raise RuleBrokenError(_("This entry has already ended."))
    if not reason.strip():
        raise InputError(_("Give the reason."))
    if effective_on < act.effective_on:
        raise InputError(_("The entry cannot end before it begins. Choose a later day."))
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
    return end


# --- Taking a declared result away, with everything it brought into force.


def annul_decision(actor: Actor, decision: Decision, *, reason: str) -> Annulment:
    """Take a declared result away, where the frozen rule lets this person; its number stays taken for ever.

    What it brought into force ends in the same transaction; the annulment's effects say so line by line, and everybody
    who voted is told. RuleBrokenError when the rule names somebody else.
    """
    vote = lock_vote(decision.vote_id)
    terms, sheet = terms_of(vote), get_vote_detail(vote.id)
    check_annulling(actor, terms.annulling, sheet, list_appeal_bodies(), annulled=vote.annulled_at is not None)
    return annul(actor, decision, reason=reason)


def annul(actor: Actor, decision: Decision, *, reason: str) -> Annulment:
    """Annul the result of a locked vote, for a caller who has checked that this person may."""
    vote, reason = get_vote(decision.vote_id), reason.strip()
    if not reason:
        raise InputError(_("Give the reason."))
    vote.annulled_at = clock.now()
    said = [*drop_adopted_by(decision.number), *_ended_acts(actor, decision)]
    said += [line for lines in signals.annulled.send(actor, decision, reason) for line in lines]
    kept = list(map(in_cluster_language, said))
    annulment = Annulment(
        decision_id=decision.id,
        annulled_at=vote.annulled_at,
        annulled_by=actor.signature,
        reason=reason,
        effects="\n".join(kept),
    )
    db.session.add(annulment)
    db.session.flush()
    after = {"number": decision.number, "reason": reason, "effects": kept}
    record(actor, "decision.annulled", "decision", decision.id, after=after)

    def write() -> mails.Letter:
        what = _("Decision %(number)s is annulled.", number=decision.number)
        effects = Listing([Item(effect) for effect in said])
        return mails.Letter(_("Annulled"), [Outcome(what, good=False)], inside=[Quote(reason, _("Reason")), effects])

    mails.tell_roll(vote, "annulled", write)
    return annulment


def _ended_acts(actor: Actor, decision: Decision) -> list[str]:
    """Decisions it had superseded or rescinded stand again."""
    said, today = list[str](), today_here()
    why = in_cluster_language(_("Decision %(number)s is annulled.", number=decision.number))
    for act, number in list_done_by(decision.id):
        end_act(actor, act, reason=why, effective_on=max(today, act.effective_on))
        said.append(
            _("Decision %(number)s is no longer replaced.", number=number)
            if act.kind is ActKind.SUPERSEDED
            else _("Decision %(number)s is no longer revoked.", number=number)
        )
    return said
