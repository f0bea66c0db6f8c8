"""The competition guard: an agenda of competitors names its subjects, and settles nothing they must decide alone."""

import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from importlib.resources import files
from typing import Protocol
from unicodedata import category, normalize

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

EXAMPLE = _("Opening hours of the shared office in August")
SENTENCES = re.compile(r"[.!?;\n؟؛]+")
HEADS = re.compile(r"[:;,.()!?\u2013\u2014]|\s-\s|$")
NUMBERING = re.compile(r"^(?:\w{1,8}\.?\s*(?=\d))?[\W\d_]+")
"""Before a subject: "7.", "- ", "TOP 5: "."""
ARTICLES = re.compile(r"^(?:[وفبك]?ال|لل)(?=\w{2})")
"""Arabic writes "the", "and the", "for the" in one word with the noun."""
VARIANTS = str.maketrans("ىة", "يه")
"""Letters of which Arabic keyboards write either."""
LISTS = ("anything", "alone", "held", "own")
Phrases = Mapping[str, Sequence[tuple[str, ...]]]
"""First word -> the phrases that begin with it."""


class Examined(Protocol):
    """What of an agenda item the guard looks at.

    ``released_at``: when its words were released; ``released_words``: the sentences of its votes that were, one a line.
    """

    position: int
    title: str
    purpose: str
    released_at: datetime | None
    released_words: str


@dataclass(frozen=True, slots=True)
class _Lists:
    anything: Phrases
    alone: Phrases
    held: Phrases
    own: Phrases
    together: Sequence[tuple[Phrases, Phrases]]


def names_no_subject(title: str) -> bool:
    """Whether a title is one like "Any other business"."""
    name, lists = NUMBERING.sub("", title), _lists()
    head = _words(HEADS.split(name, maxsplit=1)[0])
    return any(_at(lists.anything, _words(name))) or head in _at(lists.alone, head)


def check_subject(title: str) -> None:
    """What somebody proposes for an agenda says what it is about."""
    if names_no_subject(title):
        raise RuleBrokenError(
            _(
                "“%(title)s” does not say what will be discussed. Name one subject, for example “%(example)s”. "
                "Add an item for each other subject.",
                title=title.strip(),
                example=EXAMPLE,
            )
        )


def sensitive_words(*texts: str) -> tuple[str, ...]:
    """Words about prices, discounts, market shares or customers of competitors, in the order in which they stand."""
    lists, found = _lists(), dict[str, None]()
    for sentence in _sentences(*texts):
        words = _words(sentence)
        found |= dict.fromkeys(_found(lists.held, words))
        for one, other in lists.together:
            pair = next(_found(one, words), ""), next(_found(other, words), "")
            found |= {" … ".join(pair): None} if all(pair) else {}
    return tuple(found)


def held_words(item: Examined) -> tuple[str, ...]:
    """The words for which an item waits to be released; none once it was."""
    return () if item.released_at is not None else sensitive_words(item.title, item.purpose)


def held_sentences(item: Examined, *texts: str) -> list[str]:
    """The sentences of votes under an item that wait for a release: each is released once, as it is written."""
    released = {*item.released_words.split("\n"), *(_sentences(item.title, item.purpose) if item.released_at else ())}
    return [each for each in dict.fromkeys(_sentences(*texts)) if each not in released and sensitive_words(each)]


def words_to_release(item: Examined, sentences: Iterable[str]) -> tuple[str, ...]:
    """The words for which an item and the ``held_sentences`` of its votes wait, each once."""
    return tuple(dict.fromkeys((*held_words(item), *sensitive_words(*sentences))))


def _sentences(*texts: str) -> Iterator[str]:
    return (" ".join(part.split()) for text in texts for part in SENTENCES.split(text))


def is_own_purchase(item: Examined) -> bool:
    """Whether an item seems to be about what the cluster itself buys or asks of its members."""
    return any(_found(_lists().own, _words(f"{item.title} {item.purpose}")))


def check_released(item: Examined, *texts: str) -> None:
    """No meeting is called and no vote is held on words that competitors may not settle among themselves.

    ``texts``: titles and texts of the votes under the item.
    """
    if words := held_words(item) or sensitive_words(*held_sentences(item, *texts)):
        raise RuleBrokenError(
            _(
                "Item %(position)s mentions “%(words)s”, which competitors must decide alone. The secretariat or "
                "the auditor must release it first, with a reason.",
                position=item.position,
                words="”, “".join(words),
            )
        )


@lru_cache
def _lists() -> _Lists:
    """All languages as one."""
    told = [tomllib.loads(each.read_text("utf-8")) for each in (files("govern.meetings") / "topics").iterdir()]
    lists = {name: _phrases(phrase for each in told for phrase in each[name]) for name in LISTS}
    together = [(_phrases(pair["one"]), _phrases(pair["other"])) for each in told for pair in each["together"]]
    return _Lists(together=together, **lists)


def _phrases(texts: Iterable[str]) -> Phrases:
    found: dict[str, list[tuple[str, ...]]] = {}
    for words in map(_words, texts):
        found.setdefault(words[0], []).append(words)
    return found


def _words(text: str) -> tuple[str, ...]:
    """Whole words without accents, capitals and the Arabic article."""
    plain = text.casefold()
    if not text.isascii():
        letters = normalize("NFKD", plain).translate(VARIANTS)
        plain = "".join(sign for sign in letters if category(sign) not in {"Mn", "Cf", "Lm"})
    found = re.findall(r"\w+", plain)
    return tuple(found if plain.isascii() else (ARTICLES.sub("", word) for word in found))


def _at(phrases: Phrases, words: tuple[str, ...], start: int = 0) -> Iterator[tuple[str, ...]]:
    """The phrases that stand at a place of ``words``."""
    first = words[start] if words else ""
    return (each for each in phrases.get(first, ()) if words[start : start + len(each)] == each)


def _found(phrases: Phrases, words: tuple[str, ...]) -> Iterator[str]:
    return (" ".join(each) for start in range(len(words)) for each in _at(phrases, words, start))
