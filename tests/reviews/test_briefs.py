"""The PDF that a liaison hands to her director."""

from io import BytesIO

import pytest
from pypdf import PdfReader

from govern.reviews.routes import briefs
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote
from govern.web.pdf import Document, Printer, render
from tests.support import factories as make
from tests.support import votes as story
from tests.support.budgets import line
from tests.support.mailbox import Mailbox
from tests.support.readback import pdf_text

pytestmark = pytest.mark.slow


@pytest.fixture
def prepared(lite_app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    tourism = make.department()
    subjects = [line("L1", 100, {tourism.id: 700}), line("L2", 100, {tourism.id: 55}), line("L3", 100)]
    vote = story.prepare(house, story.adopt(house, story.simple()), text="We go to three fairs.", subjects=subjects)
    return house, vote, make.liaison(tourism)


@pytest.mark.reads_back("pdf:reviews/brief.html")
def test_request_and_notice_enclose_the_amounts_the_text_and_its_documents(prepared):
    house, vote, liaison = prepared
    annex = Upload("annex.pdf", render(Document("<title>Annex</title>Berlin in March")))
    add_papers(house.staff, find_place("motion", vote.motion_id), [annex, Upload("costs.csv", b"Stand,700")])
    announce_vote(house.staff, vote)
    [request] = Mailbox().take(to=liaison.email)
    story.cast_all(house, story.open_now(house, vote), story.YES)
    with story.after_closing(vote):
        declare(house.staff, vote)
        notice = Mailbox().one("review-started")
    for mail, state in ((request, "Not decided yet"), (notice, "Respond within 15 calendar days")):
        [content] = mail.files.values()
        for said in (state, "L2 Line L2 55.00 Total 755.00", "We go to three fairs.", "Berlin in March"):
            assert said in pdf_text(content)
        assert PdfReader(BytesIO(content)).attachments["costs.csv"] == [b"Stand,700"]


@pytest.mark.reads_back("export:reviews.brief")
def test_a_large_one_is_linked_and_a_draft_stays_closed(lite_app, prepared, monkeypatch):
    house, vote, liaison = prepared
    monkeypatch.setattr(briefs, "LARGEST_ENCLOSED", 100)
    draft = story.prepare(house, story.adopt(house, story.simple(), code="other"))
    announced, unannounced = (f"/reviews/votes/{each.id}/departments/1/pdf" for each in (vote, draft))
    announce_vote(house.staff, vote)
    [mail] = Mailbox().take(to=liaison.email)
    assert (mail.files, announced in mail.text) == ({}, True)
    client = lite_app.test_client().as_user(liaison.id)
    assert "We go to three fairs." in pdf_text(client.get(announced).data)
    assert client.get(unannounced).status_code == 403


def test_it_stays_behind_if_the_motion_is_closed_before_the_email_leaves(prepared):
    house, vote, liaison = prepared
    announce_vote(house.staff, vote)
    vote.confidential = True
    assert [mail.files for mail in Mailbox().take(to=liaison.email)] == [{}]


def test_a_server_that_makes_no_pdf_gives_a_page_to_print(lite_app, prepared, monkeypatch):
    house, vote, liaison = prepared
    add_papers(house.staff, find_place("motion", vote.motion_id), [Upload("costs.csv", b"Stand,700")])
    announce_vote(house.staff, vote)
    monkeypatch.setattr(Printer, "_ask", lambda *_given: b"M")
    address = f"/reviews/votes/{vote.id}/departments/1/pdf"
    page = lite_app.test_client().as_user(liaison.id).get(address).text
    for words in ("Print this page instead.", "We go to three fairs.", "costs"):
        assert words in page
