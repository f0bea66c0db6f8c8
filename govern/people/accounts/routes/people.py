"""The people of the cluster or of one member: listing and inviting them."""

from collections.abc import Sequence
from datetime import timedelta

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions.consent import AWAITED, describe_outcome
from govern.people.accounts.actions.leaving import change_seats, see_off, take_over
from govern.people.accounts.actions.mails import ROLE_NAMES, name_roles
from govern.people.accounts.actions.people import check_is_chairs_seat, invite
from govern.people.accounts.actions.succession import Vacancy, find_move, find_vacancy, list_other_seats
from govern.people.accounts.forms import InvitationForm, OtherRolesForm, knows_whose
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.invited import list_invited_by
from govern.people.accounts.queries.leaving import get_person, list_idle
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import list_seat_holders, list_targets, people_statement
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.routes.leaving import ask_about_other_roles, warn_of_what_is_left
from govern.people.accounts.rules import appointments
from govern.people.accounts.rules.access import may_end_appointment, may_invite_people
from govern.people.accounts.rules.leaving import Departure, Successor
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import today_here, uses
from govern.services.cluster.rules.settings import Extra
from govern.services.files.routes import send_table
from govern.services.notifications.queries import list_undelivered
from govern.web.access import actor, allow
from govern.web.choices import is_offered
from govern.web.forms import attempt, date_value, flash_message, text_value
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell


@people_bp.get("/people")
@allow(may_invite_people)
def index() -> Response:
    words = request.args.get("q", "").strip()
    statement = people_statement(actor(), today_here(), words=words, awaited=True)
    ordered, backwards = keyset(statement, Appointment.id)
    found = cut(db.session.execute(ordered).all(), backwards=backwards)
    may_end = [row.id for row in found.rows if may_end_appointment(actor(), row.Appointment)]
    idle: Sequence[object] = ()
    unreachable = set()
    if actor().is_staff:
        idle = list_idle()
        unreachable = {undelivered.to for undelivered in list_undelivered()}
    return page(
        "accounts/index.html",
        fragment="list",
        found=found,
        words=words,
        role_names=ROLE_NAMES,
        awaited=AWAITED,
        may_end=may_end,
        invited=len({user.id for _appointment, user in list_invited_by(actor())}),
        manages=actor().is_staff,
        idle=idle,
        unreachable=unreachable,
    )


def _invitation() -> InvitationForm:
    """Return the form with the roles and targets that this actor may choose. A target is written ``member:3``."""
    form = InvitationForm()
    given = [role for role in appointments.roles_to_give(actor()) if role is not Role.LIAISON or uses(Extra.MINISTRIES)]
    roles = {role.value: str(ROLE_NAMES[role]) for role in given}
    form.role.choices = {"": _("Choose")} | roles
    targets = {}
    if actor().is_staff:
        targets[""] = _("The cluster (secretariat, treasurer, auditor, observer)")
    form.target.choices = targets | _targets()
    return form


def _targets() -> dict[str, str]:
    return {appointments.capacity_key(kind, key): name for kind, key, name in list_targets(actor())}


@people_bp.route("/people/invite", methods=["GET", "POST"])
@allow(may_invite_people)
def new() -> Response:
    """Appoint somebody and write to the person; ``?role=`` and ``?target=`` choose what a link means."""
    form = _invitation()
    if not form.is_submitted():
        for field, name in ((form.role, "role"), (form.target, "target")):
            chosen = request.args.get(name, "")
            if is_offered(field, chosen):
                field.data = chosen
    is_valid = form.validate_on_submit()
    holder = _find_holder(form)
    vacancy = None if holder else _find_vacancy(form)
    is_answered = _knows_last_day(form, holder)
    other_roles = None
    if holder is not None:
        other_roles = ask_about_other_roles(get_person(holder.user_id), holder.id)
        is_answered = is_answered and other_roles.is_answered(beside=form)
    is_ready = is_valid and is_answered and knows_whose(form, actor(), _member_of(form))

    def act() -> Appointment:
        if vacancy is not None:
            return _fill(form, vacancy)
        if holder is not None and other_roles is not None:
            return _replace(form, holder, other_roles)
        return _invite(form)

    if is_ready and (made := attempt(form, act)):
        flash_message(
            describe_outcome(made, _("%(name)s has been appointed and will get an email.", name=text_value(form.name)))
        )
        return redirect(url_for("people.index"), code=303)
    return page("accounts/new.html", form=form, holder=holder, other_roles=other_roles, vacancy=vacancy)


def _find_seat_id(form: InvitationForm) -> int | None:
    target = text_value(form.target)
    kind, _colon, key = target.partition(":")
    is_seat = kind == Capacity.SEAT and is_offered(form.target, target)
    return int(key) if is_seat and form.role.data in {Role.SEAT, Role.CHAIR} else None


