"""Each list and each row as a page, as JSON and as an Atom feed."""

import json
from collections.abc import Sequence
from datetime import date
from importlib.resources import files
from typing import Any

from flask import make_response, redirect, render_template, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct.routes import words
from govern.config import address
from govern.kernel import messages
from govern.kernel.catalogues import languages
from govern.kernel.errors import NotFoundError
from govern.overview.routes.register import EFFECTS, OUTCOMES
from govern.public.queries import LISTS, Row, is_published
from govern.public.routes import bp
from govern.public.rules import Published
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.routes.notation import draw, readable
from govern.web.access import public
from govern.web.pages import page

WHO = "Anybody may read the standards, the members, and the published decisions and reports, once that is switched on"
TITLES = {
    "standards": messages.gettext("Our standards"),
    "members": messages.gettext("Members"),
    "decisions": messages.gettext("Decisions"),
    "reports": messages.gettext("Reports on complaints"),
}
WORDS: dict[str, Any] = {"words": words, "outcomes": OUTCOMES, "effects": EFFECTS}
NEWS = ("standards", "decisions", "reports")


def _rows(kind: str, key: str | None = None) -> list[Row]:
    """A list, or the one row of it with this key. NotFoundError for whatever is not public."""
    if kind not in LISTS or not is_published(Published.FACE):
        raise NotFoundError
    rows = [row for row in LISTS[kind](today_here()) if key in {None, row.key}]
    if key is not None and not rows:
        raise NotFoundError
    return rows


def _page(template: str, **context: Any) -> Response:
    return page(f"public/{template}.html", draw=draw, titles=TITLES, languages=languages(), **WORDS, **context)


@bp.get("/register")
@public("Anybody may read which organisations belong to the cluster, and nothing of any person")
def register() -> Response:
    """The short address of the register, which answers also with the public face off."""
    return redirect(url_for("members.public_register"))


@bp.get("/public/")
@public(WHO)
def index() -> Response:
    return _page("index", kind="standards", rows=_rows("standards"), cluster=get_cluster())


@bp.get("/public/<kind>")
@public(WHO)
def listed(kind: str) -> Response:
    return _page("list", kind=kind, rows=_rows(kind))


@bp.get("/public/<kind>/<path:key>")
@public(WHO)
def row(kind: str, key: str) -> Response:
    """With ".json" or ".atom" behind its key, the row in that form."""
    stem, _dot, form = key.rpartition(".")
    if form == "json":
        return _json(_told(kind, _rows(kind, stem)[0]))
    if form == "atom":
        return _feed(TITLES.get(kind, ""), [(kind, _rows(kind, stem)[0])])
    return _page("row", kind=kind, row=_rows(kind, key)[0])


@bp.get("/public/<kind>.json")
@public(WHO)
def as_json(kind: str) -> Response:
    return _json({"items": [_told(kind, each) for each in _rows(kind)]})


@bp.get("/public/<kind>.atom")
@public(WHO)
def as_feed(kind: str) -> Response:
    """The list "news" has all but the members."""
    found = [(one, each) for one in (NEWS if kind == "news" else [kind]) for each in _rows(one)]
    return _feed(TITLES.get(kind) or _("News"), found)


@bp.get("/public/openapi.json")
@public(WHO)
def openapi() -> Response:
    if not is_published(Published.FACE):
        raise NotFoundError
    described = json.loads((files("govern.public") / "openapi.json").read_text("utf-8"))
    return _json(described | {"servers": [{"url": address("/public")}]})


def _address(kind: str, row: Row) -> str:
    """The same for every reader, because feeds know an entry by it."""
    return address(url_for("public.row", kind=kind, key=row.key).partition("?")[0].removeprefix(request.script_root))


def _told(kind: str, row: Row) -> dict[str, Any]:
    text = {"text": readable(row.facts["text"])} if kind == "decisions" else {}
    return {"id": row.key, "title": row.title, "url": _address(kind, row), "updated": row.updated, **row.facts, **text}


def _json(value: object) -> Response:
    return _shared(json.dumps(value, default=date.isoformat, ensure_ascii=False), "application/json")


def _feed(title: str, rows: Sequence[tuple[str, Row]]) -> Response:
    cluster, newest = get_cluster(), sorted(rows, key=lambda pair: pair[1].updated, reverse=True)
    feed = render_template(
        "public/feed.xml",
        title=title,
        cluster=cluster,
        own=address(request.path),
        home=address("/public/"),
        updated=newest[0][1].updated if newest else cluster.founded_on or today_here(),
        entries=[(kind, _told(kind, each), each.source) for kind, each in newest],
        **WORDS,
    )
    return _shared(feed, "application/atom+xml")


def _shared(text: str, media_type: str) -> Response:
    """Any web site may fetch it, and asks each time whether it has changed: what is taken back is gone at once."""
    response = make_response(text)
    response.mimetype = media_type
    response.headers["Access-Control-Allow-Origin"] = "*"
    response.headers["Cross-Origin-Resource-Policy"] = "cross-origin"
    response.headers["Cache-Control"] = "no-cache"
    response.vary.add("Accept-Language")
    response.add_etag()
    return response.make_conditional(request)
