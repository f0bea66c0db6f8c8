"""What the notice of a meeting needs and whom it reaches: the page before the call and the call itself read it here."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

from govern.finance.dues.queries.tariffs import weights
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import Addressee, list_participants, list_without_delegate
from govern.meetings.queries.votes import day_of_meeting, list_prepared
from govern.meetings.rules.lifecycle import Participant
from govern.meetings.rules.planning import days_for_vote
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.queries import list_in_force, list_profiles, terms_of
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.queries.roll import holidays_between


class Wait(NamedTuple):
    """A prepared vote under an item cannot open until so many days have passed; ``by_dues``: dues give its votes."""

    days: int
    position: int
    title: str
    by_dues: bool


@dataclass(frozen=True, slots=True)
class Notice:
    """Days ``given`` if it goes out today, and ``asked`` by the body or the vote that needs most.

    ``too_early``: the votes that could not open on the day of the meeting; ``without_dues``: those in which nobody
    would have a vote, as the dues of that year are not calculated.
    """

    given: int
    asked: int
    too_early: Sequence[Wait]
    without_dues: Sequence[Wait]
    participants: Sequence[Participant]
    others: Sequence[Addressee]

    @property
    def unreached(self) -> list[Addressee]:
        """Members of which no address is known."""
        return [member for member in self.others if not member.addresses]

    @property
    def recipients(self) -> int:
        """How many mails go out."""
        return len({one.user_id for one in self.participants}) + len(
            {to for one in self.others for to in one.addresses}
        )


def plan_notice(actor: Actor, meeting: Meeting) -> Notice:
    """The notice as it would go out today."""
    today, meets_on = today_here(), day_of_meeting(meeting)
    given, waits = (meets_on - today).days, list_waits(meeting, meets_on)
    participants = list_participants(actor, meeting.body, max(today, meets_on))
    others = list_without_delegate(meeting.body, max(today, meets_on), {one.member_id for one in participants})
    too_early = [wait for wait in waits if wait.days > given]
    by_dues = [wait for wait in waits if wait.by_dues]
    without_dues = by_dues if by_dues and not weights(meets_on.year) else []
    return Notice(given, days_asked(meeting, waits), too_early, without_dues, participants, others)


def days_asked(meeting: Meeting, waits: Sequence[Wait]) -> int:
    """The days of notice of the body, or of the vote that needs more."""
    return max([meeting.body.notice_days, *(wait.days for wait in waits)])


def list_waits(meeting: Meeting, meets_on: date) -> list[Wait]:
    """Of each prepared vote, by the version of its rule that holds on that day."""
    prepared = list_prepared(meeting.id)
    if not prepared:
        return []
    today, zone = today_here(), get_cluster().zone
    profiles, in_force = (
        {each.id: each for each in list_profiles()},
        {each.code: each for each in list_in_force(meets_on)},
    )
    holidays, found = holidays_between(today - timedelta(days=366), today + timedelta(days=366)), []
    for vote, item, motion in prepared:
        profile = in_force.get(profiles[vote.profile_id].code, profiles[vote.profile_id])
        announced = clock.local_day(vote.announced_at, zone) if vote.announced_at else None
        days = days_for_vote(terms_of(profile), announced, today, holidays)
        found.append(Wait(days, item.position, motion.title, profile.counting == BY_WEIGHT))
    return found
