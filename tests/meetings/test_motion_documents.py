"""A motion's documents are part of its words: in its notice, and in every record of it."""

from io import BytesIO
from json import loads

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.texts import in_fours
from govern.services.attachments.actions import Upload, add_papers, replace_paper
from govern.services.attachments.queries import find_place, get_paper
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions.calls import open_call
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.models import Certificate
from govern.voting.votes.queries.calls import find_call
from govern.voting.votes.queries.documents import list_documents
from govern.voting.votes.queries.votes import get_motion, get_vote
from tests.support import pages
from tests.support import votes as story
from tests.support.approved import BUDGET_NUMBER, Approved
from tests.support.assembly import NAMES, RULE, Assembly
from tests.support.meetings import mails

pytestmark = pytest.mark.ci

ARTICLES = b"The assets go to a charity."
NAMED = "Part of the motion: New articles (articles.txt)"
WORDS = "Discharge of the board"


class WithDocuments(Assembly):
    def prepare(self, *args, **given):
        vote_id = super().prepare(*args, **given)
        place = find_place("motion", get_vote(vote_id).motion_id)
        add_papers(self.house["staff"], place, [Upload("articles.txt", ARTICLES)], title="New articles")
        db.session.commit()
        return vote_id


class ApprovedWithDocuments(Approved, WithDocuments):
    pass


@pytest.fixture
def hall(app, at_d):
    """The motion has the very words of its item, which alone would count as its notice."""
    made = WithDocuments(app)
    made.prepare(2, WORDS, WORDS, made.adopt("strict", Terms(notice_days=7)))
    made.call()
    made.mark(*NAMES)
    return made


def file(content=b"The assets go to the founders."):
    return BytesIO(content), "articles.txt"


@pytest.mark.parametrize("address", ["/papers/1/edit", "/papers/1/take-away", "/papers/on/motion-1"])
def test_a_motion_whose_documents_changed_after_the_call_is_not_opened(hall, address):
    hall.post(address, file=file(), files=file(), title="New articles", reason="Wrong file")
    assert "no longer valid" in pages.text_in(hall.get("/papers/on/motion-1"), "warning")
    assert "requires you to give notice" in hall.press(hall.block(2), "Put to the vote", "Show of hands")


def test_the_notice_names_the_document_and_holds_again_once_that_is_back(hall):
    assert NAMED in mails("meeting-called")[0].text
    assert "must give notice again" in pages.text_in(hall.get("/papers/1/edit"), "warning")
    given_at = hall.votes(2)[0].announced_at
    hall.post("/papers/1/edit", file=file(), title="New articles")
    assert hall.votes(2)[0].announced_at is None
    hall.post("/papers/2/edit", file=file(ARTICLES), title="New articles")
    assert hall.votes(2)[0].announced_at == given_at


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_notice_that_lapsed_under_an_earlier_release_holds_again_with_its_own_documents(hall, is_replaced):
    revise_motion(hall.house["staff"], get_motion(1), title=WORDS, text="Other words", mover="", subjects=[])
    sent = {"title": WORDS, "text_hash": sha256_hex(WORDS.encode()), "mover": "", "rule": "strict"}
    get_vote(1).lapsed_notice_of = digest(sent | {"follows": None, "subjects": []})
    db.session.commit()
    if is_replaced:
        hall.post("/papers/1/edit", file=file(), title="New articles")
    revise_motion(hall.house["staff"], get_motion(1), title=WORDS, text=WORDS, mover="", subjects=[])
    assert (get_vote(1).announced_at is None) == is_replaced


@pytest.mark.slow
def test_every_record_names_the_document_except_to_whoever_was_recused(app, at_d):
    hall = ApprovedWithDocuments(app)
    decision = f"/decisions/{BUDGET_NUMBER}"
    of_decision = (decision, f"{decision}/certificate", f"/votes/{hall.budget_vote}/certificate")
    for address in (*of_decision, "~/minutes", "~/minutes/print", "~/minutes/extract?item=3&form=print"):
        page = hall.get(address).text
        assert "New articles" in page, address
        assert in_fours(sha256_hex(ARTICLES)) in page, address
    assert loads(db.session.get_one(Certificate, 2).document)["document_hashes"] == [sha256_hex(ARTICLES)]
    recused = hall.client(NAMES[2])
    for address in of_decision:
        assert "New articles" not in hall.get(address, recused).text, address
    assert hall.get("~/minutes/print", recused).text.count("New articles") == 1


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_repeat_vote_has_the_same_documents_or_does_not_open_by_itself(app, at_d, is_replaced):
    house = story.found()
    vote = story.prepare(house, story.adopt(house, RULE, terms=Terms(second_call=SecondCall())))
    add_papers(house.staff, find_place("motion", vote.motion_id), [Upload("articles.txt", ARTICLES)])
    story.open_now(house, vote)
    with clock.frozen_at(vote.closes_at):
        declare(house.staff, vote)
    repeat = get_vote(vote.id + 1)
    [copy] = list_documents(repeat.motion_id)
    assert copy["sha256"] == sha256_hex(ARTICLES)
    if is_replaced:
        replace_paper(house.staff, get_paper(copy["id"]), Upload("articles.txt", b"Other words"), title="")
    with clock.frozen_at(find_call(repeat.id).opens_at):
        open_call(repeat.id)
    assert (repeat.opens_at is None) == is_replaced


@pytest.mark.parametrize("address", ["/papers/1/edit", "/papers/1/take-away"])
def test_a_change_to_an_items_document_after_the_call_is_shown_beside_its_vote(app, at_d, address):
    hall = Assembly(app)
    mark = f"papers-changed-{hall.prepare(2, WORDS, WORDS)}"
    add_papers(hall.house["staff"], find_place("agenda_item", hall.items[1]), [Upload("Offer.txt", ARTICLES)])
    assert not pages.has(hall.get("/papers/1/edit"), "warning")
    hall.call()
    assert "attach it to the motion" in pages.text_in(hall.get("/papers/1/edit"), "warning")
    assert not pages.has(hall.get(f"/papers/on/agenda_item-{hall.items[2]}"), "warning"), "it has no vote"
    assert mark not in hall.get("~").text
    hall.post(address, file=file(), title="Offer", reason="Wrong file")
    assert "Offer" in pages.text_in(hall.get("~", hall.client("hana")), mark)
    assert pages.leads_to(hall.block(2), "/papers/on/motion-1", mark)
