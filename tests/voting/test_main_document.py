"""A yes-or-no vote on its author's file: what is taken, what voters get, and what they hear of changes."""

from io import BytesIO

import pytest
from lxml import html
from pypdf.annotations import Link, Text

from govern import database
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import in_cluster_language
from govern.services.files.models import FileContent
from govern.services.viewer.models import Rendering
from govern.texts.files import read_layout
from govern.voting.discussion.models import Amendment
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.decisions import find_decision_of
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.main_document import (
    TO_EARLIER_FILE,
    DocumentAmendment,
    MainDocument,
    document_of,
    in_words,
    with_document,
)
from tests.support.bills import fill, submit
from tests.support.competition import ticked_for
from tests.support.documents import (
    BLACK_BAR,
    as_upload,
    care_code,
    file_changes,
    follow_link,
    hash_of,
    last_call,
    open_papers,
    pdf,
    shown_document,
    with_annotation,
)
from tests.support.online import adopt_rule, instant, key_in, on, open_until, press, read_english, vote_yes, work
from tests.support.pages import has, leads_to, refusal, text_in
from tests.support.readback import pdf_text
from tests.support.revisions import newest
from tests.support.small_cluster import found_small_cluster
from tests.support.word_files import line, word

pytestmark = pytest.mark.ci

SCAN = pdf([], [])


class Votes:
    def __init__(self):
        self.cluster = found_small_cluster()
        read_english()
        self.rule = adopt_rule(self.cluster)
        self.delegate = self.cluster.delegates[1]

    @property
    def office(self):
        return self.cluster.secretary.client()

    @property
    def member(self):
        return self.delegate.client()

    def post(self, document, **fields):
        data = {"title": "The code", "profile": self.rule} | fields
        if document:
            data["file"] = as_upload(document)
        return self.office.post("/votes/new", data=data)

    def draft(self, document, **fields):
        answer = self.post(document, **fields)
        assert answer.status_code == 303, refusal(answer)
        self.id = key_in(answer)
        self.page = f"/votes/{self.id}"

    def replace(self, document):
        submit(self.office, f"{self.page}/edit", "vote-form", file=as_upload(document))

    def announce(self):
        press(self.cluster.secretary, f"{self.page}/notice")

    def propose(self, query="", **fields):
        page = self.member.get(f"{self.page}/amendments/new{query}")
        [form] = html.fromstring(page.text).xpath("//form[.//input[@name='seen']]")
        return self.member.post(form.action, data=dict(form.form_values()) | fields | {"reason": "Fairer"})

    def accept(self, query="", **fields):
        answer = self.propose(query, **fields)
        assert answer.status_code == 303, refusal(answer)
        press(self.cluster.secretary, f"{answer.location}/accept")

    def call(self):
        open_until(self.cluster, self.id, 20)
        work()
        return last_call(self.delegate)


@pytest.fixture
def votes(lite_app):
    with on(1):
        yield Votes()


def is_stored(content):
    db.session.rollback()
    rendering = db.session.scalar(db.select(Rendering).filter_by(file_sha256=hash_of(content)))
    return db.session.get(FileContent, hash_of(content)) is not None or rendering is not None


def test_ballot_call_dossier_and_certificate_have_the_file(votes):
    document = care_code()
    votes.draft(document)
    votes.call().says("Care code.docx")
    read, file, _amendments = shown_document(votes.member, votes.page)
    assert file == document
    page = votes.member.get(read)
    assert "Doctor on call X" in text_in(page, "document")

    vote_yes(votes.cluster.delegates[:7], votes.id)
    with on(22):
        work()
        assert get_vote(votes.id).declared_at
        dossier = votes.member.get(f"/decisions/{find_decision_of(votes.id).number}/dossier.pdf")
        assert "Doctor on call" in pdf_text(dossier.data)
        certificate = votes.office.get(f"{votes.page}/certificate").text
    assert hash_of(document) in certificate.replace(" ", "")


