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
lazy import sqlite3

lazy import psycopg

UNCLEAR = bytes(32)
# Plain SQL and few columns: a million rows have two seconds.
ROWS = (
    "SELECT s.leaf_hash, e.payload FROM audit_seal s JOIN audit_entry e ON e.id = s.entry_id "
    "WHERE s.position >= {start:d} AND s.position < {end:d} ORDER BY s.position"
)
Read = Callable[[str], Sequence[Any]]


def main() -> None:
    request = json.loads(sys.stdin.buffer.readline())
    if "sqlite" in request:
        read = _sqlite(request["sqlite"])
    else:
        read = _postgresql(request["postgresql"])
    for start in range(0, request["places"], request["step"]):
        end = min(start + request["step"], request["places"])
        rows = read(ROWS.format(start=start, end=end))
        sys.stdout.buffer.write(checked(rows, end - start))
        sys.stdout.buffer.flush()


def checked(rows: Sequence[Any], wanted: int) -> bytes:
    """Return the hash over the leaf hashes if there are ``wanted`` rows and each payload gives its leaf hash.

    ``rows``: (leaf hash, payload). Otherwise return ``UNCLEAR``, and the caller looks at the rows one by one.
    """
    if len(rows) != wanted:
        return UNCLEAR
    stored = [leaf for leaf, _payload in rows]
    computed = [sha256(b"\x00" + payload).digest() for _leaf, payload in rows]
    if stored != computed:
        return UNCLEAR
    return sha256(b"".join(stored)).digest()


def _sqlite(path: str) -> Read:
    connection = sqlite3.connect(path, isolation_level=None)
    connection.execute("PRAGMA query_only=ON")
    connection.execute("BEGIN")
    return lambda statement: connection.execute(statement).fetchall()


def _postgresql(address: str) -> Read:
    connection = psycopg.connect(address)
    connection.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")

    def read(statement: str) -> list[Any]:
        with connection.cursor(binary=True) as cursor:
            return cursor.execute(statement.encode()).fetchall()

    return read


if __name__ == "__main__":
    main()
