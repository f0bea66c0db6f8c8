"""The queue: one row per mail."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta, tzinfo
from typing import Any

from babel import Locale
from flask_babel import force_locale, get_locale
from flask_babel import gettext as _
from itsdangerous import BadSignature, URLSafeSerializer
from sqlalchemy import and_, delete, exists, insert, or_, select, update
from sqlalchemy.orm import aliased

from govern import database
from govern.config import address, secret
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import under
from govern.kernel.clock import zone_of
from govern.kernel.errors import NotFoundError
from govern.kernel.writing import Writer, city_of
from govern.services.cluster.queries import find_cluster
from govern.services.jobs.rules import wait_before_next
from govern.services.notifications import signals
from govern.services.notifications.models import CalendarFeed, Mail, MailOptOut, SummaryReader
from govern.services.notifications.queries import refused
from govern.services.notifications.rules import LEASE, MOST_TRIES, PAUSES, WIPED_COLUMNS, Cause, MailKind, one_line
from govern.services.notifications.rules.shape import Layout, Parts, Words, blocks_of, button_block

# --- What people do not want to be sent, and their private calendar address. Addresses are signed, not kept.

PAIR = 2


def _signer(what: str) -> URLSafeSerializer:
    return URLSafeSerializer(secret(), salt=what)


def list_unwanted(user_id: int) -> set[MailKind]:
    return {MailKind(kind) for kind in db.session.scalars(select(MailOptOut.kind).where(MailOptOut.user_id == user_id))}


def choose_mails(user_id: int, wanted: Collection[MailKind]) -> None:
    """Send this person the ``wanted`` kinds and no others, besides what everybody must be told."""
    db.session.execute(delete(MailOptOut).where(MailOptOut.user_id == user_id))
    db.session.add_all(MailOptOut(user_id=user_id, kind=kind.value) for kind in MailKind if kind not in wanted)
    db.session.flush()


def wants_summary(user_id: int) -> bool:
    return db.session.get(SummaryReader, user_id) is not None


def choose_summary(user_id: int, *, wanted: bool) -> None:
    db.session.execute(delete(SummaryReader).where(SummaryReader.user_id == user_id))
    if wanted:
        db.session.execute(insert(SummaryReader).values(user_id=user_id))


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
    feed = db.session.get(CalendarFeed, user_id)
    if feed is None or not feed.active:
        return ""
    return address(f"/calendar/{_signer('calendar').dumps([user_id, feed.version])}.ics")


def renew_feed(user_id: int) -> None:
    """Give the person a calendar address; one it had stops."""
    _set_feed(user_id, active=True)


def end_feed(user_id: int) -> None:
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


# --- The queue: one row per mail.


@dataclass(frozen=True, slots=True)
class Due:
    """A mail this worker has claimed until ``lease``; ``tries`` counts this attempt."""

    id: int
    key: str
    to: str
    subject: str
    text: str
    button: str
    layout: str
    language: str
    secret: bool
    created_at: datetime
    tries: int
    unsubscribe: str
    enclosure: str
    lease: datetime
    reader: str = ""
    """The name that stands before the subject, where several people share the mailbox."""


def queue_mail(  # noqa: PLR0913 - the parts of a mail
    *,
    key: str,
    to: str,
    subject: str,
    text: Parts,
    button: tuple[str, str] | None = None,
    more: Parts = "",
    small: str = "",
    proof: str = "",
    user_id: int | None = None,
    kind: MailKind | None = None,
    secret: bool = False,
    enclosure: str = "",
    urgent: bool = False,
) -> None:
    """Queue one mail in the caller's transaction and in the language now in force; nothing when ``key`` was queued.

    ``text``: one sentence, without a greeting; what else must be known before one goes on follows after an empty line.
    ``button``: what one does now and where, such as ``(_("Open your ballot"), link(...))``. ``more``: what stands below
    it, such as an agenda. ``small``: what few need to read. The cluster's name, how to answer and how to end mails of
    this kind are added to each mail. ``proof``: lines that stand last and are kept to the letter, such as a checkpoint.

    ``text`` and ``more`` can be lists of the parts in ``rules/shape.py``:
    ``[_("This is your invoice."), Facts([Fact(_("Amount"), Money(4100, "EUR")), Fact(_("Pay by"), due_on)])]``.

    ``kind``: of a mail that somebody may do without; whoever does gets none. ``secret``: the text holds a way to sign
    in and is wiped once sent. ``enclosure``: "kind:key" of a file that is made when the mail goes out, see
    ``sending.enclose``. ``urgent``: somebody waits for it, so it goes first.
    """
    if kind and user_id and kind in list_unwanted(user_id):
        return
    now = clock.now()
    off = unsubscribe_address(user_id, kind) if kind and user_id else ""
    buttons = [button_block(*button)] if button else []
    blocks = [*blocks_of(text), *buttons, *blocks_of(more)]
    layout = Layout(blocks, _small_print(str(small), off), proof)
    statement = database.upsert_into(Mail).values(
        key=key,
        user_id=user_id,
        to=to.strip(),
        subject=one_line(str(subject)),
        text=layout.as_text(),
        button=Layout(buttons).as_text().strip(),
        layout=layout.as_json(),
        language=str(get_locale() or "en"),
        secret=secret,
        unsubscribe=off,
        enclosure=enclosure,
        created_at=now,
        not_before=now,
        tries=0,
        last_error="",
        urgent=urgent,
    )
    db.session.execute(statement.on_conflict_do_nothing(index_elements=["key"]))


def _small_print(small: str, off: str) -> list[str]:
    cluster = find_cluster()
    answer = _("Questions? Reply to this e-mail.") if cluster and cluster.help_email else ""
    end = _("No more e-mails of this kind: %(link)s", link=off) if off else ""
    return [str(line) for line in (one_line(small), answer, end) if line]


def has_due() -> bool:
    """Whether a mail waits to be sent now. An idle worker asks often, and must not take the write lock each time."""
    with database.short_read() as connection:
        return connection.execute(select(Mail.id).where(*_due(clock.now())).limit(1)).first() is not None


def claim() -> Due | None:
    """Take the next mail that is due for this worker: the urgent ones first, then the oldest; None when all are out.

    One at a time: while a server is slow the others stay free, and what is urgent still comes next.
    """
    if not has_due():
        return None
    now = clock.now()
    with database.short_write() as connection:
        told = (Mail.id, Mail.key, Mail.to, Mail.subject, Mail.text, Mail.button, Mail.layout, Mail.language)
        columns = (
            *told,
            Mail.secret,
            Mail.created_at,
            Mail.tries,
            Mail.unsubscribe,
            Mail.enclosure,
            signals.reader_name.get()().label("reader"),
        )
        wanted = select(*columns).where(*_due(now)).order_by(Mail.urgent.desc(), Mail.not_before, Mail.id).limit(1)
        row = connection.execute(wanted.with_for_update(skip_locked=True)).first()
        if row is None:
            return None
        taken = update(Mail).where(Mail.id == row.id)
        connection.execute(taken.values(leased_until=now + LEASE, tries=Mail.tries + 1, paused_by=None))
    found = dict(row._mapping) | {"tries": row.tries + 1, "lease": now + LEASE}
    return Due(**found | {"reader": row.reader or "", "subject": _subject_for(row.reader, row.subject)})


def _subject_for(reader: str | None, subject: str) -> str:
    return f"{reader}: {subject}" if reader else subject


def bring_up_to_date(mail: Due) -> Due | None:
    """Return a claimed mail as it has to read now (see ``signals.rewriters``); None for one that is not sent."""
    kind, *pieces = mail.key.split(":")
    rewrite = signals.rewriters.find(kind)
    if rewrite is None:
        return mail
    with database.in_mode(database.READ), force_locale(mail.language):
        try:
            words = rewrite(pieces)
            columns = _columns_of(words, mail) if words else None
        finally:
            db.session.rollback()
    if columns is None:
        _change(mail, sent_at=clock.now(), leased_until=None, last_error="outdated")
        return None
    subject = _subject_for(mail.reader, columns["subject"])
    if subject == mail.subject and columns["layout"] == mail.layout:
        return mail
    _change(mail, **columns)
    return replace(mail, subject=subject, text=columns["text"], layout=columns["layout"], created_at=clock.now())


def _columns_of(words: Words, mail: Due) -> dict[str, str]:
    button = words.get("button")
    buttons = [button_block(*button)] if button and mail.button else []
    blocks = [*blocks_of(words["text"]), *buttons, *blocks_of(words.get("more", ""))]
    layout = Layout(blocks, _small_print(str(words.get("small", "")), mail.unsubscribe))
    return {"subject": one_line(str(words["subject"])), "text": layout.as_text(), "layout": layout.as_json()}


def _waiting(now: datetime) -> Any:
    free = or_(Mail.leased_until.is_(None), Mail.leased_until < now)
    return (Mail.sent_at.is_(None), Mail.not_before <= now, Mail.given_up_at.is_(None), free)


def _due(now: datetime) -> Any:
    """During a pause only what somebody sits and waits for is tried."""
    other = aliased(Mail)
    paused = exists().where(other.sent_at.is_(None), other.not_before > now, other.paused_by.is_not(None))
    return (*_waiting(now), or_(Mail.urgent, ~paused))


def mark_sent(mail: Due) -> None:
    text = WIPED_COLUMNS if mail.secret else {}
    _change(mail, sent_at=clock.now(), leased_until=None, last_error="", **text)


def mark_failed(mail: Due, why: str, *, final: bool = False) -> None:
    """Try again later; a ``final`` refusal is not asked again, nor is a mail after its last try. Both stay, unsent."""
    now = clock.now()
    if final or mail.tries >= MOST_TRIES:
        _change(mail, leased_until=None, given_up_at=now, last_error=why)
    else:
        _change(mail, leased_until=None, not_before=now + wait_before_next(mail.tries), last_error=why)


def _change(mail: Due, **values: Any) -> None:
    with database.short_write() as connection:
        connection.execute(update(Mail).where(Mail.id == mail.id, Mail.leased_until == mail.lease).values(**values))


def pause(cause: Cause, why: str, offered: Due | None = None) -> None:
    """Server or account take no mail at present: all that is due waits, and none loses a try.

    ``offered``: the mail that met the refusal. It goes behind the others, in case the refusal was about it after all.
    """
    now = clock.now()
    paused = {"paused_by": cause, "last_error": why, "not_before": now + PAUSES[cause]}
    with database.short_write() as connection:
        connection.execute(update(Mail).where(*_waiting(now)).values(**paused))
    if offered is not None:
        behind = {"not_before": now + PAUSES[cause] + timedelta(microseconds=1)}
        _change(offered, leased_until=None, tries=offered.tries - 1, **paused | behind)


def end_pause() -> None:
    """The account works again: what waited for that goes out now."""
    paused = update(Mail).where(Mail.sent_at.is_(None), Mail.paused_by.is_not(None))
    db.session.execute(paused.values(paused_by=None, last_error="", not_before=clock.now()))


def forget_mails(user_id: int, address: str) -> None:
    """Empty every mail to this person and send none that waits; that one was sent, and when, stays.

    ``address``: what went there to nobody by name is the person's too; "" where others share the mailbox.
    """
    mine = or_(Mail.user_id == user_id, and_(Mail.to == address, Mail.user_id.is_(None)))
    db.session.execute(
        update(Mail).where(mine, Mail.sent_at.is_(None)).values(sent_at=clock.now(), last_error="erased")
    )
    db.session.execute(update(Mail).where(mine).values(to="", subject="", text="", button="", layout="", secret=False))


def send_again(address: str) -> None:
    anew = {"given_up_at": None, "tries": 0, "not_before": clock.now(), "last_error": ""}
    db.session.execute(update(Mail).where(refused(), Mail.to == address).values(**anew))


def settle(address: str) -> None:
    """Somebody has told the person in another way: the mails to this address that were given up stay unsent."""
    db.session.execute(update(Mail).where(refused(), Mail.to == address).values(last_error=""))


# --- Days, hours and addresses of pages in mails, written as pages write them, in the language now in force.


def _writer(zone: tzinfo = UTC) -> Writer:
    return Writer(get_locale() or Locale("en"), zone)


def day_text(day: date) -> str:
    """A calendar day: "Thu 24 Dec 2026"."""
    return _writer().day(day)


def closing_text(instant: datetime, zone: str) -> str:
    """The end of something in ``zone``; midnight belongs to the day that ends: "Thu 24 Dec 2026, 24:00"."""
    return _writer(zone_of(zone)).closing_text(instant)


def zone_text(zone: str) -> str:
    """The time zone behind an hour: "Lisbon"."""
    return city_of(zone, get_locale() or Locale("en"))


def link(path: str, role: str) -> str:
    """The address of a page ("/tasks/7") that opens in the role the mail is written to, whichever was chosen last.

    ``role``: the key of that role, "" where the reader has none or any of them will do.
    """
    return address(under(path, role))
