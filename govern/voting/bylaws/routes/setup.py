"""The step of setting up in which each body's rule is compared with the statutes."""

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.bodies.actions.bodies import change_calling
from govern.people.bodies.queries import list_bodies
from govern.services.cluster.actions import note_setup
from govern.services.cluster.queries import today_here
from govern.services.cluster.routes.setting_up import to_next_step
from govern.voting.bylaws.actions.versions import set_outside_meeting
from govern.voting.bylaws.forms.outside import field_name, notice_name, outside_form
from govern.voting.bylaws.queries.profiles import choose_for, list_in_force, sentences_for_pages
from govern.voting.bylaws.routes.blueprint import bp
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.web.access import actor, allow
from govern.web.forms import submitted
from govern.web.pages import page

STEP = "rules"


@bp.route("/set-up", methods=["GET", "POST"])
@allow(may_write_bylaws)
def set_up() -> Response:
    """Show each body's ordinary rule in sentences, and ask what holds outside a meeting and for its notice."""
    in_force = list_in_force(today_here())
    rules = []
    for body in list_bodies():
        if ordinary := choose_for("ordinary", [rule for rule in in_force if rule.body_id == body.id]):
            rules.append(ordinary)
    form = outside_form(rules)

    def act() -> None:
        for rule in rules:
            set_outside_meeting(actor(), rule, form[field_name(rule)].data)
            days = form[notice_name(rule)].data
            if days not in {None, rule.body.notice_days}:
                change_calling(actor(), rule.body, notice_days=days, demand_percent=rule.body.demand_percent)
        if rules:
            note_setup(STEP)

    if submitted(form, act, _("Saved.")):
        return to_next_step(STEP, url_for("bylaws.index"))
    return page(
        "bylaws/set_up.html",
        form=form,
        rules=[(rule, sentences_for_pages(rule), form[field_name(rule)], form[notice_name(rule)]) for rule in rules],
        others=[rule for rule in in_force if rule not in rules],
    )
