"""A department's days start when it is told, and never before."""

from datetime import timedelta

import pytest
from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.signals import address_corrected
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.reviews.actions.clocks import extend_review, record_deemings, start_reviews
from govern.reviews.actions.telling import follow_notices, note_letter_sent
from govern.reviews.queries.checks import check_ends, check_record
from govern.reviews.queries.reviews import get_line
from govern.reviews.rules.letters import LetterKind
from govern.services.cluster.actions import set_silence
from govern.services.cluster.queries import get_department_by_id
from govern.services.notifications.models import Mail
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support import votes as story
from tests.support.mailbox import Mailbox
from tests.support.pages import has, text_in
from tests.support.reviews import (
    DAY_0,
    _world,
    ask_question,
    budget,
    decide,
    deliver,
    on_day,
    review,
    state,
    write_on_line,
)
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci


@pytest.fixture
def world(app):
    with on_day(0):
        yield _world(told=False)
        assert [*check_ends().faults, *check_record().faults] == []


def refuse_mails_to(user_id):
    unsent = update(Mail).where(Mail.user_id == user_id, Mail.sent_at.is_(None))
    db.session.execute(unsent.values(given_up_at=clock.now(), last_error="550 no such user"))


def last_day(world, department="health", code="L5"):
    return (get_line(review(world, department, code).id).last_day - DAY_0).days


def test_after_a_refused_email_silence_means_nothing_until_a_letter_is_sent(world, app):
    refuse_mails_to(world["tomas"])
    deliver()
    page = f"/reviews/{review(world, 'health', 'L5').id}"
    with on_day(100, hour=22):
        assert record_deemings() == 4
        assert state(world, "health", "L5") == "untold"
        assert review(world, "tourism", "L6").effective_at is None
        assert len(waiting_for(world["staff"], "write_to_department")) == 1
        secretary = app.test_client().as_user(world["petra"])
        assert secretary.get(f"{page}/certificate").status_code == 404
        assert [has(secretary.get(page), part) for part in ("untold", "email-waits")] == [True, False]
        assert secretary.post(f"{page}/sent", data={"how": " "}).status_code == 422
        assert secretary.post(f"{page}/sent", data={"how": "Dr Ruiz, by hand"}).status_code == 303
        assert secretary.post(f"{page}/sent", data={"how": "Again"}).status_code == 422
        assert last_day(world) == 115
        assert waiting_for(world["staff"], "write_to_department") == []
    with on_day(116):
        record_deemings()
        certificate = secretary.as_user(world["petra"]).get(f"{page}/certificate")
    assert "stated on Sun 31 Jan 2027 that a letter had been sent: Dr Ruiz, by hand" in certificate.text


def test_no_letter_is_asked_for_while_the_email_only_waits(world, app):
    page = app.test_client().as_user(world["petra"]).get(f"/reviews/{review(world, 'health', 'L5').id}")
    assert has(page, "email-waits")


@pytest.mark.slow
def test_a_liaison_who_is_only_invited_later_is_written_to_once(world, app):
    for name in ("tomas", "helena"):
        refuse_mails_to(world[name])
    with on_day(30):
        person = make.liaison(get_department_by_id(world["health"].department_id), "Ines Mar")
        db.session.scalars(select(Appointment).filter_by(user_id=person.id)).one().awaits = Awaits.PERSON
        follow_notices()
        follow_notices()
        assert "/reviews/" in Mailbox().one("review-started").button, "forwarding it signs nobody in"
        follow_notices()
        assert (last_day(world), review(world, "health", "L5").told_to) == (45, "Ines Mar")
        assert Mailbox().take() == []


