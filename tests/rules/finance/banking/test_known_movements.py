"""Whether a statement is of our account, and whether its movements were imported before."""

from dataclasses import replace
from datetime import date
from hashlib import sha256

import pytest

from govern.bankfiles.model import Detail, Entry
from govern.finance.banking.rules.account_numbers import is_same_account, plain_number
from govern.finance.banking.rules.identity import Fingerprint, Found, Keys, fingerprint_of, keys_of, sort_out, words_of
from tests.rules.finance.refusals import refusal, says

OURS = "DE89370400440532013000"
DAY = date(2026, 3, 2)
NEXT_DAY = date(2026, 3, 3)
NEW, KNOWN, ALIKE = Found.NEW, Found.KNOWN, Found.ALIKE


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        (" de89 3704 0044 0532 0130 00 ", OURS),
        ("12.34.567", "1234567"),
        ("12-3456-789", "12-3456-789"),
        ("123", "123"),
    ],
)
def test_an_account_number_is_stored_plain(typed, stored):
    assert plain_number(typed) == stored


@pytest.mark.parametrize(
    ("typed", "why_not"),
    [
        (" . ", "Enter the IBAN, or the account number"),
        (" Savings 12 ", "Savings 12 is not an account number"),
        (" de88 3704 0044 0532 0130 00 ", "de88 3704 0044 0532 0130 00 is not a valid IBAN"),
    ],
)
def test_what_is_no_account_number(typed, why_not):
    assert says(refusal(plain_number, typed), why_not)


@pytest.mark.parametrize(
    ("own", "stated", "same"),
    [
        pytest.param(OURS, "de89 3704.0044-0532 0130 00", True, id="the IBAN however it is grouped"),
        pytest.param("1-23", "123", True, id="a short number in full"),
        pytest.param(OURS, "37040044/532013000", True, id="bank code and national number"),
        pytest.param(OURS, "BANK/37040044/000532013000", True, id="padded with zeros"),
        pytest.param(OURS, "37040044/0532013000eur", True, id="with the currency behind it"),
        pytest.param("0012345USD", "12345USD", True, id="the currency is part of the number"),
        pytest.param(OURS, "13000", True, id="the last five digits"),
        pytest.param(OURS, "3000", False, id="four digits tell too little"),
        pytest.param(OURS, "37040044/0532013001", False, id="another account at the same bank"),
        pytest.param(OURS, "37040044", False, id="the bank code alone"),
        pytest.param(OURS, " ", False, id="the file names no account"),
        pytest.param("", "", False, id="neither is known"),
    ],
)
def test_whether_a_file_means_our_account(own, stated, same):
    assert is_same_account(own, stated) is same


def test_an_account_may_be_named_by_an_email_address():
    assert is_same_account(plain_number("dues@example.org"), "Dues@Example.org")


def test_words_are_compared_without_case_signs_and_the_shortest():
    assert words_of(["Clinic NORTH", "fee_2026/Q1 of Straße"]) == {"clinic", "north", "fee", "2026", "strasse"}


def entry(day=DAY, minor=100_00, bank="B-17", **detail):
    usual = {"reference": "Dues 2026", "counterparty": "Clinic North", "account": "PT 123", "end_to_end_id": "E-1"}
    return Entry(day, minor, (Detail(minor, **usual | detail),), bank_reference=bank)


def digest(*parts):
    return sha256("\x1f".join(parts).encode()).hexdigest()


def test_keys_stay_as_they_are_stored():
    """Keys made in another way would let every statement that was imported in a second time."""
    keys = Keys(
        bank=digest("bank", OURS, "B-17", "10000"),
        sender=digest("sender", OURS, "2026-03-02", "10000", "E-1"),
        content=digest("content", OURS, "2026-03-02", "10000", "pt123", "dues2026"),
    )
    words = frozenset(["clinic", "north", "dues", "2026"])
    assert fingerprint_of(OURS, entry(), "mt940") == Fingerprint(
        keys, DAY, 100_00, "mt940", frozenset(["PT 123"]), words
    )


def test_a_sender_without_account_has_none():
    assert fingerprint_of(OURS, entry(account=""), "csv").accounts == frozenset()


@pytest.mark.parametrize(("reference", "counts"), [("", False), ("0000", False), ("0-0/0", False), ("01", True)])
def test_a_filler_is_no_reference_of_the_bank(reference, counts):
    assert (keys_of(OURS, entry(bank=reference)).bank != "") is counts


def test_without_an_end_to_end_reference_there_is_no_key_of_the_sender():
    assert keys_of(OURS, entry(end_to_end_id="")).sender == ""


@pytest.mark.parametrize(
    ("first", "second", "same"),
    [
        ({}, {"reference": "DUES_20-26"}, True),
        ({}, {"reference": "Dues 2027"}, False),
        ({}, {"counterparty": "Clinic N."}, True),
        ({"account": ""}, {"account": "", "counterparty": "Clinic South"}, False),
        pytest.param({"reference": "x" * 140}, {"reference": "x" * 141}, True, id="SEPA carries 140 letters"),
        ({"reference": "x" * 139}, {"reference": "x" * 140}, False),
    ],
)
def test_what_is_the_same_content(first, second, same):
    assert (keys_of(OURS, entry(**first)).content == keys_of(OURS, entry(**second)).content) is same


def test_the_order_of_the_payments_in_an_entry_does_not_matter():
    details = entry().details + entry(account="ES 9", reference="Fee", end_to_end_id="E-2").details
    assert keys_of(OURS, Entry(DAY, 200_00, details)) == keys_of(OURS, Entry(DAY, 200_00, details[::-1]))


