"""Items that competitors may not settle among themselves, the statement that is read out, and objections."""

from datetime import timedelta

import pytest
from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.agenda import add_item, change_item
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import end_meeting
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.competition import release_item
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.voting import FloorMotion, put_to_vote
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_item, get_meeting, list_items
from govern.meetings.queries.objections import objections_of
from govern.meetings.queries.seal import check_minutes
from govern.meetings.rules.lifecycle import ItemKind
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.cluster.models import Cluster
from govern.voting.bylaws.queries.profiles import find_newest_profile
from govern.voting.elections.queries.contests import list_options
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.lifecycle import Room
from tests.support import contests, room
from tests.support import factories as make
from tests.support import votes as story
from tests.support.competition import post_call, ticked_for
from tests.support.meetings import START, found, hold, minute, plan, vote_on
from tests.support.pages import has, refusal, text_in, to_do, wrong_fields

pytestmark = pytest.mark.ci

RUNNING = START + timedelta(minutes=5)
FIXING = {
    "title": "Agree common discount for package patients",
    "purpose": "Set one discount for all clinics.",
    "kind": "discussion",
    "minutes_planned": "10",
}


@pytest.fixture
def house(app, at_d):
    house, person = found(), make.user("Aud")
    make.appointment(person, Capacity.OFFICE, Role.AUDITOR)
    house.people["aud"] = person.id
    return house


@pytest.fixture
def sign_in(app, house):
    return lambda name, capacity="": app.test_client().as_user(house.people[name], capacity)


def add(staff, meeting_id, **given):
    return staff.post(f"/meetings/{meeting_id}/items/new", data=FIXING | given)


@pytest.mark.parametrize(
    "title",
    [
        "What hotels get for each guest they send us",
        "Each clinic keeps to forty beds",
        "One rate for night nurses in all hospitals",
        "Bonus paid to brokers for each patient",
    ],
)
def test_what_the_search_for_words_misses_goes_out_only_if_a_named_person_answers_for_it(house, sign_in, title):
    meeting_id = plan(house).id
    staff = sign_in("petra")
    add(staff, meeting_id, title=title, purpose="")
    call = f"/meetings/{meeting_id}/call"
    page = staff.get(call).text
    assert "checked" not in page
    [form] = html.fromstring(page).xpath("//form[@action=$call]", call=call)
    unticked = dict(form.form_values())
    refused = staff.post(call, data=unticked)
    assert refused.status_code == 422
    assert (
        "Confirm that this vote does not cover any matter that competitors must decide independently." in refused.text
    )
    assert get_meeting(meeting_id).called_at is None

    assert staff.post(call, data=unticked | {"competition": "y"}).status_code == 303
    invited = sign_in("hana", f"seat:{house.seats['hana_seat']}")
    assert f"Confirmed by {house['staff'].signature}" in invited.get(f"/meetings/{meeting_id}").text


@pytest.mark.parametrize("left_out", ["competition", "words_seen"])
def test_no_meeting_is_called_without_the_tick_for_its_words(house, sign_in, left_out):
    meeting_id = plan(house).id
    refused = post_call(sign_in("petra"), f"/meetings/{meeting_id}", **{left_out: None})
    assert wrong_fields(refused) == ["competition"]
    assert get_meeting(meeting_id).called_at is None


@pytest.mark.parametrize("left_out", ["competition", "words_seen"])
def test_no_vote_opens_without_the_tick_for_its_words(house, sign_in, left_out):
    vote_id = vote_on(house, opened=False).id
    sent = ticked_for(vote_id) | {"closes_on": "2026-12-04", left_out: None}
    assert wrong_fields(sign_in("petra").post(f"/votes/{vote_id}/open", data=sent)) == ["competition"]
    assert get_vote(vote_id).opens_at is None