def test_an_email_tells_nobody_who_has_left_or_has_a_conflict_by_the_time_it_leaves(world):
    db.session.scalars(select(Appointment).filter_by(user_id=world["tomas"])).one().valid_to = DAY_0
    interest = InterestDraft(InterestKind.SUPPLIER, Counterparty.SUBJECT, "Line L4", DAY_0, code="l4")
    declare(world["tourism"], interest, user_id=world["helena"])
    with on_day(1):
        assert Mailbox().take("review-started") == []
        follow_notices()
        assert state(world, "health", "L5") == state(world, "tourism", "L4") == "untold"
        rows = start_reviews(*decide("2026-002"), budget(world["tourism"].department_id, 0))
        deliver()
        assert [row.subject_code for row in rows if row.notified_at is None] == ["L4"]


def test_a_reply_that_reaches_nobody_leaves_the_days_paused(world):
    deliver()
    line = review(world, "health", "L5")
    with on_day(5):
        ask_question(world["health"], line, "Who bids?")
        write_on_line(world["staff"], line, LetterKind.REPLIES, "Three firms.")
        refuse_mails_to(world["tomas"])
    with on_day(50):
        follow_notices()
        assert state(world, "health", "L5") == "paused"
        assert len(waiting_for(world["staff"], "write_to_department")) == 1
        note_letter_sent(world["staff"], line.id, "By post")
        assert last_day(world) == 60


def test_a_corrected_address_gets_the_notice_and_the_days_again(world):
    deliver()
    with on_day(12):
        tomas = db.session.get_one(User, world["tomas"])
        tomas.email = "right@example.org"
        address_corrected.send(world["staff"], tomas, "wrong@example.org")
        follow_notices()
        assert (last_day(world), last_day(world, "tourism", "L2")) == (27, 15)
        assert db.session.scalars(select(Mail.to).filter_by(sent_at=None)).all() == ["right@example.org"]


def test_only_a_running_review_is_extended_and_never_shortened(world):
    deliver()
    key = review(world, "health", "L7").id
    with pytest.raises(InputError, match="Choose a date between Sun 8 Nov"):
        extend_review(world["staff"], key, DAY_0 + timedelta(15))
    extend_review(world["staff"], key, DAY_0 + timedelta(16))
    assert last_day(world) == 16
    with on_day(17), pytest.raises(RuleBrokenError, match="You can only extend a review that is in progress"):
        extend_review(world["staff"], key, DAY_0 + timedelta(30))


def test_a_review_copies_the_choice_to_wait_for_an_answer(world, app):
    health = world["health"].department_id
    set_silence(world["staff"], get_department_by_id(health), agrees=False)
    key = start_reviews(*decide("2026-002"), budget(0, health))[0].id
    deliver()
    with on_day(200):
        assert (state(world, "health", "L5"), get_line(key).state) == ("deemed", "running")
        [item] = waiting_for(world["staff"], "write_to_department")
        assert item.headline.startswith("Ask the department for its answer")
        page = app.test_client().as_user(world["tomas"]).get(f"/reviews/{key}")
        assert (
            "was due by Sat 7 Nov 2026. The part under review will take effect only once the department agrees"
            in text_in(page, "until-when")
        )


def test_the_check_before_a_vote_names_the_departments_that_no_email_reaches(app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    vacant, refusing, sound = (make.department(name.lower(), name) for name in ("Vacant", "Refusing", "Sound"))
    make.liaison(sound)
    gone = make.liaison(refusing, "Ivo Gone")
    make.add(
        Mail(
            key="x", user_id=gone.id, to=gone.email, subject="", text="", created_at=clock.now(), not_before=clock.now()
        )
    )
    refuse_mails_to(gone.id)
    line = SubjectDraft("budget_line", "L1", "Fairs", 100, {vacant.id: 1, refusing.id: 1, sound.id: 1})
    vote = story.prepare(house, story.adopt(house, story.simple()), subjects=[line])
    address = f"/votes/{vote.id}/check"
    page = (
        app.test_client()
        .as_user(house.staff_user.id)
        .post(address, data={"closes_on": "2026-12-04", "closes_time": "12:00"})
        .text
    )
    warned = [name for name in ("Vacant", "Refusing", "Sound") if f"Cannot be reached by email: {name}" in page]
    assert warned == ["Vacant", "Refusing"]
