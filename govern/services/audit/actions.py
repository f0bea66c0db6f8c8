"""Append to the log, and seal what was appended. Nothing else in Govern writes it, and the database refuses changes."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from itertools import islice
from secrets import token_hex
from typing import Any

import structlog
from sqlalchemy import delete, insert, text

from govern import database
from govern.database.compiled import Compiled, Work
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.keys import AUDIT, SIGNING, VARIABLES, key_digest, mac_key, signing_key
from govern.services.audit.models import AuditEntry, AuditHead, AuditKey, AuditSeal
from govern.services.audit.queries.chunks import in_chunks
from govern.services.audit.queries.heads import find_latest_head_row
from govern.services.audit.queries.key_check import check_keys, find_wrong_keys
from govern.services.audit.queries.unsealed import list_unsealed, sealed_among, settled_entry_id
from govern.services.audit.rules.entries import code_of, payload_of
from govern.services.audit.rules.heads import fingerprint, public_bytes, sign_head
from govern.services.audit.rules.merkle import HASH_BYTES, Frontier, leaf_hash

SALT_BYTES = 16
SEALED_AT_ONCE = 500
"""Entries sealed in one transaction: a few milliseconds of the write lock, so that no ballot waits for the sealer."""

# Any number will do; it only has to be the same in every worker.
_SEALER_LOCK = 622_006_962

_ENTRY = [column.name for column in AuditEntry.__table__.c if column.name != "id"]
# Every action pays for its entry. Inline: nobody reads the new key.
_APPEND = Compiled(insert(AuditEntry.__table__).inline(), _ENTRY)  # type: ignore[arg-type]  # a Table, called FromClause

log = structlog.get_logger()


def record(  # noqa: PLR0913 - the fields of an entry
    actor: Actor,
    action: str,
    object_kind: str,
    object_id: int | str,
    *,
    before: Mapping[str, Any] | None = None,
    after: Mapping[str, Any] | None = None,
    work: Work | None = None,
) -> None:
    """Append what ``actor`` did to an object, in the caller's transaction (``work``, or else the session's).

    ``action`` is ``noun.past_verb``; ``before`` and ``after`` hold the values that changed (never a ballot's content).
    """
    at = clock.now()
    payload = payload_of(
        at, actor, action, object_kind, object_id, before=before, after=after, salt=token_hex(SALT_BYTES)
    )
    values = {
        "at": at,
        "user_id": actor.user_id,
        "hat": actor.capacity_key,
        "actor_name": actor.name,
        "action": action,
        "object_kind": object_kind,
        "object_id": str(object_id),
        "payload": payload,
        "mac": code_of(mac_key(), payload),
    }
    _APPEND.run(values, work)


def seal(limit: int = SEALED_AT_ONCE) -> int:
    """Put up to ``limit`` entries into the tree, sign the new head, and return how many there were.

    Whoever gets ``limit`` back calls again. An entry whose code does not fit, or that repeats another one, is left out
    and reported by the verification. RuleBrokenError when the last head itself does not hold: nothing is built on it.
    """
    _be_the_only_sealer()
    last = find_latest_head_row()
    if last is not None and last.key_id != fingerprint(public_bytes(signing_key())):
        raise RuleBrokenError("The newest head was signed with another key; nothing is sealed. Run govern check.")
    return _seal(last, limit)


def note_keys() -> None:
    """Let the database remember the digests of its keys, creating those of a new one; WrongKeyError if any is wrong."""
    check_keys()
    rows = [{"name": name, "digest": key_digest(name)} for name in VARIABLES]
    db.session.execute(database.upsert_into(AuditKey).values(rows).on_conflict_do_nothing(index_elements=["name"]))
    check_keys()  # another server may have noted its own meanwhile


def replace_keys(actor: Actor, lost: Collection[str]) -> None:
    """Go on with other keys in place of the ``lost`` ones; InputError unless exactly those are wrong.

    Heads and certificates carry the key that signed them, so they stay valid. Entries that wait for their seal cannot
    be proved without the lost audit key: they are sealed as they are found, and the log says which they were.
    """
    _be_the_only_sealer()
    wrong = find_wrong_keys()
    faults = [advice for name, advice in wrong.items() if name not in lost]
    faults += [f"The {name} key is the right one, so nothing was replaced." for name in lost if name not in wrong]
    if faults:
        raise InputError(faults)

    unproven_ids = []
    if AUDIT in lost:
        unproven_ids = [entry.id for entry in list_unsealed(settled_entry_id())]
        record(actor, "audit_key.replaced", "audit_key", key_digest(AUDIT), after={"entries": unproven_ids})
    if SIGNING in lost:
        last_head = find_latest_head_row()
        key_id = fingerprint(public_bytes(signing_key()))
        before = {"key": last_head.key_id} if last_head else None
        record(actor, "audit_key.changed", "audit_key", key_id, before=before, after={"key": key_id})
    # All is sealed here and now: the worker would refuse the unproven entries, and a head of the old key.
    while _seal(find_latest_head_row(), SEALED_AT_ONCE, frozenset(unproven_ids)) == SEALED_AT_ONCE:
        pass
    db.session.execute(delete(AuditKey))
    db.session.add_all(AuditKey(name=name, digest=key_digest(name)) for name in VARIABLES)


def _seal(last_head: AuditHead | None, limit: int, unproven_ids: Collection[int] = ()) -> int:
    """Append up to ``limit`` waiting entries to the tree of ``last_head``, sign a new head, and return how many."""
    waiting = list_unsealed(settled_entry_id())
    batch = list(islice(_sealable(waiting, unproven_ids), limit))
    if not batch:
        return 0
    frontier = _frontier_of(last_head)
    seals = [
        {"position": position, "entry_id": entry_id, "leaf_hash": leaf}
        for position, (entry_id, leaf) in enumerate(batch, frontier.size)
    ]
    frontier.extend([leaf for _entry_id, leaf in batch])
    db.session.execute(insert(AuditSeal), seals)
    head = sign_head(signing_key(), frontier.size, frontier.root(), clock.now())
    db.session.execute(insert(AuditHead).values(**asdict(head), peaks=b"".join(frontier.peaks)))
    return len(batch)


def _be_the_only_sealer() -> None:
    """Wait for other sealers, who would give out the same positions. On SQLite the write lock does that."""
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _SEALER_LOCK})


def _sealable(entries: Iterable[Sequence[Any]], unproven_ids: Collection[int]) -> Iterator[tuple[int, bytes]]:
    """Yield (id, leaf hash) of those entries that Govern itself wrote. The unproven ones need no valid code."""
    secret = mac_key()
    for chunk in in_chunks(entries):
        leaves = [leaf_hash(payload) for _entry_id, payload, _code in chunk]
        sealed_leaves = sealed_among(leaves)
        for (entry_id, payload, code), leaf in zip(chunk, leaves, strict=True):
            is_forged = code != code_of(secret, payload) and entry_id not in unproven_ids
            # A copy of a real entry has a valid code. But every payload is salted, so only a copy repeats a leaf.
            is_copy = leaf in sealed_leaves
            if is_forged or is_copy:
                log.error("an audit entry is not sealed: Govern did not write it", entry=entry_id)
                continue
            sealed_leaves.add(leaf)
            yield entry_id, leaf


def _frontier_of(head: AuditHead | None) -> Frontier:
    """Return the tree as the newest head left it; RuleBrokenError if its stored peaks do not give its root."""
    if head is None:
        return Frontier()
    peaks = [head.peaks[start : start + HASH_BYTES] for start in range(0, len(head.peaks), HASH_BYTES)]
    # The signature covers the root and not the peaks. Building on altered peaks would sign a forged past.
    if len(peaks) == head.size.bit_count():
        frontier = Frontier(head.size, peaks)
        if frontier.root() == head.root:
            return frontier
    raise RuleBrokenError(f"The signed head of {head.size} entries was altered; nothing is sealed. Run govern check.")