def test_the_mailed_link_opens_the_documents_of_its_vote_and_no_others(votes):
    votes.draft(care_code())
    votes.announce()
    other, _file, _amendments = shown_document(votes.member, votes.page)
    votes.draft(pdf(["Members must wash."]))
    press(votes.cluster.secretary, f"/papers/on/motion-{newest(Motion).id}", files=(BytesIO(b"A form"), "Form.txt"))
    browser = follow_link(votes.call())
    assert open_papers(browser, votes.page) == [f"{votes.page}#ballot"]
    own, _file, _amendments = shown_document(browser, votes.page)
    assert "/sign-in" in browser.get(other).location
    with on(1, hour=11):
        press(votes.cluster.secretary, f"{votes.page}/withdraw", reason="A typo")
        assert "/sign-in" in browser.get(own).location


def test_a_vote_needs_words_or_a_file(votes):
    assert "Text to be voted on" in refusal(votes.post(None))


def test_the_worker_draws_a_long_pdf_and_the_ballot_has_only_its_first_page(votes):
    votes.draft(pdf(*[[f"Page {number}"] for number in range(1, 31)]))
    read, _file, _amendments = shown_document(votes.office, votes.page)
    last_page = read.replace("/read", "/picture?number=30")
    assert has(votes.office.get(read), "undrawn")
    assert votes.office.get(last_page).status_code == 404
    work()
    work()
    assert not has(votes.office.get(read), "undrawn")
    assert votes.office.get(last_page).mimetype == "image/jpeg"
    assert votes.office.get(votes.page).text.count("/picture?") == 1


def test_the_ballot_of_a_long_word_file_is_no_larger_than_that_of_a_short_one(votes):
    sizes = []
    for paragraphs in (60, 600):
        votes.draft(word("".join(line(f"Members keep record {number}. " * 10) for number in range(paragraphs))))
        sizes.append(len(votes.office.get(votes.page).data))
    assert sizes[1] < 1.05 * sizes[0]


@pytest.mark.parametrize(
    ("document", "said"),
    [
        (care_code(more=line("Pay less", look="<vanish/>")), "“Pay less”"),
        (care_code(more="<p><del><r><delText>Pay</delText></r></del></p>"), "tracked changes"),
        (with_annotation(pdf(["Fees"]), Text(rect=(1, 1, 9, 9), text="Too high")), "a comment on page 1"),
        (
            pdf(["Greta Wendelin fell."], over=BLACK_BAR),
            "page 1 that can still be copied. For example: “Greta Wendelin”",
        ),
        (b"\x89PNG\r\n\x1a\n", "Choose a Word"),
        (b"%PDF-1.7 broken", "damaged"),
        (b"%PDF" + bytes(21 * 1024 * 1024), "20 MB"),
    ],
    ids=["hidden", "tracked", "commented", "covered", "photo", "damaged", "large"],
)
def test_a_file_that_cannot_be_voted_on_is_refused_and_leaves_the_draft(votes, document, said):
    first = with_annotation(pdf(["Fees"]), Link(rect=(1, 1, 9, 9), url="https://example.org"))
    votes.draft(first)
    action, data = fill(votes.office.get(f"{votes.page}/edit"), "vote-form", file=as_upload(document), title="Other")
    answer = votes.office.post(action, data=data)
    assert said in refusal(answer)
    answer.request.input_stream.close()  # the test client keeps a large body in a temporary file
    assert shown_document(votes.office, votes.page)[1] == first
    assert newest(Motion).title == "The code"


