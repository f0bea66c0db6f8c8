"""The link of a mail about a vote: it signs in once and leads to the ballot. It never votes."""

from flask import redirect
from werkzeug.wrappers import Response

from govern.kernel.actor import under
from govern.people.accounts.actions.sessions import BALLOT, use_link
from govern.people.accounts.forms import OwnForm
from govern.people.accounts.models import User
from govern.people.accounts.queries.auth_methods import find_link
from govern.people.accounts.queries.mailboxes import has_own_proof, shares_mailbox
from govern.people.accounts.routes import bp
from govern.people.accounts.routes.link import prove
from govern.people.accounts.routes.login import candidate_of, find_present, first_step_done, reach_also
from govern.web.access import public
from govern.web.pages import page


@bp.get("/ballot-link/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def ballot_link(token: str) -> Response:
    """One button: mail programs open links by themselves, so opening one must not use it up."""
    return _page(token, OwnForm(formdata=None))


def _page(token: str, form: OwnForm) -> Response:
    found = find_link(token, BALLOT)
    if found is None:
        return page("accounts/ballot_link.html", status=410, token=token, person=None)
    shared = shares_mailbox(found.User)
    asks = shared and has_own_proof(found.User) and not _is_here(found.User)
    return page("accounts/ballot_link.html", token=token, person=found.User, shared=shared, asks=asks, form=form)


def _is_here(user: User) -> bool:
    here = find_present()
    return here is not None and here.actor.user_id == user.id


@bp.post("/ballot-link/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def ballot_link_use(token: str) -> Response:
    """Open the ballot in the capacity that votes, and nothing else; works once.

    Whoever is signed in here already stays so: what other tabs hold is not lost. Where others read the mailbox too,
    whoever has a password or an authenticator proves who it is: the ballot is one person's.
    """
    found, form, proven = find_link(token, BALLOT), OwnForm(), None
    if found and not _is_here(found.User) and has_own_proof(found.User) and shares_mailbox(found.User):
        key, email = found.User.id, found.User.email
        proven = prove(form, key, email) if form.validate_on_submit() else None
        if proven is None:
            return _page(token, form)
    used = use_link(token, BALLOT)
    if used is None:
        return _page("", form)
    user, next_url, capacity_key = used
    if _is_here(user):
        reach_also(next_url)
        return redirect(under(next_url, capacity_key), code=303)
    candidate, by = proven or (candidate_of(user), "")
    method = "ballot+code" if by == "code" else "ballot"
    return first_step_done(candidate, method=method, next_url=next_url, capacity_key=capacity_key)
