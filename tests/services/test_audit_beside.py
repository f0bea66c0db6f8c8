"""Everything the verification finds, it finds with a process beside it too, and when that process says nothing."""

import pytest

from govern.services.audit.queries import leaves, verification
from govern.services.audit.queries.verification import verify_log
from tests.services.test_audit_log import *  # noqa: F403 - the same tests again, with the helper
from tests.support.audit import fill


@pytest.fixture(autouse=True)
def a_helper_for_every_log(monkeypatch):
    monkeypatch.setattr(verification, "WORTH_A_HELPER", 0)


@pytest.mark.usefixtures("app")
def test_nothing_is_read_twice_where_the_helper_is_content(monkeypatch):
    fill()
    monkeypatch.setattr(leaves, "checked", None)  # what this process would ask
    assert verify_log().holds


@pytest.mark.usefixtures("app")
def test_a_helper_that_fails_leaves_the_work_to_its_master(monkeypatch, tmp_path):
    fill()
    broken = tmp_path / "broken.py"
    broken.write_text("raise SystemExit(3)")
    monkeypatch.setattr(leaves, "__file__", str(broken))
    report = verify_log()
    assert (report.holds, report.sealed) == (True, 10)
