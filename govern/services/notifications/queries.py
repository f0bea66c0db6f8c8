"""What became of emails: which did not arrive, and whom a notice has reached."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, String, and_, cast, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import Folded, at_this_instant
from govern.extensions import db
from govern.kernel import clock
from govern.services.notifications.models import Mail, NoticeMail, NoticeParty
from govern.services.notifications.rules.delivery import REMEDIES, Cause
from govern.services.notifications.rules.notices import MEMBER_PARTY, ON_ITS_WAY, Telling

LATE = timedelta(hours=4)
"""A mail that the server has not taken for so long is shown; shorter troubles end by themselves."""
STANDSTILL = timedelta(minutes=10)
"""A server that is away or asks to wait is shown once it has taken nothing for so long; a restart takes less."""
_OTHER = aliased(Mail)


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
    is_partial: bool
    """Only these mails are held, and others still go out."""


def refused() -> ColumnElement[bool]:
    """Condition: given up, and nobody has dealt with it yet."""
    return and_(Mail.sent_at.is_(None), Mail.given_up_at.is_not(None), Mail.last_error != "")


def is_undelivered() -> ColumnElement[bool]:
    """Condition: the mail was given up, or has been failing for hours through a fault of its own."""
    keeps_failing = and_(Mail.given_up_at.is_(None), Mail.last_error != "", Mail.created_at < at_this_instant(-LATE))
    # The error of a paused mail is about the account, not about its recipient.
    is_late = and_(Mail.sent_at.is_(None), Mail.paused_by.is_(None), keeps_failing)
    return or_(refused(), is_late)


def was_taken(mail: type[Mail] = Mail) -> ColumnElement[bool]:
    """Condition: the mail server took it. A mail that was outdated or erased has a ``sent_at`` too."""
    return and_(mail.sent_at.is_not(None), mail.last_error == "")


def _paused() -> ColumnElement[bool]:
    """Condition: it waits in a pause that people should know of. A queue that is moving is no reason for alarm."""
    is_moving = exists().where(was_taken(_OTHER), _OTHER.sent_at >= at_this_instant(-STANDSTILL))
    soon_over = or_(Mail.paused_by == Cause.AWAY, Mail.paused_by == Cause.PACE)
    stands_still = and_(Mail.created_at < at_this_instant(-STANDSTILL), ~is_moving)
    # After its pause, a mail keeps the cause until its turn comes.
    account_fails = and_(~soon_over, or_(Mail.not_before > at_this_instant(), ~is_moving))
    return and_(Mail.sent_at.is_(None), Mail.paused_by.is_not(None), or_(is_held(), account_fails, stands_still))


def is_paused() -> ColumnElement[bool]:
    """Condition: the whole queue waits."""
    return exists().where(_paused(), Mail.paused_by != Cause.HELD).correlate(None)


def is_held() -> ColumnElement[bool]:
    return and_(Mail.sent_at.is_(None), Mail.paused_by == Cause.HELD)


def waits_in_pause() -> ColumnElement[bool]:
    """Condition: it is held, or waits while others are paused, as mails do that were written since."""
    return and_(Mail.sent_at.is_(None), Mail.given_up_at.is_(None), or_(is_held(), is_paused()))


def list_queued(keys: Collection[str]) -> set[str]:
    """Return those of these keys under which a mail was queued, sent or not."""
    return set(db.session.scalars(select(Mail.key).where(Mail.key.in_(keys))))


def was_queued(key_start: str) -> bool:
    """Return whether any mail was queued under a key that begins so, sent or not."""
    return bool(db.session.scalar(select(exists().where(Mail.key.startswith(key_start, autoescape=True)))))


def find_pause() -> Pause | None:
    """Return why and since when the whole queue waits; None unless it does in a way that people should know of."""
    waiting_count = select(func.count()).where(waits_in_pause()).correlate(None).scalar_subquery()
    statement = (
        select(
            Mail.paused_by,
            Mail.last_error,
            waiting_count.label("mails"),
            func.min(Mail.created_at).over().label("since"),
        )
        .where(_paused())
        # The mail that was paused last has the server's latest answer.
        .order_by(is_held(), Mail.not_before.desc())
        .limit(1)
    )
    row = db.session.execute(statement).first()
    if row is None:
        return None
    return Pause(
        remedy=REMEDIES[row.paused_by],
        reason=row.last_error,
        mails=row.mails,
        since=row.since,
        is_partial=row.paused_by is Cause.HELD,
    )


def list_undelivered() -> Sequence[Undelivered]:
    """Return every address whose mail does not arrive, in alphabetical order, with what the server said last."""
    statement = (
        select(Mail.to, Mail.given_up_at, Mail.created_at, Mail.last_error, Mail.subject)
        .where(is_undelivered())
        .order_by(Mail.to, Mail.id)
    )
    mails_by_address: dict[str, list[Any]] = {}
    for mail in db.session.execute(statement):
        mails_by_address.setdefault(mail.to, []).append(mail)
    addresses = []
    for to, mails in mails_by_address.items():
        undelivered = Undelivered(
            to=to,
            refused=any(mail.given_up_at for mail in mails),
            since=mails[0].created_at,
            reason=mails[-1].last_error,
            subjects=tuple(mail.subject for mail in mails),
        )
        addresses.append(undelivered)
    return addresses


def list_undelivered_addresses(key_start: str) -> Sequence[str]:
    """Return the addresses at which a mail with such a key does not arrive."""
    statement = select(Mail.to).where(is_undelivered(), Mail.key.startswith(key_start)).order_by(Mail.to)
    return db.session.scalars(statement).all()


def list_unsent_addresses(key_start: str, premise: str, *only: ColumnElement[bool]) -> set[str]:
    """Return the addresses for which a mail with such a key and this premise has not left."""
    is_meant = and_(Mail.key.startswith(key_start), Mail.premise == premise, *only)
    return set(db.session.scalars(select(Mail.to).where(Mail.sent_at.is_(None), is_meant)))


def list_tellings(topics: Collection[str]) -> dict[str, list[Telling]]:
    """Return for each topic its parties by name, with when they were first told. One statement."""
    is_for_party = and_(NoticeMail.topic == NoticeParty.topic, NoticeMail.party == NoticeParty.party)
    party_columns = (NoticeParty.topic, NoticeParty.party, NoticeParty.name, NoticeParty.owed_since)
    statement = (
        select(
            *party_columns,
            func.min(Mail.sent_at).filter(was_taken()).label("told_at"),
            func.count(NoticeMail.mail_key).label("written"),
            func.count(Mail.id).label("kept"),
        )
        .outerjoin_from(NoticeParty, NoticeMail, is_for_party)
        .outerjoin(Mail, Mail.key == NoticeMail.mail_key)
        .where(NoticeParty.topic.in_(topics))
        .group_by(*party_columns)
        .order_by(Folded(NoticeParty.name), NoticeParty.party)
    )
    tellings: dict[str, list[Telling]] = {topic: [] for topic in topics}
    for row in db.session.execute(statement):
        # Nobody can say what became of a mail whose record is gone.
        if row.kept == row.written:
            tellings[row.topic].append(Telling(row.party, row.name, row.owed_since, row.told_at, row.written))
    return tellings


def list_untold(topic: str) -> list[Telling]:
    """Return the parties for which no mail about a topic has got out, nor has just been written."""
    now = clock.now()
    return [telling for telling in list_tellings([topic])[topic] if telling.is_unreached(now)]


def reached_nobody(topic_start: str, key: Any) -> ColumnElement[bool]:
    """Condition: no mail of a notice got out, and none will. It is false without a record. ``key`` is a column."""
    topic = topic_start + cast(key, String)
    still_waits = and_(Mail.sent_at.is_(None), Mail.given_up_at.is_(None))
    may_arrive = exists().where(
        NoticeMail.topic == NoticeParty.topic, Mail.key == NoticeMail.mail_key, or_(was_taken(), still_waits)
    )
    return exists().where(NoticeParty.topic == topic, ~may_arrive)


class Delivery(NamedTuple):
    at: datetime
    user_id: int


def find_deliveries(topic: str) -> dict[str, Delivery]:
    """Return, by party, when the mail server first took a mail about a topic, and for whom. Days run from then."""
    statement = (
        select(NoticeMail.party, Mail.sent_at, Mail.user_id)
        .join_from(NoticeMail, Mail, Mail.key == NoticeMail.mail_key)
        .where(NoticeMail.topic == topic, was_taken())
        .order_by(Mail.sent_at, Mail.id)
    )
    deliveries: dict[str, Delivery] = {}
    for party, sent_at, user_id in db.session.execute(statement):
        if sent_at is not None and user_id is not None:
            deliveries.setdefault(party, Delivery(sent_at, user_id))
    return deliveries


def _carries(topic: Any, party: Any) -> ColumnElement[bool]:
    return and_(NoticeMail.topic == topic, NoticeMail.party == party, Mail.key == NoticeMail.mail_key)


def first_taken_at(topic: Any, party: Any) -> ColumnElement[datetime | None]:
    """Return, as a column, when the mail server first took a mail with a notice. Topic and party are columns too."""
    taken = select(func.min(Mail.sent_at)).where(_carries(topic, party), was_taken())
    return taken.correlate_except(Mail, NoticeMail).scalar_subquery()


def list_addresses_told(topic: str, party: str) -> set[str]:
    """Return the addresses for which the mail server took a mail with a notice."""
    return set(db.session.scalars(select(Mail.to).where(_carries(topic, party), was_taken())))


def is_on_its_way(topic: Any, party: Any) -> ColumnElement[bool]:
    """Condition: a mail with a notice waits, and not yet for so long that somebody should write by other means."""
    is_waiting = and_(
        Mail.sent_at.is_(None), Mail.given_up_at.is_(None), Mail.created_at > at_this_instant(-ON_ITS_WAY)
    )
    return exists().where(_carries(topic, party), is_waiting).correlate_except(Mail, NoticeMail)


def failed_to_reach(topic_start: str, key: Any, member_id: Any) -> ColumnElement[bool]:
    """Condition: a notice was written to the member, and none of its mails got out. The two ids are columns."""
    has_mail = exists().where(
        NoticeMail.topic == topic_start + cast(key, String),
        NoticeMail.party == MEMBER_PARTY + cast(member_id, String),
        Mail.key == NoticeMail.mail_key,
    )
    return and_(has_mail.where(Mail.last_error != ""), ~has_mail.where(was_taken()))
