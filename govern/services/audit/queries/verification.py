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
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from contextvars import copy_context
from dataclasses import dataclass, field
from hashlib import sha256
from subprocess import DEVNULL, PIPE, Popen
from typing import Any

from sqlalchemy import URL, Connection, and_, column, exists, func, inspect, select, table, text
from sqlalchemy.engine.interfaces import ReflectedForeignKeyConstraint

from govern import database
from govern.config import SettingsError
from govern.extensions import db
from govern.kernel.errors import WrongKeyError
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.services.audit import keys
from govern.services.audit.keys import mac_key, signing_key
from govern.services.audit.models import AuditEntry, AuditHead, AuditKey, AuditSeal
from govern.services.audit.queries import find_latest_head_row, head_of, leaves, settled_statement
from govern.services.audit.rules import COLUMNS, Fault, code_of, differing_columns
from govern.services.audit.rules.heads import Head, fingerprint, is_signed, public_bytes
from govern.services.audit.rules.merkle import HASH_BYTES, Frontier, leaf_hash

# --- Do the columns of the log still say what its payloads say?
#
# The database itself compares all rows at once, which takes a million of them in about a second; whatever it cannot
# call plainly right (a name with a quotation mark, say) is compared value by value afterwards.

# ruff: noqa: S608 - the only things put into these statements are constants and whole numbers


KEYS_AT_ONCE = 5_000

_AT = {
    "sqlite": "substr(e.at, 1, 10) || 'T' || substr(e.at, 12) || 'Z'",
    "postgresql": """to_char(e.at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')""",
}
# The beginning of the payload, put together from the columns as if nothing in them needed escaping. A backslash in a
# column could make an altered name look like an escaped one: it is turned into what no payload contains.
_UNLIKE = {
    "sqlite": """
        SELECT e.id FROM audit_entry e WHERE instr(e.payload, CAST(replace(printf(
            '{"action":"%s","at":"%.10sT%sZ","hat":"%s","name":"%s","object":["%s","%s"],"user":%d,"with":',
            e.action, e.at, substr(e.at, 12), e.hat, e.actor_name, e.object_kind, e.object_id, e.user_id
        ), '\\', char(1)) AS BLOB)) <> 1 ORDER BY e.id
    """,
    "postgresql": f"""
        SELECT e.id FROM audit_entry e WHERE position(convert_to(replace(
            '{{"action":"' || e.action || '","at":"' || {_AT["postgresql"]} || '","hat":"' || e.hat
            || '","name":"' || e.actor_name || '","object":["' || e.object_kind || '","' || e.object_id
            || '"],"user":' || e.user_id || ',"with":', '\\', chr(1)), 'UTF8') IN e.payload) <> 1 ORDER BY e.id
    """,
}
_VALUES = (
    "SELECT e.id, e.payload, e.action, {at}, e.hat, e.actor_name, e.object_kind, e.object_id, e.user_id "
    "FROM audit_entry e WHERE e.id IN ({ids}) ORDER BY e.id"
)


def list_unclear() -> list[int]:
    """Ids of the entries whose columns are not plainly those of the payload; in a reading transaction of its own."""
    with database.short_read() as connection:
        return list(connection.exec_driver_sql(_UNLIKE[connection.dialect.name]).scalars())


def list_altered(connection: Connection, entry_ids: Sequence[int]) -> Iterator[Fault]:
    """A fault for each of these entries that has a column which does not say what the payload says."""
    at = _AT[connection.dialect.name]
    for start in range(0, len(entry_ids), KEYS_AT_ONCE):
        ids = ",".join(str(int(entry_id)) for entry_id in entry_ids[start : start + KEYS_AT_ONCE])
        for entry_id, payload, *values in connection.exec_driver_sql(_VALUES.format(at=at, ids=ids)):
            wrong = differing_columns(payload, dict(zip(COLUMNS, values, strict=True)))
            if wrong:
                said = _(
                    "Entry %(number)s was altered: not as recorded: %(fields)s.",
                    number=str(entry_id),
                    fields=", ".join(wrong),
                )
                yield Fault(said, entry_id)


# --- Recompute the whole log: every entry, its seal, every signed head, and a witness where somebody brings one.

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
    """What a verification saw. ``waiting`` entries have a code and no seal yet; ``hidden`` faults are not listed."""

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
class _Checkpoint:
    """A size at which the tree must have a known root."""

    size: int
    root: bytes
    missed: Callable[[], None]


