"""Who pays, and what agreements let them pay."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response as Redirect

from govern.budgets import actions, rules
from govern.budgets.forms import LimitForm, PayerForm
from govern.budgets.models import Limit
from govern.budgets.queries.limits import get_limit, list_limits
from govern.budgets.routes import YEAR, bp
from govern.budgets.rules.limits import list_kinds, name_of_kind
from govern.services.cluster import actions as cluster_actions
from govern.services.cluster.queries import list_payers, today_here
from govern.services.cluster.rules import may_administer
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import attempt, flash_message, submitted, text_value
from govern.web.pages import page


@bp.get(f"/{YEAR}/limits")
@allow(rules.may_read)
def limits(year: int) -> Response:
    """The limits of a year, and a form for the next one."""
    return _limits_page(year, LimitForm(formdata=None, from_year=year))


@bp.post(f"/{YEAR}/limits")
@allow(rules.may_manage)
def add_limit(year: int) -> Response | Redirect:
    """Note what an agreement allows."""
    form = _offer(LimitForm(), year)
    if not form.validate_on_submit() or attempt(form, lambda: _add(form)) is None:
        return _limits_page(year, form)
    flash_message(_("The limit is saved. Drafts and amendments are checked against it."))
    return redirect(url_for("budgets.limits", year=form.from_year.data), code=303)


@bp.post("/limits/<int:limit_id>/remove")
@allow(rules.may_manage, limit=get_limit)
def remove_limit(limit: Limit) -> Redirect:
    """Take it away."""
    year = limit.from_year
    actions.remove_limit(actor(), limit)
    flash_message(_("Removed."))
    return redirect(url_for("budgets.limits", year=year), code=303)


def _add(form: LimitForm) -> Limit:
    return actions.add_limit(
        actor(),
        department_id=form.payer.data or None,
        cost=text_value(form.new_cost) or text_value(form.cost),
        on_total=bool(form.on_total.data),
        share=text_value(form.share),
        ceiling_minor=read_amount(text_value(form.ceiling), current_user.cluster.currency),
        document=text_value(form.document),
        proofs=form.proofs.data or (),
        from_year=int(form.from_year.data or today_here().year),
    )


def _offer(form: LimitForm, year: int) -> LimitForm:
    return form.offer([(each.id, each.name) for each in list_payers()], list_kinds(list_limits(year)))


def _limits_page(year: int, form: LimitForm) -> Response:
    reader = actor().department_id  # a liaison reads no other department's agreement
    return page(
        "budgets/limits.html",
        form=_offer(form, year),
        year=year,
        limits=[each for each in list_limits(year) if reader is None or each.payer in {None, reader}],
        payers=list_payers(),
        name_of_kind=name_of_kind,
        may_manage=rules.may_manage(actor()),
        may_rename=may_administer(actor()),
        currency=current_user.cluster.currency,
    )


@bp.route(f"/{YEAR}/payers/new", methods=["GET", "POST"])
@allow(rules.may_manage)
def new_payer(year: int) -> Response | Redirect:
    """Add a city or a sponsor."""
    form = PayerForm()

    def act() -> None:
        cluster_actions.add_payer(actor(), name=text_value(form.name), public=form.public.data)

    if submitted(form, act, _("The payer is added. It has a column in every draft.")):
        return redirect(url_for("budgets.limits", year=year), code=303)
    return page("budgets/new_payer.html", form=form, year=year)
