"""Build the MIME message of a mail, with its plain text, its HTML and its enclosure."""

import hashlib
from collections.abc import Sequence
from contextlib import suppress
from email.errors import MessageError
from email.headerregistry import Address
from email.message import EmailMessage, MIMEPart
from email.policy import SMTP, EmailPolicy
from email.utils import format_datetime, parseaddr
from typing import cast

from sqlalchemy import func, select

from govern import database
from govern.config import SettingsError
from govern.kernel import clock
from govern.kernel.canonical import instant_text
from govern.kernel.emails import to_ascii_email
from govern.services.audit.models import AuditEntry
from govern.services.audit.rules.gaps import RENAMED
from govern.services.cluster.models import Cluster, Logo
from govern.services.notifications import signals
from govern.services.notifications.rules.mail import DueMail, Enclosure, Letterhead


class _WholeLink(EmailPolicy):
    """Keeps the link to unsubscribe as it is. Python would encode one that is longer than a line."""

    def fold(self, name: str, value: str) -> str:
        if name == "List-Unsubscribe" and value.isascii():
            return f"{name}: {value}{self.linesep}"
        return str(super().fold(name, value))

    def fold_binary(self, name: str, value: str) -> bytes:
        return self.fold(name, value).encode("ascii")


# Other letters are written in ASCII, which every server passes on unharmed.
SAFE = _WholeLink(linesep=SMTP.linesep, cte_type="7bit")
UNREADABLE_ADDRESS = (MessageError, ValueError, IndexError)
"""The last is Python's answer to an address that ends too soon."""
LOGO = "logo"
"""The name of the part of the message that the HTML shows."""


def read_letterhead() -> Letterhead:
    """Return the cluster's letterhead as it is now, and leave no transaction open."""
    last_gap = select(func.max(AuditEntry.at)).where(AuditEntry.action == RENAMED).scalar_subquery()
    columns = select(Cluster.name, Cluster.help_email, Logo.png, last_gap.label("last_gap"))
    statement = columns.outerjoin_from(Cluster, Logo, Cluster.id == Logo.id)
    with database.short_read() as connection:
        row = connection.execute(statement).first()
    if row is None:
        return Letterhead()
    gap = instant_text(row.last_gap) if row.last_gap else ""
    return Letterhead(name=row.name, answers_to=row.help_email, logo=row.png, last_gap=gap)


class SenderError(SettingsError):
    """No mail can come from the address that is set."""


class RecipientError(ValueError):
    """No mail can go to the address that is stored."""


def read_sender(sender: str) -> Address:
    """Return the sender in a form that every server accepts; SenderError where there is none."""
    name, address = parseaddr(sender)
    try:
        return _read_address(address, name)
    except UNREADABLE_ADDRESS:
        raise SenderError(
            f"GOVERN_MAIL_FROM: {sender!r} is no address that mail servers take. Use one without accents before the @."
        ) from None


def compose(mail: DueMail, sender: str, head: Letterhead, files: Sequence[Enclosure] = ()) -> EmailMessage:
    """Build the whole message, with its plain text, its HTML, the logo and the enclosed ``files``.

    ``sender``: the address of this installation. The cluster's name goes before it where it has no name of its own.
    """
    from_address = read_sender(sender)
    message = EmailMessage(policy=SAFE)
    message["From"] = Address(from_address.display_name or head.name, from_address.username, from_address.domain)
    try:
        message["To"] = _read_address(mail.to)
    except UNREADABLE_ADDRESS as error:
        raise RecipientError(f"{mail.to} is not an email address. {error}") from None
    if head.answers_to:
        with suppress(*UNREADABLE_ADDRESS):  # the mail is worth more than its Reply-To
            message["Reply-To"] = _read_address(head.answers_to, head.name)
    message["Subject"] = mail.subject
    message["Date"] = format_datetime(clock.now())  # it may have waited for days, and is read as proof of notice
    message["Message-ID"] = f"<{message_id(mail.key, head)}@{from_address.domain}>"
    message["Auto-Submitted"] = "auto-generated"  # no out-of-office replies (RFC 3834)
    if mail.unsubscribe:
        message["List-Unsubscribe"] = f"<{mail.unsubscribe}>"
        message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    # smtplib writes ">From " for "From " at the start of a line, unless the text is encoded.
    encoding = "base64" if "From " in mail.text else None
    message.set_content(mail.text, cte=encoding)
    message.add_alternative(signals.html_writer.get()(mail, head), subtype="html", cte=encoding)
    if head.logo:
        _plain, html = cast("list[MIMEPart]", message.get_payload())
        html.add_related(head.logo, "image", "png", cid=f"<{LOGO}>", disposition="inline", filename="logo.png")
    for file in files:
        _attach(message, file)
    return message


def message_id(key: str, head: Letterhead) -> str:
    """Return the same id at every try, so that a mail which is sent twice after a crash is shown once.

    After a gap the keys of lost mails come again for other ones, which a mailbox must not drop as copies.
    """
    return hashlib.sha256(f"{head.last_gap}{key}".encode()).hexdigest()[:32]


def _attach(message: EmailMessage, file: Enclosure) -> None:
    """Attach a file. An invitation to a meeting, whose type names a method, also goes beside the text."""
    media_type, _separator, method = file.media_type.partition("; method=")
    maintype, _slash, subtype = media_type.partition("/")
    if method:
        # Some mail programs show an invitation only if it is an alternative to the text; others want the file.
        message.add_alternative(file.content.decode(), subtype=subtype, params={"method": method})
        # As text/calendar the file would be a second invitation (RFC 6047, 2.4).
        maintype = "application"
        subtype = "ics"
    message.add_attachment(file.content, maintype=maintype, subtype=subtype, filename=file.name)


def _read_address(address: str, name: str = "") -> Address:
    """Parse an address; ValueError says why no header can carry it."""
    # Earlier releases stored addresses such as ana@intranet. Whether those arrive is for the mail server to say.
    if not address.isascii():
        address = to_ascii_email(address)
    return Address(name, addr_spec=address)
