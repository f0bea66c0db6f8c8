"""Statutes and contracts: papers that hang on a body, with their versions."""

from flask import Response, url_for

from govern.overview import rules
from govern.overview.routes import bp
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.queries import list_papers
from govern.services.attachments.rules import Holder
from govern.web.access import actor, allow
from govern.web.pages import page

SHELF = Holder(
    find=get_body_by_id,
    lock=get_body_by_id,
    reads=lambda reader, body: rules.reads_shelf(reader, body.id, body.kind),
    adds=lambda reader, _body: reader.is_staff,
    fixed=lambda _body: "",
    name=lambda body: str(body.name),
    href=lambda _body: url_for("overview.shelf"),
    readers=lambda body: "everybody" if body.kind is BodyKind.ASSEMBLY else "body",
)


@bp.get("/statutes")
@allow(rules.may_open_shelf)
def shelf() -> Response:
    bodies = [body for body in list_bodies() if SHELF.reads(actor(), body)]
    papers = list_papers("body", [body.id for body in bodies])
    return page("overview/shelf.html", bodies=bodies, papers=papers, may_add=actor().is_staff)
