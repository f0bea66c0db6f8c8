"""Messages with files, and to categories: who gets them, and that other members find them nowhere."""

from io import BytesIO
from types import SimpleNamespace

import lxml.html
import pytest

from govern.circulars import rules
from govern.circulars.models import Circular
from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.services.attachments.models import Attachment
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.full_export import unpack
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import flashed, refusal

FILES = {"plan.txt": b"Room 12", "guests.txt": b"Forty"}


@pytest.fixture
def house(app, at_d):
    """Three categories. One hotel has only an address, and the chair acts for no member."""
    factories.cluster()
    assembly = factories.body()
    board = factories.body("BD", "Board", BodyKind.BOARD)
    hotels, clinics, agents = (factories.category(name[:3], name) for name in ("Hotels", "Clinics", "Agents"))
    users = {
        category.name: factories.delegate(factories.member(category, f"M{category.id}"))
        for category in (hotels, clinics, agents)
    }
    users["chair"] = factories.seat_holder(factories.seat(board, 1, "Chair"), role=Role.CHAIR)
    users["staff"] = factories.staff()
    factories.member(hotels, "M8", "Lake Hotel", email="desk@lake.example.org")
    factories.member(clinics, "M9", "Hill Clinic", email="desk@hill.example.org")
    db.session.commit()
    return SimpleNamespace(
        assembly=assembly.id,
        board=board.id,
        keys={category.name: category.id for category in (hotels, clinics, agents)},
        to={name: user.email for name, user in users.items()},
        clients={name: app.test_client().as_user(user.id) for name, user in users.items()},
    )


def send(house, *categories, files=FILES, **changed):
    said = {"body": house.assembly, "subject": "Regatta", "text": "The catamaran leaves at nine."}
    said["categories"] = [house.keys[name] for name in categories]
    said["files"] = [(BytesIO(content), name) for name, content in files.items()]
    return house.clients["staff"].post("/messages/new", data=said | changed, follow_redirects=True)


def finds(client):
    """Tell for each way to the first message and its file whether it leads there."""
    listed = ['href="/messages/1' in client.get(address).text for address in ("/messages/", "/search?q=catamaran")]
    opened = [
        client.get(address).status_code == 200 for address in ("/messages/1", "/papers/1", "/papers/on/message-1")
    ]
    return {*listed, *opened}


def test_a_message_to_categories_and_its_files_are_for_their_members_alone(house):
    assert "Members in " in send(house, "Hotels", "Agents").text
    assert {mail.to for mail in stored(Mail)} == {house.to["Hotels"], house.to["Agents"], "desk@lake.example.org"}
    seen = {name: finds(client) for name, client in house.clients.items()}
    assert seen == {"Hotels": {True}, "Agents": {True}, "staff": {True}, "Clinics": {False}, "chair": {False}}
    assert house.clients["Hotels"].get("/papers/1").data == FILES["plan.txt"]
    assert faults_of_check() == []


def test_without_categories_all_members_get_it(house):
    send(house)
    assert [finds(client) for client in house.clients.values()] == [{True}] * 5


def test_a_change_of_category_neither_opens_nor_closes_what_was_sent(house):
    send(house, "Hotels")
    hotel, clinic, *_others = stored(Member)
    hotel.category_id, clinic.category_id = clinic.category_id, hotel.category_id
    db.session.commit()
    assert (finds(house.clients["Hotels"]), finds(house.clients["Clinics"])) == ({True}, {False})


def test_the_email_links_the_files_and_attaches_them_for_a_member_that_cannot_sign_in(house):
    send(house, "Hotels")
    box = Mailbox()
    linked = box.one("circular")
    assert (linked.files, "/papers/1" in linked.text, "/papers/2" in linked.html) == ({}, True, True)
    enclosed = unpack(box.one("circular-other").files["documents.zip"])
    assert enclosed == {"1 plan.txt": b"Room 12", "2 guests.txt": b"Forty"}
    send(house, "Hotels", files={"plan.txt": b"Room 14"})
    assert box.one("circular-other").files == {"plan.txt": b"Room 14"}


def test_both_sides_are_told_when_the_files_are_too_large_to_attach(house, monkeypatch):
    monkeypatch.setattr(rules, "MOST_ENCLOSED", 11)
    assert "cannot sign in to get them: Lake Hotel." in str(flashed(send(house, "Hotels"), "warn"))
    mail = Mailbox().one("circular-other")
    mail.says("plan.txt", "too large for an email")
    assert mail.files == {}


def test_one_bad_file_stops_the_whole_message_and_the_form_keeps_the_rest(house):
    answer = send(house, "Hotels", files=FILES | {"setup.exe": b"MZ\x90\x00"})
    assert "setup.exe" in refusal(answer)
    assert (stored(Circular), stored(Attachment), stored(Mail)) == ([], [], [])
    assert "catamaran" in answer.text
    assert answer.text.count("<input checked") == 1
    assert "Choose them again" in answer.text


def test_categories_do_not_go_with_a_body(house):
    assert "to a governing body or to categories" in refusal(send(house, "Hotels", body=house.board))


def test_the_same_words_can_go_to_another_category_or_with_a_forgotten_file_but_not_twice(house):
    answers = [send(house, "Hotels", files={}), send(house, "Hotels"), send(house, "Agents"), send(house, "Agents")]
    assert [answer.status_code for answer in answers] == [200, 200, 200, 422]


def test_no_file_is_added_to_a_sent_message(house):
    send(house)
    staff = house.clients["staff"]
    staff.post("/papers/on/message-1", data={"files": (BytesIO(b"Later"), "later.txt")})
    assert [(paper.name, paper.taken_at) for paper in stored(Attachment)] == [("plan.txt", None), ("guests.txt", None)]


def test_a_correction_starts_with_the_readers_of_the_message(house):
    sent = lxml.html.fromstring(send(house, "Hotels").text)
    [address] = sent.xpath("//main//a[starts-with(@href, '/messages/new')]/@href")
    form = lxml.html.fromstring(house.clients["staff"].get(address).text)
    assert form.xpath("//details[@open]//input[@name='categories'][@checked]/@value") == [str(house.keys["Hotels"])]


def test_a_file_that_was_sent_by_mistake_can_be_removed_but_not_replaced(house):
    staff = house.clients["staff"]
    assert 'href="/papers/on/message-1"' in send(house, "Hotels").text
    assert 'href="/papers/1/edit"' in staff.get("/papers/on/message-1").text
    assert 'id="away-form"' in staff.get("/papers/1/edit").text
    assert staff.post("/papers/1/edit", data={"title": "Another"}).status_code >= 400
    assert house.clients["Hotels"].post("/papers/1/take-away", data={"reason": "No"}).status_code == 403
    assert staff.post("/papers/1/take-away", data={"reason": "Wrong file"}).status_code == 303
    assert b"Room 12" not in house.clients["Hotels"].get("/papers/1", follow_redirects=True).data
    assert len(Mailbox().take()) == 2
    assert faults_of_check() == []


@pytest.mark.parametrize(("removed", "left"), [([1], ["guests.txt"]), ([1, 2], [])])
def test_an_email_says_that_it_lacks_a_file_which_was_removed_while_it_waited(house, removed, left):
    send(house, "Hotels")
    for paper_id in removed:
        answer = house.clients["staff"].post(f"/papers/{paper_id}/take-away", data={"reason": "The wrong file"})
        assert answer.status_code == 303
    [mail] = Mailbox().take(to="desk@lake.example.org")
    assert list(mail.files) == left
    mail.says("We could not attach a document")
