"""Dues as the board knows them: sums, and no member's figures."""

from flask import Response
from flask_login import current_user

from govern.finance.dues import rules
from govern.finance.dues.queries.totals import as_read_by, list_year_totals
from govern.finance.dues.routes import bp
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.pages import page


@bp.get("/totals")
@allow(rules.may_read_totals)
def totals() -> Response:
    """What was asked for, came in and is late, by fiscal year."""
    on, fewest = as_read_by(actor(), today_here())
    return page(
        "dues/totals.html",
        years=list_year_totals(on, fewest),
        on=on,
        fewest=fewest,
        currency=current_user.cluster.currency,
    )
