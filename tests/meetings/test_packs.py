"""The papers of a meeting as one PDF: everything that its reader may read, in order, and nothing else."""

from datetime import timedelta
from io import BytesIO

import pytest
from PIL import Image
from pypdf import PdfReader
from pypdfium2 import PdfDocument

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.votes import list_votes
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.cluster.models import Cluster
from govern.services.files.models import ExportJob, FileContent, StoredFile
from govern.services.jobs.actions.queue import run_chains
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.queries.votes import get_vote
from govern.web.pdf import Document, render
from tests.support import meetings as material
from tests.support.meetings import vote_on

pytestmark = pytest.mark.ci

NOW = material.START + timedelta(minutes=5)


def written(*pages, size="A4"):
    """A teal PDF that says something on each page."""
    body = "".join(f"<p style='break-after: page'>{page}</p>" for page in pages[:-1]) + f"<p>{pages[-1]}</p>"
    look = f"<style>@page {{ size: {size}; margin: 0 }} html {{ background: teal }}</style>"
    return render(Document(f"<html><head><title>x</title>{look}</head>{body}</html>"))


def photo():
    out = BytesIO()
    Image.new("RGB", (600, 800), "teal").save(out, "JPEG")
    return out.getvalue()


@pytest.fixture
def house(app):
    return material.found()


@pytest.fixture
def meeting(house):
    """Key of a board meeting on which Hana's seat is recused from the first item."""
    with clock.frozen_at(NOW):
        made = material.hold(house)
        first, second = list_items(made.id)
        attach_vote(house["staff"], first, vote_on(house, opened=False).id)
        offers = [Upload("Offer of Évora.pdf", written("First offer", "Its second page")), Upload("Sums.csv", b"a;b\n")]
        add_papers(house["staff"], find_place("agenda_item", first.id), offers)
        dates = [Upload("Calendar.pdf", written("Wide calendar", size="A4 landscape")), Upload("Table.jpg", photo())]
        add_papers(house["staff"], find_place("agenda_item", second.id), dates)
        return made.id


@pytest.fixture
def board(app, house):
    """Sign in to a seat of the board."""
    keys = {name: (house.people[name], f"seat:{house.seats[f'{name}_seat']}") for name in ("hana", "owen")}
    return lambda name: app.test_client().as_user(*keys[name])


def pack(client, meeting_id):
    """What the reader gets after one press, once the worker was there."""
    with clock.frozen_at(NOW):
        answer = client.post(f"/meetings/{meeting_id}/pack")
        if "papers.pdf" not in answer.location:
            assert "being created" in client.get(answer.location).text
            run_chains()
        return PdfReader(BytesIO(client.get(f"/meetings/{meeting_id}/papers.pdf").data))


def texts(reader):
    return [" ".join(page.extract_text().split()) for page in reader.pages]


def leads_to(reader):
    """Numbers of the pages that the contents link to."""
    links = [note.get_object() for note in reader.pages[0]["/Annots"]]
    places = [reader.named_destinations[link.get("/Dest") or link["/A"]["/D"]] for link in links]
    return sorted({reader.get_destination_page_number(place) + 1 for place in places})


@pytest.mark.slow
def test_all_papers_stand_behind_the_agenda_in_its_order(meeting, board):
    reader = pack(board("owen"), meeting)
    agenda, *pages = texts(reader)
    wanted = [
        ("1. Room for the secretariat · Offer of Évora", "First offer"),
        ("1. Room for the secretariat · Offer of Évora", "Its second page"),
        ("1. Room for the secretariat · Sums", "Sums.csv"),
        ("2. Calendar · Calendar", "Wide calendar"),
        ("2. Calendar · Table", ""),
    ]
    assert len(pages) == len(wanted)
    for number, (page, (stamp, said)) in enumerate(zip(pages, wanted, strict=True), 2):
        assert (stamp in page, said in page, f"{number}/6" in page) == (True, True, True), page
    assert ("2 4 5 6" in agenda, "X is admitted." in agenda, leads_to(reader)) == (True, True, [1, 2, 4, 5, 6])
    assert [page.mediabox.width > page.mediabox.height for page in reader.pages] == [False] * 4 + [True, False]
    seen = [page.render().to_pil() for page in PdfDocument(reader.stream)]
    middles = [shown.getpixel((shown.width // 2, shown.height // 5)) for shown in seen]
    assert [0 in (red, blue) for red, _green, blue in middles] == [False, True, True, False, True, True]
    links = [note.get_object() for note in reader.pages[3]["/Annots"]]
    assert any(link["/A"]["/URI"].endswith("/papers/2") for link in links)


@pytest.mark.slow
def test_the_recused_get_a_pack_without_the_item(house, meeting, board):
    """Hana's clinic competes with who is admitted."""
    with clock.frozen_at(NOW):
        vote = list_votes(list_items(meeting)[0])[0].id
        refused = {f"S{house.seats['hana_seat']}": "competitor"}
        open_vote(house["staff"], get_vote(vote), closes_at=clock.now() + timedelta(hours=1), recusals=refused)
    whole, less = (" ".join(texts(pack(board(name), meeting))) for name in ("owen", "hana"))
    assert ("First offer" in whole, "Wide calendar" in whole) == (True, True)
    assert ("offer" in less.lower(), "Choose between" in less, "Wide calendar" in less) == (False, False, True)
    pack(board("owen"), meeting)
    assert db.session.scalar(db.select(db.func.count(ExportJob.id))) == 2, "one for each set of papers"


def test_a_pack_that_no_worker_could_make_is_offered_again(meeting, board):
    client, page = board("owen"), f"/meetings/{meeting}/pack"
    with clock.frozen_at(NOW):
        client.post(page)
        assert "Create the PDF" not in client.get(page).text
    with clock.frozen_at(NOW + timedelta(days=1)):
        assert "Create the PDF" in client.get(page).text


@pytest.mark.slow
def test_the_file_is_called_as_the_cluster_speaks(meeting, board):
    db.session.execute(db.update(Cluster).values(locale="pt_PT"))
    db.session.commit()
    with clock.frozen_at(NOW):
        board("owen").post(f"/meetings/{meeting}/pack")
        run_chains()
    (name,) = db.session.scalars(db.select(StoredFile.name).join(ExportJob, ExportJob.file_id == StoredFile.id))
    assert name.startswith("Documentos de ")


@pytest.mark.slow
def test_a_changed_paper_makes_another_pack_and_one_taken_away_is_in_none(app, house, meeting, board):
    owen, staff = board("owen"), app.test_client().as_user(house.people["petra"], "staff")
    pack(owen, meeting)
    with clock.frozen_at(NOW):
        staff.post("/papers/3/edit", data={"file": (BytesIO(written("Other dates")), "New.pdf"), "title": "Calendar"})
    assert "Other dates" in " ".join(texts(pack(owen, meeting)))
    with clock.frozen_at(NOW):
        staff.post("/papers/5/take-away", data={"reason": "Wrong year"})
        left = [content for content in db.session.scalars(db.select(FileContent.content)) if content[:4] == b"%PDF"]
        assert len(left) == 1, "the offer alone: no calendar, and no pack that holds one"
    assert "dates" not in " ".join(texts(pack(owen, meeting))).replace("Take note of the dates", "")
