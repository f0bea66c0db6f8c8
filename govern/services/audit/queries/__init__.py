"""Reads of the log: lists, heads, proofs. ``verification`` recomputes all of it."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import islice
from json import loads
from typing import Any, TypeVar

from sqlalchemy import ColumnElement, Row, Select, String, and_, cast, exists, false, func, or_, select, true

from govern.database import holds_text, in_year
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.services.audit import rules, signals
from govern.services.audit.models import AuditEntry, AuditHead, AuditSeal
from govern.services.audit.rules.heads import Head
from govern.services.audit.rules.merkle import Tree
from govern.services.audit.rules.names import ROUTINE

T = TypeVar("T")
LONGEST_TRANSACTION = timedelta(hours=1)
_AT_ONCE = 500


@dataclass(frozen=True, slots=True)
class Filters:
    """What to look for in the log; empty means everything. ``action`` may be only its beginning ("vote").

    ``year``: with the time zone it is meant in. ``sign_ins``: also who signed in and out, and hashes of facts.
    """

    action: str = ""
    object_kind: str = ""
    object_id: str = ""
    person: str = ""
    year: tuple[int, str] | None = None
    sign_ins: bool = True


@dataclass(frozen=True, slots=True)
class Inclusion:
    """Proof that an entry stands under a head: its payload is leaf ``position``; ``path`` leads to the head's root."""

    entry_id: int
    position: int
    payload: bytes
    path: tuple[bytes, ...]


def list_entries(filters: Filters) -> Select[*tuple[Any, ...]]:
    """Entries as ``id, at, actor_name, action, object_kind, object_id, payload, position`` (None while waiting)."""
    statement = select(
        AuditEntry.id,
        AuditEntry.at,
        AuditEntry.actor_name,
        AuditEntry.action,
        AuditEntry.object_kind,
        AuditEntry.object_id,
        AuditEntry.payload,
        AuditSeal.position,
    ).outerjoin(AuditSeal, AuditSeal.entry_id == AuditEntry.id)
    if filters.action:
        statement = statement.where(AuditEntry.action.startswith(filters.action.lower(), autoescape=True))
    elif not filters.sign_ins:
        statement = statement.where(AuditEntry.action.not_in(ROUTINE))
    if filters.object_kind:
        statement = statement.where(AuditEntry.object_kind == filters.object_kind)
    if filters.object_id:
        statement = statement.where(AuditEntry.object_id == filters.object_id)
    if filters.person:
        statement = statement.where(holds_text(filters.person, AuditEntry.actor_name))
    if filters.year:
        statement = statement.where(in_year(AuditEntry.at, *filters.year))
    return statement.order_by(AuditEntry.id.desc())


def list_hashes() -> Select[*tuple[Any, ...]]:
    """Sealed entries as ``id`` (the position) and ``leaf_hash``, nothing else."""
    return select(AuditSeal.position.label("id"), AuditSeal.leaf_hash).order_by(AuditSeal.position.desc())


def run(statement: Select[*tuple[Any, ...]]) -> Sequence[Row[*tuple[Any, ...]]]:
    return db.session.execute(statement).all()


def get_entry(entry_id: int) -> Row[AuditEntry, int | None, bytes | None]:
    """One entry with its seal: (AuditEntry, position, leaf_hash), the last two None while it waits."""
    found = db.session.execute(
        select(AuditEntry, AuditSeal.position, AuditSeal.leaf_hash)
        .outerjoin(AuditSeal, AuditSeal.entry_id == AuditEntry.id)
        .where(AuditEntry.id == entry_id)
    ).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def find_latest_head() -> Head | None:
    found = find_latest_head_row()
    return None if found is None else head_of(found)


def find_latest_head_row() -> AuditHead | None:
    """The same as its row, with the peaks the next seal goes on from."""
    return db.session.scalars(select(AuditHead).order_by(AuditHead.size.desc()).limit(1)).one_or_none()


def head_of(row: AuditHead) -> Head:
    return Head(row.size, row.root, row.signed_at, row.key_id, row.public_key, row.signature)


def find_head_covering(position: int) -> Head | None:
    """The first signed head under which the entry at ``position`` stands, or None."""
    statement = select(AuditHead).where(AuditHead.size > position).order_by(AuditHead.size).limit(1)
    found = db.session.scalars(statement).one_or_none()
    return None if found is None else head_of(found)


