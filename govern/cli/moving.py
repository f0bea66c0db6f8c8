"""``govern move``: take a stopped installation from SQLite to PostgreSQL.

The settings change last, and the old file keeps its record. So an interrupted move leaves the installation as it was.
"""

import os
from dataclasses import replace

import click
from flask import Flask
from psycopg import sql
from psycopg.errors import InsufficientPrivilege
from sqlalchemy import make_url
lazy from flask_migrate import upgrade

from govern import config, database
from govern.cli import databases, table_copy
from govern.cli.application import COMMAND_LINE, make_app, opened
from govern.cli.copies import DATABASE_VARIABLE, list_flaws
from govern.cli.locks import nothing_running
from govern.cli.migrating import require_database
from govern.database.old_database import note_old_database
from govern.extensions import db
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.actions import record
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from govern.voting.secret_ballots.queries.exposure import has_sealed_ballots
lazy from govern.app import create_app

# This table marks a database that a move has begun to fill. Only such a database is ever emptied again.
UNFINISHED = "govern_unfinished_move"
TABLES = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
FUNCTIONS = """
    SELECT function.oid::regprocedure::text FROM pg_proc function
    WHERE function.pronamespace = 'public'::regnamespace
    AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = function.oid AND deptype = 'e')
"""
AS_BEFORE = "Nothing was moved: Govern still uses its SQLite file."


@click.command()
@click.option("--to", "address", required=True, help="An empty database: postgresql://USER:PASSWORD@localhost/NAME")
def move(address: str) -> None:
    """Copy the installation from SQLite into an empty PostgreSQL database, and use that from now on.

    Stop Govern first. The settings change only when every table is equal and the record passes the check.
    """
    app = make_app()
    settings: config.Settings = app.config["GOVERN"]
    target = _read_target(address)
    with opened(app):
        source = _check_source()
    _check_target(target)

    with nothing_running(source, settings.instance):
        rows = _fill_and_prove(app, target)
        with target.connect() as connection:
            connection.execute(sql.SQL("DROP TABLE {}").format(sql.Identifier(UNFINISHED)))
        config.store(settings.instance, {DATABASE_VARIABLE: address})
        note_old_database(settings.instance, source.path)

    click.echo(f"Moved {rows:,} rows. Every table is equal, and the record passes the check.")
    click.echo(f"Govern now uses {databases.without_password(address)}. Start it again, and make a backup.")
    click.echo(f"{source.path} is no longer used. Delete it when all works: no erasure of personal data reaches it.")


def _read_target(address: str) -> databases.PostgresDatabase:
    if not address.startswith(("postgresql://", "postgres://", "postgresql+psycopg://")):
        raise InputError("--to needs the address of a PostgreSQL database: postgresql://USER:PASSWORD@localhost/NAME")
    return databases.PostgresDatabase(make_url(config.database_url(address, config.ROOT)))


def _check_source() -> databases.SQLiteDatabase:
    """Return the installation's database, if it can be moved now."""
    source = databases.of_application()
    if not isinstance(source, databases.SQLiteDatabase):
        raise RuleBrokenError("This installation uses PostgreSQL already.")
    if os.environ.get(DATABASE_VARIABLE):
        raise RuleBrokenError(
            f"{DATABASE_VARIABLE} is set in the environment, which would override the new setting. Put that line into "
            f"{config.FILE} of the instance folder, remove it from the environment and your services, and try again."
        )
    require_database()
    return source


def _check_target(target: databases.PostgresDatabase) -> None:
    """Refuse a database that holds anything but an unfinished move, or that could not be backed up from here."""
    with target.connect() as connection:
        encoding = connection.info.parameter_status("server_encoding")
        tables = [name for (name,) in connection.execute(TABLES)]
        functions = connection.execute(FUNCTIONS).fetchall()
    if encoding != "UTF8":
        raise RuleBrokenError(f"That database stores text as {encoding}. Make one with: createdb -E UTF8 -T template0")
    if (tables or functions) and UNFINISHED not in tables:
        raise RuleBrokenError(f"The database {target.url.database} is not empty. Make a new one for Govern alone.")
    if misfit := target.find_misfit():
        if misfit.is_certain:
            raise RuleBrokenError(f"{misfit.text} {AS_BEFORE}")
        click.echo(misfit.text, err=True)


def _fill_and_prove(app: Flask, target: databases.PostgresDatabase) -> int:
    """Copy, compare and check; return the number of rows. After a failure the target holds none of them."""
    url = target.url.render_as_string(hide_password=False)
    new_app = create_app(replace(app.config["GOVERN"], database_url=url))
    with opened(app), database.in_mode(database.WRITE):
        # The worker would do this in its next round, but it is stopped.
        destroy_remains()
    with opened(app), database.in_mode(database.READ):
        # The old file would keep them beside the electors' names, and nothing would ever wipe it.
        if has_sealed_ballots():
            raise RuleBrokenError("A secret vote has sealed ballots. Move when it has been counted.")
        table_copy.check_nothing_unknown(db.session.connection())

    _begin_afresh(target)
    try:
        _make_tables(new_app)
        before = _copy(app, target)
        _prove(new_app, before)
    except RuleBrokenError as error:
        _begin_afresh(target)
        raise InputError([str(error), AS_BEFORE]) from error
    return sum(summary.rows for summary in before.values())


def _begin_afresh(target: databases.PostgresDatabase) -> None:
    """Remove what an earlier try left in the target, and mark it as unfinished."""
    with target.connect() as connection:
        for (name,) in connection.execute(TABLES).fetchall():
            connection.execute(sql.SQL("DROP TABLE {} CASCADE").format(sql.Identifier(name)))
        for (signature,) in connection.execute(FUNCTIONS).fetchall():
            connection.execute(sql.SQL("DROP FUNCTION IF EXISTS {} CASCADE").format(sql.SQL(signature)))
        try:
            connection.execute(sql.SQL("CREATE TABLE {} ()").format(sql.Identifier(UNFINISHED)))
        except InsufficientPrivilege:
            raise RuleBrokenError(
                "That user is not allowed to create tables there. Make it the owner of the database."
            ) from None


def _make_tables(new_app: Flask) -> None:
    click.echo("Making the tables.")
    with opened(new_app), database.in_mode(database.WRITE):
        upgrade(directory=str(config.MIGRATIONS))


def _copy(app: Flask, target: databases.PostgresDatabase) -> dict[str, table_copy.Summary]:
    """Copy all rows in one transaction, and return what the source holds."""
    click.echo("Copying.")
    with opened(app):
        with database.short_read() as source, target.connect() as connection:
            table_copy.copy_tables(source, connection)
        # It is read anew, so whatever another command wrote during the copy shows as a difference.
        with database.short_read() as source:
            return table_copy.summarise_tables(source)


def _prove(new_app: Flask, before: dict[str, table_copy.Summary]) -> None:
    """Compare every table and run the check; then enter the move in the log."""
    click.echo("Comparing and checking.")
    with opened(new_app), database.in_mode(database.READ):
        with database.short_read() as connection:
            after = table_copy.summarise_tables(connection)
        differing = [name for name in before if before[name] != after[name]]
        if differing:
            raise RuleBrokenError(f"These tables differ after the copy: {', '.join(differing)}.")

        flaws = list_flaws()
        if flaws:
            raise RuleBrokenError("\n".join([*flaws, "The record does not pass the check. Run: govern check"]))

        database.set_mode(database.WRITE)
        record(COMMAND_LINE, "database.moved", "backup", "postgresql")
        db.session.commit()
