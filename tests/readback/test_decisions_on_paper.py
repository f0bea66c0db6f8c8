"""Certificates, minutes, extracts and packs say what was voted, and what was issued stays as it was."""

import json
import shutil
from contextlib import contextmanager
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader
from sqlalchemy import select, text

from govern.cli.migrating import migrate_database
from govern.extensions import db
from govern.finance.invoices.actions.billing import set_billing
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.texts import in_fours
from govern.kernel.zips import unpack
from govern.people.accounts.models import User
from govern.people.bodies.models import Body
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.models import Review
from govern.reviews.rules.clock import Answer
from govern.services.cluster.actions import change_profile
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.documents.queries.issued import check_fixed
from govern.services.jobs.actions.queue import run_chains
from govern.voting.votes.models import Certificate, Decision
from tests.conftest import running_app
from tests.support import factories as make
from tests.support import pages
from tests.support.approved import BUDGET, BUDGET_NUMBER, ELECTION_NUMBER, STATUTES_NUMBER, Approved
from tests.support.dues import SENDER
from tests.support.mailbox import Mailbox
from tests.support.readback import pdf_as_seen
from tests.support.reviews import answer_review, send_letters

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("printed_once")]
POINTS = "17. The board meets four times a year. 19. Guests sign the list."
EXTRACT = "~/minutes/extract?item=4&form=pdf"
SAMPLE = Path(__file__).parents[1] / "samples" / "5bb051b" / "instance"


@pytest.fixture
def hall(lite_app, at_d):
    return Approved(lite_app)


def read(hall, path, client=None):
    response = hall.get(path, client)
    assert response.mimetype == "application/pdf"
    return pdf_as_seen(response.data)


def certificate(number):
    return f"/decisions/{number}/certificate.pdf"


def in_order(words, *parts):
    for part in parts:
        assert part in words
        words = words.partition(part)[2]
    return True


@pytest.mark.reads_back("pdf:overview/certificate.html", "pdf:overview/dossier.html")
def test_a_certificate_leads_with_what_was_decided(hall):
    budget = read(hall, certificate(BUDGET_NUMBER))
    decision = db.session.scalars(select(Decision).filter_by(number=BUDGET_NUMBER)).one()
    signed = db.session.scalars(select(Certificate).filter_by(decision_id=decision.id)).one()
    document = signed.document
    amount = "Stand at the fair 164,000.00"
    result = "6 for, 0 against, 0 abstained"
    proof = (in_fours(decision.result_hash), in_fours(signed.signature))
    assert in_order(
        budget, "30 Nov 2026", BUDGET_NUMBER, "Budget for the fair", result, BUDGET, amount, "Annex", *proof
    )
    assert in_order(read(hall, certificate(STATUTES_NUMBER)), "7 for, 0 against", POINTS, "Annex")
    assert in_order(read(hall, certificate(ELECTION_NUMBER)), "Elected: Ada Reis", "Ada Reis 4 Bo Lind 3", "Annex")

    inside = PdfReader(BytesIO(hall.get(certificate(BUDGET_NUMBER)).data)).attachments["certificate.json"]
    assert json.loads(inside[0])["document"] == document
    shown = hall.get(f"/votes/{hall.budget_vote}/certificate")
    assert "164,000.00" in pages.figures_in(shown, "words")

    dossier = read(hall, f"/decisions/{STATUTES_NUMBER}/dossier.pdf")
    assert in_order(dossier, "30 Nov 2026", STATUTES_NUMBER, POINTS, "M01 Clinic M01", "Said under item 4.")


@pytest.mark.reads_back("pdf:meetings/paper.html", "pdf:meetings/extract_paper.html", "export:meetings.extract")
def test_minutes_and_extracts_have_the_words_and_numbers_that_were_voted(hall):
    minutes = read(hall, "~/minutes.pdf")
    fingerprint = in_fours(hall.meeting.minutes_hash)
    election = (ELECTION_NUMBER, "Ada Reis: 4", "Bo Lind: 3")
    budget = (BUDGET_NUMBER, BUDGET, "164,000.00", "6 for, 0 against")
    statutes = ("4. Change of the statutes", "Said under item 4.", STATUTES_NUMBER, POINTS, "7 for, 0 against")
    assert in_order(
        minutes, "30 Nov 2026", "11 Dec 2026", "Hana (Clinic M01)", *election, *budget, *statutes, fingerprint
    )
    # The secretariat may know why a member was recused; the paper that goes to a registry does not say it.
    assert "Builds the stand" in hall.get("~/minutes").text
    assert "Builds the stand" not in minutes
    assert hall.get("~/minutes.pdf", hall.client("jon")).data == hall.get("~/minutes.pdf").data

    extract = read(hall, EXTRACT)
    assert in_order(extract, *statutes, "5 items", "here: 4.", fingerprint)
    assert BUDGET not in extract
    file = unpack(hall.get("~/minutes/extract?item=4&form=file").data)["extract.json"].decode()
    assert all(words in file for words in (STATUTES_NUMBER, "17. The board meets", "Said under item 4."))
    assert BUDGET not in file


