"""Objections to proposed recusals, and the chair's rulings."""

from collections.abc import Iterable, Sequence
from functools import partial

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.queue import drop_waiting
from govern.services.notifications.rules.notices import party_of
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Motion, RecusalContest, ToldRecusal, Vote
from govern.voting.votes.queries.concerned import names_wrong_member
from govern.voting.votes.queries.reach import recusal_topic
from govern.voting.votes.queries.recusals import get_recusals, list_entered_recusals, list_holders_behind
from govern.voting.votes.queries.votes import get_vote, lock_vote
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.lifecycle import VoteState


def contest(actor: Actor, vote: Vote, code: str, *, reason: str) -> None:
    """Record an objection to a proposed recusal, for the chair to rule on before the vote opens.

    ``code`` names the elector on the roll, which must be the actor's own member or seat. Each can object once.
    """
    lock_vote(vote.id)
    found = get_recusals(vote.id)
    proposal = found.of(code)
    if proposal is None or not proposal.is_of(actor):
        raise NotAllowedError(
            _("No conflict of interest is recorded for you in this vote, so there is nothing to object to.")
        )
    if not recusals.may_contest_recusal(actor, found.detail, proposal):
        raise RuleBrokenError(_("You can object only once, and only before the vote opens."))
    row = RecusalContest(
        vote_id=vote.id,
        code=code,
        label=proposal.label,
        ground=proposal.ground,
        reason=recusals.check_reason(reason),
        contested_at=clock.now(),
        contested_by=actor.signature,
    )
    db.session.add(row)
    db.session.flush()
    record(actor, "recusal.contested", "vote", vote.id, after={"elector": code, "reason": row.reason})


def rule_on(actor: Actor, vote: Vote, code: str, *, lifted: bool, reason: str) -> RecusalContest:
    """Record the chair's ruling on an objection: the recusal is lifted, or it stands. Until opening it may change.

    ``code`` names the elector who objected, and who gets the ruling by mail.
    """
    lock_vote(vote.id)
    found = get_recusals(vote.id)
    proposal = found.of(code)
    row = found.contests.get(code)
    if proposal is None or row is None:
        raise RuleBrokenError(_("There is no objection to rule on."))
    if not recusals.may_rule_on_objection(actor, found.detail, proposal):
        raise NotAllowedError(
            _(
                "Only the chair can rule on objections, and only before the vote opens. The chair cannot "
                "rule on their own objection."
            )
        )
    row.ruling = recusals.check_reason(reason)
    row.lifted = lifted
    row.ruled_at = clock.now()
    row.ruled_by = actor.signature
    db.session.flush()
    record(actor, "recusal.ruled", "vote", vote.id, after={"elector": code, "lifted": lifted, "ruling": row.ruling})
    if lifted:
        signals.recusal_lifted.send(actor, vote, list_holders_behind(found.detail, code), row)
    # The key holds a hash of the ruling, so that a changed one is mailed again and the same one is not.
    key = f"recusal-{vote.id}-{code}-{mails.answer_key(lifted, row.ruling)}"
    mails.tell_elector(vote, proposal.member_id, proposal.seat_id, key, partial(_write_ruling, vote, row))
    return row


def _write_ruling(vote: Vote, objection: RecusalContest) -> mails.Letter:
    """Word the mail that tells an elector how the chair has ruled on its objection to being recused."""
    if objection.lifted:
        ruling = _("The chair has decided that %(name)s can vote.", name=objection.label)
    else:
        ruling = _(
            "The chair has decided that %(name)s cannot vote because of a conflict of interest.", name=objection.label
        )
    reason = _("Reason: %(reason)s", reason=objection.ruling)
    path = f"/votes/{vote.id}/recusals"
    return mails.Letter(_("Your objection has been answered"), f"{ruling}\n\n{reason}", _("See who cannot vote"), path)


