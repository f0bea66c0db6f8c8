"""The sheets, the bank file and the papers of a year whose sums can be followed by hand.

Four clinics are billed 1,560.00 each on 10 January 2026, due on 28 February. Aurora owed 250.00 from earlier books and
pays 1,000.00. Borealis is written off, and 600.00 come in after all. Dolomite merges into Cascadia, which gets a credit
note over 60.00.
"""

import io
import zipfile
from datetime import date
from xml.etree import ElementTree as ET

import pytest

from govern import database
from govern.finance.direct_debits.actions.batches import prepare_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.rules.opening import OpenItem
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.routes.exports import REPORTS
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.mergers import merge_member
from govern.people.members.queries.register import get_member
from govern.services.jobs.actions.queue import run_chains
from tests.support import factories
from tests.support.banking import IBAN, WORDS, billed
from tests.support.dues import SENDER, TODAY, browse, write_off
from tests.support.readback import pdf_text
from tests.support.sheets import columns, read_sheet

pytestmark = pytest.mark.ci


@pytest.fixture
def staff(lite_app, at_d):
    (aurora, borealis, cascadia, dolomite), invoices, _account = billed(4)
    set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
    earlier = (OpenItem(2, aurora.id, date(2025, 6, 30), 250_00, ""),)
    book_open_items(SYSTEM, earlier, on=date(2026, 1, 15))
    record_payment(SYSTEM, aurora, received_on=date(2026, 3, 2), amount_minor=1000_00, reference="=Dues")
    write_off(borealis, 1560_00)
    record_payment(SYSTEM, borealis, received_on=TODAY, amount_minor=600_00)
    merge_member(SYSTEM, dolomite, cascadia, on=TODAY, reason="One owner", document="Deed")
    cancel_invoice(SYSTEM, invoices[2], reason="One chair less", on=TODAY, amount_minor=60_00)
    return browse(lite_app, factories.staff().id)


@pytest.mark.reads_back(
    "export:dues.export",
    "export:dues.export_xlsx",
    "export:dues.open_items",
    "export:dues.open_items_xlsx",
    "export:dues.receivables_file",
)
def test_the_sheets_of_dues(staff):
    rows = read_sheet(staff, "/dues/export.csv", "/dues/export.xlsx")
    assert sorted(columns(rows, "invoice", "name", "amount", "credited", "written off", "paid", "open", "state")) == [
        ("2026-0001", "Clinic Aurora", "1560.00", "0.00", "0.00", "750.00", "810.00", "overdue"),
        ("2026-0002", "Clinic Borealis", "1560.00", "0.00", "960.00", "600.00", "0.00", "written_off"),
        ("2026-0003", "Clinic Cascadia", "1560.00", "60.00", "0.00", "0.00", "1500.00", "overdue"),
        ("2026-0004", "Clinic Cascadia", "1560.00", "0.00", "0.00", "0.00", "1560.00", "overdue"),
        ("2026-0006", "Clinic Cascadia", "-60.00", "0.00", "0.00", "0.00", "0.00", "credit_note"),
    ]
    assert columns(rows, "issued", "due", "currency")[0] == ("2026-01-10", "2026-02-28", "EUR")
    rows = read_sheet(staff, "/dues/open-items.csv", "/dues/open-items.xlsx")
    assert columns(rows, "member", "invoice", "due", "open", "days late") == [
        ("M001", "2026-0001", "2026-02-28", "810.00", "265"),
        ("M003", "2026-0003", "2026-02-28", "1500.00", "265"),
        ("M003", "2026-0004", "2026-02-28", "1560.00", "265"),
    ]
    rows = read_sheet(staff, "/dues/receivables/file")
    assert columns(rows, "name", "not due", "over 90 days", "total") == [
        ("Clinic Aurora", "0.00", "810.00", "810.00"),
        ("Clinic Cascadia", "0.00", "3060.00", "3060.00"),
    ]
    before = read_sheet(staff, "/dues/receivables/file?on=2026-03-01")
    assert columns(before, "1-30 days", "over 90 days", "total")[0] == ("1560.00", "250.00", "1810.00")


@pytest.mark.reads_back("export:ledger.export")
def test_the_reports_of_the_books(staff):
    sheets = {name: read_sheet(staff, f"/ledger/exports/{name}?account=6801") for name in REPORTS}
    assert columns(sheets.pop("trial"), "account", "debits", "credits", "balance") == [
        ("1000", "1600.00", "0.00", "1600.00"),
        ("1100", "8650.00", "4780.00", "3870.00"),
        ("3000", "0.00", "250.00", "-250.00"),
        ("4000", "60.00", "6240.00", "-6180.00"),
        ("6801", "1560.00", "600.00", "960.00"),
    ]
    assert columns(sheets.pop("balance"), "name", "2026-11-20") == [
        ("Bank", "1600.00"),
        ("Receivables from members", "3870.00"),
        ("Opening balances", "250.00"),
        ("Result of 2026", "5220.00"),
    ]
    assert columns(sheets.pop("income"), "account", "result") == [("4000", "6180.00"), ("6801", "-960.00")]
    assert columns(sheets.pop("cash"), "account", "amount", "currency") == [("1000", "1600.00", "EUR")]
    assert columns(sheets.pop("account"), "booked on", "text", "debit", "credit") == [
        ("2026-11-20", "Write-off: 2026-0002", "1560.00", "0.00"),
        ("2026-11-20", "Recovery: 2026-0002", "0.00", "600.00"),
    ]
    journal = columns(sheets.pop("journal"), "booked on", "source", "account", "member", "debit", "credit")
    assert [line for line in journal if line[0] == "2026-03-02"] == [
        ("2026-03-02", "=Dues", "1000", "", "1000.00", "0.00"),
        ("2026-03-02", "=Dues", "1100", "Clinic Aurora", "0.00", "1000.00"),
    ]
    assert sheets == {}, "a new report needs its check"


