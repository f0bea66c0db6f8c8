"""Build what many tests begin with once, and give each test a copy of its own."""

import fcntl
import io
import os
import pickle
import shutil
import sqlite3
from contextlib import closing
from functools import wraps
from pathlib import Path
from weakref import WeakSet

from sqlalchemy import event, inspect

from govern import config
from govern.extensions import Model, db
from govern.kernel import clock

_untouched = WeakSet()
"""The engines of empty SQLite databases that nothing has opened yet."""


def folder_of_run(tmp_path_factory):
    """Return the temporary folder that all processes of this run share."""
    own = tmp_path_factory.getbasetemp()
    return own.parent if "PYTEST_XDIST_WORKER" in os.environ else own


def once_per_run(tmp_path_factory, name, fill):
    """Return a folder that ``fill(folder)`` has filled. The first process to ask does it, and the others wait."""
    folder = folder_of_run(tmp_path_factory) / f"shared-{name}"
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            unfinished = tmp_path_factory.mktemp(name)
            fill(unfinished)
            shutil.copytree(unfinished, folder)
    return folder


def note_empty(engine, request):
    """Let a copy take the place of this database, until something opens it."""
    # A world that is built under a patch must not reach other tests, and a copy would not show the patch.
    may_patch = "monkeypatch" in request.fixturenames
    if engine.name == "sqlite" and not may_patch:
        _untouched.add(engine)
        event.listen(engine, "connect", lambda *_connection: _untouched.discard(engine))


def copied(build):
    """Have a function that fills an empty database run once in a process for the same arguments and instant.

    It must do nothing but write the database, and return rows and plain values. Its work is always committed. It runs
    every time on PostgreSQL, while the clock is running, in a test with ``monkeypatch``, and once the test has opened
    the database. A test that rolls it back uses ``.__wrapped__``.
    """
    worlds = {}

    @wraps(build)
    def build_or_copy(*args, **kwargs):
        instant = clock._frozen.get()
        may_copy = instant is not None and db.engine in _untouched
        key = repr((instant, args, kwargs))
        if may_copy and key in worlds:
            files, result = worlds[key]
            _write_files(files)
        else:
            made = build(*args, **kwargs)
            db.session.commit()
            result = _dump(made)
            if may_copy:
                worlds[key] = (_read_files(), result)
        # The first test gets its rows in the same way as all others, so that their order makes no difference.
        db.session.expire_all()
        return _RowReader(io.BytesIO(result)).load()

    return build_or_copy


def _read_files():
    """The database, and the keys with which its log was written."""
    files = {path.name: path.read_bytes() for path in config.current().instance.glob("*.key")}
    path = Path(db.engine.url.database)
    with closing(sqlite3.connect(path)) as connection:
        files[path.name] = connection.serialize()
    return files


def _write_files(files):
    _untouched.discard(db.engine)
    for name, content in files.items():
        path = config.current().instance / name
        path.write_bytes(content)
        path.chmod(0o600)


def _dump(result):
    written = io.BytesIO()
    _RowWriter(written).dump(result)
    return written.getvalue()


class _RowWriter(pickle.Pickler):
    """Keep of a row only its model and key."""

    def persistent_id(self, value):
        if isinstance(value, Model):
            return type(value), inspect(value).identity
        return None


class _RowReader(pickle.Unpickler):
    """Read those rows from the database of the running test."""

    def persistent_load(self, model_and_key):
        return db.session.get_one(*model_and_key)
