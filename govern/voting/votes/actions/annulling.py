"""Taking a declared result away, with everything it brought into force."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.actions import drop_adopted_by
from govern.voting.bylaws.queries import terms_of
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.register import end_act
from govern.voting.votes.models import Annulment, Decision
from govern.voting.votes.queries.life import list_appeal_bodies
from govern.voting.votes.queries.records import get_sheet, lock_vote
from govern.voting.votes.queries.register import list_done_by
from govern.voting.votes.rules.access import check_annulling
from govern.voting.votes.rules.register import ActKind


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
