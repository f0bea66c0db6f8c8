"""``govern confirm-restore`` never guesses that nothing was lost."""

import pytest

from govern.services.audit.queries.gaps import list_gaps
from govern.services.cluster.queries import last_number
from tests.support.commands import opened, run

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("engine_name", ["sqlite"])]


def test_it_takes_the_last_numbers_and_warns_without_them(live, machine):
    run(live, "backup", machine / "copy.zip")
    told, silent, moved = (machine / name for name in ("told", "silent", "moved"))
    for folder in (told, silent, moved):
        run(folder, "restore", machine / "copy.zip")

    assert "not a number in the format" in run(told, "confirm-restore", "--last-invoice", "sixty", status=1)
    assert "has not begun" in run(told, "confirm-restore", "--last-invoice", "2062-0061", status=1)
    assert "Warning" not in run(told, "confirm-restore", "--last-invoice", "2026-0061", "--last-decision", "14")
    assert "A backup was restored" in run(told, "check")
    with opened(told):
        assert (last_number("invoice", 2026), last_number("decision", 2026)) == (61, 14)

    said = run(silent, "confirm-restore")
    assert "Warning: no --last-invoice" in said
    assert "A backup was restored" in said
    assert "Europe/Zurich is missing" in said

    assert run(moved, "confirm-restore", "--nothing-lost") == "Confirmed. Mails go out again.\n"
    with opened(moved):
        assert list_gaps() == []
