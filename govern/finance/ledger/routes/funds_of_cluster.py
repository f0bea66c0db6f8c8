"""The pages of the funds."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.ledger.actions import chart as chart_actions
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.forms.books import FUND_KINDS, FundForm, NameForm
from govern.finance.ledger.models import Fund
from govern.finance.ledger.queries.chart import get_fund, list_funds
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.rules.access import may_manage_books, may_read_books
from govern.finance.ledger.rules.chart import FundKind
from govern.services.cluster.queries import list_payers, today_here
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow
from govern.web.forms import editing, run_and_flash, submitted, text_value
from govern.web.pages import page


def _funds(form: FundForm) -> Response:
    """Show the funds, in which money is kept apart by purpose, with the ``form`` that adds one."""
    return page(
        "ledger/funds.html",
        form=form,
        funds=list_funds(),
        departments={one.id: one.name for one in list_payers()},
        kinds=FUND_KINDS,
        manages=may_manage_books(actor()),
    )


@bp.get("/funds")
@allow(may_read_books)
def funds() -> Response:
    return _funds(FundForm(formdata=None).offer(list_payers()))


@bp.post("/funds")
@allow(may_manage_books)
def create_fund() -> Response:
    form = FundForm().offer(list_payers())
    if submitted(form, lambda: _add_fund(form), _("Saved.")):
        return redirect(url_for("ledger.funds"), code=303)
    return _funds(form)


def _add_fund(form: FundForm) -> Fund:
    """Add the fund that the validated form describes. Its department is 0 where it belongs to none."""
    kind = FundKind(form.kind.data)
    department = form.department.data or None
    return add_fund(
        actor(), code=text_value(form.code), name=text_value(form.name), kind=kind, department_id=department
    )


@bp.post("/funds/<string:fund_id>/close")
@allow(may_manage_books, fund=get_fund)
def close_fund(fund: Fund) -> Response:
    run_and_flash(lambda: chart_actions.close_fund(actor(), fund, on=today_here()), _("Fund closed"))
    return redirect(url_for("ledger.funds"), code=303)


@bp.route("/funds/<string:fund_id>/edit", methods=["GET", "POST"])
@allow(may_manage_books, fund=get_fund)
def edit_fund(fund: Fund) -> Response:
    form = editing(NameForm, obj=fund)
    back = url_for(".funds")
    if submitted(form, lambda: chart_actions.rename_fund(actor(), fund, name=text_value(form.name)), _("Saved.")):
        return redirect(back, code=303)
    delete_href = url_for(".delete_fund", fund_id=fund.code)
    return page("layouts/edit.html", form=form, name=fund.name, back=back, delete_href=delete_href)


@bp.route("/funds/<string:fund_id>/delete", methods=["GET", "POST"])
@allow(may_manage_books, fund=get_fund)
def delete_fund(fund: Fund) -> Response:
    return deletion_page(
        chart_actions.deletion_of_fund(fund),
        lambda: chart_actions.delete_fund(actor(), fund),
        back=url_for(".funds"),
        ways_on=[(_("Go to Funds to close it"), url_for(".funds"))],
    )
