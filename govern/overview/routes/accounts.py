"""The year on paper: the annual accounts for the assembly and its auditors."""

from typing import Any

from flask import Response, make_response, redirect, url_for
from flask_babel import force_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Answer

from govern.finance.ledger.queries.years import count_lines
from govern.finance.ledger.rules import may_read_books
from govern.kernel import messages
from govern.kernel.errors import NotFoundError
from govern.overview.queries.accounts import read_year
from govern.overview.routes import bp
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions import Maker, Part, Step, start_making
from govern.services.files.models import ExportJob
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.documents import render_document, render_print
from govern.web.forms import PlainForm, attempt
from govern.web.pages import page
from govern.web.pdf import Document, render
from govern.web.years import FIRST_YEAR

TEMPLATE = "overview/accounts.html"
AT_ONCE = 2000
"""Lines of entries that are printed while somebody waits; more take longer than a browser does."""
MOST_SECONDS = 500
MAKING = "overview.accounts"


def _year(year_id: int) -> int:
    """A year that has begun, or NotFoundError."""
    if not FIRST_YEAR <= year_id <= today_here().year:
        raise NotFoundError
    return year_id


def _context(year: int) -> dict[str, Any]:
    language = get_cluster().locale
    with force_locale(language):
        found = read_year(year, today_here(), str(_("Result of %(year)s", year=year)))
    return {"language": language, "found": found, "sender": found.sender}


@bp.get("/ledger/years/<int:year_id>")
@allow(may_read_books, year=_year)
def accounts(year: int) -> Response:
    """The accounts of the year as a page to be printed."""
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(year)))


@bp.get("/ledger/years/<int:year_id>/pdf")
@allow(may_read_books, year=_year)
def accounts_pdf(year: int) -> Answer:
    """The same as one PDF; a long one is offered to be made in the background."""
    lines = count_lines(year)
    if lines > AT_ONCE:
        return page("overview/long_accounts.html", year=year, lines=lines, form=PlainForm(formdata=None))
    document = Document(render_document(TEMPLATE, **_context(year)))
    return send_pdf(document, f"accounts-{year}", url_for("overview.accounts", year_id=year))


@bp.post("/ledger/years/<int:year_id>/pdf")
@allow(may_read_books, year=_year)
def make_accounts(year: int) -> Answer:
    """Make the PDF in the background."""
    form = PlainForm()
    making = attempt(form, lambda: _start(year)) if form.validate_on_submit() else None
    if making is None:
        return page("overview/long_accounts.html", year=year, lines=count_lines(year), form=form)
    return redirect(url_for("files.show", making_id=making.id), code=303)


def _start(year: int) -> ExportJob:
    title = messages.gettext("Annual accounts %(year)s", year=str(year))
    back = url_for("ledger.index")
    return start_making(actor(), MAKING, title, arguments={"year": year}, total=1, back=back)


def make_document(step: Step) -> list[Part]:
    """The PDF, for a making of kind ``MAKING``."""
    year = step.arguments["year"]
    document = Document(render_document(TEMPLATE, **_context(year)), seconds=MOST_SECONDS)
    return [Part(f"accounts-{year}.pdf", render(document))]


MAKERS = {MAKING: Maker(make=make_document, alone=True)}
"""What the worker makes."""
