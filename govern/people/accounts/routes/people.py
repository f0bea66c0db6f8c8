"""People of the cluster or of one member: appointments, terms, closing an account, personal data."""

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from json import dumps
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role, under
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts import keys, rules
from govern.people.accounts.actions import closing
from govern.people.accounts.actions.appointments import AWAITED, told_after
from govern.people.accounts.actions.login import INVITATION, switch_capacity
from govern.people.accounts.actions.mails import ROLE_NAMES, post_text
from govern.people.accounts.actions.people import accept_invitation, agree, dismiss, invite, refuse
from govern.people.accounts.forms import (
    AcceptForm,
    EndForm,
    ErasureForm,
    InvitationForm,
    RefusalForm,
    knows_whose,
    secret,
)
from govern.people.accounts.models import Appointment, Erasure, User
from govern.people.accounts.queries.invited import list_invited_by
from govern.people.accounts.queries.people import (
    Question,
    find_link,
    get_appointment,
    get_appointment_label,
    get_question,
    get_user,
    list_representatives,
    list_targets,
    people_statement,
    shares_mailbox,
)
from govern.people.accounts.queries.privacy import collect, get_erasure, list_erasures
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import (
    Person,
    Term,
    count_devices,
    get_person,
    list_duties,
    list_idle,
    list_terms,
)
from govern.people.accounts.routes import bp, people_bp
from govern.people.accounts.routes.login import candidate_of, first_step_done, home
from govern.people.accounts.rules import Awaits
from govern.services.cluster.queries import today_here, uses
from govern.services.cluster.rules import Extra
from govern.services.files.routes import send_table
from govern.services.notifications.actions.queue import day_text
from govern.services.notifications.queries import list_undelivered
from govern.web import acting
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, attempt, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell
from govern.web.transaction import release

# --- People of the cluster or of one member: who acts as what, inviting, ending; and accepting an invitation.


@people_bp.get("/people")
@allow(rules.may_invite)
def index() -> Response:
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
        invited=len(list_invited_by(actor())),
        manages=actor().is_staff,
        idle=list_idle() if actor().is_staff else (),
        unreachable={line.to for line in list_undelivered()} if actor().is_staff else set(),
    )


def _invitation() -> InvitationForm:
    """The form with the roles and targets this actor may choose; a target is written ``member:3``."""
    form = InvitationForm()
    given = [role for role in rules.roles_to_give(actor()) if role is not Role.LIAISON or uses(Extra.MINISTRIES)]
    roles = {role.value: str(ROLE_NAMES[role]) for role in given}
    form.role.choices = {"": _("Choose")} | roles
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
        person=appointment.user,
        label=get_appointment_label(appointment),
        role_name=ROLE_NAMES[appointment.role],
    )


def _invitation_page(token: str, form: AcceptForm | None) -> Response:
    found = find_link(token, INVITATION)
    if found is None:
        return page("accounts/invitation.html", status=410, token=token, person=None)
    invited = found.appointment_id and get_appointment(found.appointment_id)
    return page(
        "accounts/invitation.html",
        form=form or AcceptForm(formdata=None, obj=found.user),
        token=token,
        person=found.user,
        post=post_text(invited) if invited else "",
        shortest=rules.SHORTEST_PASSWORD,
        shared=shares_mailbox(found.user),
    )


@bp.get("/invitations/", defaults={"token": ""})
@bp.route("/invitations/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from a mail may do what it offers")
def invitation(token: str) -> Response:
    """Ask for the name, and for a password if wanted; then use the link up and let the person in."""
    form = AcceptForm()
    if not form.is_submitted():
        return _invitation_page(token, None)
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
        if found and shares_mailbox(found.user):
            form.password.errors = [_("Choose a password: others use this mailbox too.")]
        return None
    email = found.user.email if found else ""
    release()
    try:
        rules.check_password(secret(form.password), email=email, name=text_value(form.name))
    except RuleBrokenError as broken:
        form.password.errors = [str(broken)]
        return None
    return keys.hash_password(secret(form.password))


# --- Whoever has to agree to an appointment says yes or no.


