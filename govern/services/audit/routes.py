"""URLs of the audit log. All of them read; nothing here writes."""

from typing import Any

from flask import Blueprint, Response, current_app, make_response, request
from flask import url_for as address_of
from flask_login import current_user
from sqlalchemy import Row

from govern.kernel.errors import NotFoundError
from govern.services.audit import queries, rules, signals
from govern.services.audit.forms import offered_actions, read_filters
from govern.services.audit.models import AuditEntry, AuditSeal
from govern.services.audit.queries import is_open, list_for
from govern.services.audit.queries.verification import fault_texts, verify_log
from govern.services.audit.rules import details_of, field_name
from govern.services.audit.rules.heads import head_text
from govern.services.audit.rules.names import name_of
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.years import asked_year

bp = Blueprint("audit", __name__, url_prefix="/audit")

OBJECT_PAGES = {
    "vote": "votes.show",
    "task": "tasks.show",
    "review": "reviews.show",
    "member": "members.show",
    "meeting": "meetings.show",
    "body": "bodies.show",
}
"""Endpoint of an object's page by its kind (``vote`` takes ``vote_id``)."""


@bp.get("/")
@allow(rules.may_see_hashes)
def index() -> Response:
    """The newest entries, or only the hashes of the sealed ones for who may not read entries."""
    if not rules.may_read_log(actor()):
        return _hashes()
    year = asked_year()
    filters = read_filters(request.args, year, current_user.cluster.zone)
    statement, backwards = keyset(list_for(actor(), filters), AuditEntry.id)
    found = cut(queries.run(statement), backwards=backwards)
    return page(
        "audit/index.html",
        fragment="list",
        found=found,
        names=signals.object_names.get()((row.object_kind, row.object_id) for row in found.rows if row.open),
        page_of=page_of,
        asked={name: request.args.get(name, "").strip() or None for name in ("q", "action", "object")} | {"year": year},
        actions=offered_actions(request.args.get("action", "").strip()),
        name_of=name_of,
        head=queries.find_latest_head(),
        details_of=details_of,
        reads_values=rules.reads_values(actor()),
    )


def _hashes() -> Response:
    statement, backwards = keyset(queries.list_hashes(), AuditSeal.position)
    found = cut(queries.run(statement), backwards=backwards)
    return page("audit/hashes.html", fragment="list", found=found, head=queries.find_latest_head())


@bp.get("/<int:entry_id>")
@allow(rules.may_read_log, entry=queries.get_entry)
def show(entry: Row[AuditEntry, int | None, bytes | None]) -> Response:
    """One entry with its proof; who did what only for whoever may open the object, what changed for fewer still."""
    record, position, leaf = entry
    common: dict[str, Any] = {"number": record.id, "at": record.at, "position": position, "leaf": leaf}
    if not is_open(actor(), entry):
        return page("audit/show.html", **common)
    return page(
        "audit/show.html",
        entry=record,
        details=details_of(record.payload),
        name_of=name_of,
        field_name=field_name,
        head=None if position is None else queries.find_head_covering(position),
        page_of=page_of,
        reads_values=rules.reads_values(actor()),
        **common,
    )


@bp.get("/verification")
@allow(rules.may_see_hashes)
def verify() -> Response:
    report = verify_log()
    return page("audit/verify.html", report=report, faults=list(fault_texts(report)))


@bp.get("/head.json")
@allow(rules.may_see_hashes)
def head() -> Response:
    found = queries.find_latest_head()
    if found is None:
        raise NotFoundError
    response = make_response(head_text(found))
    response.mimetype = "application/json"
    response.headers["Content-Disposition"] = f'attachment; filename="govern-head-{found.size}.json"'
    return response


def page_of(kind: str, key: str) -> str | None:
    """Where the object of an entry has a page, or None."""
    endpoint = OBJECT_PAGES.get(kind, "")
    if endpoint not in current_app.view_functions or not key.isdigit():
        return None
    arguments: dict[str, Any] = {f"{kind}_id": int(key)}
    return address_of(endpoint, **arguments)
