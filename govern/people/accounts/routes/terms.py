"""Who held what when: the table on the pages of a person, a member and a body, for one day or for all time."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from flask import Response, request, url_for
from flask_login import current_user

from govern.kernel.actor import under
from govern.people.accounts import rules
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.terms import Term, list_terms
from govern.people.accounts.routes import people_bp
from govern.web.access import actor, allow
from govern.web.pages import page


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
    """What somebody holds and held."""
    keeps, terms = actor().is_staff, list_terms(user_id=user.id)
    roles = [actor()] if keeps else [current_user.actor_as(role) for role in current_user.capacities]
    opened = {
        term.post.id: under(url_for("overview.hand_over", appointment_id=term.post.id), role.capacity_key)
        for term in terms
        for role in roles
        if keeps or rules.holds(role, term.post)
    }
    return page("accounts/show.html", person=user, keeps=keeps, opened=opened, **terms_shown(terms))
