"""The next agenda writes itself; items come from text, from members, and from the room."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotAllowedError
from govern.meetings.actions.agenda import note_outcome, remove_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.calling import call_meeting, cancel_meeting
from govern.meetings.actions.competition import release_item
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.proposals import propose_item
from govern.meetings.actions.whole_agenda import write_agenda
from govern.meetings.models import AgendaItem
from govern.meetings.queries.meetings import get_item, get_meeting, list_items
from govern.meetings.queries.next_agenda import list_left_over
from govern.meetings.queries.seal import check_minutes
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.agenda_text import ItemText
from govern.meetings.rules.lifecycle import ItemKind, Outcome
from govern.people.accounts.models import User
from govern.people.bodies.queries import get_body_by_id
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place, papers_of
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.models import Mail
from govern.tasks.queries.tasks import get_task
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote, set_confidential
from govern.voting.votes.queries.votes import get_vote
from tests.support.edits import opened, post_seen, save
from tests.support.meetings import START, found, hold, minute, plan, pressed, vote_on
from tests.support.pages import figures, flashed, has, leads_to, refusal, text_in, to_do

pytestmark = pytest.mark.ci

AFTER = START + timedelta(hours=3)
AGENDA = './/textarea[@name="agenda"]'


@pytest.fixture
def house(app, at_d):
    return found()


@pytest.fixture
def sign_in(app, house):
    return lambda name, capacity="": app.test_client().as_user(house.people[name], capacity)


def test_the_next_meeting_is_called_in_five_presses_with_nothing_typed(house, sign_in):
    with clock.frozen_at(AFTER):
        meeting = hold(house)
        first, second = list_items(meeting.id)
        second.outcome = Outcome.NOT_REACHED
        add_papers(house["staff"], find_place("agenda_item", second.id), [Upload("Dates.txt", b"4 May")])
        due = date(2026, 12, 15)
        assign_task(house["staff"], first, title="Send the dates", due_on=due, member_id=house.members["M03"])
        db.session.flush()
        key, board, staff = meeting.id, house.board.id, sign_in("petra")
        page = staff.get(f"/meetings/{key}").text
        assert "is already planned" not in staff.get(f"/meetings/new?after={key}").text
        for button in ("Plan the next meeting", "Plan a meeting", "Call the meeting", "Send the notice"):
            page = pressed(staff, page, button)
        assert flashed(page)
        plan(house, body=get_body_by_id(board), start=START + timedelta(weeks=9))
        assert "is already planned" in staff.get(f"/meetings/new?after={key}").text
        new = get_meeting(key + 1)
        assert "Dates" in page, "the papers of an item that was not reached come along"
        assert (new.title, new.place, new.mode, new.body_id) == (
            "Board meeting",
            "Rua do Cais 4",
            get_meeting(key).mode,
            board,
        )
        assert new.starts_at == START + timedelta(weeks=4), "same weekday, same hour"
        items = list_items(new.id)
        assert [(item.title, item.kind) for item in items] == [
            ("Approval of the minutes of Mon 30 Nov 2026", ItemKind.DECISION),
            ("Progress on tasks", ItemKind.INFORMATION),
            ("Calendar", ItemKind.INFORMATION),
        ]
        assert "Send the dates" in page
        assert items[1].minute == ""
        assert items[2].purpose == "Take note of the dates."


def test_a_whole_agenda_is_typed_and_changed_on_one_page(house, sign_in):
    staff = sign_in("petra")
    form = {
        "body": house.board.id,
        "title": "Board",
        "day": "2026-12-07",
        "starts": "10:00",
        "ends": "12:00",
        "mode": "online",
    }
    pasted = "Agenda\n1. Budget 2027 (20 min, decision)\n   Adopt the draft.\n2. AOB"
    refused = staff.post("/meetings/new", data=form | {"agenda": pasted.replace("AOB", "long " * 41)})
    assert refused.status_code == 422
    assert figures(refusal(refused)) == ["4", "200"], "the line, and how long a title may be"
    assert "Adopt the draft." in refused.text, "what was typed stays"
    page = staff.post(
        "/meetings/new", data=form | {"agenda": pasted.replace("AOB", "Prices - of our brochure")}
    ).location
    assert flashed(staff.get(page), "info").endswith(": Agenda"), "what was left out"
    key = int(page.rsplit("/", 1)[1])
    [budget, prices] = list_items(key)
    assert (budget.minutes_planned, budget.kind, budget.purpose) == (20, ItemKind.DECISION, "Adopt the draft.")
    assert prices.held
    release_item(house["staff"], prices, reason="What the printer asks.")
    keys = (prices.id, budget.id)
    opened_before = opened(staff, f"{page}/edit")
    assert post_seen(staff, f"{page}/edit", form).status_code == 400, "no field is not an empty agenda"
    turned = "1. Prices - of our brochure\n2. Calendar - note the dates\n3. Budget 2027 - adopt it"
    assert save(staff, opened_before, agenda=turned).status_code == 303
    items = list_items(key)
    assert [item.title for item in items] == ["Prices", "Calendar", "Budget 2027"]
    assert ((items[0].id, items[2].id), items[0].held) == (keys, False)
    paper = {"files": (BytesIO(b"The draft."), "budget.txt")}
    place = f"/papers/on/agenda_item-{keys[1]}"
    assert staff.post(place, data=paper, content_type="multipart/form-data").status_code == 303
    worded = "1. Prices\n2. Calendar\n3. Budget for 2027"
    assert save(staff, opened(staff, f"{page}/edit"), agenda=worded).status_code == 303
    assert list_items(key)[2].id == keys[1], "other words, the same item with its papers"
    lost = save(staff, opened(staff, f"{page}/edit"), agenda="1. Prices\n2. Calendar")
    assert "“Budget for 2027” has documents" in lost.text
    late = save(staff, opened_before, agenda="1. Only this")
    assert late.status_code == 422, "two people wrote it: nothing of the first is lost"
    assert "2. Calendar" in text_in(late, "meanwhile")
    assert "1. Only this" in late.text
    unmarked = post_seen(staff, f"{page}/edit", form | {"agenda": "1. Only this"})
    assert "It now reads: 1. Prices; 2. Calendar" in refusal(unmarked)


def test_a_late_item_says_who_agreed(house, sign_in):
    with clock.frozen_at(START + timedelta(minutes=20)):
        meeting_id, staff = hold(house).id, sign_in("petra")
        item = {"title": "Storm damage", "purpose": "Help the clinic.", "kind": "discussion", "minutes_planned": "10"}
        assert leads_to(staff.get(f"/meetings/{meeting_id}"), f"/meetings/{meeting_id}/items/new")
        refused = staff.post(f"/meetings/{meeting_id}/items/new", data=item)
        assert refused.status_code == 422
        assert "Say who agreed" in refused.text
        agreed = item | {"agreed_by": "All seven present"}
        assert staff.post(f"/meetings/{meeting_id}/items/new", data=agreed).status_code == 303
        assert "Agreed by: All seven present" in staff.get(f"/meetings/{meeting_id}").text
        assert "Agreed by: All seven present" in staff.get(f"/meetings/{meeting_id}/minutes").text


def test_only_people_of_the_body_propose(house):
    asked = {"title": "Shared ambulance", "purpose": "Agree."}
    with pytest.raises(NotAllowedError):
        propose_item(house["grace"], house.board, **asked)
    propose_item(house["chair"], house.board, **asked)


def test_the_secretariat_proposes_to_every_body(house, sign_in):
    """It comes here from a figure, with the title filled in, also where no meeting is planned yet."""
    staff, board = sign_in("petra"), house.board.id
    there = staff.get("/meetings/proposals?title=Segmentation").text
    assert 'value="Segmentation"' in there
    asked = {"body": board, "title": "Segmentation", "purpose": "Choose two kinds of patients."}
    assert has(staff.post("/meetings/proposals", data=asked, follow_redirects=True), "take-1")


def test_members_propose_and_the_secretariat_takes_over_by_one_press(house, sign_in):
    hana, staff = sign_in("hana", f"seat:{house.seats['hana_seat']}"), sign_in("petra")
    board = house.board.id
    vague = {"body": board, "title": "Miscellaneous", "purpose": "Talk."}
    assert "does not say" in hana.post("/meetings/proposals", data=vague).text
    asked = vague | {"title": "Shared ambulance"}
    assert hana.post("/meetings/proposals", data=asked).status_code == 303
    assert sign_in("grace").post("/meetings/proposals", data=asked).status_code == 422, "not of this body"
    assert "Shared ambulance" in to_do(staff.get("/"))["/meetings/proposals"]
    early = staff.post("/meetings/proposals/1/take", follow_redirects=True)
    assert (early.request.path, bool(flashed(early, "info"))) == ("/meetings/new", True)
    key = plan(house, body=get_body_by_id(board)).id
    assert "1 proposed item" in staff.get(f"/meetings/{key}").text
    pressed(staff, staff.get("/meetings/proposals").text, "Add to the next agenda")
    item = list_items(key)[2]
    assert (item.title, item.purpose) == ("Shared ambulance", "Talk.")
    item_id = item.id
    assert "<p>Added to an agenda</p>" in hana.get("/meetings/proposals").text, "which nobody reads before the notice"
    assert "on the agenda for this meeting: Board meeting" in db.session.scalar(
        select(Mail.text).where(Mail.key.startswith("proposal"))
    )
    assert "already been answered" in staff.post("/meetings/proposals/1/take").text
    remove_item(house["staff"], db.session.get_one(AgendaItem, item_id))
    assert staff.post("/meetings/proposals/1/turn-down").status_code == 422
    long = "The region has one. " * 101
    assert long.strip() in staff.post("/meetings/proposals/1/turn-down", data={"reason": long}).text, "it stays"
    assert staff.post("/meetings/proposals/1/turn-down", data={"reason": "The region has one."}).status_code == 303
    assert "The region has one." in hana.get("/meetings/proposals").text


def test_a_cancelled_meeting_is_planned_anew_with_its_whole_agenda(house, sign_in):
    """The only meeting of the board falls to a storm: nothing is typed again, and no minutes of it are approved."""
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    cancel_meeting(house["staff"], meeting, reason="Storm")
    key, staff = meeting.id, sign_in("petra")
    page = staff.get(f"/meetings/{key}").text
    for button in ("Reschedule", "Plan a meeting"):
        page = pressed(staff, page, button)
    again = get_meeting(key + 1)
    assert again.starts_at == START + timedelta(weeks=1)
    assert [item.title for item in list_items(again.id)] == ["Room for the secretariat", "Calendar"]


def test_the_month_in_a_title_moves_on_whatever_language_the_secretary_reads(house, sign_in):
    get_cluster().locale = "pt_PT"
    db.session.get_one(User, house.people["petra"]).locale = "en"
    with clock.frozen_at(AFTER):
        key = hold(house, title="Direção de novembro de 2026").id
        db.session.commit()
        assert 'value="Direção de dezembro de 2026"' in sign_in("petra").get(f"/meetings/new?after={key}").text


@pytest.mark.parametrize("title", ["Rooms for the secretariat", "Our future home"])
@pytest.mark.parametrize("withdrawn", [False, True])
def test_papers_and_vote_go_along_although_the_title_is_worded_anew(house, sign_in, withdrawn, title):
    meeting, vote = plan(house), vote_on(house, opened=False)
    item = list_items(meeting.id)[0]
    add_papers(house["staff"], find_place("agenda_item", item.id), [Upload("Offers.txt", b"A and B")])
    call_meeting(house["staff"], meeting)
    attach_vote(house["staff"], item, vote.id)
    cancel_meeting(house["staff"], meeting, reason="Storm")
    if withdrawn:
        withdraw_vote(house["staff"], vote, reason="The offer has changed.")
    key, voted, staff = meeting.id, vote.id + withdrawn, sign_in("petra")
    form = next(
        form for form in html.fromstring(staff.get(f"/meetings/new?after={key}").text).forms if form.xpath(AGENDA)
    )
    form.fields["agenda"] = form.fields["agenda"].replace("Room for the secretariat", title)
    staff.post("/meetings/new", data=dict(form.form_values()))
    again = list_items(key + 1)[0]
    assert (again.title, [vote.id for vote in list_votes(again)]) == (title, [voted])
    assert [paper.title for paper in papers_of("agenda_item", again.id)] == ["Offers"]


def test_papers_that_stay_behind_are_pointed_out(house, sign_in):
    meeting = plan(house)
    key, item = meeting.id, list_items(meeting.id)[0].id
    add_papers(house["staff"], find_place("agenda_item", item), [Upload("Offers.txt", b"A and B")])
    cancel_meeting(house["staff"], meeting, reason="Storm")
    staff = sign_in("petra")
    form = next(one for one in html.fromstring(staff.get(f"/meetings/new?after={key}").text).forms if one.xpath(AGENDA))
    planned = staff.post("/meetings/new", data=dict(form.form_values()) | {"agenda": "Our future home - Two offers."})
    assert html.fromstring(staff.get(planned.location).text).xpath(f"//a[contains(@href, '#item-{item}')]/@href")
    assert papers_of("agenda_item", list_items(key + 1)[0].id) == []


def test_a_meeting_may_end_after_midnight_and_no_afternoon_is_taken_for_one(house, sign_in):
    staff = sign_in("petra")
    form = {"body": house.board.id, "title": "Storm", "day": "2026-11-30", "mode": "online"}
    page = staff.post("/meetings/new", data=form | {"starts": "22:00", "ends": "01:30"}).location
    assert "\u2013 01:30" in staff.get(page).text
    slip = staff.post("/meetings/new", data=form | {"starts": "14:00", "ends": "04:00"})
    assert (slip.status_code, "must end after it starts" in slip.text) == (422, True)


def test_only_what_nobody_dealt_with_was_not_reached(house, sign_in):
    """A vote that was prepared and never held goes to the next agenda with its item."""
    with clock.frozen_at(AFTER):
        meeting, vote = hold(house), vote_on(house, opened=False)
        first, second = list_items(meeting.id)
        attach_vote(house["staff"], first, vote.id)
        keys, staff = (first.id, second.id), sign_in("petra")
        assert staff.get(f"/meetings/{meeting.id}/minutes/edit").text.count("Not reached") == 2
        write_minute(house["staff"], db.session.get_one(AgendaItem, keys[1]), "Noted.")
        marked = [staff.post(f"/meetings/items/{key}/outcome", data={"outcome": "not_reached"}) for key in keys]
        assert [answer.status_code for answer in marked] == [303, 409]


def test_an_item_whose_vote_was_withdrawn_comes_on_the_next_agenda(house):
    with clock.frozen_at(AFTER):
        meeting, vote = hold(house), vote_on(house)
        first, _second = list_items(meeting.id)
        attach_vote(house["staff"], first, vote.id)
        assert list_left_over(meeting) == []
        withdraw_vote(house["staff"], vote, reason="The offer has changed.")
        assert list_left_over(meeting) == [first]


def test_an_item_whose_vote_expired_comes_on_the_next_agenda(house):
    with clock.frozen_at(AFTER):
        meeting, vote = hold(house), vote_on(house, opened=False)
        first, _second = list_items(meeting.id)
        attach_vote(house["staff"], first, vote.id)
        announce_vote(house["staff"], vote, expires_at=AFTER + timedelta(days=5))
        assert list_left_over(meeting) == [first], "it was not held"
    with clock.frozen_at(AFTER + timedelta(days=6)):
        assert list_left_over(meeting) == [first]


def test_an_item_that_was_reached_after_all_says_so_although_it_has_minutes(house, sign_in):
    with clock.frozen_at(AFTER):
        meeting, staff = hold(house).id, sign_in("petra")
        key = list_items(meeting)[1].id
        assert staff.post(f"/meetings/items/{key}/outcome", data={"outcome": "not_reached"}).status_code == 303
        write_minute(house["staff"], db.session.get_one(AgendaItem, key), "The dates are noted.")
        db.session.commit()
        pressed(staff, staff.get(f"/meetings/{meeting}/minutes/edit").text, "Mark as discussed")
        assert db.session.get_one(AgendaItem, key).outcome is None


def test_a_vote_that_went_along_stays_when_its_item_is_edited(house, sign_in):
    with clock.frozen_at(AFTER):
        meeting, vote = hold(house).id, vote_on(house, opened=False).id
        first = list_items(meeting)[0]
        attach_vote(house["staff"], first, vote)
        note_outcome(house["staff"], first, Outcome.NOT_REACHED)
        db.session.commit()
        staff = sign_in("petra")
        pressed(staff, staff.get(f"/meetings/new?after={meeting}").text, "Plan a meeting")
        again = next(item.id for item in list_items(meeting + 1) if list_votes(item))
        pressed(staff, staff.get(f"/meetings/items/{again}/edit").text, "Save")
        assert [[each.id for each in list_votes(item)] for item in (get_item(again), list_items(meeting)[0])] == [
            [vote],
            [],
        ]


def test_sealed_minutes_hold_when_a_later_meeting_decides_what_they_did_not_reach(house, sign_in):
    """The vote goes to the next agenda with its item; its result is no part of the earlier minutes."""
    with clock.frozen_at(AFTER):
        meeting, vote = hold(house), vote_on(house, opened=False)
        first = list_items(meeting.id)[0]
        attach_vote(house["staff"], first, vote.id)
        note_outcome(house["staff"], first, Outcome.NOT_REACHED)
        minute(house, meeting)
        first.minute = ""
        circulate(house["staff"], meeting)
    with clock.frozen_at(AFTER + timedelta(days=11)):
        approve(house["staff"], meeting)
        open_vote(house["staff"], vote, closes_at=clock.now() + timedelta(hours=1), recusals={})
    with clock.frozen_at(AFTER + timedelta(days=12)):
        number, staff = declare(house["staff"], vote).number, sign_in("petra")
        db.session.commit()
        assert check_minutes().faults == ()
        page = staff.get(f"/meetings/{meeting.id}/minutes").text
    assert 'id="not-reached-' in page
    assert (has(page, "altered"), number in page) == (False, False)


@pytest.mark.parametrize(
    ("lines", "holds", "said"),
    [
        ([("Election of our treasurer", "")], [True], 0),
        ([("Welcome", ""), ("Who keeps the books", "Elect.")], [False, True], 1),
        ([("Who keeps the books", "")], [True], 1),
        ([], [], 1),
    ],
)
def test_a_line_in_other_words_keeps_its_vote_and_a_doubt_is_said(house, lines, holds, said):
    meeting, vote = plan(house, agenda=[("Election of the treasurer", ItemKind.DECISION, "Elect.")]), vote_on(house)
    attach_vote(house["staff"], list_items(meeting.id)[0], vote.id)
    assert len(write_agenda(house["staff"], meeting, [ItemText(*line) for line in lines])) == said
    assert [list_votes(item) == [vote] for item in list_items(meeting.id)] == holds


def test_a_vote_that_is_closed_on_the_next_agenda_takes_the_title_off_the_earlier_tasks(house, sign_in):
    """The earlier item is closed with it, and the owner of its task does not belong to the board."""
    with clock.frozen_at(AFTER):
        meeting, vote = hold(house).id, vote_on(house, opened=False).id
        first = list_items(meeting)[0]
        attach_vote(house["staff"], first, vote)
        note_outcome(house["staff"], first, Outcome.NOT_REACHED)
        due, title = date(2027, 1, 15), first.title
        task = assign_task(house["staff"], first, title="Ask the price", due_on=due, member_id=house.members["M03"]).id
        db.session.commit()
        staff = sign_in("petra")
        pressed(staff, staff.get(f"/meetings/new?after={meeting}").text, "Plan a meeting")
        assert title in get_task(task).source_label
        set_confidential(house["staff"], get_vote(vote), confidential=True)
        assert title not in get_task(task).source_label


def form_after(staff, meeting_id):
    page = html.fromstring(staff.get(f"/meetings/new?after={meeting_id}").text)
    return next(dict(form.form_values()) for form in page.forms if form.xpath(AGENDA))


@pytest.mark.parametrize(
    "typed",
    [
        "\nBudget - Adopt it.\nSummer fair",
        "\n\nBudget\n  Adopt it.\n\nSummer fair",
        "\nBudget - Adopt it.\n4. Summer fair",
        "\n3. Budget\nAdopt it.\n4. Summer fair",
    ],
)
def test_titles_typed_below_the_proposed_items_are_items(house, sign_in, typed):
    with clock.frozen_at(AFTER):
        key = hold(house).id
        note_outcome(house["staff"], list_items(key)[1], Outcome.NOT_REACHED)
        staff = sign_in("petra")
        form = form_after(staff, key)
        form["agenda"] += typed
        staff.post("/meetings/new", data=form)
    assert [(item.title, item.purpose) for item in list_items(key + 1)[1:]] == [
        ("Calendar", "Take note of the dates."),
        ("Budget", "Adopt it."),
        ("Summer fair", ""),
    ]


@pytest.mark.parametrize(
    ("body", "met", "proposed"),
    [
        ("board", "01-19", "2027-02-16"),
        ("board", "01-19 02-23", "2027-03-23"),
        ("board", "01-19 02-23 03-16", "2027-04-20"),
        ("board", "01-26 02-23 03-30 05-04", "2027-05-25"),
        ("board", "01-05 02-02 03-02 03-30 04-27", "2027-05-25"),
        ("assembly", "03-16", "2028-03-21"),
    ],
)
def test_the_proposed_day_keeps_to_the_usual_week_of_the_month(house, sign_in, body, met, proposed):
    for day in met.split():
        ahead = date.fromisoformat(f"2027-{day}") - START.date()
        key = plan(house, getattr(house, body), start=START + ahead).id
    assert form_after(sign_in("petra"), key)["day"] == proposed


@pytest.mark.parametrize("has_opened", [False, True])
def test_a_vote_is_taken_off_its_item_only_before_it_opens(house, sign_in, has_opened):
    with clock.frozen_at(AFTER):
        first, second = (item.id for item in list_items(hold(house).id))
        vote_id = vote_on(house, opened=has_opened).id
        attach_vote(house["staff"], get_item(first), vote_id)
        petra = sign_in("petra")

        assert petra.post(f"/meetings/items/{second}/vote/remove", data={"vote": vote_id}).status_code == 409
        petra.post(f"/meetings/items/{first}/vote/remove", data={"vote": vote_id})

        assert [vote.id for vote in list_votes(get_item(first))] == ([vote_id] if has_opened else [])


def test_a_new_vote_on_a_continued_matter_follows_the_earlier_one_but_never_in_a_circle(house):
    item = list_items(plan(house).id)[0]
    earlier = vote_on(house, opened=False)
    motion = draft_motion(house["staff"], title="Admit X after all", text="X is admitted.", mover="", subjects=[])
    later = prepare_vote(house["staff"], motion, get_profile(earlier.profile_id))

    item.earlier_vote_id = earlier.id
    attach_vote(house["staff"], item, later.id)
    item.earlier_vote_id = later.id
    attach_vote(house["staff"], item, earlier.id)

    assert (later.follows_id, earlier.follows_id) == (earlier.id, None)


@pytest.mark.parametrize("holds", ["nothing", "text", "task"])
def test_a_late_item_is_deleted_only_while_it_is_empty(house, sign_in, holds):
    with clock.frozen_at(AFTER):
        meeting = hold(house).id
        item = list_items(meeting)[1]
        key = item.id
        item.unannounced = True
        if holds == "text":
            write_minute(house["staff"], item, "Noted.")
        elif holds == "task":
            assign_task(
                house["staff"], item, title="Send the dates", due_on=date(2026, 12, 10), member_id=house.members["M03"]
            )
        sign_in("petra").post(f"/meetings/items/{key}/remove")
        assert len(list_items(meeting)) == (1 if holds == "nothing" else 2)
