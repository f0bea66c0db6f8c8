"""Add up the stored ballots of a vote and hand them to the engine, ``govern.counting``."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import groupby
from typing import Any, NamedTuple

from sqlalchemy import Select, func, select

from govern.counting.electors import Elector as CountedElector
from govern.counting.electors import Group, MotionFile
from govern.counting.motion import count_motion_groups
from govern.counting.motion_results import MotionResult, QuorumResult
from govern.counting.motion_sums import Roll
from govern.counting.versions import NOW
from govern.extensions import db
from govern.kernel.canonical import canonical_bytes
from govern.voting.bylaws.queries.profiles import read_rule
from govern.voting.votes import signals
from govern.voting.votes.models import Ballot, Elector, HandCount, InRoom, Motion, RollBlock, Vote
from govern.voting.votes.queries.ballots import ballots_of, check_has_closed, select_choices
from govern.voting.votes.queries.kinds import Verdict
from govern.voting.votes.rules.lifecycle import Choice, Room
from govern.voting.votes.rules.room import Numbers
from govern.voting.votes.rules.spreading import spread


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

    @property
    def is_quorate(self) -> bool:
        return all(quorum.holds for quorum in self.quorums)


def turnout_of(vote: Vote, among: type[InRoom] | None = None) -> Turnout:
    """Return who has taken part so far, or with ``among`` who was in the room at closing.

    It costs one statement and reads no answer, so it may be shown while the vote is open.
    """
    table = among or ballots_of(vote)
    # The roll is stored in blocks of like electors, so ballots are counted by block and not one by one.
    counted = (
        select(table.block, func.count().label("took_part"))
        .where(table.vote_id == vote.id)
        .group_by(table.block)
        .subquery()
    )
    statement = (
        select(RollBlock, counted.c.took_part)
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number)
    )
    return add_up_turnout(vote.rule, db.session.execute(statement))


def add_up_turnout(rule: str, blocks: Iterable[tuple[RollBlock, int | None]]) -> Turnout:
    """Return the turnout under a vote's frozen ``rule``, from each block of its roll with how many of it took part."""
    groups: list[Group] = []
    for block, took_part in blocks:
        if took_part:
            # Whoever took part stands in as an abstention: it counts for every quorum and says nothing.
            groups.append(group_of(block, vote="abstain", number=took_part))
        absent = block.electors - (took_part or 0)
        if absent:
            groups.append(group_of(block, vote=None, number=absent))
    sums = Roll(groups).all
    return Turnout(
        heads=int(sums.took_part("heads")),
        heads_entitled=int(sums.base("heads", "entitled")),
        votes=int(sums.took_part("weight")),
        votes_entitled=int(sums.base("weight", "entitled")),
        quorums=count_motion_groups(read_rule(rule), groups).quorum,
    )


def group_of(block: RollBlock, vote: str | None, number: int) -> Group:
    """Return ``number`` electors of a block who all answered ``vote``, in the form that the counting engine reads."""
    return Group(
        kind=block.kind.value,
        college=block.college,
        category=block.category,
        weight=block.weight,
        vote=vote,  # type: ignore[arg-type]  # the values of Choice are the engine's votes
        recused=block.recused,
        casting=block.casting,
        number=number,
    )


