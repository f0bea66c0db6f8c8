"""Doors of invoices. Invoice 1 of the demo belongs to a member none of the personas acts for."""

READERS = {"secretariat", "treasurer", "auditor"}
TABLE = {
    "invoices.print_invoice": ("may_open_invoice", READERS),
    "invoices.pdf": ("may_open_invoice", READERS),
    "invoices.e_invoice": ("may_open_invoice", READERS),
    "invoices.order": ("may_name_order", {"secretariat"}),
    "invoices.accountant_number": ("may_manage_billing", {"secretariat"}),
    "invoices.billing": ("may_manage_billing", {"secretariat"}),
}
