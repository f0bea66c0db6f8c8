"""A fault while 16 clients cast ballots: what was acknowledged is there, once, and the record checks out."""

import os
import resource
import signal
import threading
import time
from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from sqlalchemy import func, select

from govern import config, database
from govern.app import create_app
from govern.extensions import db
from govern.kernel import clock
from govern.voting.votes.models import Ballot, Elector
from tests.faults.room import SECRET, cast, members, open_one, run, serve, sign_in, workers_of
from tests.support import factories
from tests.support.ports import free_port

ELECTORS = 320
CLIENTS = 16
KILL_AFTER = 60
pytestmark = pytest.mark.usefixtures("true_clock")


@pytest.fixture
def room(tmp_path):
    """An installation with one open vote; yields its id and the (cookie, form token) of every delegate."""
    assert run(tmp_path, "upgrade").returncode == 0
    app = create_app(config.load({"GOVERN_INSTANCE": str(tmp_path), "GOVERN_SECRET_KEY": SECRET}))
    database.set_mode(database.WRITE)
    with app.app_context():
        people = [factories.delegate(member) for member in members(ELECTORS)]
        vote_id = open_one(clock.now() + timedelta(days=3)).id
        pairs = [sign_in(app, person) for person in people]
        db.session.commit()
        yield vote_id, pairs
        db.session.remove()
        db.engine.dispose()


def kill_the_server(server, _workers=()):
    server.kill()
    server.wait()


def kill_one_worker(_server, workers):
    os.kill(workers[0], signal.SIGKILL)


def fill_the_disk(_server, workers, room_left=0):
    """A limit on the size of files refuses writes as a full disk does."""
    for pid in workers:
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (room_left, resource.RLIM_INFINITY))


@pytest.mark.parametrize("fault", [pytest.param(kill_the_server, marks=pytest.mark.ci), kill_one_worker, fill_the_disk])
def test_no_acknowledged_ballot_is_lost(room, tmp_path, fault, request):
    vote_id, pairs = room
    port = free_port()
    address = urlsplit(f"http://127.0.0.1:{port}")
    server = serve(tmp_path, port)
    request.addfinalizer(lambda: kill_the_server(server))
    first_workers = workers_of(server)
    acknowledged, lock = {}, threading.Lock()

    def client(number):
        for index in range(number, ELECTORS, CLIENTS):
            choice = ("yes", "no", "abstain")[index % 3]
            if cast(address, vote_id, pairs[index], choice):
                with lock:
                    acknowledged[index] = choice

    threads = [threading.Thread(target=client, args=(number,)) for number in range(CLIENTS)]
    for thread in threads:
        thread.start()
    end = time.monotonic() + 300
    while len(acknowledged) < KILL_AFTER and time.monotonic() < end:
        time.sleep(0.005)
    fault(server, first_workers)
    for thread in threads:
        thread.join()

    if fault is kill_one_worker:
        assert len(acknowledged) >= ELECTORS - CLIENTS, "only the ballots under way are cut off"
        while first_workers[0] in workers_of(server):
            assert time.monotonic() < end, "the worker was not replaced"
            time.sleep(0.05)
    else:
        assert KILL_AFTER <= len(acknowledged) < ELECTORS
    if fault is kill_the_server:
        server = serve(tmp_path, port)
    if fault is fill_the_disk:
        fill_the_disk(server, first_workers, resource.RLIM_INFINITY)
    assert cast(address, vote_id, pairs[ELECTORS - 1], "yes")
    server.terminate()
    assert server.wait(60) == 0
    acknowledged[ELECTORS - 1] = "yes"
    electors = select(Elector.id).where(Elector.vote_id == vote_id).order_by(Elector.member_id)
    ids = db.session.scalars(electors).all()
    stored = {row.elector_id: row.choice.value for row in db.session.scalars(select(Ballot))}
    assert {ids[index]: choice for index, choice in acknowledged.items()}.items() <= stored.items()
    assert db.session.scalar(select(func.count()).select_from(Ballot)) == len(stored)
    db.session.rollback()
    found = run(tmp_path, "check")
    assert found.returncode == 0, found.stderr
