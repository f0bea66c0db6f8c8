"""Tell members whose vote has changed without an action that says so: through time, or through a payment."""

from collections.abc import Collection
from datetime import date
from secrets import token_hex

from sqlalchemy import insert, select

from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.notices import VOTE, Change, tell_member
from govern.finance.dues.models import ToldVote
from govern.finance.dues.queries.accounts import get_policy, list_standing, list_suspended
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.voting_rights import RollMember, why_no_vote
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.jobs.actions.queue import enqueue

TELL_HELD_JOB = "dues.tell_held_suspensions"


def tell_changed_votes(_arguments: object = None) -> None:
    """Tell members whose vote late dues have suspended, or who have it back, and have not heard of it. A daily job.

    Each member's standing is compared with what it was last told. That of a member seen for the first time is only
    noted. What holds back a member's reminders holds back the news of its suspension, unless a vote is ahead.
    """
    if find_cluster() is None:  # not founded yet
        return
    lock_accounts()
    held_back: Collection[int] = ()
    if not signals.vote_ahead.get()():
        held_back = signals.held_back.get()(today_here())
    _tell_votes(held_back)


def release_suspensions(*_vote: object) -> None:
    """Have the worker tell the members that do not know of their suspension yet: a vote is announced or opened."""
    suspended = list_suspended(today_here(), get_policy(today_here()))
    untold = select(ToldVote.member_id).where(ToldVote.has_vote, ToldVote.member_id.in_(suspended))
    if suspended and db.session.scalar(untold.limit(1)) is not None:
        enqueue(f"{TELL_HELD_JOB}:{token_hex(8)}", TELL_HELD_JOB, {})


def tell_held_suspensions(_arguments: object) -> None:
    lock_accounts()
    _tell_votes(held_back=())


def _tell_votes(held_back: Collection[int]) -> None:
    today = today_here()
    told = {row.member_id: row for row in db.session.scalars(select(ToldVote))}
    voters = {member.id: member for member in list_roll(today) if not why_no_vote(member)}
    first_seen = []
    for member_id, standing in list_standing(today).items():
        row = told.get(member_id)
        if row is None:
            first_seen.append({"member_id": member_id, "has_vote": standing.good})
        elif row.known_on(today) == standing.good:
            continue
        elif member_id in voters:
            if standing.good or member_id not in held_back:
                tell_member(_change(voters[member_id], today, can_vote=standing.good), had_vote=not standing.good)
        else:  # it has left, or has no vote whatever it pays
            row.has_vote = standing.good
            row.announced_on = None
    if first_seen:
        db.session.execute(insert(ToldVote), first_seen)
    db.session.flush()


def _change(member: RollMember, today: date, *, can_vote: bool) -> Change:
    """Word the notice that late dues have suspended a member's vote, or no longer do."""
    # Bank statements are booked days or weeks later, so the reader may well have paid on time.
    if can_vote:
        subject = _("%(member)s can vote again", member=member.name)
        text = _("Your vote is no longer suspended. If you paid on time, we had not yet recorded your payment.")
    else:
        subject = _("%(member)s has had its vote suspended", member=member.name)
        text = _(
            "Our records show that your dues are in arrears. If you have already paid, your vote will"
            " be restored when we record the payment."
        )
    # The cause marks it as being about the vote alone, and lets it go out once a day at most.
    return Change(f"{VOTE}{today}", member.id, today, subject, text)
