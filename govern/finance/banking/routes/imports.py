"""The pages of one bank file: preview, columns, confirming, discarding and undoing."""

import json
from collections.abc import Mapping, Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.bankfiles.headings import enough
from govern.bankfiles.model import Question
from govern.bankfiles.reading import is_table
from govern.bankfiles.table import likely_columns
from govern.finance.banking.actions.imports import (
    answer_directions,
    confirm_import,
    discard_import,
    find_relying_import,
    map_statement,
    undo_import,
)
from govern.finance.banking.actions.moving import move_import
from govern.finance.banking.forms.statements import BANK_FIELDS, ImportForm, MoveForm, account_names, directions_form
from govern.finance.banking.models import BankImport
from govern.finance.banking.queries.accounts import list_accounts
from govern.finance.banking.queries.imports import get_import, list_accounts_of, list_move_targets, table_of
from govern.finance.banking.queries.previews import Preview, preview_of
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.rules.access import may_manage_bank, may_match_bank, may_read_bank
from govern.kernel.errors import InputError
from govern.kernel.messages import unpacked
from govern.tables.sheet import Sheet
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.columns import columns_page, save_chosen_columns
from govern.web.forms import PlainForm, accepted, attempt, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first

ENTRIES_SHOWN = 200


def redirect_to_import(run: BankImport) -> Response:
    return redirect(url_for("banking.show_import", run_id=run.id), code=303)


@bp.get("/imports/<int:run_id>")
@allow(may_read_bank, run=get_import)
def show_import(run: BankImport) -> Response:
    """Show the preview of a file, or the result once it is imported."""
    return _import_page(run, ImportForm(formdata=None))


def _import_page(run: BankImport, form: ImportForm, answered: FlaskForm | None = None) -> Response:
    """Show a file's page. ``answered`` is the form of its questions, where that was sent and has errors."""
    manages = may_manage_bank(actor())
    imports = may_match_bank(actor())
    warnings = unpacked(json.loads(run.warnings))
    preview: Preview | None = None
    if run.content is not None:
        try:
            preview = preview_of(run.content, json.loads(run.mapping))
            warnings = preview.warnings
        except InputError as unclear:
            # A table may become readable once somebody says what its columns hold.
            if imports and is_table(run.content):
                return _columns_page(run, unclear.faults)
            warnings = unclear.faults
    questions = preview.questions if preview else ()
    return page(
        "banking/import.html",
        form=answered or form,
        confirming=form,
        directions=answered or directions_form(questions, formdata=None),
        run=run,
        preview=preview,
        warnings=warnings,
        manages=manages,
        imports=imports,
        accounts=list_accounts_of(run) if run.imported_at else (),
        may_move=manages and run.imported_at and bool(list_move_targets(run)),
        most=ENTRIES_SHOWN,
    )


@bp.route("/imports/<int:run_id>/columns", methods=["GET", "POST"])
@allow(may_match_bank, run=get_import)
@reads_first
def columns(run: BankImport) -> Response:
    """Let a person say what the columns of a bank's table hold, and of which account it is."""
    form = PlainForm()
    account_id = request.form.get("account", 0, type=int)
    chosen = {"account_id": account_id} if account_id else {}

    def keep(given: dict[str, str], name: str) -> None:
        map_statement(actor(), run, given | chosen, name=name)

    def read_headings(written: Mapping[str, str]) -> Sequence[str]:
        if not run.content:
            return ()
        return table_of(run.content, written).headings

    if save_chosen_columns(form, keep, read_headings):
        return redirect_to_import(run)
    return _columns_page(run, [], form)


def _columns_page(run: BankImport, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    """Ask what each column of a bank's table holds. ``unclear`` says why the table could not be read."""
    if run.content is None:
        return redirect_to_import(run)
    given = json.loads(run.mapping)
    table = table_of(run.content, given)
    accounts = list_accounts()
    choices = []
    if len(accounts) > 1:
        choices.append((_("Account"), "account", account_names(accounts), given.get("account_id", 0)))
    if enough(table.columns):
        preselected: dict[int, str] = {}
        for name, places in table.columns.items():
            preselected |= dict.fromkeys(places, name)
    else:
        # The headings say too little, so the cells suggest what a column is.
        preselected = likely_columns(table)
    rows = tuple((number, tuple(cells)) for number, cells in table.rows)
    return columns_page(
        form or PlainForm(formdata=None),
        Sheet(table.headings, rows),
        preselected,
        given,
        choices=choices,
        fields=BANK_FIELDS,
        file_name=run.file_name,
        crumbs=[(_("Payments"), url_for("banking.index"))],
        action=url_for("banking.columns", run_id=run.id),
        back=url_for("banking.index"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/imports/<int:run_id>/confirm")
@allow(may_match_bank, run=get_import)
@reads_first
def confirm(run: BankImport) -> Response:
    """Import a previewed file, and go on to its lines if it added any."""
    form = ImportForm()
    added = None
    if form.validate_on_submit():
        added = attempt(form, lambda: confirm_import(actor(), run, with_alike=form.with_alike.data))
    if added is None:
        return _import_page(run, form)
    flash_message(ngettext("%(num)s transaction added.", "%(num)s transactions added.", added))
    if not added:
        return redirect_to_import(run)
    return redirect(url_for("banking.queue"), code=303)


@bp.post("/imports/<int:run_id>/directions")
@allow(may_match_bank, run=get_import)
@reads_first
def directions(run: BankImport) -> Response:
    """Take a person's word on which rows of a table are money in and which are money out."""
    if run.content is None:
        return redirect_to_import(run)
    try:
        questions: Sequence[Question] = preview_of(run.content, json.loads(run.mapping)).questions
    except InputError:
        # The page of the file says what is wrong with it.
        return redirect_to_import(run)
    # While something is open, the page asks only that.
    questions = [question for question in questions if not question.answer] or questions
    form = directions_form(questions)

    def keep() -> None:
        answers = {question.key: int(form[f"way_{question.key}"].data) for question in questions}
        answer_directions(actor(), run, answers)

    if form.validate_on_submit() and accepted(form, keep):
        return redirect_to_import(run)
    return _import_page(run, ImportForm(formdata=None), answered=form)


@bp.post("/imports/<int:run_id>/discard")
@allow(may_match_bank, run=get_import)
def discard(run: BankImport) -> Response:
    form = ImportForm()
    if submitted(form, lambda: discard_import(actor(), run), _("The import has been cancelled. Nothing was changed.")):
        return redirect(url_for("banking.index"), code=303)
    return _import_page(run, form)


@bp.route("/imports/<int:run_id>/undo", methods=["GET", "POST"])
@allow(may_manage_bank, run=get_import)
def undo(run: BankImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: undo_import(actor(), run), _("The import has been undone.")):
        return redirect_to_import(run)
    return page("banking/undo.html", form=form, run=run)


@bp.route("/imports/<int:run_id>/move", methods=["GET", "POST"])
@allow(may_manage_bank, run=get_import)
def move(run: BankImport) -> Response:
    """Move a table that was imported into the wrong bank account."""
    targets = {account.id: account for account in list_move_targets(run)}
    if not targets:
        return redirect_to_import(run)
    form = MoveForm().offer(targets.values())
    if submitted(
        form, lambda: move_import(actor(), run, targets[form.account.data]), _("Bank file moved to another account")
    ):
        return redirect_to_import(run)
    overlaps = bool(run.known_movements or find_relying_import(run))
    return page("banking/move.html", form=form, run=run, overlaps=overlaps)
