"""The message as it travels: one quiet form for all mails, as text and as HTML."""

import hashlib
from dataclasses import dataclass
from email.errors import MessageError
from email.header import Header
from email.headerregistry import Address
from email.message import EmailMessage, MIMEPart
from email.policy import SMTP, EmailPolicy
from email.utils import format_datetime, parseaddr
from typing import cast

from sqlalchemy import select

from govern import database
from govern.config import SettingsError
from govern.services.cluster.models import Cluster, Logo
from govern.services.notifications import signals
from govern.services.notifications.actions.queue import Due


class _Whole(EmailPolicy):
    """Keeps every space of a long subject: Python 3.11 loses those between two encoded words."""

    def fold(self, name: str, value: str) -> str:
        """The header as lines."""
        if name != "Subject" or value.isascii():
            return str(super().fold(name, value))
        return f"{name}: {Header(str(value), 'utf-8', header_name=name).encode(linesep=self.linesep)}{self.linesep}"

    def fold_binary(self, name: str, value: str) -> bytes:
        """The same as bytes."""
        return self.fold(name, value).encode("ascii")


# Other letters are written in ASCII, which every server passes on unharmed.
SAFE = _Whole(linesep=SMTP.linesep, cte_type="7bit")
LOGO = "logo"
"""The name of the part of the message that the HTML shows."""


@dataclass(frozen=True, slots=True)
class Enclosure:
    """A file that goes with a mail; ``media_type`` such as application/pdf."""

    name: str
    media_type: str
    content: bytes


@dataclass(frozen=True, slots=True)
class Letterhead:
    """Who writes: the cluster's name, where answers go, and its logo (PNG)."""

    name: str = ""
    answers_to: str = ""
    logo: bytes | None = None


def read_letterhead() -> Letterhead:
    """That of the cluster, as it is now; leaves no transaction open."""
    columns = Cluster.name, Cluster.help_email, Logo.png
    with database.short_read() as connection:
        row = connection.execute(select(*columns).outerjoin_from(Cluster, Logo, Cluster.id == Logo.id)).first()
    return Letterhead(*row) if row else Letterhead()


class SenderError(SettingsError):
    """No mail can come from the address that is set."""


def read_sender(sender: str) -> Address:
    """The sender as every server takes it; SenderError where there is no such form."""
    name, address = parseaddr(sender)
    try:
        return Address(name, addr_spec=_with_ascii_domain(address))
    except (MessageError, ValueError, IndexError):  # the last is Python's answer to an address that ends too soon
        raise SenderError(
            f"GOVERN_MAIL_FROM: {sender!r} is no address that mail servers take. Use one without accents before the @."
        ) from None


def compose(mail: Due, sender: str, head: Letterhead, file: Enclosure | None = None) -> EmailMessage:
    """The whole message. The same mail has the same Message-ID at every try.

    ``sender``: the address of this installation; the cluster's name goes before it where it has none of its own.
    """
    ours = read_sender(sender)
    message = EmailMessage(policy=SAFE)
    message["From"] = Address(ours.display_name or head.name, ours.username, ours.domain)
    message["To"] = Address(addr_spec=_with_ascii_domain(mail.to))
    if head.answers_to:
        user, _, host = _with_ascii_domain(head.answers_to).rpartition("@")
        message["Reply-To"] = Address(head.name, user, host)
    message["Subject"] = mail.subject
    message["Date"] = format_datetime(mail.created_at)
    message["Message-ID"] = f"<{hashlib.sha256(mail.key.encode()).hexdigest()[:32]}@{ours.domain}>"
    message["Auto-Submitted"] = "auto-generated"
    if mail.unsubscribe:
        message["List-Unsubscribe"] = f"<{mail.unsubscribe}>"
        message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    message.set_content(mail.text)
    message.add_alternative(signals.html_writer.get()(mail, head), subtype="html")
    if head.logo:
        _, html = cast("list[MIMEPart]", message.get_payload())
        html.add_related(head.logo, "image", "png", cid=f"<{LOGO}>", disposition="inline", filename="logo.png")
    if file is not None:
        kind, _, method = file.media_type.partition("; method=")
        main, _, sub = kind.partition("/")
        if method:  # mail programs show an invitation that stands beside the text, others want the file
            message.add_alternative(file.content.decode(), subtype=sub, params={"method": method})
            main, sub = "application", "ics"  # as text/calendar it would be a second invitation (RFC 6047, 2.4)
        message.add_attachment(file.content, maintype=main, subtype=sub, filename=file.name)
    return message


def _with_ascii_domain(address: str) -> str:
    """Every server knows a domain such as müller.example as xn--mller-kva.example; UnicodeError when it is none."""
    name, at, domain = address.rpartition("@")
    if domain.isascii() or not name.isascii():
        return address
    from idna import encode  # noqa: PLC0415 - large tables for few addresses

    return f"{name}{at}{encode(domain, uts46=True).decode()}"
