"""Text without signs that nobody sees and no XML file may hold, and as it is compared."""

import re
from collections.abc import Iterable
from unicodedata import bidirectional, normalize

_SOFT_BREAK = re.compile(r"(?:(?<! ) ++)?[\x0b\x0c\x85\u2028\u2029]+ *")
"""What word processors put where a line ends but no paragraph does."""
_UNSEEN = re.compile(r"[\x00-\x08\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
_DIRECTION_SIGNS = re.compile(r"[\u202a-\u202e\u2066-\u2069]")
"""Embeddings, overrides and isolates. One that is left open turns whatever is written after it."""
_ACCENT = re.compile(r"[\u0300-\u036f\u05b0-\u05bd\u064b-\u065f\u0670]")
"""Marks that people leave out when they type. Those of Thai and Indian scripts are parts of their letters."""
_PLAIN = str.maketrans(
    {"\u0131": "i", "ø": "o", "ł": "l", "đ": "d", "ð": "d", "ħ": "h", "æ": "ae", "œ": "oe", "þ": "th"}
)
"""Letters that Unicode does not take apart, as they are typed without their key."""
_WORD = re.compile(r"(?:[^\W_]|[\u0900-\u0963\u0970-\u0dff\u0e31-\u0e3a\u0e47-\u0e4e])+")


def fold(text: str) -> str:
    """``text`` as it is searched, ordered and matched: in small letters without accents, "izmir" for İzmir."""
    if text.isascii():
        return text.lower()
    return normalize("NFC", _ACCENT.sub("", normalize("NFKD", text)).casefold().translate(_PLAIN))


def with_one_i(text: str) -> str:
    """``text`` with a plain i for the Turkish İ and ı, whose capitals and small letters Unicode does not pair."""
    return text.replace("İ", "i").replace("ı", "i")


def caseless(text: str) -> str:
    """``text`` as it is compared where capitals do not matter but accents do: İZMİR is İzmir, and KIZ is kız."""
    # Case-folding leaves the dot of İ behind, as a sign of its own.
    return with_one_i(text.casefold()).replace("i\N{COMBINING DOT ABOVE}", "i")


def plain_words(text: str) -> list[str]:
    """The folded words of ``text``; all but letters and digits separates them."""
    return _WORD.findall(fold(text))


def as_file_name(title: str) -> str:
    """Return a short name without accents, blanks or signs, such as "acta-junta-2027"."""
    return "-".join(plain_words(title))[:80].rstrip("-")


def printable(text: str, line_break: str = " ") -> str:
    """``text`` without control characters; a soft line break becomes ``line_break``."""
    return _UNSEEN.sub("", _SOFT_BREAK.sub(line_break, text))


def without_direction_signs(text: str) -> str:
    """``text`` as a name may be: Arabic and Hebrew letters need none of these signs to run their way."""
    return _DIRECTION_SIGNS.sub("", text)


def direction(text: str) -> str:
    """Return "rtl" or "ltr", by the first letter of ``text``, as browsers do for dir="auto"."""
    for letter in text:
        if letter.isalpha():
            return "rtl" if bidirectional(letter) in {"R", "AL"} else "ltr"
    return "ltr"


def with_percent_last(text: str) -> str:
    """``text`` with a leading percent sign moved to its end: Turkish writes 75% as %75."""
    text = text.strip()
    return f"{text[1:].lstrip()}%" if text.startswith("%") else text


def in_fours(text: str) -> str:
    """Account numbers and references in groups of four, as they are printed."""
    return " ".join(text[start : start + 4] for start in range(0, len(text), 4))


def names_in(text: str, names: Iterable[str]) -> list[str]:
    """Return those of the names that occur in the text as whole words, whatever their capitals and accents."""
    plain_text = " ".join(fold(text).split())
    found = []
    for name in dict.fromkeys(names):
        plain_name = " ".join(fold(name).split())
        if plain_name and plain_name in plain_text and has_word(plain_text, plain_name):
            found.append(name)
    return found


def has_word(text: str, word: str) -> bool:
    return re.search(rf"(?<!\w){re.escape(word)}(?!\w)", text) is not None
