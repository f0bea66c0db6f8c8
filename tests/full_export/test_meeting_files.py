"""Minutes and the documents of meetings lie in folders by body and year, and members come with their people."""

import io
import re
from datetime import date
from html import unescape
from urllib.parse import unquote

import pytest
from sqlalchemy import update

from govern.extensions import db
from govern.kernel.actor import Role
from govern.meetings.models import AgendaItem, Meeting, OldMinutes
from govern.people.members.rules.import_columns import recognise
from govern.people.members.rules.persons import Person, people_in
from govern.services.attachments.models import Attachment
from govern.services.cluster.models import Cluster
from tests.support import factories
from tests.support.full_export import export, pdfs_as_html, rows_of
from tests.support.moving_in import stored


@pytest.fixture
def secretary(app, at_d):
    factories.cluster()
    factories.body(name="Assembly: north/south")
    user = factories.staff()
    db.session.commit()
    return app.test_client().as_user(user.id, "staff")


def add(client, address, name, content, field="files"):
    assert client.post(address, data={field: (io.BytesIO(content), name)}).status_code == 303


def test_minutes_and_documents_are_filed_by_body_and_year_and_the_index_leads_to_each(secretary):
    for day, name in [("2018-05-14", "Board 2018-05-14"), ("2018-05-14", "Board"), ("2019-02-01", "scan")]:
        old = factories.add(OldMinutes(body_id=1, held_on=date.fromisoformat(day), readers="body"))
        db.session.commit()
        add(secretary, f"/papers/on/old_minutes-{old.id}", f"{name}.txt", name.encode())
    # In Chicago this is still 2026, though not in UTC.
    plan = {"body": 1, "title": "Winter", "day": "2026-12-31", "starts": "20:00", "ends": "22:00", "mode": "hybrid"}
    assert secretary.post("/meetings/new", data=plan).status_code == 303
    item = factories.add(AgendaItem(meeting_id=stored(Meeting)[0].id, position=12, title="Budget", kind="information"))
    db.session.commit()
    add(secretary, f"/papers/on/agenda_item-{item.id}", "Figures.txt", b"first")
    add(secretary, f"/papers/{stored(Attachment)[-1].id}/edit", "new.txt", b"second", field="file")
    with pdfs_as_html():
        files = export(secretary)

    folder = "minutes/Assembly- north-south/"
    assert {path.removeprefix(folder): content for path, content in files.items() if path.endswith(".txt")} == {
        "2018/2018-05-14 Board.txt": b"Board 2018-05-14",
        "2018/2018-05-14 Board (2).txt": b"Board",
        "2019/2019-02-01 scan.txt": b"scan",
        "2026/2026-12-31 Winter/12 Figures.txt": b"second",
        "2026/2026-12-31 Winter/12 Figures (earlier version).txt": b"first",
    }
    links = {unquote(unescape(link)) for link in re.findall(r'href="([^"]+)"', files["index.html"].decode())}
    assert links == files.keys() - {"index.html", "document.css"}


@pytest.mark.parametrize("language", ["tr", "en", "es", "pt_PT"])
@pytest.mark.repeats("language")
def test_the_import_reads_the_people_of_exported_members_in_each_language(secretary, language):
    category = factories.category()
    full, bare = factories.member(category, "M1"), factories.member(category, "M2")
    roles = (Role.DELEGATE, Role.ALTERNATE, Role.DUES_CONTACT, Role.DUES_CONTACT)
    names = ("Ana Reis", "Rui Costa", "Eva Lima", "Ivo Melo")
    users = [factories.delegate(full, name, role) for name, role in zip(names, roles, strict=True)]
    expected = [Person(user.name, user.email, role=role) for user, role in zip(users, roles, strict=True)]
    factories.delegate(bare, "Only Deputy", Role.ALTERNATE)
    db.session.execute(update(Cluster).values(locale=language))
    db.session.commit()
    with pdfs_as_html():
        rows = rows_of(export(secretary)["move-in/members.csv"])

    headings = list(rows[0])
    columns = recognise(headings, {}).people
    people = [people_in([(field, row[headings[place]]) for field, place in columns]) for row in rows]
    assert people == [expected, []]


def test_a_member_does_not_get_the_people_of_the_others(app, secretary):
    delegate = factories.delegate(factories.member(factories.category()), "Ana Reis").id
    db.session.commit()
    address = "/members/export?people=y"
    assert "Ana Reis" in secretary.get(address).text
    answer = app.test_client().as_user(delegate).get(address)
    assert (answer.status_code, "Ana Reis" in answer.text) == (200, False)
