"""Who hears of a new amendment, and of what became of it."""

import pytest

from govern.kernel.actor import Capacity, Role
from govern.people.interests.rules import InterestKind
from govern.voting.discussion.actions import amendments
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.mailbox import Mailbox
from tests.support.motions import TEXT, YEAR, announced, propose, speaker, tie

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
MONTH = YEAR.replace("year", "month")


@pytest.fixture
def house(app, at_d):
    return story.found(members=["M01", "M02", "M03"], weights=False)


def enter_for(house, forum, mover):
    return amendments.propose_amendment(
        house.staff, forum, clause_key="/1", new_text=MONTH, reason="By letter", mover=mover
    )


@pytest.mark.reads_back("mail:amendment-proposed")
def test_the_secretariat_hears_of_a_new_amendment(house):
    forum = announced(house)
    made = propose(house, forum, MONTH)
    mail = Mailbox().one("amendment-proposed")
    assert mail.to == house.staff_user.email
    mail.says("Member M01", "checked every year", "checked every month", "It reads better")
    assert f"/votes/{forum.vote.id}/amendments/{made.id}" in mail.button


def test_nobody_hears_of_their_own_act(house):
    forum = announced(house)
    enter_for(house, forum, "Member M02")
    assert Mailbox().take("amendment-proposed") == []
    amendments.withdraw_amendment(speaker(house, "M01"), forum, propose(house, forum, "", key="/2"))
    assert Mailbox().take("amendment-settled") == []


def test_nobody_with_a_conflict_of_interest_hears_of_an_amendment(house):
    tie(house, "M03", InterestKind.SUPPLIER, code="L3")
    factories.appointment(house.delegates["M03"], Capacity.STAFF, Role.SECRETARIAT)
    line = SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})
    vote = story.prepare(house, story.adopt(house, story.simple()), text=TEXT, subjects=[line])
    announce_vote(house.staff, vote)
    propose(house, get_forum(vote.id), MONTH)
    assert Mailbox().one("amendment-proposed").to == house.staff_user.email


@pytest.mark.reads_back("mail:amendment-settled")
def test_a_member_hears_who_withdrew_the_amendment_entered_for_it_and_why(house):
    forum = announced(house)
    amendments.withdraw_amendment(house.staff, forum, enter_for(house, forum, "member m02"), reason="Out of order.")
    mail = Mailbox().one("amendment-settled")
    assert mail.to == house.delegates["M02"].email
    assert mail.facts["Withdrawn by"] == house.staff.signature
    mail.says("Out of order.")


def test_an_acceptance_is_told_to_its_author_and_to_the_author_of_a_rival(house):
    forum = announced(house)
    made = propose(house, forum, MONTH)
    propose(house, forum, YEAR.replace("year", "week"), code="M02")
    amendments.accept_amendment(house.staff, forum, made)
    box = Mailbox()
    accepted = box.one("amendment-settled", to=house.delegates["M01"].email)
    assert accepted.facts["Accepted by"] == house.staff.signature
    lapsed = box.one("amendment-settled", to=house.delegates["M02"].email)
    assert lapsed.subject.startswith("Your amendment has lapsed")
    assert lapsed.facts["Text changed by"] == house.staff.signature


@pytest.mark.parametrize(("choice", "fate"), [(story.YES, "has been adopted"), (story.NO, "has not been adopted")])
def test_the_result_of_a_vote_reaches_the_author_once_and_names_the_body(house, choice, fate):
    forum = announced(house)
    vote = story.open_now(house, amendments.put_amendment_to_vote(house.staff, forum, propose(house, forum, MONTH)))
    story.cast_all(house, vote, choice)
    Mailbox().take()
    with story.after_closing(vote):
        declare(house.staff, vote)
        (mail,) = Mailbox().take(to=house.delegates["M01"].email)
    assert fate in mail.subject
    assert mail.facts["Decided by"] == house.assembly.name