def find_last_entry(action: str) -> Row[int, datetime, str] | None:
    """(id, at, object_id) of the newest entry with this action, or None."""
    return db.session.execute(
        select(AuditEntry.id, AuditEntry.at, AuditEntry.object_id)
        .where(AuditEntry.action == action)
        .order_by(AuditEntry.id.desc())
        .limit(1)
    ).one_or_none()


def find_doer(action: str, kind: str, key: int) -> int | None:
    """Whose action this was when the object last saw it, as the key of a user; None when it never did."""
    done = AuditEntry.action == action, AuditEntry.object_kind == kind, AuditEntry.object_id == str(key)
    return db.session.scalar(select(AuditEntry.user_id).where(*done).order_by(AuditEntry.id.desc()).limit(1))


def list_instants(action: str, *, since: datetime) -> list[datetime]:
    """When something was done since an instant, oldest first."""
    statement = select(AuditEntry.at).where(AuditEntry.action == action, AuditEntry.at >= since)
    return list(db.session.scalars(statement.order_by(AuditEntry.id)))


def find_oldest_unsealed() -> datetime | None:
    """Since when the first entry that is still to be sealed waits, or None when all are."""
    sealed = exists().where(AuditSeal.entry_id == AuditEntry.id)
    statement = (
        select(AuditEntry.at).where(AuditEntry.id > settled_entry_id(), ~sealed).order_by(AuditEntry.id).limit(1)
    )
    return db.session.scalar(statement)


def newest_instant() -> datetime | None:
    return db.session.scalar(select(AuditEntry.at).order_by(AuditEntry.id.desc()).limit(1))


def list_entry_ids(objects: Mapping[str, Iterable[int | str]]) -> Sequence[int]:
    """Ids of the entries about these objects (kind -> keys), in order: what an export of a decision contains."""
    found: set[int] = set()
    for kind, keys in objects.items():
        for chunk in in_chunks(sorted({str(key) for key in keys})):
            statement = select(AuditEntry.id).where(AuditEntry.object_kind == kind, AuditEntry.object_id.in_(chunk))
            found.update(db.session.scalars(statement))
    return sorted(found)


def prove(entry_ids: Iterable[int]) -> tuple[Head | None, list[Inclusion]]:
    """The newest head and the proof of each of these entries under it; entries that still wait are left out.

    Reads every leaf hash once, whatever the number of entries.
    """
    head = find_latest_head()
    wanted = set(entry_ids)
    if head is None or not wanted:
        return head, []
    tree = load_tree(head.size)
    found: list[Inclusion] = []
    for chunk in in_chunks(sorted(wanted)):
        rows = db.session.execute(
            select(AuditEntry.id, AuditSeal.position, AuditEntry.payload)
            .join(AuditSeal, AuditSeal.entry_id == AuditEntry.id)
            .where(AuditEntry.id.in_(chunk), AuditSeal.position < head.size)
            .order_by(AuditSeal.position)
        )
        found += [Inclusion(row.id, row.position, row.payload, tuple(tree.inclusion(row.position))) for row in rows]
    return head, found


def load_tree(size: int) -> Tree:
    """The tree of the first ``size`` leaves, for proofs of inclusion and of consistency."""
    statement = select(AuditSeal.leaf_hash).where(AuditSeal.position < size).order_by(AuditSeal.position)
    return Tree(db.session.scalars(statement).all())


def settled_entry_id() -> int:
    """No entry up to this id will ever be sealed unless it is already; 0 before the first seal."""
    return db.session.scalar(settled_statement()) or 0


def settled_statement() -> Select[int]:
    """Selects ``settled_entry_id``; no row before the first seal.

    On SQLite writers stand in line, so ids are committed in order. PostgreSQL may commit a lower id later, as long as
    a transaction lasts: entries under a head signed more than an hour ago are safely past that.
    """
    statement = select(AuditSeal.entry_id).order_by(AuditSeal.entry_id.desc()).limit(1)
    if db.engine.dialect.name != "sqlite":
        before = clock.now() - LONGEST_TRANSACTION
        old = select(func.max(AuditHead.size)).where(AuditHead.signed_at <= before).scalar_subquery()
        statement = statement.where(AuditSeal.position < func.coalesce(old, 0))
    return statement


