"""Machines with an installation on them."""

import os
import shutil
from pathlib import Path

import pytest

from govern import config
from tests.support.commands import SETUP, run
from tests.support.pgserver import find_binaries

SAMPLE = Path(__file__).parents[1] / "samples" / "376f59b"


@pytest.fixture
def machine(tmp_path, monkeypatch):
    for name in [name for name in os.environ if name.startswith("GOVERN_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    if binaries := find_binaries():
        monkeypatch.setenv("PATH", str(binaries), prepend=":")
    return tmp_path


@pytest.fixture
def live(machine, database_url):
    """The folder of an installation made by setup."""
    run(machine / "live", *SETUP, GOVERN_DATABASE_URL=database_url)
    return machine / "live"


@pytest.fixture
def old(machine):
    """The folder of the released version's sample, not upgraded yet."""
    folder = shutil.copytree(SAMPLE / "instance", machine / "old")
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    config.store(folder, {"GOVERN_SECRET_KEY": "s" * 40})
    return folder