class _Verifier:
    """One verification: walks the seals in order and grows the tree as it goes."""

    def __init__(self, connection: Connection, witness: Head | None) -> None:
        self.connection = connection
        self.driver = connection.connection.cursor()  # plain tuples: a million of them
        self.key = mac_key()
        self.report = LogReport(witness=witness)
        self.frontier = Frontier()
        self.named: set[int] = set()
        self.position = 0
        self.gap = False
        self.good_size = 0
        self.misfit = False
        self.matched = 0
        self.checkpoints: list[_Checkpoint] = []

    def run(self) -> None:
        """Look at everything, in the order that lets later parts lean on earlier ones."""
        self._read_heads()
        places, entries, settled = self.connection.execute(
            select(
                select(func.coalesce(func.max(AuditSeal.position) + 1, 0)).scalar_subquery(),
                select(func.count()).select_from(AuditEntry).scalar_subquery(),
                func.coalesce(settled_statement().scalar_subquery(), 0),
            )
        ).one()
        with _beside(places) as tell:
            for start in range(0, places, ROWS_AT_ONCE):
                end = min(start + ROWS_AT_ONCE, places)
                self._grow(self._signed_leaves(start, end, tell()) or self._leaves_of(start, end))
        self.report.sealed = self.frontier.size
        self._check_ends()
        if self.misfit or self.gap:
            self._check_codes_since(self.good_size)
        self._check_waiting(settled, entries)

    def add(self, faults: Iterable[Fault]) -> None:
        """Note each fault, unless its entry is named already."""
        for fault in faults:
            self._fault(fault.text, fault.entry_id)

    # -- heads

    def _read_heads(self) -> None:
        rows = self.connection.execute(select(AuditHead.__table__).order_by(AuditHead.size)).all()
        heads = [head_of(row) for row in rows]  # type: ignore[arg-type]  # a Core row has the model's attributes
        self.report.heads = len(heads)
        for head in heads:
            if not is_signed(head):
                self._fault(
                    _("The signed head of %(size)s entries was altered: its signature is not valid.", size=head.size)
                )
            self.checkpoints.append(_Checkpoint(head.size, head.root, self._head_misses(head)))
        if heads:
            self.report.head = heads[-1]
            own = fingerprint(public_bytes(signing_key()))
            if heads[-1].key_id != own:
                self._fault(
                    _(
                        "The newest head was signed with the key %(key)s, but this installation has the key %(own)s. "
                        "Copy signing.key from the first server or from a backup.",
                        key=heads[-1].key_id[:16],
                        own=own[:16],
                    )
                )
        if witness := self.report.witness:
            self.checkpoints.append(_Checkpoint(witness.size, witness.root, self._witness_misses(witness)))
            self.checkpoints.sort(key=lambda checkpoint: checkpoint.size)

    def _head_misses(self, head: Head) -> Callable[[], None]:
        def tell() -> None:
            if not self.misfit:
                self._fault(
                    _(
                        "The signed head of %(size)s entries does not fit them. The first %(good)s are as signed.",
                        size=head.size,
                        good=self.good_size,
                    )
                )
            self.misfit = True

        return tell

    def _witness_misses(self, witness: Head) -> Callable[[], None]:
        def tell() -> None:
            self._fault(
                _(
                    "The saved head of %(moment)s does not fit: the first %(size)s entries were changed after it was "
                    "signed.",
                    moment=witness.signed_at,
                    size=witness.size,
                )
            )

        return tell

    def _grow(self, leaves: Sequence[bytes]) -> None:
        while self.checkpoints and self.checkpoints[0].size <= self.frontier.size + len(leaves):
            checkpoint = self.checkpoints.pop(0)
            cut = checkpoint.size - self.frontier.size
            self.frontier.extend(leaves[:cut])
            leaves = leaves[cut:]
            if self.frontier.root() == checkpoint.root:
                self.good_size = checkpoint.size
            elif not self.gap:  # without all leaves no root can be computed
                checkpoint.missed()
        self.frontier.extend(leaves)

    def _check_ends(self) -> None:
        """The tree must end where the last head does."""
        size, last = self.frontier.size, self.report.head
        signed = last.size if last else 0
        if size > signed:
            rows = self.connection.execute(
                select(AuditSeal.entry_id).where(AuditSeal.position >= signed).order_by(AuditSeal.position)
            )
            for row in rows:
                self._fault(
                    _("Entry %(number)s is sealed, but no signed head covers it.", number=str(row.entry_id)),
                    row.entry_id,
                )
        if size < signed and not self.gap:
            self._fault(
                _("The newest head covers %(signed)s entries, but only %(size)s are sealed.", signed=signed, size=size)
            )
        witness = self.report.witness
        if witness and witness.size > size:
            self._fault(
                _(
                    "The saved head of %(moment)s covers %(size)s entries, but the log has only %(here)s: the last "
                    "ones were removed.",
                    moment=witness.signed_at,
                    size=witness.size,
                    here=size,
                )
            )

    # -- sealed entries

    def _signed_leaves(self, start: int, end: int, told: bytes) -> list[bytes] | None:
        """The leaf hashes as they are stored, when the helper found that the payloads give exactly these."""
        if told == leaves.UNCLEAR:
            return None
        self.driver.execute(_LEAVES.format(start=start, end=end))
        found = [leaf for (leaf,) in self.driver.fetchall()]
        if sha256(b"".join(found)).digest() != told:
            return None
        self.matched += len(found)
        self.position = end
        return found

    def _leaves_of(self, start: int, end: int) -> list[bytes]:
        """The leaf hashes at positions ``start`` to ``end``; a part that is not plainly right is read row by row."""
        self.driver.execute(leaves.ROWS.format(start=start, end=end))
        rows = self.driver.fetchall()
        if leaves.checked(rows, end - start) != leaves.UNCLEAR:
            self.matched += len(rows)
            self.position = end
            return [leaf for leaf, _ in rows]
        found = []
        for place, entry_id, leaf, payload, code in self._read(_CLOSER.format(start=start, end=end)):
            self._check_place(place, entry_id)
            found.append(self._judge(entry_id, leaf, payload, code))
            self.position = place + 1
        return found

    def _check_place(self, place: int, entry_id: int) -> None:
        for missing in range(self.position, min(place, self.position + MOST_FAULTS)):
            self._fault(_("The seal at position %(place)s is missing.", place=str(missing)))
        if place < self.position:
            self._fault(
                _("Entry %(number)s was inserted later: its position is taken.", number=str(entry_id)), entry_id
            )
        self.gap |= place != self.position

    def _judge(self, entry_id: int, leaf: bytes, payload: bytes | None, code: bytes) -> bytes:
        """Whether the entry is the one that was sealed; returns the leaf hash that was signed, most likely."""
        if payload is None:
            self._fault(_("Entry %(number)s is missing, but its seal is there.", number=str(entry_id)), entry_id)
            return leaf
        self.matched += 1
        found = leaf_hash(payload)
        if found == leaf:
            return leaf
        if code == code_of(self.key, payload):
            self._fault(
                _("The seal of entry %(number)s was altered, or the entry was replaced.", number=str(entry_id)),
                entry_id,
            )
            return found
        self._fault(_("Entry %(number)s was altered after it was sealed.", number=str(entry_id)), entry_id)
        return leaf

    def _check_codes_since(self, start: int) -> None:
        """Name the entries whose code does not fit, and the numbers that are missing, from position ``start`` on."""
        last = 0 if start == 0 else None  # ids count from 1
        replaced = select(func.max(AuditEntry.id)).where(AuditEntry.action == "audit_key.replaced")
        first_coded = self.connection.scalar(replaced) or 0  # earlier codes were made with a key that is lost
        # One row more than suspected, to see what is missing right behind it.
        for entry_id, payload, code in self._read(_CODES.format(start=max(start - 1, 0))):
            if entry_id >= first_coded and code != code_of(self.key, payload):
                self._fault(_("Entry %(number)s was altered or inserted later.", number=str(entry_id)), entry_id)
            if last is not None and entry_id > last + 1 and self.misfit:
                first, end = str(last + 1), str(entry_id - 1)
                said = _("Entry %(number)s is missing.", number=first)
                if first != end:
                    said = _("Entries %(first)s to %(last)s are missing.", first=first, last=end)
                self._fault(said, last + 1)
            last = entry_id

    # -- entries that wait

    def _check_waiting(self, settled: int, entries: int) -> None:
        seen: dict[bytes, int] = {}
        for rows in self._parts(_WAITING.format(side=">", settled=settled)):
            self._check_tail(rows, seen)
        if entries > self.matched + self.report.waiting:
            for entry_id, *_rest in self._read(_WAITING.format(side="<=", settled=settled)):
                self._fault(_("Entry %(number)s was inserted later: it has no seal.", number=str(entry_id)), entry_id)

    def _check_tail(self, rows: Sequence[Any], seen: dict[bytes, int]) -> None:
        leaves = [leaf_hash(payload) for _, payload, _ in rows]
        sealed = self._entries_with(leaves)
        for (entry_id, payload, code), leaf in zip(rows, leaves, strict=True):
            first = sealed.get(leaf) or seen.setdefault(leaf, entry_id)
            if code != code_of(self.key, payload):
                self._fault(_("Entry %(number)s was altered or inserted later.", number=str(entry_id)), entry_id)
            elif first != entry_id:
                self._fault(_("Entry %(number)s was inserted later: it is a copy.", number=str(entry_id)), entry_id)
            self.report.waiting += 1

    def _entries_with(self, leaves: Sequence[bytes]) -> dict[bytes, int]:
        statement = select(AuditSeal.leaf_hash, AuditSeal.entry_id).where(AuditSeal.leaf_hash.in_(leaves))
        return {row.leaf_hash: row.entry_id for row in self.connection.execute(statement)} if leaves else {}

    # -- plumbing

    def _parts(self, statement: str) -> Iterator[Sequence[Any]]:
        options = {"stream_results": True, "max_row_buffer": ROWS_AT_ONCE}
        with self.connection.execution_options(**options).exec_driver_sql(statement) as result:
            yield from result.partitions(ROWS_AT_ONCE)

    def _read(self, statement: str) -> Iterator[Any]:
        for rows in self._parts(statement):
            yield from rows

    def _fault(self, text: str, entry_id: int | None = None) -> None:
        if entry_id is not None:
            if entry_id in self.named:
                return
            self.named.add(entry_id)
        if len(self.report.faults) < MOST_FAULTS:
            self.report.faults.append(Fault(text, entry_id))
        else:
            self.report.hidden += 1


