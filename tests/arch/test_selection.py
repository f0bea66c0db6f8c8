"""The plain run has every area, CI every file, and ``--all`` every repetition."""

from types import SimpleNamespace

import pytest

from tests.support import selection
from tests.support.selection import MAIN_PATHS, TESTS, WITH_SERVERS, Run, is_file_wanted

FILES = sorted(TESTS.rglob("test_*.py"))


def test_every_area_names_its_main_path():
    folders = {file.relative_to(TESTS).parts[0] for file in FILES}
    assert folders - WITH_SERVERS - {"rules", "readback", "peers"} == set(MAIN_PATHS)


def test_the_plain_run_reads_all_rules_and_every_named_file(monkeypatch):
    monkeypatch.setattr(selection, "current", Run.PLAIN)
    expected = set((TESTS / "rules").rglob("test_*.py"))
    for folder, names in MAIN_PATHS.items():
        expected.update(TESTS / folder / f"test_{name}.py" for name in names.split())
    assert set(filter(is_file_wanted, FILES)) == expected


def test_ci_reads_every_file(monkeypatch):
    monkeypatch.setattr(selection, "current", Run.CI)
    assert all(is_file_wanted(file) for file in FILES)


def case_of(function, *marks, **params):
    return SimpleNamespace(function=function, iter_markers=lambda _name: marks, callspec=SimpleNamespace(params=params))


def test_ci_drops_only_the_further_values_of_a_parameter_that_repeats(monkeypatch):
    repeats = pytest.mark.repeats("seed")
    once = [
        case_of("marked", repeats, seed=1, answer="yes"),
        case_of("marked", repeats, seed=1, answer="no"),
        case_of("another", repeats, seed=2),
        case_of("unmarked", seed=1),
        case_of("unmarked", seed=2),
    ]
    cases = [*once, case_of("marked", repeats, seed=2, answer="yes")]
    monkeypatch.setattr(selection, "current", Run.CI)
    assert selection.drop_repetitions(cases) == once
    monkeypatch.setattr(selection, "current", Run.ALL)
    assert selection.drop_repetitions(cases) == cases
