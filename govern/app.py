"""The application factory."""

from collections.abc import Sequence
from datetime import tzinfo

from flask import Flask, current_app, has_app_context, request
from flask_login import current_user
from werkzeug.middleware.proxy_fix import ProxyFix

from govern import areas, config, database
from govern.config import Settings
from govern.database.deferred import watch_commits
from govern.extensions import Migrations, babel, csrf, db, htmx, login_manager
from govern.features import FEATURES, Package
from govern.finance.invoices.queries.wording import sends_notices
from govern.kernel.catalogues import SOURCE
from govern.kernel.clock import zone_of
from govern.kernel.local_country import country_found_by
from govern.kernel.local_time import zone_found_by, zone_here
from govern.kernel.payment_notices import notices_known_by
from govern.kernel.writing import MEGABYTE
from govern.people.accounts.rules.sign_in import SESSION_LIFETIME
from govern.services.audit.handlers import watch_session
from govern.services.cluster.queries import find_chosen_country, find_zone
from govern.services.deletions.handlers import watch_keys
from govern.web import (
    access,
    acting,
    assets,
    converters,
    errors,
    formats,
    headers,
    logs,
    markdown,
    pages,
    shell,
    transaction,
)
from govern.web.language import language_asked_for

SIZE_LIMIT = 8 * MEGABYTE + transaction.BESIDE_FILES
_ZONE_KEY = "govern.zone"


def create_app(settings: Settings | None = None, *, features: Sequence[Package] = FEATURES) -> Flask:
    """Build the application; RuntimeError if a route lacks an access rule, SettingsError if a setting is missing.

    ``features`` are the optional packages to include: some of ``FEATURES``, and any ``Feature`` of your own.
    """
    logs.configure()
    chosen = settings or config.load()
    app = transaction.GovernApp(__name__, static_folder=None, instance_path=str(chosen.instance))
    app.config.update(_flask_config(chosen))
    db.init_app(app)
    app.extensions["migrate"] = Migrations(str(config.MIGRATIONS))
    for extension in (login_manager, csrf, htmx):
        extension.init_app(app)
    babel.init_app(app, locale_selector=choose_locale, timezone_selector=zone_here)
    zone_found_by(_find_zone)
    country_found_by(_find_country)
    notices_known_by(_sends_notices)
    with app.app_context():
        database.prepare(db.engine)
    watch_commits()  # first, so that the log sees what deferred calls change
    watch_session()
    watch_keys()
    for part in (transaction, acting, shell, assets, formats, markdown, headers, errors, converters):
        part.init_app(app)
    areas.init_app(app, features)
    pages.init_app(app)
    if behind := chosen.proxies:  # only then: the sender of these headers would choose its own address
        app.wsgi_app = ProxyFix(app.wsgi_app, x_for=behind, x_proto=behind, x_host=behind)  # type: ignore[method-assign]
    access.seal(app)
    return app


def create_bare_app(settings: Settings) -> Flask:
    """Build an application that can only look into the database. It spares the time and memory of all the routes."""
    app = Flask(__name__, static_folder=None, instance_path=str(settings.instance))
    app.config.update(_flask_config(settings))
    db.init_app(app)
    with app.app_context():
        database.prepare(db.engine)
    return app


def _flask_config(settings: Settings) -> dict[str, object]:
    # An error's text goes to the log, and the values of a refused statement may be a ballot or a token.
    engine_options: dict[str, object] = {"hide_parameters": True}
    # Beyond the size of the pool, each request would open a connection of its own and close it again.
    engine_options["pool_size"] = config.THREADS
    if settings.database_url.startswith("sqlite"):
        engine_options["poolclass"] = database.PoolByMode
    return {
        "GOVERN": settings,
        "SECRET_KEY": settings.secret_key,
        "SQLALCHEMY_DATABASE_URI": settings.database_url,
        "SQLALCHEMY_ENGINE_OPTIONS": engine_options,
        "TESTING": settings.mode == "test",
        # The prefix makes browsers refuse the cookie from another host or over plain HTTP.
        "SESSION_COOKIE_NAME": "__Host-govern" if settings.https else "govern",
        "SESSION_COOKIE_HTTPONLY": True,
        "SESSION_COOKIE_SAMESITE": "Lax",
        "SESSION_COOKIE_SECURE": settings.https,
        "SESSION_REFRESH_EACH_REQUEST": False,
        "PERMANENT_SESSION_LIFETIME": SESSION_LIFETIME,
        "WTF_CSRF_TIME_LIMIT": None,
        "MAX_CONTENT_LENGTH": SIZE_LIMIT,
        "MAX_FORM_PARTS": 12_200,  # each cell of a budget's draft is one
        "MAX_FORM_MEMORY_SIZE": 2 * MEGABYTE,  # the longest standard may be pasted
        "SIGN_IN_ENDPOINT": "accounts.sign_in",
    }


def choose_locale() -> str:
    """Return the language of the person who is signed in, or else the one that the browser asks for."""
    if current_user and current_user.is_authenticated:
        return str(current_user.locale)
    if not request:
        return SOURCE
    return language_asked_for(request)


def _has_database() -> bool:
    # The pages of the first start are an application of their own, without a database.
    return has_app_context() and "sqlalchemy" in current_app.extensions


def _find_country() -> str:
    return find_chosen_country() if _has_database() else ""


def _sends_notices() -> bool:
    return _has_database() and sends_notices()


def _find_zone() -> tzinfo | None:
    if not _has_database():
        return None
    if not request:
        return find_zone()
    # A page may show hundreds of times. The application context is no place for this: it can outlive a change of zone.
    kept = request.environ
    if _ZONE_KEY not in kept:
        kept[_ZONE_KEY] = zone_of(current_user.cluster.zone) if current_user.is_authenticated else find_zone()
    zone: tzinfo | None = kept[_ZONE_KEY]
    return zone
