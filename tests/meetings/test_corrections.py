"""Corrections to circulated minutes: none is lost, each does what its answer says, and whoever asked hears of it."""

import re
from datetime import timedelta

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.corrections import answer_correction, ask_correction
from govern.meetings.models import AgendaItem, Attendance
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.minutes import get_correction
from govern.meetings.rules.lifecycle import Presence
from govern.services.notifications.models import Mail
from tests.support.edits import seen
from tests.support.meetings import START, circulated, found, hold
from tests.support.pages import refusal

pytestmark = pytest.mark.ci

AFTER = START + timedelta(hours=3)


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(AFTER):
        yield found()


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


def hidden(page, name):
    return re.search(rf'name="{name}"[^>]* value="([^"]*)"', page).group(1)


def ask(house, meeting_id, text, item=None):
    return ask_correction(house["hana_seat"], get_meeting(meeting_id), text=text, item=item).id


def test_two_corrections_answered_side_by_side_both_stand_in_the_end(house, petra):
    meeting = circulated(house)
    item = list_items(meeting.id)[0]
    item_id, text = item.id, item.minute
    keys = [ask(house, meeting.id, said, item) for said in ("Offer B was chosen.", "The rent is 900 euros.")]
    addresses = [f"/meetings/corrections/{key}/answer" for key in keys]
    first, second = (hidden(petra.get(address).text, "written_on") for address in addresses)
    assert first == second, "both tabs show the same text"
    taken = {"accepted": "yes", "new_text": f"{text} Offer B was chosen.", "written_on": first}
    assert petra.post(addresses[0], data=taken).status_code == 303
    taken["new_text"] = f"{text} The rent is 900 euros."
    stopped = petra.post(addresses[1], data=taken)
    assert stopped.status_code == 422
    assert "This item has changed since you opened the page." in stopped.text
    assert f"{text} Offer B was chosen." in stopped.text, "the text as it now reads"
    assert f"{text} The rent is 900 euros." in stopped.text, "what was typed"
    assert db.session.get(AgendaItem, item_id).minute == f"{text} Offer B was chosen."
    joined = f"{text} Offer B was chosen. The rent is 900 euros."
    taken |= {"new_text": joined, "written_on": hidden(stopped.text, "written_on")}
    assert petra.post(addresses[1], data=taken).status_code == 303
    assert db.session.get(AgendaItem, item_id).minute == joined


def test_taking_a_correction_to_the_attendance_over_changes_the_list(house, petra):
    meeting = circulated(house).id
    owen = db.session.scalars(select(Attendance.id).where(Attendance.name == "Owen")).one()
    key = ask(house, meeting, "Owen is written Owain, and he was online.")
    address = f"/meetings/corrections/{key}/answer"
    assert petra.post(address, data={"accepted": "yes"}).status_code == 422, "the list would stay as it is"
    right = {"accepted": "yes", "person": owen, "name": "Owain", "presence": "online"}
    assert petra.post(address, data=right).status_code == 303
    line = db.session.get(Attendance, owen)
    assert (line.name, line.organisation, line.presence) == ("Owain", "Clinic M02", Presence.ONLINE)
    shown = petra.get(f"/meetings/{meeting}/minutes").text
    changed = html.fromstring(shown).xpath("//del/text() | //ins/text()")
    assert [words.strip() for words in changed] == ["Owen", "Owain", "Present", "Online"]


def test_a_name_on_the_list_can_be_edited_while_the_minutes_are_written(house, petra):
    meeting = hold(house).id
    owen = db.session.scalars(select(Attendance.id).where(Attendance.name == "Owen")).one()
    assert 'value="Clinic M02"' in petra.get(f"/meetings/attendance/{owen}").text
    address, right = f"/meetings/attendance/{owen}/name", {"name": "Owain", "organisation": "Clinic M03"}
    mark = seen(petra, f"/meetings/attendance/{owen}")
    taken = petra.post(address, data=mark | {"name": "Hana", "organisation": "Clinic M01"})
    assert taken.status_code == 422
    assert "Hana" in refusal(taken)
    assert petra.post(address, data=mark | right).status_code == 303
    line = db.session.get(Attendance, owen)
    assert (line.name, line.member_id, line.meeting_id) == ("Owain", house.members["M03"], meeting)


