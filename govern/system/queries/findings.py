"""What the last check found, what is proposed for acceptance, and what was accepted."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from govern.extensions import db
from govern.kernel.canonical import digest
from govern.kernel.findings import Finding, RowFault
from govern.kernel.local_time import time_here
from govern.services.audit.queries.facts import UNREADABLE
from govern.services.audit.queries.payloads import read_payloads
from govern.services.audit.queries.self_checks import log_holds
from govern.system.models import LastCheck

PROPOSAL_STEPS = ("findings.proposed", "findings.accepted", "findings.refused", "findings.withdrawn")
ACCEPTED = "accepted findings"


@dataclass(frozen=True, slots=True)
class Result:
    """The last check. ``acceptable``: its faults that can be accepted, by id."""

    at: datetime
    log_holds: bool
    faults: Sequence[str]

    @property
    def acceptable(self) -> dict[str, RowFault]:
        # With a broken log nobody can tell what a row should be, and an acceptance would prove nothing.
        if not self.log_holds:
            return {}
        return {fault.id: fault for fault in self.faults if isinstance(fault, RowFault)}


@dataclass(frozen=True, slots=True)
class Proposal:
    """Findings that somebody wants accepted. Once they are, ``agreed_by`` is filled and ``at`` says when."""

    key: str
    faults: Sequence[RowFault]
    reason: str
    proposed_by: str
    proposer_id: int
    at: datetime
    agreed_by: str = ""


def write_fault(fault: str) -> dict[str, object]:
    """Return a fault as it is stored and logged."""
    if isinstance(fault, RowFault):
        return {"text": str(fault), "state": fault.state, "row": fault.row}
    return {"text": str(fault)}


def _read_row_fault(stored: Mapping[str, Any]) -> RowFault:
    row = tuple(stored["row"]) if stored["row"] else None
    return RowFault(stored["text"], stored["state"], row)


def find_last_check() -> Result | None:
    check = db.session.get(LastCheck, 1)
    if check is None:
        return None
    faults = [_read_row_fault(fault) if "state" in fault else fault["text"] for fault in json.loads(check.faults)]
    return Result(check.at, check.log_holds, faults)


def list_proposals() -> tuple[Proposal | None, list[Proposal]]:
    """Return the proposal that waits for an answer, which is the newest, and those that were accepted."""
    waiting = None
    accepted = []
    for entry in read_payloads(PROPOSAL_STEPS):
        try:
            proposal = _read_proposal(entry)
        except UNREADABLE:  # the check of the log names such an entry
            continue
        waiting = proposal if entry["action"] == "findings.proposed" else None
        if entry["action"] == "findings.accepted":
            accepted.append(replace(proposal, agreed_by=entry["name"]))
    return waiting, accepted


def _read_proposal(entry: Mapping[str, Any]) -> Proposal:
    after = entry["with"]["after"]
    return Proposal(
        key=digest(entry),
        faults=[_read_row_fault(fault) for fault in after["findings"]],
        reason=after["reason"],
        proposed_by=after["proposed_by"],
        proposer_id=entry["user"],
        at=datetime.fromisoformat(entry["at"]),
    )


def without_accepted(findings: Sequence[Finding]) -> list[Finding]:
    """Take the accepted faults out of what the checks found, and add a note for each."""
    if not log_holds(findings):
        return list(findings)
    _waiting, acceptances = list_proposals()
    if not acceptances:
        return list(findings)
    accepted_ids = set()
    notes = []
    for acceptance in acceptances:
        people = f"{acceptance.proposed_by} and {acceptance.agreed_by}"
        for fault in acceptance.faults:
            notes.append(f"{fault} Accepted on {time_here(acceptance.at):%Y-%m-%d} by {people}: {acceptance.reason}")
            # A certified row was logged as it was. If it is found so again, it was changed and changed back.
            if fault.row is None:
                accepted_ids.add(fault.id)
    remaining = []
    for finding in findings:
        faults = [fault for fault in finding.faults if not (isinstance(fault, RowFault) and fault.id in accepted_ids)]
        remaining.append(replace(finding, faults=faults))
    return [*remaining, Finding(ACCEPTED, len(notes), notes=notes)]


def count_accepted(findings: Sequence[Finding]) -> int:
    return sum(finding.count for finding in findings if finding.name == ACCEPTED)
