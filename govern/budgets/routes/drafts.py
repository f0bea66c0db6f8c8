"""Drafting a budget, or a change of one: typed in a grid or read from a sheet."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets import actions, rules
from govern.budgets.forms import (
    DraftForm,
    Grid,
    Row,
    column_of,
    payers_of,
    read_grid,
    sheet_rows,
    typed_rows,
    written_rows,
)
from govern.budgets.queries.plans import (
    BudgetLine,
    breaches_of,
    breaches_with,
    find_begun,
    find_draft,
    find_editable,
    list_limits,
    overlaid,
    read_years,
    year_of,
)
from govern.budgets.queries.spending import list_usage
from govern.budgets.routes import YEAR, bp
from govern.budgets.rules import columns
from govern.budgets.rules.limits import AgreedLimit, list_kinds, total
from govern.budgets.rules.sheets import Reading, Rows, Setting, as_text, find_rows, find_sheets, fit_rows, read_budget
from govern.database import start_writing
from govern.kernel import clock, messages
from govern.kernel.errors import InputError, NotFoundError
from govern.overview.rules.costs import percent
from govern.services.attachments.queries import LARGEST_KEY
from govern.services.cluster.actions import add_payer
from govern.services.cluster.models import Department
from govern.services.cluster.queries import in_cluster_language, list_payers, today_here
from govern.tables.sheet import ZIP
from govern.voting.bylaws.queries import find_profile_for
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.motions import readable
from govern.voting.votes.queries.votes import get_vote_detail, subjects_of, votes_of
from govern.voting.votes.routes.votes import chosen_rule, offered_rules, say_saved, to_opening
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import may_manage
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteState, state_of
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page, wants_fragment
from govern.web.transaction import reads_first

NEW_PUBLIC, NEW_PRIVATE = "new-public", "new-private"


@dataclass(frozen=True, slots=True)
class Drafting:
    """What a draft is written beside. ``motion``: the draft so far; ``plan``: the lines adopted for its year."""

    year: int
    motion: Motion | None
    subjects: Sequence[SubjectDraft]
    plan: Sequence[BudgetLine]
    last_year: Sequence[BudgetLine]
    payers: Sequence[Department]
    limits: Sequence[AgreedLimit]

    @property
    def saved(self) -> list[SubjectDraft]:
        return [each for each in self.subjects if each.kind == figures.BUDGET_LINE]

    @property
    def columns(self) -> dict[str, str]:
        return payers_of(self.payers, [*self.plan, *self.saved, *self.last_year])

    def grid(self, rows: Sequence[Row], decimal: str = "") -> Grid:
        taken = [line.code for line in overlaid(self.last_year, self.plan)]
        return read_grid(rows, self.columns, list_kinds(self.limits), taken, decimal)

    def typed(self) -> Grid:
        return self.grid(typed_rows(request.form, self.columns))

    def changes(self, lines: Sequence[SubjectDraft]) -> list[SubjectDraft]:
        """Return what must be voted on so that the year has just ``lines``: an adopted one that is gone gets nothing.

        A line that the draft moves again as it is, as after an objection, stays in it.
        """
        adopted = {
            line.code: SubjectDraft(figures.BUDGET_LINE, line.code, line.title, line.own_minor, line.shares, line.cost)
            for line in self.plan
        }
        codes = {line.code for line in lines}
        gone = [replace(line, own_minor=0, shares={}) for code, line in adopted.items() if code not in codes]
        return [line for line in (*lines, *gone) if line != adopted.get(line.code) or line in self.saved]


def _get_drafting(year: int) -> Drafting:
    """``?motion=`` names the one of several that is edited."""
    motion = _named(year) or find_begun(year)
    found, payers = read_years({year - 1, year}, today_here(), reviewed=False), list_payers(ended=True)
    subjects = subjects_of(motion.id) if motion else []
    return Drafting(year, motion, subjects, found[year], found[year - 1], payers, list_limits(year, payers))


def _named(year: int) -> Motion | None:
    key = request.args.get("motion", type=int)
    if key is None:
        return None
    motion = find_editable(key) if 0 < key <= LARGEST_KEY else None
    if motion is None or year_of(motion) != year:
        raise NotFoundError
    return motion


@bp.get(f"/{YEAR}/draft")
@allow(rules.may_manage)
def draft(year: int) -> Response:
    """The year's lines with the draft as it was saved; where there is neither, last year's lines."""
    drafting, rule = _get_drafting(year), find_profile_for("budget", today_here())
    if drafting.motion:
        title, text, mover = drafting.motion.title, figures.split(drafting.motion.text)[0], drafting.motion.mover
    else:
        (title, text), mover = map(in_cluster_language, _first_words(drafting)), ""
    form = DraftForm(formdata=None, question=title, text=text, mover=mover, profile=rule.code if rule else "")
    lines = overlaid(drafting.plan, drafting.saved) or [line for line in drafting.last_year if line.minor]
    grid = drafting.grid(written_rows(lines, current_user.cluster.currency), ".")
    return _page(drafting, _guard(form, drafting.motion), grid)


def _first_words(drafting: Drafting) -> tuple[messages.Message, messages.Message]:
    year = str(drafting.year)
    if drafting.plan:
        title = messages.gettext("Change of the budget %(year)s", year=year)
        return title, messages.gettext("The budget %(year)s is changed as follows.", year=year)
    title = messages.gettext("Budget %(year)s", year=year)
    return title, messages.gettext("The budget %(year)s is adopted as follows.", year=year)


@bp.post(f"/{YEAR}/draft")
@allow(rules.may_manage)
@reads_first
def save_draft(year: int) -> Response:
    """Show the lines of a new sheet; or keep the grid, and put it to the vote where that is asked and allowed."""
    drafting = _get_drafting(year)
    form = _guard(DraftForm().offer(offered_rules()), drafting.motion)
    if (content := form.new_sheet()) is not None:
        return _preview(drafting, form, content)
    grid, noticed = drafting.typed(), _prepared(drafting.motion)
    had_notice = noticed is not None and noticed.announced_at is not None
    motion = attempt(form, lambda: _save(drafting, form, grid)) if form.validate_on_submit() else None
    if motion is None:
        return _page(drafting, form, grid)
    vote = _prepared(motion)
    if vote is None and "propose" in request.form:
        if breaches_of(motion, subjects_of(motion.id)):
            flash_message(
                _("The draft is saved. It cannot be put to the vote, because it breaks a limit."), kind="warn"
            )
            return redirect(_address(year), code=303)
        vote = attempt(form, lambda: prepare_vote(actor(), motion, chosen_rule(form.profile.data)))
        return _page(drafting, form, grid) if vote is None else _to_opening(vote, year)
    if vote is None:
        flash_message(_("The draft is saved."))
    else:
        say_saved(get_vote_detail(vote.id), announced=had_notice)
    return redirect(
        url_for("votes.show", vote_id=vote.id) if vote and may_manage(actor()) else _address(year), code=303
    )


@bp.post(f"/{YEAR}/draft/sums")
@allow(rules.may_manage)
def draft_sums(year: int) -> Response:
    """All sums of what is typed, and the limits it breaks; nothing is kept."""
    drafting = _get_drafting(year)
    return _page(drafting, DraftForm(), drafting.typed(), fragment="sums")


def _address(year: int) -> str:
    return url_for("budgets.draft", year=year, motion=request.args.get("motion", type=int))


def _prepared(motion: Motion | None) -> Vote | None:
    votes = votes_of(motion.id) if motion else ()
    return next((vote for vote in votes if state_of(vote, clock.now()) is VoteState.PREPARED), None)


def _to_opening(vote: Vote, year: int) -> Response:
    if not may_manage(actor()):
        flash_message(_("The vote is prepared. The secretariat checks and opens it."))
        return redirect(url_for("budgets.show", year=year), code=303)
    return to_opening(vote)


def _guard(form: DraftForm, begun: Motion | None) -> DraftForm:
    """Guard the text of the motion, which has the lines in it."""
    texts = (
        {_("Question"): begun.title, _("Proposed by"): begun.mover, _("Text"): readable(begun.text)} if begun else {}
    )
    return form.guard((), texts or {_("Text"): ""})


def _save(drafting: Drafting, form: DraftForm, grid: Grid) -> Motion:
    start_writing()
    motion = _named(drafting.year) or find_draft(drafting.year)
    _guard(form, motion or find_begun(drafting.year)).check_seen()
    if not grid.check():
        raise InputError(_("Write at least one line."))
    if not (lines := drafting.changes(grid.lines)):
        raise InputError(_("These are the adopted lines. Change at least one of them."))
    subjects = [*lines, *(each for each in drafting.subjects if each.kind != figures.BUDGET_LINE)]
    words = {"title": text_value(form.question), "text": text_value(form.text), "mover": text_value(form.mover)}
    return actions.save_draft(actor(), drafting.year, motion, subjects=subjects, **words)


def _preview(drafting: Drafting, form: DraftForm, content: bytes) -> Response:
    """The page with the lines of the sheet in its grid, or else with what must be put right in the sheet."""
    if form.meanwhile:  # reading saves nothing, so the second writer is stopped when it saves
        form.mark = request.form[form.mark_name]
    known, currency = overlaid(drafting.last_year, drafting.plan, drafting.saved), current_user.cluster.currency
    names = {
        column_of(each.id): {each.name, each.code} for each in drafting.payers if column_of(each.id) in drafting.columns
    }
    setting = Setting(drafting.year, currency, names, {line.title for line in known})
    try:
        rows = _rows_in(form, content, setting)
    except InputError as refused:
        return _page(drafting, form, drafting.typed(), Reading(faults=list(refused.faults)))
    form.cells.data, form.cells.raw_data = as_text(rows), None
    offered = _roles(drafting)
    chosen = {
        key: f"{role} {key}" if role in {NEW_PUBLIC, NEW_PRIVATE} else role
        for key, role in form.chosen().items()
        if role in offered
    }
    reading = read_budget(rows, setting, chosen)
    new = [column for column in reading.columns if column.role.startswith((NEW_PUBLIC, NEW_PRIVATE))]
    if new and not reading.faults:
        added = attempt(form, lambda: _add_payers(new))
        if added is None:
            return _page(drafting, form, drafting.typed(), replace(reading, lines=(), left_out=[]))
        drafting, reading = (
            replace(drafting, payers=list_payers(ended=True)),
            read_budget(rows, setting, chosen | added),
        )
    if reading.faults:
        return _page(drafting, form, drafting.typed(), reading)
    form.taken.data = form.fingerprint({column.key: column.role for column in reading.columns})
    return _page(
        drafting,
        form,
        drafting.grid(sheet_rows(reading.lines, known, list_kinds(drafting.limits), currency), "."),
        reading,
    )


def _rows_in(form: DraftForm, content: bytes, setting: Setting) -> Rows:
    """The rows to read; the other sheets of a workbook stay in the form."""
    if not content.startswith(ZIP):
        return find_rows(content, setting)
    best, form.workbook = find_sheets(content, setting)
    return fit_rows(best)


def _add_payers(new: Sequence[columns.Column]) -> dict[str, str]:
    """Add a payer for each of these columns; return their roles from now on."""
    if not all(column.heading for column in new):
        raise InputError(_("Write the name of the new payer above its column."))
    start_writing()
    return {
        column.key: column_of(
            add_payer(actor(), name=column.heading.strip("%() "), public=column.role.startswith(NEW_PUBLIC)).id
        )
        for column in new
    }


def _roles(drafting: Drafting) -> dict[str, str]:
    """What a column of a sheet can be."""
    return {
        columns.UNDECIDED: _("Choose"),
        columns.CODE: _("Code"),
        columns.TITLE: _("Title"),
        columns.COST: _("Kind of cost"),
        columns.TOTAL: _("Total of the line"),
        **drafting.columns,
        columns.OWN: _("Own share"),
        NEW_PUBLIC: _("A new payer: public money"),
        NEW_PRIVATE: _("A new payer: private money"),
        columns.SKIP: _("Leave it out"),
    }


def _page(
    drafting: Drafting, form: DraftForm, grid: Grid, reading: Reading | None = None, fragment: str = "draft"
) -> Response:
    changes, public = drafting.changes(grid.lines), [each.id for each in drafting.payers if each.public]
    paid = sum(grid.sums.get(f"total-{column_of(key)}", 0) for key in public)
    usage = list_usage(drafting.year, drafting.plan) if drafting.plan else {}
    used = {code: each.used for code, each in usage.items()}
    return page(
        "budgets/draft.html",
        fragment=fragment,
        status=422 if reading and reading.faults else 200,
        swap=wants_fragment() and fragment == "sums",
        form=form.offer(offered_rules()),
        year=drafting.year,
        motion_id=request.args.get("motion", type=int),
        grid=grid,
        reading=reading,
        chosen=form.chosen() if request.method == "POST" else {},
        roles=_roles(drafting),
        public=percent(Fraction(paid, grid.sums["total"])) if paid else "",
        breaches=breaches_with(drafting.year, drafting.plan, changes, drafting.limits, drafting.motion)
        if grid.lines
        else [],
        gone=[line for line in changes if not total(line)] if grid.lines else [],
        cut=[(line, used[line.code]) for line in changes if total(line) < used.get(line.code, 0)],
        beside=_("Adopted") if drafting.plan else drafting.year - 1,
        before={line.code: line.minor for line in drafting.plan or drafting.last_year},
        is_prepared=_prepared(drafting.motion) is not None,
        currency=current_user.cluster.currency,
    )
