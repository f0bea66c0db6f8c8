"""How much notice a meeting needs, and whom the notice reaches."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import NamedTuple

from govern.finance.dues.queries.tariffs import weights
from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.participants import Addressee, list_participants, list_without_delegate, split_audience
from govern.meetings.queries.votes import list_prepared
from govern.meetings.rules.lifecycle import Participant
from govern.meetings.rules.planning import PostedNotice, days_for_vote
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.rules.notices import party_of
from govern.voting.bylaws.queries.profiles import get_profile, list_in_force, terms_of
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
    def parties(self) -> dict[str, str]:
        """The members and seats that are owed the notice, each with its name."""
        names = {party_of(person.member_id, person.seat_id): person.organisation for person in self.participants}
        return names | {party_of(member.member_id, None): member.name for member in self.others}

    @property
    def recipients(self) -> int:
        """The number of mails that the notice makes."""
        people = {person.user_id for person in self.participants if person not in self.uninvited}
        addresses: set[str] = set()
        for member in self.others:
            addresses.update(member.addresses)
        return len(people) + len(addresses)


def plan_notice(meeting: Meeting, posted: PostedNotice | None = None) -> Notice:
    """Return the notice as it would go out today: whom it reaches, and whether it is early enough."""
    today = today_here()
    meets_on = day_of_meeting(meeting)
    days_given = (meets_on - today).days
    waits = list_waits(meeting, meets_on, posted)
    too_early = [wait for wait in waits if wait.days > days_given]
    # An earlier letter does not make up for a vote that still lacks its own notice.
    if posted is not None and not too_early:
        days_given = (meets_on - posted.on).days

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
        too_early=too_early,
        without_dues=without_dues,
        participants=participants,
        others=others,
        uninvited=split_audience(participants).uninvited,
    )


def days_asked(meeting: Meeting, waits: Sequence[Wait]) -> int:
    """Return the days of notice that the meeting needs: the body's own, or more if one of its votes needs more."""
    return max([meeting.body.notice_days, *(wait.days for wait in waits)])


def list_waits(meeting: Meeting, meets_on: date, posted: PostedNotice | None = None) -> list[Wait]:
    """Return how long each prepared vote of the meeting must still wait before it may open."""
    prepared = list_prepared(meeting.id)
    if not prepared:
        return []
    today = today_here()
    zone = get_cluster().zone
    in_force = {profile.code: profile for profile in list_in_force(meets_on)}
    holidays: Collection[date] | None = None
    waits = []
    for vote, item, motion in prepared:
        # The rule may have been amended since the vote was prepared; the version of the meeting's day applies.
        prepared_under = get_profile(vote.profile_id)
        profile = in_force.get(prepared_under.code, prepared_under)
        announced_on = None
        if vote.announced_at:
            announced_on = clock.local_day(vote.announced_at, zone)
        terms = terms_of(profile)
        # Comments are made in Govern, so a letter cannot begin their period.
        if posted is not None and posted.with_votes and not terms.consultation_days:
            announced_on = min(posted.on, announced_on or today)
        if terms.day_kind == "working" and holidays is None:
            holidays = holidays_between(today - timedelta(days=366), today + timedelta(days=366))
        days = days_for_vote(terms, announced_on, today, holidays or ())
        waits.append(Wait(days=days, position=item.position, title=motion.title, by_dues=profile.counting == BY_WEIGHT))
    return waits


def agenda_given_at(meeting: Meeting) -> datetime | None:
    """Return when the agenda was first given out: with the call, or before it by post."""
    if meeting.called_at is None or meeting.posted_on is None:
        return meeting.called_at
    return min(meeting.called_at, clock.start_of_day(meeting.posted_on, get_cluster().zone))


def words_given_at(meeting: Meeting, announced_at: datetime | None) -> datetime | None:
    """Return since when announced words have had notice. A letter counts if it held them as they were at the call."""
    if announced_at is None or meeting.called_at is None or not meeting.posted_with_votes:
        return announced_at
    if announced_at > meeting.called_at:
        return announced_at
    return min(announced_at, agenda_given_at(meeting) or announced_at)
