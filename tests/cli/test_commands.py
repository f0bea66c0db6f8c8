"""The list of commands."""

import re
import subprocess
import sys

import pytest

from govern.cli import govern
from govern.cli.commands import COMMANDS
from tests.support.commands import invoke

pytestmark = pytest.mark.ci


def start(option):
    """Return what the command prints, and the modules that it has loaded by then."""
    command = [sys.executable, "-X", "importtime", "-m", "govern", option]
    done = subprocess.run(command, capture_output=True, text=True, check=True)
    return done.stdout, set(re.findall(r"\| +(govern\S*|flask|sqlalchemy)$", done.stderr, re.MULTILINE))


def test_help_lists_every_command_and_loads_no_more_than_the_version_does():
    printed, for_help = start("--help")
    _version, for_version = start("--version")
    assert re.findall(r"^  ([a-z][a-z-]+)  ", printed, re.MULTILINE) == sorted(COMMANDS)
    assert "govern.cli.commands" in for_help
    assert for_help == for_version


def test_every_listed_command_exists():
    for name in COMMANDS:
        assert invoke(govern, [name, "--help"]).output.startswith(f"Usage: govern {name} ")