@pytest.mark.reads_back("pdf:overview/pack_paper.html")
def test_the_pack_of_a_meeting_has_the_numbers_that_are_put_to_the_vote(hall):
    hall.post("~/pack")
    with hall.at():
        run_chains()
    pack = read(hall, "~/papers.pdf")
    assert in_order(pack, "30 Nov 2026", "Annual assembly", "Ada Reis", BUDGET, "164,000.00", POINTS)


@pytest.mark.slow
def test_whoever_may_not_read_an_item_gets_a_copy_that_says_so(hall):
    grace = hall.client("grace")
    hall.annul(hall.budget_vote, "The offer was too dear.")
    for path in ("~/minutes.pdf", certificate(BUDGET_NUMBER)):
        whole, own = read(hall, path), read(hall, path, grace)
        assert (BUDGET in whole, "164,000" in whole, "Incomplete" in whole) == (True, True, False)
        assert (BUDGET in own, "164,000" in own, "Incomplete" in own) == (False, False, True)
        assert ("6 for, 0 against" in own, "annulled" in own, "too dear" in own) == (True, True, False)
    assert POINTS in read(hall, "~/minutes.pdf", grace)
    shown = hall.get(f"/votes/{hall.budget_vote}/certificate", grace)
    assert (pages.has(shown, "words"), pages.has(shown, "verdict"), "too dear" in shown.text) == (False, True, False)


@pytest.mark.slow
def test_nothing_that_happens_later_changes_an_issued_document(hall):
    paths = ("~/minutes.pdf", EXTRACT, certificate(STATUTES_NUMBER))
    issued = [hall.get(path).data for path in paths]

    with hall.at(40 * 24 * 60):
        set_billing(hall.house["staff"], SENDER, from_day=today_here())
        # In Bangkok the minutes were signed a day later than in Chicago.
        changed = {"locale": "pt_PT", "zone": "Asia/Bangkok", "name": "Another name"}
        others = {"legal_form": "", "territory": "", "founded_on": None, "currency": "EUR", "help_email": ""}
        change_profile(hall.house["staff"], get_cluster(), **changed, **others, country="")
    db.session.get_one(Body, hall.meeting.body_id).name = "Another body"
    db.session.get_one(User, hall.house.people["petra"]).locale = "pt_PT"
    assert [hall.get(path).data for path in paths] == issued


@pytest.mark.slow
def test_what_happens_later_is_added_with_its_date(hall):
    paths = ("~/minutes.pdf", EXTRACT, certificate(STATUTES_NUMBER))
    hall.post("~/signature", hall.chair)
    with hall.at(24 * 60):
        hall.post("~/addenda", text="We met in room <b>2</b>.")
    with hall.at(24 * 60):
        hall.annul(hall.statutes_vote, "The notice lacked point 19.")
    minutes, extract, certified = (read(hall, path) for path in paths)

    annulled = f"13 Dec 2026: Decision {STATUTES_NUMBER} (item 4) was annulled."
    for paper in (minutes, extract):
        assert in_order(paper, "12 Dec 2026: We met in room <b>2</b>.", annulled, POINTS, "11 Dec 2026: Irene")
    assert in_order(certified, "13 Dec 2026: This decision was annulled", "The notice lacked point 19.", POINTS)
    assert "annulled" not in read(hall, "~/minutes/extract?item=1&form=pdf")
    assert pages.has(hall.get(f"/decisions/{STATUTES_NUMBER}/certificate"), "correction-1")


