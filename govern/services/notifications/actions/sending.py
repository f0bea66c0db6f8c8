"""Delivery: over SMTP with verified TLS, or into files in the demo."""

import hashlib
import json
import os
import smtplib
import ssl
from base64 import b64encode
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from email.errors import MessageError
from email.header import Header
from email.headerregistry import Address
from email.message import EmailMessage, MIMEPart
from email.policy import SMTP, EmailPolicy
from email.utils import format_datetime, parseaddr
from functools import partial
from http.client import HTTPException
from pathlib import Path
from secrets import token_hex
from typing import cast
from urllib.error import HTTPError
from urllib.parse import parse_qsl, quote, unquote, urlencode, urlsplit
from urllib.request import urlopen

import structlog
from sqlalchemy import select

from govern import database
from govern.config import Settings, SettingsError
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import GovernError
from govern.services.cluster.models import Cluster, Logo
from govern.services.notifications import signals
from govern.services.notifications.actions.queue import (
    Due,
    bring_up_to_date,
    claim,
    has_due,
    mark_failed,
    mark_sent,
    pause,
)
from govern.services.notifications.rules import (
    BATCH,
    FINAL,
    LONGEST_ANSWER,
    Cause,
    Server,
    TokenError,
    TokenRefusedError,
    cause_in,
    one_line,
)
from govern.services.notifications.rules.shape import Layout, blocks_of

# --- The message as it travels: one quiet form for all mails, as text and as HTML.


class _Whole(EmailPolicy):
    """Keeps every space of a long subject, and a long link as it is.

    Python 3.11 loses the spaces between two encoded words, and encodes a link that is longer than a line.
    """

    def fold(self, name: str, value: str) -> str:
        if name == "List-Unsubscribe" and value.isascii():
            return f"{name}: {value}{self.linesep}"
        if name != "Subject" or value.isascii():
            return str(super().fold(name, value))
        return f"{name}: {Header(str(value), 'utf-8', header_name=name).encode(linesep=self.linesep)}{self.linesep}"

    def fold_binary(self, name: str, value: str) -> bytes:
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


# --- Signing in to a mail server: with a password, or with a token of Microsoft 365 (OAuth 2.0, client credentials).

MICROSOFT_SERVER = "smtp.office365.com:587"
TOKEN_URL = "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token"  # noqa: S105 - where tokens are asked for
SCOPE = "https://outlook.office365.com/.default"
TOKEN_SECONDS = 20
SPARE = timedelta(minutes=5)
"""A token is renewed so long before its end."""
GO_ON, SIGNED_IN = 334, 235
REFUSED = frozenset({400, 401, 403})

_tokens: dict[Server, tuple[str, datetime]] = {}


def sign_in(connection: smtplib.SMTP, server: Server) -> None:
    """Sign in as the account of ``server``; OSError says why that did not work."""
    connection.ehlo_or_helo_if_needed()
    if server.tenant:
        _with_token(connection, server)
    elif (server.user + server.password).isascii():
        connection.login(server.user, server.password)
    else:
        _with_any_letters(connection, server)


def _with_any_letters(connection: smtplib.SMTP, server: Server) -> None:
    """RFC 4616 has names and passwords in UTF-8; smtplib writes ASCII alone."""
    if "PLAIN" in connection.esmtp_features.get("auth", "").upper().split():
        mechanism, answers = "PLAIN", [f"\0{server.user}\0{server.password}"]
    else:
        mechanism, answers = "LOGIN", [server.user, server.password]
    code, words = connection.docmd("AUTH", mechanism)
    for answer in answers:
        if code == GO_ON:
            code, words = connection.docmd(b64encode(answer.encode()).decode())
    if code != SIGNED_IN:
        raise smtplib.SMTPAuthenticationError(code, words)


