"""Every import reads a table as Windows saves it in the cluster's country, or in the encoding that a person names."""

import io

import pytest
from sqlalchemy import update

from govern.extensions import db
from govern.people.members.models import Member
from govern.services.cluster.models import Cluster
from govern.tasks.models import Task
from tests.support import factories
from tests.support.edits import forms_of, save
from tests.support.moving_in import stored, upload

pytestmark = pytest.mark.ci

NAME = "Işık Sağlık"


@pytest.fixture
def secretary(app, at_d):
    factories.cluster()
    factories.member(factories.category(), "M01", "Harbour Clinic")
    user = factories.staff()
    db.session.commit()
    return app.test_client().as_user(user.id, "staff")


def send(client, address, content):
    return client.post(address, data={"file": (io.BytesIO(content), "table.csv")}).location


def choose(client, address, encoding):
    (form,) = [form for form in forms_of(client.get(f"{address}/columns")) if "encoding" in form.fields]
    return save(client, form, encoding=encoding)


@pytest.mark.parametrize(
    ("zone", "encoding", "table"),
    [
        ("Istanbul", "cp1254", "Üye Adı;Üyelik Türü;Katılım Tarihi;Şehir\nSağlık;Hospitals;24.03.1950;İzmir\n"),
        ("Zagreb", "cp1250", "Naziv člana;Kategorija;Datum učlanjenja;Mjesto\nMarić;Hospitals;24.03.1950;Čakovec\n"),
    ],
)
def test_turkish_and_croatian_headings_need_no_mapping(secretary, zone, encoding, table):
    db.session.execute(update(Cluster).values(zone=f"Europe/{zone}"))
    address = send(secretary, "/move-in/tables/members", table.encode(encoding))
    secretary.post(address)
    member = stored(Member)[-1]
    assert f"{member.name};{member.category.name};{member.joined_on:%d.%m.%Y};{member.town}" == table.splitlines()[1]


def test_moving_in_takes_the_encoding_that_is_named(secretary):
    address = upload(secretary, "tasks", f"Title,Owner,Due\n{NAME},M01,2027-03-24\n".encode("cp1254"))
    assert choose(secretary, address, "cp1254").status_code == 303
    secretary.post(address)
    assert [task.title for task in stored(Task)] == [NAME]


@pytest.mark.parametrize("start", ["/bank/imports", "/move-in/tables/payments"])
def test_the_tables_of_the_bank_take_it_too(secretary, start):
    table = f"Date,Amount,Name,Reference\n2026-10-24,120.00,M01,{NAME}\n2026-10-25,-3.00,M01,Fee\n"
    address = send(secretary, start, table.encode("cp1254"))
    assert NAME not in secretary.get(f"{address}/columns").text
    assert choose(secretary, address, "cp1254").status_code == 303
    assert NAME in secretary.get(f"{address}/columns").text