def groups_of(vote: Vote, numbers: Numbers | None = None) -> list[Group]:
    """Return the ballots of a closed motion in the form that the counting engine reads; RuleBrokenError before closing.

    The roll is stored in blocks of electors that are alike (in college and weight, say). Each group says how many of
    one block gave one answer, so that even a million ballots are added up by the database. ``numbers`` take the place
    of the hands that were counted without names.
    """
    check_has_closed(vote)
    if vote.secret:
        # Secret ballots are stored by another package, which adds them up.
        return signals.secret_tally.get().groups(vote)
    counted = (
        select(Ballot.block, Ballot.choice, func.count().label("number"))
        .where(Ballot.vote_id == vote.id)
        .group_by(Ballot.block, Ballot.choice)
        .subquery()
    )
    statement = (
        select(RollBlock, counted.c.choice, counted.c.number)
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number, counted.c.choice)
    )
    groups: list[Group] = []
    block_numbers: list[int] = []
    for block, rows in groupby(db.session.execute(statement), key=lambda row: row.RollBlock):
        by_answer: dict[str | None, int] = {row.choice.value: row.number for row in rows if row.choice is not None}
        # Those who cast no ballot are a group too: they count in the base of a quorum.
        by_answer[None] = block.electors - sum(by_answer.values())
        for answer, number in by_answer.items():
            if number:
                groups.append(group_of(block, answer, number))
                block_numbers.append(block.number)
    held_in_meeting = vote.room is not None
    if held_in_meeting:
        # Whoever was present counts for the quorum even without a ballot, so they are told from the absent.
        return split_off_those_present(vote, groups, block_numbers, numbers)
    return groups


def result_of(vote: Vote, count: int = NOW) -> MotionResult:
    """Count a motion from its ballots now, by its frozen rule; RuleBrokenError before the closing."""
    return count_motion_groups(read_rule(vote.rule), groups_of(vote), count)


def count_file(vote: Vote) -> dict[str, object]:
    """Return a motion as a ``govern-motion/1`` file, which ``govern count`` recounts; RuleBrokenError before closing.

    Electors without a vote are left out, as the format asks. Recused electors are listed.
    """
    check_has_closed(vote)
    title = db.session.scalars(select(Motion.title).where(Motion.id == vote.motion_id)).one()
    return MotionFile(read_rule(vote.rule), tuple(list_counted_electors(vote)), title).to_dict()


def list_counted_electors(vote: Vote) -> Iterable[CountedElector]:
    """Return the electors with a vote and their answers, for the file from which a motion can be recounted."""
    if vote.secret:
        # Another package stores secret ballots, and lists them without names.
        return signals.secret_tally.get().electors(vote)
    rows = db.session.execute(select_choices(vote))
    electors = {elector.id: _as_counted_elector(elector, choice) for elector, choice in rows if elector.entitled}
    # In a meeting the quorum counts who was present, so the file must say that too.
    if vote.room:
        return room_electors(vote, electors)
    return electors.values()


def _as_counted_elector(elector: Elector, choice: Choice | None) -> CountedElector:
    """Convert a line of the frozen roll and its answer (None for no ballot) into the counting engine's elector."""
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


def split_off_those_present(
    vote: Vote, groups: Sequence[Group], block_numbers: Sequence[int], numbers: Numbers | None = None
) -> list[Group]:
    """Split each group without a ballot into those who were in the room, who count for the quorum, and the absent.

    ``block_numbers``: the block of the roll that each group comes from.
    """
    table = ballots_of(vote)
    present_without_ballot = (
        select(InRoom.block, func.count())
        .outerjoin(table, table.elector_id == InRoom.elector_id)
        .where(InRoom.vote_id == vote.id, table.elector_id.is_(None))
        .group_by(InRoom.block)
    )
    silent_by_block = dict(db.session.execute(present_without_ballot).all())
    split_groups: list[Group] = []
    for group, block in zip(groups, block_numbers, strict=True):
        in_room = 0
        if group.vote is None:
            in_room = silent_by_block.pop(block, 0)
        if in_room:
            split_groups.append(group._replace(number=in_room, present=True))
        others = group.number - in_room
        if others:
            split_groups.append(group._replace(number=others))
    # Hands that were only counted left no ballots, so their totals are given to those present.
    if vote.room is Room.NUMBERS and (hands := db.session.get(HandCount, vote.id)):
        return _spread_counted_hands(split_groups, numbers or hands)
    return split_groups


