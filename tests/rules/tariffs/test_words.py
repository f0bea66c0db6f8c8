"""A tariff as its page shows it, and what it asks of members."""

import json

from govern.kernel.messages import Message
from govern.tariffs import facts_read, figures_read, read_tariff
from govern.tariffs.words import first_year_in_words, joining_in_words, relief_in_words, rules_in_words
from tests.rules.tariffs.material import document
from tests.support.tariffs import BY_STAFF, HOME_CARE, TARIFF


def read(tariff):
    return read_tariff(json.dumps(tariff))


def test_who_pays_what():
    tariff = read(
        document(
            rules=[
                {
                    "for": "HOS",
                    "components": [2000, {"per_unit": "employees", "per": 1000, "amount": 300, "free": 500}],
                    "cap": 8000,
                },
                {"for": {"kind": "city"}, "exempt": {"reason": "law", "approved_by": "assembly"}},
                {
                    "when": "beds > 0",
                    "components": [{"table": "country", "amounts": {"PT": 200}, "otherwise": 150}],
                    "after_cap": [{"discount": 10}],
                    "floor": 100,
                },
            ]
        )
    )
    hospitals, cities, others = rules_in_words(tariff, {"hos": "Hospitals"})
    assert (hospitals.who, hospitals.limits) == ("Hospitals", "at most 8,000.00")
    assert hospitals.parts == ("2,000.00", "300.00 per started 1,000 employees after the first 500")
    assert (cities.who, cities.parts) == ("Kind: city", ("nothing: law, approved by assembly",))
    assert others.parts == ("by country: pt 200.00; 150.00 for all others", "10 % off, after the cap")
    assert (others.who, others.limits) == ("When beds > 0", "at least 100.00")


def test_bands_say_how_they_charge():
    (rule,) = rules_in_words(read(HOME_CARE), {})
    assert rule.parts == (
        "by revenue: up to 2,000,000 0.002626 each (only for units above the previous band); "
        "up to 7,500,000 5,252.00 + 0.000328 each (only for units above the previous band); "
        "above 7,500,000 7,036.00 + 0.000201 each (only for units above the previous band)",
    )


def test_terms_in_words():
    tariff = read(TARIFF)
    assert joining_in_words(tariff.joining, tariff) == "one year's dues"
    assert relief_in_words(tariff.reliefs[0], tariff).startswith("600.00 instead, for 3 annual fees, until ")
    young = read(document(rules=[{"components": [1]}], start_up={"months": 6}))
    assert isinstance(young.reliefs[0].name, Message), "each reader has it in another language"
    half = read(document(rules=[{"components": [1]}], proration={"by": "half_year", "after": "07-01"}))
    assert first_year_in_words(half.proration) == "50 % for members joining after 1 July"
    third = read(document(rules=[{"components": [1]}], proration={"from": "09-01", "share": "1/3"}))
    assert first_year_in_words(third.proration) == "1/3 for members joining on or after 1 September"


def test_figures_are_asked_each_year_and_facts_once():
    portugal = read(TARIFF)
    assert (figures_read(portugal), facts_read(portugal)) == (["employees"], ["founded", "kind", "revenue"])
    by_staff = read(BY_STAFF)
    assert (figures_read(by_staff), facts_read(by_staff)) == (
        ["full_time", "minor", "to_20_hours", "to_30_hours"],
        ["kind"],
    )


def test_a_unit_has_its_label_however_its_name_is_written():
    units = {"careBeds": {"label": "licensed bed", "plural": "licensed beds"}}
    tariff = read(document(units=units, rules=[{"components": [{"per_unit": "careBeds", "amount": 5}]}]))
    assert rules_in_words(tariff, {})[0].parts == ("5.00 per licensed bed",)


def test_a_shared_total_says_what_it_is_shared_by():
    parts = [{"share_of": 9000, "by": "beds"}, {"share_of": 100, "label": "Party"}]
    (rule,) = rules_in_words(read(document(rules=[{"components": parts}])), {})
    assert rule.parts == ("a part of 9,000.00, shared by beds", "Party: a part of 100.00, shared alike by all members")
