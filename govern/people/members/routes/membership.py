"""What becomes of a membership: status, classes, restrictions, and the by-laws' figures."""

from collections.abc import Sequence
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.terms import list_lost
from govern.people.members import rules
from govern.people.members.actions import status as status_actions
from govern.people.members.actions.people import appoint_representative
from govern.people.members.actions.status import (
    lift_restriction,
    move_member,
    restrict_vote,
    save_class,
    set_by_laws,
)
from govern.people.members.forms import (
    ROLE_NAMES,
    STATUS_NAMES,
    AssignForm,
    ByLawsForm,
    ClassForm,
    LiftForm,
    RestrictForm,
    StatusForm,
)
from govern.people.members.models import Member, MembershipClass, Restriction, StatusChange
from govern.people.members.queries import membership
from govern.people.members.queries.membership import list_changes
from govern.people.members.queries.register import Card, get_card, get_member
from govern.people.members.routes import bp
from govern.people.members.routes.register import to_member
from govern.people.members.rules import GONE, ON_THE_ROLL, TRANSITIONS, MemberStatus
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import date_value, editing, prefilled, submitted, text_value
from govern.web.pages import page

# --- What becomes of a membership: classes, restrictions, and the by-laws' figures about it.


def _member_page(member: Member, form: Any, **words: Any) -> Response:
    """A form about one member; ``words``: title, lead, submit."""
    back = url_for("members.show", member_id=member.id)
    crumbs = [(_("Members"), url_for("members.index")), (member.name, back)]
    return page("layouts/form.html", form=form, crumbs=crumbs, back=back, **words)


def _back(member_id: int) -> Response:
    return redirect(url_for("members.history", member_id=member_id), code=303)


