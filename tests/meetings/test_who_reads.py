"""Closed items and conflicts of interest, from the forms that set them to the next meeting."""

from dataclasses import replace
from datetime import date, timedelta
from json import loads

import pytest
from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate
from govern.meetings.queries.bylaws import rules_of
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.seal import hash_of, parts_of, read_whole
from govern.meetings.rules.lifecycle import Mark
from govern.meetings.rules.place import without_access
from govern.overview.queries.packs import describe_pack, read_pack
from govern.people.interests.actions import declare as declare_interest
from govern.people.interests.actions import end as end_interest
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.services.notifications.models import Mail
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote, set_confidential
from govern.voting.votes.queries.votes import find_certificate, get_vote, list_recused
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support.meetings import START, circulated, found, minute, plan, pressed
from tests.support.pages import text_in
from tests.support.room import Room, fields

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

PURPOSE = "Choose between two offers."
RECUSED = {"b1-recusals": "Board: Clinic M01: rents out the room"}


@pytest.fixture
def house(app, at_d):
    house = found()
    for body in (house.board, house.assembly):
        adopt_ordinary(house["staff"], body)
    house.people["olga"] = make.officer(Role.OBSERVER, "Olga").id
    db.session.commit()
    return house


@pytest.fixture
def reads(app, house):
    """What somebody reads at an address: Hana and Owen in their seats, Grace has none, Olga observes."""

    def page(name, address):
        seat = house.seats.get(f"{name}_seat")
        return app.test_client().as_user(house.people[name], f"seat:{seat}" if seat else "").get(address).text

    return page


def decide(room, **given):
    """Put the item to the vote with these fields, everybody is for it; returns the number of the decision."""
    hands = room.post("", room.get().text, room="hands", **given).text
    room.post("/close", room.post("/close", hands, "hands", others="yes").text, "hands")
    return room.decision().number


@pytest.mark.slow
def test_an_item_that_is_closed_at_its_vote_leaves_a_number_and_no_result(app, house, reads):
    room = Room(app, house)
    readers = text_in(room.get(), f"b{room.item}-text-hint")
    assert all(who in readers for who in ("members", "departments", "observers"))
    number = decide(room, **{"b1-confidential": "y"})
    with room.at():
        for address in (f"/decisions/{number}", "/decisions", "/", f"/search?q={number}"):
            assert "Room for the secretariat" in reads("owen", address)
            outside = reads("grace", address)
            assert number in outside
            assert "Room for the secretariat" not in outside
        assert "Adopted" in reads("owen", f"/decisions/{number}")
        assert "Adopted" not in reads("grace", f"/decisions/{number}")
        for address in ("/decisions?outcome=adopted", "/decisions?state=effective", "/decisions?q=offers"):
            assert number in reads("owen", address)
            assert number not in reads("grace", address)


def test_an_item_is_closed_and_opened_again_in_the_text_of_the_agenda(app, house):
    key, observer = plan(house, house.assembly).id, replace(house["grace"], capacity=Capacity.OFFICE, member_id=None)
    staff = app.test_client().as_user(house.people["petra"], "staff")

    def write(old, new):
        form = next(
            one for one in html.fromstring(staff.get(f"/meetings/{key}/edit").text).forms if "agenda" in one.fields
        )
        assert old in form.fields["agenda"]
        staff.post(form.action, data=dict(form.form_values()) | {"agenda": form.fields["agenda"].replace(old, new)})
        _meeting, chapters = read_pack(describe_pack(observer, get_meeting(key)))
        return [chapter.item.title for chapter in chapters]

    assert write("decision)", "decision) (closed)") == ["Calendar"]
    assert write(", closed)", ")") == ["Room for the secretariat", "Calendar"]


def test_what_binds_members_cannot_be_closed(house):
    line = SubjectDraft("budget_line", "L3", "Fairs", 100, {})
    motion = draft_motion(house["staff"], title="Fairs", text="We go.", mover="", subjects=[line])
    vote = prepare_vote(house["staff"], motion, rules_of(house.board.id)[0])
    with pytest.raises(RuleBrokenError, match="cannot be confidential"):
        set_confidential(house["staff"], vote, confidential=True)


@pytest.mark.slow
def test_a_recusal_follows_its_item_to_the_next_meeting_and_into_the_vote_there(app, house, reads):
    room = Room(app, house)
    room.mark("Owen", Mark.OUT)
    room.post("/close", room.post("", room.get().text, room="hands", **RECUSED).text, "hands")
    assert room.vote().inquorate
    with room.at():
        page = room.staff.get(f"/meetings/{room.meeting}").text
        for button in ("Plan the next meeting", "Plan a meeting", "Call the meeting", "Send the notice"):
            page = pressed(room.staff, page, button)
    room.meeting += 1
    room.item, room.now = list_items(room.meeting)[-1].id, get_meeting(room.meeting).starts_at
    for name in ("Irene", "Owen"):
        room.mark(name, Mark.HERE)
    with room.at():
        assert PURPOSE in reads("owen", f"/meetings/{room.meeting}")
        assert PURPOSE not in reads("hana", f"/meetings/{room.meeting}")
    number = decide(room)
    assert list(list_recused(room.vote().id).values()) == ["rents out the room"]
    with room.at():
        assert PURPOSE in reads("grace", f"/decisions/{number}")
        assert PURPOSE not in reads("hana", f"/decisions/{number}")


