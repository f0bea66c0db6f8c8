"""Who sets the mail server, and what its refusals mean."""

import errno
import smtplib
import socket
import ssl

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.services.notifications.rules.delivery import Cause, cause_in
from govern.services.notifications.rules.server import Server, TokenError, TokenRefusedError


def may_set_mail(actor: Actor) -> bool:
    """The secretariat's administrator may choose the mail server and try it."""
    return actor.has(Role.ADMIN)


def why_fixed(variable: str, *, demo: bool) -> str:
    """Say why the mail server cannot be chosen on the page; "" if it can. ``variable``: GOVERN_MAIL_URL."""
    if demo:  # its people are made up
        return _("In this demonstration, emails are saved as files instead of being sent.")
    if variable:  # it would go before whatever the page saves
        return _("The mail server is set by GOVERN_MAIL_URL on the server. Remove that variable first.")
    return ""


def asks_for_tls(error: Exception, answer: str) -> bool:
    """Tell whether a server that was spoken to in plain text takes an account or a mail only after STARTTLS."""
    return isinstance(error, smtplib.SMTPNotSupportedError) or "STARTTLS" in answer.upper()


def explain(error: Exception, answer: str, *, server: Server | None = None, may_be_relay: bool = False) -> str:
    """Say what a mail server's refusal means and what to do. ``answer``: its own words, or those of the error."""
    advice = _advice(error, answer)
    if server and _is_blocked(error):
        advice = _(
            "Govern cannot reach %(host)s on port %(port)s, which seems to be blocked. If the server name and port "
            "are correct, ask your hosting company to open the port, or use a relay as described in the manual.",
            port=str(server.port),
            host=server.host,
        )
    elif server and server.tenant and _refuses_method(answer):
        advice = _(
            "Microsoft has switched off SMTP sign-in for this mailbox or tenant. Ask your Microsoft administrator "
            "to check this setting and the “security defaults”, or use a relay as described in the manual."
        )
    # In a container nothing answers at localhost, and under the machine's own name Govern insists on encryption.
    if may_be_relay and isinstance(error, ConnectionRefusedError | smtplib.SMTPNotSupportedError):
        advice = _(
            "%(advice)s If you use Docker with a relay on the same machine, enter host.docker.internal as the "
            "server name. The relay must accept connections from the container.",
            advice=advice,
        )
    return _("%(advice)s The error message was: %(answer)s", advice=advice, answer=answer)


def _is_blocked(error: Exception) -> bool:
    """Tell whether no connection came about, in one of the ways of a firewall. A server without the port says so."""
    if isinstance(error, TimeoutError):
        return True
    return isinstance(error, OSError) and error.errno in {errno.ENETUNREACH, errno.EHOSTUNREACH}


def _refuses_method(answer: str) -> bool:
    return "5.7.139" in answer or "5.7.30 " in answer


def _advice(error: Exception, answer: str) -> str:
    """Say what to do about a failure: by the status code of a known provider if there is one, else by its type."""
    if _refuses_method(answer):
        return _(
            "Microsoft does not accept this sign-in method. Choose “Use Microsoft 365” and follow the steps in "
            "the manual."
        )
    if "5.7.3 " in answer:
        return _(
            "Microsoft does not allow this application to use the mailbox. "
            "Check the application's permissions as described in the manual."
        )
    if "5.7.9 " in answer:
        return _("Google needs an app password here, not the account password.")
    if isinstance(error, ssl.SSLCertVerificationError):
        if error.verify_code in WRONG_NAME:
            return _(
                "The mail server's certificate does not match the server name you entered. "
                "Enter the name that your provider gave you."
            )
        return _("The mail server's certificate cannot be trusted: %(reason)s.", reason=error.verify_message)
    cause = cause_in(answer)
    if cause in {Cause.LIMIT, Cause.PACE}:
        return _("The email account has reached its provider's sending limit. Try again later.")
    # Some servers refuse the sender only after the recipient or the text, where smtplib raises another error.
    error_type = smtplib.SMTPSenderRefused if cause is Cause.SENDER else type(error)
    for known_type, advice in ADVICE:
        if issubclass(error_type, known_type):
            return advice
    return _("The mail server did not accept the email.")


WRONG_NAME = {62, 64}
"""OpenSSL's codes for a certificate of another host name, and of another IP address."""
ADVICE: tuple[tuple[type[Exception], str], ...] = (
    (TokenRefusedError, _("Microsoft has rejected this tenant, application or secret. The secret may have expired.")),
    (TokenError, _("Microsoft's sign-in service is not responding. Try again later.")),
    (smtplib.SMTPAuthenticationError, _("The mail server has rejected this user name or password.")),
    (
        smtplib.SMTPSenderRefused,
        _("The mail server does not accept this sender address. Use the mail account's own address."),
    ),
    (smtplib.SMTPRecipientsRefused, _("The mail server is rejecting emails to this address.")),
    (smtplib.SMTPNotSupportedError, _("The mail server does not support encryption on this port. Try port 465.")),
    (ssl.SSLError, _("The mail server does not use the expected encryption on this port. Try port 587 or 465.")),
    (socket.gaierror, _("There is no mail server with this name. Check the spelling.")),
    (smtplib.SMTPException, _("The mail server did not accept the email.")),
    (
        OSError,
        _(
            "The mail server is not responding. Check the server name and port. "
            "Some providers only open the port on request."
        ),
    ),
)
"""The first that fits counts."""
