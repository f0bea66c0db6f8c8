"""Doors of the bank. Import 1 and line 1 of the demo are there; import 1 is written already."""

READERS = {"secretariat", "treasurer", "auditor"}
STAFF = {"secretariat"}
KEPT = (
    "move",
    "undo",
    "new_account",
    "close_account",
    "edit_account",
    "delete_account",
)
MATCHED = ("upload", "columns", "confirm", "directions", "discard", "book_certain", "aside", "book_form")
READ = ("queue", "booked", "next_line", "line")
TABLE = {
    "banking.index": ("may_read_bank", READERS),
    "banking.split_account": ("may_manage_books", {"secretariat", "treasurer"}),
    "banking.comparison": ("may_read_bank", READERS),
    "banking.show_import": ("may_read_bank", READERS),
    **{f"banking.{name}": ("may_read_bank", READERS) for name in READ},
    **{f"banking.{name}": ("may_match_bank", {"secretariat", "treasurer"}) for name in MATCHED},
    **{f"banking.{name}": ("may_manage_bank", STAFF) for name in KEPT},
}
