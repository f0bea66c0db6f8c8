"""The pages for who pays, and what their agreements let them pay."""

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets.actions import limits as limits_actions
from govern.budgets.forms.limits import LimitForm, PayerForm
from govern.budgets.models import Limit
from govern.budgets.queries.limits import get_limit, list_limits
from govern.budgets.routes.blueprint import YEAR, bp
from govern.budgets.rules.access import may_manage_budgets, may_read_budgets
from govern.budgets.rules.limits import list_kinds, name_of_kind
from govern.services.cluster import actions as cluster_actions
from govern.services.cluster.queries import list_payers
from govern.services.cluster.rules.settings import may_change_settings
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import flash_message, int_value, submitted, text_value
from govern.web.pages import page


@bp.get(f"/{YEAR}/limits")
@allow(may_read_budgets)
def limits(year: int) -> Response:
    """Show the limits of a year, and a form to add one."""
    return _limits_page(year, LimitForm(formdata=None, from_year=year))


@bp.post(f"/{YEAR}/limits")
@allow(may_manage_budgets)
def add_limit(year: int) -> Response:
    form = _offer(LimitForm(), year)
    if submitted(
        form,
        lambda: _add(form),
        _("The limit has been saved. Draft budgets and amendments will be checked against it."),
    ):
        return redirect(url_for("budgets.limits", year=form.from_year.data), code=303)
    return _limits_page(year, form)


@bp.post("/limits/<int:limit_id>/remove")
@allow(may_manage_budgets, limit=get_limit)
def remove_limit(limit: Limit) -> Response:
    year = limit.from_year
    limits_actions.remove_limit(actor(), limit)
    flash_message(_("Removed."))
    return redirect(url_for("budgets.limits", year=year), code=303)


def _add(form: LimitForm) -> Limit:
    return limits_actions.add_limit(
        actor(),
        department_id=form.payer.data or None,
        cost=text_value(form.new_cost) or text_value(form.cost),
        on_total=bool(form.on_total.data),
        share=text_value(form.share),
        ceiling_minor=read_amount(text_value(form.ceiling), current_user.cluster.currency),
        document=text_value(form.document),
        proofs=form.proofs.data or (),
        from_year=int_value(form.from_year),
    )


def _offer(form: LimitForm, year: int) -> LimitForm:
    return form.offer([(payer.id, payer.name) for payer in list_payers()], list_kinds(list_limits(year)))


def _limits_page(year: int, form: LimitForm) -> Response:
    # A liaison reads no other department's agreement. Everybody else acts for no department, and reads all.
    reader = actor().department_id
    return page(
        "budgets/limits.html",
        form=_offer(form, year),
        year=year,
        limits=[limit for limit in list_limits(year) if reader is None or limit.payer in {None, reader}],
        payers=list_payers(),
        name_of_kind=name_of_kind,
        may_manage=may_manage_budgets(actor()),
        may_rename=may_change_settings(actor()),
        currency=current_user.cluster.currency,
    )


@bp.route(f"/{YEAR}/payers/new", methods=["GET", "POST"])
@allow(may_manage_budgets)
def new_payer(year: int) -> Response:
    form = PayerForm()

    def act() -> None:
        cluster_actions.add_payer(actor(), name=text_value(form.name), public=form.public.data)

    if submitted(form, act, _("The funder has been added. It now has its own column in every draft budget.")):
        return redirect(url_for("budgets.limits", year=year), code=303)
    return page("budgets/new_payer.html", form=form, year=year)
