"""Seals and signatures in PDF files, as a ministry's reader judges them: poppler's pdfsig stands for that reader."""

from datetime import UTC, datetime
from io import BytesIO
from random import Random

import pytest
from flask import current_app
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pypdf import PdfReader, PdfWriter
from sqlalchemy import func, select, update

from govern.extensions import db
from govern.kernel.errors import InputError
from govern.meetings.models import Attendance, Meeting
from govern.meetings.rules.lifecycle import Duty
from govern.overview.rules.verification.bundle import verify
from govern.people.installation.queries import list_signs
from govern.services.audit.actions import seal as seal_log
from govern.services.audit.signals import checks
from govern.services.documents.actions.signatures import ask_for_seals
from govern.services.documents.models import SignedFile
from govern.services.documents.queries.signatures import find_last_failure, list_signed_files
from govern.services.files.models import StoredFile
from govern.services.jobs.actions.queue import run_chains
from govern.services.jobs.models import Job
from tests.support import pages, signing
from tests.support.approved import BUDGET, BUDGET_NUMBER, STATUTES_NUMBER, Approved
from tests.support.full_export import export, pdfs_as_html
from tests.support.moving_in import faults_of_check
from tests.support.readback import pdf_text
from tests.support.signing import AUTHORITY, PASSWORD, card, pdfsig, place_in_area, sign

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("printed_once")]
CLUSTER = "Aurel Coast Health Cluster"
VALID = "Signature is Valid"
MINUTES = "~/minutes.pdf"
SIGNATURES = "~/minutes/signatures"
CERTIFICATE = f"/decisions/{STATUTES_NUMBER}/certificate.pdf"


@pytest.fixture
def hall(app, at_d):
    return Approved(app)


@pytest.fixture
def stamps(tmp_path):
    with signing.stamp_service(tmp_path) as service:
        yield service


def set_seal(hall, admin, file=None, password=PASSWORD, address=""):
    upload = (BytesIO(file or card(CLUSTER)), "seal.p12")
    return hall.post("/settings/seal", admin, file=upload, password=password, stamp_address=address)


def work(hall, minutes=1):
    with hall.at(minutes):
        db.session.commit()
        run_chains()


def upload(hall, content, client=None, path=SIGNATURES):
    answer = hall.post(path, client or hall.chair, file=(BytesIO(content), "signed.pdf"))
    answer.request.input_stream.close()  # the test client sends a large body from a temporary file
    return answer


class ChairedByHana(Approved):
    def _approve(self):
        set_seal(self, self.administrator())
        db.session.execute(update(Attendance).where(Attendance.name == "Hana").values(duty=Duty.CHAIR))
        super()._approve()


def count_signed():
    return db.session.scalar(select(func.count(SignedFile.id)))


def test_a_sealed_and_countersigned_file_is_valid_and_a_changed_byte_is_noticed(hall, stamps, tmp_path):
    unsealed = hall.get(MINUTES).data
    assert set_seal(hall, hall.administrator(), address=stamps.address).status_code == 303
    assert (tmp_path / "seal.key").stat().st_mode & 0o077 == 0
    work(hall)
    sealed = hall.get(MINUTES).data
    assert sealed.startswith(unsealed)
    assert pdfsig(sealed, tmp_path) == pdfsig(hall.get(CERTIFICATE).data, tmp_path) == [(CLUSTER, VALID)]
    assert b"/ETSI.CAdES.detached" in sealed, "the mark of PAdES"
    assert CLUSTER in pages.text_in(hall.get(f"/votes/{hall.statutes_vote}/certificate"), "certified")

    ask_for_seals()
    work(hall)
    assert (count_signed(), hall.get(MINUTES).data) == (4, sealed), "three certificates and the minutes, each once"

    assert upload(hall, sign(sealed, "Irene Sol", place=place_in_area(sealed))).status_code == 303
    assert hall.meeting.signed_by == "Irene"
    countersigned = signing.sign_with_poppler(hall.get(MINUTES).data, "Petra Lund", tmp_path)
    assert upload(hall, countersigned, hall.staff).status_code == 303
    served = hall.get(MINUTES, hall.client("jon")).data
    assert served == countersigned
    assert pdfsig(served, tmp_path) == [(CLUSTER, VALID), ("Irene Sol", VALID), ("Petra Lund", VALID)]
    shown = pages.text_in(hall.get(SIGNATURES, hall.client("jon")), "current")
    assert all(name in shown for name in (CLUSTER, "Irene Sol", "Petra Lund", AUTHORITY, "Time stamp"))
    assert not {"qualified", "trusted"} & set(shown.lower().replace(".", " ").split())

    changed = served.replace(b"%PDF-1.7", b"%PDF-1.6", 1)
    assert [verdict for _signer, verdict in pdfsig(changed, tmp_path)] == ["Digest Mismatch"] * 3
    with hall.at():
        seal_log()
        db.session.commit()
        assert [fault for check in checks.receivers() for fault in check().faults] == []


