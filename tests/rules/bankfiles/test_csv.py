"""CSV exports: nothing is guessed."""

import pytest

from govern.bankfiles.reading import read_bank_file
from govern.bankfiles.text import is_iban
from govern.kernel.errors import InputError
from tests.support.books import ods, ods_row, xls


def read(text, given=None, encoding="utf-8"):
    (found,) = read_bank_file(text.encode(encoding), given).statements
    return found


GERMAN = (
    "Buchungstag;Wertstellung;Empf\u00e4nger;Verwendungszweck;Betrag;W\u00e4hrung\n"
    "31.03.2027;1.4.27;Spa;Beitrag;1.234,50;EUR\n"
)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "latin-1", "utf-16"])
def test_encodings(encoding):
    found = read(GERMAN, encoding=encoding)
    assert (found.currency, found.entries[0].amount_minor) == ("EUR", 123450)
    assert found.entries[0].value_date.isoformat() == "2027-04-01"


@pytest.mark.parametrize(
    "text",
    [
        "Date,Description,Amount (EUR)\n2027-03-31,x,-1.50\n",
        "Date op\u00e9ration;Libell\u00e9;D\u00e9bit;Cr\u00e9dit;Devise\n31/03/2027;x;1,50;;EUR\n",
        "Datum\tOmschrijving\tBedrag\tAf Bij\tMunt\n20270331\tx\t1,50\tAf\tEUR\n",
        "Fecha|Concepto|Importe|Divisa\n31/03/2027|x|-1,50|EUR\n",
        "Data,Descrizione,Dare,Avere,Divisa\n31/03/2027,x,-1.50,,EUR\n",
        "sep=;\nKonto;DE89370400440532013000\n\nBuchungstag;Text;Umsatz;Soll/Haben;W\u00e4hrung\n31.03.27;x;1,50;S;EUR\n;;1,50;;\n",
        "Date,Details,Amount,Currency\n31 Mar 2027,x,(1.50),EUR\n",
        "Date,Details,Amount\n2027-03-31,x,\u20ac1.50-\n",
        "Date,Details,Amount In,Amount Out,Currency\n2027-03-31,x,,1.50,EUR\n",
        "Date,Description,Amount,Transaction Type,Currency\n2027-03-31,x,1.50,debit,EUR\n",
    ],
)
def test_headings_in_many_languages(text):
    found = read(text)
    assert [(entry.date.isoformat(), entry.amount_minor) for entry in found.entries] == [("2027-03-31", -150)]
    assert found.currency == "EUR"


def test_ing_belgium_keeps_the_payer_and_the_communication():
    found = read(
        "Date comptable;Montant;Devise;Libell\u00e9s;D\u00e9tails du mouvement;Message\n"
        "15/02/2027;8,00;EUR;De: Spa;2027-0004;\n"
        "16/02/2027;-2,90;EUR;Frais;;mensuels\n"
    )
    assert [entry.details[0].reference for entry in found.entries] == ["De: Spa 2027-0004", "Frais mensuels"]


def test_an_empty_known_column_does_not_hide_the_text_under_an_unknown_heading():
    found = read("Date;Amount;Currency;Story;Message\n2027-02-15;-8,00;EUR;Invoice 4;\n")
    assert found.entries[0].details[0].reference == "Invoice 4"


def test_the_order_of_dates_is_decided_by_the_whole_file():
    head = "Date,Amount,Currency\n"
    assert read(head + "04/03/2027,1.00,USD\n04/13/2027,1.00,USD\n").entries[0].date.isoformat() == "2027-04-03"
    assert read(head + "04/03/2027,1.00,USD\n13/04/2027,1.00,USD\n").entries[0].date.isoformat() == "2027-03-04"
    with pytest.raises(InputError, match="day or the month comes first"):
        read(head + "04/03/2027,1.00,USD\n")
    assert read(head + "04/03/2027,1.00,USD\n", {"date_order": "mdy"}).entries[0].date.isoformat() == "2027-04-03"
    with pytest.raises(InputError, match="dates in the file are inconsistent"):
        read(head + "13/04/2027,1.00,USD\n04/13/2027,1.00,USD\n")


