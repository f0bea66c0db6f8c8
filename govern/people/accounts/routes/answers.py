"""Whoever has to agree to an appointment says yes or no."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.people.accounts import rules
from govern.people.accounts.actions.answering import agree, refuse
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.actions.sessions import switch_capacity
from govern.people.accounts.forms import RefusalForm
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.asked import Question, get_question
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.routes import people_bp
from govern.people.accounts.routes.login import home
from govern.people.accounts.rules import Awaits
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.words import day_text
from govern.web import acting
from govern.web.access import actor, allow
from govern.web.forms import flash_message, text_value
from govern.web.pages import page


@people_bp.get("/appointments/<int:appointment_id>")
@allow(rules.may_answer, appointment=get_question)
def question(appointment: Question) -> Response:
    """Who shall act as what, by which document."""
    return _page(appointment, RefusalForm(formdata=None))


def _page(asked: Question, form: RefusalForm) -> Response:
    return page("accounts/question.html", question=asked, form=form, role_name=ROLE_NAMES[asked.appointment.role])


@people_bp.post("/appointments/<int:appointment_id>")
@allow(rules.may_answer, appointment=get_question)
def answer(appointment: Question) -> Response:
    """Agree, or end what has not begun."""
    given, form, post = request.form.get("answer"), RefusalForm(), appointment.appointment
    asked = post.awaits
    if given == "no" and asked is Awaits.SECRETARIAT and not form.validate_on_submit():
        return _page(appointment, form)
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
