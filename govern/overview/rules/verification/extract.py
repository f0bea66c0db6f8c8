"""Check a signed extract of minutes."""

from govern.kernel.errors import InputError
from govern.meetings.rules.seal import EXTRACT, EXTRACT_FILE, describe_extract, fits_seal
from govern.overview.rules.verification.files import Files, load_json
from govern.overview.rules.verification.report import Report
from govern.overview.rules.verification.trust import Witnessed, check_signer
from govern.services.audit.rules.heads import fingerprint, is_valid_signature


def check_extract(report: Report, files: Files, *, key: str | None, witness: Witnessed) -> None:
    """Check that the parts of an extract of minutes belong to their fingerprint, and that the cluster signed it."""
    extract = load_json(files, EXTRACT_FILE)
    signature = load_json(files, "signature.json")
    if extract["format"] != EXTRACT:
        raise InputError(f"{EXTRACT_FILE}: its format must be {EXTRACT}.")
    signer = bytes.fromhex(signature["public_key"])
    with report.part(f"The extract is signed by the key {fingerprint(signer)}.", *describe_extract(extract)):
        report.need(fits_seal(extract), f"{EXTRACT_FILE}: it is not what the sealed minutes say.")
        is_signed = is_valid_signature(signer, bytes.fromhex(signature["signature"]), files[EXTRACT_FILE])
        report.need(is_signed, f"signature.json: it does not sign {EXTRACT_FILE}.")
    check_signer(report, signer, "signature.json", key=key, witness=witness)
    if witness:
        report.notes.append("An extract shows only that the key is the same. To compare the log, ask for an export.")
