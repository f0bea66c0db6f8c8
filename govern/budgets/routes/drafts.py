"""Drafting a budget, or a change of one: typed in a grid or read from a sheet."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets.actions import drafts as draft_actions
from govern.budgets.actions.sheets import drop_sheet, keep_sheet
from govern.budgets.forms.drafting import Drafting, find_motion, get_drafting
from govern.budgets.forms.drafts import DraftForm
from govern.budgets.forms.edits import keep_edits
from govern.budgets.forms.grid import Grid, column_of, keep_shares, list_shortened, sheet_rows, written_rows
from govern.budgets.forms.income import sheet_income
from govern.budgets.forms.marking import NEW_PRIVATE, NEW_PUBLIC, offer_marks, read_marks
from govern.budgets.forms.shares import read_replaced, write_replaced
from govern.budgets.queries.income import cover_lines, find_adopted_income, find_dues
from govern.budgets.queries.limits import breaches_of, breaches_with
from govern.budgets.queries.plans import overlaid, paid_of
from govern.budgets.queries.sheets import find_sheet_fields
from govern.budgets.queries.spending import list_usage
from govern.budgets.routes.blueprint import YEAR, bp
from govern.budgets.rules import columns
from govern.budgets.rules.access import may_manage_budgets
from govern.budgets.rules.income import Income, Source, split_income, write_income
from govern.budgets.rules.limits import list_kinds, total
from govern.budgets.rules.revisions import list_ended_shares, list_inherited, match_lines, match_titles
from govern.budgets.rules.sheet_files import Rows, Setting, as_text, find_rows, find_sheets, fit_rows
from govern.budgets.rules.sheets import Reading, read_budget
from govern.database import start_writing
from govern.kernel import clock, messages
from govern.kernel.errors import InputError
from govern.overview.rules.costs import percent
from govern.services.cluster.actions import add_payer
from govern.services.cluster.queries import country_here, in_cluster_language, list_payers, today_here
from govern.tables.sheet import WORKBOOKS
from govern.voting.bylaws.queries.profiles import find_profile_for
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote_detail, votes_of
from govern.voting.votes.queries.wording import readable
from govern.voting.votes.routes.drafting import chosen_rule, offered_rules, say_saved, to_opening
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import may_manage_votes
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import reads_first


@bp.get(f"/{YEAR}/draft")
@allow(may_manage_budgets)
def draft(year: int) -> Response:
    """Show the saved draft, or with ``?sheet=`` the sheet that was being corrected."""
    drafting = get_drafting(year)
    waiting = find_sheet_fields(actor(), _address(year))
    if waiting and "sheet" in request.args:
        return _resume(drafting, DraftForm.restore(waiting))
    currency = current_user.cluster.currency
    if drafting.motion:
        title = drafting.motion.title
        words, _rows = figures.split(drafting.motion.text)
        text = split_income(words, currency).text
        mover = drafting.motion.mover
    else:
        title, text = map(in_cluster_language, _first_words(drafting))
        text = " ".join([*_name_objections(drafting), text])
        mover = ""
    form = DraftForm(formdata=None, question=title, text=text, mover=mover, profile=_usual_rule_code())
    form.has_waiting_sheet = waiting is not None
    _begin_income(drafting, form)
    grid = drafting.grid(written_rows(drafting.start, currency))
    return _draft_page(drafting, _guard(form, drafting.motion), grid)


def _begin_income(drafting: Drafting, form: DraftForm) -> None:
    """Fill in the income that holds without a sheet: that of the saved draft, the adopted one, or else a proposal."""
    income = _find_stored_income(drafting)
    if income is None and drafting.motion is None and not drafting.objections:
        income, form.income_hint = _propose_income(drafting)
    form.fill_in_income(income, current_user.cluster.currency)


def _propose_income(drafting: Drafting) -> tuple[Income | None, str]:
    """Return last year's income or else the dues, and a sentence on where it comes from."""
    last_year = drafting.year - 1
    if not drafting.plan and (income := find_adopted_income(last_year)):
        return income, _("This is the income in the %(year)s budget. Check each amount.", year=str(last_year))
    if dues := find_dues(drafting.year):
        income = Income((Source(in_cluster_language(messages.gettext("Membership dues")), dues.minor),))
        return income, _("These are the dues for %(year)s. Add any other income.", year=str(dues.year))
    return None, ""


