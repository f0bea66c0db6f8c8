"""Checking passwords and codes.

Everything here must run before the request's writing transaction begins (``database.short_write`` refuses otherwise).
That way passwords are compared while no lock is held, and the counters never wait for our own lock.
"""

from dataclasses import dataclass

from sqlalchemy import Connection, desc, func, select, update

from govern import database
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.people.accounts import keys
from govern.people.accounts.actions.attempts import (
    Counted,
    count_and_get_wait,
    count_attempt,
    take_back_attempt,
    too_many_error,
)
from govern.people.accounts.models import RecoveryCode, User
from govern.people.accounts.rules.limits import (
    CODE_BY_ACCOUNT,
    CODE_BY_ACCOUNT_DAY,
    LINK_BY_ADDRESS,
    PASSWORD_BY_ACCOUNT,
    PASSWORD_BY_ACCOUNT_DAY,
    PASSWORD_BY_ADDRESS,
    address_key,
)
from govern.people.accounts.rules.sign_in import TOTP_DIGITS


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


def check_password(email: str, password: str, *, visitor: Visitor, only: int | None = None) -> list[Candidate]:
    """Return everybody at this address whose password this is. Raise TooManyError after too many guesses.

    That is more than one person only where people share a mailbox and chose the same password. ``only`` restricts it
    to one of them. It takes the same time for every address, so that nobody learns which ones have accounts.
    """
    email = email.strip().lower()
    wanted = select(User.id, User.password_hash, User.totp_secret).where(User.email == email, User.active.is_(True))
    most = select(func.count().label("people")).where(User.active.is_(True)).group_by(User.email)
    with database.short_read() as connection:
        if only is None:
            found = connection.execute(wanted).all()
            compared = connection.scalar(most.order_by(desc("people")).limit(1))
        else:
            found = connection.execute(wanted.where(User.id == only)).all()
            compared = 1
    admitted, counted = _admit(email, {row.id for row in found}, visitor)
    # Compare as many hashes as the fullest mailbox needs, so that the time tells nothing about this one.
    for _nobody in range(len(found), compared or 1):
        keys.password_fits(None, password)
    right = [row for row in found if keys.password_fits(row.password_hash, password) and row.id in admitted]
    if not right:
        return []
    # A hash made with older settings is renewed now, while the password is at hand.
    newer = {row.id: keys.hash_password(password) for row in right if keys.needs_rehash(row.password_hash)}
    with database.short_write() as connection:
        take_back_attempt(connection, counted)
        for row in right:
            if row.id in newer:
                unchanged = (User.id == row.id, User.password_hash == row.password_hash)
                connection.execute(update(User).where(*unchanged).values(password_hash=newer[row.id]))
    candidates = []
    for row in right:
        has_second_step = row.totp_secret is not None
        seal = keys.seal_of(newer.get(row.id, row.password_hash), row.totp_secret)
        candidates.append(Candidate(row.id, has_second_step, seal))
    return candidates


def _admit(email: str, people: set[int], visitor: Visitor) -> tuple[set[int], list[Counted]]:
    """Count one attempt. Return whose password may be tried now, and under which limits it was counted.

    Raise TooManyError if nobody's may.
    """
    # People who have signed in on this device have limits of their own, so strangers cannot lock them out.
    # Everybody else at the address, who may share its mailbox, falls under the limits of all strangers.
    known_here = people & visitor.known
    others = people - visitor.known
    groups: list[tuple[set[int], list[Counted]]] = []
    if known_here:
        groups.append((known_here, _account_limits(f"{visitor.device} {email}")))
    # An unknown address is counted like any other, so that the answer does not give it away.
    if others or not known_here:
        by_network = (PASSWORD_BY_ADDRESS, address_key(visitor.address))
        groups.append((others, [*_account_limits(email), by_network]))

    admitted: set[int] = set()
    counted: list[Counted] = []
    waits = []
    for group, limits in groups:
        wait = count_and_get_wait(limits)
        waits.append(wait)
        counted += limits
        if not wait:
            admitted |= group
    if all(waits):
        raise too_many_error(min(waits), _("You can also ask for a sign-in link by email and use it straight away."))
    return admitted, counted


def _account_limits(key: str) -> list[Counted]:
    return [(PASSWORD_BY_ACCOUNT, key), (PASSWORD_BY_ACCOUNT_DAY, key)]


def check_own(user_id: int, email: str, typed: str, *, visitor: Visitor) -> tuple[Candidate, str] | None:
    """Check that ``typed`` is this person's password or a code of their authenticator; None if it is neither.

    Return the person with "password" or "code". This tells apart people who share a mailbox.
    """
    if _is_totp(keys.plain_code(typed)):
        if not check_code(user_id, typed, visitor=visitor):
            return None
        # The code was the second step, so none follows.
        return Candidate(user_id, second_step=False, seal=""), "code"
    found = check_password(email, typed, visitor=visitor, only=user_id)
    if not found:
        return None
    return found[0], "password"


def _is_totp(code: str) -> bool:
    return len(code) == TOTP_DIGITS and code.isascii() and code.isdigit()


def count_link(email: str, *, visitor: Visitor) -> None:
    """Count a link asked for, unless by somebody who has signed in here before; TooManyError for a network's flood."""
    if visitor.known:
        with database.short_read() as connection:
            known = set(connection.scalars(select(User.email).where(User.id.in_(visitor.known))))
        if email.strip().lower() in known:
            return
    count_attempt((LINK_BY_ADDRESS, address_key(visitor.address)))


def check_code(user_id: int, typed: str, *, visitor: Visitor) -> bool:
    """Tell whether ``typed`` is a fresh authenticator code or a recovery code of the person, and use it up.

    TooManyError after too many guesses.
    """
    account = str(user_id)
    if user_id in visitor.known:
        # A browser that has signed in before has its own count, so that a stranger's guesses do not lock it out.
        account = f"{visitor.device} {user_id}"
    counted = ((CODE_BY_ACCOUNT, account), (CODE_BY_ACCOUNT_DAY, account))
    count_attempt(*counted)
    code = keys.plain_code(typed)
    with database.short_write() as connection:
        if _is_totp(code):
            good = _use_totp(connection, user_id, code)
        else:
            good = _use_recovery_code(connection, user_id, code)
        if good:
            take_back_attempt(connection, counted)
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
