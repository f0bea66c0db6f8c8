"""How much notice a meeting needs, and whom the notice reaches."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

from govern.finance.dues.queries.tariffs import weights
from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.participants import Addressee, list_participants, list_without_delegate, split_audience
from govern.meetings.queries.votes import list_prepared
from govern.meetings.rules.lifecycle import Participant
from govern.meetings.rules.planning import days_for_vote
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.queries.profiles import list_in_force, list_profiles, terms_of
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.queries.roll import holidays_between


class Wait(NamedTuple):
    """A prepared vote under item ``position`` that cannot open for another ``days`` days.

    ``by_dues`` says that its rule weighs the votes by dues.
    """

    days: int
    position: int
    title: str
    by_dues: bool


@dataclass(frozen=True, slots=True)
class Notice:
    """The notice as it would go out today: the days ``given``, and those ``asked`` by the body or by a vote.

    ``too_early`` are the votes that could not open on the day of the meeting. In those ``without_dues`` nobody would
    have a vote, because that year's dues are not calculated. ``others`` are the members without a delegate.
    """

    given: int
    asked: int
    too_early: Sequence[Wait]
    without_dues: Sequence[Wait]
    participants: Sequence[Participant]
    others: Sequence[Addressee]
    uninvited: Sequence[Participant]
    """Those of the participants who get no email, because nobody has invited them to Govern yet."""

    @property
    def unreached(self) -> list[Addressee]:
        """Members of which no address is known."""
        return [member for member in self.others if not member.addresses]

    @property
    def recipients(self) -> int:
        """The number of mails that the notice makes."""
        people = {person.user_id for person in self.participants if person not in self.uninvited}
        addresses: set[str] = set()
        for member in self.others:
            addresses.update(member.addresses)
        return len(people) + len(addresses)


def plan_notice(meeting: Meeting) -> Notice:
    """Return the notice as it would go out today: whom it reaches, and whether it is early enough."""
    today = today_here()
    meets_on = day_of_meeting(meeting)
    days_given = (meets_on - today).days
    waits = list_waits(meeting, meets_on)

    roll_day = max(today, meets_on)
    participants = list_participants(meeting.body, roll_day)
    others = list_without_delegate(meeting.body, roll_day, {person.member_id for person in participants})

    # Votes weighed by dues are a problem only while the dues of that year are not calculated.
    without_dues = [wait for wait in waits if wait.by_dues]
    if without_dues and weights(meets_on.year):
        without_dues = []
    return Notice(
        given=days_given,
        asked=days_asked(meeting, waits),
        too_early=[wait for wait in waits if wait.days > days_given],
        without_dues=without_dues,
        participants=participants,
        others=others,
        uninvited=split_audience(participants).uninvited,
    )


def days_asked(meeting: Meeting, waits: Sequence[Wait]) -> int:
    """Return the days of notice that the meeting needs: the body's own, or more if one of its votes needs more."""
    return max([meeting.body.notice_days, *(wait.days for wait in waits)])


def list_waits(meeting: Meeting, meets_on: date) -> list[Wait]:
    """Return how long each prepared vote of the meeting must still wait before it may open."""
    prepared = list_prepared(meeting.id)
    if not prepared:
        return []
    today = today_here()
    zone = get_cluster().zone
    profiles = {profile.id: profile for profile in list_profiles()}
    in_force = {profile.code: profile for profile in list_in_force(meets_on)}
    holidays = holidays_between(today - timedelta(days=366), today + timedelta(days=366))

    waits = []
    for vote, item, motion in prepared:
        # The rule may have been amended since the vote was prepared; the version of the meeting's day applies.
        prepared_under = profiles[vote.profile_id]
        profile = in_force.get(prepared_under.code, prepared_under)
        announced_on = None
        if vote.announced_at:
            announced_on = clock.local_day(vote.announced_at, zone)
        days = days_for_vote(terms_of(profile), announced_on, today, holidays)
        waits.append(Wait(days=days, position=item.position, title=motion.title, by_dues=profile.counting == BY_WEIGHT))
    return waits