def test_the_decimal_mark_is_decided_by_the_whole_file():
    head = "Date;Amount;Currency\n2027-03-01;{};EUR\n"
    with pytest.raises(InputError, match="can be read in two ways"):
        read(head.format("1.234"))
    assert read(head.format("1.234"), {"decimal": ","}).entries[0].amount_minor == 123400
    assert read(head.format("1.234") + "2027-03-01;1,5;EUR\n").entries[0].amount_minor == 123400
    with pytest.raises(InputError, match="others use a comma"):
        read(head.format("1.50") + "2027-03-01;1,50;EUR\n")


def test_running_balances_in_either_order():
    up = "Date,Amount,Balance,Currency\n2027-03-01,1.00,11.00,EUR\n2027-03-02,2.00,13.00,EUR\n"
    down = "Date,Amount,Balance,Currency\n2027-03-02,2.00,13.00,EUR\n2027-03-01,1.00,11.00,EUR\n"
    for text in (up, down):
        found = read(text)
        assert (found.opening_minor, found.closing_minor, found.chain_ok) == (1000, 1300, True)
    assert read(up.replace("13.00", "14.00")).chain_ok is False


def test_a_map_names_columns_by_heading_or_number():
    plain = "31.03.2027;Spa;1,50\n30.03.2027;Spa;2,50\n"
    found = read(plain, {"date": 1, "name": 2, "amount": 3, "currency": "EUR"})
    assert [entry.amount_minor for entry in found.entries] == [150, 250]
    assert read("Tag;Wert\n31.03.2027;1,50\n", {"date": "Tag", "amount": "Wert"}).entries[0].amount_minor == 150
    with pytest.raises(InputError, match="is not in the file"):
        read(GERMAN, {"date": "Nope"})


def test_pending_rows_and_footers_are_told():
    found = read(
        "Date,Status,Amount,Currency\n2027-03-01,Pending,1.00,EUR\n2027-03-02,Booked,+2.00,EUR\nTotal,,2.00,\n"
    )
    assert [entry.amount_minor for entry in found.entries] == [200]
    assert ["not cleared" in found.warnings[0], "without a date" in found.warnings[1]] == [True, True]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("a,b\n1,2\n", "Specify which columns"),
        ("Date,Amount\n2027-03-01,1.00\nsoon,2.00\n2027-03-02,1.00\n", "'soon' is not a date"),
        ("Date,Amount\n2027-03-01,12..34\n", "not an amount"),
        ("Date,Amount,D/C\n2027-03-01,1.00,maybe\n", "not recognised as credit or debit"),
        ("Date,Debit,Credit\n2027-03-01,1.00,2.00\n", "both a debit and a credit"),
        ("Date,Debit,Credit\n2027-03-01,1.00,\n2027-03-01,-1.00,\n", "unclear which are money in"),
        ("Date,Amount\n2027-13-01,1.00\n", "not a real date"),
    ],
)
def test_what_cannot_be_trusted_is_refused(text, reason):
    with pytest.raises(InputError, match=reason):
        read_bank_file(text.encode())


def sums(found):
    return [entry.amount_minor for entry in found.entries]


PAYER = "DE12500105175407324931"


def test_a_column_named_iban_beside_the_payer_is_the_payers():
    text = (
        '"Konto";"Giro DE89370400440532013000"\n\n'
        '"Buchungsdatum";"Zahlungspflichtige*r";"Verwendungszweck";"IBAN";"Betrag (\u20ac)"\n'
        f'"07.10.26";"Spa";"Beitrag";"{PAYER}";"850,00"\n"08.10.26";"Clinic";"Beitrag";"DE02120300000000202051";"1,50"\n'
    )
    found = read(text)
    assert (found.account, sums(found)) == ("DE89370400440532013000", [85000, 150])
    assert [entry.details[0].account for entry in found.entries] == [PAYER, "DE02120300000000202051"]