def test_a_vote_on_the_agenda_is_not_opened_past_the_guard_by_the_tick(house, sign_in):
    vote = vote_on(house, opened=False)
    vote_id = vote.id
    get_motion(vote.motion_id).text = "All clinics give one discount."
    attach_vote(house["staff"], list_items(plan(house).id)[0], vote_id)
    refused = sign_in("petra").post(f"/votes/{vote_id}/open", data=ticked_for(vote_id) | {"closes_on": "2026-12-04"})
    assert "discount" in refusal(refused)
    assert get_vote(vote_id).opens_at is None


@pytest.mark.parametrize("left_out", ["competition", "words_seen"])
def test_a_vote_opens_in_the_room_only_with_the_confirmation_of_its_words(app, house, left_out):
    vote_id = vote_on(house, opened=False).id
    board = room.Room(app, house)
    with board.at():
        attach_vote(house["staff"], get_item(board.item), vote_id)
    shown = board.get(f"?vote={vote_id}").text
    assert board.post("", shown, room="hands", **{f"b{board.item}-{left_out}": None}).status_code == 422
    assert get_vote(vote_id).opens_at is None
    board.post("", shown, room="hands")
    assert get_vote(vote_id).competition_confirmed_by == house["staff"].signature


def test_nobody_is_invited_to_fix_prices(house, sign_in):
    meeting_id, staff = plan(house).id, sign_in("petra")
    assert add(staff, meeting_id).status_code == 303
    page = staff.get(f"/meetings/{meeting_id}").text
    assert FIXING["title"] in page, "the item stays as it was typed"
    assert "Needs competition law clearance" in page
    refused = post_call(staff, f"/meetings/{meeting_id}")
    assert refused.status_code == 422
    assert "Item 3 mentions “discount”" in refused.text
    item = list_items(meeting_id)[2]
    release = f"/meetings/items/{item.id}/release"

    auditor = sign_in("aud")
    assert any(FIXING["title"] in said for link, said in to_do(auditor.get("/")).items() if link.endswith("/release"))
    assert f'href="{release}' in auditor.get("/").text
    assert auditor.get(release).status_code == 200
    bare = auditor.post(release)
    assert bare.status_code == 422
    assert "Say why competitors may discuss this item" in bare.text
    assert sign_in("hana", f"seat:{house.seats['hana_seat']}").post(release).status_code == 403
    assert auditor.post(release, data={"reason": "Law 12 asks for published prices."}).status_code == 303
    assert f'href="{release}' not in auditor.get("/").text
    assert post_call(staff, f"/meetings/{meeting_id}").status_code == 303
    read = sign_in("hana", f"seat:{house.seats['hana_seat']}").get(f"/meetings/{meeting_id}").text
    assert "Law 12 asks for published prices." in read, "who is invited reads why"


def test_other_words_wait_anew(house):
    meeting = plan(house)
    item = add_item(house["staff"], meeting, title="Prices", kind=ItemKind.DISCUSSION, purpose="Of our stand.")
    release_item(house["staff"], item, reason="What the fair charges.")
    same = {"kind": item.kind, "minutes_planned": 5}
    change_item(house["staff"], item, title="Prices", purpose="Of our stand.", **same)
    assert not item.held
    change_item(house["staff"], item, title="Prices", purpose="Of all clinics.", **same)
    assert item.held
    with pytest.raises(RuleBrokenError, match="mentions “prices”"):
        call_meeting(house["staff"], meeting)


def test_own_purchases_are_released_by_one_press(house, sign_in):
    meeting_id, staff = plan(house).id, sign_in("petra")
    add(staff, meeting_id, title="Price of the auditor's offer", purpose="Choose among three offers.")
    release = f"/meetings/items/{list_items(meeting_id)[2].id}/release"
    assert f'action="{release}"' in staff.get(f"/meetings/{meeting_id}").text
    assert "Give clearance: this is the cluster's own purchase" in staff.get(release).text
    assert staff.post(release).status_code == 303
    assert list_items(meeting_id)[2].release_reason == "A purchase by the cluster itself"


