"""Close a period of the books, and reopen it with the consent of two people."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import text

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Closing
from govern.finance.ledger.queries.periods import begin_of_open, closed_through, digest_of, newest_closing
from govern.finance.ledger.rules.chart import check_name
from govern.finance.ledger.rules.periods import ClosingPoint, check_closing
from govern.finance.ledger.second_person import describe_reopening
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.second_person import check_asked, check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language

# The number the triggers of migration 0008 lock on.
_PERIOD_LOCK = 622_006_964


def _lock_books() -> None:
    """Wait for everybody who is booking, and let nobody else book until the transaction ends.

    Only PostgreSQL needs this; SQLite has one writer at a time anyway.
    """
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _PERIOD_LOCK})


def close_period(  # noqa: PLR0913 - a period, its checklist and what is remarked
    actor: Actor, *, name: str, last_on: date, today: date, points: Sequence[ClosingPoint] = (), remarks: str = ""
) -> Closing:
    """Close every day up to ``last_on``: nothing is booked, changed or renamed there any more.

    ``points``: the checklist as it stands; RuleBrokenError when one of them blocks, the period is not over, or it is
    closed already. What does not hold and does not block is kept with ``remarks``.
    """
    # Nobody may book while the period is checked and hashed.
    _lock_books()
    named = check_name(name)
    check_closing(points, last_on, today, closed_through())
    previous = newest_closing()
    if previous is not None and previous.asked_by_id is not None:
        # Only the last period can be reopened, so nobody could answer that request any more.
        raise RuleBrokenError(
            _(
                "A request to reopen %(name)s is waiting for approval. Respond to the request or withdraw it first.",
                name=previous.name,
            )
        )
    first_on = begin_of_open()
    if first_on is None or first_on > last_on:  # nothing was booked in the period
        first_on = date(last_on.year, 1, 1)
    open_points = [point.text for point in points if not point.holds]
    # With this hash ``govern check`` notices any later change of the closed books.
    count, digest = digest_of(last_on)
    closing = Closing(
        name=named,
        first_on=first_on,
        last_on=last_on,
        entries=count,
        digest=digest,
        closed_at=clock.now(),
        closed_by_id=actor.user_id or 0,
        closed_by=actor.name,
        remarks=" ".join([remarks.strip(), *map(in_cluster_language, open_points)]).strip(),
    )
    db.session.add(closing)
    db.session.flush()
    after = {"name": named, "from": first_on, "to": last_on, "entries": count, "digest": digest}
    record(actor, "period.closed", "closing", closing.id, after=after | {"remarks": closing.remarks})
    signals.period_closed.send(closing, points)
    return closing


def ask_reopening(actor: Actor, closing: Closing, *, reason: str) -> None:
    """Ask for the newest closed period to be reopened; it stays closed until another person does it."""
    _check_newest(closing)
    if closing.asked_by_id is not None:
        raise RuleBrokenError(_("This has already been requested."))
    if not reason.strip():
        raise InputError(_("Enter a reason for reopening the period. It will be shown to the auditors."))
    closing.asked_at = clock.now()
    closing.asked_by_id = actor.user_id or 0
    closing.asked_by = actor.name
    closing.reason = reason.strip()
    db.session.flush()
    record(actor, "period.reopening_asked", "closing", closing.id, after={"reason": closing.reason})
    ask_second_person(describe_reopening(closing))


def keep_closed(actor: Actor, closing: Closing) -> None:
    """Refuse or withdraw the request to reopen a period."""
    _check_newest(closing)
    check_asked(closing.asked_by_id)
    tell_asker_of_refusal(actor, describe_reopening(closing))
    before = {"asked_by": closing.asked_by, "reason": closing.reason}
    closing.asked_at = None
    closing.asked_by_id = None
    closing.asked_by = ""
    closing.reason = ""
    db.session.flush()
    record(actor, "period.kept_closed", "closing", closing.id, before=before)


def reopen_period(actor: Actor, closing: Closing) -> None:
    """Reopen the newest closed period that somebody else asked for."""
    _check_newest(closing)
    check_second_person(actor.user_id or 0, closing.asked_by_id)
    closing.reopened_at = clock.now()
    closing.reopened_by_id = actor.user_id or 0
    closing.reopened_by = actor.name
    db.session.flush()
    after = {"asked_by": closing.asked_by, "reason": closing.reason}
    record(actor, "period.reopened", "closing", closing.id, after=after)
    tell_asker_of_agreement(actor, describe_reopening(closing))


def _check_newest(closing: Closing) -> None:
    """Refuse any but the newest closed period: a closing covers every day up to its last one."""
    db.session.refresh(closing, with_for_update=True)
    newest = newest_closing()
    if newest is None or newest.id != closing.id:
        raise RuleBrokenError(_("Only the last closed period can be reopened."))
