"""What agreements let departments pay."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response as Redirect

from govern.budgets import actions, rules
from govern.budgets.forms import LimitForm
from govern.budgets.models import Limit
from govern.budgets.queries.limits import get_limit, list_limits
from govern.budgets.queries.lines import list_planned
from govern.budgets.routes import YEAR, bp
from govern.services.cluster.queries import list_departments, today_here
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page


@bp.get(f"/{YEAR}/limits")
@allow(rules.may_read)
def limits(year: int) -> Response:
    """The limits of a year, and a form for the next one."""
    return _page(year, LimitForm(formdata=None, from_year=year))


@bp.post(f"/{YEAR}/limits")
@allow(rules.may_manage)
def add_limit(year: int) -> Response | Redirect:
    """Note what an agreement allows."""
    form = LimitForm().offer([(each.id, each.name) for each in list_departments()])
    if not form.validate_on_submit() or attempt(form, lambda: _add(form)) is None:
        return _page(year, form)
    flash_message(_("The limit is saved. Drafts and amendments are checked against it."))
    return redirect(url_for("budgets.limits", year=form.from_year.data), code=303)


@bp.post("/limits/<int:limit_id>/remove")
@allow(rules.may_manage, limit=get_limit)
def remove_limit(limit: Limit) -> Redirect:
    """Take it away."""
    year = limit.from_year
    actions.remove_limit(actor(), limit)
    flash_message(_("The limit is removed."))
    return redirect(url_for("budgets.limits", year=year), code=303)


def _add(form: LimitForm) -> Limit:
    return actions.add_limit(
        actor(),
        department_id=form.payer.data or None,
        cost=text_value(form.cost),
        on_total=bool(form.on_total.data),
        share=text_value(form.share),
        ceiling_minor=read_amount(text_value(form.ceiling), current_user.cluster.currency),
        document=text_value(form.document),
        proofs=form.proofs.data or (),
        from_year=int(form.from_year.data or today_here().year),
    )


def _page(year: int, form: LimitForm) -> Response:
    form.offer([(each.id, each.name) for each in list_departments()])
    reader = actor().department_id  # a liaison reads no other department's agreement
    found = [each for each in list_limits(year) if reader is None or each.payer in {None, reader}]
    return page(
        "budgets/limits.html",
        form=form,
        year=year,
        limits=found,
        costs=sorted({each.cost for each in found} | {each.cost for each in list_planned(year, today_here())}),
        may_manage=rules.may_manage(actor()),
        currency=current_user.cluster.currency,
    )
