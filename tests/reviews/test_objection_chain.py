"""An objection, the new words, the new vote and the new answer are one story that everybody can follow."""

import pytest
from werkzeug.datastructures import MultiDict

from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.motions import find_draft, lines_of
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.reviews.queries.reviews import reviews_of
from govern.reviews.rules.changes import changed_since
from govern.reviews.rules.clock import Answer, Ground
from govern.tasks.queries.tasks import tasks_of
from govern.tasks.rules import TaskState
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.budgets import form_of, sent_back
from tests.support.motions import decide
from tests.support.pages import leads_to, text_in
from tests.support.reviews import answer_review

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]


@pytest.fixture
def house(app, at_d):
    return story.found(weights=False)


@pytest.fixture
def tourism(house):
    department = factories.department()
    person = factories.liaison(department)
    return factories.actor_of(
        person, Capacity.LIAISON, Role.LIAISON, department_id=department.id, label=department.name
    )


@pytest.fixture
def budget(house, tourism):
    """Three lines; Tourism pays half of two, objects to the fairs and agrees to the campaign."""
    shares = {"L1": {}, "L2": {tourism.department_id: 100}, "L3": {tourism.department_id: 100}}
    lines = [SubjectDraft("budget_line", code, f"Line {code}", 100, share) for code, share in shares.items()]
    decision = decide(house, *lines, title="Budget 2027")
    campaign, fairs = reviews_of(decision.id)
    with clock.frozen_at(decision.declared_at):
        answer_review(tourism, campaign, answer=Answer.NO_OBJECTION)
        answer_review(tourism, fairs, answer=Answer.OBJECTED, ground=Ground.EQUAL_ACCESS, remedy="An open call")
    return decision, fairs


def vote_again(house, tourism, earlier, choice):
    line = SubjectDraft("budget_line", "L3", "Line L3", 100, {tourism.department_id: 100})
    motion = draft_motion(
        house.staff, title="Fairs by open call", text="By open call.", mover="Board", subjects=[line], follows=earlier
    )
    vote = story.open_now(house, prepare_vote(house.staff, motion, story.adopt(house, story.simple())))
    story.cast_all(house, vote, choice)
    with story.after_closing(vote):
        return declare(house.staff, vote)


@pytest.fixture
def read(app, house):
    """What the secretariat reads on a page."""
    who = house.staff.user_id

    def page(path):
        db.session.commit()
        return app.test_client().as_user(who).get(path).get_data(as_text=True)

    return page


def test_a_budget_is_not_objected_to_for_ever(budget, read):
    decision, _fairs = budget
    number, day = decision.number, decision.declared_at
    with clock.frozen_at(day):
        for path in ("/", "/decisions", f"/decisions/{number}"):
            assert "Objection: 2 of 3 lines in force" in read(path)
        assert number in read("/decisions?state=objected")


@pytest.mark.parametrize(("choice", "state"), [(story.YES, TaskState.DONE), (story.NO, TaskState.OPEN)])
def test_the_task_to_meet_it_is_done_once_other_words_are_adopted(house, tourism, budget, choice, state):
    decision, fairs = budget
    with clock.frozen_at(decision.declared_at):
        vote_again(house, tourism, decision, choice)
        ((task, _owner),) = tasks_of("review", fairs.id)
        assert task.state is state


def test_an_objection_is_lifted_only_while_no_later_decision_has_replaced_its_line(house, tourism, budget):
    decision, fairs = budget
    with clock.frozen_at(decision.declared_at):
        again = vote_again(house, tourism, decision, story.YES)
    with clock.frozen_at(again.declared_at):
        with pytest.raises(RuleBrokenError, match=f"decision {again.number} has replaced"), db.session.begin_nested():
            answer_review(tourism, fairs, answer=Answer.NO_OBJECTION)
        annul(house.staff, again, reason="No notice")
        answer_review(tourism, fairs, answer=Answer.NO_OBJECTION)
    assert fairs.answer is Answer.NO_OBJECTION


def test_both_decisions_lead_to_each_other(house, tourism, budget, read):
    decision, _fairs = budget
    with clock.frozen_at(decision.declared_at):
        again = vote_again(house, tourism, decision, story.YES)
    day, pair = again.declared_at, [(each.number, each.vote_id) for each in (decision, again)]
    with clock.frozen_at(day):
        for (number, vote_id), (other, _vote) in (pair, reversed(pair)):
            for path in (f"/decisions/{number}", f"/votes/{vote_id}"):
                assert f'href="/decisions/{other}"' in read(path)


