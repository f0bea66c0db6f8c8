"""What comes out the same in every test is made once in a process.

Compiled statements are kept by SQLAlchemy's own key. An application is lent to one test after the other, each time with
the settings, the engine and the keys of that test alone; one that a test changed in any other way is not used again.
And nothing of these tests has to survive a power cut; servers of their own keep the settings they always have.
"""

import gc
import os
import sys
from collections import defaultdict

from flask import Flask
from sqlalchemy import create_engine, event
from sqlalchemy.util import LRUCache

from govern import database
from govern.app import _flask_config
from govern.database import engines, sqlite
from govern.extensions import db
from govern.kernel import memory
from govern.overview.queries.todo import count_pending
from govern.web import pdf
from tests.support import selection

_dialects = {}
_statements = LRUCache(20_000)
_printed = {}
wants_menu_counts = False


def install():
    """From here on, for every application made in this process."""
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # as run.py does, for who calls pytest directly
    sys.dont_write_bytecode = False
    gc.freeze()  # modules stay, and so do most statements: looking for garbage among them took a fifth of the time
    gc.set_threshold(100_000, 20, 20)
    memory.collect_rarely = lambda: None  # a command that runs in this process would lower them again
    database.prepare = _prepare_and_share_statements
    pdf.IDLE_SECONDS = 600  # starting the program that makes them costs as much as ten documents
    sqlite.PRAGMAS = tuple("synchronous=OFF" if p == "synchronous=FULL" else p for p in sqlite.PRAGMAS)


def _prepare_and_share_statements(engine):
    """A compiled statement belongs to a dialect, so engines get the first of their kind that has connected."""
    engines.prepare(engine)
    engine.dialect = _dialects.get(engine.name, engine.dialect)
    event.listen(engine, "engine_connect", lambda used: _dialects.setdefault(used.dialect.name, used.dialect))
    engine.update_execution_options(compiled_cache=_statements)


def count_if_wanted(roles):
    """Count for the menu only where a test asks for it. It is Home's to-do list again, and costs more than the page."""
    if wants_menu_counts or selection.current is selection.Run.ALL:
        return count_pending(roles)
    return {}


def keep_printed(render):
    """Wrap a printer's ``render``. The same document gives the same bytes, as test_documents.py proves."""

    def render_once(printer, document):
        key = repr(document)
        if key not in _printed:
            _printed[key] = render(printer, document)
        return _printed[key]

    return render_once


class Lender:
    """Applications that no test is using."""

    def __init__(self, make):
        """``make(settings)``: a new one."""
        self.make = make
        self.free = defaultdict(list)
        self.lent = {}

    def lend(self, settings, *, new=False):
        """One as if just made with ``settings``. ``new``: for a test that adds routes, which a used one refuses."""
        free = self.free[_kind(settings)]
        if new or not free:
            app = self.make(settings)
            self.lent[app] = (_shape(app), dict(app.config), dict(app.extensions))
            return app
        app = free.pop()
        app.config.update(_flask_config(settings))
        app.instance_path = str(settings.instance)
        with app.app_context():
            db.engines[None] = create_engine(settings.database_url, **app.config["SQLALCHEMY_ENGINE_OPTIONS"])
            database.prepare(db.engine)
        return app

    def take_back(self, app):
        """For the next test, unless this one changed more than settings and what extensions keep."""
        shape, config, extensions = self.lent[app]
        if _shape(app) != shape:
            del self.lent[app]
            return
        for kept, first in ((app.config, config), (app.extensions, extensions)):
            kept.clear()
            kept.update(first)
        self.free[_kind(config["GOVERN"])].append(app)


def _kind(settings):
    """The settings that take effect while an application is made."""
    return settings.mode, settings.proxies


def _shape(app):
    """Everything a test could add to an application or replace in it, but for settings and extensions."""
    own = {name: _copy(value) for name, value in vars(app).items() if name not in PASSING}
    templates = app.jinja_env
    return own, len(list(app.url_map.iter_rules())), dict(templates.globals), dict(templates.filters)


PASSING = {"config", "extensions", "instance_path", "_got_first_request"} | {
    name for kind in Flask.__mro__ for name, value in vars(kind).items() if type(value).__name__ == "cached_property"
}
"""What is given to each test anew, or comes by being asked for."""


def _copy(value):
    if isinstance(value, dict):
        # Asking who handles an error leaves an empty place behind.
        return {key: kept for key, inner in value.items() if (kept := _copy(inner)) != {}}
    return list(value) if isinstance(value, list | set | tuple) else value
