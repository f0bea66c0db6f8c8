"""Opening a fiscal year with a preview, issuing its invoices; tariffs."""

from collections.abc import Callable
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.actions import assessing
from govern.finance.dues.actions.assessing import renew_unbilled
from govern.finance.dues.forms.figures import Grid
from govern.finance.dues.forms.invoices import FirstIssueForm, YearIssueForm
from govern.finance.dues.handlers.runs import YEARS_BILLS
from govern.finance.dues.models import Assessment
from govern.finance.dues.queries.declarations import list_drafts, list_unclear_amounts
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.queries.small_amount import find_small_amount
from govern.finance.dues.queries.tariff_corrections import list_corrected_years
from govern.finance.dues.queries.tariff_wording import words_of
from govern.finance.dues.queries.tariffs import engine_of, find_tariff, list_tariffs
from govern.finance.dues.queries.unbilled import first_unbilled, may_be_billed_earlier
from govern.finance.dues.queries.unsent import list_unreached
from govern.finance.dues.queries.years import FiscalYear, get_year, list_no_longer_billed
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.figures import save_grid
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger, may_read_tariffs
from govern.finance.dues.rules.billing import AMOUNTS_CHANGED
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.numbering import confirm_numbering
from govern.finance.invoices.handlers.papers import INVOICES_ZIP
from govern.finance.invoices.queries.invoices import count_issued
from govern.finance.invoices.queries.numbering import awaits_numbering, check_numbering
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.queries.payers import contacts_of
from govern.finance.invoices.queries.taxes import taxes_of
from govern.finance.invoices.rules.sender import Sender, check_payable, may_be_paid
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.rules.periods import check_open
from govern.kernel import messages
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions.exports import start_export
from govern.services.files.models import ExportJob
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import PlainForm, attempt, date_value, flash_message
from govern.web.pages import page
from govern.web.pdf import list_unprintable

FIRST_YEAR = 1900
LAST_YEAR = 2200
FAULTS_SHOWN = 20


def possible_year(year: int) -> int:
    """Return the year or, if the books cannot hold it, the nearest that they can."""
    return min(max(year, FIRST_YEAR), LAST_YEAR)


def get_fiscal_year(year: int) -> FiscalYear:
    return get_year(possible_year(year))


@bp.get("/years")
@allow(may_read_ledger)
def go_to_year() -> Response:
    """The page of the year that was chosen, or of the first that is not billed."""
    year = request.args.get("year", type=int) or first_unbilled(today_here())
    return redirect(url_for("dues.year", year_id=year), code=303)


@bp.get("/years/<int:year_id>")
@allow(may_read_ledger, year=get_fiscal_year)
def year(year: FiscalYear) -> Response:
    """What the invoices of the year will say before anything is written, what is still missing, and what was sent."""
    return _year_page(year, PlainForm(formdata=None))


def _year_page(fiscal_year: FiscalYear, form: FlaskForm) -> Response:
    """Show a fiscal year: what its invoices will say, which figures are missing, and what was sent.

    ``form`` is the one that was sent, with its errors.
    """
    names = [entry.member.name for entry in fiscal_year.projected] + [
        row.name for row in (*fiscal_year.unbilled, *fiscal_year.unsent)
    ]
    sender = sender_on(today_here())
    # Only what is unpaid comes in as an opening balance, so Govern cannot tell who was invoiced. It has to ask.
    is_answered = request.method == "POST" or request.args.get("earlier") == "no"
    has_bills = any(row.invoice_id for row in fiscal_year.done)
    drafts = []
    small_minor = 0
    if fiscal_year.projected and not fiscal_year.done and not fiscal_year.missing:
        drafts = [draft for draft in list_drafts() if draft.from_year == fiscal_year.year]
        small_minor = find_small_amount(today_here()) or 0
    return page(
        "dues/year.html",
        drafts=drafts,
        by_periods=fiscal_year.tariff is not None and not engine_of(fiscal_year.tariff).is_yearly,
        small_minor=small_minor,
        asks_earlier=not (is_answered or has_bills) and may_be_billed_earlier(fiscal_year.year),
        numbering_year=today_here().year if awaits_numbering(today_here().year) else None,
        form=form,
        issue=form if isinstance(form, YearIssueForm) or fiscal_year.missing else _issue_form(formdata=None),
        grid=_grid_of(fiscal_year),
        found=fiscal_year,
        ticked=_list_ticked(fiscal_year),
        differences=list_differences(fiscal_year.year, [row.Assessment for row in fiscal_year.done]),
        unclear=list_unclear_amounts(fiscal_year.year) if fiscal_year.done else [],
        no_longer_billed=list_no_longer_billed(fiscal_year.year) if fiscal_year.waiting else [],
        by_post=_list_by_post(fiscal_year),
        unreached=list_unreached(fiscal_year.year, today_here()) if has_bills else [],
        sender=sender,
        exempt=_list_exempt(fiscal_year, sender),
        # The page warns of names with letters that no installed font has.
        unprintable=list_unprintable([get_cluster().name, *names]),
        currency=get_cluster().currency,
        manages=may_manage_dues(actor()),
    )


