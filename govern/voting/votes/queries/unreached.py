"""Voters whom email may no longer reach. Returned email never comes to Govern, so silence is often the only sign.

The list is the same whoever takes part in a secret vote. It reads no sealed ballot, and no sign-in from a time when
such a vote was open. So that this gap makes nobody look silent, the calls of that time do not count either.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from sqlalchemy import Integer, Row, Select, Subquery, case, cast, exists, func, or_, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import lost_by, stands_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.sign_in import SESSION_LIFETIME
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import day_here, today_here
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import refused, was_taken
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.reminders import MISSED_CALLS, ReminderStage

SIGNED_IN = "session.opened"
"""Following the link to a ballot signs in too. The log keeps that, while sessions and links go after some weeks."""
ADDRESS_CONFIRMED = "person.address_confirmed"
SIGNS = (SIGNED_IN, ADDRESS_CONFIRMED, "meeting.answered", "ballot.cast", "marks.cast")
"""The entries of the log which show that somebody is reached."""


@dataclass(frozen=True, slots=True)
class Unreached:
    """Somebody who has not responded. ``since``: the day of the first call that they missed; None if none left."""

    user: User
    since: date | None
    is_refused: bool = False
    """The mail server has refused their address."""


def list_unreached(body_id: int | None = None) -> list[Unreached]:
    """Return the voters of a body, or of any, to whom no email goes out, and then those who stay silent."""
    voters = _select_voters(body_id)
    is_uninvited = User.id.in_(voters.where(Appointment.awaits == Awaits.INVITATION))
    is_refused = User.id.in_(voters) & User.email.in_(_select_refused_addresses())
    statement = select(User, is_refused).where(is_uninvited | is_refused).order_by(Folded(User.name))
    unsent = {user: Unreached(user, None, is_refused=bool(was)) for user, was in db.session.execute(statement)}
    silent = [person for person in _list_silent(body_id) if person.user not in unsent]
    return [*unsent.values(), *silent]


def _select_refused_addresses() -> Select[str]:
    """Select the addresses to which an email was given up, and no later one has left."""
    last_refused = func.max(case((refused(), Mail.given_up_at)))
    last_taken = func.max(case((was_taken(), Mail.sent_at)))
    ever_refused = select(Mail.to).where(refused()).correlate(None)
    statement = select(Mail.to).where(Mail.to.in_(ever_refused)).group_by(Mail.to)
    return statement.having(or_(last_taken.is_(None), last_taken < last_refused))


def _list_silent(body_id: int | None) -> list[Unreached]:
    """Return, by name, those who have missed several calls to vote in a row."""
    opened = select(Vote.id, Vote.secret, Vote.opens_at, Vote.closes_at, Vote.withdrawn_at)
    votes = db.session.execute(opened.where(Vote.opens_at.is_not(None), Vote.closes_at.is_not(None))).all()
    now = clock.now()
    secret_periods = []
    finished = set()
    for vote in votes:
        if vote.secret:
            secret_periods.append((vote.opens_at, vote.closes_at))
        elif vote.closes_at <= now and vote.withdrawn_at is None:
            finished.add(vote.id)
    if len(finished) < MISSED_CALLS:
        return []

    missed_days: defaultdict[User, set[date]] = defaultdict(set)
    for call in _list_calls_since_last_sign(body_id):
        vote_id = int(call.key.split("-")[1])
        if vote_id in finished and not _may_have_been_signed_in(call.sent_at, call.last_sign_at, secret_periods):
            missed_days[call.User].add(day_here(call.sent_at))
    return [Unreached(user, since=min(days)) for user, days in missed_days.items() if len(days) >= MISSED_CALLS]


def _may_have_been_signed_in(
    moment: datetime, last_sign_at: datetime | None, secret_periods: Sequence[tuple[datetime, datetime]]
) -> bool:
    """Tell whether a session may have lasted until ``moment``. Reading leaves no trace, so that has to be enough."""
    if last_sign_at is not None and moment <= last_sign_at + SESSION_LIFETIME:
        return True
    return any(opens_at <= moment <= closes_at + SESSION_LIFETIME for opens_at, closes_at in secret_periods)


def _list_calls_since_last_sign(body_id: int | None) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the emails about an opening that went to a voter's present address after their last sign."""
    signs = _select_last_signs()
    statement = (
        select(User, Mail.key, Mail.sent_at, signs.c.last_sign_at)
        .join(Mail, Mail.user_id == User.id)
        .outerjoin(signs, signs.c.user_id == User.id)
        .where(
            User.active.is_(True),
            User.id.in_(_select_voters(body_id)),
            # The key is written in actions.reminders, and has the vote's id in second place.
            Mail.key.like(f"vote-%-{ReminderStage.OPENED.value}-%"),
            Mail.to == User.email,
            was_taken(),
            or_(signs.c.last_sign_at.is_(None), Mail.sent_at > signs.c.last_sign_at),
        )
        .order_by(Folded(User.name), User.id)
    )
    return db.session.execute(statement).all()


def _select_last_signs() -> Subquery:
    """Select each person's ``user_id`` and ``last_sign_at``."""
    # Materialised, so that the few secret votes are not looked for again at every sign-in.
    secret = select(Vote.opens_at, Vote.closes_at).where(Vote.secret).cte().prefix_with("MATERIALIZED")
    in_secret_vote = exists().where(AuditEntry.at.between(secret.c.opens_at, secret.c.closes_at))
    # The secretariat confirms an address, so there the person is the entry's object.
    is_confirmation = AuditEntry.action == ADDRESS_CONFIRMED
    person = case((is_confirmation, cast(AuditEntry.object_id, Integer)), else_=AuditEntry.user_id)
    signs = (
        # Without a declared type SQLite makes no index for the join, which then takes seconds.
        select(cast(person, Integer).label("user_id"), AuditEntry.at)
        .where(AuditEntry.action.in_(SIGNS), or_(AuditEntry.action != SIGNED_IN, ~in_secret_vote))
        .subquery()
    )
    return select(signs.c.user_id, func.max(signs.c.at).label("last_sign_at")).group_by(signs.c.user_id).subquery()


def _select_voters(body_id: int | None) -> Select[int]:
    """Select who votes today. The invited are among them, because the link to a secret ballot accepts an invitation."""
    today = today_here()
    voters = select(Appointment.user_id).where(Appointment.role.in_(VOTING_ROLES), stands_on(today), ~lost_by(today))
    if body_id is None:
        return voters
    is_assembly = exists().where(Body.id == body_id, Body.kind == BodyKind.ASSEMBLY)
    votes_for_member = is_assembly & Appointment.member_id.is_not(None)
    has_seat = Appointment.seat_id.in_(select(Seat.id).where(Seat.body_id == body_id))
    return voters.where(or_(votes_for_member, has_seat))
