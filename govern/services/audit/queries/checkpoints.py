"""Heads as checkpoints, and the proofs that witnesses have seen a decision."""

from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import Row, Select, func, select, tuple_

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.keys import signing_key
from govern.services.audit.models import AuditEntry, AuditHead, AuditSeal, Cosignature
from govern.services.audit.queries.cosignatures import keep_genuine
from govern.services.audit.queries.gaps import find_log_name
from govern.services.audit.queries.heads import load_tree
from govern.services.audit.queries.verification import verify_log
from govern.services.audit.rules.checkpoints import LOG, Checkpoint, Key, proof_text
from govern.services.audit.rules.heads import Head, is_signed, public_bytes
from govern.services.audit.rules.merkle import Tree


def find_log_key() -> Key | None:
    """Return the key that signs checkpoints, under the name of the log; None before the first seal."""
    name = find_log_name()
    if name is None:
        return None
    return Key(name, LOG, public_bytes(signing_key()))


def sign_checkpoint(head: Head | None) -> tuple[str, Key]:
    """Return the head as a signed note, and its key. Ed25519 gives the same note each time, so none is stored."""
    key = find_log_key()
    if head is None or key is None:
        raise RuleBrokenError(_("Nothing has been sealed yet. New entries are sealed within seconds."))
    if head.public_key != key.public or not is_signed(head):
        raise RuleBrokenError(
            _("The latest checkpoint was not signed by this installation. Run the command “govern check”.")
        )
    checkpoint = Checkpoint(key.name, head.size, head.root)
    return replace(checkpoint, signature=signing_key().sign(checkpoint.body.encode())).note(key), key


def check_mail(checkpoint: Checkpoint) -> tuple[bool, str]:
    """Tell whether today's log continues the checkpoint of a mail, with the sentence that says so.

    This ends the session's transaction, because the verification reads in one of its own.
    """
    our_keys = db.session.scalars(select(AuditHead.public_key).distinct()).all()
    size = min(checkpoint.size, 2**31 - 1)  # anybody can paste a number that is too large for the column
    signed_root = db.session.scalar(select(AuditHead.root).where(AuditHead.size == size))
    db.session.rollback()
    if checkpoint.signer(our_keys) not in our_keys:
        return False, _("No: this email is from another cluster, or the audit log and its key have been replaced.")
    # An equal root in the table proves nothing until the entries are found to give that root.
    if signed_root == checkpoint.root and verify_log().holds:
        return True, _(
            "Yes: the current audit log is consistent with this email, and none of the entries covered by the email "
            "have been changed."
        )
    return False, _("No: since this email was sent, the records have been changed or restored from an older backup.")


def _certifying(decision_id: int) -> Select[int, bytes]:
    """Select position and payload of the entry that certifies a decision or, without a certificate, declares it."""
    return (
        select(AuditSeal.position, AuditEntry.payload)
        .join(AuditEntry, AuditEntry.id == AuditSeal.entry_id)
        .where(
            AuditEntry.object_kind == "decision",
            AuditEntry.object_id == str(decision_id),
            AuditEntry.action.in_(("decision.declared", "decision.certified", "decision.recorded")),
        )
        .order_by(AuditSeal.position.desc())
        .limit(1)
    )


def find_decision_entry(decision_id: int) -> Row[int, bytes] | None:
    return db.session.execute(_certifying(decision_id)).first()


def list_cosignatures(decision_id: int) -> Sequence[Cosignature]:
    """Return, of each witness, the first signature that covers the decision."""
    position = _certifying(decision_id).with_only_columns(AuditSeal.position).scalar_subquery()
    first = select(Cosignature.key, func.min(Cosignature.size)).where(Cosignature.size > position)
    wanted = tuple_(Cosignature.key, Cosignature.size).in_(first.group_by(Cosignature.key))
    return keep_genuine(db.session.scalars(select(Cosignature).where(wanted).order_by(Cosignature.key)).all())


def prove_witnessed(decision_id: int, tree: Tree | None = None) -> dict[str, bytes]:
    """Return the files, by name, that prove a decision's entry under each witness's signature; none if there is none.

    ``tree``: one that is loaded already. Signatures for a larger tree are then left out.
    """
    entry = find_decision_entry(decision_id)
    signatures = list_cosignatures(decision_id)
    if tree is not None:
        signatures = [signature for signature in signatures if signature.size <= tree.size]
    if entry is None or not signatures:
        return {}
    if tree is None:
        tree = load_tree(max(signature.size for signature in signatures))
    files = {"decision.entry": entry.payload}
    for number, signature in enumerate(signatures, 1):
        path = tree.inclusion(entry.position, signature.size)
        proof = proof_text(entry.position, path, signature.note + signature.line)
        files[f"witness-{number}.tlog-proof"] = proof.encode()
        files[f"witness-{number}.vkey"] = f"{signature.key}\n".encode()
    return files


def checkpoint_files(head: Head, tree: Tree, folders: dict[str, int]) -> dict[str, bytes]:
    """Return the files that a bundle holds in the formats of C2SP. ``folders``: the id of the decision in each."""
    note, key = sign_checkpoint(head)
    witness_lines = select(Cosignature.line).filter_by(size=head.size, note=note).order_by(Cosignature.key)
    note += "".join(db.session.scalars(witness_lines))
    files = {"checkpoint": note.encode(), "checkpoint.vkey": f"{key}\n".encode()}
    for folder, decision_id in folders.items():
        entry = find_decision_entry(decision_id)
        if entry is None:
            continue
        proof = proof_text(entry.position, tree.inclusion(entry.position), note)
        files[f"{folder}decision.entry"] = entry.payload
        files[f"{folder}decision.tlog-proof"] = proof.encode()
        for name, content in prove_witnessed(decision_id, tree).items():
            files[folder + name] = content
    return files
