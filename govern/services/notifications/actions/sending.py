"""Delivery: over SMTP with verified TLS, or into files in the demo."""

import os
import smtplib
import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from email.errors import MessageError
from email.message import EmailMessage
from functools import partial
from ipaddress import ip_address
from pathlib import Path
from secrets import token_hex
from urllib.parse import urlsplit

import structlog
from flask_babel import force_locale
from flask_babel import gettext as _

from govern.config import Settings, SettingsError
from govern.kernel import clock
from govern.kernel.tls import client_context
from govern.services.notifications.actions.claiming import (
    bring_up_to_date,
    claim,
    find_last_accepted,
    has_due,
    hold_with_others,
    mark_failed,
    mark_sent,
    pause,
    postpone,
)
from govern.services.notifications.actions.composing import (
    RecipientError,
    SenderError,
    compose,
    read_letterhead,
    read_sender,
)
from govern.services.notifications.actions.enclosing import add_files
from govern.services.notifications.actions.server_url import DOCKER_HOST, PLAIN, STARTTLS, TLS, read_server
from govern.services.notifications.actions.smtp_login import sign_in
from govern.services.notifications.rules.delivery import (
    BATCH,
    BROKEN_TRIES,
    FINAL,
    LONGEST_ANSWER,
    MOST_TRIES,
    Cause,
    cause_in,
    names_recipient,
)
from govern.services.notifications.rules.mail import DueMail, one_line
from govern.services.notifications.rules.server import TokenRefusedError
from govern.services.notifications.rules.shape import Layout, blocks_of

log = structlog.get_logger()
Deliver = Callable[[EmailMessage], object]
CONNECT_SECONDS = 20
TAKEN = range(200, 300)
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


def send_due(
    settings: Settings, *, go_on: Callable[[], bool] = lambda: True, answer: timedelta = LONGEST_ANSWER
) -> int:
    """Send all mails that are due, as long as ``go_on`` says so, and return how many a server has taken.

    This is for the worker: it commits by itself and must not be called inside a transaction, so that none is open while
    the network is waited for. ``answer``: how long the server may take over one mail. Without a mail server the queue
    waits; in the demo it goes to ``instance/mail``.
    """
    if not (settings.mail_url or settings.is_demo):
        return 0
    sent = 0
    while go_on() and has_due():
        try:
            with _deliverer(settings, answer.total_seconds()) as (deliver, is_open):
                for turn in range(BATCH):
                    if not go_on():
                        break
                    # Many servers hang up after some mails. Asking before the claim costs no mail a try.
                    if turn > 0 and not is_open():
                        break
                    mail = claim()
                    if mail is None:
                        break
                    if _send(mail, settings, deliver):
                        sent += 1
        except (OSError, SettingsError) as error:  # no connection, it broke, or nobody could sign in
            log.warning("mail server not reached", error=describe_failure(error))
            pause(_cause_of(error) or Cause.AWAY, describe_failure(error))
    return sent


def _send(mail: DueMail, settings: Settings, deliver: Deliver) -> bool:
    """Send one claimed mail, note how it fared, and tell whether the server took it.

    A fault of this mail alone does not stop the others. A broken connection is raised, and ends the batch.
    """
    try:
        current = bring_up_to_date(mail)
        if current is None:
            return False
        ready = add_files(current)
        if ready is None:
            return False
        deliver(compose(ready.mail, settings.mail_from, read_letterhead(), ready.files))
    except ABOUT_ONE_MAIL as error:
        if HANGS_UP in _codes(error) and _cause_of(error) is None:
            postpone(mail, describe_failure(error), is_held=mail.tries >= BROKEN_TRIES)
            raise
        _note_refusal(mail, error, settings)
        return False
    except OSError as error:
        postpone(mail, describe_failure(error), is_held=mail.tries >= BROKEN_TRIES)
        raise
    mark_sent(mail)
    return True


