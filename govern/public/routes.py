"""URLs of the public face, and of the pages on which something is made public."""

import json
from collections.abc import Sequence
from datetime import date
from importlib.resources import files
from typing import Any

from flask import Blueprint, make_response, redirect, render_template, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct.routes import labels as words
from govern.config import address
from govern.kernel import messages
from govern.kernel.catalogues import languages
from govern.kernel.errors import NotFoundError
from govern.overview.queries.dossier import decision_of, get_declared_vote
from govern.overview.routes.decision_rows import EFFECTS, OUTCOMES
from govern.patients.routes.results import describe_results
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.public.actions import set_public
from govern.public.queries import LISTS, Row, is_published, obstacle_of
from govern.public.rules import Published, may_publish
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.routes.notation import draw
from govern.standards.rules.access import may_answer_clauses
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.queries.wording import readable_words
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page

bp = Blueprint("public", __name__)


WHO = "Anybody may read the standards, the members, and what is published, once that is switched on"
TITLES = {
    "standards": messages.gettext("Our standards"),
    "members": messages.gettext("Members"),
    "decisions": messages.gettext("Decisions"),
    "reports": messages.gettext("Reports on complaints"),
    "patients": messages.gettext("Patients from abroad"),
}
WORDS: dict[str, Any] = {"words": words, "outcomes": OUTCOMES, "effects": EFFECTS}
NEWS = ("standards", "decisions", "reports")


def _rows(kind: str, key: str | None = None) -> list[Row]:
    """A list, or the one row of it with this key. NotFoundError for whatever is not public."""
    if kind not in LISTS or not is_published(Published.FACE):
        raise NotFoundError
    if kind == "patients" and not is_published(Published.PATIENTS):
        raise NotFoundError
    rows = [row for row in LISTS[kind](today_here()) if key in {None, row.key}]
    if key is not None and not rows:
        raise NotFoundError
    return rows


def _page(template: str, **context: Any) -> Response:
    titles = dict(TITLES)
    if not is_published(Published.PATIENTS):
        del titles["patients"]
    return page(f"public/{template}.html", draw=draw, titles=titles, languages=languages(), **WORDS, **context)


@bp.get("/register")
@public("Anybody may read which organisations belong to the cluster, once the public pages are switched on")
def register() -> Response:
    """The short address of the register."""
    if not is_published(Published.FACE):
        raise NotFoundError
    return redirect(url_for("members.public_register"))


@bp.get("/public/")
@public(WHO)
def index() -> Response:
    return _page("index", kind="standards", rows=_rows("standards"), cluster=get_cluster())


@bp.get("/public/<kind>")
@public(WHO)
def listed(kind: str) -> Response:
    rows = _rows(kind)
    if kind == "patients":
        earliest_first = [row.source for row in reversed(rows)]
        return _page("patients", kind=kind, **describe_results(earliest_first))
    return _page("list", kind=kind, rows=rows)


@bp.get("/public/<kind>/<path:key>")
@public(WHO)
def row(kind: str, key: str) -> Response:
    """With ".json" or ".atom" behind its key, the row in that form."""
    stem, _dot, form = key.rpartition(".")
    if form == "json":
        return _json(_as_json_object(kind, _rows(kind, stem)[0]))
    if form == "atom":
        return _feed(TITLES.get(kind, ""), [(kind, _rows(kind, stem)[0])])
    found = _rows(kind, key)[0]
    if kind == "patients":
        return redirect(url_for(".listed", kind=kind, year=found.key))
    # A bare link to a report would read as a reprimand, also where it was reversed or is about a predecessor.
    numbers = found.facts.get("reports", ())
    reports = []
    if numbers:
        reports = [report for report in _rows("reports") if report.key in numbers]
    return _page("row", kind=kind, row=found, reports=reports)


@bp.get("/public/<kind>.json")
@public(WHO)
def as_json(kind: str) -> Response:
    return _json({"items": [_as_json_object(kind, each) for each in _rows(kind)]})


@bp.get("/public/<kind>.atom")
@public(WHO)
def as_feed(kind: str) -> Response:
    """The list "news" has all but the members."""
    lists = NEWS if kind == "news" else [kind]
    found = [(name, row) for name in lists for row in _rows(name)]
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


