"""Hand in, confirm and end evidence and agreements; accept or return them, and answer requests."""

from collections.abc import Callable, Collection, Sequence
from datetime import date
from functools import partial

from flask_babel import gettext as _
from sqlalchemy import delete, select

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.queries.register import get_member
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.shape import Quote
from govern.standards.mails import Said, tell
from govern.standards.models import Answer, Checked, Evidence, EvidenceClause, Standard, Waiting
from govern.standards.queries.commitments import count_waiting, find_party, open_book
from govern.standards.queries.evidence import concerns, in_effect, lock_evidence, out_of_network
from govern.standards.queries.questions import Question
from govern.standards.rules.commitments import Choice, Verdict, check_answer
from govern.tasks.rules import Owner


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
) -> Evidence:
    """Let one thing prove clauses: files, a licence of the member, or what a partner confirms.

    The partner's people are asked by mail and on Home; until they say yes it proves nothing.
    """
    if covers_to is not None and covers_to < covers_from:
        raise InputError(_("The last day lies before the first. Change one of them."))
    if not questions:
        raise InputError(_("Choose at least one clause that it proves."))
    values = {"title": title.strip(), "licence_id": licence_id, "partner_id": partner_id}
    covers = {"covers_from": covers_from, "covers_to": covers_to}
    piece = Evidence(member_id=member_id, **values, **covers, added_at=clock.now(), added_by=actor.signature)
    db.session.add(piece)
    db.session.flush()
    for each in questions:
        named = {"standard_id": each.held.standard.id, "edition_id": each.held.edition.id, "code": each.clause.code}
        db.session.add(EvidenceClause(evidence_id=piece.id, **named))
    db.session.flush()
    record(actor, "evidence.added", "evidence", piece.id, after={"member": member_id, **values, **covers})
    if files or (licence_id is None and partner_id is None):
        refused = add_papers(actor, find_place("evidence", piece.id), files).refused
        if refused:
            raise InputError(refused)
    if partner_id is not None:
        name = get_member(member_id).name
        _tell(piece, partner_id, "asked", lambda: _asked(name, piece.title))
    return piece


def confirm(actor: Actor, evidence_id: int) -> None:
    """The partner says that there is such an agreement."""
    piece = _open(evidence_id)
    if piece.confirmed_at is not None:
        raise RuleBrokenError(_("This agreement is already confirmed."))
    piece.confirmed_at = clock.now()
    record(actor, "evidence.confirmed", "evidence", piece.id)
    _tell(piece, piece.member_id, "confirmed", lambda: _confirmed(actor, piece.title))


def end(actor: Actor, evidence_id: int) -> None:
    """From now on it proves nothing: one of both sides ends it, or the partner says that there is no such agreement."""
    piece = _open(evidence_id)
    piece.ended_at, piece.ended_by = clock.now(), actor.signature
    record(actor, "evidence.ended", "evidence", piece.id)
    if piece.partner_id is not None:
        for side in (piece.member_id, piece.partner_id):
            _tell(piece, side, "ended", lambda: _ended(actor, piece), but=actor.user_id)


def _tell(piece: Evidence, member_id: int, what: str, words: Callable[[], Said], *, but: int = 0) -> None:
    tell(Owner(member_id=member_id), f"agreement-{what}:{piece.id}", f"/standards/evidence/{piece.id}", words, but=but)


def _asked(name: str, title: str) -> Said:
    text = _("%(name)s says that you have this agreement: %(title)s. Is that right?", name=name, title=title)
    return _("%(name)s asks you to confirm an agreement", name=name), text, _("Confirm or refuse")


def _confirmed(actor: Actor, title: str) -> Said:
    text = _("%(by)s has confirmed it. You can now use it as evidence.", by=actor.signature)
    return _("Your agreement is confirmed: %(title)s", title=title), text, _("See the agreement")


def _ended(actor: Actor, piece: Evidence) -> Said:
    text = _("%(by)s has ended it. It no longer counts as evidence.", by=actor.signature)
    if piece.confirmed_at is None:
        return _("Agreement not confirmed: %(title)s", title=piece.title), text, _("See the agreement")
    return _("Agreement ended: %(title)s", title=piece.title), text, _("See the agreement")


def _open(evidence_id: int) -> Evidence:
    piece = lock_evidence(evidence_id)
    if piece.ended_at is not None:
        raise RuleBrokenError(_("%(by)s has already ended it.", by=piece.ended_by))
    return piece


def follow_agreements(*member_ids: int) -> None:
    """Tell the other side of these members' agreements once when its partner drops out of the network."""
    today = today_here()
    standing = concerns(*member_ids), Evidence.confirmed_at.is_not(None), in_effect(today)
    agreements = db.session.scalars(select(Evidence).where(*standing).order_by(Evidence.id)).all()
    out = set(db.session.scalars(out_of_network(today))) if agreements else set()
    for piece in agreements:
        staying = {piece.member_id, piece.partner_id} - out
        alone = staying.pop() if len(staying) == 1 else None
        if alone is not None and alone != piece.lapse_told_to:
            gone = piece.partner if alone == piece.member_id and piece.partner else piece.member
            _tell(piece, alone, f"lapsed-{today}", partial(_lapsed, gone.name, piece.title))
        piece.lapse_told_to = alone


