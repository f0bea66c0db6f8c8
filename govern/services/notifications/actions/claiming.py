"""The worker's side of the queue: claim a mail, note how it fared, pause while the server takes none."""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from flask_babel import force_locale, ngettext
from sqlalchemy import Connection, and_, exists, func, or_, select, update
from sqlalchemy.orm import aliased

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.services.jobs.rules import wait_before_next
from govern.services.notifications import signals
from govern.services.notifications.actions.queue import small_print_lines
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import was_taken
from govern.services.notifications.rules.delivery import (
    LEASE,
    MANY,
    MANY_WITHIN,
    MOST_TRIES,
    PAUSES,
    Cause,
    back_off,
    gist_of,
    names_recipient,
)
from govern.services.notifications.rules.mail import WIPED_COLUMNS, DueMail, one_line
from govern.services.notifications.rules.shape import Layout, Words, blocks_of, button_block, read_layout


def has_due() -> bool:
    """Tell whether a mail waits to be sent now. An idle worker asks often, and must not take the write lock for it."""
    with database.short_read() as connection:
        return connection.execute(select(Mail.id).where(*_due(clock.now())).limit(1)).first() is not None


def claim() -> DueMail | None:
    """Take the next due mail for this worker: the urgent ones first, then the oldest; None when none is due.

    One at a time, so that while a server is slow the other mails stay free, and an urgent one still comes next.
    """
    if not has_due():
        return None
    now = clock.now()
    lease = now + LEASE
    with database.short_write() as connection:
        next_due = (
            select(Mail.__table__, signals.reader_name.get()().label("reader"))
            .where(*_due(now))
            .order_by(Mail.urgent.desc(), Mail.not_before, Mail.id)
            .limit(1)
            .with_for_update(skip_locked=True)
        )
        row = connection.execute(next_due).first()
        if row is None:  # another worker was faster
            return None
        this_mail = update(Mail).where(Mail.id == row.id)
        connection.execute(this_mail.values(leased_until=lease, tries=Mail.tries + 1, paused_by=None))
    return DueMail(
        id=row.id,
        key=row.key,
        to=row.to,
        subject=_subject_for(row.reader, row.subject),
        text=row.text,
        button=row.button,
        layout=row.layout,
        language=row.language,
        secret=row.secret,
        created_at=row.created_at,
        tries=row.tries + 1,
        unsubscribe=row.unsubscribe,
        enclosure=row.enclosure,
        lease=lease,
        reader=row.reader or "",
        premise=row.premise,
    )


def _subject_for(reader: str | None, subject: str) -> str:
    return f"{reader}: {subject}" if reader else subject


def bring_up_to_date(mail: DueMail) -> DueMail | None:
    """Reword a claimed mail whose facts may have changed while it waited; None if it must no longer be sent.

    The package that wrote it does the wording, see ``signals.rewriters``.
    """
    if mail.premise:
        if _premise_holds(mail.premise):
            return mail
        _drop(mail)
        return None
    kind, *key_pieces = mail.key.split(":")
    rewrite = signals.rewriters.find(kind)
    if rewrite is None:
        return _with_note_on_delay(_with_outdated_items_marked(mail))
    columns = None
    with database.in_mode(database.READ), force_locale(mail.language):
        try:
            words = rewrite(key_pieces)
            if words:
                columns = _columns_of(words, mail)
        finally:
            db.session.rollback()
    if columns is None:
        _drop(mail)
        return None
    subject = _subject_for(mail.reader, columns["subject"])
    if subject == mail.subject and columns["layout"] == mail.layout:
        return mail
    _change(mail, **columns)
    return replace(mail, subject=subject, text=columns["text"], layout=columns["layout"], created_at=clock.now())


def _premise_holds(premise: str) -> bool:
    kind, key, _facts = premise.split(":", 2)
    with database.in_mode(database.READ):
        try:
            return signals.premises.get(kind)(int(key)) == premise
        finally:
            db.session.rollback()


def _drop(mail: DueMail) -> None:
    """Take an outdated mail out of the queue, by marking it as sent."""
    wiped = WIPED_COLUMNS if mail.secret else {}
    _change(mail, sent_at=clock.now(), leased_until=None, last_error="outdated", **wiped)


