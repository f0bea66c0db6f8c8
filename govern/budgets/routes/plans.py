"""The budget of a year: its page, its draft, and the limits that agreements set."""

from collections import Counter
from collections.abc import Sequence
from fractions import Fraction

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response as Redirect

from govern.budgets import actions, rules
from govern.budgets.forms import (
    OWN,
    DraftForm,
    Grid,
    LimitForm,
    decimal_in,
    payers_of,
    read_grid,
    sheet_rows,
    typed_rows,
    written_rows,
)
from govern.budgets.models import Limit
from govern.budgets.queries import (
    breaches_in,
    breaches_with,
    find_begun,
    find_draft,
    get_limit,
    list_limits,
    list_planned,
    list_usage,
    list_years,
    read_years,
)
from govern.budgets.routes import YEAR, bp
from govern.budgets.rules import percent
from govern.database import start_writing
from govern.finance.ledger.rules import may_read_books
from govern.kernel import messages
from govern.kernel.actor import Role
from govern.services.cluster.queries import in_cluster_language, list_departments, today_here
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.votes import subjects_of
from govern.voting.votes.routes.votes import chosen_rule, offered_rules
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import may_manage
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page, wants_fragment
from govern.web.transaction import reads_first

# --- The budget of a year.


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


# --- Drafting a budget in a grid, from last year's lines or from a sheet.


@bp.get(f"/{YEAR}/draft")
@allow(rules.may_manage)
def draft(year: int) -> Response:
    """The draft as it was saved; a new one begins with what was not adopted, or else with last year's lines."""
    motion, currency = find_begun(year), current_user.cluster.currency
    lines = subjects_of(motion.id) if motion else list_planned(year - 1, today_here())
    begin = messages.gettext("The budget %(year)s is adopted as follows.", year=year)
    text = figures.split(motion.text)[0] if motion else in_cluster_language(begin)
    rule, mover = request.args.get("rule", ""), motion.mover if motion else ""
    form = DraftForm(formdata=None, text=text, mover=mover, profile=rule)
    _guard(form, motion)
    return _draft_page(year, form, read_grid(written_rows(lines, currency), _payers(), currency, "."))


@bp.post(f"/{YEAR}/draft")
@allow(rules.may_manage)
@reads_first
def save_draft(year: int) -> Response | Redirect:
    """Keep it, and put it to the vote where a rule is chosen and no limit is broken."""
    form = _guard(DraftForm().offer(offered_rules()), find_begun(year))
    complete = form.validate_on_submit()
    grid = attempt(form, lambda: _sent(form))
    motion = attempt(form, lambda: _save(year, form, grid)) if complete and grid else None
    if motion is None:
        return _draft_page(year, form, grid or _typed())
    if not form.profile.data:
        flash_message(_("The draft is saved."))
    elif breaches_in(year, subjects_of(motion.id)):
        flash_message(_("The draft is saved. It cannot be put to the vote, because it breaks a limit."), kind="warn")
    elif vote := attempt(form, lambda: prepare_vote(actor(), motion, chosen_rule(form.profile.data))):
        flash_message(_("The vote is prepared. The secretariat checks and opens it."))
        its_page = url_for("votes.show", vote_id=vote.id) if may_manage(actor()) else url_for("budgets.show", year=year)
        return redirect(its_page, code=303)
    else:
        return _draft_page(year, form, grid or _typed())
    return redirect(url_for("budgets.draft", year=year, rule=form.profile.data or None), code=303)


@bp.post(f"/{YEAR}/draft/sums")
@allow(rules.may_manage)
def draft_sums(year: int) -> Response:
    """All sums of what is typed, and the limits it breaks; nothing is kept."""
    return _draft_page(year, DraftForm(), _typed())


def _guard(form: DraftForm, begun: Motion | None) -> DraftForm:
    """Guard the text of the motion, which has the lines in it."""
    return form.guard(
        DraftForm(formdata=None, mover=begun.mover if begun else ""), {_("Text"): begun.text if begun else ""}
    )


def _payers() -> dict[str, str]:
    return payers_of(list_departments())


def _typed() -> Grid:
    payers = _payers()
    return read_grid(typed_rows(request.form, payers), payers, current_user.cluster.currency)


def _sent(form: DraftForm) -> Grid:
    """What was typed, or the sheet that was sent in its place."""
    if not (content := form.sheet()):
        return _typed()
    departments = list_departments()
    rows = sheet_rows(content, departments)
    return read_grid(rows, payers_of(departments), current_user.cluster.currency, decimal_in(content))


def _save(year: int, form: DraftForm, grid: Grid) -> Motion:
    start_writing()
    draft, lines = find_draft(year), grid.check()
    _guard(form, draft or find_begun(year)).check_seen()
    return actions.save_draft(
        actor(), year, draft, text=text_value(form.text), mover=text_value(form.mover), subjects=lines
    )


def _draft_page(year: int, form: DraftForm, grid: Grid) -> Response:
    plan, limits = read_years({year - 1, year}, today_here(), reviewed=False), list_limits(year)
    whole, own = grid.sums["total"], grid.sums[f"total-{OWN}"]
    return page(
        "budgets/draft.html",
        fragment="sums",
        swap=wants_fragment(),
        form=form.offer(offered_rules()),
        year=year,
        grid=grid,
        public=percent(Fraction(whole - own, whole)) if whole > own else "",
        breaches=breaches_with(plan[year], grid.lines, limits),
        before={line.code: line.minor for line in plan[year - 1]},
        costs=sorted({line.cost for line in plan[year - 1]} | {limit.cost for limit in limits}),
        currency=current_user.cluster.currency,
    )


# --- What agreements let departments pay.


@bp.get(f"/{YEAR}/limits")
@allow(rules.may_read)
def limits(year: int) -> Response:
    """The limits of a year, and a form for the next one."""
    return _limits_page(year, LimitForm(formdata=None, from_year=year))


@bp.post(f"/{YEAR}/limits")
@allow(rules.may_manage)
def add_limit(year: int) -> Response | Redirect:
    """Note what an agreement allows."""
    form = LimitForm().offer([(each.id, each.name) for each in list_departments()])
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


def _limits_page(year: int, form: LimitForm) -> Response:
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
