"""Reads of votes between options."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from fractions import Fraction
from functools import cached_property
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Row, Select, String, cast, exists, func, or_, select

from govern.counting.ballots import Ballots, parse_ballots
from govern.counting.rankings import marks_of
from govern.counting.versions import FIRST, NOW
from govern.database import Folded, at_this_instant, fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_bytes, canonical_text, sha256_hex
from govern.kernel.errors import InputError, NotFoundError
from govern.kernel.findings import Finding
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.pending import select_item
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.signed_in import valid_on
from govern.people.accounts.queries.terms import Duty, list_acting, list_members_of, sitting
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import get_body_by_id, list_seats
from govern.people.bodies.rules import SOON
from govern.people.members.models import Member
from govern.people.members.queries.register import list_colleges
from govern.services.audit.models import AuditEntry
from govern.services.audit.queries import read_afterwards
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import members_on, terms_of
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.models import Contest, ContestOption, ContestReserve
from govern.voting.elections.rules import (
    Asked,
    Conditions,
    ContestDraft,
    ContestResult,
    Frozen,
    OptionDraft,
    Standing,
    commitment_of,
    conclude,
    count_contest,
    draw,
    first_conditions,
    freeze,
    head_of,
    labels_of,
    named,
    paper_of,
    seed_of,
    shown_groups,
)
from govern.voting.secret_ballots.queries import opened_piles
from govern.voting.votes.models import Decision, Elector, InRoom, Motion, OptionBallot, Proxy, RollBlock, Vote
from govern.voting.votes.queries.ballots import MOST_SHOWN, check_has_closed
from govern.voting.votes.queries.checks import last_commitments
from govern.voting.votes.queries.counting import Turnout, turnout_of
from govern.voting.votes.queries.lists import in_state, running_votes
from govern.voting.votes.rules.ballots import BallotPaper, Content, ContentKind, is_blank, numbers_of, parse
from govern.voting.votes.rules.lifecycle import Choice, VoteState, receipt

# --- Self-checks that ``govern check`` runs over votes between options.


def check_lots() -> Finding:
    """Options and method are as frozen at opening, and the lot follows from them and the public input."""
    logged = {int(vote_id): after for vote_id, after in read_afterwards(("contest.frozen",))}
    statement = select(Contest, Vote.text_hash).join(Vote, Vote.id == Contest.vote_id).where(Contest.frozen != "")
    rows = db.session.execute(statement.order_by(Contest.vote_id)).all()
    faults = []
    for contest, text_hash in rows:
        frozen_hash = sha256_hex(contest.frozen.encode())
        seed = seed_of(frozen_hash, text_hash, contest.roll_hash, contest.public_input)
        drawn = canonical_text(draw(seed, "tie", labels_of(loads(contest.frozen))))
        told = logged.get(contest.vote_id, {})
        if (frozen_hash, seed, drawn) != (told.get("frozen_hash"), contest.seed, contest.tie_order):
            faults.append(f"Vote {contest.vote_id}: its options or its lot are not those that opening froze.")
    return Finding("votes between options: question and lot as frozen at opening", len(rows), faults)


def check_option_ballots() -> Finding:
    """Each is of an entitled elector, cast in time, readable, and the one whose commitment the log holds last."""
    logged = last_commitments("marks")
    outside = or_(OptionBallot.cast_at < Vote.opens_at, OptionBallot.cast_at >= Vote.closes_at)
    wrong = or_(Elector.entitled.is_(False), Elector.recused.is_(True), Elector.vote_id != Vote.id, outside)
    statement = (
        select(OptionBallot, Elector.code, Contest.frozen, wrong)
        .join(Elector, Elector.id == OptionBallot.elector_id)
        .join(Vote, Vote.id == OptionBallot.vote_id)
        .join(Contest, Contest.vote_id == Vote.id)
        .order_by(Vote.id, Elector.code)
    )
    faults, seen = [], set()
    for ballot, code, frozen, is_wrong in db.session.execute(statement):
        key = (ballot.vote_id, code)
        seen.add(key)
        committed = commitment_of(ballot.vote_id, code, ballot.content.encode(), ballot.salt)
        if is_wrong:
            faults.append(f"Vote {key[0]}: the ballot of {code} was cast without a right to vote, or not in time.")
        if logged.get(key) != committed or receipt(committed) != ballot.receipt:
            faults.append(f"Vote {key[0]}: the ballot of {code} is not the one that the audit log recorded.")
        if not _readable(frozen, ballot.content):
            faults.append(f"Vote {key[0]}: the ballot of {code} says what this vote does not offer.")
    faults += [
        f"Vote {vote_id}: the ballot of {code} is in the audit log and not among the ballots."
        for vote_id, code in sorted(set(logged) - seen)
    ]
    return Finding("ballots between options: entitled, in time, as committed to in the log", len(seen), faults)


def _readable(frozen: str, content: str) -> bool:
    try:
        parse(paper_of(loads(frozen)), content.encode())
    except InputError:
        return False
    return True


CHECKS = (check_lots, check_option_ballots)


# --- Votes between options: what they ask, where the reader stands, what is on its ballot.


@dataclass(frozen=True)
class ContestSheet:
    """A contest with everything that is entered for it. ``reserved``: college code to seats.

    ``barred``: option key to why that candidate could not stand today; empty where nobody asked.
    ``conditions``: those that opening would freeze today, see ``under``.
    """

    contest: Contest
    options: Sequence[ContestOption]
    reserved: dict[str, int]
    electorate: str
    counting: str
    barred: Mapping[int, str] = field(default_factory=dict)
    conditions: Conditions = field(default_factory=dict)

    def under(self, terms: Terms) -> "ContestSheet":
        """An unopened contest with the conditions of its by-law and body, or with those that a ballot left to it."""
        if self.contest.frozen:
            return self
        if self.contest.follows:
            return replace(self, conditions=loads(self.contest.follows))
        return replace(self, conditions=first_conditions(self.draft, terms, list_limits(self)))

    @property
    def withdrawn(self) -> list[str]:
        """The names of those who withdrew while the vote was open."""
        return [option.label for option in self.options if option.standing is Standing.WITHDRAWN]

    @property
    def declined(self) -> list[ContestOption]:
        return [option for option in self.options if option.declined_at]

    def head(self, title: str = "") -> dict[str, object]:
        """The ballots file up to its ballots."""
        counted = loads(self.contest.counted or "{}")
        return head_of(self.frozen, title, loads(self.contest.tie_order), self.withdrawn, counted)

    @property
    def draft(self) -> ContestDraft:
        """What is entered, all nominations included."""
        return self._draft(self.options)

    @cached_property
    def frozen(self) -> Frozen:
        """What was frozen at opening; before, what would be frozen now."""
        if self.contest.frozen:
            stored: Frozen = loads(self.contest.frozen)
            return stored
        return freeze(self._draft(self.standing), self.counting, self.conditions)

    @property
    def standing(self) -> list[ContestOption]:
        return [each for each in self.able if each.standing is Standing.ACCEPTED]

    @property
    def able(self) -> list[ContestOption]:
        """The options that can stand, whatever they answer."""
        return [option for option in self.options if not option.barred and option.id not in self.barred]

    @property
    def paper(self) -> BallotPaper:
        return paper_of(self.frozen)

    @property
    def shown(self) -> list[dict[str, Any]]:
        """The frozen options in the order in which the ballot shows them, without those who withdrew."""
        by_number = {option["number"]: option for option in self.frozen["options"]}
        shown, withdrawn = loads(self.contest.shown_order) or by_number, self.withdrawn
        return [by_number[number] for number in shown if by_number[number]["label"] not in withdrawn]

    @property
    def tie_order(self) -> list[str]:
        """The names in the order of the lot: the first wins a tie. Empty before opening."""
        labels = {option["number"]: option["label"] for option in self.frozen["options"]}
        return [labels[number] for number in loads(self.contest.tie_order)]

    def _draft(self, options: Sequence[ContestOption]) -> ContestDraft:
        contest = self.contest
        return ContestDraft(
            asked=contest.asked,
            method=contest.method,
            options=[OptionDraft(o.label, o.detail, o.sponsor, o.college, o.cost_minor, o.user_id) for o in options],
            seats=contest.seats,
            most=contest.most,
            top=contest.top,
            order=contest.order_rule,
            electorate=self.electorate,
            reserved=self.reserved,
            budget_minor=contest.budget_minor,
            body_id=contest.body_id,
            public_input=contest.public_input,
        )


def get_contest(vote_id: int) -> ContestSheet:
    """The contest of a vote with its options as they were entered, or NotFoundError."""
    reserve = (ContestReserve.college, ContestReserve.seats)
    statement = (
        select(Contest, Vote.electorate, Vote.counting, *reserve, ContestOption)
        .join(Vote, Vote.id == Contest.vote_id)
        .outerjoin(ContestReserve, ContestReserve.vote_id == Contest.vote_id)
        .outerjoin(ContestOption, ContestOption.vote_id == Contest.vote_id)
        .where(Contest.vote_id == vote_id)
        .order_by(ContestOption.id, ContestReserve.college)
    )
    rows = db.session.execute(statement).all()
    if not rows:
        raise NotFoundError
    contest, electorate, counting, *_more = rows[0]
    reserved = {row.college: row.seats for row in rows if row.college is not None}
    options = list(dict.fromkeys(row[-1] for row in rows if row[-1] is not None))
    return ContestSheet(contest, options, reserved, electorate, counting)


def list_option_names(vote_ids: Collection[int]) -> dict[int, list[str]]:
    """By vote: the options that have not declined and are not barred, as they were entered."""
    statement = select(ContestOption.vote_id, ContestOption.label).where(
        ContestOption.vote_id.in_(vote_ids), ContestOption.standing != Standing.DECLINED, ContestOption.barred == ""
    )
    found: dict[int, list[str]] = {}
    for vote_id, label in db.session.execute(statement.order_by(ContestOption.id)):
        found.setdefault(vote_id, []).append(label)
    return found


def asks_the_same(asked: ContestSheet, earlier_id: int) -> bool:
    """Whether an earlier vote asked just this: the same options that stand, seats and method."""
    earlier = db.session.get(Contest, earlier_id)
    if earlier is None or not earlier.frozen:
        return False
    now, before = ({**each, "format": "", "conditions": {}} for each in (asked.frozen, loads(earlier.frozen)))
    return now == before


def list_limits(sheet: ContestSheet) -> list[dict[str, Any]]:
    """For each organisation with candidates, how many more seats the body lets it have, as a ballots file says it.

    A seat counts unless it is vacant or its term ends soon; whoever sits in such a one needs no other.
    """
    body_id, today = sheet.contest.body_id, today_here()
    most = get_body_by_id(body_id).most_seats if body_id else 0
    if not body_id or not most:
        return []
    held = list_seat_holders([seat.id for seat in list_seats(body_id)], today, coming=True)
    staying = {post.seat_id: user.id for post, user in held if not _ends_soon(post, today)}
    sits = sitting(today).subquery()
    taken = Counter(db.session.scalars(select(sits.c.member_id).where(sits.c.seat_id.in_(staying))))
    labels = {one.user_id: one.label for one in sheet.able if one.user_id and one.user_id not in staying.values()}
    theirs: dict[int | None, set[str]] = {}
    for user_id, member_id in list_members_of(labels, today):
        theirs.setdefault(member_id, set()).add(labels[user_id])
    members = db.session.execute(select(Member.id, Member.name).where(Member.id.in_(theirs)).order_by(Member.code))
    return [{"name": name, "seats": max(most - taken[key], 0), "options": sorted(theirs[key])} for key, name in members]


def _ends_soon(post: Appointment, day: date) -> bool:
    last = post.valid_to or post.term_to
    return last is not None and last <= day + SOON


def find_further(vote: Vote) -> Vote | None:
    statement = select(Vote).join(Contest, Contest.vote_id == Vote.id).where(Contest.follows != "")
    return db.session.scalar(statement.where(Vote.follows_id == vote.id).order_by(Vote.id).limit(1))


def lot_of(contest: Contest) -> dict[str, Any]:
    """The lot as it was published: what it follows from, and the options by number, the first winning a tie."""
    return {
        "public_input": contest.public_input,
        "seed": contest.seed,
        "roll_hash": contest.roll_hash,
        "tie_order": loads(contest.tie_order),
        "shown_order": loads(contest.shown_order),
    }


def list_options(vote_id: int) -> Sequence[ContestOption]:
    """What can be chosen, in the order in which it was entered."""
    statement = select(ContestOption).where(ContestOption.vote_id == vote_id).order_by(ContestOption.id)
    return db.session.scalars(statement).all()


def get_nomination(option_id: int) -> ContestOption:
    """The option, or NotFoundError."""
    return fetch(ContestOption, option_id)


def list_nominable() -> dict[int, str]:
    """The names of everybody who can be nominated by their keys, in the order of the names."""
    return dict(db.session.execute(select(User.id, User.name).order_by(Folded(User.name), User.id)).all())


def content_of(ballot: OptionBallot) -> Content:
    found: Content = loads(ballot.content)
    return found


def list_named_contents(vote: Vote, *, limit: int = MOST_SHOWN) -> Sequence[Row[Elector, str | None, str]]:
    """The roll by code: elector, content (None where there is none), who carried its proxy; refused before closing."""
    check_has_closed(vote)
    statement = (
        select(Elector, OptionBallot.content, Proxy.holder_name)
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(Proxy, Proxy.id == OptionBallot.proxy_id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
        .limit(limit)
    )
    return db.session.execute(statement).all()


def _said(name: str, reason: str) -> Message:
    return Message("%(name)s: %(reason)s", "", {"name": name, "reason": reason})


def list_barred(options: Iterable[ContestOption], profile: RuleProfile) -> dict[int, str]:
    """Option key to why that candidate could not stand today, and the way out (who leads goes first).

    Empty where the by-law lets everybody stand. Persons who act for no member have nothing to answer for.
    """
    people = {option.user_id: option.id for option in options if option.user_id is not None}
    if not people or not terms_of(profile).voters_stand:
        return {}
    day = today_here()
    lines = {line.member_id: line for line in members_on(day, by_weight=False)}
    found: dict[int, str] = {}
    acting = list_acting(people, day)
    present = {user_id for user_id, _member, _name, left in acting if not left}
    for user_id, member_id, name, left in acting:
        line = lines.get(member_id)
        if left and user_id not in present:
            found.setdefault(people[user_id], _said(name, _("It has left the cluster.")))
        elif line is not None and line.reason:
            found.setdefault(people[user_id], _said(line.label, line.reason))
    return found


# --- Counting a vote between options from the database; nothing here answers before the vote has closed.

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
    cast: int
    blank: int
    turnout: Turnout
    colleges: Mapping[str, tuple[int, Mapping[int, int]]]


def piles_of(vote: Vote) -> Iterator[Pile]:
    """All ballots that stand, alike ones together; RuleBrokenError before closing. One statement, streamed."""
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
        .execution_options(yield_per=AT_ONCE)
    )
    for content, weight, college, number in db.session.execute(statement):
        yield Pile(loads(content), weight, college, number)


def _paperless(vote: Vote, sheet: ContestSheet) -> Ballots:
    """The election as the counting engine takes it, still without its ballots."""
    return parse_ballots(sheet.head() | {"ballots": []}, f"vote {vote.id}", FIRST)  # whose names were taken as they are


def _add(ballots: Ballots, content: Content, weight: int) -> None:
    (kind, value), *_none = content.items()
    if value == Choice.NO:
        ballots.against += weight
    elif kind == ContentKind.CHOICE:
        ballots.approvals.add((0,) if value == Choice.YES else (), weight, 0)
    elif isinstance(value, dict):
        scores = tuple(sorted((int(number) - 1, Fraction(score)) for number, score in value.items()))
        ballots.scores.add(scores, weight, 0)
    elif kind == "ranking" and isinstance(value, list):
        ranks = ([number - 1 for number in rank] for rank in value)
        ballots.rankings.add(marks_of(ranks), weight, 0)
    else:
        ballots.approvals.add(tuple(number - 1 for number in numbers_of(content)), weight, 0)


def tally_of(vote: Vote, sheet: ContestSheet | None = None, count: int = NOW) -> Tally:
    """The count by the frozen method, from the ballots now; RuleBrokenError before closing."""
    sheet = sheet or get_contest(vote.id)
    ballots, sizes, marks = _paperless(vote, sheet), Counter[str](), dict[str, Counter[int]]()
    cast = blank = 0
    for content, weight, college, number in piles_of(vote):
        _add(ballots, content, weight * number)
        cast += number
        blank += number if is_blank(content) else 0
        if college is not None and ContentKind.CHOICE not in content:
            sizes[college] += number
            marks.setdefault(college, Counter()).update(dict.fromkeys(_first_or_marked(content), number))
    ballots.version = count
    turnout, shown = turnout_of(vote, InRoom if vote.room else None), shown_groups(sizes)
    result = conclude(sheet.frozen, count_contest(sheet.frozen, ballots), turnout.quorums)
    if counted := ballots.counted:
        cast, blank = cast + counted.valid + counted.blank + counted.invalid, blank + counted.blank
    return Tally(result, cast, blank, turnout, {group: (sizes[group], marks[group]) for group in sorted(shown)})


def find_successor(vote: Vote, sheet: ContestSheet, leaving: str, elected: Collection[str]) -> str:
    """Who the same ballots elect when one more of those elected is left out; "" where nobody has what is needed."""
    ballots = _paperless(vote, sheet)
    for content, weight, _college, number in piles_of(vote):
        _add(ballots, content, weight * number)
    ballots.version, ballots.repeat_tie = NOW, False
    left = ballots.without(map(ballots.options.index, [leaving, *(option.label for option in sheet.declined)]))
    winners = count_contest(sheet.frozen, left).winners if left.standing else ()
    return next((name for name in winners if name not in elected), "")


def contest_result_of(vote: Vote, count: int = NOW) -> ContestResult:
    """The result by the frozen method, counted from the ballots now; RuleBrokenError before closing."""
    return tally_of(vote, count=count).result


def count_lines(vote: Vote) -> Iterator[bytes]:
    """The vote as a ``govern-ballots/1`` file, a pile to a line; RuleBrokenError before closing."""
    check_has_closed(vote)
    sheet, title = get_contest(vote.id), db.session.scalars(select(Motion.title).where(Motion.id == vote.motion_id))
    head = canonical_bytes(sheet.head(title.one()))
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


# --- Candidates in elections that have not closed, for when a member or a person leaves.


def held_by(member_id: int, day: date) -> Select[*tuple[Any, ...]]:
    """Kind "candidate": one of its people stands."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, valid_on(day))
    return running_votes(
        "candidate", exists().where(ContestOption.vote_id == Vote.id, ContestOption.user_id.in_(people))
    )


