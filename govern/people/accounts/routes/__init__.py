"""Sign-in and account pages."""

from flask import Blueprint, request

from govern.extensions import login_manager
from govern.people.accounts.queries.signed_in import SignedIn, load_signed_in
from govern.people.accounts.routes.login import reaches
from govern.web import acting

bp = Blueprint("accounts", __name__)
# The people of the cluster are a place of their own in the navigation; the own account is not part of it.
people_bp = Blueprint("people", __name__)


def load_person(token: str) -> SignedIn | None:
    """Whose session this is, in the role that the page is for."""
    found = load_signed_in(token, acting.asked()) if reaches(request.path) else None
    if found is not None and found.actor.capacity_key != found.chosen:
        acting.keep(found.actor.capacity_key)
    return found


login_manager.user_loader(load_person)

from govern.people.accounts.routes import (  # noqa: E402 - the views need ``bp``
    account,
    answers,
    ballot_link,
    closing,
    exports,
    identity,
    link,
    people,
    privacy,
    rescue,
    second_step,
    sign_in,
    terms,
)
