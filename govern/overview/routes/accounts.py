"""The annual accounts and their annex, on paper and as PDF."""

from typing import Any

from flask import make_response, redirect, url_for
from flask_babel import force_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.rules.access import may_read_ledger
from govern.finance.dues.rules.reductions import CAUSE_NAMES
from govern.finance.ledger.queries.reports import balance_sheets, count_lines
from govern.finance.ledger.rules.access import may_read_books
from govern.kernel import messages
from govern.kernel.errors import NotFoundError
from govern.overview.handlers.accounts import propose_accounts
from govern.overview.queries.accounts import Heading, read_figures, read_heading
from govern.overview.queries.annex import read_annex
from govern.overview.queries.approvals import find_approval
from govern.overview.routes.blueprint import bp
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions.exports import start_export
from govern.services.files.models import ExportJob
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.services.files.rules.exports import ExportFile, ExportProgress, Maker
from govern.voting.votes.routes.drafting import to_opening
from govern.voting.votes.rules.access import may_manage_votes
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt
from govern.web.pages import page
from govern.web.pdf import Document, render, render_document, render_print
from govern.web.years import FIRST_YEAR

ACCOUNTS_TEMPLATE = "overview/accounts.html"
ANNEX_TEMPLATE = "overview/annex.html"
AT_ONCE = 2000
"""The most lines of entries that are printed while somebody waits. More would take longer than a browser waits."""
MOST_SECONDS = 500
MAKING = "overview.accounts"


def get_year(year_id: int) -> int:
    """Return the year in the address, or raise NotFoundError if it has not begun."""
    if not FIRST_YEAR <= year_id <= today_here().year:
        raise NotFoundError
    return year_id


def _accounts_context(year: int) -> dict[str, Any]:
    heading = read_heading(year, today_here())
    figures = read_figures(heading)
    # The accounts are a document of the cluster, so they are in its language whoever prints them.
    with force_locale(get_cluster().locale):
        result_label = str(_("Result for %(year)s", year=year))
    balance_sheet = balance_sheets(figures.balances, result_label).get(heading.currency, {})
    approval = find_approval(year) if heading.closed_at else None
    return _paper_context(heading) | {"found": figures, "balance_sheet": balance_sheet, "approval": approval}


def _annex_context(year: int) -> dict[str, Any]:
    heading = read_heading(year, today_here())
    return _paper_context(heading) | {"found": read_annex(heading), "causes": CAUSE_NAMES}


def _paper_context(heading: Heading) -> dict[str, Any]:
    return {"language": get_cluster().locale, "heading": heading, "sender": heading.sender}


@bp.get("/ledger/years/<int:year_id>")
@allow(may_read_books, year=get_year)
def accounts(year: int) -> Response:
    return make_response(render_print(ACCOUNTS_TEMPLATE, notice=why_no_pdf(), **_accounts_context(year)))


@bp.get("/ledger/years/<int:year_id>/pdf")
@allow(may_read_books, year=get_year)
def accounts_pdf(year: int) -> Response:
    document = Document(render_document(ACCOUNTS_TEMPLATE, **_accounts_context(year)))
    return send_pdf(document, f"accounts-{year}", url_for("overview.accounts", year_id=year))


@bp.post("/ledger/years/<int:year_id>/vote")
@allow(may_manage_votes, year=get_year)
def put_accounts_to_vote(year: int) -> Response:
    return to_opening(propose_accounts(actor(), year))


@bp.get("/ledger/years/<int:year_id>/annex")
@allow(may_read_ledger, year=get_year)
def annex(year: int) -> Response:
    return make_response(render_print(ANNEX_TEMPLATE, notice=why_no_pdf(), **_annex_context(year)))


@bp.get("/ledger/years/<int:year_id>/annex/pdf")
@allow(may_read_ledger, year=get_year)
def annex_pdf(year: int) -> Response:
    """Send the annex as PDF, or offer to make a long one in the background."""
    lines = count_lines(year)
    if lines > AT_ONCE:
        return page("overview/long_annex.html", year=year, lines=lines, form=PlainForm(formdata=None))
    document = Document(render_document(ANNEX_TEMPLATE, **_annex_context(year)))
    return send_pdf(document, f"annex-{year}", url_for("overview.annex", year_id=year))


@bp.post("/ledger/years/<int:year_id>/annex/pdf")
@allow(may_read_ledger, year=get_year)
def make_annex(year: int) -> Response:
    """Have the worker make the PDF, and lead to the page that shows its progress."""
    form = PlainForm()
    if form.validate_on_submit():
        export = attempt(form, lambda: _start(year))
        if export is not None:
            return redirect(url_for("files.show", export_id=export.id), code=303)
    return page("overview/long_annex.html", year=year, lines=count_lines(year), form=form)


def _start(year: int) -> ExportJob:
    title = messages.gettext("Annex to the annual accounts for %(year)s", year=str(year))
    back = url_for("ledger.index")
    return start_export(actor(), MAKING, title, arguments={"year": year}, total=1, back=back)


def make_annex_pdf(step: ExportProgress) -> list[ExportFile]:
    """Make the annex of a long year. The worker calls this."""
    year = step.arguments["year"]
    document = Document(render_document(ANNEX_TEMPLATE, **_annex_context(year)), seconds=MOST_SECONDS)
    return [ExportFile(f"annex-{year}.pdf", render(document))]


ACCOUNTS_MAKERS = {MAKING: Maker(make=make_annex_pdf, alone=True)}
