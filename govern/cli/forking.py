"""Load once, before a server forks, what each of its processes would otherwise load for itself."""

from babel import Locale
from flask import Flask
from sqlalchemy import select
from sqlalchemy.orm import configure_mappers

from govern import database
from govern.extensions import db
from govern.kernel import memory
from govern.kernel.catalogues import catalogue
from govern.services.cluster.models import Cluster


def prepare_to_fork(app: Flask | None) -> None:
    """Call this before the first fork. ``app`` is None while there is no cluster.

    A search for garbage writes to every object that it visits. After a fork it would copy nearly all shared memory.
    """
    memory.trim()  # first, so that what follows takes the place of what the start left over
    configure_mappers()
    if app is not None:
        _read_language_of_cluster(app)
    memory.settle()


def _read_language_of_cluster(app: Flask) -> None:
    with app.app_context():
        with database.short_read() as connection:
            language = connection.scalar(select(Cluster.locale))
        # A connection to SQLite does not survive a fork. One to PostgreSQL stays: it shows that the server runs.
        if db.engine.dialect.name == "sqlite":
            db.engine.dispose()
    if language:
        catalogue(language)
        Locale.parse(language).get_display_name()  # this loads its formats of dates and numbers
