"""Pages of meetings, in the order in which a secretariat uses them."""

import re
from datetime import timedelta

import pytest
from icalendar import Calendar
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.attendance import mark_rest
from govern.meetings.actions.calling import call_meeting, cancel_meeting
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.models import AgendaItem, Attendance, Correction, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_item, list_items
from govern.meetings.rules.lifecycle import ItemKind, MinutesState, Presence
from govern.meetings.rules.minutes import text_mark
from govern.tasks.models import Task
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support.competition import post_call
from tests.support.edits import opened, post_seen, save
from tests.support.meetings import START, circulated, found, hold, plan, pressed, vote_on
from tests.support.pages import figures_in, has, is_empty, leads_to, refusal, text_in, wrong_fields
from tests.support.votes import cast_ballot

AFTER = START + timedelta(hours=3)
SWAP = {"HX-Request": "true"}


@pytest.fixture
def house(app, at_d):
    return found()


@pytest.fixture
def sign_in(app, house):
    """Sign in by name; a second word chooses the seat."""

    def as_whom(name, capacity=""):
        return app.test_client().as_user(house.people[name], capacity)

    return as_whom


def seat(house, name):
    return f"seat:{house.seats[name]}"


@pytest.mark.slow
def test_planning_and_calling(house, sign_in):
    staff, body = sign_in("petra"), house.board.id
    assert is_empty(staff.get("/meetings/"), "meetings")
    assert staff.get("/meetings/new").status_code == 200
    form = {"body": body, "title": "Board in November", "day": "2026-11-30", "starts": "16:00", "mode": "hybrid"}
    refused = staff.post("/meetings/new", data=form | {"ends": "15:00"})
    assert refused.status_code == 422
    assert "must end after it starts" in refused.text
    assert 'value="Board in November"' in refused.text
    page = staff.post("/meetings/new", data=form | {"ends": "18:00", "place": "Rua do Cais 4"}).location
    assert is_empty(staff.get(page))
    assert "Nobody can" not in staff.get(f"{page}/call").text
    empty = post_call(staff, page)
    assert empty.status_code == 422
    assert "Add at least one item" in empty.text
    item = {"kind": "discussion", "minutes_planned": 20}
    for title in ("Reserve", "Calendar"):
        assert staff.post(f"{page}/items/new", data=item | {"title": title}).status_code == 303
    first, second = db.session.scalars(select(AgendaItem.id).order_by(AgendaItem.position)).all()
    assert staff.get(f"/meetings/items/{first}/edit").status_code == 200
    changed = post_seen(staff, f"/meetings/items/{first}/edit", item | {"title": "Reserve of the year"})
    assert changed.status_code == 303
    assert staff.post(f"/meetings/items/{second}/move", data={"direction": "up"}).status_code == 303
    shown = staff.get(page).text
    assert shown.index("1. Calendar") < shown.index("2. Reserve of the year")
    assert "40 minutes planned" in shown
    assert staff.post(f"/meetings/items/{second}/remove").status_code == 303
    assert staff.get(f"{page}/edit").status_code == 200
    assert save(staff, opened(staff, f"{page}/edit"), ends="18:30", title="Board").status_code == 303
    asked = staff.get(f"{page}/call").text
    assert "3 people" in text_in(asked, "confirm")
    assert post_call(staff, page).status_code == 303
    assert "once the meeting has been called" in staff.post(f"{page}/items/new", data=item | {"title": "Late"}).text
    moving = staff.get(f"{page}/edit").text
    assert "Move the meeting" in moving
    assert 'type="hidden" name="title"' in moving, "the title stays as it was announced"
    later = form | {"ends": "19:00", "day": "2026-11-22"}
    short = post_seen(staff, f"{page}/edit", later)
    assert short.status_code == 422
    assert 'name="short_notice"' in short.text
    assert post_seen(staff, f"{page}/edit", later | {"day": "2026-12-01"}).status_code == 303
    assert "Tue 1 Dec 2026, 16:00" in staff.get(page).text
    assert staff.get(f"{page}/cancel").status_code == 200
    assert staff.post(f"{page}/cancel").status_code == 422
    assert staff.post(f"{page}/cancel", data={"reason": "Storm warning"}).status_code == 303
    assert "Storm warning" in staff.get(page).text


