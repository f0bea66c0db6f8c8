"""Signing in: attempts and their limits, sessions and sign-in links."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Connection, case, delete, desc, func, or_, select, update

from govern import database
from govern.config import address
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError, TooManyError
from govern.kernel.messages import gettext as _
from govern.people.accounts import keys, rules
from govern.people.accounts.actions import mails
from govern.people.accounts.models import Appointment, RateWindow, RecoveryCode, SignInLink, SignInSession, User
from govern.people.accounts.queries.people import list_people_at
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules import Limit
from govern.services.audit.actions import record
from govern.services.jobs.actions import enqueue

# --- Sessions and sign-in links.

SIGN_IN = "sign_in"
INVITATION = "invitation"
BALLOT = "ballot"
ACCEPTING = (INVITATION, BALLOT)
"""What a link can be for that accepts an appointment."""
LINK_JOB = "accounts.mail_sign_in_link"
KEPT_ENDED = rules.SESSION_LIFETIME


def open_session(user: User, *, capacity_key: str = "", method: str, address: str, browser: str) -> str:
    """A new session of ``user``; returns the token for the cookie. No ``capacity_key`` means the last one.

    ``method``: password, link, provider, ballot, invitation, demo; ``+code`` when a second step followed.
    """
    now = clock.now()
    token = keys.new_token()
    opened = SignInSession(
        token_hash=keys.token_hash(token),
        user_id=user.id,
        hat_key=capacity_key or _last_capacity(user.id),
        created_at=now,
        expires_at=now + rules.SESSION_LIFETIME,
        address=address,
        browser=browser,
        method=method,
    )
    db.session.add(opened)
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
    """Wear another capacity in this session; RuleBrokenError when it is none of the person's ``own``."""
    if capacity_key not in own:
        raise RuleBrokenError(_("You cannot act for that any more. Choose one of the entries in the list."))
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
    """The job behind ``ask_for_link``: make the link and queue its mail.

    Nothing for an unknown address, nor for a mailbox that holds enough links that still work.
    """
    people = [user for user in list_people_at(arguments["email"]) if user.active]
    if not people or _count_waiting([user.id for user in people]) >= rules.LINKS_AT_ONCE:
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
        SignInLink.created_at > clock.now() - rules.LINKS_WINDOW,
    )
    return db.session.scalar(statement) or 0


def make_link(
    user: User, purpose: str, *, next_url: str = "", appointment_id: int | None = None
) -> tuple[SignInLink, str]:
    """A one-time link and its token; the table keeps only the token's hash. ``appointment_id``: of an invitation."""
    token = keys.new_token()
    now = clock.now()
    lifetime = rules.INVITATION_LIFETIME if purpose == INVITATION else rules.LINK_LIFETIME
    link = SignInLink(
        token_hash=keys.token_hash(token),
        user_id=user.id,
        purpose=purpose,
        next_url=rules.local_path(next_url),
        appointment_id=appointment_id,
        created_at=now,
        expires_at=now + lifetime,
    )
    db.session.add(link)
    db.session.flush()
    return link, token


def make_ballot_link(user: User, post: Appointment, *, next_url: str, expires_at: datetime) -> str:
    """The address that signs ``user`` in once, in the capacity of ``post``, and leads to ``next_url``.

    It holds until ``expires_at`` or for a week, whichever ends first. For somebody who has not accepted ``post`` yet
    it accepts that too, and holds until ``expires_at``: the invitation may be too old by then.
    """
    token, now = keys.new_token(), clock.now()
    accepts = post.awaits is rules.Awaits.PERSON
    if not accepts:
        expires_at = min(expires_at, now + rules.BALLOT_LINK_LIFETIME)
    link = SignInLink(
        token_hash=keys.token_hash(token),
        user_id=user.id,
        purpose=BALLOT,
        next_url=rules.local_path(next_url),
        hat_key=capacity_of(post),
        appointment_id=post.id if accepts else None,
        created_at=now,
        expires_at=expires_at,
    )
    db.session.add(link)
    db.session.flush()
    return address(f"/ballot-link/{token}")


def prolong_accepting_links(next_url: str, expires_at: datetime) -> None:
    """Let the links to this page that accept an appointment hold until later."""
    statement = update(SignInLink).where(
        SignInLink.purpose == BALLOT, SignInLink.next_url == next_url, SignInLink.appointment_id.is_not(None)
    )
    db.session.execute(statement.values(expires_at=expires_at))


