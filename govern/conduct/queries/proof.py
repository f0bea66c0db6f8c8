"""The salted hash by which the log proves a case without telling anything of it."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from sqlalchemy import select

from govern.conduct.models import Case, CaseFile
from govern.extensions import Model, db
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.findings import Finding
from govern.services.audit.queries import read_payloads

LOGGED = "case.changed"
_UNHASHED = frozenset({"waits_for", "content"})
"""What is computed from the rest, and what has a hash of its own."""


def fingerprint(case: Case) -> str:
    """Of the case with its salt, and all that belongs to it. Empty values are left out, so a column can be added."""
    files = [file for entry in case.entries for file in entry.files]
    return digest([_facts(row) for row in (case, *case.entries, *files, *case.sitters, *case.rulings)])


def _facts(row: Model) -> dict[str, Any]:
    values = {name: getattr(row, name) for name in row.__table__.c.keys() if name not in _UNHASHED}  # noqa: SIM118
    return {name: value for name, value in values.items() if value not in (None, "")}


def check_cases() -> Finding:
    """Every case is as its last step left it, and each step found it as the one before had left it."""
    logged: defaultdict[str, list[Any]] = defaultdict(list)
    for entry in read_payloads((LOGGED,)):
        logged[entry["object"][1]].append(entry["with"])
    cases = db.session.scalars(select(Case).order_by(Case.id)).all()
    faults = [f"Case {case.number}: {fault}" for case in cases for fault in _faults(case, logged.pop(case.number, []))]
    faults += [f"Case {number}: it is in the audit log, and not in the table." for number in logged]
    return Finding("cases: as in the audit log", len(cases), faults)


def _faults(case: Case, logged: Sequence[Any]) -> Iterator[str]:
    found = [(each["before"] or {}).get("hash") for each in logged] + [fingerprint(case)]
    if found != [None, *(each["after"]["hash"] for each in logged)]:
        yield "it is not what the audit log says."
    for file in (file for entry in case.entries for file in entry.files):
        content = db.session.scalars(select(CaseFile.content).where(CaseFile.id == file.id)).one()
        if sha256_hex(content) != file.sha256:
            yield f"the content of file {file.id} was altered."