def list_candidacies(user_id: int) -> list[Duty]:
    """Return a duty for each election in which the person stands."""
    stands = exists().where(
        ContestOption.vote_id == Vote.id,
        ContestOption.user_id == user_id,
        ContestOption.standing.in_((Standing.NOMINATED, Standing.ACCEPTED)),
    )
    votes = db.session.execute(running_votes("candidate", stands).order_by(Vote.id))
    return [Duty(_('Is a candidate in the election "%(title)s".', title=vote.title)) for vote in votes]


# --- What waits for those nominated.


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Kind "nomination": this person is nominated and has neither accepted nor declined."""
    return (
        select_item("nomination", ContestOption.id, Motion.title, ContestOption.label, due_at=Vote.closes_at)
        .join(Vote, Vote.id == ContestOption.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(
            ContestOption.user_id == actor.user_id,
            ContestOption.standing == Standing.NOMINATED,
            in_state(VoteState.PREPARED),
        )
    )


def pending_seats(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "seats", for the secretariat: those lately elected were not given their seats, and a seat is vacant."""
    if not actor.is_staff:
        return None
    seated = exists().where(
        AuditEntry.object_kind == "decision",
        AuditEntry.object_id == cast(Decision.id, String),
        AuditEntry.action == "elected.seated",
    )
    held = exists().where(Appointment.seat_id == Seat.id, valid_on(today_here()))
    return (
        select_item("seats", Vote.id, Decision.title)
        .select_from(Decision)
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Contest, Contest.vote_id == Vote.id)
        .where(
            Decision.outcome == "elected",
            Decision.declared_at > at_this_instant(-SOON),
            Vote.annulled_at.is_(None),
            exists().where(Seat.body_id == Contest.body_id, Seat.votes, ~held),
            ~seated,
        )
    )


