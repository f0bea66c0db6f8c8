"""What other parts set off in dues: the runs of a year, and tariffs that a motion adopted."""

from collections.abc import Sequence
from datetime import date
from typing import Protocol

from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.actions.tariffs import adopt_decided, withdraw_decided
from govern.finance.dues.queries.invoices import list_unsent
from govern.kernel.actor import Actor
from govern.services.cluster.queries import today_here
from govern.services.files.actions import ExportProgress, Maker

# --- What an adopted motion does to dues.

TARIFF = "tariff"
ADOPTED = "adopted"


class Decided(Protocol):
    """What is read of a decision."""

    number: str
    outcome: str


class Subject(Protocol):
    """What is read of a subject of the motion: for a drafted tariff its kind and the draft's key as its code."""

    @property
    def kind(self) -> str: ...

    @property
    def code(self) -> str: ...


def adopt_tariffs(decision: Decided, _vote: object, _profile: object, subjects: Sequence[Subject]) -> None:
    """Put every drafted tariff in force that an adopted motion names."""
    if decision.outcome != ADOPTED:
        return
    for subject in subjects:
        if subject.kind == TARIFF and subject.code.isascii() and subject.code.isdigit():
            adopt_decided(int(subject.code), number=decision.number)


def withdraw_tariffs(actor: Actor, decision: Decided, _reason: str) -> list[str]:
    """Take what an annulled decision had put in force out of force."""
    return withdraw_decided(actor, number=decision.number)


# --- The runs of a year for the worker.

INVOICES_A_STEP = 50


def next_invoices(step: ExportProgress) -> int:
    """Issue some invoices of the year's run, for an export of kind ``YEARS_RUN``; a second run finds nothing to do."""
    issued_on = date.fromisoformat(step.arguments["issued_on"])
    return len(issue_invoices(step.actor, step.arguments["year"], issued_on=issued_on, most=INVOICES_A_STEP))


def next_mails(step: ExportProgress) -> int:
    """Send some invoices of the year that nobody has sent, for an export of kind ``YEARS_MAIL``."""
    on = today_here()
    return len(send_invoices(step.actor, list_unsent(step.arguments["year"], on, limit=INVOICES_A_STEP), on=on))


def next_bills(step: ExportProgress) -> int:
    """Issue some invoices of the year and send them, for an export of kind ``YEARS_BILLS``."""
    return max(next_invoices(step), next_mails(step))


YEARS_RUN, YEARS_MAIL, YEARS_BILLS = "dues.years_run", "dues.years_mail", "dues.years_bills"
MAKERS = {
    YEARS_BILLS: Maker(write=next_bills),
    YEARS_RUN: Maker(write=next_invoices),
    YEARS_MAIL: Maker(write=next_mails),
}
"""What the worker does in steps for dues."""
