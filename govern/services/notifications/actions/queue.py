"""Put mails into the queue, and change those that wait there on a person's behalf."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from flask_babel import get_locale
from flask_babel import gettext as _
from sqlalchemy import and_, delete, or_, select, update

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import find_cluster
from govern.services.notifications.actions.preferences import list_unwanted, unsubscribe_address
from govern.services.notifications.models import Mail, NoticeMail
from govern.services.notifications.queries import refused
from govern.services.notifications.rules.mail import MailKind, one_line
from govern.services.notifications.rules.shape import Layout, Parts, blocks_of, button_block

QUEUED = "queued a mail"
"""A key in ``Session.info``."""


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
    premise: str = "",
) -> None:
    """Queue one mail in the caller's transaction and in the language now in force; nothing when ``key`` was queued.

    ``text``: one sentence, without a greeting; what else must be known before one goes on follows after an empty line.
    ``button``: what one does now and where, such as ``(_("Open your ballot"), link(...))``. ``more``: what stands below
    it, such as an agenda. ``small``: what few need to read. The cluster's name, how to answer and how to end mails of
    this kind are added to each mail. ``proof``: lines that stand last and are kept to the letter, such as a checkpoint.

    ``text`` and ``more`` can be lists of the parts in ``rules/shape.py``:
    ``[_("This is your invoice."), Facts([Fact(_("Amount"), Money(4100, "EUR")), Fact(_("Pay by"), due_on)])]``.

    ``kind``: of a mail that somebody may do without; whoever does gets none. ``secret``: the text holds a way to sign
    in and is wiped once sent. ``enclosure``: "kind:key" of each file, with spaces between them, see
    ``signals.enclosures``. ``urgent``: somebody waits for it, so it goes first. ``premise``: the mail is dropped
    if this has changed by the time it would leave, see ``signals.premises``.
    """
    unsubscribe = ""
    if kind and user_id:
        if kind in list_unwanted(user_id):
            return
        unsubscribe = unsubscribe_address(user_id, kind)
    now = clock.now()
    buttons = [button_block(*button)] if button else []
    blocks = [*blocks_of(text), *buttons, *blocks_of(more)]
    if proof and small:
        # The small print explains the proof, so nothing may stand between them.
        small_print = [*small_print_lines("", unsubscribe), one_line(str(small))]
    else:
        small_print = small_print_lines(str(small), unsubscribe)
    layout = Layout(blocks, small_print, proof)
    values = {
        "key": key,
        "user_id": user_id,
        "to": to.strip(),
        "subject": one_line(str(subject)),
        "text": layout.as_text(),
        "button": Layout(buttons).as_text().strip(),
        "layout": layout.as_json(),
        "language": str(get_locale()),
        "secret": secret,
        "unsubscribe": unsubscribe,
        "enclosure": enclosure,
        "created_at": now,
        "not_before": now,
        "tries": 0,
        "last_error": "",
        "urgent": urgent,
        "premise": premise,
    }
    statement = database.upsert_into(Mail.__table__).on_conflict_do_nothing(index_elements=["key"])
    db.session.execute(statement, values)
    db.session.info[QUEUED] = True


def has_queued_mail() -> bool:
    """Tell whether this request has queued a mail."""
    return QUEUED in db.session.info


def small_print_lines(small: str, unsubscribe: str) -> list[str]:
    """Return the lines below a mail: its own small print, how to ask, and the address that ends mails of its kind."""
    lines = []
    if one_line(small):
        lines.append(one_line(small))
    cluster = find_cluster()
    if cluster and cluster.help_email:  # replies go to that address
        lines.append(str(_("Questions? Reply to this email.")))
    if unsubscribe:
        lines.append(str(_("Unsubscribe from emails like this: %(link)s", link=unsubscribe)))
    return lines


def drop_unsent(user_id: int) -> None:
    """Take out of the queue what was to go to a wrong address of this person."""
    is_unsent = and_(Mail.user_id == user_id, Mail.sent_at.is_(None))
    db.session.execute(delete(NoticeMail).where(NoticeMail.mail_key.in_(select(Mail.key).where(is_unsent))))
    db.session.execute(delete(Mail).where(is_unsent))


def drop_waiting(key_start: str) -> None:
    """Take the mails whose keys begin so out of the queue, so that they can be written anew."""
    is_waiting = and_(Mail.sent_at.is_(None), Mail.leased_until.is_(None))
    db.session.execute(delete(Mail).where(is_waiting, Mail.key.startswith(key_start, autoescape=True)))


def forget_mails(user_id: int, address: str) -> None:
    """Erase the content of every mail to this person, and send none that waits. That one was sent, and when, stays.

    ``address``: mails that went there without naming a user count as the person's too; "" if others share the mailbox.
    """
    is_to_person = or_(Mail.user_id == user_id, and_(Mail.to == address, Mail.user_id.is_(None)))
    # Marking a waiting mail as sent takes it out of the queue.
    waiting = update(Mail).where(is_to_person, Mail.sent_at.is_(None))
    db.session.execute(waiting.values(sent_at=clock.now(), last_error="erased"))
    every_mail = update(Mail).where(is_to_person)
    db.session.execute(every_mail.values(to="", subject="", text="", button="", layout="", secret=False))


def erase_mails(key_start: str) -> None:
    """Erase the text of the mails whose keys begin so, and send none of them that waits."""
    is_meant = Mail.key.startswith(key_start, autoescape=True)
    db.session.execute(delete(Mail).where(is_meant, Mail.sent_at.is_(None)))
    db.session.execute(update(Mail).where(is_meant).values(text="", button="", layout=""))


TEXT_KEPT = timedelta(days=731)
"""Two years, so that a notice can still be read while the decisions of a whole year may be questioned."""


def empty_old_mails(_arguments: Mapping[str, Any]) -> None:
    """Daily job: empty the mails that were sent long ago. Recipient, subject and time stay, as proof of notice."""
    is_old = and_(Mail.sent_at < clock.now() - TEXT_KEPT, Mail.text != "")
    db.session.execute(update(Mail).where(is_old).values(text="", button="", layout=""))


def send_again(address: str) -> None:
    """Put the mails to this address that were given up back into the queue."""
    anew = {"given_up_at": None, "tries": 0, "not_before": clock.now(), "last_error": ""}
    db.session.execute(update(Mail).where(refused(), Mail.to == address).values(**anew))


def settle(address: str) -> None:
    """Note that the person was told in another way, so that the given-up mails to this address are no longer listed."""
    db.session.execute(update(Mail).where(refused(), Mail.to == address).values(last_error=""))
