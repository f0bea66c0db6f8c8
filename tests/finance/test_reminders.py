"""Reminders of open votes: when, whom, what they never say; the links in them; calendars; switching them off."""

import re
from datetime import UTC, date, datetime, time, timedelta

import pytest
from icalendar import Calendar
from itsdangerous import URLSafeSerializer
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import SignInLink, User
from govern.services.notifications.actions.calendar_feed import feed_address, renew_feed
from govern.services.notifications.actions.preferences import choose_mails, list_unwanted, unsubscribe_address
from govern.services.notifications.models import Mail
from govern.services.notifications.rules.mail import MailKind
from govern.voting.votes.actions.closing import extend_vote, withdraw_vote
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.models import Ballot
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.reminders import ReminderStage, due_stage
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import post_seen
from tests.support.factories import ZONE
from tests.support.mailbox import send_all, without_tokens
from tests.support.pages import leads_to
from tests.support.votes import YES, cast_ballot, simple

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    house = story.found(members={"M01", "M02", "M03"})
    factories.delegate(house.members["M02"], "Alternate M02", role=Role.ALTERNATE)
    return house


@pytest.fixture
def vote(house):
    return story.open_now(house, story.prepare(house, story.adopt(house, simple()), title="Budget"))


def mails(stage):
    found = db.session.query(Mail).filter(Mail.key.contains(f"-{stage}-")).order_by(Mail.id)
    return {mail.to: mail for mail in found}


def address(user):
    return user.email


def morning_before(vote, days):
    day = clock.local_day(vote.closes_at, ZONE) - timedelta(days=days)
    return clock.at_local(day, time(9), ZONE)


def test_stages_follow_the_calendar_of_the_zone_also_over_a_change_of_the_clock():
    opens = datetime(2026, 10, 12, 9, 0, tzinfo=UTC)
    closes = clock.at_local(date(2026, 11, 2), time(17), ZONE)  # summer time ends on 1 November
    last = clock.at_local(date(2026, 11, 1), time(9), ZONE)
    assert last.hour == 15  # UTC: the zone's own nine o'clock, after the change
    stages = {
        opens - timedelta(seconds=1): None,
        opens: ReminderStage.OPENED,
        opens + timedelta(days=1): ReminderStage.OPENED,
        clock.at_local(date(2026, 10, 30), time(9), ZONE) - timedelta(seconds=1): ReminderStage.OPENED,
        clock.at_local(date(2026, 10, 30), time(9), ZONE): ReminderStage.THREE_DAYS,
        last - timedelta(seconds=1): ReminderStage.THREE_DAYS,
        last: ReminderStage.LAST_DAY,
        closes - timedelta(seconds=1): ReminderStage.LAST_DAY,
        closes: None,
    }
    for now, stage in stages.items():
        assert due_stage(opens, closes, now, ZONE) is stage, now
    short = opens + timedelta(hours=30)
    assert due_stage(opens, short, opens + timedelta(hours=2), ZONE) is ReminderStage.OPENED
    midnight = clock.end_of_day(date(2026, 11, 10), ZONE)
    assert due_stage(opens, midnight, clock.at_local(date(2026, 11, 9), time(9), ZONE), ZONE) is ReminderStage.LAST_DAY


def test_the_opening_is_told_to_delegates_once_and_reminders_to_the_silent_only(house, vote):
    assert remind_due() == 1
    assert remind_due() == 0
    assert set(mails("opened")) == {address(user) for user in house.delegates.values()}
    send_all()
    cast_ballot(house.delegate("M01"), vote, YES)
    db.session.commit()
    with clock.frozen_at(morning_before(vote, 3)):
        assert remind_due() == 1
        assert remind_due() == 0
    assert set(mails("three_days")) == {address(house.delegates[code]) for code in ("M02", "M03")}
    with clock.frozen_at(morning_before(vote, 1)):
        remind_due()
    (alternate,) = set(mails("last_day")) - set(mails("three_days"))
    assert db.session.scalar(select(User.name).where(User.email == alternate)).startswith("Alternate")


