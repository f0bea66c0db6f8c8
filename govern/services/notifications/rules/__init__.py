"""Where mails go, and how they are tried again. Pure."""

import re
from dataclasses import dataclass, field
from datetime import timedelta
from enum import StrEnum

from govern.kernel.messages import gettext as _

LONGEST_ANSWER = timedelta(minutes=10)
"""How long a server may take to answer, above all after the text of a mail (RFC 5321, 4.5.3.2.6): by then it may have
taken the mail, and who does not wait sends it twice."""
LEASE = 6 * LONGEST_ANSWER
"""How long a mail belongs to the worker that sends it: longer than its sender, its address, the call for its text, the
text and the last answer can take together, so that no second worker sends it too."""
BATCH = 10  # mails over one connection; many servers hang up after some
MOST_TRIES = 20  # almost three days
WIPED = "(The text is not kept: it held a way to sign in.)"
WIPED_COLUMNS = {"text": WIPED, "button": "", "layout": ""}
"""What is left of the words of a mail that holds a way to sign in."""
FINAL = range(500, 600)
"""Answers that stay the same however often one asks (RFC 5321, 4.2.1)."""


@dataclass(frozen=True, slots=True)
class Server:
    """Where mail goes, read from GOVERN_MAIL_URL.

    With ``tenant`` and ``client`` it is Microsoft 365: ``user`` is the mailbox, ``password`` the client's secret.
    """

    scheme: str
    host: str
    port: int
    user: str = ""
    password: str = field(default="", repr=False)
    tenant: str = ""
    client: str = ""


class TokenError(OSError):
    """Microsoft did not answer with a token."""


class TokenRefusedError(TokenError):
    """Microsoft refuses the tenant, the application or its secret; the message has its words."""


class Cause(StrEnum):
    """Why the queue is paused."""

    AWAY = "away"
    SIGN_IN = "sign_in"
    SENDER = "sender"
    LIMIT = "limit"


PAUSES = {
    Cause.AWAY: timedelta(minutes=1),
    Cause.SIGN_IN: timedelta(minutes=15),  # providers lock an account that is tried too often
    Cause.SENDER: timedelta(minutes=15),
    Cause.LIMIT: timedelta(minutes=30),
}
"""How long it is until the next try."""
REMEDIES = {
    Cause.AWAY: _("The mail server does not answer. Tell the person who runs it."),
    Cause.SIGN_IN: _(
        "Govern cannot sign in to the mail account. The administrator can enter a new password or secret under "
        "Settings > Mail."
    ),
    Cause.SENDER: _(
        "Mails cannot be sent from this sender. The administrator can change the sender under Settings > Mail."
    ),
    Cause.LIMIT: _(
        "The mail account has reached the limit of its provider. Govern goes on by itself when the provider allows "
        "it, usually within a day."
    ),
}
# Providers answer for the account with the codes that mean "no such mailbox" too. A full mailbox also "exceeds a
# quota", so only words about sending count.
_OF_THE_ACCOUNT = {
    Cause.LIMIT: re.compile(
        r"\b5\.4\.5\b|\b5\.7\.23[23]\b|SubmissionQuotaExceeded|(sending|submission|relay) (limit|quota|rate)"
        r"|(daily|hourly) (message |e?-?mail )?(limit|quota)|max e?mails per",
        re.IGNORECASE,
    ),
    Cause.SIGN_IN: re.compile(r"^53[045] |authentication (is )?required", re.IGNORECASE),
    Cause.SENDER: re.compile(r"\b5\.1\.[78]\b|\b5\.7\.60\b|SendAsDenied|sender address rejected", re.IGNORECASE),
}


def cause_in(answer: str) -> Cause | None:
    """What a server's answer, code and words, says of the account; None where it says nothing of that."""
    return next((cause for cause, words in _OF_THE_ACCOUNT.items() if words.search(answer)), None)


class MailKind(StrEnum):
    """Mails that somebody can do without; all others tell what the law or the by-laws demand."""

    VOTES = "votes"
    TASKS = "tasks"
    RESULTS = "results"


def one_line(text: str) -> str:
    """``text`` without line breaks, as headers need it."""
    return " ".join(text.split())
