"""Mails that did not arrive, for the secretariat."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, case, distinct, exists, func, literal, or_, select

from govern.database import at_this_instant
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.pending import select_item
from govern.services.notifications.models import Mail
from govern.services.notifications.rules import REMEDIES, Cause

LATE = timedelta(hours=4)
"""A mail that the server has not taken for so long is shown; shorter troubles end by themselves."""


@dataclass(frozen=True, slots=True)
class Undelivered:
    """The mails to one address that did not arrive. ``refused``: they are not tried again by themselves."""

    to: str
    refused: bool
    since: datetime
    reason: str
    subjects: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Pause:
    """The queue waits: what to do about it, what the server said last, and how many mails wait since when."""

    remedy: str
    reason: str
    mails: int
    since: datetime


def refused() -> ColumnElement[bool]:
    """Condition: given up, and nobody has dealt with it yet."""
    return and_(Mail.sent_at.is_(None), Mail.given_up_at.is_not(None), Mail.last_error != "")


def _undelivered() -> ColumnElement[bool]:
    waits = and_(Mail.given_up_at.is_(None), Mail.last_error != "", Mail.created_at < at_this_instant(-LATE))
    return or_(refused(), and_(Mail.sent_at.is_(None), Mail.paused_by.is_(None), waits))


def _paused() -> ColumnElement[bool]:
    """Condition: it waits in a pause that people should know of. A server that is away is often back soon."""
    lasts = or_(Mail.paused_by != Cause.AWAY, Mail.created_at < at_this_instant(-LATE))
    return and_(Mail.sent_at.is_(None), Mail.paused_by.is_not(None), lasts)


def _in_pause() -> ColumnElement[bool]:
    """Condition: it waits while others are paused, as mails do that were written since."""
    return and_(Mail.sent_at.is_(None), Mail.given_up_at.is_(None), exists().where(_paused()).correlate(None))


def list_queued(keys: Collection[str]) -> set[str]:
    """Those of these keys under which a mail was queued, sent or not."""
    return set(db.session.scalars(select(Mail.key).where(Mail.key.in_(keys))))


def find_pause() -> Pause | None:
    mails = select(func.count()).where(_in_pause()).correlate(None).scalar_subquery()
    found = select(Mail.paused_by, Mail.last_error, mails, func.min(Mail.created_at).over())
    row = db.session.execute(found.where(_paused()).order_by(Mail.not_before.desc()).limit(1)).first()
    return None if row is None else Pause(REMEDIES[row.paused_by], *row[1:])


def list_undelivered() -> Sequence[Undelivered]:
    """Every address whose mail does not arrive, by name, with what the server said last."""
    columns = (Mail.to, Mail.given_up_at, Mail.created_at, Mail.last_error, Mail.subject)
    found: dict[str, list[Any]] = {}
    for row in db.session.execute(select(*columns).where(_undelivered()).order_by(Mail.to, Mail.id)):
        found.setdefault(row.to, []).append(row)
    return [
        Undelivered(
            to,
            any(row.given_up_at for row in rows),
            rows[0].created_at,
            rows[-1].last_error,
            tuple(row.subject for row in rows),
        )
        for to, rows in found.items()
    ]


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "mail" for the secretariat, with the number of addresses as its title; no row when all mail arrives."""
    if not actor.is_staff:
        return None
    number = func.count(distinct(Mail.to))
    return _need("mail", _undelivered(), number, case((number == 1, func.min(Mail.to)), else_=""))


def pending_pause(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "mail_paused" for the secretariat, with the number of mails that wait as its title."""
    return _need("mail_paused", _in_pause(), func.count(), literal("")) if actor.is_staff else None


def _need(
    kind: str, which: ColumnElement[bool], number: ColumnElement[int], detail: ColumnElement[str]
) -> Select[*tuple[Any, ...]]:
    return select_item(kind, func.min(Mail.id), number, detail).where(which).having(number > 0)
