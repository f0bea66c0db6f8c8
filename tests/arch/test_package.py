"""Govern as a package: built from its source archive, installed elsewhere, and started far from the repository."""

import os
import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pytest

from tests.support import selection
from tests.support.ports import free_port, wait_until_up

pytestmark = pytest.mark.ci

ROOT = Path(__file__).resolve().parents[2]
UV = [sys.executable, "-m", "uv", "--offline", "--no-cache"]


@pytest.fixture
def scripts(tmp_path):
    """Where the commands of an environment lie that has the packages of this one, and Govern as anybody installs it."""
    source, built, place = tmp_path / "source", tmp_path / "built", tmp_path / "environment"
    for name in ("govern", "migrations"):
        shutil.copytree(ROOT / name, source / name, symlinks=True, ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE"):
        shutil.copy(ROOT / name, source)
    call(tmp_path, *UV, "build", "--no-build-isolation", "--python", sys.executable, "--out-dir", built, source)
    venv.create(place, symlinks=True)
    (folder,) = place.glob("lib/python*/site-packages")
    (folder / "others.pth").write_text(sysconfig.get_path("purelib"))
    (wheel,) = built.glob("*.whl")
    call(tmp_path, *UV, "pip", "install", "--no-deps", "--python", place / "bin" / "python", wheel)
    shutil.rmtree(source)
    return place / "bin"


def call(folder, *command):
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("GOVERN_", "PYTHON"))}
    env = kept | {"GOVERN_SECRET_KEY": "t" * 40}
    done = subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
def test_an_installed_package_needs_no_repository(scripts, tmp_path):
    folder = tmp_path / "anywhere"
    folder.mkdir()
    cluster = ["--name", "Lake Cluster", "--zone", "Europe/Zurich", "--currency", "CHF"]
    founded = call(
        folder, scripts / "govern", "init", *cluster, "--admin-email", "a@example.org", "--admin-name", "Ada"
    )
    assert f"Its files are in {folder / 'instance'}" in founded
    if selection.current is selection.Run.ALL:  # each is another start of the same package
        assert "up to date" in call(folder, scripts / "govern", "upgrade")
        assert "FAILS" not in call(folder, scripts / "govern", "check")
    port = free_port()
    env = {"GOVERN_SECRET_KEY": "t" * 40}
    with subprocess.Popen([scripts / "govern", "serve", "--port", str(port)], cwd=folder, env=env) as server:
        try:
            wait_until_up(f"http://127.0.0.1:{port}/help", server)
        finally:
            server.terminate()
