"""Finding the parts of a name or an address in a text, and blacking out words."""

import re
from collections.abc import Iterable, Iterator, Sequence

from govern.kernel.errors import InputError
from govern.kernel.texts import fold

BLACK = "█████"
"""Stands for words of any length, so that the length tells nothing."""
TITLES = frozenset({"dr", "dra", "prof", "mr", "mrs", "ms", "sr", "sra", "judge", "eng"})
_PARTICLES = frozenset({"da", "das", "de", "del", "der", "di", "do", "dos", "la", "of", "the", "van", "von", "and"})
_SPACED_LETTER = r"[a-z\u0370-\u052f]"
"""Of the scripts in which a name stands apart. In others, such as Chinese or Arabic, it is looked for inside words."""
_LONG_NUMBER = re.compile(r"\+?\(?\d[\d ()./-]{5,}\d")
_DATE = re.compile(r"\d{1,4}[./-]\d{1,2}[./-]\d{2,4}")
FEWEST_DIGITS = 7
SHORTEST_STEM = 4
LONGEST_ENDING = 4


class DoubtError(InputError):
    """Words or files may show who somebody is. Only a person can tell, and may confirm that they do not."""


def list_name_parts(name: str, email: str) -> list[str]:
    """Return what could give a person away: the address, its domain, and each word of the name and the mailbox."""
    mailbox, _at, domain = email.partition("@")
    parts = {fold(part): part for part in (email, domain) if part}
    for word in re.split(r"[\s\d.,;_+()/'\"\u2019-]+", f"{name} {mailbox}"):
        plain = fold(word)
        is_initial = len(plain) <= 1 and plain.isascii()
        if not is_initial and plain not in TITLES | _PARTICLES:
            parts.setdefault(plain, word)
    return list(parts.values())


def list_genitives(parts: Iterable[str]) -> list[str]:
    """Return the parts of a name as Swedish or German say "his" or "her": with an s and no apostrophe."""
    return [f"{part}s" for part in parts if part.isalpha()]


def find_inflected(text: str, parts: Sequence[str]) -> list[str]:
    """Return the words that look like a part of a name with an ending. Only a person can tell whether they are."""
    genitives = set(map(fold, list_genitives(parts)))
    stems = {fold(part) for part in parts if len(part) >= SHORTEST_STEM}
    # Czech and Polish replace the last vowel: Zuzana, Zuzaně.
    stems |= {stem[:-1] for stem in stems if len(stem) > SHORTEST_STEM and stem[-1] in "aeiouy"}
    unchanged = set(map(fold, parts))
    found = []
    for word in dict.fromkeys(re.findall(r"[\w\u0300-\u036f]+", text)):
        plain = fold(word)
        if plain in unchanged:
            continue
        has_stem = any(plain[:-length] in stems for length in range(1, LONGEST_ENDING + 1))
        # Without the capital, a Mark would be found in every market.
        if plain in genitives or (has_stem and word[0].isupper()):
            found.append(word)
    return found


def find_long_numbers(text: str) -> list[str]:
    """Return what looks like the number of a phone, a patient or a policy. A clinic can look a person up by those."""
    numbers = []
    for number in _LONG_NUMBER.findall(text):
        if sum(sign.isdigit() for sign in number) >= FEWEST_DIGITS and not _DATE.fullmatch(number):
            numbers.append(number)
    return list(dict.fromkeys(numbers))


def find_words(text: str, words: Iterable[str]) -> list[str]:
    """Return those of the words that stand in the text, whatever their capitals, accents and spaces."""
    plain = "".join(map(fold, text))
    return [word for word in words if any(_search(plain, word))]


def black_out(text: str, words: Sequence[str], *, as_names: bool = False) -> str:
    """Return the text with a black bar wherever ``find_words`` finds one of the words.

    ``as_names`` spares ordinary words in small letters, so that a Ms May takes no "may" out of a ruling.
    """
    if not words:
        return text
    # Folding changes the length, as in ß, so each folded letter remembers the place that it came from.
    folded = [fold(sign) for sign in text]
    places = [place for place, letters in enumerate(folded) for _letter in letters]
    places.append(len(text))
    plain = "".join(folded)
    spans = sorted(match.span() for word in words for match in _search(plain, word))
    pieces = []
    done = 0
    for start, end in spans:
        written = text[places[start] : places[end]]
        if as_names and written.isalpha() and written.islower():
            continue
        if places[start] >= done:
            pieces += [text[done : places[start]], BLACK]
        done = max(done, places[end])
    return "".join(pieces) + text[done:]


def _search(plain: str, word: str) -> Iterator[re.Match[str]]:
    pieces = "".join(map(fold, word)).split()
    if pieces and pieces[0] in plain:
        pattern = r"\s+".join(map(re.escape, pieces))
        yield from re.finditer(f"(?<!{_SPACED_LETTER}){pattern}(?!{_SPACED_LETTER})", plain)
