"""How minutes end: approved by the next meeting or by silence, signed by who presided, on paper, added to."""

import re
from datetime import timedelta
from io import BytesIO

import pytest
from pypdf import PdfReader
from sqlalchemy import select, text

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.meetings.actions import attendance
from govern.meetings.actions.approval import approve, sign
from govern.meetings.models import Attendance
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.next_agenda import approval_title
from govern.meetings.queries.seal import check_minutes
from govern.meetings.rules.lifecycle import Duty, ItemKind, Mark, MinutesState, Presence
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment
from govern.people.bodies.models import Seat
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail
from tests.support import factories as make
from tests.support.meetings import START, circulated, found, hold
from tests.support.pages import text_in

AFTER = START + timedelta(hours=3)
NEXT = START + timedelta(days=5)
LATER = AFTER + timedelta(days=11)


@pytest.fixture
def house(app, at_d):
    return found()


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


def seat(house, name):
    return f"seat:{house.seats[name]}"


def sent_out(house):
    with clock.frozen_at(AFTER):
        return circulated(house).id


def test_the_next_meeting_approves_by_one_press_before_the_window_is_over(house, petra):
    first = sent_out(house)
    with clock.frozen_at(NEXT + timedelta(minutes=5)):
        agenda = [(approval_title(get_meeting(first)), ItemKind.DECISION, "Are they right?")]
        later = hold(house, start=NEXT, title="Board in December", agenda=agenda).id
        assert "Approved on Sat 5 Dec 2026: Board in December" in petra.get(f"/meetings/{first}/approve").text
        assert petra.post(f"/meetings/{first}/approve").status_code == 422, "silence needs its ten days"
        assert f'name="decided_in" value="{later}"' in petra.get(f"/meetings/{later}/minutes/edit").text
        assert petra.post(f"/meetings/{first}/approve", data={"decided_in": later}).status_code == 303
        meeting = get_meeting(first)
        assert (meeting.minutes_state, meeting.approved_in_id) == (MinutesState.APPROVED, later)
        assert "Sat 5 Dec 2026" in text_in(petra.get(f"/meetings/{first}/minutes"), "approval")
        assert list_items(later)[0].minute == "The minutes of Mon 30 Nov 2026 are approved."
        assert check_minutes().faults == ()


def test_only_a_later_meeting_of_the_same_body_approves(house):
    first = sent_out(house)
    with clock.frozen_at(NEXT + timedelta(minutes=5)):
        assembly = hold(house, start=NEXT, body=house.assembly, title="Assembly")
        with pytest.raises(RuleBrokenError, match="same governing body"):
            approve(house["staff"], get_meeting(first), decided_in=assembly)


def test_who_presided_is_asked_to_sign_and_nobody_else_can(app, house, petra):
    with clock.frozen_at(AFTER):
        first = circulated(house).id
        lines = {line.name: line for line in list_attendance(first)}
        lines["Irene"].presence, lines["Owen"].duty = Presence.EXCUSED, Duty.CHAIR
        db.session.flush()
    with clock.frozen_at(LATER):
        assert petra.post(f"/meetings/{first}/approve").status_code == 303
        asked = db.session.scalars(select(Mail).where(Mail.key.startswith("minutes-to-sign:"))).one()
        assert asked.user_id == house.people["owen"]
        chair = app.test_client().as_user(house.people["irene"], seat(house, "chair"))
        assert chair.post(f"/meetings/{first}/signature").status_code == 403, "it was not there"
        assert "Owen" in text_in(chair.get(f"/meetings/{first}/minutes"), "unsigned")
        owen = app.test_client().as_user(house.people["owen"], seat(house, "owen_seat"))
        assert "Sign the minutes: Board meeting" in owen.get("/").text
        assert "Sign the minutes" in owen.get(f"/meetings/{first}/minutes").text
        assert owen.post(f"/meetings/{first}/signature").status_code == 303
        assert re.search(
            "Fri 11 Dec 2026 .* Owen, chair", text_in(petra.get(f"/meetings/{first}/minutes"), "signature")
        )
        assert owen.post(f"/meetings/{first}/signature").status_code == 409
        assert check_minutes().faults == (), "a signature is no part of what was sealed"


def test_the_next_in_line_signs_when_the_chair_was_away_and_nobody_is_noted(app, house):
    first = sent_out(house)
    with clock.frozen_at(LATER):
        db.session.execute(db.update(Attendance).where(Attendance.name == "Irene").values(presence=Presence.ABSENT))
        approve(house["staff"], get_meeting(first))
        with pytest.raises(NotAllowedError):
            sign(house["chair"], get_meeting(first))
        hana = app.test_client().as_user(house.people["hana"], seat(house, "hana_seat"))
        assert "Sign the minutes: Board meeting" in hana.get("/").text
        sign(house["hana_seat"], get_meeting(first))


