"""What ``govern check`` verifies of the register: it says the same as the certificates and the audit log."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from json import loads
from typing import Any

from govern.extensions import db
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.findings import Finding, of_certified_rows
from govern.overview.queries.dossier import decision_of
from govern.overview.queries.register import export_register_entries
from govern.overview.rules.verification.register import REGISTER_ACTIONS, ActionAndValues, register_faults
from govern.services.audit.queries.payloads import read_payloads
from govern.services.audit.rules.heads import is_valid_signature
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.rules.days import last_moment
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import VoteDetail, find_certificate, select_details

CERTIFIED = "decision.certified"


def check_register() -> Finding:
    """Check that each decision is what was certified, and that the log has its annulment and its later entries."""
    entries_by_decision: defaultdict[int, list[ActionAndValues]] = defaultdict(list)
    for entry in read_payloads((CERTIFIED, *REGISTER_ACTIONS)):
        _kind, decision_id = entry["object"]
        entries_by_decision[int(decision_id)].append((entry["action"], entry["with"]["after"]))

    statement = select_details().where(Decision.id.is_not(None)).order_by(Decision.id)
    details = [VoteDetail.of(row) for row in db.session.execute(statement)]
    faults = []
    for detail in details:
        decision = decision_of(detail)
        for fault in _faults(detail, decision, entries_by_decision[decision.id]):
            faults.append(f"Decision {decision.number}: {fault}")
    return Finding("decisions: certificate and register as in the audit log", len(details), of_certified_rows(faults))


def _faults(detail: VoteDetail, decision: Decision, entries: list[ActionAndValues]) -> Iterator[str]:
    if not _matches_certificate(detail, decision, dict(entries).get(CERTIFIED)):
        yield "it is not what its certificate in the audit log says."
    # Written out and read back, the register is checked by the same code as a bundle that an auditor verifies.
    register = loads(canonical_text(export_register_entries(decision)))
    yield from register_faults(register, decision.number, entries)

    # A vote that closes at midnight is dated by the last moment of the day that ends.
    closed_at = detail.vote.closes_at
    if closed_at is None or decision.decided_at not in {closed_at, last_moment(closed_at, get_cluster().zone)}:
        yield "it is not dated by the end of its vote."
    vote_is_annulled = detail.vote.annulled_at is not None
    register_has_annulment = register["annulment"] is not None
    if vote_is_annulled != register_has_annulment:
        yield "its vote and the register do not agree on whether it was annulled."


def _matches_certificate(detail: VoteDetail, decision: Decision, entry: Mapping[str, Any] | None) -> bool:
    """Return whether the stored certificate is the one in the log, is signed, and says what the decision says."""
    certificate = find_certificate(decision.id)
    if certificate is None or entry is None:
        # A decision from an early version may have no certificate. Then the log must not know of one either.
        return certificate is None and entry is None
    signed_bytes = certificate.document.encode()
    if sha256_hex(signed_bytes) != entry["certificate_hash"]:
        return False
    if not is_valid_signature(
        bytes.fromhex(certificate.public_key), bytes.fromhex(certificate.signature), signed_bytes
    ):
        return False
    stored = {
        "number": decision.number,
        "title": decision.title,
        "outcome": decision.outcome,
        "result_hash": decision.result_hash,
        "declared_by": decision.declared_by,
        "declared_at": decision.declared_at,
        "closed_at": detail.vote.closes_at,
        "vote": detail.vote.id,
    }
    certified = loads(certificate.document)
    if certified.get("advisory", False) != decision.advisory:
        return False
    return all(certified[name] == value for name, value in loads(canonical_text(stored)).items())
