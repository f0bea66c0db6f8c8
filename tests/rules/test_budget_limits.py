"""What agreements allow, with the figures of real ones."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.budgets.rules.limits import AgreedLimit, find_breaches, read_share
from govern.kernel.errors import InputError
from govern.overview.rules.costs import percent
from govern.voting.votes.rules.subjects import SubjectDraft

TOURISM, HEALTH = 1, 2
NO_BREAK = "\N{NO-BREAK SPACE}"
HALF = Fraction(1, 2)


def limit(payer=TOURISM, share=None, ceiling=None, cost="", *, on_total=False):
    name = {TOURISM: "Tourism", HEALTH: "Health", None: "Public money"}[payer]
    return AgreedLimit(1, payer, name, cost, on_total, share, ceiling and ceiling * 100, "Agreement 7")


def line(code, own, tourism=0, health=0, cost="promotion"):
    shares = {key: euros * 100 for key, euros in ((TOURISM, tourism), (HEALTH, health)) if euros}
    return SubjectDraft("budget_line", code, code, own * 100, shares, cost)


BUDGET = {
    "L1": line("L1", 38000, cost="administration"),
    "L2": line("L2", 18000, 18000),
    "L3": line("L3", 12000, 12000),
    "L4": line("L4", 5000, 5000),
    "L5": line("L5", 8000, 0, 14000, "development"),
    "L6": line("L6", 6000, 8000, 10000, "integration"),
    "L7": line("L7", 4000, 0, 4000, "administration"),
    "L8": line("L8", 2000, cost="administration"),
}
AGREED = [
    limit(TOURISM, HALF, cost="promotion"),
    limit(HEALTH, Fraction(7, 10)),
    limit(None, Fraction(4, 5)),
    limit(None, HALF, on_total=True),
]


def test_the_first_draft_is_three_quarters_of_a_line_and_more_than_half_of_all():
    draft = BUDGET | {"L2": line("L2", 15000, 45000)}
    said = [breach.say("EUR").replace(NO_BREAK, " ") for breach in find_breaches(list(draft.values()), AGREED)]
    assert said == [
        "Share paid by Tourism: 75 % of line L2 (EUR 45,000.00 out of EUR 60,000.00). The maximum under Agreement "
        "7 is 50 %, which in this case is EUR 30,000.00.",
        "Share paid by Public money: 52.13 % of all lines (EUR 98,000.00 out of EUR 188,000.00). The maximum under "
        "Agreement 7 is 50 %, which in this case is EUR 94,000.00.",
    ]
    assert find_breaches(list(BUDGET.values()), AGREED) == []


@pytest.mark.parametrize(
    ("cost", "own", "tourism", "fits"),
    [
        ("printed matter", 1_000_000, 1_000_000, True),
        ("Printed matter", 1_000_001, 1_000_001, False),  # half, and above the ceiling
        ("shows", 2_500_000, 2_500_000, True),
        ("shows", 2_499_999, 2_500_000, False),  # more than half, below the ceiling
        ("development", 0, 9_000_000, True),
    ],
)
def test_half_of_the_costs_up_to_an_amount_for_each_kind_of_cost(cost, own, tourism, fits):
    limits = [
        limit(share=HALF, ceiling=1_000_000, cost="printed matter"),
        limit(share=HALF, ceiling=2_500_000, cost="shows"),
    ]
    assert (find_breaches([line("P", own, tourism, cost=cost)], limits) == []) is fits


@pytest.mark.parametrize(
    ("whole", "allowed"), [(100_000, 75_000), (266_666, 199_999.5), (266_667, 200_000), (900_000, 200_000)]
)
def test_three_quarters_or_an_amount_whichever_is_less(whole, allowed):
    assert limit(share=Fraction(3, 4), ceiling=200_000).allows(whole * 100) == allowed * 100


def test_a_share_and_a_ceiling_are_said_as_two_limits():
    assert (
        limit(share=HALF, ceiling=1_000).terms("EUR").replace(NO_BREAK, " ")
        == "50 % or EUR 1,000.00, whichever is lower"
    )


def test_all_departments_together_are_limited_on_lines_that_several_pay():
    together = [limit(None, Fraction(4, 5))]
    assert find_breaches([line("A", 0, 100)], together) == []
    assert [breach.code for breach in find_breaches([line("B", 0, 50, 50), line("C", 20, 40, 40)], together)] == ["B"]


@given(st.integers(1, 10**15), st.integers(0, 10**15), st.fractions(0, 1))
def test_a_single_minor_unit_too_much_is_found(own, paid, share):
    subject = SubjectDraft("budget_line", "L", "L", own, {TOURISM: paid})
    assert bool(find_breaches([subject], [limit(share=share)])) is (Fraction(paid, own + paid) > share)


@pytest.mark.parametrize(("text", "share"), [("50", HALF), ("33,33 %", Fraction(3333, 10000)), ("1/3", Fraction(1, 3))])
def test_shares_as_people_write_them(text, share):
    assert read_share(text) == share


@pytest.mark.parametrize("text", ["", "half", "0", "101", "-5", "1/0", "nan", "1e400", "1/00"])
def test_what_is_no_share(text):
    with pytest.raises(InputError, match="not a valid share"):
        read_share(text)


def test_percent_has_two_decimals_at_most():
    assert [percent(Fraction(*each)) for each in ((71, 164), (43, 164), (28, 164), (3, 4), (1, 1))] == [
        "43.29 %",
        "26.22 %",
        "17.07 %",
        "75 %",
        "100 %",
    ]


@pytest.mark.parametrize(
    ("cost", "codes"),
    [("Promotions", ["L2"]), ("Promoção", ["L2"]), ("marketing", ["L2"]), ("", ["L2"]), ("development", [])],
)
def test_no_spelling_switches_a_limit_off(cost, codes):
    found = find_breaches([line("L2", 20000, 60000, cost=cost)], [limit(TOURISM, HALF, cost="promotion")])
    assert [use.code for use in found] == codes


def test_a_line_of_no_known_kind_does_not_thin_out_a_total():
    lines, agreed = (
        [line("L1", 25, 75), line("L2", 900, 1, cost="")],
        limit(TOURISM, HALF, cost="promotion", on_total=True),
    )
    assert [(use.paid, use.whole) for use in find_breaches(lines, [agreed])] == [(75_00, 100_00)]
