"""Money in or money out: a table proves it, or a person is asked. A guess never looks like a result."""

import random
import string
from datetime import date

import pytest
from babel.dates import format_date

from govern.bankfiles.model import FaultyTableError, UnclearTableError
from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError
from govern.tables.days import read_day

ASKING = {"directions": {}, "currency": "EUR"}
IN_AND_OUT = [500_00, -35_00]


def table(headings, *rows):
    """A table with a day before each row, from 14 September on."""
    lines = [f"Date;{headings}"]
    lines += [f"2026-09-{14 + place};{row}" for place, row in enumerate(rows)]
    return "\n".join(lines).encode()


def amounts(file):
    return [entry.amount_minor for entry in file.statements[0].entries]


@pytest.mark.parametrize(
    ("headings", "came", "went"),
    [
        ("Amount", "500.00", "-35.00"),
        ("Amount", "500.00", "(35.00)"),
        ("Amount", "500.00 CR", "35.00 DR"),
        ("Betrag", "500,00 H", "35,00 S"),
        ("Valor", "500,00 C", "35,00 D"),
        ("Money in;Money out", "500.00;", ";35.00"),
        ("Tutar;Borç/Alacak", "500,00;A", "35,00;B"),
        ("Tutar;Borç/Alacak", "500,00;Alacak", "35,00;Borç"),
        ("Bedrag;Af Bij", "500,00;B", "35,00;A"),
        ("Importe;Cargo/Abono", "500.00;+", "35.00;-"),
        ("Importe;Cargo/Abono", "500.00;A", "35.00;C"),
        ("Amount;Debit/Credit", "500.00;C", "35.00;D"),
        ("Amount;Debit/Credit", "500.00;C", "-35.00;D"),
        ("Amount;Qq", "500.00;+", "35.00;-"),
        ("Amount;Qq", "500.00;Credit", "35.00;Debit"),
        ("Amount;Qq", "500.00;", "35.00;DR"),
    ],
)
def test_signs_and_known_headings_prove_the_direction(headings, came, went):
    file = read_bank_file(table(headings, came, went), {"currency": "EUR"})
    assert amounts(file) == IN_AND_OUT
    assert file.statements[0].warnings == ()


@pytest.mark.parametrize(
    ("headings", "came", "went", "labels"),
    [
        ("Amount;Qq", "500.00;A", "35.00;B", ["A", "B"]),
        ("Amount;Qq", "500.00;C", "35.00;D", ["C", "D"]),
        ("Amount;Qq", "500.00;masuk", "35.00;keluar", ["masuk", "keluar"]),
        ("Amount;Qq", "500.00;1", "35.00;2", ["1", "2"]),
        ("Amount;Type", "500.00;DEP", "35.00;WDL", ["DEP", "WDL"]),
        ("Amount;Debit/Credit", "500.00;masuk", "35.00;keluar", ["masuk", "keluar"]),
        ("Tutar", "500,00 C", "35,00 D", ["C", "D"]),
        ("Amount;Type", "-500.00;Credit", "35.00;Debit", ["Credit -", "Debit"]),
        ("Amount;Debit/Credit", "-500.00;C", "35.00;D", ["C -", "D"]),
    ],
)
def test_what_is_not_proved_is_asked_and_the_answers_decide(headings, came, went, labels):
    content = table(headings, came, went)
    questions = read_bank_file(content, ASKING).questions
    assert [(question.label, question.answer) for question in questions] == [(label, 0) for label in labels]
    answers = {questions[0].key: 1, questions[1].key: -1}
    assert amounts(read_bank_file(content, ASKING | {"directions": answers})) == IN_AND_OUT


def test_a_question_shows_three_real_lines():
    rows = [f"{number}.00;Clinic {number}" for number in range(1, 10)]
    [question] = read_bank_file(table("Amount;Name", *rows), ASKING).questions
    assert (question.label, question.count) == ("", 9)
    shown = [(example.line, example.amount_minor, example.text) for example in question.examples]
    assert shown == [(2, 1_00, "Clinic 1"), (6, 5_00, "Clinic 5"), (10, 9_00, "Clinic 9")]


