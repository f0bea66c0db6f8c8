"""Pages show the corrected name of a rule, and what was signed or moved under the old one still holds."""

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.models import User
from govern.services.audit.queries.payloads import find_last_payload
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.actions.proposals import repeat_vote
from govern.voting.votes.models import Certificate, Decision, Vote
from govern.voting.votes.queries.decisions import get_decision_by_number
from govern.voting.votes.queries.votes import get_vote_detail
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.edits import post_seen
from tests.support.moving_in import faults_of_check
from tests.support.pages import leads_to, refusal

pytestmark = pytest.mark.ci

NEW = "Zebra rule"


def correct(clerk, rule, name=NEW):
    return post_seen(clerk, f"/votes/rules/{rule.id}/name", {"name": name})


@pytest.mark.slow
def test_a_used_rule_is_corrected_and_stays_provable(demo_app, at_d):
    clerk = demo_app.test_client().as_user(db.session.scalar(select(User.id).filter_by(name="Petra Lund")), "staff")
    decision = get_decision_by_number("2026-001")
    rule = get_vote_detail(decision.vote_id).profile
    original = rule.name
    db.session.expunge_all()
    assert leads_to(clerk.get(f"/votes/rules/{rule.id}"), f"/votes/rules/{rule.id}/name")
    assert correct(clerk, rule).status_code == 303
    for page in (
        "/votes/rules",
        f"/votes/rules/new?code={rule.code}",
        f"/votes/{decision.vote_id}",
        "/decisions/2026-001",
    ):
        assert NEW in clerk.get(page).text, page
    assert f"It was previously “{original}”" in clerk.get(f"/votes/rules/{rule.id}").text
    assert find_last_payload("rule.name_corrected")["with"]["before"] == {"name": original}
    assert NEW not in "".join(db.session.scalars(select(Certificate.document)))
    seal_all()
    assert verify(build_bundle([get_decision_by_number(decision.number)], in_folders=True)).faults == []
    assert faults_of_check() == []


def test_a_motion_that_quotes_the_old_name_can_still_be_voted_on(app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    statutes = story.adopt(house, story.simple(), code="statutes", terms=Terms(purpose="statutes"))
    rule = story.adopt(house, story.simple(), code="budget", terms=Terms(purpose="budget"))
    db.session.expunge_all()
    clerk = app.test_client().as_user(house.staff_user.id)
    clerk.post(f"/votes/rules/{rule.id}/retire", data={"adoption": "motion", "in_force_from": "2027-01-01"})
    assert correct(clerk, rule).status_code == 303
    assert "This body already has a rule" in refusal(correct(clerk, statutes))
    assert refusal(correct(clerk, statutes, " "))
    correct(clerk, statutes, "Pelican rule")
    assert "Pelican rule" in clerk.get("/votes/new").text

    first = story.open_now(house, db.session.scalars(select(Vote)).one())
    withdraw_vote(house.staff, first, reason="Too early")
    vote = story.open_now(house, repeat_vote(house.staff, get_vote_detail(first.id)))
    assert NEW not in vote.text
    with story.after_closing(vote):
        declare_due()
        seal_all()
        assert verify(build_bundle(db.session.scalars(select(Decision)).all(), in_folders=True)).faults == []
    assert "Pelican rule" in db.session.scalar(select(Certificate.document))