def _with_token(connection: smtplib.SMTP, server: Server) -> None:
    """A token is kept only while it is taken: rights given since then are in the next one."""
    token, ends_at = _tokens.pop(server, ("", clock.now()))
    if ends_at - SPARE <= clock.now():
        token, ends_at = _fetch_token(server)
    proof = f"user={server.user}\x01auth=Bearer {token}\x01\x01"
    # A challenge is the server's error; it names its code after an empty line.
    connection.auth("XOAUTH2", lambda challenge=None: proof if challenge is None else "")
    _tokens[server] = token, ends_at


def _fetch_token(server: Server) -> tuple[str, datetime]:
    """A new token, and when it ends."""
    url = TOKEN_URL.format(tenant=quote(server.tenant, safe=""))
    asked = {
        "grant_type": "client_credentials",
        "client_id": server.client,
        "client_secret": server.password,
        "scope": SCOPE,
    }
    try:
        with urlopen(url, urlencode(asked).encode(), timeout=TOKEN_SECONDS) as answer:  # noqa: S310 - our constant
            given = json.load(answer)
        return given["access_token"], clock.now() + timedelta(seconds=int(given["expires_in"]))
    except HTTPError as error:
        with error:
            raise (TokenRefusedError if error.code in REFUSED else TokenError)(_reason(error)) from None
    except (OSError, HTTPException, ValueError, KeyError, TypeError) as error:
        raise TokenError(repr(error)) from None


def _reason(error: HTTPError) -> str:
    """Microsoft's own words, without the numbers for its support."""
    try:
        return str(json.load(error)["error_description"]).partition("Trace ID")[0]
    except (ValueError, KeyError, TypeError):
        return str(error)


# --- Delivery: over SMTP with verified TLS, or into files in the demo.

log = structlog.get_logger()
Deliver = Callable[[EmailMessage], object]
STARTTLS = "smtp+starttls"
TLS = "smtps"
PLAIN = "smtp"
PORTS = {STARTTLS: 587, TLS: 465, PLAIN: 25}
LOCAL = frozenset({"localhost", "127.0.0.1", "::1"})
CONNECT_SECONDS = 20
HANGS_UP = 421
TOO_LARGE = 552
LONGEST_ERROR = 500
# Refused recipient, sender or text, an address this server has no letters for, a header that cannot be written.
# Everything else is about the connection.
ABOUT_ONE_MAIL = (
    smtplib.SMTPRecipientsRefused,
    smtplib.SMTPSenderRefused,
    smtplib.SMTPDataError,
    smtplib.SMTPNotSupportedError,
    MessageError,
    ValueError,
)


def _enclosed(mail: Due) -> Enclosure | None:
    kind, _, key = mail.enclosure.partition(":")
    make = signals.enclosures.find(kind)
    if make is None:
        return None
    database.set_mode(database.READ)  # a file takes its time, and must not hold up those who write
    try:
        return make(int(key), mail.to)
    except GovernError as error:
        log.warning("mail goes without its file", error=told(error), enclosure=mail.enclosure)
        return None
    finally:
        db.session.rollback()
        database.set_mode(database.WRITE)


