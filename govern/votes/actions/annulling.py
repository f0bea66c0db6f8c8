"""Taking a declared result away, with everything it brought into force."""

from govern.audit.actions import record
from govern.bylaws.actions import drop_adopted_by
from govern.bylaws.queries import terms_of
from govern.cluster.queries import in_cluster_language, today_here
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.votes import signals
from govern.votes.actions import mails
from govern.votes.actions.register import end_act
from govern.votes.models import Annulment, Decision
from govern.votes.queries.life import list_appeal_bodies
from govern.votes.queries.records import get_sheet, lock_vote
from govern.votes.queries.register import list_done_by
from govern.votes.rules.access import check_annulling
from govern.votes.rules.register import ActKind


def annul_decision(actor: Actor, decision: Decision, *, reason: str) -> Annulment:
    """Take a declared result away, where the frozen rule lets this person; its number stays taken for ever.

    What it brought into force ends in the same transaction; the annulment's effects say so line by line, and everybody
    who voted is told. RuleBrokenError when the rule names somebody else.
    """
    vote = lock_vote(decision.vote_id)
    terms, sheet = terms_of(vote), get_sheet(vote.id)
    check_annulling(actor, terms.annulling, sheet, list_appeal_bodies(), annulled=vote.annulled_at is not None)
    reason = reason.strip()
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
        why = _("Reason: %(reason)s", reason=reason)
        return mails.Letter(_("Annulled"), str(what), inside="\n\n".join(map(str, [why, *said])))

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
