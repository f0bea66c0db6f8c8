"""Keeping the annual accounts as they are when their year is closed."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import date

from govern.extensions import db
from govern.finance.ledger.models import Closing
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.kernel.canonical import canonical_text
from govern.overview.models import ClosedYear
from govern.overview.queries.accounts import work_out_figures


def keep_accounts(closing: Closing, points: Sequence[ClosingPoint]) -> None:
    """Store the figures of each year whose last day the closing covers."""
    typed = {point.compared_account: point.real_minor for point in points if point.real_minor is not None}
    for year in range(closing.first_on.year, closing.last_on.year + 1):
        last = date(year, 12, 31)
        if last <= closing.last_on:
            # Balances are typed for the last day of the closing only.
            figures = work_out_figures(last, typed if last == closing.last_on else {})
            db.session.add(ClosedYear(closing_id=closing.id, year=year, figures=canonical_text(asdict(figures))))
    db.session.flush()