def test_nobody_recused_is_told_and_nothing_is_told_of_ballots(house):
    vote = story.open_now(
        house, story.prepare(house, story.adopt(house, simple()), title="Award"), recusals={"M01": "supplier"}
    )
    cast_ballot(house.delegate("M02"), vote, YES)
    db.session.commit()
    with clock.frozen_at(morning_before(vote, 1)):
        remind_due()
    (mail,) = mails("last_day").values()
    assert mail.to == address(house.delegates["M03"])
    for word in ("yes", "turnout", "supplier", "M01", "M02", "Delegate M02"):
        assert word not in without_tokens(mail.text)


def test_an_extension_is_reminded_of_anew_and_a_closed_vote_never(house, vote):
    with clock.frozen_at(morning_before(vote, 3)):
        remind_due()
        later = vote.closes_at + timedelta(days=5)
        extend_vote(house.staff, vote, closes_at=later, reason="A holiday")
        db.session.commit()
    with clock.frozen_at(morning_before(vote, 3)):
        assert remind_due() == 1
    with clock.frozen_at(vote.closes_at):
        assert remind_due() == 0


def test_who_wants_no_reminders_still_gets_the_notice(house, vote):
    person = house.delegates["M03"]
    choose_mails(person.id, {MailKind.TASKS})
    db.session.commit()
    remind_due()
    send_all()
    with clock.frozen_at(morning_before(vote, 3)):
        remind_due()
    assert address(person) in mails("opened")
    assert address(person) not in mails("three_days")


def test_reminders_carry_the_way_out_and_notices_do_not(house, vote):
    remind_due()
    calls = send_all()
    with clock.frozen_at(morning_before(vote, 3)):
        remind_due()
        messages = [mail.message for mail in calls + send_all()]
    with_out = [message for message in messages if "Vote by" in message["Subject"]]
    assert with_out
    for message in messages:
        assert (message["List-Unsubscribe"] is not None) is (message in with_out)
    assert {message["List-Unsubscribe-Post"] for message in with_out} == {"List-Unsubscribe=One-Click"}


def link_of(mail):
    return re.search(r"/ballot-link/\S+", mail.text)[0]


def test_the_link_of_a_mail_opens_the_ballot_by_a_post_once_and_never_votes(app, house, vote):
    remind_due()
    path, page = link_of(mails("opened")[address(house.delegates["M02"])]), f"/votes/{vote.id}"
    db.session.commit()
    client = app.test_client()
    for _look in range(2):
        assert client.get(path).status_code == 200
    assert db.session.query(SignInLink).filter(SignInLink.used_at.is_not(None)).count() == 0
    answer = client.post(path)
    assert (answer.status_code, answer.headers["Location"]) == (303, page)
    ballot = client.get(page).get_data(as_text=True)
    assert "Member M02" in ballot
    # Whoever was passed the mail gets this ballot and nothing else.
    assert client.get(f"{page}/roll").status_code == 200
    for elsewhere in ("/", "/votes/", "/account", f"{page}0"):
        assert "/sign-in" in client.get(elsewhere).headers.get("Location", ""), elsewhere
    assert client.post("/switch-hat", data={"hat": "staff"}).status_code in {302, 303, 401}
    assert db.session.query(Ballot).count() == 0
    assert app.test_client().get(path).status_code == 410
    assert app.test_client().post(path).status_code == 410


def test_a_link_dies_with_the_vote(app, house, vote):
    remind_due()
    path = link_of(mails("opened")[address(house.delegates["M02"])])
    closes_at = vote.closes_at
    db.session.commit()
    with clock.frozen_at(closes_at):
        assert app.test_client().post(path).status_code == 410


def test_one_click_ends_reminders_without_signing_in(app, house):
    person = house.delegates["M01"].id
    db.session.commit()
    path = "/unsubscribe/" + unsubscribe_address(person, MailKind.VOTES).rpartition("/")[2]
    client = app.test_client()
    assert client.get(path).status_code == 200
    assert list_unwanted(person) == set()
    assert client.post(path, data={"List-Unsubscribe": "One-Click"}).status_code == 200
    assert list_unwanted(person) == {MailKind.VOTES}
    assert client.get(path + "x").status_code == 404


