"""A withheld name does not reach the member, and complainants keep the say over their data."""

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest
from PIL import Image
from pypdf import PdfReader, PdfWriter
from werkzeug.datastructures import FileStorage
from werkzeug.test import encode_multipart

from govern.conduct.models import CaseFile
from govern.conduct.queries.verification import check_cases
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.texts.files import read_layout
from tests.support.cases import APPEAL, PDF, on, stored, upload
from tests.support.documents import BLACK_BAR, pdf
from tests.support.pages import figures_in, has, leads_to, notices, refusal, text_in
from tests.support.word_files import run, with_files, word

pytestmark = pytest.mark.slow
GRETA = {
    "name": "Greta Wendelin",
    "email": "gw77@example.org",
    "text": "They guarantee results. I have hepatitis C.\nRegards, Greta Wendelin",
}
TOLD = ("Greta", "Wendelin", "gw77", "hepatitis")


def told_in(text):
    return [word for word in TOLD if word in text]


def test_a_signed_complaint_reaches_member_and_panel_only_blacked_out(cluster):
    case = cluster.complain(**GRETA, files=upload(b"Bill for Ms Wendelin", "bill.txt"))
    warned = notices(case.page("office", "admit"), "warn", "preview")
    assert ("Greta" in warned, "C-2026-001-1.txt" in warned) == (True, True)
    assert case.refuses("office", "admit", clause=f"{cluster.edition}/M-01", checked="y")
    assert text_in(case.page("office", "cover"), "words") == "Greta Wendelin"
    assert "not found: hepatitus" in refusal(case.send("office", "cover", words="hepatitus"))
    case.do("office", "cover", words="greta\nWendelin\nhepatitis C", file_ids=[1])
    assert told_in(text_in(case.page("office", "admit"), "preview")) == []
    assert told_in(case.admit().page("clinic", "answer").text) == []
    case.do("clinic", "answer", text="No.").seat()
    for who, words, status in (("clinic", 0, 404), ("judge", 0, 404), ("office", 4, 200)):
        assert (len(told_in(case.page(who).text)), cluster.client(who).get("/cases/1/files/1").status_code) == (
            words,
            status,
        )
    # Uncovering is checked as passing on is.
    assert case.refuses("office", "cover", words="greta", file_ids=[1])
    assert case.refuses("office", "cover", words="greta\nWendelin")
    # A bar in the member's own words would confirm its guess.
    assert told_in(case.do("clinic", "write", text="Is it Greta?").page("clinic").text) == ["Greta"]


def test_the_member_gets_evidence_without_its_author_or_what_a_bar_covers(cluster):
    bill = PdfWriter(clone_from=BytesIO(pdf(["The bill"])))
    bill.add_metadata({"/Author": "Greta Wendelin"})
    bill.xmp_metadata = b"<creator>Greta Wendelin</creator>"
    bill.write(signed := BytesIO())
    letter = with_files(
        word(f'<p><ins author="Greta Wendelin">{run("The letter")}</ins></p>'),
        {"docProps/core.xml": "<properties><creator>Greta Wendelin</creator></properties>"},
    )
    sent = [signed.getvalue(), pdf(["Greta Wendelin paid."], over=BLACK_BAR), letter, b"%PDF-1.7 << Greta Wendelin"]
    cluster.complain(name="Ada Lind", files=[(BytesIO(content), "evidence") for content in sent]).admit(checked="y")
    assert [cluster.client("office").get(f"/cases/1/files/{key}").data for key in (1, 2, 3, 4)] == sent

    copies = [cluster.client("clinic").get(f"/cases/1/files/{key}").data for key in (1, 2, 3, 4)]
    assert [PdfReader(BytesIO(copy)).pages[0].extract_text().strip() for copy in copies[:2]] == ["The bill", ""]
    assert read_layout(copies[2]).words == "The letter"
    with ZipFile(BytesIO(copies[2])) as archive:
        copies += map(archive.read, archive.namelist())
    assert [copy for copy in copies if b"Wendelin" in copy] == []


def test_the_secretariat_is_asked_about_any_part_of_the_name(cluster):
    case = cluster.complain(name="May Wendelin").admit()
    answer = case.send("office", "write", text="Dear Ms Wendelin")
    assert ("Wendelin" in refusal(answer), 'name="checked"' in answer.text) == (True, True)
    case.do("office", "write", text="You may answer.", checked="y")


def test_only_what_the_secretariat_has_seen_is_passed_on(cluster):
    case = cluster.complain().do("patient", "write", text="Zebrafish", files=upload()).admit(seen=1)
    mails = len(cluster.mails("clinic"))
    case.do("patient", "write", text="Quokka")
    assert ("Zebrafish" in case.page("clinic").text, len(cluster.mails("clinic"))) == (False, mails)
    assert (cluster.client("clinic").get("/cases/1/files/1").status_code, case.waits_on_home("office")) == (404, True)
    page = case.do("office", "pass_on", seen=2, checked="y").page("clinic").text
    assert ("Zebrafish" in page, "Quokka" in page) == (True, False)


@pytest.mark.parametrize(
    ("who", "step", "letter"),
    [("patient", "appeal", {}), ("office", "letter", {"what": "complainant:appeal", "dated_on": "2026-11-20"})],
)
def test_the_days_to_answer_an_appeal_begin_when_the_member_can_read_it(cluster, who, step, letter):
    case = cluster.complain().hear().rule(0).do(who, step, text="Look again.", **letter).seat(APPEAL)
    assert (case.row.waits_for, case.refuses("professor", "draft", rung=0, reasons="No.")) == ("office", True)
    with on(2026, 12, 1):
        assert ("member" in case.pass_on().row.waits_for, case.row.due_on) == (True, date(2026, 12, 22))