def test_a_short_notice_asks_for_its_reason(house, sign_in, at_d):
    meeting = plan(house, start=at_d + timedelta(days=2)).id
    staff = sign_in("petra")
    assert 'name="short_notice"' in staff.get(f"/meetings/{meeting}/call").text
    refused = post_call(staff, f"/meetings/{meeting}")
    assert refused.status_code == 422
    assert "The statutes require 7 days&#39; notice, but this date allows only 2" in refused.text
    assert post_call(staff, f"/meetings/{meeting}", short_notice="All agreed.").status_code == 303
    assert "All agreed." in staff.get(f"/meetings/{meeting}").text


def test_who_sees_a_board_meeting(house, sign_in):
    meeting = plan(house).id
    chair, holder = sign_in("irene"), sign_in("hana", seat(house, "hana_seat"))
    assert chair.get(f"/meetings/{meeting}").status_code == 200
    assert holder.get(f"/meetings/{meeting}").status_code == 403
    call_meeting(house["staff"], db.session.get(Meeting, meeting))
    shown = holder.get(f"/meetings/{meeting}").text
    assert "Choose between two offers." in shown
    assert "Cancel the meeting" not in shown
    assert "Board meeting" in holder.get("/meetings/").text
    as_delegate = sign_in("hana")
    for address in (f"/meetings/{meeting}", "/meetings/", "/search?q=board", "/"):
        assert "Board meeting" in as_delegate.get(address).text, address
    assert sign_in("grace").get(f"/meetings/{meeting}").status_code == 403
    assert "Board meeting" not in sign_in("grace").get("/meetings/").text
    assert holder.get(f"/meetings/{meeting}/minutes").status_code == 403
    assert holder.get(f"/meetings/{meeting}/minutes/edit").status_code == 403
    assert holder.get("/meetings/999").status_code == 404


@pytest.mark.slow
def test_the_register_of_presence(house, sign_in):
    with clock.frozen_at(AFTER):
        meeting = hold(house).id
        staff, lines = sign_in("petra"), [line.id for line in list_attendance(meeting)]
        address, screen = f"/meetings/{meeting}/attendance", f"/meetings/{meeting}/minutes/edit"
        assert staff.get(address).location.endswith(f"{screen}#register")
        assert "independent chair" in staff.get(screen).text
        assert staff.post(address, data={"mark": f"{lines[0]} here"}).status_code == 303
        pressed = staff.post(address, data={"rest": "absent"}, headers=SWAP).text
        assert "1 of 3 present" in pressed
        kept = [line.presence for line in list_attendance(meeting)]
        assert kept == [Presence.PRESENT, Presence.ABSENT, Presence.ABSENT]
        assert staff.post(address, data={"mark": f"{lines[0]} asleep"}).status_code == 422
        assert 'name="minutes"' in staff.get(screen).text
        guest = {"name": "Rui", "member": house.members["M03"], "presence": "online"}
        assert staff.get(f"{address}/people").status_code == 200
        assert staff.post(f"{address}/people", data=guest).status_code == 303
        assert staff.post(f"{address}/people", data=guest).status_code == 422
        added = db.session.scalars(select(Attendance).where(Attendance.name == "Rui")).one()
        assert (added.organisation, added.presence) == ("Clinic M03", Presence.ONLINE)
        rui = added.id
        assert leads_to(staff.get(f"/meetings/attendance/{rui}"), f"/meetings/attendance/{rui}/remove")
        assert staff.post(f"/meetings/attendance/{rui}/duty", data={"duty": "minutes"}).status_code == 303
        assert "Takes the minutes" in staff.get(screen).text
        assert 'name="minutes"' not in staff.get(screen).text
        assert "Minutes: Rui." in staff.get(f"/meetings/{meeting}/minutes").text
        assert staff.post(f"/meetings/attendance/{rui}/remove").status_code == 303
        assert len(list_attendance(meeting)) == 3
        assert "Petra Lund" in staff.post(address, data={"minutes": "1"}, headers=SWAP).text


