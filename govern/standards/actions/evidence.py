"""Handing in and confirming evidence and agreements."""

from collections.abc import Callable, Collection, Sequence
from datetime import date
from functools import partial
from uuid import uuid4

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.queries.register import get_member
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.actions.gaps import store_gaps
from govern.standards.mails import MailText, mail_member, note_asked, write_agreement_news
from govern.standards.models import Evidence, EvidenceClause, MemberLetter
from govern.standards.queries.evidence import concerns, in_effect, lock_evidence, out_of_network
from govern.standards.queries.questions import Question
from govern.standards.queries.reach import agreement_topic


def add_evidence(  # noqa: PLR0913 - the fields of a piece of evidence
    actor: Actor,
    member_id: int,
    *,
    title: str,
    covers_from: date,
    covers_to: date | None = None,
    licence_id: int | None = None,
    partner_id: int | None = None,
    questions: Collection[Question],
    files: Sequence[Upload] = (),
    letter: MemberLetter | None = None,
) -> Evidence:
    """Hand in evidence for some questions: files, a licence of the member, or an agreement with a partner.

    The partner is asked to confirm an agreement, which proves nothing until it does.
    """
    if covers_to is not None and covers_to < covers_from:
        raise InputError(_("The end date is before the start date. Change one of them."))
    if not questions:
        raise InputError(_("Choose at least one clause that this evidence supports."))
    if partner_id is not None:
        _check_partner(partner_id, questions)
    values = {
        "title": title.strip(),
        "licence_id": licence_id,
        "partner_id": partner_id,
        "covers_from": covers_from,
        "covers_to": covers_to,
    }
    if letter is not None:
        values["letter_id"] = letter.id
    piece = Evidence(member_id=member_id, added_at=clock.now(), added_by=actor.signature, **values)
    db.session.add(piece)
    db.session.flush()
    link_questions(piece, questions)
    record(actor, "evidence.added", "evidence", piece.id, after={"member": member_id, **values})
    # Evidence that is neither a licence nor an agreement needs a file, and add_papers refuses it without one.
    needs_files = licence_id is None and partner_id is None
    if files or needs_files:
        refused = add_papers(actor, find_place("evidence", piece.id), files).refused
        if refused:
            raise InputError(refused)
    if partner_id is not None:
        _ask_partner(piece, partner_id)
        store_gaps(member_id)
    return piece


def _ask_partner(piece: Evidence, partner_id: int) -> None:
    key = f"agreement-asked:{piece.id}"
    words = partial(_write_request, piece.member.name, piece.title)
    mail_member(partner_id, key, f"/standards/evidence/{piece.id}", words, for_invited=_write_request_to_invited)
    note_asked(partner_id, agreement_topic(piece.id), key)


def link_questions(piece: Evidence, questions: Collection[Question]) -> None:
    for question in questions:
        served = EvidenceClause(
            evidence_id=piece.id,
            standard_id=question.adopted.standard.id,
            edition_id=question.adopted.edition.id,
            code=question.clause.code,
        )
        db.session.add(served)
    db.session.flush()


def _check_partner(partner_id: int, questions: Collection[Question]) -> None:
    partner = get_member(partner_id)
    for question in questions:
        if not question.clause.accepts_partner(partner.category.code):
            raise InputError(
                _(
                    "Clause %(code)s does not allow a partner in the category “%(category)s”. Choose another member.",
                    code=question.clause.code,
                    category=partner.category.name,
                )
            )


def confirm_agreement(actor: Actor, evidence_id: int, letter: MemberLetter | None = None) -> None:
    """Confirm, as the partner or from its ``letter``, that there is such an agreement."""
    piece = lock_unended(evidence_id)
    if piece.confirmed_at is not None:
        raise RuleBrokenError(_("This agreement has already been confirmed."))
    piece.confirmed_at = clock.now()
    after = None
    if letter is not None:
        piece.confirmation_letter_id = letter.id
        after = {"letter_id": letter.id}
    record(actor, "evidence.confirmed", "evidence", piece.id, after=after)
    # An entered confirmation can be undone, and the next one is news again.
    words = partial(_write_confirmation, actor, piece.title, letter)
    mail_about_agreement(piece, piece.member_id, f"confirmed:{uuid4().hex}", words)


def mail_about_agreement(
    piece: Evidence, member_id: int, what: str, words: Callable[[], MailText], *, but: int = 0
) -> None:
    key = f"agreement-{what}:{piece.id}"
    mail_member(member_id, key, f"/standards/evidence/{piece.id}", words, for_invited=write_agreement_news, but=but)


def _write_request(name: str, title: str) -> MailText:
    text = _(
        "%(name)s says that it has the following agreement with you: %(title)s. Is that correct?",
        name=name,
        title=title,
    )
    return _("Confirm an agreement with %(name)s", name=name), text, _("Confirm or refuse")


def _write_request_to_invited() -> MailText:
    text = _("You can confirm the agreement in Govern or by writing to the secretariat.")
    return _("Another member has asked you to confirm an agreement"), text, ""


def _write_confirmation(actor: Actor, title: str, letter: MemberLetter | None) -> MailText:
    text = _(
        "%(by)s has confirmed the agreement. It will count as evidence once it has been checked.", by=actor.signature
    )
    if letter is not None:
        text = _(
            "%(name)s has confirmed the agreement in a letter, which %(by)s has recorded. "
            "The agreement will count as evidence once it has been checked.",
            name=letter.member.name,
            by=actor.signature,
        )
    return _("Your agreement has been confirmed: %(title)s", title=title), text, _("See the agreement")


def lock_unended(evidence_id: int) -> Evidence:
    piece = lock_evidence(evidence_id)
    if piece.ended_at is not None:
        raise RuleBrokenError(_("%(by)s has already marked this evidence as no longer valid.", by=piece.ended_by))
    return piece


def follow_agreements(*member_ids: int) -> None:
    """Tell a member, once, that an agreement does not count because its partner has dropped out of the network.

    Only the agreements in which one of these members is a side are looked at.
    """
    today = today_here()
    statement = select(Evidence).where(concerns(*member_ids), Evidence.confirmed_at.is_not(None), in_effect(today))
    agreements = db.session.scalars(statement.where(Evidence.original_id.is_(None)).order_by(Evidence.id)).all()
    if not agreements:
        return
    out = set(db.session.scalars(out_of_network(today)))
    for piece in agreements:
        remaining = {piece.member_id, piece.partner_id} - out
        left_alone = remaining.pop() if len(remaining) == 1 else None
        if left_alone is not None and left_alone != piece.lapse_told_to:
            gone = piece.member
            if left_alone == piece.member_id and piece.partner:
                gone = piece.partner
            mail_about_agreement(piece, left_alone, f"lapsed-{today}", partial(_write_lapse, gone.name, piece.title))
        # This is cleared when the partner is back, so that a second lapse is told again.
        piece.lapse_told_to = left_alone


def _write_lapse(name: str, title: str) -> MailText:
    text = _(
        "%(name)s has left the cluster, is suspended or has no valid licence. "
        "Your agreement “%(title)s” does not currently count as evidence. Find another partner.",
        name=name,
        title=title,
    )
    return (
        _("Your agreement with %(name)s does not currently count as evidence", name=name),
        text,
        _("See the agreement"),
    )
