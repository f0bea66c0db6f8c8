"""The budget of a year as a page and as a spreadsheet."""

from collections import Counter
from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets.actions.drafts import confirm_income
from govern.budgets.queries.income import cover_lines, find_adopted_income, list_unchecked_years
from govern.budgets.queries.motions import find_last_advice, list_undecided
from govern.budgets.queries.objections import reservations_on
from govern.budgets.queries.plans import list_planned, list_suspended_numbers, list_years, paid_of, read_years
from govern.budgets.queries.spending import list_costs_without_line, list_usage
from govern.budgets.routes.blueprint import YEAR, bp
from govern.budgets.rules.access import may_manage_budgets, may_read_budgets
from govern.budgets.rules.groups import group_lines
from govern.budgets.rules.limits import name_of_kind
from govern.budgets.rules.revisions import match_lines
from govern.budgets.rules.spending import add_up_usage
from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import Role
from govern.kernel.currency import major_text
from govern.reviews.routes.reservations import show_reservations
from govern.services.cluster.queries import list_payers, today_here
from govern.services.files.routes import send_table
from govern.voting.votes.rules.access import may_manage_votes
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page
from govern.web.sheets import Cell

AUTUMN = 9
"""The month from which the budget of the coming year is offered."""


@bp.get("/")
@allow(may_read_budgets)
def index() -> Response:
    """Show this year's budget, or else the next one, or else the latest there is."""
    years = list_years()
    this_year = today_here().year
    not_past = [year for year in years if year >= this_year]
    if not_past:
        return _plan_page(min(not_past), years)
    return _plan_page(max(years, default=this_year), years)


def _years_to_draft(year: int, today: date, *, is_adopted: bool) -> list[int]:
    """Return the years whose draft the page of ``year`` offers, the likeliest first, and none that is over."""
    is_autumn = today.month >= AUTUMN
    if year < today.year:
        if is_autumn:
            return [today.year, today.year + 1]
        return [today.year]
    if year == today.year and is_autumn:
        return [year + 1, year]
    if is_adopted:
        return [year, year + 1]
    return [year]


@bp.get(f"/{YEAR}")
@allow(may_read_budgets)
def show(year: int) -> Response:
    """Show the lines of a year with everybody's share, beside those of the year before."""
    return _plan_page(year, list_years())


def _plan_page(year: int, years: Sequence[int]) -> Response:
    today = today_here()
    lines_by_year = read_years({year, year - 1}, today)
    lines = lines_by_year[year]
    manages = may_manage_budgets(actor())
    undecided = list_undecided(year) if manages else []
    usage = list_usage(year, lines)
    payers = list_payers(ended=True)
    cover = cover_lines(lines, find_adopted_income(year), payers) if lines else None
    is_in_doubt = manages and cover is not None and bool(cover.in_doubt) and year in list_unchecked_years()
    lines_by_decision = Counter(line.number for line in lines)
    return page(
        "budgets/show.html",
        year=year,
        years=years,
        drafts=_years_to_draft(year, today, is_adopted=bool(lines)),
        lines=lines,
        suspended=[] if lines else list_suspended_numbers(year, today),
        reservations=show_reservations(reservations_on(lines)),
        groups=group_lines(lines),
        before=match_lines(lines, lines_by_year[year - 1]),
        last_total=sum(line.minor for line in lines_by_year[year - 1]),
        payers=paid_of(lines, payers),
        name_of_kind=name_of_kind,
        may_manage=manages,
        undecided=undecided,
        advice_id=find_last_advice(year) if manages and not undecided else None,
        opens_votes=may_manage_votes(actor()),
        currency=current_user.cluster.currency,
        usage=usage,
        total=add_up_usage([usage[line.code] for line in lines]),
        on_hold=sum(max(usage[line.code].left, 0) for line in lines if not line.usable),
        without_line=list_costs_without_line(year) if lines else [],
        cover=cover,
        is_in_doubt=is_in_doubt,
        main_decision=max(sorted(lines_by_decision), key=lambda number: lines_by_decision[number], default=None),
        # A liaison reads of spending only what concerns its own department's money.
        reads_usage=not actor().has(Role.LIAISON),
        opens=may_read_books(actor()),
        own=actor().department_id,
    )


@bp.post(f"/{YEAR}/income-check")
@allow(may_manage_budgets)
def check_income(year: int) -> Response:
    confirm_income(actor(), year)
    flash_message(_("Saved."))
    return redirect(url_for("budgets.show", year=year), code=303)


@bp.get(f"/{YEAR}/export")
@allow(may_read_budgets)
def export(year: int) -> Response:
    """Send the lines as a spreadsheet that a draft can read back."""
    lines = list_planned(year, today_here())
    currency = current_user.cluster.currency
    payers = [payer for payer, _paid in paid_of(lines, list_payers(ended=True))]

    def as_cells(minors: Sequence[int]) -> list[Cell]:
        return [Decimal(major_text(minor, currency)) for minor in minors]

    rows: list[list[Cell]] = []
    amounts = []
    for line in lines:
        shares = [line.shares.get(payer.id, 0) for payer in payers]
        minors = [line.own_minor, *shares, line.minor]
        amounts.append(minors)
        rows.append([line.code, line.title, name_of_kind(line.cost), *as_cells(minors)])
    totals = [sum(column) for column in zip(*amounts, strict=True)]
    rows.append(["", _("Total"), "", *as_cells(totals)])
    head = [
        _("Code"),
        _("Title"),
        _("Type of expense"),
        _("Cluster's contribution"),
        *(payer.name for payer in payers),
        _("Total"),
    ]
    return send_table(f"budget-{year}", head, rows)
