"""However a tariff file was written, it goes on costing the same: other names of keys, other forms of values.

`spellings.json` holds tariffs with members and what they owed when the file was accepted first.
"""

import json
import random
from datetime import date
from pathlib import Path

import pytest

from govern.kernel.errors import InputError
from govern.tariffs import Payer, compute_all, editing, instalments_of, offers_of, read_tariff, votes_of
from govern.tariffs.places import load

HELD = json.loads(Path(__file__).with_name("spellings.json").read_text(encoding="utf-8"))


def payer(row):
    joined, founded = (date.fromisoformat(row[name]) for name in ("joined", "founded"))
    return Payer(row["code"], "", (row["category"],), row["kind"], joined, None, founded, row["facts"])


def owed(tariff, members):
    """Dues, joining fee, votes, due dates and discounts of every member."""
    fees, _faults = compute_all(tariff, [payer(row) for row in members], 2026)
    return {
        fee.payer.code: [
            fee.amount_minor,
            fee.joining_minor,
            votes_of(tariff, fee, 2026),
            [[day.isoformat(), minor] for day, minor in instalments_of(tariff, fee.amount_minor, 2026)],
            [[day.isoformat(), minor] for day, minor in offers_of(tariff, fee.amount_minor, 2026)],
        ]
        for fee in fees
    }


@pytest.mark.parametrize("number", range(len(HELD)))
def test_every_spelling_goes_on_costing_the_same(number):
    one = HELD[number]
    text = json.dumps(one["tariff"])
    assert owed(read_tariff(text), one["members"]) == one["results"]
    typed = editing.document_text(editing.opened(load(text)))
    assert owed(read_tariff(typed), one["members"]) == one["results"], "after it went through the form"


def test_nobody_goes_free_by_a_word_that_means_nothing():
    rule, relief = {"components": 500}, {"for": "clinic", "months": 12}
    document = {"format": "govern-tariff/1", "rules": [rule], "reliefs": [relief | {"free": "perhaps"}]}
    with pytest.raises(InputError, match=r"reliefs\[1\]\.free: this must be true or false"):
        read_tariff(document)


JUNK = (None, True, -1, 10**30, "", "x", "1/0", "beds >", [], {}, [None], {"to": 5}, {"": 1}, {"when": 1})


def places_of(value):
    """Every (object or list, key) in a document."""
    pairs = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, inner in list(pairs):
        yield value, key
        yield from places_of(inner)


def test_whatever_a_file_holds_is_read_or_refused_with_its_place():
    chance, faults = random.Random(5), []  # noqa: S311 - the same files in every run
    for _turn in range(1500):
        document = json.loads(json.dumps(chance.choice(HELD)["tariff"]))
        holder, key = chance.choice(list(places_of(document)))
        holder[key] = chance.choice(JUNK)
        try:
            read_tariff(json.dumps(document))
        except InputError as fault:
            faults += fault.faults
    assert len(faults) > 500
    assert all(": " in fault for fault in faults)