def test_a_vote_that_is_started_again_proposes_its_recusals_and_a_wrong_one_can_go(app, house):
    room = Room(app, house)
    room.post("", room.get().text, room="hands", **RECUSED)
    with room.at():
        withdraw_vote(house["staff"], room.vote(), reason="The lease has ended.")
    prefilled = fields(room.get().text)["b1-recusals"].strip()
    assert prefilled == f"Board: Clinic M01 (S{house.seats['hana_seat']}): rents out the room"
    decide(room, **{"b1-recusals": ""})
    assert list_recused(room.vote().id) == {}


@pytest.mark.slow
def test_a_conflict_in_the_second_try_hides_the_words_of_the_first(app, house, reads):
    room = Room(app, house)
    room.post("", room.get().text, room="hands", **{"b1-text": "A zeppelin is rented."})
    first = room.vote().id
    with room.at():
        withdraw_vote(house["staff"], room.vote(), reason="A conflict was forgotten.")
    decide(room, **RECUSED)
    with room.at():
        assert "A zeppelin is" in reads("owen", f"/votes/{first}")
        assert "is rented" in reads("owen", "/search?q=zeppelin")
        for address in (f"/votes/{first}", f"/votes/{first}/discussion", "/search?q=zeppelin"):
            assert "is rented" not in reads("hana", address)


@pytest.mark.slow
def test_a_conflict_that_was_told_stands_in_the_form_of_the_room(app, house):
    room = Room(app, house)
    with room.at():
        motion = draft_motion(house["staff"], title="Fairs", text="A zeppelin is rented.", mover="", subjects=[])
        vote = prepare_vote(house["staff"], motion, rules_of(house.board.id)[0])
        attach_vote(house["staff"], list_items(room.meeting)[0], vote.id)
        address = f"/votes/{vote.id}/tell-recused"
        db.session.commit()
        room.staff.post(address, data={"closes_on": "2026-12-20", "recusals": RECUSED["b1-recusals"]})
    prefilled = fields(room.get().text)["b1-recusals"].strip()
    assert prefilled == f"Board: Clinic M01 (S{house.seats['hana_seat']}): rents out the room"
    decide(room)
    assert list(list_recused(room.vote().id).values()) == ["rents out the room"]


def test_a_supplier_without_a_seat_stays_out_of_the_decision_when_its_interest_has_ended(house, reads):
    supplies = InterestDraft(InterestKind.SUPPLIER, Counterparty.SUBJECT, name="", code="L3", since=date(2026, 1, 1))
    interest = declare_interest(house["staff"], supplies, member_id=house.members["M03"])
    about = [SubjectDraft("other", "L3", "Fairs")]
    motion = draft_motion(house["staff"], title="Fairs", text="A zeppelin is rented.", mover="", subjects=about)
    vote = prepare_vote(house["staff"], motion, rules_of(house.board.id)[0])
    open_vote(house["staff"], vote, closes_at=clock.now() + timedelta(days=7))
    end_interest(house["staff"], interest)
    address = f"/votes/{vote.id}"
    with clock.frozen_at(vote.closes_at):
        assert "zeppelin" in reads("olga", address)
        kept = reads("grace", address)
    assert "supplier for L3" in kept
    assert "zeppelin" not in kept


@pytest.mark.slow
def test_a_certificate_says_who_was_recused_and_the_roll_tells_members_why(app, house, reads):
    room = Room(app, house)
    decide(room, **RECUSED)
    signed = loads(find_certificate(room.decision().id).document)
    assert [(one["label"], one["ground"]) for one in signed["roll"]["recused"]] == [("Board: Clinic M01", "")]
    address = f"/votes/{room.vote().id}/certificate"
    with room.at():
        assert "rents out the room" in reads("grace", address)
        outside = reads("olga", address)
    assert "Board: Clinic M01" in outside
    assert "rents out the room" not in outside


def test_minutes_are_sealed_without_the_password_and_older_ones_keep_theirs(house, reads):
    with clock.frozen_at(START + timedelta(hours=3)):
        meeting = circulated(house)
        meeting.place, key = "Hall 3, https://video.example.org/j/81?pwd=sesame", meeting.id
        db.session.flush()
    with clock.frozen_at(START + timedelta(days=12)):
        approve(house["staff"], meeting)
        assert parts_of(read_whole(meeting))["head"]["place"] == "Hall 3, video.example.org"
        new = reads("owen", f"/meetings/{key}/minutes")
        meeting = get_meeting(key)
        meeting.minuted_place, meeting.sealed_facts = None, None  # as the first release sealed them
        meeting.minutes_hash = hash_of(read_whole(meeting))
        old = reads("owen", f"/meetings/{key}/minutes")
    assert "sesame" in old
    assert "sesame" not in new
    meeting = get_meeting(key)
    assert hash_of(read_whole(meeting)) == meeting.minutes_hash


