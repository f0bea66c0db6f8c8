"""Doors of the budgets."""

from tests.arch.access_table.ledger import READERS
from tests.arch.access_table.votes import EVERYBODY

INSIDE = EVERYBODY - {"observer"}
KEEPERS = {"secretariat", "treasurer"}
TABLE = {
    "budgets.index": ("may_read_budgets", INSIDE),
    "budgets.limits": ("may_read_budgets", INSIDE, {"year": 2027}),
    "budgets.add_limit": ("may_manage_budgets", KEEPERS, {"year": 2027}),
    "budgets.remove_limit": ("may_manage_budgets", KEEPERS, {"limit_id": "@budget_limit"}),
    "budgets.draft": ("may_manage_budgets", KEEPERS, {"year": 2028}),
    "budgets.save_draft": ("may_manage_budgets", KEEPERS, {"year": 2028}),
    "budgets.draft_sums": ("may_manage_budgets", KEEPERS, {"year": 2028}),
    "budgets.new_payer": ("may_manage_budgets", KEEPERS, {"year": 2027}),
    "budgets.check_income": ("may_manage_budgets", KEEPERS, {"year": 2027}),
    "budgets.export": ("may_read_budgets", INSIDE, {"year": 2027}),
    "budgets.show": ("may_read_budgets", INSIDE, {"year": 2027}),
}
LINE, COST = {"line_id": "@budget_line"}, {"cost_id": "@budget_cost"}
SPENDING = {
    "budgets.line": ("may_read_books", READERS, LINE),
    "budgets.place_order": ("may_manage_budgets", KEEPERS, LINE),
    "budgets.end_order": ("may_manage_budgets", KEEPERS, {"order_id": "@budget_order"}),
    "budgets.cost": ("may_read_books", READERS, COST),
    "budgets.assign_cost": ("may_manage_budgets", KEEPERS, COST),
    "budgets.held": ("may_read_held", READERS | {"liaison"}, {"cost_id": "@held_cost"}),
}
TABLE |= SPENDING
TABLE |= {
    "budgets.account": ("may_read_account", READERS | {"liaison"}),
    "budgets.next_statement": ("may_manage_budgets", KEEPERS),
    "budgets.send": ("may_manage_budgets", KEEPERS),
    "budgets.statement": ("may_read_account", READERS | {"liaison"}, {"statement_id": "@use_statement"}),
    "budgets.statement_pdf": ("may_read_account", READERS | {"liaison"}, {"statement_id": "@use_statement"}),
}
