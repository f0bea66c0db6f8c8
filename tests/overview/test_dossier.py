"""The dossier of a decision: whole on its page, on paper and in the export, and no more than its reader may see."""

import re
import time
from datetime import UTC, date, datetime
from io import BytesIO

import pypdf
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.zips import unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.queries.dossier import get_declared_vote
from govern.overview.routes.dossiers import DossierPrinter
from govern.overview.rules.verification.bundle import verify
from govern.services.audit.actions import seal
from govern.services.cluster.models import Cluster, Department
from govern.services.documents.actions.fixing import fix_earlier_documents
from govern.services.documents.models import IssuedDocument
from govern.tasks.actions.tasks import assign_task
from govern.voting.discussion.actions.comments import dispose_comment, write_comment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import contests as contests_material
from tests.support import factories
from tests.support import votes as story
from tests.support.factories import ZONE

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
TEXT = "The harbour gets a new lamp."
PAPERS = (TEXT, "Which colour?", "Not red, please.", "Green, as the others.", "Lamp of the quay", "Order the post")


@pytest.fixture
def house(app, at_d):
    found = story.found(members={"M01", "M02", "M03", "M19"}, weights=False)
    found.department = factories.department().id
    return found


@pytest.fixture
def number(house):
    """Discussed, decided against M03's silence, with M02 recused; a department reviews it, a task and a stay follow."""
    subjects = [SubjectDraft("budget_line", "L1", "Lamp of the quay", 100, {house.department: 50})]
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Lamp", text=TEXT, subjects=subjects)
    announce_vote(house.staff, vote)
    comment = write_comment(house.delegate("M01"), get_forum(vote.id), text="Which colour?")
    forum = get_forum(vote.id)
    write_comment(house.delegate("M01"), forum, text="Not red, please.", parent=comment)
    dispose_comment(house.staff, forum, comment, disposition=Disposition.ACCEPTED, reason="Green, as the others.")
    story.open_now(house, vote, recusals={"M02": "supplier"})
    cast_by_key(house.delegate("M01"), vote.id, story.YES, reason="It is dark there.")
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        given = {"source_kind": "decision", "source_id": decision.id, "due_on": clock.now().date()}
        assign_task(house.staff, title="Order the post", **given)
        stay = {"reason": "No post fits.", "effective_on": clock.now().date()}
        enter_act(house.staff, decision, ActKind.STAYED, **stay)
        return decision.number


@pytest.mark.parametrize("paper", ["", "/dossier"])
@pytest.mark.slow
def test_each_reader_sees_what_is_for_it(app, house, number, paper):
    delegates = {code: (user.id, f"member:{house.members[code].id}") for code, user in house.delegates.items()}
    liaison, staff = (
        (factories.liaison(db.session.get_one(Department, house.department)).id, f"liaison:{house.department}"),
        (house.staff_user.id, "staff"),
    )

    def read(user_id, capacity):
        answer = app.test_client().as_user(user_id, capacity).get(f"/decisions/{number}{paper}")
        assert answer.status_code == 200
        return " ".join(re.sub(r"<[^>]+>", " ", answer.text).split())

    seen = read(*staff)
    assert all(words in seen for words in (*PAPERS, "Member M03", "supplier", "Did not vote", "suspended"))
    seen = read(*delegates["M01"])
    assert all(words in seen for words in (*PAPERS, "Member M03"))
    assert "suspended" not in seen
    seen = read(*delegates["M02"])
    assert "conflict of interest" in seen
    assert not any(words in seen for words in PAPERS)
    seen = read(*liaison)
    assert TEXT in seen
    assert "Member M03" not in seen


def test_a_task_that_followed_says_where_it_stands(app, house, number):
    shown = app.test_client().as_user(house.staff_user.id, "staff").get(f"/decisions/{number}").text
    task = shown[shown.index("Order the post") :]
    assert "Open" in re.sub(r"<[^>]+>", " ", task[: task.index("</p>")])


def test_a_task_is_named_to_those_alone_who_may_open_it(app, house, number):
    liaison = factories.liaison(db.session.get_one(Department, house.department)).id
    db.session.commit()
    for user_id, capacity, opens in (
        (house.staff_user.id, "staff", True),
        (liaison, f"liaison:{house.department}", False),
    ):
        client = app.test_client().as_user(user_id, capacity)
        page = client.get(f"/decisions/{number}").text
        assert ("Order the post" in page) is opens
        assert ('href="/tasks/' in page.split("<main")[1].partition("</main>")[0]) is opens


