"""What leaves Govern when the database refuses a ballot: class and code of the error, never what was voted."""

import re

import pytest

from govern import config
from govern.app import create_app
from govern.database import sqlite
from govern.extensions import db
from govern.services.cluster.models import NumberSeries
from govern.services.jobs.actions.queue import enqueue, run_due
from govern.services.jobs.models import Job
from govern.services.jobs.signals import jobs
from govern.voting.votes.models import Ballot
from tests.support import votes as story
from tests.support.client import CheckedClient

VALUES = re.compile(r"abstain|INSERT|UPDATE|SELECT|token_hash|\[parameters|Failing row|a-salt")
pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d"), pytest.mark.postgresql]

ON_SQLITE = """
    CREATE TRIGGER refuse BEFORE {when} ON {table} WHEN {condition}
    BEGIN SELECT RAISE(ABORT, 'refused: (135, 5, abstain, a-salt)'); END
"""
ON_POSTGRESQL = """
    CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN RAISE EXCEPTION 'refused: %%', NEW USING ERRCODE = '{code}', DETAIL = 'Failing row contains abstain'; END $$;
    CREATE {kind} TRIGGER refuse {time} {when} ON {table} {late} FOR EACH ROW WHEN ({condition})
    EXECUTE FUNCTION refuse()
"""


class Booth:
    """An open vote in production, where what fails is answered and logged; ``cast`` sends one ballot."""

    def __init__(self, test_app, folder):
        house = story.found(members=["M01", "M02"], weights=False)
        self.vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()))).id
        actor = house.delegate("M01")
        db.session.commit()
        url = db.engine.url.render_as_string(hide_password=False)
        settings = {"GOVERN_DATABASE_URL": url, "GOVERN_SECRET_KEY": "t" * 40, "GOVERN_INSTANCE": str(folder)}
        self.app = create_app(config.load(settings, mode=config.PRODUCTION))
        self.app.config["WTF_CSRF_ENABLED"] = False
        self.app.test_client_class = CheckedClient
        with self.app.app_context():
            self.client = self.app.test_client().as_user(actor.user_id, actor.capacity_key)

    def cast(self, **given):
        with self.app.app_context():
            return self.client.post(f"/votes/{self.vote}/ballots", data={"choice": "abstain"} | given)


def refuse(table="ballot", when="INSERT", condition="true", *, code="P0001", late=False):
    """From now on the database refuses, and repeats the row."""
    given = {"table": table, "when": when, "condition": condition, "code": code}
    if db.engine.dialect.name == "sqlite":
        db.session.execute(db.text(ON_SQLITE.format(**given)))
    else:
        more = {"kind": "CONSTRAINT", "time": "AFTER", "late": "DEFERRABLE INITIALLY DEFERRED"} if late else {}
        statement = ON_POSTGRESQL.format(**({"kind": "", "time": "BEFORE", "late": ""} | more | given))
        db.session.connection().exec_driver_sql(statement)
    db.session.commit()


@pytest.fixture
def booth(app, tmp_path):
    booth = Booth(app, tmp_path)
    yield booth
    with booth.app.app_context():
        db.session.remove()
        db.engine.dispose()


@pytest.mark.parametrize(("code", "late"), [("P0001", False), ("53100", False), ("23514", False), ("23514", True)])
def test_a_refused_ballot_leaves_class_and_code_in_the_log(booth, capfd, engine_name, code, late):
    refuse(code=code, late=late)
    answer = booth.cast()
    logged = "".join(capfd.readouterr())
    assert answer.status_code == (409 if code == "23514" or engine_name == "sqlite" else 500)
    assert ("SQLITE_CONSTRAINT_TRIGGER" if engine_name == "sqlite" else code) in logged
    assert not VALUES.search(logged + answer.text), logged
    assert db.session.query(Ballot).count() == 0


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_a_full_database_says_so_and_nothing_of_the_ballot(booth, capfd, monkeypatch):
    monkeypatch.setattr(sqlite, "PRAGMAS", (*sqlite.PRAGMAS, "max_page_count=1"))  # no larger than it is now
    with booth.app.app_context():
        db.engine.dispose()
    answers = [booth.cast(reason="abstain " * 100) for _try in range(20)]
    logged = "".join(capfd.readouterr())
    assert answers[-1].status_code == 500
    assert "SQLITE_FULL" in logged
    assert not VALUES.search(logged + answers[-1].text), logged


def number(_arguments):
    db.session.execute(db.insert(NumberSeries).values(name="abstain", year=2026, last=0))


@pytest.mark.slow
def test_a_job_keeps_class_and_code_alone(app, booth, capfd):
    refuse("number_series", condition="NEW.year = 2026")
    jobs.fill(app, {"test.refused": number})
    enqueue("refused", "test.refused", {})
    db.session.commit()
    assert run_due() == 0
    stored = db.session.scalars(db.select(Job.last_error).where(Job.key == "refused")).one()
    assert re.search("SQLITE_CONSTRAINT_TRIGGER|P0001", stored)
    assert not VALUES.search(stored + "".join(capfd.readouterr()))
