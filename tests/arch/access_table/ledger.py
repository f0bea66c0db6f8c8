"""Doors of the books: read by those who keep and audit them, kept by the secretariat and the treasurer."""

READERS = {"secretariat", "treasurer", "auditor"}
KEEPERS = {"secretariat", "treasurer"}
CLOSED = {"closing_id": 1}
TABLE = {
    "ledger.index": ("may_read_books", READERS),
    "ledger.account": ("may_read_books", READERS, {"account_id": "1000"}),
    "ledger.show": ("may_read_books", READERS),
    "ledger.journal": ("may_read_books", READERS),
    "ledger.income": ("may_read_books", READERS),
    "ledger.balance_sheet": ("may_read_books", READERS),
    "ledger.cash": ("may_read_books", READERS),
    "ledger.chart": ("may_read_books", READERS),
    "ledger.funds": ("may_read_books", READERS),
    "ledger.promises": ("may_read_promises", READERS | {"seat", "chair", "liaison"}),
    "ledger.create_promise": ("may_manage_books", KEEPERS),
    "ledger.undo_delivery": ("may_manage_books", KEEPERS, {"promise_id": 1}),
    "ledger.deliver": ("may_manage_books", KEEPERS, {"promise_id": 1}),
    "ledger.closings": ("may_read_books", READERS),
    "ledger.export": ("may_read_books", READERS, {"report_id": "trial"}),
    "ledger.document": ("may_read_books", READERS, {"entry_id": "@vouched_entry"}),
    "ledger.new_entry": ("may_manage_books", KEEPERS),
    "ledger.create_entry": ("may_manage_books", KEEPERS),
    "ledger.reverse": ("may_manage_books", KEEPERS),
    "ledger.create_account": ("may_manage_books", KEEPERS),
    "ledger.edit_account": ("may_manage_books", KEEPERS, {"account_id": "1000"}),
    "ledger.close_account": ("may_manage_books", KEEPERS, {"account_id": "1000"}),
    "ledger.create_fund": ("may_manage_books", KEEPERS),
    "ledger.close_fund": ("may_manage_books", KEEPERS, {"fund_id": "dues"}),
    "ledger.close": ("may_manage_books", KEEPERS),
    "ledger.ask_reopen": ("may_manage_books", KEEPERS, CLOSED),
    "ledger.ask_reopen_create": ("may_manage_books", KEEPERS, CLOSED),
    "ledger.refuse_reopening": ("may_manage_books", KEEPERS, CLOSED),
    "ledger.reopen": ("may_manage_books", KEEPERS, CLOSED),
}
