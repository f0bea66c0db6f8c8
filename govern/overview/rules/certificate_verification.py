"""Check the certificate of an exported decision: its signature, its hash in the log, what it says. Pure."""

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from govern.kernel.canonical import canonical_text, sha256_hex
from govern.overview.rules.contest_verification import OPTIONS
from govern.services.audit.rules.heads import fingerprint
from govern.voting.elections.rules import contest_told
from govern.voting.votes.rules.results import steps_of

SAME = ("number", "title", "outcome", "body", "rule_hash", "text_hash", "result_hash", "declared_by")
Signs = Callable[[bytes, bytes, bytes], bool]


def check_certificate(
    files: Mapping[str, bytes],
    folder: str,
    decision: Mapping[str, Any],
    logged: Sequence[Mapping[str, Any]],
    signs: Signs,
) -> tuple[list[str], list[str]]:
    """(what was checked, what does not hold); a decision whose log names no certificate needs none.

    ``logged``: the entries of the audit log; ``signs(public_key, signature, data)``.
    """
    name, told = f"{folder}certificate.json", _hash_in_log(logged, decision)
    if told is None and name not in files:
        return [], []
    if told is None or name not in files:
        return [], [f"{name}: the log and the bundle do not both hold a certificate of decision {decision['number']}."]
    kept = json.loads(files[name])
    document = json.loads(kept["document"])
    data = kept["document"].encode()
    key = bytes.fromhex(kept["public_key"])
    terms = sha256_hex(files.get(f"{folder}terms.json", b"{}"))
    checks = {
        f"{name}: its document is not the one in the log.": sha256_hex(data) == told,
        f"{name}: its signature does not fit its document.": signs(key, bytes.fromhex(kept["signature"]), data),
        f"{name}: it does not say what decision.json says.": all(document[key] == decision[key] for key in SAME),
        f"{name}: its arithmetic is not that of the result.": document["steps"] == _steps(document, decision),
        f"{name}: it does not say what was chosen.": _says_contest(files, folder, document, decision),
        f"{name}: its document is not in its canonical form.": canonical_text(document) == kept["document"],
        f"{folder}terms.json: they are not the terms the certificate names.": document["terms_hash"] == terms,
    }
    said = f"Decision {decision['number']} is certified by {kept['certified_by']}, signed with {fingerprint(key)}."
    faults = [fault for fault, holds in checks.items() if not holds]
    return ([] if faults else [said]), faults


def _steps(document: Mapping[str, Any], decision: Mapping[str, Any]) -> object:
    """Certificates written before votes between options had their own wording hold no steps of them."""
    result = decision["result"]
    return [] if "criteria" not in result and "contest" not in document else list(steps_of(result))


def _says_contest(files: Mapping[str, bytes], folder: str, document: Mapping[str, Any], decision: Any) -> bool:
    """Winners, vacant seats, figures and lot are those of the frozen question, the result and the published lot."""
    if "contest" not in document:
        return True
    frozen, lot = json.loads(files[folder + OPTIONS]), json.loads(files[f"{folder}contest.json"])
    return canonical_text(contest_told(frozen, decision["result"], lot)) == canonical_text(document["contest"])


def _hash_in_log(logged: Sequence[Mapping[str, Any]], decision: Mapping[str, Any]) -> str | None:
    for entry in logged:
        if entry["action"] == "decision.certified" and entry["object"][1] == str(decision["id"]):
            return str(entry["with"]["after"]["certificate_hash"])
    return None
