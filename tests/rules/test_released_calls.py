"""The engines' functions that only other programs call still answer."""

from datetime import date
from fractions import Fraction

import pytest

from govern.bankfiles.model import Entry
from govern.bankfiles.table import find_table
from govern.counting import motion_words
from govern.counting.document import Node
from govern.counting.electors import Elector, groups_of
from govern.counting.errors import Faults
from govern.counting.motion import find_over_cap
from govern.counting.rule import Rule, read_quorum, read_rule
from govern.counting.rule_text import describe_quorum, describe_rule
from govern.counting.ties import listing

HALF = {"name": "All", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}


def node(data):
    return Node(data, "rule", Faults("rule"))


def test_a_rule_is_read_and_described():
    rule = read_rule(node({"criteria": [HALF], "quorum": [{"number": 3}]}))
    assert describe_rule(rule)[0] == "Quorum: at least 3 voters must take part."
    quorum = read_quorum(node({"number": 4}))
    assert describe_quorum(quorum, "seats") == "Quorum: at least 4 seats must take part."


def test_a_category_above_the_cap_is_found():
    electors = [Elector("a", None, category="HOT", weight=Fraction(3)), Elector("b", None, category="CLI")]
    [sentence] = find_over_cap(Rule((), category_cap=Fraction(1, 2)), groups_of(electors))
    assert "has 3 of the 4 votes" in sentence
    assert find_over_cap(Rule((), category_cap=Fraction(3, 4)), groups_of(electors)) == []


def test_the_parts_of_sentences():
    assert listing("ABC") == "A, B and C"
    assert [motion_words.many(number, "electors") for number in (1, 2)] == ["1 elector", "2 electors"]
    assert motion_words.base_words("heads", "entitled", "seats") == "seats entitled to vote"
    assert motion_words.place("college:I") == " in college I"


def test_a_table_is_found_in_text_that_is_already_decoded():
    table = find_table("Date;Amount;Name\n2027-01-02;12,50;Clínica\n", {"encoding": "latin-1"})
    assert table.columns["amount"] == (1,)
    assert table.rows == [(2, ["2027-01-02", "12,50", "Clínica"])]


@pytest.mark.parametrize("text", ["", "Dear customer", "Colour;Size\nred;large\n"])
def test_other_text_has_no_table(text):
    assert find_table(text, {}) is None


def test_a_seventh_argument_in_its_first_meaning_is_refused():
    with pytest.raises(TypeError, match="silence by name"):
        Rule((), (), None, None, "rejected", None, "consent")
    reversal = False
    with pytest.raises(TypeError, match="charge=True"):
        Entry(date(2027, 1, 2), 100, (), None, reversal, "", 35)
