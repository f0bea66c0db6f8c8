"""Recompute the whole log: every entry, its seal, every signed head, and a witness where somebody brings one.

What is found, and how the row is named:

- an entry's payload does not give the leaf hash of its seal: its code (HMAC) says which of the two changed;
- a repeated column does not say what the payload says;
- a seal without its entry names the entry that is gone, a gap in the positions the seal that is gone;
- an entry with a wrong code, a copy of another entry, or one without a seal before sealed ones was slipped in;
- a head that does not fit the tree tells where to look: the codes of all entries since the last head that fits;
- a witness larger than the log shows that the end was cut off, one that does not fit that history was rewritten.
"""

import json
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from contextvars import copy_context
from dataclasses import dataclass, field
from functools import partial
from hashlib import sha256
from subprocess import DEVNULL, PIPE, Popen
from typing import Any

from sqlalchemy import URL, Connection, func, select

from govern import database
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.services.audit.keys import mac_key, signing_key
from govern.services.audit.models import AuditEntry, AuditHead, AuditSeal
from govern.services.audit.queries import leaves
from govern.services.audit.queries.columns import list_altered, list_unclear
from govern.services.audit.queries.heads import head_of
from govern.services.audit.queries.unsealed import settled_statement
from govern.services.audit.rules.entries import Fault, code_of
from govern.services.audit.rules.heads import Head, fingerprint, is_signed, public_bytes
from govern.services.audit.rules.merkle import HASH_BYTES, Frontier, leaf_hash

MOST_FAULTS = 100
ROWS_AT_ONCE = 5_000

# Below, starting another process takes longer than it saves.
WORTH_A_HELPER = 50_000

_LEAVES = "SELECT leaf_hash FROM audit_seal WHERE position >= {start:d} AND position < {end:d} ORDER BY position"
_CLOSER = (
    "SELECT s.position, s.entry_id, s.leaf_hash, e.payload, e.mac FROM audit_seal s "
    "LEFT JOIN audit_entry e ON e.id = s.entry_id "
    "WHERE s.position >= {start:d} AND s.position < {end:d} ORDER BY s.position"
)
_WAITING = (
    "SELECT e.id, e.payload, e.mac FROM audit_entry e WHERE e.id {side} {settled:d} "
    "AND NOT EXISTS (SELECT 1 FROM audit_seal s WHERE s.entry_id = e.id) ORDER BY e.id"
)
_CODES = (
    "SELECT e.id, e.payload, e.mac FROM audit_seal s JOIN audit_entry e ON e.id = s.entry_id "
    "WHERE s.position >= {start:d} ORDER BY s.position"
)


@dataclass(slots=True)
class LogReport:
    """The result of a verification. ``waiting`` entries have no seal yet; ``hidden`` counts faults beyond the list."""

    sealed: int = 0
    waiting: int = 0
    heads: int = 0
    head: Head | None = None
    witness: Head | None = None
    faults: list[Fault] = field(default_factory=list)
    hidden: int = 0

    @property
    def entries(self) -> int:
        return self.sealed + self.waiting

    @property
    def holds(self) -> bool:
        return not self.faults


