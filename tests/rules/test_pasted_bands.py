"""A table of bands is read as statutes print it, or refused with its row."""

from fractions import Fraction

import pytest

from govern.finance.dues.rules.pasted_bands import Terms, read_table
from govern.kernel.errors import InputError


def continental(digits):
    return Fraction(digits.replace(".", "").replace(" ", "").replace(",", "."))


def read(text, period="year"):
    """Return the bands as "10:50 <20:90 *:120"."""
    bands = read_table(text, Terms("EUR", period, continental))
    ends = ["*" if end is None else f"{'' if end.is_included else '<'}{end.number}" for end, _amount in bands]
    return " ".join(f"{end}:{amount}" for end, (_end, amount) in zip(ends, bands, strict=True))


@pytest.mark.parametrize(
    "text",
    [
        "10\t50\n50\t90\nmore than 50\t1 200",
        "Empleados\tCuota 2027\nHasta 10\t50,00 €\nDe 11 a 50\t90,00 €\nMás de 50\t1.200,00 €/año + IVA",
        "Até 10 trabalhadores 50€\n11 a 50 trabalhadores 90€\n51 ou mais 1.200€",
        "1\t10\t50\n11\t50\t90\n51\t\t1200",
        "| Tier | Staff | Fee |\n|---|---|---|\n| 1 | 1-10 | EUR 50 |\n| 2 | 11-50 | EUR 90 |\n| 3 | 51+ | EUR 1200 |",
        "50 üzeri\t1200\n10 - 50\t90\n10'a kadar\t50",
        "Osoby\n\nSkładka\n\ndo 10\n\n50\n\n11-50\n\n90\n\npowyżej 50\n\n1 200",
        "0 - 10 50,- €\r\n10,01 - 50 90,- €\r\nüber 50 1.200,- €\r\n",
    ],
)
def test_one_table_as_it_is_printed_in_many_places(text):
    assert read(text) == "10:50 50:90 *:1200"


@pytest.mark.parametrize(
    ("text", "bands"),
    [
        ("menos de 10\tgratis\n10 a 49\t90\n50 o más\t120", "<10:0 49:90 *:120"),
        ("ab 1 50\nab 10 90", "<10:50 *:90"),
        ("< 2 M€\t50\nde 2 a 10 millones\t90", "<2000000:50 10000000:90"),
        ("hasta 500 mil 50\n500.000 a 1,5 millones 90", "500000:50 1500000:90"),
        ("Ventas (millones €) Cuota\n0 - 0,75 50 €\nmás de 0,75 90 €", "750000:50 *:90"),
        ("hasta 100 m2\t50\nmás de 100 m2\t90", "100:50 *:90"),
        ("up to 2000\tfree\nup to 5000\t90", "2000:0 5000:90"),
        ("10 500\n20 900", "10:500 20:900"),
    ],
)
def test_limits_keep_their_meaning(text, bands):
    assert read(text) == bands


@pytest.mark.parametrize(
    ("text", "row", "fault"),
    [
        ("1-10\t50\n12-50\t90", 2, "gap"),
        ("less than 10\t50\nmore than 10\t90", 2, "gap"),
        ("5-10\t50\n11-50\t90", 1, "values below 5"),
        ("1-10\t50\n8-50\t90", 2, "higher"),
        ("10\t50\n50\t90\n20\t70", 3, "higher"),
        ("Staff\tFee\n10\t50\n5O\t90", 3, "not a number"),
        ("10\t50\n50\t9O", 2, "appear next to an amount"),
        ("10\t50\n50\t-90", 2, "not a number"),
        ("10\t50\n50\task us", 2, "must contain a limit"),
        ("1\t10\t50\n11\t50\t\n51\t\t120", 2, "must contain a limit"),
        ("de 1 a 10 50\nde 11 a 50\nde 51 a 99 120", 2, "must contain a limit"),
        ("1-10 50\n11-50\n51-99 120", 2, "must contain a limit"),
        ("up to 10\t50\t600\nup to 20\t90\t1080", 1, "too many"),
        ("10\t50\n50\t5 € per employee", 2, "employee"),
        ("10\t50\n50\t0,1 %", 2, "%"),
        ("10\t50\n50\t90 USD", 2, "USD"),
        ("10\t50\n50\t90 €/mes", 2, "period stated here is different"),
        ("Empleados\tCuota mensual\n10\t50", 1, "period stated here is different"),
        ("Sales\tFee (thousands)\n10\t50", 1, "thousands"),
        ("10\t300.000\n50\t600.00", 2, "thousands"),
        ("0\tno business\t12\nI\t0 - 3\t25", 2, "higher"),
        ("1 a 10\t50\n11 a 50\t", 2, "must contain a limit"),
        ("up to 5 lakh\t50", 1, "not a number"),
    ],
)
def test_what_could_be_misread_is_refused_with_its_row(text, row, fault):
    with pytest.raises(InputError) as refused:
        read(text)
    assert refused.value.faults[0].startswith(f"Row {row} ")
    assert fault in refused.value.faults[0].partition("): ")[2]


def test_a_whole_document_is_refused():
    with pytest.raises(InputError, match="at most 100 rows"):
        read("10\t50\n" * 101)