def test_two_helpers_at_the_door_see_each_others_presses(house, sign_in):
    with clock.frozen_at(START):
        meeting = hold(house).id
        first, second = sign_in("petra"), sign_in("petra")
        lines = [line.id for line in list_attendance(meeting)]
        address = f"/meetings/{meeting}/attendance"
        first.post(address, data={"mark": f"{lines[0]} here"}, headers=SWAP)
        second.post(address, data={"mark": f"{lines[1]} here"}, headers=SWAP)
        kept = [line.presence for line in list_attendance(meeting)]
        assert kept == [Presence.PRESENT, Presence.PRESENT, Presence.INVITED]
        whole = first.get(f"{address}/now?seen=1", headers=SWAP).text
        assert "2 of 3 present" in whole
        seen = re.search(r'name="seen" value="([^"]+)"', whole)[1]
        assert first.get(f"{address}/now?seen={seen}", headers=SWAP).status_code == 204
        row = first.post(address, data={"mark": f"{lines[2]} here", "seen": seen}, headers=SWAP)
        assert (row.headers["HX-Retarget"], row.text.count("<li "), "3 of 3 present" in row.text) == (
            f"#attendee-{lines[2]}",
            1,
            True,
        )
        behind = second.post(address, data={"mark": f"{lines[2]} out", "seen": seen}, headers=SWAP)
        assert behind.text.count("<li ") == 3, "a page that lacks a change gets the whole register"


def test_a_second_writer_sees_the_first_ones_text(house, sign_in):
    """Two open the page, both write item 1, a third circulates: every sentence is found afterwards."""
    with clock.frozen_at(AFTER):
        meeting = hold(house).id
        item = list_items(meeting)[0].id
        ana, ben = sign_in("petra"), sign_in("petra")
        address, name = f"/meetings/items/{item}", f"minute{item}"
        seen = text_mark("")
        saved = ana.post(f"{address}/typed", data={f"{name}-minute": "A spoke.", f"{name}-seen": seen}, headers=SWAP)
        assert "Saved 17:00" in saved.text
        typed = {f"{name}-minute": "B answered.", f"{name}-seen": seen}
        both = ben.post(f"{address}/typed", data=typed, headers=SWAP)
        assert both.status_code == 200
        assert f'name="{name}-join"' in both.text
        assert "A spoke." in both.text
        joined = ben.post(f"{address}/minute", data=typed | {f"{name}-join": "1"}, headers=SWAP).text
        assert "A spoke.\n\nB answered." in joined.replace("\r", "")
        mark_rest(house["staff"], db.session.get(Meeting, meeting), Presence.PRESENT)
        for other in list_items(meeting)[1:]:
            write_minute(house["staff"], other, "Noted.")
        circulate(house["staff"], db.session.get(Meeting, meeting))
        late = ana.post(
            f"{address}/typed", data={f"{name}-minute": "A spoke again.", f"{name}-seen": seen}, headers=SWAP
        )
        assert has(late, f"kept-aside-{address.rsplit('/', maxsplit=1)[-1]}")
        kept = ana.get(f"{address}/versions").text
        assert all(text in kept for text in ("A spoke.", "B answered.", "A spoke again."))
        assert "Restore this text" not in kept


def typed_minute(item_id, text):
    """The fields of an item on a page that shows its present text."""
    return {f"minute{item_id}-minute": text, f"minute{item_id}-seen": text_mark(get_item(item_id).minute)}


