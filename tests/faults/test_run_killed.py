"""``govern run`` on the data of an earlier release: killed while it upgrades, with a flaw, and told to stop."""

import json
import shutil
import signal
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from govern import config
from govern.cli.archives import read_archive
from tests.support.commands import damage, run
from tests.support.ports import wait_until_up
from tests.support.running import LONGEST_WAIT, Running

SAMPLE = Path(__file__).parents[1] / "samples" / "376f59b" / "instance"
DYING = """
import itertools, os, signal, {module}
calls, real = itertools.count(1), {module}.{function}
def dying(*arguments, **options):
    if next(calls) == {call}:
        os.kill(os.getpid(), signal.SIGKILL)
    return real(*arguments, **options)
{module}.{function} = dying
"""
WHILE_IT_COPIES = DYING.format(module="zipfile", function="ZipFile.writestr", call=1)
BETWEEN_MIGRATIONS = DYING.format(module="alembic.runtime.migration", function="HeadMaintainer.update_to_step", call=9)
AFTER_MIGRATIONS = DYING.format(
    module="govern.services.documents.actions.fixing", function="fix_earlier_documents", call=1
)
SOON_AT_NIGHT = """
import govern.cli.nightly
govern.cli.nightly.LOOK_SECONDS = 0.1
govern.cli.nightly.is_due = lambda *_facts: True
"""


@pytest.fixture
def instance(tmp_path):
    folder = shutil.copytree(SAMPLE, tmp_path / "instance")
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    config.store(folder, {"GOVERN_SECRET_KEY": "s" * 40})
    return folder


def record_in(file):
    """The version of a database, and the first entries of its log."""
    with closing(sqlite3.connect(file)) as connection:
        (version,) = connection.execute("SELECT version_num FROM alembic_version").fetchone()
        return version, connection.execute("SELECT id, at, action FROM audit_entry ORDER BY id").fetchall()


def test_an_upgrade_that_is_killed_loses_nothing_and_the_next_start_ends_it(instance, tmp_path):
    released, entries = record_in(instance / "govern.db")
    versions = []
    for moment in (WHILE_IT_COPIES, BETWEEN_MIGRATIONS, AFTER_MIGRATIONS):
        with Running(tmp_path, moment) as killed:
            assert killed.process.wait(LONGEST_WAIT) == -signal.SIGKILL, killed.output.read_text()
        versions.append(record_in(instance / "govern.db")[0])
    assert versions[0] == versions[1] == released < versions[2]

    with Running(tmp_path, SOON_AT_NIGHT) as govern:
        wait_until_up(f"{govern.address}/health", govern.process)
        govern.wait_for("The backup passes every check")
        govern.stop()
    assert len(list((tmp_path / "backups").glob("govern-*.zip"))) == 1
    assert record_in(instance / "govern.db")[1][: len(entries)] == entries
    assert json.loads(run(instance, "check", "--json"))["holds"]

    way_back = max(instance.glob("before-upgrade-*.zip"))
    manifest = read_archive(way_back, tmp_path / "copy")
    version, copied = record_in(tmp_path / "copy" / manifest.database)
    assert (version, copied[: len(entries)]) == (released, entries)


def test_flaws_do_not_block_the_start_and_are_still_named_afterwards(instance, tmp_path):
    damage(
        instance / "govern.db",
        "UPDATE member SET name = 'Forged' WHERE id = 1",
        "DELETE FROM audit_entry WHERE id = 40",
        "DELETE FROM ballot WHERE rowid = (SELECT min(rowid) FROM ballot)",
    )
    with Running(tmp_path) as govern:
        wait_until_up(f"{govern.address}/health", govern.process)
        govern.process.send_signal(signal.SIGTERM)
        assert govern.process.wait(LONGEST_WAIT) == 0
    assert "FAILS" in run(instance, "check", status=1)
