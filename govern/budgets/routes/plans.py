"""The budget of a year as a page and as a sheet; who pays, and what agreements let them pay."""

from collections.abc import Sequence
from decimal import Decimal

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets import actions, rules
from govern.budgets.forms import LimitForm, PayerForm
from govern.budgets.models import Limit
from govern.budgets.queries.plans import get_limit, list_limits, list_planned, list_undecided, list_years, read_years
from govern.budgets.queries.spending import list_usage
from govern.budgets.routes import YEAR, bp
from govern.budgets.routes.wording import paid_of
from govern.budgets.rules.limits import list_kinds, name_of_kind
from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import Role
from govern.kernel.currency import major_text
from govern.services.cluster import actions as cluster_actions
from govern.services.cluster.queries import list_payers, today_here
from govern.services.cluster.rules import may_administer
from govern.services.files.routes import send_table
from govern.voting.votes.rules.access import may_manage as may_manage_votes
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import flash_message, int_value, submitted, text_value
from govern.web.pages import page
from govern.web.sheets import Cell

AUTUMN = 9
"""The month from which the budget of the coming year is offered."""


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    """This year's budget, or else the next one, or the latest there is."""
    years, year = list_years(), today_here().year
    return _plan_page(min((each for each in years if each >= year), default=max(years, default=year)), years)


@bp.get(f"/{YEAR}")
@allow(rules.may_read)
def show(year: int) -> Response:
    """The lines of a year with everybody's share, beside those of the year before."""
    return _plan_page(year, list_years())


def _plan_page(year: int, years: Sequence[int]) -> Response:
    today = today_here()
    found = read_years({year, year - 1}, today)
    lines = found[year]
    is_next_due = bool(lines) or (year == today.year and today.month >= AUTUMN)
    coming = [year + 1] if is_next_due else []
    return page(
        "budgets/show.html",
        year=year,
        years=years,
        drafts=[*coming, year] if year >= today.year else [today.year, *[today.year + 1] * (today.month >= AUTUMN)],
        lines=lines,
        before={line.code: line for line in found[year - 1]},
        payers=paid_of(lines, list_payers(ended=True)),
        name_of_kind=name_of_kind,
        may_manage=rules.may_manage(actor()),
        undecided=list_undecided(year) if rules.may_manage(actor()) else [],
        opens_votes=may_manage_votes(actor()),
        currency=current_user.cluster.currency,
        usage=list_usage(year, lines),
        reads_usage=not actor().has(Role.LIAISON),
        opens=may_read_books(actor()),
        own=actor().department_id,
    )


@bp.get(f"/{YEAR}/export")
@allow(rules.may_read)
def export(year: int) -> Response:
    """The lines as a sheet that a draft reads back."""
    lines, currency = list_planned(year, today_here()), current_user.cluster.currency
    payers = [payer for payer, _paid in paid_of(lines, list_payers(ended=True))]
    amounts = [[line.own_minor, *(line.shares.get(payer.id, 0) for payer in payers), line.minor] for line in lines]
    names = [[line.code, line.title, name_of_kind(line.cost)] for line in lines]
    rows: list[list[Cell]] = [
        [*words, *(Decimal(major_text(minor, currency)) for minor in minors)]
        for words, minors in zip(
            [*names, ["", _("Total"), ""]], [*amounts, [sum(each) for each in zip(*amounts, strict=True)]], strict=True
        )
    ]
    head = [_("Code"), _("Title"), _("Kind of cost"), _("Own share"), *(payer.name for payer in payers), _("Total")]
    return send_table(f"budget-{year}", head, rows)


@bp.get(f"/{YEAR}/limits")
@allow(rules.may_read)
def limits(year: int) -> Response:
    """The limits of a year, and a form for the next one."""
    return _limits_page(year, LimitForm(formdata=None, from_year=year))


@bp.post(f"/{YEAR}/limits")
@allow(rules.may_manage)
def add_limit(year: int) -> Response:
    form = _offer(LimitForm(), year)
    if submitted(form, lambda: _add(form), _("The limit is saved. Drafts and amendments are checked against it.")):
        return redirect(url_for("budgets.limits", year=form.from_year.data), code=303)
    return _limits_page(year, form)


@bp.post("/limits/<int:limit_id>/remove")
@allow(rules.may_manage, limit=get_limit)
def remove_limit(limit: Limit) -> Response:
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
        from_year=int_value(form.from_year),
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
def new_payer(year: int) -> Response:
    form = PayerForm()

    def act() -> None:
        cluster_actions.add_payer(actor(), name=text_value(form.name), public=form.public.data)

    if submitted(form, act, _("The payer is added. It has a column in every draft.")):
        return redirect(url_for("budgets.limits", year=year), code=303)
    return page("budgets/new_payer.html", form=form, year=year)
