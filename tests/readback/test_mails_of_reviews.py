"""The mails to departments and about their money, read as they leave, say what the record says."""

from datetime import date

import pytest

from govern.extensions import db
from govern.people.accounts.queries.people import get_user
from govern.reviews.actions.annulments import withdraw_reviews
from govern.reviews.actions.clocks import extend_review, record_deemings
from govern.reviews.actions.letters import add_letter
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.actions.telling import follow_notices
from govern.reviews.queries.reviews import get_line
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.attachments.actions import Upload
from govern.voting.votes.models import Decision
from tests.support import spending
from tests.support.budgets import line
from tests.support.edits import opened, save
from tests.support.mailbox import Mailbox
from tests.support.reviews import _world, deliver, on_day, review

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app")]


@pytest.fixture
def world(lite_app):
    with on_day(0):
        world = _world(told=False)
    world["to"] = {name: get_user(world[name]).email for name in ("helena", "tomas", "petra")}
    return world


@pytest.mark.reads_back("mail:review-started", "mail:review-reminded", "mail:review-extended", "mail:review-deemed")
def test_a_department_that_stays_silent(world):
    box = Mailbox()
    tomas = world["to"]["tomas"]
    # The notice waits for two days, and names the last day that follows from its leaving.
    for day, kind in ((2, "review-started"), (10, "review-reminded")):
        with on_day(day):
            follow_notices()
            remind_departments()
            mail = box.one(kind, to=tomas)
        assert mail.items[:3] == ["- L5 Line L5", "- L6 Line L6", "- L7 Line L7"]
        mail.says("Budget 2027 (decision 2026-001)", "Department of Health", "EUR 14,000.00", "Mon 9 Nov 2026")
    with on_day(17):
        extend_review(world["staff"], review(world, "health", "L5").id, date(2026, 11, 12))
        box.one("review-extended", to=tomas).says("Thu 12 Nov 2026")
    with on_day(21):
        record_deemings()
        assert box.one("review-deemed", to=tomas).items == ["- L5 Line L5", "- L6 Line L6", "- L7 Line L7"]


@pytest.mark.reads_back("mail:review-letter", "mail:review-asked", "mail:review-reply", "mail:review-annulled")
def test_a_department_that_asks_and_objects(world):
    box = Mailbox()
    helena, petra = world["to"]["helena"], world["to"]["petra"]
    key = review(world, "tourism", "L3").id
    with on_day(0):
        deliver()
    with on_day(2):
        add_letter(world["tourism"], key, LetterDraft(LetterKind.ASKS, "Why EUR 18,000?", reference="T/4"))
        mail = box.one("review-letter", to=petra)
        assert (mail.facts["Reference"], mail.facts["Date on the letter"]) == ("T/4", "Sun 25 Oct 2026")
        mail.says("Helena Voss", "Why EUR 18,000?")
    with on_day(21):
        remind_departments()
        assert box.one("review-asked", to=petra).facts["Answer due by"] == "Sun 15 Nov 2026"
        reply = LetterDraft(LetterKind.REPLIES, "Three fairs at 6,000.")
        add_letter(world["staff"], key, reply, [Upload("fairs.txt", b"Berlin, Madrid, Dubai")])
    with on_day(22):
        mail = box.one("review-reply", to=helena)
        mail.says("Three fairs at 6,000.", "Fri 27 Nov 2026")
        assert mail.files == {"fairs.txt": b"Berlin, Madrid, Dubai"}
        follow_notices()
        assert get_line(key).last_day == date(2026, 11, 27)

        add_letter(world["tourism"], key, LetterDraft(LetterKind.OBJECTS, "Lower it to 9,500.", [key]))
        mail = box.one("review-letter", to=petra)
        mail.says("Lower it to 9,500.")
        assert mail.items == [
            "- Blocked by the objection: L3 Line L3",
            "- No objection: L2 Line L2; L4 Line L4; L6 Line L6",
        ]
        add_letter(world["tourism"], key, LetterDraft(LetterKind.AGREES, line_ids=[key]))
        assert box.one("review-letter", to=petra).items == ["- Objection lifted: L3 Line L3"]

        withdraw_reviews(world["staff"], db.session.get(Decision, world["decision"]), "No notice was given")
        box.one("review-annulled", to=helena).says("Budget 2027 (decision 2026-001)", "No notice was given")


@pytest.mark.reads_back("mail:review-silence")
def test_liaison_and_chair_hear_what_silence_means_from_now_on(small_cluster):
    box = Mailbox()
    secretary = small_cluster.secretary.client()
    address = f"/settings/departments/{small_cluster.ministry_id}/edit"
    assert save(secretary, opened(secretary, address), name="Salud", silence="wait").status_code == 303
    for person in (small_cluster.liaison, small_cluster.chair):
        box.one("review-silence", to=person.email).says("solo entra en vigor", "Lucía Hernández")
    assert save(secretary, opened(secretary, address), name="Sanidad").status_code == 303
    assert box.take("review-silence") == [], "a released form leaves the choice alone"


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
            "Spent or committed": "EUR 39,005.10",
            "Over budget": "EUR 3,005.10",
        }

        treasurer.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
        mail = box.one("use", to=helena)
        assert mail.facts == {"Department": "Department of Tourism", "Expenses up to and including": "Sun 8 Nov 2026"}
        assert mail.button.endswith(f"/budgets/statements/1?as=liaison:{tourism}")

        spending.change(line("L6", 100, {tourism: 200}))
        facts = box.one("overspent", to=helena).facts
    assert (facts["Planned"], facts["Over budget"]) == ("EUR 300.00", "EUR 400.25")
