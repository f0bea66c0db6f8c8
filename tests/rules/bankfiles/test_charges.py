"""camt: what the bank kept of a payment is a part of the entry beside it, counted once."""

import pytest

from tests.support.camt import entry, only, statement

KEPT = '<Chrgs><Rcrd><Amt Ccy="EUR">5.00</Amt><CdtDbtInd>DBIT</CdtDbtInd>{included}</Rcrd></Chrgs>'
CHARGES = KEPT.format(included="<ChrgInclInd>true</ChrgInclInd>")
OLD = '<Chrgs><TtlChrgsAndTaxAmt Ccy="EUR">5.00</TtlChrgsAndTaxAmt></Chrgs>'


def payment(amount, inside):
    return f'<TxDtls><Amt Ccy="EUR">{amount}</Amt>{inside}</TxDtls>'


def parts(amount, details, beside=""):
    found = only(statement(entry(amount, details=details).replace("<NtryDtls>", f"{beside}<NtryDtls>")))
    return [detail.amount_minor for detail in found.entries[0].details], found.entries[0].charges_minor, found.warnings


@pytest.mark.parametrize(
    ("details", "beside"),
    [
        (payment("500.00", CHARGES), ""),
        (payment("500.00", OLD), ""),
        (payment("500.00", CHARGES), CHARGES),
        (payment("500.00", ""), CHARGES),
        (payment("495.00", f'<AmtDtls><InstdAmt><Amt Ccy="EUR">500.00</Amt></InstdAmt></AmtDtls>{CHARGES}'), ""),
    ],
)
def test_a_payment_and_its_charge_are_two_parts_wherever_the_charge_stands(details, beside):
    assert parts("495.00", details, beside) == ([50000, -500], 500, ())


def test_the_charge_of_a_collective_entry_stands_behind_its_payments():
    two = payment("300.00", "") + payment("200.00", "")
    assert parts("495.00", two, CHARGES) == ([30000, 20000, -500], 500, ())


def test_a_charge_that_is_only_announced_or_paid_by_the_sender_is_no_part():
    announced = KEPT.format(included="<ChrgInclInd>false</ChrgInclInd>")
    assert parts("500.00", payment("500.00", announced)) == ([50000], 0, ())
    assert parts("500.00", payment("500.00", CHARGES)) == ([50000], 0, ())


def test_parts_that_do_not_make_the_entry_are_told_in_its_currency():
    ((paid,), kept, (warning,)) = parts("490.00", payment("500.00", CHARGES))
    assert (paid, kept) == (50000, 0)
    assert "its payments add up to 500.00 EUR but the entry is 490.00 EUR" in warning
