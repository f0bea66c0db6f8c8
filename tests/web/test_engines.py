"""The databases Govern runs on: which releases, and what their restart costs."""

import sqlite3
import tempfile
from contextlib import ExitStack
from datetime import date
from pathlib import Path

import pytest
from flask_migrate import upgrade
from sqlalchemy import select
from sqlalchemy.exc import OperationalError

from govern import config
from govern.app import create_app
from govern.cli.health import postgresql_sign
from govern.config import SettingsError
from govern.database.compiled import Compiled
from govern.extensions import db
from govern.people.accounts.models import User
from govern.people.installation.rules.signs import OK, WARN
from tests.support import factories
from tests.support import votes as story
from tests.support.client import CheckedClient, check_html
from tests.support.pgserver import NOT_INSTALLED, find_binaries, running

pytestmark = [pytest.mark.ci, pytest.mark.postgresql]


@pytest.mark.slow
def test_an_sqlite_that_cannot_sign_anybody_in_is_refused_at_the_start(tmp_path, monkeypatch):
    settings = config.load({"GOVERN_INSTANCE": str(tmp_path), "GOVERN_SECRET_KEY": "t" * 40}, mode="test")
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 34, 1))
    with pytest.raises(SettingsError, match=r"SQLite 3\.34\.1, and Govern needs 3\.35 or newer: update SQLite"):
        create_app(settings)


@pytest.mark.parametrize(
    ("major", "day", "level"),
    [
        (12, date(2026, 1, 1), WARN),
        (13, date(2025, 11, 1), OK),
        (13, date(2025, 12, 1), WARN),
        (14, date(2026, 11, 1), OK),
        (14, date(2026, 12, 1), WARN),
        (40, date(2045, 1, 1), OK),
    ],
)
def test_a_postgresql_without_repairs_is_a_warning(major, day, level):
    assert postgresql_sign(major, 2, day).level == level


@pytest.fixture
def own_server():
    """(Address, what restarts it, what stops it) of a PostgreSQL for one test."""
    if find_binaries() is None:
        pytest.skip(NOT_INSTALLED)
    with (
        tempfile.TemporaryDirectory(prefix="govern-pg-", dir="/tmp", ignore_cleanup_errors=True) as name,
        ExitStack() as until_stopped,
    ):
        restart = until_stopped.enter_context(running(find_binaries(), Path(name)))
        yield f"postgresql+psycopg://postgres@/postgres?host={name}", restart, until_stopped.close


@pytest.mark.parametrize("engine_name", ["postgresql"])
@pytest.mark.usefixtures("app")
def test_a_connection_that_ends_within_a_statement_is_reported_as_any_error_and_replaced():
    db.session.rollback()
    ending = Compiled(db.select(db.func.pg_terminate_backend(db.func.pg_backend_pid())))
    with pytest.raises(OperationalError, match="57P01"):
        ending.all_at_once({})
    assert Compiled(db.select(db.literal(1).label("one"))).all_at_once({}) == [(1,)]


@pytest.mark.parametrize("engine_name", ["sqlite", "postgresql"])
@pytest.mark.usefixtures("app")
def test_a_compiled_statement_keeps_its_constants_and_takes_a_value_twice():
    given = db.bindparam("given", type_=db.Integer)
    constant = db.literal(date(2027, 1, 5))
    statement = Compiled(db.select((given % 7).label("rest"), constant.label("day"), (given + 1).label("next")))
    assert statement.all({"given": 9}) == [(2, date(2027, 1, 5), 10)]
    assert statement.all({"given": 20}) == [(6, date(2027, 1, 5), 21)]


@pytest.mark.slow
def test_a_restarted_postgresql_costs_no_request_and_while_it_is_away_voters_are_told(own_server, tmp_path, at_d):
    url, restart, stop = own_server
    settings = {"GOVERN_INSTANCE": str(tmp_path), "GOVERN_DATABASE_URL": url, "GOVERN_SECRET_KEY": "t" * 40}
    app = create_app(config.load(settings, mode=config.PRODUCTION))
    app.config["WTF_CSRF_ENABLED"] = False
    app.test_client_class = CheckedClient
    with app.app_context():
        upgrade(directory=str(config.MIGRATIONS))
        house = story.found(members=["M01", "M02"], weights=False)
        vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()))).id
        actor = house.delegate("M01")
        client = app.test_client().as_user(actor.user_id, actor.capacity_key)
        page, ballots = f"/votes/{vote}", f"/votes/{vote}/ballots"
        assert client.get(page).status_code == 200
        restart()
        assert client.post(ballots, data={"choice": "yes"}).status_code == 303
        restart()
        assert client.get(page).status_code == 200
        stop()
        answer = client.post(ballots, data={"choice": "no"})
        db.engine.dispose()
    assert answer.status_code == 500
    check_html(answer.text)
    assert "Your vote was not counted" in answer.text
    assert "go back and vote again" in answer.text


@pytest.mark.parametrize("engine_name", ["postgresql"])
@pytest.mark.usefixtures("app")
def test_postgresql_compiles_no_statement(engine_name):
    """Its guess of what a page costs passed the limit from which it does, and every page took five seconds."""
    assert db.session.execute(db.text("SHOW jit")).scalar() == "off", engine_name


def test_ctrl_c_while_rows_are_read_rolls_back_and_logs_no_traceback(lite_app, caplog):
    def interrupt(_cursor, _row):
        driver.row_factory = None
        raise KeyboardInterrupt

    user_id = factories.user().id
    driver = db.session.connection().connection.driver_connection
    driver.row_factory = interrupt
    with pytest.raises(KeyboardInterrupt):
        db.session.scalars(select(User)).all()
    db.session.rollback()
    assert caplog.text == ""
    assert db.session.get(User, user_id) is None
