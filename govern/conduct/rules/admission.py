"""Why a complaint may be admitted only with a reason."""

import re
from datetime import date

from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.kernel.texts import fold
from govern.meetings.rules.competition import sensitive_words
from govern.tariffs.years import add_months
from govern.words import any_of, words_in, words_of

FEWEST_BOUND = 3
"""Figures of a clause that binds fewer members would name them."""
_WORDS = {key: any_of(entries) for key, entries in words_of("complaints").items()}
_RIVALRY = re.compile(
    rf"\b(?:{_WORDS['rivalry']}|{_WORDS['hire']} (?:\w+ ){{0,2}}{_WORDS['ours']}"
    # Turkish puts the verb last.
    rf"|{any_of(words_in('tr', 'complaints', 'ours'))} {_WORDS['hire']})\b"
)
"""What rivals complain of, and no agenda would name."""


def list_doubts(complaint: str, happened_on: date, received_on: date, months: int) -> list[str]:
    """Return why a complaint may be admitted only with a reason.

    Either it came more than ``months`` after the event, or it is about what competitors must decide alone.
    """
    doubts: list[str] = []
    if words := dict.fromkeys([*sensitive_words(complaint), *_RIVALRY.findall(fold(complaint))]):
        doubts.append(
            _(
                "This complaint is on hold because it mentions “%(words)s”. Competitors must make their own "
                "decisions on prices, customers and staff. Accept the complaint only if it is about a clause of "
                "a standard, and give your reason.",
                words="”, “".join(words),
            )
        )
    if received_on > add_months(happened_on, months):
        doubts.append(
            ngettext(
                "The complaint was received more than %(num)s month after the event. Accept it only if the chair "
                "of the panel agrees, and give the reason.",
                "The complaint was received more than %(num)s months after the event. Accept it only if the chair "
                "of the panel agrees, and give the reason.",
                months,
            )
        )
    return doubts
