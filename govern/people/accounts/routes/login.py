"""Signing in and out: by password, second step and mailed link."""

from datetime import timedelta
from secrets import token_hex
from typing import Any

from flask import current_app, g, redirect, request, session, url_for
from flask_babel import gettext as _
from flask_login import current_user, login_user, logout_user
from flask_wtf import FlaskForm
from itsdangerous import BadSignature, URLSafeSerializer
from werkzeug.wrappers import Response

from govern import config
from govern.extensions import login_manager
from govern.kernel import clock
from govern.kernel.actor import under
from govern.kernel.errors import NotFoundError, TooManyError
from govern.people.accounts import keys, rules
from govern.people.accounts.actions.auth_methods import rescue
from govern.people.accounts.actions.invited import accept_by_link
from govern.people.accounts.actions.login import (
    BALLOT,
    SIGN_IN,
    Candidate,
    Visitor,
    ask_for_link,
    check_code,
    check_own,
    check_password,
    count_link,
    end_session,
    open_session,
    use_link,
)
from govern.people.accounts.actions.mails import ROLE_NAMES, post_text
from govern.people.accounts.forms import CodeForm, LinkForm, OwnForm, ProofForm, SignInForm, secret
from govern.people.accounts.models import User
from govern.people.accounts.queries.invited import find_link_that_holds
from govern.people.accounts.queries.people import (
    find_link,
    get_appointment,
    get_session,
    get_user,
    has_own_proof,
    list_demo_appointments,
    list_demo_people,
    list_sharing,
    shares_mailbox,
)
from govern.people.accounts.queries.signed_in import SignedIn, capacity_of, load_signed_in
from govern.people.accounts.routes import bp
from govern.services.cluster.queries import find_cluster
from govern.web import acting
from govern.web.access import public
from govern.web.forms import PlainForm, flash_message, prefilled, text_value
from govern.web.pages import page
from govern.web.transaction import release

# --- The browser remembers who has signed in with it: such people keep their way in, whatever strangers try elsewhere.

KEPT = timedelta(days=400)
"""The longest that browsers keep a cookie."""
MOST_PEOPLE = 20


def _name() -> str:
    return f"{current_app.config['SESSION_COOKIE_NAME']}-device"


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(config.secret(), salt="device")


def _remembered() -> tuple[str, list[int]]:
    """The device's own name and the keys of its people, the newest first; "" and nobody for a browser not seen yet."""
    try:
        device, people = _signer().loads(request.cookies.get(_name(), ""))
    except BadSignature:
        return "", []
    return device, people


def visitor() -> Visitor:
    device, people = _remembered()
    return Visitor(remote_address(), device, frozenset(people))


def remember(response: Response, user_id: int) -> Response:
    """Note in the browser that this person has signed in with it. It proves nothing else, and opens nothing."""
    device, people = _remembered()
    newest = [user_id, *(other for other in people if other != user_id)][:MOST_PEOPLE]
    response.set_cookie(
        _name(),
        str(_signer().dumps([device or token_hex(8), newest])),
        max_age=KEPT,
        httponly=True,
        secure=current_app.config["SESSION_COOKIE_SECURE"],
        samesite="Lax",
    )
    return response


# --- What every way in shares: the half-way state between two steps, the new session, and where to go then.

HALF_WAY, ONLY = "half_way", "only"


def home() -> str:
    return url_for("overview.home") if "overview.home" in current_app.view_functions else "/"


def onward(next_url: str | None) -> Response:
    """Go to ``next_url`` when it is a page of this site, otherwise home."""
    return redirect(rules.local_path(next_url) or home(), code=303)


def remote_address() -> str:
    return request.remote_addr or ""


def remote_network() -> str:
    """What the attempts of this visitor are counted under."""
    return rules.address_key(remote_address())


def find_present() -> SignedIn | None:
    """Who is signed in with this browser, however little of the site that way in opens."""
    token = session.get("_user_id")
    return load_signed_in(token) if token else None


def _end_present_session() -> None:
    if here := find_present():
        end_session(here.actor, get_session(here.actor, here.session_id))


def let_in(
    user: User, *, method: str, next_url: str | None = "", capacity_key: str = "", accepts: int | None = None
) -> Response:
    """A new session for this browser; the one it had ends, and with it everything the old cookie held.

    ``accepts``: the appointment that the way in accepts, now that every step is passed.
    """
    accept_by_link(user, accepts)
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