def test_a_correction_brings_a_missing_guest_in_and_takes_a_stranger_off(house, petra):
    meeting = circulated(house).id
    added = ask(house, meeting, "Grace of Clinic M03 was there.")
    guest = {"accepted": "yes", "person": 0, "name": "Grace", "organisation": "Clinic M03", "presence": ""}
    assert petra.post(f"/meetings/corrections/{added}/answer", data=guest).status_code == 303
    grace = db.session.scalars(select(Attendance).where(Attendance.name == "Grace")).one()
    assert (grace.member_id, grace.presence) == (house.members["M03"], Presence.PRESENT)
    off = ask(house, meeting, "Grace was not there after all.")
    gone = {"accepted": "yes", "person": grace.id, "presence": "off"}
    assert petra.post(f"/meetings/corrections/{off}/answer", data=gone).status_code == 303
    assert "Grace" not in [line.name for line in list_attendance(meeting)]


def test_whoever_asked_hears_how_it_was_answered(house):
    meeting = circulated(house)
    item = list_items(meeting.id)[0]
    for accepted, given in ((True, {"new_text": "Offer B."}), (False, {"answer": "The recording says otherwise."})):
        key = ask(house, meeting.id, "Offer B, not A.", item)
        answer_correction(house["staff"], get_correction(key), accepted=accepted, **given)
    taken, refused = db.session.scalars(
        select(Mail).where(Mail.key.startswith("correction-answered:")).order_by(Mail.id)
    )
    assert taken.user_id == refused.user_id == house.people["hana"]
    assert taken.subject == "Your correction was accepted: Board meeting"
    assert "Offer B, not A." in taken.text
    assert "New text\n> Offer B." in taken.text
    assert f"/meetings/{meeting.id}/minutes?as=seat:{house.seats['hana_seat']}" in taken.text
    assert refused.subject == "Your correction was not accepted: Board meeting"
    assert "The recording says otherwise." in refused.text


def test_a_text_typed_in_a_browser_keeps_its_paragraphs(house, petra):
    meeting = circulated(house).id
    item = list_items(meeting)[0]
    address = f"/meetings/corrections/{ask(house, meeting, 'Say more.', item)}/answer"
    taken = {"accepted": "yes", "new_text": "Offer B.\r\n\r\nFrom May on."}
    taken["written_on"] = hidden(petra.get(address).text, "written_on")
    assert petra.post(address, data=taken).status_code == 303
    shown = petra.get(f"/meetings/{meeting}/minutes").text
    assert "<p>Offer B.</p>\n<p>From May on.</p>" in shown


def test_nobody_answers_from_an_older_text(house):
    meeting = circulated(house)
    item = list_items(meeting.id)[0]
    correction = get_correction(ask(house, meeting.id, "Offer B.", item))
    with pytest.raises(RuleBrokenError, match="has changed since you opened"):
        answer_correction(house["staff"], correction, accepted=True, new_text="B", seen_mark="older")


def test_a_correction_is_not_taken_over_while_the_text_stays(house, petra):
    meeting = circulated(house).id
    item = list_items(meeting)[0]
    address = f"/meetings/corrections/{ask(house, meeting, 'Offer B.', item)}/answer"
    as_shown = {"accepted": "yes", "new_text": item.minute, "written_on": hidden(petra.get(address).text, "written_on")}
    refused = petra.post(address, data=as_shown)
    assert (refused.status_code, "The text of the item has not changed" in refused.text) == (422, True)
    assert petra.post(address, data=as_shown | {"answer": "The day of the task is corrected."}).status_code == 303
