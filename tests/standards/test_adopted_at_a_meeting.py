"""A meeting that is written up afterwards adopts a standard."""

from contextlib import ExitStack
from datetime import timedelta

import pytest

from govern import database
from govern.extensions import db
from govern.meetings.actions.agenda import add_minuted_item
from govern.meetings.actions.item_votes import link_vote
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.votes import list_motions_to_settle
from govern.people.accounts.queries.signed_in import find_actor
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision, Vote
from tests.support.bills import fill
from tests.support.decided import confirm
from tests.support.documents import as_upload, care_code, shown_document
from tests.support.facts_page import Facts
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored
from tests.support.pages import has, leads_to, refusal
from tests.support.paper import record
from tests.support.revisions import Story

MINUTES = "The code was adopted unanimously."


@pytest.fixture
def story(lite_app, at_d):
    with ExitStack() as stack:
        yield Story(stack, document=care_code())


def write_up(story):
    day = today_here() - timedelta(days=2)
    form = {"body": story.cluster.assembly_id, "title": "Assembly", "day": day, "starts": "9:00", "ends": "10:00"}
    answer = story.office.post("/meetings/record", data=form | {"text": MINUTES, "guided": "y", "as_document": "y"})
    return Facts(story.office, int(answer.location.split("/")[2]))


def press_adopted(story):
    page = story.page()
    assert f'formaction="{story.draft}/on-paper"' in page.text
    _action, data = fill(page, "source-form")
    return story.office.post(f"{story.draft}/on-paper", data=data)


def record_adoption(story, **fields):
    answer = press_adopted(story)
    assert answer.status_code == 303, refusal(answer)
    assert "add the decision to the minutes" not in story.office.get(answer.location).text
    record(
        story.office,
        story.cluster.chair.client(),
        kind="standard",
        draft=story.course.edition.id,
        body=story.cluster.assembly_id,
        minutes=MINUTES.encode(),
        competition="y",
        **{"decided_on": today_here()} | fields,
    )


def test_a_decision_in_the_minutes_leads_to_the_draft(story):
    facts = write_up(story)
    assert not has(facts.page(), "waiting-drafts")
    facts.mark("Decision", "The code")
    assert leads_to(facts.page(), story.draft, "waiting-drafts")

    mailbox = Mailbox()
    record_adoption(story)
    assert story.course.adoptions
    assert not has(facts.page(), "waiting-drafts")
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


@pytest.mark.slow
def test_a_motion_of_which_members_had_notice_is_chosen_in_the_minutes(story):
    story.announce()
    assert "/on-paper" not in story.page().text
    story.wait(days=40)
    facts = write_up(story)
    facts.press("present")
    key = facts.mark("Decision", "The code", heading="The code")
    assert "prepared motion" in facts.why_refused()
    facts.send(**{f"{key}-vote": story.course.vote.id})
    confirm(story.cluster.chair.client(), facts.meeting)
    assert story.course.adoptions
    assert len(stored(Decision)) == 1


def test_a_motion_without_notice_is_offered_only_once_it_is_on_the_agenda(story):
    story.move()
    facts = write_up(story)
    key = facts.mark("Decision", "The code")
    assert f"{key}-vote" not in facts.page().text
    assert leads_to(facts.page(), story.draft, "waiting-drafts")

    vote = story.course.vote
    secretary = find_actor(story.cluster.secretary.id, "staff")
    database.set_mode(database.WRITE)
    link_vote(secretary, add_minuted_item(secretary, get_meeting(facts.meeting), "The code"), vote)
    db.session.commit()
    assert [motion.id for motion in list_motions_to_settle(get_meeting(facts.meeting))] == [vote.id]
