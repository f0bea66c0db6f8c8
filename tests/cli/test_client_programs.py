"""A backup of PostgreSQL passes only if this server could restore it."""

import pytest

from govern.database import client_programs
from govern.people.installation.queries import list_alarms
from govern.people.installation.rules.alarms import Event
from tests.support.commands import opened, run

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("client", "server", "words", "is_certain"),
    [
        (None, 15, "are missing", True),
        (15, 16, "too old", True),
        (17, 16, "cannot restore", True),
        (16, 15, "might not be able to restore", False),
        (18, 17, "might not be able to restore", False),
    ],
)
def test_a_client_of_another_version_is_named_with_what_follows(client, server, words, is_certain, monkeypatch):
    monkeypatch.setattr(client_programs, "find_client_version", lambda _tool: client)
    misfit = client_programs.find_misfit(server)
    assert words in misfit.text
    assert misfit.is_certain == is_certain


@pytest.mark.slow
@pytest.mark.parametrize("engine_name", ["postgresql"])
def test_a_backup_that_would_not_come_back_raises_the_alarm_and_pushes_out_no_other(live, machine, monkeypatch):
    older = machine / "backups" / "govern-20200101T000000Z.zip"
    run(live, "backup", older)
    monkeypatch.setattr(client_programs, "SETS_TRANSACTION_TIMEOUT", 99)
    monkeypatch.setattr(client_programs, "find_client_version", lambda _tool: 99)

    assert "cannot restore" in run(live, "backup", "--keep", 1, older.parent, status=1)
    assert len(list(older.parent.iterdir())) == 2
    assert "-flawed.zip has been kept" in run(live, "backup", older, status=1)
    with opened(live):
        assert [alarm.event for alarm in list_alarms()] == [Event.BACKUP_FAILED]
    assert "bad   pg_dump" in run(live, "doctor", status=1)
    assert "an empty PostgreSQL database" in run(machine / "new", "restore", older, status=1)
