"""A member leaves: from that day on its people see what it owes and nothing newer, vote nowhere and sit nowhere."""

import re
from datetime import date, datetime, timedelta
from json import loads

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import NotAllowedError
from govern.meetings.actions.calling import call_meeting
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import apply_due_changes, move_member
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail
from govern.tasks.actions.tasks import assign_task
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.proxies.actions.casting import cast_by_proxy
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.counting import count_file
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.pages import text_in
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
LAST = TODAY + timedelta(days=30)
"""A day to come on which a member leaves."""
LINK = re.compile(r'href="(/(?!static)[^"#]*)')


@pytest.fixture
def house(app, at_d):
    """Four members; the second one's delegate sits on the board, and so do two others."""
    house = story.found(members=["M01", "M02", "M03", "M04"], weights=False)
    house.board = factories.body("BOARD", "Board", BodyKind.BOARD)
    house.keeper = house.staff
    for position, code in enumerate(("M01", "M02", "M03"), 1):
        seat = factories.seat(house.board, position, f"Board: {code}", member_id=house.members[code].id)
        factories.appointment(house.delegates[code], Capacity.SEAT, Role.SEAT, seat_id=seat.id)
        house.seats[code] = seat
    db.session.commit()
    house.keys = {code: member.id for code, member in house.members.items()}
    house.people = {code: person.id for code, person in house.delegates.items()}
    return house


def leaves(house, code, on=TODAY, to=MemberStatus.RESIGNED):
    move_member(SYSTEM, get_member(house.keys[code]), to, on=on, reason="Letter", document="Letter 7")
    db.session.commit()


def at(day):
    """Noon of a day in the cluster."""
    return clock.frozen_at(datetime(day.year, day.month, day.day, 12, tzinfo=clock.zone_of(ZONE)))


def opened(app, person, path):
    return app.test_client().as_user(person).get(path).status_code


READ_BY_MEMBERS = (
    "/votes/",
    "/decisions",
    "/meetings/",
    "/tasks/",
    "/members/",
    "/bodies/",
    "/search?q=M01",
    "/dues/tariffs",
)


@pytest.mark.slow
def test_from_its_last_day_on_its_people_see_its_dues_and_nothing_else(app, house):
    person = house.people["M02"]
    leaves(house, "M02", on=LAST)
    with at(LAST - timedelta(days=1)):
        assert {opened(app, person, path) for path in READ_BY_MEMBERS} == {200}
    with at(LAST):
        assert {path: opened(app, person, path) for path in READ_BY_MEMBERS} == dict.fromkeys(READ_BY_MEMBERS, 403)
        assert {opened(app, person, path) for path in ("/", "/dues/mine", "/account")} == {200}


def test_its_seat_is_vacant_on_the_roll_of_the_board_and_waits_for_the_secretariat(app, house):
    profile = story.adopt(house, story.simple(), code="board", body=house.board)
    before = story.open_now(house, story.prepare(house, profile))
    leaves(house, "M02")
    after = story.open_now(house, story.prepare(house, profile))
    entitled = db.select(Elector.vote_id, Elector.label).where(Elector.entitled.is_(True))
    labels = {
        vote.id: [row.label for row in db.session.execute(entitled) if row.vote_id == vote.id]
        for vote in (before, after)
    }
    assert "Board: M02" in labels[before.id]
    assert labels[after.id] == ["Board: M01", "Board: M03"]
    seat_id, other = house.seats["M02"].id, house.people["M04"]
    assert "Vacant seat: Board: M02" in app.test_client().as_user(house.keeper.user_id).get("/").text
    factories.appointment(get_user(other), Capacity.SEAT, Role.SEAT, seat_id=seat_id)
    assert vacancies(house) == []


def vacancies(house):
    return [item.headline for item in waiting_for(house.keeper, "vacancy")]


def test_a_seat_that_fell_vacant_never_comes_back_by_itself(app, house):
    leaves(house, "M02")
    seat, person = house.seats["M02"].id, house.people["M02"]
    factories.appointment(get_user(house.people["M04"]), Capacity.SEAT, Role.SEAT, seat_id=seat, valid_from=TODAY)
    given = {"member_id": house.keys["M04"], "valid_from": TODAY}
    factories.appointment(get_user(person), Capacity.MEMBER, Role.DUES_CONTACT, **given)
    db.session.commit()
    assert sitting_on(seat) == ["Delegate M04"]
    assert app.test_client().as_user(person).get("/votes/").status_code == 200
    assert "Board: M02" not in app.test_client().as_user(person).get("/account").text


