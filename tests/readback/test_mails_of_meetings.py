"""The mails about meetings, tasks and messages, read as they leave, say what the record says."""

from datetime import date, timedelta

import pytest

from govern.circulars.actions import send_circular
from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions import minutes
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.calling import call_meeting, cancel_meeting, move_meeting
from govern.meetings.actions.corrections import answer_correction, ask_correction
from govern.meetings.actions.decided import DecidedDraft, add_decided, ask_to_confirm
from govern.meetings.actions.invited import ask_whether_coming
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.proposals import join_demand, propose_item, take_over, turn_down
from govern.meetings.actions.replies import reply, warn_of_quorum
from govern.meetings.actions.revisions import send_corrections
from govern.meetings.models import Proposal
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.lifecycle import Answer, ItemKind
from govern.overview.routes.summaries import send_summaries
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.members.models import Category
from govern.services.notifications.actions.preferences import choose_summary
from govern.tasks.actions import tasks as tasks_actions
from govern.tasks.actions.editing import TaskEdit, edit_task
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.goals import set_goal
from govern.tasks.actions.messages import answer_request_for_time, ask_for_time
from govern.tasks.actions.reminders import remind_of_tasks
from govern.tasks.actions.shared import remind_the_rest
from govern.tasks.rules import Owner, Terms, share_of
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from tests.conftest import D
from tests.support import factories
from tests.support.decided import rule_draft
from tests.support.mailbox import Mailbox, send_all
from tests.support.meetings import START, found, hold, minute, plan, vote_on
from tests.support.votes import YES, cast_ballot, simple

pytestmark = pytest.mark.ci

WHEN = "Mon 30 Nov 2026, 14:00 (Chicago)"
MEETING = {"Meeting": "Board meeting", "Date and time": WHEN, "Place": "Rua do Cais 4"}


@pytest.fixture
def house(lite_app, at_d):
    house = found()
    house.to = {name: db.session.get(User, key).email for name, key in house.people.items()}
    return house


@pytest.mark.reads_back("mail:meeting-called", "mail:meeting-moved", "mail:meeting-cancelled")
def test_a_notice_and_what_follows_it(house):
    box = Mailbox()
    meeting = plan(house)
    vote = vote_on(house, opened=False)
    add_item(house["staff"], meeting, title="Admission", kind=ItemKind.DECISION, vote_id=vote.id)
    add_item(house["staff"], meeting, title="Staff", kind=ItemKind.DECISION, purpose="Dismiss.", confidential=True)
    call_meeting(house["staff"], meeting)
    mail = box.one("meeting-called", to=house.to["hana"])
    assert mail.facts == MEETING
    assert mail.items == ["1. Room for the secretariat", "2. Calendar", "3. Admission", "4. Staff"]
    mail.says("Choose between two offers.", "Vote: Admit X", meeting.statement)
    mail.never_says("Dismiss.")
    (calendar,) = mail.files.values()
    assert b"DTSTART:20261130T200000Z" in calendar  # 14:00 in Chicago

    later = START + timedelta(days=2, hours=1)
    given = {"ends_at": later + timedelta(hours=2), "place": "Town hall", "mode": meeting.mode}
    move_meeting(house["staff"], meeting, starts_at=later, **given)
    now = MEETING | {"Date and time": "Wed 2 Dec 2026, 15:00 (Chicago)", "Place": "Town hall"}
    before = {"Previously scheduled for": WHEN, "Previous venue": MEETING["Place"]}
    assert box.one("meeting-moved", to=house.to["hana"]).facts == now | before

    cancel_meeting(house["staff"], meeting, reason="The hall is flooded")
    mail = box.one("meeting-cancelled", to=house.to["hana"])
    assert mail.facts == now
    mail.says("The hall is flooded")


@pytest.mark.reads_back("mail:quorum-danger", "mail:meeting-left")
def test_who_comes(house):
    box = Mailbox()
    rule = simple(quorum=[{"count": "heads", "share": "1/2"}])
    given = {"counting": "heads", "opening_days": 0, "review_days": 0, "in_force_from": date(2020, 1, 1)}
    store_version(
        house["staff"], ProfileDraft(code="b", name="Board", body=house.board, rule=rule, source="9", **given)
    )
    meeting = hold(house)
    with clock.frozen_at(START - timedelta(days=6)):
        reply(house["hana_seat"], meeting, house.people["hana"], Answer.YES)
        send_all()
        warn_of_quorum()
        mail = box.one("quorum-danger")
        assert mail.subject == f"Quorum at risk: Board meeting, {WHEN}"
        mail.says("1 of 3 has said they will attend, but the quorum is 2")

        seat = db.session.scalars(db.select(Appointment).filter_by(seat_id=house.seats["owen_seat"])).one()
        end_appointment(house["staff"], seat)
        db.session.commit()
        assert box.one("meeting-left", to=house.to["owen"]).facts == MEETING