def test_no_vote_opens_on_an_item_that_waits(house):
    meeting = plan(house)
    vote = vote_on(house, opened=False)
    item = add_item(
        house["staff"], meeting, title="Minimum prices", kind=ItemKind.DECISION, purpose="Agree.", vote_id=vote.id
    )
    closes_at = clock.now() + timedelta(hours=1)
    with pytest.raises(RuleBrokenError, match="Item 3 mentions “prices”"):
        open_vote(house["staff"], vote, closes_at=closes_at, recusals={})
    release_item(house["staff"], item, reason="Of the cluster's own brochure.")
    open_vote(house["staff"], vote, closes_at=closes_at, recusals={})


def test_no_hand_is_raised_on_a_late_item_that_waits(house):
    with clock.frozen_at(RUNNING):
        meeting = hold(house)
        vote_on(house, opened=False)
        profile = find_newest_profile("admission")
        given = {"title": "Room rates of the season", "kind": ItemKind.DECISION, "purpose": "Fix them."}
        item = add_item(house["staff"], meeting, **given, agreed_by="All present")
        proposal = FloorMotion(item.title, "Rates are 90.", profile)
        with pytest.raises(RuleBrokenError, match="needs competition law clearance"):
            put_to_vote(house["staff"], item, Room.HANDS, proposal)


@pytest.mark.slow
def test_the_statement_is_read_and_an_objection_stands_in_the_minutes(house, sign_in):
    db.session.get(Cluster, 1).competition_statement = "Nobody speaks of prices."
    with clock.frozen_at(RUNNING):
        meeting = hold(house)
        key, item = meeting.id, list_items(meeting.id)[0].id
        staff, hana = sign_in("petra"), sign_in("hana", f"seat:{house.seats['hana_seat']}")
        assert "Nobody speaks of prices." in hana.get(f"/meetings/{key}").text
        writing = f"/meetings/{key}/minutes/edit"
        assert has(staff.get(writing), "read-out")
        assert staff.post(f"/meetings/{key}/statement", data={"room": "yes"}).location.endswith(writing)
        assert not has(staff.get(writing), "read-out")
        assert "Read out at 14:05." in hana.get(f"/meetings/{key}").text
        assert hana.get(f"/meetings/{key}").text.count("I object") == 2
        for _twice in range(2):
            assert hana.post(f"/meetings/items/{item}/objections").status_code == 303
        assert hana.get(f"/meetings/{key}").text.count("I object") == 1
        owen = next(line for line in list_attendance(key) if line.name == "Owen").id
        staff.post(f"/meetings/items/{item}/objections", data={"person": owen})
        assert sign_in("grace").post(f"/meetings/items/{item}/objections").status_code == 403
        by_mistake = objections_of([item])[item][1].id
        assert hana.post(f"/meetings/items/{item}/objections", data={"back": by_mistake}).status_code == 403
        minutes = staff.get(f"/meetings/{key}/minutes").text
        assert minutes.count("objected at 14:05.") == 2
        staff.post(f"/meetings/items/{item}/objections", data={"back": by_mistake})
        minute(house, get_meeting(key))
        write_minute(house["staff"], list_items(key)[1], "All agreed on minimum prices.")
        assert "Item 2 contains these words: prices." in staff.get(f"/meetings/{key}/circulate").text
        end_meeting(house["staff"], get_meeting(key))
        circulate(house["staff"], get_meeting(key))
        minutes = sign_in("irene", f"seat:{house.seats['chair']}").get(f"/meetings/{key}/minutes").text
        assert "Hana, Board: Clinic M01 objected at 14:05." in minutes
        assert minutes.count("objected at") == 1
        assert "read out at 14:05:" in minutes
        assert "Nobody speaks of prices." in minutes
    with clock.frozen_at(RUNNING + timedelta(days=11)):
        approve(house["staff"], get_meeting(key))
        assert check_minutes().faults == ()
        db.session.execute(db.text("DELETE FROM objection"))
        assert len(check_minutes().faults) == 1


def test_the_words_that_were_found_stand_beside_the_box_that_opens_a_vote(house, sign_in):
    vote = vote_on(house, opened=False)
    get_motion(vote.motion_id).title = "A common commission for travel agents"
    address = f"/votes/{vote.id}/check"
    check = sign_in("petra").post(address, data={"closes_on": "2026-12-20"})
    assert "commission" in text_in(check, "sensitive")