@bp.route("/<int:member_id>/class", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def assign_class(member: Member) -> Response:
    form = prefilled(AssignForm, valid_from=today_here()).offer(row[0] for row in membership.list_classes())

    def act() -> None:
        chosen = membership.get_class(int(text_value(form.chosen)))
        status_actions.assign_class(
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
        title=_("Class of %(name)s", name=member.name),
        lead=_("A class says whether a member votes and pays. Votes that are already open do not change."),
        submit=_("Give this class"),
    )


@bp.route("/<int:member_id>/restrict", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def restrict(member: Member) -> Response:
    form = prefilled(RestrictForm, valid_from=today_here())

    def act() -> None:
        first, last = date_value(form.valid_from), form.valid_to.data
        reason, document = text_value(form.reason), text_value(form.document)
        restrict_vote(actor(), member, valid_from=first, valid_to=last, reason=reason, document=document)

    if submitted(form, act, _("Saved.")):
        return _back(member.id)
    return _member_page(
        member,
        form,
        title=_("Restrict the vote of %(name)s", name=member.name),
        lead=_("The member stays active and pays dues, but cannot vote."),
        submit=_("Restrict the vote"),
    )


@bp.route("/restrictions/<int:restriction_id>/lift", methods=["GET", "POST"])
@allow(rules.may_manage_members, restriction=membership.get_restriction)
def lift(restriction: Restriction) -> Response:
    form, member = prefilled(LiftForm, on=today_here()), get_member(restriction.member_id)
    if submitted(
        form,
        lambda: lift_restriction(actor(), restriction, on=date_value(form.on), reason=text_value(form.reason)),
        _("The vote is back."),
    ):
        return _back(restriction.member_id)
    title = _("Give the vote back to %(name)s", name=member.name)
    return _member_page(member, form, title=title, lead=restriction.reason, submit=_("Lift the restriction"))


@bp.get("/<int:member_id>/merge")
@allow(rules.may_manage_members, member=get_member)
def merge(member: Member) -> Response:
    return redirect(url_for("overview.leaving", member_id=member.id, how="merged"), code=303)


@bp.get("/classes")
@allow(rules.may_manage_members)
def classes() -> Response:
    return page("members/classes.html", rows=membership.list_classes())


def _class_form_page(form: ClassForm, found: MembershipClass | None) -> Response:
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index")), (_("Classes"), url_for("members.classes"))],
        back=url_for("members.classes"),
        title=_("Class %(name)s", name=found.name) if found else _("New class"),
        lead=_("0 months for no end."),
        submit=_("Save"),
    )


@bp.route("/classes/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_class() -> Response:
    form = prefilled(ClassForm, guest_months=0)
    if submitted(form, lambda: save_class(actor(), None, **form.values()), _("Saved.")):
        return redirect(url_for("members.classes"), code=303)
    return _class_form_page(form, None)


@bp.route("/classes/<int:found_id>", methods=["GET", "POST"])
@allow(rules.may_manage_members, found=membership.get_class)
def edit_class(found: MembershipClass) -> Response:
    form = editing(ClassForm, obj=found)
    if submitted(form, lambda: save_class(actor(), found, **form.values()), _("Saved.")):
        return redirect(url_for("members.classes"), code=303)
    return _class_form_page(form, found)


@bp.route("/rules", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def by_laws() -> Response:
    form = editing(ByLawsForm, obj=membership.get_by_laws())
    if submitted(form, lambda: set_by_laws(actor(), form.figures()), _("Saved.")):
        return redirect(url_for("members.by_laws"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index"))],
        back=url_for("members.index"),
        title=_("Rules of membership"),
        lead=_("What the by-laws say about applications, resignations and representatives."),
        submit=_("Save"),
    )


# --- Another status of a member: suspended, active again, back after it had left. Leaving has a page of its own.


def _coming(card: Card) -> StatusChange | None:
    """The newest change where its day is still to come: what follows begins there, and can take it back."""
    newest = next(iter(list_changes(card.member.id)), None)
    return newest if newest and newest.valid_from > today_here() else None


def _status_page(card: Card, form: StatusForm) -> Response:
    coming = _coming(card)
    shown = _offer(form, card, coming, leaving=False)
    if form.on.data is None:
        form.on.data = coming.valid_from if coming else today_here()
    return page(
        "members/status.html",
        form=form,
        card=card,
        status_names=STATUS_NAMES,
        coming=coming,
        leaves=card.member.status in ON_THE_ROLL and coming is None,
        acted={post.id: post.user.email for post in shown},
    )


def _offer(form: StatusForm, card: Card, coming: StatusChange | None, *, leaving: bool = True) -> Sequence[Appointment]:
    """Fill the lists: the ways from here, and whoever acted for a member that has left, to be invited again.

    ``leaving``: also the ways out, which have a page of their own.
    """
    now = coming.status if coming else card.member.status
    hidden = GONE if now in ON_THE_ROLL and not leaving else frozenset()
    ways = sorted(TRANSITIONS[now] - hidden, key=list(MemberStatus).index)
    form.status.choices = {"": _("Choose the new status")} | {way.value: str(STATUS_NAMES[way]) for way in ways}
    acted = _acted(card)
    form.again.choices = [(post.id, f"{post.user.name}, {ROLE_NAMES.get(post.role, post.role)}") for post in acted]
    return acted


def _acted(card: Card) -> list[Appointment]:
    """The appointments of the member's people that ended when it left."""
    if card.member.status not in GONE:
        return []
    lost = list_lost(card.member.id, today_here())
    return [post for post in lost if post.member_id == card.member.id]


@bp.route("/<int:member_id>/status", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_card)
def status(member: Card) -> Response:
    form, key = StatusForm(), member.member.id
    if form.is_submitted():
        _offer(form, member, _coming(member))
        if submitted(form, lambda: _move(member, form), _("Saved.")):
            return to_member(key, "people")
        member = get_card(key)
    return _status_page(member, form)


def _move(card: Card, form: StatusForm) -> None:
    invited = [post for post in _acted(card) if post.id in (form.again.data or ())]
    on, document = date_value(form.on), text_value(form.document)
    move_member(
        actor(),
        card.member,
        MemberStatus(form.status.data),
        on=on,
        reason=text_value(form.reason),
        document=document,
        notice_on=form.notice_on.data,
    )
    for post in invited:
        appoint_representative(
            actor(),
            card.member,
            post.user,
            role=post.role,
            valid_from=on,
            document=document or text_value(form.reason),
            rank=post.rank,
        )
