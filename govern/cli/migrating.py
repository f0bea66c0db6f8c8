"""Which version the database has, and how it is brought to that of this program."""

from collections.abc import Collection
from pathlib import Path

import click
from flask import Flask
from sqlalchemy import inspect, text
from sqlalchemy.exc import DatabaseError
lazy from flask_migrate import upgrade

from govern import config, database
from govern.cli.application import COMMAND_LINE, opened
from govern.cli.baseline import load_baseline
from govern.cli.triggers import lacks_triggers, restore_triggers
from govern.database.old_database import check_not_moved
from govern.extensions import Model, db
from govern.kernel.errors import RuleBrokenError
lazy from govern.finance.banking.actions.upgrading import link_earlier_books
lazy from govern.finance.banking.queries.misread import check_misread
lazy from govern.finance.direct_debits.queries.upgrading import list_returned_debits
lazy from govern.finance.dues.actions.upgrading import carry_over
lazy from govern.finance.invoices.actions.billing import follow_cluster_name
lazy from govern.finance.ledger.actions.chart import seed_chart
lazy from govern.overview.handlers.search_texts import renew_search_texts
lazy from govern.services.audit.actions import note_keys, record, replace_keys
lazy from govern.services.audit.handlers import enter_as_found
lazy from govern.services.audit.queries.key_check import check_keys
lazy from govern.services.cluster.queries import find_cluster
lazy from govern.services.documents.actions.fixing import fix_earlier_documents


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
        raise RuleBrokenError("There is no database yet. Create one with: govern setup")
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
    database.set_mode(database.WRITE)  # whatever this process did before
    with opened(app):
        _make_private_file()
        there, needed = revisions()
        if there is not None and there > needed:
            # A newer Govern made this database, so this raises.
            require_version()
        reached = there
        if there is None and db.engine.dialect.name == "sqlite":
            load_baseline()
            reached, _needed = revisions()
        restored = []
        if reached != needed:  # finding nothing to do would take Alembic half a second and 12 MB at every start
            restored = _run_migrations(reached)
        if there is not None:
            _check_columns()
        # Wrong searchable texts are the only sign that one of their triggers is missing.
        renewed = renew_search_texts()
        if renewed or lacks_triggers():
            restored += restore_triggers(needed)

        # What follows needs the application's code, which a migration must not use: it never changes once merged.
        if lost:
            replace_keys(COMMAND_LINE, lost)
        note_keys()
        enter_as_found()
        if find_cluster() is not None:
            seed_chart(COMMAND_LINE)
        notes = _upgrade_finance()
        if renewed:
            notes.append(f"Texts added to the search index again: {renewed}.")
        if restored:
            record(COMMAND_LINE, "triggers.restored", "cluster", 1, after={"triggers": restored})
            notes.append(f"These triggers were missing or changed, and are restored: {', '.join(restored)}.")
        fix_earlier_documents()
        if follow_cluster_name(COMMAND_LINE):
            notes.append("New invoices now show the name in Settings > Profile. Change it in Settings > Billing.")
        was_upgraded = there not in {None, needed}
        if was_upgraded:
            notes += check_misread().notes
        db.session.commit()
    for note in notes:
        click.echo(note)


def _upgrade_finance() -> list[str]:
    """Derive what earlier versions did not store of members' accounts and of the bank. Return notes about it."""
    return [*carry_over(), *link_earlier_books(list_returned_debits)]


def _run_migrations(there: str | None) -> list[str]:
    """Run the migrations, all or none; return the triggers that had to be restored before they would run."""
    try:
        upgrade(directory=str(config.MIGRATIONS))
    except DatabaseError:
        # A migration that replaces a trigger fails where somebody has dropped it.
        restored = restore_triggers(there) if there else []
        if not restored:
            raise
        db.session.commit()
        upgrade(directory=str(config.MIGRATIONS))
        return restored
    return []


def _check_columns() -> None:
    """Refuse a database that is of this version by name, but was made by one that was never published."""
    columns_by_table = inspect(db.engine).get_multi_columns()
    missing = []
    for table in Model.metadata.sorted_tables:
        present = {column["name"] for column in columns_by_table.get((None, table.name), [])}
        missing += [f"{table.name}.{column.name}" for column in table.columns if column.name not in present]
    if missing:
        raise RuleBrokenError(
            f"The database lacks {', '.join(missing)}: an unpublished version of Govern made it. "
            "Restore a backup of a published version."
        )


def require_database() -> None:
    """GovernError unless the database is there, is of this version, and knows the keys of this machine."""
    check_not_moved(config.current())
    require_version()
    try:
        with database.in_mode(database.READ):
            check_keys()
    finally:
        db.session.rollback()