def sitting_on(seat_id, day=TODAY):
    return [user.name for _post, user in list_seat_holders([seat_id], day)]


@pytest.mark.parametrize(("owner", "holder"), [(None, "M02"), ("M02", None)])
def test_a_seat_falls_vacant_with_the_member_it_or_its_holder_belongs_to(house, owner, holder):
    seat = factories.seat(house.board, 4, "Expert", member_id=owner and house.keys[owner]).id
    person = get_user(house.people[holder]) if holder else factories.user("Outsider")
    factories.appointment(person, Capacity.SEAT, Role.SEAT, seat_id=seat)
    assert sitting_on(seat) == [person.name]
    leaves(house, "M02")
    assert sitting_on(seat) == []


def test_who_acted_for_a_member_that_left_can_take_a_seat_of_its_own(app, house):
    leaves(house, "M02")
    free, person = factories.seat(house.board, 4, "Expert").id, house.people["M02"]
    factories.appointment(get_user(person), Capacity.SEAT, Role.SEAT, seat_id=free, valid_from=TODAY)
    db.session.commit()
    assert sitting_on(free) == ["Delegate M02"]
    assert opened(app, person, "/votes/") == 200


def test_who_sits_for_another_member_keeps_the_seat_of_the_one_that_left(house):
    elected = factories.seat(house.board, 4, "Board: M02, second", member_id=house.keys["M02"])
    factories.appointment(house.delegates["M04"], Capacity.SEAT, Role.SEAT, seat_id=elected.id)
    leaves(house, "M02")
    assert vacancies(house) == ["Vacant seat: Board: M02"]


def test_a_ballot_cast_before_it_left_counts_and_none_can_be_cast_after(app, house):
    profile = story.adopt(house, story.simple(), code="all")
    cast, missed = (story.open_now(house, story.prepare(house, profile)).id for _each in range(2))
    person = house.people["M02"]
    assert sent(app, person, f"/votes/{cast}/ballots", choice="yes") in {200, 303}
    leaves(house, "M02")
    assert sent(app, person, f"/votes/{missed}/ballots", choice="yes") == 403
    assert (vote_of("M02", cast), vote_of("M02", missed)) == ("yes", None)


def sent(app, person, path, **typed):
    return app.test_client().as_user(person).post(path, data=typed).status_code


def vote_of(code, vote_id):
    vote = get_vote(vote_id)
    with story.after_closing(vote):
        return next(each.get("vote") for each in count_file(vote)["electors"] if each["id"] == code)


@pytest.mark.parametrize("gone", ["M02", "M03"])
def test_a_proxy_ends_with_the_membership_of_either_side(house, gone):
    profile = story.adopt(house, story.simple(), code="proxies", terms=Terms(proxies=2))
    vote = story.open_now(house, story.prepare(house, profile))
    paper = {"member_id": house.keys["M02"], "holder": house.delegates["M03"], "document": "Letter"}
    proxy = grant_proxy(house.delegate("M02"), vote, **paper)
    answer_proxy(house.delegate("M03"), proxy, accept=True)
    leaves(house, gone)
    with pytest.raises(NotAllowedError):
        cast_by_proxy(house.delegate("M03"), vote.id, proxy, Choice.YES)


def meeting_on(house, day, body):
    start = datetime(day.year, day.month, day.day, 10, tzinfo=clock.zone_of(ZONE))
    values = {"body_id": body.id, "title": f"Meeting of {day}", "created_at": clock.now()}
    meeting = factories.add(Meeting(starts_at=start, ends_at=start + timedelta(hours=2), **values))
    factories.add(
        AgendaItem(meeting_id=meeting.id, position=1, title="Report", kind=ItemKind.INFORMATION, purpose="Hear it")
    )
    return meeting


