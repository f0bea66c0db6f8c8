"""What the opened ballots of a secret vote say, in the form that the count takes."""

from collections.abc import Sequence
from json import loads
from typing import Any

from sqlalchemy import Row, func, select

from govern.counting.electors import Elector as CountedElector
from govern.counting.electors import Group
from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.models import OpenedBallot
from govern.voting.secret_ballots.queries.boxes import find_box
from govern.voting.votes.models import BallotReceipt, RollBlock, Vote
from govern.voting.votes.queries.ballots import check_has_closed
from govern.voting.votes.queries.counting import list_unnamed_electors, split_off_those_present
from govern.voting.votes.rules.spreading import spread


def _check_opened(vote: Vote) -> None:
    check_has_closed(vote)
    box = find_box(vote.id)
    if box is None or box.opened_at is None:
        raise RuleBrokenError(
            _("The ballots in this secret vote have not been opened yet. The key holders must open them.")
        )


def opened_piles(vote: Vote) -> list[tuple[str, int, int]]:
    """Return (content, weight of one ballot, number of ballots) for each content. Refuse while the box is sealed.

    All electors of a secret vote weigh the same, so any block of the roll gives the weight.
    """
    _check_opened(vote)
    alike = select(func.max(RollBlock.weight)).where(RollBlock.vote_id == vote.id, RollBlock.recused.is_(False))
    statement = (
        select(OpenedBallot.content, alike.scalar_subquery(), func.count())
        .where(OpenedBallot.vote_id == vote.id)
        .group_by(OpenedBallot.content)
        .order_by(OpenedBallot.content)
    )
    return [(content, weight, number) for content, weight, number in db.session.execute(statement)]


def list_opened(vote: Vote) -> list[str]:
    """Return what each ballot says, in the shuffled order. Refuse while the box is sealed."""
    _check_opened(vote)
    statement = select(OpenedBallot.content).where(OpenedBallot.vote_id == vote.id)
    return list(db.session.scalars(statement.order_by(OpenedBallot.position)))


def secret_groups(vote: Vote) -> list[Group]:
    """Return the roll of a secret motion as groups of like electors, for the counting engine.

    Only the totals of the answers are known, and how many of each block of the roll took part. The answers are spread
    over the blocks arbitrarily, which changes no result, because all electors of a secret vote count alike.
    """
    totals = {str(loads(content)["choice"]): number for content, _weight, number in opened_piles(vote)}
    box = find_box(vote.id)
    totals[secrecy.INVALID] = box.invalid if box else 0
    blocks = _list_blocks_with_turnout(vote)
    groups = []
    block_numbers = []
    for index, answer, number in spread([took_part for _block, took_part in blocks], totals):
        block, _took_part = blocks[index]
        groups.append(_make_group(block, answer, number))
        block_numbers.append(block.number)
    for block, took_part in blocks:
        if block.electors > took_part:
            groups.append(_make_group(block, None, block.electors - took_part))
            block_numbers.append(block.number)
    if vote.room:
        return split_off_those_present(vote, groups, block_numbers)
    return groups


def _list_blocks_with_turnout(vote: Vote) -> Sequence[Row[RollBlock, int]]:
    """Return each block of the roll with the number of its electors who cast a ballot."""
    turnout = (
        select(BallotReceipt.block, func.count().label("took_part"))
        .where(BallotReceipt.vote_id == vote.id)
        .group_by(BallotReceipt.block)
        .subquery()
    )
    statement = (
        select(RollBlock, func.coalesce(turnout.c.took_part, 0))
        .outerjoin(turnout, turnout.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number)
    )
    return db.session.execute(statement).all()


def _make_group(block: RollBlock, answer: Any, number: int) -> Group:
    return Group(
        kind=block.kind.value,
        college=block.college,
        category=block.category,
        weight=block.weight,
        vote=answer,
        recused=block.recused,
        casting=False,  # A casting vote could not be told from the others, so a secret vote has none.
        number=number,
    )


def secret_electors(vote: Vote) -> tuple[CountedElector, ...]:
    """Return the nameless electors from which anybody can count a secret motion again."""
    return list_unnamed_electors(vote, secret_groups(vote))
