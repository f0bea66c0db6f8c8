"""Ending evidence or an agreement, and undoing that. Both hold for every clause for which it was offered."""

from collections.abc import Callable, Sequence
from datetime import date, timedelta
from uuid import uuid4

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import shown
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.actions.evidence import lock_unended, mail_about_agreement
from govern.standards.actions.gaps import store_gaps
from govern.standards.mails import MailText
from govern.standards.models import Evidence
from govern.standards.queries.evidence import is_same_as, lock_evidence
from govern.standards.rules.commitments import Proof


def end_evidence(actor: Actor, proof: Proof, last_day: date | None = None) -> None:
    """End evidence after its ``last_day``, or at once. A partner who never confirmed it thereby says no."""
    original = lock_unended(proof.original_id)
    today = today_here()
    if last_day is None:
        last_day = today - timedelta(days=1)
    elif last_day < proof.first:
        raise InputError(_("The end date is before the start date. Change one of them."))
    elif proof.last and last_day >= proof.last:
        raise InputError(
            _("This evidence is already due to expire on %(day)s. Choose an earlier date.", day=shown(proof.last))
        )
    for piece in _list_rows(proof):
        _set_last_day(actor, piece, last_day)
        if last_day < today:
            piece.ended_at = clock.now()
            piece.ended_by = actor.signature
        record(actor, "evidence.ended", "evidence", piece.id, after={"last_day": last_day})
    _tell_sides(actor, proof, "ended", lambda: _write_ending(actor, original, last_day))


def undo_ending(actor: Actor, proof: Proof) -> None:
    """Take back the end that the actor's own side has set. One that the other side has set stays."""
    original = lock_evidence(proof.original_id)
    if original.last_day_set_by(actor.member_id) is None:
        raise RuleBrokenError(_("Only the member that ended the agreement can undo this."))
    today = today_here()
    for piece in _list_rows(proof):
        _set_last_day(actor, piece, None)
        set_by_other = piece.member_ends_on or piece.partner_ends_on
        if set_by_other is None or set_by_other >= today:
            piece.ended_at = None
            piece.ended_by = ""
        record(actor, "evidence.end_undone", "evidence", piece.id)
    _tell_sides(actor, proof, "resumed", lambda: _write_undoing(actor, original))


def _list_rows(proof: Proof) -> Sequence[Evidence]:
    return db.session.scalars(select(Evidence).where(is_same_as(proof)).order_by(Evidence.id)).all()


def _set_last_day(actor: Actor, piece: Evidence, day: date | None) -> None:
    if actor.member_id == piece.member_id:
        piece.member_ends_on = day
    else:
        piece.partner_ends_on = day


def _tell_sides(actor: Actor, proof: Proof, what: str, words: Callable[[], MailText]) -> None:
    piece = _list_rows(proof)[-1]
    if piece.partner_id is None:
        return
    store_gaps(piece.member_id)
    # An agreement can be ended more than once, and each time is news.
    occasion = f"{what}:{uuid4().hex}"
    for side in (piece.member_id, piece.partner_id):
        mail_about_agreement(piece, side, occasion, words, but=actor.user_id)


def _write_ending(actor: Actor, piece: Evidence, last_day: date) -> MailText:
    subject = _("Agreement ended: %(title)s", title=piece.title)
    text = _("%(by)s has ended the agreement. It no longer counts as evidence.", by=actor.signature)
    if piece.ended_at is None:
        subject = _("Agreement ends on %(day)s: %(title)s", day=shown(last_day), title=piece.title)
        text = _(
            "%(by)s has set an end date for the agreement. It will not count as evidence after that date.",
            by=actor.signature,
        )
    elif piece.confirmed_at is None:
        subject = _("Agreement not confirmed: %(title)s", title=piece.title)
    return subject, text, _("See the agreement")


def _write_undoing(actor: Actor, piece: Evidence) -> MailText:
    text = _(
        "%(by)s no longer wants to end the agreement. If you think the agreement no longer applies, you can end "
        "it yourself.",
        by=actor.signature,
    )
    return _("Agreement reinstated: %(title)s", title=piece.title), text, _("See the agreement")