@pytest.mark.slow
def test_minutes_on_one_screen(house, sign_in):
    with clock.frozen_at(AFTER):
        meeting = hold(house).id
        first, second = (item.id for item in list_items(meeting))
        staff = sign_in("petra")
        screen = staff.get(f"/meetings/{meeting}/minutes/edit").text
        assert (screen.count("<textarea"), screen.count("<select")) == (3, 3), "one task form, whatever the agenda"
        assert f'name="task{second}-owner"' in staff.get(f"/meetings/items/{second}/tasks/new", headers=SWAP).text
        plain = staff.post(f"/meetings/items/{first}/minute", data=typed_minute(first, "Offer A was chosen."))
        assert plain.location.endswith(f"/meetings/{meeting}/minutes/edit#item-{first}")
        address = f"/meetings/items/{second}/minute"
        swapped = staff.post(address, data=typed_minute(second, "Dates noted."), headers=SWAP)
        assert f'id="item-{second}"' in swapped.text
        assert 'data-saved="yes"' in swapped.text
        assert "data-announce" in swapped.text
        assert "Offer A" not in swapped.text
        task = {f"task{second}-title": "", f"task{second}-owner": "0", f"task{second}-due_on": "2026-12-20"}
        refused = staff.post(f"/meetings/items/{second}/tasks", data=task)
        assert refused.status_code == 422
        assert wrong_fields(refused) == [f"task{second}-title"]
        assert "Offer A was chosen." in refused.text
        assert staff.post(f"/meetings/items/{second}/tasks", data=task, headers=SWAP).status_code == 422
        good = task | {f"task{second}-title": "Send the dates", f"task{second}-owner": str(house.members["M03"])}
        assert "Send the dates" in staff.post(f"/meetings/items/{second}/tasks", data=good, headers=SWAP).text
        made = db.session.scalars(select(Task)).one()
        shown = staff.get(f"/tasks/{made.id}").text
        assert f"/meetings/items/{second}" in shown
        assert staff.get(f"/meetings/items/{second}").location.endswith(f"/meetings/{meeting}/minutes#item-{second}")
        typed = typed_minute(second, "Dates noted, and the hall booked.")
        refused = staff.post(f"/meetings/items/{second}/tasks", data=task | typed)
        assert "and the hall booked." in refused.text
        assert "and the hall booked." not in staff.get(f"/meetings/{meeting}/minutes/edit").text
        for button, title in (("tasks", "Thank the host"), ("minute", "Book the hall")):
            typed = typed_minute(second, typed[f"minute{second}-minute"] + f" {title}.")
            sent = good | typed | {f"task{second}-title": title}
            assert staff.post(f"/meetings/items/{second}/{button}", data=sent).status_code == 303
        screen = staff.get(f"/meetings/{meeting}/minutes/edit").text
        assert "and the hall booked. Thank the host. Book the hall." in screen
        assert screen.count(">Thank the host<") == screen.count(">Book the hall<") == 1
        refused = staff.post(f"/meetings/{meeting}/circulate")
        assert refused.status_code == 422
        assert refusal(refused).endswith("no entry yet for: Irene, Hana, Owen.")