@pytest.mark.parametrize(
    ("typed", "minuted"),
    [
        ("Rua do Cais 4, 1200-109 Lisboa (room 2)", "Rua do Cais 4, 1200-109 Lisboa (room 2)"),
        ("Hall 3 and https://zoom.us/j/123?pwd=abc", "Hall 3 and zoom.us"),
        ("meet.example.org/board 4711, town hall", "meet.example.org town hall"),
        ("Teams (Meeting ID: 123 456, Passcode: x7)", "Teams"),
        ("Sala 2; senha: azul", "Sala 2"),
    ],
)
def test_the_place_of_the_minutes(typed, minuted):
    assert without_access(typed) == minuted


def test_an_item_with_a_conflict_is_not_carried_on_in_words_that_lose_it(app, house):
    room = Room(app, house)
    room.mark("Owen", Mark.OUT)
    room.post("/close", room.post("", room.get().text, room="hands", **RECUSED).text, "hands")
    staff = app.test_client().as_user(house.people["petra"], "staff")
    with room.at():
        page = html.fromstring(staff.get("/meetings/new?after=1").text)
        form = next(one for one in page.forms if "agenda" in one.fields)
        sent = dict(form.form_values())
        other = sent["agenda"].replace("Room for the secretariat", "Our future home").replace(PURPOSE, "Two offers.")
        refused = staff.post(form.action, data=sent | {"agenda": other})
        assert (refused.status_code, "Room for the secretariat" in refused.text) == (422, True)
        assert staff.post(form.action, data=sent).status_code == 303


@pytest.mark.parametrize("closed", ["in the room", "on the vote's page"])
def test_a_task_forgets_the_title_of_an_item_that_is_closed_later(app, house, reads, closed):
    room = Room(app, house)
    with room.at():
        item = list_items(room.meeting)[0]
        motion = draft_motion(house["staff"], title="Offer", text="We take it.", mover="", subjects=[])
        vote = prepare_vote(house["staff"], motion, rules_of(house.board.id)[0]).id
        if closed != "in the room":
            attach_vote(house["staff"], item, vote)
        given = {"title": "Call back", "due_on": date(2026, 12, 15), "member_id": house.members["M03"]}
        addresses = (f"/tasks/{assign_task(house['staff'], item, **given).id}", "/tasks/", "/")
        assert all("Room for the secretariat" in reads("grace", address) for address in addresses)
    if closed == "in the room":
        decide(room, **{"b1-confidential": "y"})
    else:
        set_confidential(house["staff"], get_vote(vote), confidential=True)
    with room.at():
        pages = [reads("grace", address) for address in addresses]
    assert [("Call back" in page, "Room for the secretariat" in page) for page in pages] == [(True, False)] * 3


@pytest.mark.parametrize(("mode", "minuted"), [("hybrid", "Hall 3"), ("online", "")])
def test_the_way_into_a_call_is_in_the_notice_and_in_no_minutes_however_it_is_worded(app, house, reads, mode, minuted):
    key, staff = plan(house).id, app.test_client().as_user(house.people["petra"], "staff")
    form = next(one for one in html.fromstring(staff.get(f"/meetings/{key}/edit").text).forms if "agenda" in one.fields)
    staff.post(form.action, data=dict(form.form_values()) | {"place": "Hall 3", "dial_in": "say sesame", "mode": mode})
    call_meeting(house["staff"], get_meeting(key))
    assert "sesame" in db.session.scalars(db.select(Mail.text).where(Mail.key.startswith("meeting-called"))).first()
    assert all("sesame" in reads("owen", f"/meetings/{key}{page}") for page in ("", "/calendar.ics"))
    with clock.frozen_at(START + timedelta(hours=3)):
        minute(house, get_meeting(key))
        circulate(house["staff"], get_meeting(key))
    with clock.frozen_at(START + timedelta(days=12)):
        approve(house["staff"], get_meeting(key))
        assert parts_of(read_whole(get_meeting(key)))["head"]["place"] == minuted
        pages = [reads("owen", f"/meetings/{key}{page}") for page in ("", "/minutes", "/minutes/print")]
    log = db.session.execute(db.text("SELECT * FROM audit_entry")).all()
    assert [("Board meeting" in text, "sesame" in text) for text in (*pages, str(log))] == [(True, False)] * 4


def test_a_member_is_recused_from_a_vote_of_the_board_by_its_own_name(app, house):
    room = Room(app, house)
    decide(room, **{"b1-recusals": "clinic m01: rents out the room"})
    assert list_recused(room.vote().id) == {f"S{house.seats['hana_seat']}": "rents out the room"}
