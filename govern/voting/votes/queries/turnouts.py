"""The turnout of several votes at once, for Home and for lists."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any

from sqlalchemy import Integer, Select, and_, bindparam, func, select, union_all

from govern.database.statements import build_once
from govern.extensions import db
from govern.voting.votes.models import Ballot, BallotReceipt, OptionBallot, RollBlock
from govern.voting.votes.queries.counting import Turnout, add_up_turnout


def list_turnouts(rules: Mapping[int, str]) -> dict[int, Turnout]:
    """Return by key the turnout of votes that have opened, in one statement. ``rules``: ``Vote.rule`` by key."""
    if not rules:
        return {}
    blocks = defaultdict(list)
    for block, took_part in db.session.execute(_select_blocks(), {"vote_ids": list(rules)}):
        blocks[block.vote_id].append((block, took_part))
    return {vote_id: add_up_turnout(rule, blocks[vote_id]) for vote_id, rule in rules.items()}


@build_once
def _select_blocks() -> Select[*tuple[Any, ...]]:
    vote_ids = bindparam("vote_ids", type_=Integer, expanding=True)
    # Each vote has its ballots in only one of these tables.
    counts = [
        select(table.vote_id, table.block, func.count().label("took_part"))
        .where(table.vote_id.in_(vote_ids))
        .group_by(table.vote_id, table.block)
        for table in (Ballot, OptionBallot, BallotReceipt)
    ]
    counted = union_all(*counts).subquery()
    return (
        select(RollBlock, counted.c.took_part)
        .outerjoin(counted, and_(counted.c.vote_id == RollBlock.vote_id, counted.c.block == RollBlock.number))
        .where(RollBlock.vote_id.in_(vote_ids))
        .order_by(RollBlock.vote_id, RollBlock.number)
    )
