"""The list of booked lines, from which a booking is looked up or corrected."""

from flask import request, url_for
from werkzeug.wrappers import Response

from govern.finance.banking.queries.booked import matches_search, name_bookings
from govern.finance.banking.queries.lines import PER_PAGE, list_booked
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.rules.access import may_manage_bank, may_read_bank
from govern.kernel.texts import printable
from govern.services.cluster.queries import get_cluster
from govern.web.access import actor, allow
from govern.web.amounts import read_amounts
from govern.web.pages import page

LONGEST_SEARCH = 100


@bp.get("/booked")
@allow(may_read_bank)
def booked() -> Response:
    text = printable(request.args.get("q", "")).strip()[:LONGEST_SEARCH]
    conditions = []
    if text:
        amounts, _faults = read_amounts({"q": text.lstrip("-\N{MINUS SIGN}")}, get_cluster().currency)
        conditions.append(matches_search(text, amounts.get("q")))
    rows = list_booked(*conditions, before=request.args.get("before", type=int))
    older = None
    if len(rows) > PER_PAGE:
        rows = rows[:PER_PAGE]
        older = url_for("banking.booked", before=rows[-1].line.id, q=text or None)
    booked_as = name_bookings([row.line.id for row in rows])
    return page(
        "banking/booked.html", rows=rows, older=older, q=text, booked_as=booked_as, manages=may_manage_bank(actor())
    )
