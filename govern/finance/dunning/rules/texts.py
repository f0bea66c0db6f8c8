"""The texts of reminders: those that Govern brings, their placeholders and their languages. Pure."""

import re
from collections.abc import Mapping

from babel import Locale, UnknownLocaleError

from govern.kernel.catalogues import languages
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

PLACEHOLDERS = ("member", "amount", "days", "items", "references", "iban", "fee", "suspended_on", "cluster")
PLACE = re.compile(r"\{([^{}]*)\}")
PLAIN_TEXT = _(
    "To {member}\n\nPlease pay:\n\n{items}\n\n"
    "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
)
TEXTS = (
    (
        _("Reminder: {amount} of your dues is overdue"),
        PLAIN_TEXT,
    ),
    (
        _("Second reminder: {amount} of your dues is overdue"),
        _(
            "To {member}\n\nPlease pay:\n\n{items}\n\n"
            "If you cannot pay now, ask to pay in instalments. After {suspended_on}, you will not be able to vote "
            "until you have paid or agreed a payment plan.\n\nAccount: {iban}\nReference: {references}\n\n"
            "If you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
    (
        _("Final reminder: pay by {suspended_on} to keep your voting rights"),
        _(
            "To {member}\n\nPlease pay:\n\n{items}\n\n"
            "After {suspended_on}, you will not be able to vote until you have paid or agreed a payment plan.\n\n"
            "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
)
"""Subject and text of each level where the cluster has written none of its own."""
WARNING = _("After {suspended_on}, you will not be able to vote until you have paid or agreed a payment plan.")
SUSPENDED = _("Your voting rights are suspended until you pay or agree a payment plan.")
TEXTS_WHEN_SUSPENDED = (
    (
        _("Second reminder: {amount} of your dues is overdue"),
        PLAIN_TEXT,
    ),
    (
        _("Final reminder: your voting rights are suspended until you pay"),
        PLAIN_TEXT,
    ),
)
"""The later levels without their warning of a day that has passed. ``SUSPENDED`` is added to them."""


def text_of(template: str, values: Mapping[str, str]) -> str:
    """Fill in the placeholders of a text, such as {member}. An unknown one stays as it is."""
    return PLACE.sub(lambda place: values.get(place.group(1), place.group()), template)


def without_account(template: str) -> str:
    """Leave out the line "Account: {iban}", for a cluster that has no bank account."""
    return "\n".join(line for line in template.split("\n") if not line.rstrip().endswith(": {iban}"))


def find_language(code: str) -> str:
    """Return the code under which texts in a language are kept: pt_PT for "pt" or "PT"; "" for what is no language."""
    try:
        locale = Locale.parse(code.strip().replace("-", "_"))
    except UnknownLocaleError, ValueError:
        return ""
    for translated in languages():
        language, _separator, _country = translated.partition("_")
        if language == locale.language:
            return translated
    # A cluster can write its own reminders in a language that Govern is not translated into.
    return str(locale)


def check_language(code: str) -> str:
    """Return the language that a typed code means; InputError where it means none."""
    language = find_language(code)
    if not language:
        raise InputError(_("%(text)s is not a valid language code. Enter a code such as pt.", text=code))
    return language


def check_text(subject: str, body: str) -> None:
    """Refuse a reminder without subject or text, or with a placeholder that would reach the member unfilled."""
    if not subject.strip() or not body.strip():
        raise InputError(_("Enter a subject and a message."))
    unknown = set(PLACE.findall(subject + body)).difference(PLACEHOLDERS)
    if unknown:
        known = ", ".join("{" + name + "}" for name in PLACEHOLDERS)
        raise InputError(
            _("{%(value)s} is not a valid placeholder. Use one of these: %(known)s.", value=min(unknown), known=known)
        )


def default_text(level: int, *, is_suspended: bool = False, may_vote: bool = True) -> tuple[str, str]:
    """Return Govern's own subject and text of a level, counted from 1. Levels beyond the third repeat the third."""
    if not level:
        return _notice_text(is_suspended=is_suspended, may_vote=may_vote)
    texts = list(TEXTS)
    if not may_vote:
        # It has left, or has no vote whatever it pays.
        second, (_subject, last) = TEXTS_WHEN_SUSPENDED
        texts[1:] = [second, (_("Final reminder: {amount} of your dues is overdue"), last)]
    elif is_suspended:
        # The later levels warn of the day on which the vote is lost, and that has passed.
        texts[1:] = TEXTS_WHEN_SUSPENDED
    return texts[min(level, len(texts)) - 1]


def _notice_text(*, is_suspended: bool, may_vote: bool) -> tuple[str, str]:
    """Return the words of level 0, which is sent for the sake of the vote and so speaks of it."""
    if not may_vote:
        return TEXTS[0]
    if is_suspended:
        return _("Your voting rights are suspended until you pay"), PLAIN_TEXT
    first_subject, _plain = TEXTS[0]
    _subject, warning = TEXTS[1]
    return first_subject, warning
