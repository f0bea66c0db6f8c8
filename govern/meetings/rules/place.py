"""Keeping the link and password of a video call out of the minutes."""

import re

from govern.words import any_of, words_of

LINK = re.compile(r"(?:\b\w+://(?P<host>[\w.-]+)|(?<![\w.-])(?P<bare>[\w.-]+\.[a-z]{2,})/)\S*", re.IGNORECASE)
_WORDS = words_of("meetings")
SECRET = re.compile(
    rf"\b(?P<postcode>{any_of(_WORDS['postcode'])})\b"
    rf"|\b(?:{any_of(_WORDS['before_secret'])}[ -]?)?{any_of(_WORDS['secret'])}\b.*",
    re.DOTALL,
)
"""A postcode is matched first, so that its "code" is passed over."""


_SEPARATORS = " ,;|:(/-"


def without_access(place: str) -> str:
    """Return the place without the way into a video call: a link is cut to its host, and passwords are dropped."""
    link = LINK.search(place)
    if link is not None:
        after_link = LINK.sub("", place[link.end() :])
        # People paste a password behind the link without naming it, so every phrase there with a digit goes.
        phrases = re.split(r"(?<=[,;|])", after_link)
        harmless = "".join(phrase for phrase in phrases if not re.search(r"\d", phrase))
        host = link["host"] or link["bare"]
        place = place[: link.start()] + host + harmless

    cleaned = SECRET.sub(r"\g<postcode>", place).rstrip(_SEPARATORS)
    if link is None and cleaned == place.rstrip(_SEPARATORS):
        # Nothing was secret, so the place keeps its punctuation as typed.
        return place
    return cleaned
