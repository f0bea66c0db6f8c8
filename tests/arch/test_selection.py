"""The plain run has every area, and what it leaves out stays in CI."""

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