def test_a_link_from_the_time_of_one_switch_ends_all_reminders(app, house):
    person = house.delegates["M01"].id
    db.session.commit()
    old = URLSafeSerializer(app.config["GOVERN"].secret_key, salt="unsubscribe").dumps(person)
    assert app.test_client().post(f"/unsubscribe/{old}").status_code == 200
    assert list_unwanted(person) == {MailKind.VOTES, MailKind.TASKS}


def test_somebody_chooses_mails_by_kind_on_its_page(app, house):
    person = house.delegates["M01"].id
    client = app.test_client().as_user(person, f"member:{house.members['M01'].id}")
    db.session.commit()
    assert "required by law" in client.get("/reminders").text
    assert post_seen(client, "/reminders", {"kinds": ["tasks", "results"]}).status_code == 303
    assert list_unwanted(person) == {MailKind.VOTES}
    page = client.get("/reminders").text
    assert re.search(r'<input checked[^>]* value="tasks"', page)
    assert not re.search(r'<input checked[^>]* value="votes"', page)


def test_the_private_calendar_holds_the_own_closings_until_its_address_is_stopped(app, house, vote):
    user = house.delegates["M02"]
    person, page, end = user.id, f"/votes/{vote.id}", f"DTEND:{vote.closes_at:%Y%m%dT%H%M%SZ}"
    client = app.test_client().as_user(user, f"member:{house.members['M02'].id}")
    db.session.commit()
    assert leads_to(client.get("/reminders"), "/reminders/calendar")
    client.post("/reminders/calendar", data={"feed": "new"})
    path = "/calendar/" + feed_address(person).rpartition("/")[2]
    found = app.test_client().get(path)
    assert found.mimetype == "text/calendar"
    text = found.get_data(as_text=True)
    assert text.count("BEGIN:VEVENT") == 1
    assert end in text
    assert app.test_client().get(path.replace(".ics", "x.ics")).status_code == 404
    client.post("/reminders/calendar", data={"feed": "off"})
    assert app.test_client().get(path).status_code == 404
    assert client.get(f"{page}/closing.ics").status_code == 200


def entry(client, path):
    """The one entry of a calendar file, as a program reads it."""
    (event,) = Calendar.from_ical(client.get(path).data).walk("VEVENT")
    assert event.decoded("DTSTART") < event.decoded("DTEND"), "RFC 5545, 3.8.2.2"
    return event


def test_a_calendar_follows_a_vote_that_is_extended_and_withdrawn(app, house, vote):
    user = house.delegates["M02"]
    renew_feed(user.id)
    db.session.commit()
    client = app.test_client().as_user(user, f"member:{house.members['M02'].id}")
    paths = f"/votes/{vote.id}/closing.ics", "/calendar/" + feed_address(user.id).rpartition("/")[2]
    staff, key, later = house.staff, vote.id, vote.closes_at + timedelta(days=2)
    first = [entry(client, path) for path in paths]
    with clock.frozen_at(clock.now() + timedelta(hours=1)):
        extend_vote(staff, get_vote(key), closes_at=later, reason="A holiday")
        db.session.commit()
        extended = [entry(client, path) for path in paths]
    with clock.frozen_at(clock.now() + timedelta(hours=2)):
        withdraw_vote(staff, get_vote(key))
        db.session.commit()
        withdrawn = [entry(client, path) for path in paths]
    for course in zip(first, extended, withdrawn, strict=True):
        assert len({event["UID"] for event in course}) == 1
        assert [event["SEQUENCE"] for event in course] == [0, 1, 2]
        stamps = [event.decoded("DTSTAMP") for event in course]
        assert stamps == sorted(set(stamps)), "each newer than the one before"
        assert [event["STATUS"] for event in course] == ["CONFIRMED", "CONFIRMED", "CANCELLED"]
        assert course[1].decoded("DTEND") == later.replace(microsecond=0)


def test_seat_holders_are_told_of_votes_of_their_body(app, at_d):
    house = story.found(board=True)
    vote = story.open_now(house, story.prepare(house, story.adopt(house, simple(), body=house.board)))
    remind_due()
    assert set(mails("opened")) == {address(user) for user in house.holders.values()}
    links = db.session.query(SignInLink.hat_key).distinct().all()
    assert {key for (key,) in links} == {f"{Capacity.SEAT.value}:{seat.id}" for seat in house.seats.values()}
    assert vote.id
