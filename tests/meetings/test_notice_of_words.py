"""Whoever stays away from a meeting can rely on the words that went out with its call."""

from datetime import date

import pytest

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.voting import FloorMotion, put_to_vote
from govern.voting.bylaws.actions.versions import ProfileDraft
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import change_profile
from govern.voting.votes.actions.proposals import draft_with_motion
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.lifecycle import Room
from tests.support.assembly import NAMES, RULE, Assembly
from tests.support.moving_in import stored

pytestmark = pytest.mark.ci

OPEN = ("Put to the vote", "Show of hands")
COUNT = ("Mark the rest in favour", "Close and count")
WAIVED = "Every voter was present and agreed"


@pytest.fixture
def hall(app, at_d):
    """Item 4 has a vote under a rule that asks for seven days of notice, and the call gave ten."""
    made = Assembly(app)
    made.strict = made.adopt("strict", Terms(notice_days=7))
    made.prepare(4, "Article 4", "Article 4 is deleted.", made.strict)
    made.call()
    made.mark(*NAMES[:-1])
    return made


def reword(hall):
    motion = get_motion(hall.votes(4)[0].motion_id)
    revise_motion(hall.house["staff"], motion, title=motion.title, text="Six years in office.", mover="", subjects=[])


def test_words_changed_or_added_after_the_call_are_not_opened(hall):
    reword(hall)
    hall.prepare(3, "Article 9", "Article 9 is deleted.", hall.strict)
    for item in (3, 4):
        assert "requires you to give notice" in hall.press(hall.block(item), *OPEN)


def test_from_the_floor_only_the_words_of_the_agenda_have_notice(hall):
    def move(words):
        with hall.at():
            motion = FloorMotion(words, words, get_profile(hall.strict))
            return put_to_vote(hall.house["staff"], hall.item(2), Room.HANDS, motion)

    with pytest.raises(RuleBrokenError, match="requires you to give notice"):
        move("The association is dissolved")
    db.session.rollback()
    assert move("Discharge of the board").opens_at


@pytest.mark.slow
def test_everybody_together_can_do_without_notice_and_the_papers_say_so(hall):
    reword(hall)
    assert "in person: Clinic M09" in hall.press(hall.block(4), *OPEN, waives_notice="y")
    assert hall.votes(4)[0].opens_at is None
    hall.mark(NAMES[-1])
    hall.press(hall.press(hall.block(4), *OPEN, waives_notice="y"), *COUNT)
    number = stored(Decision)[0].number
    for address in ("~/minutes", f"/decisions/{number}/certificate", "/votes/1/certificate"):
        assert WAIVED in hall.get(address).text, address


def test_words_that_had_their_notice_need_no_consent(hall):
    hall.press(hall.press(hall.block(4), *OPEN, waives_notice="y"), *COUNT)
    assert (stored(Decision)[0].outcome, hall.votes(4)[0].notice_waived) == ("adopted", False)


def test_a_rule_adopted_after_its_planned_day_can_be_counted_again(hall):
    planned = date(2026, 1, 1)
    given = {"counting": "heads", "opening_days": 14, "review_days": 0, "source": "", "in_force_from": planned}
    draft = ProfileDraft(code="ordinary", name="New", body=hall.meeting.body, rule=RULE, **given)
    draft_with_motion(hall.house["staff"], draft, planned)
    attach_vote(hall.house["staff"], hall.item(3), stored(Vote)[-1].id)
    hall.press(hall.block(3), *OPEN, *COUNT)
    [first] = hall.votes(3)
    assert "when it is adopted" in first.text
    with hall.at():
        assert put_to_vote(hall.house["staff"], hall.item(3), Room.HANDS, first, miscount="One too many").opens_at


def test_putting_the_words_back_brings_their_notice_back(hall):
    reword(hall)
    motion = get_motion(hall.votes(4)[0].motion_id)
    for title, has_notice in (("Article 5", False), ("Article 4", True)):
        revise_motion(hall.house["staff"], motion, title=title, text="Article 4 is deleted.", mover="", subjects=[])
        assert (hall.votes(4)[0].announced_at is not None) == has_notice
    hall.press(hall.block(4), *OPEN, *COUNT)
    assert stored(Decision)[0].outcome == "adopted"


def test_the_agenda_marks_a_vote_under_another_rule_until_the_called_one_is_back(hall):
    other = hall.adopt("other", Terms(notice_days=7))
    for rule, is_changed in ((other, True), (hall.strict, False)):
        change_profile(hall.house["staff"], hall.votes(4)[0], get_profile(rule))
        db.session.commit()
        assert ('id="changed-1"' in hall.get("~", hall.client(NAMES[0])).text) == is_changed
    hall.press(hall.block(4), *OPEN, *COUNT)
    assert stored(Decision)[0].outcome == "adopted"


def test_after_the_meeting_the_draft_minutes_say_that_a_vote_was_not_held(hall):
    assert "not open yet" in hall.get("~/minutes").text
    hall.post("~/end")
    minutes = hall.get("~/minutes").text
    assert "was not held" in minutes
    assert "not open yet" not in minutes