def _lapsed(name: str, title: str) -> Said:
    text = _(
        "%(name)s has left the cluster, is suspended or has no valid licence. Your agreement “%(title)s” does not "
        "count now. Find another partner.",
        name=name,
        title=title,
    )
    return _("Your agreement with %(name)s does not count now", name=name), text, _("See the agreement")


def answer_clauses(  # noqa: PLR0913 - the parts of an answer
    actor: Actor,
    member_id: int,
    questions: Sequence[Question],
    choice: Choice = Choice.KEPT,
    *,
    until: date | None = None,
    reason: str = "",
) -> list[Answer]:
    """Give one answer to each of ``questions``; earlier answers stay."""
    check_answer(choice, until, reason, today_here())
    said = {
        "choice": choice,
        "until": until if choice is Choice.EXCEPTION else None,
        "reason": "" if choice is Choice.KEPT else reason.strip(),
    }
    given = {"member_id": member_id, "given_at": clock.now(), "given_by": actor.signature}
    answers = [
        Answer(standard_id=each.held.standard.id, code=each.clause.code, words_hash=each.key, **said, **given)
        for each in questions
    ]
    db.session.add_all(answers)
    db.session.flush()
    for each, answer in zip(questions, answers, strict=True):
        told = {"member": member_id, "standard": each.held.standard.code, "clause": answer.code, "words": each.key}
        record(actor, "commitment.given", "commitment", answer.id, after=told | said)
    return answers


def recount(*member_ids: int) -> None:
    """Note how many clauses wait for the answers of these members."""
    if not member_ids:
        return
    book = open_book(today_here(), *member_ids)
    db.session.execute(delete(Waiting).where(Waiting.member_id.in_(member_ids)))
    for member in map(find_party, member_ids):
        for standard_id, (due_on, clauses) in count_waiting(member, book.lines_of(member)).items():
            values = {"due_on": due_on, "clauses": clauses}
            # Two people of one member may answer at the same time.
            added = upsert_into(Waiting).values(member_id=member.id, standard_id=standard_id, **values)
            db.session.execute(added.on_conflict_do_update(index_elements=["member_id", "standard_id"], set_=values))


def check_evidence(actor: Actor, evidence_id: int, verdict: Verdict, note: str = "") -> None:
    """From now on it shows its clauses, or counts for nothing; the member hears why. A verdict can be changed."""
    piece = _open(evidence_id)
    if piece.partner_id is not None and piece.confirmed_at is None:
        raise RuleBrokenError(_("The other member has not confirmed this agreement yet."))
    was_returned = piece.verdict is Verdict.RETURNED
    _note(actor, piece, verdict, note)
    record(actor, f"evidence.{verdict}", "evidence", piece.id, after={"note": piece.check_note})
    if verdict is Verdict.RETURNED or was_returned:
        key, page = f"evidence-{verdict}:{piece.id}:{piece.checked_at}", f"/standards/evidence/{piece.id}"
        tell(Owner(member_id=piece.member_id), key, page, partial(_checked, piece, piece.check_note))
        if piece.partner_id is not None:  # the note may speak of files that the other side does not read
            tell(Owner(member_id=piece.partner_id), key, page, partial(_checked, piece, ""))


def check_request(actor: Actor, answer: Answer, verdict: Verdict, note: str = "") -> None:
    """Grant an exception or "does not apply to us", or ask the member for another answer."""
    _note(actor, answer, verdict, note)
    record(actor, f"request.{verdict}", "commitment", answer.id, after={"note": answer.check_note})
    recount(answer.member_id)
    key, page = f"request:{answer.id}:{verdict}:{answer.checked_at}", f"/standards/commitments/{answer.member_id}"
    tell(Owner(member_id=answer.member_id), key, page, partial(_decided, answer))


def name_checker(actor: Actor, standard: Standard, user_id: int | None) -> None:
    """Let this person check beside the secretariat; None: the secretariat alone."""
    before, standard.checker_id = standard.checker_id, user_id
    record(actor, "standard.checker_named", "standard", standard.id, before={"user": before}, after={"user": user_id})


def _note(actor: Actor, checked: Checked, verdict: Verdict, note: str) -> None:
    if checked.verdict is verdict:
        raise RuleBrokenError(_("%(by)s has already decided so.", by=checked.checked_by))
    if verdict is Verdict.RETURNED and not note.strip():
        raise InputError(_("Say why, so that the member knows what to do."))
    checked.verdict, checked.check_note = verdict, note.strip()
    checked.checked_at, checked.checked_by = clock.now(), actor.signature


def _checked(piece: Evidence, note: str) -> Said:
    subject = _("Evidence returned: %(title)s", title=piece.title)
    text = _("%(by)s has not accepted it.", by=piece.checked_by)
    if piece.verdict is Verdict.ACCEPTED:
        subject = _("Evidence accepted: %(title)s", title=piece.title)
        text = _("%(by)s has accepted it after all.", by=piece.checked_by)
    return subject, [text, Quote(note)], _("See the evidence")


def _decided(answer: Answer) -> Said:
    code, by, note = answer.code, answer.checked_by, answer.check_note
    if answer.verdict is Verdict.ACCEPTED:
        text = _("%(by)s has granted it.", by=by)
        return _("Your request on %(code)s is granted", code=code), [text, Quote(note)], _("Our commitments")
    text = _("%(by)s has not accepted it.", by=by)
    return _("Your request on %(code)s is refused", code=code), [text, Quote(note)], _("Answer")
