"""An edition from its draft to the day on which the next one replaces it."""

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.reviews.models import Review
from govern.services.cluster.queries import get_cluster
from govern.standards.models import Edition
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.revision_notes import without_notes
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Vote
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import post_seen
from tests.support.pages import has, leads_to, notices, text_in

TEXT = "# Care\n\n## Prices\n\nMembers must publish their prices.\n\n## Records\n\nMembers must keep every record."
WRONG = "# Care\n\n## Sites\n\nEach clinic shall lock its doors at night.\n\n## Records\n\nMembers must keep no record."
UNREVIEWED = "No department will review this"


@pytest.fixture
def house(app, at_d):
    made = story.found(members=["M13", "M16"], weights=False)
    story.adopt(made, story.simple(), code="standard", review_days=15)
    get_cluster().extras = "ministries standards"
    return made


@pytest.fixture
def staff(app, house):
    return app.test_client().as_user(house.staff_user.id, "staff")


def send(client, draft, step, **answers):
    form = lxml.html.fromstring(client.get(draft).text).get_element_by_id("source-form")
    return client.post(f"{draft}/{step}", data=dict(form.form_values()) | answers)


def newest(model):
    return db.session.scalars(select(model).order_by(model.id.desc())).first()


def first_vote(staff):
    draft = staff.post("/standards/new", data={"text": TEXT}).location
    assert send(staff, draft, "vote", binds="all").status_code == 303
    return draft


def check(staff):
    return staff.post(f"/votes/{newest(Vote).id}/check", data={"closes_on": "2026-11-30"}).text


def open_newest(house):
    # A request has closed the session that these belonged to.
    for row in (house.staff_user, *house.delegates.values(), *house.members.values()):
        db.session.add(row)
    return story.open_now(house, newest(Vote))


def carry(house):
    vote = open_newest(house)
    story.cast_all(house, vote, story.YES)
    with story.after_closing(vote):
        number = declare(house.staff, vote).number
    db.session.commit()
    return number


def replace_text(staff, draft, text):
    assert post_seen(staff, draft, {"text": text, "label": "2.0"}).status_code == 303


def test_a_cluster_without_laws_is_not_asked_for_one(staff):
    draft = staff.post("/standards/new", data={"text": TEXT}).location
    assert has(staff.get(draft).text, "default-source")
    assert send(staff, draft, "on-paper", binds="all").status_code == 303
    assert [clause.bases for clause in read_clauses(newest(Edition).text)] == [(), ()]
    assert send(staff, draft, "vote").status_code == 303
    reasons = [basis.reason for clause in read_clauses(newest(Edition).text) for basis in clause.bases]
    assert reasons == ["the members have set this rule themselves"] * 2


def test_no_review_is_promised_without_a_department(house, staff):
    first_vote(staff)
    warning = notices(check(staff), "warn")
    assert UNREVIEWED in warning
    assert "Settings > Government liaisons" in warning
    vote = open_newest(house)
    factories.department()
    rules = text_in(staff.get(f"/votes/{vote.id}").text, "rules")
    assert UNREVIEWED in rules
    assert rules.count("review") == 1


def test_a_department_that_is_ticked_before_the_opening_reviews(house, staff):
    first_vote(staff)
    assert UNREVIEWED in check(staff)
    department_id = factories.department().id
    assert post_seen(staff, "/standards/CARE/edit", {"title": "Care", "reviewers": department_id}).status_code == 303
    assert UNREVIEWED not in check(staff)
    assert "15-day review" in text_in(staff.get(f"/votes/{newest(Vote).id}").text, "rules")
    carry(house)
    assert newest(Review).department_id == department_id


def test_the_address_of_a_draft_leads_on_once_its_vote_has_opened(house, staff):
    draft = first_vote(staff)
    open_newest(house)
    assert staff.get(draft).location == "/standards/CARE"


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_the_text_in_force_is_unchanged_after_a_wrong_file(house, staff, is_confirmed):
    first_vote(staff)
    adopted = newest(Edition).text
    carry(house)
    with story.after_closing(newest(Vote)):
        draft = staff.post("/standards/CARE/drafts").location
        replace_text(staff, draft, WRONG)
        if is_confirmed:
            assert send(staff, draft, "sources", binds="all").status_code == 303
        replace_text(staff, draft, TEXT)
    assert without_notes(newest(Edition).text) == adopted


def test_a_decision_says_that_a_later_edition_has_replaced_it(house, staff):
    first_vote(staff)
    first = carry(house)
    with story.after_closing(newest(Vote)):
        draft = staff.post("/standards/CARE/drafts").location
        replace_text(staff, draft, TEXT + "\n\nMembers must answer every letter.")
        assert send(staff, draft, "vote", binds="all").status_code == 303
        assert "In force" in text_in(staff.get(f"/decisions/{first}").text, "main")
        second = carry(house)
    with story.after_closing(newest(Vote)):
        page = staff.get(f"/decisions/{first}").text
        assert "In force" not in text_in(page, "main")
        assert leads_to(page, f"/decisions/{second}", within="acts")
        for state, listed in (("effective", second), ("superseded", first)):
            register = staff.get(f"/decisions?state={state}").text
            assert [number for number in (first, second) if leads_to(register, f"/decisions/{number}")] == [listed]
        # Home lists the newest decisions too, and must stay within its number of statements.
        assert staff.get("/").status_code == 200
