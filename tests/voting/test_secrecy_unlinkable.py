"""A tester with the whole database in hand, after closing, cannot link a secret ballot to a voter."""

import random
import re

import pytest

from govern.database.sqlite import queues
from govern.extensions import db
from govern.kernel import clock
from govern.voting.secret_ballots.actions import ceremony
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from govern.voting.secret_ballots.models import KeyHolder, OpenedBallot, SealedBallot
from govern.voting.secret_ballots.queries.boxes import list_sealed
from govern.voting.secret_ballots.rules import commitment_to
from govern.voting.votes.models import BallotReceipt, Elector
from tests.support import secrecy as secret
from tests.support import votes as story

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
CODES = ("M01", "M02", "M03", "M04", "M05", "M06", "M07", "M08", "M10", "M11")


@pytest.fixture
def house(app, at_d, monkeypatch):
    secret.quick(monkeypatch)
    return story.found(board=True)


def held(house, answers):
    """A secret vote cast in the order of ``answers``, opened and destroyed; returns it with what was sealed."""
    vote = secret.opened(house)
    for minute, (code, answer) in enumerate(answers.items(), 1):
        with clock.frozen_at(clock.now().replace(minute=minute)):
            secret.cast(house, vote, code, answer)
    kept = dict(list_sealed(vote.id))
    shares = list(db.session.scalars(db.select(KeyHolder.share)))
    db.session.commit()
    with clock.frozen_at(vote.closes_at):
        secret.give(vote, house.staff)
        db.session.commit()
        assert destroy_remains() == 1
    return vote, kept, shares


def test_no_row_stands_between_a_voter_and_an_answer(house):
    answers = {code: "no" if code == "M05" else "yes" for code in CODES}
    vote, _kept, _shares = held(house, answers)
    assert db.session.scalar(db.select(db.func.count()).select_from(SealedBallot)) == 0
    assert {column.name for column in OpenedBallot.__table__.columns} == {"vote_id", "position", "content"}
    assert len(db.session.scalars(db.select(OpenedBallot.content)).all()) == len(CODES)
    # No other row of any table that speaks of an elector or a person differs with the answer.
    sizes = set(db.session.scalars(db.select(db.func.length(BallotReceipt.commitment))))
    assert sizes == {64}
    for table in db.metadata.sorted_tables:
        if table.name == "opened_ballot":
            continue
        for row in db.session.execute(table.select()):
            assert not any('"choice"' in str(value) for value in row), table.name
    assert vote.secret


def test_the_order_of_the_opened_ballots_says_nothing_of_who_cast_them(house, monkeypatch):
    """Over many openings the ballot of one voter stands everywhere: about as often first as elsewhere."""
    places = []
    real = random.Random(7)  # noqa: S311 - a repeatable stand-in for the system's source
    monkeypatch.setattr(ceremony, "SystemRandom", lambda: real)
    found = [f"{number}" for number in range(5)]
    for _round in range(500):
        shuffled = list(found)
        real.shuffle(shuffled)
        places.append(shuffled.index("0"))
    assert all(60 <= places.count(place) <= 140 for place in range(5))
    answers = {code: "no" if code == "M01" else "yes" for code in CODES}
    held(house, answers)
    first = db.session.scalars(db.select(OpenedBallot.content).order_by(OpenedBallot.position)).all()
    in_order_of_casting = ['{"choice":"no"}', *['{"choice":"yes"}'] * (len(CODES) - 1)]
    assert sorted(first) == sorted(in_order_of_casting)


def test_receipts_and_log_fit_every_answer_equally(house):
    """The commitment cannot be computed again from an answer: what it was made of is gone."""
    answers = dict.fromkeys(CODES, "yes")
    vote, kept, _shares = held(house, answers)
    receipts = dict(
        db.session.execute(
            db.select(Elector.code, BallotReceipt.commitment).join(Elector, Elector.id == BallotReceipt.elector_id)
        ).all()
    )
    guesses = {commitment_to(f'{{"choice":"{answer}"}}'.encode()) for answer in ("yes", "no", "abstain")}
    assert not guesses & set(receipts.values())
    assert len(set(receipts.values())) == len(CODES)  # ten equal answers, ten different receipts
    assert {len(box) for box in kept.values()} == {len(next(iter(kept.values())))}
    assert vote.secret


def test_nothing_that_was_sealed_is_left_in_the_files_of_the_database(house):
    answers = {code: random.Random(code).choice(("yes", "no")) for code in CODES}  # noqa: S311 - any answers will do
    _vote, kept, shares = held(house, answers)
    stored = b"".join(_files())
    assert stored
    for sealed_ballot in kept.values():
        assert sealed_ballot not in stored
        assert sealed_ballot[:24] not in stored
    for share in shares:
        assert share.encode() not in stored
        assert bytes.fromhex(share)[:24] not in stored
    near = re.compile(rb'(M\d\d).{0,120}?"choice":"(yes|no)"', re.DOTALL)
    assert not [found for found in near.findall(stored) if found[0].decode() in answers]


def _files():
    """Every byte of the database: file and log of SQLite, the tables' own files of PostgreSQL."""
    db.session.commit()
    if db.engine.dialect.name == "sqlite":
        path = queues[db.engine].path.removesuffix(".writelock")
        for tail in ("", "-wal"):
            try:
                with open(path + tail, "rb") as file:
                    yield file.read()
            except FileNotFoundError:
                continue
        return
    db.session.execute(db.text("CHECKPOINT"))
    folder = db.session.scalar(db.text("SHOW data_directory"))
    for table in db.metadata.sorted_tables:
        place = db.session.scalar(
            db.text("SELECT pg_relation_filepath(CAST(:name AS regclass))"), {"name": f'"{table}"'}
        )
        with open(f"{folder}/{place}", "rb") as file:
            yield file.read()
