"""Messages to people: queued in the transaction that causes them, sent by the worker."""

from datetime import datetime

from sqlalchemy import ForeignKey, Index, column, false
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.services.notifications.rules.delivery import Cause

_IS_PAUSED = column("paused_by").is_not(None)


class Mail(Model):
    """One e-mail. ``key`` makes it unique: the same action is never announced twice to the same person.

    ``secret``: the text holds a way in, so it is wiped once sent. ``unsubscribe``: where one click ends
    mails of this kind, "" for what everybody must be told. ``enclosure``: the file that goes with it, as kind and key.
    ``text``: its plain-text part. ``layout``: its parts (JSON), from which the HTML is written; an old mail has none.
    ``button``: the paragraph of the text that is shown as one. ``language``: the one it is written in.
    ``urgent``: somebody sits and waits for it, so it goes before all others. ``given_up_at``: it was refused for good,
    or tried too often; it stays unsent until somebody has it sent again. ``paused_by``: it waits with the whole
    queue, and ``last_error`` is not about its recipient. ``premise``: what must still be so when it leaves,
    see ``signals.premises``.
    """

    __tablename__ = "mail"
    __table_args__ = (
        Index("ix_mail_due", "sent_at", "not_before"),
        Index("ix_mail_paused", "sent_at", "paused_by", sqlite_where=_IS_PAUSED, postgresql_where=_IS_PAUSED),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(unique=True)
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    to: Mapped[str]
    subject: Mapped[str]
    text: Mapped[str]
    button: Mapped[str] = mapped_column(default="", server_default="")
    layout: Mapped[str] = mapped_column(default="", server_default="")
    language: Mapped[str] = mapped_column(default="en", server_default="en")
    secret: Mapped[bool] = mapped_column(default=False)
    unsubscribe: Mapped[str] = mapped_column(default="", server_default="")
    enclosure: Mapped[str] = mapped_column(default="", server_default="")
    created_at: Mapped[datetime] = mapped_column(Instant)
    not_before: Mapped[datetime] = mapped_column(Instant)
    leased_until: Mapped[datetime | None] = mapped_column(Instant)
    sent_at: Mapped[datetime | None] = mapped_column(Instant)
    tries: Mapped[int] = mapped_column(default=0)
    last_error: Mapped[str] = mapped_column(default="")
    urgent: Mapped[bool] = mapped_column(default=False, server_default=false())
    given_up_at: Mapped[datetime | None] = mapped_column(Instant)
    paused_by: Mapped[Cause | None] = mapped_column(choice_type(Cause))
    premise: Mapped[str] = mapped_column(default="", server_default="")


class NoticeParty(Model):
    """A member or seat that has to be told something. ``topic`` says what, such as "meeting:12".

    A topic without any party has no record, which says nothing about who was told.
    """

    __tablename__ = "notice_party"

    topic: Mapped[str] = mapped_column(primary_key=True)
    party: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    owed_since: Mapped[datetime] = mapped_column(Instant)


class NoticeMail(Model):
    """A mail that tells a party. A party can get several, and one mail can tell several parties."""

    __tablename__ = "notice_mail"

    topic: Mapped[str] = mapped_column(primary_key=True)
    party: Mapped[str] = mapped_column(primary_key=True)
    mail_key: Mapped[str] = mapped_column(primary_key=True)


class MailOptOut(Model):
    __tablename__ = "mail_opt_out"

    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), primary_key=True, autoincrement=False)
    kind: Mapped[str] = mapped_column(primary_key=True)


class SummaryReader(Model):
    """Somebody who wants one mail a week instead of single reminders."""

    __tablename__ = "summary_reader"

    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), primary_key=True, autoincrement=False)


class CalendarFeed(Model):
    """A person's private calendar address, signed over ``version``: a new version makes the old address stop."""

    __tablename__ = "calendar_feed"

    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), primary_key=True, autoincrement=False)
    version: Mapped[int]
    active: Mapped[bool] = mapped_column(default=True)
    changed_at: Mapped[datetime] = mapped_column(Instant)