# --- Which seat of the body each elected person takes.


@dataclass(frozen=True, slots=True)
class Place:
    """An elected person and its seat; ``seat`` is None while none is vacant, ``sits_already`` when it is re-elected.

    ``begins``: the first day there, the one after the last term ends, or the day on which it was seated.
    ``kept``: vacant seats that are not offered, because each belongs to a member for which the person does not act.
    """

    label: str
    user_id: int | None
    seat: Seat | None
    sits_already: bool
    begins: date
    kept: tuple[Seat, ...] = ()


def elected_of(decision: Decision, sheet: ContestSheet) -> list[str]:
    """The names of those elected, in order of election, or who moved up for them; none where it elected nobody."""
    if decision.outcome != "elected" or sheet.contest.asked is not Asked.PERSONS:
        return []
    winners: list[str] = loads(decision.result)["count"]["winners"]
    moved_up = {option.label: option.successor for option in sheet.declined}
    while any(name in moved_up for name in winners):
        winners = [moved_up.get(name, name) for name in winners]
    return [name for name in winners if name]


def plan_seats(decision: Decision, sheet: ContestSheet, on: date) -> list[Place]:
    """A place for each elected person, in order of election: its own seat, else a vacant one that fits, else any.

    Seats of a college or of a member are given to nobody of another one. Where the limit of seats is reached until a
    colleague's term ends, the person follows that colleague, or else begins then.
    """
    if sheet.contest.body_id is None:
        return []
    seats = [seat for seat in list_seats(sheet.contest.body_id) if seat.votes]
    held, ends, begun = {}, {}, {}
    for post, user in list_seat_holders([seat.id for seat in seats], on, coming=True):
        held[post.seat_id], ends[post.seat_id] = user.id, post.valid_to or post.term_to
        begun[post.seat_id] = post.valid_from
    ends = {key: last for key, last in ends.items() if last and last <= on + SOON}
    codes = {college.id: college.code for college in list_colleges()}
    options = {option.label: option for option in sheet.options}
    acts_for: dict[int, set[int | None]] = {}
    for user_id, member_id in list_members_of([each.user_id for each in sheet.options if each.user_id], on):
        acts_for.setdefault(user_id, set()).add(member_id)
    elected = elected_of(decision, sheet)
    again = {options[label].user_id for label in elected}
    free = [seat for seat in seats if seat.id not in held or (seat.id in ends and held[seat.id] not in again)]
    vacant = [seat for seat in free if not seat.is_chair]
    places, inherited, waits = [], {}, {}
    leaving = _leaving(sheet.contest.body_id, vacant, on)
    for label in (each for each in elected if options[each].user_id not in held.values()):
        user_id = options[label].user_id or 0
        theirs = [seat for member_id in acts_for.get(user_id, ()) for seat in leaving.get(member_id, ())]
        waits[label] = min((last + timedelta(days=1) for seat in theirs if (last := ends.get(seat.id))), default=on)
        offered = [seat for seat in vacant if seat in theirs]
        if found := _take(offered, options[label].college, codes, {None, *acts_for.get(user_id, ())}):
            inherited[label] = found
            vacant.remove(found)
    for label in elected:
        option = options[label]
        own = next((seat for seat in seats if option.user_id and held.get(seat.id) == option.user_id), None)
        open_to = {None, *acts_for.get(option.user_id or 0, ())}
        seat = own or inherited.get(label) or _take(vacant, option.college, codes, open_to)
        kept = () if seat else tuple(each for each in vacant if each.member_id not in open_to)
        last = ends.get(seat.id) if seat else None
        first = last + timedelta(days=1) if last else begun[own.id] if own else on
        sits_already = own is not None and not last
        places.append(Place(label, option.user_id, seat, sits_already, max(on, first, waits.get(label, on)), kept))
    return places


