"""The processes of one server act as one."""

import os
import re
import signal
from contextlib import contextmanager
from itertools import cycle
from types import SimpleNamespace

import pytest
import requests

from bench.processes import children_of
from govern import config
from govern.people.accounts.rules.limits import PASSWORD_BY_ACCOUNT
from tests.faults import room
from tests.support.ports import free_port, wait_until_up
from tests.support.running import LONGEST_WAIT, Running

pytestmark = pytest.mark.usefixtures("true_clock")


@contextmanager
def without(worker):
    """The other worker answers meanwhile."""
    os.kill(worker, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(worker, signal.SIGCONT)


class Visitor:
    """Each request is answered by another worker than the one before."""

    def __init__(self, address, workers):
        self.address = address
        self.workers = cycle(workers)
        self.cookies = {}

    def ask(self, method, path, **fields):
        with without(next(self.workers)), requests.Session() as session:
            session.trust_env = False
            given = {"data": fields, "cookies": self.cookies, "allow_redirects": False, "timeout": LONGEST_WAIT}
            answer = session.request(method, self.address + path, **given)
        self.cookies |= answer.cookies.get_dict()
        return answer

    def form_token(self, path):
        return re.search(r'name="csrf_token" value="([^"]+)', self.ask("GET", path).text)[1]


def test_what_one_worker_founds_counts_or_uses_up_holds_in_the_other(tmp_path):
    with Running(tmp_path) as govern:
        link = govern.wait_for(r"/start/\S+")
        wait_until_up(f"{govern.address}/health", govern.process)
        [web_server] = children_of(govern.process.pid)
        workers = room.workers_of(SimpleNamespace(pid=web_server))
        ada = Visitor(govern.address, workers)
        lake = {"cluster": "Lake Health", "zone": "Europe/Zurich", "currency": "CHF", "locale": "en"}
        account = {"name": "Ada Keller", "email": "ada@example.org", "password": "seven boats on the lake"}
        assert ada.ask("POST", link, csrf_token=ada.form_token(link), **lake, **account).status_code == 303

        stranger = Visitor(govern.address, workers)
        for _worker in workers:
            assert "Lake Health" in ada.ask("GET", "/settings/mail").text
            assert stranger.ask("GET", f"{link}/sign-in").headers["Location"] == "/"
        config.store(
            tmp_path / "instance",
            {"GOVERN_MAIL_URL": f"smtp://127.0.0.1:{free_port()}", "GOVERN_MAIL_FROM": "office@lake.example"},
        )
        for _worker in workers:
            assert "office@lake.example" in ada.ask("GET", "/settings/mail").text

        guess = {"csrf_token": stranger.form_token("/sign-in"), "email": account["email"], "password": "wrong"}
        answers = [
            stranger.ask("POST", "/sign-in", **guess).status_code for _try in range(PASSWORD_BY_ACCOUNT.hits + 1)
        ]
        assert answers == [422] * PASSWORD_BY_ACCOUNT.hits + [429]

        os.kill(web_server, signal.SIGKILL)
        assert govern.process.wait(LONGEST_WAIT) == 1, "so that a supervisor starts it again"
