"""What an amount of a table means: its direction, its currency, and what a payment service kept of it."""

import pytest

from govern.bankfiles.currencies import same_currency
from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError


def read(text):
    (found,) = read_bank_file(text.encode()).statements
    return found


def sums(text):
    return [entry.amount_minor for entry in read(text).entries]


ROWS = (
    "Date,Text,Amount{head}\n2026-03-13,Leaflets,18.89{none}\n2026-03-13,Room,230.00{none}\n"
    "2026-03-14,Dues,1100.00{mark}\n"
)


@pytest.mark.parametrize(
    ("head", "none", "mark"),
    [("", "", " CR"), ("", "", "Cr"), (",", ",", ",CR"), ("", "", ",CR"), (",D/C", ",", ",Credit")],
)
def test_where_only_credits_are_marked_the_others_went_out(head, none, mark):
    assert sums(ROWS.format(head=head, none=none, mark=mark)) == [-1889, -23000, 110000]


@pytest.mark.parametrize("mark", [" DR", ",DR"])
def test_where_only_debits_are_marked_the_others_came_in(mark):
    assert sums(ROWS.format(head="", none="", mark=mark)) == [1889, 23000, -110000]


@pytest.mark.parametrize(("paid", "received"), [("-10,-", "3.000,-"), ("-10.--", "3'000.\N{EN DASH}")])
def test_a_dash_in_place_of_the_cents_is_not_a_minus(paid, received):
    assert sums(f"Date;Text;Amount\n2026-03-13;Stamps;{paid}\n2026-03-14;Dues;{received}\n") == [-10_00, 3000_00]


def test_an_amount_without_a_mark_among_credits_and_debits_is_refused():
    with pytest.raises(InputError, match="line 4: column 'D/C' indicates neither credit nor debit"):
        read("Date,Amount,D/C\n2026-03-13,1.00,C\n2026-03-13,1.00,D\n2026-03-14,5.00,\n")


@pytest.mark.parametrize(
    ("heading", "written", "currency"),
    [
        *(("Currency", word, "EUR") for word in ("\u20ac", "Euro", "eur")),
        ("Currency", "\u00a3", "GBP"),
        ("Currency", "$", "$"),
        ("Currency", "US$", "USD"),
        ("Monn.", "CHF", "CHF"),
    ],
)
def test_a_currency_is_known_by_code_sign_or_word(heading, written, currency):
    found = read(f"Date;Text;Amount;{heading}\n17.12.2026;Dues;+1920,00;{written}\n")
    assert (found.currency, found.entries[0].amount_minor, found.warnings) == (currency, 192000, ())


def test_a_dollar_is_that_of_several_countries_unless_the_file_says_more():
    assert [same_currency("$", code) for code in ("USD", "CAD", "EUR")] == [True, True, False]
    assert read("Date,Amount\n2026-03-13,$5.00\n").currency == "$"
    assert read("Account in CAD\n\nDate,Amount\n2026-03-13,$5.00\n").currency == "CAD"


@pytest.mark.parametrize("heads", ["Date,Amount", "Date,Amount (EUR)"])
def test_two_currencies_in_one_column_are_refused_and_named(heads):
    with pytest.raises(InputError, match=r"line 3, column 'Amount.*': '\$300.00' is in \$, but others are in EUR"):
        read(f"{heads}\n2026-03-13,\u20ac250.00\n2026-03-14,$300.00\n")


@pytest.mark.parametrize(
    "table",
    [
        "Amount,Fee,Net,Currency,Created (UTC),Description\n{paid},{fee},{net},eur,2026-03-13 10:00,Dues M05\n",
        "Date,Description,Currency,Gross,Fee,Net\n2026-03-13,Dues M05,EUR,{paid},-{fee},{net}\n",
        "Datum;Name;W\u00e4hrung;Brutto;Entgelt;Netto\n13.03.2026;M05;EUR;{paid};-{fee};{net}\n",
    ],
)
def test_of_amount_fee_and_net_the_net_is_booked_as_payment_and_charge(table):
    (entry,) = read(table.format(paid="250.00", fee="5.18", net="244.82")).entries
    assert (entry.amount_minor, entry.charges_minor) == (24482, 518)
    assert [(part.amount_minor, part.charge) for part in entry.details] == [(25000, False), (-518, True)]
    (payout,) = read(table.format(paid="-244.82", fee="0.00", net="-244.82")).entries
    assert [part.amount_minor for part in payout.details] == [payout.amount_minor] == [-24482]


def test_a_currency_that_is_none_among_others_is_refused():
    rows = "Date;Text;Amount;Currency\n2026-03-13;Dues;1,50;EUR\n2026-03-14;Dues;2,50;{}\n"
    assert sums(rows.format("EUR.")) == [150, 250]
    with pytest.raises(InputError, match="line 3, column 'Currency': 'EURO LAND' is not a currency"):
        read(rows.format("EURO LAND"))


def test_what_a_payment_service_says_of_the_purpose_is_kept():
    head = "Date,Name,Type,Status,Currency,Gross,Fee,Net,Item Title,Invoice Number\n"
    row = "03/13/2026,Clinic North,Payment,Completed,EUR,250.00,-5.18,244.82,Dues 2026,2026-0001\n"
    assert read(head + row).entries[0].details[0].reference == "Dues 2026 2026-0001"
