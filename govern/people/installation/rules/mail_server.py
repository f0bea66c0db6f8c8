"""Who sets the mail server, and what its refusals mean."""

import smtplib
import socket
import ssl

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.services.notifications.rules.delivery import Cause, cause_in
from govern.services.notifications.rules.server import TokenError, TokenRefusedError


def may_set_mail(actor: Actor) -> bool:
    """The secretariat's administrator may choose the mail server and try it."""
    return actor.has(Role.ADMIN)


def why_fixed(variable: str, *, demo: bool) -> str:
    """Say why the mail server cannot be chosen on the page; "" if it can. ``variable``: GOVERN_MAIL_URL."""
    if demo:  # its people are made up
        return _("The demonstration writes its emails into files.")
    if variable:  # it would go before whatever the page saves
        return _("The mail server is set by GOVERN_MAIL_URL on the server. Remove that variable first.")
    return ""


def asks_for_tls(error: Exception, answer: str) -> bool:
    """Tell whether a server that was spoken to in plain text takes an account or a mail only after STARTTLS."""
    return isinstance(error, smtplib.SMTPNotSupportedError) or "STARTTLS" in answer.upper()


def explain(error: Exception, answer: str) -> str:
    """Say what a mail server's refusal means and what to do. ``answer``: its own words, or those of the error."""
    return _("%(advice)s It says: %(answer)s", advice=_advice(error, answer), answer=answer)


def _advice(error: Exception, answer: str) -> str:
    """Say what to do about a failure: by the status code of a known provider if there is one, else by its type."""
    if "5.7.139" in answer or "5.7.30 " in answer:
        return _("Microsoft refuses this way to sign in. Choose “Use Microsoft 365” and follow the manual.")
    if "5.7.3 " in answer:
        return _("Microsoft does not let this application use the mailbox. Check its permissions as the manual says.")
    if "5.7.9 " in answer:
        return _("Google needs an app password here, not the password of the account.")
    cause = cause_in(answer)
    if cause is Cause.LIMIT:
        return _("The mail account has reached the limit of its provider. Try again later.")
    # Some servers refuse the sender only after the recipient or the text, where smtplib raises another error.
    error_type = smtplib.SMTPSenderRefused if cause is Cause.SENDER else type(error)
    for known_type, advice in ADVICE:
        if issubclass(error_type, known_type):
            return advice
    return _("The mail server did not accept the email.")


ADVICE: tuple[tuple[type[Exception], str], ...] = (
    (TokenRefusedError, _("Microsoft refuses this tenant, application or secret. A secret may have expired.")),
    (TokenError, _("Microsoft's sign-in service does not answer. Try again later.")),
    (smtplib.SMTPAuthenticationError, _("The mail server refuses this user name or password.")),
    (smtplib.SMTPSenderRefused, _("The mail server sends no emails from this sender. Use the address of the account.")),
    (smtplib.SMTPRecipientsRefused, _("The mail server refuses emails to your address.")),
    (smtplib.SMTPNotSupportedError, _("The mail server does not encrypt on this port. Try port 465.")),
    (
        ssl.SSLCertVerificationError,
        _("Its certificate is not valid for this name. Type the name your provider states."),
    ),
    (ssl.SSLError, _("The mail server does not encrypt as expected on this port. Try port 587 or 465.")),
    (socket.gaierror, _("There is no mail server of this name. Check its spelling.")),
    (smtplib.SMTPException, _("The mail server did not accept the email.")),
    (OSError, _("The mail server does not answer. Check name and port; some providers open the port only on request.")),
)
"""The first that fits counts."""