def _spread_counted_hands(groups: Sequence[Group], hands: HandCount | Numbers) -> list[Group]:
    """Give the hands that were counted without names to those who were in the room and cast no ballot.

    Who gets which answer does not matter: hands are counted this way only under a rule that counts nothing but heads.
    """
    in_room = [group for group in groups if group.vote is None and group.present]
    counted = [group for group in groups if group not in in_room]
    answers = {"yes": hands.yes, "no": hands.no, "abstain": hands.abstain}
    without_hand = [group.number for group in in_room]
    for index, answer, number in spread(without_hand.copy(), answers):
        vote: Any = answer
        counted.append(in_room[index]._replace(vote=vote, number=number))
        without_hand[index] -= number
    for group, number in zip(in_room, without_hand, strict=True):
        if number:
            counted.append(group._replace(number=number))
    return counted


def room_electors(vote: Vote, electors: Mapping[int, CountedElector]) -> Sequence[CountedElector]:
    """Mark for the count file who was in the room. Where hands were counted without names, nobody is named."""
    if vote.room is Room.NUMBERS:
        return list_unnamed_electors(vote, groups_of(vote))
    in_room = set(db.session.scalars(select(InRoom.elector_id).where(InRoom.vote_id == vote.id)))
    marked = []
    for elector_id, elector in electors.items():
        # Whoever voted on a phone and then left the room still counts as present.
        present = elector_id in in_room or elector.vote is not None
        marked.append(replace(elector, present=present))
    return marked


def list_unnamed_electors(vote: Vote, groups: Sequence[Group]) -> tuple[CountedElector, ...]:
    """Return numbered electors for the count file of a vote whose ballots name nobody.

    Recused electors are listed by name, because a recusal is no secret.
    """
    voting = [group for group in groups if not group.recused]
    # Which group got which answer is arbitrary, so a college is named only where all share it.
    colleges = {group.college for group in voting}
    college = colleges.pop() if len(colleges) == 1 else None
    digits = len(str(sum(group.number for group in voting)))
    electors: list[CountedElector] = []
    for group in voting:
        present = group.took_part if vote.room else None
        for _ballot in range(group.number):
            numbered = CountedElector(
                id=f"{len(electors) + 1:0{digits}}",
                vote=group.vote,
                kind=group.kind,
                college=college,
                weight=Fraction(group.weight),
                present=present,
            )
            electors.append(numbered)
    recused = (
        select(Elector)
        .where(Elector.vote_id == vote.id, Elector.entitled.is_(True), Elector.recused.is_(True))
        .order_by(Elector.code)
    )
    for elector in db.session.scalars(recused):
        named = CountedElector(
            id=elector.code,
            vote=None,
            label=elector.label,
            kind=elector.kind.value,
            college=elector.college,
            weight=Fraction(elector.weight),
            recused=True,
        )
        electors.append(named)
    return tuple(electors)


class SecretTally(NamedTuple):
    """How the package of secret ballots counts a motion. Both counts refuse while the ballots are sealed.

    ``groups``: the roll added up with its answers. ``electors``: the unnamed electors of its count file. ``unsealed``:
    selects the ids of the votes whose ballots are opened.
    """

    groups: Callable[[Vote], list[Group]]
    electors: Callable[[Vote], Sequence[CountedElector]]
    unsealed: Callable[[], Select[int]]


def verdict_of(vote: Vote, count: int = NOW) -> Verdict:
    """Count a motion or an election from its ballots now; RuleBrokenError before closing.

    ``count``: the version of the counting engine to use; an old decision is checked by the one that made it.
    """
    if kind := signals.vote_kinds.find(vote.kind):
        return kind.verdict_of(vote, count)
    return result_of(vote, count)


def count_bytes(vote: Vote) -> bytes:
    """Return the file that ``govern count`` recounts, for any kind of vote; RuleBrokenError before closing."""
    if kind := signals.vote_kinds.find(vote.kind):
        return b"".join(kind.count_lines(vote))
    return canonical_bytes(count_file(vote)) + b"\n"