def test_of_two_numbers_of_our_account_the_iban_counts():
    text = f"Auftragskonto;IBAN Auftragskonto;Buchungstag;Text;Betrag\nGiro 1;{PAYER};04.10.2026;x;1,50\n"
    assert read(text).account == PAYER


@pytest.mark.parametrize("heading", ["CreditDebet", "D/K", "Whatever"])
def test_a_column_that_says_only_credit_or_debit_gives_unsigned_amounts_their_sign(heading):
    assert sums(read(f"Datum;{heading};Bedrag\n21-06-2026;D;827,75\n21-06-2026;C;20,00\n")) == [-82775, 2000]


def test_rows_of_balances_and_sums_are_no_movements():
    head = "Data;Paai\u0161kinimai;Suma;D/K\n2026-01-01;Likutis prad\u017eiai;99,00;K\n"
    found = read(head + "2026-01-02;Nario mokestis;5,00;K\n2026-01-31;Apyvarta;5,00;K\n")
    assert (sums(found), len([w for w in found.warnings if "left out" in w])) == ([500], 2)


@pytest.mark.parametrize(
    ("heading", "word"), [("Info", "Umsatz vorgemerkt"), ("Status", "Venter"), ("Balance Impact", "Memo")]
)
def test_what_is_not_booked_yet_is_left_out(heading, word):
    assert sums(read(f"Date;Amount;{heading}\n2026-10-01;1.00;{word}\n2026-10-02;2.00;x\n")) == [200]


def test_a_fee_beside_the_amount_counts_where_the_balances_say_so():
    head = "Date,Description,Amount,Fee,Currency,Balance\n2026-06-02,Shop,-10.00,0.00,EUR,90.00\n"
    found = read(head + "2026-06-03,Dues,500.00,1.50,EUR,588.50\n")
    assert (sums(found), found.chain_ok, found.entries[1].charges_minor) == ([-1000, 49850], True, 150)
    assert [(detail.amount_minor, detail.charge) for detail in found.entries[1].details] == [
        (50000, False),
        (-150, True),
    ]
    assert sums(read(head + "2026-06-03,Dues,500.00,1.50,EUR,590.00\n")) == [-1000, 50000]


def test_central_european_files_keep_their_letters():
    head = "Datum valute;Datum izvr\u0161enja;Opis pla\u0107anja;Isplata;Uplata;Valuta\n"
    found = read(head + "02.10.2026;02.10.2026;\u010clanarina;;1.200,00;EUR\n", {"country": "HR"}, "cp1250")
    assert (found.currency, found.entries[0].details[0].reference) == ("EUR", "\u010clanarina")


def test_the_payers_words_are_kept_under_any_heading():
    assert read("Date;Whatever;Amount\n2026-10-01;Dues M04;1.00\n").entries[0].details[0].reference == "Dues M04"


def test_days_that_cannot_be_read_make_no_empty_statement():
    with pytest.raises(InputError, match="line 2, column 'Date': '2012:03:01' is not a date"):
        read("Date,Amount\n2012:03:01,1.00\n2012:03:02,1.00\n")


def test_a_quote_in_a_payers_words_is_one_and_one_that_never_ends_is_told():
    assert read('Date,Text,Amount\n2026-10-01,"Dues "M04" paid",1.00\n').entries[0].amount_minor == 100
    with pytest.raises(InputError, match="Check the quotation marks"):
        read('Date,Text,Amount\n2026-10-01,"Dues M04,1.00\n2026-10-02,Rent,-5.00\n')


def test_a_statement_may_be_an_ods_or_an_old_excel_file():
    rows = [("Date", "Description", "Amount"), ("2026-09-14", "Dues", 500.5), ("2026-09-16", "Printer", -35)]
    for content in (ods(*map(ods_row, rows)), xls(rows)):
        [statement] = read_bank_file(content).statements
        assert [entry.amount_minor for entry in statement.entries] == [500_50, -35_00]


def test_an_iban_may_be_of_a_country_outside_the_register():
    assert is_iban("AO06004400006729503010102")
    assert not is_iban("AO07004400006729503010102")