def camt(content, bank="", sender="", words="", account="", **changes):
    movement = Fingerprint(
        Keys(bank, sender, content), DAY, 100_00, "camt.053.08", frozenset(account.split()), frozenset(words.split())
    )
    return replace(movement, **changes)


def mt940(content, **facts):
    return camt(content, format="mt940", **facts)


@pytest.mark.parametrize(
    ("new", "known", "found"),
    [
        pytest.param(camt("a"), camt("a"), KNOWN, id="the same file again"),
        pytest.param(camt("a", "B1"), camt("b", "B1"), KNOWN, id="the bank's reference"),
        pytest.param(camt("a", "B1", "S1"), camt("b", "B1", "S2"), KNOWN, id="the bank's goes before the sender's"),
        pytest.param(camt("a", "B1", day=NEXT_DAY), camt("b", "B1"), NEW, id="a reference used again the next day"),
        pytest.param(camt("a", "B1", "S1"), camt("a", "B2", "S1"), NEW, id="two references of the bank"),
        pytest.param(camt("a", "B1", "S1"), camt("b", "", "S1"), KNOWN, id="the sender's reference"),
        pytest.param(camt("a", "", "S1"), mt940("a", sender="S2"), NEW, id="two references of the sender"),
        pytest.param(camt("a", "B1", "S1"), camt("a"), KNOWN, id="only the new file has references"),
        pytest.param(camt("a"), camt("a", "B1", "S1"), KNOWN, id="only the old file has references"),
        pytest.param(camt("a", words="north"), mt940("b", words="trf"), ALIKE, id="another format, other words"),
        pytest.param(camt("a", "B1", "S1"), mt940("b", bank="B2"), ALIKE, id="each format has its own references"),
        pytest.param(camt("a"), mt940("b", sender="S1"), ALIKE, id="one format drops the sender's reference"),
        pytest.param(camt("a", "B1", "S1"), mt940("b", bank="B2", sender="S1"), ALIKE, id="both keep it"),
        pytest.param(camt("a"), mt940("b", amount_minor=100_01), NEW, id="a cent more"),
        pytest.param(camt("a"), mt940("b", day=NEXT_DAY), NEW, id="a day later"),
        pytest.param(camt("a", "B1"), camt("b", "B2", format="camt.054.02"), NEW, id="every camt is one format"),
        pytest.param(camt("a", words="north"), camt("b", words="south"), NEW, id="one format, no word shared"),
        pytest.param(camt("a", words="north dues"), camt("b", words="north"), ALIKE, id="one format, a word shared"),
        pytest.param(camt("a", "B1", words="north"), camt("b"), ALIKE, id="the old file says nothing"),
        pytest.param(camt("a"), camt("b", "B1", words="north"), ALIKE, id="the new file says nothing"),
        pytest.param(camt("a", account="11111"), mt940("b", account="22222"), NEW, id="from two accounts"),
        pytest.param(camt("a", account="11111"), mt940("b", account="11111"), ALIKE, id="from one account"),
        pytest.param(camt("a", account="11111"), mt940("b"), ALIKE, id="the old file names no account"),
        pytest.param(camt("a"), mt940("b", account="11111"), ALIKE, id="the new file names no account"),
        pytest.param(camt("a", account=OURS), mt940("b", account="532013000"), ALIKE, id="IBAN and national number"),
        pytest.param(camt("a", account="532013000"), mt940("b", account=OURS), ALIKE, id="national number and IBAN"),
    ],
)
def test_whether_a_movement_is_here_already(new, known, found):
    assert sort_out([new], [known]) == [found]


@pytest.mark.parametrize(
    ("new", "known", "found"),
    [
        pytest.param([], [camt("a")], [], id="an empty statement"),
        pytest.param([camt("a"), camt("a")], [], [NEW, NEW], id="identical lines are two payments"),
        pytest.param([camt("a"), camt("a")], [camt("a")], [KNOWN, NEW], id="a known one answers once"),
        pytest.param([camt("a"), camt("a")], [camt("a"), camt("a")], [KNOWN, KNOWN], id="both again"),
        pytest.param([camt("a", "B1"), camt("a")], [camt("a")], [NEW, KNOWN], id="agreeing in everything goes first"),
        pytest.param([camt("a"), camt("b", "B1")], [camt("a"), camt("b")], [KNOWN, KNOWN], id="by different keys"),
        pytest.param([camt("a"), camt("b")], [mt940("c")], [ALIKE, NEW], id="in other words too only once"),
        pytest.param([camt("a"), camt("b")], [mt940("c"), mt940("d")], [ALIKE, ALIKE], id="two for two"),
        pytest.param(
            [camt("a", words="dues south"), camt("b", words="dues north")],
            [mt940("c", words="dues north")],
            [NEW, ALIKE],
            id="most words shared goes first",
        ),
    ],
)
def test_statements_that_overlap(new, known, found):
    assert sort_out(new, known) == found


@pytest.mark.parametrize(("new_before", "known_before"), [(0, 49), (50, 0), (120, 120)])
def test_on_a_day_of_many_equal_dues_a_movement_is_found_about_as_far_down(new_before, known_before):
    new = [camt("a", account="11111")] * new_before + [camt("b", account="33333")]
    known = [mt940("c", account="22222")] * known_before + [mt940("d", account="33333")]
    assert sort_out(new, known) == [NEW] * new_before + [ALIKE]
