"""Check a certificate without its bundle: as its PDF, or as the signed file that is attached to that."""

import json
from io import BytesIO

from pypdf import PdfReader

from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.overview.rules.verification.files import expecting_export, load_json
from govern.overview.rules.verification.report import Report
from govern.overview.rules.verification.trust import Witnessed, check_signer
from govern.services.audit.rules.heads import fingerprint, is_valid_signature

NAME = "certificate.json"
PDF_MARK = b"%PDF"


def looks_like_certificate(data: bytes) -> bool:
    return data.startswith((PDF_MARK, b"{"))


def check_single_certificate(data: bytes, *, key: str | None, witness: Witnessed) -> Report:
    """Check the signature, and report what was signed; InputError for a file that holds no certificate."""
    report = Report(subject="signed certificate")
    if data.startswith(PDF_MARK):
        data = _read_attachment(data)
        report.notes.append("The attachment was checked, not the printed pages. Compare them with the lines above.")
    with expecting_export(NAME):
        certificate = load_json({NAME: data}, NAME)
        signed = certificate["document"].encode()
        signer = bytes.fromhex(certificate["public_key"])
        with report.part(f"The certificate is signed by the key {fingerprint(signer)}.", *_describe(signed)):
            is_signed = is_valid_signature(signer, bytes.fromhex(certificate["signature"]), signed)
            report.need(is_signed, f"{NAME}: its signature does not fit its document.")
    check_signer(report, signer, NAME, key=key, witness=witness)
    report.notes.append("To recount the ballots, compare the log or learn of a later annulment, ask for an export.")
    return report


def _read_attachment(pdf: bytes) -> bytes:
    try:
        attached = PdfReader(BytesIO(pdf)).attachments.get(NAME, [])
    except Exception:  # a damaged file can make the reader raise anything
        raise InputError("The PDF cannot be read. Download the certificate again.") from None
    if len(attached) != 1:
        raise InputError(
            "This PDF has no signed certificate attached. Use the certificate as it was downloaded. "
            "For minutes, use the verification file of an extract."
        )
    return attached[0]


def _describe(signed: bytes) -> list[str]:
    document = json.loads(signed)
    lines = [f"Decision {document['number']} ({document['body']}), “{document['title']}”: {document['outcome']}."]
    lines += document["steps"]
    lines.append(f"Fingerprint of the text: {document['text_hash']}")
    lines += [f"Fingerprint of a document: {sha256}" for sha256 in document.get("document_hashes", [])]
    lines.append(f"Fingerprint of the certificate: {sha256_hex(signed)}")
    return lines