def _as_json_object(kind: str, row: Row) -> dict[str, Any]:
    text = {"text": readable_words(row.facts["text"])} if kind == "decisions" else {}
    return {"id": row.key, "title": row.title, "url": _address(kind, row), "updated": row.updated, **row.facts, **text}


def _json(value: object) -> Response:
    return _shared(json.dumps(value, default=date.isoformat, ensure_ascii=False), "application/json")


def _feed(title: str, rows: Sequence[tuple[str, Row]]) -> Response:
    cluster = get_cluster()
    newest = sorted(rows, key=lambda pair: pair[1].updated, reverse=True)
    # Atom demands a date even of an empty feed.
    updated = max((row.updated for _kind, row in rows), default=cluster.founded_on or today_here())
    feed = render_template(
        "public/feed.xml",
        title=title,
        cluster=cluster,
        own=address(request.path),
        home=address("/public/"),
        updated=updated,
        entries=[(kind, _as_json_object(kind, each), each.source) for kind, each in newest],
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


def _switch(kind: Published, object_id: int, **words: Any) -> Response:
    """``words``: title, lead, back, seen (the public page), and what stands against it as obstacle."""
    form = PlainForm()
    wanted = request.form.get("public") == "yes"
    face = is_published(Published.FACE)
    if not wanted:
        done = _("No longer public")
    elif face or kind is Published.FACE:
        done = _("Made public")
    else:
        done = _("This will become public once the public pages are switched on.")
    if submitted(form, lambda: set_public(actor(), kind, object_id, public=wanted), done):
        return redirect(url_for(request.endpoint or "", **(request.view_args or {})), code=303)
    is_public = is_published(kind, object_id)
    return page("public/switch.html", form=form, kind=kind, is_public=is_public, face=face, **words)


@bp.route("/publishing", methods=["GET", "POST"])
@allow(may_publish)
def switch_face() -> Response:
    lead = _(
        "Anybody can see the standards in force, the list of members, the people who have declared an office held "
        "elsewhere, and the decisions and reports that you publish. Nothing about ballots or dues is shown. "
        "The complaints form works whether or not the public pages are switched on."
    )
    back = url_for("conduct.index")
    seen = url_for("public.index")
    return _switch(Published.FACE, 0, title=_("Public pages"), lead=lead, back=back, seen=seen)


@bp.route("/publishing/decisions/<string:decision_id>", methods=["GET", "POST"])
@allow(may_publish, decision=get_declared_vote)
def switch_decision(decision: VoteDetail) -> Response:
    decided = decision_of(decision)
    return _switch(
        Published.DECISION,
        decided.id,
        title=_("Publish decision %(number)s", number=decided.number),
        lead=_(
            "Anybody will be able to read its title, text, date, result and status. Nobody will see who voted or how."
        ),
        back=url_for("overview.decision", decision_id=decided.number),
        seen=url_for("public.row", kind="decisions", key=decided.number),
        obstacle=obstacle_of(decision, decided),
    )


@bp.route("/publishing/members/<int:member_id>", methods=["GET", "POST"])
@allow(may_answer_clauses, member=get_member)
def switch_consent(member: Member) -> Response:
    return _switch(
        Published.CONSENT,
        member.id,
        title=_("Publish the standards we meet"),
        lead=_(
            "The public register lists each standard that you comply with in full and for which your evidence "
            "has been accepted. It does not show gaps, reasons or files."
        ),
        back=url_for("members.show", member_id=member.id),
        seen=url_for("public.row", kind="members", key=member.code),
    )


@bp.route("/publishing/patients", methods=["GET", "POST"])
@allow(may_publish)
def switch_patients() -> Response:
    return _switch(
        Published.PATIENTS,
        0,
        title=_("Publish the patient figures"),
        lead=_(
            "Anybody will be able to read the results for all years, including future years: the "
            "totals, how many members responded, your notes, and what was spent on promotion. Nobody "
            "will see who responded or what they said."
        ),
        back=url_for("patients.index"),
        seen=url_for("public.listed", kind="patients"),
    )