@pytest.mark.parametrize("kind", ["assembly", "board"])
def test_it_is_invited_only_to_meetings_before_its_last_day(house, kind):
    body = house.board if kind == "board" else house.assembly
    known = meeting_on(house, LAST + timedelta(days=5), body)
    call_meeting(house.keeper, known)
    assert "Delegate M02" in awaited(known)
    leaves(house, "M02", on=LAST)
    assert "Delegate M02" not in awaited(known)
    for day, invited in ((LAST - timedelta(days=1), True), (LAST, False)):
        meeting = meeting_on(house, day, body)
        call_meeting(house.keeper, meeting)
        assert ("Delegate M02" in awaited(meeting)) is invited
        told = db.session.scalars(select(Mail.to).where(Mail.key.startswith(f"meeting-called:{meeting.id}"))).all()
        assert (house.delegates["M02"].email in told) is invited


def awaited(meeting):
    return [line.name for line in list_attendance(meeting.id)]


def test_its_tasks_fall_to_the_secretariat_on_the_day(house):
    given = {"title": "Send the figures", "due_on": LAST, "member_id": house.keys["M02"]}
    assign_task(house.keeper, **given)
    leaves(house, "M02", on=LAST)
    assert waiting_for(house.keeper, "task") == []
    with at(LAST):
        assert [item.headline for item in waiting_for(house.keeper, "task")] == ["Task: Send the figures"]


def test_the_page_lists_what_it_holds_and_one_act_records_it(app, house):
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple(), code="all")))
    task = assign_task(house.keeper, title="Send the figures", due_on=LAST, member_id=house.keys["M02"])
    key, task_id, vote_id = house.keys["M02"], task.id, vote.id
    seat, person = house.seats["M02"].id, house.delegates["M02"]
    email, user_id = person.email, person.id
    client = app.test_client().as_user(house.keeper.user_id)
    text = client.get(f"/members/{key}/leaving").text
    for held in ("Board: M02", "Send the figures", "Delegate M02", "The member's debts will remain"):
        assert held in text
    typed = {"how": "resigned", "on": str(LAST), "reason": "Letter of 2 November"}
    assert client.post(f"/members/{key}/leaving", data=typed).status_code == 303
    entry = db.session.scalars(select(AuditEntry).where(AuditEntry.action == "member.leaving")).one()
    ends = loads(entry.payload)["with"]["after"]["ends"]
    assert ends == {"vote": [vote_id], "seat": [seat], "task": [task_id], "person": [user_id]}
    mail = db.session.scalars(select(Mail).where(Mail.key.startswith("leaving:"))).one()
    assert (mail.to, "Board: M02" in mail.text) == (email, True)


def test_only_those_who_can_open_its_dues_are_led_there(app, house):
    holder = factories.seat_holder(house.seats["M02"])
    leaves(house, "M02", on=LAST)
    mails = db.session.scalars(select(Mail).where(Mail.key.startswith("leaving:")))
    has_link = {mail.user_id: "/dues/mine" in mail.text for mail in mails}
    assert has_link == {house.people["M02"]: True, holder.id: False}


def test_an_exclusion_without_a_decision_is_refused_and_a_merger_names_its_successor(app, house):
    key, heir = house.keys["M02"], house.keys["M03"]
    client, page = app.test_client().as_user(house.keeper.user_id), f"/members/{key}/leaving"
    typed = {"on": str(TODAY), "reason": "Why"}
    assert client.post(page, data=typed | {"how": "excluded"}).status_code == 422
    assert client.post(page, data=typed | {"how": "merged", "document": "Deed"}).status_code == 422
    assert client.post(page, data=typed | {"how": "merged", "document": "Deed", "into": str(heir)}).status_code == 303
    assert db.session.get(Member, key).status is MemberStatus.RESIGNED


def post_of(member_id):
    return db.session.scalars(select(Appointment.id).where(Appointment.member_id == member_id)).one()


def test_who_comes_back_gets_nobody_back_unasked(app, house):
    leaves(house, "M02")
    key, user_id = house.keys["M02"], house.people["M02"]
    old, client = post_of(key), app.test_client().as_user(house.keeper.user_id)
    with at(LAST):
        assert "Delegate M02" in client.get(f"/members/{key}/status").text
        typed = {"status": "active", "on": str(LAST), "reason": "Asked to return"}
        assert client.post(f"/members/{key}/status", data=typed).status_code == 303
        assert opened(app, user_id, "/votes/") == 403
        assert vacancies(house) == []
    assert db.session.get(Appointment, old).valid_to == LAST - timedelta(days=1)