@contextmanager
def _beside(places: int) -> Iterator[Callable[[], bytes]]:
    """A function that says of one range after the other what ``leaves`` found; nothing is clear without the helper.

    The helper only ever spares work: whatever it does not call plainly right, or does not say, is looked at here.
    """
    if places < WORTH_A_HELPER:
        yield lambda: leaves.UNCLEAR
        return
    url = db.engine.url
    where = {"sqlite": str(url.database)} if url.get_backend_name() == "sqlite" else {"postgresql": _address(url)}
    command = [sys.executable, "-I", leaves.__file__]
    with Popen(command, stdin=PIPE, stdout=PIPE, stderr=DEVNULL) as helper:  # noqa: S603 - our own file, no arguments
        if helper.stdin is None or helper.stdout is None:
            raise RuntimeError("a process without pipes")
        answers = helper.stdout
        try:
            helper.stdin.write(json.dumps(where | {"places": places, "step": ROWS_AT_ONCE}).encode() + b"\n")
            helper.stdin.close()
        except BrokenPipeError:  # it did not start; so be it
            pass
        try:
            yield lambda: answers.read(HASH_BYTES) or leaves.UNCLEAR
        finally:
            helper.kill()


def _address(url: URL) -> str:
    return url.set(drivername="postgresql").render_as_string(hide_password=False)


