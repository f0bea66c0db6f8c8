"""Doors of direct debits."""

READERS = {"secretariat", "treasurer", "auditor"}
STAFF = {"secretariat"}
KEPT = (
    "new_mandate",
    "end_mandate",
    "last_collection",
    "add_bic",
    "renew_reference",
    "new_batch",
    "batch_file",
    "send_batch",
    "remake_batch",
    "withdraw_batch",
    "book_batch",
    "return_debit",
    "refuse_debit",
    "undo_refusal",
)
TABLE = {
    "direct_debits.mandates": ("may_read_ledger", READERS),
    "direct_debits.debits": ("may_read_ledger", READERS),
    "direct_debits.batch": ("may_read_ledger", READERS),
    **{f"direct_debits.{name}": ("may_manage_dues", STAFF) for name in KEPT},
}