@people_bp.route("/appointments/<int:appointment_id>", methods=["GET", "POST"])
@allow(rules.may_answer, appointment=get_question)
def question(appointment: Question) -> Response:
    """Show who shall act as what; agree, or end what has not begun."""
    given, form, post = request.form.get("answer"), RefusalForm(), appointment.appointment
    asked = post.awaits
    if not form.is_submitted() or (given == "no" and asked is Awaits.SECRETARIAT and not form.validate()):
        return page("accounts/question.html", question=appointment, form=form, role_name=ROLE_NAMES[post.role])
    if given == "yes":
        agree(actor(), post)
        if asked is Awaits.PERSON and not _is_coming(post):
            capacity = capacity_of(post)
            switch_capacity(actor(), current_user.session_id, capacity, frozenset({capacity}))
            acting.forget()
        flash_message(_agreed(appointment))
    elif given == "no":
        refuse(actor(), post, text_value(form.reason))
        names = {"name": appointment.person.name, "label": appointment.label}
        flash_message(_("%(name)s does not act for %(label)s. Everybody concerned gets an e-mail.", **names))
    else:
        return redirect(url_for("people.question", appointment_id=post.id), code=303)
    return redirect(home(), code=303)


def _is_coming(post: Appointment) -> bool:
    return bool(post.valid_from > today_here())


def _agreed(answered: Question) -> str:
    post, names = answered.appointment, {"name": answered.person.name, "label": answered.label}
    if post.awaits is Awaits.PERSON:
        return str(_("Thank you. %(name)s gets an e-mail and acts for %(label)s after accepting.", **names))
    if _is_coming(post):
        return str(_("%(name)s acts for %(label)s from %(day)s on.", day=day_text(post.valid_from), **names))
    return str(_("%(name)s acts for %(label)s from now on.", **names))


# --- The list of people as a table for spreadsheets.


@people_bp.get("/people/export")
@allow(rules.may_invite)
def export() -> Response:
    words = request.args.get("q", "").strip()
    found = people_statement(actor(), today_here(), words=words, awaited=True)
    head = [_("Name"), _("E-mail"), _("Role"), _("Acts for"), _("Since"), _("Until"), _("Document"), _("Status")]
    rows: list[list[Cell]] = [
        [
            row.User.name,
            row.User.email,
            str(ROLE_NAMES[row.Appointment.role]),
            row.label or "",
            row.Appointment.valid_from,
            row.Appointment.valid_to or "",
            row.Appointment.document,
            str(AWAITED.get(row.Appointment.awaits, "")),
        ]
        for row in db.session.execute(found.order_by(Appointment.id.desc()))
    ]
    return send_table(f"people-{today_here()}", head, rows)


# --- Who held what when: the table on the pages of a person, a member and a body, for one day or for all time.


def day_asked() -> date | None:
    """The day in the address (``?on=2029-03-01``)."""
    try:
        return date.fromisoformat(request.args.get("on", ""))
    except ValueError:
        return None


def terms_shown(found: Sequence[Term]) -> dict[str, Any]:
    """What accounts/terms.html needs: those of the day in the address, or all of them without one."""
    on = day_asked()
    terms = [term for term in found if on is None or term.holds_on(on)]
    return {"terms": terms, "on": on, "links": rules.may_read_person(actor()), "role_names": ROLE_NAMES}


@people_bp.get("/people/<int:user_id>")
@allow(rules.may_read_person, user=get_user)
def show(user: User) -> Response:
    manages, terms = actor().is_staff, list_terms(user_id=user.id)
    roles = [actor()] if manages else [current_user.actor_as(role) for role in current_user.capacities]
    opened = {
        term.post.id: under(url_for("overview.hand_over", appointment_id=term.post.id), role.capacity_key)
        for term in terms
        for role in roles
        if manages or rules.holds(role, term.post)
    }
    return page("accounts/show.html", person=user, manages=manages, opened=opened, **terms_shown(terms))


# --- A person leaves, or has lost a device: what it holds, what becomes of each, and one button for all of it.


def _closing_page(person: Person, form: EndForm) -> Response:
    return page(
        "accounts/leaving.html",
        form=form,
        person=person.user,
        own=person.id == actor().user_id,
        ended=[(post, label, ROLE_NAMES[post.role], _answer(post)) for post, label in person.ended_by(actor())],
        duties=list_duties(person.id),
        stays=not person.is_closed_by(actor()),
        devices=count_devices(person.id) if rules.may_sign_out(actor(), person) else 0,
    )


def _answer(post: Appointment) -> Any:
    if post.kind is Capacity.SEAT:
        return _("The seat is vacant until somebody else is invited to it.")
    if post.role is not Role.DELEGATE:
        return ""
    today = today_here()
    others = [
        user.name
        for other, user in list_representatives(post.member_id or 0, today)
        if other.role is Role.ALTERNATE and other.valid_to is None and user.id != post.user_id
    ]
    if others:
        return _("%(names)s can vote until there is a new delegate.", names=", ".join(others))
    return _("Nobody can vote for it until there is a new delegate. Appoint one first.")