def test_a_photo_is_stored_without_its_author(cluster):
    photo = BytesIO()
    Image.new("RGB", (8, 8)).save(photo, "JPEG", comment="Greta")
    cluster.complain(files=upload(photo.getvalue(), "me.jpg"))
    assert (b"Greta" in photo.getvalue(), told_in(stored())) == (True, [])


def test_a_mistyped_address_is_corrected_by_two_people_and_the_stranger_is_out(cluster):
    cluster.add_colleague()
    case = cluster.complain(email="stranger@example.org")
    case.do("office", "address", email="gw77@example.org", text="Greta rang.")
    assert case.refuses("office", "approve", seen=case.row.request.id)
    assert case.refuses("colleague", "approve", seen=1)
    assert case.refuses("patient", "erase")
    assert (told_in(case.page("patient").text), told_in(case.page("colleague").text)) == ([], ["Greta", "gw77"])
    old = case.confirm("colleague", "approve").page("patient")
    assert (old.status_code, "2026" in figures_in(old, "no-link"), case.send("patient", "withdraw").status_code) == (
        410,
        True,
        410,
    )
    [mail] = cluster.mails("patient")
    assert (mail.to, case.row.token in mail.text, case.row.state) == ("gw77@example.org", True, "received")


def test_a_lost_link_is_replaced_and_an_address_is_added(cluster):
    cluster.add_colleague()
    case = cluster.complain().do("office", "new_link", text="She came in.").confirm("colleague", "decline")
    assert case.row.token == case.token
    case.do("office", "new_link", text="She knows the text.").confirm("colleague", "approve")
    case.token = case.row.token
    assert [case.token in case.page("colleague").text for _ in range(2)] == [True, False]
    assert case.send("patient", "address", email="gw77@example.org").location == f"/complaint/{case.row.token}"
    assert has(cluster.client("patient").get(f"/complaint/{case.row.token[:-3]}"), "no-link")


def test_a_diagnosis_is_deleted_and_then_everything(cluster):
    cluster.add_colleague()
    case = cluster.complain(**GRETA, files=upload()).do("office", "cover", words="hepatitis C\nGreta")
    case.do("office", "remove", words="hepatitis C", file_ids=[1], text="Sent by mistake.")
    assert told_in(stored()) == list(TOLD)
    case.confirm("colleague", "approve")
    assert (told_in(stored()), db.session.query(CaseFile).count()) == (list(TOLD[:3]), 0)
    case.do("office", "erase", text="Greta wrote.").confirm("colleague", "approve")
    assert (told_in(stored()), case.row.outcome, case.page("patient").status_code) == ([], "withdrawn", 410)
    assert ("take_over" in case.offered("office"), check_cases().faults) == (True, [])


def test_erasure_leaves_the_member_what_it_needs_for_its_appeal(cluster):
    case = cluster.complain(**GRETA, name_shown="y", tried="y").hear().rule(3, reasons="Ms Wendelin is right.")
    case.do("clinic", "appeal", text="Greta is wrong.").seat(APPEAL).do("patient", "erase")
    assert (told_in(stored()), case.row.waits_for) == (["hepatitis"], "appeal")
    case.rule(0, APPEAL)
    assert (told_in(stored()), check_cases().faults) == ([], [])


@pytest.mark.parametrize(("email", "size"), [("greta@example,org", 10), ("", 3_600_000)])
def test_a_form_that_comes_back_has_its_text_and_asks_for_the_files(cluster, email, size):
    sent = {"member_id": "1", "happened_on": "2026-11-01", "text": "Zebrafish", "email": email}
    files = [FileStorage(*upload(PDF + bytes(size))) for _ in range(3)]
    boundary, body = encode_multipart(sent | {"files": files})
    answer = cluster.client("patient").post(
        "/complain", data=body, content_type=f"multipart/form-data; boundary={boundary}"
    )
    assert ("Choose them again" in refusal(answer), text_in(answer, "text")) == (True, "Zebrafish")


def test_a_visitor_finds_the_form_the_standards_and_their_language(cluster):
    set_public(SYSTEM, Published.FACE, public=True)
    visitor = cluster.client("patient")
    for wishes, language in (
        ("pt-BR,pt;q=0.9,en-US;q=0.8,en;q=0.7", "pt"),
        ("de,en-GB;q=0.9,pt;q=0.8", "en"),
        ("pt-BR", "pt"),
    ):
        assert f'<html lang="{language}"' in visitor.get("/complain", headers={"Accept-Language": wishes}).text
    assert all(leads_to(visitor.get("/complain"), address) for address in ("/public/standards", "/complain?lang=pt_PT"))
    assert all(leads_to(visitor.get("/sign-in"), address) for address in ("/public/", "/complain"))


def test_a_phone_number_is_asked_about_and_the_whole_name_is_proposed_for_blacking_out(cluster):
    case = cluster.complain(name="Ilze Berzina", text="On 10.12.2026 I paid 4,500. Call +371 29123456. Ilze")
    assert "+371 29123456" in notices(case.page("office", "admit"), "warn", "preview")
    assert text_in(case.page("office", "cover"), "words") == "Ilze Berzina +371 29123456"
    case.do("office", "cover", words="Ilze\nBerzina\n+371 29123456").admit()
    read = case.do("patient", "write", text="I am Ms Berzina.").pass_on().page("clinic").text
    assert ("Berzina" in read, "29123456" in read, "10.12.2026" in read) == (False, False, True)
