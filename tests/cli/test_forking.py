"""What a server loads before it forks."""

import os
from contextlib import suppress

import pytest

from govern.cli import forking, run, serving
from govern.cli.application import make_app, opened
from govern.extensions import db
from govern.services.cluster.queries import get_cluster
from tests.support.ports import free_port

pytestmark = pytest.mark.ci


class ForkedError(Exception):
    pass


@pytest.mark.slow
@pytest.mark.parametrize("command", [run.run, serving.serve], ids=["run", "serve"])
def test_the_language_is_read_and_garbage_is_collected_before_the_first_fork(live, monkeypatch, command):
    monkeypatch.setattr(os, "environ", os.environ | {"GOVERN_INSTANCE": str(live)})
    with opened(make_app()):
        get_cluster().locale = "tr"
        db.session.commit()
    steps = []

    def fork(*_given):
        steps.append("fork")
        raise ForkedError

    monkeypatch.setattr(forking, "catalogue", steps.append)
    monkeypatch.setattr(forking.memory, "settle", lambda: steps.append("collect"))
    monkeypatch.setattr(run, "STOP_SIGNALS", ())
    monkeypatch.setattr(run, "serving_beside", fork)
    monkeypatch.setattr(serving, "listen", lambda *_address: None)
    monkeypatch.setattr(serving, "serve_until_stopped", fork)
    with suppress(ForkedError):
        command.main(["--port", str(free_port())], standalone_mode=False)
    assert steps == ["tr", "collect", "fork"]
