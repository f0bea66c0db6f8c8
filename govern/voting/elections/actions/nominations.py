"""Accepting or declining a nomination, and withdrawing from an open election."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.contests import OptionKind, Standing
from govern.voting.elections.rules.drafts import check_answer
from govern.voting.votes.actions import mails
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, check_open, state_of


def answer_nomination(actor: Actor, option: ContestOption, standing: Standing, *, note: str = "") -> None:
    """Record that a nominee accepts or declines. The secretariat may enter an answer that it was given."""
    vote = lock_vote(option.vote_id)
    prepared = state_of(vote, clock.now()) is VoteState.PREPARED
    check_answer(standing, prepared=prepared)
    before = {"standing": option.standing}
    option.standing = standing
    option.answered_at = clock.now()
    db.session.flush()
    after = {"option": option.label, "standing": standing, "note": note.strip()}
    record(actor, f"nomination.{standing}", "vote", vote.id, before=before, after=after)


def withdraw_candidate(actor: Actor, option: ContestOption) -> None:
    """Take a candidate out of an open election. Marks for it elect nobody, and rankings pass to the next name."""
    vote = lock_vote(option.vote_id)
    check_open(state_of(vote, clock.now()))
    detail = get_contest(vote.id)
    if detail.contest.asked is not OptionKind.PERSONS or option not in detail.standing:
        raise RuleBrokenError(_("%(name)s is not a candidate in this vote.", name=option.label))
    if detail.standing == [option]:
        raise RuleBrokenError(_("There is no other candidate. The secretariat must withdraw the vote."))
    option.standing = Standing.WITHDRAWN
    option.answered_at = clock.now()
    db.session.flush()
    record(actor, "nomination.withdrawn", "vote", vote.id, after={"option": option.label})

    def write() -> mails.Letter:
        text = _("%(name)s has withdrawn and cannot be elected.", name=option.label)
        return mails.Letter(
            _("A candidate has withdrawn"), _("The vote will continue with the other candidates."), inside=text
        )

    if vote.room is None:
        mails.tell_roll(vote, f"withdrew-{option.id}", write)
