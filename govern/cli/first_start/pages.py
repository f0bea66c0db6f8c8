"""The pages of the first start, and the small application that serves them without a database."""

import multiprocessing
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import Context
from ctypes import c_bool
from http import HTTPStatus
from secrets import compare_digest, token_hex, token_urlsafe

import structlog
from flask import Blueprint, Flask, abort, current_app, redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_login import LoginManager
from flask_wtf.csrf import generate_csrf
from werkzeug.exceptions import HTTPException, RequestEntityTooLarge
from werkzeug.middleware.proxy_fix import ProxyFix
from werkzeug.wrappers import Response

from govern import config, database
from govern.app import choose_locale
from govern.cli.first_start.forms import AdministratorForm, FoundingForm, RestoreForm
from govern.cli.first_start.installation import Installation
from govern.cli.first_start.uploads import LARGEST_BACKUP, restore_upload
from govern.cli.restore import FlawedCopyError
from govern.extensions import babel, db, htmx
from govern.kernel import clock
from govern.kernel.actor import Capacity
from govern.kernel.catalogues import languages
from govern.kernel.conventions import currency_of
from govern.kernel.countries import country_names, country_of_zone
from govern.kernel.errors import GovernError, InputError
from govern.kernel.writing import MEGABYTE
from govern.people.accounts.forms import secret
from govern.people.accounts.keys import hash_password
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.routes.session import candidate_of, first_step_done
from govern.people.accounts.rules.sign_in import SHORTEST_PASSWORD
from govern.web import access, assets, formats, headers, markdown, pages, shell
from govern.web.access import public
from govern.web.choices import SelectChoice
from govern.web.forms import prefilled, text_value
from govern.web.pages import page
from govern.web.transaction import take_files
from govern.web.typed import TypedRequest

HOLDER = "Whoever holds the link that the server printed may set Govern up"
bp = Blueprint("first_start", __name__)
log = structlog.get_logger()


class FirstStart:
    """The one-time link, shared by the processes of the server. Its secret is stored nowhere, so it ends with them."""

    def __init__(self, installation: Installation) -> None:
        self.installation = installation
        self.path = f"/start/{token_urlsafe(24)}"
        processes = multiprocessing.get_context("fork")
        self.is_used = processes.RawValue(c_bool)
        self._lock = processes.Lock()

    @contextmanager
    def turn(self) -> Iterator[None]:
        """Take one step at a time: a button that is pressed twice must not found twice."""
        with self._lock:
            Context().run(self.installation.catch_up)
            yield

    def owns(self, path: str) -> bool:
        beginning = path[: len(self.path)]
        return compare_digest(beginning.encode(), self.path.encode())


def create_first_start_app(first_start: FirstStart) -> Flask:
    settings = first_start.installation.settings
    app = Flask(__name__, root_path=str(config.ROOT), static_folder=None)
    app.request_class = TypedRequest
    app.config.update(
        GOVERN=settings,
        FIRST_START=first_start,
        SECRET_KEY=token_hex(32),
        SESSION_COOKIE_NAME="govern-first-start",
        SESSION_COOKIE_SAMESITE="Lax",
        SESSION_COOKIE_SECURE=settings.https,
        WTF_CSRF_TIME_LIMIT=None,
        MAX_CONTENT_LENGTH=MEGABYTE,
    )
    LoginManager(app).user_loader(lambda _token: None)  # the frame of a page asks who is signed in
    htmx.init_app(app)
    babel.init_app(app, locale_selector=choose_locale)
    app.jinja_env.globals["csrf_token"] = generate_csrf
    for part in (shell, assets, formats, markdown, headers, pages):
        part.init_app(app)
    app.register_blueprint(bp, url_prefix=first_start.path)
    app.register_error_handler(HTTPException, _not_set_up)
    app.register_error_handler(RequestEntityTooLarge, _too_large)
    app.register_error_handler(Exception, _broken)
    if behind := settings.proxies:
        app.wsgi_app = ProxyFix(app.wsgi_app, x_for=behind, x_proto=behind, x_host=behind)  # type: ignore[method-assign]
    access.seal(app)
    return app


def _first_start() -> FirstStart:
    first_start: FirstStart = current_app.config["FIRST_START"]
    return first_start


def _not_set_up(_error: Exception) -> Response:
    if _first_start().installation.app is not None:
        return redirect("/", code=303)
    if request.path == "/health":
        # A container that waits for its first administrator is well, and must not be restarted for it.
        return Response("ok: not set up yet\n", mimetype="text/plain")
    return page("first_start/not_set_up.html", status=HTTPStatus.SERVICE_UNAVAILABLE)