def _find_stored_income(drafting: Drafting) -> Income | None:
    if drafting.motion:
        return split_income(drafting.motion.text, current_user.cluster.currency).income
    return find_adopted_income(drafting.year)


def _follow_income(drafting: Drafting, form: DraftForm, reading: Reading) -> None:
    """Let the expected income follow the sheet as it is read now, unless the treasurer typed one."""
    if form.has_typed_income:
        return
    if reading.is_stopped or not reading.earned:
        _begin_income(drafting, form)
    else:
        form.fill_in_income(sheet_income(reading.earned, drafting.columns), current_user.cluster.currency)


def _first_words(drafting: Drafting) -> tuple[messages.Message, messages.Message]:
    """Return the title and the text with which a new draft begins."""
    year = str(drafting.year)
    if drafting.plan:
        title = messages.gettext("Change to the %(year)s budget", year=year)
        return title, messages.gettext("The %(year)s budget is amended as follows.", year=year)
    title = messages.gettext("Budget %(year)s", year=year)
    return title, messages.gettext("The %(year)s budget is adopted as follows.", year=year)


def _name_objections(drafting: Drafting) -> list[str]:
    """Return sentences that say why lines are voted on again. Grounds and remedies are not for every voter."""
    sentences = []
    for objection in drafting.objections:
        sentence = messages.gettext(
            "%(department)s objected to the line “%(line)s”.",
            department=objection.department,
            line=objection.review.subject_title,
        )
        sentences.append(in_cluster_language(sentence))
    return sentences


@bp.post(f"/{YEAR}/draft")
@allow(may_manage_budgets)
@reads_first
def save_draft(year: int) -> Response:
    """Show the lines of a new sheet; or save the grid, and put it to the vote where that is asked and allowed."""
    drafting = get_drafting(year)
    form = _guard(DraftForm().offer(offered_rules({"budget"})), drafting.motion)
    if "discard" in request.form:
        drop_sheet(actor(), _address(year))
        return redirect(_address(year), code=303)
    content = form.new_sheet()
    if content is not None:
        return _preview(drafting, form, content)
    grid = drafting.typed(form)
    # Asked before saving, because a new text can cancel the notice of a prepared vote.
    vote_before = _find_prepared_vote(drafting.motion)
    had_notice = vote_before is not None and vote_before.announced_at is not None
    motion = None
    if form.validate_on_submit():
        motion = attempt(form, lambda: _save(drafting, form, grid))
    if motion is None:
        return _draft_page(drafting, form, grid, _read_again(drafting, form))
    vote = _find_prepared_vote(motion)
    if vote is not None:
        say_saved(get_vote_detail(vote.id), announced=had_notice)
        if may_manage_votes(actor()):
            return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    elif "on_paper" in request.form and may_manage_votes(actor()):
        return redirect(url_for("paper_votes.new", kind="budget", draft=motion.id), code=303)
    elif not form.asks_for_vote:
        flash_message(_("The draft has been saved."))
    elif breaches_of(motion, subjects_of(motion.id)):
        flash_message(
            _("The draft has been saved. It cannot be put to the vote, because it exceeds a limit."), kind="warn"
        )
    else:
        vote = attempt(form, lambda: prepare_vote(actor(), motion, chosen_rule(form.profile.data)))
        if vote is None:
            return _draft_page(drafting, form, grid, _read_again(drafting, form))
        return _to_opening(vote, year)
    # A rule is stored with a vote, and a draft has none yet.
    is_own_choice = len(offered_rules({"budget"})) > 1 and form.profile.data not in {"", _usual_rule_code()}
    if vote is None and is_own_choice:
        flash_message(
            _("The rule is not saved with a draft. Choose it again when you put the draft to the vote."), kind="warn"
        )
    return redirect(_address(year), code=303)


def _usual_rule_code() -> str:
    rule = find_profile_for("budget", today_here())
    return rule.code if rule else ""


@bp.post(f"/{YEAR}/draft/sums")
@allow(may_manage_budgets)
def draft_sums(year: int) -> Response:
    """Show the sums of what is typed, and the limits that it breaks. Nothing is saved."""
    drafting = get_drafting(year)
    form = DraftForm()
    return _draft_page(drafting, form, drafting.typed(form), fragment="sums")


def _name_draft(year: int) -> dict[str, Any]:
    """Return the values with which an address names the same draft as this request does."""
    motion_id = request.args.get("motion", type=int)
    return {"year": year, "motion": motion_id, "follows": request.args.get("follows", type=int)}


