"""Append to the log, and seal what was appended. Nothing else in Govern writes it, and the database refuses changes."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from itertools import islice
from secrets import token_hex
from typing import Any

import structlog
from sqlalchemy import delete, insert, text

from govern import database
from govern.compiled import Compiled, Work
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit import queries
from govern.services.audit.keys import AUDIT, SIGNING, VARIABLES, key_digest, mac_key, signing_key
from govern.services.audit.models import AuditEntry, AuditHead, AuditKey, AuditSeal
from govern.services.audit.queries.verification import check_keys, find_wrong_keys
from govern.services.audit.rules import code_of, payload_of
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
    last = queries.find_latest_head_row()
    if last is not None and last.key_id != fingerprint(public_bytes(signing_key())):
        raise RuleBrokenError("The newest head was signed with another key; nothing is sealed. Run govern check.")
    return _seal(last, limit)


def note_keys() -> None:
    """Have the database know its keys, and make them for a new one; WrongKeyError unless they fit its log."""
    check_keys()
    rows = [{"name": name, "digest": key_digest(name)} for name in VARIABLES]
    db.session.execute(database.upsert_into(AuditKey).values(rows).on_conflict_do_nothing(index_elements=["name"]))
    check_keys()  # another server may have noted its own meanwhile


def replace_keys(actor: Actor, lost: Collection[str]) -> None:
    """Go on with other keys: those that are there now, or new ones. InputError while a further key is wrong.

    Heads and certificates carry the key that signed them, so they stay valid. Entries that wait for their seal cannot
    be proved without the lost audit key: they are sealed as they are found, and the log says which they were.
    """
    _be_the_only_sealer()
    wrong = find_wrong_keys()
    faults = [told for name, told in wrong.items() if name not in lost]
    faults += [f"The {name} key is the right one, so nothing was replaced." for name in lost if name not in wrong]
    if faults:
        raise InputError(faults)
    unproven = [entry.id for entry in queries.list_unsealed(queries.settled_entry_id())] if AUDIT in lost else []
    if AUDIT in lost:
        record(actor, "audit_key.replaced", "audit_key", key_digest(AUDIT), after={"entries": unproven})
    if SIGNING in lost:
        last, key_id = queries.find_latest_head_row(), fingerprint(public_bytes(signing_key()))
        before = {"key": last.key_id} if last else None
        record(actor, "audit_key.changed", "audit_key", key_id, before=before, after={"key": key_id})
    while _seal(queries.find_latest_head_row(), SEALED_AT_ONCE, frozenset(unproven)) == SEALED_AT_ONCE:
        pass
    db.session.execute(delete(AuditKey))
    db.session.add_all(AuditKey(name=name, digest=key_digest(name)) for name in VARIABLES)


def _seal(last: AuditHead | None, limit: int, unproven: Collection[int] = ()) -> int:
    found = list(islice(_sealable(queries.list_unsealed(queries.settled_entry_id()), unproven), limit))
    if not found:
        return 0
    frontier = _frontier_of(last)
    start = frontier.size
    frontier.extend([leaf for _, leaf in found])
    db.session.execute(
        insert(AuditSeal),
        [{"position": start + n, "entry_id": entry, "leaf_hash": leaf} for n, (entry, leaf) in enumerate(found)],
    )
    head = sign_head(signing_key(), frontier.size, frontier.root(), clock.now())
    db.session.execute(insert(AuditHead).values(**asdict(head), peaks=b"".join(frontier.peaks)))
    return len(found)


def _be_the_only_sealer() -> None:
    """On PostgreSQL two workers would give out the same positions; on SQLite the write lock is enough."""
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _SEALER_LOCK})


def _sealable(entries: Iterable[Sequence[Any]], unproven: Collection[int]) -> Iterator[tuple[int, bytes]]:
    """(id, leaf hash) of those entries that Govern itself wrote, each once; ``unproven`` ones need no code."""
    secret = mac_key()
    for chunk in queries.in_chunks(entries):
        leaves = [leaf_hash(payload) for _, payload, _ in chunk]
        taken = queries.sealed_among(leaves)
        for (entry_id, payload, code), leaf in zip(chunk, leaves, strict=True):
            if (code != code_of(secret, payload) and entry_id not in unproven) or leaf in taken:
                log.error("an audit entry is not sealed: Govern did not write it", entry=entry_id)
                continue
            taken.add(leaf)
            yield entry_id, leaf


def _frontier_of(last: AuditHead | None) -> Frontier:
    if last is None:
        return Frontier()
    peaks = [last.peaks[at : at + HASH_BYTES] for at in range(0, len(last.peaks), HASH_BYTES)]
    frontier = Frontier(last.size, peaks) if len(peaks) == last.size.bit_count() else None
    if frontier is None or frontier.root() != last.root:
        raise RuleBrokenError(
            f"The signed head of {last.size} entries was altered; nothing is sealed. Run govern check."
        )
    return frontier
