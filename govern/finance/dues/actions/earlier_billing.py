"""Record who was invoiced for a year before Govern, so that nobody is asked twice."""

from collections.abc import Set
from datetime import date

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.models import EarlierBilling
from govern.finance.dues.queries.unbilled import list_earlier_billing
from govern.finance.dues.rules.earlier_billing import propose_resuming_day
from govern.finance.invoices.actions.numbering import note_paper_invoices
from govern.finance.invoices.queries.invoices import list_billed
from govern.kernel.actor import Actor
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def set_billed_earlier(actor: Actor, year: int, member_ids: Set[int], resumes_on: date | None = None) -> None:
    """Let exactly these members count as invoiced for ``year``, or for its periods before ``resumes_on``.

    It books nothing. Members that Govern has billed stay as they are, because their bills go by it.
    """
    lock_accounts()
    billed_here = list_billed(year)
    for earlier in list_earlier_billing(year):
        if earlier.member_id not in member_ids and earlier.member_id not in billed_here:
            db.session.delete(earlier)
    for member_id in sorted(member_ids - billed_here):
        db.session.merge(EarlierBilling(year=year, member_id=member_id, resumes_on=resumes_on))
    if member_ids:
        # Next year's dues may have gone out under this year's numbers, or under next year's.
        note_paper_invoices(today_here().year)
        note_paper_invoices(year)
    db.session.flush()
    after = {"members": sorted(member_ids), "resumes_on": resumes_on}
    record(actor, "year.billed_earlier", "fiscal_year", year, after=after)


def follow_period(actor: Actor, document: engine.Tariff, year: int) -> None:
    """Fit an answer about earlier billing to a tariff with another period, by which nothing is assessed yet.

    It was given without that period in mind, and "the whole year" would leave the remaining months unbilled. The
    year's page shows the day that is proposed instead, before any bill goes out.
    """
    member_ids = {earlier.member_id for earlier in list_earlier_billing(year)}
    if member_ids:
        set_billed_earlier(actor, year, member_ids, propose_resuming_day(document, year, today_here()))
