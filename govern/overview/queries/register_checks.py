"""Self-check that ``govern check`` runs over what the register says of decisions."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from json import loads
from typing import Any

from govern.extensions import db
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.findings import Finding
from govern.overview.queries.papers import register_told
from govern.overview.rules.papers_verification import REGISTER_ACTIONS, Entered, register_faults
from govern.overview.rules.verification import signs
from govern.services.audit.queries.payloads import read_payloads
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.rules.schedule import last_moment
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.life import find_certificate
from govern.voting.votes.queries.records import VoteDetail, sheet_statement

CERTIFIED = "decision.certified"


def check_register() -> Finding:
    """Each decision is what was certified; its annulment, and what it became, are in the audit log."""
    logged: defaultdict[int, list[Entered]] = defaultdict(list)
    for entry in read_payloads((CERTIFIED, *REGISTER_ACTIONS)):
        logged[int(entry["object"][1])].append((entry["action"], entry["with"]["after"]))
    statement = sheet_statement().where(Decision.id.is_not(None)).order_by(Decision.id)
    sheets = [VoteDetail.of(row) for row in db.session.execute(statement)]
    faults = [fault for sheet in sheets if sheet.decision for fault in _faults(sheet, sheet.decision, logged)]
    return Finding("decisions: certificate and register as in the audit log", len(sheets), faults)


def _faults(sheet: VoteDetail, decision: Decision, logged: Mapping[int, list[Entered]]) -> Iterator[str]:
    entries = logged.get(decision.id, [])
    if not _is_certified(sheet, decision, dict(entries).get(CERTIFIED)):
        yield f"Decision {decision.number}: it is not what its certificate in the audit log says."
    told = loads(canonical_text(register_told(decision)))
    yield from (f"Decision {decision.number}: {fault}" for fault in register_faults(told, decision.number, entries))
    closed = sheet.vote.closes_at
    if closed is None or decision.decided_at not in {closed, last_moment(closed, get_cluster().zone)}:
        yield f"Decision {decision.number}: it is not dated by the end of its vote."
    if (sheet.vote.annulled_at is None) != (told["annulment"] is None):
        yield f"Decision {decision.number}: its vote and the register do not agree on whether it was annulled."


def _is_certified(sheet: VoteDetail, decision: Decision, entry: Mapping[str, Any] | None) -> bool:
    """Whether its certificate is the one in the log, signed, and says the same. Decisions of old may have none."""
    kept = find_certificate(decision.id)
    if kept is None or entry is None:
        return kept is None and entry is None
    data, document = kept.document.encode(), loads(kept.document)
    same = {name: getattr(decision, name) for name in ("number", "title", "outcome", "result_hash", "declared_by")}
    same |= {"declared_at": decision.declared_at, "closed_at": sheet.vote.closes_at, "vote": sheet.vote.id}
    return (
        sha256_hex(data) == entry["certificate_hash"]
        and signs(bytes.fromhex(kept.public_key), bytes.fromhex(kept.signature), data)
        and all(document[name] == value for name, value in loads(canonical_text(same)).items())
    )