@pytest.mark.parametrize("engine_name", ["sqlite"])
@pytest.mark.parametrize("signs", [True, False])
def test_the_seal_of_minutes_and_extract_waits_for_the_chair_for_fourteen_days(app, at_d, tmp_path, signs):
    def download():
        extract = hall.post("~/minutes/extract", item=4, form="pdf").location
        return hall.get(MINUTES).data, hall.get(extract).data

    hall = ChairedByHana(app)
    work(hall, minutes=14 * 24 * 60 - 10)
    assert [pdfsig(file, tmp_path) for file in download()] == [[], []]
    assert pages.has(hall.get("~/minutes/extract"), "seal-waits")
    if signs:
        hall.post("~/signature", hall.client("hana"))
        work(hall)
    else:
        work(hall, minutes=10)
    files = download()
    for file in files:
        assert pdfsig(file, tmp_path) == [(CLUSTER, VALID)]
        assert ("Hana, chair of the meeting, signed" in pdf_text(file)) == signs
    assert download() == files


def test_sealed_minutes_that_were_recorded_by_mistake_go_with_their_seal(app, at_d):
    hall = ChairedByHana(app)
    times = {"day": "2019-03-01", "starts": "10:00", "ends": "11:00"}
    body_id = db.session.scalar(db.select(Meeting.body_id))
    recorded = hall.post("/meetings/record", title="Wrong", body=body_id, text="February.", approved="y", **times)
    key = int(recorded.location.split("/")[2])
    work(hall, minutes=15 * 24 * 60)
    [sealed] = list_signed_files("minutes", key)
    file_id = sealed.file_id
    assert hall.post(f"/meetings/{key}/delete").status_code == 303
    work(hall, minutes=15 * 24 * 60 + 5)
    assert db.session.get(StoredFile, file_id) is None
    assert find_last_failure() is None
    assert faults_of_check() == []


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_verify_takes_a_certificate_and_its_attachment(hall):
    pdf = hall.get(CERTIFICATE).data
    [attachment] = PdfReader(BytesIO(pdf)).attachments["certificate.json"]
    for content in (pdf, attachment):
        report = verify(content)
        assert report.faults == []
        assert f"Decision {STATUTES_NUMBER}" in " ".join(report.checked)
    assert verify(attachment.replace(b"adopted", b"rejected")).faults
    assert verify(pdf, key="ab" * 32).faults
    for other in (hall.get(MINUTES).data, pdf[:900], b"{}"):
        with pytest.raises(InputError, match="certificate"):
            verify(other)


def other_words(writer):
    """Draw over the first page, as an editor does that saves only what it changed."""
    words = generic.StreamObject(stream_data=b"1 1 1 rg 0 0 595 842 re f")
    writer.add_stream_to_page(0, writer.add_object(words))


def sticky_note(writer):
    note = generic.DictionaryObject({"/Subtype": generic.NameObject("/FreeText")})
    note["/Contents"] = generic.TextStringObject("Rejected")
    note["/Rect"] = generic.ArrayObject(map(generic.NumberObject, (50, 500, 300, 600)))
    writer.register_annotation(writer.find_page_for_modification(0)[0], writer.add_object(note))


