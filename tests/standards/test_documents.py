"""A standard is its author's document. Members answer it once, or through a checklist."""

from contextlib import ExitStack
from io import BytesIO

import pytest
from flask import current_app
from lxml import html
from PIL import Image
from pypdf import PdfReader

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.paper_decisions.actions.entering import enter_decision
from govern.paper_decisions.rules import NewDecision
from govern.people.accounts.queries.signed_in import find_actor
from govern.public.models import Publication
from govern.public.rules import Published
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import today_here
from govern.standards.queries.editions import get_draft, list_reviewer_ids
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.reading import read_standard
from govern.voting.votes.rules.main_document import document_of
from tests.support.bills import fill, submit
from tests.support.documents import (
    as_upload,
    care_code,
    file_changes,
    follow_link,
    hash_of,
    last_call,
    open_papers,
    pdf,
    shown_document,
)
from tests.support.edits import post_seen, seen
from tests.support.mailbox import Mailbox
from tests.support.online import press, vote_yes, work
from tests.support.pages import figures_in, flashed, has, leads_to, refusal, tags, text_in, to_do
from tests.support.readback import pdf_text
from tests.support.reviews import letters_seen
from tests.support.revisions import FIRST, LOWER_COVER, Story, rows_of
from tests.support.word_files import drawing, line, saved, word_with_pictures

pytestmark = pytest.mark.ci

CODE = care_code()
STANDARD = "/standards/CARE"
UNDER_CONTENTS = "# Norma\n\n## INDICE\n\nAlcance\n\nEstarán obligados a registrar cada caso."


@pytest.fixture
def begin(lite_app, at_d):
    with ExitStack() as stack:
        yield lambda document=CODE: Story(stack, document=document)


def answer_by_clause(story):
    story.press(f"{story.draft}/answering", checklist="y")


def call_of(story):
    story.open()
    work()
    return last_call(story.delegate)


def comply(story):
    [question] = [each.question for each in story.lines().values()]
    address = f"/standards/commitments/{story.delegate.member_id}/{story.course.standard.id}/1"
    assert post_seen(story.member, address, {"words": question.key, "choice": "kept"}).status_code == 303


def test_members_adopt_the_file_and_answer_once(begin):
    story = begin()
    story.adopt()
    mailbox = Mailbox()
    work()
    news = mailbox.one("standard-in-force", to=story.delegate.email)
    news.says("complies with the whole standard")
    news.never_says("1 clause")
    assert story.states() == {"1": "open"}
    read, file, _amendments = shown_document(story.member, STANDARD)
    assert file == CODE
    assert leads_to(story.member.get(f"/standards/commitments/{story.delegate.member_id}"), read)
    assert story.member.get(f"{STANDARD}/text.md").location == read


def put_under_review(story):
    story.save(reviewers=story.cluster.ministry_id)
    story.open()
    vote_yes(story.cluster.delegates[:7], story.course.vote.id)
    story.wait(days=16)
    work()


def test_everybody_sees_the_ministrys_condition_where_they_read_the_standard(begin):
    story = begin()
    put_under_review(story)
    mailbox = Mailbox()
    press(
        story.cluster.liaison,
        "/reviews/1/letters/new",
        kind="conditions",
        text="Only accredited trainers",
        **letters_seen(1),
    )
    work()
    mailbox.one("standard-in-force", to=story.delegate.email).says("Secretaría de Salud", "Only accredited trainers")
    assert mailbox.take("review-letter", to=story.delegate.email) == []
    paper = story.member.get(f"/standards/editions/{story.course.edition.id}/print").text
    assert ("Only accredited trainers" in paper, "con condiciones" in paper) == (True, True)
    own = f"/standards/commitments/{story.delegate.member_id}"
    for address in (own, f"{own}/{story.course.standard.id}/1"):
        assert "Only accredited trainers" in text_in(story.member.get(address), "reservations")

    db.session.add(Publication(kind=Published.FACE, object_id=0, at=clock.now()))
    db.session.add(Publication(kind=Published.DECISION, object_id=1, at=clock.now()))
    for address in ("/public/standards/CARE", "/public/decisions/2026-001"):
        public = current_app.test_client().get(address)
        assert "Secretaría de Salud" in text_in(public, "reservations")
        assert "Only accredited trainers" not in public.text


