"""A ministry is told of a text that it will review, and whoever comments learns what became of it."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.overview.queries.todo import list_pending
from govern.services.notifications.models import Mail
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions import comments as discussion
from govern.voting.discussion.actions.consultation import set_window
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support import votes as story
from tests.support.motions import TEXT

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]


@pytest.fixture
def house(app, at_d):
    return story.found()


@pytest.fixture
def ministries(house):
    """The liaisons of Health, which licenses clinics, and of Tourism."""
    found = {}
    for code, name in (("health", "Department of Health"), ("tourism", "Department of Tourism")):
        department = make.department(code, name)
        person = make.liaison(department, f"Liaison of {code}")
        found[code] = make.actor_of(person, Capacity.LIAISON, Role.LIAISON, department_id=department.id, label=name)
    return found


def announced(house, *departments):
    """A standard of care under a rule that hears people for 60 days."""
    profile = story.adopt(house, story.simple(), terms=replace(Terms(), consultation_days=60))
    standard = SubjectDraft(
        "standard", "CARE-2.0", "Care Standard 2.0", 0, {each.department_id: 0 for each in departments}
    )
    vote = story.prepare(house, profile, text=TEXT, subjects=[standard])
    announce_vote(house.staff, vote)
    return get_forum(vote.id)


def mails_to(actor):
    return db.session.scalars(select(Mail).where(Mail.user_id == actor.user_id).order_by(Mail.id)).all()


def waits_for(actor):
    return {(need.kind.name, need.due_at) for need in list_pending(actor)}


def test_notice_reaches_the_ministry_that_will_review_with_its_last_day(house, ministries):
    forum = announced(house, ministries["health"])
    # D is Fri 20 Nov 2026; with the day of the notice as the first, the 60th is Mon 18 Jan 2027.
    (mail,) = mails_to(ministries["health"])
    assert "Mon 18 Jan 2027" in mail.subject
    assert f"/votes/{forum.vote.id}/discussion" in mail.text or f"/votes/{forum.vote.id}" in mail.text
    ((kind, due),) = waits_for(ministries["health"])
    assert (kind, due.isoformat()) == ("consultation", "2027-01-19T06:00:00+00:00")
    assert mails_to(ministries["tourism"]) == []
    assert waits_for(ministries["tourism"]) == set()


def test_more_days_for_ministries_stand_on_their_home(house, ministries):
    forum = announced(house, ministries["health"])
    set_window(house.staff, forum, closes_at=None, grace_days=5)
    ((_kind, due),) = waits_for(ministries["health"])
    assert due.isoformat() == "2027-01-24T06:00:00+00:00"
    with clock.frozen_at(due):
        assert waits_for(ministries["health"]) == set()


def test_a_comment_ends_the_call_and_its_answer_comes_home(house, ministries):
    forum, health = announced(house, ministries["health"]), ministries["health"]
    said = discussion.write_comment(health, forum, text="Name the register.", clause_key="/1")
    assert waits_for(health) == set()
    discussion.dispose_comment(house.staff, forum, said, disposition=Disposition.REJECTED, reason="The law names it.")
    assert waits_for(health) == {("answered", None)}
    assert "The law names it." in mails_to(health)[-1].text
    with clock.frozen_at(clock.now() + timedelta(days=8)):
        assert waits_for(health) == set()


def test_nobody_in_office_is_told_to_the_secretariat(house):
    department = make.department("health", "Department of Health")
    staff = make.staff()
    announced(house, make.actor_of(staff, Capacity.LIAISON, department_id=department.id))
    assert any("The department currently has no liaison" in mail.text for mail in db.session.scalars(select(Mail)))
