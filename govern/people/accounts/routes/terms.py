"""Who held what when, for one day or for all time."""

from datetime import date
from typing import Any

from flask import request, url_for
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel.actor import under
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.terms import list_ended_unaccepted, list_terms
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.rules import appointments
from govern.people.accounts.rules.access import may_read_person
from govern.people.accounts.rules.appointments import ENDINGS
from govern.people.accounts.rules.term_dates import may_correct_term
from govern.web.access import actor, allow
from govern.web.pages import page


def day_asked() -> date | None:
    """Return the day in the address (``?on=2029-03-01``), if there is one."""
    try:
        return date.fromisoformat(request.args.get("on", ""))
    except ValueError:
        return None


def describe_terms(*, user_id: int | None = None, member_id: int | None = None) -> dict[str, Any]:
    """Return the context of accounts/terms.html: the terms of the day in the address, or all without one."""
    on = day_asked()
    found = list_terms(user_id=user_id, member_id=member_id, day=on)
    terms = [term for term in found if on is None or term.is_held]
    return {
        "terms": terms,
        "on": on,
        "links": may_read_person(actor()),
        "role_names": ROLE_NAMES,
        "corrects_terms": may_correct_term(actor()),
    }


@people_bp.get("/people/<int:user_id>")
@allow(may_read_person, user=get_user)
def show(user: User) -> Response:
    manages = actor().is_staff
    described = describe_terms(user_id=user.id)
    roles = [actor()] if manages else current_user.roles
    # The link to a term's hand-over opens in the role that may read it, whichever one the reader has chosen now.
    opened = {}
    for term in described["terms"]:
        for role in roles:
            if manages or appointments.holds_appointment(role, term.appointment):
                hand_over = url_for("overview.hand_over", appointment_id=term.appointment.id)
                opened[term.appointment.id] = under(hand_over, role.capacity_key)
    unaccepted = list_ended_unaccepted(Appointment.user_id == user.id) if manages else ()
    return page(
        "accounts/show.html",
        person=user,
        manages=manages,
        opened=opened,
        unaccepted=unaccepted,
        endings=ENDINGS,
        **described,
    )
