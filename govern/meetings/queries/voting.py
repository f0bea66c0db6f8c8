"""Votes on agenda items while people meet: by which rules, and whose votes are in the room."""

from collections.abc import Mapping, Sequence

from sqlalchemy import Select, select

from govern.extensions import db
from govern.meetings.models import AgendaItem, Attendance, Meeting
from govern.meetings.queries.register import ORDINARY, list_here, vote_of
from govern.meetings.queries.sheets import MeetingDetail, list_attendance
from govern.meetings.rules.course import CAME
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, list_motion_rules
from govern.voting.votes.queries.embedding import list_votes_of_body


def _embedded(item_id: int | None) -> Select[int | None]:
    """Keys of the votes that stand in another item, unless its meeting was cancelled or did not reach it."""
    statement = select(AgendaItem.vote_id).join(Meeting, Meeting.id == AgendaItem.meeting_id)
    dealt_with = (Meeting.cancelled_at.is_(None), AgendaItem.outcome.is_(None))
    statement = statement.where(AgendaItem.vote_id.is_not(None), *dealt_with)
    return statement if item_id is None else statement.where(AgendaItem.id != item_id)


def list_free_votes(body_id: int, item_id: int | None = None) -> list[tuple[int, str]]:
    """(key, title) of the votes that an item may embed; ``item_id``: that item, whose own vote stays among them."""
    return [(key, title) for key, title in list_votes_of_body(body_id, _embedded(item_id))]


def is_embedded(vote_id: int, item_id: int | None = None) -> bool:
    """Whether the vote stands in another item."""
    return db.session.scalar(_embedded(item_id).where(AgendaItem.vote_id == vote_id).limit(1)) is not None


def people_here(sheet: MeetingDetail) -> Mapping[int, int | None]:
    """Whose votes are represented in the room: keys of members (assembly) or seats, each with a person's key.

    The register of presence says it; who carries whose proxy is up to the rule of each vote.
    """
    return _people(sheet, list_here(sheet.id))


def who_came(sheet: MeetingDetail) -> Mapping[int, int | None]:
    """The same of everybody who came, also of those who have left since."""
    return _people(sheet, [line for line in list_attendance(sheet.id) if line.presence in CAME])


def _people(sheet: MeetingDetail, lines: Sequence[Attendance]) -> Mapping[int, int | None]:
    found: dict[int, int | None] = {}
    for line in lines:
        if (key := vote_of(sheet.body_kind, line)) is not None:
            found[key] = found.get(key) or line.user_id
    return found


def rules_of(body_id: int) -> Sequence[RuleProfile]:
    """The rules by which the body can decide today, the one for ordinary decisions first."""
    today = today_here()
    usual = find_profile_for(ORDINARY, today, body_id=body_id)
    first = usual.id if usual else None
    return sorted(list_motion_rules(body_id, today), key=lambda each: (each.id != first, each.name))
