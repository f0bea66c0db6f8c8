"""A move to PostgreSQL takes everything along, or changes nothing."""

import shutil
import signal
import sqlite3
import subprocess
import sys
import uuid
import zipfile
from contextlib import closing
from pathlib import Path

import psycopg
import pytest
from sqlalchemy import text

from govern import config
from govern.cli import table_copy
from govern.cli.locks import running
from govern.database import client_programs
from govern.database.old_database import find_old_database
from govern.extensions import db
from govern.people.installation.queries import list_signs
from govern.services.audit.queries.heads import find_latest_head
from tests.conftest import _postgres_database, make_app, running_app
from tests.faults.room import environment
from tests.support import secrecy
from tests.support import votes as story
from tests.support.commands import run
from tests.support.pgserver import find_binaries

SAMPLES = Path(__file__).parents[1] / "samples"
NOWHERE = "postgresql://govern@/govern?host=/nowhere"
pytestmark = pytest.mark.usefixtures("true_clock")


@pytest.fixture(autouse=True)
def machine(monkeypatch):
    monkeypatch.setenv("GOVERN_MODE", "test")
    monkeypatch.setenv("GOVERN_SECRET_KEY", "t" * 40)
    monkeypatch.delenv("GOVERN_DATABASE_URL", raising=False)
    monkeypatch.setenv("PATH", str(find_binaries()), prepend=":")


@pytest.fixture
def target(postgres_server):
    """The address of an empty database, as its administrator would write it."""
    return _postgres_database(postgres_server, f"move_{uuid.uuid4().hex[:8]}", None).replace("+psycopg", "")


def released(version, tmp_path):
    folder = tmp_path / "instance"
    shutil.copytree(SAMPLES / version / "instance", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    run(folder, "upgrade")
    return folder


def database_of(folder):
    return config.load({"GOVERN_INSTANCE": str(folder)}, mode="test").database_url


def head_and_search(folder):
    with running_app(folder, database_of(folder)):
        return find_latest_head(), db.session.scalar(text("SELECT count(*) FROM search_index"))


def ask(target, statement):
    with psycopg.connect(target) as connection:
        cursor = connection.execute(statement)
        return cursor.fetchall() if cursor.description else None


@pytest.mark.parametrize("version", ["15ee3b4", "376f59b", "5bb051b", "1de8ad2", "d4cdd02", "e42e6a0", "b6f4971"])
def test_a_released_installation_moves_with_the_same_head_and_goes_on(version, target, tmp_path):
    folder = released(version, tmp_path)
    head, searchable = head_and_search(folder)

    assert "Every table is equal" in run(folder, "move", "--to", target)

    assert database_of(folder).startswith("postgresql")
    assert head_and_search(folder) == (head, searchable)
    assert head.size > 0
    assert searchable > 0
    assert find_old_database(folder) == folder / "govern.db"
    with running_app(folder, database_of(folder)):
        signs = {sign.about: sign.text for sign in list_signs(config.current())}
    assert str(folder / "govern.db") in signs["old database"]
    # New rows get new ids, the guards of the log are awake again, and the old file is in no backup.
    run(folder, "work", "--once")
    with pytest.raises(psycopg.Error):
        ask(target, "DELETE FROM audit_head")
    assert "passes every check" in run(folder, "backup", tmp_path / "copy.zip")
    with zipfile.ZipFile(tmp_path / "copy.zip") as archive:
        assert [name for name in archive.namelist() if "govern.db" in name or "signing" in name] == [
            "instance/signing.key"
        ]
    assert "uses PostgreSQL already" in run(folder, "move", "--to", target, status=1)

    stale = f"sqlite:///{folder / 'govern.db'}"
    assert "was moved to PostgreSQL" in run(folder, "work", "--once", status=1, GOVERN_DATABASE_URL=stale)
    (folder / "govern.db").unlink()
    assert find_old_database(folder) is None


def test_a_killed_move_changes_nothing_and_can_be_run_again(target, tmp_path):
    folder = released("5bb051b", tmp_path)
    before = head_and_search(folder)
    command = [sys.executable, "-u", "-m", "govern", "move", "--to", target]
    with subprocess.Popen(command, env=environment(folder), stdout=subprocess.PIPE, text=True) as process:
        next(line for line in process.stdout if line.startswith("Comparing"))
        process.kill()
    assert process.returncode == -signal.SIGKILL
    assert ask(target, "SELECT count(*) FROM member") != [(0,)]

    assert database_of(folder).startswith("sqlite")
    assert find_old_database(folder) is None
    assert head_and_search(folder) == before
    run(folder, "check")
    assert "Every table is equal" in run(folder, "move", "--to", target)


def test_a_copy_that_differs_or_fails_the_check_is_not_used_and_not_left_behind(target, tmp_path, monkeypatch):
    folder = released("5bb051b", tmp_path)
    copy_tables = table_copy.copy_tables

    def copy_badly(source, connection):
        copy_tables(source, connection)
        connection.execute("UPDATE category SET name = name || '!' WHERE id = 1")

    with monkeypatch.context() as patch:
        patch.setattr(table_copy, "copy_tables", copy_badly)
        assert "differ after the copy: category." in run(folder, "move", "--to", target, status=1)

    with closing(sqlite3.connect(folder / "govern.db")) as connection, connection:
        connection.execute("UPDATE member SET status = 'suspended' WHERE id = 1")
    assert "does not pass the check" in run(folder, "move", "--to", target, status=1)
    assert database_of(folder).startswith("sqlite")
    assert ask(target, "SELECT to_regclass('member')") == [(None,)]


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_what_stops_a_move_is_named_and_nothing_is_touched(app, database_url, target, tmp_path, monkeypatch):
    def refusal(address=target, **variables):
        db.session.commit()
        db.session.remove()
        db.engine.dispose()
        return run(tmp_path, "move", "--to", address, status=1, **variables)

    secrecy.quick(monkeypatch)
    house = story.found(weights=False, board=True)
    vote = secrecy.opened(house)
    secrecy.cast(house, vote, "M01", "yes")
    assert "sealed ballots" in refusal()
    assert "address of a PostgreSQL" in refusal("mysql://localhost/govern")
    assert "is not responding" in refusal(NOWHERE)
    assert "would override the new setting" in refusal(GOVERN_DATABASE_URL=database_url)
    with running(make_app(tmp_path, database_url)):
        assert "Stop them first" in refusal()

    ask(target, "CREATE TABLE payroll AS SELECT 7 AS pay")
    assert "is not empty" in refusal()
    assert ask(target, "SELECT pay FROM payroll") == [(7,)]
    assert database_of(tmp_path) == database_url


@pytest.mark.parametrize("engine_name", ["sqlite"])
@pytest.mark.usefixtures("app")
def test_a_table_of_somebody_else_is_not_left_behind_in_silence(target, tmp_path):
    db.session.execute(text("CREATE TABLE own_notes (note TEXT)"))
    db.session.commit()
    db.engine.dispose()
    assert "did not make own_notes" in run(tmp_path, "move", "--to", target, status=1)


def test_nothing_moves_to_a_server_that_could_not_be_backed_up(target, tmp_path, monkeypatch):
    run(tmp_path, "upgrade")
    monkeypatch.setattr(client_programs, "find_client_version", lambda _tool: 9)
    assert "too old" in run(tmp_path, "move", "--to", target, status=1)
    assert database_of(tmp_path).startswith("sqlite")
