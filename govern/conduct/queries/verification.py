"""The hash of a case, and its comparison with the audit log."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from sqlalchemy import select

from govern.conduct.models import Case, CaseFile
from govern.extensions import Model, db
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.findings import Finding, RowFault
from govern.services.audit.queries.payloads import read_payloads

LOGGED = "case.changed"
_UNHASHED = frozenset({"waits_for", "content"})
"""What is computed from the rest, and what has a hash of its own."""


def fingerprint(case: Case) -> str:
    """Return the hash of a case with its salt and all its rows. The log holds only this hash."""
    files = [file for entry in case.entries for file in entry.files]
    rows = (case, *case.entries, *files, *case.sitters, *case.rulings, *case.further_clauses, *case.reports[1:])
    return digest([_facts(row) for row in (*rows, *case.notices)])


def _facts(row: Model) -> dict[str, Any]:
    """Return the hashed columns of a row. Empty ones are left out, so that a new column changes no old hash."""
    values = {name: getattr(row, name) for name in row.__table__.c.keys() if name not in _UNHASHED}  # noqa: SIM118
    return {name: value for name, value in values.items() if value not in (None, "")}


def check_cases() -> Finding:
    """Verify that every case is as its last step left it, and that nothing changed it between two steps."""
    logged: defaultdict[str, list[Any]] = defaultdict(list)
    for entry in read_payloads((LOGGED,)):
        # A log entry's object is (kind, case number), and "with" holds the case's hash before and after.
        logged[entry["object"][1]].append(entry["with"])
    cases = db.session.scalars(select(Case).order_by(Case.id)).all()
    faults = []
    for case in cases:
        for fault in _faults(case, logged.pop(case.number, [])):
            faults.append(RowFault(f"Case {case.number}: {fault}", fingerprint(case)))
    faults += [RowFault(f"Case {number}: it is in the audit log, and not in the table.") for number in logged]
    return Finding("cases: as in the audit log", len(cases), faults)


def _faults(case: Case, logged: Sequence[Any]) -> Iterator[str]:
    """Yield what is wrong with one case, given its entries in the audit log."""
    # Each change must start from the hash that the one before left, and the last must have left today's.
    found = [(change["before"] or {}).get("hash") for change in logged] + [fingerprint(case)]
    if found != [None, *(change["after"]["hash"] for change in logged)]:
        yield "it is not what the audit log says."
    for file in (file for entry in case.entries for file in entry.files):
        content = db.session.scalars(select(CaseFile.content).where(CaseFile.id == file.id)).one()
        if sha256_hex(content) != file.sha256:
            yield f"the content of file {file.id} was altered."
