"""Sending a department the statement of what became of its money. A statement never changes."""

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import select

from govern.budgets.mails import write_statement_mail
from govern.budgets.models import Budget, Statement, StatementBooking
from govern.budgets.queries.statements import Claim, get_account, list_claims
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.reviews.mails.readers import liaisons_of, send
from govern.services.audit.actions import record


def send_statement(actor: Actor, department_id: int, *, until: date, chosen: Collection[int]) -> Statement:
    """Send a department the ``chosen`` costs up to a day; the others come back in its next statement.

    Every refund and correction of what is claimed goes with them, or alone.
    """
    # The lock lets one statement be written at a time, because its shares depend on those of the one before.
    db.session.scalars(select(Budget).with_for_update()).all()
    account = get_account(department_id)
    claims = list_claims(department_id, until, chosen)
    if not claims and not account.corrections:
        raise InputError(_("Choose at least one expense."))
    _check_not_contested(claims)
    if account.statements:
        previous, _charged = account.statements[-1]
        since = previous.to_on
    else:
        since = min(claim.cost.booked_on for claim in claims)
    figures = account.grant.figures_on(until)
    content = {
        "department": account.department.name,
        "from": since,
        "to": until,
        "agreed": sum(account.agreed.values()),
        "promised": account.promised,
        "paid": figures.paid,
        "repaid": figures.repaid,
        "used": figures.used,
        "unspent": figures.unspent,
        "owed": figures.owed,
        "year_ends": [year._asdict() for year in account.grant.list_years(until)],
        "disputed": account.grant.find_disputed(until),
        "before": account.charged,
        "corrections": [correction._asdict() for correction in account.corrections],
        "costs": [_statement_values(claim) for claim in claims],
    }
    statement = Statement(
        department_id=account.department_id,
        to_on=until,
        content=canonical_text(content),
        sent_at=clock.now(),
        sent_by=actor.signature,
        cost_wordings=canonical_text({str(claim.cost.entry_id): claim.cost.text_wording for claim in claims}),
    )
    db.session.add(statement)
    db.session.flush()
    shares = [{"leg_id": claim.cost.id, "minor": claim.minor} for claim in claims]
    for share in shares:
        db.session.add(StatementBooking(department_id=account.department_id, statement_id=statement.id, **share))
    db.session.flush()
    after = {"department": account.department_id, "content": digest(statement.content), "shares": shares}
    record(actor, "statement.sent", "use_statement", statement.id, after=after)
    letter = partial(write_statement_mail, statement, account.department.name)
    send(f"use:{statement.id}", liaisons_of(statement.department_id), letter)
    return statement


def _check_not_contested(claims: Sequence[Claim]) -> None:
    for claim in claims:
        if claim.is_contested:
            raise RuleBrokenError(
                _("A department has objected to %(code)s.", code=claim.line_name),
                _(
                    "You can claim an expense marked “Objection raised” once the objection is lifted or a new "
                    "amount is agreed."
                ),
            )


def _statement_values(claim: Claim) -> dict[str, Any]:
    """Return a cost as the statement stores it, with the digests of its papers."""
    cost = claim.cost
    booking = cost.Booking
    file_ids = [cost.file_id, *(paper.file_id for paper in claim.papers)]
    return {
        "line": claim.line_name,
        "on": cost.dated_on or cost.booked_on,
        "text": cost.text,
        "bill": ", ".join(filter(None, (booking.supplier, booking.invoice))) or cost.document or "",
        "entry": cost.entry_id,
        "minor": cost.minor,
        "deposit": cost.deposit_minor,
        "share": claim.minor,
        "missing": claim.missing,
        "bank_day": claim.bank_day,
        "held": booking.held,
        "papers": [{"name": paper.name, "sha256": paper.sha256} for paper in claim.papers],
        "files": [file_id for file_id in file_ids if file_id],
    }
