"""Undoing the entry of a letter that was a mistake. The log keeps what had been entered."""

from functools import partial
from uuid import uuid4

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import shown
from govern.services.attachments.actions import erase_version
from govern.services.attachments.queries import list_versions
from govern.services.audit.actions import record
from govern.services.deletions.actions import retire_keys
from govern.standards.actions.answers import recount
from govern.standards.actions.gaps import store_gaps
from govern.standards.mails import MailText, mail_member, write_agreement_news
from govern.standards.models import Answer, Evidence, EvidenceClause, MemberLetter
from govern.standards.queries.evidence import concerns
from govern.standards.queries.letters import LETTER_PLACE, get_entry, lock_letter


def undo_entry(actor: Actor, letter: MemberLetter) -> None:
    """Remove what was entered from a letter, and then the letter. What a member did in Govern stays."""
    member_id = lock_letter(letter.id).member_id
    # The other side may be confirming the same agreement.
    db.session.execute(select(Evidence.id).where(concerns(member_id)).order_by(Evidence.id).with_for_update())
    entry = get_entry(letter)
    if not entry.can_be_undone:
        raise RuleBrokenError(_("This entry can no longer be undone."))
    before = {
        "member": member_id,
        "dated_on": letter.dated_on,
        "answers": [answer.id for answer in entry.answers],
        "evidence": [piece.id for piece in entry.evidence],
        "confirmed": [piece.id for piece in entry.confirmations],
    }
    record(actor, "commitment.letter_undone", LETTER_PLACE, letter.id, before=before)

    key = f"commitments-undone:{letter.id}:{uuid4().hex}"
    path = f"/standards/commitments/{member_id}"
    mail_member(member_id, key, path, partial(_write_undoing, actor, letter), passed_on=False)
    agreements = [piece for piece in (*entry.evidence, *entry.confirmations) if piece.partner_id is not None]
    other_ids = [_tell_other_side(actor, letter, piece) for piece in agreements]

    retire_keys(db.metadata.tables[Answer.__tablename__], Answer.letter_id == letter.id)
    for answer in entry.answers:
        db.session.delete(answer)
    for piece in entry.evidence:
        _delete_evidence(actor, piece)
    for piece in entry.confirmations:
        _take_confirmation_back(piece)
    db.session.flush()
    if not entry.staying:
        _delete_with_papers(actor, LETTER_PLACE, letter)
    recount(member_id)
    store_gaps(member_id, *other_ids)


def _delete_evidence(actor: Actor, piece: Evidence) -> None:
    for served in db.session.scalars(select(EvidenceClause).where(EvidenceClause.evidence_id == piece.id)).all():
        db.session.delete(served)
    db.session.flush()
    _delete_with_papers(actor, "evidence", piece)


def _delete_with_papers(actor: Actor, kind: str, row: Evidence | MemberLetter) -> None:
    # The files may be those of another member, so nothing of them stays.
    for paper in list_versions(kind, row.id):
        erase_version(actor, paper)
    table = db.metadata.tables[row.__tablename__]
    retire_keys(table, table.c.id == row.id)
    db.session.delete(row)
    db.session.flush()


def _take_confirmation_back(piece: Evidence) -> None:
    piece.confirmed_at = None
    piece.confirmation_letter_id = None
    piece.lapse_told_to = None
    # The verdict rested on the confirmation.
    piece.verdict = None
    piece.checked_at = None
    piece.checked_by = ""
    piece.check_note = ""


def _tell_other_side(actor: Actor, letter: MemberLetter, piece: Evidence) -> int:
    """Email the other side of an agreement, and return its id."""
    other_id = piece.member_id
    if other_id == letter.member_id and piece.partner_id is not None:
        other_id = piece.partner_id
    key = f"agreement-undone:{piece.id}:{uuid4().hex}"
    words = partial(_write_to_other_side, actor, letter.member.name, piece.title)
    mail_member(other_id, key, f"/standards/commitments/{other_id}", words, for_invited=write_agreement_news)
    return other_id


def _write_undoing(actor: Actor, letter: MemberLetter) -> MailText:
    text = _(
        "%(by)s recorded a letter dated %(day)s for %(name)s by mistake. Check which clauses still need an answer.",
        by=actor.signature,
        day=shown(letter.dated_on),
        name=letter.member.name,
    )
    return _("Record of a letter undone"), text, _("Our commitments")


def _write_to_other_side(actor: Actor, name: str, title: str) -> MailText:
    text = _(
        "%(by)s recorded a letter from %(name)s about your agreement “%(title)s” by mistake. Check whether you "
        "still have the agreements that you need.",
        by=actor.signature,
        name=name,
        title=title,
    )
    return _("Record of a letter undone"), text, _("Our commitments")
