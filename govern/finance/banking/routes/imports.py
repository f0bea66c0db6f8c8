"""Accounts and bank files: upload, preview, import, undo."""

import json
from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.utils import secure_filename
from werkzeug.wrappers import Response

from govern.bankfiles.archive import pack
from govern.bankfiles.headings import enough
from govern.bankfiles.reading import is_table
from govern.bankfiles.table import likely_columns
from govern.finance.banking import rules
from govern.finance.banking.actions import accounts as accounts_actions
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.imports import (
    confirm_import,
    discard_import,
    map_statement,
    undo_import,
    upload_statement,
)
from govern.finance.banking.forms import BANK_FIELDS, AccountForm, ImportForm, StatementForm, account_names
from govern.finance.banking.models import BankAccount, BankImport
from govern.finance.banking.queries.accounts import find_agreement, get_account, list_account_rows, list_accounts
from govern.finance.banking.queries.imports import Preview, get_import, list_imports, preview_of, table_of
from govern.finance.banking.queries.lines import count_open
from govern.finance.banking.routes import bp
from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.errors import InputError
from govern.kernel.messages import unpacked
from govern.services.cluster.queries import get_cluster, today_here
from govern.tables.sheet import Sheet
from govern.web.access import actor, allow
from govern.web.columns import columns_kept, columns_page
from govern.web.forms import PlainForm, accepted, attempt, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first

ENTRIES_SHOWN = 200


def _at(run: BankImport) -> Response:
    return redirect(url_for("banking.show_import", run_id=run.id), code=303)


@bp.get("/")
@allow(rules.may_read_bank)
def index() -> Response:
    return _index_page(StatementForm(formdata=None))


def _index_page(form: StatementForm) -> Response:
    rows = list_account_rows()
    form.offer([row.account for row in rows])
    keeps = rules.may_manage_bank(actor())
    return page(
        "banking/index.html",
        billed="" if rows else sender_on(today_here()).iban,
        form=form,
        rows=rows,
        agreement=find_agreement(rows),
        runs=list_imports(),
        waiting=count_open(),
        keeps=keeps,
    )


@bp.post("/imports")
@allow(rules.may_manage_bank)
@reads_first
def upload() -> Response:
    form = StatementForm().offer(list_accounts())
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload(form))):
        return _at(run)
    return _index_page(form)


def _upload(form: StatementForm) -> BankImport:
    files = [(secure_filename(file.filename or "") or "statement", file.read()) for file in form.file.data]
    given = {"account_id": form.account.data} if form.account.data else {}
    (name, content), others = files[0], len(files) - 1
    if others:
        name, content = f"{name} + {others}", pack(files)
    return upload_statement(actor(), file_name=name, content=content, given=given)


@bp.get("/imports/<int:run_id>")
@allow(rules.may_read_bank, run=get_import)
def show_import(run: BankImport) -> Response:
    """The preview before, the result after."""
    return _import_page(run, ImportForm(formdata=None))


def _import_page(run: BankImport, form: ImportForm) -> Response:
    keeps, warnings = rules.may_manage_bank(actor()), unpacked(json.loads(run.warnings))
    preview: Preview | None = None
    if run.content is not None:
        try:
            preview = preview_of(run.content, json.loads(run.mapping))
            warnings = preview.warnings
        except InputError as unclear:
            if keeps and is_table(run.content):
                return _columns_page(run, unclear.faults)
            warnings = unclear.faults
    return page(
        "banking/import.html", form=form, run=run, preview=preview, warnings=warnings, keeps=keeps, most=ENTRIES_SHOWN
    )


@bp.route("/imports/<int:run_id>/columns", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=get_import)
@reads_first
def columns(run: BankImport) -> Response:
    form, key = PlainForm(), run.id
    account = request.form.get("account", 0, type=int)
    chosen = {"account_id": account} if account else {}

    def keep(given: dict[str, str], name: str) -> None:
        map_statement(actor(), get_import(key), given | chosen, name=name)

    if columns_kept(form, keep, lambda written: table_of(run.content, written).headings if run.content else ()):
        return _at(get_import(key))
    return _columns_page(get_import(key), [], form)


def _columns_page(run: BankImport, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    if run.content is None:
        return _at(run)
    given = json.loads(run.mapping)
    table = table_of(run.content, given)
    accounts = list_accounts()
    choice = (_("Account"), "account", account_names(accounts), given.get("account_id", 0))
    taken = {place: name for name, places in table.columns.items() for place in places}
    return columns_page(
        form or PlainForm(formdata=None),
        Sheet(table.headings, tuple((row, tuple(cells)) for row, cells in table.rows)),
        taken if enough(table.columns) else likely_columns(table),
        given,
        choices=[choice] if len(accounts) > 1 else [],
        fields=BANK_FIELDS,
        file_name=run.file_name,
        crumbs=[(_("Bank"), url_for("banking.index"))],
        action=url_for("banking.columns", run_id=run.id),
        back=url_for("banking.index"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/imports/<int:run_id>/confirm")
@allow(rules.may_manage_bank, run=get_import)
@reads_first
def confirm(run: BankImport) -> Response:
    form = ImportForm()
    added = attempt(form, lambda: _confirm(run, form)) if form.validate_on_submit() else None
    if added is None:
        return _import_page(get_import(run.id), form)
    flash_message(ngettext("%(num)s transaction added.", "%(num)s transactions added.", added))
    return redirect(url_for("banking.queue"), code=303) if added else _at(run)


def _confirm(run: BankImport, form: ImportForm) -> int:
    return confirm_import(actor(), run, with_alike=bool(form.with_alike.data))


@bp.post("/imports/<int:run_id>/discard")
@allow(rules.may_manage_bank, run=get_import)
def discard(run: BankImport) -> Response:
    form = ImportForm()
    if form.validate_on_submit() and accepted(form, lambda: discard_import(actor(), run)):
        flash_message(_("The import is cancelled. Nothing was changed."))
        return redirect(url_for("banking.index"), code=303)
    return _import_page(get_import(run.id), form)


@bp.route("/imports/<int:run_id>/undo", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=get_import)
def undo(run: BankImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: undo_import(actor(), run), _("The import is undone.")):
        return _at(run)
    return page("banking/undo.html", form=form, run=run)


@bp.route("/accounts/new", methods=["GET", "POST"])
@allow(rules.may_manage_bank)
def new_account() -> Response:
    form = AccountForm()

    def act() -> None:
        add_account(
            actor(), name=text_value(form.name), number=text_value(form.number), currency=get_cluster().currency
        )

    if submitted(form, act, _("Bank account added")):
        return redirect(url_for("banking.index"), code=303)
    return page("banking/new_account.html", form=form)


@bp.route("/accounts/<int:account_id>/close", methods=["GET", "POST"])
@allow(rules.may_manage_bank, account=get_account)
def close_account(account: BankAccount) -> Response:
    form = PlainForm()
    if submitted(
        form,
        lambda: accounts_actions.close_account(actor(), account, on=today_here()),
        _("The account is closed. Its transactions stay."),
    ):
        return redirect(url_for("banking.index"), code=303)
    return page("banking/close_account.html", form=form, account=account)
