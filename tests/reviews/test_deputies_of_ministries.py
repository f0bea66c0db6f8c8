"""Nobody speaks for a ministry on an interest of its own: somebody else does, and where nobody can, it is noticed."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.reviews.actions.clocks import record_deemings, start_reviews
from govern.reviews.actions.letters import add_letter
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.queries.register import list_waiting
from govern.reviews.rules.clock import Answer
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.notifications.models import Mail
from tests.support import factories as make
from tests.support.pages import has, text_in
from tests.support.reviews import DAY_0, _world, answer_review, ask_question, budget, decide, on_day, review, state
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

SINCE = DAY_0 - timedelta(days=300)


@pytest.fixture
def world(app):
    with on_day(0):
        yield _world()


def tie(actor, **given):
    values = {"kind": InterestKind.SUPPLIER, "counterparty": Counterparty.SUBJECT, "name": "Line L4", "since": SINCE}
    declare(actor, InterestDraft(**values | given), user_id=actor.user_id)


def name_deputy(world):
    department = db.session.get(make.Department, world["tourism"].department_id)
    person = make.liaison(department, "Marc Olin")
    return make.actor_of(person, Capacity.LIAISON, Role.LIAISON, department_id=department.id)


def test_the_deputy_answers_where_the_liaison_has_an_interest(world, app):
    marc, line = name_deputy(world), review(world, "tourism", "L4")
    tie(world["tourism"], code="l4")
    for act in (
        lambda: answer_review(world["tourism"], line, answer=Answer.NO_OBJECTION),
        lambda: ask_question(world["tourism"], line, "Who bids?"),
    ):
        with pytest.raises(RuleBrokenError, match="Marc Olin can answer instead"):
            act()
    [waiting] = list_waiting(world["tourism"])
    assert [each.review.subject_code for each in waiting.lines] == ["L2", "L3", "L6"]
    db.session.commit()
    key = line.id
    page = app.test_client().as_user(world["helena"]).get(f"/reviews/{key}").text
    assert "Marc Olin" in text_in(page, "answer")
    add_letter(world["tourism"], key, LetterDraft(LetterKind.OBJECTS, "No", [review(world, "tourism", "L2").id]))
    assert (state(world, "tourism", "L3"), state(world, "tourism", "L4")) == ("no_objection", "running")
    assert (len(waiting_for(world["tourism"], "review")), len(waiting_for(marc, "review"))) == (0, 1)
    answer_review(marc, review(world, "tourism", "L4"), answer=Answer.NO_OBJECTION)


def test_an_interest_in_whoever_supplies_the_line_counts_as_well(world):
    name_deputy(world)
    supplier = make.member(make.category())
    delegate = make.actor_of(make.delegate(supplier), Capacity.MEMBER, Role.DELEGATE, member_id=supplier.id)
    draft = InterestDraft(InterestKind.SUPPLIER, Counterparty.SUBJECT, "Line L4", SINCE, code="l4")
    declare(delegate, draft, member_id=supplier.id)
    tie(world["tourism"], kind=InterestKind.FAMILY, counterparty=Counterparty.MEMBER, member_id=supplier.id)
    with pytest.raises(RuleBrokenError, match="Marc Olin can answer instead"):
        answer_review(world["tourism"], review(world, "tourism", "L4"), answer=Answer.NO_OBJECTION)


def test_the_deputy_alone_is_asked_about_such_a_line(world):
    marc = name_deputy(world)
    tie(world["tourism"], code="l4")
    decision, vote, profile = decide("2026-002")
    start_reviews(decision, vote, profile, budget(marc.department_id, world["health"].department_id))
    told = {mail.user_id: mail.text for mail in db.session.scalars(select(Mail).order_by(Mail.id))}
    assert "Line L4" not in told[world["helena"]]
    assert "Line L4" in told[marc.user_id]


def test_the_secretariat_hears_where_nobody_can_answer(world, app):
    tie(world["tourism"], code="l4")
    [item] = waiting_for(world["staff"], "write_to_department")
    assert item.headline.startswith("Nobody can respond")
    key = review(world, "tourism", "L4").id
    assert has(app.test_client().as_user(world["petra"]).get(f"/reviews/{key}"), "no-liaison")


def test_a_question_has_a_day_and_nobody_consents_while_it_waits(world):
    line = review(world, "health", "L6")
    ask_question(world["health"], line, "Which nurses?")
    ((kind, day),) = {(item.kind.name, item.due_on) for item in waiting_for(world["staff"], "question")}
    assert (kind, day) == ("question", DAY_0 + timedelta(days=21))
    told = []
    for number in range(1, 37):
        before = len(db.session.scalars(select(Mail.id).where(Mail.subject.startswith("Reminder: reply"))).all())
        with on_day(number):
            remind_departments()
            record_deemings()
        if len(db.session.scalars(select(Mail.id).where(Mail.subject.startswith("Reminder: reply"))).all()) > before:
            told.append(number)
    assert told == [19, 22, 29, 36]  # two days before, and every week after
    assert line.deeming_recorded_at is None
