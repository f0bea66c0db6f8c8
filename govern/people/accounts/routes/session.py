"""What all ways of signing in share: the state between two steps, the new session, and where to go then."""

from collections.abc import Sequence
from typing import Any

from flask import current_app, redirect, request, session, url_for
from flask_login import login_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.people.accounts import keys
from govern.people.accounts.actions.invited import accept_by_link
from govern.people.accounts.actions.login import end_session, open_session
from govern.people.accounts.actions.proofs import Candidate
from govern.people.accounts.actions.rescue import rescue
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import has_used_address
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.sessions import get_session
from govern.people.accounts.queries.signed_in import SignedIn, load_signed_in
from govern.people.accounts.routes.devices import remember, remote_address
from govern.people.accounts.rules.browsers import browser_name, local_path
from govern.people.accounts.rules.sign_in import SECOND_STEP_LIFETIME, paper_in, vote_in
from govern.people.accounts.signals import vote_links
from govern.services.cluster.queries import get_cluster
from govern.web.access import View
from govern.web.language import language_asked_for

HALF_WAY = "half_way"
ONLY = "only"
ONLY_ROLES = "only_roles"


def home() -> str:
    if "overview.home" in current_app.view_functions:
        return url_for("overview.home")
    return "/"


def onward(next_url: str | None) -> Response:
    """Go to ``next_url`` when it is a page of this site, otherwise home."""
    return redirect(local_path(next_url) or home(), code=303)


def find_present() -> SignedIn | None:
    """Return who is signed in with this browser, even if their way in opens only a part of the site."""
    token = session.get("_user_id")
    return load_signed_in(token) if token else None


def _end_present_session() -> None:
    if here := find_present():
        end_session(here.actor, get_session(here.actor, here.session_id))


def keep_first_language(user: User) -> None:
    """Let somebody who follows their first link go on in the browser's language. Call it before the link is used."""
    if user.locale:
        return
    usual = get_cluster().locale
    asked = language_asked_for(request, default=usual)
    # Within one language the cluster's region stays, because it decides how amounts are read.
    is_same_language = asked.partition("_")[0] == usual.partition("_")[0]
    if not is_same_language and not has_used_address(user):
        user.locale = asked


def let_in(
    user: User, *, method: str, next_url: str | None = "", capacity_key: str = "", accepts: Sequence[int] = ()
) -> Response:
    """Open a new session for this browser. The one it had ends, and with it everything that the old cookie held.

    ``accepts``: the appointments that the way in accepts, now that every step is passed.
    """
    accept_by_link(user, accepts)
    _end_present_session()
    token = open_session(
        user,
        capacity_key=capacity_key,
        method=method,
        address=remote_address(),
        browser=browser_name(request.user_agent.string),
    )
    session.clear()
    if method == "ballot":
        session[ONLY] = [local_path(next_url)]
    login_user(load_signed_in(token))
    session.permanent = True
    answer = onward(next_url)
    # The link of a mail about a vote may have been passed on, and the demonstration lets anybody in.
    if method in {"ballot", "demo"}:
        return answer
    return remember(answer, user.id)


def reaches(path: str) -> bool:
    """Return whether this session may open the path. A mailed link opens only its vote's pages and papers."""
    return not is_limited() or _linked_page(path) is not None


def _linked_page(path: str) -> str | None:
    """Return where the link led by which this session reaches the path; None if there was none."""
    pages: list[str] = session.get(ONLY, [])
    return next((page for page in pages if _belongs_to(path, page)), None)


def _belongs_to(path: str, page: str) -> bool:
    if path == page or path.startswith(f"{page}/"):
        return True
    vote_id = vote_in(page)
    paper_id = paper_in(path)
    return vote_id is not None and paper_id is not None and vote_links.get().offers_paper(vote_id, paper_id)


def outlasts_vote(view: View) -> View:
    """Declare a view that only says of an ended vote that it has ended, so that the session of a link may still ask."""
    vars(view)["outlasts_vote"] = True
    return view


def has_lost_vote(person: SignedIn) -> bool:
    """Tell whether the access that a link gave to the vote of this request has ended, with the vote or the role."""
    vote_id = vote_in(_linked_page(request.path) or "")
    if vote_id is None:
        return False
    # The session would otherwise fall back on another role of the person, perhaps one that manages the vote.
    if person.actor.capacity_key not in {person.stored_role, *session.get(ONLY_ROLES, ())}:
        return True
    if hasattr(current_app.view_functions.get(request.endpoint or ""), "outlasts_vote"):
        return False
    return vote_links.get().has_ended_since(vote_id, person.signed_in_at)


def is_limited() -> bool:
    """Return whether this session was opened by the link to a ballot, which may have been passed on."""
    return ONLY in session


def permitted_role(wanted: str) -> str:
    """Return the role that a request asks for, or "" for the session's own if none of its links was for that role."""
    if is_limited() and wanted not in session.get(ONLY_ROLES, ()):
        return ""
    return wanted


def reach_also(vote: str, role: str) -> None:
    """Let a session that is limited to some votes open this one too, because its link was used in this browser."""
    if ONLY in session:
        session[ONLY] = [*session[ONLY], vote]
        session[ONLY_ROLES] = [*session.get(ONLY_ROLES, ()), role]


def first_step_done(
    candidate: Candidate, *, method: str, next_url: str | None, capacity_key: str = "", accepts: Sequence[int] = ()
) -> Response:
    """Sign the person in, or send them on to the second step if they have one and no agreed rescue removes it now."""
    user = get_user(candidate.user_id)
    if not candidate.second_step or rescue(user):
        return let_in(user, method=method, next_url=next_url, capacity_key=capacity_key, accepts=accepts)
    _end_present_session()
    session.clear()
    session[HALF_WAY] = {
        "user": candidate.user_id,
        "seal": candidate.seal,
        "until": (clock.now() + SECOND_STEP_LIFETIME).timestamp(),
        "method": method,
        "next": local_path(next_url),
        "hat": capacity_key,
        "accepted": list(accepts),
    }
    return redirect(url_for("accounts.second_step"), code=303)


def half_way() -> dict[str, Any] | None:
    """Return what the first step of signing in left in the cookie, or None once it has expired."""
    found: dict[str, Any] | None = session.get(HALF_WAY)
    if not found or found["until"] < clock.now().timestamp():
        return None
    return found


def still_sealed(user: User, state: dict[str, Any]) -> bool:
    """Return whether the account is still open, and its password and authenticator are as at the first step."""
    return user.active and keys.seal_of(user.password_hash, user.totp_secret) == state["seal"]


def candidate_of(user: User) -> Candidate:
    """Return ``user`` as somebody who has passed a first step other than the password."""
    return Candidate(user.id, user.totp_secret is not None, keys.seal_of(user.password_hash, user.totp_secret))
