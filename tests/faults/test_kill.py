"""kill -9 of the server while 16 clients cast ballots: what was acknowledged is there, once; the record checks out."""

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
from tests.faults.room import SECRET, cast, members, open_one, run, serve, sign_in
from tests.journeys.conftest import free_port
from tests.support import factories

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


def test_no_acknowledged_ballot_is_lost_to_a_kill(room, tmp_path):
    vote_id, pairs = room
    port = free_port()
    address = urlsplit(f"http://127.0.0.1:{port}")
    server = serve(tmp_path, port)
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
    server.send_signal(signal.SIGKILL)
    server.wait()
    for thread in threads:
        thread.join()
    assert KILL_AFTER <= len(acknowledged) < ELECTORS

    again = serve(tmp_path, port)
    try:
        assert cast(address, vote_id, pairs[ELECTORS - 1], "yes")
    finally:
        again.terminate()
        again.wait(60)
    acknowledged[ELECTORS - 1] = "yes"
    electors = select(Elector.id).where(Elector.vote_id == vote_id).order_by(Elector.member_id)
    ids = db.session.scalars(electors).all()
    stored = {row.elector_id: row.choice.value for row in db.session.scalars(select(Ballot))}
    assert {ids[index]: choice for index, choice in acknowledged.items()}.items() <= stored.items()
    assert db.session.scalar(select(func.count()).select_from(Ballot)) == len(stored)
    db.session.rollback()
    found = run(tmp_path, "check")
    assert found.returncode == 0, found.stderr