def test_no_other_page_shows_them_to_who_was_recused(app, house, number):
    """The vote's page with its statements, the reviews and their register, and the filter by what was decided on."""
    vote = db.session.scalars(db.select(Decision.vote_id)).one()
    pages = {
        f"/votes/{vote}": "It is dark there.",
        "/reviews/?q=quay": number,
        "/reviews/1": "Lamp of the quay",
        "/decisions?subject=quay": number,
    }
    readers = {code: (house.delegates[code].id, f"member:{house.members[code].id}") for code in ("M01", "M02")}
    seen = {
        code: [words in app.test_client().as_user(*reader).get(address).text for address, words in pages.items()]
        for code, reader in readers.items()
    }
    assert seen == {"M01": [True] * len(pages), "M02": [False] * len(pages)}


@pytest.mark.slow
def test_the_export_holds_it_as_tagged_pdf_the_same_each_time(house, number):
    while seal():
        db.session.flush()
    sheet = get_declared_vote(number)
    made = []
    for _time in range(2):
        made.append(build_bundle([sheet.decision], in_folders=False, paper=DossierPrinter().dossier))
        time.sleep(1)  # fonts inside would note the second in which they were cut
    assert made[0] == made[1]
    assert verify(made[0]).faults == []
    reader = pypdf.PdfReader(BytesIO(unpack(made[0])["dossier.pdf"]))
    text = " ".join(" ".join(page.extract_text() for page in reader.pages).split())
    assert all(words in text for words in PAPERS)
    assert reader.trailer["/Root"]["/MarkInfo"]["/Marked"]


def test_what_closes_as_the_year_ends_is_dated_by_its_last_day(app, house):
    """24:00 on 31 December is not the first minute of January, on no page and no paper."""
    with clock.frozen_at(datetime(2026, 12, 28, 9, tzinfo=UTC)):
        vote = story.prepare(house, story.adopt(house, story.simple()), title="Lamp")
        open_vote(house.staff, vote, closes_at=clock.end_of_day(date(2026, 12, 31), ZONE))
    with story.after_closing(vote):
        number, address = declare(house.staff, vote).number, f"/votes/{vote.id}/certificate"
        client = app.test_client().as_user(house.staff_user.id, "staff")
        assert number == "2026-001"
        for page in ("", "/dossier", "/certificate"):
            assert "Thu 31 Dec 2026, 24:00" in client.get(f"/decisions/{number}{page}").text
        assert "Thu 31 Dec 2026, 24:00" in client.get(address).text
        assert "1 Jan 2027" not in client.get("/decisions").text


def test_names_that_only_look_the_same_stay_provable(house, monkeypatch):
    """An e with two dots as one sign and as two: the form of an election once took both."""
    for module in ("rules.drafts", "actions.preparing"):
        monkeypatch.setattr(f"govern.voting.elections.{module}.plain_label", str)
    draft = ContestDraft(
        asked=OptionKind.PROPOSALS, method=Method.PLURALITY, options=[OptionDraft("Zo\u00eb"), OptionDraft("Zoe\u0308")]
    )
    vote = contests_material.opened(house, draft)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        seal()
        assert verify(build_bundle([decision], in_folders=False)).faults == []


def test_the_paper_is_in_the_language_of_the_cluster_whoever_prints_it(app, house, number):
    house.delegates["M01"].locale = "pt_PT"
    db.session.commit()
    client = app.test_client().as_user(house.delegates["M01"].id)
    assert '<html lang="pt"' in client.get(f"/decisions/{number}").text
    paper = client.get(f"/decisions/{number}/dossier").text
    assert '<html lang="en"' in paper
    db.session.merge(house.delegates["M01"]).locale = "en"
    assert client.get(f"/decisions/{number}/dossier").text.partition("<main")[2] == paper.partition("<main")[2] != ""


def test_a_portuguese_cluster_reads_how_it_was_counted_in_its_language(app, house, number):
    db.session.execute(db.update(Cluster).values(locale="pt_PT"))
    db.session.execute(db.delete(IssuedDocument))  # as if the certificate were issued only now
    fix_earlier_documents()
    db.session.commit()
    client = app.test_client().as_user(house.staff_user.id, "staff")
    for paper in ("dossier", "certificate"):
        shown = client.get(f"/decisions/{number}/{paper}").text
        assert "Com direito de voto: " in shown
        assert "Entitled to vote" not in shown
