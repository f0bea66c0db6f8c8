"""Which member was merged into which, and so who has inherited its open dues."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import Select, or_, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.people.members.models import Succession


def list_successions(member_id: int) -> Sequence[Succession]:
    """Return the mergers in which this member took part on either side, the oldest first."""
    return db.session.scalars(
        select(Succession)
        .options(joinedload(Succession.absorbed), joinedload(Succession.successor))
        .where(or_(Succession.from_id == member_id, Succession.to_id == member_id))
        .order_by(Succession.on, Succession.id)
    ).all()


def list_heirs(day: date) -> dict[int, int]:
    """Map each member absorbed by ``day`` to the heir of its open dues: the last in its chain of mergers."""
    mergers = db.session.execute(select(Succession.from_id, Succession.to_id).where(Succession.on <= day))
    return follow_mergers({merger.from_id: merger.to_id for merger in mergers})


def follow_mergers(successors: Mapping[int, int]) -> dict[int, int]:
    """Map each absorbed member to the last in its chain of mergers, given the direct successor of each."""
    heirs = {}
    for absorbed_id, successor_id in successors.items():
        heir_id = successor_id
        visited = {absorbed_id}  # so that a circle of mergers cannot make this loop endless
        while heir_id in successors and heir_id not in visited:
            visited.add(heir_id)
            heir_id = successors[heir_id]
        heirs[absorbed_id] = heir_id
    return heirs


def select_heirs(day: date) -> Select[*tuple[Any, ...]]:
    """Select each member absorbed by ``day`` (member_id) with the last successor in its chain of mergers (heir_id)."""
    has_happened = Succession.on <= day
    direct = (
        select(Succession.from_id.label("member_id"), Succession.to_id.label("heir_id"))
        .where(has_happened)
        .cte(recursive=True)
    )
    further = (
        select(direct.c.member_id, Succession.to_id)
        .join_from(direct, Succession, Succession.from_id == direct.c.heir_id)
        .where(has_happened)
    )
    chain = direct.union(further)
    # The chain holds every step. The heir is the successor that was not absorbed in its turn.
    absorbed = select(Succession.from_id).where(has_happened)
    return select(chain).where(chain.c.heir_id.not_in(absorbed))


def absorbed_by(member_id: int, day: date) -> Select[Any]:
    """Select the ids of the members whose open dues ``member_id`` has inherited by ``day``, through any chain."""
    done = select(Succession.from_id).where(Succession.on <= day)
    first = done.where(Succession.to_id == member_id).cte(recursive=True)
    further = done.join(first, Succession.to_id == first.c.from_id)
    return select(first.union(further).c.from_id)
