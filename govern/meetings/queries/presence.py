"""Who is here. It is counted whenever it is asked, from the register, the proxies, the roll and the rule."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, and_, exists, func, or_, select, true

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import digest
from govern.meetings.models import AgendaItem, Attendance, ItemVote, Meeting, Movement
from govern.meetings.queries.attendance import list_lines, vote_now, vote_of
from govern.meetings.queries.bylaws import ORDINARY, list_rules, most_proxies
from govern.meetings.queries.meetings import day_of_meeting, roll_time
from govern.meetings.queries.votes import find_open_vote
from govern.meetings.rules.lifecycle import CAME, Answer, Presence, is_running
from govern.meetings.rules.presence import MeetingProxy, Quorum, count_quorums, list_voters, voter_key
from govern.meetings.rules.roll_calls import Electorate
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import choose_for, read_rule, terms_of
from govern.voting.bylaws.queries.roll import draw_up_roll
from govern.voting.bylaws.rules.roll import BY_HEADS, RollLine
from govern.voting.bylaws.rules.terms import Terms, rule_of_call
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.headcount import RoomCount, count_room
from govern.voting.votes.rules.lifecycle import Room
from govern.voting.votes.rules.room import is_second_call
from govern.voting.votes.signals import meeting_proxies


def _is_in_room() -> ColumnElement[bool]:
    """Return the condition on Attendance that the person came, and has not left since."""
    movements = select(Movement.here).where(Movement.attendance_id == Attendance.id)
    last_movement = movements.order_by(Movement.id.desc()).limit(1).scalar_subquery()
    came = or_(*(Attendance.presence == presence for presence in sorted(CAME)))
    # Whoever arrived before the start and stayed has no movement at all.
    return and_(came, func.coalesce(last_movement, true()))


def _left_during_paper_vote() -> ColumnElement[bool]:
    """Return the condition on Attendance and ItemVote that the person left after the papers were handed out."""
    # Their paper may be in the box, and nobody can tell it from the others.
    is_on_paper = and_(Vote.id == ItemVote.vote_id, Vote.room == Room.PAPER)
    left_since = and_(Movement.attendance_id == Attendance.id, ~Movement.here, Movement.at > Vote.opens_at)
    return exists().where(is_on_paper, left_since).correlate(Attendance, ItemVote)


PEOPLE_HERE = (
    select(
        ItemVote.vote_id,
        Attendance.id.label("line_id"),
        Attendance.member_id,
        Attendance.voting_seat_id.label("seat_id"),
        Attendance.user_id,
        _is_in_room().label("is_listening"),
        (Attendance.presence == Presence.ONLINE).label("is_online"),
    )
    .join(AgendaItem, AgendaItem.id == ItemVote.item_id)
    .join(Attendance, Attendance.meeting_id == AgendaItem.meeting_id)
    .where(~ItemVote.moved, or_(_is_in_room(), _left_during_paper_vote()))
    .subquery("here")
)
"""The register as votes read it: for the ballots that are offered and taken, and for the count."""


@dataclass(frozen=True, slots=True)
class Headcount:
    """Whether enough are present for an ordinary decision, or for the vote that is open under item ``voting_on``.

    ``without_vote`` are the keys of the members or seats that have no vote. ``voted`` is (ballots cast, voters
    present) in the open vote. ``most_proxies`` is what the body's most generous rule allows one person.
    """

    quorums: Sequence[Quorum]
    proxies: Sequence[MeetingProxy] = ()
    without_vote: frozenset[int] = frozenset()
    voting_on: int | None = None
    voted: tuple[int, int] = (0, 0)
    roll: Sequence[RollLine] = ()
    most_proxies: int = 0

    @property
    def mark(self) -> str:
        """A short hash of what pages show of the count. A polling page sends it back to learn whether it is stale."""
        quorums = [list(quorum) for quorum in self.quorums]
        if self.voting_on is not None:
            # The roll of an open vote is frozen, so what follows from today's roll can wait until it has closed.
            given = [[proxy.proxy_id, proxy.accepted] for proxy in self.proxies]
            return digest([quorums, given, self.voting_on])[:12]
        proxies = [list(proxy) for proxy in self.proxies]
        return digest([quorums, proxies, sorted(self.without_vote)])[:12]


def is_here(line: Attendance) -> bool:
    """Return whether the person is in the room or online now, as the database has it."""
    return db.session.scalar(select(Attendance.id).where(Attendance.id == line.id, _is_in_room())) is not None


def count_here(meeting: Meeting) -> Headcount:
    """Count those who are here now, as a vote that closed at this instant would count them."""
    return _count_open_vote(meeting) or _count(meeting, list_here(meeting), _counting_day(meeting))


def list_here(meeting: Meeting) -> Sequence[Any]:
    """Return line, member, seat and account of everybody in the room. Whole objects would cost five times as much."""
    whose = select(
        Attendance.id,
        Attendance.member_id,
        Attendance.seat_id,
        Attendance.voting_seat_id,
        Attendance.user_id,
        Attendance.instead_of,
        Attendance.presence,
    )
    return db.session.execute(whose.where(Attendance.meeting_id == meeting.id, _is_in_room())).all()


def count_register(meeting: Meeting, lines: Iterable[Attendance] | None = None) -> Headcount:
    """Count like ``count_here``, but with the proxies and the roll that the register shows, also during a vote.

    Pass the whole attendance list with its movements as ``lines`` if it is loaded already.
    """
    if lines is None:
        present = list_here(meeting)
    else:
        present = [line for line in lines if line.here]
    count = _count(meeting, present, _counting_day(meeting))
    open_vote = _count_open_vote(meeting)
    if open_vote is None:
        return count
    # The open vote has its own rule and recusals, so its quorum is the one that matters now.
    return replace(count, quorums=open_vote.quorums, voting_on=open_vote.voting_on, voted=open_vote.voted)


def count_for_mark(meeting: Meeting) -> Headcount:
    """Return a count with the mark of ``count_register``, without drawing up a roll while the hall is voting."""
    count = count_here(meeting)
    if count.voting_on is None:
        return count
    return replace(count, proxies=list_current_proxies(meeting))


def _count_open_vote(meeting: Meeting) -> Headcount | None:
    """Return quorum and turnout of the vote that is open in the room, or None if there is none."""
    running = find_open_vote(meeting.id)
    if running is None:
        return None
    vote, item = running
    room = count_room(vote)
    return Headcount(quorum_of_vote(vote, room), voting_on=item.position, voted=(room.voted, room.present))


def _counting_day(meeting: Meeting) -> date:
    """Return the day whose roll and rules apply: today while the meeting runs, which may be past midnight."""
    if is_running(meeting, clock.now()):
        return today_here()
    return day_of_meeting(meeting)


def _counting_time(meeting: Meeting) -> datetime | None:
    """Return the start of a meeting that is over. While it runs, the count must agree with a vote that opens now."""
    return None if is_running(meeting, clock.now()) else roll_time(meeting)


def quorum_of_vote(vote: Vote, room: RoomCount) -> list[Quorum]:
    """Return the quorums of an open vote, by the rule and roll that were frozen when it opened."""
    return count_quorums(read_rule(vote.rule), room.groups)


def count_came(meeting: Meeting, lines: Iterable[Attendance]) -> Headcount:
    """Count everybody who took part, even for a while only, by the seats as they were when the meeting began."""
    return _count(meeting, [line for line in lines if line.presence in CAME], day_of_meeting(meeting), at_start=True)


def count_expected(meeting: Meeting, lines: Iterable[Attendance] | None = None) -> Headcount:
    """Forecast the quorum from those who said that they come. ``lines`` is the attendance list, if already loaded."""
    if lines is None:
        lines = list_lines(meeting.id)
    coming = [line for line in lines if line.answer in {Answer.YES, Answer.ONLINE}]
    return _count(meeting, coming, day_of_meeting(meeting))


def list_current_proxies(meeting: Meeting) -> list[MeetingProxy]:
    """Return the proxies that the attendance list shows."""
    return list_proxies(meeting, _counting_day(meeting))


def list_proxies(meeting: Meeting, day: date) -> list[MeetingProxy]:
    """Return the proxies that are valid for the meeting on that day, accepted or not."""
    # Only members give proxies; a seat is held in person.
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        return []
    feature = meeting_proxies.find()
    if feature is None:
        return []
    return [
        MeetingProxy(
            proxy_id=proxy.id,
            member_id=proxy.member_id,
            member=member_name,
            holder_id=proxy.holder_id,
            holder=proxy.holder_name,
            accepted=proxy.accepted_at is not None,
            line_id=proxy.line_id,
            document=proxy.document,
        )
        for proxy, member_name in feature.given(meeting.id, day, _counting_time(meeting))
    ]


def _count(meeting: Meeting, present: Sequence[Attendance], day: date, *, at_start: bool = False) -> Headcount:
    """Count the people ``present``, and the proxies they carry, against the body's rule for ordinary decisions."""
    profiles = list_rules(meeting, day)
    electorate, roll = _draw_up(meeting, profiles, day, at_start=at_start)
    quorums, proxies = count_present(meeting, electorate, present, at_start=at_start)
    return Headcount(
        quorums=quorums,
        proxies=proxies,
        without_vote=frozenset(voter_key(line) for line in roll if not line.entitled),
        roll=roll,
        most_proxies=most_proxies(meeting, profiles),
    )


