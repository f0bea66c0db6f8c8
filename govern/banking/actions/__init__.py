"""What is done with bank accounts and statements. Each action checks, changes, records; it never commits."""

from govern.banking.actions.accounts import add_account, close_account
from govern.banking.actions.booking import (
    book_certain,
    book_charge,
    book_chosen,
    book_collection,
    book_other,
    book_payment,
    book_proposal,
    book_return,
    set_aside,
    start_booking,
    take_back,
)
from govern.banking.actions.imports import confirm_import, discard_import, map_statement, undo_import, upload_statement

__all__ = [
    "add_account",
    "book_certain",
    "book_charge",
    "book_chosen",
    "book_collection",
    "book_other",
    "book_payment",
    "book_proposal",
    "book_return",
    "close_account",
    "confirm_import",
    "discard_import",
    "map_statement",
    "set_aside",
    "start_booking",
    "take_back",
    "undo_import",
    "upload_statement",
]
