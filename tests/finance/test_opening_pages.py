"""What the secretariat reads before a vote opens: comments that wait, and who will review what is adopted."""

import lxml.html
import pytest

from govern.extensions import db
from govern.people.members.models import Category
from govern.voting.discussion.actions.comments import write_comment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.edits import seen
from tests.support.motions import liaison, sign_in
from tests.support.pages import figures, flashed, has, leads_to, refusal, text_in

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
QUORUM = [{"count": "heads", "share": "1/2"}]
CLOSES = {"closes_on": "2026-12-15", "closes_at": ""}


@pytest.fixture
def house(lite_app, at_d):
    return story.found(members=["M01", "M02"], weights=False)


def test_no_vote_opens_over_a_departments_comment_without_an_answer(lite_app, house):
    vote = story.prepare(house, story.adopt(house, story.simple()))
    announce_vote(house.staff, vote)
    said = write_comment(liaison(), get_forum(vote.id), text="Who pays for it?")
    key, answer = vote.id, f"/votes/{vote.id}/comments/{said.id}/disposition"
    department = said.organisation
    staff = sign_in(lite_app, house, "staff")
    assert f'href="{answer}"' in staff.get(f"/votes/{key}/opening").text
    for step in ("check", "open"):
        refused = staff.post(f"/votes/{key}/{step}", data=CLOSES | ticked_for(key))
        assert refused.status_code == 422
        assert f'href="{answer}"' in refused.text
        assert department in refusal(refused)
        assert has(refused, "unanswered")
    staff.post(answer, data=seen(staff, answer) | {"disposition": "noted", "reason": "The cluster."})
    assert not has(staff.get(f"/votes/{key}/opening"), "unanswered")
    assert leads_to(staff.post(f"/votes/{key}/check", data=CLOSES), f"/votes/{key}/open")
    assert staff.post(f"/votes/{key}/open", data=CLOSES | ticked_for(key)).status_code == 303


def test_a_members_comment_without_an_answer_only_warns(lite_app, house):
    vote = story.prepare(house, story.adopt(house, story.simple()))
    announce_vote(house.staff, vote)
    said = write_comment(house.delegate("M01"), get_forum(vote.id), text="Who pays for it?")
    key, answer = vote.id, f"/votes/{vote.id}/comments/{said.id}/disposition"
    staff = sign_in(lite_app, house, "staff")
    for page in (staff.get(f"/votes/{key}/opening"), staff.post(f"/votes/{key}/check", data=CLOSES)):
        assert page.status_code == 200
        assert leads_to(page, answer, within="unanswered")
    assert staff.post(f"/votes/{key}/open", data=CLOSES | ticked_for(key)).status_code == 303
    assert get_forum(key).vote.opens_at is not None


def test_the_departments_that_will_review_are_named_before_the_vote_opens(lite_app, house):
    health, tourism = factories.department("health", "Department of Health"), factories.department()
    lines = [
        SubjectDraft("budget_line", "L1", "Office", 100, {}),
        SubjectDraft("budget_line", "L2", "Nurses", 100, {health.id: 50, tourism.id: 1}),
        SubjectDraft("standard", "S1", "Hand-over", 0, {health.id: 0}),
    ]
    names = f"{health.name}, {tourism.name}"
    rule, without = story.adopt(house, story.simple()), story.adopt(house, story.simple(), code="b", review_days=0)
    votes = [
        story.prepare(house, profile, subjects=subjects).id
        for profile, subjects in ((rule, lines), (rule, lines[:1]), (without, lines))
    ]
    staff = sign_in(lite_app, house, "staff")
    reviewed, alone, unruled = (staff.post(f"/votes/{key}/check", data=CLOSES).text for key in votes)
    assert names in text_in(reviewed, "confirm")
    assert "15 days" in text_in(reviewed, "more")
    for told in (alone, unruled):
        assert names not in text_in(told, "confirm")
        assert "15 days" not in text_in(told, "more")


def test_the_check_tells_its_facts_and_who_has_nobody_to_vote(lite_app, house):
    factories.member(db.session.scalars(db.select(Category)).first(), "M30", "Lone Lodge")
    vote = story.prepare(house, story.adopt(house, story.simple("3/4", "at_least", quorum=QUORUM)))
    key, staff = vote.id, sign_in(lite_app, house, "staff")
    page = lxml.html.fromstring(staff.post(f"/votes/{key}/check", data=CLOSES).text)
    facts = [" ".join(fact.text_content().split()) for fact in page.xpath("//form[@id='confirm']//dd")]
    assert facts[0] == "3 members"
    assert facts[1].startswith("Tue 15 Dec 2026, 24:00")
    assert facts[2:5] == [
        "It passes if at least three quarters of those voting for or against are in favour.",
        "At least 2 of 3 members must vote.",
        "Not secret",
    ]
    assert facts[5].startswith("No department will review this")
    assert "Lone Lodge" in page.find_class("note warn")[0].text_content(), "it has no delegate"
    answer = staff.post(f"/votes/{key}/open", data=CLOSES | ticked_for(key))
    assert figures(flashed(staff.get(answer.location))) == ["2"], "members who are told"


def test_before_the_invitations_are_accepted_nobody_is_said_to_be_told(lite_app, house):
    key = story.prepare(house, story.adopt(house, story.simple())).id
    for delegate in house.delegates.values():
        delegate.active = False
    db.session.commit()
    staff = sign_in(lite_app, house, "staff")
    answer = staff.post(f"/votes/{key}/open", data=CLOSES | ticked_for(key))
    assert "People can vote once they have accepted their invitation." in staff.get(answer.location).text
