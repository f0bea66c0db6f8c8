"""The competition guard: an agenda of competitors names its subjects, and settles nothing they must decide alone."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from typing import Protocol
from unicodedata import category, normalize

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.words import words_of

EXAMPLE = _("Opening hours of the shared office in August")
SENTENCES = re.compile(r"[.!?;\n؟؛]+")
HEADS = re.compile(r"[:;,.()!?\u2013\u2014]|\s-\s|$")
NUMBERING = re.compile(r"^(?:\w{1,8}\.?\s*(?=\d))?[\W\d_]+")
"""Before a subject: "7.", "- ", "TOP 5: "."""
ARTICLES = re.compile(r"^(?:[وفبك]?ال|لل)(?=\w{2})")
"""Arabic writes "the", "and the", "for the" in one word with the noun."""
VARIANTS = str.maketrans("ىة", "يه") | str.maketrans("ı", "i")
"""Letters of which Arabic keyboards write either, and the Turkish one whose capital is I."""
LISTS = ("anything", "alone", "held", "own")
Phrases = Mapping[str, Sequence[tuple[str, ...]]]
"""First word -> the phrases that begin with it."""


class GuardedItem(Protocol):
    """The facts of an agenda item that the guard looks at.

    ``released_at`` is when its own words were released. ``released_words`` holds the released sentences of its
    votes, one on each line.
    """

    position: int
    title: str
    purpose: str
    released_at: datetime | None
    released_words: str


@dataclass(frozen=True, slots=True)
class _Lists:
    """The phrases of the table "competition" in ``govern.words``.

    A title names no subject if it begins with one of ``anything``, or is just one of ``alone``. A sentence needs a
    release if it has one of ``held``, or a phrase from both halves of a pair in ``together``. ``own`` points to the
    cluster's own purchases.
    """

    anything: Phrases
    alone: Phrases
    held: Phrases
    own: Phrases
    together: Sequence[tuple[Phrases, Phrases]]


def names_no_subject(title: str) -> bool:
    """Return whether a title is one like "Any other business", under which anything could be discussed."""
    lists = _load_lists()
    name = NUMBERING.sub("", title)
    if any(_phrases_at(lists.anything, _words(name))):
        return True
    # These phrases name no subject only if nothing follows them before the first punctuation.
    head = _words(HEADS.split(name)[0])
    return head in _phrases_at(lists.alone, head)


def check_subject(title: str) -> None:
    """Refuse a proposed item whose title does not say what it is about."""
    if names_no_subject(title):
        raise RuleBrokenError(
            _(
                "“%(title)s” does not say what will be discussed. Enter one specific subject, for example "
                "“%(example)s”. Add a separate item for each subject.",
                title=title.strip(),
                example=EXAMPLE,
            )
        )


def sensitive_words(*texts: str) -> tuple[str, ...]:
    """Return the words about prices, discounts, market shares or customers of competitors, each once, in order."""
    lists = _load_lists()
    found: list[str] = []
    for sentence in _sentences(*texts):
        words = _words(sentence)
        found += _find_phrases(lists.held, words)
        # Some words are harmless alone, and count only when both occur in one sentence.
        for first_half, second_half in lists.together:
            first = next(_find_phrases(first_half, words), None)
            second = next(_find_phrases(second_half, words), None)
            if first and second:
                found.append(f"{first} … {second}")
    return tuple(dict.fromkeys(found))


def blocking_words(item: GuardedItem) -> tuple[str, ...]:
    """Return the sensitive words in the item's title and purpose for which it still needs a release."""
    if item.released_at is not None:
        return ()
    return sensitive_words(item.title, item.purpose)


