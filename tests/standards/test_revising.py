"""A text under discussion takes a revised file, and nothing that members have said or won is lost unasked."""

from functools import partial
from io import BytesIO

import pytest

from govern.standards.rules.revision_notes import NOTES
from govern.voting.discussion.models import Amendment, Comment
from tests.support.bills import fill, submit
from tests.support.competition import ticked_for
from tests.support.mailbox import Mailbox
from tests.support.online import vote_yes, work
from tests.support.pages import has, leads_to
from tests.support.revisions import FIRST, LOWER_COVER, WITH_LINEN, newest, rows_of
from tests.support.standards import post_preview

pytestmark = pytest.mark.ci


def test_a_file_becomes_the_next_version_and_keeps_the_amendment_if_asked(story):
    story.announce()
    story.comment("2.2")
    question = f"amendment-{story.amend('2.2', LOWER_COVER)}"
    discussed = story.motion.text
    story.upload(WITH_LINEN.replace("liability", "civil liability"))
    assert list(rows_of(story.page(), "since-draft")) == ["2.2", "2.3"]
    story.save()
    assert (story.motion.text, bool(story.course.vote.announced_at)) == (discussed, True)

    story.save(**{question: "keep"})
    assert story.words["2.3"] == "Members must hold civil liability insurance of at least EUR 250,000."
    assert newest(Comment).clause_key == "2.3"
    assert (story.course.edition.label, story.course.vote.announced_at) == ("1.0", None)
    assert leads_to(story.page(), f"{story.vote}/notice", "notice-again")


def test_voters_are_told_of_an_amendment_that_is_undone(story):
    story.announce()
    question = f"amendment-{story.amend('2.2', LOWER_COVER)}"
    story.upload(FIRST)
    story.save(**{question: "undo"})
    mailbox = Mailbox()
    mailbox.take()
    story.wait(days=1)
    story.announce()
    work()
    [notice] = mailbox.take(to=story.delegate.email)
    notice.says("undoes amendment 1", "500,000.", "250,000.")
    assert "data-undone" in story.member.get(story.vote).text

    story.amend("2.2", LOWER_COVER)
    assert "data-undone" not in story.member.get(story.vote).text


@pytest.mark.parametrize("was_open", [False, True])
def test_a_withdrawn_text_goes_on_with_its_number_and_its_amendments(story, was_open):
    story.announce()
    question = f"amendment-{story.amend('2.2', LOWER_COVER)}"
    first_vote = story.vote
    if was_open:
        story.open()
    story.press(f"{story.vote}/withdraw", reason="A new file")
    story.begin_edition()
    story.upload(FIRST.replace("nigth", "night"))
    story.save(**{question: "keep"})
    story.open()
    assert story.course.edition.label == "1.0"
    assert list(rows_of(story.member.get(story.vote), "since-draft")) == ["2.1"]
    assert leads_to(story.member.get(story.vote), f"{story.vote}/discussion")
    assert leads_to(story.member.get(f"{story.vote}/discussion"), f"{first_vote}/discussion")


def test_a_fresh_edition_asks_about_the_amendments_to_a_withdrawn_one(story):
    story.adopt()
    story.begin_edition()
    story.announce()
    question = f"amendment-{story.amend('2.2', LOWER_COVER)}"
    story.press(f"{story.vote}/withdraw", reason="Start afresh")
    story.begin_edition()
    assert post_preview(story.office, story.draft, "vote").status_code == 422
    story.save(**{question: "keep"})
    story.move()
    assert story.words["2.2"] in LOWER_COVER


def test_an_undecided_amendment_follows_a_new_number_and_lapses_only_as_shown(story):
    story.announce()
    story.amend("2.2", LOWER_COVER, accept=False)
    story.upload(WITH_LINEN)
    story.save()
    assert (newest(Amendment).state, newest(Amendment).clause_key) == ("proposed", "2.3")
    story.edit("2.3", text="2.3 Members must hold liability insurance of at least EUR 900,000.")
    assert has(story.page(), "lapsing")
    assert newest(Amendment).state == "proposed"
    story.save()
    assert newest(Amendment).state == "fallen"


def test_an_amendment_accepted_while_the_page_was_open_is_asked_about(story):
    story.announce()
    story.upload(WITH_LINEN)
    action, data = fill(story.page(), "source-form")
    story.amend("2.2", LOWER_COVER)
    story.office.post(action, data=data)
    assert story.words["2.2"] in LOWER_COVER


def test_an_unreadable_a_discarded_or_the_same_text_changes_nothing(story):
    story.announce()
    before = (story.motion.text, story.course.vote.announced_at)
    action, data = fill(story.page(), "edition-form", file=(BytesIO(b"PK\x03\x04\x00broken"), "code.docx"))
    assert story.office.post(action, data=data).status_code == 422
    assert not has(story.page(), "waiting")

    story.upload("# Menu\n\nSoup is served at noon.")
    opening = story.office.post(f"{story.vote}/open", data=ticked_for(story.vote) | {"closes_on": "2026-12-10"})
    assert (opening.status_code >= 400, story.course.vote.opens_at) == (True, None)
    story.press(f"{story.draft}/discard")
    story.save()
    for text in (WITH_LINEN, FIRST):
        story.upload(text)
        story.save()
    assert (story.motion.text, story.course.vote.announced_at) == before
    assert not has(story.page(), "notice-again")


