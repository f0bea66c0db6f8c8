"""Add, renew and end a member's licences, and list those that end soon."""

from datetime import timedelta

from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members.actions import licences as actions
from govern.people.members.actions.licences import add_licence
from govern.people.members.forms.register import LicenceEndForm, LicenceForm
from govern.people.members.models import Licence, Member
from govern.people.members.queries.licences import get_licence, list_expiring
from govern.people.members.queries.register import get_member
from govern.people.members.routes.blueprint import bp
from govern.people.members.routes.member_page import to_member
from govern.people.members.rules.access import may_manage_members
from govern.people.members.rules.licences import warning_due
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import date_value, editing, prefilled, submitted, text_value
from govern.web.pages import page


@bp.route("/<int:member_id>/licences/new", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member)
def new_licence(member: Member) -> Response:
    form = LicenceForm()
    if submitted(form, lambda: add_licence(actor(), member, **form.values()), _("Saved.")):
        return to_member(member.id, "licences")
    return page("members/licence.html", form=form, member=member)


@bp.route("/licences/<int:licence_id>/renew", methods=["GET", "POST"])
@allow(may_manage_members, licence=get_licence)
def renew_licence(licence: Licence) -> Response:
    """Add the licence that takes this one's place, from the day after it ends. The old one stays as it was."""
    form = prefilled(LicenceForm, obj=licence)
    member = get_member(licence.member_id)
    if not form.is_submitted():
        form.valid_from.data = None
        if licence.valid_to:
            form.valid_from.data = licence.valid_to + timedelta(days=1)
        form.valid_to.data = None
        form.document.data = ""
    if submitted(form, lambda: add_licence(actor(), member, renews=licence, **form.values()), _("Saved.")):
        return to_member(member.id, "licences")
    return page("members/licence.html", form=form, member=member, renews=licence)


@bp.route("/licences/<int:licence_id>/end", methods=["GET", "POST"])
@allow(may_manage_members, licence=get_licence)
def end_licence(licence: Licence) -> Response:
    form = editing(LicenceEndForm, obj=licence)

    def act() -> None:
        last_day = date_value(form.valid_to)
        actions.end_licence(actor(), licence, valid_to=last_day, not_renewed=text_value(form.not_renewed))

    if submitted(form, act, _("Saved.")):
        return to_member(licence.member_id, "licences")
    return page("members/end_licence.html", form=form, licence=licence)


@bp.get("/licences")
@allow(may_manage_members)
def licences() -> Response:
    """List the licences that end soon or have ended without a renewal, the earliest first."""
    today = today_here()
    rows = [(licence, member, warning_due(licence.valid_to, today)) for licence, member in list_expiring(today)]
    return page("members/licences.html", rows=rows)


@bp.route("/licences/<int:licence_id>/edit", methods=["GET", "POST"])
@allow(may_manage_members, licence=get_licence)
def edit_licence(licence: Licence) -> Response:
    form = editing(LicenceForm, obj=licence)
    if submitted(form, lambda: actions.change_licence(actor(), licence, **form.values()), _("Saved.")):
        return to_member(licence.member_id, "licences")
    return page("members/licence.html", form=form, licence=licence, member=get_member(licence.member_id))
