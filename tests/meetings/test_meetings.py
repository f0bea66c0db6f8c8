"""Meetings and minutes through their actions."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select, text

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.meetings.actions.agenda import add_item, change_item, move_item, remove_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import add_attendee, record_attendance, remove_attendee
from govern.meetings.actions.calling import call_meeting, cancel_meeting, move_meeting
from govern.meetings.actions.corrections import answer_correction, ask_correction
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.revisions import send_corrections
from govern.meetings.queries.attendance import list_attendance, list_with_movements
from govern.meetings.queries.item_lines import get_item_line, list_item_lines
from govern.meetings.queries.lists import find_next_meeting, items_of_vote
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.seal import check_minutes
from govern.meetings.rules.corrections import ListChange
from govern.meetings.rules.lifecycle import ItemKind, MeetingState, MinutesState, Presence
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.queries.tasks import tasks_of
from govern.tasks.rules import Owner, Share
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.lifecycle import Choice
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, circulated, found, hold, mails, minute, plan, vote_on
from tests.support.pages import has
from tests.support.votes import cast_ballot

AFTER = START + timedelta(hours=3)


@pytest.fixture
def house(app, at_d):
    return found()


def titles(meeting):
    return [(item.position, item.title) for item in list_items(meeting.id)]


def test_the_agenda_is_ordered_until_the_call(house):
    meeting = plan(house)
    third = add_item(house["staff"], meeting, title="Reserve", kind=ItemKind.DISCUSSION, purpose="Agree.")
    move_item(house["staff"], third, up=True)
    move_item(house["staff"], third, up=True)
    move_item(house["staff"], third, up=True)
    assert titles(meeting) == [(1, "Reserve"), (2, "Room for the secretariat"), (3, "Calendar")]
    move_item(house["staff"], third, up=False)
    assert [title for _n, title in titles(meeting)] == ["Room for the secretariat", "Reserve", "Calendar"]
    remove_item(house["staff"], list_items(meeting.id)[0])
    assert titles(meeting) == [(1, "Reserve"), (2, "Calendar")]
    change_item(house["staff"], third, title="Reserve 2027", kind=third.kind, purpose="Agree.", minutes_planned=5)
    call_meeting(house["staff"], meeting)
    for refused in (
        lambda: move_item(house["staff"], third, up=True),
        lambda: remove_item(house["staff"], third),
        lambda: add_item(house["staff"], meeting, title="Late", kind=ItemKind.DISCUSSION),
    ):
        with pytest.raises(RuleBrokenError, match="once the meeting has been called"):
            refused()


def test_the_call_invites_seat_holders_once_and_tells_them(house):
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    invited = [(line.name, line.organisation, line.presence) for line in list_attendance(meeting.id)]
    assert invited == [
        ("Irene", "independent chair", Presence.INVITED),
        ("Hana", "Clinic M01", Presence.INVITED),
        ("Owen", "Clinic M02", Presence.INVITED),
    ]
    sent = mails("meeting-called")
    assert len(sent) == 3
    assert sent[0].subject == "Notice of meeting: Board meeting, Mon 30 Nov 2026, 14:00 (Chicago)"
    letter = db.session.scalars(select(Mail.text).where(Mail.key.startswith("meeting-called"))).first()
    assert "1. Room for the secretariat\n   Choose between two offers." in letter
    logged = db.session.scalars(select(AuditEntry.action).where(AuditEntry.object_kind == "meeting")).all()
    assert logged == ["meeting.planned", "meeting.called"]


def test_the_assembly_invites_the_delegates_of_its_members_and_its_chair(house):
    meeting = plan(house, body=house.assembly)
    call_meeting(house["staff"], meeting)
    assert [line.name for line in list_attendance(meeting.id)] == ["Irene", "Hana", "Owen", "Grace"]
    assert {line.member_id for line in list_attendance(meeting.id)} == {None, *house.members.values()}


def test_a_short_notice_needs_a_reason_that_is_kept(house, at_d):
    meeting = plan(house, start=at_d + timedelta(days=3))
    with pytest.raises(RuleBrokenError, match="allows only 3"):
        call_meeting(house["staff"], meeting)
    call_meeting(house["staff"], meeting, short_notice="All holders agreed.")
    assert meeting.short_notice == "All holders agreed."
    later = plan(house)
    call_meeting(house["staff"], later, short_notice="not needed")
    assert later.short_notice == ""


def test_nobody_is_invited_to_a_time_that_has_passed(house):
    meeting = plan(house)
    with clock.frozen_at(AFTER), pytest.raises(RuleBrokenError, match="start time has passed"):
        call_meeting(house["staff"], meeting, short_notice="Forgotten.")


def test_a_cancelled_meeting_tells_whoever_was_invited(house):
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    with pytest.raises(RuleBrokenError, match="Say why"):
        cancel_meeting(house["staff"], meeting, reason=" ")
    cancel_meeting(house["staff"], meeting, reason="No quorum to be expected.")
    assert len(mails("meeting-cancelled")) == 3
    assert find_next_meeting(house["chair"]) is None


def test_a_meeting_to_which_nobody_came_is_cancelled_afterwards(house, at_d):
    """A storm on the day itself: the agenda goes to another meeting, and no minutes wait for ever."""
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    with clock.frozen_at(AFTER):
        first = list_attendance(meeting.id)[0]
        record_attendance(house["staff"], meeting, {first.id: Presence.PRESENT})
        with pytest.raises(RuleBrokenError, match="no longer be cancelled"):
            cancel_meeting(house["staff"], meeting, reason="Storm")
        record_attendance(house["staff"], meeting, {first.id: Presence.EXCUSED})
        item = list_items(meeting.id)[0]
        write_minute(house["staff"], item, "The offers are noted.")
        with pytest.raises(RuleBrokenError, match="no longer be cancelled"):
            cancel_meeting(house["staff"], meeting, reason="Storm")
        write_minute(house["staff"], item, "")
        cancel_meeting(house["staff"], meeting, reason="Storm")
        assert get_meeting(meeting.id).state is MeetingState.CANCELLED
    assert len(mails("meeting-cancelled")) == 3


def test_attendance_takes_alternates_and_guests(house):
    with clock.frozen_at(AFTER):
        meeting = hold(house)
        line = list_attendance(meeting.id)[0]
        record_attendance(house["staff"], meeting, {line.id: Presence.EXCUSED, 9999: Presence.ABSENT})
        guest = {"name": "Ana Brito", "organisation": "Agency", "presence": Presence.ONLINE}
        added = add_attendee(house["staff"], meeting, **guest)
        with pytest.raises(InputError, match="already on the list"):
            add_attendee(house["staff"], meeting, **guest)
        assert [each.presence for each in list_attendance(meeting.id)] == [
            Presence.EXCUSED,
            Presence.INVITED,
            Presence.INVITED,
            Presence.ONLINE,
        ]
        remove_attendee(house["staff"], added)
        assert len(list_attendance(meeting.id)) == 3


def test_minutes_wait_for_the_meeting_and_for_everything_to_be_there(house):
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    item = list_items(meeting.id)[0]
    with pytest.raises(RuleBrokenError, match="once the meeting has started"):
        write_minute(house["staff"], item, "Too early.")
    with clock.frozen_at(AFTER):
        with pytest.raises(RuleBrokenError, match="Record the attendance first"):
            circulate(house["staff"], meeting)
        minute(house, meeting)
        task = {"title": "Order the signs", "due_on": date(2027, 1, 15), "member_id": house.members["M01"]}
        assign_task(house["staff"], item, **task)
        circulate(house["staff"], meeting)
    assert any("Order the signs, by Fri 15 Jan 2027" in mail.text for mail in mails("minutes-circulated"))
    assert meeting.minutes_state is MinutesState.CIRCULATED
    assert meeting.corrections_until == date(2026, 12, 10)
    assert len(mails("minutes-circulated")) == 3


def test_a_task_out_of_an_item_knows_where_it_comes_from(house):
    with clock.frozen_at(AFTER):
        meeting = hold(house)
        item = list_items(meeting.id)[1]
        due = date(2026, 12, 15)
        assign_task(house["staff"], item, title="Send the dates", due_on=due, member_id=house.members["M03"])
        task = tasks_of("agenda_item", item.id)[0].Task
        reassign_task(house["staff"], task, Share(Owner(house.members["M01"])), due_on=date(2027, 1, 10))
        [agreed] = get_item_line(house["staff"], item).agreed
    assert (agreed.title, agreed.owner, agreed.due_on) == ("Send the dates", "Clinic M03", due)
    [row] = tasks_of("agenda_item", item.id)
    assert (row.Task.title, row.owner, row.Task.source_label) == (
        "Send the dates",
        "Clinic M01",
        "Board meeting, 2. Calendar",
    )


def test_a_correction_changes_the_text_and_keeps_both(house):
    with clock.frozen_at(AFTER):
        meeting = circulated(house)
        item = list_items(meeting.id)[0]
        with pytest.raises(NotAllowedError):
            ask_correction(house["grace"], meeting, text="I was not there", item=item)
        asked = ask_correction(house["hana_seat"], meeting, text="Offer B, not A.", item=item)
        assert len(mails("correction-asked")) == 1
        with pytest.raises(RuleBrokenError, match="make a correction"):
            write_minute(house["staff"], item, "Behind their backs.")
        with pytest.raises(RuleBrokenError, match="corrected text"):
            answer_correction(house["staff"], asked, accepted=True)
        answer_correction(house["staff"], asked, accepted=True, new_text="Offer B was chosen.")
        assert (asked.text_before, asked.text_after) == ("Minutes of Room for the secretariat.", "Offer B was chosen.")
        assert item.minute == "Offer B was chosen."
        with pytest.raises(RuleBrokenError, match="already been answered"):
            answer_correction(house["staff"], asked, accepted=False, answer="no")
        people = ask_correction(house["chair"], meeting, text="Owen was online.")
        line = list_attendance(meeting.id)[2]
        with pytest.raises(RuleBrokenError):
            record_attendance(house["staff"], meeting, {line.id: Presence.ONLINE})
        change = ListChange(line.id, presence=Presence.EXCUSED)
        answer_correction(house["staff"], people, accepted=True, change=change)
        record_attendance(house["staff"], meeting, {line.id: Presence.ONLINE})
    with clock.frozen_at(AFTER + timedelta(days=11)):
        assert ask_correction(house["chair"], meeting, text="Not too late.").accepted is None


def test_the_mail_about_minutes_says_what_was_decided_and_what_its_reader_has_to_do(house):
    with clock.frozen_at(START + timedelta(minutes=5)):
        meeting, vote = hold(house), vote_on(house)
        items = list_items(meeting.id)
        attach_vote(house["staff"], items[0], vote.id)
        cast_ballot(house["chair"], vote, Choice.YES)
    with clock.frozen_at(AFTER):
        declare(house["staff"], vote)
        minute(house, meeting)
        given = {"due_on": date(2026, 12, 18)}
        assign_task(house["staff"], items[0], title="Sign the lease", member_id=house.members["M01"], **given)
        assign_task(house["staff"], items[1], title="Publish the dates", body_id=house.board.id, **given)
        circulate(house["staff"], meeting)
    sent = db.session.scalars(select(Mail).where(Mail.key.startswith("minutes-circulated"))).all()
    hana, irene = (next(m.text for m in sent if m.user_id == house.people[name]) for name in ("hana", "irene"))
    assert {mail.subject for mail in sent} == {"Minutes of Mon 30 Nov 2026: Board meeting"}
    assert "Your tasks:\n- Sign the lease, by Fri 18 Dec 2026" in hana
    assert "- Publish the dates, by Fri 18 Dec 2026" in hana
    assert "Your tasks:\n- Publish the dates, by Fri 18 Dec 2026" in irene
    assert "Decided:\n- 2026-001 Admit X: adopted" in irene
    assert "Read the minutes:\n" in hana


def test_approved_minutes_never_change(house):
    with clock.frozen_at(AFTER):
        meeting = circulated(house)
        asked = ask_correction(house["chair"], meeting, text="A word.", item=list_items(meeting.id)[0])
        with pytest.raises(RuleBrokenError, match="1 still unanswered"):
            approve(house["staff"], meeting)
        answer_correction(house["staff"], asked, accepted=False, answer="The recording says otherwise.")
        with pytest.raises(RuleBrokenError, match="only after Thu 10 Dec 2026"):
            approve(house["staff"], meeting)
    with clock.frozen_at(AFTER + timedelta(days=11)):
        approve(house["chair"], meeting)
        item, line = list_items(meeting.id)[0], list_attendance(meeting.id)[0]
        for refused in (
            lambda: write_minute(house["staff"], item, "Later."),
            lambda: record_attendance(house["staff"], meeting, {line.id: Presence.ABSENT}),
            lambda: remove_attendee(house["staff"], line),
            lambda: circulate(house["staff"], meeting),
            lambda: approve(house["staff"], meeting),
            lambda: ask_correction(house["chair"], meeting, text="Later.", item=item),
            lambda: assign_task(house["staff"], item, title="T", due_on=date(2026, 12, 30), member_id=None),
        ):
            with pytest.raises(RuleBrokenError):
                refused()
    assert len(meeting.minutes_hash) == 64
    entry = db.session.scalars(select(AuditEntry).where(AuditEntry.action == "minutes.approved")).one()
    assert meeting.minutes_hash in entry.payload.decode()


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE agenda_item SET minute = 'Offer A was chosen.'",
        "UPDATE attendance SET presence = 'absent'",
        "UPDATE meeting SET approved_by = 'Nobody'",
        "DELETE FROM attendance",
        "UPDATE action_item SET owner = 'Clinic M02'",
    ],
)
def test_whoever_changes_approved_minutes_is_found_out(house, change):
    with clock.frozen_at(AFTER):
        meeting = circulated(house)
        item = list_items(meeting.id)[0]
        due = date(2026, 12, 15)
        assign_task(house["staff"], item, title="Sign the lease", due_on=due, member_id=house.members["M01"])
        send_corrections(house["staff"], meeting)
    with clock.frozen_at(AFTER + timedelta(days=11)):
        approve(house["staff"], meeting)
    assert check_minutes().faults == ()
    db.session.flush()
    db.session.execute(text(change))
    db.session.expire_all()
    found_out = check_minutes()
    assert found_out.count == 1
    assert f"minutes of meeting {meeting.id} (Board meeting) no longer match" in found_out.faults[0]


def test_a_decision_item_embeds_its_vote_and_waits_for_its_declaration(house):
    with clock.frozen_at(START + timedelta(minutes=5)):
        meeting = hold(house)
        decision_item, other = list_items(meeting.id)
        vote = vote_on(house)
        attach_vote(house["staff"], decision_item, vote.id)
        with pytest.raises(RuleBrokenError, match="belongs to another agenda item"):
            attach_vote(house["staff"], other, vote.id)
        cast_ballot(house["chair"], vote, Choice.YES)
    with clock.frozen_at(AFTER):
        minute(house, meeting)
        circulate(house["staff"], meeting)
        [row] = items_of_vote(vote.id)
        assert (row.meeting_id, row.meeting_title, row.title, row.minutes_state) == (
            meeting.id,
            "Board meeting",
            "Room for the secretariat",
            "circulated",
        )
        assert row.minute == ""  # not approved, and nobody in particular reads
        assert items_of_vote(vote.id, house["grace"]) == []
        for name in ("hana_seat", "chair", "staff"):
            assert items_of_vote(vote.id, house[name])[0].minute == "Minutes of Room for the secretariat."
    with clock.frozen_at(AFTER + timedelta(days=11)):
        with pytest.raises(RuleBrokenError, match="open vote: 1"):
            approve(house["staff"], meeting)
        decision = declare(house["staff"], vote)
        approve(house["staff"], meeting)
        assert items_of_vote(vote.id)[0].minute == "Minutes of Room for the secretariat."
        assert check_minutes().faults == ()
        db.session.execute(db.update(Decision).where(Decision.id == decision.id).values(result_hash="0" * 64))
        assert len(check_minutes().faults) == 1


def test_an_item_embeds_votes_of_its_own_body(house):
    vote = vote_on(house)
    meeting = plan(house, body=house.assembly)
    with pytest.raises(RuleBrokenError, match="another governing body"):
        add_item(house["staff"], meeting, title="Admission", kind=ItemKind.DECISION, vote_id=vote.id)


def test_the_recused_see_no_papers_of_the_item(house):
    seat = house.seats["hana_seat"]
    with clock.frozen_at(START + timedelta(minutes=5)):
        meeting = hold(house)
        vote = vote_on(house, recusals={f"S{seat}": "competitor"})
        attach_vote(house["staff"], list_items(meeting.id)[0], vote.id)
        hidden = {name: list_item_lines(house[name], meeting.id)[0].hidden for name in house.capacities}
    assert hidden == {
        "staff": False,
        "hana": True,
        "hana_seat": True,
        "owen": False,
        "owen_seat": False,
        "grace": False,
        "chair": False,
    }


def test_people_who_are_ticked_off_together_afterwards_did_not_arrive_late(house):
    meeting = hold(house)
    with clock.frozen_at(START + timedelta(days=1)):
        minute(house, meeting)
    assert [(line.presence, line.movements) for line in list_with_movements(meeting.id)] == [("present", [])] * 3


def test_a_move_in_time_alone_gives_no_previous_place(house):
    meeting = hold(house)
    with clock.frozen_at(meeting.called_at):
        Mailbox().take()
        later = START + timedelta(hours=1)
        move_meeting(
            house["staff"], meeting, starts_at=later, ends_at=meeting.ends_at, place=meeting.place, mode=meeting.mode
        )
    text = mails("meeting-moved")[0].text
    assert "Previously scheduled" in text
    assert text.count(meeting.place) == 1


def test_approving_the_minutes_of_an_assembly_points_to_the_next_one(app, house):
    with clock.frozen_at(START + timedelta(days=1)):
        meeting_ids = [circulated(house, body=body).id for body in (house.assembly, house.board)]
    with clock.frozen_at(START + timedelta(days=30)):
        petra = app.test_client().as_user(house.people["petra"])
        assert [has(petra.get(f"/meetings/{key}/approve"), "next-assembly") for key in meeting_ids] == [True, False]