@pytest.mark.slow
def test_corrections_and_approval(house, sign_in):
    with clock.frozen_at(AFTER):
        meeting = circulated(house).id
        holder, staff = sign_in("hana", seat(house, "hana_seat")), sign_in("petra")
        page = f"/meetings/{meeting}/minutes"
        assert has(holder.get(page), "ask")
        assert not has(staff.get(page), "ask")
        item = db.session.scalars(select(AgendaItem.id).order_by(AgendaItem.position)).first()
        assert holder.post(f"/meetings/{meeting}/corrections", data={"item": item, "text": ""}).status_code == 422
        given = {"item": item, "text": "Offer B, not A."}
        assert holder.post(f"/meetings/{meeting}/corrections", data=given).status_code == 303
        assert sign_in("hana").post(f"/meetings/{meeting}/corrections", data=given).status_code == 403
        assert "Offer B, not A." in holder.get(page).text
        correction = db.session.scalars(select(Correction.id)).one()
        answer = f"/meetings/corrections/{correction}/answer"
        assert holder.get(answer).status_code == 403
        assert "Minutes of Room for the secretariat." in staff.get(answer).text
        assert staff.post(answer, data={"answer": "x"}).status_code == 422
        assert "Say why you are refusing the correction" in staff.post(answer, data={"accepted": "no"}).text
        taken = {"accepted": "yes", "new_text": "Offer B was chosen.", "answer": "You are right."}
        taken["written_on"] = text_mark("Minutes of Room for the secretariat.")
        assert staff.post(answer, data=taken).status_code == 303
        assert "Answered on" in staff.get(answer).text
        shown = holder.get(page).text
        assert "Accepted" in shown
        assert "Offer B was chosen." in shown
        staff.post(f"/meetings/{meeting}/corrections/sending")
        assert has(staff.get(f"/meetings/{meeting}/approve"), "locked")
        assert staff.post(f"/meetings/{meeting}/approve").status_code == 422
    with clock.frozen_at(AFTER + timedelta(days=11)):
        chair = sign_in("irene", seat(house, "chair"))
        assert has(chair.get(page), "ask")
        assert has(chair.get(f"/meetings/{meeting}/approve"), "confirm")
        assert chair.post(f"/meetings/{meeting}/approve").status_code == 303
        approved = db.session.get(Meeting, meeting)
        assert approved.minutes_state is MinutesState.APPROVED
        approval = text_in(chair.get(page), "approval")
        assert approval.startswith("Approved by Irene")
        assert "on Fri 11 Dec 2026, 17:00" in approval
        assert staff.get(f"/meetings/{meeting}/minutes/edit").status_code == 409
        late = typed_minute(item, "Offer C.")
        swapped = staff.post(f"/meetings/items/{item}/minute", data=late, headers=SWAP)
        assert swapped.status_code == 422
        assert 'data-saved="no"' in swapped.text


@pytest.mark.slow
def test_the_embedded_vote_says_where_it_stands_and_never_more(house, sign_in):
    recused = house.seats["hana_seat"]
    with clock.frozen_at(START + timedelta(minutes=5)):
        meeting = hold(house)
        vote = vote_on(house, recusals={f"S{recused}": "competitor"})
        item, meeting_id, vote_id = list_items(meeting.id)[0].id, meeting.id, vote.id
        staff, page = sign_in("petra"), f"/meetings/{meeting_id}"
        assert "Admit X" in staff.get(f"/meetings/items/{item}/vote").text
        assert staff.post(f"/meetings/items/{item}/vote", data={"vote": vote_id}).status_code == 303
        cast_ballot(house["chair"], get_vote(vote_id), Choice.YES)
        cast_ballot(house["owen_seat"], get_vote(vote_id), Choice.NO)
        owen, hana = sign_in("owen", seat(house, "owen_seat")), sign_in("hana", seat(house, "hana_seat"))
        shown = owen.get(page).text
        assert "Mon 30 Nov 2026, 15:05" in text_in(shown, f"vote-{item}")
        assert "X is admitted." in shown
        assert "50%" not in shown
        hidden = hana.get(page).text
        assert has(hidden, f"hidden-{item}")
        assert "X is admitted." not in hidden
        assert "Choose between two offers." not in hidden
    with clock.frozen_at(AFTER):
        shown = owen.get(page).text
        assert not has(shown, f"bar-{item}")
        assert "against" not in shown.lower()
        declare(house["staff"], get_vote(vote_id))
        shown = owen.get(page).text
        assert figures_in(shown, f"bar-{item}")[0] == "50"
        assert "Decision 2026-001" in shown
        staff.post(f"{page}/attendance", data={"rest": "present"})
        other = db.session.scalars(select(AgendaItem.id).where(AgendaItem.id != item)).one()
        for key, told in ((item, "The chair spoke of the papers."), (other, "Noted.")):
            staff.post(f"/meetings/items/{key}/minute", data=typed_minute(key, told))
        assert "Thu 10 Dec 2026" in text_in(staff.get(f"{page}/circulate"), "confirm")
        assert staff.post(f"{page}/circulate").status_code == 303
        minutes = owen.get(f"{page}/minutes").text
        assert "The chair spoke of the papers." in minutes
        assert "1 for, 1 against, 0 abstained" in minutes
        assert "The chair spoke of the papers." not in hana.get(f"{page}/minutes").text


