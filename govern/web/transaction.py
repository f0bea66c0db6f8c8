"""One request, one transaction: unsafe method and success commit, everything else rolls back.

The commit happens inside ``dispatch_request``, where Flask still maps errors to answers: a constraint that fails at
commit becomes a clear page, never a success shown for something that was not stored.
"""

from collections.abc import Callable
from typing import Any

from flask import Flask, current_app, request, session
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import database
from govern.extensions import db
from govern.web.first_requests import FirstRequests
from govern.web.template_cache import TemplateCache
from govern.web.template_loader import TemplateLoader
from govern.web.typed import TypedRequest

SAFE = frozenset({"GET", "HEAD", "OPTIONS"})
FIRST_ERROR = 400
FLASHES = "_flashes"
"""Where the cookie holds the messages for the next page."""
BESIDE_FILES = 512 * 1024
"""Bytes of a form beside its files. Less than a megabyte, so that a refusal names the same limit as the form."""


class UnreadableError(Exception):
    """A request that no browser sends and no database stores; the message is shown."""


class GovernApp(Flask):
    """Flask whose dispatch ends the request's transaction."""

    request_class = TypedRequest
    # Jinja would keep only 400 templates in memory, and Govern has more.
    jinja_options = {"cache_size": -1, "bytecode_cache": TemplateCache()}  # noqa: RUF012 - Flask's own attribute

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self._first_requests = FirstRequests()

    def create_global_jinja_loader(self) -> TemplateLoader:
        return TemplateLoader(self)

    def dispatch_request(self) -> Response:
        """Run the view in its transaction. If that fails, drop what the view has announced for the next page."""
        if request.method in SAFE:
            with self._first_requests.after_the_first(request.endpoint or ""):
                return self._dispatch_and_end()
        earlier = list(session.get(FLASHES, ()))
        try:
            return self._dispatch_and_end()
        except Exception:
            if session.get(FLASHES, []) != earlier:
                session[FLASHES] = earlier
            raise

    def _dispatch_and_end(self) -> Response:
        """Run the view, then commit or roll back."""
        response = self.make_response(super().dispatch_request())
        if not db.session.registry.has():
            return response
        if request.method not in SAFE and response.status_code < FIRST_ERROR:
            db.session.commit()
            return response
        if request.method in SAFE and response.status_code < FIRST_ERROR and db.session().in_transaction():
            database.end_reading()
        db.session.rollback()
        return response


def reads_first[View: Callable[..., Any]](view: View) -> View:
    """Declare a view that reads a file, sent now or earlier: it holds no write lock until ``start_writing``."""
    vars(view)["reads_first"] = True
    return view


def take_files(size: int) -> None:
    """Let this request bring files of ``size`` bytes together; to be said before anything reads its body."""
    request.max_content_length = size + BESIDE_FILES


def release() -> None:
    """Roll back and free the write lock, before slow work or after a refusal. A view that reads first reads again."""
    db.session.rollback()
    if _reads_first():
        database.set_mode(database.READ_FIRST)


def _reads_first() -> bool:
    return request.method not in SAFE and hasattr(current_app.view_functions.get(request.endpoint or ""), "reads_first")


def _holds_nul() -> bool:
    """PostgreSQL knows no NUL character; here, beside the choice of mode, because every hook costs a ballot time."""
    return b"%00" in request.query_string or "\x00" in request.path


def init_app(app: Flask) -> None:
    """Choose reading or writing before anything touches the database, and refuse what cannot be stored."""

    @app.before_request
    def choose_mode() -> None:
        if _holds_nul():
            raise UnreadableError(_("A field contains a character that cannot be saved. Remove it and try again."))
        if request.method in SAFE:
            database.set_mode(database.READ)
        elif _reads_first():
            database.set_mode(database.READ_FIRST)
        else:
            database.set_mode(database.WRITE)
        if request.method not in SAFE:
            # Under a server that does not buffer, one slow phone would otherwise hold the write lock.
            request.get_data(parse_form_data=True)
