"""Check the certificate of an exported decision: its signature, its hash in the log, and what it says."""

import json
from collections.abc import Mapping
from typing import Any

from govern.kernel.canonical import canonical_text, sha256_hex
from govern.overview.rules.verification.files import OPTIONS, Files, Logged
from govern.services.audit.rules.heads import fingerprint, is_valid_signature
from govern.voting.elections.rules.certificates import contest_to_dict
from govern.voting.votes.rules.results import steps_of

CERTIFIED_FIELDS = ("number", "title", "outcome", "body", "rule_hash", "text_hash", "result_hash", "declared_by")


def check_certificate(
    files: Files, folder: str, decision: Mapping[str, Any], logged: Logged
) -> tuple[list[str], list[str]]:
    """Return what was checked and what does not hold. A decision whose log names no certificate needs none."""
    name = f"{folder}certificate.json"
    logged_hash = _hash_in_log(logged, decision)
    if logged_hash is None and name not in files:
        return [], []
    if logged_hash is None or name not in files:
        return [], [f"{name}: the log and the bundle do not both hold a certificate of decision {decision['number']}."]

    certificate = json.loads(files[name])
    document_text = certificate["document"]
    document = json.loads(document_text)
    key = bytes.fromhex(certificate["public_key"])
    signature = bytes.fromhex(certificate["signature"])
    faults = []
    if sha256_hex(document_text.encode()) != logged_hash:
        faults.append(f"{name}: its document is not the one in the log.")
    if not is_valid_signature(key, signature, document_text.encode()):
        faults.append(f"{name}: its signature does not fit its document.")
    if any(document[field] != decision[field] for field in CERTIFIED_FIELDS):
        faults.append(f"{name}: it does not say what decision.json says.")
    if document["steps"] != _steps(document, decision):
        faults.append(f"{name}: its arithmetic is not that of the result.")
    if not _says_contest(files, folder, document, decision):
        faults.append(f"{name}: it does not say what was chosen.")
    if canonical_text(document) != document_text:
        faults.append(f"{name}: its document is not in its canonical form.")
    if document["terms_hash"] != sha256_hex(files.get(f"{folder}terms.json", b"{}")):
        faults.append(f"{folder}terms.json: they are not the terms the certificate names.")

    certifier = certificate["certified_by"]
    if faults:
        return [], faults
    checked = [f"Decision {decision['number']} is certified by {certifier}, signed with {fingerprint(key)}."]
    if document.get("advisory"):
        checked.append(f"Decision {decision['number']} is advice and not binding.")
    return checked, []


def _steps(document: Mapping[str, Any], decision: Mapping[str, Any]) -> object:
    """Return the arithmetic that the certificate has to show."""
    result = decision["result"]
    is_contest = "criteria" not in result
    if is_contest and "contest" not in document:
        # Certificates written before votes between options had their own wording hold no steps of them.
        return []
    return list(steps_of(result))


def _says_contest(files: Files, folder: str, document: Mapping[str, Any], decision: Any) -> bool:
    """Return whether winners, vacant seats, figures and lot are those of the question, the result and the lot drawn."""
    if "contest" not in document:
        return True
    frozen = json.loads(files[folder + OPTIONS])
    lot = json.loads(files[f"{folder}contest.json"])
    expected = contest_to_dict(frozen, decision["result"], lot)
    return canonical_text(expected) == canonical_text(document["contest"])


def _hash_in_log(logged: Logged, decision: Mapping[str, Any]) -> str | None:
    for entry in logged:
        if entry["action"] == "decision.certified" and entry["object"][1] == str(decision["id"]):
            return str(entry["with"]["after"]["certificate_hash"])
    return None
