"""Counting a vote between options from the database; nothing here answers before the vote has closed."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from fractions import Fraction
from json import loads
from typing import NamedTuple

from sqlalchemy import func, select

from govern.counting.ballots import Ballots, parse_ballots
from govern.counting.rankings import marks_of
from govern.counting.versions import FIRST, NOW
from govern.elections.queries.contests import ContestSheet, get_contest
from govern.elections.rules.contests import shown_groups
from govern.elections.rules.verdicts import ContestResult, conclude, count_contest, head_of, labels_of, named
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import canonical_bytes
from govern.secret_ballots.queries.box import opened_piles
from govern.votes.models import Motion, OptionBallot, RollBlock, Vote
from govern.votes.queries.ballots import Turnout, turnout_of
from govern.votes.rules import check_closed, state_of
from govern.votes.rules.contents import Content, is_blank, numbers_of

AT_ONCE = 10_000


class Pile(NamedTuple):
    """Ballots alike in content, in votes of their electors and in college; ``number`` of them."""

    content: Content
    weight: int
    college: str | None
    number: int


@dataclass(frozen=True, slots=True)
class Tally:
    """A count with what a result page shows beside it.

    ``colleges``: ballots, and marks or first choices by option number, of the colleges that may be shown
    (rules.contests.shown_groups).
    """

    result: ContestResult
    blank: int
    turnout: Turnout
    colleges: Mapping[str, tuple[int, Mapping[int, int]]]


def piles_of(vote: Vote) -> Iterator[Pile]:
    """All ballots that stand, alike ones together; RuleBrokenError before closing. One statement, streamed."""
    check_closed(state_of(vote, clock.now()))
    if vote.secret:
        yield from (Pile(loads(content), weight, None, number) for content, weight, number in opened_piles(vote))
        return
    parts = (OptionBallot.content, RollBlock.weight, RollBlock.college)
    statement = (
        select(*parts, func.count())
        .join(RollBlock, (RollBlock.vote_id == OptionBallot.vote_id) & (RollBlock.number == OptionBallot.block))
        .where(OptionBallot.vote_id == vote.id)
        .group_by(*parts)
        .order_by(*parts)
        .execution_options(yield_per=AT_ONCE)
    )
    for content, weight, college, number in db.session.execute(statement):
        yield Pile(loads(content), weight, college, number)


def _paperless(vote: Vote, sheet: ContestSheet) -> Ballots:
    """The election as the counting engine takes it, still without its ballots."""
    head = head_of(sheet.frozen, "", loads(sheet.contest.tie_order))
    return parse_ballots(head | {"ballots": []}, f"vote {vote.id}", FIRST)  # whose names were taken as they are


def _names(value: object) -> list[object]:
    return value if isinstance(value, list) else []


def _add(ballots: Ballots, content: Content, weight: int) -> None:
    (kind, value), *_none = content.items()
    if isinstance(value, dict):
        scores = tuple((int(number) - 1, Fraction(score)) for number, score in sorted(value.items(), key=_by_number))
        ballots.scores.add(scores, weight, 0)
    elif kind == "ranking":
        ranks = ([number - 1 for number in rank] for rank in _names(value))  # type: ignore[attr-defined]  # ranks are lists
        ballots.rankings.add(marks_of(ranks), weight, 0)
    else:
        ballots.approvals.add(tuple(number - 1 for number in numbers_of(content)), weight, 0)


def _by_number(item: tuple[str, object]) -> int:
    return int(item[0])


def tally_of(vote: Vote, sheet: ContestSheet | None = None, count: int = NOW) -> Tally:
    """The count by the frozen method, from the ballots now; RuleBrokenError before closing."""
    sheet = sheet or get_contest(vote.id)
    ballots, sizes, marks, blank = _paperless(vote, sheet), Counter[str](), dict[str, Counter[int]](), 0
    for content, weight, college, number in piles_of(vote):
        _add(ballots, content, weight * number)
        blank += number if is_blank(content) else 0
        if college is not None:
            sizes[college] += number
            marks.setdefault(college, Counter()).update(dict.fromkeys(_first_or_marked(content), number))
    ballots.version = count
    turnout, shown = turnout_of(vote), shown_groups(sizes)
    result = conclude(sheet.frozen, count_contest(sheet.frozen, ballots), turnout.quorums)
    return Tally(result, blank, turnout, {group: (sizes[group], marks[group]) for group in sorted(shown)})


def contest_result_of(vote: Vote, count: int = NOW) -> ContestResult:
    """The result by the frozen method, counted from the ballots now; RuleBrokenError before closing."""
    return tally_of(vote, count=count).result


def count_lines(vote: Vote) -> Iterator[bytes]:
    """The vote as a ``govern-ballots/1`` file, a pile to a line; RuleBrokenError before closing."""
    check_closed(state_of(vote, clock.now()))
    sheet, title = get_contest(vote.id), db.session.scalars(select(Motion.title).where(Motion.id == vote.motion_id))
    head = canonical_bytes(head_of(sheet.frozen, title.one(), loads(sheet.contest.tie_order)))
    yield head[:-1] + b',"ballots":['
    labels = labels_of(sheet.frozen)
    before = b"\n"
    for content, weight, _college, number in piles_of(vote):
        weighed = {"weight": weight} if weight != 1 else {}
        yield before + canonical_bytes({"count": number} | weighed | named(content, labels))
        before = b",\n"
    yield b"\n]}\n"


def _first_or_marked(content: Content) -> list[int]:
    ranking = content.get("ranking")
    if isinstance(ranking, list):
        return ranking[0] if ranking and len(ranking[0]) == 1 else []
    return numbers_of(content)
