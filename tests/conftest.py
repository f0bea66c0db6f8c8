"""Every test runs against a real database made by the real migrations: an SQLite file, and a PostgreSQL server."""

import gc
import os
import shutil
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from unittest.mock import patch

import psycopg
import pytest
from flask_migrate import upgrade
from hypothesis import HealthCheck, settings
from sqlalchemy import make_url

from govern import config, database
from govern.app import create_app
from govern.cli.baseline import load_baseline
from govern.demo.seed import seed_demo
from govern.extensions import db
from govern.kernel import clock
from govern.web import pdf

pytest.register_assert_rewrite("tests.support")  # before any of it is imported

from tests.support import mailbox, quick, selection, skipping, worlds  # noqa: E402
from tests.support.client import CheckedClient  # noqa: E402
from tests.support.long_story.seed import seed_long_story  # noqa: E402
from tests.support.pgserver import NOT_INSTALLED, find_binaries, temp_postgres  # noqa: E402
from tests.support.small_cluster import found_small_cluster  # noqa: E402

quick.install()
# The same cases every time, so that what fails somewhere fails everywhere. TESTS_AT_RANDOM=1 looks further.
# Nothing fails for being slow: the machine may be busy.
settings.register_profile(
    "same",
    derandomize=not os.environ.get("TESTS_AT_RANDOM"),
    deadline=None,
    suppress_health_check=[HealthCheck.too_slow],
)
settings.load_profile("same")
D = datetime(2026, 11, 20, 9, 0, tzinfo=UTC)
"""The seeding day of the demo story in the examples of the design."""
# What the tests find must not depend on the day they are run: for them it is D, and time passes. Processes they start
# inherit the beginning; programs of their own, such as servers, have the true clock, and who starts them takes it too.
BEGAN = datetime.fromtimestamp(float(os.environ.setdefault("TESTS_BEGAN_AT", str(time.time()))), UTC)
true_now = clock.now
clock.now = lambda: clock._frozen.get() or D + (true_now() - BEGAN)


def pytest_addoption(parser):
    parser.addoption("--ci", action="store_true", help="add the other tests, PostgreSQL's locks and the main job")
    parser.addoption("--all", action="store_true", help="add every journey, fault and sweep as well")


def pytest_configure(config):
    config.pluginmanager.register(skipping)
    if config.getoption("--all"):
        selection.current = selection.Run.ALL
    elif config.getoption("--ci"):
        selection.current = selection.Run.CI


def _is_whole_suite(config):
    return config.args_source is pytest.Config.ArgsSource.TESTPATHS and not config.getoption("keyword")


def pytest_report_header(config):
    if _is_whole_suite(config) and selection.current is selection.Run.PLAIN:
        return "All rules and each area's main path. For the other tests, name a folder or add --ci."
    return None


def pytest_ignore_collect(collection_path, config):
    """Do not even import the files that this run leaves out. None lets pytest decide."""
    if _is_whole_suite(config) and not selection.is_worth_importing(collection_path):
        return True
    return None


def pytest_collection_modifyitems(config, items):
    """Leave out what was not asked for. What takes longest begins first, so that no process works on alone."""
    named = config.args_source is pytest.Config.ArgsSource.ARGS
    kept = [item for item in items if selection.is_wanted(item, named=named)]
    kept = selection.drop_repetitions(kept)
    config.hook.pytest_deselected(items=list(set(items) - set(kept)))
    items[:] = sorted(kept, key=lambda item: item.path.parent.name not in selection.WITH_SERVERS)


def pytest_collection_finish():
    gc.freeze()  # the tests stay until the end, so there is no garbage to look for among them


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup():
    """A request in an earlier test may have left the process reading; fixtures of any scope write."""
    database.set_mode(database.WRITE)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    """A test that says it reads a kind of mail back fails unless it has compared the words of one."""
    mailbox.compared.clear()
    result = yield
    claims = {name for mark in item.iter_markers("reads_back") for name in mark.args if name.startswith("mail:")}
    unread = claims - {f"mail:{kind}" for kind in mailbox.compared}
    assert not unread, f"claimed, but not read with says(), facts, items or outcomes: {sorted(unread)}"
    return result


def _settings(instance, url):
    return config.load(
        {"GOVERN_INSTANCE": str(instance), "GOVERN_DATABASE_URL": url, "GOVERN_SECRET_KEY": "t" * 40}, mode="test"
    )


def make_app(instance, url):
    return _make_app(_settings(instance, url))


def _make_app(settings):
    app = create_app(settings)
    app.config["WTF_CSRF_ENABLED"] = False  # tests/web/test_csrf.py switches it on
    app.config["MAIL_WARNING_ENABLED"] = False  # no server and no worker run; test_mail_outages.py switches it on
    app.extensions["govern_frame"] = replace(app.extensions["govern_frame"], counter=quick.count_if_wanted)
    app.test_client_class = CheckedClient
    return app


lender = quick.Lender(_make_app)


@contextmanager
def running_app(instance, url, *, new=False):
    """An application for one test, in whose context the test runs."""
    app = lender.lend(_settings(instance, url), new=new)
    database.set_mode(database.WRITE)
    with app.app_context():
        yield app
        db.session.remove()
        db.engine.dispose()
    lender.take_back(app)


@pytest.fixture(scope="session", autouse=True)
def _whole_rounds():
    """Let a round of jobs end when none is due. The worker's limit of seconds would cut it short on a busy machine."""
    with pytest.MonkeyPatch.context() as monkeypatch:
        monkeypatch.setattr("govern.services.jobs.actions.queue.SECONDS_A_ROUND", float("inf"))
        yield