@pytest.mark.reads_back("mail:vote-register")
def test_who_heard_that_it_is_in_force_hears_of_a_late_condition_and_of_its_suspension(begin):
    story = begin()
    put_under_review(story)
    press(story.cluster.liaison, "/reviews/1/letters/new", kind="agrees", **letters_seen(1))
    work()
    story.wait(days=40)
    mailbox = Mailbox()
    mailbox.take()
    press(
        story.cluster.liaison,
        "/reviews/1/letters/new",
        kind="conditions",
        text="Only accredited trainers",
        **letters_seen(1),
    )
    mailbox.one("review-letter", to=story.delegate.email).says("Only accredited trainers")

    own = f"/standards/commitments/{story.delegate.member_id}"
    assert own in to_do(story.member.get("/"))
    entry = {"reason": "A clinic has appealed.", "effective_on": "2027-01-10"}
    story.press("/decisions/2026-001/acts/new", kind="stayed", **entry)
    for reader in (story.delegate, story.cluster.liaison, story.cluster.chair):
        mailbox.one("vote-register", to=reader.email).says("2026-001 is suspended", "10 Jan 2027", entry["reason"])
    work()
    assert own not in to_do(story.member.get("/"))
    assert tags(story.member.get(STANDARD), "editions") == ["bad"]
    story.press("/register-acts/1/end", reason="The appeal failed.", effective_on="2027-02-01")
    mailbox.one("vote-register", to=story.delegate.email).says(
        "The suspension of decision", "has been lifted", "1 Feb 2027"
    )


def test_it_binds_only_whom_she_says(begin):
    story = begin()
    story.save(binds="only:SOC")
    story.bring(care_code(hours=24))
    story.move()
    assert [clause.binds for clause in read_clauses(story.motion.text)] == [("SOC",)]


def test_the_second_person_reads_a_document_that_was_adopted_on_paper(begin):
    story = begin()
    chair = story.cluster.chair.client()
    read, _file, _amendments = shown_document(story.office, story.draft)
    assert chair.get(read).status_code == 403
    entry = NewDecision(
        story.cluster.assembly_id, today_here(), "3", draft_kind="standard", draft_id=story.course.edition.id
    )
    database.set_mode(database.WRITE)
    paper_vote = enter_decision(find_actor(story.cluster.secretary.id, "staff"), entry)
    page = f"/votes/on-paper/{paper_vote.id}"
    assert leads_to(chair.get(page), read)
    assert chair.get(read).status_code == 200
    assert story.member.get(read).status_code == 403


def test_a_ministry_can_print_a_word_file(begin):
    story = begin()
    story.open()
    brief = story.office.get(f"/reviews{story.vote}/departments/{story.cluster.ministry_id}/pdf")
    assert "Doctor on call" in pdf_text(brief.data)


def test_only_drafters_read_a_draft_and_a_replaced_one_is_gone(begin):
    story = begin()
    read, _file, _amendments = shown_document(story.office, story.draft)
    assert [story.member.get(each).status_code for each in (read, read.removesuffix("/read"))] == [403, 403]
    story.announce()
    story.wait(minutes=1)
    story.bring(care_code(hours=9))
    waiting, _file, _amendments = shown_document(story.office, story.draft)
    assert story.member.get(waiting).status_code == 403
    assert shown_document(story.member, story.vote)[1] == CODE
    story.press(f"{story.draft}/discard")
    assert set(db.session.scalars(db.select(Attachment.sha256))) == {hash_of(CODE)}


@pytest.mark.reads_back("pdf:standards/edition_paper.html")
@pytest.mark.parametrize("kind", ["pdf", "word"])
def test_the_pdf_of_a_standard_has_the_document_behind_its_amendments(begin, kind):
    picture = saved(Image.new("RGB", (40, 40), "red"))
    as_word = word_with_pictures(line("Members must wash.") + drawing(1), picture)
    story = begin(pdf(["Members must wash."]) if kind == "pdf" else as_word)
    story.announce()
    story.amend_document("page 1", "Twice a day")
    story.adopt()
    words = pdf_text(story.member.get(f"{story.draft}/pdf").data)
    assert 0 < words.index("Twice a day") < words.index("Members must wash.")
    [source] = html.fromstring(story.member.get(f"{story.draft}/print").text).xpath("//main//img/@src")
    assert story.member.get(source).status_code == 200


