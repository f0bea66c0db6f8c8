"""``govern setup``: an installation that runs by itself, from a few answers."""

import os
import re
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from datetime import timedelta
from types import SimpleNamespace

import pytest

from govern import config, database
from govern.cli.backup import backup
from govern.cli.installing import setup
from govern.cli.restore import restore
from govern.cli.services import show_next
from govern.cli.upgrading import upgrade
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from tests.support.commands import invoke

ANSWERS = {
    "--address": "govern.example.org",
    "--mail": "",
    "--name": "Lake Health Cluster",
    "--zone": "Europe/Zurich",
    "--currency": "CHF",
    "--admin-email": "ada@example.org",
    "--admin-name": "Ada Keller",
}


@pytest.fixture
def machine(tmp_path, monkeypatch):
    """A machine on which nothing is set; the instance folder of the installation to come."""
    for name in [name for name in os.environ if name.startswith("GOVERN_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("GOVERN_INSTANCE", str(tmp_path / "instance"))
    return tmp_path / "instance"


@pytest.fixture
def folder(machine, sqlite_template):
    """The same with tables already, because making them takes long."""
    machine.mkdir(mode=0o700)
    shutil.copy(sqlite_template, machine / "govern.db")
    return machine


def run(answers=ANSWERS, *, typed=None, **changed):
    given = answers | {f"--{name.replace('_', '-')}": value for name, value in changed.items()}
    result = invoke(setup, [text for pair in given.items() for text in pair], input=typed)
    database.set_mode(database.WRITE)
    return result


def stored(folder):
    return dict(line.split("=", 1) for line in (folder / "settings.env").read_text().splitlines())


@pytest.mark.slow
def test_a_few_answers_make_all_that_an_installation_runs_by(machine):
    folder, result = machine, run()
    assert result.exit_code == 0, result.output
    assert "Lake Health Cluster has been set up" in result.output
    assert re.search(r"https://govern\.example\.org/invitations/\S+", result.output)
    file = folder / "settings.env"
    assert file.stat().st_mode & 0o777 == 0o600
    settings = config.load()
    assert (settings.origin, settings.https, settings.proxies) == ("https://govern.example.org", True, 1)
    assert "govern.example.org {" in (folder / "Caddyfile").read_text()
    services = sorted((folder / "services").iterdir())
    assert [path.name for path in services] == [
        "govern-backup.service",
        "govern-backup.timer",
        "govern-worker.service",
        "govern.service",
    ]
    if verifier := shutil.which("systemd-analyze"):
        done = subprocess.run([verifier, "verify", *services], capture_output=True, text=True, check=False)
        assert (done.returncode, done.stderr) == (0, "")


def test_the_first_titles_are_in_the_language_of_the_cluster(folder):
    assert run(locale="pt_PT").exit_code == 0
    with closing(sqlite3.connect(folder / "govern.db")) as connection:
        titles = connection.execute("SELECT title FROM appointment ORDER BY id").fetchall()
    assert titles == [("Administrador",), ("Secretariado",)]


@pytest.mark.slow
def test_run_again_it_keeps_key_address_and_cluster(folder):
    run()
    before = stored(folder)
    (folder / "services" / "govern.service").unlink()
    again = run({})
    assert again.exit_code == 0, again.output
    assert "already been set up" in again.output
    assert stored(folder) == before
    assert (folder / "services" / "govern.service").exists()
    moved = run({}, address="http://127.0.0.1:8107")
    assert moved.exit_code == 0, moved.output
    assert stored(folder) == before | {"GOVERN_ORIGIN": "http://127.0.0.1:8107", "GOVERN_PROXIES": "0"}


def test_what_is_not_given_is_asked_for(folder):
    typed = "govern example\ngovern.müller.example\n\nLake Cluster\nEurope/Zurich\nCHF\nada@example.org\nAda Keller\n"
    result = run({}, typed=typed)
    assert result.exit_code == 0, result.output
    assert "govern example is not a web address" in result.output
    assert stored(folder)["GOVERN_ORIGIN"] == "https://govern.xn--mller-kva.example"


@pytest.mark.parametrize(
    ("server", "url"),
    [
        ("mail.example.org", "smtp+starttls://mail.example.org:587"),
        ("mail.example.org:465", "smtps://mail.example.org:465"),
        ("localhost", "smtp://localhost:25"),
        ("localhost:465", "smtps://localhost:465"),
        ("smtps://ada%40example.org:a%2Fb@mail.example.org", "smtps://ada%40example.org:a%2Fb@mail.example.org:465"),
    ],
)
def test_a_mail_server_is_named_as_people_know_it(folder, server, url):
    assert run(mail=server).exit_code == 0
    sender = "ada@example.org" if "ada" in server else "govern@govern.example.org"
    assert (stored(folder)["GOVERN_MAIL_URL"], stored(folder)["GOVERN_MAIL_FROM"]) == (url, sender)


def test_without_a_terminal_the_mail_server_is_left_for_later(folder):
    result = run({name: value for name, value in ANSWERS.items() if name != "--mail"})
    assert result.exit_code == 0, result.output
    assert "GOVERN_MAIL_URL" not in stored(folder)


def test_a_sender_that_no_server_takes_is_refused(folder):
    result = run(mail="localhost", mail_from="secretaría@example.org")
    assert "without accents before the @" in str(result.exception)


def test_the_password_of_the_mail_server_is_not_shown(folder):
    answers = {name: value for name, value in ANSWERS.items() if name != "--mail"}
    result = run(answers, typed="mail.example.org\nada@example.org\nS3cret/%\n")
    assert result.exit_code == 0, result.output
    assert "S3cret" not in result.output
    assert stored(folder)["GOVERN_MAIL_URL"] == "smtp+starttls://ada%40example.org:S3cret%2F%25@mail.example.org:587"


@pytest.mark.parametrize(
    ("changed", "told"),
    [({"address": "https://example.org/govern"}, "is not a web address"), ({"zone": "Mars"}, "not a time zone")],
)
@pytest.mark.slow
def test_a_wrong_answer_founds_nothing(folder, changed, told):
    result = run(**changed)
    assert result.exit_code == 2
    assert told in result.output
    with closing(sqlite3.connect(folder / "govern.db")) as connection:
        assert connection.execute("SELECT count(*) FROM cluster").fetchone() == (0,)


def test_the_folder_of_the_demonstration_is_left_alone(machine):
    folder = machine
    folder.mkdir()
    (folder / "demo.key").write_text("x")
    result = run()
    assert isinstance(result.exception, RuleBrokenError)
    assert f"mv {folder} {folder}-demo" in str(result.exception)
    assert [path.name for path in folder.iterdir()] == ["demo.key"]


def test_a_line_that_is_no_setting_is_named(folder):
    run()
    with (folder / "settings.env").open("a") as file:
        file.write("# ours\nGOVERN_ORIGN=https://typo.example\n")
    with pytest.raises(config.SettingsError, match=r"line 5: 'GOVERN_ORIGN' is no setting"):
        config.load()


def test_others_must_not_read_the_settings(folder):
    run()
    (folder / "settings.env").chmod(0o644)
    with pytest.raises(config.SettingsError, match="chmod 600"):
        config.load()


@pytest.mark.slow
def test_so_many_backups_stay_as_are_wanted(folder, tmp_path):
    run()
    copies = tmp_path / "backups"
    named = ["govern-before-the-move.zip", "govern-zeta.zip", "letters.zip"]
    for name in named:
        (copies / name).write_text("somebody's own")
    made = []
    for day in range(3):
        with clock.frozen_at(clock.now() + timedelta(days=day)):
            assert invoke(backup, ["--keep", "2", str(copies)]).exit_code == 0
            made.append(f"govern-{clock.now():%Y%m%dT%H%M%SZ}.zip")
    assert sorted(path.name for path in copies.iterdir()) == [*made[1:], *named]


@pytest.mark.slow
def test_a_database_that_is_of_this_version_by_name_alone_is_refused(folder, capsys):
    """Migrations were once rewritten after somebody had applied them."""
    run()
    with closing(sqlite3.connect(folder / "govern.db")) as connection:
        connection.execute("ALTER TABLE review DROP COLUMN withdrawn_why")
    result = invoke(upgrade, [])
    assert isinstance(result.exception, RuleBrokenError)
    assert "The database lacks review.withdrawn_why" in str(result.exception)


@pytest.mark.slow
def test_a_disk_that_is_not_mounted_gets_no_backup(folder, tmp_path):
    run()
    result = invoke(backup, [str(tmp_path / "mnt" / "copy.zip")])
    assert result.exit_code == 1
    assert f"There is no folder {tmp_path}/mnt" in result.output
    assert not (tmp_path / "mnt").exists()


@pytest.mark.slow
def test_a_backup_brings_everything_back_on_a_new_machine(folder, tmp_path, monkeypatch):
    run()
    assert invoke(backup, [str(tmp_path / "copy.zip")]).exit_code == 0
    monkeypatch.setenv("GOVERN_INSTANCE", str(tmp_path / "new"))
    result = invoke(restore, [str(tmp_path / "copy.zip")])
    database.set_mode(database.WRITE)
    assert result.exit_code == 0, result.output
    assert stored(tmp_path / "new") == stored(folder)
    assert (tmp_path / "new" / "services" / "govern.service").exists()


@pytest.mark.slow
def test_a_new_link_leaves_the_services_as_they_were_chosen(folder, tmp_path):
    (tmp_path / "disk 100%").mkdir()
    first = run(backups=str(tmp_path / "disk 100%"), keep="60", port="8123")
    assert "systemctl enable" in first.output
    assert "127.0.0.1:8123" in (folder / "Caddyfile").read_text()
    before = {path: path.read_text() for path in (folder / "services").iterdir()}
    assert "serve --port 8123" in before[folder / "services" / "govern.service"]
    again = run({}, admin_email="ada@example.org")
    assert "/invitations/" in again.output
    assert "systemctl" not in again.output
    assert {path: path.read_text() for path in before} == before


def test_the_commands_for_the_proxy_keep_its_other_sites(folder, tmp_path):
    etc = tmp_path / "caddy"
    etc.mkdir()
    (etc / "Caddyfile").write_text("shop.example.org {\n}")
    lines = [line for line in run().output.splitlines() if line.startswith("  ") and "/etc/caddy" in line]
    subprocess.run(["sh", "-ec", "\n".join(lines * 2).replace("/etc/caddy", str(etc))], check=True)
    assert (etc / "Caddyfile").read_text() == f"shop.example.org {{\n}}\nimport {etc}/govern.caddy\n"
    assert "govern.example.org {" in (etc / "govern.caddy").read_text()


def test_backups_are_not_planned_where_they_cannot_lie(folder, tmp_path, tmp_path_factory):
    unmounted = tmp_path_factory.mktemp("disk")
    assert "Mount its disk" in str(run(backups=str(unmounted / "govern")).exception)
    assert list(unmounted.iterdir()) == []
    (tmp_path / "backups").write_text("what the first release made of: govern backup ~/backups")
    assert f"mv {tmp_path}/backups {tmp_path}/backups.zip" in str(run().exception)


@pytest.mark.parametrize("quote", ['"', "'"])
@pytest.mark.slow
def test_a_setting_may_stand_in_quotes(folder, quote):
    run()
    sender = '"Lake, office" <office@example.org>'
    config.store(folder, {"GOVERN_ORIGIN": f"{quote}https://lake.example.org{quote}", "GOVERN_MAIL_FROM": sender})
    assert (config.load().origin, config.load().https) == ("https://lake.example.org", True)
    assert config.read_file(folder / "settings.env")["GOVERN_MAIL_FROM"] == sender


@pytest.mark.parametrize(("python", "is_hidden"), [("/var/tmp/python", True), ("/srv/govern/tmp/.python", False)])
def test_a_python_that_the_services_cannot_see_is_named(machine, monkeypatch, capsys, python, is_hidden):
    monkeypatch.setattr(sys, "prefix", "/srv/govern/code/.venv")
    monkeypatch.setattr(sys, "base_prefix", python)
    show_next(SimpleNamespace(instance=machine, https=False))
    assert (f"cannot run the Python in {python}" in capsys.readouterr().out) == is_hidden