def test_an_annex_with_a_tracked_change_is_taken_only_once_that_is_meant(votes):
    votes.draft(care_code())
    address = f"/papers/on/motion-{newest(Motion).id}"
    annex = care_code(more="<p><del><r><delText>We would go up to 90,000</delText></r></del></p>")
    asked = votes.office.post(address, data={"files": as_upload(annex)})
    assert "“We would go up to 90,000”" in refusal(asked)
    [answer] = html.fromstring(asked.text).xpath("//*[@name='as_it_is']/@value")
    other = care_code(more=line("Pay less", look="<vanish/>"))
    assert "“Pay less”" in refusal(votes.office.post(address, data={"files": as_upload(other), "as_it_is": answer}))
    assert newest(Attachment).sha256 == hash_of(care_code())
    assert votes.office.post(address, data={"files": as_upload(annex), "as_it_is": answer}).status_code == 303
    assert newest(Attachment).sha256 == hash_of(annex)
    without_file = votes.office.post(f"/papers/{newest(Attachment).id}/edit", data={"title": "New", "as_it_is": answer})
    assert "Choose them again" in refusal(without_file)


def test_a_header_that_is_switched_off_keeps_no_file_from_the_vote(votes):
    body = line("Members must wash.") + '<sectPr><headerReference type="even" id="r1"/></sectPr>'
    document = word(body, '<Relationship Id="r1" Target="header1.xml"/>', header1=line("Old template"))
    assert read_layout(document).has_unseen
    votes.draft(document)
    assert "Old template" not in votes.office.get(shown_document(votes.office, votes.page)[0]).text


def test_the_warning_about_competition_reads_the_file_or_says_that_it_cannot(votes):
    votes.draft(care_code(more=line("Members must charge a minimum price.")))
    opening = f"{votes.page}/opening"
    assert "price" in text_in(votes.office.get(opening), "sensitive")
    assert not has(votes.office.get(opening), "unread")
    votes.replace(SCAN)
    assert has(votes.office.get(opening), "unread")


def test_a_draft_that_nobody_was_sent_is_erased_when_it_is_replaced(votes):
    wrong = care_code(more=line("Salaries of the staff"))
    votes.draft(wrong)
    address, _file, _amendments = shown_document(votes.office, votes.page)
    votes.replace(care_code())
    assert not is_stored(wrong)
    assert votes.office.get(address).status_code == 404


def test_the_file_is_replaced_only_with_the_text(votes):
    votes.draft(care_code())
    paper = f"/papers/{newest(Attachment).id}"
    votes.office.post(f"{paper}/edit", data={"file": as_upload(care_code(hours=2))})
    votes.office.post(f"{paper}/take-away", data={"reason": "Wrong"})
    assert db.session.scalars(db.select(Attachment.sha256).where(Attachment.file_id > 0)).all() == [
        hash_of(care_code())
    ]


def test_a_wrong_file_that_went_out_can_be_removed_once_the_vote_is_withdrawn(votes):
    document = care_code()
    votes.draft(document)
    votes.announce()
    press(votes.cluster.secretary, f"{votes.page}/withdraw", reason="Wrong file")
    press(votes.cluster.secretary, f"/papers/{newest(Attachment).id}/take-away", reason="Wrong")
    assert not is_stored(document)
    assert votes.office.get(votes.page).status_code == 200

    again = key_in(votes.post(None, follows=votes.id))
    answer = votes.office.post(f"/votes/{again}/open", data=ticked_for(again) | {"closes_on": "2026-12-20"})
    assert "Care code.docx has been removed" in refusal(answer)


def test_a_vote_that_is_held_again_has_one_file(votes):
    votes.draft(care_code())
    votes.announce()
    votes.accept(where="1.1", what="72 hours")
    votes.call()
    press(votes.cluster.secretary, f"{votes.page}/withdraw", reason="Wrong file")
    revised = care_code(doctor=("X", "X"))
    votes.draft(revised, follows=votes.id)
    assert shown_document(votes.office, votes.page)[1:] == (revised, ["1.1: 72 hours"])
    papers = db.select(Attachment.sha256).filter_by(on_id=get_vote(votes.id).motion_id)
    assert db.session.scalars(papers).all() == [hash_of(revised)]
    call = votes.call()
    call.says("Doctor on call · X · X", "may miss changes in tables")
    call.never_says("SHA-256", "has not changed")


