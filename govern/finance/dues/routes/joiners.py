"""The first invoices of a new member: any missing figure, the amounts, and then issuing and sending."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug import Response

from govern.finance.dues.actions.declarations import record_missing
from govern.finance.dues.actions.invoicing import charge_joiner
from govern.finance.dues.forms.figures import read_missing
from govern.finance.dues.forms.invoices import YearIssueForm
from govern.finance.dues.queries.joiners import list_missing_of, plan_first_bills
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.sending import say_sent
from govern.finance.dues.routes.years import figures_form, issue_form, prepare_issue
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbering import awaits_numbering
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, date_value, flash_message, text_value
from govern.web.pages import page


@bp.route("/joiners/<int:member_id>", methods=["GET", "POST"])
@allow(may_manage_dues, member=get_member)
def joiner(member: Member) -> Response:
    form = issue_form()

    def act() -> list[Invoice]:
        prepare_issue(form)
        # With this key, a form that is sent twice issues the invoices once.
        key = form.key("joiner", actor().user_id, member.id)
        seen = request.form.get("seen", "")
        return charge_joiner(actor(), member, issued_on=date_value(form.issued_on), key=key, seen=seen)

    invoices = attempt(form, act) if form.validate_on_submit() else None
    if invoices is None:
        return _preview(member, form)
    if invoices:
        say_sent(invoices)
    else:
        flash_message(_("There is nothing to pay."))
    return redirect(url_for("members.show", member_id=member.id) + "#dues", code=303)


@bp.post("/joiners/<int:member_id>/figures")
@allow(may_manage_dues, member=get_member)
def joiner_figures(member: Member) -> Response:
    today = today_here()
    missing = list_missing_of(member.id, today.year)
    form = figures_form(missing)
    filled = [(figure, text_value(form[figure.field])) for figure in missing]

    def keep() -> None:
        record_missing(actor(), read_missing(filled, today.year), year=today.year, on=today)

    if form.validate_on_submit() and accepted(form, keep):
        return redirect(url_for("dues.joiner", member_id=member.id), code=303)
    return page("dues/joiner.html", form=form, member=member, missing=missing, figures=form)


def _preview(member: Member, form: YearIssueForm) -> Response:
    today = today_here()
    try:
        first = plan_first_bills(member.id, date_value(form.issued_on))
    except RuleBrokenError as refused:
        return page("dues/joiner.html", form=form, member=member, missing=[], faults=[str(refused)])
    except InputError as refused:
        missing = list_missing_of(member.id, today.year)
        figures = figures_form(missing, formdata=None)
        return page(
            "dues/joiner.html", form=form, member=member, missing=missing, figures=figures, faults=refused.faults
        )
    return page(
        "dues/joiner.html",
        form=form,
        issue=form,
        member=member,
        missing=[],
        faults=[],
        first=first,
        today=today,
        contacts=contacts_of([member.id], today).get(member.id, []),
        numbering_year=today.year if awaits_numbering(today.year) else None,
    )
