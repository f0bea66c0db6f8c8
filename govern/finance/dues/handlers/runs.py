"""Issue and send the invoices of a year in steps, in the worker."""

from datetime import date

from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.queries.invoices import list_unsent
from govern.services.cluster.queries import today_here
from govern.services.files.rules.exports import ExportProgress, Maker

INVOICES_A_STEP = 50


def next_invoices(step: ExportProgress) -> int:
    """Issue some invoices of the year's run, for an export of kind ``YEARS_RUN``; a second run finds nothing to do."""
    issued_on = date.fromisoformat(step.arguments["issued_on"])
    # A run that an earlier version started has no joining fees.
    joining_for = step.arguments.get("joining_for", [])
    year = step.arguments["year"]
    return len(issue_invoices(step.actor, year, issued_on=issued_on, joining_for=joining_for, most=INVOICES_A_STEP))


def next_mails(step: ExportProgress) -> int:
    """Send some invoices of the year that nobody has sent, for an export of kind ``YEARS_MAIL``."""
    on = today_here()
    return len(send_invoices(step.actor, list_unsent(step.arguments["year"], on, limit=INVOICES_A_STEP), on=on))


def next_bills(step: ExportProgress) -> int:
    """Issue some invoices of the year and send them, for an export of kind ``YEARS_BILLS``."""
    return max(next_invoices(step), next_mails(step))


YEARS_RUN = "dues.years_run"
YEARS_MAIL = "dues.years_mail"
YEARS_BILLS = "dues.years_bills"
MAKERS = {
    YEARS_BILLS: Maker(write=next_bills),
    # Nothing starts these two, but a stored job may be of their kind.
    YEARS_RUN: Maker(write=next_invoices),
    YEARS_MAIL: Maker(write=next_mails),
}
"""What the worker does in steps for dues."""