def list_unsealed(after: int) -> Iterator[Row[int, bytes, bytes]]:
    """(id, payload, mac) of entries above id ``after`` that have no seal, in order, read as they are asked for."""
    sealed = exists().where(AuditSeal.entry_id == AuditEntry.id)
    statement = (
        select(AuditEntry.id, AuditEntry.payload, AuditEntry.mac)
        .where(AuditEntry.id > after, ~sealed)
        .order_by(AuditEntry.id)
        .execution_options(yield_per=_AT_ONCE)
    )
    with db.session.execute(statement) as rows:
        yield from rows


def sealed_among(leaves: Sequence[bytes]) -> set[bytes]:
    """Those of ``leaves`` that are in the tree already."""
    found: set[bytes] = set()
    for chunk in in_chunks(leaves):
        found.update(db.session.scalars(select(AuditSeal.leaf_hash).where(AuditSeal.leaf_hash.in_(chunk))))
    return found


def in_chunks(items: Iterable[T]) -> Iterator[list[T]]:
    """Yield as many at a time as one statement, or one entry, should hold."""
    rest = iter(items)
    while chunk := list(islice(rest, _AT_ONCE)):
        yield chunk


# --- All signed heads, for those who prove that the log only grew.


def list_head_sizes(up_to: int) -> Sequence[int]:
    """Sizes of the signed heads of at most ``up_to`` entries, rising."""
    return db.session.scalars(select(AuditHead.size).where(AuditHead.size <= up_to).order_by(AuditHead.size)).all()


# --- What entries say, for areas that compare their tables with the log.

AT_ONCE = 1000


def read_afterwards(actions: Collection[str]) -> Iterator[tuple[str, dict[str, Any]]]:
    """(object's key, values after the action) of all entries with one of ``actions``, oldest first, lazily."""
    for said in read_payloads(actions):
        yield said["object"][1], said["with"]["after"]


def compare_with_entries(noun: str, stored: Mapping[int, Mapping[str, object]], *actions: str) -> list[str]:
    """Name each object of these entries that is gone, or whose ``stored`` values are not those of its last entry.

    This reaches back before the certified facts, which know older rows only as an upgrade found them.
    """
    faults = []
    for key, said in {int(key): after for key, after in read_afterwards(actions)}.items():
        if key not in stored:
            faults.append(f"{noun} {key} is in the audit log and no longer in the record.")
        elif any(said.get(name, value) != value for name, value in stored[key].items()):
            faults.append(f"{noun} {key} is not what the audit log recorded.")
    return faults


def find_objects(action: str, name: str, values: Collection[object]) -> set[str]:
    """Keys of the objects whose entry of ``action`` holds one of ``values`` under ``name``, also of those now gone."""
    return {key for key, after in read_afterwards((action,)) if after[name] in values}


def read_payloads(actions: Collection[str]) -> Iterator[dict[str, Any]]:
    """All that these entries say (rules.entries), oldest first, read as asked for."""
    statement = select(AuditEntry.payload).where(AuditEntry.action.in_(actions)).order_by(AuditEntry.id)
    for payload in db.session.scalars(statement.execution_options(yield_per=AT_ONCE)):
        yield loads(payload)


# --- What of the log somebody may read: it follows the objects, so that it never tells what their pages hide.
#
# Who may open which object the areas say, with the conditions of their own lists; see ``signals.readable_objects``.


def list_for(actor: Actor, filters: Filters) -> Select[*tuple[Any, ...]]:
    """``list_entries`` with ``leaf_hash`` and ``open``: False where the actor sees number, day and hash alone.

    A filter finds open entries only: that there are others would be an answer too. So sign-ins are left out for those
    alone who may open everything.
    """
    may_open = _open_to(actor)
    if not rules.reads_values(actor):
        filters = replace(filters, sign_ins=True)
    statement = list_entries(filters).add_columns(AuditSeal.leaf_hash, may_open.label("open"))
    return statement if replace(filters, sign_ins=True) == Filters() else statement.where(may_open)


def is_open(actor: Actor, entry: Row[AuditEntry, int | None, bytes | None]) -> bool:
    return bool(db.session.scalar(select(_open_to(actor)).where(AuditEntry.id == entry[0].id)))


def _open_to(actor: Actor) -> ColumnElement[bool]:
    if rules.reads_values(actor):
        return true()
    kinds = [
        and_(AuditEntry.object_kind == kind, AuditEntry.object_id.in_(_as_text(keys)))
        for kind, keys in signals.readable_objects.get()(actor).items()
    ]
    return or_(false(), *kinds)


def _as_text(keys: Select[int]) -> Select[str]:
    found = keys.subquery()
    return select(cast(found.c[0], String))
