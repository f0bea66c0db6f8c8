"""Invitations as people know them: calendar entries, one press to answer, and a list that follows appointments."""

from dataclasses import replace
from datetime import date, timedelta
from email import message_from_bytes, policy

import pytest
from icalendar import Calendar
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.attendance import mark_attendee, remove_attendee
from govern.meetings.actions.calling import call_meeting, cancel_meeting, move_meeting
from govern.meetings.actions.invited import follow_appointments
from govern.meetings.actions.replies import reply, send_stand_in, warn_of_quorum
from govern.meetings.actions.reply_tokens import reply_token
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.presence import count_expected
from govern.meetings.rules.lifecycle import Answer, ItemKind, Mark, Mode, Presence
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.members.models import Member
from govern.services.jobs.actions.queue import run_chains
from govern.services.notifications.actions.sending import send_due
from govern.services.notifications.models import Mail
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from tests.support import factories as make
from tests.support.mailbox import send_all
from tests.support.meetings import START, found, mails, plan, vote_on
from tests.support.pages import has, hidden


@pytest.fixture
def house(app, at_d):
    return found()


@pytest.fixture
def called(house):
    meeting = plan(house)
    call_meeting(house["staff"], meeting)
    db.session.commit()
    return meeting


def sent(app):
    """What reaches the mailboxes: [(subject, calendar entry, message)], in the order of writing."""
    folder = app.config["GOVERN"].instance / "mail"
    for old in folder.glob("*.eml") if folder.exists() else ():
        old.unlink()
    db.session.commit()
    send_due(replace(app.config["GOVERN"], mode="demo"))
    found = []
    for path in folder.glob("*.eml"):
        message = message_from_bytes(path.read_bytes(), policy=policy.default)
        part = next((part for part in message.walk() if part.get_content_type() == "text/calendar"), None)
        event = Calendar.from_ical(part.get_content()).walk("VEVENT")[0] if part else None
        found.append((message["Subject"], part and part.get_param("method"), event, message))
    return found


def test_the_notice_is_an_invitation_that_moves_and_ends(app, house, called):
    first = {message["To"]: event for _s, method, event, message in sent(app) if method == "REQUEST"}
    assert len(first) == 3
    event = next(iter(first.values()))
    assert event["ORGANIZER"] == "mailto:help@example.org"
    assert event["ATTENDEE"] == f"mailto:{next(iter(first))}"
    later = START + timedelta(minutes=30)
    ends = later + timedelta(hours=2)
    move_meeting(house["staff"], called, starts_at=later, ends_at=ends, place="Hall 2", mode=Mode.HYBRID)
    moved = sent(app)
    assert [subject for subject, *_rest in moved] == [
        "Meeting moved: Board meeting, now on Mon 30 Nov 2026, 14:30 (Chicago)"
    ] * 3
    again = moved[0][2]
    assert (again["UID"], again["LOCATION"]) == (event["UID"], "Hall 2")
    assert again["SEQUENCE"] > event["SEQUENCE"]
    assert again.decoded("DTSTART") == later
    calendars = [part for part in moved[0][3].walk() if part.get_content_subtype() in {"calendar", "ics"}]
    assert [(part.get_content_type(), part.get_content_charset(), part.is_attachment()) for part in calendars] == [
        ("text/calendar", "utf-8", False),
        ("application/ics", None, True),
    ]
    move_meeting(house["staff"], called, starts_at=later, ends_at=ends, place="Hall 2", mode=Mode.HYBRID)
    assert sent(app) == [], "nothing moved, so nobody is told"
    cancel_meeting(house["staff"], called, reason="Storm")
    ended = sent(app)
    assert {(method, str(event["STATUS"])) for _s, method, event, _m in ended} == {("CANCEL", "CANCELLED")}
    assert ended[0][2]["SEQUENCE"] > again["SEQUENCE"]