@pytest.fixture(scope="session")
def sqlite_template(tmp_path_factory):
    """An empty database, made as an installation makes it. test_migrations.py compares that with all migrations."""

    def migrate(folder):
        with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
            load_baseline()
            upgrade(directory=str(config.MIGRATIONS))

    return worlds.once_per_run(tmp_path_factory, "template", migrate) / "govern.db"


@pytest.fixture(scope="session")
def postgres_server():
    if not os.environ.get("GOVERN_TEST_PG_URL") and find_binaries() is None:
        pytest.skip(NOT_INSTALLED)
    with temp_postgres() as url:
        yield url


@pytest.fixture(scope="session")
def postgres_template(postgres_server, tmp_path_factory):
    name = f"template_{uuid.uuid4().hex[:8]}"
    url = _postgres_database(postgres_server, name, None)
    with running_app(tmp_path_factory.mktemp("pg"), url):
        upgrade(directory=str(config.MIGRATIONS))
    return name


def _connected(server):
    return psycopg.connect(server.replace("+psycopg", ""), autocommit=True)


def _postgres_database(server, name, template):
    with _connected(server) as connection:
        # Copying files costs half of logging every page; before 15 there was no other way.
        how = " STRATEGY FILE_COPY" if connection.info.server_version >= 150000 else ""
        tail = f' TEMPLATE "{template}"{how}' if template else ""
        connection.execute(f'CREATE DATABASE "{name}"{tail}')
    return server.replace("/postgres?", f"/{name}?")


class Copies:
    """Databases made from a template, one ahead: making and dropping them is mostly waiting."""

    def __init__(self, server, template, beside):
        self.server, self.template, self.beside = server, template, beside
        self._order()

    def _order(self):
        self.next = self.beside.submit(_postgres_database, self.server, f"t_{uuid.uuid4().hex[:12]}", self.template)

    def take(self):
        """The URL of one that nobody has used."""
        url = self.next.result()
        self._order()
        return url

    def drop(self, url):
        """The test is over."""
        self.beside.submit(self._drop, make_url(url).database)

    def _drop(self, name):
        with _connected(self.server) as connection:
            connection.execute(f'DROP DATABASE "{name}" WITH (FORCE)')


@pytest.fixture(scope="session")
def postgres_copies(postgres_server, postgres_template):
    with ThreadPoolExecutor(1) as beside:
        yield Copies(postgres_server, postgres_template, beside)


@pytest.fixture(params=os.environ.get("GOVERN_TEST_ENGINES", "sqlite,postgresql").split(","))
def engine_name(request):
    return request.param


@pytest.fixture
def database_url(engine_name, request, tmp_path):
    if engine_name == "sqlite":
        path = tmp_path / "govern.db"
        shutil.copy(request.getfixturevalue("sqlite_template"), path)
        yield f"sqlite:///{path}"
        return
    copies = request.getfixturevalue("postgres_copies")
    url = copies.take()
    yield url
    copies.drop(url)


@pytest.fixture
def app(database_url, tmp_path, request):
    with running_app(tmp_path, database_url) as app:
        worlds.note_empty(db.engine, request)
        yield app


@pytest.fixture
def new_app(database_url, tmp_path):
    """One that has answered no request yet, for a test that adds routes."""
    with running_app(tmp_path, database_url, new=True) as app:
        yield app


@pytest.fixture
def lite_app(sqlite_template, tmp_path, request):
    """An app on SQLite only, for what does not depend on the engine."""
    path = tmp_path / "govern.db"
    shutil.copy(sqlite_template, path)
    with running_app(tmp_path, f"sqlite:///{path}") as app:
        worlds.note_empty(db.engine, request)
        yield app


@pytest.fixture
def menu_counts():
    """Have every page count what waits behind the entries of its menu, as it does outside the tests."""
    with patch.object(quick, "wants_menu_counts", new=True):
        yield


@pytest.fixture
def printed_once():
    """Print a document once, however often it is asked for. Not for tests of the printer itself."""
    with patch.object(pdf.Printer, "render", quick.keep_printed(pdf.Printer.render)):
        yield


@pytest.fixture
def true_clock(monkeypatch):
    """The calendar of everybody else, for tests that start programs reading it."""
    monkeypatch.setattr(clock, "now", true_now)


@pytest.fixture
def at_d():
    """The clock stands at D."""
    with clock.frozen_at(D):
        yield D


@pytest.fixture
def small_cluster(app, at_d):
    """Twelve members in Mexico with one secretary, and a board that has not wholly accepted."""
    return found_small_cluster()


@pytest.fixture(scope="session")
def demo_file(sqlite_template, tmp_path_factory):
    """The demo's cluster with the long story, and its keys beside it; copy the folder before writing to it."""

    def seed(folder):
        shutil.copy(sqlite_template, folder / "govern.db")
        with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
            seed_long_story()

    return worlds.once_per_run(tmp_path_factory, "demo", seed) / "govern.db"


@pytest.fixture(scope="session")
def shipped_demo(sqlite_template, tmp_path_factory):
    """The folder of the demo as it is shipped, without the long story; copy it before writing to it."""

    def seed(folder):
        shutil.copy(sqlite_template, folder / "govern.db")
        with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
            seed_demo()

    return worlds.once_per_run(tmp_path_factory, "shipped-demo", seed)


@pytest.fixture
def demo_app(demo_file, tmp_path):
    """An app on a copy of the seeded demo."""
    folder = tmp_path / "demo"
    shutil.copytree(demo_file.parent, folder)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app
