"""Annul a declared result, with everything that it brought into force."""

from dataclasses import replace

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.services.notifications.rules.shape import Item, Listing, Outcome, Quote
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.matters import undo_effect
from govern.voting.votes.actions.register import store_end
from govern.voting.votes.models import Annulment, Decision
from govern.voting.votes.queries.register import list_done_by
from govern.voting.votes.queries.votes import get_vote, get_vote_detail, list_appeal_bodies, lock_vote
from govern.voting.votes.rules.access import check_annulling
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.lifecycle import Stage, stage_of


def annul_decision(actor: Actor, decision: Decision, *, reason: str) -> Annulment:
    """Take a declared result away, where the frozen rule lets this person; its number stays taken for ever.

    What it brought into force ends in the same transaction; the annulment's effects say so line by line, and everybody
    who got it is told. RuleBrokenError when the rule names somebody else.
    """
    vote = lock_vote(decision.vote_id)
    terms = terms_of(vote)
    detail = get_vote_detail(vote.id)
    check_annulling(actor, terms.annulling, detail, list_appeal_bodies(), annulled=vote.annulled_at is not None)
    # An appeal that was lodged in time may be heard much later.
    has_time_limit = terms.contest_days > 0 and terms.annulling != "appeal"
    if has_time_limit and stage_of(vote, clock.now(), terms.contest_days) is Stage.FINAL:
        raise RuleBrokenError(_("Under the voting rule, this result is final. Only a new vote can change it."))
    return annul(actor, decision, reason=reason)


def annul(
    actor: Actor, decision: Decision, *, reason: str, miscounted: bool = False, silently: bool = False
) -> Annulment:
    """Annul a result and undo what it brought into force. The caller has locked the vote and checked the actor.

    ``silently``: another email says so, such as that of the decision which has just taken its place.
    """
    vote = get_vote(decision.vote_id)
    reason = reason.strip()
    if not reason:
        raise InputError(_("Give a reason."))
    # Asked first, because it depends on what the decision has brought into force.
    readers = signals.result_readers.get()(decision)
    vote.annulled_at = clock.now()
    # Decisions that it replaced come back, and other packages undo their part. Each step returns sentences.
    effects = _end_acts_of(actor, decision)
    for effects_elsewhere in signals.annulled.send(actor, decision, reason):
        effects += effects_elsewhere
    # Last, because a task that this gives must not be cancelled with the decision's own.
    effects = undo_effect(actor, decision) + effects
    # The record is kept in the cluster's language; each mail says the same in its reader's.
    stored_effects = [in_cluster_language(effect) for effect in effects]
    annulment = Annulment(
        decision_id=decision.id,
        annulled_at=vote.annulled_at,
        annulled_by=actor.signature,
        reason=reason,
        effects="\n".join(stored_effects),
    )
    db.session.add(annulment)
    db.session.flush()
    after = {"number": decision.number, "reason": reason, "effects": stored_effects}
    record(actor, "decision.annulled", "decision", decision.id, after=after)

    # Nobody has been emailed the result of an amendment, or a miscount that is put right before the meeting ends.
    if silently or not decision.numbered or (miscounted and any(signals.miscounted.send(decision))):
        return annulment

    def write() -> mails.Letter:
        outcome = Outcome(_("Decision %(number)s has been annulled.", number=decision.number), good=False)
        listing = Listing([Item(effect) for effect in effects])
        letter = mails.Letter(_("Annulled"), [outcome], inside=[Quote(reason, _("Reason")), listing])
        # Govern held no vote on it, so its readers know it only as a decision.
        if decision.stated:
            return replace(letter, go=_("See the decision"), path=f"/decisions/{decision.number}")
        return letter

    mails.tell_result_readers(actor, vote, readers, "annulled", write)
    return annulment


def _end_acts_of(actor: Actor, decision: Decision) -> list[str]:
    """Bring back the decisions that an annulled one had superseded or rescinded; return a sentence for each."""
    today = today_here()
    reason = in_cluster_language(_("Decision %(number)s has been annulled.", number=decision.number))
    effects: list[str] = []
    for act, number in list_done_by(decision.id):
        # An act cannot end before it begins, so one dated in the future ends on its first day.
        store_end(actor, act, reason=reason, effective_on=max(today, act.effective_on))
        if act.kind is ActKind.SUPERSEDED:
            effects.append(_("Decision %(number)s is no longer treated as replaced.", number=number))
        else:
            effects.append(_("Decision %(number)s is no longer treated as revoked.", number=number))
    return effects