def use_link(token: str, purpose: str) -> tuple[User, str, str] | None:
    """Use a link up: its person, where it leads, and in which capacity; None when it is unknown, used or too old."""
    now = clock.now()
    statement = (
        update(SignInLink)
        .where(
            SignInLink.token_hash == keys.token_hash(token),
            SignInLink.purpose == purpose,
            SignInLink.used_at.is_(None),
            SignInLink.expires_at > now,
        )
        .values(used_at=now)
        .returning(SignInLink.user_id, SignInLink.next_url, SignInLink.hat_key)
    )
    # The update itself decides: of two requests with the same link only one changes a row.
    used = db.session.execute(statement).first()
    user = db.session.get(User, used.user_id) if used else None
    return (user, used.next_url, used.hat_key) if used and user and user.active else None


def end_links(user_id: int) -> None:
    statement = update(SignInLink).where(SignInLink.user_id == user_id, SignInLink.used_at.is_(None))
    db.session.execute(statement.values(used_at=clock.now()))


def end_invitations(user_id: int, appointment_id: int | None, *, purposes: Collection[str] = ACCEPTING) -> None:
    """The links that accept this appointment stop working, and no other; None: invitations to no appointment at all."""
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
    db.session.execute(delete(SignInLink).where(SignInLink.expires_at < now - KEPT_ENDED))
    db.session.execute(delete(RateWindow).where(RateWindow.started_at < now - rules.LONGEST_WINDOW))


# --- Proving who one is: attempts are counted first, in transactions of their own, and survive a refused request.
#
# Everything here must run before the request's writing transaction begins (``database.short_write`` refuses otherwise):
# passwords are compared while no lock is held, counters never wait for our own lock.


@dataclass(frozen=True, slots=True)
class Candidate:
    """Somebody who proved the first step. ``seal`` changes with the password and the authenticator."""

    user_id: int
    second_step: bool
    seal: str


@dataclass(frozen=True, slots=True)
class Visitor:
    """From where somebody tries to come in: the network, and the device with the people who have signed in on it."""

    address: str
    device: str = ""
    known: frozenset[int] = frozenset()


Counted = tuple[Limit, str]


def count_attempt(*counted: Counted) -> None:
    """Count one attempt under each (limit, key); TooManyError saying when to try again once one is used up."""
    if wait := _count(counted):
        raise _too_many(wait)


def _too_many(wait: timedelta, way_out: str = "") -> TooManyError:
    return TooManyError(f"{rules.wait_message(wait)} {way_out}".strip(), seconds=int(wait.total_seconds()))


def _count(counted: Sequence[Counted]) -> timedelta:
    """Count one attempt under each; returns how long to wait before the next is allowed (nothing: this one is)."""
    now = clock.now()
    with database.short_write() as connection:
        return max(_hit(connection, limit, key, now) for limit, key in counted) - now


def _key(limit: Limit, key: str) -> str:
    # Hashed: what a stranger typed as an address is nobody's business, and has no length we chose.
    return f"{limit.name}:{keys.token_hash(key)[:32]}"


def _hit(connection: Connection, limit: Limit, key: str, now: datetime) -> datetime:
    """Count one; returns until when to wait (``now`` when the limit is not used up)."""
    over = RateWindow.started_at <= now - limit.window
    statement = (
        database.upsert_into(RateWindow)
        .values(key=_key(limit, key), started_at=now, hits=1)
        .on_conflict_do_update(
            index_elements=["key"],
            set_={
                "hits": case((over, 1), else_=RateWindow.hits + 1),
                "started_at": case((over, now), else_=RateWindow.started_at),
            },
        )
        .returning(RateWindow.hits, RateWindow.started_at)
    )
    hits, started_at = connection.execute(statement).one()
    return now if hits <= limit.hits else started_at + limit.window


def _take_back(connection: Connection, counted: Sequence[Counted]) -> None:
    """What was right was no guess. Only this one attempt: one good account must not excuse the guesses before it."""
    mine = RateWindow.key.in_([_key(*one) for one in counted])
    connection.execute(update(RateWindow).where(mine, RateWindow.hits > 0).values(hits=RateWindow.hits - 1))


def check_password(email: str, password: str, *, visitor: Visitor, only: int | None = None) -> list[Candidate]:
    """Everybody with this address whose password it is, after the same time for every address.

    Nobody, or one person; more only where people share a mailbox and chose the same password. ``only``: the one of them
    who is asked. TooManyError after too many guesses.
    """
    email = email.strip().lower()
    wanted = select(User.id, User.password_hash, User.totp_secret).where(User.email == email, User.active.is_(True))
    most = select(func.count().label("people")).where(User.active.is_(True)).group_by(User.email)
    with database.short_read() as connection:
        found = connection.execute(wanted if only is None else wanted.where(User.id == only)).all()
        compared = connection.scalar(most.order_by(desc("people")).limit(1)) if only is None else 1
    admitted, counted = _admit(email, {row.id for row in found}, visitor)
    for _nobody in range(len(found), compared or 1):  # as long as for the mailbox with the most people
        keys.password_fits(None, password)
    right = [row for row in found if keys.password_fits(row.password_hash, password) and row.id in admitted]
    if not right:
        return []
    newer = {row.id: keys.hash_password(password) for row in right if keys.needs_rehash(row.password_hash)}
    with database.short_write() as connection:
        _take_back(connection, counted)
        for row in right:
            if row.id in newer:
                unchanged = (User.id == row.id, User.password_hash == row.password_hash)
                connection.execute(update(User).where(*unchanged).values(password_hash=newer[row.id]))
    return [
        Candidate(
            row.id, row.totp_secret is not None, keys.seal_of(newer.get(row.id, row.password_hash), row.totp_secret)
        )
        for row in right
    ]


