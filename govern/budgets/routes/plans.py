"""The budget of a year, as a page and as a sheet."""

from collections.abc import Sequence
from decimal import Decimal

from flask import Response
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response as File

from govern.budgets import rules
from govern.budgets.queries.plans import list_planned, list_undecided, list_years, read_years
from govern.budgets.queries.spending import list_usage
from govern.budgets.routes import YEAR, bp
from govern.budgets.routes.wording import paid_of
from govern.budgets.rules.limits import name_of_kind
from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import Role
from govern.kernel.currency import major_text
from govern.services.cluster.queries import list_payers, today_here
from govern.services.files.routes import send_table
from govern.voting.votes.rules.access import may_manage as may_manage_votes
from govern.web.access import actor, allow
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
def export(year: int) -> File:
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
