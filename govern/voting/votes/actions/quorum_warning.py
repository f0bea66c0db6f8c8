"""Warn the secretariat of an online vote that is about to miss its quorum."""

from collections.abc import Sequence

from flask_babel import _

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.queries.people import list_holders
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.jobs.actions.periodic import do_each
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Words
from govern.voting.votes.actions.mails import closing_of
from govern.voting.votes.models import Vote, VoteReminder
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.queries.reminders import list_last_extensions, list_open_votes, list_reminded
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.reminders import ReminderStage, time_to_warn


def warn_of_low_turnout() -> int:
    """Look at the turnout of each open vote once for each closing; for the worker. Return at how many."""
    votes = list_open_votes()
    if not votes:
        return 0
    vote_ids = [vote.id for vote in votes]
    done = list_reminded(vote_ids)
    extended_at = list_last_extensions(vote_ids)
    zone = get_cluster().zone
    due = []
    for vote in votes:
        since = extended_at.get(vote.id, vote.opens_at)
        if since is None or vote.closes_at is None or (vote.id, ReminderStage.QUORUM, vote.closes_at) in done:
            continue
        if time_to_warn(since, vote.closes_at, zone) <= clock.now():
            due.append(vote.id)
    if not due:
        return 0
    return do_each("vote to warn of", due, _warn)


def _warn(vote_id: int) -> None:
    vote = lock_vote(vote_id)
    db.session.add(VoteReminder(vote_id=vote.id, stage=ReminderStage.QUORUM, about=vote.closes_at, sent_at=clock.now()))
    for user in list_holders({Role.SECRETARIAT}, today_here()):
        with translated_for(user):
            if words := _write_warning(vote):
                key = f"turnout-low:{vote.id}:{vote.closes_at:%Y%m%d%H%M%S}:{user.id}"
                queue_mail(key=key, to=user.email, user_id=user.id, **words)


def rewrite_warning(key_pieces: Sequence[str]) -> Words | None:
    """Word a waiting warning with the turnout of now, unless the vote has been extended since."""
    vote_id, closing, _user_id = key_pieces
    vote = get_vote(int(vote_id))
    if closing != f"{vote.closes_at:%Y%m%d%H%M%S}":
        return None
    return _write_warning(vote)


def _write_warning(vote: Vote) -> Words | None:
    if state_of(vote, clock.now()) is not VoteState.OPEN:
        return None
    turnout = turnout_of(vote)
    if turnout.is_quorate:
        return None
    title = get_motion(vote.motion_id).shown_title
    facts = [
        Fact(_("Question"), title, wraps=True),
        Fact(_("Turnout so far"), _("%(part)s of %(all)s", part=turnout.heads, all=turnout.heads_entitled)),
        Fact(_("Closes"), closing_of(vote)),
    ]
    return Words(
        subject=_("Quorum not reached yet: %(title)s", title=title),
        text=[
            _("This vote has not reached a quorum yet. Without one, nothing will be decided."),
            Facts(facts),
            *reach_of_vote(vote).sentences,
            _("You can remind those who have not voted, or extend the vote before it closes."),
        ],
        button=(_("See the vote"), link(f"/votes/{vote.id}", Capacity.STAFF)),
    )
