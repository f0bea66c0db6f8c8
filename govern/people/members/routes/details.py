"""What is kept on a member's page: declared units, licences, sites."""

from datetime import timedelta

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members import rules
from govern.people.members.actions import register
from govern.people.members.actions.register import add_licence, add_site, report_units
from govern.people.members.forms import LicenceEndForm, LicenceForm, SiteForm, UnitsForm
from govern.people.members.models import Licence, Member, Site
from govern.people.members.queries.details import get_licence, get_site
from govern.people.members.queries.register import Card, get_card, get_member
from govern.people.members.routes import bp
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, date_value, editing, flash_message, int_value, prefilled, submitted, text_value
from govern.web.pages import page


def to_member(member_id: int, place: str | None = None) -> Response:
    """Go on with the member's page, at this place of it."""
    return redirect(url_for("members.show", member_id=member_id, _anchor=place), code=303)


@bp.route("/<int:member_id>/units/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_card)
def new_units(member: Card) -> Response:
    """Record or correct the figure of a year."""
    today = today_here()
    form = prefilled(UnitsForm, year=today.year)

    def act() -> None:
        year, units, evidence = int_value(form.year), int_value(form.units), text_value(form.evidence)
        report_units(actor(), member.member, year=year, units=units, evidence=evidence, reported_on=today)

    if submitted(form, act, _("The figure is recorded.")):
        return to_member(member.member.id, "units")
    return page("members/new_units.html", form=form, card=member)


@bp.route("/<int:member_id>/licences/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def new_licence(member: Member) -> Response:
    """Add a licence."""
    form = LicenceForm().offer()
    if submitted(form, lambda: add_licence(actor(), member, **form.values()), _("The licence is recorded.")):
        return to_member(member.id, "licences")
    return page("members/new_licence.html", form=form, member=member)


@bp.route("/licences/<int:licence_id>/renew", methods=["GET", "POST"])
@allow(rules.may_manage_members, licence=get_licence)
def renew_licence(licence: Licence) -> Response:
    """Add the licence that takes its place; the old one stays as it was."""
    form, member = prefilled(LicenceForm, obj=licence).offer(), get_member(licence.member_id)
    if not form.is_submitted():
        form.valid_from.data = licence.valid_to + timedelta(days=1) if licence.valid_to else None
        form.valid_to.data, form.document.data = None, ""
    if submitted(
        form,
        lambda: add_licence(actor(), member, renews=licence, **form.values()),
        _("The renewal is recorded."),
    ):
        return to_member(member.id, "licences")
    return page("members/new_licence.html", form=form, member=member, renews=licence)


@bp.route("/licences/<int:licence_id>/end", methods=["GET", "POST"])
@allow(rules.may_manage_members, licence=get_licence)
def end_licence(licence: Licence) -> Response:
    """Set the last day of a licence."""
    form = editing(LicenceEndForm, obj=licence)
    if submitted(
        form,
        lambda: register.end_licence(
            actor(), licence, valid_to=date_value(form.valid_to), not_renewed=text_value(form.not_renewed)
        ),
        _("The last day is recorded."),
    ):
        return to_member(licence.member_id, "licences")
    return page("members/end_licence.html", form=form, licence=licence)


@bp.route("/<int:member_id>/sites/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def new_site(member: Member) -> Response:
    """Add a site."""
    form = SiteForm()

    def act() -> None:
        name, address, inside = text_value(form.name), text_value(form.address), bool(form.inside_territory.data)
        where = text_value(form.jurisdiction)
        add_site(actor(), member, name=name, address=address, inside_territory=inside, jurisdiction=where)

    if submitted(form, act, _("The site is recorded.")):
        return to_member(member.id, "sites")
    return page("members/new_site.html", form=form, member=member)


@bp.get("/sites/<int:site_id>/remove")
@allow(rules.may_manage_members, site=get_site)
def remove_site(site: Site) -> Response:
    """Ask once more."""
    return page("members/remove_site.html", site=site, member=get_member(site.member_id))


@bp.post("/sites/<int:site_id>/remove")
@allow(rules.may_manage_members, site=get_site)
def remove_site_create(site: Site) -> Response:
    """The member no longer works there."""
    if PlainForm().validate_on_submit():
        register.remove_site(actor(), site)
        flash_message(_("The site is removed."))
    return to_member(site.member_id, "sites")
