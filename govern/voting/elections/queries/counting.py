"""Reading and counting the ballots of a vote between options. Nothing is counted before it has closed."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Row, func, select

from govern.counting.ballots import Ballots, parse_ballots
from govern.counting.rankings import marks_of
from govern.counting.versions import FIRST, NOW
from govern.extensions import db
from govern.kernel.canonical import canonical_bytes
from govern.voting.elections.queries.candidates import list_just_elected
from govern.voting.elections.queries.contests import ContestDetail, get_contest
from govern.voting.elections.rules.ballots import content_by_names
from govern.voting.elections.rules.freezing import labels_of
from govern.voting.elections.rules.results import ContestResult, conclude, count_contest, groups_safe_to_show
from govern.voting.secret_ballots.queries.counting import opened_piles
from govern.voting.votes.models import Decision, Elector, InRoom, Motion, OptionBallot, Proxy, RollBlock, Vote
from govern.voting.votes.queries.ballots import MOST_SHOWN, check_has_closed, voter_in_seat
from govern.voting.votes.queries.counting import Turnout, turnout_of
from govern.voting.votes.rules.ballots import Content, ContentKind, is_blank, numbers_of
from govern.voting.votes.rules.lifecycle import Choice


def content_of(ballot: OptionBallot) -> Content:
    found: Content = loads(ballot.content)
    return found


def list_named_contents(vote: Vote, *, limit: int = MOST_SHOWN) -> Sequence[Row[Elector, str | None, str, str]]:
    """Return each elector with its ballot (or None), its proxy, and who voted in a seat. Refuse before closing."""
    check_has_closed(vote)
    statement = (
        select(Elector, OptionBallot.content, Proxy.holder_name, voter_in_seat(OptionBallot))
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(Proxy, Proxy.id == OptionBallot.proxy_id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
        .limit(limit)
    )
    return db.session.execute(statement).all()


ROWS_PER_FETCH = 10_000


class Pile(NamedTuple):
    """``number`` ballots that say the same, from electors of the same weight and college."""

    content: Content
    weight: int
    college: str | None
    number: int


@dataclass(frozen=True, slots=True)
class Tally:
    """A count with what a result page shows beside it.

    ``colleges``: ballots, and marks or first choices by option number, of the colleges that may be shown
    (see ``groups_safe_to_show``).
    """

    result: ContestResult
    cast: int
    blank: int
    turnout: Turnout
    colleges: Mapping[str, tuple[int, Mapping[int, int]]]


def piles_of(vote: Vote) -> Iterator[Pile]:
    """Yield all ballots of a vote, with like ones in one pile. Refuse before closing."""
    check_has_closed(vote)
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
        .execution_options(yield_per=ROWS_PER_FETCH)
    )
    for content, weight, college, number in db.session.execute(statement):
        yield Pile(loads(content), weight, college, number)


def _empty_ballots(vote: Vote, detail: ContestDetail) -> Ballots:
    """Return the election as the counting engine takes it, still without its ballots."""
    # The first version of the format takes names as they are. Later ones would merge two that only look the same.
    return parse_ballots(detail.head() | {"ballots": []}, f"vote {vote.id}", FIRST)


def _add_ballots(ballots: Ballots, content: Content, weight: int) -> None:
    """Add a pile of like ballots to the election. Stored ballots number the options from 1, the engine from 0."""
    kind = next(iter(content))
    marks: Any = content[kind]
    if kind == ContentKind.CHOICE:
        # There is a single candidate. An abstention is an empty ballot.
        if marks == Choice.NO:
            ballots.against += weight
        elif marks == Choice.YES:
            ballots.approvals.add((0,), weight, 0)
        else:
            ballots.approvals.add((), weight, 0)
    elif isinstance(marks, dict):
        scores = sorted((int(number) - 1, Fraction(score)) for number, score in marks.items())
        ballots.scores.add(tuple(scores), weight, 0)
    elif kind == ContentKind.RANKING and isinstance(marks, list):
        ranks = ([number - 1 for number in rank] for rank in marks)
        ballots.rankings.add(marks_of(ranks), weight, 0)
    else:
        ballots.approvals.add(tuple(number - 1 for number in numbers_of(content)), weight, 0)


def tally_of(vote: Vote, detail: ContestDetail | None = None, count: int = NOW) -> Tally:
    """Count the stored ballots by the frozen method, with version ``count`` of the engine. Refuse before closing."""
    detail = detail or get_contest(vote.id)
    ballots = _empty_ballots(vote, detail)
    cast = 0
    blank = 0
    college_sizes: Counter[str] = Counter()
    college_marks: dict[str, Counter[int]] = {}
    for content, weight, college, number in piles_of(vote):
        _add_ballots(ballots, content, weight * number)
        cast += number
        if is_blank(content):
            blank += number
        # Secret ballots have no college, and a vote for or against has no marks to show by college.
        if college is not None and ContentKind.CHOICE not in content:
            college_sizes[college] += number
            marks = college_marks.setdefault(college, Counter())
            marks.update(dict.fromkeys(_first_or_marked(content), number))
    ballots.version = count
    turnout = turnout_of(vote, InRoom if vote.room else None)
    result = conclude(detail.frozen, count_contest(detail.frozen, ballots), turnout.quorums, ballots)
    # Hands or papers that were counted in the room come on top of the ballots cast on phones.
    if in_room := ballots.counted:
        cast += in_room.valid + in_room.blank + in_room.invalid
        blank += in_room.blank
    shown = sorted(groups_safe_to_show(college_sizes))
    colleges = {college: (college_sizes[college], college_marks[college]) for college in shown}
    return Tally(result=result, cast=cast, blank=blank, turnout=turnout, colleges=colleges)


def find_successor(
    vote: Vote, decision: Decision, detail: ContestDetail, leaving: str, elected: Collection[str]
) -> str:
    """Return who moves up when ``leaving`` declines a seat, or "" if nobody has the votes needed.

    The same ballots are counted again, without this person and without everybody who declined before, or has
    won another seat since.
    """
    if corrections := decision.count_corrections:
        # The winners are the same, but who comes next may not be.
        detail = replace(detail, corrected=corrections[-1]["entered"])
    ballots = _empty_ballots(vote, detail)
    for pile in piles_of(vote):
        _add_ballots(ballots, pile.content, pile.weight * pile.number)
    ballots.version = NOW
    # Nobody votes again, so the lot settles a tie.
    ballots.repeat_tie = False
    declined = [leaving] + [option.label for option in detail.declined]
    just_elected = list_just_elected(detail)
    declined += [
        option.label for option in detail.standing if option.id in just_elected and option.label not in elected
    ]
    remaining = ballots.without(ballots.options.index(name) for name in declined)
    if not remaining.standing:
        return ""
    for name in count_contest(detail.frozen, remaining).winners:
        if name not in elected:
            return name
    return ""


def contest_result_of(vote: Vote, count: int = NOW) -> ContestResult:
    """Count the stored ballots and return the result. Refuse before closing."""
    return tally_of(vote, count=count).result


def count_lines(vote: Vote) -> Iterator[bytes]:
    """Yield the vote as a ``govern-ballots/1`` file, with one line for each pile of ballots. Refuse before closing."""
    check_has_closed(vote)
    detail = get_contest(vote.id)
    title = db.session.scalars(select(Motion.title).where(Motion.id == vote.motion_id)).one()
    # The ballots are streamed into the JSON object of the head, so its closing brace is written last.
    head = canonical_bytes(detail.head(title))
    yield head.removesuffix(b"}") + b',"ballots":['
    labels = labels_of(detail.frozen)
    separator = b"\n"
    for content, weight, _college, number in piles_of(vote):
        line: dict[str, object] = {"count": number}
        if weight != 1:
            line["weight"] = weight
        yield separator + canonical_bytes(line | content_by_names(content, labels))
        separator = b",\n"
    yield b"\n]}\n"


def _first_or_marked(content: Content) -> list[int]:
    """Return the options that a ballot counts for in the figures by college: its marks, or its sole first choice."""
    ranking = content.get("ranking")
    if not isinstance(ranking, list):
        return numbers_of(content)
    if ranking and len(ranking[0]) == 1:
        return list(ranking[0])
    return []