def skip_mistaken_votes(vote: Vote, motion: Motion) -> None:
    """Stop a copy inheriting the recusal of a member that was named by mistake. All other recusals stay."""
    while vote.follows_id is not None:
        earlier = get_vote(vote.follows_id)
        if not names_wrong_member(earlier, motion):
            return
        # Those from declared interests are found again without the earlier vote.
        for kept in list_entered_recusals(earlier, with_item=True):
            row = ToldRecusal(vote_id=vote.id, code=kept.code, member_id=kept.member_id, seat_id=kept.seat_id)
            row.ground = kept.ground
            db.session.merge(row)
        vote.follows_id = earlier.follows_id


def mail_proposed_recusals(vote: Vote) -> None:
    """Write to those whose recusal is proposed; each is told once for a vote. The mail names no paper of the item."""
    found = get_recusals(vote.id)
    if found.detail.state is not VoteState.PREPARED:
        return
    for proposal in found.proposals:
        _tell_once(vote, proposal, partial(_write_proposal, vote, proposal))


def _tell_once(vote: Vote, recused: recusals.ProposedRecusal | RollLine, write: mails.Writer) -> None:
    """Tell an elector of its recusal. The key is the same however it came about, so nobody is told twice."""
    keys = mails.tell_elector(vote, recused.member_id, recused.seat_id, f"recusal-{vote.id}-{recused.code}", write)
    if vote.opens_at is None:
        note_told_by(recusal_topic(vote.id), party_of(recused.member_id, recused.seat_id), recused.label, keys)


def _write_proposal(vote: Vote, proposal: recusals.ProposedRecusal) -> mails.Letter:
    """Word the mail that tells an elector of its proposed recusal."""
    message = _(
        "%(name)s cannot vote on this item because of a conflict of interest. Reason: %(ground)s.\n\n"
        "You will see the result, but not the documents for the item.",
        name=proposal.label,
        ground=proposal.ground,
    )
    message += "\n\n" + _("If you dispute the reason, object before the vote opens.")
    return mails.Letter(
        _("You cannot vote (conflict of interest)"), message, _("See the reason"), f"/votes/{vote.id}/recusals"
    )


def tell_before_opening(actor: Actor, vote: Vote, roll: Sequence[RollLine]) -> None:
    """Tell the electors whom the secretariat has recused by hand on the planned ``roll``, before the vote opens.

    Their recusals are stored, so that they can object to them like to one that follows from a declared interest.
    """
    lock_vote(vote.id)
    found = get_recusals(vote.id)
    for line in roll:
        # One that is proposed already needs no row of its own.
        if line.recused and found.of(line.code) is None:
            row = ToldRecusal(vote_id=vote.id, code=line.code, member_id=line.member_id, seat_id=line.seat_id)
            row.ground = line.recusal_ground
            db.session.merge(row)
            db.session.flush()
            record(actor, "recusal.told", "vote", vote.id, after={"elector": line.code, "ground": row.ground})
    tell_recused(vote, roll)


def tell_recused(vote: Vote, roll: Iterable[RollLine]) -> None:
    """Write to those recused on this roll whom nobody has told yet: before the vote opens, or as it does."""
    recused = [line for line in roll if line.recused]
    if vote.opens_at is not None:
        # A mail that is still waiting would ask them to object before the opening.
        for line in recused:
            drop_waiting(f"recusal-{vote.id}-{line.code}-")
    for line in recused:
        _tell_once(vote, line, partial(_write_recusal, vote, line))


def _write_recusal(vote: Vote, line: RollLine) -> mails.Letter:
    """Word the mail that tells an elector that it is recused, and what it can do about a wrong ground.

    Before the opening it can object; afterwards only withdrawing the vote helps.
    """
    message = _(
        "%(name)s cannot vote on this item because of a conflict of interest. Reason: %(ground)s.\n\n"
        "You will see the result, but not the documents for the item.",
        name=line.label,
        ground=line.recusal_ground,
    )
    subject = _("You cannot vote (conflict of interest)")
    if vote.opens_at is None:
        remedy = _("If you dispute the reason, object before the vote opens.")
        return mails.Letter(subject, f"{message}\n\n{remedy}", _("See the reason"), f"/votes/{vote.id}/recusals")
    remedy = _(
        "If you dispute the reason, write to the secretariat at once. It can withdraw the vote while it is open:"
    )
    return mails.Letter(subject, f"{message}\n\n{remedy} {get_cluster().help_email}")