def test_an_appointment_that_began_on_the_day_before_the_return_ends_too(house):
    eve = LAST - timedelta(days=1)
    key = house.keys["M04"]
    post = factories.appointment(factories.user(), Capacity.MEMBER, Role.ALTERNATE, member_id=key, valid_from=eve)
    leaves(house, "M04")
    with at(LAST):
        move_member(SYSTEM, get_member(key), MemberStatus.ACTIVE, on=LAST, reason="Asked to return")
    assert post.valid_to == eve


def test_who_is_invited_again_acts_after_accepting(app, house):
    leaves(house, "M02")
    key, person = house.keys["M02"], house.delegates["M02"]
    old, user_id, email = post_of(key), person.id, person.email
    with at(LAST):
        client = app.test_client().as_user(house.keeper.user_id)
        typed = {"status": "active", "on": str(LAST), "reason": "Asked to return", "again": [str(old)]}
        assert client.post(f"/members/{key}/status", data=typed).status_code == 303
        assert opened(app, user_id, "/votes/") == 403
        factories.accept(app, email)
        assert opened(app, user_id, "/votes/") == 200


def test_a_resignation_taken_back_before_its_day_changes_nothing(app, house):
    leaves(house, "M02", on=LAST)
    key, user_id, seat = house.keys["M02"], house.people["M02"], house.seats["M02"].id
    client, page = app.test_client().as_user(house.keeper.user_id), f"/members/{key}/status"
    assert "To undo the change" in client.get(page).text
    assert "Leaving date" in client.get(f"/members/{key}").text
    typed = {"status": "active", "on": str(LAST), "reason": "Taken back"}
    assert client.post(page, data=typed).status_code == 303
    told = db.session.scalars(select(Mail.subject).where(Mail.key.startswith("staying:"))).all()
    assert told == ["Member M02 is staying in the cluster"]
    with at(LAST + timedelta(days=1)):
        assert opened(app, user_id, "/votes/") == 200
        assert sitting_on(seat, LAST) == ["Delegate M02"]


def test_the_dues_page_names_the_last_day_until_the_member_is_back(app, house):
    leaves(house, "M02")
    move_member(SYSTEM, get_member(house.keys["M02"]), MemberStatus.ACTIVE, on=LAST, reason="Comes back")
    db.session.commit()
    text = app.test_client().as_user(house.people["M02"]).get("/dues/mine").text
    assert "20 Nov" in text_in(text, "left")
    with at(LAST):
        apply_due_changes()
        assert get_member(house.keys["M02"]).left_on is None


def test_who_left_before_changes_were_recorded_stays_out_until_its_return(house):
    member = get_member(house.keys["M02"])
    member.status, member.left_on = MemberStatus.RESIGNED, date(2025, 6, 30)
    move_member(SYSTEM, member, MemberStatus.ACTIVE, on=LAST, reason="Comes back")
    assert (member.left_on, sitting_on(house.seats["M02"].id)) == (date(2025, 6, 30), [])


def test_a_suspension_before_it_leaves_forgets_no_departure(house):
    key, seat, later = house.keys["M02"], house.seats["M02"].id, LAST + timedelta(days=9)
    move_member(SYSTEM, get_member(key), MemberStatus.SUSPENDED, on=LAST, reason="Case 1")
    leaves(house, "M02", on=later)
    for day, holders in ((LAST, ["Delegate M02"]), (later, [])):
        with at(day):
            apply_due_changes()
            assert (get_member(key).left_on, sitting_on(seat, day)) == (later, holders)


@pytest.mark.slow
def test_who_left_is_offered_no_page_that_refuses(app, house):
    leaves(house, "M02")
    client = app.test_client().as_user(house.people["M02"])
    links = {link for page in ("/", "/dues/mine", "/account") for link in LINK.findall(client.get(page).text)}
    refused = [link for link in sorted(links) if client.get(link.replace("&amp;", "&")).status_code >= 400]
    assert (len(links) > 5, refused) == (True, [])
