"""kill -9 in the middle of opening secret ballots and of destroying what was sealed: never half."""

import os
import signal

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.voting.secret_ballots.actions import ceremony, destruction
from govern.voting.secret_ballots.actions.ceremony import give_share
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from govern.voting.secret_ballots.actions.keys import derive_key
from govern.voting.secret_ballots.queries.boxes import find_box, find_holder, list_undestroyed
from govern.voting.secret_ballots.queries.checks import CHECKS
from govern.voting.secret_ballots.queries.counting import list_opened
from govern.voting.votes.models import Vote
from tests.conftest import make_app
from tests.faults import room
from tests.support import secrecy as secret
from tests.support import votes as story

pytestmark = [pytest.mark.filterwarnings("ignore:This process"), pytest.mark.postgresql_in_all]


def die(*_given):
    os.kill(os.getpid(), signal.SIGKILL)


def open_and_die(instance, url, now, vote_id, part):
    """Die when the opened ballots are written and the sealed ones are not yet deleted."""
    ceremony.delete_sealed_ballots_and_key = die
    with make_app(instance, url).app_context(), clock.frozen_at(now):
        give_share(part[0], db.session.get(Vote, vote_id), part[1])
        db.session.commit()


def destroy_and_die(instance, url, now):
    """Die when the files are clean and nothing says so yet."""
    destruction.record = die
    with make_app(instance, url).app_context(), clock.frozen_at(now):
        destroy_remains()


def killed(act, *given):
    db.session.commit()
    db.session.remove()
    worker = room.beside.Process(target=act, args=given)
    worker.start()
    worker.join(300)
    assert worker.exitcode == -signal.SIGKILL


def faults():
    return [fault for check in CHECKS for fault in check().faults]


def test_killed_while_opening_and_while_destroying(app, at_d, database_url, tmp_path, monkeypatch):
    secret.quick(monkeypatch)
    house = story.found(board=True)
    vote = secret.opened(house)
    for code, choice in (("M01", "yes"), ("M02", "no"), ("M03", "yes")):
        secret.cast(house, vote, code, choice)
    key, staff, closed = vote.id, house.staff, vote.closes_at
    private = derive_key(f"{secret.PASSPHRASE} 0", bytes.fromhex(find_holder(staff, key).salt)).private

    killed(open_and_die, tmp_path, database_url, closed, key, (staff, private))
    with clock.frozen_at(closed):
        assert (find_box(key).opened_at, find_holder(staff, key).given, faults()) == (None, "", [])
        assert give_share(staff, db.session.get(Vote, key), private)

        killed(destroy_and_die, tmp_path, database_url, closed)
        assert (list(list_undestroyed()), faults()) == ([key], [])
        db.session.rollback()
        assert destroy_remains() == 1
        assert len(list_opened(db.session.get(Vote, key))) == 3
        assert (list(list_undestroyed()), faults()) == ([], [])