def fault_texts(report: LogReport) -> Iterable[str]:
    yield from (fault.text for fault in report.faults)
    if report.hidden:
        yield ngettext("And %(num)s more error.", "And %(num)s more errors.", report.hidden)


# --- Self-checks that ``govern check`` runs: the log, the triggers that guard it, references between tables.

_SQLITE = ("update", "delete", "replace")
_POSTGRESQL = ("update", "delete", "truncate")
TABLES = ("audit_entry", "audit_seal", "audit_head")
ROWS_NAMED = 5

_TRIGGERS_SQLITE = (
    "SELECT name, tbl_name, instr(sql, 'RAISE(ABORT') > 0 AS refuses FROM sqlite_master WHERE type = 'trigger'"
)
# tgenabled: O = origin, A = always; D (disabled) and R (replica only) do not guard.
_TRIGGERS_POSTGRESQL = """
    SELECT t.tgname AS name, c.relname AS tbl_name,
           t.tgenabled IN ('O', 'A') AND strpos(p.prosrc, 'RAISE EXCEPTION') > 0 AS refuses
    FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid JOIN pg_proc p ON p.oid = t.tgfoid
    WHERE NOT t.tgisinternal AND pg_table_is_visible(c.oid)
"""


def check_log(witness: Head | None = None) -> Finding:
    """Every entry, seal and head, and the witness where there is one."""
    return finding_of(verify_log(witness))


def finding_of(report: LogReport) -> Finding:
    return Finding("audit log: entries, seals and signed heads", report.entries, tuple(fault_texts(report)))


def check_triggers() -> Finding:
    """The triggers that keep the log append-only are there, awake, and refuse."""
    kinds = _SQLITE if db.engine.dialect.name == "sqlite" else _POSTGRESQL
    expected = {f"{name}_no_{kind}": name for name in TABLES for kind in kinds}
    return Finding("audit log: triggers that refuse changes", len(expected), missing_triggers(expected))


