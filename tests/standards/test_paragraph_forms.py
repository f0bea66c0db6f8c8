"""New words for a clause, from a drafter or in an amendment, never get a level or an audience that nobody meant."""

from dataclasses import replace

import lxml.html
import pytest
from werkzeug.datastructures import MultiDict

from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.standards.models import Edition
from govern.standards.rules.clauses import read_clauses
from govern.voting.discussion.models import Amendment
from govern.voting.votes.models import Motion
from tests.support.commitments import staff_of
from tests.support.standards import post_preview

pytestmark = pytest.mark.ci

WORDS = "Hospitals must have an agreement with a clinic for 500,000 euros."
TEXT = f"# Cover\n\n1 MUST (HOS) [fills a gap: none]\n> {WORDS}\nWhy: Safety\nProof: it\nNeeds an agreement with: CLI"
FLAG = "Members may display the cluster flag."
TEA = "Members should offer tea to waiting guests."


def last_clause(column):
    return read_clauses(db.session.scalars(db.select(column).order_by(column.class_.id.desc())).first())[-1]


def form_on(page):
    return next(form for form in lxml.html.fromstring(page.text).forms if "text" in form.fields)


def shown_fields(page):
    return {field.name for field in form_on(page).inputs if field.get("type") != "hidden"}


def submit(client, page, **typed):
    form = form_on(page)
    return client.post(form.action, data=MultiDict(form.form_values()).to_dict(flat=False) | typed)


@pytest.fixture
def drafting(world):
    client = staff_of(world)
    return client, client.post("/standards/new", data={"text": TEXT}).location


def test_words_that_name_other_categories_are_asked_about_once(drafting):
    client, draft = drafting
    asked = submit(client, client.get(f"{draft}/clause?code=1"), binds="HOS", text="Hospitals and clinics must pay.")
    assert asked.status_code == 422
    assert submit(client, asked).status_code == 303


@pytest.mark.parametrize(
    ("words", "answer", "level"),
    [(FLAG, {}, "MAY"), (TEA, {}, "SHOULD"), (TEA, {"level": ""}, "BINDS"), ("Members may go if asked.", {}, "BINDS")],
)
def test_may_and_should_become_no_duty_unasked(drafting, words, answer, level):
    client, draft = drafting
    asked = submit(client, client.get(f"{draft}/clause"), text=words)
    assert asked.status_code == 422
    submit(client, asked, **answer)
    assert last_clause(Edition.text).level == level


def test_a_proposed_label_does_not_outlast_its_words(drafting):
    client, draft = drafting
    asked = submit(client, client.get(f"{draft}/clause"), text=FLAG)
    submit(client, submit(client, asked, text="Members must display the flag."))
    assert last_clause(Edition.text).level == "BINDS"


@pytest.fixture
def amending(demo_app):
    client = office_of(demo_app)
    draft = client.post("/standards/new", data={"text": TEXT}).location
    vote = post_preview(client, draft, "vote").location.removesuffix("/notice")
    client.post(f"{vote}/notice", data={})
    return client, client.get(f"{vote}/amendments/new?clause=1")


def office_of(app):
    user_id = db.session.scalar(db.select(Appointment.user_id).where(Appointment.role == Role.SECRETARIAT))
    return app.test_client().as_user(user_id, "staff")


@pytest.mark.slow
def test_an_amendment_asks_only_for_what_its_words_put_in_doubt(amending):
    client, page = amending
    stored = last_clause(Motion.text)
    assert shown_fields(page) == {"text", "reason", "mover"}
    for old, new, question, answer, changes in (
        ("500,000", "250,000", None, {}, {}),
        ("must", "should", "level", {}, {"level": "SHOULD"}),
        ("must", "may", "level", {"level": "MAY"}, {"level": "MAY"}),
        ("Hospitals", "Members", "binds", {}, {"binds": ()}),
        ("Hospitals", "Everybody", "binds", {"binds": []}, {"binds": ()}),
        ("a clinic", "a hotel", "partner_categories", {"partner_categories": "REC"}, {"partner_categories": ("REC",)}),
    ):
        words = WORDS.replace(old, new)
        response = submit(client, page, text=words, reason="Better")
        if question:
            assert shown_fields(response) - shown_fields(page) == {question}
            submit(client, response, **answer)
        assert last_clause(Amendment.new_text) == replace(stored.worded(words), section="", **changes)


@pytest.mark.slow
def test_a_missing_reason_does_not_answer_a_question(amending):
    client, page = amending
    asked = submit(client, page, text=WORDS.replace("must", "should"), reason="Better")
    refused = submit(client, asked, reason="")
    assert form_on(submit(client, refused, reason="Better")).fields["level"] == "SHOULD"
