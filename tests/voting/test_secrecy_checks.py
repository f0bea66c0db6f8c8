"""The self-checks and the doctor over secret votes: sound ones pass, each kind of tampering is named."""

from datetime import date, time, timedelta

import pytest

from govern.cli.health import secret_signs
from govern.database.sqlite import queues
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.installation.rules.signs import WARN
from govern.services.audit.actions import record
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from govern.voting.secret_ballots.models import KeyHolder, SealedBallot
from govern.voting.secret_ballots.queries.checks import CHECKS
from govern.voting.votes.models import BallotReceipt
from tests.support import secrecy as secret
from tests.support import votes as story
from tests.support.factories import ZONE

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


@pytest.fixture
def house(app, at_d, monkeypatch):
    secret.quick(monkeypatch)
    return story.found(board=True)


def held(house):
    vote = secret.opened(house)
    for code, choice in (("M01", "yes"), ("M02", "no"), ("M02", "yes")):
        secret.cast(house, vote, code, choice)
    return vote


def faults():
    return [fault for check in CHECKS for fault in check().faults]


def test_sealed_and_opened_votes_pass(house):
    vote = held(house)
    assert ([check().count for check in CHECKS], faults()) == ([2, 1, 3], [])
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        assert faults() == []


def test_a_sealed_ballot_that_was_changed_or_taken_out_is_found(house):
    vote = held(house)
    first = db.session.scalars(db.select(SealedBallot).order_by(SealedBallot.elector_id)).first()
    first.sealed = first.sealed[::-1]
    db.session.flush()
    assert faults() == [f"Vote {vote.id}: the sealed ballot of M01 is not the one of its receipt."]
    db.session.delete(first)
    db.session.flush()
    assert faults() == [f"Vote {vote.id}: 2 took part, but 1 sealed ballots are there."]


def test_what_should_be_gone_after_the_opening_is_found(house):
    vote = held(house)
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        elector = db.session.scalars(db.select(BallotReceipt.elector_id)).first()
        db.session.add(SealedBallot(elector_id=elector, vote_id=vote.id, sealed=b"kept"))
        db.session.execute(db.update(KeyHolder).values(given="1 abc"))
        db.session.flush()
        assert faults() == [
            f"Vote {vote.id}: it is opened, but 1 sealed ballots are still there.",
            f"Vote {vote.id}: it is opened, but a part of its key is still there.",
        ]


def test_a_receipt_that_was_changed_is_found(house):
    vote = held(house)
    db.session.execute(db.delete(SealedBallot))
    db.session.execute(db.delete(BallotReceipt))
    assert faults() == [
        f"Vote {vote.id}: the receipt of {code} is not the one that the audit log recorded." for code in ("M01", "M02")
    ]


def test_the_doctor_names_copies_made_while_ballots_were_sealed_and_when_they_must_be_gone(house):
    vote = held(house)
    assert list(secret_signs()) == []
    record(SYSTEM, "backup.made", "backup", "sealed")
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        db.session.commit()
    with clock.frozen_at(vote.closes_at + timedelta(hours=1)):
        waiting, copies = secret_signs()
        assert "Start: govern work" in waiting.text
        assert destroy_remains() == 1
    with clock.frozen_at(vote.closes_at + timedelta(hours=2)):
        record(SYSTEM, "backup.made", "backup", "clean")
        (copies,) = secret_signs()
        due = vote.closes_at + timedelta(days=30)
        assert copies.level == WARN
        assert "1 backup " in copies.text
        assert f"by {due:%Y-%m-%d}" in copies.text
    with clock.frozen_at(vote.closes_at + timedelta(days=61)):
        assert list(secret_signs()) == []


def test_the_doctor_dates_copies_by_the_clusters_day(house):
    with clock.frozen_at(clock.at_local(date(2026, 11, 20), time(20), ZONE)):
        held(house)  # it closes 14 days later, at the same hour
        record(SYSTEM, "backup.made", "backup", "sealed")
        (copies,) = secret_signs()
    assert "(2026-11-20)" in copies.text
    assert "by 2027-01-03" in copies.text


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_each_checkpoint_of_the_wiping_takes_its_turn_among_the_writers(house, monkeypatch):
    vote = held(house)
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        db.session.commit()
        queue = queues[db.engine]
        had_turn = []

        def note(statement):
            if "wal_checkpoint" in statement:
                had_turn.append(queue.holder is not None)

        def borrow():
            borrowed = raw_connection()
            borrowed.dbapi_connection.set_trace_callback(note)
            return borrowed

        raw_connection = db.engine.raw_connection
        monkeypatch.setattr(db.engine, "raw_connection", borrow)
        assert destroy_remains() == 1
    assert had_turn == [True, True, True]
