"""MT940 in the ways banks write it."""

import pytest

from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError
from tests.support.pages import figures

HEAD = ":20:STARTUMS\n:25:37040044/0532013000\n:28C:1/1\n:60F:C261230EUR100,00\n"
FOOT = ":62F:C261231EUR{closing}\n-\n"


def read(lines, closing="110,00"):
    return read_bank_file((HEAD + lines + FOOT.format(closing=closing)).encode()).statements


def line(text):
    (found,) = read(text)
    return found.entries[0]


def test_a_statement_with_its_chain():
    (found,) = read(":61:2612301230CR10,NTRFNONREF//B7\n:86:Dues\n")
    assert (found.opening_minor, found.closing_minor, found.chain_ok, found.currency) == (10000, 11000, True, "EUR")
    assert found.entries[0].bank_reference == "B7"


def test_the_booking_day_is_in_the_year_next_to_the_value_day():
    assert line(":61:2612310102C1,NTRFNONREF\n").date.isoformat() == "2027-01-02"
    assert line(":61:2701021231C1,NTRFNONREF\n").date.isoformat() == "2026-12-31"


def test_thirty_days_a_month():
    (found,) = read(":61:270230C1,NTRFNONREF\n")
    assert found.entries[0].value_date.isoformat() == "2027-02-28"
    assert "day 30 of month 2 is read as Sun 28 Feb 2027" in found.warnings[0]


@pytest.mark.parametrize(("mark", "minor"), [("RC", -500), ("RD", 500), ("C", 500), ("D", -500)])
def test_reversals_turn_the_sign(mark, minor):
    found = line(f":61:261230{mark}5,00NTRFNONREF\n")
    assert (found.amount_minor, found.reversal) == (minor, mark.startswith("R"))


def test_subfields_and_sepa_tags():
    found = line(
        ":61:261230C5,NTRFKREF+\n:86:166?00GUTSCHRIFT?20EREF+M05-2027?21SVWZ+Dues 2027 RF1853900754?227034"
        "?30COBADEFFXXX?31DE02120300000000202051?32Spa Baltic?33 Ltd\n"
    )
    assert found.details[0].as_json() == {
        "amount_minor": 500,
        "reference": "Dues 2027 RF18539007547034",
        "counterparty": "Spa Baltic Ltd",
        "account": "DE02120300000000202051",
        "end_to_end_id": "M05-2027",
    }


def test_swift_words():
    found = line(
        ":61:261230C5,N654NONREF\n:86:/TRTP/SEPA OVERBOEKING/IBAN/NL91ABNA0417164300/BIC/ABNANL2A/NAME/Spa\n"
        " Baltic/REMI/Dues 2027/EREF/E-7\n"
    )
    detail = found.details[0]
    assert (detail.reference, detail.account, detail.end_to_end_id) == ("Dues 2027", "NL91ABNA0417164300", "E-7")


def test_the_account_and_name_of_asn_lines():
    found = line(":61:2612301230C5,00NOVBNL91ABNA0417164300\nspa baltic\n:86:dues\n")
    detail = found.details[0]
    assert (detail.account, detail.counterparty, detail.reference) == ("NL91ABNA0417164300", "spa baltic", "dues")


def test_the_payers_iban_may_stand_on_the_second_line():
    found = line(":61:261230C5,00N541NONREF\nNL20INGB0001234567\n:86:/ORDP//NAME/SPA/REMI/DUES\n")
    assert (found.details[0].account, found.details[0].reference) == ("NL20INGB0001234567", "DUES")


def test_iban_is_a_keyword_only_where_a_subfield_begins_with_it():
    head = ":61:261230C5,NTRFNONREF\n:86:166?00X"
    told = line(f"{head}?20SVWZ+Dues of IBAN: DE8937040?210440532013000 RF4820260001 x\n").details[0]
    assert (told.account, told.reference) == (
        "DE89370400440532013000",
        "Dues of IBAN: DE89370400440532013000 RF4820260001 x",
    )
    told = line(f"{head}?20SVWZ+Dues?21IBAN: DE89370400440532013000\n").details[0]
    assert (told.account, told.reference) == ("DE89370400440532013000", "Dues")


def test_a_returned_debit_shows_its_charges():
    found = line(":61:261230D12,40NRTINONREF\n:86:109?00RUECKLASTSCHRIFT?20OAMT+8,00COAM+4,40?21SVWZ+Dues\n")
    assert [detail.amount_minor for detail in found.details] == [-800, -440]
    assert (found.reversal, found.charges_minor) == (True, 440)


def test_envelopes_pages_and_several_statements():
    page = (
        "{1:F01BANKDEFF}{2:O940}{4:\n:20:A\n:25:1\n:28C:1/1\n:60F:C261230EUR1,00\n:61:261230C1,NTRFNONREF\n:62M:C261230EUR2,00\n-}\n"
        "{4:\n:20:A\n:25:1\n:28C:1/2\n:60M:C261230EUR2,00\n:61:261230C1,NTRFNONREF\n:62F:C261230EUR3,00\n-}\n"
    )
    found = read_bank_file(page.encode()).statements
    assert [(s.opening_minor, s.closing_minor, s.chain_ok) for s in found] == [(100, 200, True), (200, 300, True)]


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (HEAD.replace("100,00", "100,0x") + FOOT.format(closing="1,"), "not a balance"),
        (HEAD + ":61:2612301230X10,NTRF\n", "not a statement line"),
        (HEAD + ":61:261330C10,NTRFNONREF\n", "not a real date"),
        (HEAD + ":61:261230C10,555NTRFNONREF\n", "too many decimal places"),
        ("@@:20:A@@:25:1@@:34F:EUR0,@@:61:261230C1,NTRFNONREF@@", "MT942"),
        (":20:A\n:25:1\n:34F:EUR0,\n:13D:2612301000\n:61:261230C1,NTRFNONREF\n", "MT942"),
        (":20:A\n:25:1\n:28C:1\n", "not contain an MT940 statement"),
        (HEAD + ":62F:C261231USD1,00\n", "the opening balance is in EUR"),
    ],
)
def test_what_does_not_follow_the_form_is_refused_with_its_line(content, reason):
    with pytest.raises(InputError, match=reason):
        read_bank_file(content.encode())


def test_entries_without_a_balance_are_read_with_a_warning():
    (found,) = read_bank_file(b":20:A\n:25:1\n:61:261230C10,NTRFNONREF\n").statements
    assert (found.currency, found.opening_minor, found.closing_minor, found.chain_ok) == (None, None, None, None)
    assert found.entries[0].amount_minor == 1000
    assert "does not give a currency" in found.warnings[0]


def test_small_letters_and_a_line_broken_before_the_amount():
    assert line(":61:2612301230d1,01N946NONREF\n").amount_minor == -101
    broken = line(":61:2612301230CR\n30,00N062NONREF\nmore\n")
    assert (broken.amount_minor, broken.details[0].reference) == (3000, "more")


def test_a_gap_between_two_statements_of_one_account_is_pointed_out():
    page = HEAD + ":61:261230C10,NTRFNONREF\n" + FOOT.format(closing="110,00")
    first, second = read_bank_file((page + page).encode()).statements
    assert not first.warnings
    (warning,) = second.warnings
    assert figures(warning) == ["100.00", "110.00"]
