"""What the ZIP holds, read as somebody without Govern would."""

import io
import re
import tracemalloc
from datetime import date
from html import unescape
from random import randbytes
from urllib.parse import unquote

import openpyxl
import pytest
from sqlalchemy import insert, select, update

from govern.app import create_app
from govern.cli import full_export as command
from govern.cli.bundles import export as export_command
from govern.conduct.models import Case, CaseEntry, CaseFile
from govern.extensions import db
from govern.finance.invoices.rules.sender import Sender
from govern.full_export.handlers.archive import write_archive
from govern.full_export.rules.access import Scope
from govern.full_export.rules.contents import Paths
from govern.kernel import clock
from govern.services.attachments.models import Attachment
from govern.services.files.actions.storage import store_generated_file
from govern.services.files.models import FileContent
from govern.standards.models import Standard
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.models import Motion
from govern.voting.votes.rules.lifecycle import Choice
from govern.web import sheets
from govern.web.pdf import Printer
from tests.support import commitments, dues, factories, votes
from tests.support.commands import invoke
from tests.support.full_export import (
    EVERYTHING,
    YEAR,
    all_text,
    end_transaction,
    export,
    link_to_file,
    pdfs_as_html,
    rows_of,
    unpack,
)
from tests.support.moving_in import bring_in, found_cluster
from tests.support.pages import text_in
from tests.support.readback import pdf_text
from tests.support.sheets import columns, read_csv, read_xlsx

pytestmark = pytest.mark.slow


def attach(name, content):
    """A paper of the assembly."""
    file = store_generated_file(name, "text/plain", content)
    described = {key: getattr(file, key) for key in ("name", "media_type", "size", "sha256")}
    paper = Attachment(on_kind="body", on_id=1, title="<b>", file_id=file.id, by="", at=clock.now(), **described)
    return factories.add(paper).id


@pytest.mark.reads_back("export:full_export.download", "pdf:standards/edition_paper.html")
def test_the_index_leads_to_every_file_and_each_says_what_the_record_says(app, at_d):
    made = dues.billed(2)
    factories.body()
    care = factories.add(Standard(code="CARE", title="Care Standard"))
    commitments.adopt(care, "1.0", commitments.CARE, date(2019, 5, 14))
    commitments.adopt(care, "2.0", "C-01 MUST Doors are open.", date(2024, 1, 1))
    attach("Estatutos #1 ç.txt", b"first")
    attach("Estatutos #1 ç.txt", b"second")
    files = export(dues.browse(app, made["staff"]))

    index = files["index.html"].decode()
    links = {unquote(unescape(link)) for link in re.findall(r'href="([^"]+)"', index)}
    assert links == files.keys() - {"index.html", "document.css"}
    assert "&lt;b&gt;" in index
    assert files["attachments/body/1/Estatutos #1 ç.txt"] == b"first"
    assert files["attachments/body/1/Estatutos #1 ç (2).txt"] == b"second"
    old = pdf_text(files["standards/CARE-1.0.pdf"])
    for words in ("Care Standard 1.0", "14 May 2019", "2019-001", "The licence is shown", "is not in force"):
        assert words in old
    assert "is not in force" not in pdf_text(files["standards/CARE-2.0.pdf"])
    assert "1,560.00" in pdf_text(files["invoices/2026/invoice-2026-0002.pdf"])
    payments = rows_of(files["tables/books/payment.csv"])
    assert columns(payments, "member code", "amount", "reference") == [("M001", "1560.00", "'=cmd")]
    for path in files:
        if path.endswith(".csv"):
            plain = [[cell.removeprefix("'") for cell in row] for row in read_csv(files[path])]
            assert read_xlsx(files[path.replace(".csv", ".xlsx")]) == plain, path


def test_the_year_has_what_a_tax_return_needs_and_pages_where_no_pdf_can_be_made(app, at_d, monkeypatch):
    monkeypatch.setattr(Printer, "_ask", lambda *_: b"M")
    made = dues.billed(
        2,
        Sender(
            seller="Cluster",
            address="Quay 1",
            country="PT",
            vat_id="PT123456789",
            tax_category="S",
            exemption="",
            iban="DE89370400440532013000",
            tax_name="VAT",
            tax_rate=2300,
        ),
    )
    secretary = dues.browse(app, made["staff"])
    reduce = f"/dues/statements/{made['late']}/reduce?invoice={made['invoice']}"
    cancelled = secretary.post(reduce, data={"cause": "credit", "amount": "1918.80", "reason": "Twice"})
    assert cancelled.status_code == 303
    files = export(secretary, YEAR)
    assert columns(rows_of(files["books/2026/invoices-2026.csv"]), "net", "tax", "tax rate", "corrects") == [
        ("1560.00", "358.80", "23.00", ""),
        ("1560.00", "358.80", "23.00", ""),
        ("-1560.00", "-358.80", "23.00", "2026-0002"),
    ]
    journal = rows_of(files["books/2026/journal-2026-01-01-2026-12-31.csv"])
    assert {row["member code"] for row in journal} >= {"M001", "M002"}
    assert b'href="../../document.css"' in files["invoices/2026/2026-0001 Clinic 001.html"]