def test_the_calendar_file(house, sign_in):
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    address = f"/meetings/{meeting.id}/calendar.ics"
    answer = sign_in("irene").get(address)
    assert answer.mimetype == "text/calendar"
    [event] = Calendar.from_ical(answer.data).walk("VEVENT")
    assert event["URL"] == f"http://127.0.0.1:8000{address.removesuffix('/calendar.ics')}", (
        "the installation's own address"
    )
    assert event["UID"].endswith("@127.0.0.1")
    assert (event["SUMMARY"], event["STATUS"], event["LOCATION"]) == ("Board meeting", "CONFIRMED", "Rua do Cais 4")
    assert event.decoded("DTSTART") == START
    called = event
    cancel_meeting(house["staff"], db.session.get(Meeting, 1), reason="Storm")
    [event] = Calendar.from_ical(sign_in("irene").get(address).data).walk("VEVENT")
    assert event["STATUS"] == "CANCELLED"
    assert event["SEQUENCE"] > called["SEQUENCE"]
    assert event.decoded("DTSTAMP") >= called.decoded("DTSTAMP")


def test_the_list_turns_pages_by_time(house, sign_in, at_d):
    values = {"body_id": house.board.id, "ends_at": at_d, "created_at": at_d, "called_at": at_d}
    rows = [{"title": f"Past {n}", "starts_at": at_d - timedelta(days=1 + n // 2)} | values for n in range(60)]
    db.session.execute(db.insert(Meeting), rows)
    staff = sign_in("petra")
    first = staff.get("/meetings/?view=past")
    assert "50 entries shown" in first.text
    older = first.text.split('id="pager-older"')[1].split('href="')[1].split('"')[0].replace("&amp;", "&")
    assert "10 entries shown" in staff.get(older).text
    assert "<html" not in staff.get("/meetings/?view=past&q=past 7", headers=SWAP).text
    assert "No results." in staff.get("/meetings/?q=nothing").text
    assert staff.get("/meetings/?view=sideways&before=yesterday").status_code == 200


@pytest.mark.slow
def test_pages_cost_the_same_at_any_size(lite_app, at_d):
    house = found()
    with clock.frozen_at(AFTER):
        meeting = circulated(house)
        meeting_id, board, petra = meeting.id, house.board.id, house.people["petra"]
        client = lite_app.test_client().as_user(petra)
        seen = {}
        for number in (0, 10, 100):
            rows = [
                {"meeting_id": meeting_id, "position": 100 + number + n, "title": f"T{n}", "kind": ItemKind.DISCUSSION}
                for n in range(number)
            ]
            people = [
                {"meeting_id": meeting_id, "name": f"N{number}-{n}", "presence": Presence.PRESENT}
                for n in range(number)
            ]
            others = [
                {
                    "body_id": board,
                    "title": "M",
                    "starts_at": AFTER,
                    "ends_at": AFTER + timedelta(hours=1),
                    "created_at": AFTER,
                }
                for n in range(number)
            ]
            for table, values in ((AgendaItem, rows), (Attendance, people), (Meeting, others)):
                if values:
                    db.session.execute(db.insert(table), values)
            for page in (
                "",
                f"{meeting_id}",
                f"{meeting_id}/minutes",
                f"{meeting_id}/minutes/edit",
            ):
                assert client.get(f"/meetings/{page}").status_code == 200
                seen.setdefault(page, set()).add(len(client.statements))
    assert {page: len(counts) for page, counts in seen.items()} == dict.fromkeys(seen, 1)


def test_an_earlier_text_is_restored_and_the_later_one_is_kept(house, sign_in):
    with clock.frozen_at(AFTER):
        item = list_items(hold(house).id)[0]
        key = item.id
        write_minute(house["staff"], item, "A spoke.")
    with clock.frozen_at(AFTER + timedelta(hours=1)):
        write_minute(house["staff"], item, "Nobody spoke.")
        petra = sign_in("petra")
        address = f"/meetings/items/{key}/versions"
        pressed(petra, petra.get(address).text, "Restore this text")
        assert get_item(key).minute == "A spoke."
        assert "Nobody spoke." in petra.get(address).text