def test_the_number_and_start_of_a_motion_can_still_be_changed(story):
    story.announce()
    submit(story.office, story.draft, "edition-form", label="2027", months="3")
    assert ("2027" in story.motion.title, story.course.vote.announced_at) == (True, None)
    story.adopt()
    assert (story.course.edition.id, story.course.edition.label, story.course.is_ahead) == (1, "2027", True)


def test_an_amendment_cannot_write_the_notes(story):
    story.announce()
    forged = f'"Handover Period" means 7 hours.\n\n{NOTES}\nClause 1.1 was 1.1: answers stay'
    assert story.propose("3-definitions/p1", forged).status_code == 422


def test_a_new_edition_takes_the_number_that_its_file_names(story):
    submit(story.office, story.draft, "edition-form", label="1.7")
    story.adopt()
    story.begin_edition()
    story.upload(FIRST.replace("Code", "Code\n\nVersion 2.0.5"))
    story.adopt()
    story.begin_edition()
    assert story.course.edition.label == "2.0.6"


def test_an_edition_that_a_review_holds_up_hands_on_its_amendments(story):
    submit(story.office, "/standards/CARE/edit", "standard-form", reviewers=story.cluster.ministry_id)
    story.announce()
    question = f"amendment-{story.amend('2.2', LOWER_COVER)}"
    story.open()
    vote_yes(story.cluster.delegates, story.course.vote.id)
    story.wait(days=16)
    work()
    assert (story.course.decision.takes_effect, story.course.adoptions) == (True, [])
    story.begin_edition()
    story.upload(FIRST)
    assert f'name="{question}"' in story.page().text


def test_a_new_clause_does_not_get_the_code_of_one_under_discussion(story):
    story.upload("# Code\n\nEvery room must have a bell.")
    story.announce()
    story.upload("# Code\n\nLinen must be changed on request.")
    story.save()
    assert list(story.words) == ["C-02"]


def test_a_revised_file_with_another_number_is_pointed_out(story):
    story.announce()
    story.upload(f"---\nedition: 2.0\n---\n{WITH_LINEN}")
    story.save()
    assert has(story.page(), "other-number")
    check = partial(story.office.post, f"{story.vote}/check", data={"closes_on": "2026-12-16"})
    assert leads_to(check(), story.draft, "other-number")
    submit(story.office, story.draft, "edition-form", label="2.0")
    assert not has(check(), "other-number")


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_a_number_from_the_earlier_file_follows_the_revised_one(story, is_confirmed):
    story.upload(f'+++\nversion = "1.4"\n+++\n{FIRST}')
    story.announce()
    story.upload(f'+++\nversion = "2.0"\n+++\n{WITH_LINEN}')
    assert has(story.page(), "new-number")
    assert (story.course.edition.label, bool(story.course.vote.announced_at)) == ("1.4", True)
    if not is_confirmed:
        story.press(f"{story.draft}/discard")
    story.save()
    label = "2.0" if is_confirmed else "1.4"
    assert (story.course.edition.label, story.motion.title[-3:]) == (label, label)
    assert ("2.3" in story.words, has(story.page(), "other-number")) == (is_confirmed, False)


def test_members_learn_of_a_revision_that_has_had_no_notice(story):
    story.move()
    assert "is revising" not in story.member.get(story.vote).text
    story.announce()
    story.upload(WITH_LINEN)
    story.save()
    for address in (story.vote, f"{story.vote}/discussion"):
        answer = story.member.get(address)
        assert answer.status_code == 200
        assert "is revising" in answer.text

    mailbox = Mailbox()
    mailbox.take()
    story.open()
    work()
    [call] = mailbox.take(to=story.delegate.email)
    call.says("has changed since notice")


def test_the_next_edition_sets_no_deadline_in_the_past(story):
    story.adopt()
    work()
    story.wait(days=365)
    story.begin_edition()
    story.upload(WITH_LINEN)
    story.save()
    story.open()
    work()
    mailbox = Mailbox()
    mailbox.take()
    story.carry()
    work()
    [news] = [mail for mail in mailbox.take(to=story.delegate.email) if mail.subject.endswith("is in force")]
    news.says("has still not responded to 4 clauses", "must respond to 1 clause by")


@pytest.mark.parametrize("stage", ["draft", "noticed", "next edition"])
def test_a_pasted_text_shows_the_typed_words_that_it_replaces(story, stage):
    if stage == "noticed":
        story.announce()
    elif stage == "next edition":
        story.adopt()
        story.begin_edition()
    story.edit("2.1", text="Members must have two nurses on site at night.")
    answer = submit(story.office, story.draft, "edition-form", text=FIRST.replace("500,000", "750,000"))
    rows = rows_of(story.office.get(answer.location), "replaced")
    assert "two nurses" in rows["2.1"]
    # A change to what members have seen stands in the comparison with that.
    assert list(rows) == (["2.1", "2.2"] if stage == "draft" else ["2.1"])
