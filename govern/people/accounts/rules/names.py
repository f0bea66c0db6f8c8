"""Names and addresses of people, and the names of seats."""

import re

from govern.kernel.texts import plain_words

NO_ADDRESS = "none@no-account.invalid"
"""That of an earlier holder of an office who never had an account. Nobody can own it (RFC 2606)."""


def same_name(known: str, typed: str) -> bool:
    """Return whether both names can be one person's: all words of one are in the other, ignoring accents and case."""
    known_words = set(plain_words(known))
    typed_words = set(plain_words(typed))
    if not known_words or not typed_words:
        return False
    return known_words <= typed_words or typed_words <= known_words


def seat_label(label: str, *, belongs: str, sits: str) -> str:
    """Return the name of a seat, naming its holder's organisation if that is not the one the seat belongs to.

    ``belongs`` is the organisation that the seat belongs to and ``sits`` that of its holder; either may be "".
    """
    if not sits or sits == belongs or _whole(sits).search(label):
        return label
    if belongs:
        # A function as the replacement keeps backslashes in the name from being read as references.
        renamed = _whole(belongs).sub(lambda _found: sits, label)
        if renamed != label:
            return renamed
    return f"{label} ({sits})"


def _whole(name: str) -> re.Pattern[str]:
    """Finds a name, and not its letters within another: Sol is not Solaris."""
    return re.compile(rf"(?<!\w){re.escape(name)}(?!\w)")


def seat_in_body(label: str, body_name: str) -> str:
    """Name a seat so that it cannot be taken for one of another body: "Member, Ethics committee"."""
    if body_name in label:
        return label
    return f"{label}, {body_name}"
