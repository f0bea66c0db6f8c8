"""Bank files of other countries, read as their treasurers read them."""

import io
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select, update

from govern.bankfiles.command import BY_MAP, run
from govern.bankfiles.reading import read_bank_file
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.imports import answer_directions, confirm_import, undo_import, upload_statement
from govern.finance.banking.models import BankLine, BankMovement
from govern.finance.banking.queries import imports, previews
from govern.finance.banking.queries.misread import check_misread
from govern.finance.banking.queries.previews import preview_of
from govern.finance.banking.rules.names import Names
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError
from govern.services.cluster.models import Cluster
from tests.support import factories

pytestmark = pytest.mark.ci

HOLDER = (
    ',Account,"LOTUS CLUSTER LTD. 12 BEACH ROAD 83000",,,Reference Code,1234\n'
    ",,,,,Account Number,123-4-56789-0\n"
    ",Date,Descriptions,Withdrawal,Deposit,Outstanding Balance,Details\n"
    ',14-02-27,Transfer Deposit,,"45,000.00","145,000.00",From X0052 ANDAMAN DENTAL\n'
)
TABLE_OF_ONE = "Date,Description,Amount\n2027-02-04,{},+50.00\n"
MT940_OF_ONE = ":20:1\n:25:DE89370400440532013000\n:60F:C270203EUR0,00\n:61:2702040204C50,00NTRFNONREF\n:86:{}\n"
DINAR = (
    "Date,Description,Debit,Credit,Balance\n"
    '04/02/2027,CliQ Petra Hospital,,750.000,"1,750.000"\n'
    '15/02/2027,Commission,1.250,,"1,748.750"\n'
)
KOREA = (
    "국민은행 거래내역조회\n"
    "계좌번호 : 123456-01-234567\n"
    "\n"
    "거래일시,적요,보낸분/받는분,출금액,입금액,잔액,송금메모,거래점\n"
    '2027.02.15 10:30:00,전자금융,(의)한빛병원,0,"500,000","600,000",-,본점\n'
    '2027.02.04 10:20:00,오픈뱅킹출금,인쇄소,"5,000",0,"100,000",-,본점\n'
)
LIRA = (
    "Date;Description;Amount;Balance\n"
    "04.02.2027;EFT ISIK;45.000,00 TL;145.000,00 TL\n"
    "15.02.2027;Matbaa;-500,00 TL;144.500,00 TL\n"
)
MEXICO = (
    "FECHA,DESCRIPCION,DEPÓSITOS,RETIROS,SALDO\n"
    '04/ene/2027,SPEI CLINICA DEL VALLE,"18,560.00",,"28,560.00"\n'
    '15/abr/2027,COMISION,,500.00,"28,060.00"\n'
)
BUDDHIST = (
    "Date,Description,Withdrawal,Deposit,Balance\n"
    '04/02/2570,Transfer Andaman Dental,,"45,000.00","145,000.00"\n'
    '15/02/2570,Print,500.00,,"144,500.00"\n'
)
WON = "Date,Description,Withdrawal,Deposit,Balance\n2027-02-17,M02 dues,0,500000,1100000\n"


@pytest.fixture(autouse=True)
def in_may():
    with clock.frozen_at(datetime(2027, 5, 3, 9, tzinfo=UTC)):
        yield


def cluster_in(currency, number="123-4-56789-0", zone="UTC"):
    factories.cluster()
    db.session.execute(update(Cluster).values(currency=currency, zone=zone))
    add_account(SYSTEM, name="Main", number=number, currency=currency)


def imported(content):
    made = upload_statement(SYSTEM, file_name="bank.csv", content=content, given={})
    if content == LIRA.encode():
        # It has only signs and no IBAN, like the statement of a credit card.
        answer_directions(SYSTEM, made, {one.key: one.guess for one in preview_of(content, {}).open_questions})
    confirm_import(SYSTEM, made)
    return made


def movements():
    rows = db.session.scalars(select(BankMovement).order_by(BankMovement.booked_on))
    return [(f"{one.booked_on:%Y-%m-%d}", one.amount_minor) for one in rows]


@pytest.mark.parametrize(
    ("text", "currency", "read"),
    [
        (WON, "KRW", [("2027-02-17", 500_000)]),
        (DINAR, "JOD", [("2027-02-04", 750_000), ("2027-02-15", -1_250)]),
        ("Date,Amount\n2027-02-04,+750.125\n", "JOD", [("2027-02-04", 750_125)]),
        (KOREA, "KRW", [("2027-02-04", -5_000), ("2027-02-15", 500_000)]),
        (LIRA, "TRY", [("2027-02-04", 45_000_00), ("2027-02-15", -500_00)]),
        (MEXICO, "MXN", [("2027-01-04", 18_560_00), ("2027-04-15", -500_00)]),
        (BUDDHIST, "THB", [("2027-02-04", 45_000_00), ("2027-02-15", -500_00)]),
        (HOLDER, "THB", [("2027-02-14", 45_000_00)]),
        ('Date,Amount (Rs)\n46083,"+1,25,000"\n', "INR", [("2026-03-02", 125_000_00)]),
    ],
    ids=["won", "dinar", "fils", "korea", "lira", "mexico", "buddhist", "holder", "rupees"],
)
def test_a_table_is_read_without_a_map_and_without_a_warning(lite_app, text, currency, read):
    cluster_in(currency, "123456-01-234567" if text is KOREA else "123-4-56789-0")
    assert imported(text.encode()).warnings == "[]"
    assert movements() == read
    assert imported(text.encode()).new_movements == 0
    assert not check_misread().notes


