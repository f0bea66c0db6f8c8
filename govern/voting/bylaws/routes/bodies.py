"""A body's ordinary rule on its page, and the question whether its earlier rules are meant as they are."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.bodies.models import Body
from govern.people.bodies.queries import get_body_by_id
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.actions.versions import keep_rules
from govern.voting.bylaws.queries.doubts import list_doubts
from govern.voting.bylaws.queries.profiles import find_profile_for, sentences_for_pages
from govern.voting.bylaws.queries.statutes import find_statute_bodies
from govern.voting.bylaws.routes.blueprint import bp
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import submitted
from govern.web.pages import page


@bp.app_template_global()
def describe_ordinary_rule(body: Body) -> dict[str, Any]:
    rule = find_profile_for("ordinary", today_here(), body_id=body.id)
    sentences = sentences_for_pages(rule) if rule else []
    may_change = may_write_bylaws(actor())
    is_in_statutes = may_change and body in find_statute_bodies()
    return {"rule": rule, "sentences": sentences, "may_change": may_change, "is_in_statutes": is_in_statutes}


@bp.route("/bodies/<int:body_id>", methods=["GET", "POST"])
@allow(may_write_bylaws, body=get_body_by_id)
def check(body: Body) -> Response:
    form = FlaskForm()
    if submitted(form, lambda: keep_rules(actor(), body), _("Saved.")):
        return redirect(url_for("bodies.show", body_id=body.id), code=303)
    doubts = [doubt for doubt in list_doubts(today_here()) if doubt.rule.body_id == body.id]
    return page("bylaws/check.html", form=form, body=body, doubts=doubts)