def test_the_ministry_reads_its_objection_and_the_new_words_before_it_answers(app, house, tourism, budget):
    decision, _fairs = budget
    with clock.frozen_at(decision.declared_at):
        again = vote_again(house, tourism, decision, story.YES)
    ((key, day),) = [(each.id, again.declared_at) for each in reviews_of(again.id)]
    who = tourism.user_id
    db.session.commit()
    with clock.frozen_at(day):
        page = app.test_client().as_user(who).get(f"/reviews/{key}").get_data(as_text=True)
    told = ["Earlier objection to L3", "An open call", "By open call.", "Your share:", "No objection", "Object", "Ask"]
    places = [page.index(words) for words in told]
    assert places == sorted(places)


@pytest.mark.parametrize(("own", "minor"), [("1.00", 1_00), ("7", 7_00)])
def test_the_new_vote_starts_from_the_contested_line_and_leaves_another_draft_alone(app, house, budget, own, minor):
    decision, fairs = budget
    gala = [SubjectDraft("budget_line", "L9", "Gala", 100)]
    other_id = save_draft(house.staff, 2027, None, text="A gala.", mover="", subjects=gala).id
    contested_id = get_vote(decision.vote_id).motion_id
    address = f"/votes/new?follows={decision.vote_id}&part=L3"
    db.session.commit()
    with clock.frozen_at(decision.declared_at):
        client = app.test_client().as_user(house.staff_user.id, "staff")
        assert leads_to(client.get(f"/reviews/{fairs.id}"), address)
        page = client.get(address, follow_redirects=True)
        assert "An open call" in text_in(page, "objections")
        assert form_of(page).xpath(".//input[@name='code']/@value")[:3] == ["L3", "L1", "L2"]
        form = form_of(page)
        form.get_element_by_id("own-1").value = own
        saved = client.post(form.action, data=MultiDict(form.form_values()), follow_redirects=True)
        assert sent_back(client, saved).status_code == 303
    draft = find_draft(2027)
    assert (draft.id, draft.follows_id) == (other_id + 1, contested_id)
    assert [(line.code, line.own_minor, len(line.shares)) for line in lines_of(draft.id)] == [("L3", minor, 1)]
    assert lines_of(other_id) == gala
    assert "objected to the line" in draft.text
    assert "An open call" not in draft.text


def test_a_line_is_offered_again_when_its_new_vote_has_failed(house, tourism, budget, read):
    decision, fairs = budget
    with clock.frozen_at(decision.declared_at):
        again = vote_again(house, tourism, decision, story.NO)
    with clock.frozen_at(again.declared_at):
        assert "part=L3" in read(f"/reviews/{fairs.id}")


def test_the_repeated_income_is_no_change_to_a_contested_line():
    income = "- Expected income: EUR 9.00\n\n"
    fairs = "- Budget line L3, Fairs: own share EUR 1.00"
    assert changed_since(f"{income}{fairs}\n{fairs.replace('L3', 'L4')}", income + fairs, "L3", "L3", str) == []


@pytest.mark.parametrize(("code", "other"), [("4", "1"), ("1.1", "1.1.2"), ("L3", "L3.1")])
def test_other_lines_are_not_shown_as_removed_from_a_contested_one(code, other):
    contested = f"- Budget line {code}, Seals: own share EUR 6.00"
    old = f"We spend 4,000 on {other}.\n\n- Budget line {other}, Fairs: own share EUR 4,000.00\n{contested}"
    [change] = changed_since(old, contested.replace("6.00", "2.00"), code, code, str)
    assert "Seals" in "".join(text for _kind, text in change.parts)


def test_new_words_about_a_numbered_line_are_a_change():
    lines = "- Budget line 1, Fairs: own share EUR 1.00\n- Budget line 4, Seals: own share EUR 6.00"
    [change] = changed_since(lines, f"We put line 4 out to tender.\n\n{lines}", "4", "4", str)
    assert "tender" in "".join(text for _kind, text in change.parts)


def test_an_objection_leads_to_the_vote_that_answers_it(house, tourism, budget, read):
    decision, fairs = budget
    with clock.frozen_at(decision.declared_at):
        again = vote_again(house, tourism, decision, story.YES)
    day, number, objection = again.declared_at, again.number, fairs.id
    with clock.frozen_at(day):
        page = read(f"/reviews/{objection}")
    assert f'href="/decisions/{number}"' in page
    assert "/votes/new" not in page