def edited(content, change):
    writer = IncrementalPdfFileWriter(BytesIO(content))
    change(writer)
    out = BytesIO()
    writer.write(out)
    return out.getvalue()


def page_replaced(content):
    """Give the words of the first page a successor under the same number and the next generation."""
    document = PdfReader(BytesIO(content))
    number = document.pages[0].raw_get("/Contents").idnum
    root, size = document.trailer.raw_get("/Root").idnum, document.trailer["/Size"]
    earlier = int(content.rsplit(b"startxref")[-1].split()[0])
    successor = f"{number} 1 obj\n<</Length 3>>\nstream\nq Q\nendstream\nendobj\n"
    table = f"xref\n0 1\n0000000000 65535 f \n{number} 1\n{len(content):010} 00001 n \n"
    trailer = f"trailer\n<</Size {size} /Root {root} 0 R /Prev {earlier}>>\n"
    return content + f"{successor}{table}{trailer}startxref\n{len(content) + len(successor)}\n%%EOF\n".encode()


def another_behind(content, other):
    """A whole other document that only stands behind our bytes."""
    out = BytesIO(content)
    out.seek(0, 2)
    PdfWriter(clone_from=BytesIO(other)).write(out)
    return out.getvalue()


def rewritten(content):
    out = BytesIO()
    PdfWriter(clone_from=BytesIO(content)).write(out)
    return out.getvalue()


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_an_upload_with_anything_but_signatures_is_refused_with_the_reason(hall):
    pdf = hall.get(MINUTES).data
    page, (left, bottom, right, top) = place_in_area(pdf)
    signed = sign(pdf, "Irene Sol", place=place_in_area(pdf))
    assert page > 0
    refused = {
        "no new signature": [pdf],
        "other than signatures": [
            sign(pdf, "Irene Sol", before=other_words),
            sign(edited(pdf, other_words), "Irene Sol"),
            edited(signed, other_words),
            sign(pdf, "Irene Sol", before=sticky_note),
            sign(page_replaced(pdf), "Irene Sol"),
            sign(another_behind(pdf, hall.get(CERTIFICATE).data), "Irene Sol"),
            signed + b"Point 19 was rejected.",
        ],
        "outside the signature area": [
            sign(pdf, "Irene Sol", place=(0, (left, bottom, right, top))),
            sign(pdf, "Irene Sol", place=(page, (left, bottom, right, top + 60))),
        ],
        "signatures is invalid": [pdf + signed[len(pdf) :].replace(b"/T (Signature", b"/T (Signatura")],
        "rewrote the whole file": [sign(rewritten(pdf), "Irene Sol"), sign(hall.get(CERTIFICATE).data, "Irene Sol")],
        "expired on": [sign(pdf, "Irene Sol", until=datetime(2025, 3, 1, tzinfo=UTC))],
        "locks the document": [sign(pdf, "Irene Sol", certify=True)],
        "damaged": [signed[:-700]],
        "here because of its file type": [b"Signed, Irene"],
    }
    for reason, files in refused.items():
        for number, file in enumerate(files):
            answer = upload(hall, file)
            assert answer.status_code == 422, (reason, number)
            assert reason in pages.refusal(answer), number
    assert (count_signed(), hall.meeting.signed_at) == (0, None)
    assert upload(hall, signed).status_code == 303
    assert "no new signature" in pages.refusal(upload(hall, signed))
    assert "since you downloaded it" in pages.refusal(upload(hall, sign(pdf, "Petra Lund"), hall.staff))