def _too_large(_error: Exception) -> Response:
    form = RestoreForm(formdata=None)
    form.form_errors = [_("The file is too large")]
    return _restore_page(form, status=HTTPStatus.REQUEST_ENTITY_TOO_LARGE)


def _broken(error: Exception) -> Response:
    log.error("first start failed", exc_info=error)
    return page("first_start/failed.html", status=HTTPStatus.INTERNAL_SERVER_ERROR)


@bp.route("", methods=["GET", "POST"])
@public(HOLDER)
def found() -> Response:
    """Found the cluster, and lead its administrator on to the mail server."""
    installation = _first_start().installation
    with _first_start().turn():
        if installation.app is not None:
            return redirect(url_for(".sign_in"), code=303)
        form = prefilled(FoundingForm, locale=str(get_locale()))
        form.locale.choices = languages()
        if form.validate_on_submit():
            try:
                _found(form)
            except GovernError as refused:
                form.form_errors = [str(refused)]
            else:
                (user_id,) = installation.list_administrators()
                return _let_in(user_id, "installation.mail")
        zones = {zone: country_of_zone(zone) for zone in clock.list_zones()}
        currencies = {country: currency_of(country, clock.now().date()) for country in country_names()}
        return page("first_start/found.html", form=form, zones=zones, currencies=currencies, shortest=SHORTEST_PASSWORD)


def _found(form: FoundingForm) -> None:
    profile = {
        "name": text_value(form.cluster),
        "country": form.chosen_country,
        "zone": text_value(form.zone),
        "currency": text_value(form.currency),
        "locale": text_value(form.locale),
    }
    # As a command would: without this request, whose addresses and language are not the cluster's.
    Context().run(
        _first_start().installation.found,
        profile,
        email=text_value(form.email).lower(),
        name=text_value(form.name),
        password_hash=hash_password(secret(form.password)),
    )


@bp.route("/restore", methods=["GET", "POST"])
@public(HOLDER)
def restore() -> Response:
    """Restore an uploaded backup. If the browser gives up waiting, the link still leads on afterwards."""
    installation = _first_start().installation
    take_files(LARGEST_BACKUP)
    with _first_start().turn():
        if installation.app is not None:
            return redirect(url_for(".sign_in"), code=303)
        form = RestoreForm()
        if not form.validate_on_submit():
            return _restore_page(form)
        try:
            restore_upload(installation, form.file.data, secret(form.recovery_key), accept_flaws=form.accept_flaws.data)
        except FlawedCopyError as flawed:
            form.form_errors = [_("This backup failed the check. Nothing was restored.")]
            return _restore_page(form, flaws=flawed.faults[1:])
        except InputError as refused:
            form.form_errors = [_("Nothing was restored."), *refused.faults]
            return _restore_page(form)
        except GovernError as refused:
            form.form_errors = [str(refused)]
            return _restore_page(form)
    return redirect(url_for(".sign_in"), code=303)


def _restore_page(form: RestoreForm, *, flaws: list[str] | None = None, status: int = HTTPStatus.OK) -> Response:
    return page("first_start/restore.html", form=form, status=status, flaws=flaws, largest=LARGEST_BACKUP)


@bp.route("/sign-in", methods=["GET", "POST"])
@public(HOLDER)
def sign_in() -> Response:
    """Sign an administrator of a restored copy in, to confirm it."""
    first_start = _first_start()
    installation = first_start.installation
    with first_start.turn():
        if installation.app is None:
            return redirect(url_for(".found"), code=303)
        if first_start.is_used.value or not installation.awaits_administrator():
            abort(HTTPStatus.GONE)
        administrators = installation.list_administrators()
        form = AdministratorForm()
        form.person.choices = [SelectChoice(key, name) for key, name in administrators.items()]
        if form.validate_on_submit():
            return _let_in(form.person.data, "installation.confirm_restore")
        return page("first_start/restored.html", form=form, administrators=administrators)


def _let_in(user_id: int, endpoint: str) -> Response:
    """Use the link up, and answer as Govern itself does a sign-in: whoever has a second step is asked for it."""
    first_start = _first_start()
    app = first_start.installation.app
    if app is None:
        abort(HTTPStatus.NOT_FOUND)
    with app.request_context(request.environ), database.in_mode(database.WRITE):
        candidate = candidate_of(get_user(user_id))
        response = first_step_done(candidate, method="link", next_url=url_for(endpoint), capacity_key=Capacity.STAFF)
        db.session.commit()
        first_start.is_used.value = True
        return app.process_response(app.make_response(response))
