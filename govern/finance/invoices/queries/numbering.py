"""Whether Govern may draw invoice numbers yet.

Only unpaid invoices are imported, so in the year of moving in Govern cannot know which numbers were used on paper.
"""

from datetime import date, time

from sqlalchemy import Select, exists, select

from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import StepMissingError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.services.cluster.models import SetupSkip
from govern.services.cluster.queries import get_cluster
from govern.services.cluster.rules.settings import Past


def step_of_paper_invoices(year: int) -> str:
    """Return the step of setting up which notes that invoices of ``year`` may have been issued outside Govern."""
    return f"invoiced_on_paper_{year}"


def step_of_numbering(year: int) -> str:
    """Return the step of setting up which notes that the last number on paper of ``year`` has been given."""
    return f"numbering_{year}"


def step_of_last_invoice(year: int) -> str:
    """Name the fact that the last invoice number was given, but not that of decisions."""
    return f"last_invoice_{year}"


def is_numbering_confirmed(year: int) -> bool:
    return db.session.get(SetupSkip, step_of_numbering(year)) is not None


def awaits_numbering(year: int) -> bool:
    [(awaits,)] = fetch_rows(_select_awaits_numbering(year, get_cluster().zone))
    return bool(awaits)


@build_once
def _select_awaits_numbering(year: int, zone: str) -> Select[bool]:
    new_year = clock.at_local(date(year, 1, 1), time.min, zone)
    moved_in_since = SetupSkip.step.in_([Past.MOVING_IN, Past.MOVED_IN]) & (SetupSkip.at >= new_year)
    has_past = exists().where(moved_in_since | (SetupSkip.step == step_of_paper_invoices(year)))
    is_answered = exists().where(SetupSkip.step.in_([step_of_numbering(year), step_of_last_invoice(year)]))
    return select(has_past & ~is_answered)


def check_numbering(year: int) -> None:
    """Refuse to give a number of ``year`` that an invoice on paper may have."""
    if awaits_numbering(year):
        raise StepMissingError(
            _("Govern does not know your last invoice number for %(year)s, and could reuse a number.", year=str(year)),
            link=link_to("overview.numbering", year=year),
            label=_("Enter your last invoice number"),
        )