def _with_outdated_items_marked(mail: DueMail) -> DueMail:
    """Mark the lines of a list that are no longer true, in a mail that has to go out all the same."""
    if not mail.layout:
        return mail
    layout = read_layout(mail.layout)
    rows = [row for block in layout.blocks for row in block.get("rows", ())]
    outdated = [row for row in rows if "premise" in row and not _premise_holds(row["premise"])]
    if not outdated:
        return mail
    with force_locale(mail.language):
        for row in outdated:
            row["note"] = str(_("The item that this email refers to has changed or ended since the email was written."))
    return replace(mail, text=layout.as_text(), layout=layout.as_json())


def _with_note_on_delay(mail: DueMail) -> DueMail:
    """Let a mail that has waited for over a day say so, since nothing has checked that it is still true."""
    days = (clock.now() - mail.created_at).days
    if days < 1 or not mail.layout:
        return mail
    layout = read_layout(mail.layout)
    with force_locale(mail.language):
        note = ngettext(
            "This email was held up for %(num)s day. Some details may have changed since it was written.",
            "This email was held up for %(num)s days. Some details may have changed since it was written.",
            days,
        )
    layout = replace(layout, blocks=[*layout.blocks, *blocks_of(note)])
    return replace(mail, text=layout.as_text(), layout=layout.as_json())


def _columns_of(words: Words, mail: DueMail) -> dict[str, str]:
    """Return the new subject, text and layout of a mail that is reworded."""
    blocks = blocks_of(words["text"])
    button = words.get("button")
    if button and mail.button:  # a mail that was queued without a button gets none now either
        blocks.append(button_block(*button))
    blocks += blocks_of(words.get("more", ""))
    layout = Layout(blocks, small_print_lines(str(words.get("small", "")), mail.unsubscribe))
    return {"subject": one_line(str(words["subject"])), "text": layout.as_text(), "layout": layout.as_json()}


def _waiting(now: datetime) -> Any:
    """Return the conditions that a mail is unsent, not given up and not claimed, and that its time has come."""
    free = or_(Mail.leased_until.is_(None), Mail.leased_until < now)
    return (Mail.sent_at.is_(None), Mail.not_before <= now, Mail.given_up_at.is_(None), free)


def _due(now: datetime) -> Any:
    """Return the conditions that a mail is to be sent now. During a pause only urgent mails are tried."""
    other = aliased(Mail)
    paused = exists().where(other.sent_at.is_(None), other.not_before > now, other.paused_by != Cause.HELD)
    return (*_waiting(now), or_(Mail.urgent, ~paused))


def mark_sent(mail: DueMail) -> None:
    """Note that the server has taken the mail, and wipe its words if they hold a way to sign in."""
    wiped = WIPED_COLUMNS if mail.secret else {}
    _change(mail, sent_at=clock.now(), leased_until=None, last_error="", **wiped)


def mark_failed(mail: DueMail, why: str, *, final: bool = False) -> None:
    """Let the mail be tried again later, or give it up after a ``final`` refusal or its last try. It is kept."""
    now = clock.now()
    if final or mail.tries >= MOST_TRIES:
        _change(mail, leased_until=None, given_up_at=now, last_error=why)
    else:
        _change(mail, leased_until=None, not_before=now + wait_before_next(mail.tries), last_error=why)


def postpone(mail: DueMail, why: str, *, is_held: bool) -> None:
    """Let a mail that failed through no fault of its recipient be tried again. ``is_held``: warn of it.

    It is given up only after days in which the server has taken other mails.
    """
    if mail.tries >= MOST_TRIES and _has_taken_any(since=clock.now() - timedelta(days=1)):
        mark_failed(mail, why, final=True)
        return
    not_before = clock.now() + wait_before_next(mail.tries)
    _change(mail, leased_until=None, not_before=not_before, last_error=why, paused_by=Cause.HELD if is_held else None)


def wait_for_file(mail: DueMail, kind: str) -> None:
    """Let a mail whose file of this ``kind`` failed be tried again. It stores no error, which would blame its address.

    Other mails with such a file go to the end of the queue, because each may take a minute to fail.
    """
    now = clock.now()
    _change(mail, leased_until=None, not_before=now + wait_before_next(mail.tries), last_error="")
    with database.short_write() as connection:
        alike = update(Mail).where(*_waiting(now), Mail.enclosure.startswith(f"{kind}:", autoescape=True))
        connection.execute(alike.values(not_before=now))