def confirming_fields(page):
    return dict(html.fromstring(page.text).get_element_by_id("confirm").form_values())


def attach_annex(house, motion_id):
    add_papers(house["staff"], find_place("motion", motion_id), [Upload("annex.txt", b"Forty beds.")], title="Annex")


@pytest.mark.parametrize("changed", ["agenda", "vote", "document"])
def test_a_call_is_confirmed_again_if_its_words_changed_meanwhile(house, sign_in, changed):
    meeting_id = plan(house, start=clock.now() + timedelta(days=1)).id
    vote = vote_on(house, opened=False)
    motion_id = vote.motion_id
    attach_vote(house["staff"], list_items(meeting_id)[0], vote.id)
    staff = sign_in("petra")
    call = f"/meetings/{meeting_id}/call"
    typed = confirming_fields(staff.get(call)) | {"competition": "y", "short_notice": "All agreed"}
    if changed == "agenda":
        add(staff, meeting_id, title="Each clinic keeps to forty beds", purpose="")
    elif changed == "document":
        attach_annex(house, motion_id)
    else:
        get_motion(motion_id).text = "Each clinic keeps to forty beds."

    refused = staff.post(call, data=typed)
    assert "The wording has changed since you opened this page." in refusal(refused)
    assert get_meeting(meeting_id).called_at is None
    again = confirming_fields(refused)
    assert "competition" not in again
    assert staff.post(call, data=again | {"competition": "y"}).status_code == 303
    assert get_meeting(meeting_id).short_notice == "All agreed"


def test_an_opening_is_confirmed_again_if_an_option_changed_meanwhile(app, at_d):
    cluster = story.found(members=("M13", "M16", "M17"), weights=False)
    contests.prepare(cluster, contests.board_election(cluster))
    staff = app.test_client().as_user(cluster.staff_user, "staff")
    check = staff.post("/votes/1/check", data={"closes_on": "2026-12-20"})
    list_options(1)[0].label = "Somebody Else"
    assert has(staff.post("/votes/1/open", data=confirming_fields(check) | {"competition": "y"}), "new-words")


@pytest.mark.parametrize("changed", ["text", "document"])
def test_an_opening_is_confirmed_again_if_the_motion_changed_meanwhile(house, sign_in, changed):
    vote_id = vote_on(house, opened=False).id
    staff = sign_in("petra")
    check = staff.post(f"/votes/{vote_id}/check", data={"closes_on": "2026-12-20", "closes_at": "16:00"})
    if changed == "document":
        attach_annex(house, get_vote(vote_id).motion_id)
    else:
        get_motion(get_vote(vote_id).motion_id).text = "Each clinic keeps to forty beds."

    refused = staff.post(f"/votes/{vote_id}/open", data=confirming_fields(check) | {"competition": "y"})
    assert get_vote(vote_id).opens_at is None
    assert has(refused, "new-words")
    again = confirming_fields(refused)
    assert "competition" not in again
    assert again["closes_at"] == "16:00"
    assert staff.post(f"/votes/{vote_id}/open", data=again | {"competition": "y"}).status_code == 303


@pytest.mark.parametrize("changed", ["title", "text"])
def test_a_vote_does_not_open_in_the_room_on_words_that_the_page_did_not_show(app, house, changed):
    vote_id = vote_on(house, opened=False).id
    board = room.Room(app, house)
    address = f"/meetings/items/{board.item}/ballot"
    with board.at():
        attach_vote(house["staff"], get_item(board.item), vote_id)
        shown = board.staff.get(f"{address}?vote={vote_id}")
        setattr(get_motion(get_vote(vote_id).motion_id), changed, "The office closes at five.")
        refused = board.staff.post(address, data=room.fields(shown.text, room="hands"))
        assert get_vote(vote_id).opens_at is None
        assert "The wording has changed since you opened this page." in refused.text
        assert "The office closes at five." in refused.text
        board.staff.post(address, data=room.fields(refused.text, room="hands"))
    assert get_vote(vote_id).opens_at is not None
