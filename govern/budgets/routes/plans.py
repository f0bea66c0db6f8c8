"""The budget of a year."""

from collections import Counter
from collections.abc import Sequence

from flask import Response
from flask_login import current_user

from govern.budgets import rules
from govern.budgets.queries.lines import read_years
from govern.budgets.queries.spending import list_usage
from govern.budgets.queries.years import list_years
from govern.budgets.routes import YEAR, bp
from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import Role
from govern.services.cluster.queries import list_departments, today_here
from govern.web.access import actor, allow
from govern.web.pages import page


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    """This year's budget, or else the next one, or the latest there is."""
    years, year = list_years(), today_here().year
    return _page(min((each for each in years if each >= year), default=max(years, default=year)), years)


@bp.get(f"/{YEAR}")
@allow(rules.may_read)
def show(year: int) -> Response:
    """The lines of a year with everybody's share, beside those of the year before."""
    return _page(year, list_years())


def _page(year: int, years: Sequence[int]) -> Response:
    found = read_years({year, year - 1}, today_here())
    lines, before = found[year], {line.code: line for line in found[year - 1]}
    paid, departments = Counter[int](), list_departments(ended=True)
    for line in lines:
        paid.update(line.shares)
    return page(
        "budgets/show.html",
        year=year,
        years=years,
        lines=lines,
        before=before,
        payers=[(each, paid[each.id]) for each in departments if each.id in paid],
        funded=bool(departments),
        may_manage=rules.may_manage(actor()),
        currency=current_user.cluster.currency,
        usage={} if actor().has(Role.LIAISON) else list_usage(year, lines),
        opens=may_read_books(actor()),
        own=actor().department_id,
    )
