"""A tariff as a form holds it: nothing is lost on the way there and back, faults stand at their field."""

import importlib
import json
from pathlib import Path

import pytest

from govern.tariffs import editing, read_tariff
from govern.tariffs.places import load

HERE = Path(__file__).parent
DOCUMENTS = [
    pytest.param(value, id=f"{path.stem[5:]}-{name}")
    for path in sorted(HERE.glob("test_*.py"))
    if path.stem != "test_editing"
    for name, value in vars(importlib.import_module(f"tests.rules.tariffs.{path.stem}")).items()
    if isinstance(value, dict | str) and "govern-tariff/1" in str(value) and not name.startswith("__")
]


@pytest.mark.parametrize("document", DOCUMENTS)
def test_a_tariff_through_the_form_is_the_same_tariff(document):
    text = document if isinstance(document, str) else json.dumps(document)
    again = editing.document_text(editing.opened(load(text)))
    assert read_tariff(again) == read_tariff(text)
    assert editing.document_text(editing.opened(load(again))) == again


@pytest.mark.parametrize(
    ("given", "fixed", "unit", "ends"),
    [({}, "0", "", ["below", "to", "below"]), ({"counts": {"HOS": "bed"}}, "", "bed", ["to", "to"])],
)
def test_new_rows_are_blank_unless_the_caller_says_what_is_counted(given, fixed, unit, ends):
    form = {"rules": []}
    assert editing.changed(form, "add rules", **given) == "rules-1"
    [rule] = form["rules"]
    rule["fixed"] = "0"
    editing.changed(form, "add rules-1-components bands", **given)
    [part] = rule["components"]
    part["steps"][-1]["end"] = "to"
    editing.changed(form, "add rules-1-components-1-steps", **given)
    assert (rule["fixed"], part["bands"]) == (fixed, unit)
    assert [step["end"] for step in part["steps"]] == ends