def read_server(url: str) -> Server:
    """``smtp+starttls://host:587`` or ``smtps://host``, name and password before the host; SettingsError otherwise.

    Unencrypted ``smtp://`` is for a relay on this machine only. Microsoft 365 has ``?tenant=...&client=...`` behind it.
    """
    try:
        parts = urlsplit(url)
        (parts.hostname or "").encode("idna")
    except ValueError:  # which may repeat the password
        raise SettingsError("GOVERN_MAIL_URL: check the host. In the password write [ as %5B and ] as %5D.") from None
    if parts.scheme not in PORTS or not parts.hostname:
        raise SettingsError("GOVERN_MAIL_URL must be smtp+starttls://HOST:PORT or smtps://HOST:PORT.")
    if parts.scheme == PLAIN and parts.hostname not in LOCAL:
        raise SettingsError("GOVERN_MAIL_URL: smtp:// sends unencrypted; use smtp+starttls:// or smtps://.")
    try:
        port = parts.port or PORTS[parts.scheme]
    except ValueError:  # which would repeat what stands there: the beginning of a password with a "/" in it
        raise SettingsError(
            "GOVERN_MAIL_URL: the port is a number up to 65535. In the password write / as %2F, # as %23, ? as %3F."
        ) from None
    user, password, asked = unquote(parts.username or ""), unquote(parts.password or ""), dict(parse_qsl(parts.query))
    tenant, client = asked.get("tenant", ""), asked.get("client", "")
    if (tenant or client) and not (tenant and client and user and user.isascii() and password):
        raise SettingsError("GOVERN_MAIL_URL: Microsoft 365 needs MAILBOX:SECRET@HOST:PORT?tenant=ID&client=ID.")
    return Server(parts.scheme, parts.hostname, port, user, password, tenant, client)


def guess_server(place: str) -> Server:
    """The server at HOST or HOST:PORT, spoken to as is usual there; SettingsError when that is no place."""
    found = read_server(f"{STARTTLS}://{place.strip()}")
    if found.port == PORTS[TLS]:
        return replace(found, scheme=TLS)
    return read_server(f"{PLAIN}://{place.strip()}") if found.host in LOCAL else found


def server_url(server: Server) -> str:
    """What ``read_server`` reads."""
    account = f"{quote(server.user, safe='')}:{quote(server.password, safe='')}@" if server.user else ""
    host = f"[{server.host}]" if ":" in server.host else server.host
    application = f"?{urlencode({'tenant': server.tenant, 'client': server.client})}" if server.tenant else ""
    return f"{server.scheme}://{account}{host}:{server.port}{application}"


def send_due(
    settings: Settings, *, go_on: Callable[[], bool] = lambda: True, answer: timedelta = LONGEST_ANSWER
) -> int:
    """Send all mails that are due, while ``go_on`` says so; returns how many a server has taken.

    For the worker: commits by itself and must not be called inside a transaction. The network is spoken to while no
    transaction is open. ``answer``: how long the server may take over one mail. Without a mail server the queue waits;
    in the demo it goes to ``instance/mail``.
    """
    sent = 0
    while (settings.mail_url or settings.is_demo) and go_on() and has_due():
        try:
            with _deliverer(settings, answer.total_seconds()) as (deliver, is_open):
                for turn in range(BATCH):
                    if not go_on() or (turn and not is_open()) or (mail := claim()) is None:
                        break
                    sent += _sent(mail, settings, deliver)
        except (OSError, SettingsError) as error:  # no connection, it broke, or nobody could sign in
            log.warning("mail server not reached", error=told(error))
            pause(_cause_of(error) or Cause.AWAY, told(error))
    return sent


def _sent(mail: Due, settings: Settings, deliver: Deliver) -> bool:
    """Whether the server took it. What is wrong with this mail alone does not stop the others; all else does."""
    try:
        current = bring_up_to_date(mail)
        if current is None:
            return False
        deliver(compose(current, settings.mail_from, read_letterhead(), _enclosed(current)))
    except ABOUT_ONE_MAIL as error:
        if cause := _cause_of(error):
            log.warning("mail account refused", error=told(error))
            pause(cause, told(error), mail)
            return False
        codes = _codes(error)
        mark_failed(mail, told(error), final=all(code in FINAL for code in codes))
        if HANGS_UP in codes:
            raise
        return False
    except OSError as error:
        mark_failed(mail, told(error))
        raise
    mark_sent(mail)
    return True


def _codes(error: BaseException) -> list[int]:
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        return [code for code, _words in error.recipients.values()]
    return [error.smtp_code] if isinstance(error, smtplib.SMTPResponseException) else []


