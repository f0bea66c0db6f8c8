"""Plain tariffs, the dues that follow from them, scenarios, and files of opening balances."""

import json
from dataclasses import astuple
from datetime import date
from fractions import Fraction

import pytest

from govern.finance.dues.rules.assessment import assess_all, with_least_units
from govern.finance.dues.rules.declarations import GrantedRelief, ReliefKind
from govern.finance.dues.rules.scales import (
    Band,
    Scale,
    Terms,
    check_bands,
    check_scale,
    document_of_scales,
    plural,
    votes_for,
)
from govern.finance.dues.rules.scenarios import Shock, apply_shock, named_in, unknown_in
from govern.tariffs import Payer, read_tariff
from tests.rules.finance.refusals import refusal, says

BANDS = [Band(150_00, 1), Band(None, 2)]
SCALES = {"HOS": Scale("bed", 100_00, 10_00, 900_00), "LAB": Scale("", 50_00, 0, 0)}


def document():
    return document_of_scales(
        "Tariff", SCALES, BANDS, Terms("EUR"), category_cap=Fraction(1, 2), joining_fees=1, due=(2, 8)
    )


def test_the_document_of_a_plain_tariff():
    assert document() == {
        "format": "govern-tariff/1",
        "name": "Tariff",
        "currency": "EUR",
        "units": {"bed": {"label": "bed", "plural": "beds", "least": 1, "most": 1_000_000}},
        "rules": [
            {
                "name": "HOS",
                "for": {"category": "HOS"},
                "components": [{"fixed": "100.00"}, {"per_unit": "bed", "amount": "10.00"}],
                "cap": "900.00",
            },
            {"name": "LAB", "for": {"category": "LAB"}, "components": [{"fixed": "50.00"}]},
        ],
        "reliefs": [
            {"name": "Start-up relief", "when": "start_up", "annual_fees": 3, "fixed": "1/2", "variable": "none"}
        ],
        "joining_fee": {"annual_fees": 1},
        "proration": {"by": "half_year", "after": "07-01"},
        "due": "02-08",
        "votes": {"bands": [{"below": "150.00", "votes": 1}, {"votes": 2}], "category_cap": "1/2"},
    }
    bare = document_of_scales("T", {}, [], Terms("EUR", None, 0), category_cap=None, joining_fees=0, due=(2, 8))
    assert (bare["reliefs"], bare["proration"], "votes" in bare) == ([], "none", False)


@pytest.mark.parametrize(
    ("bands", "words"),
    [
        ([(None, 0)], ""),
        ([(1, 1), (2, 1), (None, 2)], ""),
        ([], "every band except the last"),
        ([(5, 1)], "every band except the last"),
        ([(5, 1), (None, 1), (None, 2)], "every band except the last"),
        ([(5, 1), (5, 2), (None, 3)], "higher than"),
        ([(0, 1), (None, 3)], "higher than"),
        ([(5, 2), (None, 1)], "fewer votes"),
        ([(None, -1)], "fewer votes"),
    ],
)
def test_bands_of_votes(bands, words):
    assert says(refusal(check_bands, [Band(*band) for band in bands]), words)


@pytest.mark.parametrize(
    ("amounts", "words"),
    [
        ((0, 0, 0), ""),
        ((5, 0, 5), ""),
        ((5, 0, 4), "Raise the cap"),
        ((-1, 0, 0), "negative"),
        ((0, -1, 0), "negative"),
        ((0, 0, -1), "negative"),
    ],
)
def test_scales(amounts, words):
    assert says(refusal(check_scale, Scale("bed", *amounts)), words)


def test_votes_and_plurals():
    assert [votes_for(minor, BANDS) for minor in (149_99, 150_00)] == [1, 2]
    assert [plural("room or chair", 1), plural("room or chair", 2), plural("", 2)] == [
        "room or chair",
        "rooms or chairs",
        "",
    ]


def payer(key, category, **facts):
    joined = date(2019, 1, 1)
    return Payer(f"M{key}", f"Clinic {key}", (category, f"{category}s"), joined_on=joined, facts=facts, member_id=key)


TARIFF = read_tariff(document())
PAYERS = [payer(1, "HOS", bed="10"), payer(2, "LAB")]


@pytest.mark.parametrize(
    ("facts", "relief", "figures"),
    [
        ({"bed": "10"}, None, (200_00, 0, 2)),
        ({"bed": "10"}, ("reduction", 50), (100_00, 100_00, 1)),
        ({"bed": "10"}, ("zero", 0), (0, 200_00, 1)),
        pytest.param({}, ("in_kind", 0), (0, 0, 1), id="who owes nothing needs no figures"),
        ({}, ("reduction", 50), None),
    ],
)
def test_votes_follow_from_the_dues_that_remain(facts, relief, figures):
    granted = {}
    if relief:
        granted[1] = [GrantedRelief(ReliefKind(relief[0]), relief[1], 0, "Flood", "Bo")]
    assessed, faults = assess_all(TARIFF, [PAYERS[1], payer(1, "HOS", **facts)], 2026, granted)
    if figures is None:
        assert (len(assessed), len(faults)) == (1, 1)
        return
    computation = assessed[0].computation
    assert (assessed[0].payer.code, faults) == ("M1", [])
    assert (computation.amount_minor, computation.relieved_minor, assessed[0].votes) == figures
    assert sum(line.minor or 0 for line in computation.lines) == computation.amount_minor
    assert all(line.text for line in computation.lines)


def test_a_table_can_be_judged_before_anybody_has_declared():
    (assessed,), _faults = assess_all(with_least_units(TARIFF), [payer(1, "HOS")], 2026, {})
    assert assessed.computation.amount_minor == 110_00


@pytest.mark.parametrize(
    ("shock", "after", "hits", "votes"),
    [
        (Shock(), 250_00, [], [("HOSs", 2), ("LABs", 1)]),
        (Shock(gone={"m1"}), 50_00, [("M1", "Clinic 1", "HOSs", 200_00, 0)], [("LABs", 1)]),
        (Shock((), {"lab"}, 10), 245_00, [("M2", "Clinic 2", "LABs", 50_00, 45_00)], [("HOSs", 2), ("LABs", 1)]),
    ],
)
def test_scenarios(shock, after, hits, votes):
    now, _faults = assess_all(TARIFF, PAYERS, 2026, {})
    found = apply_shock(now, now, shock)
    assert (found.members, found.before_minor, found.after_minor, found.votes) == (len(votes), 250_00, after, votes)
    assert [astuple(hit) for hit in found.hits] == hits


def test_whom_a_scenario_names():
    now, _faults = assess_all(TARIFF, PAYERS, 2026, {})
    named = named_in("M1 m7,  Clinic   2,, No such", now)
    assert named == {"m1", "m7", "clinic 2", "no such"}
    assert unknown_in(named, now) == ["m7", "no such"]


def test_a_member_whose_votes_cannot_be_computed_is_named_and_the_others_are_assessed():
    tariff = read_tariff(json.dumps(document() | {"rules": [{"components": [100], "votes": "bed"}]}))
    assessed, (fault,) = assess_all(tariff, [PAYERS[0], payer(2, "HOS")], 2026, {})
    assert [one.payer.code for one in assessed] == ["M1"]
    assert fault.count("Clinic 2") == 1
