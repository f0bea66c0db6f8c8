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
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.votes.actions import mails
from govern.voting.votes.models import RecusalContest, ToldRecusal, Vote
from govern.voting.votes.queries.roll import get_recusals
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.lifecycle import VoteState


def contest(actor: Actor, vote: Vote, code: str, *, reason: str) -> None:
    """Object to the recusal proposed for the actor's own elector, before the vote opens; once."""
    lock_vote(vote.id)
    found = get_recusals(vote.id)
    proposal = found.of(code)
    if proposal is None or not proposal.is_of(actor):
        raise NotAllowedError(_("You have no conflict of interest in this vote to object to."))
    if not recusals.may_contest(actor, found.sheet, proposal):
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
    """Record the chair's ruling on an objection: the recusal is lifted, or it stands. Until opening it may change."""
    lock_vote(vote.id)
    found = get_recusals(vote.id)
    proposal, row = found.of(code), found.contests.get(code)
    if proposal is None or row is None:
        raise RuleBrokenError(_("There is no objection to decide."))
    if not recusals.may_rule(actor, found.sheet, proposal):
        raise NotAllowedError(_("Only the chair decides on objections, before the vote opens, and not on its own."))
    row.ruling = recusals.check_reason(reason)
    row.lifted, row.ruled_at, row.ruled_by = lifted, clock.now(), actor.signature
    db.session.flush()
    record(actor, "recusal.ruled", "vote", vote.id, after={"elector": code, "lifted": lifted, "ruling": row.ruling})
    key = f"recusal-{vote.id}-{code}-{mails.answer_key(lifted, row.ruling)}"
    mails.tell_elector(vote, proposal.member_id, proposal.seat_id, key, partial(_ruled, vote, row))
    return row


def _ruled(vote: Vote, row: RecusalContest) -> mails.Letter:
    said = (
        _("The chair has decided that %(name)s may vote.", name=row.label)
        if row.lifted
        else _("The chair has decided that %(name)s may not vote: conflict of interest.", name=row.label)
    )
    said += "\n\n" + _("Reason: %(reason)s", reason=row.ruling)
    return mails.Letter(_("Your objection is answered"), said, _("See who may not vote"), f"/votes/{vote.id}/recusals")


def tell_proposed(vote: Vote) -> None:
    """Write to those whose recusal is proposed; each is told once for a vote. The mail names no paper of the item."""
    found = get_recusals(vote.id)
    if found.sheet.state is not VoteState.PREPARED:
        return
    for proposal in found.proposals:
        key = f"recusal-{vote.id}-{proposal.code}"
        mails.tell_elector(vote, proposal.member_id, proposal.seat_id, key, partial(_proposed, vote, proposal))


def _proposed(vote: Vote, proposal: recusals.ProposedRecusal) -> mails.Letter:
    said = _(
        "%(name)s cannot vote on this: conflict of interest. The reason in the register of interests: "
        "%(ground)s.\n\nYou will not see the papers of the item, only its result.",
        name=proposal.label,
        ground=proposal.ground,
    )
    said += "\n\n" + _("If the reason is wrong, object before the vote opens.")
    return mails.Letter(
        _("You cannot vote (conflict of interest)"), said, _("See the reason"), f"/votes/{vote.id}/recusals"
    )


def tell_before_opening(actor: Actor, vote: Vote, roll: Sequence[RollLine]) -> None:
    """Tell those who are recused by hand on this roll. From now on each stands as a proposed recusal does."""
    lock_vote(vote.id)
    found = get_recusals(vote.id)
    for line in roll:
        if line.recused and found.of(line.code) is None:
            row = ToldRecusal(vote_id=vote.id, code=line.code, member_id=line.member_id, seat_id=line.seat_id)
            row.ground = line.recusal_ground
            db.session.merge(row)
            db.session.flush()
            record(actor, "recusal.told", "vote", vote.id, after={"elector": line.code, "ground": row.ground})
    tell_recused(vote, roll)


def tell_recused(vote: Vote, roll: Iterable[RollLine]) -> None:
    """Write to those recused on this roll whom nobody has told yet: before the vote opens, or as it does."""
    for line in roll:
        if line.recused:
            key = f"recusal-{vote.id}-{line.code}"
            write = partial(_recused, vote, line)
            mails.tell_elector(vote, line.member_id, line.seat_id, key, write)


def _recused(vote: Vote, line: RollLine) -> mails.Letter:
    said = _(
        "%(name)s cannot vote on this: conflict of interest. The reason: %(ground)s.\n\nYou will not see the "
        "papers of the item, only its result.",
        name=line.label,
        ground=line.recusal_ground,
    )
    subject = _("You cannot vote (conflict of interest)")
    if vote.opens_at is None:
        way = _("If the reason is wrong, object before the vote opens.")
        return mails.Letter(subject, f"{said}\n\n{way}", _("See the reason"), f"/votes/{vote.id}/recusals")
    way = _("If the reason is wrong, write to the secretariat at once. It can withdraw the vote while it is open:")
    return mails.Letter(subject, f"{said}\n\n{way} {get_cluster().help_email}")