@pytest.mark.reads_back("pdf:reviews/certificate_paper.html")
@pytest.mark.usefixtures("at_d")
@pytest.mark.parametrize("answered", [True, False])
def test_a_certificate_of_review_is_fixed_and_tells_of_an_annulment(lite_app, answered):
    hall = Approved(lite_app, public_minor=12_500_00)
    review_id, department_id = db.session.execute(select(Review.id, Review.department_id)).one()
    with hall.at():
        send_letters()
    if answered:
        helena = make.user("Helena Dias")
        make.appointment(helena, Capacity.LIAISON, Role.LIAISON, department_id=department_id)
        liaison = make.actor_of(helena, Capacity.LIAISON, Role.LIAISON, department_id=department_id)
        with hall.at():
            answer_review(liaison, db.session.get_one(Review, review_id), answer=Answer.NO_OBJECTION)
            db.session.commit()
    with hall.at(16 * 24 * 60):
        run_chains()
        record_deemings()
    path = f"/reviews/{review_id}/certificate.pdf"
    issued = read(hall, path)
    answer = ("No objection", "By post", "Helena Dias") if answered else ("No response", "By post")
    assert in_order(issued, BUDGET_NUMBER, "Tourism", "L1 Stand at the fair", "EUR 12,500.00", *answer)

    db.session.get_one(Department, department_id).name = "Ministry of Leisure"
    assert read(hall, path) == issued
    hall.annul(hall.budget_vote, "The offer was too dear.")
    assert in_order(read(hall, path), "27 Dec 2026: This decision was annulled", "too dear", "L1 Stand at the fair")
    assert pages.has(hall.get(f"/reviews/{review_id}/certificate"), "correction-1")


@pytest.mark.reads_back("mail:review-annulled")
@pytest.mark.usefixtures("at_d")
def test_a_department_that_has_nothing_left_to_answer_hears_of_an_annulment(lite_app):
    hall = Approved(lite_app, public_minor=12_500_00)
    address = make.liaison(db.session.scalars(select(Department)).one()).email
    with hall.at(5 * 24 * 60):
        hall.annul(hall.budget_vote, "The offer was too dear.")
    with hall.at():
        mail = Mailbox().one("review-annulled", to=address)
    mail.says(f"Budget for the fair (decision {BUDGET_NUMBER})", "The offer was too dear.")


@pytest.mark.slow
def test_an_addendum_to_an_item_goes_only_where_that_item_goes(hall):
    hall.post("~/addenda", item=hall.items[2], text="The stand costs 146,000.")
    grace = hall.client("grace")
    assert "On item 3: The stand costs 146,000." in read(hall, "~/minutes.pdf")
    assert "146,000" in read(hall, "~/minutes/extract?item=3&form=pdf")
    assert "146,000" in hall.get("~/minutes", hall.client("jon")).text
    assert "146,000" not in read(hall, EXTRACT) + read(hall, "~/minutes.pdf", grace) + hall.get("~/minutes", grace).text


@contextmanager
def upgraded_sample(folder, *statements):
    """An application on the sample of the last release, after ``statements`` and the upgrade."""
    shutil.copytree(SAMPLE, folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        for statement in statements:
            db.session.execute(text(statement))
        db.session.commit()
        migrate_database(app)
        yield app


@pytest.fixture
def next_year():
    with clock.frozen_at(datetime(2027, 1, 4, 9, tzinfo=UTC)):
        yield


@pytest.mark.usefixtures("next_year")
@pytest.mark.slow
def test_the_upgrade_fixes_earlier_documents_with_the_numbers_that_were_voted(tmp_path):
    with upgraded_sample(tmp_path / "old") as app:
        assert check_fixed().notes == []
        get_cluster().locale = "pt_PT"
        staff = app.test_client().as_user(db.session.scalar(select(User.id).filter_by(name="Petra Lund")), "staff")
        minutes = pdf_as_seen(staff.get("/meetings/1/minutes.pdf").data)
        assert in_order(minutes, "12 Dec 2026: The meeting took place in room 2.", "Ada Reis: 4", POINTS, "7 for")
        assert POINTS in pdf_as_seen(staff.get("/meetings/1/minutes/extract?item=4&form=pdf").data)
        assert in_order(pdf_as_seen(staff.get(certificate("2026-002")).data), "7 for", POINTS)


@pytest.mark.slow
@pytest.mark.usefixtures("next_year")
def test_the_upgrade_does_not_fix_minutes_that_were_altered(tmp_path):
    with upgraded_sample(tmp_path / "old", "UPDATE agenda_item SET minute = 'Forged.' WHERE position = 2") as app:
        assert len(check_fixed().notes) == 2, "the minutes and their extract"
        db.session.execute(text("UPDATE agenda_item SET minute = 'Said under item 2.' WHERE position = 2"))
        db.session.commit()
        migrate_database(app)
        assert check_fixed().notes == []


@pytest.mark.slow
@pytest.mark.usefixtures("next_year")
def test_one_damaged_document_stops_neither_the_upgrade_nor_the_others(tmp_path):
    with upgraded_sample(tmp_path / "old", "UPDATE certificate SET document = 'no JSON' WHERE decision_id = 1"):
        assert check_fixed().notes == [
            "Documents of the kind certificate that are not fixed yet: 1. Run: govern upgrade"
        ]
