"""Flask extensions, unbound."""

from typing import Any

from babel.support import NullTranslations
from flask_babel import Babel, Domain, get_locale
from flask_htmx import HTMX
from flask_login import LoginManager
from flask_sqlalchemy import SQLAlchemy
from flask_wtf import CSRFProtect
from sqlalchemy import MetaData
from sqlalchemy.orm import DeclarativeBase
lazy from flask_migrate import Migrate

from govern.kernel.payment_notices import cluster_words


class Model(DeclarativeBase):
    """Base of every table; the naming convention keeps constraint names equal on both databases."""

    metadata = MetaData(
        naming_convention={
            "pk": "pk_%(table_name)s",
            "uq": "uq_%(table_name)s_%(column_0_N_name)s",
            "ix": "ix_%(table_name)s_%(column_0_N_name)s",
            "fk": "fk_%(table_name)s_%(column_0_name)s_%(referred_table_name)s",
            "ck": "ck_%(table_name)s_%(constraint_name)s",
        }
    )


class Migrations:
    """What Flask-Migrate looks for in the application, made when a command asks: Alembic is 12 MB no server needs."""

    def __init__(self, directory: str) -> None:
        """``directory``: where the history lies."""
        self.db = db
        self.directory = directory
        self.configure_args = {"compare_type": True, "render_as_batch": True}

    @property
    def migrate(self) -> Any:
        return Migrate(db=db, directory=self.directory)


class PoDomain(Domain):
    """Translations from the ``.po`` files themselves, so that nothing has to be compiled."""

    def get_translations(self) -> NullTranslations:
        return cluster_words(str(get_locale()))


class PoBabel(Babel):
    """Flask-Babel with that domain."""

    domain_instance = PoDomain()


db = SQLAlchemy(model_class=Model, disable_autonaming=True)
login_manager = LoginManager()
# The token protects a session; binding it to an address would sign out every phone that changes networks.
login_manager.session_protection = None
csrf = CSRFProtect()
htmx = HTMX()
babel = PoBabel()
