"""What people do not want to be sent, and their private calendar address. Addresses are signed, not kept."""

from collections.abc import Collection

from itsdangerous import BadSignature, URLSafeSerializer
from sqlalchemy import delete, select

from govern.config import address, secret
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.services.notifications.models import CalendarFeed, MailOptOut
from govern.services.notifications.rules import MailKind

PAIR = 2


def _signer(what: str) -> URLSafeSerializer:
    return URLSafeSerializer(secret(), salt=what)


def list_unwanted(user_id: int) -> set[MailKind]:
    """The kinds of mails that this person does without."""
    return {MailKind(kind) for kind in db.session.scalars(select(MailOptOut.kind).where(MailOptOut.user_id == user_id))}


def choose_mails(user_id: int, wanted: Collection[MailKind]) -> None:
    """Send this person the ``wanted`` kinds and no others, besides what everybody must be told."""
    db.session.execute(delete(MailOptOut).where(MailOptOut.user_id == user_id))
    db.session.add_all(MailOptOut(user_id=user_id, kind=kind.value) for kind in MailKind if kind not in wanted)
    db.session.flush()


def unsubscribe_address(user_id: int, kind: MailKind) -> str:
    """Where this person switches one kind of mails off without signing in."""
    return address(f"/unsubscribe/{_signer('unsubscribe').dumps([user_id, kind.value])}")


def unsubscriber(token: str) -> tuple[int, set[MailKind]]:
    """The person an address was made for, and the kinds it ends; NotFoundError for any other text."""
    try:
        found = _signer("unsubscribe").loads(token)
    except BadSignature:
        raise NotFoundError from None
    if isinstance(found, int):  # from a mail written when there was one switch for all reminders
        return found, {MailKind.VOTES, MailKind.TASKS}
    return int(found[0]), {MailKind(found[1])}


def feed_address(user_id: int) -> str:
    """The person's calendar address, "" while there is none."""
    feed = db.session.get(CalendarFeed, user_id)
    if feed is None or not feed.active:
        return ""
    return address(f"/calendar/{_signer('calendar').dumps([user_id, feed.version])}.ics")


def renew_feed(user_id: int) -> None:
    """Give the person a calendar address; one it had stops."""
    _set_feed(user_id, active=True)


def end_feed(user_id: int) -> None:
    """The calendar address stops."""
    _set_feed(user_id, active=False)


def _set_feed(user_id: int, *, active: bool) -> None:
    feed = db.session.get(CalendarFeed, user_id)
    if feed is None:
        db.session.add(CalendarFeed(user_id=user_id, version=1, active=active, changed_at=clock.now()))
    else:
        feed.version, feed.active, feed.changed_at = feed.version + 1, active, clock.now()
    db.session.flush()


def feed_owner(token: str) -> int:
    """Whose calendar an address shows; NotFoundError for another text and for an address that was stopped."""
    try:
        found = _signer("calendar").loads(token)
    except BadSignature:
        raise NotFoundError from None
    if not isinstance(found, list) or len(found) != PAIR:
        raise NotFoundError
    feed = db.session.get(CalendarFeed, int(found[0]))
    if feed is None or not feed.active or feed.version != found[1]:
        raise NotFoundError
    return feed.user_id
