"""How long a mail may take, how often it is tried, and what pauses the whole queue."""

import re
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
FILE_TRIES = 5
"""A mail waits for a file that fails until this try, which is 15 minutes. Its words matter more, so then it goes."""
MANY = 5
"""So many recipients with the same unclear refusal are hardly all mistyped."""
MANY_WITHIN = timedelta(hours=1)
BROKEN_TRIES = 4
"""A connection that breaks so often over one mail is no hiccup."""
FINAL = range(500, 600)
"""Answers that stay the same however often one asks (RFC 5321, 4.2.1)."""


class Cause(StrEnum):
    """Why the queue is paused."""

    AWAY = "away"
    SIGN_IN = "sign_in"
    SENDER = "sender"
    LIMIT = "limit"
    PACE = "pace"
    """The server refuses for the moment, as one does that takes only so many mails a minute."""
    ACCOUNT = "account"
    """The server refuses a mail to the cluster's own address too."""
    HELD = "held"
    """Some mails keep failing, and nothing shows that their recipients are the reason. The others do not wait."""


PAUSES = {
    Cause.AWAY: timedelta(minutes=1),
    Cause.SIGN_IN: timedelta(minutes=15),  # providers lock an account that is tried too often
    Cause.SENDER: timedelta(minutes=15),
    Cause.PACE: timedelta(minutes=1),
    Cause.LIMIT: timedelta(minutes=30),
    Cause.ACCOUNT: timedelta(minutes=15),
}
"""How long it is until the next try."""
LONGEST_BACK_OFF = timedelta(minutes=10)
"""Less than a link for signing in lasts."""
REMEDIES = {
    Cause.PACE: _(
        "The mail server keeps asking Govern to try again later. "
        "If this continues, show the server's error message to the person who looks after the mail account."
    ),
    Cause.AWAY: _("The mail server is not responding. Contact the person who manages it."),
    Cause.SIGN_IN: _(
        "Govern cannot sign in to the mail account. The administrator can enter a new password or client secret "
        "under Settings > Email."
    ),
    Cause.SENDER: _(
        "Emails cannot be sent from this address. The administrator can change the sender under Settings > Email."
    ),
    Cause.LIMIT: _(
        "The mail account has reached its provider's limit. Govern will automatically start sending again when the "
        "provider allows it, usually within a day."
    ),
    Cause.ACCOUNT: _(
        "The mail server is rejecting emails, even those sent to the cluster's own address. "
        "Show the server's error message to the person who looks after the mail account."
    ),
    Cause.HELD: _(
        "The mail server keeps rejecting emails, although the addresses may be correct. "
        "Show the server's error message to the person who looks after the mail account."
    ),
}
# Providers answer for the account with the codes that mean "no such mailbox" too. A full mailbox also "exceeds a
# quota", so only words about sending count.
_OF_THE_ACCOUNT = {
    Cause.PACE: re.compile(
        r"^4\d\d (?!.*(daily|hourly|per (day|hour))).*((sending|submission|relay) (limit|rate)|rate.?limit)",
        re.IGNORECASE,
    ),
    Cause.LIMIT: re.compile(
        r"\b5\.4\.5\b|\b5\.7\.23[23]\b|SubmissionQuotaExceeded|(sending|submission|relay) (limit|quota|rate)"
        r"|(daily|hourly) (message |e?-?mail )?(limit|quota)|max e?mails per",
        re.IGNORECASE,
    ),
    Cause.SIGN_IN: re.compile(r"^53[045] |authentication (is )?required", re.IGNORECASE),
    Cause.SENDER: re.compile(r"\b5\.1\.[78]\b|\b5\.7\.60\b|SendAsDenied|sender address rejected", re.IGNORECASE),
}


def back_off(stood_still: timedelta) -> timedelta:
    """Return the wait after a temporary refusal: as long again as the queue has stood still, so that waits double."""
    return min(max(stood_still, PAUSES[Cause.PACE]), LONGEST_BACK_OFF)


def cause_in(answer: str) -> Cause | None:
    """Return the fault of the account that a server's answer (code and text) names; None where it names none."""
    for cause, pattern in _OF_THE_ACCOUNT.items():
        if pattern.search(answer):
            return cause
    return None


# RFC 3463: no such mailbox, no such domain, bad syntax, moved, disabled, and a domain that takes no mail (RFC 7505).
_OF_THE_RECIPIENT = re.compile(
    r"\b5\.1\.([1236]|10)\b|\b5\.2\.1\b|no such (user|mailbox|recipient|domain)|domain not found|unrouteable address"
    r"|(user|recipient|mailbox) (is )?(unknown|not found|does not exist)|unknown (user|recipient|mailbox)",
    re.IGNORECASE,
)


def names_recipient(answer: str) -> bool:
    """Tell whether the refusal of an address says that there is no such mailbox, and could not mean the sender's."""
    return bool(_OF_THE_RECIPIENT.search(answer)) and "sender" not in answer.lower()


def gist_of(answer: str) -> str:
    """Return the codes and first words of an answer, without the addresses and ids that differ from mail to mail."""
    words = [word for word in answer.lower().split() if re.fullmatch(r"[245][0-9.]{2,8}|[^\W\d]+\W?", word)]
    return " ".join(words[:6])