def blocking_sentences(item: GuardedItem, *texts: str) -> list[str]:
    """Return the sensitive sentences in the ``texts`` of an item's votes that still need a release.

    A release covers a sentence exactly as it was written, so one that is reworded needs a new release.

    Sensitive sentences are those about what competitors must decide alone, such as prices.
    """
    released = set(item.released_words.split("\n"))
    if item.released_at:
        # A vote that repeats the released words of its item needs no second release.
        released.update(_sentences(item.title, item.purpose))
    sentences = dict.fromkeys(_sentences(*texts))
    return [sentence for sentence in sentences if sentence not in released and sensitive_words(sentence)]


def words_to_release(item: GuardedItem, sentences: Iterable[str]) -> tuple[str, ...]:
    """Return the sensitive words of an item and of the ``blocking_sentences`` of its votes, each once."""
    words = blocking_words(item) + sensitive_words(*sentences)
    return tuple(dict.fromkeys(words))


def _sentences(*texts: str) -> Iterator[str]:
    """Yield the sentences of the texts, with single spaces between their words."""
    for text in texts:
        for sentence in SENTENCES.split(text):
            yield " ".join(sentence.split())


def is_own_purchase(item: GuardedItem) -> bool:
    """Return whether an item seems to be about what the cluster itself buys, or asks of its members."""
    return any(_find_phrases(_load_lists().own, _words(f"{item.title} {item.purpose}")))


def check_released(item: GuardedItem, *texts: str) -> None:
    """Refuse to call a meeting or hold a vote on unreleased words that competitors may not settle together.

    ``texts`` are the titles and texts of the votes under the item.
    """
    words = blocking_words(item) or sensitive_words(*blocking_sentences(item, *texts))
    if words:
        raise RuleBrokenError(
            _(
                "Item %(position)s mentions “%(words)s”, a matter that competitors must decide independently. "
                "The secretariat or the auditor must first give clearance for the item and state a reason.",
                position=item.position,
                words="”, “".join(words),
            )
        )


@lru_cache
def _load_lists() -> _Lists:
    """Load the phrases by which agendas are checked for competition law, from the files of all languages together."""
    texts = {name: sorted(entries) for name, entries in words_of("competition").items()}
    together = []
    # These are harmless alone, and count only when one of each half occurs in the same sentence.
    for pair in texts["together"]:
        one, other = pair.split(" + ")
        together.append((_index_phrases(one.split(" / ")), _index_phrases(other.split(" / "))))
    lists = {name: _index_phrases(texts[name]) for name in LISTS}
    return _Lists(together=together, **lists)


def _index_phrases(texts: Iterable[str]) -> Phrases:
    """Split phrases into words and file them under their first word, so that a search needs one look-up a word."""
    found: dict[str, list[tuple[str, ...]]] = {}
    for words in map(_words, texts):
        found.setdefault(words[0], []).append(words)
    return found


def _words(text: str) -> tuple[str, ...]:
    """Split a text into words without accents, capitals and the Arabic article.

    Agendas and the lists of phrases are both reduced to this form, so that they match however they were spelt.
    """
    plain = text.casefold()
    if not text.isascii():
        letters = normalize("NFKD", plain).translate(VARIANTS)
        # Drop accents and vowel marks (Mn), invisible formatting (Cf), and the stroke that stretches a word (Lm).
        plain = "".join(sign for sign in letters if category(sign) not in {"Mn", "Cf", "Lm"})
    words = re.findall(r"\w+", plain)
    if plain.isascii():
        return tuple(words)
    return tuple(ARTICLES.sub("", word) for word in words)


def _phrases_at(phrases: Phrases, words: tuple[str, ...], start: int = 0) -> Iterator[tuple[str, ...]]:
    """Yield the phrases that begin at the word with index ``start``."""
    if not words:
        return
    for phrase in phrases.get(words[start], ()):
        if words[start : start + len(phrase)] == phrase:
            yield phrase


def _find_phrases(phrases: Phrases, words: tuple[str, ...]) -> Iterator[str]:
    """Yield the phrases that occur anywhere in the words."""
    for start in range(len(words)):
        for phrase in _phrases_at(phrases, words, start):
            yield " ".join(phrase)
