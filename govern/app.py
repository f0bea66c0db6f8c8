"""The application factory."""

from collections.abc import Sequence
from datetime import tzinfo
from types import ModuleType

from flask import Flask, request
from flask_login import current_user
from werkzeug.middleware.proxy_fix import ProxyFix

from govern import areas, config, database
from govern.config import Settings
from govern.extensions import Migrations, babel, csrf, db, htmx, login_manager
from govern.features import FEATURES
from govern.kernel.catalogues import SOURCE, languages
from govern.kernel.clock import zone_of
from govern.kernel.writing import MEGABYTE
from govern.people.accounts.rules import SESSION_LIFETIME
from govern.services.audit.handlers import watch_session
from govern.web import access, acting, assets, errors, formats, headers, logs, markdown, pages, shell, transaction

SIZE_LIMIT = 8 * MEGABYTE + transaction.BESIDE_FILES


def create_app(settings: Settings | None = None, *, features: Sequence[ModuleType] = FEATURES) -> Flask:
    """Build the application; RuntimeError if a route lacks an access rule, SettingsError if a setting is missing.

    ``features``: the areas others do without that are to be there.
    """
    logs.configure()
    chosen = settings or config.load()
    app = transaction.GovernApp(__name__, static_folder=None, instance_path=str(chosen.instance))
    app.config.update(_flask_config(chosen))
    db.init_app(app)
    app.extensions["migrate"] = Migrations(str(config.MIGRATIONS))
    for extension in (login_manager, csrf, htmx):
        extension.init_app(app)
    babel.init_app(app, locale_selector=_locale, timezone_selector=_zone)
    with app.app_context():
        database.prepare(db.engine)
    watch_session()
    for part in (transaction, acting, shell, assets, formats, markdown, headers, errors):
        part.init_app(app)
    areas.init_app(app, features)
    pages.init_app(app)
    if behind := chosen.proxies:  # only then: the sender of these headers would choose its own address
        app.wsgi_app = ProxyFix(app.wsgi_app, x_for=behind, x_proto=behind, x_host=behind)  # type: ignore[method-assign]
    access.seal(app)
    return app


def _flask_config(settings: Settings) -> dict[str, object]:
    in_file = settings.database_url.startswith("sqlite")
    return {
        "GOVERN": settings,
        "SECRET_KEY": settings.secret_key,
        "SQLALCHEMY_DATABASE_URI": settings.database_url,
        # An error's text goes to the log; the values of a refused statement may be a ballot or a token.
        # A connection that ended with its server is noticed before a request uses it; a file does not restart.
        "SQLALCHEMY_ENGINE_OPTIONS": {
            "hide_parameters": True,
            **({"poolclass": database.PoolByMode} if in_file else {"pool_pre_ping": True}),
        },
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
        "MAX_FORM_PARTS": 5000,  # each cell of a budget's draft is one
        "SIGN_IN_ENDPOINT": "accounts.sign_in",
    }


def _locale() -> str:
    if current_user and current_user.is_authenticated:
        return str(current_user.locale)
    if request and request.args.get("lang") in languages():
        return request.args["lang"]
    return request.accept_languages.best_match(languages()) or SOURCE if request else SOURCE


def _zone() -> tzinfo:
    # The zone itself: from a name Flask-Babel would make one by rules of its own.
    return zone_of(current_user.cluster.zone if current_user and current_user.is_authenticated else "UTC")
