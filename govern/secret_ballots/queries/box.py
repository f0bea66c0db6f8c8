"""Secret votes: the box, the holders of its key, receipts, and - once opened - what the ballots say."""

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from json import loads
from typing import Any

from sqlalchemy import Row, and_, func, or_, select

from govern.accounts.queries import User
from govern.counting.electors import Elector as CountedElector
from govern.counting.electors import Group
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.secret_ballots import rules as secrecy
from govern.secret_ballots.models import BallotBox, KeyHolder, OpenedBallot, SealedBallot
from govern.votes.models import BallotReceipt, Elector, RollBlock, Vote
from govern.votes.queries.ballots import casting_paper
from govern.votes.queries.own import own
from govern.votes.queries.records import Sheet, get_sheet
from govern.votes.rules import VoteState, check_closed, state_of


@dataclass(frozen=True, slots=True)
class HolderLine:
    """A holder of the key with the name of the person."""

    holder: KeyHolder
    name: str


@dataclass(frozen=True, slots=True)
class KeyRing:
    """A vote with its box and the holders of its key; ``box`` is None before holders were named."""

    sheet: Sheet
    box: BallotBox | None
    holders: list[HolderLine]

    @property
    def vote(self) -> Vote:
        """The vote."""
        return self.sheet.vote

    @property
    def state(self) -> VoteState:
        """Where the vote stands at this instant."""
        return self.sheet.state

    @property
    def holder_ids(self) -> list[int]:
        """The people who hold the key."""
        return [line.holder.user_id for line in self.holders]

    @property
    def given(self) -> int:
        """How many have given their part since closing."""
        return sum(line.holder.given_at is not None for line in self.holders)

    @property
    def is_open(self) -> bool:
        """Whether the ballots are opened."""
        return self.box is not None and self.box.opened_at is not None


def get_key_ring(vote_id: int) -> KeyRing:
    """The vote with everything about its key, or NotFoundError."""
    return key_ring_of(get_sheet(vote_id))


def key_ring_of(sheet: Sheet) -> KeyRing:
    """The same for a vote that was read already."""
    return KeyRing(sheet, find_box(sheet.vote.id), list_holders(sheet.vote.id))


def find_box(vote_id: int) -> BallotBox | None:
    """The ballot box of a vote, or None where none was set up."""
    return db.session.get(BallotBox, vote_id)


def get_box(vote_id: int) -> BallotBox:
    """The ballot box of a secret vote that has opened."""
    return db.session.scalars(select(BallotBox).where(BallotBox.vote_id == vote_id)).one()


def list_holders(vote_id: int) -> list[HolderLine]:
    """Who holds the key, in the order in which they were named."""
    statement = (
        select(KeyHolder, User.name)
        .join(User, User.id == KeyHolder.user_id)
        .where(KeyHolder.vote_id == vote_id)
        .order_by(KeyHolder.id)
    )
    return [HolderLine(*row) for row in db.session.execute(statement)]


def find_holder(actor: Actor, vote_id: int) -> KeyHolder | None:
    """This person's part of the key, or None."""
    statement = select(KeyHolder).where(KeyHolder.vote_id == vote_id, KeyHolder.user_id == actor.user_id)
    return db.session.scalar(statement)


def salt_of(actor: Actor, vote_id: int) -> bytes:
    """What this holder's passphrase was mixed with; empty for others, and once the ballots are opened."""
    holder = find_holder(actor, vote_id)
    return bytes.fromhex(holder.salt) if holder else b""


def find_sealing_paper(actor: Actor, vote_id: int) -> Any:
    """What casting a secret ballot has to know, with the public key, in one row (votes.queries.ballots)."""
    statement = casting_paper(BallotReceipt, own(actor), vote_id, actor.user_id).add_columns(BallotBox.public_key)
    return db.session.execute(statement.outerjoin(BallotBox, BallotBox.vote_id == Vote.id)).first()


def find_own_receipt(actor: Actor, vote_id: int) -> Row[BallotReceipt, str] | None:
    """The receipt of whom this actor votes for, and the elector's code."""
    statement = select(BallotReceipt, Elector.code).join(Elector, Elector.id == BallotReceipt.elector_id)
    return db.session.execute(statement.where(BallotReceipt.vote_id == vote_id, own(actor))).first()


def list_commitments(vote: Vote) -> list[str]:
    """The commitments of all ballots that stand, in the order of the hashes; RuleBrokenError before closing."""
    check_closed(state_of(vote, clock.now()))
    statement = select(BallotReceipt.commitment).where(BallotReceipt.vote_id == vote.id)
    return list(db.session.scalars(statement.order_by(BallotReceipt.commitment)))


