"""Settings reach the container, and advice fits the way in which Govern was installed."""

import re

import pytest

from govern import config
from govern.cli import databases, locks
from govern.kernel.errors import RuleBrokenError
from govern.services.audit.keys import VARIABLES
from tests.support.commands import run

pytestmark = pytest.mark.ci


def test_compose_passes_every_setting_on():
    compose = (config.ROOT.parent / "compose.yaml").read_text()
    for name in (*config.IN_FILE, *VARIABLES.values(), "GOVERN_BACKUPS"):
        assert f"      {name}: " in compose
    assert "host.docker.internal:host-gateway" in compose


def test_the_upgrade_renews_every_image_before_it_starts_them():
    manual = (config.ROOT.parent / "docs/how-to/upgrade.md").read_text()
    commands = re.findall(r"^docker compose (.+)", manual, re.MULTILINE)
    assert commands[:3] == ["pull", "build --pull --no-cache", "up -d"]


def test_a_pull_cannot_change_the_system_that_sorts_for_postgresql():
    compose = (config.ROOT.parent / "compose.yaml").read_text()
    [system] = re.findall(r"image: postgres:\d+-([a-z]+)\n", compose)
    assert f"`{system}`" in (config.ROOT.parent / "docs/how-to/upgrade.md").read_text()


def test_the_image_has_the_client_for_the_postgresql_beside_it():
    compose = (config.ROOT.parent / "compose.yaml").read_text()
    image = (config.ROOT.parent / "Dockerfile").read_text()
    [server] = re.findall(r"image: postgres:(\d+)", compose)
    [system] = re.findall(r"BASE=python:.*-(\w+)\n", image)
    in_debian = {"bookworm": "15", "trixie": "17"}
    assert re.findall(r"postgresql-client\S*", image) == [f"postgresql-client-{server}"]
    assert in_debian[system] == server


@pytest.mark.parametrize(
    ("container", "has_service", "advice"),
    [("1", False, "docker compose stop govern"), ("", True, "systemctl stop govern"), ("", False, "end govern run")],
)
def test_a_refusal_names_the_way_to_stop_govern(container, has_service, advice, tmp_path, monkeypatch):
    monkeypatch.setenv("GOVERN_CONTAINER", container)
    monkeypatch.setattr(locks, "INSTALLED_SERVICE", tmp_path / "govern.service")
    if has_service:
        locks.INSTALLED_SERVICE.touch()
    database = databases.of_settings({}, tmp_path)
    second = locks.nothing_running(database, tmp_path)
    with locks.nothing_running(database, tmp_path), pytest.raises(RuleBrokenError, match=advice), second:
        pass


@pytest.mark.slow
@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_a_backup_from_systemd_is_restored_without_its_services(live, machine):
    run(live, "backup", machine / "copy.zip")
    said = run(machine / "new", "restore", machine / "copy.zip", GOVERN_CONTAINER="1")
    assert "docker compose up -d" in said