def verify_log(witness: Head | None = None) -> LogReport:
    """Verify everything in a reading transaction of its own; ``witness`` is a head kept elsewhere.

    At most ``MOST_FAULTS`` are listed. One pass over the rows, a few thousand in memory at a time.
    """
    with ThreadPoolExecutor(1) as beside, database.short_read() as connection:
        # The database compares columns while this thread hashes.
        unclear = beside.submit(copy_context().run, list_unclear)
        if connection.dialect.name == "postgresql":  # all statements below must see the same rows
            connection.exec_driver_sql("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
        verifier = _Verifier(connection, witness)
        verifier.run()
        verifier.add(list_altered(connection, unclear.result()))
        return verifier.report


@dataclass(slots=True)
class _KnownRoot:
    """The root that the tree must have at ``size`` leaves, and what to report if it has another one."""

    size: int
    root: bytes
    report_mismatch: Callable[[], None]


class _Verifier:
    """One verification: walks the seals in order and grows the tree as it goes."""

    def __init__(self, connection: Connection, witness: Head | None) -> None:
        self.connection = connection
        self.driver = connection.connection.cursor()  # plain tuples: a million of them
        self.key = mac_key()
        self.report = LogReport(witness=witness)
        self.frontier = Frontier()
        self.known_roots: list[_KnownRoot] = []
        """Those that the tree has not reached yet, the smallest first."""
        self.reported_ids: set[int] = set()
        self.next_position = 0
        self.has_gap = False
        """A seal is missing or out of place, so no root can be computed any more."""
        self.has_misfit = False
        """Some signed head does not fit the entries."""
        self.good_size = 0
        """The size of the last head that fitted."""
        self.entries_with_seal = 0

    def run(self) -> None:
        """Check everything, in an order that lets later steps rely on earlier ones."""
        self._read_heads()
        places, entry_count, settled_id = self.connection.execute(
            select(
                select(func.coalesce(func.max(AuditSeal.position) + 1, 0)).scalar_subquery(),
                select(func.count()).select_from(AuditEntry).scalar_subquery(),
                func.coalesce(settled_statement().scalar_subquery(), 0),
            )
        ).one()
        with _helper_answers(places) as next_answer:
            for start in range(0, places, ROWS_AT_ONCE):
                end = min(start + ROWS_AT_ONCE, places)
                leaf_hashes = self._leaves_checked_by_helper(start, end, next_answer())
                if not leaf_hashes:
                    leaf_hashes = self._leaves_checked_here(start, end)
                self._grow(leaf_hashes)
        self.report.sealed = self.frontier.size
        self._check_ends()
        # A head says only that something before it is wrong. The codes of the entries say which.
        if self.has_misfit or self.has_gap:
            self._check_codes_since(self.good_size)
        self._check_waiting(settled_id, entry_count)

    def add(self, faults: Iterable[Fault]) -> None:
        """Note each fault, unless its entry is named already."""
        for fault in faults:
            self._fault(fault.text, fault.entry_id)

    def _read_heads(self) -> None:
        """Check the signature of every head and the key of the newest, and note the roots that the tree must reach."""
        rows = self.connection.execute(select(AuditHead.__table__).order_by(AuditHead.size)).all()
        heads = [head_of(row) for row in rows]  # type: ignore[arg-type]  # a Core row has the model's attributes
        self.report.heads = len(heads)
        for head in heads:
            if not is_signed(head):
                self._fault(
                    ngettext(
                        "The audit log checkpoint covering %(num)s entry has been altered: its signature is invalid.",
                        "The audit log checkpoint covering %(num)s entries has been altered: its signature is invalid.",
                        head.size,
                    )
                )
            self.known_roots.append(_KnownRoot(head.size, head.root, partial(self._report_head_mismatch, head)))
        if heads:
            newest = heads[-1]
            self.report.head = newest
            # A head carries its own public key, so a forger could sign a rewritten log with any key.
            own_key_id = fingerprint(public_bytes(signing_key()))
            if newest.key_id != own_key_id:
                self._fault(
                    _(
                        "The latest checkpoint was signed with key %(key)s, but this installation uses key %(own)s. "
                        "Copy the file signing.key from the original server or from a backup.",
                        key=newest.key_id[:16],
                        own=own_key_id[:16],
                    )
                )
        witness = self.report.witness
        if witness is not None:
            self.known_roots.append(
                _KnownRoot(witness.size, witness.root, partial(self._report_witness_mismatch, witness))
            )
            self.known_roots.sort(key=lambda known: known.size)

    def _report_head_mismatch(self, head: Head) -> None:
        # After the first head that does not fit, no later one can. Only the first says where to look.
        if not self.has_misfit:
            self._fault(
                ngettext(
                    "The checkpoint covering %(num)s entry does not match that entry. Number of intact entries at "
                    "the start of the log: %(good)s.",
                    "The checkpoint covering %(num)s entries does not match those entries. Number of intact entries "
                    "at the start of the log: %(good)s.",
                    head.size,
                    good=self.good_size,
                )
            )
        self.has_misfit = True

    def _report_witness_mismatch(self, witness: Head) -> None:
        self._fault(
            ngettext(
                "The saved checkpoint from %(moment)s does not match the log: %(num)s entry (the first) has been "
                "changed since the checkpoint was signed.",
                "The saved checkpoint from %(moment)s does not match the log: at least one of the first %(num)s "
                "entries has been changed since the checkpoint was signed.",
                witness.size,
                moment=witness.signed_at,
            )
        )

    def _grow(self, leaf_hashes: Sequence[bytes]) -> None:
        """Append leaves to the tree, stopping at the size of each known root to compare it."""
        while self.known_roots and self.known_roots[0].size <= self.frontier.size + len(leaf_hashes):
            known = self.known_roots.pop(0)
            count = known.size - self.frontier.size
            self.frontier.extend(leaf_hashes[:count])
            leaf_hashes = leaf_hashes[count:]
            if self.frontier.root() == known.root:
                self.good_size = known.size
            elif not self.has_gap:  # the gap is reported, and without all leaves no root can fit
                known.report_mismatch()
        self.frontier.extend(leaf_hashes)

    def _check_ends(self) -> None:
        """Check that the tree ends where the newest head does, and not before the witness's head."""
        size = self.frontier.size
        signed_size = self.report.head.size if self.report.head else 0
        if size > signed_size:
            uncovered = select(AuditSeal.entry_id).where(AuditSeal.position >= signed_size).order_by(AuditSeal.position)
            for entry_id in self.connection.scalars(uncovered):
                self._fault(
                    _("Entry %(number)s is sealed, but no checkpoint covers it.", number=str(entry_id)), entry_id
                )
        if size < signed_size and not self.has_gap:
            self._fault(
                ngettext(
                    "The latest checkpoint covers %(num)s entry, but the number sealed is only %(size)s.",
                    "The latest checkpoint covers %(num)s entries, but the number sealed is only %(size)s.",
                    signed_size,
                    size=size,
                )
            )
        # A log that was cut off together with its last heads is whole in itself. Only a head kept elsewhere shows it.
        witness = self.report.witness
        if witness and witness.size > size:
            self._fault(
                _(
                    "The saved checkpoint from %(moment)s covers %(size)s entries, but the log has only %(here)s. "
                    "The latest entries have been removed.",
                    moment=witness.signed_at,
                    size=witness.size,
                    here=size,
                )
            )

    def _leaves_checked_by_helper(self, start: int, end: int, answer: bytes) -> list[bytes] | None:
        """Return the stored leaf hashes of a range if the helper found that the payloads give exactly these."""
        if answer == leaves.UNCLEAR:
            return None
        self.driver.execute(_LEAVES.format(start=start, end=end))
        leaf_hashes = [leaf for (leaf,) in self.driver.fetchall()]
        # The helper reads in a transaction of its own. Its answer, a hash, proves that it saw the same leaves.
        if sha256(b"".join(leaf_hashes)).digest() != answer:
            return None
        self.entries_with_seal += len(leaf_hashes)
        self.next_position = end
        return leaf_hashes

    def _leaves_checked_here(self, start: int, end: int) -> list[bytes]:
        """Check a range of seals and return its leaf hashes. One that is not plainly right is read again row by row."""
        self.driver.execute(leaves.ROWS.format(start=start, end=end))
        rows = self.driver.fetchall()
        if leaves.checked(rows, end - start) != leaves.UNCLEAR:
            self.entries_with_seal += len(rows)
            self.next_position = end
            return [leaf for leaf, _payload in rows]
        leaf_hashes = []
        for position, entry_id, leaf, payload, code in self._read(_CLOSER.format(start=start, end=end)):
            self._check_position(position, entry_id)
            leaf_hashes.append(self._check_entry(entry_id, leaf, payload, code))
            self.next_position = position + 1
        return leaf_hashes

    def _check_position(self, position: int, entry_id: int) -> None:
        """Report the seals that are missing before this one, or that its position is taken already."""
        if position == self.next_position:
            return
        self.has_gap = True
        for missing in range(self.next_position, min(position, self.next_position + MOST_FAULTS)):
            self._fault(_("The seal at position %(place)s is missing.", place=str(missing)))
        if position < self.next_position:
            self._fault(
                _(
                    "Entry %(number)s was inserted later: another entry already has the same position in the log.",
                    number=str(entry_id),
                ),
                entry_id,
            )

    def _check_entry(self, entry_id: int, leaf: bytes, payload: bytes | None, code: bytes) -> bytes:
        """Report an entry that does not fit its seal, and return the leaf hash that was most likely signed."""
        if payload is None:
            self._fault(_("Entry %(number)s is missing, but its seal still exists.", number=str(entry_id)), entry_id)
            return leaf
        self.entries_with_seal += 1
        computed = leaf_hash(payload)
        if computed == leaf:
            return leaf
        # Nobody can make a valid code without the key, so the code tells which of the two was altered.
        if code == code_of(self.key, payload):
            self._fault(
                _("The seal on entry %(number)s was altered, or the entry was replaced.", number=str(entry_id)),
                entry_id,
            )
            return computed
        self._fault(_("Entry %(number)s was altered after it was sealed.", number=str(entry_id)), entry_id)
        return leaf

    def _check_codes_since(self, start: int) -> None:
        """Name the entries whose code does not fit, and the numbers that are missing, from position ``start`` on."""
        previous_id = 0 if start == 0 else None  # ids count from 1
        replaced = select(func.max(AuditEntry.id)).where(AuditEntry.action == "audit_key.replaced")
        first_coded_id = self.connection.scalar(replaced) or 0  # earlier codes were made with a key that is lost
        # One row more than suspected, to see what is missing right behind it.
        for entry_id, payload, code in self._read(_CODES.format(start=max(start - 1, 0))):
            if entry_id >= first_coded_id and code != code_of(self.key, payload):
                self._fault(
                    _("Entry %(number)s has been altered, or was inserted later.", number=str(entry_id)), entry_id
                )
            # A rollback can leave a gap in the ids too, so gaps are named only where a head does not fit.
            if previous_id is not None and entry_id > previous_id + 1 and self.has_misfit:
                self._report_missing(previous_id + 1, entry_id - 1)
            previous_id = entry_id

    def _report_missing(self, first_id: int, last_id: int) -> None:
        if first_id == last_id:
            text = _("Entry %(number)s is missing.", number=str(first_id))
        else:
            text = _("Entries %(first)s to %(last)s are missing.", first=str(first_id), last=str(last_id))
        self._fault(text, first_id)

    def _check_waiting(self, settled_id: int, entry_count: int) -> None:
        """Check the entries without a seal. Above ``settled_id`` they may be waiting; up to it they were slipped in."""
        first_with_leaf: dict[bytes, int] = {}
        for rows in self._parts(_WAITING.format(side=">", settled=settled_id)):
            self._check_waiting_rows(rows, first_with_leaf)
        # The search through the whole log is made only if the counts show that there is something to find.
        if entry_count > self.entries_with_seal + self.report.waiting:
            for entry_id, *_rest in self._read(_WAITING.format(side="<=", settled=settled_id)):
                self._fault(
                    _("Entry %(number)s has no seal, which means it was inserted later.", number=str(entry_id)),
                    entry_id,
                )

    def _check_waiting_rows(self, rows: Sequence[Any], first_with_leaf: dict[bytes, int]) -> None:
        """Report waiting entries with a wrong code, and copies. ``first_with_leaf``: the waiting ones met so far."""
        leaf_hashes = [leaf_hash(payload) for _entry_id, payload, _code in rows]
        sealed = self._sealed_entries_with(leaf_hashes)
        for (entry_id, payload, code), leaf in zip(rows, leaf_hashes, strict=True):
            original_id = sealed.get(leaf) or first_with_leaf.setdefault(leaf, entry_id)
            if code != code_of(self.key, payload):
                self._fault(
                    _("Entry %(number)s has been altered, or was inserted later.", number=str(entry_id)), entry_id
                )
            elif original_id != entry_id:
                self._fault(
                    _("Entry %(number)s was inserted later: it is a copy of another entry.", number=str(entry_id)),
                    entry_id,
                )
            self.report.waiting += 1

    def _sealed_entries_with(self, leaf_hashes: Sequence[bytes]) -> dict[bytes, int]:
        if not leaf_hashes:
            return {}
        statement = select(AuditSeal.leaf_hash, AuditSeal.entry_id).where(AuditSeal.leaf_hash.in_(leaf_hashes))
        return {row.leaf_hash: row.entry_id for row in self.connection.execute(statement)}

    def _parts(self, statement: str) -> Iterator[Sequence[Any]]:
        options = {"stream_results": True, "max_row_buffer": ROWS_AT_ONCE}
        with self.connection.execution_options(**options).exec_driver_sql(statement) as result:
            yield from result.partitions(ROWS_AT_ONCE)

    def _read(self, statement: str) -> Iterator[Any]:
        for rows in self._parts(statement):
            yield from rows

    def _fault(self, text: str, entry_id: int | None = None) -> None:
        """Note a fault. An entry is named only once, and beyond ``MOST_FAULTS`` faults are only counted."""
        if entry_id is not None:
            if entry_id in self.reported_ids:
                return
            self.reported_ids.add(entry_id)
        if len(self.report.faults) < MOST_FAULTS:
            self.report.faults.append(Fault(text, entry_id))
        else:
            self.report.hidden += 1


def _address(url: URL) -> str:
    return url.set(drivername="postgresql").render_as_string(hide_password=False)


def fault_texts(report: LogReport) -> Iterable[str]:
    yield from (fault.text for fault in report.faults)
    if report.hidden:
        yield ngettext("And %(num)s more error.", "And %(num)s more errors.", report.hidden)


@contextmanager
def _helper_answers(places: int) -> Iterator[Callable[[], bytes]]:
    """Start ``leaves`` as a second process, and yield a function that reads its answer for the next range of seals.

    The helper only ever saves work: a range that it does not call plainly right, or does not answer, is checked here.
    """
    if places < WORTH_A_HELPER:
        yield lambda: leaves.UNCLEAR
        return
    url = db.engine.url
    request: dict[str, object]
    if url.get_backend_name() == "sqlite":
        request = {"sqlite": str(url.database)}
    else:
        request = {"postgresql": _address(url)}
    request |= {"places": places, "step": ROWS_AT_ONCE}
    command = [sys.executable, "-I", leaves.__file__]
    with Popen(command, stdin=PIPE, stdout=PIPE, stderr=DEVNULL) as helper:  # noqa: S603 - our own file, no arguments
        if helper.stdin is None or helper.stdout is None:
            raise RuntimeError("a process without pipes")
        answers = helper.stdout
        try:
            # Not as an argument, where other users of the machine could read the database's password.
            helper.stdin.write(json.dumps(request).encode() + b"\n")
            helper.stdin.close()
        except BrokenPipeError:  # it did not start, so every range stays unclear
            pass
        try:
            yield lambda: answers.read(HASH_BYTES) or leaves.UNCLEAR
        finally:
            helper.kill()