@pytest.mark.parametrize("engine_name", ["sqlite"])
@pytest.mark.parametrize("state", ["down", "confused"])
@pytest.mark.repeats("state")
def test_a_time_stamp_service_that_fails_delays_the_seal_and_nothing_else(hall, stamps, tmp_path, state):
    admin = hall.administrator()
    set_seal(hall, admin, address=stamps.address)
    stamps.state = state
    work(hall)
    assert stamps.address in pages.text_in(hall.get("/settings/seal", admin), "failure")
    assert any(stamps.address in str(one.text) for one in list_signs(current_app.config["GOVERN"]))
    assert db.session.scalars(select(Job.last_error).where(Job.last_error != "")).all() == []
    assert upload(hall, sign(hall.get(MINUTES).data, "Irene Sol")).status_code == 303

    assert pages.has(hall.post("~/minutes/extract", item=4), "unsealed")

    stamps.state = "up"
    work(hall, minutes=15)
    assert pdfsig(hall.get(MINUTES).data, tmp_path) == [("Irene Sol", VALID), (CLUSTER, VALID)]
    assert not pages.has(hall.get("/settings/seal", admin), "failure")

    # It was the wrong card. The seal lay on top of that signature, so it is made again.
    wrong = db.session.scalar(select(SignedFile.id).where(~SignedFile.is_seal))
    assert [hall.post(f"{SIGNATURES}/withdrawal", hall.chair, file=wrong).status_code for _ in range(2)] == [303, 409]
    work(hall)
    assert pdfsig(hall.get(MINUTES).data, tmp_path) == [(CLUSTER, VALID)]


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_a_seal_that_would_not_work_is_refused(hall, stamps, tmp_path):
    admin = hall.administrator()
    stamps.state = "down"
    expired = card(CLUSTER, datetime(2025, 3, 1, tzinfo=UTC))
    for given, reason in (
        ({"password": "six seals"}, "password is wrong"),
        ({"file": b"A picture of a seal"}, "not a PKCS#12 file"),
        ({"file": expired}, "expired on"),
        ({"address": "stamps.example"}, "in full"),
        ({"address": stamps.address}, "did not return a valid time stamp"),
    ):
        assert reason in pages.refusal(set_seal(hall, admin, **given))
    assert not (tmp_path / "seal.key").exists()

    set_seal(hall, admin)
    assert PASSWORD not in hall.get("/settings/seal", admin).text
    assert hall.post("/settings/seal/removal", admin).status_code == 303
    work(hall)
    assert count_signed() == 0


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_a_signed_file_goes_only_to_who_may_read_all_of_it_and_never_hides_an_annulment(hall, tmp_path):
    set_seal(hall, hall.administrator())
    work(hall)
    grace = hall.client("grace")
    for path in (MINUTES, f"/decisions/{BUDGET_NUMBER}/certificate.pdf"):
        own = hall.get(path, grace).data
        assert (pdfsig(own, tmp_path), BUDGET in pdf_text(own)) == ([], False)
    earlier = f"{SIGNATURES}/earlier.pdf?corrections=0"
    closed = (SIGNATURES, earlier, f"{SIGNATURES}?item=3", f"{earlier}&item=3")
    assert [hall.get(path, grace).status_code for path in closed] == [403] * 4

    extract = "~/minutes/extract?item=4&item=1&form=pdf"
    pdf = hall.get(extract).data
    signed = sign(pdf, "Irene Sol", place=place_in_area(pdf, slot=1))
    assert upload(hall, signed, path=f"{SIGNATURES}?item=4").status_code == 422, "it is another extract"
    assert upload(hall, signed, path=f"{SIGNATURES}?item=1&item=4").status_code == 303
    assert hall.get(extract, grace).data == signed
    assert pages.has(hall.get("~/minutes/extract", grace), "signed-extracts")
    assert hall.meeting.signed_at is None, "an extract is not the minutes"

    sealed = hall.get(MINUTES).data
    hall.annul(hall.statutes_vote, "The notice lacked point 19.")
    work(hall)
    for path in (CERTIFICATE, MINUTES, extract):
        assert "was annulled" in pdf_text(hall.get(path).data)
    assert hall.get(earlier).data == sealed
    assert pages.has(hall.get(SIGNATURES), "earlier-0")
    assert upload(hall, sign(sealed, "Irene Sol")).status_code == 422
    assert upload(hall, sign(hall.get(MINUTES).data, "Irene Sol")).status_code == 303


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_a_delegate_who_chaired_the_meeting_uploads_in_that_role(hall):
    hana = hall.client("hana")
    signed = sign(hall.get(MINUTES).data, "Hana")
    assert upload(hall, signed, hana).status_code == 403
    db.session.execute(update(Attendance).where(Attendance.name == "Hana").values(duty=Duty.CHAIR))
    assert pages.leads_to(hall.get("~/minutes", hana), f"{hall.page}/minutes/signatures")
    assert upload(hall, signed, hana).status_code == 303


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_the_chair_may_press_sign_between_download_and_upload(hall):
    signed = sign(hall.get(MINUTES).data, "Irene Sol")
    hall.post("~/signature", hall.chair)
    assert upload(hall, signed).status_code == 303


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_without_the_extra_the_pages_say_how_to_get_it(hall, monkeypatch):
    monkeypatch.setattr("govern.services.documents.rules.signatures.find_spec", lambda _name: None)
    assert "run.py pades" in pages.text_in(hall.get("/settings/seal", hall.administrator()), "not-installed")
    assert not pages.leads_to(hall.get("~/minutes"), f"{hall.page}/minutes/signatures")
    assert "run.py pades" in pages.refusal(upload(hall, hall.get(MINUTES).data))


