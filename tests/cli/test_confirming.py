"""``govern confirm-restore`` never guesses that nothing was lost."""

from datetime import UTC, datetime

import pytest

from govern import config
from govern.kernel import clock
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
    assert "has not started yet" in run(told, "confirm-restore", "--last-invoice", "2062-0061", status=1)
    assert "Warning" not in run(told, "confirm-restore", "--last-invoice", "2026-0061", "--last-decision", "14")
    assert "A backup was restored" in run(told, "check")
    with opened(told):
        assert (last_number("invoice", 2026), last_number("decision", 2026)) == (61, 14)

    said = run(silent, "confirm-restore")
    assert "Warning: no --last-invoice" in said
    assert "A backup was restored" in said
    assert "Europe/Zurich is missing" in said

    assert run(moved, "confirm-restore", "--nothing-lost") == "Confirmed. Govern is sending emails again.\n"
    with opened(moved):
        assert list_gaps() == []


def test_commands_say_which_address_they_assume(live, machine):
    assumed = "GOVERN_ORIGIN is not set, so emails from commands link to http://127.0.0.1:8000."
    config.store(live, {"GOVERN_ORIGIN": ""})
    run(live, "backup", machine / "copy.zip")
    copy = machine / "copy"
    assert assumed in run(copy, "restore", machine / "copy.zip")
    assert assumed in run(copy, "confirm-restore")
    assert f"warn  settings: mode production. {assumed}" in run(copy, "doctor")
    assert assumed not in run(copy, "doctor", GOVERN_ORIGIN="http://127.0.0.1:8473")


def test_the_time_of_the_copy_is_the_clusters(live, machine):
    year = clock.now().year + 1
    with clock.frozen_at(datetime(year, 1, 5, 23, 41, tzinfo=UTC)):
        run(live, "backup", machine / "copy.zip")
        said = run(machine / "copy", "restore", machine / "copy.zip")
    assert f"Restored the backup of {year}-01-06 00:41 Europe/Zurich;" in said
