"""Doors of the corrections of money."""

STAFF = {"secretariat"}
TABLE = {
    "corrections.correct": ("may_manage_books", {"secretariat", "treasurer"}),
    "corrections.line": ("may_manage_bank", STAFF),
    "corrections.typed": ("may_manage_dues", STAFF),
    "corrections.return_payment": ("may_manage_dues", STAFF),
    "corrections.reverse_payment": ("may_manage_dues", STAFF),
}
