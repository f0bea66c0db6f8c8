"""Importing in the browser: columns named by hand, maps kept, figures that are not known, long files."""

import io
from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.models import ImportRun, Member, UnitReport
from govern.people.members.queries.imports import plan_of
from govern.services.jobs.actions.queue import run_due
from tests.support import factories
from tests.support.pages import has

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

TODAY = date(2026, 11, 20)
HOSPITALS = "Establishment,Kind,Beds\nAlpha Hospital,General,120\nBeta Hospital,General,-999\nGamma Hospital,General,\n"


@pytest.fixture
def house(app, at_d):
    factories.cluster()
    staff = factories.staff()
    db.session.flush()
    return staff.id


def send(client, text, name="list.csv"):
    file = (io.BytesIO(text.encode()), name)
    return client.post("/move-in/tables/members", data={"file": file}, content_type="multipart/form-data")


def test_unknown_beds_stay_unknown_and_are_warned_of(house):
    content = HOSPITALS.encode()
    plan = plan_of(content, {"Establishment": "name", "Kind": "category"}, today=TODAY)
    assert [(warning.row, warning.field) for warning in plan.warned] == [(3, "units"), (4, "units")]
    assert not plan.refused
    given = {"Establishment": "name", "Kind": "category"}
    run = upload_import(SYSTEM, file_name="h.csv", content=content, given=given, today=TODAY)
    apply_import(SYSTEM, run, today=TODAY)
    assert db.session.scalars(select(UnitReport.units)).all() == [120]


@pytest.mark.parametrize("said", ["-999", "-99", "-9999.0", "N/A", "unknown", "-"])
def test_what_files_write_for_unknown(house, said):
    plan = plan_of(f"name,category,beds\nAlpha,General,{said}\nBeta,General,40\n".encode(), {}, today=TODAY)
    assert plan.created[0].units is None
    assert len(plan.warned) == 1


def test_a_negative_count_that_is_no_sign_for_unknown_is_left_out(house):
    plan = plan_of(b"name,category,beds\nAlpha,General,-5\n", {}, today=TODAY)
    assert [(fault.row, fault.field, fault.is_left_out) for fault in plan.warned] == [(2, "units", True)]
    assert plan.created[0].units is None


def test_columns_are_named_by_hand_and_the_map_serves_the_next_file(app, house):
    client = app.test_client().as_user(house, "staff")
    at = send(client, HOSPITALS).location
    assert has(client.get(at), "unclear")
    said = {"heading": ["Establishment", "Kind", "Beds"], "field": ["name", "name", "units"]}
    refused = client.post(f"{at}/columns", data=said)
    assert refused.status_code == 422
    assert "Two columns are marked as containing the name" in refused.text
    said["field"] = ["name", "category", "units"]
    assert client.post(f"{at}/columns", data=said | {"name": "Hospital list"}).status_code == 303
    text = client.get(at).text
    assert "Alpha Hospital" in text
    assert has(text, "warned")
    assert client.post(at).status_code == 303
    second = send(client, HOSPITALS.replace("Alpha", "Delta")).location
    assert "Delta Hospital" in client.get(second).text


def test_what_is_left_out_stays_out_and_days_and_figures_are_read_as_chosen(app, house):
    client = app.test_client().as_user(house, "staff")
    at = send(client, "Name,Type,Country,Joined,Beds\nAlpha,Clinic,Spain,01/07/2021,1.000\n").location
    assert has(client.get(at), "unclear")
    assert has(client.post(at), "unclear")
    assert db.session.scalars(select(Member)).all() == []
    said = {
        "heading": ["Name", "Type", "Country", "Joined", "Beds"],
        "field": ["name", "category", "", "joined_on", "units"],
    }
    assert client.post(f"{at}/columns", data=said | {"date_order": "dmy", "decimal": ","}).status_code == 303
    assert 'value="dmy" selected' in client.get(f"{at}/columns").text
    client.post(at)
    (member,) = db.session.scalars(select(Member))
    assert (member.joined_on, member.country) == (date(2021, 7, 1), "")
    assert db.session.scalars(select(UnitReport.units)).all() == [1000]


@pytest.mark.sweep
def test_ten_thousand_rows_are_written_and_undone(house):
    rows = "".join(f"H{n:05},Hospital {n},General,{n % 700 if n % 7 else -999}\n" for n in range(10_000))
    content = ("code,name,category,beds\n" + rows).encode()
    run = upload_import(SYSTEM, file_name="h.csv", content=content, given={}, today=TODAY)
    apply_import(SYSTEM, run, today=TODAY)
    db.session.commit()
    assert db.session.scalar(select(func.count()).select_from(Member)) == 10_000
    assert db.session.scalar(select(func.count()).select_from(UnitReport)) == 10_000 - 1429
    undo_import(SYSTEM, run)
    assert db.session.scalar(select(func.count()).select_from(Member)) == 0


@pytest.mark.slow
def test_a_long_file_is_the_workers_and_is_all_or_nothing(app, house):
    client = app.test_client().as_user(house, "staff")
    rows = "".join(f"Hospital {n},General\n" for n in range(2500))
    at = send(client, "name,category\n" + rows).location
    assert client.post(at).status_code == 303
    assert has(client.get(at), "running")
    assert client.post(at).status_code == 422
    assert run_due() == 1
    db.session.expire_all()
    assert db.session.scalar(select(func.count()).select_from(Member)) == 2500
    assert db.session.scalar(select(ImportRun.created)) == 2500