def _list_ticked(year: FiscalYear) -> list[int]:
    """Return the ids of the members whose joining fee is ticked: as it was sent, or else as it is proposed."""
    if "offered" not in request.form:
        return [fee.payer.member_id for fee in year.proposed_fees]
    sent = request.form.getlist("joining", type=int)
    return [fee.payer.member_id for fee in year.joining_fees if fee.payer.member_id in sent]


def _check_fees_were_seen(year: FiscalYear) -> None:
    """Refuse a page that is older than a new member. Its dues would go out, and its joining fee be forgotten."""
    offered = request.form.get("offered", "").split()
    if any(str(fee.payer.member_id) not in offered for fee in year.proposed_fees):
        raise RuleBrokenError(AMOUNTS_CHANGED)


def _list_exempt(year: FiscalYear, sender: Sender) -> list[str]:
    """Name the members still to be billed whose invoices will bear no tax, though those of the others do."""
    names = {one.member.member_id: one.member.name for one in year.to_bill if one.computation.amount_minor}
    names |= {row.Assessment.member_id: row.name for row in year.unbilled}
    taxes = taxes_of(list(names), sender)
    return [name for member_id, name in names.items() if taxes[member_id].exemption]


def _list_by_post(year: FiscalYear) -> list[str]:
    """Name the members still to be billed whom no mail can reach."""
    names = {one.member.member_id: one.member.name for one in year.to_bill}
    contacts = contacts_of(names, today_here()) if names else {}
    return [name for key, name in names.items() if not contacts.get(key)]


def _issue_form(**given: Any) -> YearIssueForm:
    """Return the form for the day of issue. While invoices could not say who bills and how to pay, it asks that too."""
    sender = sender_on(today_here())
    form = YearIssueForm(**given) if may_be_paid(sender) else FirstIssueForm(**given)
    form.issued_on.data = form.issued_on.data or today_here()
    if isinstance(form, FirstIssueForm) and not form.is_submitted():
        form.fill(sender)
    return form


def _grid_of(year: FiscalYear) -> Grid:
    return Grid(year.missing, year.year, url_for("dues.record_figures", year_id=year.year), request.form)


@bp.post("/years/<int:year_id>/figures")
@allow(may_manage_dues, year=get_fiscal_year)
def record_figures(year: FiscalYear) -> Response:
    """Record the figures that were typed for members that had not declared theirs; empty fields stay missing."""
    form = PlainForm()
    if save_grid(_grid_of(year), form):
        return redirect(url_for("dues.year", year_id=year.year), code=303)
    return _year_page(year, form)


def _run_in_background(year: FiscalYear, form: FlaskForm, start: Callable[[], ExportJob]) -> Response:
    """Go to the progress of what ``start`` gives to the worker, or show why it was refused."""
    if form.validate_on_submit() and (export := attempt(form, start)):
        return redirect(url_for("files.show", export_id=export.id), code=303)
    return _year_page(get_year(year.year), form)


@bp.post("/years/<int:year_id>/bill")
@allow(may_manage_dues, year=get_fiscal_year)
def bill(year: FiscalYear) -> Response:
    """Assess everybody, issue every invoice and send it: the action of the year, in the background."""
    form = _issue_form()
    return _run_in_background(year, form, lambda: _bill(year, form))


