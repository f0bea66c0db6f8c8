"""What comes out the same in every test is made once in a process.

Compiled code is kept: templates by the hash of their source, statements by SQLAlchemy's own key. An application is lent
to one test after the other, each time with the settings, the engine and the keys of that test alone; one that a test
changed in any other way is not used again. And nothing of these tests has to survive a power cut; servers of their own
keep the settings they always have.
"""

import gc
import io
import os
import sys

from flask import Flask
from jinja2.bccache import BytecodeCache
from sqlalchemy import create_engine, event
from sqlalchemy.util import LRUCache

from govern import database
from govern.database import sqlite
from govern.extensions import db
from govern.kernel import memory
from govern.web import pdf
from govern.web.transaction import GovernApp


class Compiled(BytecodeCache):
    """Templates compiled in this process; Jinja itself compares the hash of their source."""

    def __init__(self):
        self.kept = {}

    def load_bytecode(self, bucket):
        if kept := self.kept.get((bucket.key, bucket.checksum)):
            bucket.load_bytecode(io.BytesIO(kept))

    def dump_bytecode(self, bucket):
        out = io.BytesIO()
        bucket.write_bytecode(out)
        self.kept[bucket.key, bucket.checksum] = out.getvalue()


def install():
    """From here on, for every application made in this process."""
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # as run.py does, for who calls pytest directly
    sys.dont_write_bytecode = False
    gc.freeze()  # modules stay, and so do most statements: looking for garbage among them took a fifth of the time
    gc.set_threshold(100_000, 20, 20)
    memory.collect_rarely = lambda: None  # a command that runs in this process would lower them again
    GovernApp.jinja_options = {**GovernApp.jinja_options, "bytecode_cache": Compiled()}
    pdf.IDLE_SECONDS = 600  # starting the program that makes them costs as much as ten documents
    sqlite.PRAGMAS = tuple("synchronous=OFF" if p == "synchronous=FULL" else p for p in sqlite.PRAGMAS)


class Lender:
    """Applications that no test is using."""

    def __init__(self, make):
        """``make(settings)``: a new one."""
        self.make = make
        self.free = []
        self.lent = {}
        self.dialects = {}
        self.statements = LRUCache(6000)

    def lend(self, settings, *, new=False):
        """One as if just made with ``settings``. ``new``: for a test that adds routes, which a used one refuses."""
        if new or not self.free:
            app = self.make(settings)
            self.lent[app] = (_shape(app), dict(app.config), dict(app.extensions))
            with app.app_context():
                self._share_statements(db.engine)
            return app
        app = self.free.pop()
        app.config.update(GOVERN=settings, SQLALCHEMY_DATABASE_URI=settings.database_url)
        app.instance_path = str(settings.instance)
        with app.app_context():
            db.engines[None] = create_engine(settings.database_url, **app.config["SQLALCHEMY_ENGINE_OPTIONS"])
            database.prepare(db.engine)
            self._share_statements(db.engine)
        return app

    def _share_statements(self, engine):
        """A compiled statement belongs to a dialect, so engines get the first of their kind that has connected."""
        engine.dialect = self.dialects.get(engine.name, engine.dialect)
        event.listen(engine, "engine_connect", lambda used: self.dialects.setdefault(engine.name, used.dialect))
        engine.update_execution_options(compiled_cache=self.statements)

    def take_back(self, app):
        """For the next test, unless this one changed more than settings and what extensions keep."""
        shape, config, extensions = self.lent[app]
        if _shape(app) != shape:
            del self.lent[app]
            return
        for kept, first in ((app.config, config), (app.extensions, extensions)):
            kept.clear()
            kept.update(first)
        self.free.append(app)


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