class Life:
    """The minutes as people seal, sign, withdraw and add to them, beside what their PDF must then be.

    ``signers``: in the file that is handed out. ``earlier``: the signers of files that a correction has overtaken.
    """

    def __init__(self, hall):
        self.hall = hall
        self.signers, self.earlier, self.notes = [], [], []

    def seal(self):
        ask_for_seals()
        work(self.hall)
        if CLUSTER not in [*self.signers, *(name for names in self.earlier for name in names)]:
            self.signers.append(CLUSTER)

    def sign(self):
        assert upload(self.hall, sign(self.hall.get(MINUTES).data, "Irene Sol")).status_code == 303
        self.signers.append("Irene Sol")

    def withdraw(self):
        uploads = select(func.max(SignedFile.id)).where(~SignedFile.is_seal, SignedFile.withdrawn_at.is_(None))
        answer = self.hall.post(f"{SIGNATURES}/withdrawal", self.hall.chair, file=db.session.scalar(uploads) or 0)
        chains = [*self.earlier, self.signers]
        signed = [at for at, names in enumerate(chains) if "Irene Sol" in names]
        assert answer.status_code == (303 if signed else 409)
        if signed:
            # The last signature goes, and a seal that came after it.
            names = chains[signed[-1]]
            del names[len(names) - 1 - names[::-1].index("Irene Sol") :]
            for later in chains[signed[-1] + 1 :]:
                later.clear()

    def add(self):
        self.notes.append(f"Note number {len(self.notes) + 1}.")
        self.hall.post("~/addenda", text=self.notes[-1])
        self.earlier.append(self.signers)
        self.signers = []


@pytest.mark.sweep
@pytest.mark.parametrize("engine_name", ["sqlite"])
@pytest.mark.parametrize("seed", [1, 2])
def test_whatever_happens_the_pdf_has_every_addition_and_only_valid_signatures(hall, tmp_path, seed):
    set_seal(hall, hall.administrator())
    life, chance = Life(hall), Random(seed)  # noqa: S311 - a story, no secret
    for _step in range(12):
        chance.choice([life.seal, life.sign, life.sign, life.withdraw, life.add])()
        pdf = hall.get(MINUTES).data
        assert pdfsig(pdf, tmp_path) == [(name, VALID) for name in life.signers]
        assert all(words in pdf_text(pdf) for words in (BUDGET, *life.notes))


def test_the_full_export_has_the_file_that_was_signed(hall):
    signed = sign(hall.get(MINUTES).data, "Irene Sol")
    assert upload(hall, signed).status_code == 303
    with hall.at(), pdfs_as_html():
        files = export(hall.staff)
    assert [content for path, content in files.items() if path.endswith("(Signed).pdf")] == [signed]
