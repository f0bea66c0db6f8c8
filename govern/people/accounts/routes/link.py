"""The link that signs in. Where several people share the mailbox, it asks who it is and for something of the own."""

from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.people.accounts.actions.guards import Candidate, check_own
from govern.people.accounts.actions.sessions import SIGN_IN, use_link
from govern.people.accounts.forms import ProofForm, secret
from govern.people.accounts.models import User
from govern.people.accounts.queries.auth_methods import find_link
from govern.people.accounts.queries.mailboxes import list_sharing
from govern.people.accounts.routes import bp
from govern.people.accounts.routes.device import visitor
from govern.people.accounts.routes.login import candidate_of, first_step_done
from govern.web.access import public
from govern.web.pages import page
from govern.web.transaction import release


@bp.get("/sign-in/link/", defaults={"token": ""})
@bp.get("/sign-in/link/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def link(token: str) -> Response:
    """One button: mail programs open links by themselves, so opening one must not use it up."""
    return _page(token, None)


def _page(token: str, form: ProofForm | None) -> Response:
    people = _people(token)
    if not people:
        return page("accounts/link.html", status=410, token=token, people=people)
    form = form or ProofForm(formdata=None)
    return page("accounts/link.html", token=token, people=people, form=form.offer(people))


def _people(token: str) -> list[User]:
    """Who may sign in with this link; nobody when it was used or is too old."""
    found = find_link(token, SIGN_IN)
    return list_sharing(found.User) if found else []


@bp.post("/sign-in/link/<token>")
@public("Whoever holds the link from a mail may do what it offers")
def link_use(token: str) -> Response:
    """Sign in by the link; it works once."""
    people, proven = _people(token), None
    if len(people) > 1:
        form = ProofForm().offer(people)
        proven = prove(form, form.person.data, people[0].email) if form.validate_on_submit() else None
        if proven is None:
            return _page(token, form)
    used = use_link(token, SIGN_IN)
    if used is None:
        return _page("", None)
    user, next_url, _capacity = used
    if proven is None:
        return first_step_done(candidate_of(user), method="link", next_url=next_url)
    candidate, by = proven
    return first_step_done(candidate, method="password" if by == "password" else "link+code", next_url=next_url)


def prove(form: FlaskForm, user_id: int, email: str) -> tuple[Candidate, str] | None:
    """The person by its own password or a code, and by which of them; None with the reason on the form."""
    release()
    proven = check_own(user_id, email, secret(form.proof), visitor=visitor())
    if proven is None:
        form.proof.errors = [_("This is not the password of this person, nor the code its authenticator shows now.")]
    return proven
