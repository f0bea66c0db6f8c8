"""Where a vote is counted: the stored ballots are added up here and handed to the engine, ``govern.counting``."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import groupby
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    case,
    exists,
    false,
    func,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from govern.counting.electors import Elector as CountedElector
from govern.counting.electors import Group, MotionFile
from govern.counting.errors import CountingError
from govern.counting.motion import MotionResult, QuorumResult, Roll, count_motion_groups
from govern.counting.versions import NOW
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_bytes, canonical_text, sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.findings import Finding
from govern.pending import select_item
from govern.services.audit.queries import read_afterwards
from govern.voting.bylaws.queries import read_rule
from govern.voting.votes import signals
from govern.voting.votes.models import (
    Ballot,
    Decision,
    Elector,
    HandCount,
    InRoom,
    Motion,
    Recount,
    RegisterAct,
    RollBlock,
    Vote,
)
from govern.voting.votes.queries.ballots import ballots_of, check_has_closed, select_choices
from govern.voting.votes.queries.votes import Verdict, VoteDetail
from govern.voting.votes.rules.ballots import spread
from govern.voting.votes.rules.decisions import BY_DECISION, correction, count_of, may_manage_register, recountable
from govern.voting.votes.rules.lifecycle import Choice, Room


@dataclass(frozen=True, slots=True)
class Turnout:
    """Who took part so far, in heads and in votes; nothing here says how.

    ``quorums``: each quorum of the rule with what took part.
    """

    heads: int
    heads_entitled: int
    votes: int
    votes_entitled: int
    quorums: tuple[QuorumResult, ...]


def turnout_of(vote: Vote, among: type[InRoom] | None = None) -> Turnout:
    """Who took part so far, or was ``among`` those in the room at closing. One statement, which reads no answer."""
    cast = among or ballots_of(vote)
    tally = select(cast.block, func.count().label("took_part")).where(cast.vote_id == vote.id)
    counted = tally.group_by(cast.block).subquery()
    statement = (
        select(RollBlock, counted.c.took_part)
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number)
    )
    groups: list[Group] = []
    for block, took_part in db.session.execute(statement):
        # Whoever took part stands in as an abstention: it counts for every quorum and says nothing.
        parts = {"abstain": took_part or 0, None: block.electors - (took_part or 0)}
        groups += [group_of(block, vote, number) for vote, number in parts.items() if number]
    sums = Roll(groups).all
    return Turnout(
        heads=int(sums.took_part("heads")),
        heads_entitled=int(sums.base("heads", "entitled")),
        votes=int(sums.took_part("weight")),
        votes_entitled=int(sums.base("weight", "entitled")),
        quorums=count_motion_groups(read_rule(vote.rule), groups).quorum,
    )


def group_of(block: RollBlock, vote: str | None, number: int) -> Group:
    """So many electors of a block with this answer, as the counting engine reads them."""
    like = (block.kind.value, block.college, block.category, block.weight)
    return Group(*like, vote, block.recused, block.casting, number)  # type: ignore[arg-type]  # the choices are votes


def groups_of(vote: Vote) -> list[Group]:
    """The roll added up for the counting engine; RuleBrokenError before closing.

    One statement, two more for a vote held in a meeting.
    """
    check_has_closed(vote)
    if vote.secret:
        return signals.secret_tally.get().groups(vote)
    tally = select(Ballot.block, Ballot.choice, func.count().label("number")).where(Ballot.vote_id == vote.id)
    counted = tally.group_by(Ballot.block, Ballot.choice).subquery()
    statement = (
        select(RollBlock, counted.c.choice, counted.c.number)
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number, counted.c.choice)
    )
    groups: list[Group] = []
    numbers: list[int] = []
    for block, rows in groupby(db.session.execute(statement), key=lambda row: row[0]):
        cast = {choice.value: number for _block, choice, number in rows if choice is not None}
        parts = cast | {None: block.electors - sum(cast.values())}
        found = [group_of(block, choice, number) for choice, number in parts.items() if number]
        groups += found
        numbers += [block.number] * len(found)
    return with_room(vote, groups, numbers) if vote.room else groups


def result_of(vote: Vote, count: int = NOW) -> MotionResult:
    """The result by the frozen rule, counted from the ballots now; RuleBrokenError before closing."""
    return count_motion_groups(read_rule(vote.rule), groups_of(vote), count)


def count_file(vote: Vote) -> dict[str, object]:
    """The vote as a ``govern-motion/1`` file, which ``govern count`` recounts; RuleBrokenError before closing.

    Electors without a vote are left out, as the format asks; recused ones stand in it.
    """
    check_has_closed(vote)
    title = db.session.scalars(select(Motion.title).where(Motion.id == vote.motion_id)).one()
    if vote.secret:
        told: Iterable[CountedElector] = signals.secret_tally.get().electors(vote)
    else:
        rows = db.session.execute(select_choices(vote))
        electors = {elector.id: _counted(elector, choice) for elector, choice in rows if elector.entitled}
        told = room_electors(vote, electors) if vote.room else electors.values()
    return MotionFile(read_rule(vote.rule), tuple(told), title).to_dict()


def _counted(elector: Elector, choice: Choice | None) -> CountedElector:
    return CountedElector(
        id=elector.code,
        vote=choice.value if choice else None,
        label=elector.label,
        kind=elector.kind.value,
        college=elector.college,
        category=elector.category,
        weight=Fraction(elector.weight),
        recused=elector.recused,
        casting=elector.casting,
    )


def with_room(vote: Vote, groups: Sequence[Group], numbers: Sequence[int]) -> list[Group]:
    """The groups of a vote with those told apart who were in the room and cast no ballot; ``numbers``: their blocks.

    Hands that were counted by numbers alone are spread over them, which are alike in all that is counted.
    """
    cast = ballots_of(vote)
    silent = (
        select(InRoom.block, func.count())
        .outerjoin(cast, cast.elector_id == InRoom.elector_id)
        .where(InRoom.vote_id == vote.id, cast.elector_id.is_(None))
        .group_by(InRoom.block)
    )
    here = dict(db.session.execute(silent).all())
    told: list[Group] = []
    for group, block in zip(groups, numbers, strict=True):
        inside = here.pop(block, 0) if group.vote is None else 0
        parts = [group._replace(number=inside, present=True), group._replace(number=group.number - inside)]
        told += [part for part in parts if part.number]
    counted = db.session.get(HandCount, vote.id) if vote.room is Room.NUMBERS else None
    return told if counted is None else _by_numbers(told, counted)


def _by_numbers(groups: Sequence[Group], counted: HandCount) -> list[Group]:
    raised = [group for group in groups if group.vote is None and group.present]
    answers = {answer: getattr(counted, answer) for answer in ("yes", "no", "abstain")}
    found = [group for group in groups if group not in raised]
    silent = [group.number for group in raised]
    for place, answer, number in spread(silent.copy(), answers):
        vote: Any = answer
        found.append(raised[place]._replace(vote=vote, number=number))
        silent[place] -= number
    return found + [group._replace(number=left) for group, left in zip(raised, silent, strict=True) if left]


def room_electors(vote: Vote, electors: Mapping[int, CountedElector]) -> Sequence[CountedElector]:
    """Those of the count file, each saying whether it was in the room; without names where hands were counted so."""
    if vote.room is Room.NUMBERS:
        return unnamed(vote, groups_of(vote))
    here = set(db.session.scalars(select(InRoom.elector_id).where(InRoom.vote_id == vote.id)))
    return [replace(one, present=key in here or one.vote is not None) for key, one in electors.items()]


def unnamed(vote: Vote, groups: Sequence[Group]) -> tuple[CountedElector, ...]:
    """Electors whose ballots name nobody: numbered, alike in all a count looks at.

    Who is recused stands there by its code; that is no secret.
    """
    voting = [group for group in groups if not group.recused]
    colleges = {group.college for group in voting}
    college = next(iter(colleges)) if len(colleges) == 1 else None
    width = len(str(sum(group.number for group in voting)))
    everybody = (group for group in voting for _one in range(group.number))
    numbered = [
        CountedElector(
            f"{at:0{width}}",
            group.vote,
            kind=group.kind,
            college=college,
            weight=Fraction(group.weight),
            present=group.took_part if vote.room else None,
        )
        for at, group in enumerate(everybody, 1)
    ]
    recused = select(Elector).where(Elector.vote_id == vote.id, Elector.entitled.is_(True), Elector.recused.is_(True))
    away = [
        CountedElector(one.code, None, one.label, one.kind.value, one.college, None, Fraction(one.weight), recused=True)
        for one in db.session.scalars(recused.order_by(Elector.code))
    ]
    return (*numbered, *away)


# --- What a secret vote gives once its box is open.


class SecretTally(NamedTuple):
    """``groups``: the roll of a motion added up with its answers; ``electors``: those of its count file, named nowhere.

    ``unsealed``: keys of the votes whose box is open.
    RuleBrokenError while the ballots are sealed.
    """

    groups: Callable[[Vote], list[Group]]
    electors: Callable[[Vote], Sequence[CountedElector]]
    unsealed: Callable[[], Select[int]]


# --- Counting any vote from the database; nothing here answers before the vote has closed.


def verdict_of(vote: Vote, count: int = NOW) -> Verdict:
    """The result of any vote, counted from its ballots now; RuleBrokenError before closing. ``count``: by which one."""
    kind = signals.vote_kinds.find(vote.kind)
    return kind.verdict_of(vote, count) if kind else result_of(vote, count)


def count_bytes(vote: Vote) -> bytes:
    """The file that ``govern count`` recounts, of any vote; RuleBrokenError before closing."""
    kind = signals.vote_kinds.find(vote.kind)
    return b"".join(kind.count_lines(vote)) if kind else canonical_bytes(count_file(vote)) + b"\n"


# --- Every stored result counted again: by the count that made it, which must agree, and by today's, which may correct.


def check_results() -> Finding:
    """Every stored result is the one that was declared, and what the ballots give when they are counted again."""
    declared = {int(key): after for key, after in read_afterwards(("decision.declared",))}
    rows = db.session.execute(
        select(Decision, Vote).join(Vote, Vote.id == Decision.vote_id).order_by(Decision.id)
    ).all()
    settled, faults, notes = _list_settled(), [], []
    for decision, vote in rows:
        result = loads(decision.result)
        found = list(_faults(decision, vote, result, declared))
        faults += [f"Decision {decision.number}: {fault}" for fault in found]
        if found or count_of(result) == NOW or decision.id in settled:
            continue
        if otherwise := correction(result, verdict_of(vote).to_dict()):
            notes.append(f"Decision {decision.number}: {otherwise}")
    return Finding("decisions: stored result equals a recount", len(rows), faults, notes)


def recount(sheet: VoteDetail) -> tuple[dict[str, Any], bool | None]:
    """The result by the count that made it, from the ballots now, and whether it is the declared one (None before)."""
    found = verdict_of(sheet.vote, sheet.count).to_dict()
    if sheet.decision is None:
        return found, None
    return found, canonical_text(recountable(loads(sheet.decision.result))) == canonical_text(recountable(found))


def _list_settled() -> set[int]:
    """Keys of the decisions that somebody has dealt with."""
    known = select(Recount.decision_id).join(Decision, Decision.id == Recount.decision_id)
    known = known.join(Vote, Vote.id == Decision.vote_id).where(Recount.result != "", ~unsettled())
    return set(db.session.scalars(known))


def _faults(
    decision: Decision, vote: Vote, result: Mapping[str, Any], declared: Mapping[int, Mapping[str, Any]]
) -> Iterator[str]:
    told = declared.get(decision.id, {})
    kept = (decision.number, decision.outcome, sha256_hex(decision.result.encode()))
    if kept != (told.get("number"), told.get("outcome"), told.get("result_hash")) or kept[2] != decision.result_hash:
        yield "its result is not the one that the audit log recorded."
    if canonical_text(recountable(result)) != _recounted(vote, count_of(result)):
        yield "the stored result is not what the ballots give."


def _recounted(vote: Vote, count: int) -> str:
    try:
        return canonical_text(recountable(verdict_of(vote, count).to_dict()))
    except (CountingError, RuleBrokenError) as refused:
        return str(refused)


@dataclass(frozen=True, slots=True)
class Corrected:
    """A decision that today's count would decide otherwise; ``waits`` until somebody has dealt with it."""

    decision: Decision
    recount: Recount
    waits: bool

    @property
    def before(self) -> Mapping[str, Any]:
        """The result as it was declared."""
        found: Mapping[str, Any] = loads(self.decision.result)
        return found

    @property
    def now(self) -> Mapping[str, Any]:
        """What today's count gives."""
        found: Mapping[str, Any] = loads(self.recount.result)
        return found


