"""Offering earlier evidence for clauses that must be answered again."""

from collections.abc import Collection, Sequence
from functools import partial

from flask_babel import gettext as _
from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.services.attachments.actions import carry_papers
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.shape import Item, Listing
from govern.standards.actions.answers import answer_clauses, recount
from govern.standards.actions.evidence import link_questions, mail_about_agreement
from govern.standards.mails import MailText
from govern.standards.models import Evidence, MemberLetter
from govern.standards.queries.commitments import Party, open_book
from govern.standards.queries.evidence import concerns
from govern.standards.queries.questions import Question
from govern.standards.rules.commitments import Proof

_COPIED = (
    "member_id",
    "title",
    "licence_id",
    "partner_id",
    "confirmed_at",
    "confirmation_letter_id",
    "covers_from",
    "covers_to",
    "member_ends_on",
    "partner_ends_on",
)


def offer_again(
    actor: Actor,
    member: Party,
    *,
    evidence_ids: Collection[str],
    keys: Collection[str],
    letter: MemberLetter | None = None,
) -> None:
    """Have this evidence checked for the questions with these keys, and say "we comply" to those that wait."""
    # The other side may be offering or ending the same agreement.
    db.session.execute(select(Evidence.id).where(concerns(member.id)).order_by(Evidence.id).with_for_update())
    proofs: dict[str, Proof] = {}
    lines = []
    for line in open_book(today_here(), member.id).lines_of(member):
        chosen = {str(proof.id): proof for proof in line.offers if str(proof.id) in evidence_ids}
        if chosen and line.question.key in keys:
            proofs |= chosen
            lines.append(line)
    if not lines or set(proofs) != set(evidence_ids) or {line.question.key for line in lines} != set(keys):
        raise RuleBrokenError(_("This evidence has already been submitted, or can no longer be used for this clause."))
    for proof in proofs.values():
        _copy(actor, member, proof, [line.question for line in lines if proof in line.offers], letter)
    answer_clauses(actor, member.id, [line.question for line in lines if line.waits], letter=letter)
    recount(member.id)


def _copy(
    actor: Actor, member: Party, proof: Proof, questions: Sequence[Question], letter: MemberLetter | None
) -> None:
    """Store evidence once more, unchecked. The earlier row keeps its verdict for the clauses that it still proves."""
    earlier = fetch(Evidence, proof.id)
    values = {name: getattr(earlier, name) for name in _COPIED}
    values["letter_id"] = letter.id if letter else None
    piece = Evidence(original_id=proof.original_id, added_at=clock.now(), added_by=actor.signature, **values)
    db.session.add(piece)
    db.session.flush()
    link_questions(piece, questions)
    record(actor, "evidence.offered_again", "evidence", piece.id, after={"member": member.id, "earlier": earlier.id})
    carry_papers(actor, "evidence", earlier.id, piece.id)
    if other_side := proof.other_side(member.id):
        mail_about_agreement(piece, other_side, "offered", partial(_write_offer, member.name, piece.title, questions))


def _write_offer(name: str, title: str, questions: Sequence[Question]) -> MailText:
    subject = _("%(name)s has resubmitted its agreement with you for a new edition", name=name)
    text = _("You do not need to confirm “%(title)s” again. If the agreement no longer applies, end it.", title=title)
    clauses = [Item(f"{each.clause.code} {each.clause.words}", note=each.adopted.standard.title) for each in questions]
    return subject, [text, Listing(clauses, _("Evidence for"))], _("See the agreement")
