"""Give a member another class, and restrict or restore its vote."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members.actions import classes as class_actions
from govern.people.members.actions.restrictions import lift_restriction, restrict_vote
from govern.people.members.forms.membership import AssignForm, LiftForm, RestrictForm
from govern.people.members.models import Member, Restriction
from govern.people.members.queries import membership
from govern.people.members.queries.register import get_member
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import date_value, prefilled, submitted, text_value
from govern.web.pages import page


def _member_page(member: Member, form: Any, *, title: str, lead: str, submit: str) -> Response:
    """Render a plain form about one member."""
    back = url_for("members.show", member_id=member.id)
    crumbs = [(_("Members"), url_for("members.index")), (member.name, back)]
    return page("layouts/form.html", form=form, crumbs=crumbs, back=back, title=title, lead=lead, submit=submit)


def _back(member_id: int) -> Response:
    return redirect(url_for("members.history", member_id=member_id), code=303)


@bp.route("/<int:member_id>/class", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member)
def assign_class(member: Member) -> Response:
    classes = [membership_class for membership_class, _times_given in membership.list_classes()]
    form = prefilled(AssignForm, valid_from=today_here()).offer(classes)

    def act() -> None:
        chosen = membership.get_class(int(text_value(form.chosen)))
        class_actions.assign_class(
            actor(),
            member,
            chosen,
            valid_from=date_value(form.valid_from),
            reason=text_value(form.reason),
            document=text_value(form.document),
        )

    if submitted(form, act, _("Saved.")):
        return _back(member.id)
    return _member_page(
        member,
        form,
        title=_("Class for %(name)s", name=member.name),
        lead=_(
            "A membership class determines whether a member can vote and has to pay dues. Votes that are already "
            "open are not affected."
        ),
        submit=_("Assign a class"),
    )


@bp.route("/<int:member_id>/restrict", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member)
def restrict(member: Member) -> Response:
    form = prefilled(RestrictForm, valid_from=today_here())

    def act() -> None:
        restrict_vote(
            actor(),
            member,
            valid_from=date_value(form.valid_from),
            valid_to=form.valid_to.data,
            reason=text_value(form.reason),
            document=text_value(form.document),
        )

    if submitted(form, act, _("Saved.")):
        return _back(member.id)
    return _member_page(
        member,
        form,
        title=_("Restrict voting rights for %(name)s", name=member.name),
        lead=_("The member will stay active and pay dues, but will not be able to vote."),
        submit=_("Restrict voting rights"),
    )


@bp.route("/restrictions/<int:restriction_id>/lift", methods=["GET", "POST"])
@allow(may_manage_members, restriction=membership.get_restriction)
def lift(restriction: Restriction) -> Response:
    form = prefilled(LiftForm, on=today_here())
    member = get_member(restriction.member_id)

    def act() -> None:
        lift_restriction(actor(), restriction, on=date_value(form.on), reason=text_value(form.reason))

    if submitted(form, act, _("Member's voting rights restored")):
        return _back(restriction.member_id)
    title = _("Restore voting rights to %(name)s", name=member.name)
    return _member_page(member, form, title=title, lead=restriction.reason, submit=_("Lift the restriction"))