@pytest.mark.slow
def test_an_undone_import_is_in_no_list_of_issued_invoices(app, at_d):
    secretary = found_cluster(app)
    debt = "member,invoice,due,amount\nV01,R-17,2026-03-31,12.00\n"
    secretary.post(f"{bring_in(secretary, 'opening', debt, on='2026-11-01')}/undo")
    files = export(secretary, YEAR)
    assert rows_of(files["books/2026/invoices-2026.csv"]) == []
    assert len([name for name in files if name.startswith("invoices/2026/") and "void" in name.lower()]) == 1


def test_only_the_ballots_of_closed_votes_come_out(app, at_d):
    house = votes.found(members={"M01", "M02"})
    profile = votes.adopt(house, votes.simple())
    closed, withdrawn, running = (votes.open_now(house, votes.prepare(house, profile), days=n) for n in (14, 14, 20))
    for vote in (closed, withdrawn, running):
        votes.cast_all(house, vote, Choice.YES)
    withdraw_vote(house.staff, withdrawn, reason="A mistake")
    closed_id = str(closed.id)
    with votes.after_closing(closed), pdfs_as_html():
        files = export(dues.browse(app, house.staff_user))
    assert columns(rows_of(files["tables/votes/ballot.csv"]), "vote id", "choice") == [(closed_id, "yes")] * 2


def test_a_damaged_file_is_named_and_taking_a_paper_away_ends_the_export(app):
    secretary = found_cluster(app)
    paper_id = attach("Statutes.txt", b"true")
    db.session.execute(update(FileContent).values(content=b"fake"))
    end_transaction()
    assert "This file was altered" in export(secretary)["index.html"].decode()
    assert "Some files could not be created" in text_in(secretary.get(EVERYTHING), "progress")
    link = link_to_file(secretary)
    assert secretary.post(f"/papers/{paper_id}/take-away", data={"reason": "Names a patient"}).status_code == 303
    assert secretary.get(link).status_code == 404


def test_the_command_gives_cases_only_when_asked_and_needs_no_optional_feature(demo_app, tmp_path, monkeypatch):
    entry = db.session.scalars(select(CaseEntry).order_by(CaseEntry.id)).first()
    entry.text = "Planted complaint"
    factories.add(CaseFile(entry_id=entry.id, media_type="application/pdf", sha256="", content=b"Planted picture"))
    tokens = db.session.scalars(select(Case.token).where(Case.token.is_not(None))).all()
    end_transaction()
    monkeypatch.setattr(command, "make_app", lambda: create_app(demo_app.config["GOVERN"], features=[]))
    out = tmp_path / "all.zip"

    def run(*options):
        with pdfs_as_html():
            result = invoke(export_command, ["--everything", *options, str(out)], catch_exceptions=False)
        assert result.exit_code == 0, result.output
        return all_text(unpack(out.read_bytes()))

    without = run()
    assert "Planted" not in without
    assert "Standards: anything that is no longer available on this server." in without
    with_cases = run("--with-cases")
    assert "Planted complaint" in with_cases
    assert "Planted picture" in with_cases
    assert tokens
    assert not any(token in with_cases for token in tokens)
    assert out.stat().st_mode & 0o777 == 0o600
    for wrong in (["--all", "--everything"], ["--all", "--with-cases"]):
        assert invoke(export_command, [*wrong, str(out)]).exit_code == 2


@pytest.mark.sweep
def test_memory_does_not_grow_with_rows_or_attachments(app, tmp_path):
    found_cluster(app)

    def peak_with_more(megabytes):
        motion = {"title": "A motion", "text": "x" * 4000, "mover": "Board", "created_at": clock.now()}
        for _each in range(megabytes):
            attach("Scan.txt", randbytes(1_000_000))  # noqa: S311 - only so that it does not pack
            db.session.execute(insert(Motion), [motion] * 250)
        end_transaction()
        tracemalloc.start()
        try:
            with (tmp_path / "all.zip").open("wb") as out:
                assert write_archive(out, command.READER, Scope(), scratch=tmp_path, progress=lambda *_: None) == []
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    peak_with_more(1)  # fills the caches
    small = peak_with_more(1)
    assert peak_with_more(14) < small + 2_000_000


def test_a_workbook_loses_nothing_without_saying_so(monkeypatch, tmp_path):
    monkeypatch.setattr(sheets, "MOST_ROWS", 2)
    out = io.BytesIO()
    sheets.write_xlsx(out, "t", ["a"], [["<r>&</r>"], ["x" * 40_000], [3], [4], [5]], scratch=str(tmp_path))
    first, *others = ([row[0] for row in sheet.values] for sheet in openpyxl.load_workbook(out))
    assert first[1].strip() == "<r>&</r>"
    assert first[2].endswith("The CSV file contains the full text.]")
    assert others == [["a", 3, 4], ["a", 5]]


def test_names_unpack_on_every_system():
    paths = Paths()
    taken = [paths.take("f", name) for name in ("A.pdf", "a.pdf", "../x: y.pdf", "con.txt", "é" * 200 + ".pdf")]
    assert taken == ["f/A.pdf", "f/a (2).pdf", "f/-x- y.pdf", "f/_con.txt", f"f/{'é' * 100}.pdf"]