def get_electorate(meeting: Meeting, *, at_start: bool = False) -> Electorate:
    """Return who could take part in an ordinary decision of the meeting now, or by the seats at its start."""
    day = _counting_day(meeting)
    electorate, _roll = _draw_up(meeting, list_rules(meeting, day), day, at_start=at_start)
    return electorate


def _draw_up(
    meeting: Meeting, profiles: Sequence[RuleProfile], day: date, *, at_start: bool
) -> tuple[Electorate, list[RollLine]]:
    """Return the electorate for ordinary decisions, and its roll, which also has those without a vote."""
    profile = choose_for(ORDINARY, profiles)
    if profile is None:
        # Without such a rule there is no quorum to meet, but the page still shows how many are here.
        counting = BY_HEADS
        terms = Terms()
        rule = None
    else:
        counting = profile.counting
        terms = terms_of(profile)
        rule = read_rule(profile.rule)
        if is_second_call(terms, _waited_for_second_call(meeting), reconvened=meeting.reconvened):
            # On second call the rule has its lower quorum.
            rule = rule_of_call(rule, terms, call=2)
    moment = roll_time(meeting) if at_start else _counting_time(meeting)
    roll = draw_up_roll(meeting.body, counting, terms, day, moment)
    return Electorate(rule, list_voters(roll), list_proxies(meeting, day), terms.proxies), roll


def _waited_for_second_call(meeting: Meeting) -> timedelta | None:
    """Return how long after its start a meeting on second call decides: now, as long as it is running."""
    if meeting.second_call_at is None:
        return None
    if is_running(meeting, clock.now()):
        return clock.now() - meeting.starts_at
    return meeting.second_call_at - meeting.starts_at


def count_present(
    meeting: Meeting, electorate: Electorate, present: Sequence[Attendance], *, at_start: bool = True
) -> tuple[list[Quorum], list[MeetingProxy]]:
    """Return the quorums that these lines of the attendance list make, and the proxies marked with their use."""
    here = set()
    for line in present:
        # A member counts once however many of its people came, and guests do not count.
        key = vote_of(meeting.body_kind, line) if at_start else vote_now(meeting, line)
        if key is not None:
            here.add(key)
    return electorate.count(here, present)
