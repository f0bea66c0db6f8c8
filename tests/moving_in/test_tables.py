"""The one import of tables, tried with running tasks and mandates."""

import io
from datetime import date, timedelta

import pytest

from govern.finance.direct_debits.models import Mandate
from govern.finance.direct_debits.queries.mandates import list_mandates
from govern.finance.dues.actions.invoicing import charge_costs
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.moving_in.models import TableImport
from govern.moving_in.queries import list_kinds
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.services.cluster.queries import translated_for
from govern.tasks.models import Task
from govern.web.sheets import csv_file, xlsx_file
from tests.support import pages
from tests.support.moving_in import bring_in, faults_of_check, mails_after_work, stored, upload
from tests.support.sheets import read_csv, read_xlsx

TODAY = date(2026, 11, 20)
TASKS = """Action;Responsible;Deadline;Status;Notes
Send the figures;V01;30.09.2026;in progress;"Beds
Rooms"
Find a hall;Board;15.01.2027;;
Print the flyer;Secretariat;01.02.2026;done;
"""
MANDATES = """Member,Mandate reference,IBAN,Signed on,Last collection
V01,OLD-1,DE89 3704 0044 0532 0130 00,2020-02-01,2026-03-31
Birchwater Clinic,OLD-2,DE89370400440532013000,2020-02-01,
"""


@pytest.mark.slow
def test_running_tasks_come_in_overdue_and_without_a_mail(secretary):
    bring_in(secretary, "tasks", TASKS)
    assert [(task.title, task.due_on, task.state, task.detail) for task in stored(Task)] == [
        ("Send the figures", date(2026, 9, 30), "accepted", "Beds\nRooms"),
        ("Find a hall", date(2027, 1, 15), "open", ""),
    ]
    assert secretary.get("/tasks/1").status_code == 200
    assert mails_after_work() == []
    with clock.frozen_at(clock.now() + timedelta(days=7)):
        assert any(key.startswith("task") for key in mails_after_work())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "content", "model"), [("tasks", TASKS, Task), ("mandates", MANDATES, Mandate)], ids="tm"
)
def test_nothing_comes_in_twice_but_again_after_an_undo(secretary, kind, content, model):
    second = upload(secretary, kind, content)
    first = bring_in(secretary, kind, content)
    assert "finished" in pages.refusal(secretary.post(first))
    assert "nothing new" in pages.refusal(secretary.post(second))
    assert secretary.get(f"{first}/undo").status_code == 200
    assert secretary.post(f"{first}/undo").status_code == 303
    assert stored(model) == []
    assert secretary.post(second).status_code == 303
    assert "already been undone" in pages.refusal(secretary.post(f"{first}/undo"))
    assert len(stored(model)) == 2
    assert faults_of_check() == []


def test_a_day_that_could_be_two_is_asked(secretary):
    address = upload(secretary, "tasks", "Task,Owner,Due\nCall,V01,03/04/2027\n")
    assert "day or the month" in pages.text_in(secretary.get(address), "unclear")
    secretary.post(address)
    assert stored(Task) == []
    secretary.post(f"{address}/columns", data={"date_order": "mdy"})
    secretary.post(address)
    assert stored(Task)[0].due_on == date(2027, 3, 4)


def test_unknown_headings_are_asked(secretary):
    address = upload(secretary, "tasks", "A,B,C\nCall,V01,2027-03-04\n")
    assert pages.has(secretary.get(address), "unclear")
    secretary.post(f"{address}/columns", data={"heading": ["A", "B", "C"], "field": ["title", "owner", "due_on"]})
    assert secretary.post(address).status_code == 303


def test_faulty_rows_are_named_and_left_out_only_on_request(secretary):
    address = upload(secretary, "tasks", "Task,Owner,Due\nCall,Nobody,2027-03-04\nAsk,V01,soon\nGo,V01,2027-03-04\n")
    faults = pages.text_in(secretary.get(address), "faults")
    assert "Owner: Govern cannot tell which member" in faults
    assert "Due: 'soon' is not a valid date" in faults
    assert ("Call (row 2)" in faults, "Ask (row 3)" in faults) == (True, True)
    assert "2 rows have errors" in pages.refusal(secretary.post(address))
    secretary.post(address, data={"skip_faulty": "y"})
    assert [task.title for task in stored(Task)] == ["Go"]


