"""Accepting or returning evidence, and deciding on requests for exceptions."""

from functools import partial

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.shape import Quote
from govern.standards.actions.answers import recount
from govern.standards.actions.evidence import lock_unended
from govern.standards.actions.gaps import store_gaps
from govern.standards.mails import MailText, ask_to_accept, mail_member, note_asked
from govern.standards.models import Answer, Checked, Evidence, Standard
from govern.standards.queries.reach import answers_topic
from govern.standards.rules.commitments import ANSWER_PERIOD, Choice, Verdict


def check_evidence(actor: Actor, evidence_id: int, verdict: Verdict, note: str = "") -> None:
    """Accept evidence, or return it so that it counts for nothing. A verdict can be changed later."""
    piece = lock_unended(evidence_id)
    if piece.partner_id is not None and piece.confirmed_at is None:
        raise RuleBrokenError(_("The other member has not confirmed this agreement yet."))
    was_returned = piece.verdict is Verdict.RETURNED
    _store_verdict(actor, piece, verdict, note)
    record(actor, f"evidence.{verdict}", "evidence", piece.id, after={"note": piece.check_note})
    if piece.partner_id is not None:
        store_gaps(piece.member_id)
    # A plain acceptance needs no email.
    if verdict is Verdict.RETURNED or was_returned:
        key = f"evidence-{verdict}:{piece.id}:{piece.checked_at}"
        path = f"/standards/evidence/{piece.id}"
        untitled = partial(_write_verdict_to_invited, verdict)
        mail_member(piece.member_id, key, path, partial(_write_verdict, piece, piece.check_note), for_invited=untitled)
        if piece.partner_id is not None:
            # The note is left out, as it may speak of files that the other side cannot read.
            mail_member(piece.partner_id, key, path, partial(_write_verdict, piece, ""), for_invited=untitled)


def check_request(actor: Actor, answer: Answer, verdict: Verdict, note: str = "") -> None:
    """Grant a request for an exception or an exemption, or refuse it, so that the member must answer again."""
    _store_verdict(actor, answer, verdict, note)
    record(actor, f"request.{verdict}", "commitment", answer.id, after={"note": answer.check_note})
    recount(answer.member_id)
    if answer.choice is Choice.EXEMPT:
        store_gaps(answer.member_id)
    key = f"request:{answer.id}:{verdict}:{answer.checked_at}"
    path = f"/standards/commitments/{answer.member_id}"
    words = partial(_write_decision, answer, with_note=True)
    mail_member(answer.member_id, key, path, words, for_invited=partial(words, with_note=False))
    if verdict is Verdict.RETURNED:
        note_asked(answer.member_id, answers_topic(answer.member_id, today_here() + ANSWER_PERIOD), key)


def name_checker(actor: Actor, standard: Standard, user_id: int | None) -> None:
    """Let this person check evidence and requests beside the secretariat or, for None, the secretariat alone."""
    before = {"user": standard.checker_id}
    standard.checker_id = user_id
    record(actor, "standard.checker_named", "standard", standard.id, before=before, after={"user": user_id})


def _store_verdict(actor: Actor, checked: Checked, verdict: Verdict, note: str) -> None:
    if checked.verdict is verdict:
        raise RuleBrokenError(_("%(by)s has already made this decision.", by=checked.checked_by))
    if verdict is Verdict.RETURNED and not note.strip():
        raise InputError(_("Give a reason so that the member knows what to do."))
    checked.verdict = verdict
    checked.check_note = note.strip()
    checked.checked_at = clock.now()
    checked.checked_by = actor.signature


def _write_verdict(piece: Evidence, note: str) -> MailText:
    subject = _("Evidence returned: %(title)s", title=piece.title)
    text = _("%(by)s has not accepted the evidence.", by=piece.checked_by)
    if piece.verdict is Verdict.ACCEPTED:
        subject = _("Evidence accepted: %(title)s", title=piece.title)
        text = _("%(by)s has accepted the evidence after all.", by=piece.checked_by)
    return subject, [text, Quote(note)], _("See the evidence")


def _write_verdict_to_invited(verdict: Verdict) -> MailText:
    subject = _("Evidence accepted") if verdict is Verdict.ACCEPTED else _("Evidence returned")
    return subject, ask_to_accept(), ""


def _write_decision(answer: Answer, *, with_note: bool) -> MailText:
    if answer.verdict is Verdict.ACCEPTED:
        subject = _("Your request about %(code)s has been granted", code=answer.code)
        text = _("%(by)s has granted the request.", by=answer.checked_by)
        button = _("Our commitments")
    else:
        subject = _("Your request about %(code)s has been refused", code=answer.code)
        text = _("%(by)s has not accepted the evidence.", by=answer.checked_by)
        button = _("Answer")
    return subject, [text, Quote(answer.check_note) if with_note else ask_to_accept()], button
