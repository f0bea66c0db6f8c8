"""The meeting's page reads at a glance, and small answers change only their own part of it."""

from datetime import timedelta

import lxml.html
import pytest
from sqlalchemy import event

from govern.extensions import db
from govern.meetings.actions.calling import move_meeting
from govern.meetings.actions.reply_tokens import reply_token
from govern.meetings.models import Attendance
from govern.meetings.queries.attendance import lines_of, list_attendance
from tests.support.assembly import Assembly
from tests.support.meetings import START
from tests.support.pages import flashed, hidden, leads_to
from tests.support.room import SWAP

pytestmark = pytest.mark.ci


@pytest.fixture
def hall(lite_app, at_d):
    made = Assembly(lite_app)
    made.call()
    return made


def test_each_item_begins_when_those_before_it_end(hall):
    page = lxml.html.fromstring(hall.get("~").text)
    times = page.xpath("//ol[@class='agenda']/li/time/@datetime")
    assert times == [(START + timedelta(minutes=10 * number)).isoformat() for number in range(5)]


def test_an_answer_to_the_invitation_shows_as_chosen(hall):
    address = f"/meetings/replies/{reply_token(hall.key, hall.house.people['hana'])}"
    hana = hall.client("hana")
    start = hidden(hana.get(address), "start_seen")
    for answer in ("yes", "no"):
        block = lxml.html.fromstring(hana.post(address, data=start | {"answer": answer}, headers=SWAP).text)
        assert block.get("id") == "answers"
        assert block.xpath("//button[@aria-pressed='true']/@id") == [f"reply-{answer}"]
        assert block.xpath("//*[@data-announce]")
    with hall.at():
        assert hana.post(address, data=start | {"answer": "yes"}, headers=SWAP).headers["HX-Refresh"] == "true"


def test_a_tick_in_the_register_is_read_out_with_the_quorum(hall):
    line = next(line for line in list_attendance(hall.key) if line.name == "Dora")
    sent = {"mark": f"{line.id} here", "seen": f"{hall.meeting.changes}-"}
    with hall.at():
        row = lxml.html.fromstring(hall.staff.post(f"{hall.page}/attendance", data=sent, headers=SWAP).text)
    [said] = row.xpath("//*[@data-announce]")
    assert said.text == "Dora: Present. 1 of 9 present, quorum 5"


@pytest.mark.usefixtures("menu_counts")
def test_a_phone_that_arrives_reads_its_own_line_and_gets_the_list_on_demand(hall):
    hana = hall.client("hana")
    names_read = []

    def note(line, _context):
        names_read.append(line.name)

    db.session.expunge_all()
    event.listen(Attendance, "load", note)
    try:
        with hall.at():
            arrival = hana.get(hall.page)
    finally:
        event.remove(Attendance, "load", note)
    assert names_read == ["Hana"]
    assert hana.get_cookie("govern-counts") is None
    assert leads_to(arrival, f"{hall.page}/people")
    assert "Dora" in hana.get(f"{hall.page}/people", headers=SWAP).text
    assert "Dora" not in arrival.text


@pytest.mark.parametrize("headers", [SWAP, {}], ids=["in place", "without scripts"])
@pytest.mark.parametrize("signed_in", [True, False])
def test_a_reply_to_the_old_date_does_not_count_for_the_new_one(lite_app, hall, signed_in, headers):
    hana = hall.house.people["hana"]
    client = hall.client("hana") if signed_in else lite_app.test_client()
    address = hall.page if signed_in else f"/meetings/replies/{reply_token(hall.key, hana)}"

    def say_yes(page):
        [form] = lxml.html.fromstring(page.text).xpath("//form[button[@id='reply-yes']]")
        return client.post(form.action, data=dict(form.form_values(), answer="yes"), headers=headers)

    old_page = client.get(address)
    later = START + timedelta(days=7)
    period = {"starts_at": later, "ends_at": later + timedelta(hours=2)}
    move_meeting(hall.house["staff"], hall.meeting, **period, place="Hall", mode=hall.meeting.mode)
    refused = say_yes(old_page)
    assert {line.answer for line in lines_of(hall.key, hana)} == {None}
    assert refused.headers["HX-Redirect" if headers else "Location"] == address

    new_page = client.get(address)
    assert f"not saved because the meeting has moved to {later:%a} {later.day} " in flashed(new_page, "warn")
    say_yes(new_page)
    assert {line.answer for line in lines_of(hall.key, hana)} == {"yes"}