def test_a_task_that_was_worked_on_stops_the_undo(secretary):
    address = bring_in(secretary, "tasks", TASKS)
    assert secretary.post("/tasks/1/cancel", data={"cancel-note": "Not needed"}).status_code == 303
    assert "Send the figures" in pages.refusal(secretary.post(f"{address}/undo"))
    assert len(stored(Task)) == 2
    assert stored(TableImport)[0].undone_at is None


def test_a_mandate_lasts_36_months_from_its_last_collection(secretary):
    bring_in(secretary, "mandates", MANDATES)
    lapsed = {mandate.reference: has_lapsed for mandate, has_lapsed in list_mandates(TODAY)}
    assert lapsed == {"OLD-1": False, "OLD-2": True}
    assert mails_after_work() == []


def test_a_mandate_that_an_invoice_names_stops_the_undo(secretary):
    address = bring_in(secretary, "mandates", MANDATES)
    charge_costs(SYSTEM, stored(Member)[0], amount_minor=500, text="Postage", issued_on=TODAY)
    assert "OLD-1" in pages.refusal(secretary.post(f"{address}/undo"))


def test_account_numbers_do_not_wait_in_a_forgotten_upload(secretary):
    upload(secretary, "mandates", MANDATES)
    with clock.frozen_at(clock.now() + timedelta(days=8)):
        mails_after_work()
    assert stored(TableImport)[0].content is None


@pytest.mark.reads_back("export:moving_in.template")
def test_each_template_has_the_columns_of_its_table(secretary):
    assert secretary.get("/move-in/").status_code == 200
    for kind in list_kinds():
        address = f"/move-in/tables/{kind.key}/template"
        assert pages.leads_to(secretary.get(f"/move-in/tables/{kind.key}"), f"{address}?file=xlsx")
        assert read_csv(secretary.get(address).data) == [kind.head]
        assert read_xlsx(secretary.get(f"{address}?file=xlsx").data) == [kind.head]


@pytest.mark.parametrize("language", ["pt_PT", "es", "tr"])
def test_a_template_is_understood_by_a_reader_of_another_language(secretary, language):
    for kind in list_kinds():
        with translated_for(User(locale=language)):
            head = kind.head
        address = upload(secretary, kind.key, csv_file(head, [["?"] * len(head)]))
        preview = secretary.get(address)
        assert not pages.has(preview, "ignored"), pages.text_in(preview, "ignored")
        assert not pages.has(preview, "unclear"), pages.text_in(preview, "unclear")


@pytest.mark.parametrize("as_workbook", [False, True])
def test_an_imported_address_keeps_its_lines(secretary, as_workbook):
    table = (["Name", "Category", "Address"], [["Alder Eye\nCentre", "Hospitals", "Quay  1\r\n1000 Aurel"]])
    content = xlsx_file("Members", *table) if as_workbook else csv_file(*table)
    address = secretary.post("/move-in/tables/members", data={"file": (io.BytesIO(content), "members")}).location
    assert secretary.post(address).status_code == 303
    member = stored(Member)[-1]
    assert (member.name, member.address) == ("Alder Eye Centre", "Quay 1\n1000 Aurel")


@pytest.mark.parametrize(
    ("kind", "table"),
    [
        ("opening", "Member;Due;Amount;S/H\nV01;2026-03-31;150.00;H"),
        ("opening", "Member;Due;Amount;Paid\nV01;2026-03-31;1200.00;800.00"),
        ("mandates", "Member;Mandate;IBAN;Signed;Status\nV01;A-1;DE89370400440532013000;2026-02-01;widerrufen"),
    ],
)
def test_a_column_that_may_turn_money_round_is_not_left_out_unasked(secretary, kind, table):
    page = secretary.get(upload(secretary, kind, table), follow_redirects=True)
    assert "Is it safe to leave them out?" in page.text
