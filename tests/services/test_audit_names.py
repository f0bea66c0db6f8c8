"""Every action that the code records has a name that people read."""

import ast
from pathlib import Path

import pytest

from govern.kernel.canonical import canonical_bytes
from govern.services.audit.rules.entries import details_of
from govern.services.audit.rules.names import ACTIONS, name_of

pytestmark = pytest.mark.ci


def recorded():
    """(file, action) of every ``record(actor, "vote.opened", ...)`` in the code."""
    for path in (Path(__file__).parents[2] / "govern").rglob("*.py"):
        source = path.read_text()
        if "record(" not in source:
            continue
        for call in ast.walk(ast.parse(source)):
            name = getattr(call, "func", None)
            if (
                isinstance(call, ast.Call)
                and getattr(name, "id", getattr(name, "attr", "")) == "record"
                and len(call.args) > 1
            ):
                for part in ast.walk(call.args[1]):
                    if isinstance(part, ast.Constant) and isinstance(part.value, str) and "." in part.value.strip("."):
                        yield str(path), part.value


def test_whatever_is_recorded_has_a_name():
    found = list(recorded())
    assert len(found) > 200
    missing = {(path, action) for path, action in found if action not in ACTIONS}
    assert missing == set(), "add them to govern/services/audit/rules/names.py"


def test_what_an_earlier_version_recorded_stays_readable():
    assert name_of("vote.long_forgotten") == "Vote long forgotten"


@pytest.mark.parametrize(
    ("recorded", "shown"), [("the clock", ""), ("the command line", "on the server"), ("Secretariat", "Secretariat")]
)
def test_as_whom_is_said_in_words_that_are_translated(recorded, shown):
    payload = canonical_bytes({"with": {"label": recorded, "before": None, "after": None}})
    assert details_of(payload)["label"] == shown