def first_step_done(
    candidate: Candidate, *, method: str, next_url: str | None, capacity_key: str = "", accepts: int | None = None
) -> Response:
    """Let the person in, or ask for the second step where it is set up and not to be taken away by now."""
    user = get_user(candidate.user_id)
    if not candidate.second_step or rescue(user):
        return let_in(user, method=method, next_url=next_url, capacity_key=capacity_key, accepts=accepts)
    _end_present_session()
    session.clear()
    session[HALF_WAY] = {
        "user": candidate.user_id,
        "seal": candidate.seal,
        "until": (clock.now() + rules.SECOND_STEP_LIFETIME).timestamp(),
        "method": method,
        "next": rules.local_path(next_url),
        "hat": capacity_key,
        "accepts": accepts,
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


# --- Signing in and out.


def _demo_here() -> bool:
    here = rules.is_this_machine(remote_address(), request.host)
    return bool(current_app.config["GOVERN"].is_demo and here)


def _sign_in_page(form: SignInForm, *, status: int = 200) -> Response:
    people, others = [], []
    if _demo_here() and (cluster := find_cluster()):
        people = list_demo_people(clock.today(cluster.zone))
        shown = {person.appointment_id for person in people}
        everybody = list_demo_appointments(clock.today(cluster.zone))
        others = [person for person in everybody if person.appointment_id not in shown]
    return page("accounts/sign_in.html", status=status, form=form, people=people, others=others, role_names=ROLE_NAMES)


@bp.route("/sign-in", methods=["GET", "POST"])
@public("Anybody may sign in")
def sign_in() -> Response:
    next_url = rules.local_path(request.args.get("next"))
    form = prefilled(SignInForm, next=next_url)
    if not form.is_submitted() and current_user.is_authenticated:
        return onward(next_url)
    if not form.validate_on_submit():
        return _sign_in_page(form)
    release()
    try:
        found = check_password(text_value(form.email), secret(form.password), visitor=visitor())
    except TooManyError as locked:  # on the page with the other way in
        form.form_errors.append(str(locked))
        answer = _sign_in_page(form, status=429)
        answer.headers["Retry-After"] = str(locked.seconds)
        return answer
    if len(found) > 1:
        form.form_errors.append(_("Several people with this mailbox have this password. Ask for a link by e-mail."))
    elif not found:
        form.form_errors.append(_("The address or the password is not right. Try again, or ask for a link by e-mail."))
    else:
        return first_step_done(found[0], method="password", next_url=form.next.data)
    return _sign_in_page(form)


@bp.post("/sign-in/link")
@public("Anybody may sign in")
def link_create() -> Response:
    """Send a link. Known and unknown addresses get the same answer after the same work."""
    form = LinkForm()
    if not form.validate_on_submit():
        filled = SignInForm(formdata=None, email=text_value(form.email), next=text_value(form.next))
        filled.email.errors = form.email.errors
        return _sign_in_page(filled)
    release()
    count_link(text_value(form.email), visitor=visitor())
    base = current_app.config["GOVERN"].origin + url_for("accounts.link", token="")
    ask_for_link(text_value(form.email), address_of_links=base, next_url=rules.local_path(form.next.data))
    return redirect(url_for("accounts.link_sent"), code=303)


@bp.get("/sign-in/link-sent")
@public("Anybody may sign in")
def link_sent() -> Response:
    return page("accounts/link_sent.html", minutes=int(rules.LINK_LIFETIME.total_seconds() // 60))


@bp.route("/sign-in/second-step", methods=["GET", "POST"])
@public("Anybody may sign in")
def second_step() -> Response:
    form, state = CodeForm(), half_way()
    if state is None:
        if form.is_submitted():
            flash_message(_("Signing in took too long. Start again."), kind="warn")
        return redirect(url_for("accounts.sign_in"), code=303)
    if form.validate_on_submit():
        release()
        if check_code(state["user"], text_value(form.code), visitor=visitor()):
            user = get_user(state["user"])
            if still_sealed(user, state):
                method = f"{state['method']}+code"
                return let_in(
                    user,
                    method=method,
                    next_url=state["next"],
                    capacity_key=state.get("hat", ""),
                    accepts=state.get("accepts"),
                )
        form.code.errors = [_("This code is wrong or was used before. Type the one your authenticator shows now.")]
    return page("accounts/second_step.html", form=form)


@bp.post("/sign-out")
@public("Anybody may sign out")
def sign_out() -> Response:
    if PlainForm().validate_on_submit() and current_user.is_authenticated:
        me = current_user.actor
        end_session(me, get_session(me, current_user.session_id))
        logout_user()
        session.clear()
        flash_message(_("You are signed out."))
    return redirect(url_for("accounts.sign_in"), code=303)


def _demo_let_in(appointment_id: int) -> Response:
    if not _demo_here():
        raise NotFoundError
    appointment = get_appointment(appointment_id)
    next_url = request.form.get("next")
    return let_in(appointment.user, method="demo", next_url=next_url, capacity_key=capacity_of(appointment))


@bp.post("/demo-sign-in/<int:appointment_id>")
@public("Anybody may try the demonstration, on its own machine alone")
def demo_sign_in(appointment_id: int) -> Response:
    return _demo_let_in(appointment_id)


@bp.post("/demo-sign-in")
@public("Anybody may try the demonstration, on its own machine alone")
def demo_sign_in_other() -> Response:
    return _demo_let_in(request.form.get("appointment", 0, type=int))


# --- The link that signs in. Where several people share the mailbox, it asks who it is and for something of the own.


def _link_page(token: str, form: ProofForm | None) -> Response:
    people = _people(token)
    if not people:
        return page("accounts/link.html", status=410, token=token, people=people)
    form = form or ProofForm(formdata=None)
    return page("accounts/link.html", token=token, people=people, form=form.offer(people))


def _people(token: str) -> list[User]:
    """Who may sign in with this link; nobody when it was used or is too old."""
    found = find_link(token, SIGN_IN)
    return list_sharing(found.user) if found else []


@bp.get("/sign-in/link/", defaults={"token": ""})
@bp.route("/sign-in/link/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from a mail may do what it offers")
def link(token: str) -> Response:
    """Sign in by the link, once; by a button, because mail programs open links by themselves."""
    if request.method != "POST":
        return _link_page(token, None)
    people, proven = _people(token), None
    if len(people) > 1:
        form = ProofForm().offer(people)
        proven = prove(form, form.person.data, people[0].email) if form.validate_on_submit() else None
        if proven is None:
            return _link_page(token, form)
    used = use_link(token, SIGN_IN)
    if used is None:
        return _link_page("", None)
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


# --- The link of a mail about a vote: it signs in once and leads to the ballot. It never votes.


def _ballot_link_page(token: str, form: OwnForm) -> Response:
    found = find_link_that_holds(token, BALLOT)
    if found is None:
        return page("accounts/ballot_link.html", status=410, token=token, person=None)
    shared = shares_mailbox(found.user)
    asks = shared and has_own_proof(found.user) and not _is_here(found.user)
    post = get_appointment(found.appointment_id) if found.appointment_id else None
    return page(
        "accounts/ballot_link.html",
        token=token,
        person=found.user,
        shared=shared,
        asks=asks,
        form=form,
        accepts=post_text(post) if post and post.awaits else "",
        to_ballot=found.next_url.startswith("/votes/"),
        to_task=found.next_url.startswith("/tasks/"),
    )


def _is_here(user: User) -> bool:
    here = find_present()
    return here is not None and here.actor.user_id == user.id


@bp.route("/ballot-link/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from a mail may do what it offers")
def ballot_link(token: str) -> Response:
    """Open the ballot in the capacity that votes, and nothing else; works once.

    Whoever is signed in here already stays so: what other tabs hold is not lost. Where others read the mailbox too,
    whoever has a password or an authenticator proves who it is: the ballot is one person's.

    Somebody who is only invited accepts that appointment by it, and gets such a link to a task too.
    """
    form = OwnForm()
    if not form.is_submitted():  # mail programs open links by themselves
        return _ballot_link_page(token, form)
    found = find_link_that_holds(token, BALLOT)
    if found is None:
        return _ballot_link_page("", form)
    accepts = found.appointment_id
    proven = None
    if not _is_here(found.user) and has_own_proof(found.user) and shares_mailbox(found.user):
        key, email = found.user.id, found.user.email
        proven = prove(form, key, email) if form.validate_on_submit() else None
        if proven is None:
            return _ballot_link_page(token, form)
    used = use_link(token, BALLOT)
    if used is None:
        return _ballot_link_page("", form)
    user, next_url, capacity_key = used
    if _is_here(user):
        accept_by_link(user, accepts)
        reach_also(next_url)
        return redirect(under(next_url, capacity_key), code=303)
    candidate, by = proven or (candidate_of(user), "")
    method = "ballot+code" if by == "code" else "ballot"
    return first_step_done(candidate, method=method, next_url=next_url, capacity_key=capacity_key, accepts=accepts)


def load_person(token: str) -> SignedIn | None:
    if g.get("database_failed") or not reaches(request.path):
        return None
    found = load_signed_in(token, acting.asked())
    if found is not None and found.actor.capacity_key != found.chosen:
        acting.keep(found.actor.capacity_key)
    return found


login_manager.user_loader(load_person)