def list_receipts(vote: Vote) -> Sequence[Row[str, int, str]]:
    """(code, block, commitment) of everybody who took part, by code; RuleBrokenError before closing."""
    check_closed(state_of(vote, clock.now()))
    statement = (
        select(Elector.code, BallotReceipt.block, BallotReceipt.commitment)
        .join(BallotReceipt, BallotReceipt.elector_id == Elector.id)
        .where(BallotReceipt.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_sealed(vote_id: int) -> Sequence[Row[str, bytes]]:
    """(code, sealed) of every sealed ballot of a vote."""
    statement = (
        select(Elector.code, SealedBallot.sealed)
        .join(Elector, Elector.id == SealedBallot.elector_id)
        .where(SealedBallot.vote_id == vote_id)
    )
    return db.session.execute(statement).all()


def opened_piles(vote: Vote) -> list[tuple[str, int, int]]:
    """(content, votes of each, number) of the opened ballots, alike ones together; RuleBrokenError while sealed."""
    check_closed(state_of(vote, clock.now()))
    secrecy.check_box_opened(find_box(vote.id))
    alike = select(func.max(RollBlock.weight)).where(RollBlock.vote_id == vote.id, RollBlock.recused.is_(False))
    statement = (
        select(OpenedBallot.content, alike.scalar_subquery(), func.count())
        .where(OpenedBallot.vote_id == vote.id)
        .group_by(OpenedBallot.content)
        .order_by(OpenedBallot.content)
    )
    return [(content, weight, number) for content, weight, number in db.session.execute(statement)]


def list_opened(vote: Vote) -> list[str]:
    """What each ballot says, in the order of the lot; RuleBrokenError while they are sealed."""
    check_closed(state_of(vote, clock.now()))
    secrecy.check_box_opened(find_box(vote.id))
    statement = select(OpenedBallot.content).where(OpenedBallot.vote_id == vote.id)
    return list(db.session.scalars(statement.order_by(OpenedBallot.position)))


def secret_groups(vote: Vote) -> list[Group]:
    """The roll of a secret motion added up for the counting engine; the answers stand in it by their sums alone."""
    answers = {str(loads(content)["choice"]): number for content, _weight, number in opened_piles(vote)}
    box = find_box(vote.id)
    answers[secrecy.INVALID] = box.invalid if box else 0
    tally = select(BallotReceipt.block, func.count().label("took_part")).where(BallotReceipt.vote_id == vote.id)
    counted = tally.group_by(BallotReceipt.block).subquery()
    statement = (
        select(RollBlock, func.coalesce(counted.c.took_part, 0))
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number)
    )
    rows = db.session.execute(statement).all()
    groups = [
        _group(rows[place][0], answer, number)
        for place, answer, number in secrecy.spread([took_part for _block, took_part in rows], answers)
    ]
    absent = [(block, block.electors - took_part) for block, took_part in rows]
    return groups + [_group(block, None, number) for block, number in absent if number]


def _group(block: RollBlock, vote: Any, number: int) -> Group:
    casting = False  # secrecy.check_alike: nobody's vote settles a tie
    return Group(block.kind.value, block.college, block.category, block.weight, vote, block.recused, casting, number)


def secret_electors(vote: Vote) -> tuple[CountedElector, ...]:
    """Electors of a motion file for a secret vote."""
    return unnamed(vote, secret_groups(vote))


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
    away = [
        CountedElector(code, None, label, kind.value, within, None, Fraction(weight), recused=True)
        for code, label, kind, within, weight in db.session.execute(_recused(vote.id))
    ]
    return (*numbered, *away)


def _recused(vote_id: int) -> Any:
    return (
        select(Elector.code, Elector.label, Elector.kind, Elector.college, Elector.weight)
        .where(Elector.vote_id == vote_id, Elector.entitled.is_(True), Elector.recused.is_(True))
        .order_by(Elector.code)
    )


def list_undestroyed() -> Sequence[int]:
    """Keys of the votes that need no sealed ballots any more, while these may still stand in the database's files."""
    withdrawn = and_(Vote.withdrawn_at.is_not(None), Vote.opens_at.is_not(None))
    statement = select(BallotBox.vote_id).join(Vote, Vote.id == BallotBox.vote_id)
    statement = statement.where(or_(BallotBox.opened_at.is_not(None), withdrawn), BallotBox.destroyed_at.is_(None))
    return db.session.scalars(statement.order_by(BallotBox.vote_id)).all()
