"""Names stand where people look for them: Özel before Zeytin, whatever the database."""

import ast
from datetime import date
from pathlib import Path

import pytest

from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.ledger.queries.reports import owed_by_member
from govern.kernel.actor import SYSTEM
from govern.people.accounts.queries.people import list_targets
from govern.services.cluster.queries import list_departments
from govern.tasks.queries.owners import list_other_owners
from govern.web.formats import groups_by_name
from tests.support import factories
from tests.support.dues import STAFF

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

SOURCE = Path(__file__).parents[2] / "govern"
NAMES = {"name", "label", "title"}
IN_ORDER = ["aurora", "Çelik", "İzmir", "Özel", "Şelale", "Zeytin"]


def _raw_names(node):
    """The columns of names below ``node`` that no ``Folded`` or ``alphabetical`` is around."""
    if isinstance(node, ast.Call):
        if ast.unparse(node.func) not in {"Folded", "alphabetical"}:
            for argument in node.args:
                yield from _raw_names(argument)
    elif getattr(node, "attr", None) in NAMES or (isinstance(node, ast.Constant) and node.value in NAMES):
        yield node.lineno


@pytest.mark.slow
def test_no_query_orders_names_by_their_bytes():
    found = []
    for file in SOURCE.rglob("*.py"):
        source = file.read_text()
        for node in ast.walk(ast.parse(source)) if "order_by" in source else ():
            if isinstance(node, ast.Call) and getattr(node.func, "attr", "") == "order_by":
                found += [f"{file.relative_to(SOURCE)}:{line}" for line in _raw_names(node)]
    assert found == []


def test_accents_and_capitals_do_not_move_a_name_to_the_end(app, at_d):
    factories.cluster()
    category, day = factories.category(), date(2026, 3, 1)
    for number, name in enumerate(reversed(IN_ORDER)):
        member = factories.member(category, f"M{number}", name)
        charge_costs(SYSTEM, member, amount_minor=100, text="Costs", issued_on=day)
        factories.department(f"d{number}", name)
    assert [row.name for row in owed_by_member(day)] == IN_ORDER
    assert [department.name for department in list_departments()] == IN_ORDER
    assert [name for _key, name in list_other_owners()] == IN_ORDER
    assert [name for _kind, _key, name in list_targets(STAFF)] == IN_ORDER * 2
    rows = [{"fund": name} for name in sorted(IN_ORDER * 2)]
    assert [(name, len(group)) for name, group in groups_by_name(app.jinja_env, rows, "fund")] == [
        (name, 2) for name in IN_ORDER
    ]