def texts(element, *paths):
    return tuple(element.findtext(".//{*}" + path.replace("/", "/{*}")) for path in paths)


@pytest.mark.reads_back("export:direct_debits.batch_file")
def test_the_file_for_the_bank(staff):
    for key, holder in ((1, "Aurora & Söhne"), (3, "")):
        add_mandate(SYSTEM, get_member(key), scheme=Scheme.CORE, iban=IBAN, holder=holder, signed_on=date(2026, 5, 4))
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=date(2026, 12, 10))
    file = ET.fromstring(staff.get(f"/dues/debits/{batch.id}/file").data)  # noqa: S314 - our own
    assert texts(file, "MsgId", "GrpHdr/NbOfTxs", "GrpHdr/CtrlSum") == ("DD2026-0001", "3", "3870.00")
    (block,) = file.iterfind(".//{*}PmtInf")
    assert texts(block, "SeqTp", "ReqdColltnDt", "CtrlSum") == ("RCUR", "2026-12-10", "3870.00")
    creditor = (SENDER.seller, SENDER.iban.replace(" ", ""), SENDER.creditor_id)
    assert texts(block, "Cdtr/Nm", "CdtrAcct/Id/IBAN", "CdtrSchmeId/Id/PrvtId/Othr/Id") == creditor
    fields = ("Dbtr/Nm", "InstdAmt", "MndtId", "DtOfSgntr", "DbtrAcct/Id/IBAN", "Ustrd")
    assert [texts(debit, *fields) for debit in block.iterfind("{*}DrctDbtTxInf")] == [
        (name, amount, mandate, "2026-05-04", IBAN, f"{reference_of(number)} {number}")
        for name, amount, mandate, number in (
            ("Aurora + Sohne", "810.00", "M001-1", "2026-0001"),
            ("Clinic Cascadia", "1500.00", "M003-1", "2026-0003"),
            ("Clinic Cascadia", "1560.00", "M003-1", "2026-0004"),
        )
    ]


@pytest.mark.reads_back("export:invoices.e_invoice", "export:dues.zip_invoices")
def test_the_invoices_of_the_year_as_files(staff):
    get_member(3).country = "PT"  # an e-invoice needs it
    invoice = ET.fromstring(staff.get("/dues/invoices/3/e-invoice").data)  # noqa: S314 - our own
    terms = ("ExchangedDocument/ID", "IssueDateTime/DateTimeString", "BuyerTradeParty/Name", "GrandTotalAmount")
    assert texts(invoice, *terms) == ("2026-0003", "20260110", "Clinic Cascadia", "1560.00")
    making = staff.post("/dues/years/2026/zip").location
    database.set_mode(database.WRITE)
    run_chains()
    with zipfile.ZipFile(io.BytesIO(staff.get(f"{making}/file").data)) as folder:
        papers = [pdf_text(folder.read(name)) for name in folder.namelist()]
    billed_to = [(f"2026-000{n}", f"Clinic {word}", "1,560.00") for n, word in enumerate(WORDS[:4], 1)]
    for paper, said in zip(papers, [*billed_to, ("2026-0006", "Clinic Cascadia", "60.00")], strict=True):
        assert all(words in paper for words in said), said


@pytest.mark.reads_back("pdf:overview/accounts.html")
def test_the_annual_accounts(staff):
    text = pdf_text(staff.get("/ledger/years/2026/pdf").data)
    for said in (
        "Annual accounts for 2026",
        "2026 Fri 20 Nov 2026 EUR",
        "4000 Dues 6,180.00 0.00",
        "6801 Debts written off 960.00 0.00",
        "Income less expenditure 5,220.00 0.00",
        "Total bank and cash 0.00 1,600.00 0.00 1,600.00",
        "Members owe EUR 3,870.00 and have paid EUR 0.00 in advance.",
    ):
        assert said in text
    for of_a_member in ("Clinic", "M00", "2026-0002"):
        assert of_a_member not in text


@pytest.mark.reads_back("pdf:overview/annex.html")
def test_the_annex_of_the_annual_accounts(staff):
    text = pdf_text(staff.get("/ledger/years/2026/annex/pdf").data)
    for said in (
        "2026 Fri 20 Nov 2026 EUR",
        "Clinic Aurora 810.00 Clinic Cascadia 3,060.00 Total 3,870.00",
        "Recovered after write-off: 2026-0002",
    ):
        assert said in text


@pytest.mark.reads_back("pdf:overview/contribution.html")
def test_what_each_member_contributed(staff):
    expected = {
        1: "250.00 Total charged, minus credit notes 1,560.00 Paid 1,000.00 Owed EUR 810.00",
        2: (
            "0.00 Total charged, minus credit notes 1,560.00 Written off, less recoveries 960.00 Paid 600.00 Owed "
            "EUR 0.00"
        ),
        3: "0.00 Merger 1,560.00 Total charged, minus credit notes 1,500.00 Paid 0.00 Owed EUR 3,060.00",
    }
    for key, sums in expected.items():
        text = pdf_text(staff.get(f"/members/{key}/contribution/pdf").data)
        assert f"M00{key} 2026 Fri 20 Nov 2026" in text
        assert get_member(key).name in text
        assert f"Brought forward {sums}" in text
