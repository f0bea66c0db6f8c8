"""Check a bundle as a whole: its files, its signature, its log, and each decision in it."""

from base64 import b64decode
from collections.abc import Mapping, Sequence
from datetime import UTC
from typing import Any

from govern.counting.errors import CountingError
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.zips import unpack
from govern.meetings.rules.seal import EXTRACT_FILE
from govern.overview.rules.verification.checkpoints import check_checkpoints, list_gaps
from govern.overview.rules.verification.decision import check_decision
from govern.overview.rules.verification.extract import check_extract
from govern.overview.rules.verification.files import FORMAT, Files, expecting_export, load_json
from govern.overview.rules.verification.report import Report
from govern.overview.rules.verification.single_certificate import check_single_certificate, looks_like_certificate
from govern.overview.rules.verification.trust import UNVOUCHED, Witnessed, check_trust
from govern.services.audit.rules.checkpoints import Key
from govern.services.audit.rules.gaps import describe_gap
from govern.services.audit.rules.heads import Head, fingerprint, is_valid_signature, parse_head
from govern.services.audit.rules.merkle import includes, leaf_hash

UNLISTED = frozenset({"manifest.json", "signature.json"})


def verify(data: bytes, *, key: str | None = None, witness: Witnessed = None, cosigners: Sequence[Key] = ()) -> Report:
    """Check a bundle; InputError when it cannot even be read. ``key``: the signing key that is trusted,
    as its fingerprint, or as certificates or mails show it. ``cosigners``: witnesses that must have seen each decision.
    """
    if looks_like_certificate(data):
        report = check_single_certificate(data, key=key, witness=witness)
        report.need(not cosigners, "The signatures of witnesses are checked only in a bundle. Ask for an export.")
        return report
    report = Report()
    files = unpack(data)
    report.checked.append("Every byte of the archive is where it belongs.")
    if EXTRACT_FILE in files and "manifest.json" not in files:
        with expecting_export(EXTRACT_FILE):
            check_extract(report, files, key=key, witness=witness)
        report.need(not cosigners, "An extract of minutes has no signatures of witnesses. Ask for an export.")
        return report
    manifest = load_json(files, "manifest.json")
    if not isinstance(manifest, Mapping) or manifest.get("format") != FORMAT:
        raise InputError(f"manifest.json: its format must be {FORMAT}.")
    with expecting_export("manifest.json"):
        _check_files(report, files, manifest)
    with expecting_export("signature.json"):
        signer = _check_signature(report, files)
    head = _read_head(files)
    with expecting_export("audit.json"):
        _check_log(report, files, head, signer)
        if not report.faults:
            report.notes += [describe_gap(gap, UTC) for gap in list_gaps(files)]
    for folder in manifest.get("decisions", []):
        try:
            check_decision(report, files, folder)
        except (CountingError, KeyError, TypeError, ValueError, AttributeError) as error:
            report.faults.append(f"{folder}: it cannot be recounted: {error}")
    with expecting_export("checkpoint"):
        if not report.faults:  # else the altered file is named already, and every proof would only repeat it
            for holds, checked, fault in check_checkpoints(files, head, manifest.get("decisions", []), list(cosigners)):
                if report.need(holds, fault) and checked:
                    report.checked.append(checked)
    check_trust(report, files, head, key=key, witness=witness)
    if not (key or witness or cosigners):
        report.trust = UNVOUCHED
    return report


def _read_head(files: Files) -> Head:
    load_json(files, "head.json")
    try:
        return parse_head(files["head.json"])
    except InputError:
        raise InputError("head.json: it is no signed head, or was changed after it was signed.") from None


def _check_files(report: Report, files: Files, manifest: Mapping[str, Any]) -> None:
    listed = dict(manifest.get("files", {}))
    with report.part(f"{len(listed)} files have the hashes of the manifest."):
        for name in sorted(set(listed) - set(files)):
            report.faults.append(f"{name}: listed in manifest.json and missing.")
        for name in sorted(set(files) - set(listed) - UNLISTED):
            report.faults.append(f"{name}: not listed in manifest.json.")
        for name in sorted(set(listed) & set(files)):
            report.need(sha256_hex(files[name]) == listed[name], f"{name}: its hash is not the one in manifest.json.")


def _check_signature(report: Report, files: Files) -> bytes:
    signed = load_json(files, "signature.json")
    public_key = bytes.fromhex(signed["public_key"])
    signature = bytes.fromhex(signed["signature"])
    with report.part(f"The manifest is signed by the key {fingerprint(public_key)}."):
        holds = is_valid_signature(public_key, signature, files["manifest.json"])
        report.need(holds, "signature.json: it does not sign manifest.json.")
    return public_key


def _check_log(report: Report, files: Files, head: Head, signer: bytes) -> None:
    entries = load_json(files, "audit.json")["entries"]
    with report.part(f"{len(entries)} entries of the audit log stand under the signed head of {head.size}."):
        report.need(head.public_key == signer, "head.json: it is signed by another key than the manifest.")
        for entry in entries:
            path = [bytes.fromhex(step) for step in entry["path"]]
            leaf = leaf_hash(b64decode(entry["payload"]))
            proved = includes(head.root, leaf, entry["position"], head.size, path)
            report.need(proved, f"audit.json: entry {entry['id']} does not stand under the signed head.")