def test_a_word_file_that_is_too_long_to_print_is_inside_the_pdf(begin):
    document = care_code(more=line("Members must wash.") * 1000)
    story = begin(document)
    story.adopt()
    made = PdfReader(BytesIO(story.member.get(f"{story.draft}/pdf").data))
    assert (len(made.pages), made.attachments["Care code.docx"]) == (1, [document])


def test_another_file_asks_again_and_voters_get_no_count_of_changes(begin):
    story = begin()
    story.announce()
    story.amend_document("1.2", "Ten years")
    story.adopt()
    comply(story)
    story.begin_edition()
    revised = care_code(doctor=("", "X"))
    story.bring(revised)
    assert figures_in(story.page(), "stakes") == ["1"]
    call = call_of(story)
    call.says("Doctor on call · — · X", "may miss changes in tables", "no longer applies", "Ten years", "respond again")
    call.never_says("1 change")
    ballot = story.member.get(story.vote)
    [(compared, _added, both)] = file_changes(ballot)
    assert compared == "words"
    assert [story.member.get(each.removesuffix("/read")).data for each in both] == [CODE, revised]
    assert not has(ballot, "change-count")
    brief = pdf_text(story.office.get(f"/reviews{story.vote}/departments/{story.cluster.ministry_id}/pdf").data)
    assert "Doctor on call · — · X" in brief
    assert "Ten years" in brief
    assert open_papers(follow_link(call), story.vote) == [f"{story.vote}#ballot"] * 3
    story.carry()
    assert story.states() == {"1": "open"}
    assert shown_document(story.member, STANDARD)[1:] == (revised, [])


@pytest.mark.parametrize(("is_amended", "state"), [(False, "kept"), (True, "open")])
def test_the_same_file_keeps_answers_and_amendments_until_it_is_amended(begin, is_amended, state):
    story = begin()
    story.announce()
    story.amend_document("1.2", "Ten years")
    story.adopt()
    comply(story)
    story.begin_edition()
    story.bring(care_code(hours=1))
    story.bring(CODE)
    story.announce()
    if is_amended:
        story.amend_document("1.1", "72 hours")
    story.adopt()
    assert story.states() == {"1": state}
    assert shown_document(story.member, STANDARD)[2] == ["1.2: Ten years", "1.1: 72 hours"][: 1 + is_amended]


def test_an_amendment_that_is_accepted_while_a_file_waits_stays(begin):
    story = begin()
    story.announce()
    revised = care_code(hours=24)
    story.bring(revised)
    story.amend_document("1.2", "Ten years")
    story.save()
    assert shown_document(story.office, story.vote)[1:] == (revised, ["1.2: Ten years"])


def test_a_file_does_not_replace_one_that_its_sender_has_not_seen(begin):
    story = begin()
    action, data = fill(story.page(), "edition-form", file=as_upload(care_code(hours=2)))
    story.bring(care_code(hours=24))
    assert story.office.post(action, data=data).status_code == 422
    assert shown_document(story.office, story.draft)[1] == care_code(hours=24)


def test_no_guess_takes_a_paragraph_off_a_checklist(begin):
    story = begin()
    submit(story.office, story.draft, "edition-form", file=(BytesIO(UNDER_CONTENTS.encode()), "norma.txt"))
    answer_by_clause(story)
    story.move()
    assert list(story.words.values()) == ["Alcance", "Estarán obligados a registrar cada caso."]
    assert "the document takes precedence" in text_in(story.office.get(story.vote), "proposal")


def test_a_table_of_contents_exempts_no_sentence_of_a_typed_text():
    levels = {passage["text"]: passage["level"] for passage in read_standard(UNDER_CONTENTS).passages}
    assert levels == {"Alcance": None, "Estarán obligados a registrar cada caso.": "MUST"}


def test_what_was_just_chosen_stays_and_a_table_on_the_checklist_has_no_signs(begin):
    story = begin()
    chosen = {"title": "Care of guests", "binds": "only:SOC", "reviewers": story.cluster.ministry_id}
    _action, data = fill(story.page(), "source-form", checklist="y", **chosen)
    story.office.post(f"{story.draft}/answering", data=data)
    standard = story.course.standard
    assert (standard.title, list_reviewer_ids(standard)) == ("Care of guests", [story.cluster.ministry_id])
    story.press("/standards/CARE/edit", title="Care of guests", **seen(story.office, "/standards/CARE/edit"))
    story.adopt()
    assert {clause.binds for clause in read_clauses(story.motion.text)} == {("SOC",)}
    listed = text_in(story.member.get("/standards/"), "main")
    assert "Doctor on call · X" in listed
    assert "|" not in listed