def _address(year: int, sheet: int | None = None) -> str:
    return url_for("budgets.draft", **_name_draft(year), sheet=sheet)


def _find_prepared_vote(motion: Motion | None) -> Vote | None:
    """Return the vote on a motion that is prepared and not opened yet, or None."""
    votes = votes_of(motion.id) if motion else ()
    return next((vote for vote in votes if state_of(vote, clock.now()) is VoteState.PREPARED), None)


def _to_opening(vote: Vote, year: int) -> Response:
    if not may_manage_votes(actor()):
        flash_message(_("The vote has been prepared. The secretariat will check and open it."))
        return redirect(url_for("budgets.show", year=year), code=303)
    return to_opening(vote)


def _guard(form: DraftForm, begun: Motion | None) -> DraftForm:
    """Make the form stop a second writer. The text of the motion is enough for that: it has the lines in it."""
    if begun is None:
        return form.guard((), {_("Text"): ""})
    return form.guard((), {_("Question"): begun.title, _("Proposed by"): begun.mover, _("Text"): readable(begun.text)})


def _save(drafting: Drafting, form: DraftForm, grid: Grid) -> Motion:
    start_writing()
    # The draft was read without the write lock, so somebody may have saved or opened it meanwhile.
    begun = find_motion(drafting.year, drafting.objections)
    _guard(form, begun).check_seen()
    motion = begun
    if begun and any(vote.opens_at for vote in votes_of(begun.id)):
        motion = None
    if not grid.check():
        raise InputError(_("Enter at least one line."))
    currency = current_user.cluster.currency
    lines = drafting.changes(grid.lines)
    income = _check_income(drafting, form, grid)
    if not lines and form.asks_about_grants and income not in {None, find_adopted_income(drafting.year)}:
        # A motion belongs to a budget by its lines. So one is moved again, if possible one that needs no review.
        lines = [min(grid.lines, key=lambda line: len(line.shares))]
    if not lines:
        raise InputError(_("These are the adopted lines. Change at least one of them."))
    drafting.shares_question(form, grid).check()
    drop_sheet(actor(), _address(drafting.year))
    other_subjects = [subject for subject in drafting.subjects if subject.kind != figures.BUDGET_LINE]
    return draft_actions.save_draft(
        actor(),
        drafting.year,
        motion,
        subjects=[*lines, *other_subjects],
        title=text_value(form.question),
        text=write_income(text_value(form.text), income, currency),
        mover=text_value(form.mover),
        after_vote_id=drafting.objections[0].vote_id if drafting.objections else None,
    )


def _check_income(drafting: Drafting, form: DraftForm, grid: Grid) -> Income | None:
    """Return the income to save. Refuse it while a payer's money may be counted twice."""
    table = drafting.income_table(form, grid)
    if table.faults:
        raise InputError(list(table.faults))
    income = table.income
    if income is None or not form.asks_about_grants:
        return income
    stored = _find_stored_income(drafting)
    if unanswered := [question.text for question in table.questions if not question.answer]:
        # An answer changes the text, which would cancel the notice of a vote whose figures nobody has touched.
        is_untouched = income == stored and drafting.changes(grid.lines) == drafting.saved
        if not is_untouched or _find_prepared_vote(drafting.motion) is None:
            raise InputError(unanswered)
    if income.is_plain and income != stored:
        # Without a name it would be taken to exclude every payer to which an amendment gives shares.
        return Income((Source(in_cluster_language(messages.gettext("Income")), income.minor),))
    return income


def _preview(drafting: Drafting, form: DraftForm, content: bytes) -> Response:
    """Show the lines of a sheet in the grid, or else what must be answered or put right first."""
    if form.meanwhile:
        # Reading saves nothing. The old mark stays, so that a second writer is stopped when it saves.
        form.mark = request.form[form.mark_name]
    setting = _setting_for(drafting)
    try:
        rows = _rows_in(form, content, setting)
    except InputError as refused:
        form.has_waiting_sheet = find_sheet_fields(actor(), _address(drafting.year)) is not None
        return _draft_page(drafting, form, drafting.typed(form), Reading(faults=list(refused.faults)))
    chosen = read_marks(drafting, form)
    # The file is not kept. Its cells go into the form, where they can be corrected and read again.
    form.cells.data = as_text(rows)
    form.cells.raw_data = None
    form.marked.data = form.fingerprint({})
    reading = read_budget(rows, setting, chosen)
    of_new_payers = [column for column in reading.columns if column.role.startswith((NEW_PUBLIC, NEW_PRIVATE))]
    if of_new_payers and not reading.is_stopped:
        added = attempt(form, lambda: _add_payers(of_new_payers))
        if added is None:
            return _draft_page(drafting, form, drafting.typed(form), replace(reading, faults=form.form_errors))
        drafting = replace(drafting, payers=list_payers(ended=True))
        reading = read_budget(rows, setting, chosen | added)
    fields = form.to_restore(offer_marks(reading, drafting).sent_back)
    response = _show_reading(drafting, form, reading)
    # Last of all, so that nobody waits for the write lock while a long sheet is drawn.
    keep_sheet(actor(), _address(drafting.year), fields)
    response.headers["HX-Replace-Url"] = _address(drafting.year, sheet=1)
    return response


