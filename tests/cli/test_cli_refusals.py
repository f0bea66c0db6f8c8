"""Commands in an installation that is not ready, or with a file that cannot be: one sentence and status 1."""

import socket

import pytest

from govern import cli
from tests.support.peers import free_port

pytestmark = pytest.mark.ci


@pytest.fixture
def told(tmp_path, monkeypatch, capsys):
    """Run a command as from a shell; returns (status, standard error)."""
    monkeypatch.setenv("GOVERN_INSTANCE", str(tmp_path / "instance"))
    monkeypatch.setenv("GOVERN_MODE", "test")

    def run(*arguments):
        monkeypatch.setattr("sys.argv", ["govern", *map(str, arguments)])
        with pytest.raises(SystemExit) as ended:
            cli.main()
        return ended.value.code, capsys.readouterr().err.strip()

    return run


@pytest.mark.parametrize(
    "command", ["export --all out.zip", "export --decision 2026-001 out.zip", "work --once", "work"]
)
def test_without_a_database(told, command):
    assert told(*command.split()) == (1, "There is no database yet. Create one with: govern setup")


@pytest.mark.parametrize("command", ["check", "export --all out.zip", "work --once", "upgrade", "init"])
def test_with_a_database_that_does_not_answer(told, monkeypatch, command):
    monkeypatch.setenv("GOVERN_DATABASE_URL", "postgresql://govern:Wr0ngSecret@127.0.0.1:9/govern")
    status, said = told(*command.split())
    assert status == 1
    assert said.startswith("The database is not responding: ")
    assert len(said.splitlines()) == 1
    assert "Wr0ngSecret" not in said


def test_with_a_folder_that_cannot_be_made(told, monkeypatch, tmp_path):
    (tmp_path / "file").touch()
    monkeypatch.setenv("GOVERN_INSTANCE", str(tmp_path / "file" / "instance"))
    status, said = told("init")
    assert status == 1
    assert said.startswith(f"{tmp_path}/file/instance cannot be used (Not a directory): name a folder")


def test_the_demo_with_a_file_for_a_folder_names_its_own_flag(told, tmp_path):
    (tmp_path / "file").touch()
    status, said = told("demo", "--port", free_port(), "--instance", str(tmp_path / "file"))
    assert status == 1
    assert said.endswith("name a folder for the data with --instance.")


def test_serve_makes_no_key_of_a_demonstration(told, monkeypatch, tmp_path):
    monkeypatch.setenv("GOVERN_MODE", "demo")
    status, said = told("serve")
    assert status == 1
    assert "GOVERN_SECRET_KEY must hold" in said
    assert not (tmp_path / "instance").exists()


def test_a_port_that_is_taken(told):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        status, said = told("demo", "--port", port)
    assert status == 1
    assert said == f"Port {port} cannot be used: another program uses it. Choose another with --port {port + 1}."
