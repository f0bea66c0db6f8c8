"""Check the signing key, and the log, against what the reader has from elsewhere."""

from govern.kernel.canonical import sha256_hex
from govern.overview.rules.verification.checkpoints import continues, list_names
from govern.overview.rules.verification.files import Files, expecting_export
from govern.overview.rules.verification.report import Report
from govern.services.audit.rules.checkpoints import LOG, Checkpoint, encode
from govern.services.audit.rules.heads import Head

UNVOUCHED = (
    "Nobody outside vouches for the signing key: name its fingerprint with --key, or give a head kept earlier "
    "or a mail with a result with --witness. Until then the signer itself is taken on trust."
)
Witnessed = Head | Checkpoint | None


def is_key(named: str, public_key: bytes) -> bool:
    """Return whether a text names this key: as its fingerprint, in hex, or as the log's key that mails show."""
    text = "".join(named.split())  # papers print it in groups of four
    in_hex = text.lower().removeprefix("sha256:") in {sha256_hex(public_key), public_key.hex()}
    return in_hex or text.endswith(f"+{encode(LOG + public_key)}")


def check_trust(report: Report, files: Files, head: Head, *, key: str | None, witness: Witnessed) -> None:
    if key is not None:
        with report.part("The signing key is the one you named."):
            pinned = is_key(key, head.public_key)
            report.need(pinned, f"head.json: it is signed by {head.key_id}, not by the key you named.")
    if witness is not None:
        with expecting_export("heads.json"):
            _check_witness(report, files, head, witness)


def check_signer(report: Report, signer: bytes, name: str, *, key: str | None, witness: Witnessed) -> None:
    """Check who signed the file ``name``, which comes without the log."""
    trusted_keys = [key]
    if witness:
        trusted_keys.append(key_of_witness(witness, signer).hex())
    for trusted in filter(None, trusted_keys):
        with report.part("The signing key is the one you named."):
            report.need(is_key(trusted, signer), f"{name}: it is not signed by the key you named.")
    if key is None and witness is None:
        report.trust = UNVOUCHED


def key_of_witness(witness: Head | Checkpoint, own: bytes) -> bytes:
    return witness.public_key if isinstance(witness, Head) else witness.signer([own])


def _check_witness(report: Report, files: Files, head: Head, witness: Head | Checkpoint) -> None:
    if key_of_witness(witness, head.public_key) != head.public_key:
        report.faults.append(
            "witness: it was signed by another key: it is of another cluster, or the key was replaced."
        )
    elif witness.size > head.size:
        report.faults.append(
            "witness: it is newer than this bundle; ask for a new export. If this is one, the log was cut or restored."
        )
    elif continues(files, head, witness.size, witness.root):
        report.checked.append(f"The log continues the head of {witness.size} entries that you kept.")
        if isinstance(witness, Checkpoint) and "checkpoint" in files and witness.origin not in list_names(files):
            report.notes.append(
                f"The log was called {witness.origin} then, and this bundle does not say why it no longer is. A log "
                "gets a new name when a backup is restored: ask the auditor what is missing."
            )
    else:
        report.faults.append("witness: the log was rewritten, or restored from a backup, since that head was signed.")