def _find_vacancy(form: InvitationForm) -> Vacancy | None:
    """Return the chosen seat if it is vacant, and the person completes a term in it or moves to it from another."""
    seat_id = _find_seat_id(form)
    first_day = form.since.data or today_here()
    if seat_id is None or first_day > today_here():
        return None
    invited = find_person(text_value(form.email), text_value(form.name))
    vacancy = find_vacancy(seat_id)
    if invited is not None and (vacancy is None or invited == vacancy.appointment.user):
        vacancy = find_move(invited, seat_id)
    if vacancy is None:
        return None
    changes_seats = invited is not None and list_other_seats(invited, vacancy.appointment)
    if vacancy.last_day is None and not changes_seats:
        return None
    return vacancy._replace(first_day=first_day)


def _find_holder(form: InvitationForm) -> Appointment | None:
    """Return the appointment of whoever holds the chosen seat, unless that is the person being invited."""
    seat_id = _find_seat_id(form)
    if seat_id is None:
        return None
    invited = find_person(text_value(form.email), text_value(form.name))
    holders = list_seat_holders([seat_id], today_here())
    if not holders or invited in [user for _appointment, user in holders]:
        return None
    holder, _user = holders[0]
    return holder


def _knows_last_day(form: InvitationForm, holder: Appointment | None) -> bool:
    """Return False, with the question on the form, until it says when the seat's holder leaves."""
    if holder is None or (form.holder.data == str(holder.id) and form.holder_last_day.data):
        return True
    form.holder.data = str(holder.id)
    since = form.since.data
    form.holder_last_day.raw_data = None
    form.holder_last_day.data = since - timedelta(days=1) if since and not form.since.errors else today_here()
    if form.is_submitted():
        form.holder_last_day.errors = [
            _(
                "%(name)s currently holds this seat. Check the date of their last day in office, then continue.",
                name=holder.user.name,
            )
        ]
    return False


def _replace(form: InvitationForm, holder: Appointment, other_roles: OtherRolesForm) -> Appointment:
    if form.role.data == Role.CHAIR:
        check_is_chairs_seat(db.session.get_one(Seat, holder.seat_id))
    departure = Departure(
        appointment_ids=[holder.id],
        last_day=date_value(form.holder_last_day),
        document=text_value(form.document),
        successor=Successor(text_value(form.email), text_value(form.name)),
        term_ends_on=form.last_day.data,
    )
    handover = see_off(actor(), get_person(holder.user_id), other_roles.add_to(departure))
    warn_of_what_is_left(handover)
    return handover.began[0]


def _fill(form: InvitationForm, vacancy: Vacancy) -> Appointment:
    if form.role.data == Role.CHAIR:
        check_is_chairs_seat(db.session.get_one(Seat, vacancy.appointment.seat_id))
    if form.last_day.data:
        vacancy = vacancy._replace(valid_to=form.last_day.data, term_to=None)
    successor = Successor(text_value(form.email), text_value(form.name))
    invited = find_person(successor.email, successor.name)
    if invited is not None and not vacancy.has_predecessor:
        handover = change_seats(actor(), invited, vacancy, document=text_value(form.document))
    else:
        handover = take_over(actor(), vacancy, successor, document=text_value(form.document))
    warn_of_what_is_left(handover)
    return handover.began[0]


def _member_of(form: InvitationForm) -> int:
    kind, _colon, key = text_value(form.target).partition(":")
    return int(key) if kind == Capacity.MEMBER else 0


def _invite(form: InvitationForm) -> Appointment:
    kind, _colon, key = text_value(form.target).partition(":")
    role = Role(form.role.data)
    if key and appointments.KIND_OF[role] is not Capacity(kind):
        raise RuleBrokenError(
            _("This role does not match your selection. Choose a member, seat or department that the role applies to.")
        )
    target = None
    target_name = ""
    if key:  # otherwise the role is for the cluster as a whole
        target = int(key)
        target_name = _targets()[text_value(form.target)]
    return invite(
        actor(),
        email=text_value(form.email),
        name=text_value(form.name),
        role=role,
        target=target,
        target_name=target_name,
        day=today_here(),
        document=text_value(form.document),
        last_day=form.last_day.data,
        since=form.since.data,
    )


@people_bp.get("/people/export")
@allow(may_invite_people)
def export() -> Response:
    words = request.args.get("q", "").strip()
    found = people_statement(actor(), today_here(), words=words, awaited=True)
    head = [_("Name"), _("Email"), _("Role"), _("Acts for"), _("Since"), _("Until"), _("Document"), _("Status")]
    rows: list[list[Cell]] = [
        [
            row.User.name,
            row.User.email,
            name_roles(row.Appointment.role, carries_treasurer=row.carries_treasurer),
            row.label or "",
            row.Appointment.valid_from,
            row.Appointment.valid_to or "",
            row.Appointment.document,
            str(AWAITED.get(row.Appointment.awaits, "")),
        ]
        for row in db.session.execute(found.order_by(Appointment.id.desc()))
    ]
    return send_table(f"people-{today_here()}", head, rows)
