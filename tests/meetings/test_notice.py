"""Notice of a vote holds for what was announced: another question, text, subject or rule needs a new one."""

from dataclasses import replace

import pytest

from govern.voting.elections.actions.preparing import revise_contest
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import announce_vote, change_profile
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import contests as options
from tests.support import votes as story

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
TEXT = "The archive moves to the harbour."
ARCHIVE = SubjectDraft("other", "ARC", "The archive")
MOTION = {"title": "Shall the archive move?", "text": TEXT, "mover": "Board", "subjects": [ARCHIVE]}


@pytest.fixture
def house(app, at_d):
    return story.found(board=True)


@pytest.mark.parametrize(
    ("changed", "holds"),
    [
        ({"title": "Shall the archive be sold?"}, False),
        ({"text": "The archive is sold."}, False),
        ({"subjects": [SubjectDraft("other", "LIB", "The library")]}, False),
        ({"title": "Shall the  archive move? ", "text": f"{TEXT}\r\n"}, True),
        ({"mover": "Member M01"}, True),
    ],
)
def test_notice_of_a_motion_holds_while_it_says_the_same(house, changed, holds):
    vote = story.prepare(house, story.adopt(house, story.simple()), **MOTION)
    announce_vote(house.staff, vote)
    revise_motion(house.staff, get_motion(vote.motion_id), **(MOTION | changed))
    assert (vote.announced_at is not None) is holds


def test_notice_holds_under_a_new_version_of_its_rule_and_under_no_other_rule(house):
    vote = story.prepare(house, story.adopt(house, story.simple()), **MOTION)
    announce_vote(house.staff, vote)
    change_profile(house.staff, vote, story.adopt(house, story.simple("2/3")))
    assert vote.announced_at is not None
    change_profile(house.staff, vote, story.adopt(house, story.simple(), code="board", body=house.board))
    assert vote.announced_at is None


def test_notice_of_an_election_holds_when_somebody_is_nominated_and_not_when_the_seats_change(house):
    vote = options.prepare(house, options.board_election(house))
    announce_vote(house.staff, vote)
    asked = get_contest(vote.id).draft
    asked = replace(
        asked, options=[*asked.options, OptionDraft("Iva Moll", college="II")], public_input="Lot of Friday"
    )
    revise_contest(house.staff, vote, asked)
    assert vote.announced_at is not None
    revise_contest(house.staff, vote, replace(asked, seats=1, reserved={"II": 1}))
    assert vote.announced_at is None


def test_notice_of_a_choice_between_projects_does_not_hold_for_another_cost(house):
    projects = [OptionDraft("Ramp", cost_minor=400_00), OptionDraft("Garden", cost_minor=300_00)]
    asked = ContestDraft(OptionKind.PROJECTS, Method.EQUAL_SHARES, projects, budget_minor=500_00)
    vote = options.prepare(house, asked)
    announce_vote(house.staff, vote)
    revise_contest(house.staff, vote, asked)
    assert vote.announced_at is not None
    revise_contest(house.staff, vote, replace(asked, options=[projects[0], replace(projects[1], cost_minor=1)]))
    assert vote.announced_at is None