def _resume(drafting: Drafting, form: DraftForm) -> Response:
    # With the mark of that time, saving is stopped if somebody else has saved since.
    form.mark = form.sent.get(form.mark_name, "")
    reading = _read_again(drafting, form)
    if reading is None:
        return redirect(_address(drafting.year))
    if any(column.role.startswith((NEW_PUBLIC, NEW_PRIVATE)) for column in reading.columns):
        # A payer is added only when the form is sent.
        return _draft_page(drafting, form, drafting.typed(form), reading)
    return _show_reading(drafting, form, reading)


def _read_again(drafting: Drafting, form: DraftForm) -> Reading | None:
    """Return the sheet that a form carries, with its corrections, or None."""
    if not text_value(form.cells):
        return None
    setting = _setting_for(drafting)
    try:
        rows = find_rows((form.cells.data or "").encode(), setting)
    except InputError:
        return None
    return read_budget(rows, setting, read_marks(drafting, form))


def _show_reading(drafting: Drafting, form: DraftForm, reading: Reading) -> Response:
    _follow_income(drafting, form, reading)
    if reading.is_stopped:
        # The grid still has the lines from before, which must not be saved as those of this sheet.
        form.taken.data = ""
        return _draft_page(drafting, form, drafting.typed(form), reading)
    form.taken.data = form.fingerprint(offer_marks(reading, drafting).sent_back)
    typed_grid = drafting.typed(form)
    typed = typed_grid.lines
    _note_replaced(drafting, form, typed)
    stored = drafting.start
    if not form.sent.get("marked"):
        # No sheet has been read before this one, so what the grid holds was typed.
        stored = overlaid(stored, typed)
    lines = keep_shares(reading, stored, typed, drafting.behind_draft)
    grid_rows = sheet_rows(lines, drafting.known, list_kinds(drafting.limits), current_user.cluster.currency)
    edited = keep_edits(form.fingerprint({}), reading.lines, grid_rows, typed_grid.rows, text_value(form.written))
    form.written.data = edited.written
    form.lost_edits = edited.lost
    # What was typed is read as it will be on saving, with its own decimal sign and its question.
    grid = drafting.grid(grid_rows) if edited.rows == grid_rows else drafting.typed(form, edited.rows)
    return _draft_page(drafting, form, grid, reading)


def _note_replaced(drafting: Drafting, form: DraftForm, typed: Sequence[SubjectDraft]) -> None:
    """Let the page carry the shares that were not saved yet, so that it can ask if a sheet loses one."""
    stored = [(line.code, line.shares) for line in drafting.start]
    # A share without a title cannot be named in the question.
    unsaved = [line for line in typed if line.title and line.shares and (line.code, line.shares) not in stored]
    by_title = {line.title: line for line in unsaved}
    for line in read_replaced(text_value(form.replaced), drafting.payers):
        later = by_title.get(line.title, line)
        highest = Counter(line.shares) | Counter(later.shares)
        by_title[line.title] = replace(later, shares=dict(highest))
    # Codes that were never saved are given anew with each sheet, so they must not pair anything.
    lines = [replace(line, code=f"unsaved-{number}") for number, line in enumerate(by_title.values())]
    form.replaced.data = write_replaced(lines, drafting.payers)


def _compare_shares(drafting: Drafting, form: DraftForm, grid: Grid) -> list[tuple[str, int, int]]:
    """Return the name of each payer with its shares before and after a sheet was read."""
    before = dict(paid_of(drafting.start or drafting.typed(form).lines, drafting.payers))
    after = dict(paid_of(grid.lines, drafting.payers))
    return [(payer.name, minor, after.get(payer, 0)) for payer, minor in before.items()]