def missing_triggers(expected: Mapping[str, str]) -> Sequence[str]:
    """One sentence for each trigger (name -> table) that is missing, switched off, or no longer refuses anything."""
    lite = db.engine.dialect.name == "sqlite"
    rows = db.session.execute(text(_TRIGGERS_SQLITE if lite else _TRIGGERS_POSTGRESQL))
    awake = {(row.name, row.tbl_name) for row in rows if row.refuses}
    return tuple(
        f"The trigger {name} on {guarded} is missing or does not refuse anything: restore it with the migrations."
        for name, guarded in expected.items()
        if (name, guarded) not in awake
    )


def check_references() -> Finding:
    """Every foreign key the database knows leads to a row that exists, whatever it was told not to check."""
    known = inspect(db.session.connection()).get_multi_foreign_keys()
    keys = [(str(name), key) for (_schema, name), found in sorted(known.items(), key=_table_name) for key in found]
    return Finding(
        "references between tables", len(keys), [fault for name, key in keys for fault in _orphans(name, key)]
    )


def _table_name(item: tuple[tuple[str | None, str], object]) -> str:
    return item[0][1]


def _orphans(name: str, key: ReflectedForeignKeyConstraint) -> list[str]:
    here, there = key["constrained_columns"], key["referred_columns"]
    child = table(name, *(column(each) for each in here)).alias("child")
    parent = table(key["referred_table"], *(column(each) for each in there)).alias("parent")
    pairs = [(child.c[a], parent.c[b]) for a, b in zip(here, there, strict=True)]
    orphan = and_(*(a.is_not(None) for a, _ in pairs), ~exists().where(*(a == b for a, b in pairs)))
    rows = db.session.execute(select(pairs[0][0], func.count()).where(orphan).group_by(pairs[0][0]).limit(ROWS_NAMED))
    return [
        f"{count} in {name} point with {', '.join(here)} to {key['referred_table']} {value}, which is not there."
        for value, count in rows
    ]


def check_file() -> Finding:
    """The file of an SQLite database is whole, with its indexes."""
    said = db.session.scalars(text("PRAGMA integrity_check(1)")).all() if db.engine.dialect.name == "sqlite" else []
    return Finding(
        "the file of the database",
        len(said),
        [f"The file of the database is damaged: {one}" for one in said if one != "ok"],
    )


CHECKS = (check_log, check_triggers, check_references, check_file)


# --- Are the keys of this machine those that the database was written with?

ENTRIES_ASKED = 5
"""More than one, so that an altered entry is not taken for another key."""


def check_keys() -> None:
    """WrongKeyError that says which file to copy, unless both keys are the right ones."""
    if wrong := find_wrong_keys():
        raise WrongKeyError(list(wrong.values()))


def find_wrong_keys() -> dict[str, str]:
    """Name of each key that is missing or another one -> what to do; makes no key.

    A database that has not noted its keys yet, of any version, is asked through its log.
    """
    has_table = inspect(db.session.connection()).has_table(AuditKey.__tablename__)
    known = {key.name: key.digest for key in db.session.scalars(select(AuditKey))} if has_table else {}
    wrong = {}
    for name in keys.VARIABLES:
        try:
            if not (keys.has_key(name) and keys.key_digest(name) == known[name] if name in known else _fits_log(name)):
                wrong[name] = _advice(name)
        except SettingsError as error:
            wrong[name] = str(error)
    return wrong


def _fits_log(name: str) -> bool:
    """Whether this key signed the newest head, or wrote what was sealed last; any key fits an empty log."""
    if name == keys.SIGNING:
        head = find_latest_head_row()
        return head is None or (keys.has_key(name) and head.key_id == fingerprint(public_bytes(keys.signing_key())))
    entries = select(AuditEntry.payload, AuditEntry.mac).limit(ENTRIES_ASKED)
    sealed = entries.join(AuditSeal, AuditSeal.entry_id == AuditEntry.id).order_by(AuditSeal.position.desc())
    rows = db.session.execute(sealed).all() or db.session.execute(entries.order_by(AuditEntry.id)).all()
    return not rows or (keys.has_key(name) and any(code == code_of(keys.mac_key(), said) for said, code in rows))


def _advice(name: str) -> str:
    file, variable = keys.key_file(name), keys.VARIABLES[name]
    if os.environ.get(variable):
        told = f"{variable} is not the key of this database. Set it to the value that the first server has."
    else:
        state = "is not the key of this database" if file.exists() else "is missing"
        told = f"{file} {state}. Copy {file.name} there from the first server or from a backup, then try again."
    return f"{told} Only if it is lost for good, run: govern replace-key {name}"
