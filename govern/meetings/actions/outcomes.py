"""Items of the agenda that were not dealt with."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem
from govern.meetings.queries.sheets import get_meeting
from govern.meetings.rules.course import Outcome, state_of
from govern.meetings.rules.minutes import check_minutable
from govern.services.audit.actions import record
from govern.voting.votes.queries.records import get_vote


def note_outcome(actor: Actor, item: AgendaItem, outcome: Outcome | None) -> None:
    """The meeting did not reach the item, or (None) it did after all; the next agenda takes up what was not reached."""
    meeting = get_meeting(item.meeting_id)
    db.session.refresh(meeting, with_for_update=True)
    check_minutable(state_of(meeting, clock.now()), meeting.minutes_state)
    db.session.refresh(item)
    if item.outcome is outcome:
        return
    if outcome is Outcome.NOT_REACHED and (item.minute or _was_voted_on(item)):
        raise RuleBrokenError(
            _("Item %(position)s was discussed: it has minutes or a vote. Reload the page.", position=item.position)
        )
    before, item.outcome = item.outcome, outcome
    db.session.flush()
    record(actor, "agenda_item.outcome", "agenda_item", item.id, before={"outcome": before}, after={"outcome": outcome})


def _was_voted_on(item: AgendaItem) -> bool:
    return item.vote_id is not None and get_vote(item.vote_id).opens_at is not None
