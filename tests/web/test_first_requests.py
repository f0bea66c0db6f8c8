"""After a start, the first request for a page runs alone, so that its SQL is compiled only once."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from govern.extensions import db
from govern.web import first_requests
from govern.web.transaction import GovernApp

pytestmark = pytest.mark.ci


def open_at_once(view, visitors):
    app = GovernApp(__name__)
    app.config["SQLALCHEMY_DATABASE_URI"] = "sqlite://"
    db.init_app(app)
    app.add_url_rule("/hall", "hall", view)
    with ThreadPoolExecutor(visitors) as phones:
        return sorted(phones.map(lambda _phone: app.test_client().get("/hall").status_code, range(visitors)))


def test_the_others_wait_for_the_first_and_then_run_together(monkeypatch):
    monkeypatch.setattr(first_requests, "LONGEST_WAIT_SECONDS", 30)
    steps = []
    others = threading.Barrier(3, timeout=10)

    def view():
        steps.append("begun")
        if len(steps) > 1:
            others.wait()
            return "Agenda"
        time.sleep(0.1)
        steps.append("first done")
        return "Agenda"

    assert open_at_once(view, 4) == [200] * 4
    assert steps == ["begun", "first done", "begun", "begun", "begun"]


def test_nobody_waits_long_for_a_slow_first_request(monkeypatch):
    monkeypatch.setattr(first_requests, "LONGEST_WAIT_SECONDS", 0.05)
    both = threading.Barrier(2, timeout=10)

    def view():
        both.wait()
        return "Export"

    assert open_at_once(view, 2) == [200, 200]