def test_another_day_needs_notice_or_a_reason(house, called, at_d):
    soon = at_d + timedelta(days=2)
    given = {"starts_at": soon, "ends_at": soon + timedelta(hours=1), "place": "", "mode": Mode.ONLINE}
    with pytest.raises(RuleBrokenError, match=r"The statutes require 7 days' notice, but this date allows only 2"):
        move_meeting(house["staff"], called, **given)
    move_meeting(house["staff"], called, **given, short_notice="All agreed.")
    assert called.short_notice == "All agreed."
    longer = {"starts_at": START, "ends_at": START + timedelta(hours=1)}
    move_meeting(house["staff"], called, **given | longer, short_notice="Never mind.")
    assert called.short_notice == "", "the notice is long enough now"


def test_one_press_answers_without_signing_in(app, house, called):
    key = called.id
    address = f"/meetings/replies/{reply_token(key, house.people['hana'])}"
    letter = db.session.scalars(select(Mail.text).where(Mail.user_id == house.people["hana"])).first()
    assert address in letter
    nobody = app.test_client()
    assert "I will attend" in nobody.get(address).text
    start = hidden(nobody.get(address), "start_seen")
    nobody.post(address, data={"answer": "yes"})
    assert "Your reply:" not in nobody.get(address).text, "it did not say for which start"
    assert nobody.post(address, data=start | {"answer": "yes"}).status_code == 303
    assert "Your reply: I will attend" in nobody.get(address).text
    assert nobody.get(address[:-2] + "xx").status_code == 404
    irene = app.test_client().as_user(house.people["irene"], f"seat:{house.seats['chair']}")
    page = irene.get(f"/meetings/{key}").text
    assert "1 of 3 will attend" in page
    own = page.split('action="/meetings/replies/')[1].split('"')[0]
    assert irene.post(f"/meetings/replies/{own}", data=start | {"answer": "no"}).location.endswith(
        f"/meetings/{key}#reply"
    )
    lines = {line.name: line for line in list_attendance(key)}
    assert (lines["Irene"].answer, lines["Irene"].presence) == (Answer.NO, Presence.EXCUSED)
    assert lines["Hana"].presence is Presence.INVITED, "whether somebody came is seen in the room"
    with clock.frozen_at(START + timedelta(minutes=1)):
        assert has(nobody.get(address), "begun")
        assert nobody.post(address, data=start | {"answer": "no"}).status_code == 422


