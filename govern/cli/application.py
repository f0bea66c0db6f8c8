"""Make the application for a command, and open its database."""

import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from flask import Flask
from sqlalchemy.exc import DatabaseError, OperationalError

from govern import config
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import GovernError
lazy from govern.app import create_app

COMMAND_LINE = Actor(user_id=0, name="Govern", label="the command line")
_KEPT_OPEN = "govern_kept_open"


def make_app(mode: str | None = None, instance: str | None = None, origin: str = "") -> Flask:
    """Return the application for a command, and make its instance folder. ``origin`` applies unless one is set."""
    env = dict(os.environ)
    if origin:
        env.setdefault("GOVERN_ORIGIN", origin)
    if instance:
        env["GOVERN_INSTANCE"] = instance
    try:
        settings = config.load(env, mode=mode or mode_of(env))
        settings.instance.mkdir(parents=True, exist_ok=True, mode=0o700)
    except OSError as error:
        problem = f"{error.filename} cannot be used ({error.strerror})"
        option = "--instance" if instance else "GOVERN_INSTANCE"
        raise config.SettingsError(f"{problem}: name a folder for the data with {option}.") from error
    return create_app(settings)


@contextmanager
def opened(app: Flask) -> Iterator[Flask]:
    """Let the block use ``app`` and its database, and close its connections afterwards.

    A database that cannot be reached, or is damaged, becomes a GovernError of one sentence.
    """
    with app.app_context():
        try:
            yield app
        except OperationalError as error:
            first_line, _newline, _rest = str(error.orig).partition("\n")
            kind = type(error.orig).__name__
            raise GovernError(f"The database is not responding: {first_line} ({kind})") from error
        except DatabaseError as error:
            if str(error.orig) not in {"SQLITE_NOTADB", "SQLITE_CORRUPT", "file is not a database"}:
                raise
            raise GovernError("The database file is damaged. Restore a backup: govern restore") from error
        finally:
            db.session.remove()
            if _KEPT_OPEN not in app.extensions:
                db.engine.dispose()


def keep_open(app: Flask) -> None:
    """Stop ``opened`` from closing the connections of an application that other threads are using."""
    app.extensions[_KEPT_OPEN] = True


def describe_assumed_origin() -> str:
    """Say which address the emails of a command link to for want of a setting; "" if one is set.

    ``govern run`` takes its address from its own port, which other commands cannot know.
    """
    if "GOVERN_ORIGIN" in config.with_file(os.environ):
        return ""
    return (
        f"GOVERN_ORIGIN is not set, so emails from commands link to {config.DEFAULT_ORIGIN}. "
        "If you open Govern at another address or port, set GOVERN_ORIGIN to that address in the environment."
    )


def describe_unused_database() -> str:
    """Warn of the variable in which hosting platforms offer their database; "" if there is nothing to warn of.

    Govern does not use it unasked: it may belong to another program, and an existing cluster would seem to be gone.
    """
    if not os.environ.get("DATABASE_URL") or config.with_file(os.environ).get("GOVERN_DATABASE_URL"):
        return ""
    return (
        "DATABASE_URL is set, but Govern does not read it and uses SQLite. For a new cluster in that database, set "
        "GOVERN_DATABASE_URL. Either way, the instance folder must be on a disk that outlasts a restart."
    )


def mode_of(env: Mapping[str, str], folder: Path | None = None) -> str:
    """Return the mode that is set, or else the one that the folder was made in. A demonstration needs no secret."""
    folder = folder or Path(env.get("GOVERN_INSTANCE", "instance"))
    is_demo = (folder / "demo.key").exists()
    default_mode = config.DEMO if is_demo else config.PRODUCTION
    return env.get("GOVERN_MODE", default_mode)
