"""A program of its own: does every payload give the leaf hash of its seal? Half of a verification, on another core.

It is run as a file, so that it starts in a few hundredths of a second, and imports nothing of Govern. Its first line of
input is JSON: ``{"sqlite": path}`` or ``{"postgresql": address}``, with ``places`` (how many positions there are) and
``step``. For each range of ``step`` positions it writes 32 bytes: the SHA-256 over all leaf hashes of the range when
every one of them was plainly right, else zeros. What it says is bound to what the other process reads by that hash.
"""

import json
import sys
from collections.abc import Callable, Sequence
from hashlib import sha256
from typing import Any

UNCLEAR = bytes(32)
# Plain SQL and few columns: a million rows have two seconds.
ROWS = (
    "SELECT s.leaf_hash, e.payload FROM audit_seal s JOIN audit_entry e ON e.id = s.entry_id "
    "WHERE s.position >= {start:d} AND s.position < {end:d} ORDER BY s.position"
)
Read = Callable[[str], Sequence[Any]]


def main() -> None:
    asked = json.loads(sys.stdin.buffer.readline())
    read = _sqlite(asked["sqlite"]) if "sqlite" in asked else _postgresql(asked["postgresql"])
    for start in range(0, asked["places"], asked["step"]):
        end = min(start + asked["step"], asked["places"])
        rows = read(ROWS.format(start=start, end=end))
        sys.stdout.buffer.write(checked(rows, end - start))
        sys.stdout.buffer.flush()


def checked(rows: Sequence[Any], wanted: int) -> bytes:
    """The hash over the leaf hashes of ``wanted`` rows (leaf hash, payload) that are all right, else ``UNCLEAR``."""
    leaves = [leaf for leaf, _ in rows]
    right = len(rows) == wanted and leaves == [sha256(b"\x00" + payload).digest() for _, payload in rows]
    return sha256(b"".join(leaves)).digest() if right else UNCLEAR


def _sqlite(path: str) -> Read:
    import sqlite3  # noqa: PLC0415 - one engine is enough

    connection = sqlite3.connect(path, isolation_level=None)
    connection.execute("PRAGMA query_only=ON")
    connection.execute("BEGIN")
    return lambda statement: connection.execute(statement).fetchall()


def _postgresql(address: str) -> Read:
    import psycopg  # noqa: PLC0415

    connection = psycopg.connect(address)
    connection.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")

    def read(statement: str) -> list[Any]:
        with connection.cursor(binary=True) as cursor:
            return cursor.execute(statement.encode()).fetchall()

    return read


if __name__ == "__main__":
    main()
