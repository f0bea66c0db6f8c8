"""Whose money a bank line is, by the names in it."""

from datetime import date

import pytest

from govern.finance.banking.rules.matching import Known, OpenInvoice, Received, propose

NORTH, SECOND, MIRAMAR, JOAO = 1, 2, 3, 4
MEMBERS = [
    Known(NORTH, "M001", "Clinic North"),
    Known(SECOND, "M002", "Clinic North 2"),
    Known(MIRAMAR, "M003", "Hotel Miramar"),
    Known(JOAO, "M004", "Hospital São João"),
]
DUE = date(2026, 3, 1)


def proposed(text="", name="", amount=1920_00, invoices=()):
    """The one proposal for a line, with ``invoices`` open: (number, member, minor units)."""
    found = propose([Received(7, amount, text, name)], [OpenInvoice(*one, DUE) for one in invoices], MEMBERS, [])
    return found.get(7)


def test_a_payer_named_only_in_the_text_is_found():
    found = proposed("TRF CLINIC NORTH QUOTA 2026", invoices=[("2026-0001", NORTH, 1920_00)])
    assert found.parts == ((NORTH, 1920_00),)
    assert found.reasons == (
        "the description contains the member's name",
        "the amount matches what is outstanding on 2026-0001",
    )
    assert not found.certain


@pytest.mark.parametrize("where", ["text", "name"])
def test_an_exact_name_goes_before_a_similar_one_whatever_is_open(where):
    """Clinic North has paid; what is open is the other's, to the cent."""
    found = proposed(**{where: "CLINIC NORTH"}, invoices=[("2026-0002", SECOND, 1920_00)])
    assert found.parts == ((NORTH, 1920_00),)


@pytest.mark.parametrize(
    ("text", "member"),
    [
        ("TRF CLINIC NORTH 2 QUOTA", SECOND),
        ("TRF HOTEL MIRAMR 12/02", MIRAMAR),
        ("TRANSF HOSPITAL S JOAO QUOTA", JOAO),
    ],
)
def test_the_longest_name_is_meant_and_a_slip_is_forgiven(text, member):
    assert proposed(text).parts[0][0] == member


@pytest.mark.parametrize("text", ["TRF ATLANTICO HOTEIS SGPS", "TRF CLINIC QUOTA 2026", "", "NORTH"])
def test_nobody_is_named(text):
    assert proposed(text) is None


def test_a_name_counts_once_however_often_it_stands_there():
    found = proposed("CLINIC NORTH", "Clinic North", invoices=[("2026-0001", NORTH, 1920_00)])
    assert (found.certain, found.reasons[0]) == (False, "the sender's name matches the member's")
