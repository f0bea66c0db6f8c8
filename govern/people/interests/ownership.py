"""Which members have one owner.

An entry ties a member to another member, or to an owner by name, once the secretariat has accepted it. Ties run both
ways and through any chain, also through a member that has left. A merger passes them on from when it is recorded.
"""

from datetime import date
from functools import lru_cache

from sqlalchemy import CTE, ColumnElement, and_, exists, func, or_, select, union_all

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.companies import are_alike, core_name
from govern.kernel.texts import fold
from govern.people.interests.models import Interest
from govern.people.interests.queries import holds_on
from govern.people.interests.rules import InterestKind
from govern.people.members.models import Member, Succession
from govern.people.members.queries.mergers import list_heirs
from govern.services.cluster.queries import get_cluster, today_here

ANY_OWNER_WAITS = exists().where(
    Interest.kind == InterestKind.OWNERSHIP, Interest.accepted_at.is_(None), Interest.ended_at.is_(None)
)


def ownership_groups(*, since: date | None = None) -> list[frozenset[int]]:
    """Return the ids of the members that have one owner today, group by group, with those that have left or merged.

    ``since``: count every entry that holds on that day or on any later one. Pass the first day of a year whose
    figures are added up, because whoever has sold a hospital still knows them. A withdrawn entry never counts.
    """
    pairs = select_sisters(today_here()) if since is None else _select_pairs(_holds_since(since))
    sisters: dict[int, set[int]] = {}
    for member_id, sister_id in db.session.execute(select(pairs)):
        sisters.setdefault(member_id, {member_id}).add(sister_id)
    if not sisters:
        return []
    heirs = list_heirs(date.max)
    groups = []
    for group in {frozenset(member_ids) for member_ids in sisters.values()}:
        # Members that have all merged into one are no group.
        if len({heirs.get(member_id, member_id) for member_id in group}) > 1:
            groups.append(group)
    return sorted(groups, key=min)


def list_groups() -> list[list[Member]]:
    """Return today's groups, each with its members by name."""
    groups = ownership_groups()
    if not groups:
        return []
    statement = select(Member).where(Member.id.in_(frozenset().union(*groups))).order_by(Folded(Member.name))
    members = db.session.scalars(statement).all()
    return [[member for member in members if member.id in group] for group in groups]


def is_owner_waiting() -> bool:
    """Tell whether a member has declared an owner that the secretariat has neither accepted nor withdrawn."""
    return bool(db.session.scalar(select(ANY_OWNER_WAITS)))


def list_owners() -> list[str]:
    """Return the names to suggest for an owner: those that the register knows, and those of the members."""
    known = select(Interest.name).where(Interest.accepted_at.is_not(None))
    return sorted(db.session.scalars(known.union(select(Member.name))), key=fold)


def list_similar_owners(name: str) -> list[str]:
    """Return the known owners and members that a new owner's name may mean."""
    owners = db.session.scalars(select(Interest.name).where(Interest.accepted_at.is_not(None))).all()
    if fold(name) in map(fold, owners):
        return []
    similar = {owner for owner in owners if are_alike(name, owner)}
    # Hospitals are often named after their owner, so a member's name has to be closer.
    for member_name in db.session.scalars(select(Member.name)):
        if core_name(member_name) == core_name(name) and fold(member_name) != fold(name):
            similar.add(member_name)
    return sorted(similar)


def list_owner_names(since: date) -> list[tuple[int, str]]:
    """Return the member's id and the owner's name of each accepted entry that holds on this day or a later one."""
    entries = select(Interest.member_id, Interest.name).where(Interest.accepted_at.is_not(None), _holds_since(since))
    return [(entry.member_id, entry.name) for entry in db.session.execute(entries.order_by(Interest.id))]


def list_ownable() -> list[tuple[int, str]]:
    """Return the id and label of every member, also of former ones: their figures and their cases remain."""
    members = db.session.execute(select(Member.id, Member.code, Member.name).order_by(Member.code))
    return [(member.id, f"{member.code} {member.name}") for member in members]


def find_member_named(name: str) -> int | None:
    """Return the id of the member with this name or code; of namesakes, the newest."""
    is_meant = or_(Folded(Member.name) == fold(name), Folded(Member.code) == fold(name))
    return db.session.scalar(select(func.max(Member.id)).where(is_meant))


def is_recorded(entry: Interest) -> bool:
    """Tell whether another accepted entry already gives this member this owner, on all of these days."""
    lasts: ColumnElement[bool] = Interest.until.is_(None)
    if entry.until is not None:
        lasts = or_(lasts, Interest.until >= entry.until)
    same = select(Interest.id).where(
        Interest.id != entry.id,
        Interest.member_id == entry.member_id,
        Folded(Interest.name) == fold(entry.name),
        Interest.accepted_at.is_not(None),
        holds_on(entry.since),
        lasts,
    )
    return db.session.scalar(same.limit(1)) is not None


@lru_cache(maxsize=2)
def select_sisters(day: date) -> CTE:
    """Select each member (member_id) beside every other that has the same owner on ``day`` (sister_id)."""
    return _select_pairs(holds_on(day))


def _holds_since(day: date) -> ColumnElement[bool]:
    start = clock.start_of_day(day, get_cluster().zone)
    return and_(
        or_(Interest.until.is_(None), Interest.until >= day),
        or_(Interest.ended_at.is_(None), Interest.ended_at >= start),
    )


def _select_pairs(holds: ColumnElement[bool]) -> CTE:
    """Select (member_id, sister_id) for all members that the accepted entries which fulfil ``holds`` connect."""
    entries = (
        select(
            Interest.member_id,
            # Those that name the same owner are each tied to the first of them.
            func.min(Interest.member_id).over(partition_by=Folded(Interest.name)).label("other_id"),
            func.coalesce(Interest.with_member_id, Member.id, Interest.member_id).label("owner_id"),
        )
        # An owner that was named in words may have joined since.
        .outerjoin(Member, and_(Interest.with_member_id.is_(None), Member.name == Interest.name))
        .where(Interest.kind == InterestKind.OWNERSHIP, Interest.accepted_at.is_not(None), holds)
        .cte()
    )
    links = union_all(
        select(entries.c.member_id, entries.c.other_id),
        select(entries.c.other_id, entries.c.member_id),
        select(entries.c.member_id, entries.c.owner_id),
        select(entries.c.owner_id, entries.c.member_id),
        select(Succession.from_id, Succession.to_id),
        select(Succession.to_id, Succession.from_id),
    ).cte()
    start = select(entries.c.other_id.label("start_id"), entries.c.member_id).cte(recursive=True)
    step = select(start.c.start_id, links.c.other_id).join_from(start, links, links.c.member_id == start.c.member_id)
    reached = start.union(step)
    # Every start in a group reaches all of it, so the lowest one stands for the group.
    group_id = func.min(reached.c.start_id).label("group_id")
    grouped = select(reached.c.member_id, group_id).group_by(reached.c.member_id).cte()
    sister = grouped.alias()
    return (
        select(grouped.c.member_id, sister.c.member_id.label("sister_id"))
        .join_from(grouped, sister, sister.c.group_id == grouped.c.group_id)
        .where(sister.c.member_id != grouped.c.member_id)
        .cte()
    )