def _cause_of(error: BaseException) -> Cause | None:
    """What is wrong with the account, so that no mail would fare better; None for any other failure."""
    codes = _codes(error)
    if codes and (said := cause_in(told(error))):
        return said
    if isinstance(error, TokenRefusedError):
        return Cause.SIGN_IN
    if isinstance(error, SenderError):
        return Cause.SENDER
    if isinstance(error, smtplib.SMTPSenderRefused) and codes != [TOO_LARGE]:
        return Cause.SENDER if error.smtp_code in FINAL else Cause.AWAY
    return Cause.SIGN_IN if isinstance(error, smtplib.SMTPAuthenticationError) and error.smtp_code in FINAL else None


def told(error: BaseException) -> str:
    """One line about a failure, short enough to store: the server's own words if it said any, never our password."""
    answers: list[tuple[int, bytes | str]] = []
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        answers = list(error.recipients.values())
    elif isinstance(error, smtplib.SMTPResponseException):
        answers = [(error.smtp_code, error.smtp_error)]
    said = [
        f"{code} {words.decode(errors='replace') if isinstance(words, bytes) else words}" for code, words in answers
    ]
    return one_line("; ".join(said) or f"{type(error).__name__}: {error}")[:LONGEST_ERROR]


def check_server(settings: Settings) -> None:
    """Connect, check the certificate, sign in and leave; OSError or SettingsError says why that did not work."""
    read_sender(settings.mail_from)
    with _connect(settings):
        return


def send_now(settings: Settings, to: str, subject: str, text: str, *, language: str) -> None:
    """Send one mail, built like all others, while somebody waits; errors say why it was not taken."""
    now = clock.now()
    layout = Layout(blocks_of(text))
    mail = Due(
        id=0,
        key=token_hex(16),
        to=to,
        subject=subject,
        text=layout.as_text(),
        button="",
        layout=layout.as_json(),
        language=language,
        secret=False,
        created_at=now,
        tries=1,
        unsubscribe="",
        enclosure="",
        lease=now,
    )
    message = compose(mail, settings.mail_from, read_letterhead())
    with _deliverer(settings, CONNECT_SECONDS) as (deliver, _is_open):
        deliver(message)


@contextmanager
def _deliverer(settings: Settings, answer_seconds: float) -> Iterator[tuple[Deliver, Callable[[], bool]]]:
    """What delivers a mail, and whether the connection is still open: many servers end it after some mails."""
    read_sender(settings.mail_from)
    if not settings.mail_url:
        yield _to_files(settings.instance / "mail"), lambda: True
        return
    with _connect(settings) as connection:
        if connection.sock is not None:
            connection.sock.settimeout(answer_seconds)
        yield connection.send_message, partial(_is_open, connection)


def _is_open(connection: smtplib.SMTP) -> bool:
    try:
        return connection.noop()[0] != HANGS_UP
    except smtplib.SMTPServerDisconnected:
        return False


def _connect(settings: Settings) -> smtplib.SMTP:
    """An open connection, signed in; the server's certificate and name are checked before anything is said."""
    server = read_server(settings.mail_url)
    context = ssl.create_default_context(cafile=settings.mail_ca_file or None)
    if server.scheme == TLS:
        connection: smtplib.SMTP = smtplib.SMTP_SSL(server.host, server.port, timeout=CONNECT_SECONDS, context=context)
    else:
        connection = smtplib.SMTP(server.host, server.port, timeout=CONNECT_SECONDS)
    try:
        if server.scheme == STARTTLS:
            connection.starttls(context=context)
        if server.user:
            sign_in(connection, server)
    except BaseException:
        connection.close()
        raise
    return connection


def _to_files(folder: Path) -> Deliver:
    def write(message: EmailMessage) -> None:
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        name = str(message["Message-ID"]).strip("<>").partition("@")[0]
        handle = os.open(folder / f"{name}.eml", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        with os.fdopen(handle, "wb") as file:
            file.write(bytes(message))

    return write
