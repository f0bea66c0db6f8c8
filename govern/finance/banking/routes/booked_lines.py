"""The list of booked lines, from which a booking is looked up or undone."""

from flask import request, url_for
from werkzeug.wrappers import Response

from govern.finance.banking.queries.lines import PER_PAGE, list_booked
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.rules.access import may_manage_bank
from govern.web.access import allow
from govern.web.pages import page


@bp.get("/booked")
@allow(may_manage_bank)
def booked() -> Response:
    rows = list_booked(before=request.args.get("before", type=int))
    older = None
    if len(rows) > PER_PAGE:
        rows = rows[:PER_PAGE]
        older = url_for("banking.booked", before=rows[-1].line.id)
    return page("banking/booked.html", rows=rows, older=older)
