"""What holds of every fee, whatever the tariff and the member."""

import json
from dataclasses import fields, is_dataclass
from datetime import date
from fractions import Fraction
from pathlib import Path

from hypothesis import given, settings
from hypothesis import strategies as st

from govern.tariffs import Payer, compute_fee, instalments_of, read_tariff, votes_of
from govern.tariffs.exact import whole_root
from tests.rules.tariffs.material import document
from tests.support.selection import examples

ROOT = Path(__file__).resolve().parents[3]
AMOUNT = st.integers(0, 5_000_000).map(lambda minor: f"{minor // 100}.{minor % 100:02}")
PRORATION = st.sampled_from(["none", "day", "month", "quarter", "half_year", {"by": "half_year", "after": "07-01"}])
DAY = st.dates(date(2024, 1, 1), date(2026, 12, 31))
ROUNDING = st.sampled_from(["half up", "half even", "up to 5", "down to 10", "half up to 100"])


def tariff_of(money, proration, rounding):
    fixed, price, floor, above = money
    rule = {"components": [{"fixed": fixed}, {"per_unit": "beds", "amount": price}], "floor": floor}
    rule["cap"] = f"{Fraction(floor) + Fraction(above)}"
    parts = [{"share": "1/3", "due": "02-28"}, {"share": "1/3", "due": "05-31"}, {"share": "1/3", "due": "09-30"}]
    votes = "ceil(paid^0.7/1000)"
    return read_tariff(
        json.dumps(document(rules=[rule], proration=proration, rounding=rounding, instalments=parts, votes=votes))
    )


def payer(beds, joined):
    return Payer("M", "Member", joined_on=joined, facts={"beds": str(beds)})


@settings(max_examples=examples(150))
@given(st.tuples(AMOUNT, AMOUNT, AMOUNT, AMOUNT), PRORATION, ROUNDING, st.integers(0, 10**6), DAY)
def test_fees_are_whole_not_negative_within_floor_and_cap(money, proration, rounding, beds, joined):
    floor, above = money[2:]
    tariff = tariff_of(money, proration, rounding)
    fee = compute_fee(tariff, payer(beds, joined), 2026)
    least, most = int(Fraction(floor) * 100), int((Fraction(floor) + Fraction(above)) * 100)
    assert type(fee.amount_minor) is int
    assert 0 <= fee.amount_minor <= most
    # Rounding down to whole tens may go below the floor by less than its step, never otherwise.
    assert fee.amount_minor > least - 10_000
    assert sum(step.minor or 0 for step in fee.steps) == fee.amount_minor
    parts = instalments_of(tariff, fee.amount_minor, 2026)
    assert sum(minor for _day, minor in parts) == fee.amount_minor
    assert all(type(minor) is int and minor > 0 for _day, minor in parts)
    assert votes_of(tariff, fee, 2026) >= 0
    assert no_floats(fee)


@settings(max_examples=examples(100))
@given(AMOUNT, AMOUNT, PRORATION, st.integers(0, 10**4))
def test_a_whole_year_shared_is_the_full_fee(fixed, price, proration, beds):
    full = tariff_of((fixed, price, "0", "99999999"), "none", "half up")
    shared = tariff_of((fixed, price, "0", "99999999"), proration, "half up")
    for joined in (date(2026, 1, 1), date(2019, 7, 15), None):
        one, two = (compute_fee(tariff, payer(beds, joined), 2026) for tariff in (full, shared))
        assert one.amount_minor == two.amount_minor


@settings(max_examples=examples(200))
@given(st.integers(0, 10**60), st.integers(1, 12))
def test_whole_roots(number, degree):
    root = whole_root(number, degree)
    assert root**degree <= number < (root + 1) ** degree


@settings(max_examples=examples(100))
@given(st.integers(0, 10**11))
def test_votes_by_a_root_are_exact(paid_minor):
    tariff = read_tariff(document(rules=[{"components": [1]}], votes="ceil(paid^0.7/1000)"))
    votes = votes_of(tariff, compute_fee(tariff, Payer("M", "Member"), 2026), 2026, paid_minor)
    paid = Fraction(paid_minor, 100)
    # n is the least whole number with 1000 n >= paid ^ (7/10), that is (1000 n) ^ 10 >= paid ^ 7.
    assert (1000 * votes) ** 10 >= paid**7
    assert votes == 0 or (1000 * (votes - 1)) ** 10 < paid**7


def no_floats(value):
    if is_dataclass(value):
        return all(no_floats(getattr(value, field.name)) for field in fields(value))
    if isinstance(value, list | tuple):
        return all(no_floats(one) for one in value)
    return not isinstance(value, float)


def test_no_code_of_money_makes_a_float():
    folders = [ROOT / "govern" / name for name in ("finance/dues", "finance/ledger", "kernel/money.py")]
    files = [file for folder in folders for file in ([folder] if folder.is_file() else folder.rglob("*.py"))]
    assert files
    assert [file.name for file in files if "float(" in file.read_text(encoding="utf-8")] == []
