"""An office counts from its day in the register, and one invitation covers all of a person's appointments."""

from datetime import timedelta
from urllib.parse import urlsplit

import lxml.html
import pytest

from govern.circulars.actions import send_circular
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.meetings.actions.calling import call_meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import list_items
from govern.people.accounts.actions.earlier_offices import send_invitations
from govern.people.accounts.actions.ending import dismiss
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.actions.terms import renew_terms
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.tasks.queries.shared import list_parts
from govern.voting.bylaws.queries.roll import seats_on
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.models import Ballot, Elector
from govern.voting.votes.queries.unreached import list_unreached
from tests.support import factories, meetings, tasks
from tests.support import votes as story
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in, stored
from tests.support.pages import leads_to

pytestmark = pytest.mark.ci

BOARD = """Name,Office held,Body,First day,Last day,Email address
Mira Holt,Chair,Board,2026-01-01,2026-12-31,mira@cedar.example
Tom Vale,Vice Chair,Board,2026-01-01,2026-12-31,tom@pine.example
Eva Stone,Member,Board,2026-01-01,2026-12-31,eva@lake.example
Raj Moss,Member,Board,2026-01-01,2026-12-31,raj@dune.example
"""
TOM = "tom@pine.example"


@pytest.fixture
def house(lite_app, at_d):
    """A board of four, imported and not invited."""
    house = story.found(members=["M01"], weights=False)
    house.board = factories.body("BOARD", "Board", BodyKind.BOARD)
    house.pine_id = factories.member(factories.category("SPA", "Spas"), "M50", "Pine Spa").id
    house.secretary = lite_app.test_client().as_user(house.staff_user)
    bring_in(house.secretary, "offices", BOARD, document="Minutes")
    db.session.add_all([house.board, house.staff_user, house.assembly])
    return house


def posts_of_tom():
    return db.session.scalars(db.select(Appointment).join(User).filter_by(email=TOM).order_by(Appointment.id)).all()


def invite_to_seat(house):
    send_invitations(house.staff, [posts_of_tom()[0].id])


def invite_for_member(house, role=Role.DELEGATE):
    given = {"target": house.pine_id, "target_name": "", "day": today_here(), "document": "Letter"}
    return invite(house.staff, email=TOM, name="Tom Vale", role=role, **given)


def call(house):
    meeting = meetings.plan({"staff": house.staff}, house.board, start=clock.now() + timedelta(days=30))
    list_items(meeting.id)[0].confidential = True
    call_meeting(house.staff, meeting)
    return meeting


def test_all_four_are_on_the_roll_and_the_invited_one_votes_by_the_link(lite_app, house):
    invite_to_seat(house)
    vote_id = story.open_now(house, story.prepare(house, story.adopt(house, story.simple(), body=house.board))).id
    remind_due()
    assert [elector.entitled for elector in stored(Elector)] == [True] * 4
    assert [person.user.name for person in list_unreached(house.board.id)] == ["Eva Stone", "Mira Holt", "Raj Moss"]
    assert leads_to(house.secretary.get("/votes/unreached"), "/people/uninvited")

    mail = Mailbox().one("vote")
    assert mail.to == TOM
    tom = lite_app.test_client()
    tom.post(urlsplit(mail.button).path)
    tom.post(f"/votes/{vote_id}/ballots", data={"choice": "no"})
    assert db.session.scalars(db.select(Ballot.choice)).all() == ["no"]
    assert tom.get("/meetings/").location.startswith("/sign-in")


def test_a_seat_counts_from_its_first_day_to_its_last_unless_it_waits_for_somebody_else(house):
    [appointment] = posts_of_tom()
    day = timedelta(days=1)
    days = [appointment.valid_from - day, appointment.valid_from, appointment.valid_to, appointment.valid_to + day]
    assert [seats_on(house.board.id, on)[1].entitled for on in days] == [False, True, True, False]
    appointment.awaits = Awaits.SECRETARIAT
    db.session.flush()
    assert not seats_on(house.board.id, today_here())[1].entitled


@pytest.mark.parametrize(("role", "counts"), [(Role.DELEGATE, True), (Role.DUES_CONTACT, False)])
def test_only_a_delegate_brings_the_members_conflicts_to_a_seat_before_accepting(house, role, counts):
    invite_for_member(house, role)
    assert (seats_on(house.board.id, today_here())[1].member_id == house.pine_id) is counts


