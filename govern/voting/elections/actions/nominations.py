"""Accepting or declining a nomination, and withdrawing from an open election."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.acting import list_acting_as
from govern.people.accounts.queries.invited import list_invited_to_act
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import OptionKind, Standing
from govern.voting.elections.rules.drafts import check_answer
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, check_open, state_of


def ask_nominees(vote: Vote) -> None:
    """Email each nominee who has an account or an invitation and has not answered; once for each election."""
    waiting = [option for option in list_options(vote.id) if option.standing is Standing.NOMINATED]
    user_ids = [option.user_id for option in waiting if option.user_id is not None]
    today = today_here()
    readers = [mails.reader(user_id) for user_id in user_ids if list_acting_as(user_id, today, list(Role))]
    invited = list_invited_to_act(Appointment.user_id.in_(user_ids), today)

    def write() -> mails.Letter:
        text = _("You have been nominated as a candidate. The election cannot open until you accept or decline.")
        path = f"/votes/nominations?vote={vote.id}"
        return mails.Letter(_("You have been nominated"), text, _("Accept or decline"), path)

    mails.tell(vote, readers, f"nominated-{vote.id}", write, invited)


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
            _("Candidate withdrew"), _("The vote will continue with the other candidates."), inside=text
        )

    if vote.room is None:
        mails.tell_roll(vote, f"withdrew-{option.id}", write)
