"""Record what departments promise to give, and mark help in kind as received."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import exists

from govern.extensions import db
from govern.finance.ledger.models import Promise
from govern.finance.ledger.queries.chart import get_fund
from govern.finance.ledger.queries.promises import is_by_hand
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.editing import change_and_record
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion


def record_promise(  # noqa: PLR0913 - the fields of a promise
    actor: Actor, *, department_id: int, fund: str, what: str, document: str, parts: Sequence[tuple[date, int]]
) -> list[Promise]:
    """Record what a department promised. ``parts`` are (day, minor units), with 0 for help in kind."""
    if not what.strip() or not document.strip():
        raise InputError(_("Enter what was awarded and the document that confirms it."))
    if not parts or any(minor < 0 for _day, minor in parts):
        raise InputError(_("Enter the date and amount of each instalment."))
    # What a department has paid is read from the income of its funds. Help in kind needs no fund of its own.
    if get_fund(fund).department_id != department_id and any(minor for _day, minor in parts):
        raise InputError(
            _(
                "Choose a fund that belongs to this funder, so that the accounts show what the funder has paid. "
                "You can add one under Funds."
            )
        )
    common = {"department_id": department_id, "fund_code": fund, "what": what.strip(), "document": document.strip()}
    currency = get_cluster().currency
    promises = [
        Promise(**common, amount_minor=minor, currency=currency, promised_on=day) for day, minor in sorted(parts)
    ]
    db.session.add_all(promises)
    db.session.flush()
    for promise in promises:
        after = common | {"amount_minor": promise.amount_minor, "promised_on": promise.promised_on}
        record(actor, "promise.recorded", "promise", promise.id, after=after)
    return promises


def note_delivery(actor: Actor, promise: Promise, *, on: date, proof: str, today: date) -> None:
    """Mark a department's promised help in kind as received on ``on``; ``proof`` says what shows it.

    Money is not marked this way: it counts as received when it is booked as income of its fund.
    """
    if not is_by_hand(promise, get_fund(promise.fund_code)):
        raise RuleBrokenError(_("Record this money as income in the grant's fund. It will then count as received."))
    if promise.delivered_on is not None:
        raise RuleBrokenError(_("This contribution has already been marked as received."))
    if on > today:
        raise InputError(_("Choose today or an earlier date."))
    promise.delivered_on = on
    promise.proof = proof.strip()
    db.session.flush()
    record(actor, "promise.delivered", "promise", promise.id, after={"on": on, "proof": promise.proof})


def undo_delivery(actor: Actor, promise: Promise) -> None:
    """Take back the mark that promised help was received, unless its fund is closed by now."""
    if promise.delivered_on is None:
        raise RuleBrokenError(_("This contribution has not been marked as received."))
    if get_fund(promise.fund_code).closed_on is not None:
        raise RuleBrokenError(_("This fund has already been closed."))
    before = {"on": promise.delivered_on, "proof": promise.proof}
    promise.delivered_on = None
    promise.proof = ""
    db.session.flush()
    record(actor, "promise.reopened", "promise", promise.id, before=before)


def change_promise(actor: Actor, promise: Promise, *, what: str, document: str, promised_on: date) -> None:
    change_and_record(
        actor, "promise.changed", promise, {"what": what, "document": document, "promised_on": promised_on}
    )


def deletion_of_promise(promise: Promise) -> Deletion:
    is_received = exists().where(Promise.id == promise.id, Promise.delivered_on.is_not(None))
    return Deletion(promise, promise.what, uses=[(_("Confirmation of receipt"), is_received)])


def delete_promise(actor: Actor, promise: Promise) -> None:
    """Delete one instalment. What the department has paid stays in the books, and covers its other promises."""
    delete_unused(deletion_of_promise(promise))
    before = {"what": promise.what, "amount_minor": promise.amount_minor, "promised_on": promise.promised_on}
    record(actor, "promise.deleted", "promise", promise.id, before=before)
