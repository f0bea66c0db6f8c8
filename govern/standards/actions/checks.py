"""Accept or return evidence, grant or refuse requests, and name who does both."""

from functools import partial

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.actions import record
from govern.standards.actions.evidence import recount
from govern.standards.mails import Said, tell_member
from govern.standards.models import Answer, Checked, Evidence, Standard
from govern.standards.queries.evidence import lock_evidence
from govern.standards.rules.commitments import Verdict


def check_evidence(actor: Actor, evidence_id: int, verdict: Verdict, note: str = "") -> None:
    """From now on it shows its clauses, or counts for nothing; the member hears why. A verdict can be changed."""
    piece = lock_evidence(evidence_id)
    if piece.ended_at is not None:
        raise RuleBrokenError(_("%(by)s has already ended it.", by=piece.ended_by))
    if piece.partner_id is not None and piece.confirmed_at is None:
        raise RuleBrokenError(_("The other member has not confirmed this agreement yet."))
    was_returned = piece.verdict is Verdict.RETURNED
    _note(actor, piece, verdict, note)
    record(actor, f"evidence.{verdict}", "evidence", piece.id, after={"note": piece.check_note})
    if verdict is Verdict.RETURNED or was_returned:
        key, page = f"evidence-{verdict}:{piece.id}:{piece.checked_at}", f"/standards/evidence/{piece.id}"
        tell_member(piece.member_id, key, page, partial(_checked, piece, piece.check_note))
        if piece.partner_id is not None:  # the note may speak of files that the other side does not read
            tell_member(piece.partner_id, key, page, partial(_checked, piece, ""))


def check_request(actor: Actor, answer: Answer, verdict: Verdict, note: str = "") -> None:
    """Grant an exception or "does not apply to us", or ask the member for another answer."""
    _note(actor, answer, verdict, note)
    record(actor, f"request.{verdict}", "commitment", answer.id, after={"note": answer.check_note})
    recount(answer.member_id)
    page = f"/standards/commitments/{answer.member_id}"
    tell_member(answer.member_id, f"request:{answer.id}:{verdict}:{answer.checked_at}", page, partial(_decided, answer))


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
    return subject, f"{text}\n\n{note}".rstrip(), _("See the evidence")


def _decided(answer: Answer) -> Said:
    code, by, note = answer.code, answer.checked_by, answer.check_note
    if answer.verdict is Verdict.ACCEPTED:
        text = _("%(by)s has granted it.", by=by) + f"\n\n{note}".rstrip()
        return _("Your request on %(code)s is granted", code=code), text, _("Our commitments")
    text = _("%(by)s has not accepted it.", by=by) + f"\n\n{note}"
    return _("Your request on %(code)s is refused", code=code), text, _("Answer")
