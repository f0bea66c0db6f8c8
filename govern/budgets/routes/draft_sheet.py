"""Reading a sheet into the form of a draft, again after each correction."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from flask import redirect, request
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets.actions.sheets import keep_sheet
from govern.budgets.forms.drafting import Drafting
from govern.budgets.forms.drafts import DraftForm
from govern.budgets.forms.edits import keep_edits
from govern.budgets.forms.grid import column_of, keep_shares, sheet_rows
from govern.budgets.forms.marking import NEW_PRIVATE, NEW_PUBLIC, offer_marks, read_marks
from govern.budgets.forms.shares import read_replaced, write_replaced
from govern.budgets.queries.plans import overlaid
from govern.budgets.queries.sheets import find_sheet_fields
from govern.budgets.routes.draft_income import follow_income
from govern.budgets.routes.draft_page import draft_address, draft_page
from govern.budgets.rules import columns
from govern.budgets.rules.limits import list_kinds
from govern.budgets.rules.sheet_files import Rows, Setting, as_text, find_rows, find_sheets, fit_rows
from govern.budgets.rules.sheets import Reading, read_budget
from govern.database import start_writing
from govern.kernel.errors import InputError
from govern.services.cluster.actions import add_payer
from govern.services.cluster.queries import country_here, list_payers
from govern.tables.sheet import WORKBOOKS
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web.access import actor
from govern.web.forms import attempt, text_value


def preview_sheet(drafting: Drafting, form: DraftForm, content: bytes) -> Response:
    """Show the lines of a sheet in the grid, or else what must be answered or put right first."""
    if form.meanwhile:
        # Reading saves nothing. The old mark stays, so that a second writer is stopped when it saves.
        form.mark = request.form[form.mark_name]
    setting = _setting_for(drafting)
    try:
        rows = _rows_in(form, content, setting)
    except InputError as refused:
        form.has_waiting_sheet = find_sheet_fields(actor(), draft_address(drafting.year)) is not None
        return draft_page(drafting, form, drafting.typed(form), Reading(faults=list(refused.faults)))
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
            return draft_page(drafting, form, drafting.typed(form), replace(reading, faults=form.form_errors))
        drafting = replace(drafting, payers=list_payers(ended=True))
        reading = read_budget(rows, setting, chosen | added)
    fields = form.to_restore(offer_marks(reading, drafting).sent_back)
    response = _show_reading(drafting, form, reading)
    # Last of all, so that nobody waits for the write lock while a long sheet is drawn.
    keep_sheet(actor(), draft_address(drafting.year), fields)
    response.headers["HX-Replace-Url"] = draft_address(drafting.year, sheet=1)
    return response


def resume_sheet(drafting: Drafting, form: DraftForm) -> Response:
    # With the mark of that time, saving is stopped if somebody else has saved since.
    form.mark = form.sent.get(form.mark_name, "")
    reading = read_again(drafting, form)
    if reading is None:
        return redirect(draft_address(drafting.year))
    if any(column.role.startswith((NEW_PUBLIC, NEW_PRIVATE)) for column in reading.columns):
        # A payer is added only when the form is sent.
        return draft_page(drafting, form, drafting.typed(form), reading)
    return _show_reading(drafting, form, reading)


def read_again(drafting: Drafting, form: DraftForm) -> Reading | None:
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
    follow_income(drafting, form, reading)
    if reading.is_stopped:
        # The grid still has the lines from before, which must not be saved as those of this sheet.
        form.taken.data = ""
        return draft_page(drafting, form, drafting.typed(form), reading)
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
    return draft_page(drafting, form, grid, reading)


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
        raise InputError(_("Enter the new funder's name above its column."))
    start_writing()
    roles = {}
    for column in new:
        payer = add_payer(actor(), name=column.heading.strip("%() "), public=column.role.startswith(NEW_PUBLIC))
        roles[column.key] = column_of(payer.id)
    return roles