def test_a_second_notice_says_what_is_new(house):
    box = Mailbox()
    meeting = hold(house)
    with clock.frozen_at(START - timedelta(days=6)):
        assert box.one("meeting-called", to=house.to["hana"]).subject.startswith("Notice of meeting: ")
        hana = db.session.get(User, house.people["hana"])
        ask_whether_coming(hana, db.session.scalars(db.select(Appointment).filter_by(user_id=hana.id)).all())
        second = box.one("meeting-called", to=house.to["hana"])
        assert second.subject == f"Will you attend? {meeting.title}, {WHEN}"
        second.says("You have already received the notice. You can now tell us whether you will attend.")


@pytest.mark.reads_back(
    "mail:minutes-circulated", "mail:correction-asked", "mail:correction-answered", "mail:minutes-to-sign"
)
def test_minutes(house):
    box = Mailbox()
    meeting = hold(house)
    item = list_items(meeting.id)[0]
    with clock.frozen_at(START + timedelta(minutes=5)):
        vote = vote_on(house)
        attach_vote(house["staff"], item, vote.id)
        cast_ballot(house["chair"], vote, YES)
    with clock.frozen_at(START + timedelta(hours=3)):
        declare(house["staff"], vote)
        minute(house, meeting)
        given = {"title": "Sign the lease", "due_on": date(2026, 12, 18), "member_id": house.members["M01"]}
        assign_task(house["staff"], item, **given)
        minutes.circulate(house["staff"], meeting)
        mail = box.one("minutes-circulated", to=house.to["hana"])
        assert meeting.corrections_until == date(2026, 12, 10)
        assert mail.facts == {"Meeting": "Board meeting"}
        mail.says("After Thu 10 Dec 2026")
        assert mail.items == ["- 2026-001 Admit X: adopted", "- Sign the lease, by Fri 18 Dec 2026"]

        correction = ask_correction(house["hana_seat"], meeting, text="It was 1,200, not 2,100.", item=item)
        box.one("correction-asked", to=house.to["petra"]).says("Hana", "It was 1,200, not 2,100.")
        answer_correction(house["staff"], correction, accepted=True, answer="True.", new_text="Rent: 1,200.")
        mail = box.one("correction-answered", to=house.to["hana"])
        mail.says("was accepted", "It was 1,200, not 2,100.", "Petra Lund", "True.", "New text Rent: 1,200.")
        send_corrections(house["staff"], meeting)
    with clock.frozen_at(START + timedelta(days=12)):
        approve(house["staff"], meeting)
        mail = box.one("minutes-to-sign", to=house.to["irene"])
    assert mail.facts == {"Meeting": "Board meeting", "Date": "Mon 30 Nov 2026"}


@pytest.mark.reads_back("mail:proposal", "mail:assembly-demanded", "mail:circular", "mail:circular-other")
def test_proposals_and_messages(house):
    def propose(by, body, title, *, demands=False):
        propose_item(house[by], body, title=title, purpose="Decide.", demands=demands)
        return db.session.scalars(db.select(Proposal).filter_by(title=title)).one()

    box = Mailbox()
    plan(house)
    take_over(house["staff"], propose("chair", house.board, "Shared ambulance"))
    box.one("proposal", to=house.to["irene"]).says("Shared ambulance", "on the agenda for this meeting: Board meeting")
    turn_down(house["staff"], propose("chair", house.board, "A yacht"), reason="No.")
    box.one("proposal", to=house.to["irene"]).says("A yacht", "No.")

    demand = propose("grace", house.assembly, "New board", demands=True)
    join_demand(house["grace"], demand)
    mail = box.one("assembly-demanded", to=house.to["petra"])
    assert mail.items == ["- Clinic M03"]
    mail.says("New board")

    factories.member(db.session.scalars(db.select(Category)).one(), email="desk@lake.example.org")
    words = "We move on 3 May.\n\n1. Not a list\n<b>Not bold</b>"
    send_circular(house["staff"], house.assembly, subject="The office moves", text=words)
    for mail in (box.one("circular", to=house.to["hana"]), box.one("circular-other", to="desk@lake.example.org")):
        assert (mail.subject, mail.items) == ("The office moves", [])
        mail.says(words, "Petra Lund")


@pytest.mark.reads_back("mail:task-assigned")
def test_a_goal_leads_with_its_aim(house):
    box = Mailbox()
    goal = {"title": "Halve the waiting", "measure": "Days", "target": "Under 14", "due_on": date(2026, 12, 1)}
    set_goal(house["staff"], owner=Owner(member_id=house.members["M01"]), judge=Owner(), **goal)
    mail = box.one("task-assigned", to=house.to["hana"])
    mail.says("You have a new goal: Halve the waiting")
    assert list(mail.facts.values())[:3] == ["Days", "Under 14", "Secretariat"]