def test_a_notice_lists_all_and_tells_the_invited_nothing_closed(lite_app, house):
    invite_to_seat(house)
    meeting = call(house)
    assert len(list_attendance(meeting.id)) == 4
    assert meeting.unreached.splitlines() == ["Mira Holt", "Eva Stone", "Raj Moss"]
    mail = Mailbox().one("meeting-called")
    assert mail.items == ["1. Confidential item", "2. Calendar"]
    mail.never_says("Room for the secretariat", "Note the decisions")
    page = lite_app.test_client().post(urlsplit(mail.button).path, follow_redirects=True)
    assert "Room for the secretariat" in page.text


def test_notices_and_tasks_follow_a_late_invitation(house):
    call(house)
    task = tasks.share({"staff": house.staff}, circle=f"seats:{house.board.id}")
    assert len(list_parts([task.id])) == 4
    box = Mailbox()
    assert box.take() == []
    db.session.add_all([house.board, house.staff_user, house.assembly])
    invite_to_seat(house)
    box.one("meeting-called", to=TOM).says("Board meeting")
    box.one("task-reminder", to=TOM).says("Send your licence")


def test_the_invited_get_their_part_of_a_task_and_word_of_a_message(house):
    invite_to_seat(house)
    tasks.share({"staff": house.staff}, circle=f"seats:{house.board.id}")
    send_circular(house.staff, house.board, subject="The lease", text="We will give notice.")
    box = Mailbox()
    assert box.one("task-assigned").to == TOM
    box.one("circular").never_says("The lease", "We will give notice")


@pytest.mark.parametrize("seat_first", [True, False])
def test_one_invitation_accepts_both_appointments(lite_app, house, seat_first):
    if seat_first:
        invite_to_seat(house)
    invite_for_member(house)
    box = Mailbox()
    [mail] = box.take(to=TOM)
    path = urlsplit(mail.button).path
    tom = lite_app.test_client()
    form = lxml.html.fromstring(tom.get(path).text).get_element_by_id("accept")
    assert tom.post(path, data=dict(form.form_values())).status_code == 303
    assert [appointment.awaits for appointment in posts_of_tom()] == [None, None]
    assert box.take(to=TOM) == []


def test_an_invitation_accepts_nothing_unticked_and_nothing_of_others(lite_app, house):
    invite_for_member(house)
    other_id = next(appointment.id for appointment in stored(Appointment) if appointment.awaits is Awaits.INVITATION)
    send_invitations(house.staff, [other_id])
    path = urlsplit(Mailbox().one("invitation", to=TOM).button).path
    lite_app.test_client().post(path, data={"name": "Tom Vale", "also": other_id})
    assert [appointment.awaits for appointment in posts_of_tom()] == [Awaits.PERSON, None]
    assert db.session.get_one(Appointment, other_id).awaits is Awaits.PERSON


def test_the_invitation_outlives_one_of_its_appointments(lite_app, house):
    dismiss(house.staff, invite_for_member(house))
    path = urlsplit(Mailbox().one("invitation").button).path
    lite_app.test_client().post(path, data={"name": "Tom Vale"})
    assert [appointment.awaits for appointment in posts_of_tom()] == [None, Awaits.PERSON]


def test_the_invitation_ends_with_its_last_appointment(lite_app, house):
    invite_for_member(house)
    for appointment in posts_of_tom():
        dismiss(house.staff, appointment)
    path = urlsplit(Mailbox().one("invitation").button).path
    assert lite_app.test_client().post(path, data={"name": "Tom Vale"}).status_code == 410


def test_one_reminder_names_both_appointments(house):
    invite_for_member(house)
    house.secretary.post("/people/remind")
    run_due()
    Mailbox().one("invitation-reminder").says("Pine Spa", "Vice Chair")


def test_another_term_is_no_way_round_accepting(house):
    renew_terms(house.staff, house.board, document="Decision 4", user_ids=[posts_of_tom()[0].user_id])
    assert [appointment.awaits for appointment in posts_of_tom()] == [Awaits.INVITATION] * 2
    assert Mailbox().take() == []