def test_an_answer_holds_for_the_same_mark_in_the_same_layout_and_account_only():
    def key_in(headings, row):
        return read_bank_file(table(headings, row), ASKING).questions[0].key

    first = key_in("Account;Amount;Qq", "12345;500.00;masuk")
    assert key_in("Account;Amount;Qq", "12345;7.50;masuk") == first
    assert key_in("Account;Amount;Qq", "12345;500.00;keluar") != first
    assert key_in("Account;Amount;Zz", "12345;500.00;masuk") != first
    assert key_in("Account;Amount;Qq", "99999;500.00;masuk") != first


def test_the_command_warns_of_a_guess_until_the_map_says_it():
    content = table("Amount;Qq", "500.00;A", "35.00;B")
    warnings = read_bank_file(content, {"currency": "EUR"}).statements[0].warnings
    assert ["does not confirm" in warning for warning in warnings] == [True, True]
    said = read_bank_file(content, {"currency": "EUR", "money_in": "A", "money_out": "b"})
    assert (amounts(said), said.statements[0].warnings) == (IN_AND_OUT, ())
    plain = read_bank_file(table("Amount", "500.00"), {"currency": "EUR", "money_out": "plain"})
    assert (amounts(plain), plain.statements[0].warnings) == ([-500_00], ())


@pytest.mark.parametrize("order", [1, -1], ids=["oldest first", "newest first"])
def test_a_running_balance_proves_unknown_marks(order):
    heading, *rows = table("Amount;Qq;Balance", "100.00;A;100.00", "500.00;A;600.00", "35.00;B;565.00").split(b"\n")
    file = read_bank_file(b"\n".join([heading, *rows[::order]]), ASKING)
    assert file.questions == ()
    assert amounts(file) == [100_00, 500_00, -35_00][::order]


def test_equal_dues_of_one_day_prove_nothing_because_they_add_up_from_either_end():
    content = b"Date;Amount;Balance\n2026-09-14;500.00;600.00\n2026-09-14;500.00;1100.00"
    content = b"Account;DE89370400440532013000\n" + content
    assert len(read_bank_file(content, ASKING).questions) == 1
    assert read_bank_file(content.replace(b"14;500.00;11", b"15;500.00;11"), ASKING).questions == ()


def test_known_headings_are_asked_about_when_the_balance_contradicts_them():
    # An accountant's ledger calls money in "Debit".
    content = table("Debit;Credit;Balance", "100.00;;100.00", "500.00;;600.00", ";35.00;565.00")
    assert [question.label for question in read_bank_file(content, ASKING).questions] == ["Debit", "Credit"]


def test_half_of_a_pair_of_columns_is_not_read_as_the_whole():
    with pytest.raises(UnclearTableError, match="Only one of the two columns"):
        read_bank_file(table("Money in;Qq", "500.00;", ";35.00"), ASKING)


def test_an_unknown_status_among_booked_rows_is_named():
    file = read_bank_file(table("Amount;Status", "500.00;Selesai", "-35.00;Tertunda"), ASKING)
    [warning] = file.statements[0].warnings
    assert "Selesai, Tertunda" in warning


SAMPLES = [
    "Date;Name;Amount;Debit/Credit\n14.09.2026;Aurora;500,00;C\n15.09.2026;Print;35,00;D\n16.09.2026;Cedar;70,00;C",
    "Tarih;Aciklama;Tutar;Borç/Alacak\n14.09.2026;Aurora;500,00;A\n15.09.2026;Print;35,00;B\n16.09.2026;Cedar;70,00;A",
    "Datum;Bedrag;Af Bij\n14.09.2026;500,00;Bij\n15.09.2026;35,00;Af\n16.09.2026;70,00;Bij",
    "Date;Type;Amount\n14.09.2026;Credit;500,00\n15.09.2026;Debit;35,00\n16.09.2026;Credit;70,00",
    "Datum;Betrag\n14.09.2026;500,00 H\n15.09.2026;35,00 S\n16.09.2026;70,00 H",
    "Date;Debit;Credit;Balance\n14.09.2026;;500,00;500,00\n15.09.2026;35,00;;465,00\n16.09.2026;;70,00;535,00",
    "Date;Amount;Direction;Balance\n14.09.2026;500,00;in;500,00\n15.09.2026;35,00;out;465,00\n16.09.2026;70,00;in;535,00",
    "Date;Amount;Reference\n14.09.2026;500,00;Aurora\n15.09.2026;-35,00;Print\n16.09.2026;70,00;Cedar",
]