def _note_refusal(mail: DueMail, error: Exception, settings: Settings) -> None:
    """Find out whether the account or this mail is at fault: providers use the same codes for both."""
    reason = describe_failure(error)
    codes = _codes(error)
    is_of_address = isinstance(error, smtplib.SMTPRecipientsRefused)
    # An error without any code, such as an address that cannot be written, is final too.
    is_final = all(code in FINAL for code in codes)

    cause = _cause_of(error)
    if cause is not None:
        if is_of_address and _takes_other_addresses(settings):
            # A limit may apply to outside addresses alone, or be the recipient's own.
            postpone(mail, reason, is_held=cause is not Cause.PACE or mail.tries >= BROKEN_TRIES)
        else:
            log.warning("mail account refused", error=reason)
            pause(cause, reason, mail)
        return
    if is_of_address and is_final and names_recipient(reason):
        mark_failed(mail, reason, final=True)
        return
    if codes and hold_with_others(mail, reason):
        return
    # Between the first and the last try of a mail, another probe would only fill the cluster's mailbox.
    needs_probe = is_final or mail.tries == 1 or mail.tries >= MOST_TRIES
    account_works = _passes_probe(mail, error, settings) if needs_probe else True
    if account_works:
        mark_failed(mail, reason, final=is_final)
    elif account_works is None:
        postpone(mail, reason, is_held=True)
    else:
        log.warning("mail account refused", error=reason)
        pause(Cause.ACCOUNT if is_final else Cause.PACE, reason, mail)


def _passes_probe(mail: DueMail, error: Exception, settings: Settings) -> bool | None:
    """Tell whether a mail to the cluster gets past the step at which this one failed; None if it has no mailbox."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        return _takes_other_addresses(settings)
    with force_locale(mail.language):
        subject = _("Test email")
        text = _(
            "The mail server rejected an email, so Govern sent this test to check that the mail account works. "
            "You do not need to do anything."
        )
    try:
        for address in _list_own_addresses(settings):
            probe = _compose_single(settings, address, subject, text, mail.language)
            if not _codes(error):  # that mail could not even be written
                return True
            # A sender such as noreply@ may have no mailbox.
            with suppress(smtplib.SMTPRecipientsRefused), _connect(settings) as connection:
                connection.send_message(probe)
                return True
    except OSError, MessageError, ValueError:
        return False
    return None


def _list_own_addresses(settings: Settings) -> list[str]:
    addresses = (read_sender(settings.mail_from).addr_spec, read_letterhead().answers_to)
    return [address for address in addresses if address]


def _takes_other_addresses(settings: Settings) -> bool:
    """Ask whether the server would take a mail to an address that should work. Nothing is sent."""
    sender = read_sender(settings.mail_from).addr_spec
    # A sender such as noreply@ may have no mailbox.
    candidates = (*_list_own_addresses(settings), find_last_accepted())
    try:
        with _connect(settings) as connection:
            connection.ehlo_or_helo_if_needed()
            code, _text = connection.mail(sender)
            if code not in TAKEN:
                return False
            for address in candidates:
                if address and address.isascii():
                    code, text = connection.rcpt(address)
                    if code in TAKEN:
                        return True
                    # A server that says "no such mailbox" of the sender itself has no objection to the account.
                    if address == sender and names_recipient(text.decode(errors="replace")):
                        return True
    except OSError:
        return False
    return False


def _replies(error: BaseException) -> list[tuple[int, bytes | str]]:
    """Return (code, text) of each reply of the server that the error carries."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        return list(error.recipients.values())
    if isinstance(error, smtplib.SMTPResponseException):
        return [(error.smtp_code, error.smtp_error)]
    return []


def _codes(error: BaseException) -> list[int]:
    return [code for code, _text in _replies(error)]


def _cause_of(error: BaseException) -> Cause | None:
    """Return what is wrong with the account, so that no mail would fare better; None for any other failure."""
    codes = _codes(error)
    if codes:
        named_cause = cause_in(describe_failure(error))
        if named_cause is not None:
            return named_cause
    if isinstance(error, TokenRefusedError):
        return Cause.SIGN_IN
    if isinstance(error, SenderError):
        return Cause.SENDER
    # A mail's size is announced together with its sender, so "too large" arrives as a refusal of the sender.
    if isinstance(error, smtplib.SMTPSenderRefused) and codes != [TOO_LARGE]:
        return Cause.SENDER if error.smtp_code in FINAL else Cause.AWAY
    if isinstance(error, smtplib.SMTPAuthenticationError) and error.smtp_code in FINAL:
        return Cause.SIGN_IN
    return None


