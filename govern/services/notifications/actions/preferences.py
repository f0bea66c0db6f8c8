"""Which mails a person wants, and the signed address at which one kind is switched off."""

from collections.abc import Collection

from itsdangerous import BadSignature
from sqlalchemy import delete, insert, select

from govern.config import address
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.services.notifications.keys import address_signer, check_stamp, issue_stamp
from govern.services.notifications.models import MailOptOut, SummaryReader
from govern.services.notifications.rules.mail import MailKind


def list_unwanted(user_id: int) -> set[MailKind]:
    return {MailKind(kind) for kind in db.session.scalars(select(MailOptOut.kind).where(MailOptOut.user_id == user_id))}


def choose_mails(user_id: int, wanted: Collection[MailKind]) -> None:
    """Send this person only the ``wanted`` kinds of optional mail. What everybody must be told is sent anyway."""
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
    """Return the address at which this person switches one kind of mail off without signing in."""
    return address(f"/unsubscribe/{address_signer('unsubscribe').dumps([user_id, kind.value, issue_stamp()])}")


def unsubscriber(token: str) -> tuple[int, set[MailKind]]:
    """Return the user for whom an address was signed, and the kinds of mail it ends; NotFoundError for other text."""
    try:
        content = address_signer("unsubscribe").loads(token)
    except BadSignature:
        raise NotFoundError from None
    if isinstance(content, int):  # from a mail written when there was one switch for all reminders
        check_stamp(content)
        return content, {MailKind.VOTES, MailKind.TASKS}
    user_id, kind, *stamp = content
    check_stamp(user_id, *stamp)
    return int(user_id), {MailKind(kind)}
