"""The shelf of statutes and contracts: the papers that belong to a body."""

from flask import url_for
from werkzeug.wrappers import Response

from govern.kernel.messages import gettext as _
from govern.overview.routes.blueprint import bp
from govern.overview.rules.access import may_open_shelf, may_read_shelf_of
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.queries import list_papers
from govern.services.attachments.rules.places import Holder
from govern.web.access import actor, allow, any_role
from govern.web.pages import page

SHELF = Holder(
    find=get_body_by_id,
    lock=get_body_by_id,
    may_read=lambda reader, body: may_read_shelf_of(reader, body.id, body.kind),
    may_add=lambda reader, _body: reader.is_staff,
    why_fixed=lambda _body: "",
    name=lambda body: "{} ({})".format(_("Statutes and contracts"), body.name),
    href=lambda _body: url_for("overview.shelf"),
    readers=lambda body: "everybody" if body.kind is BodyKind.ASSEMBLY else "body",
)


@bp.get("/statutes")
@allow(may_open_shelf)
def shelf() -> Response:
    bodies = [body for body in list_bodies() if any_role(SHELF.may_read, body)]
    papers = list_papers("body", [body.id for body in bodies])
    return page("overview/shelf.html", bodies=bodies, papers=papers, may_add=actor().is_staff)
