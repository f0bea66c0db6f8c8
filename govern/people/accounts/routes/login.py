"""What every way in shares: the half-way state between two steps, the new session, and where to go then."""

from typing import Any

from flask import current_app, redirect, request, session, url_for
from flask_login import login_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.people.accounts import keys, rules
from govern.people.accounts.actions.guards import Candidate
from govern.people.accounts.actions.rescue import rescue
from govern.people.accounts.actions.sessions import end_session, open_session
from govern.people.accounts.models import User
from govern.people.accounts.queries.auth_methods import get_session
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.signed_in import SignedIn, load_signed_in
from govern.people.accounts.routes.device import remember

HALF_WAY, ONLY = "half_way", "only"


def home() -> str:
    """The page to start from."""
    return url_for("overview.home") if "overview.home" in current_app.view_functions else "/"


def onward(next_url: str | None) -> Response:
    """Go to ``next_url`` when it is a page of this site, otherwise home."""
    return redirect(rules.local_path(next_url) or home(), code=303)


def remote_address() -> str:
    """Where the request comes from."""
    return request.remote_addr or ""


def find_present() -> SignedIn | None:
    """Who is signed in with this browser, however little of the site that way in opens."""
    token = session.get("_user_id")
    return load_signed_in(token) if token else None


def _end_present_session() -> None:
    if here := find_present():
        end_session(here.actor, get_session(here.actor, here.session_id))


def let_in(user: User, *, method: str, next_url: str | None = "", capacity_key: str = "") -> Response:
    """A new session for this browser; the one it had ends, and with it everything the old cookie held."""
    _end_present_session()
    token = open_session(
        user,
        capacity_key=capacity_key,
        method=method,
        address=remote_address(),
        browser=rules.browser_name(request.user_agent.string),
    )
    session.clear()
    if method == "ballot":
        session[ONLY] = [rules.local_path(next_url)]
    login_user(load_signed_in(token))
    session.permanent = True
    answer = onward(next_url)
    # The link of a mail about a vote may have been passed on, and the demonstration lets anybody in.
    return answer if method in {"ballot", "demo"} else remember(answer, user.id)


def reaches(path: str) -> bool:
    """Whether the way in leads here: the link of a mail about a vote opens the pages of this vote and nothing else."""
    only: list[str] | None = session.get(ONLY)
    return only is None or any(path == vote or path.startswith(f"{vote}/") for vote in only)


def reach_also(vote: str) -> None:
    """Another such link was used in this browser."""
    if ONLY in session:
        session[ONLY] = [*session[ONLY], vote]


def first_step_done(candidate: Candidate, *, method: str, next_url: str | None, capacity_key: str = "") -> Response:
    """Let the person in, or ask for the second step where it is set up and not to be taken away by now."""
    user = get_user(candidate.user_id)
    if not candidate.second_step or rescue(user):
        return let_in(user, method=method, next_url=next_url, capacity_key=capacity_key)
    _end_present_session()
    session.clear()
    session[HALF_WAY] = {
        "user": candidate.user_id,
        "seal": candidate.seal,
        "until": (clock.now() + rules.SECOND_STEP_LIFETIME).timestamp(),
        "method": method,
        "next": rules.local_path(next_url),
        "hat": capacity_key,
    }
    return redirect(url_for("accounts.second_step"), code=303)


def half_way() -> dict[str, Any] | None:
    """What the first step left in the cookie, while it is good."""
    found: dict[str, Any] | None = session.get(HALF_WAY)
    return found if found and found["until"] >= clock.now().timestamp() else None


def still_sealed(user: User, state: dict[str, Any]) -> bool:
    """Nobody changed the password or the authenticator between the two steps."""
    return user.active and keys.seal_of(user.password_hash, user.totp_secret) == state["seal"]


def candidate_of(user: User) -> Candidate:
    """``user`` after a first step other than the password."""
    return Candidate(user.id, user.totp_secret is not None, keys.seal_of(user.password_hash, user.totp_secret))
