"""Who is here, counted whenever it is asked: from the register, proxies, standing and the rule."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, and_, func, or_, select, true

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import digest
from govern.meetings import signals
from govern.meetings.models import AgendaItem, Attendance, ItemVote, Meeting, Movement
from govern.meetings.queries.attendance import list_lines, vote_of
from govern.meetings.queries.votes import ORDINARY, day_of_meeting, find_open_vote, list_rules, most_proxies
from govern.meetings.rules.lifecycle import CAME, Answer, runs
from govern.meetings.rules.presence import Given, Needed, groups_with, key_of, quorum_of, use_proxies
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries import choose_for, draw_up_roll, read_rule, terms_of
from govern.voting.bylaws.rules.roll import BY_HEADS, RollLine
from govern.voting.bylaws.rules.terms import Terms, rule_of_call
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.room import Voice, groups_in_room, list_voices
from govern.voting.votes.rules.room import is_second_call


def _stays() -> ColumnElement[bool]:
    """Whoever came is in the room unless it went out since."""
    last = select(Movement.here).where(Movement.attendance_id == Attendance.id).order_by(Movement.id.desc()).limit(1)
    came = or_(*(Attendance.presence == presence for presence in sorted(CAME)))
    return and_(came, func.coalesce(last.scalar_subquery(), true()))


PEOPLE_HERE = (
    select(ItemVote.vote_id, Attendance.member_id, Attendance.seat_id, Attendance.user_id)
    .join(AgendaItem, AgendaItem.id == ItemVote.item_id)
    .join(Attendance, Attendance.meeting_id == AgendaItem.meeting_id)
    .where(~ItemVote.moved, _stays())
    .subquery("here")
)
"""The register as votes read it: for the ballots that are offered and taken, and for the count."""


@dataclass(frozen=True, slots=True)
class Count:
    """Whether enough are there for an ordinary decision, or for the vote that is open under item ``voting_on``.

    ``without_vote``: keys of the members or seats that have none. ``voted``: so many of how many, in the open vote.
    ``roll``: that of the day; ``most_proxies``: what the most generous rule of the body allows.
    """

    quorums: Sequence[Needed]
    proxies: Sequence[Given] = ()
    without_vote: frozenset[int] = frozenset()
    voting_on: int | None = None
    voted: tuple[int, int] = (0, 0)
    roll: Sequence[RollLine] = ()
    most_proxies: int = 0

    @property
    def mark(self) -> str:
        return digest(
            [[list(each) for each in (*self.quorums, *self.proxies)], sorted(self.without_vote), self.voting_on]
        )[:12]


def is_here(line: Attendance) -> bool:
    return db.session.scalar(select(Attendance.id).where(Attendance.id == line.id, _stays())) is not None


def count_here(meeting: Meeting) -> Count:
    """Those who are here now, as a vote closed at this instant would count them."""
    return _count_voting(meeting) or _count(meeting, _list_here(meeting), _day(meeting))


def _list_here(meeting: Meeting) -> Sequence[Any]:
    """As much of their lines as the count reads: whole objects cost five times as much."""
    whose = select(Attendance.member_id, Attendance.seat_id, Attendance.user_id)
    return db.session.execute(whose.where(Attendance.meeting_id == meeting.id, _stays())).all()


def count_register(meeting: Meeting, lines: Iterable[Attendance] | None = None) -> Count:
    """The same with what the register says of proxies and standing, also while a vote is open.

    ``lines``: the whole list with its movements, where it is loaded already.
    """
    here = _list_here(meeting) if lines is None else [line for line in lines if line.here]
    found, voting = _count(meeting, here, _day(meeting)), _count_voting(meeting)
    return replace(found, quorums=voting.quorums, voting_on=voting.voting_on, voted=voting.voted) if voting else found


def _count_voting(meeting: Meeting) -> Count | None:
    if (running := find_open_vote(meeting.id)) is None:
        return None
    vote, item = running
    voices = list_voices(vote, with_people=False)
    voted = sum(voice.voted for voice in voices), len(voices)
    return Count(quorum_of_vote(vote, voices), voting_on=item.position, voted=voted)


def _day(meeting: Meeting) -> date:
    return today_here() if runs(meeting, clock.now()) else day_of_meeting(meeting)


def quorum_of_vote(vote: Vote, voices: Sequence[Voice]) -> list[Needed]:
    """The quorums of an open vote by its frozen rule and roll."""
    return quorum_of(read_rule(vote.rule), groups_in_room(vote, voices))


def count_came(meeting: Meeting, lines: Iterable[Attendance]) -> Count:
    """Those of the list who took part, also for a while only."""
    return _count(meeting, [line for line in lines if line.presence in CAME], day_of_meeting(meeting))


def count_expected(meeting: Meeting, lines: Iterable[Attendance] | None = None) -> Count:
    listed = list_lines(meeting.id) if lines is None else lines
    coming = [line for line in listed if line.answer in {Answer.YES, Answer.ONLINE}]
    return _count(meeting, coming, day_of_meeting(meeting))


def list_given(meeting: Meeting, day: date) -> list[Given]:
    """The proxies that stand for the meeting."""
    proxies = signals.proxies.find() if meeting.body_kind is BodyKind.ASSEMBLY else None
    return [
        Given(proxy.id, proxy.member_id, name, proxy.holder_id, proxy.holder_name, proxy.accepted_at is not None)
        for proxy, name in (proxies.given(meeting.id, day) if proxies else ())
    ]


def _count(meeting: Meeting, lines: Sequence[Attendance], day: date) -> Count:
    rules = list_rules(meeting, day)
    profile = choose_for(ORDINARY, rules)
    counting, terms = (profile.counting, terms_of(profile)) if profile else (BY_HEADS, Terms())
    rule = read_rule(profile.rule) if profile else None
    if rule and meeting.second_call_at and is_second_call(terms, clock.now() - meeting.starts_at):
        rule = rule_of_call(rule, terms, 2)
    roll = draw_up_roll(meeting.body, counting, terms, day)
    here = {key for line in lines if (key := vote_of(meeting.body_kind, line)) is not None}
    missing = {key_of(line) for line in roll if line.entitled} - here
    people = {line.user_id for line in lines if line.user_id is not None}
    proxies = use_proxies(list_given(meeting, day), missing, people, terms.proxies)
    here |= {proxy.member_id for proxy in proxies if proxy.counts}
    without_vote = frozenset(key_of(line) for line in roll if not line.entitled)
    return Count(
        quorum_of(rule, groups_with(roll, here)),
        proxies,
        without_vote,
        roll=roll,
        most_proxies=most_proxies(meeting, rules),
    )
