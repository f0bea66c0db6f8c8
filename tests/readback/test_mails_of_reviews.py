"""The mails to departments and about their money, read as they leave, say what the record says."""

import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.reviews.actions.annulments import withdraw_reviews
from govern.reviews.actions.answers import answer_review, ask_question, reply_to_question
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.models import ReviewPause
from govern.reviews.rules.clock import Answer, Ground
from govern.voting.votes.models import Decision
from tests.support import factories, spending
from tests.support.budgets import line
from tests.support.mailbox import Mailbox
from tests.support.reviews import _world, on_day, review

pytestmark = pytest.mark.usefixtures("lite_app")
LAST_DAY = "Sat 7 Nov 2026"
"""Fifteen days after the decision."""


@pytest.fixture
def world(lite_app):
    with on_day(0):
        world = _world()
    world["to"] = {name: get_user(world[name]).email for name in ("helena", "tomas", "petra")}
    return world


@pytest.mark.reads_back("mail:review-started", "mail:review-reminded", "mail:review-deemed")
def test_a_department_that_stays_silent(world):
    box = Mailbox()
    for day, kind in ((0, "review-started"), (8, "review-reminded")):
        with on_day(day):
            remind_departments()
            mail = box.one(kind, to=world["to"]["tomas"])
        assert mail.facts == {"Department": "Department of Health", "Answer due by": LAST_DAY}
        assert mail.items == ["- L5 Line L5", "- L6 Line L6", "- L7 Line L7"]
        mail.says("Budget 2027 (decision 2026-001)")
    with on_day(16):
        record_deemings()
        deemed = box.take("review-deemed", to=world["to"]["tomas"])
    for mail, code in zip(deemed, ("L5", "L6", "L7"), strict=True):
        assert mail.subject.endswith(f"{code} in decision 2026-001")
        mail.says("Department of Health", f"Line {code}")


@pytest.mark.reads_back(
    "mail:review-asked",
    "mail:review-replied",
    "mail:review-objected",
    "mail:review-taken-back",
    "mail:review-withdrawn",
)
def test_a_department_that_asks_and_objects(world):
    box = Mailbox()
    helena, petra = world["to"]["helena"], world["to"]["petra"]
    with on_day(2):
        ask_question(world["tourism"], review(world, "tourism", "L2"), "Why EUR 18,000?")
        pause = db.session.scalars(db.select(ReviewPause)).one()
        mail = box.one("review-asked", to=petra)
        assert mail.facts == {
            "Decision": "2026-001",
            "Reply by": f"{pause.due_on:%a} {pause.due_on.day} {pause.due_on:%b %Y}",
        }
        mail.says("Helena Voss", "Line L2", "Why EUR 18,000?")
    with on_day(5):
        reply_to_question(world["staff"], pause, "Three fairs at 6,000.")
        mail = box.one("review-replied", to=helena)
        assert mail.facts == {"Decision": "2026-001", "Answer due by": "Tue 10 Nov 2026"}, (
            "the clock stood for three days"
        )
        mail.says("Line L2", "Why EUR 18,000?", "Three fairs at 6,000.")

        objection = {"ground": next(iter(Ground)), "remark": "Too much.", "remedy": "Lower it to 9,500."}
        answer_review(world["tourism"], review(world, "tourism", "L3"), answer=Answer.OBJECTED, **objection)
        box.one("review-objected", to=petra).says("Helena Voss", "Line L3", "2026-001", "Lower it to 9,500.")
        answer_review(world["tourism"], review(world, "tourism", "L3"), answer=Answer.NO_OBJECTION)
        box.one("review-taken-back", to=petra).says("Department of Tourism", "Line L3", "2026-001")

        withdraw_reviews(world["staff"], db.session.get(Decision, world["decision"]), "No notice was given")
        withdrawn = box.take("review-withdrawn", to=world["to"]["tomas"])
    for mail, code in zip(withdrawn, ("L5", "L6", "L7"), strict=True):
        mail.says("Budget 2027 (decision 2026-001)", f"Line {code}", "No notice was given")


@pytest.mark.reads_back("mail:held-cost", "mail:overspent-cost", "mail:overspent", "mail:use")
def test_what_is_spent_of_a_departments_money(lite_app):
    house = spending.found()
    box = Mailbox()
    helena, tourism = get_user(house["tourism"][0]).email, house["departments"]["tourism"]
    with on_day(spending.HELD):
        spending.booked(lite_app.test_client().as_user(*house["treasurer"]), "700.25", "line:2026-L6")
        assert box.one("held-cost", to=helena).facts == {"Budget line": "L6 Line L6", "Paid": "EUR 700.25"}
    with on_day(spending.FREE):
        treasurer = lite_app.test_client().as_user(*house["treasurer"])
        spending.booked(treasurer, "39005.10", "line:2026-L2", invoice="2")
        assert box.one("overspent-cost", to=helena).facts == {
            "Budget line": "L2 Line L2",
            "Planned": "EUR 36,000.00",
            "Spent or ordered": "EUR 39,005.10",
            "Over budget": "EUR 3,005.10",
        }

        treasurer.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
        mail = box.one("use", to=helena)
        assert mail.facts == {"Department": "Department of Tourism", "Costs up to": "Sun 8 Nov 2026"}
        assert mail.button.endswith(f"/budgets/statements/1?as=liaison:{tourism}")

        spending.change(line("L6", 100, {tourism: 200}))
        facts = box.one("overspent", to=helena).facts
    assert (facts["Planned"], facts["Over budget"]) == ("EUR 300.00", "EUR 400.25")


def test_the_chair_hears_of_an_objection_and_of_its_withdrawal(world):
    box = Mailbox()
    with on_day(2):
        seat = factories.seat(
            factories.body(code="COUNCIL", name="Council", kind=BodyKind.BOARD), 1, "Chair", is_chair=True
        )
        chair = factories.user("Clara Lind")
        factories.appointment(chair, Capacity.SEAT, Role.CHAIR, seat_id=seat.id)
        objection = {"ground": next(iter(Ground)), "remark": "Too much.", "remedy": "Lower it to 9,500."}
        answer_review(world["tourism"], review(world, "tourism", "L3"), answer=Answer.OBJECTED, **objection)
        box.one("review-objected", to=chair.email).says("Line L3", "2026-001")
        answer_review(world["tourism"], review(world, "tourism", "L3"), answer=Answer.NO_OBJECTION)
        box.one("review-taken-back", to=chair.email).says("Line L3")
