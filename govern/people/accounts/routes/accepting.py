"""Accepting an invitation, and agreeing to an appointment."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import shown
from govern.people.accounts import keys
from govern.people.accounts.actions.login import switch_capacity
from govern.people.accounts.actions.mails import appointment_text, name_roles_of
from govern.people.accounts.actions.people import accept_invitation, accept_roles, agree, refuse
from govern.people.accounts.forms import AcceptForm, AlsoForm, RefusalForm, secret
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.invited import list_other_invitations
from govern.people.accounts.queries.mailboxes import shares_mailbox
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.queries.questions import Question, get_question
from govern.people.accounts.queries.sessions import find_link
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.routes.blueprint import bp, people_bp
from govern.people.accounts.routes.session import candidate_of, first_step_done, home, keep_first_language
from govern.people.accounts.rules.access import may_answer_appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.browsers import local_path
from govern.people.accounts.rules.sign_in import INVITATION, SHORTEST_PASSWORD, check_password
from govern.services.cluster.queries import today_here
from govern.web import acting
from govern.web.access import actor, allow, public
from govern.web.forms import flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import release


def _invitation_page(token: str, form: AcceptForm | None) -> Response:
    found = find_link(token, INVITATION)
    if found is None:
        return page("accounts/invitation.html", status=410, token=token, person=None)
    acts_for = ""
    others = []
    if found.appointment_id:
        invited_to = get_appointment(found.appointment_id)
        acts_for = appointment_text(invited_to)
        others = list_other_invitations(invited_to)
    form = (form or AcceptForm(formdata=None, obj=found.user)).offer(others)
    return page(
        "accounts/invitation.html",
        form=form,
        token=token,
        person=found.user,
        acts_for=acts_for,
        shortest=SHORTEST_PASSWORD,
        shared=shares_mailbox(found.user),
    )


@bp.get("/invitations/", defaults={"token": ""})
@bp.route("/invitations/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def invitation(token: str) -> Response:
    """Ask for the name, and for a password if wanted; then use the link up and let the person in."""
    form = AcceptForm()
    if not form.is_submitted():
        return _invitation_page(token, None)
    hashed = None
    if form.validate_on_submit():
        hashed = _chosen_hash(form, token)
    if form.errors:
        return _invitation_page(token, form)
    if found := find_link(token, INVITATION):
        keep_first_language(found.user)
    used = accept_invitation(token, name=text_value(form.name), hashed=hashed, also=form.also.data or ())
    if used is None:
        return _invitation_page(token, None)
    user, capacity_key = used
    return first_step_done(candidate_of(user), method="invitation", next_url="", capacity_key=capacity_key)


def _chosen_hash(form: AcceptForm, token: str) -> str | None:
    """Hash the chosen password. Return None if there is none, or if it is too weak, which the form then says."""
    found = find_link(token, INVITATION)
    if not secret(form.password):
        if found and shares_mailbox(found.user):
            form.password.errors = [_("Choose a password, because other people also use this mailbox.")]
        return None
    email = found.user.email if found else ""
    release()
    try:
        check_password(secret(form.password), email=email, name=text_value(form.name))
    except RuleBrokenError as broken:
        form.password.errors = [str(broken)]
        return None
    return keys.hash_password(secret(form.password))


@people_bp.route("/appointments/<int:appointment_id>", methods=["GET", "POST"])
@allow(may_answer_appointment, appointment=get_question)
def question(appointment: Question) -> Response:
    """Show who shall act as what; agree, or end what has not begun."""
    given = request.form.get("answer")
    form = RefusalForm()
    offered = appointment.appointment
    asked = offered.awaits
    others = list_other_invitations(offered) if asked is Awaits.PERSON else []
    if others and offered.ended_at and not form.is_submitted():
        # The email about this role was the invitation to the others too.
        return redirect(url_for("people.question", appointment_id=others[0].id), code=303)
    roles = AlsoForm().offer(others)
    if not form.is_submitted() or (given == "no" and asked is Awaits.SECRETARIAT and not form.validate()):
        role_name = name_roles_of(offered)
        return page("accounts/question.html", question=appointment, form=form, roles=roles, role_name=role_name)
    if given == "yes":
        agree(actor(), offered)
        if others:
            accept_roles(actor(), actor().user_id, roles.also.data or ())
        if asked is Awaits.PERSON and not _is_coming(offered):
            capacity = capacity_of(offered)
            switch_capacity(actor(), current_user.session_id, capacity, frozenset({capacity}))
            acting.stop_naming_in_links()
        flash_message(_agreed(appointment))
        if onward := local_path(request.args.get("next")):
            return redirect(onward, code=303)
    elif given == "no":
        refuse(actor(), offered, text_value(form.reason))
        names = {"name": appointment.person.name, "label": appointment.label}
        flash_message(_("%(name)s will not act for %(label)s. Everybody concerned will get an email.", **names))
    else:
        return redirect(url_for("people.question", appointment_id=offered.id), code=303)
    return redirect(home(), code=303)


def _is_coming(appointment: Appointment) -> bool:
    return bool(appointment.valid_from > today_here())


def _agreed(answered: Question) -> str:
    appointment = answered.appointment
    names = {"name": answered.person.name, "label": answered.label}
    if appointment.awaits is Awaits.PERSON:
        return str(
            _(
                "Thank you. %(name)s will get an email and will be able to act for %(label)s once they have accepted.",
                **names,
            )
        )
    if appointment.seat_id:
        return str(_("%(name)s holds the seat “%(label)s” from %(day)s.", day=shown(appointment.valid_from), **names))
    if _is_coming(appointment):
        return str(_("%(name)s will act for %(label)s from %(day)s.", day=shown(appointment.valid_from), **names))
    return str(_("%(name)s now acts for %(label)s.", **names))
