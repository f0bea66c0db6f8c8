"""The addresses of the overview that only earlier releases link or post to."""

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.finance.ledger.rules.access import may_read_books
from govern.overview.forms import MERGED, LeavingForm
from govern.overview.routes.accounts import get_year
from govern.overview.routes.blueprint import bp
from govern.overview.routes.leaving import record_or_show
from govern.overview.rules.access import may_open_home
from govern.people.members.queries.register import Card, get_card
from govern.people.members.rules.access import may_manage_members
from govern.web.access import allow


@bp.post("/ledger/years/<int:year_id>/pdf")
@allow(may_read_books, year=get_year)
def make_accounts(year: int) -> Response:
    """Answer the form of earlier releases. Without their annex, the accounts are never too long to wait for."""
    return redirect(url_for("overview.accounts_pdf", year_id=year), code=303)


@bp.post("/members/<int:member_id>/merge")
@allow(may_manage_members, member=get_card)
def merge(member: Card) -> Response:
    """Record a merger. The form sent to this address does not say how the member leaves."""
    fields = request.form.copy()
    fields["how"] = MERGED
    return record_or_show(member, LeavingForm(fields))


@bp.get("/to-do/menu/<entry>")
@allow(may_open_home)
def counted_items(entry: str) -> Response:  # noqa: ARG001
    """Lead from the address of an earlier release to Home, which lists everything that the menu counts."""
    return redirect(url_for(".home"), code=303)
