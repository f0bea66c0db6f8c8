"""The addresses of dues that only earlier releases link or post to."""

from functools import partial

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response
from wtforms import StringField, TextAreaField
from wtforms.validators import InputRequired, Length

from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.forgiving import credit_at_once
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.forms.declarations import QueryForm, UnitsForm
from govern.finance.dues.forms.fields import LONG
from govern.finance.dues.forms.invoices import IssueForm, ReplacementForm
from govern.finance.dues.forms.payments import UndoForm
from govern.finance.dues.forms.reductions import ReduceForm
from govern.finance.dues.handlers.runs import YEARS_MAIL, YEARS_RUN
from govern.finance.dues.queries import declarations as queries
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.dues.queries.joiners import first_year_of
from govern.finance.dues.queries.reductions import Reduction
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.years import FiscalYear, get_year
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.declarations import declare_figure, units_page
from govern.finance.dues.routes.figures import warn_of_differences
from govern.finance.dues.routes.reductions import (
    back_href,
    new_reduction_page,
    reduction_page,
    say_reduced,
    submit_reduction,
)
from govern.finance.dues.routes.replacements import correction_page
from govern.finance.dues.routes.sending import say_sent
from govern.finance.dues.routes.years import get_fiscal_year, issue_form, run_in_background, save_figures, start_billing
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.reductions import Cause
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice, is_cancelled, remainder_of
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.forms.books import OnceForm
from govern.kernel import messages
from govern.kernel.errors import RuleBrokenError
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions.exports import start_export
from govern.services.files.models import ExportJob
from govern.web.access import actor, allow
from govern.web.amounts import minor_typed, read_amount
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import PlainForm, Required, attempt, date_value, int_value, submitted, text_value


class CreditNoteForm(UndoForm):
    """A credit note; without an amount over the whole invoice."""

    amount = StringField(_l("Amount"), [Length(max=LONG)])


class WriteOffForm(OnceForm):
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class RecordUnitsForm(UnitsForm):
    """The same posted by the secretariat for a member. No page shows it any more."""

    member = StringField(_l("Member"), [InputRequired(_l("Enter the member's name or code."))])


@bp.route("/statements/<int:member_id>/write-off", methods=["GET", "POST"])
@allow(may_manage_dues, member=get_member)
def write_off(member: Member) -> Response:
    """Write off the oldest debt."""
    if request.method != "POST":
        return new_reduction_page(member, invoice=None, cause=Cause.WRITE_OFF)
    form = WriteOffForm()

    def read() -> Reduction:
        minor = minor_typed(text_value(form.amount), get_cluster().currency)
        return Reduction(Cause.WRITE_OFF, member, minor, text_value(form.reason))

    return submit_reduction(form, read, back_href(member, None)) or _show_refused(form, member, None, Cause.WRITE_OFF)


def credit_bill(invoice: Invoice) -> Response:
    """Answer ``dues.cancel`` for a bill. A post issues a credit note at once."""
    member = get_member(invoice.member_id)
    if request.method != "POST":
        return new_reduction_page(member, invoice, Cause.CREDIT)
    form = CreditNoteForm()

    def act() -> Reduction:
        lock_accounts()
        minor = read_amount(text_value(form.amount), invoice.currency)
        if minor is None:
            minor = remainder_of(invoice).amount_minor
        reduction = Reduction(Cause.CREDIT, member, minor, text_value(form.reason), invoice)
        key = form.key("credit note", actor().user_id, invoice.id)
        credit_at_once(actor(), reduction, on=date_value(form.on), key=key)
        return reduction

    if form.validate_on_submit() and (done := attempt(form, act)):
        say_reduced(done)
        return redirect(back_href(member, invoice), code=303)
    return _show_refused(form, member, invoice, Cause.CREDIT)


def _show_refused(released: FlaskForm, member: Member, invoice: Invoice | None, cause: Cause) -> Response:
    """Show what was posted to a released address on the one page, with why it was refused."""
    form = ReduceForm(formdata=None, cause=cause, amount=released["amount"].data, reason=released["reason"].data)
    form.form_errors = [*released.form_errors, *(error for field in released for error in field.errors)]
    return reduction_page(form, member, invoice)


@bp.route("/invoices/<int:invoice_id>/reissue", methods=["GET", "POST"])
@allow(may_manage_dues, invoice=get_invoice)
def reissue(invoice: Invoice) -> Response:
    """Correct an invoice that is cancelled already."""
    form = IssueForm()

    def act() -> Invoice:
        if not is_cancelled(invoice):
            raise RuleBrokenError(_("Bill %(number)s is still valid. Cancel it first.", number=invoice.number))
        key = form.key("reissue", actor().user_id, invoice.id)
        return correct_invoice(actor(), invoice, Basis.TARIFF, reason="", on=date_value(form.issued_on), key=key)

    if form.validate_on_submit() and (replacement := attempt(form, act)):
        say_sent([replacement])
        return redirect(url_for("dues.invoice", invoice_id=replacement.id), code=303)
    return correction_page(invoice, ReplacementForm(formdata=None, obj=get_member(invoice.member_id)), form)


@bp.post("/units/record")
@allow(may_manage_dues)
def record_units() -> Response:
    """Record one figure that the secretariat knows of a member."""
    form = RecordUnitsForm()
    this_year = today_here().year
    asked = {*queries.list_asked(this_year), *queries.list_asked(this_year + 1)}
    form.unit.choices = [SelectChoice(name, name) for name in asked]
    if submitted(form, lambda: declare_figure(form, get_payer(text_value(form.member))), _("Saved.")):
        warn_of_differences(int_value(form.year))
        return redirect(url_for("dues.units"), code=303)
    # The page has no such fields that the errors could point to.
    refused = PlainForm(formdata=None)
    refused.form_errors = [*form.form_errors]
    for field in form:
        refused.form_errors += [f"{field.label.text}: {error}" for error in field.errors]
    return units_page(refused, QueryForm(formdata=None))


@bp.post("/joiners/<int:member_id>/figures")
@allow(may_manage_dues, member=get_member)
def joiner_figures(member: Member) -> Response:
    return save_figures(get_year(first_year_of(member.joined_on, today_here())))


@bp.post("/years/<int:year_id>/invoices")
@allow(may_manage_dues, year=get_fiscal_year)
def issue(year: FiscalYear) -> Response:
    """Issue an invoice for every assessment that has none, in the background, and send nothing."""
    form = issue_form()
    back = url_for("dues.year", year_id=year.year)
    start = partial(start_billing, year, form, YEARS_RUN, total=len(year.unbilled), back=back)
    return run_in_background(year, form, start)


@bp.post("/years/<int:year_id>/send")
@allow(may_manage_dues, year=get_fiscal_year)
def send_year(year: FiscalYear) -> Response:
    """Mail the open invoices that nobody has sent, in the background, and issue none."""
    return run_in_background(year, PlainForm(), lambda: _mail(year))


def _mail(year: FiscalYear) -> ExportJob:
    """Start the background job that mails the year's invoices which were never sent, and return it."""
    title = messages.gettext("Bills for %(year)s", year=str(year.year))
    back = url_for("dues.year", year_id=year.year)
    total = len(list_unsent(year.year, today_here()))
    return start_export(
        actor(), YEARS_MAIL, title, arguments={"year": year.year}, total=total, back=back, for_staff=True
    )
