"""The sessions, links and recovery codes of a person."""

from collections.abc import Sequence

from sqlalchemy import func, select
from sqlalchemy.orm import contains_eager

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import Appointment, RecoveryCode, SignInLink, SignInSession, User
from govern.people.accounts.rules.sign_in import BALLOT, vote_in
from govern.people.accounts.signals import vote_links
from govern.people.members.models import Succession
from govern.services.cluster.queries import today_here


def list_sessions(actor: Actor) -> Sequence[SignInSession]:
    """Return the actor's own sessions that are still valid, the newest first."""
    statement = select(SignInSession).where(
        SignInSession.user_id == actor.user_id,
        SignInSession.revoked_at.is_(None),
        SignInSession.expires_at > clock.now(),
    )
    return db.session.scalars(statement.order_by(SignInSession.id.desc())).all()


def get_session(actor: Actor, session_id: int) -> SignInSession:
    """Return one of the actor's own sessions that has not ended; NotFoundError for any other."""
    found = db.session.get(SignInSession, session_id)
    if found is None or found.user_id != actor.user_id or found.revoked_at is not None:
        raise NotFoundError
    return found


def find_link(token: str, purpose: str) -> SignInLink | None:
    """Return the link while it can be used; reading it does not use it up."""
    link = find_issued_link(token, purpose)
    if link is None or link.used_at is not None:
        return None
    vote_id = vote_in(link.next_url)
    if purpose == BALLOT and vote_id is not None:
        is_current = vote_links.get().is_current(vote_id, link)
    else:
        is_current = clock.now() < link.expires_at
    return link if is_current else None


def find_issued_link(token: str, purpose: str) -> SignInLink | None:
    """Return the link of an open account, even if it is used or too old.

    An invitation to act for a member ends when that member merges. One that only left still has dues to see to.
    """
    for_merged = (
        select(Appointment.id)
        .join(Succession, Succession.from_id == Appointment.member_id)
        .where(Appointment.id == SignInLink.appointment_id, Succession.on <= today_here())
    )
    statement = (
        select(SignInLink)
        .join(SignInLink.user)
        .options(contains_eager(SignInLink.user))
        .where(
            SignInLink.token_hash == token_hash(token),
            SignInLink.purpose == purpose,
            User.active.is_(True),
            ~for_merged.exists(),
        )
    )
    return db.session.scalar(statement)


def count_recovery_codes(user_id: int) -> int:
    statement = select(func.count()).where(RecoveryCode.user_id == user_id, RecoveryCode.used_at.is_(None))
    return db.session.scalar(statement) or 0