def in_unknown_words(sample, lot):
    """The sample with some or all of its headings and words replaced, each always by the same new one."""
    rows = [line.split(";") for line in sample.splitlines()]
    words = sorted({cell for row in rows for cell in row if cell[:1].isalpha()})
    chosen = lot.sample(words, lot.randint(1, len(words)))
    unknown = {word: "q" + "".join(lot.choices(string.ascii_lowercase, k=6)) for word in chosen}
    return "\n".join(";".join(unknown.get(cell, cell) for cell in row) for row in rows)


@pytest.mark.parametrize("seed", range(len(SAMPLES)))
def test_unknown_words_give_the_same_money_or_a_question(seed):
    lot = random.Random(seed)  # noqa: S311 - no secret
    outcomes = set()
    for _round in range(60):
        text = in_unknown_words(SAMPLES[seed], lot)
        try:
            file = read_bank_file(text.encode(), ASKING)
        except UnclearTableError as unclear:
            assert not isinstance(unclear, FaultyTableError), text  # noqa: PT017
            outcomes.add("columns")
            continue
        if file.questions:
            # Each question must be about rows of one direction, or no answer could be right.
            for question in file.questions:
                assert len({example.amount_minor == 35_00 for example in question.examples}) == 1, text
            outcomes.add("direction")
        else:
            assert amounts(file) == [500_00, -35_00, 70_00], text
            outcomes.add("same")
    assert "columns" in outcomes


@pytest.mark.parametrize("word", ["NOTPROVIDED", "Not provided", "NONREF", "N/A"])
def test_a_word_for_no_reference_is_no_reference(word):
    content = table("Amount;End to end id;Bank reference;Mandate", f"-35.00;{word};{word};{word}")
    [payment] = read_bank_file(content, ASKING).statements[0].entries[0].details
    assert (payment.end_to_end_id, payment.bank_reference, payment.mandate) == ("", "", "")


@pytest.mark.parametrize("code", ["GEL", "CRC", "DOP", "KZT", "MUR"])
def test_every_currency_in_use_is_read(code):
    [statement] = read_bank_file(table("Amount", f"-1200.00 {code}")).statements
    assert (statement.currency, statement.debits_minor) == (code, 1200_00)


def test_a_name_in_capitals_above_the_table_is_no_currency():
    content = b"TOP CLINICS;in EUR\n" + table("Amount", "-35.00")
    assert read_bank_file(content).statements[0].currency == "EUR"


@pytest.mark.parametrize(
    ("headings", "written", "day"),
    [
        ("วันที่;Amount", "14/03/69", date(2026, 3, 14)),
        ("Date;Amount (THB)", "14/03/69", date(2026, 3, 14)),
        ("Date;Amount (THB)", "14/03/26", date(2026, 3, 14)),
        ("Date;Amount", "14 มี.ค. 2569", date(2026, 3, 14)),
        ("Date;Amount", "14 ม.ค. 69", date(2026, 1, 14)),
        ("Día;Importe", "'14092026'", date(2026, 9, 14)),
        ("Tarih/Saat;Tutar", "14.09.2026 10:22", date(2026, 9, 14)),
    ],
)
def test_days_as_banks_of_other_countries_write_them(headings, written, day):
    file = read_bank_file(f"{headings}\n{written};-35.00".encode())
    assert file.statements[0].entries[0].date == day


def test_the_payer_in_the_detailed_description_is_kept():
    content = table("Descripción;Importe;Descripción detallada", "SPEI;+500.00;CLINICA DEL VALLE")
    assert read_bank_file(content).statements[0].entries[0].details[0].reference == "SPEI CLINICA DEL VALLE"


@pytest.mark.parametrize("language", ["de", "el", "es", "fr", "id", "pt", "ru", "th", "tr"])
def test_the_months_are_those_of_the_calendar_of_each_language(language):
    for month in range(1, 13):
        day = date(2026, month, 14)
        for pattern in ("d MMMM y", "d MMM y"):
            assert read_day(format_date(day, pattern, locale=language)) == day


def test_a_name_of_two_different_months_is_not_read():
    with pytest.raises(InputError, match="not a valid date"):
        read_day("14 listopada 2026")


@pytest.mark.parametrize(("text", "labels"), [("Thank you", ["", "-"]), ("DE89370400440532013000", [])])
def test_signs_that_may_be_those_of_a_credit_card_are_asked_about(text, labels):
    file = read_bank_file(table("Description;Amount", "Train;89.90", "Hotel;240.00", f"{text};-300.00"), ASKING)
    assert [question.label for question in file.questions if not question.answer] == labels