def hold_with_others(mail: DueMail, why: str) -> bool:
    """Hold the mail if many recipients got this refusal, and tell whether they did. Those given up for it come back."""
    now = clock.now()
    is_recent = or_(Mail.given_up_at.is_(None), Mail.given_up_at > now - MANY_WITHIN)
    failed = select(Mail.id, Mail.to, Mail.last_error).where(Mail.sent_at.is_(None), Mail.last_error != "", is_recent)
    # A mail that waited in a pause has the answer that another one got.
    was_offered = and_(Mail.tries > 0, or_(Mail.paused_by.is_(None), Mail.paused_by == Cause.HELD))
    gist = gist_of(why)
    with database.short_write() as connection:
        rows = connection.execute(failed.where(was_offered)).all()
        alike = [row for row in rows if gist_of(row.last_error) == gist and not names_recipient(row.last_error)]
        if len({mail.to, *(row.to for row in alike)}) < MANY:
            return False
        unheld = update(Mail).where(Mail.id.in_([row.id for row in alike]), Mail.paused_by.is_(None))
        connection.execute(unheld.values(paused_by=Cause.HELD, given_up_at=None, not_before=now + wait_before_next(1)))
    postpone(mail, why, is_held=True)
    return True


def _has_taken_any(*, since: datetime) -> bool:
    with database.short_read() as connection:
        return bool(connection.scalar(select(exists().where(was_taken(), Mail.sent_at >= since))))


def find_last_accepted() -> str | None:
    """Return the address that the server took last."""
    with database.short_read() as connection:
        # The address of an erased mail is empty.
        return connection.scalar(
            select(Mail.to).where(was_taken(), Mail.to != "").order_by(Mail.sent_at.desc()).limit(1)
        )


def free_abandoned_mails() -> None:
    """End all leases, so that the mail of a dead worker goes out at once. For the only worker, as it starts."""
    with database.short_write() as connection:
        leased = update(Mail).where(Mail.sent_at.is_(None), Mail.leased_until.is_not(None))
        connection.execute(leased.values(leased_until=None))


def _change(mail: DueMail, **values: Any) -> None:
    """Update a claimed mail, unless its lease has run out and another worker has taken it."""
    with database.short_write() as connection:
        connection.execute(update(Mail).where(Mail.id == mail.id, Mail.leased_until == mail.lease).values(**values))


def pause(cause: Cause, why: str, offered: DueMail | None = None) -> None:
    """Let all due mails wait, because the server or the account takes none at present. No mail loses a try by that.

    ``offered``: the mail that met the refusal. It goes behind the others, in case the refusal was about it after all.
    """
    now = clock.now()
    with database.short_write() as connection:
        resume_at = _end_of_back_off(connection, now) if cause is Cause.PACE else now + PAUSES[cause]
        waiting = update(Mail).where(*_waiting(now))
        connection.execute(waiting.values(paused_by=cause, last_error=why, not_before=resume_at))
    if offered is not None:
        _change(
            offered,
            leased_until=None,
            tries=offered.tries - 1,
            paused_by=cause,
            last_error=why,
            not_before=resume_at + timedelta(microseconds=1),
        )


def _end_of_back_off(connection: Connection, now: datetime) -> datetime:
    is_queued = and_(Mail.sent_at.is_(None), Mail.given_up_at.is_(None))
    running = select(func.min(Mail.not_before)).where(is_queued, Mail.paused_by == Cause.PACE, Mail.not_before > now)
    # Urgent mails are tried during a pause. Their refusal must not prolong it for all the others.
    if resume_at := connection.scalar(running):
        return resume_at
    oldest_due = select(func.min(Mail.created_at)).where(is_queued, Mail.not_before <= now)
    still_since = connection.scalar(oldest_due) or now
    last_taken = connection.scalar(select(func.max(Mail.sent_at)).where(was_taken(), Mail.sent_at > still_since))
    return now + back_off(now - (last_taken or still_since))


def end_pause() -> None:
    """Let the mails that waited in a pause go out now, because the account works again."""
    paused = update(Mail).where(Mail.sent_at.is_(None), Mail.paused_by.is_not(None))
    db.session.execute(paused.values(paused_by=None, last_error="", not_before=clock.now()))
