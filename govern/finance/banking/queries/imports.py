"""Imports of bank files, and reading such a file with the map of columns that fits it."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import select

from govern.bankfiles.archive import Part, is_archive
from govern.bankfiles.directions import ANSWERS
from govern.bankfiles.reading import is_table, read_each
from govern.bankfiles.table import OWN_ACCOUNTS, Table, read_table
from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankImport, BankStatement
from govern.finance.banking.queries.accounts import list_accounts
from govern.finance.banking.queries.directions import recall_answers
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.imports import fitting_mapping, list_mappings
from govern.services.cluster.queries import country_here, get_cluster

IMPORTS_LISTED = 20


def get_import(import_id: int) -> BankImport:
    return fetch(BankImport, import_id)


def list_imports() -> Sequence[BankImport]:
    return db.session.scalars(select(BankImport).order_by(BankImport.id.desc()).limit(IMPORTS_LISTED)).all()


def list_accounts_of(run: BankImport) -> Sequence[BankAccount]:
    of_run = select(BankStatement.account_id).where(BankStatement.import_id == run.id)
    return db.session.scalars(select(BankAccount).where(BankAccount.id.in_(of_run)).order_by(BankAccount.id)).all()


def list_move_targets(run: BankImport) -> list[BankAccount]:
    """Return the accounts that an imported table can move to. Files of other formats name their account."""
    present = list_accounts_of(run)
    if run.format != "csv" or run.undone_at is not None or len(present) != 1:
        return []
    [source] = present
    return [account for account in list_accounts() if account is not source and account.currency == source.currency]


MAPS = "bank"
"""Under what maps of columns of bank files are kept."""


def table_of(content: bytes, given: Mapping[str, Any]) -> Table:
    """Return the table in a bank's file. Raise InputError when it cannot be read at all."""
    return read_table(content, _for_reader(given, _list_possible_accounts(given)))


def _list_possible_accounts(given: Mapping[str, Any]) -> list[BankAccount]:
    """Return the account that was chosen for a file, or else all of them."""
    return [account for account in list_accounts() if given.get("account_id") in {None, account.id}]


def _for_reader(given: Mapping[str, Any], accounts: Sequence[BankAccount] = ()) -> dict[str, Any]:
    columns = {name: value for name, value in given.items() if name != "account_id"}
    return {"country": country_here()} | columns | {OWN_ACCOUNTS: [account.number for account in accounts]}


def _currency_of(accounts: Sequence[BankAccount]) -> str:
    """Return the currency for a file that names none: that of all these accounts, or else the cluster's."""
    currencies = {account.currency for account in accounts}
    if len(currencies) == 1:
        return currencies.pop()
    return get_cluster().currency


def find_saved_map(content: bytes) -> dict[str, Any]:
    """Return the saved map whose columns a bank's table has, or {}."""
    if not is_table(content):
        return {}
    return _find_fitting_map(content, list_mappings(MAPS))


def _find_fitting_map(content: bytes, maps: Mapping[str, dict[str, Any]]) -> dict[str, Any]:
    if not maps or not is_table(content):
        return {}
    has_headings = read_table(content, _for_reader({})).headings[0] != "column 1"

    def try_map(given: Mapping[str, Any]) -> object:
        # A map by column numbers would fit any table that is wide enough, also that of another bank.
        if has_headings and any(isinstance(value, int) for value in given.values()):
            raise InputError(_("This table has headings. Use them to specify the columns."))
        return read_table(content, _for_reader(given))

    return fitting_mapping(maps, try_map)


def read_parts(content: bytes, given: Mapping[str, Any]) -> list[Part]:
    """Read the file, or each one in a ZIP with the saved map that fits it, and with the answers given so far."""
    accounts = _list_possible_accounts(given)
    columns = _for_reader(given, accounts)
    columns |= {"account_currency": _currency_of(accounts), ANSWERS: recall_answers(given)}
    maps = list_mappings(MAPS) if is_archive(content) else {}
    return read_each(content, lambda part: _find_fitting_map(part, maps) | columns)
