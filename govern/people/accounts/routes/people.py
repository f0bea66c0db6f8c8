"""People of the cluster or of one member: who acts as what, inviting, ending; and accepting an invitation."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts import keys, rules
from govern.people.accounts.actions.answering import accept_invitation
from govern.people.accounts.actions.asking import AWAITED, told_after
from govern.people.accounts.actions.mails import ROLE_NAMES, post_text
from govern.people.accounts.actions.people import dismiss, invite
from govern.people.accounts.actions.sessions import INVITATION
from govern.people.accounts.forms import AcceptForm, EndForm, InvitationForm, knows_whose, secret
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.auth_methods import find_link
from govern.people.accounts.queries.closing import list_idle
from govern.people.accounts.queries.mailboxes import shares_mailbox
from govern.people.accounts.queries.people import (
    get_appointment,
    get_appointment_label,
    get_user,
    list_targets,
    people_statement,
)
from govern.people.accounts.routes import bp, people_bp
from govern.people.accounts.routes.login import candidate_of, first_step_done
from govern.services.cluster.queries import today_here
from govern.services.notifications.queries import list_undelivered
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.transaction import release


@people_bp.get("/people")
@allow(rules.may_invite)
def index() -> Response:
    """Who acts as what today."""
    words = request.args.get("q", "").strip()
    statement = people_statement(actor(), today_here(), words=words, awaited=True)
    ordered, backwards = keyset(statement, Appointment.id)
    found = cut(db.session.execute(ordered).all(), backwards=backwards)
    may_end = [row.id for row in found.rows if rules.may_end_appointment(actor(), row.Appointment)]
    return page(
        "accounts/index.html",
        fragment="list",
        found=found,
        words=words,
        role_names=ROLE_NAMES,
        awaited=AWAITED,
        may_end=may_end,
        keeps=actor().is_staff,
        idle=list_idle() if actor().is_staff else (),
        unreachable={line.to for line in list_undelivered()} if actor().is_staff else set(),
    )


def _invitation() -> InvitationForm:
    """The form with the roles and targets this actor may choose; a target is written ``member:3``."""
    form = InvitationForm()
    roles = {role.value: str(ROLE_NAMES[role]) for role in rules.roles_to_give(actor())}
    form.role.choices = {"": _("Choose a role")} | roles
    nobody = {"": _("The cluster (secretariat, treasurer, auditor, observer)")} if actor().is_staff else {}
    form.target.choices = nobody | _targets()
    return form


def _targets() -> dict[str, str]:
    return {rules.capacity_key(kind, key): name for kind, key, name in list_targets(actor())}


@people_bp.route("/people/invite", methods=["GET", "POST"])
@allow(rules.may_invite)
def new() -> Response:
    """Appoint somebody and write to the person; ``?role=`` and ``?target=`` choose what a link means."""
    form = _invitation()
    if not form.is_submitted():
        for field, name in ((form.role, "role"), (form.target, "target")):
            if (chosen := request.args.get(name, "")) in (field.choices or ()):
                field.data = chosen
    asked = form.validate_on_submit() and knows_whose(form, actor(), _member_of(form))
    if asked and (made := attempt(form, lambda: _invite(form))):
        flash_message(told_after(made, _("%(name)s is appointed and gets an e-mail.", name=text_value(form.name))))
        return redirect(url_for("people.index"), code=303)
    return page("accounts/new.html", form=form)


def _member_of(form: InvitationForm) -> int:
    kind, _colon, key = text_value(form.target).partition(":")
    return int(key) if kind == Capacity.MEMBER else 0


def _invite(form: InvitationForm) -> Appointment:
    kind, _colon, key = text_value(form.target).partition(":")
    role = Role(form.role.data)
    if key and rules.KIND_OF[role] is not Capacity(kind):
        raise RuleBrokenError(_("This role does not fit. Choose a member, a seat or a department that goes with it."))
    return invite(
        actor(),
        email=text_value(form.email),
        name=text_value(form.name),
        role=role,
        target=int(key) if key else None,
        target_name=_targets()[text_value(form.target)] if key else "",
        day=today_here(),
        document=text_value(form.document),
        last_day=form.last_day.data,
    )


@people_bp.route("/appointments/<int:appointment_id>/end", methods=["GET", "POST"])
@allow(rules.may_end_appointment, appointment=get_appointment)
def end(appointment: Appointment) -> Response:
    """End an appointment now: the rights go at once."""
    form = EndForm()
    if submitted(
        form,
        lambda: dismiss(actor(), appointment, document=text_value(form.document)),
        _("The appointment has ended. Votes already cast stay valid."),
    ):
        return redirect(url_for("people.index"), code=303)
    return page(
        "accounts/end.html",
        form=form,
        appointment=appointment,
        person=get_user(appointment.user_id),
        label=get_appointment_label(appointment),
        role_name=ROLE_NAMES[appointment.role],
    )


@bp.get("/invitations/", defaults={"token": ""})
@bp.get("/invitations/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def invitation(token: str) -> Response:
    """Ask for the name, and for a password if wanted."""
    return _invitation_page(token, None)


def _invitation_page(token: str, form: AcceptForm | None) -> Response:
    found = find_link(token, INVITATION)
    if found is None:
        return page("accounts/invitation.html", status=410, token=token, person=None)
    invited = found.SignInLink.appointment_id and get_appointment(found.SignInLink.appointment_id)
    return page(
        "accounts/invitation.html",
        form=form or AcceptForm(formdata=None, obj=found.User),
        token=token,
        person=found.User,
        post=post_text(invited) if invited else "",
        shortest=rules.SHORTEST_PASSWORD,
        shared=shares_mailbox(found.User),
    )


@bp.post("/invitations/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def invitation_accept(token: str) -> Response:
    """Use the link up and let the person in."""
    form = AcceptForm()
    hashed = _chosen_hash(form, token) if form.validate_on_submit() else None
    if form.errors:
        return _invitation_page(token, form)
    used = accept_invitation(token, name=text_value(form.name), hashed=hashed)
    if used is None:
        return _invitation_page(token, None)
    user, capacity_key = used
    return first_step_done(candidate_of(user), method="invitation", next_url="", capacity_key=capacity_key)


def _chosen_hash(form: AcceptForm, token: str) -> str | None:
    """Hash of the chosen password, None when none was chosen or it is too weak (the reason is on the form)."""
    found = find_link(token, INVITATION)
    if not secret(form.password):
        if found and shares_mailbox(found.User):
            form.password.errors = [_("Choose a password: others use this mailbox too.")]
        return None
    email = found.User.email if found else ""
    release()
    try:
        rules.check_password(secret(form.password), email=email, name=text_value(form.name))
    except RuleBrokenError as broken:
        form.password.errors = [str(broken)]
        return None
    return keys.hash_password(secret(form.password))