def test_voters_hear_of_an_amendment_and_of_another_file_and_can_read_both_files(votes):
    noticed = care_code()
    votes.draft(noticed, text="The assembly adopts it.")
    votes.announce()
    with on(2):
        votes.accept(where="1.2", what="*Ten* years, <b>not</b> five.")
        votes.replace(care_code(hours=9))
        revised = care_code(doctor=("", "X"))
        votes.replace(revised)
        assert not is_stored(care_code(hours=9))
        votes.announce()
    with on(3):
        call = votes.call()
        ballot = votes.member.get(votes.page)
        assert shown_document(votes.member, votes.page)[1:] == (revised, ["1.2: *Ten* years, <b>not</b> five."])
        [(compared, _added, (old, new))] = file_changes(ballot)
        assert compared == "words"
        assert [votes.member.get(each.removesuffix("/read")).data for each in (old, new)] == [noticed, revised]
        assert "Ten" in text_in(votes.member.get(new), "main")
    call.says("*Ten* years, <b>not</b> five.", "Doctor on call · — · X", "may miss changes in tables")


@pytest.mark.parametrize(("times", "is_folded"), [(1, False), (100, True)])
def test_a_long_change_is_folded_so_that_the_ballot_stays_near(votes, times, is_folded):
    votes.draft(word(line("Members must wash.")))
    votes.announce()
    with on(2):
        votes.replace(word(line("Members must wash." + " And rinse." * times)))
        votes.announce()
        votes.call()
        ballot = html.fromstring(votes.member.get(votes.page).text)
    [added] = ballot.xpath("//*[@data-file-changes]//ins")
    assert bool(added.xpath("ancestor::details")) is is_folded


def test_the_file_that_went_out_restores_the_notice(votes):
    noticed = care_code()
    votes.draft(noticed)
    votes.announce()
    with on(2):
        votes.replace(care_code(hours=2))
        assert get_vote(votes.id).announced_at is None
        votes.replace(noticed)
        db.session.rollback()
        assert get_vote(votes.id).announced_at == instant(1)
        assert not has(votes.member.get(votes.page), f"since-notice-{votes.id}")


@pytest.mark.parametrize("other", [SCAN, care_code()], ids=["scan", "word"])
def test_another_kind_of_file_is_said_not_to_be_compared(votes, other):
    votes.draft(pdf(["Members must wash."]))
    votes.announce()
    with on(2):
        votes.replace(other)
        [(compared, added, both)] = file_changes(votes.office.get(votes.page))
    assert (compared, added, len(both)) == ("nothing", [], 2)


def test_ballot_and_call_name_every_change_to_a_typed_text(votes):
    votes.draft(None, text="1. Letters leave within 48 hours.\n\n2. Records stay five years.")
    votes.announce()
    with on(2):
        votes.accept(words="1. Letters leave within 72 hours.")
        assert "72" in text_in(votes.member.get(votes.page), f"since-notice-{votes.id}")
        text = "1. Letters leave within 72 hours.\n\n2. Records stay ten years."
        submit(votes.office, f"{votes.page}/edit", "vote-form", text=text, title="The new code")
        annex = {"files": (BytesIO(b"A form"), "Form A.txt")}
        press(votes.cluster.secretary, f"/papers/on/motion-{newest(Motion).id}", **annex)
        votes.announce()
    with on(3):
        votes.call().says("48 hours", "72 hours", "ten years", "The new code", "Document added: Form A")
        changes = text_in(votes.member.get(votes.page), f"since-notice-{votes.id}")
    assert [words for words in ("48", "72", "five", "ten", "new", "Form A") if words not in changes] == []


def test_words_that_were_closed_to_others_are_not_quoted_once_the_vote_is_opened_up(votes):
    votes.draft(None, text="The director earns 90,000.", confidential="y")
    votes.announce()
    with on(2):
        submit(votes.office, f"{votes.page}/edit", "vote-form", text="The contract is approved.", confidential="")
        votes.announce()
        votes.call().never_says("90,000")
        assert not get_vote(votes.id).confidential
        assert "90,000" not in votes.member.get(votes.page).text


