"""What ``govern run`` finds in the instance folder, and the two ways to put a cluster there."""

import os
import threading
from collections.abc import Callable, Mapping
from ctypes import c_bool
from multiprocessing.sharedctypes import RawValue
from pathlib import Path
from secrets import token_hex

import click
from flask import Flask
from sqlalchemy import inspect, text

from govern import config, database
from govern.app import create_bare_app
from govern.cli import databases
from govern.cli.application import make_app, mode_of, opened
from govern.cli.copies import DATABASE_VARIABLE, SECRET_VARIABLE
from govern.cli.founding import add_cluster
from govern.cli.migrating import revisions
from govern.cli.restore import restore_backup
from govern.cli.upgrading import upgrade_database
from govern.cli.work import announce_worker
from govern.extensions import db
from govern.kernel.actor import Role
from govern.kernel.errors import GovernError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.queries import awaits_confirmation
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import today_here


class Installation:
    """The installation that this process runs. ``app`` is None until it has a cluster.

    ``on_ready`` is called with the application, in each process that makes one.
    """

    def __init__(self, port: int, on_ready: Callable[[Flask], object]) -> None:
        if mode_of(os.environ) != config.PRODUCTION:
            raise config.SettingsError(
                "This is the demo, which is only served on this machine. Start it with: govern demo\n"
                "For a real cluster, name another folder with GOVERN_INSTANCE."
            )
        self.own_origin = f"http://127.0.0.1:{port}"
        self.on_ready = on_ready
        self._is_started = RawValue(c_bool)  # shared with the processes that are forked from this one
        self._loading = threading.Lock()
        self.app: Flask | None = None
        # The lasting secret is made with the cluster, or comes with the backup.
        stand_ins = {SECRET_VARIABLE: token_hex(32), "GOVERN_ORIGIN": self.own_origin}
        self.settings = config.load(stand_ins | config.with_file(os.environ))
        self.settings.instance.mkdir(parents=True, exist_ok=True, mode=0o700)

    def start_if_founded(self) -> None:
        if self._has_cluster():
            self._start()

    def _has_cluster(self) -> bool:
        """Look into a database of any version. RuleBrokenError where it seems to be the wrong one."""
        with opened(create_bare_app(self.settings)):
            if revisions()[0] is None:
                self._check_unused()
                return False
            with database.short_read() as connection:
                # People count too: deleting the cluster's row must not let anybody found it again.
                return any(
                    connection.scalar(text(f'SELECT count(*) FROM "{table}"'))  # noqa: S608 - our own names
                    for table in (Cluster.__tablename__, User.__tablename__)
                )

    def _check_unused(self) -> None:
        """Refuse to offer a fresh start where a cluster has lost its database, or the database is another's."""
        place = databases.without_password(self.settings.database_url)
        if (self.settings.instance / "signing.key").exists() or (self.settings.instance / "audit.key").exists():
            raise RuleBrokenError(
                f"{self.settings.instance} holds the keys of a cluster, but there is no cluster in {place}. "
                f"Check {DATABASE_VARIABLE}. To restore a backup or start again, use an empty folder."
            )
        if db.engine.dialect.name == "postgresql" and inspect(db.engine).get_table_names():
            raise RuleBrokenError(f"{place} holds tables that are not Govern's. Use an empty database.")

    def _store_address(self) -> None:
        """Keep the first address that the environment gives, for commands, backups and a start without it."""
        instance = self.settings.instance
        given = os.environ.get("GOVERN_ORIGIN")
        is_stored = "GOVERN_ORIGIN" in config.read_file(instance / config.FILE)
        # Govern's own address is not kept, so that it goes on following --port.
        if is_stored or not given or given == self.own_origin:
            return
        config.store(instance, {"GOVERN_ORIGIN": given, "GOVERN_PROXIES": str(self.settings.proxies)})

    def _start(self) -> None:
        self._store_address()
        app = self._make_app()
        upgrade_database(app)
        # The first pages are served before the worker begins.
        with opened(app):
            announce_worker(app)
        self._use(app)
        self._is_started.value = True

    def catch_up(self) -> None:
        """Load the cluster if another process of this server has founded or restored it."""
        with self._loading:
            if self.app is None and self._is_started.value:
                self._use(self._make_app())

    def _make_app(self) -> Flask:
        if "GOVERN_ORIGIN" not in config.with_file(os.environ):
            # In the environment, so that the emails of the nightly backup lead here too.
            os.environ["GOVERN_ORIGIN"] = self.own_origin
        return make_app()

    def _use(self, app: Flask) -> None:
        self.on_ready(app)
        self.settings = app.config["GOVERN"]
        self.app = app

    def found(self, profile: Mapping[str, str], *, email: str, name: str, password_hash: str) -> None:
        """Found the cluster with its first administrator, and start it."""
        self._check_still_empty()
        if SECRET_VARIABLE not in config.with_file(os.environ):
            config.store(self.settings.instance, {SECRET_VARIABLE: token_hex(32)})
        app = make_app()
        upgrade_database(app)
        with opened(app):
            user = add_cluster(profile, email=email, person=name)
            user.password_hash = password_hash
            db.session.commit()
        self._start()

    def restore(self, file: Path, recovery_key: str, *, accept_flaws: bool) -> None:
        """Restore a backup and start it. Errors as ``restore_backup``."""
        self._check_still_empty()
        # What force sets aside here is settings, or the empty tables of a founding that was interrupted.
        restore_backup(file, recovery_key, force=True, accept_flaws=accept_flaws)
        opened_at = self.settings.origin
        try:
            self._start()
        except (GovernError, config.SettingsError) as error:
            raise RuleBrokenError(
                _("The backup has been restored, but Govern cannot start with it. %(reason)s", reason=str(error))
            ) from error
        if self.settings.origin != opened_at:
            click.echo(f"Its emails link to {self.settings.origin}, as before. For another address, set GOVERN_ORIGIN.")

    def _check_still_empty(self) -> None:
        if self._has_cluster():
            raise RuleBrokenError(_("A cluster has already been set up here. Stop Govern and start it again."))

    def awaits_administrator(self) -> bool:
        """Tell whether there is no cluster yet, or a restored one that nobody has confirmed."""
        if self.app is None:
            return True
        with self.app.app_context():
            return awaits_confirmation()

    def list_administrators(self) -> dict[int, str]:
        """Return the names of today's administrators by their ids."""
        if self.app is None:
            return {}
        with self.app.app_context(), database.in_mode(database.READ):
            return {user.id: user.name for user in list_holders({Role.ADMIN}, today_here())}
