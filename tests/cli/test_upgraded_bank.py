"""The upgrade links the books of every release to their statements, and changes no balance.

pooled_bank.zip was made by 1de8ad2. Two bank accounts share 1000, and the first half of 2026 is closed. It holds every
kind of booking and of reversal. No line has confirmed stamps of 40.00 in February, rent that was typed and then booked
again, or a typed payment of 22.00 and its return. A line of 7.00 is marked as not ours.
"""

import shutil
import sqlite3
from contextlib import closing
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.invariants import check_clearings
from govern.finance.banking.queries.lines import is_open
from govern.finance.ledger.models import Entry
from govern.kernel.actor import SYSTEM
from tests.conftest import running_app
from tests.support.commands import run
from tests.support.samples import RELEASES, SAMPLES, copy_upgraded

pytestmark = pytest.mark.slow
MONEY = (
    "SELECT id, entry_id, account_code, minor FROM leg WHERE account_code LIKE '10%'",
    "SELECT id, amount_minor, received_on, reversed_on FROM payment",
    "SELECT id, kind, amount_minor, undone_at FROM line_booking",
    "SELECT account_code, sum(minor) FROM leg GROUP BY account_code",
)


@pytest.fixture
def folder(tmp_path, monkeypatch, at_d):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("GOVERN_MODE", "test")
    monkeypatch.setenv("GOVERN_SECRET_KEY", "t" * 40)
    monkeypatch.delenv("GOVERN_DATABASE_URL", raising=False)
    return tmp_path / "instance"


def read_money(folder):
    with closing(sqlite3.connect(folder / "govern.db")) as connection:
        return [sorted(connection.execute(query)) for query in MONEY]


def upgrade(folder):
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    before = read_money(folder)
    printed = run(folder, "upgrade", "--no-backup")
    assert read_money(folder) == before
    return printed


@pytest.mark.parametrize("version", RELEASES)
def test_the_money_of_each_release_stays_as_it_was(folder, tmp_path, tmp_path_factory, version):
    before = shutil.copytree(SAMPLES / version / "instance", tmp_path / "before")
    copy_upgraded(version, folder, tmp_path_factory)
    assert read_money(folder) == read_money(before)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        assert not any(one.brought_minor for one in list_comparisons())
        # Only that cluster has ticks which no statement has confirmed yet.
        assert any(one.unconfirmed for one in list_comparisons()) == (version == "b6f4971")


def test_what_is_left_over_is_listed_or_brought_forward(folder):
    shutil.unpack_archive(SAMPLES / "1de8ad2" / "pooled_bank.zip", folder)
    assert "2026-08-03  EUR -900.00  Rent" in upgrade(folder)
    assert "Rent" not in upgrade(folder)
    assert "Main account + Savings: 3 entries" in run(folder, "check")
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        [pool] = list_comparisons()
        assert [money.minor for money in pool.unconfirmed] == [-900_00, 22_00, -22_00]
        assert (pool.on, pool.brought_minor, pool.unexplained_minor) == (date(2026, 10, 30), -47_00, 0)
        days = db.session.scalars(select(Entry.booked_on).where(Entry.booked_on > date(2026, 1, 15)).distinct())
        for day in days.all():
            [then] = list_comparisons(day)
            assert (then.on, then.unexplained_minor) == (day, 0)

        for line in db.session.scalars(select(BankLine).where(~is_open()).order_by(BankLine.id.desc())).all():
            # One of these debits has a typed return, which stays.
            if line.reference != "Debits":
                correct_line(SYSTEM, line, [])
        [pool] = list_comparisons()
        assert (pool.brought_minor, pool.unexplained_minor, check_clearings().faults) == (-40_00, 0, ())
