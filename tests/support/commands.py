"""Type commands for an installation in a folder, and reach into it."""

import sqlite3
from contextlib import closing

import pytest
from click.testing import CliRunner

from govern import config, database
from govern.app import create_app
from govern.cli import govern
from tests.conftest import running_app
from tests.support import quick

SETUP = (
    *("setup", "--address", "govern.example.org", "--mail", "", "--name", "Lake", "--zone", "Europe/Zurich"),
    *("--currency", "CHF", "--admin-email", "ada@example.org", "--admin-name", "Ada Keller"),
)
lender = quick.Lender(create_app)


def invoke(command, words=(), **options):
    """Run a command in this process, and return Click's result."""
    lent = []

    def lend(settings):
        lent.append(lender.lend(settings))
        return lent[-1]

    with pytest.MonkeyPatch.context() as patch:  # building an application is half of what a command costs
        for module in ("application", "backup", "moving", "restore"):
            patch.setattr(f"govern.cli.{module}.create_app", lend)
        result = CliRunner().invoke(command, [str(word) for word in words], **options)
    for app in lent:
        lender.take_back(app)
    database.set_mode(database.WRITE)
    return result


def run(folder, *words, status=0, **variables):
    """What a command says, typed for the installation in ``folder``."""
    result = invoke(govern, words, env={"GOVERN_INSTANCE": str(folder)} | variables)
    said = result.output + ("" if isinstance(result.exception, SystemExit | None) else str(result.exception))
    assert result.exit_code == status, said
    return said


def opened(folder):
    """The application of the installation in ``folder``."""
    return running_app(folder, config.load({"GOVERN_INSTANCE": str(folder)}).database_url)


def damage(file, *statements):
    """As somebody does who opens the database by hand."""
    with closing(sqlite3.connect(file)) as connection:
        triggers = connection.execute("SELECT name, sql FROM sqlite_master WHERE type = 'trigger'").fetchall()
        drop, again = [f"DROP TRIGGER {name}" for name, _sql in triggers], [sql for _name, sql in triggers]
        connection.executescript(";".join(["BEGIN", *drop, *statements, *again, "COMMIT"]))
