"""How the lines of a budget are shown and amended wherever the words of a motion are."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from flask import current_app, has_request_context, request, url_for
from flask_babel import gettext as _
from markupsafe import Markup

from govern.budgets.forms import Grid, payers_of, read_grid, typed_rows, written_rows
from govern.budgets.queries.plans import (
    BudgetLine,
    find_budget,
    find_editable,
    find_standing,
    lines_of,
    list_codes,
    list_limits,
    measure_reviewed,
    overlaid,
    read_years,
    year_of,
)
from govern.budgets.queries.spending import list_usage
from govern.budgets.rules.limits import AgreedLimit, Costed, list_kinds, measure, name_of_kind, total
from govern.kernel.errors import InputError
from govern.overview.rules.costs import percent
from govern.reviews.queries import ReviewLine
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.voting.votes.forms import PassageForm
from govern.voting.votes.models import Motion
from govern.voting.votes.routes.wording import Notation, passage_text
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.lifecycle import SubjectDraft
from govern.web import formats


def paid_of(lines: Sequence[Costed], payers: Sequence[Department]) -> list[tuple[Department, int]]:
    """Return the payers that share any of the lines, each with what it pays of all of them."""
    sharing = [payer for payer in payers if any(payer.id in line.shares for line in lines)]
    return [(payer, sum(line.shares.get(payer.id, 0) for line in lines)) for payer in sharing]


def _payers() -> Sequence[Department]:
    """Read once for a page, which may show many passages."""
    kept = request.environ if has_request_context() else {}
    if "govern.payers" not in kept:
        kept["govern.payers"] = list_payers(ended=True)
    found: Sequence[Department] = kept["govern.payers"]
    return found


def _codes() -> dict[int, str]:
    return {each.id: each.code for each in _payers()}


def _read(text: str) -> SubjectDraft | None:
    """The line that a row of the text stores; None also for one with a payer or a currency that is not there."""
    if not figures.is_budget_line(text):
        return None
    try:
        return figures.read([text.strip()], get_cluster().currency, _codes())[0]
    except InputError:
        return None


def _in_words(line: SubjectDraft) -> str:
    currency, written = get_cluster().currency, formats.current()
    paid = [(_("Own share"), line.own_minor), *((payer.name, minor) for payer, minor in paid_of([line], _payers()))]
    parts = [f"{name} {written.money(minor, currency)}" for name, minor in paid if minor and line.shares]
    beside = "; ".join(filter(None, [*parts, str(name_of_kind(line.cost))]))
    said = f"- {line.code} {line.title}: {written.money(total(line), currency)}"
    return f"{said} ({beside})" if beside else said


def readable(text: str) -> str:
    return "\n".join(_in_words(line) if (line := _read(row)) else row for row in text.split("\n"))


def draw(text: str, motion_id: int | None, level: int) -> Markup | None:
    """Draw what changes, the total and who pays what, then the words, and one table with last year beside it.

    What is allowed, and what is spent already, is said until the motion is decided.
    """
    words, rows = figures.split(text)
    read = {row: _read(row) for row in rows}
    lines = [line for line in read.values() if line]
    if not lines:
        return None
    rest = "\n\n".join([words, *(row for row, line in read.items() if not line)])
    year, is_ahead = find_standing(motion_id) if motion_id else (0, False)
    found = read_years({year, year - 1}, today_here(), reviewed=False, before=motion_id) if year else {}
    plan = {line.code: line for line in found.get(year, ())}
    whole = overlaid(plan.values(), lines)
    limits = list_limits(year, _payers()) if is_ahead and len(whole) > 1 and any(each.shares for each in whole) else []
    shown = {
        "year": year,
        "words": passage_text(rest, level),
        "lines": lines,
        "old": plan,
        "last_year": {line.code: line.minor for line in found.get(year - 1, ())},
        "cut": _cut(year, lines, plan) if is_ahead else [],
        "columns": paid_of([*lines, *(plan[line.code] for line in lines if line.code in plan)], _payers()),
        "currency": get_cluster().currency,
        "total": total,
        "name_of_kind": name_of_kind,
    }
    template = current_app.jinja_env.get_template("budgets/proposal.html")
    return Markup(template.render(shown | _who_pays(whole, limits)))  # noqa: S704 - the template escapes


def _cut(year: int, lines: Sequence[SubjectDraft], plan: Mapping[str, BudgetLine]) -> list[str]:
    """Codes of the lines that are lowered below what is spent or ordered."""
    lower = {line.code: total(line) for line in lines if line.code in plan and total(line) < plan[line.code].minor}
    usage = list_usage(year, [plan[code] for code in lower]) if lower else {}
    return [code for code, each in usage.items() if lower[code] < each.used]


def _who_pays(lines: Sequence[Costed], limits: Sequence[AgreedLimit]) -> dict[str, Any]:
    """The year's whole budget: its total, each payer's part, and the limit on public money beside what it is."""
    whole, paid = sum(map(total, lines)), paid_of(lines, _payers())
    parts = [(_("Own share"), sum(line.own_minor for line in lines)), *((each.name, minor) for each, minor in paid)]
    public = sum(minor for payer, minor in paid if payer.public)
    uses = [use for use in measure(lines, limits) if not (use.code or use.limit.payer or use.limit.cost)]
    return {
        "whole": whole,
        "parts": [(name, minor, percent(Fraction(minor, whole))) for name, minor in parts if minor and paid],
        "public": percent(Fraction(public, whole)) if public else "",
        "limit": uses[0].limit if uses else None,
    }


class LineForm(PassageForm):
    template = "budgets/amendment.html"
    grid: Grid
    currency: str

    def written(self) -> str:
        return figures.write("", self.grid.check(), self.currency, _codes())


def _form(passage: str) -> LineForm | None:
    line = _read(passage)
    if line is None:
        return None
    form, payers = LineForm(), payers_of(_payers(), [line])
    form.currency, kinds = get_cluster().currency, list_kinds(list_limits(today_here().year + 1, _payers()))
    if form.is_submitted():
        form.grid = read_grid(typed_rows(request.form, payers), payers, kinds, list_codes())
    else:
        form.grid = read_grid(written_rows([line], form.currency), payers, kinds, (), ".")
    return form


def _editor(motion: Motion) -> str | None:
    return url_for("budgets.draft", year=year_of(motion), motion=motion.id) if find_editable(motion.id) else None


NOTATION = Notation(readable=readable, draw=draw, form=_form, editor=_editor)


def tell_kept(line: ReviewLine) -> list[tuple[str, str]]:
    """For the department that reviews a line: whether it is cut below its use; what is paid beside what is allowed."""
    if (budget := find_budget(line.vote_id)) is None:
        return []
    year, decided, currency = budget.year, lines_of(budget.motion_id), get_cluster().currency
    before = read_years({year}, today_here(), reviewed=False, before=budget.motion_id)[year]
    is_cut = line.review.subject_code in _cut(year, decided, {each.code: each for each in before})
    cut = [("warn", _("This is less than is already spent or ordered."))] if is_cut else []
    return cut + [
        ("bad" if use.is_broken else "ok", use.say(currency)) for use in measure_reviewed(line, year, decided)
    ]
