"""The same money never comes in twice, however the bank tells it; other money always does."""

import io
import json

import pytest

from govern.extensions import db
from govern.finance.banking.models import BankImport
from govern.finance.banking.queries.lines import count_open, list_open
from govern.finance.banking.queries.previews import preview_of
from govern.kernel.messages import Message, unpacked
from tests.support import factories
from tests.support.banking import IBAN, billed, bring_in, camt, transaction
from tests.support.pages import figures, notices

pytestmark = pytest.mark.ci

MOVEMENTS = (
    ("02", "1920.00", "QUOTA 2026", "CLINIC NORTH"),
    ("05", "7200.00", "2026-0012", "HOSPITAL S JOAO"),
    ("12", "700.00", "QUOTA", "HOTEL MIRAMAR"),
    ("12", "700.00", "QUOTA", "HOTEL ATLANTICO"),
    ("16", "-5.20", "COMISSAO", ""),
)


def with_balances(movements=MOVEMENTS):
    """The movements as a table that shows the balance after each."""
    balance, rows = 5000, []
    for day, amount, text, name in movements:
        balance += float(amount)
        rows.append(f"2026-02-{day};{name} {text};{amount};{balance:.2f}")
    return "\n".join([f"Account;{IBAN};;", "", "Date;Description;Amount;Balance", *rows]).encode()


def signed(amount):
    return amount if amount.startswith("-") else f"+{amount}"


def csv(movements=MOVEMENTS, word="TRF"):
    """The movements with one text each, as a table."""
    rows = [f"2026-02-{day};{word} {name} {text};{signed(amount)}" for day, amount, text, name in movements]
    return "\n".join([f"Account;{IBAN};", "", "Date;Description;Amount", *rows]).encode()


def mt940(movements=MOVEMENTS, opening=5000):
    """The same with a reference of the bank, and names apart from texts."""
    lines = [":20:A", f":25:{IBAN}", ":28C:2/1", f":60F:C260201EUR{opening},00"]
    for number, (day, amount, text, name) in enumerate(movements):
        mark, plain = ("D", amount[1:]) if amount.startswith("-") else ("C", amount)
        lines.append(f":61:2602{day}02{day}{mark}{plain.replace('.', ',')}NTRFNONREF//A{number}")
        lines.append(f":86:166?00TRANSFER?20{text}?32{name}")
    total = opening + sum(float(amount) for _day, amount, *_texts in movements)
    return "\n".join([*lines, f":62F:C260228EUR{total:.2f}".replace(".", ","), "-"]).encode()


def ofx(*rows):
    """Movements (day, reference, name) of 250.00 each."""
    said = "".join(
        f"<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>{day}<TRNAMT>250.00<FITID>{key}<NAME>{name}<MEMO>dues</STMTTRN>"
        for day, key, name in rows
    )
    head = "OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\nENCODING:USASCII\nCHARSET:1252\n\n"
    account = f"<CURDEF>EUR<BANKACCTFROM><BANKID>1<ACCTID>{IBAN}<ACCTTYPE>CHECKING</BANKACCTFROM>"
    body = f"<STMTRS>{account}<BANKTRANLIST><DTSTART>20250101<DTEND>20250331{said}</BANKTRANLIST></STMTRS>"
    return f"{head}<OFX><BANKMSGSRSV1><STMTTRNRS>{body}</STMTTRNRS></BANKMSGSRSV1></OFX>".encode()


@pytest.mark.parametrize("again", [mt940(), csv(word="TRANSF")], ids=["another format", "another wording"])
def test_movements_told_in_other_words_are_left_out(app, at_d, again):
    billed(1)
    bring_in(csv())
    run = bring_in(again)
    assert (run.new_movements, run.known_movements, count_open()) == (0, 5, 5)


def test_another_payment_of_the_day_and_amount_is_added(app, at_d):
    """The first file ends at noon; the second tells its movements in other words, and one more."""
    billed(1)
    bring_in(csv(MOVEMENTS[:3]))
    bring_in(mt940())
    assert count_open() == 5
    assert [row.line.counterparty for row in list_open()][3:] == ["HOTEL ATLANTICO", ""]


def test_payments_of_one_day_and_amount_from_two_accounts_are_two(app, at_d):
    billed(1)
    bring_in(camt(transaction(reference="dues")))
    assert bring_in(camt(transaction(reference="dues 2026", account="NL91ABNA0417164300"))).new_movements == 1


def test_a_reference_used_again_on_another_day_is_another_movement(app, at_d):
    billed(1)
    bring_in(ofx(("20250115", "000012", "Clinic A")))
    bring_in(ofx(("20250215", "000012", "Hotel B"), ("20250115", "000012", "Clinic A")))
    assert [row.line.counterparty for row in list_open()] == ["Clinic A", "Hotel B"]


def test_the_preview_says_how_many_seem_to_be_here(app, at_d):
    billed(1)
    bring_in(csv())
    client = app.test_client().as_user(factories.staff().id, "staff")
    page = client.post("/bank/imports", data={"file": (io.BytesIO(mt940()), "feb.sta")}).location
    assert figures(notices(client.get(page), "warn", "confirm")) == ["5"]
    client.post(f"{page}/confirm", data={"with_alike": "y"})
    assert db.session.scalars(db.select(BankImport.new_movements).order_by(BankImport.id.desc())).first() == 5


GROUPED = (*MOVEMENTS[:2], ("12", "1400.00", "COLLECTIVE ENTRY", ""), MOVEMENTS[4])


@pytest.mark.parametrize("movements", [MOVEMENTS, GROUPED], ids=["other words", "two payments in one entry"])
def test_equal_balances_settle_that_it_is_the_same_money(app, at_d, movements):
    billed(1)
    bring_in(with_balances())
    again = preview_of(mt940(movements), {})
    assert (again.new, again.alike, again.known) == (0, 0, len(movements))
    other = preview_of(mt940((*movements, ("16", "9.00", "NEW", "Somebody"))), {})
    assert other.new + other.alike > 0, "another closing balance tells of other money"


def test_a_missing_file_between_two_is_told_by_the_balances(app, at_d):
    billed(1)
    bring_in(mt940(MOVEMENTS[:1]).replace(b"C260228", b"C260203"))
    assert preview_of(mt940(MOVEMENTS[1:], 6920), {}).warnings == []
    (told,) = preview_of(mt940(MOVEMENTS[2:], 14120), {}).warnings
    assert "6,920.00 on Tue 3 Feb 2026, but the opening balance on Thu 12 Feb 2026" in told
    assert "is EUR\N{NO-BREAK SPACE}14,120.00." in told
    (kept,) = unpacked(json.loads(bring_in(mt940(MOVEMENTS[2:], 14120)).warnings))
    assert (kept, isinstance(kept, Message)) == (told, True), "everybody reads it in their own language"
    assert preview_of(mt940(MOVEMENTS[2:4], 14120), {}).warnings == [], "the days are here from another file"


def test_money_that_came_and_went_leaves_the_balance_and_is_still_new(app, at_d):
    billed(1)
    bring_in(with_balances())
    more = (*MOVEMENTS, ("16", "30.00", "DEPOSIT", "Somebody"), ("16", "-30.00", "DEPOSIT BACK", "Somebody"))
    assert preview_of(mt940(more), {}).new == 2
