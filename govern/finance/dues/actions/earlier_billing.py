"""Record who was invoiced for a year before Govern, so that nobody is asked twice."""

from collections.abc import Set
from datetime import date

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.models import EarlierBilling
from govern.finance.dues.queries.unbilled import list_earlier_billing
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
