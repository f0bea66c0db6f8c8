"""Opening and ending sessions, and making and using the links that sign in."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import delete, func, or_, select, update

from govern.config import address
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role, under
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import keys
from govern.people.accounts.actions import mails
from govern.people.accounts.models import Appointment, RateWindow, SignInLink, SignInSession, User
from govern.people.accounts.queries.mailboxes import list_people_at
from govern.people.accounts.queries.sessions import find_link
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.browsers import local_path
from govern.people.accounts.rules.limits import LONGEST_WINDOW
from govern.people.accounts.rules.sign_in import (
    BALLOT,
    BALLOT_LINK_LIFETIME,
    INVITATION,
    INVITATION_LIFETIME,
    LINK_LIFETIME,
    LINKS_AT_ONCE,
    LINKS_WINDOW,
    SESSION_LIFETIME,
)
from govern.people.accounts.signals import vote_links
from govern.services.audit.actions import record
from govern.services.jobs.actions.queue import enqueue

SIGN_IN = "sign_in"
ACCEPTING = (INVITATION, BALLOT)
"""What a link can be for that accepts an appointment."""
LINK_JOB = "accounts.mail_sign_in_link"
KEPT_ENDED = SESSION_LIFETIME


def open_session(user: User, *, capacity_key: str = "", method: str, address: str, browser: str) -> str:
    """Open a session and return the token for its cookie. Without ``capacity_key`` the last role is used again.

    ``method``: password, link, provider, ballot, invitation, demo; ``+code`` when a second step followed.
    """
    now = clock.now()
    token = keys.new_token()
    opened = SignInSession(
        token_hash=keys.token_hash(token),
        user_id=user.id,
        hat_key=capacity_key or _last_capacity(user.id),
        created_at=now,
        expires_at=now + SESSION_LIFETIME,
        address=address,
        browser=browser,
        method=method,
    )
    db.session.add(opened)
    if method.endswith("+code"):
        # The phone or the codes have turned up, or somebody else made the report.
        user.loss_reported_at = None
    db.session.flush()
    # Address and browser stay out of the log: it is never deleted, the list of sessions is.
    record(_as(user), "session.opened", "session", opened.id, after={"method": method})
    return token


def _as(user: User) -> Actor:
    return Actor(user_id=user.id, name=user.name)


def _last_capacity(user_id: int) -> str:
    newest = select(SignInSession.hat_key).where(SignInSession.user_id == user_id).order_by(SignInSession.id.desc())
    return db.session.scalar(newest.limit(1)) or ""


def end_session(actor: Actor, session: SignInSession) -> None:
    session.revoked_at = clock.now()
    db.session.flush()
    record(actor, "session.ended", "session", session.id)


def end_sessions(actor: Actor, user_id: int, *, keep: int | None = None) -> int:
    """End every session of a person but ``keep`` (a session's id); returns how many."""
    statement = (
        update(SignInSession)
        .where(
            SignInSession.user_id == user_id,
            SignInSession.revoked_at.is_(None),
            SignInSession.expires_at > clock.now(),
            SignInSession.id != (keep or 0),
        )
        .values(revoked_at=clock.now())
        .returning(SignInSession.id)
    )
    ended = list(db.session.scalars(statement))
    if ended:
        record(actor, "session.ended", "user", user_id, after={"sessions": sorted(ended)})
    return len(ended)


def switch_capacity(actor: Actor, session_id: int, capacity_key: str, own: frozenset[str]) -> None:
    """Make another capacity the session's default. Refuse one that is not among the person's ``own``."""
    if capacity_key not in own:
        raise RuleBrokenError(_("You can no longer act in that role. Choose one from the list."))
    db.session.execute(update(SignInSession).where(SignInSession.id == session_id).values(hat_key=capacity_key))
    record(
        actor,
        "session.hat_changed",
        "session",
        session_id,
        before={"hat": actor.capacity_key},
        after={"hat": capacity_key},
    )


def ask_for_link(email: str, *, address_of_links: str, next_url: str) -> None:
    """Queue the making of a sign-in link. The same work is done for an unknown address: nobody can tell them apart."""
    arguments = {"email": email.strip().lower(), "address": address_of_links, "next": next_url}
    enqueue(f"link:{keys.new_token()}", LINK_JOB, arguments)


def mail_sign_in_link(arguments: Mapping[str, Any]) -> None:
    """Job queued by ``ask_for_link``: make the link and queue its mail.

    Nothing for an unknown address, nor for a mailbox that holds enough links that still work.
    """
    people = [user for user in list_people_at(arguments["email"]) if user.active]
    if not people or _count_waiting([user.id for user in people]) >= LINKS_AT_ONCE:
        return
    # Where several share the mailbox the link is nobody's yet: the page behind it asks who it is, and for a proof.
    link, token = make_link(people[0], SIGN_IN, next_url=arguments["next"])
    mails.sign_in_link(people, link, arguments["address"] + token)


def _count_waiting(people: Sequence[int]) -> int:
    """Links these people asked for in the last minutes and have not used."""
    statement = select(func.count()).where(
        SignInLink.user_id.in_(people),
        SignInLink.purpose == SIGN_IN,
        SignInLink.used_at.is_(None),
        SignInLink.created_at > clock.now() - LINKS_WINDOW,
    )
    return db.session.scalar(statement) or 0


def make_link(
    user: User, purpose: str, *, next_url: str = "", appointment_id: int | None = None
) -> tuple[SignInLink, str]:
    """Return a new one-time link and its token. The table keeps only the token's hash.

    ``appointment_id``: the appointment that an invitation accepts.
    """
    token = keys.new_token()
    now = clock.now()
    lifetime = INVITATION_LIFETIME if purpose == INVITATION else LINK_LIFETIME
    link = SignInLink(
        token_hash=keys.token_hash(token),
        user_id=user.id,
        purpose=purpose,
        next_url=local_path(next_url),
        appointment_id=appointment_id,
        created_at=now,
        expires_at=now + lifetime,
    )
    db.session.add(link)
    db.session.flush()
    return link, token


def make_ballot_link(user: User, appointment: Appointment, *, next_url: str, expires_at: datetime) -> str:
    """Return an address that signs ``user`` in once, in the role of ``appointment``, and leads to ``next_url``.

    It holds until ``expires_at`` or for a week, whichever ends first. For somebody who has not accepted the role yet it
    accepts that too, and holds until ``expires_at``: the invitation may be too old by then.

    A link to the page of an open vote follows that vote instead, see ``signals.vote_links``.
    """
    token = keys.new_token()
    now = clock.now()
    appointment_to_accept = None
    if appointment.awaits is Awaits.PERSON:
        appointment_to_accept = appointment.id
    else:
        expires_at = min(expires_at, now + BALLOT_LINK_LIFETIME)
    link = SignInLink(
        token_hash=keys.token_hash(token),
        user_id=user.id,
        purpose=BALLOT,
        next_url=local_path(next_url),
        hat_key=capacity_of(appointment),
        appointment_id=appointment_to_accept,
        created_at=now,
        expires_at=expires_at,
    )
    db.session.add(link)
    db.session.flush()
    return address(f"/ballot-link/{token}")


def use_link(token: str, purpose: str) -> tuple[User, str, str] | None:
    """Use a link up: its person, where it leads, and in which capacity; None when it is unknown, used or too old."""
    link = find_link(token, purpose)
    if link is None:
        return None
    unused = update(SignInLink).where(SignInLink.id == link.id, SignInLink.used_at.is_(None))
    # The update itself decides: of two requests with the same link only one changes a row.
    if db.session.scalar(unused.values(used_at=clock.now()).returning(SignInLink.id)) is None:
        return None
    return link.user, link.next_url, link.hat_key


def end_links(user_id: int, *, purpose: str | None = None) -> None:
    statement = update(SignInLink).where(SignInLink.user_id == user_id, SignInLink.used_at.is_(None))
    if purpose is not None:
        statement = statement.where(SignInLink.purpose == purpose)
    db.session.execute(statement.values(used_at=clock.now()))


def end_invitations(user_id: int, appointment_id: int | None, *, purposes: Collection[str] = ACCEPTING) -> None:
    """Invalidate the links that accept this appointment; with None, the invitations that name no appointment."""
    statement = update(SignInLink).where(
        SignInLink.user_id == user_id,
        SignInLink.purpose.in_(purposes if appointment_id else [INVITATION]),
        SignInLink.used_at.is_(None),
        SignInLink.appointment_id.is_not_distinct_from(appointment_id),
    )
    db.session.execute(statement.values(used_at=clock.now()))


def forget_expired(_arguments: Mapping[str, Any]) -> None:
    """Daily job: delete what only helps to sign in and helps no more (addresses and browsers among it)."""
    now = clock.now()
    ended = or_(SignInSession.expires_at < now - KEPT_ENDED, SignInSession.revoked_at < now - KEPT_ENDED)
    db.session.execute(delete(SignInSession).where(ended))
    open_votes = [f"/votes/{vote_id}" for vote_id in vote_links.get().list_open()]
    old_links = delete(SignInLink).where(SignInLink.expires_at < now - KEPT_ENDED)
    db.session.execute(old_links.where(SignInLink.next_url.not_in(open_votes)))
    db.session.execute(delete(RateWindow).where(RateWindow.started_at < now - LONGEST_WINDOW))


def accepting_button(invitation: Appointment, path: str) -> tuple[str, str]:
    """The button that accepts an invitation and then leads to ``path``."""
    expires_at = clock.now() + INVITATION_LIFETIME
    return str(_("Accept the invitation and read more")), link_for_invited(invitation, path, expires_at)


def link_for_invited(invitation: Appointment, path: str, expires_at: datetime) -> str:
    """Return the address at which somebody who is only invited accepts, and goes on to ``path``."""
    if invitation.role is Role.LIAISON:
        # An office passes its emails on, so this link signs nobody in. The pages behind it ask for that.
        return address(under(path, capacity_of(invitation)))
    return make_ballot_link(invitation.user, invitation, next_url=path, expires_at=expires_at)
