"""Open one of Govern's views without a browser, as a given person. Its access rule applies as it always does."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import PurePosixPath
from typing import Any

from flask import Response, current_app, g, request
from flask_babel import force_locale
from werkzeug.http import parse_options_header

from govern import config, database
from govern.extensions import db
from govern.full_export.rules.contents import Download
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries.signed_in import SignedIn
from govern.services.cluster.queries import CLUSTER_COLUMNS, cluster_of
from govern.services.files.routes import NO_PDF
from govern.services.files.rules.exports import ExportFile
from govern.web.assets import asset

PRINT_STYLE = "document.css"


@contextmanager
def reading_as(actor: Actor) -> Iterator[None]:
    """Inside, the actor is signed in and reads the record as it was at one moment, in the cluster's language.

    Nothing can be written, and all that was loaded is let go at the end.
    """
    with database.in_mode(database.READ), current_app.app_context():
        if db.engine.dialect.name != "sqlite":
            db.session.connection(execution_options={"isolation_level": "REPEATABLE READ"})
        cluster = cluster_of(db.session.execute(db.select(*CLUSTER_COLUMNS)).one())
        # This is where Flask-Login keeps the person of a request.
        g._login_user = SignedIn(
            token="",
            session_id=0,
            actor=actor,
            roles=(actor,),
            capacities=(),
            cluster=cluster,
            locale=cluster.locale,
            theme="auto",
            signed_in_at=clock.now(),
            has_second_step=False,
            chosen=actor.capacity_key,
            stored_role=actor.capacity_key,
            method="export",
        )
        request_context = current_app.test_request_context(base_url=config.current().origin)
        with request_context, force_locale(cluster.locale):
            yield


def fetch_download(download: Download) -> ExportFile:
    """Return the file that the view sends, or raise what it raises. Call it inside ``reading_as``."""
    address = current_app.url_map.bind("").build(download.endpoint, download.values)
    response = _open(address)
    if response.location:
        if not response.location.endswith(NO_PDF):  # a paper that was taken away a moment ago
            raise NotFoundError
        response = _open(response.location)
    if response.mimetype == "text/html":
        return _page_to_print(download, response)
    _disposition, options = parse_options_header(response.headers["Content-Disposition"])
    name = options["filename"]
    if download.stem:
        name = download.stem + PurePosixPath(name).suffix
    with response:  # a large file comes as a stream
        return ExportFile(name, b"".join(response.iter_encoded()))


def _open(address: str) -> Response:
    with current_app.test_request_context(address, base_url=config.current().origin):
        if request.endpoint is None:
            raise LookupError(f"no view answers at {address}")
        # Not through the application's dispatch, which would end the transaction.
        view: Any = current_app.view_functions[request.endpoint]
        return current_app.make_response(view(**request.view_args or {}))


def _page_to_print(download: Download, response: Response) -> ExportFile:
    """Return the page that stands in for a PDF, with a link to the style sheet at the top of the ZIP."""
    on_server = asset(f"css/{PRINT_STYLE}")
    depth = len(download.folder.split("/"))
    html = response.get_data(as_text=True).replace(on_server, "../" * depth + PRINT_STYLE)
    return ExportFile(f"{download.stem or download.title}.html", html.encode())
