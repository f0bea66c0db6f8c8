"""A meeting that is written up afterwards adopts a standard."""

from contextlib import ExitStack
from datetime import timedelta

import pytest
from lxml import html

from govern import database
from govern.extensions import db
from govern.meetings.models import ItemVote
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.rules.lifecycle import MinutesState
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.minuted import Shortfall
from tests.support.bills import fill
from tests.support.decided import confirm
from tests.support.documents import as_upload, care_code, shown_document
from tests.support.facts_page import Facts
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored
from tests.support.online import adopt_rule
from tests.support.pages import has, refusal
from tests.support.paper import enter, record
from tests.support.revisions import Story

pytestmark = pytest.mark.ci

MINUTES = "The code was adopted unanimously."


@pytest.fixture
def story(lite_app, at_d):
    with ExitStack() as stack:
        yield Story(stack, document=care_code())


def write_up(story, body_id=None):
    body_id = body_id or story.cluster.assembly_id
    day = today_here() - timedelta(days=2)
    form = {"body": body_id, "title": "Meeting", "day": day, "starts": "9:00", "ends": "10:00"}
    answer = story.office.post("/meetings/record", data=form | {"text": MINUTES})
    return Facts(story.office, int(answer.location.split("/")[2]))


def press_adopted(story):
    page = story.page()
    assert f'formaction="{story.draft}/on-paper"' in page.text
    _action, data = fill(page, "source-form")
    return story.office.post(f"{story.draft}/on-paper", data=data)


def record_adoption(story):
    answer = press_adopted(story)
    assert answer.status_code == 303, refusal(answer)
    assert has(story.office.get(answer.location), "to-minutes")
    record(
        story.office,
        story.cluster.chair.client(),
        kind="standard",
        draft=story.course.edition.id,
        body=story.cluster.assembly_id,
        minutes=MINUTES.encode(),
        decided_on=today_here(),
    )


def test_a_standard_that_is_adopted_on_paper_is_quoted_in_plain_words(story):
    mailbox = Mailbox()
    record_adoption(story)
    assert story.course.adoptions
    mail = mailbox.one("paper-vote", to=story.delegate.email)
    mail.says("El documento", "todos los asociados")
    mail.never_says("SHA-256", "**")


def test_a_vote_that_nobody_knows_of_gives_way_to_the_decision_on_paper(story):
    story.move()
    revised = care_code(hours=9)
    story.bring(revised)
    record_adoption(story)
    assert shown_document(story.member, "/standards/CARE")[1] == revised
    assert [vote.recorded for vote in stored(Vote)] == [True]


def test_a_vote_with_an_annex_stays(story):
    story.move()
    story.press(f"/papers/on/motion-{story.motion.id}", files=as_upload(b"The list of clinics"))
    assert "remove its other documents" in refusal(press_adopted(story))
    assert shown_document(story.office, story.vote)[1] == care_code()


def minute(story, chosen=None):
    facts = write_up(story)
    facts.press("present")
    key = facts.mark("Decision", "The code", heading="The code")
    facts.send(**{f"{key}-matter": chosen or f"standard-{story.course.edition.id}"})
    return facts.meeting


@pytest.mark.slow
@pytest.mark.parametrize("days_of_notice", [None, 1, 40], ids=["draft", "late comments", "noticed"])
def test_the_minutes_put_a_standard_in_force(story, days_of_notice):
    if days_of_notice:
        story.announce()
        assert "/on-paper" not in story.page().text
    story.wait(days=(days_of_notice or 0) + 2)
    meeting = minute(story, f"vote-{story.course.vote.id}" if days_of_notice else None)
    confirm(story.cluster.chair.client(), meeting)
    assert shown_document(story.member, "/standards/CARE")[1] == care_code()
    [decision] = stored(Decision)
    assert list(decision.stated.shortfalls) == ([] if days_of_notice == 40 else [Shortfall.NOTICE_UNKNOWN])


@pytest.mark.slow
def test_the_minutes_are_no_way_round_a_period_for_comments_that_govern_began(story):
    database.set_mode(database.WRITE)
    adopt_rule(story.cluster, purpose="standard", consultation_days=14)
    story.announce()
    story.wait(days=3)
    meeting = minute(story, f"vote-{story.course.vote.id}")
    assert "the required notice was not given" in story.office.get(f"/meetings/{meeting}/decisions").text


def test_a_board_is_not_asked_about_standards_that_the_assembly_has_a_rule_for(story):
    database.set_mode(database.WRITE)
    adopt_rule(story.cluster, purpose="standard")
    facts = write_up(story, story.cluster.board_id)
    key = facts.mark("Decision", "The code")
    assert f"{key}-text" in facts.page().text
    assert not html.fromstring(facts.page().text).xpath(f"//select[@name='{key}-matter']")


@pytest.mark.slow
def test_a_decision_in_the_minutes_is_not_entered_again_on_paper(story):
    story.wait(days=2)
    meeting = minute(story, "none")
    confirm(story.cluster.chair.client(), meeting)
    minuted = stored(Decision)[0].number
    fields = {"kind": "standard", "draft": story.course.edition.id, "body": story.cluster.assembly_id}
    fields |= {"decided_on": today_here() - timedelta(days=2)}
    assert "Add the decision to its minutes" in refusal(enter(story.office, number="", **fields))
    database.set_mode(database.WRITE)
    get_meeting(meeting).minutes_state = MinutesState.APPROVED
    db.session.commit()
    for number in (minuted, ""):
        assert minuted in refusal(enter(story.office, number=number, **fields))


@pytest.mark.slow
def test_a_draft_that_was_chosen_by_mistake_leaves_the_minutes_with_its_decision(story):
    story.wait(days=2)
    meeting = minute(story)
    story.press("/meetings/decided/1/delete")
    assert stored(ItemVote) == []
    assert "was not held" not in story.office.get(f"/meetings/{meeting}/minutes").text


@pytest.mark.slow
def test_the_minutes_of_an_earlier_meeting_cannot_replace_a_later_edition(story):
    story.wait(days=2)
    record_adoption(story)
    story.begin_edition()
    story.bring(care_code(hours=9))
    facts = write_up(story)
    facts.press("present")
    key = facts.mark("Decision", "The code", heading="The code")
    assert "older decision cannot" in facts.why_refused(**{f"{key}-matter": f"standard-{story.course.edition.id}"})
