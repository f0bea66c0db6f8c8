"""Signing in by a mailed link. The link in a mail about a vote leads to the ballot, and never votes."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Capacity, under
from govern.people.accounts.actions.attempts import count_attempt
from govern.people.accounts.actions.invited import accept_by_link
from govern.people.accounts.actions.login import SIGN_IN, use_link
from govern.people.accounts.actions.mails import appointment_text
from govern.people.accounts.actions.proofs import Candidate, check_own
from govern.people.accounts.forms import AlsoForm, OwnForm, ProofForm, secret
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.accounts.queries.invited import find_link_that_holds, list_other_invitations
from govern.people.accounts.queries.mailboxes import has_own_proof, list_sharing, shares_mailbox
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.queries.sessions import find_issued_link, find_link
from govern.people.accounts.routes.blueprint import bp
from govern.people.accounts.routes.devices import visitor
from govern.people.accounts.routes.session import (
    candidate_of,
    find_present,
    first_step_done,
    keep_first_language,
    reach_also,
    reaches,
)
from govern.people.accounts.rules.limits import NEW_BALLOT_LINK, NEW_BALLOT_LINK_DAY
from govern.people.accounts.rules.sign_in import BALLOT, vote_in
from govern.people.accounts.signals import vote_links
from govern.web.access import public
from govern.web.base_form import FlaskForm
from govern.web.pages import page
from govern.web.transaction import release


def _link_page(token: str, form: ProofForm | None) -> Response:
    people = _people(token)
    if not people:
        return page("accounts/link.html", status=410, token=token, people=people)
    form = form or ProofForm(formdata=None)
    return page("accounts/link.html", token=token, people=people, form=form.offer(people))


def _people(token: str) -> list[User]:
    """Return the people who may sign in with this link; nobody once it is used or too old."""
    found = find_link(token, SIGN_IN)
    return list_sharing(found.user) if found else []


@bp.get("/sign-in/link/", defaults={"token": ""})
@bp.route("/sign-in/link/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def link(token: str) -> Response:
    """Sign in by the link, once; by a button, because mail programs open links by themselves."""
    if request.method != "POST":
        return _link_page(token, None)
    people = _people(token)
    proven = None
    # In a shared mailbox the link proves only the mailbox, so the person adds their own password or code.
    if len(people) > 1:
        form = ProofForm().offer(people)
        if form.validate_on_submit():
            proven = prove(form, form.person.data, people[0].email)
        if proven is None:
            return _link_page(token, form)
    elif people:
        keep_first_language(people[0])
    used = use_link(token, SIGN_IN)
    if used is None:
        return _link_page("", None)
    user, next_url, _capacity = used
    if proven is None:
        return first_step_done(candidate_of(user), method="link", next_url=next_url)
    candidate, by = proven
    method = "password" if by == "password" else "link+code"
    return first_step_done(candidate, method=method, next_url=next_url)


def prove(form: FlaskForm, user_id: int, email: str) -> tuple[Candidate, str] | None:
    """Check the password or code in the form. Return the person and which it was, or None with the reason on the
    form.
    """
    release()
    proven = check_own(user_id, email, secret(form.proof), visitor=visitor())
    if proven is None:
        form.proof.errors = [_("What you entered does not match this person's password or current authenticator code.")]
    return proven


def _ballot_link_page(token: str, form: OwnForm) -> Response:
    found = find_link_that_holds(token, BALLOT)
    if found is None:
        return _dead_link_page(token)
    shared = shares_mailbox(found.user)
    asks = shared and has_own_proof(found.user) and not _is_here(found.user)
    accepts = ""  # the appointment that using the link accepts too
    if found.appointment_id:
        appointment = get_appointment(found.appointment_id)
        if appointment.awaits:
            accepts = appointment_text(appointment)
    return page(
        "accounts/ballot_link.html",
        token=token,
        person=found.user,
        shared=shared,
        asks=asks,
        form=form,
        accepts=accepts,
        roles=AlsoForm().offer(_list_also_accepted(found)),
        to_ballot=found.next_url.startswith("/votes/"),
        to_task=found.next_url.startswith("/tasks/"),
        to_meeting=found.next_url.startswith("/meetings/"),
        to_patients=found.next_url.startswith("/patients/"),
    )


def _list_also_accepted(link: SignInLink) -> list[Appointment]:
    """Return the other roles that the link offers while it is an invitation.

    Such emails are passed on, so it never offers a place in the secretariat or a department's voice.
    """
    if link.appointment_id is None:
        return []
    invited_to = get_appointment(link.appointment_id)
    if invited_to.awaits is None:
        return []
    others = list_other_invitations(invited_to)
    return [other for other in others if other.kind not in {Capacity.STAFF, Capacity.LIAISON}]


def _dead_link_page(token: str) -> Response:
    """Offer the way on. Anybody may hold an old link, so the page names neither the person nor the matter."""
    dead = find_issued_link(token, BALLOT)
    if dead is None:
        return page("accounts/dead_link.html", status=410, next_url=None, may_renew=False, is_here=False)
    renewal = _find_renewal(dead)
    next_url = f"/votes/{renewal[0]}" if renewal else dead.next_url
    return page(
        "accounts/dead_link.html",
        status=410,
        token=token,
        next_url=next_url,
        may_renew=renewal is not None,
        is_held_again=next_url != dead.next_url,
        is_here=renewal is not None and _is_here(dead.user) and reaches(next_url),
    )


def _find_renewal(dead: SignInLink) -> tuple[int, Appointment] | None:
    """Return the vote of a link or its successor, and the appointment by which the person may still vote there."""
    vote_id = vote_in(dead.next_url)
    if vote_id is None:
        return None
    vote_id = vote_links.get().follow(vote_id)
    appointment = vote_links.get().find_voter(vote_id, dead)
    return (vote_id, appointment) if appointment else None


def _is_here(user: User) -> bool:
    here = find_present()
    return here is not None and here.actor.user_id == user.id


@bp.route("/ballot-link/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an email may do what it offers")
def ballot_link(token: str) -> Response:
    """Open the ballot in the capacity that votes, and nothing else; works once.

    Whoever is signed in here already stays so: what other tabs hold is not lost. Where others read the mailbox too,
    whoever has a password or an authenticator proves who it is: the ballot is one person's.

    Somebody who is only invited accepts their roles by it, and gets such a link to a task too.
    """
    form = OwnForm()
    if not form.is_submitted():  # mail programs open links by themselves
        return _ballot_link_page(token, form)
    found = find_link_that_holds(token, BALLOT)
    if found is None:
        return _dead_link_page(token)
    ticked = AlsoForm().also.data or ()
    accepts = [found.appointment_id] if found.appointment_id else []
    accepts += [other.id for other in _list_also_accepted(found) if other.id in ticked]
    proven = None
    if not _is_here(found.user) and has_own_proof(found.user) and shares_mailbox(found.user):
        if form.validate_on_submit():
            proven = prove(form, found.user.id, found.user.email)
        if proven is None:
            return _ballot_link_page(token, form)
    keep_first_language(found.user)
    used = use_link(token, BALLOT)
    if used is None:
        return _dead_link_page(token)
    user, next_url, capacity_key = used
    if _is_here(user):
        accept_by_link(user, accepts)
        reach_also(next_url, capacity_key)
        return redirect(under(next_url, capacity_key), code=303)
    candidate, by = proven or (candidate_of(user), "")
    method = "ballot+code" if by == "code" else "ballot"
    return first_step_done(candidate, method=method, next_url=next_url, capacity_key=capacity_key, accepts=accepts)


@bp.post("/ballot-link/<token>/new")
@public("Whoever holds the link from an email may do what it offers")
def renew_ballot_link(token: str) -> Response:
    """Email a new link to the same ballot. It goes to the person's present address, whoever asks."""
    dead = find_issued_link(token, BALLOT)
    renewal = _find_renewal(dead) if dead else None
    if renewal is None:
        return _dead_link_page(token)
    vote_id, appointment = renewal
    whose = f"{appointment.user_id}:{vote_id}"
    release()
    count_attempt((NEW_BALLOT_LINK, whose))
    # Counted apart, so that presses which were refused do not use up the day.
    count_attempt((NEW_BALLOT_LINK_DAY, whose))
    vote_links.get().mail_new(vote_id, appointment)
    return redirect(url_for("accounts.link_sent", to="ballot"), code=303)
