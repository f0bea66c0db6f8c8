"""Settings: production never runs on a demonstration's secrets, and a key is never empty or open to others."""

import os
import runpy
import shutil
import socket
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from govern import config
from govern.cli import serving
from govern.config import SettingsError
from govern.kernel.errors import GovernError
from tests.support.commands import run

ROOT = Path(__file__).parents[2]
SECRET = "s" * 40


def start(tmp_path, arguments=("-c", "import wsgi"), **given):
    """What a production server does first: import wsgi."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("GOVERN_")}
    env = kept | {"GOVERN_INSTANCE": str(tmp_path)} | given
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True, check=False)


@pytest.fixture
def refusal_of_wsgi(machine, monkeypatch):
    """Runs the entry point in this process, and returns the words with which it refuses these settings."""

    def refusal(**given):
        for name, value in {"GOVERN_INSTANCE": str(machine), **given}.items():
            monkeypatch.setenv(name, value)
        with pytest.raises((GovernError, SettingsError)) as refused:
            runpy.run_module("govern.wsgi")
        return str(refused.value)

    return refusal


@pytest.mark.parametrize(
    ("given", "told"),
    [
        ({}, "GOVERN_SECRET_KEY must hold"),
        ({"GOVERN_SECRET_KEY": "short"}, "GOVERN_SECRET_KEY must hold"),
        ({"GOVERN_MODE": "demo"}, "only production is served"),
        ({"GOVERN_MODE": "test", "GOVERN_SECRET_KEY": SECRET}, "only production is served"),
    ],
)
def test_production_does_not_start(tmp_path, refusal_of_wsgi, given, told):
    assert told in refusal_of_wsgi(**given)
    assert list(tmp_path.iterdir()) == []


def test_production_does_not_start_in_a_demonstrations_folder(tmp_path, refusal_of_wsgi):
    (tmp_path / "demo.key").write_text("x")
    assert "must not be a demo's" in refusal_of_wsgi(GOVERN_SECRET_KEY=SECRET)


@pytest.mark.slow
def test_production_starts_with_a_secret_of_its_own(tmp_path, sqlite_template):
    shutil.copy(sqlite_template, tmp_path / "govern.db")
    done = start(tmp_path, GOVERN_SECRET_KEY=SECRET)
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.slow
@pytest.mark.parametrize("version", [None, "0027"])
def test_no_server_starts_without_a_database_or_on_an_old_one(tmp_path, sqlite_template, refusal_of_wsgi, version):
    told = "There is no database yet. Create one with: govern setup"
    if version is not None:
        shutil.copy(sqlite_template, tmp_path / "govern.db")
        with closing(sqlite3.connect(tmp_path / "govern.db")) as connection, connection:
            connection.execute("UPDATE alembic_version SET version_num = ?", (version,))
        told = f"The database has version {version}, this program needs "
    assert told in refusal_of_wsgi(GOVERN_SECRET_KEY=SECRET)
    with socket.create_server(("127.0.0.1", 0)) as taken:  # asked for too early, it would be what is complained about
        said = run(tmp_path, "serve", "--port", taken.getsockname()[1], status=1)
    assert said.startswith(told)
    assert "\n" not in said


def test_what_is_no_production_is_not_served(lite_app):
    with pytest.raises(SettingsError, match="only production is served"):
        serving.serve_production(lite_app, "127.0.0.1", 0)


def test_a_key_is_private_and_stays(tmp_path):
    path = tmp_path / "keys" / "audit.key"
    assert config.private_file(path, "first") == config.private_file(path, "second") == "first"
    assert path.stat().st_mode & 0o777 == 0o600
    path.chmod(0o640)
    with pytest.raises(SettingsError, match="chmod 600"):
        config.private_file(path, "third")


def test_a_key_another_process_is_still_writing_is_waited_for(tmp_path, monkeypatch):
    path = tmp_path / "audit.key"
    path.touch(mode=0o600)
    written_during_pause = SimpleNamespace(sleep=lambda _seconds: path.write_text("theirs"))
    monkeypatch.setattr(config, "time", written_during_pause)
    assert config.private_file(path, "mine") == "theirs"


def test_an_empty_key_is_no_key(tmp_path, monkeypatch):
    monkeypatch.setattr(config, "WRITING_PAUSE", 0)
    path = tmp_path / "audit.key"
    path.touch(mode=0o600)
    with pytest.raises(SettingsError, match="is empty"):
        config.private_file(path, "mine")


def test_a_port_that_is_no_number_is_named(tmp_path):
    with pytest.raises(SettingsError, match="port that is no number"):
        config.database_url("postgresql://ana:secret@127.0.0.1:port/govern", tmp_path)


@pytest.mark.slow
def test_the_flask_command_names_the_way_on_without_a_traceback(tmp_path):
    done = start(tmp_path, ("-m", "flask", "db", "upgrade"), GOVERN_SECRET_KEY=SECRET)
    reason, commands = done.stderr.splitlines()
    assert done.returncode == 1
    assert "govern setup" in reason
    assert "govern upgrade" in commands


@pytest.mark.parametrize(("own", "is_warned"), [("", True), ("sqlite:///own.db", False)])
def test_a_hosting_platforms_database_is_not_ignored_in_silence(machine, own, is_warned):
    offered = "postgres://govern:platform-password@localhost/govern"
    said = run(machine, "serve", status=1, DATABASE_URL=offered, GOVERN_DATABASE_URL=own)
    assert ("DATABASE_URL is set" in said) == is_warned
    assert "platform-password" not in said