@pytest.mark.reads_back(
    "mail:task-assigned", "mail:task-event", "mail:task-reminder", "mail:goal-to-judge", "mail:summary"
)
def test_tasks(house):
    box = Mailbox()
    hana, member_id = house.to["hana"], house.members["M01"]
    given = {"title": "Send report 17", "detail": "All 12 pages.", "due_on": date(2026, 11, 27)}
    task = tasks_actions.assign_task(house["staff"], member_id=member_id, source_label="Audit 2026", **given)
    mail = box.one("task-assigned", to=hana)
    due = {"Last day": "Fri 27 Nov 2026"}
    assert mail.facts == due | {"Assigned by": "Petra Lund, Secretariat", "Source": "Audit 2026"}
    mail.says("Send report 17", "All 12 pages.")

    ask_for_time(house["hana"], task, until=date(2026, 12, 2), reason="The lab is closed.")
    mail = box.one("task-event", to=house.to["petra"])
    assert mail.facts == due | {"By": "Hana, Clinic M01", "Extension requested until": "Wed 2 Dec 2026"}
    mail.says("More time requested: Send report 17", "The lab is closed.")
    answer_request_for_time(house["staff"], task, granted=True)
    assert box.one("task-event", to=hana).facts == {"By": "Petra Lund, Secretariat", "Last day": "Wed 2 Dec 2026"}

    goal = {"title": "Halve the waiting", "measure": "Days", "target": "Under 14", "due_on": date(2026, 12, 1)}
    set_goal(
        house["staff"], owner=Owner(member_id=house.members["M03"]), judge=Owner(member_id=house.members["M02"]), **goal
    )
    aim = {"How it is measured": "Days", "Target": "Under 14", "Assessor": "Clinic M02", "Owner": "Clinic M03"}
    mail = box.one("task-event", to=house.to["owen"])
    assert (mail.subject, list(mail.facts.items())[:4]) == (
        "You will assess this goal: Halve the waiting",
        list(aim.items()),
    )
    with clock.frozen_at(D + timedelta(days=17)):  # a Monday
        remind_of_tasks()
        mail = box.one("task-reminder", to=hana)
        assert (mail.subject, mail.items) == ("1 task is overdue", ["- Send report 17"])
        mail.says("Wed 2 Dec 2026")
        mail = box.one("goal-to-judge", to=house.to["owen"])
        assert mail.facts == aim | {"Last day": "Tue 1 Dec 2026"}
        mail.says("Halve the waiting")

        choose_summary(house.people["hana"], wanted=True)
        send_summaries()
        mail = box.one("summary", to=hana)
    assert mail.subject == "This week: 1 item needs your attention"
    assert len(mail.items) == 1
    mail.says("Send report 17", "Wed 2 Dec 2026")


@pytest.mark.reads_back("mail:task-assigned", "mail:task-event")
def test_a_shared_task_that_is_edited_and_reminded_of(house):
    box, hana = Mailbox(), house.to["hana"]
    task = give_task(house["staff"], Terms("all"), title="Send licence 9", due_on=date(2026, 12, 4))
    box.one("task-assigned", to=hana).says("Send licence 9", "Fri 4 Dec 2026")
    edit_task(house["staff"], task, TaskEdit("Send licence 10", "", date(2026, 12, 11), share_of(task)))
    box.one("task-event", to=hana).says(
        "Task changed: Send licence 10", "Previously: Send licence 9, due Fri 4 Dec 2026."
    )
    remind_the_rest(house["staff"], task)
    mail = box.one("task-event", to=hana)
    assert mail.subject == "Reminder: Send licence 10"
    assert mail.facts == {"Owner": "Clinic M01", "By": "Petra Lund, Secretariat", "Last day": "Fri 11 Dec 2026"}


@pytest.mark.reads_back("mail:decisions-to-confirm")
def test_decisions_to_confirm(house):
    meeting = hold(house)
    with clock.frozen_at(START + timedelta(days=1)):
        store_version(house["staff"], rule_draft(house.board, "ordinary", simple()))
        minute(house, meeting)
        for item in list_items(meeting.id):
            add_decided(house["staff"], item, DecidedDraft(StatedResult(StatedOutcome.UNANIMOUS), "We agree."))
            ask_to_confirm(meeting)
        mail = Mailbox().one("decisions-to-confirm")
    assert mail.to == house.to["irene"]
    assert mail.facts == {"Meeting": "Board meeting", "Date": "Mon 30 Nov 2026"}
