"""Tell from a title what a matter is about. Pure."""

from govern.words import pattern_of

PURPOSES = {purpose: pattern_of("meetings", purpose) for purpose in ("statutes", "budget")}


def find_named_purpose(title: str) -> str | None:
    """Return "statutes" or "budget" if the title speaks of them: bodies usually decide these by a rule of their own."""
    for purpose, words in PURPOSES.items():
        if words.search(title):
            return purpose
    return None