def describe_failure(error: BaseException) -> str:
    """Describe a failure in one line that is short enough to store: in the server's own words if it said any."""
    if isinstance(error, RecipientError):
        return one_line(str(error))[:LONGEST_ERROR]
    replies = []
    for code, reply in _replies(error):
        text = reply.decode(errors="replace") if isinstance(reply, bytes) else reply
        replies.append(f"{code} {text}")
    description = "; ".join(replies) or f"{type(error).__name__}: {error}"
    return one_line(description)[:LONGEST_ERROR]


def check_server(settings: Settings) -> None:
    """Connect, check the certificate, sign in and leave; OSError or SettingsError says why that did not work."""
    read_sender(settings.mail_from)
    with _connect(settings):
        return


def send_now(settings: Settings, to: str, subject: str, text: str, *, language: str) -> None:
    """Send one mail, built like all others, while somebody waits; errors say why it was not taken."""
    message = _compose_single(settings, to, subject, text, language)
    with _deliverer(settings, CONNECT_SECONDS) as (deliver, _is_open):
        deliver(message)


def _compose_single(settings: Settings, to: str, subject: str, text: str, language: str) -> EmailMessage:
    """Build a mail that is not in the queue."""
    now = clock.now()
    layout = Layout(blocks_of(text))
    mail = DueMail(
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
    return compose(mail, settings.mail_from, read_letterhead())


@contextmanager
def _deliverer(settings: Settings, answer_seconds: float) -> Iterator[tuple[Deliver, Callable[[], bool]]]:
    """Connect, and yield two functions: one delivers a message, the other tells whether the connection is open.

    Without a mail server, as in the demo, messages are written to files.
    """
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
        code, _text = connection.noop()
    except smtplib.SMTPServerDisconnected:
        return False
    return code != HANGS_UP


def _connect(settings: Settings) -> smtplib.SMTP:
    """Return a connection that is signed in. The server's certificate and name are checked before the password goes."""
    server = read_server(settings.mail_url)
    context = client_context(settings.mail_ca_file)
    own_name = _find_own_name(settings.origin)
    host = server.host
    if server.scheme == PLAIN and host == DOCKER_HOST:
        host = _resolve_docker_host()
    if server.scheme == TLS:
        connection: smtplib.SMTP = smtplib.SMTP_SSL(
            host, server.port, local_hostname=own_name, timeout=CONNECT_SECONDS, context=context
        )
    else:
        connection = smtplib.SMTP(host, server.port, local_hostname=own_name, timeout=CONNECT_SECONDS)
    try:
        if server.scheme == STARTTLS:
            connection.starttls(context=context)
        if server.user:
            sign_in(connection, server)
    except BaseException:
        connection.close()
        raise
    return connection


def _find_own_name(origin: str) -> str | None:
    """Return the domain to greet a mail server with; None where Govern's address has none.

    Left to itself, smtplib says [127.0.0.1] on a machine without a full name, which strict relays refuse.
    """
    try:
        host = (urlsplit(origin).hostname or "").encode("idna").decode()
    except ValueError:
        return None
    _before, dot, ending = host.rpartition(".")
    is_domain = dot and not ending.isdigit()
    return host if is_domain else None


def _resolve_docker_host() -> str:
    """Return the address of the container's host. Where Docker has not set the name, any name server may answer."""
    address = socket.gethostbyname(DOCKER_HOST)
    if not ip_address(address).is_private:
        raise SettingsError(f"{DOCKER_HOST} leads to the public address {address}, so nothing is sent unencrypted.")
    return address


def _to_files(folder: Path) -> Deliver:
    def write(message: EmailMessage) -> None:
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        name = str(message["Message-ID"]).strip("<>").partition("@")[0]
        handle = os.open(folder / f"{name}.eml", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        with os.fdopen(handle, "wb") as file:
            file.write(bytes(message))

    return write