def _bill(year: FiscalYear, form: YearIssueForm) -> ExportJob:
    """Calculate everybody's dues for the year, and start the background job that issues and mails the invoices.

    What would make that job fail is refused first.
    """
    # Afterwards the user returns to the year's page if members without an address need their invoice by post.
    back = url_for("dues.year", year_id=year.year) if _list_by_post(year) else url_for("dues.index", year=year.year)
    _prepare_issue(form)
    _check_fees_were_seen(year)
    joining_for = _list_ticked(year)
    # Where no bill waits, the job still has to make active those who have nothing to pay.
    total = (year.waiting + len(joining_for)) or len(year.admitted_for_nothing)
    # Figures or reliefs may have changed since the dues were calculated.
    renew_unbilled(actor(), year.year)
    arguments = {"year": year.year, "issued_on": date_value(form.issued_on).isoformat(), "joining_for": joining_for}
    title = messages.gettext("Invoices for %(year)s", year=str(year.year))
    export = start_export(actor(), YEARS_BILLS, title, arguments=arguments, total=total, back=back, for_staff=True)
    _open(year)
    return export


def _prepare_issue(form: YearIssueForm) -> None:
    """Store what the form asked before the first invoice, and refuse whatever would make issuing fail."""
    if isinstance(form, FirstIssueForm):
        set_billing(actor(), form.read(sender_on(today_here())), from_day=today_here())
    check_payable(sender_on(date_value(form.issued_on)))
    _continue_numbers(form)
    check_numbering(date_value(form.issued_on).year)
    check_open(date_value(form.issued_on), closed_through())


def _continue_numbers(form: YearIssueForm) -> None:
    """Take this year's last invoice number from the form, unless somebody has given it meanwhile."""
    this_year = today_here().year
    if not awaits_numbering(this_year):
        return
    if form.last_number.data is None:
        raise InputError(messages.gettext("Enter your last invoice number, or 0 if there is none."))
    confirm_numbering(actor(), this_year, form.last_number.data, invoices_only=True)


@bp.post("/years/<int:year_id>/open")
@allow(may_manage_dues, year=get_fiscal_year)
def open_year(year: FiscalYear) -> Response:
    """Calculate and store the dues of every member for the year, without issuing invoices."""
    form = PlainForm()
    assessments = attempt(form, lambda: _open(year)) if form.validate_on_submit() else None
    if assessments is None:
        return _year_page(get_year(year.year), form)
    flash_message(
        ngettext(
            "Dues have been calculated for %(num)s member.",
            "Dues have been calculated for %(num)s members.",
            len(assessments),
        )
    )
    return redirect(url_for("dues.year", year_id=year.year), code=303)


def _open(year: FiscalYear) -> list[Assessment]:
    try:
        return assessing.open_year(actor(), year.year)
    except InputError as refused:
        raise InputError(few(refused.faults)) from None


def few(faults: list[str]) -> list[str]:
    """The first faults and how many more there are: nobody reads hundreds of them above a page."""
    more = len(faults) - FAULTS_SHOWN
    return faults if more <= 0 else [*faults[:FAULTS_SHOWN], _("and %(count)s more", count=more)]


@bp.post("/years/<int:year_id>/zip")
@allow(may_read_ledger, year=get_fiscal_year)
def zip_invoices(year: FiscalYear) -> Response:
    """Every invoice and credit note of the year as PDF, in the background."""
    return _run_in_background(year, PlainForm(), lambda: _zip(year))


def _zip(year: FiscalYear) -> ExportJob:
    title = messages.gettext("Invoices for %(year)s as PDF", year=str(year.year))
    back = url_for("dues.year", year_id=year.year)
    total = count_issued(year.year)
    return start_export(actor(), INVOICES_ZIP, title, arguments={"year": year.year}, total=total, back=back)


@bp.get("/tariffs")
@allow(may_read_tariffs)
def tariffs() -> Response:
    """Show a tariff in words: the one that the address names, or else the newest.

    The others and the drafts are listed.
    """
    every = list_tariffs()
    shown = next((tariff for tariff in every if str(tariff.id) == request.args.get("tariff")), None)
    shown = shown or (every[0] if every else None)
    return page(
        "dues/tariffs.html",
        tariffs=every,
        small_minor=find_small_amount(today_here()),
        shown=shown,
        is_corrected=shown is not None and find_tariff(shown.from_year) is not shown,
        billed_years=list_corrected_years(shown.from_year) if shown else [],
        words=words_of(shown) if shown else None,
        manages=may_manage_dues(actor()),
        drafts=list_drafts() if may_read_ledger(actor()) else [],
    )
