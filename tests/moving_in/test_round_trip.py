"""What one cluster lists imports into a new one, with the same balances and terms."""

import shutil
from datetime import date

import pytest

from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.queries.accounts import list_standing
from govern.finance.dues.rules.opening import OpenItem
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.moving_in.kinds.office_plan import list_offices
from govern.moving_in.queries import get_kind
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.services.cluster.models import Department
from govern.services.cluster.queries import today_here, translated_for
from govern.web.sheets import csv_file, xlsx_file
from tests.conftest import running_app
from tests.support import factories, pages
from tests.support.moving_in import faults_of_check, stored, upload

pytestmark = pytest.mark.ci

KEYS = ("offices", "opening", "mandates", "tasks")
READER = Actor(0, "Reader", Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))


def describe():
    standings = list_standing(today_here())
    facts = {key: sorted(map(str, get_kind(key).list_rows(READER))) for key in KEYS[1:]}
    facts["balances"] = {member.code: standings[member.id].balance_minor for member in stored(Member)}
    facts["terms"] = sorted(
        str((term.user.name, term.body, term.appointment.role, term.first, term.last, term.ends))
        for term in list_offices()
    )
    return facts


@pytest.mark.slow
@pytest.mark.parametrize("language", ["tr", "en", "es", "pt_PT"])
@pytest.mark.repeats("language")
def test_the_demo_moves_into_a_new_cluster(demo_app, at_d, sqlite_template, tmp_path, language):
    first = stored(Member)[0]
    book_open_items(SYSTEM, [OpenItem(1, first.id, today_here(), -900_000_00, "")], on=today_here())
    signed = {"signed_on": date(2020, 2, 1), "collected_before_on": date(2026, 3, 31)}
    add_mandate(SYSTEM, first, scheme=Scheme.B2B, iban="DE89370400440532013000", holder="-Us-", **signed)
    before = describe()
    assert all(before.values())
    assert min(before["balances"].values()) < 0
    members = [(member.code, member.name) for member in stored(Member)]
    departments = [(department.code, department.name) for department in stored(Department)]
    files = {}
    with translated_for(User(locale=language)):
        for key in KEYS:
            table = (get_kind(key).head, get_kind(key).list_rows(READER))
            files[key] = xlsx_file(key, *table) if language == "pt_PT" else csv_file(*table)
        assert (get_kind("tasks").head[0] == "Tarefa") is (language == "pt_PT")

    shutil.copy(sqlite_template, tmp_path / "new.db")
    with running_app(tmp_path, f"sqlite:///{tmp_path / 'new.db'}", new=True) as app:
        factories.cluster()
        factories.body()
        category = factories.category()
        for code, name in members:
            factories.member(category, code, name)
        for code, name in departments:
            factories.department(code, name)
        secretary = app.test_client().as_user(factories.staff(), "staff")
        for key, content in files.items():
            address = upload(secretary, key, content)
            preview = secretary.get(address)
            for trouble in ("unclear", "faults", "ignored"):
                assert not pages.has(preview, trouble), pages.text_in(preview, trouble)
            answer = secretary.post(address, data={"on": today_here().isoformat(), "document": "Minutes"})
            assert answer.status_code == 303, pages.refusal(answer)
        assert describe() == before
        assert faults_of_check() == []