def list_uncompared() -> Sequence[Row[Decision, Vote]]:
    """The decisions whose result names no count and that were not counted again yet, with their votes."""
    named = Decision.result.contains(f'"count":{NOW},', autoescape=True)
    compared = exists().where(Recount.decision_id == Decision.id)
    statement = select(Decision, Vote).join(Vote, Vote.id == Decision.vote_id).where(~named, ~compared)
    return db.session.execute(statement.order_by(Decision.id)).all()


def unsettled() -> ColumnElement[bool]:
    """Condition on Recount, Decision and Vote: today's count decides otherwise, and nobody has dealt with it.

    It ends when the result is confirmed, annulled, or replaced: by a later decision, or by a new vote that follows.
    """
    act, motion, vote, later = aliased(RegisterAct), aliased(Motion), aliased(Vote), aliased(Decision)
    replaced = or_(
        exists().where(act.decision_id == Decision.id, act.kind.in_(sorted(BY_DECISION))),
        exists().where(motion.follows_id == Vote.motion_id, vote.motion_id == motion.id, later.vote_id == vote.id),
    )
    return (Recount.result != "") & Recount.confirmed_at.is_(None) & Vote.annulled_at.is_(None) & ~replaced


def with_corrections(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    """Decisions joined with their votes, each with its ``Recount`` and whether it waits for somebody, ``corrected``."""
    joined = statement.outerjoin(Recount, Recount.decision_id == Decision.id)
    # A case: what replaced a decision is looked for only where there is something to replace.
    waits = case((Recount.result != "", unsettled()), else_=false())
    return joined.add_columns(Recount, waits.label("corrected"))


def pending_recounts(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "recount": a decision whose result today's count would change."""
    if not may_manage_register(actor):
        return None
    return (
        select_item("recount", Decision.id, Decision.title, Decision.number)
        .join(Recount, Recount.decision_id == Decision.id)
        .join(Vote, Vote.id == Decision.vote_id)
        .where(unsettled())
    )


def get_corrected(decision_id: int) -> Corrected:
    """The decision with this key that today's count would change, or NotFoundError."""
    decided = select(Decision).join(Vote, Vote.id == Decision.vote_id).where(Decision.id == decision_id)
    row = db.session.execute(with_corrections(decided)).one_or_none()
    found = corrected_of(row) if row else None
    if found is None:
        raise NotFoundError
    return found


def corrected_of(row: Row[*tuple[Any, ...]]) -> Corrected | None:
    """The correction out of a row of ``with_corrections``, where there is one."""
    return Corrected(row.Decision, row.Recount, row.corrected) if row.Recount and row.Recount.result else None
