"""What people in the room ask for before a vote opens: another candidate, or a secret ballot."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.models import AgendaItem, SecrecyDemand
from govern.meetings.queries.attendance import lines_of, vote_now
from govern.meetings.queries.floor import voter_key_of
from govern.meetings.queries.presence import get_electorate, is_here
from govern.meetings.rules.lifecycle import is_running
from govern.services.audit.actions import record
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import add_nominee
from govern.voting.elections.rules.contests import OptionDraft, Standing
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def nominate(actor: Actor, item: AgendaItem, vote: Vote, nominee: OptionDraft, *, accepts: bool = False) -> None:
    """Add a candidate to an election under the item. ``accepts``: the secretariat has heard the person say so."""
    _lock_floor(actor, item)
    option = add_nominee(actor, vote, nominee)
    option.from_floor = is_running(item.meeting, clock.now())
    # Whoever puts their own name forward need not be asked.
    if nominee.user_id == actor.user_id or (accepts and actor.is_staff):
        answer_nomination(actor, option, Standing.ACCEPTED)
    refresh_open_pages(item.meeting)


def demand_secrecy(actor: Actor, item: AgendaItem, vote: Vote, *, demands: bool) -> None:
    """Ask for a secret ballot for one's member or seat, or take that back. The chair rules on it."""
    _lock_floor(actor, item)
    if state_of(lock_vote(vote.id), clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its rule can no longer be changed."))
    key = voter_key_of(actor, item.body_kind)
    lines = [line for line in lines_of(item.meeting_id, actor.user_id) if vote_now(item.meeting, line) == key]
    if key is None or not any(map(is_here, lines)) or key not in get_electorate(item.meeting).voters:
        raise RuleBrokenError(_("Only voters who are marked as present can ask for a secret ballot."))

    demand = db.session.get(SecrecyDemand, (vote.id, key))
    if demands and demand is None:
        db.session.add(SecrecyDemand(vote_id=vote.id, voter_key=key, organisation=actor.label))
        record(actor, "vote.secrecy_demanded", "vote", vote.id)
    elif not demands and demand is not None:
        db.session.delete(demand)
        record(actor, "vote.secrecy_waived", "vote", vote.id)
    refresh_open_pages(item.meeting)


def _lock_floor(actor: Actor, item: AgendaItem) -> None:
    db.session.refresh(item.meeting, with_for_update=True)
    if not actor.is_staff and not is_running(item.meeting, clock.now()):
        raise RuleBrokenError(
            _("You can do this only while the meeting is in progress. Until then, ask the secretariat.")
        )