def _setting_for(drafting: Drafting) -> Setting:
    """Return what a sheet is read for. A payer's column may be headed by its name or its code."""
    known = drafting.known
    names = {}
    for payer in drafting.payers:
        if column_of(payer.id) in drafting.columns:
            names[column_of(payer.id)] = {payer.name, payer.code}
    return Setting(
        year=drafting.year,
        currency=current_user.cluster.currency,
        country=country_here(),
        payers=names,
        titles={line.title for line in known},
        kinds=[*list_kinds(drafting.limits), *(line.cost for line in known if line.cost)],
    )


def _rows_in(form: DraftForm, content: bytes, setting: Setting) -> Rows:
    """Return the rows to read. The other sheets of a workbook are kept in the form."""
    if not content.startswith(WORKBOOKS):
        return find_rows(content, setting)
    best, form.workbook = find_sheets(content, setting)
    return fit_rows(best)


def _add_payers(new: Sequence[columns.Column]) -> dict[str, str]:
    """Add a payer for each of these columns, and return their roles from now on."""
    if not all(column.heading for column in new):
        raise InputError(_("Enter the new payer's name above its column."))
    start_writing()
    roles = {}
    for column in new:
        payer = add_payer(actor(), name=column.heading.strip("%() "), public=column.role.startswith(NEW_PUBLIC))
        roles[column.key] = column_of(payer.id)
    return roles


def _describe_earlier(drafting: Drafting, grid: Grid) -> dict[str, Any]:
    """Return the last column of the grid: the adopted lines or else last year's, and what was spent of them."""
    if drafting.plan:
        return {
            "beside": _("Adopted"),
            "before": {line.code: line for line in drafting.plan},
            "usage": list_usage(drafting.year, drafting.plan),
        }
    # A draft that was saved before last year's budget was adopted has given the same codes to other lines.
    match = match_titles if drafting.behind_draft else match_lines
    return {
        "beside": drafting.year - 1,
        "before": match(grid.lines, drafting.last_year),
        "usage": list_usage(drafting.year - 1, drafting.last_year),
    }


def _draft_page(
    drafting: Drafting, form: DraftForm, grid: Grid, reading: Reading | None = None, fragment: str = "draft"
) -> Response:
    changes = drafting.changes(grid.lines)
    public_minor = sum(grid.sums.get(f"total-{column_of(payer.id)}", 0) for payer in drafting.payers if payer.public)
    public_share = ""
    if public_minor:
        public_share = percent(Fraction(public_minor, grid.sums["total"]))
    beside = _describe_earlier(drafting, grid)
    used = {}
    if drafting.plan:
        used = {code: usage.used for code, usage in beside["usage"].items()}
    breaches = []
    gone = []
    # An empty grid would otherwise be reported as striking out every line.
    if grid.lines:
        breaches = breaches_with(drafting.year, drafting.plan, changes, drafting.limits, drafting.motion)
        gone = [line for line in changes if not total(line)]
    # A sheet that is still being corrected is no error, and its corrections are stored.
    status = 422 if reading and not reading.rows else 200
    table = drafting.income_table(form, grid)
    return page(
        "budgets/draft.html",
        fragment=fragment,
        status=status,
        swap=wants_fragment() and fragment == "sums",
        form=form.offer(offered_rules({"budget"})),
        year=drafting.year,
        this_draft=_name_draft(drafting.year),
        objections=drafting.objections,
        shares=drafting.shares_question(form, grid),
        payers={payer.id: payer for payer in drafting.payers},
        inherited=list_inherited(grid.lines, drafting.start) if reading else [],
        ended=list_ended_shares(grid.lines, drafting.behind_draft),
        grid=grid,
        reading=reading,
        chosen=form.marks_of_cells(),
        marking=offer_marks(reading, drafting) if reading and reading.rows else None,
        shortened=list_shortened(reading.lines) if reading else [],
        table=table,
        cover=cover_lines(grid.lines, table.income, drafting.payers),
        compared=_compare_shares(drafting, form, grid) if reading and not reading.is_stopped else [],
        public=public_share,
        breaches=breaches,
        gone=gone,
        cut=[(line, used[line.code]) for line in changes if total(line) < used.get(line.code, 0)],
        **beside,
        may_record=may_manage_votes(actor()),
        is_prepared=_find_prepared_vote(drafting.motion) is not None,
        currency=current_user.cluster.currency,
    )
