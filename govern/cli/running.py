"""Open an installation, migrate its database, and start its server."""

import os
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import click
from flask import Flask
from sqlalchemy import inspect, text
from sqlalchemy.exc import DatabaseError, OperationalError

from govern import config, database
from govern.extensions import Model, db
from govern.kernel.actor import Actor
from govern.kernel.errors import GovernError, RuleBrokenError

COMMAND_LINE = Actor(user_id=0, name="Govern", label="the command line")


def make_app(mode: str | None = None, instance: str | None = None, origin: str = "") -> Flask:
    """The application for a command, its instance folder made; ``origin`` where no setting names one."""
    from govern.app import create_app

    env = ({"GOVERN_ORIGIN": origin} if origin else {}) | dict(os.environ)
    if instance:
        env["GOVERN_INSTANCE"] = instance
    try:
        settings = config.load(env, mode=mode or mode_of(env))
        settings.instance.mkdir(parents=True, exist_ok=True, mode=0o700)
    except OSError as error:
        told = f"{error.filename} cannot be used ({error.strerror})"
        said_by = "--instance" if instance else "GOVERN_INSTANCE"
        raise config.SettingsError(f"{told}: name a folder for the data with {said_by}.") from error
    return create_app(settings)


@contextmanager
def opened(app: Flask) -> Iterator[Flask]:
    """Inside, ``app`` and its database can be used; afterwards its connections are closed.

    GovernError in one sentence when the database cannot be reached.
    """
    with app.app_context():
        try:
            yield app
        except OperationalError as error:
            told, kind = str(error.orig).partition("\n")[0], type(error.orig).__name__
            raise GovernError(f"The database does not answer: {told} ({kind})") from error
        except DatabaseError as error:
            if str(error.orig) not in {"SQLITE_NOTADB", "SQLITE_CORRUPT", "file is not a database"}:
                raise
            raise GovernError("The file of the database is damaged. Bring a backup back: govern restore") from error
        finally:
            db.session.remove()
            db.engine.dispose()


def mode_of(env: Mapping[str, str], folder: Path | None = None) -> str:
    """DEMO when the folder holds a demonstration and nothing else is asked for: its commands need no secret then."""
    is_demo = ((folder or Path(env.get("GOVERN_INSTANCE", "instance"))) / "demo.key").exists()
    return env.get("GOVERN_MODE", config.DEMO if is_demo else config.PRODUCTION)


def revisions() -> tuple[str | None, str]:
    """(version of the database, version this program needs); the first None while there are no tables."""
    # Every migration's file begins with its version. Alembic would cost each server that asks 12 MB.
    needed = max(file.stem.partition("_")[0] for file in (config.MIGRATIONS / "versions").glob("*.py"))
    if db.engine.dialect.name == "sqlite" and not Path(str(db.engine.url.database)).exists():
        return None, needed
    with database.short_read() as connection:
        if not inspect(connection).has_table("alembic_version"):
            return None, needed
        return connection.scalar(text("SELECT version_num FROM alembic_version")), needed


def require_version() -> None:
    """RuleBrokenError while the database is missing or was made by another version of this program."""
    there, needed = revisions()
    if there is None:
        raise RuleBrokenError("There is no database yet. Make one with: govern setup")
    if there != needed:
        todo = "Run: govern upgrade" if there < needed else "Install the newer version of Govern that made it."
        raise RuleBrokenError(f"The database has version {there}, this program needs {needed}. {todo}")


def _make_private_file() -> None:
    """SQLite would make its file readable by everybody on the machine; what lies beside it takes the same rights."""
    if db.engine.dialect.name == "sqlite" and (name := db.engine.url.database):
        Path(name).touch(mode=0o600, exist_ok=True)


def migrate_database(app: Flask, lost: Collection[str] = ()) -> None:
    """Bring the database to the newest version; every migration goes through here. ``lost``: keys to replace.

    WrongKeyError when the keys are not those of the database: the tables are migrated then, and nothing is recorded.
    """
    from flask_migrate import upgrade as run_migrations

    from govern.finance.banking.queries.invariants import check_misread
    from govern.finance.dues.actions.accounts import carry_over
    from govern.services.audit.actions import note_keys, replace_keys
    from govern.services.audit.handlers import enter_as_found
    from govern.services.documents.actions import fix_earlier_documents

    database.set_mode(database.WRITE)  # whatever this process did before
    with opened(app):
        _make_private_file()
        there, needed = revisions()
        if there is not None and there > needed:
            require_version()
        run_migrations(directory=str(config.MIGRATIONS))
        _check_columns()
        if lost:
            replace_keys(COMMAND_LINE, lost)
        note_keys()
        enter_as_found()
        corrected = carry_over()
        fix_earlier_documents()
        if there not in {None, needed}:
            corrected = [*corrected, *check_misread().notes]
        db.session.commit()
    for line in corrected:
        click.echo(line)


def _check_columns() -> None:
    """RuleBrokenError where the database is of this version by name, but was made by one that was never published."""
    there = inspect(db.engine).get_multi_columns()
    missing = [
        f"{table.name}.{column.name}"
        for table in Model.metadata.sorted_tables
        for column in table.columns
        if column.name not in {one["name"] for one in there.get((None, table.name), [])}
    ]
    if missing:
        raise RuleBrokenError(
            f"The database lacks {', '.join(missing)}: an unpublished version of Govern made it. "
            "Restore a backup of a published version."
        )


@click.command()
@click.option("--port", default=8000, show_default=True, type=click.IntRange(1, 65535))
@click.option("--instance", default=None, help="Folder for the database and keys (default: ./instance).")
def demo(port: int, instance: str | None) -> None:
    """Seed the story of the Aurel Coast Health Cluster when empty, and serve it on this machine."""
    from govern.cli.serving import serve_demo

    # Links in the demo's mails lead to where it is served.
    app = make_app(mode=config.DEMO, instance=instance, origin=f"http://127.0.0.1:{port}")
    click.echo(f"The demo keeps its files in {app.config['GOVERN'].instance}; the first start writes its story there.")
    migrate_database(app)
    serve_demo(app, port)


@click.command()
@click.option("--host", default="127.0.0.1", show_default=True)
@click.option("--port", default=8000, show_default=True, type=click.IntRange(1, 65535))
def serve(host: str, port: int) -> None:
    """Serve the cluster in production (one process; behind a proxy that speaks HTTPS)."""
    from govern.cli.serving import serve_production

    # Whatever GOVERN_MODE says: a demonstration is never served to others, and no key of one is made here.
    serve_production(make_app(mode=config.PRODUCTION), host, port)