@people_bp.route("/people/<int:user_id>/leaving", methods=["GET", "POST"])
@allow(rules.may_see_off, user=get_person)
def leaving(user: Person) -> Response:
    form, key, own = EndForm(), user.id, user.id == actor().user_id
    act = partial(closing.see_off, actor(), user, document=text_value(form.document))
    closed = attempt(form, act) if form.validate_on_submit() else None
    if closed is None:
        return _closing_page(get_person(key) if form.errors else user, form)
    if own and closed:
        return redirect(url_for("accounts.sign_in"), code=303)
    flash_message(
        _("It has ended, and the account is closed. Votes already cast stay valid.")
        if closed
        else _("It has ended. The account stays open.")
    )
    return redirect(url_for("accounts.account" if own else "people.index"), code=303)


@people_bp.post("/people/<int:user_id>/sign-out")
@allow(rules.may_sign_out, user=get_person)
def sign_out_everywhere(user: Person) -> Response:
    """A device is lost: whoever has it is out on its next click."""
    ended = closing.sign_out_everywhere(actor(), user.user)
    flash_message(_("Devices signed out: %(count)d. The person gets an e-mail.", count=ended))
    return redirect(url_for("people.leaving", user_id=user.id), code=303)


# --- A person's own data: given out whole, erased by two people of the secretariat.


def _file(user_id: int, data: dict[str, list[dict[str, Any]]]) -> Response:
    text = dumps(data, indent=2, ensure_ascii=False, default=str)
    headers = {"Content-Disposition": f'attachment; filename="person-{user_id}.json"', "Cache-Control": "no-store"}
    return Response(text + "\n", mimetype="application/json", headers=headers)


@bp.get("/account/data")
@allow(rules.is_signed_in)
def own_data() -> Response:
    me = actor().user_id
    return _file(me, collect(me))


@people_bp.get("/people/<int:user_id>/data")
@allow(rules.may_erase, user=get_user)
def data(user: User) -> Response:
    """The file is made by a button, because fetching it leaves an entry in the log."""
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


@people_bp.post("/people/<int:user_id>/data")
@allow(rules.may_erase, user=get_user)
def fetch_data(user: User) -> Response:
    """What is held about somebody else, for the secretariat to hand over."""
    return _file(user.id, closing.fetch_data(actor(), user))


@people_bp.route("/people/<int:user_id>/privacy", methods=["GET", "POST"])
@allow(rules.may_erase, user=get_user)
def privacy(user: User) -> Response:
    """Show what can be given out about one person, and ask for the erasure; a second person confirms."""
    form = ErasureForm()
    if submitted(
        form,
        lambda: closing.request_erasure(actor(), user, reason=text_value(form.reason)),
        _("Requested. A second person of the secretariat must confirm."),
    ):
        return redirect(url_for("people.privacy", user_id=user.id), code=303)
    return _erasure_page(user, form)


def _erasure_page(user: User, form: ErasureForm) -> Response:
    shared = user.active and shares_mailbox(user)
    return page(
        "accounts/privacy.html",
        form=form,
        user=user,
        waiting=list_erasures(user.id),
        me=actor().user_id,
        shared=shared,
        erased=user.email == rules.pseudonym(user.id)[1],
    )


@people_bp.post("/people/erasures/<int:erasure_id>/confirm")
@allow(rules.may_erase, erasure=get_erasure)
def confirm_erasure(erasure: Erasure) -> Response:
    return _decide(erasure, closing.confirm_erasure, _("Data of a person erased"))


@people_bp.post("/people/erasures/<int:erasure_id>/refuse")
@allow(rules.may_erase, erasure=get_erasure)
def refuse_erasure(erasure: Erasure) -> Response:
    return _decide(erasure, closing.refuse_erasure, _("Nothing was erased."))


def _decide(erasure: Erasure, action: Callable[[Actor, Erasure], None], done: str) -> Response:
    plain, user_id = PlainForm(), erasure.user_id
    if submitted(plain, lambda: action(actor(), erasure), done):
        return redirect(url_for("people.privacy", user_id=user_id), code=303)
    form = ErasureForm(formdata=None)
    form.form_errors = plain.form_errors
    return _erasure_page(get_user(user_id), form)
