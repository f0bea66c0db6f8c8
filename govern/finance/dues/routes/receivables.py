"""Aged receivables: what members owed on a day."""

from decimal import Decimal

from werkzeug.wrappers import Response

from govern.finance.dues import rules
from govern.finance.dues.queries.statements import by_band, list_receivables
from govern.finance.dues.routes import bp
from govern.finance.ledger.routes.reports import day_of
from govern.kernel.currency import major_text
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_table
from govern.web.access import allow
from govern.web.pages import page
from govern.web.sheets import Cell

HEAD = ("member", "name", "not due", "1-30 days", "31-60 days", "61-90 days", "over 90 days", "total", "currency")


@bp.get("/receivables")
@allow(rules.may_read_ledger)
def receivables() -> Response:
    """Who owed what on a day, by how late it was."""
    on = day_of("on", today_here())
    rows = list_receivables(on)
    return page("dues/receivables.html", rows=rows, bands=by_band(rows), on=on, currency=get_cluster().currency)


@bp.get("/receivables/file")
@allow(rules.may_read_ledger)
def receivables_file() -> Response:
    """The same as CSV, or as a workbook (``?file=xlsx``)."""
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [
            row.code,
            row.name,
            *(Decimal(major_text(minor, row.currency)) for minor in (*row.bands, row.total)),
            row.currency,
        ]
        for row in list_receivables(on)
    ]
    return send_table(f"receivables-{on}", HEAD, rows)
