"""The first page of the bank with its upload, and adding and closing accounts."""

from datetime import date

from flask import redirect, url_for
from flask_babel import gettext as _
from sqlalchemy import select
from werkzeug.utils import secure_filename
from werkzeug.wrappers import Response

from govern.bankfiles.archive import pack
from govern.extensions import db
from govern.finance.banking.actions import accounts
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.imports import upload_statement
from govern.finance.banking.forms.statements import AccountForm, NameForm, SplitForm, StatementForm
from govern.finance.banking.models import BankAccount, BankImport
from govern.finance.banking.queries.accounts import (
    find_among,
    get_account,
    list_account_rows,
    list_accounts,
    list_free_ledger_accounts,
    list_sharing,
)
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.imports import list_imports
from govern.finance.banking.queries.lines import count_open
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.routes.imports import redirect_to_import
from govern.finance.banking.rules.access import may_manage_bank, may_match_bank, may_read_bank
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.check_digits import check_account_digits
from govern.finance.ledger.routes.spans import day_of
from govern.finance.ledger.rules.access import may_manage_books
from govern.services.cluster.queries import country_here, get_cluster, today_here
from govern.services.deletions.queries import Deletion
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form, balance_typed
from govern.web.forms import PlainForm, attempt, date_value, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first

MOST_ENTRIES = 1000


@bp.get("/")
@allow(may_read_bank)
def index() -> Response:
    return _index_page(StatementForm(formdata=None))


def _index_page(form: StatementForm) -> Response:
    rows = list_account_rows()
    form.offer([row.account for row in rows])
    billed_iban = ""
    if not rows and may_manage_bank(actor()):
        # The first file adds the account that invoices name, so it can be uploaded before there is any.
        billed_iban = sender_on(today_here()).iban
    return page(
        "banking/index.html",
        billed=billed_iban,
        form=form,
        rows=rows,
        comparisons=list_comparisons(),
        sharing=list_sharing(),
        manages_books=may_manage_books(actor()),
        runs=list_imports(),
        waiting=count_open(),
        manages=may_manage_bank(actor()),
        matches=may_match_bank(actor()),
    )


@bp.get("/comparison")
@allow(may_read_bank)
def comparison() -> Response:
    """Show books and bank with the long lists that other pages cut short."""
    comparisons = list_comparisons(day_of("until", date.max))
    return page(
        "banking/comparisons.html",
        comparisons=comparisons,
        most_entries=MOST_ENTRIES,
        manages_books=may_manage_books(actor()),
    )


@bp.post("/imports")
@allow(may_match_bank)
@reads_first
def upload() -> Response:
    form = StatementForm().offer(list_accounts())
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload(form))):
        return redirect_to_import(run)
    return _index_page(form)


def _upload(form: StatementForm) -> BankImport:
    files = [(secure_filename(file.filename or "") or "statement", file.read()) for file in form.file.data]
    name, content = files[0]
    if len(files) > 1:
        # An import holds one file, so several are packed into an archive.
        name = f"{name} + {len(files) - 1}"
        content = pack(files)
    given = {}
    if form.account.data:
        given["account_id"] = form.account.data
    return upload_statement(actor(), file_name=name, content=content, given=given)


@bp.route("/accounts/new", methods=["GET", "POST"])
@allow(may_manage_bank)
def new_account() -> Response:
    form = AccountForm().offer(list_free_ledger_accounts())

    def act() -> None:
        check_account_digits(text_value(form.number), sender_on(today_here()).country or country_here())
        add_account(
            actor(),
            name=text_value(form.name),
            number=text_value(form.number),
            currency=get_cluster().currency,
            ledger_account=text_value(form.ledger_account),
        )

    if submitted(form, act, _("Bank account added")):
        _warn_of_missing_account()
        return redirect(url_for("banking.index"), code=303)
    return page("banking/new_account.html", form=form)


def _warn_of_missing_account() -> None:
    """A file that names no account goes to the only one there is, which may not be the one for dues."""
    billed = sender_on(today_here()).iban
    if billed and find_among(db.session.scalars(select(BankAccount)).all(), billed) is None:
        flash_message(
            _(
                "Your invoices show the bank account %(iban)s. Add that account too before you import its files.",
                iban=billed,
            ),
            kind="warn",
        )


@bp.route("/accounts/<int:account_id>/split", methods=["GET", "POST"])
@allow(may_manage_books, account=get_account)
def split_account(account: BankAccount) -> Response:
    """Give an account a ledger account of its own. The form proposes the last balance that the bank named."""
    stated = {}
    for row in list_account_rows():
        if row.account == account and row.balance_minor is not None:
            stated = {"on": row.balance_on, "balance": amount_for_form(row.balance_minor, account.currency)}
    form = prefilled(SplitForm, **stated)

    def act() -> None:
        minor = balance_typed(text_value(form.balance), account.currency)
        accounts.split_account(actor(), account, on=date_value(form.on), balance_minor=minor)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("banking.index"), code=303)
    return page("banking/split_account.html", form=form, account=account)


@bp.route("/accounts/<int:account_id>/close", methods=["GET", "POST"])
@allow(may_manage_bank, account=get_account)
def close_account(account: BankAccount) -> Response:
    form = PlainForm()
    if submitted(
        form,
        lambda: accounts.close_account(actor(), account, on=today_here()),
        _("The account has been closed. Its transactions have been kept."),
    ):
        return redirect(url_for("banking.index"), code=303)
    return page("banking/close_account.html", form=form, account=account)


@bp.route("/accounts/<int:account_id>/edit", methods=["GET", "POST"])
@allow(may_manage_bank, account=get_account)
def edit_account(account: BankAccount) -> Response:
    form = editing(NameForm, obj=account)
    back = url_for(".index")
    if submitted(form, lambda: accounts.rename_account(actor(), account, name=text_value(form.name)), _("Saved.")):
        return redirect(back, code=303)
    delete_href = url_for(".delete_account", account_id=account.id)
    return page("layouts/edit.html", form=form, name=account.name, back=back, delete_href=delete_href)


@bp.route("/accounts/<int:account_id>/delete", methods=["GET", "POST"])
@allow(may_manage_bank, account=get_account)
def delete_account(account: BankAccount) -> Response:
    return deletion_page(
        Deletion(account, account.name, parts=["quiet_account"]),
        lambda: accounts.delete_account(actor(), account),
        back=url_for(".index"),
        ways_on=[(_("Close the account"), url_for(".close_account", account_id=account.id))],
    )