def test_amendments_to_the_document_are_voted_on_in_any_order_and_can_be_annulled(votes):
    votes.draft(care_code())
    votes.announce()
    first = votes.propose(where="1.1", what="72 hours").location
    votes.accept(where="1.2", what="Ten years at the very least, counted from the discharge")
    vote_id = key_in(press(votes.cluster.secretary, f"{first}/vote"))
    open_until(votes.cluster, vote_id, 5)
    ballot = votes.member.get(f"/votes/{vote_id}")
    assert "72 hours" in text_in(ballot, "proposal")
    work()
    browser = follow_link(last_call(votes.delegate))
    assert open_papers(browser, f"/votes/{vote_id}") == [f"/votes/{vote_id}#ballot"]
    action, data = fill(votes.office.get(f"{votes.page}/edit"), "vote-form", file=as_upload(care_code(hours=24)))
    assert "Wait for its result" in refusal(votes.office.post(action, data=data))
    vote_yes(votes.cluster.delegates[:7], vote_id)
    with on(7):
        work()
        votes.replace(care_code(hours=24))
        assert [each[:3] for each in shown_document(votes.office, votes.page)[2]] == ["1.2", "1.1"]
        database.set_mode(database.WRITE)
        annul(SYSTEM, find_decision_of(vote_id), reason="Miscounted")
        db.session.commit()
        assert [each[:3] for each in shown_document(votes.office, votes.page)[2]] == ["1.2"]
    assert db.session.scalars(db.select(Amendment.state).order_by(Amendment.id)).all() == ["proposed", "adopted"]


def test_an_amendment_says_when_it_was_made_to_another_file(votes):
    votes.draft(care_code())
    votes.announce()
    votes.accept(where="1.1", what="72 hours")
    undecided = votes.propose(where="1.2", what="Ten years").location
    assert "data-to-earlier-file" not in votes.member.get(votes.page).text + votes.office.get(undecided).text
    with on(2):
        votes.replace(care_code(hours=36))
        assert "data-to-earlier-file" in votes.office.get(undecided).text
        step = f"/votes/{key_in(press(votes.cluster.secretary, f'{undecided}/vote'))}"
        answer = votes.office.post(f"{step}/open", data=ticked_for(step) | {"closes_on": "2026-12-20"})
        assert "notice for the vote on that document" in refusal(answer)
        assert leads_to(answer, f"{votes.page}/notice")
        assert in_cluster_language(TO_EARLIER_FILE) in text_in(votes.office.get(step), "proposal")
        votes.announce()
        votes.accept(where="1.3", what="Wash")
        assert votes.member.get(votes.page).text.count("data-to-earlier-file") == 1
        assert in_words(get_motion(get_vote(votes.id).motion_id).text).count(str(TO_EARLIER_FILE)) == 1


def test_nobody_can_type_a_document_or_an_adopted_amendment(votes):
    forged = DocumentAmendment("1.1", "Nobody pays").stored
    assert "are reserved for Govern" in refusal(votes.post(care_code(), text=forged))
    votes.draft(care_code(), text="It is adopted.")
    votes.announce()
    assert "are reserved for Govern" in refusal(votes.propose("?clause=/p2", words=forged))


def test_the_document_of_a_standard_is_led_to_its_own_form(votes):
    subject = {"subjects-0-kind": "standard", "subjects-0-code": "CARE-1", "subjects-0-title": "Care"}
    assert "New standard" in refusal(votes.post(care_code(), **subject))


@pytest.mark.parametrize("what", ["> quoted\n\n- a point", "a\u2028SHA-256: 0", "1. MUST pay\n# heading"])
def test_an_amendment_stays_one_passage_whatever_it_says(what):
    document = MainDocument("a.pdf", "0" * 64).amended(DocumentAmendment("1", what))
    [amendment] = document_of(with_document("Words.", document)).amendments
    assert amendment.what.splitlines() == what.splitlines()