def _leaving(body_id: int, free: Sequence[Seat], day: date) -> dict[int | None, list[Seat]]:
    """By member that has as many seats as it may: those of them that come free."""
    most, sits = get_body_by_id(body_id).most_seats, sitting(day).subquery()
    if not most:
        return {}
    theirs: dict[int | None, list[Seat]] = {}
    statement = select(sits.c.member_id, Seat).join(Seat, Seat.id == sits.c.seat_id).where(Seat.body_id == body_id)
    for member_id, seat in db.session.execute(statement):
        theirs.setdefault(member_id, []).append(seat)
    return {key: [seat for seat in seats if seat in free] for key, seats in theirs.items() if len(seats) >= most}


def _take(vacant: list[Seat], college: str, codes: dict[int, str], open_to: Collection[int | None]) -> Seat | None:
    offered = sorted((seat for seat in vacant if seat.member_id in open_to), key=lambda seat: seat.member_id is None)
    fitting = _of(offered, {college} if college else set(), codes) or _of(offered, {""}, codes)
    if not fitting:
        return None
    vacant.remove(fitting[0])
    return fitting[0]


def _of(vacant: Sequence[Seat], wanted: set[str], codes: dict[int, str]) -> list[Seat]:
    return [seat for seat in vacant if codes.get(seat.college_id or 0, "") in wanted]