def test_a_scan_is_answered_once(begin):
    story = begin(pdf([]))
    answer_by_clause(story)
    assert "cannot create a checklist" in flashed(story.page(), "warn")
    story.move()
    assert list(story.words) == ["1"]


def test_an_amendment_to_the_checklist_prevails_over_the_next_file(begin):
    story = begin()
    answer_by_clause(story)
    story.announce()
    story.amend("1.1", "1.1 Members must send the letter within 72 hours.")
    story.bring(care_code(more=line("1.3 Members must wash.")))
    assert "72" in text_in(story.page(), "put-back")
    story.save()
    [amendment] = shown_document(story.office, story.vote)[2]
    assert amendment.index("48 hours") < amendment.index("72 hours")
    assert (story.words["1.1"], story.words["1.3"]) == (
        "Members must send the letter within 72 hours.",
        "Members must wash.",
    )


def test_she_is_asked_to_check_the_checklist_after_an_amendment_in_free_words(begin):
    story = begin()
    answer_by_clause(story)
    story.announce()
    assert not has(story.office.get(f"{story.vote}/opening"), "check-checklist")
    story.amend_document("1.2", "Delete it")
    assert has(story.office.get(f"{story.vote}/opening"), "check-checklist")


def test_the_next_edition_starts_with_the_last_choice_and_changing_it_names_what_ends(story):
    story.edit("1.2", partner_categories="SOC")
    story.adopt()
    story.comply()
    story.begin_edition()
    submit(story.office, story.draft, "edition-form", file=(BytesIO(FIRST.encode()), "code.txt"))
    story.save(**{"binds-10": "nobody"})
    assert not has(story.page(), "lost-evidence")
    story.press(f"{story.draft}/answering")
    assert text_in(story.page(), "lost-evidence").count("Proof") == 4
    story.open()
    ballot = story.member.get(story.vote)
    assert has(ballot, "answering-changes")
    assert "data-change=" not in ballot.text
    story.carry()
    story.begin_edition()
    story.bring(CODE)
    story.move()
    assert list(story.words) == ["1"]


def test_a_file_in_the_place_of_a_typed_text_keeps_its_amendments_and_names_its_annexes(story):
    story.announce()
    story.amend("2.2", LOWER_COVER)
    story.press(f"/papers/on/motion-{story.motion.id}", files=(BytesIO(care_code(hours=9)), "First draft.docx"))
    story.bring(CODE)
    assert "First draft" in text_in(story.page(), "annexes")
    story.press(f"{story.draft}/answering")
    story.save()
    [amendment] = shown_document(story.office, story.vote)[2]
    assert "250,000" in amendment


def test_pasted_words_cannot_replace_a_document_that_is_a_motion(begin):
    story = begin()
    story.move()
    action, data = fill(story.page(), "edition-form", text=FIRST)
    assert "To replace it, upload a file" in refusal(story.office.post(action, data=data))


@pytest.mark.parametrize("is_revised", [False, True])
def test_ballot_and_call_of_a_typed_standard_name_an_accepted_amendment(story, is_revised):
    story.announce()
    story.wait(minutes=1)
    key = story.amend("2.2", LOWER_COVER)
    if is_revised:
        story.upload(FIRST.replace("nigth", "night"))
        story.save(**{f"amendment-{key}": "keep"})
        story.announce()
    call_of(story).says("EUR 250,000")
    assert list(rows_of(story.member.get(story.vote), "since-draft")) == ["2.1", "2.2"][not is_revised :]


def test_a_typed_text_replaces_the_document_only_until_members_are_given_it(begin):
    story = begin()
    story.upload(FIRST)
    assert document_of(get_draft(story.course.edition.id).text) is None

    story.bring(CODE)
    story.save()
    story.announce()
    _action, data = fill(story.page(), "edition-form")
    assert "To replace it, upload a file" in refusal(story.office.post(story.draft, data=data | {"text": FIRST}))