def test_an_alternate_is_chosen_by_name_and_is_on_the_list(app, house):
    meeting = plan(house, body=house.assembly)
    call_meeting(house["staff"], meeting)
    rita = make.user("Rita")
    make.appointment(rita, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M01"], rank=1)
    rita_id, key = rita.id, meeting.id
    address = f"/meetings/replies/{reply_token(key, house.people['hana'])}"
    client = app.test_client()
    assert f'<option value="{rita_id}">Rita</option>' in client.get(address).text
    start = hidden(client.get(address), "start_seen")
    of_another_organisation = {"instead": house.people["owen"]}
    assert client.post(address, data=start | of_another_organisation).status_code == 422
    assert client.post(address, data=start | {"instead": rita_id}).status_code == 303
    lines = {line.name: line for line in list_attendance(key)}
    assert lines["Hana"].answer is Answer.ALTERNATE
    assert (lines["Rita"].answer, lines["Rita"].member_id) == (Answer.YES, house.members["M01"])
    assert db.session.scalar(select(Mail.subject).where(Mail.user_id == rita_id)).startswith("Notice of meeting: ")
    client.post(address, data=start | {"answer": "yes"})
    assert "Rita" not in {line.name for line in list_attendance(key)}


def test_the_page_of_a_meeting_offers_the_same(app, house):
    """With a vote that is to come, papers and people of the own organisation: still few statements."""
    meeting, vote = plan(house), vote_on(house, opened=False)
    given = {"title": "Bus", "kind": ItemKind.DECISION, "purpose": "Choose.", "vote_id": vote.id}
    add_item(house["staff"], meeting, **given)
    call_meeting(house["staff"], meeting)
    alternates(house, "Rita")
    hana = app.test_client().as_user(house.people["hana"], f"seat:{house.seats['hana_seat']}")
    page = hana.get(f"/meetings/{meeting.id}").text
    assert "I cannot" in page
    assert "Rita" not in page, "a seat is held in person, and the board's papers are not for everybody of a member"


def alternates(house, *names):
    """People who may vote for Clinic M01 instead of its delegate Hana."""
    people = [make.user(name) for name in names]
    for rank, person in enumerate(people, 1):
        make.appointment(person, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M01"], rank=rank)
    return people


@pytest.fixture
def assembly(house):
    """The assembly is called; Hana can send Rita or Sami instead, and has a bookkeeper."""
    meeting = plan(house, body=house.assembly)
    call_meeting(house["staff"], meeting)
    alternates(house, "Rita", "Sami")
    make.appointment(make.user("Bo"), Capacity.MEMBER, Role.DUES_CONTACT, member_id=house.members["M01"])
    return meeting


def send(house, meeting, sender, name):
    """``sender`` says that ``name`` comes instead."""
    person = db.session.scalar(select(User).where(User.name == name))
    line = next(one for one in list_attendance(meeting.id) if one.name == sender)
    send_stand_in(house["hana"], line, person.id)
    return person.id


def names(meeting):
    return [line.name for line in list_attendance(meeting.id)]


def test_whoever_comes_instead_can_vote_and_is_told_what_holds_now(house, assembly):
    with pytest.raises(InputError, match="Choose somebody who represents Clinic M01"):
        send(house, assembly, "Hana", "Bo")
    rita = send(house, assembly, "Hana", "Rita")
    send(house, assembly, "Hana", "Rita")  # pressed twice
    later = clock.now() + timedelta(hours=1)
    with clock.frozen_at(later):
        reply(house["hana"], assembly, house.people["hana"], Answer.YES)
        assert "Rita" not in names(assembly)
    with clock.frozen_at(later + timedelta(hours=1)):
        send(house, assembly, "Hana", "Rita")
    told = db.session.scalars(select(Mail.subject).where(Mail.user_id == rita).order_by(Mail.id)).all()
    assert [subject.split(":")[0] for subject in told] == [
        "Notice of meeting",
        "You are no longer invited",
        "Notice of meeting",
    ]


def test_each_mail_to_who_is_sent_called_off_and_sent_again_replaces_its_calendar_entry(app, house, assembly):
    told = []
    for hour in range(3):
        with clock.frozen_at(clock.now() + timedelta(hours=hour)):
            sent(app)
            if hour == 1:
                reply(house["hana"], assembly, house.people["hana"], Answer.YES)
            else:
                send(house, assembly, "Hana", "Rita")
            told += [(method, int(event["SEQUENCE"])) for _subject, method, event, _mail in sent(app)]
    assert [method for method, _sequence in told] == ["REQUEST", "CANCEL", "REQUEST"]
    assert told[0][1] < told[1][1] < told[2][1]


def test_who_sends_somebody_else_can_change_its_mind_and_leave_the_list(house, assembly):
    send(house, assembly, "Hana", "Rita")
    send(house, assembly, "Rita", "Sami")
    reply(house["hana"], assembly, house.people["hana"], Answer.YES)
    assert names(assembly) == ["Irene", "Hana", "Owen", "Grace"]
    send(house, assembly, "Hana", "Sami")
    with clock.frozen_at(START):
        remove_attendee(house["staff"], list_attendance(assembly.id)[1])
    assert names(assembly) == ["Irene", "Owen", "Grace", "Sami"]


def test_a_member_is_never_taken_for_the_seat_with_the_same_key(house, called):
    """On lists that were drawn up long ago some people are not known by their seat."""
    _irene, hana, _owen = list_attendance(called.id)
    hana.seat_id = None
    reply(house["hana_seat"], called, house.people["hana"], Answer.YES)
    assert [quorum.here for quorum in count_expected(called).quorums] == [0]


def test_no_answer_is_no_yes(app, house, called):
    address = f"/meetings/replies/{reply_token(called.id, house.people['hana'])}"
    client = app.test_client()
    refused = client.post(address, data=hidden(client.get(address), "start_seen"))
    assert (refused.status_code, "Choose an answer." in refused.text) == (422, True)


def test_whoever_is_at_the_door_stays_when_the_meeting_begins_later(house, called):
    later = START + timedelta(minutes=30)
    given = {"ends_at": later + timedelta(hours=2), "place": "", "mode": Mode.HYBRID}
    with clock.frozen_at(START - timedelta(minutes=20)):
        _irene, hana, owen = list_attendance(called.id)
        mark_attendee(house["staff"], hana, Mark.HERE)
        reply(house["owen"], called, house.people["owen"], Answer.NO)
        with pytest.raises(RuleBrokenError, match="This time has passed"):
            move_meeting(house["staff"], called, starts_at=START - timedelta(hours=3), **given)
        move_meeting(house["staff"], called, starts_at=later, **given)
    assert (hana.presence, owen.presence) == (Presence.PRESENT, Presence.INVITED)


def test_one_person_with_two_accounts_is_on_the_list_once(house):
    make.delegate(db.session.get_one(Member, house.members["M01"]), "Hana")
    meeting = plan(house, body=house.assembly)
    call_meeting(house["staff"], meeting)
    assert names(meeting) == ["Irene", "Hana", "Owen", "Grace"]


def test_the_list_follows_appointments_until_the_day(app, house):
    """Harbour Smiles replaces its delegate after the call: the new one is invited, the old one is off."""
    meeting = plan(house, body=house.assembly)
    call_meeting(house["staff"], meeting)
    old = db.session.scalars(
        select(Appointment).where(Appointment.user_id == house.people["grace"], Appointment.role == Role.DELEGATE)
    ).one()
    end_appointment(house["staff"], old)
    sofia = make.delegate(db.session.get_one(Member, house.members["M03"]), "Sofia")
    db.session.commit()
    with clock.frozen_at(clock.now() + timedelta(minutes=3)):
        run_chains()
    names = [line.name for line in list_attendance(meeting.id)]
    assert names == ["Irene", "Hana", "Owen", "Sofia"]
    told = {row.to: row.subject for row in mails("meeting-")}
    assert told[sofia.email].startswith("Notice of meeting: ")
    assert any(row.subject.startswith("You are no longer invited") for row in mails("meeting-left"))
    with clock.frozen_at(START + timedelta(hours=1)):
        end_appointment(
            house["staff"], db.session.scalars(select(Appointment).where(Appointment.user_id == sofia.id)).one()
        )
        follow_appointments()
        assert len(list_attendance(meeting.id)) == 4, "who was invited to a meeting that has begun stays"


def test_the_secretariat_is_told_a_week_before_when_too_few_come(house, called):
    half = {"name": "seats", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}
    quorum = {"count": "heads", "share": "1/2"}
    given = {"counting": "heads", "opening_days": 0, "review_days": 0, "source": "article 9"}
    rule = ProfileDraft(
        code="board",
        name="Board",
        body=house.board,
        rule={"criteria": [half], "quorum": [quorum]},
        in_force_from=date(2020, 1, 1),
        **given,
    )
    store_version(house["staff"], rule)
    warn_of_quorum()
    assert mails("quorum-danger") == []
    with clock.frozen_at(START - timedelta(days=6)):
        reply(house["hana_seat"], called, house.people["hana"], Answer.YES)
        warn_of_quorum()
        assert mails("quorum-danger") == [], "the notice has not left yet"
        send_all()
        warn_of_quorum()
        warn_of_quorum()
        [mail] = mails("quorum-danger")
        assert mail.subject.startswith("Quorum at risk: Board meeting")
        text = db.session.scalar(select(Mail.text).where(Mail.key.startswith("quorum-danger")))
        assert text.startswith("1 of 3 has said they will attend, but the quorum is 2.")