@pytest.mark.parametrize(
    "content",
    [
        b":20:1\n:25:12345\n:61:270217C500000,NTRFNONREF\n",
        b"<OFX><STMTRS><STMTTRN><DTPOSTED>20270217<TRNAMT>500000</STMTTRN></STMTRS></OFX>",
    ],
)
def test_the_account_decides_the_decimals_of_other_formats_too(content):
    (statement,) = read_bank_file(content, {"account_currency": "KRW"}).statements
    assert (statement.currency, statement.credits_minor) == ("KRW", 500_000)


def test_a_day_that_has_not_come_refuses_the_file(lite_app):
    cluster_in("EUR")
    assert imported(b"Date,Amount\n2027-05-03,+1.00\n").new_movements == 1
    with pytest.raises(InputError, match="is in the future"):
        imported(b"Date,Amount\n2027-05-04,+1.00\n")


@pytest.mark.parametrize("case", [(WON, "KRW", 50_000_000, 500_000), (DINAR, "JOD", 75_000, 750_000)])
def test_what_was_read_with_two_decimals_is_known_again_named_and_corrected(app, monkeypatch, case):
    text, currency, wrong, right = case
    cluster_in(currency)
    with monkeypatch.context() as earlier:
        earlier.setattr(imports, "_currency_of", lambda _given: "")
        first = imported(text.encode())
    # As the released versions worded it.
    first.warnings = '["The file names no currency; its amounts are read with two decimals."]'
    before = movements()
    assert before[0][1] == wrong
    assert len(check_misread().notes) == len(before)
    again = preview_of(text.encode(), {})
    assert (again.new, again.known) == (0, len(before))
    assert [again.warnings[0].values[name].minor for name in ("stored", "meant")] == [wrong, right]
    undo_import(SYSTEM, first)
    imported(text.encode())
    assert (movements()[0][1], list(check_misread().notes)) == (right, [])


def test_what_was_booked_in_a_buddhist_year_is_known_again_and_named(lite_app, monkeypatch):
    cluster_in("THB")
    with monkeypatch.context() as earlier:
        earlier.setattr("govern.kernel.years.BUDDHIST_AHEAD", 0)
        earlier.setattr(previews, "today_here", lambda: date.max)
        imported(BUDDHIST.encode())
    again = preview_of(BUDDHIST.encode(), {})
    assert (again.new, again.known, len(again.warnings), len(check_misread().notes)) == (0, 2, 2, 2)


@pytest.mark.usefixtures("lite_app")
@pytest.mark.parametrize("form", [TABLE_OF_ONE, MT940_OF_ONE], ids=["table", "mt940"])
@pytest.mark.parametrize(
    ("zone", "name", "saved_as", "was_read_as"),
    [
        ("Asia/Seoul", "한빛병원", "cp949", "cp1252"),
        ("Europe/Lisbon", "Marić", "cp1250", "cp1250"),
        ("Europe/Lisbon", "Клиника", "cp1251", "cp1251"),
        ("Europe/Warsaw", "Białystok", "cp852", "cp852"),
    ],
)
def test_a_file_that_was_imported_in_another_encoding_adds_nothing(form, zone, name, saved_as, was_read_as):
    cluster_in("EUR", "DE89370400440532013000")
    db.session.execute(update(Cluster).values(zone=zone))
    content = form.format(name).encode(saved_as)
    assert imported(content.decode(was_read_as).encode()).new_movements == 1
    assert imported(content).new_movements == 0
    assert imported(form.format("Another payer").encode()).new_movements == 1


def test_the_encoding_of_a_table_can_be_chosen(lite_app):
    cluster_in("EUR")
    client = lite_app.test_client().as_user(factories.staff().id, "staff")
    file = io.BytesIO("Date;Amount;Text\n2027-02-04;+5,00;Barış Tıp\n".encode("cp1254"))
    at = client.post("/bank/imports", data={"file": (file, "bank.csv")}).location
    said = {"heading": ["Date", "Amount", "Text"], "field": ["date", "amount", "name"], "encoding": "cp1254"}
    client.post(f"{at}/columns", data=said)
    client.post(f"{at}/confirm")
    assert db.session.scalar(select(BankLine.counterparty)) == "Barış Tıp"


@pytest.mark.parametrize(
    ("text", "helps"),
    [("Date,Amount\n01/02/2027,5\n", True), ("A,B\nx,y\n", True), ("Date,Amount\n2027-02-30,5\n", False)],
)
def test_a_map_is_proposed_only_where_one_helps(tmp_path, text, helps):
    (tmp_path / "bank.csv").write_text(text)
    status, _out, said = run(str(tmp_path / "bank.csv"), None, as_json=False)
    assert (status, BY_MAP in said) == (1, helps)


def test_a_name_in_the_capitals_of_a_bank_is_the_member():
    names = Names()
    names.add(7, "Yıldız Kıbrıs Tıp")
    assert names.find("YILDIZ KIBRIS TIP", "") == ({7}, set())


def test_lines_of_stars_and_the_summary_below_them_are_no_transactions():
    stars = ",".join(["********"] * 5)
    table = (
        f"Date,Narration,Withdrawal Amt.,Deposit Amt.,Closing Balance\n{stars}\n"
        f'24/12/26,NEFT CR,,"1,18,000.00","1,18,000.00"\n26/12/26,NEFT DR,"7,000.00",,"1,11,000.00"\n{stars}\n'
        'STATEMENT SUMMARY :-,,,,\nOpening Balance,,Debits,Credits,\n0.00,,"7,000.00","1,18,000.00",\n'
    )
    (statement,) = read_bank_file(table.encode()).statements
    assert [entry.amount_minor for entry in statement.entries] == [118_000_00, -7_000_00]
