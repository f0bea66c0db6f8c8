"""Heads as checkpoints, and the proofs that witnesses have seen a decision."""

from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import Row, Select, func, select, tuple_

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.keys import signing_key
from govern.services.audit.models import AuditEntry, AuditHead, AuditSeal, Cosignature
from govern.services.audit.queries import load_tree
from govern.services.audit.queries.verification import verify_log
from govern.services.audit.rules.heads import LOG, Checkpoint, Head, Key, is_signed, origin_of, proof_text, public_bytes
from govern.services.audit.rules.merkle import Tree


def find_log_key() -> Key | None:
    """The key that signs checkpoints, under the name of the log; None before the first seal."""
    first = db.session.scalar(select(AuditSeal.leaf_hash).where(AuditSeal.position == 0))
    return None if first is None else Key(origin_of(first), LOG, public_bytes(signing_key()))


def sign_checkpoint(head: Head | None) -> tuple[str, Key]:
    """Return the head as a signed note, and its key. Ed25519 gives the same note each time, so none is stored."""
    key = find_log_key()
    if head is None or key is None:
        raise RuleBrokenError(_("Nothing is sealed yet. New entries are sealed within seconds."))
    if head.public_key != key.public or not is_signed(head):
        raise RuleBrokenError(_("The newest head was not signed by this installation. Run govern check."))
    checkpoint = Checkpoint(key.name, head.size, head.root)
    return replace(checkpoint, signature=signing_key().sign(checkpoint.body.encode())).note(key), key


def check_mail(kept: Checkpoint) -> tuple[bool, str]:
    """Whether today's log continues a checkpoint, and the sentence that says so. Ends the session's transaction."""
    ours = db.session.scalars(select(AuditHead.public_key).distinct()).all()
    root = db.session.scalar(select(AuditHead.root).where(AuditHead.size == min(kept.size, 2**31 - 1)))
    db.session.rollback()
    if kept.signer(ours) not in ours:
        return False, _("No: this mail is from another cluster, or this record and its key were replaced.")
    if root == kept.root and verify_log().holds:
        return True, _("Yes: today's audit log continues this mail, and no entry that it covers was changed.")
    return False, _("No: since this mail the record was changed, or restored from an older backup.")


def _certifying(decision_id: int) -> Select[int, bytes]:
    """Selects position and payload of the entry that certifies a decision; of one without a certificate, declares."""
    about = AuditEntry.object_kind == "decision", AuditEntry.object_id == str(decision_id)
    statement = select(AuditSeal.position, AuditEntry.payload).join(AuditEntry, AuditEntry.id == AuditSeal.entry_id)
    statement = statement.where(*about, AuditEntry.action.in_(("decision.declared", "decision.certified")))
    return statement.order_by(AuditSeal.position.desc()).limit(1)


def find_decision_entry(decision_id: int) -> Row[int, bytes] | None:
    return db.session.execute(_certifying(decision_id)).first()


def list_cosignatures(decision_id: int) -> Sequence[Cosignature]:
    """The first signature of each witness that covers the decision."""
    position = _certifying(decision_id).with_only_columns(AuditSeal.position).scalar_subquery()
    first = select(Cosignature.key, func.min(Cosignature.size)).where(Cosignature.size > position)
    wanted = tuple_(Cosignature.key, Cosignature.size).in_(first.group_by(Cosignature.key))
    return db.session.scalars(select(Cosignature).where(wanted).order_by(Cosignature.key)).all()


def prove_witnessed(decision_id: int, tree: Tree | None = None) -> dict[str, bytes]:
    """Files that prove a decision's entry under each of these signatures; none where no witness has seen it."""
    entry, signed = find_decision_entry(decision_id), list_cosignatures(decision_id)
    if entry is None or not (signed := [each for each in signed if tree is None or each.size <= tree.size]):
        return {}
    tree, files = tree or load_tree(max(each.size for each in signed)), {"decision.entry": entry.payload}
    for number, each in enumerate(signed, 1):
        proof = proof_text(entry.position, tree.inclusion(entry.position, each.size), each.note + each.line)
        files |= {f"witness-{number}.tlog-proof": proof.encode(), f"witness-{number}.vkey": f"{each.key}\n".encode()}
    return files


def checkpoint_files(head: Head, tree: Tree, folders: dict[str, int]) -> dict[str, bytes]:
    """What a bundle holds in the formats of C2SP; ``folders``: the key of the decision in each."""
    note, key = sign_checkpoint(head)
    note += "".join(db.session.scalars(select(Cosignature.line).filter_by(size=head.size).order_by(Cosignature.key)))
    files = {"checkpoint": note.encode(), "checkpoint.vkey": f"{key}\n".encode()}
    for folder, decision_id in folders.items():
        if entry := find_decision_entry(decision_id):
            proof = proof_text(entry.position, tree.inclusion(entry.position), note)
            own = {"decision.entry": entry.payload, "decision.tlog-proof": proof.encode()}
            files |= {folder + name: data for name, data in (own | prove_witnessed(decision_id, tree)).items()}
    return files