def _admit(email: str, people: set[int], visitor: Visitor) -> tuple[set[int], list[Counted]]:
    """Count one attempt; returns whose password may be tried now, and what was counted. TooManyError for nobody's.

    Those who have signed in on this device are tried by its own windows, the others by those of all strangers: who
    shares a mailbox with somebody guesses no more often than they do.
    """
    own, others = people & visitor.known, people - visitor.known
    groups: list[tuple[set[int], str, list[Counted]]] = [(own, f"{visitor.device} {email}", [])] if own else []
    if others or not own:
        groups.append((others, email, [(rules.PASSWORD_BY_ADDRESS, rules.address_key(visitor.address))]))
    admitted: set[int] = set()
    counted: list[Counted] = []
    waits: list[timedelta] = []
    for group, account, more in groups:
        windows = [(rules.PASSWORD_BY_ACCOUNT, account), (rules.PASSWORD_BY_ACCOUNT_DAY, account), *more]
        waits.append(_count(windows))
        counted += windows
        admitted |= set() if waits[-1] else group
    if all(waits):
        raise _too_many(min(waits), _("Or ask for a link by e-mail: it works at once."))
    return admitted, counted


def check_own(user_id: int, email: str, typed: str, *, visitor: Visitor) -> tuple[Candidate, str] | None:
    """Whether ``typed`` is the person's own password or a code of its authenticator, and which: "password" or "code".

    After a code no second step follows.
    """
    if _is_totp(keys.plain_code(typed)):
        return (
            (Candidate(user_id, second_step=False, seal=""), "code")
            if check_code(user_id, typed, visitor=visitor)
            else None
        )
    found = check_password(email, typed, visitor=visitor, only=user_id)
    return (found[0], "password") if found else None


def _is_totp(code: str) -> bool:
    return len(code) == rules.TOTP_DIGITS and code.isascii() and code.isdigit()


def count_link(email: str, *, visitor: Visitor) -> None:
    """Count a link asked for, unless by somebody who has signed in here before; TooManyError for a network's flood."""
    if visitor.known:
        with database.short_read() as connection:
            known = set(connection.scalars(select(User.email).where(User.id.in_(visitor.known))))
        if email.strip().lower() in known:
            return
    count_attempt((rules.LINK_BY_ADDRESS, rules.address_key(visitor.address)))


def check_code(user_id: int, typed: str, *, visitor: Visitor) -> bool:
    """Whether ``typed`` is a fresh code of the person's authenticator, or one of its recovery codes; either is used up.

    TooManyError after too many guesses.
    """
    account = f"{visitor.device} {user_id}" if user_id in visitor.known else str(user_id)
    counted = ((rules.CODE_BY_ACCOUNT, account), (rules.CODE_BY_ACCOUNT_DAY, account))
    count_attempt(*counted)
    code = keys.plain_code(typed)
    with database.short_write() as connection:
        good = (_use_totp if _is_totp(code) else _use_recovery_code)(connection, user_id, code)
        if good:
            _take_back(connection, counted)
    return good


def _use_totp(connection: Connection, user_id: int, code: str) -> bool:
    secret = connection.scalar(select(User.totp_secret).where(User.id == user_id, User.active.is_(True)))
    step = keys.totp_step(secret, code, clock.now()) if secret else None
    if step is None:
        return False
    # The comparison is part of the update: of two requests with the same code only one changes a row.
    newer = (User.id == user_id, User.totp_last_step < step)
    return connection.execute(update(User).where(*newer).values(totp_last_step=step)).rowcount == 1


def _use_recovery_code(connection: Connection, user_id: int, code: str) -> bool:
    unused = (
        RecoveryCode.user_id == user_id,
        RecoveryCode.code_hash == keys.token_hash(code),
        RecoveryCode.used_at.is_(None),
    )
    return connection.execute(update(RecoveryCode).where(*unused).values(used_at=clock.now())).rowcount == 1