def test_the_chair_of_today_signs_for_one_that_left_the_body(app, house):
    first = sent_out(house)
    with clock.frozen_at(LATER):
        for appointment in db.session.scalars(select(Appointment).where(Appointment.user_id == house.people["irene"])):
            end_appointment(house["staff"], appointment)
        nora = make.seat_holder(db.session.get_one(Seat, house.seats["chair"]), "Nora", Role.CHAIR).id
        approve(house["staff"], get_meeting(first))
        chair = app.test_client().as_user(nora, seat(house, "chair"))
        assert "Irene" in text_in(chair.get(f"/meetings/{first}/minutes"), "signs-instead")
        assert chair.post(f"/meetings/{first}/signature").status_code == 303
        shown = chair.get(f"/meetings/{first}/minutes").text
    assert ("Chair: Irene." in shown, "Signed on Fri 11 Dec 2026 by Nora." in shown) == (True, True)


def test_a_chair_that_approves_signs_with_the_same_press(house):
    first = sent_out(house)
    with clock.frozen_at(LATER):
        approve(house["chair"], get_meeting(first))
        assert get_meeting(first).signed_by == "Irene"
        asked = db.session.scalars(select(Mail.user_id).where(Mail.key.startswith("minutes-to-sign:"))).all()
        assert asked == [house["staff"].user_id], "only the writer has still to sign"


def test_an_addendum_stands_beside_the_sealed_text(house, petra):
    first = sent_out(house)
    note = {"text": "Ana Brito of the agency was there as a guest."}
    with clock.frozen_at(AFTER):
        refused = petra.post(f"/meetings/{first}/addenda", data=note)
        assert refused.status_code == 422
        assert "Correct them instead" in refused.text
    with clock.frozen_at(LATER):
        approve(house["staff"], get_meeting(first))
        sealed = get_meeting(first).minutes_hash
        assert petra.post(f"/meetings/{first}/addenda", data={"text": " "}).status_code == 422
        assert petra.post(f"/meetings/{first}/addenda", data=note).status_code == 303
        page = petra.get(f"/meetings/{first}/minutes").text
        assert note["text"] in page.split('id="addenda"')[1]
        assert note["text"] not in page.split('id="addenda"')[0]
        assert get_meeting(first).minutes_hash == sealed
        assert check_minutes().faults == ()
        assert "minutes.added_to" in db.session.scalars(select(AuditEntry.action)).all()


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE agenda_item SET minute = 'Offer A was chosen.' WHERE position = 1",
        "UPDATE attendance SET name = 'Somebody' WHERE name = 'Owen'",
        "UPDATE meeting SET approved_in_id = id",
    ],
)
def test_a_page_whose_sealed_text_was_altered_says_so_itself(house, petra, change):
    first = sent_out(house)
    with clock.frozen_at(LATER):
        approve(house["staff"], get_meeting(first))
        warning = "This text was changed after it was approved"
        assert warning not in petra.get(f"/meetings/{first}/minutes").text
        db.session.execute(text(change))
        db.session.commit()
        assert warning in petra.get(f"/meetings/{first}/minutes").text


def test_the_minutes_are_a_tagged_pdf_at_every_stage(house, petra):
    first = sent_out(house)
    with clock.frozen_at(AFTER):
        draft = hold(house).id
        paper = petra.get(f"/meetings/{draft}/minutes/print").text
        assert "Draft minutes: Board meeting" in paper
        made = petra.get(f"/meetings/{draft}/minutes.pdf")
        assert made.mimetype == "application/pdf"
        pdf = PdfReader(BytesIO(made.data))
        assert pdf.trailer["/Root"]["/MarkInfo"]["/Marked"], "tagged, for who listens to it"
        assert "Draft minutes: Board meeting" in pdf.pages[0].extract_text()
    with clock.frozen_at(LATER):
        approve(house["chair"], get_meeting(first))
        paper = petra.get(f"/meetings/{first}/minutes/print").text
        assert "Draft" not in paper
        assert re.search("Fri 11 Dec 2026: Irene, chair", text_in(paper, "remark-1"))


def test_the_document_tells_who_left_and_came_back(house, petra):
    with clock.frozen_at(START + timedelta(minutes=1)):
        meeting = hold(house).id
        owen = next(line for line in list_attendance(meeting) if line.name == "Owen")
        attendance.mark_attendee(house["staff"], owen, Mark.HERE)
    for minutes, mark in ((70, Mark.OUT), (100, Mark.HERE)):
        with clock.frozen_at(START + timedelta(minutes=minutes)):
            attendance.mark_attendee(house["staff"], owen, mark)
    with clock.frozen_at(AFTER):
        page = petra.get(f"/meetings/{meeting}/minutes").text
        assert "left at 15:10, back at 15:40" in page
