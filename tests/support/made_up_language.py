"""A language that has every text, in Greek letters. Whatever is left in English has not gone through the catalogue."""

import re
from functools import cache
from string import ascii_letters

from babel.support import NullTranslations
from lxml import html

from govern.kernel import catalogues
from govern.kernel.texts import plain_words
from tests.translations import read_catalogues

LANGUAGE = "el"
"""Babel then writes months and countries in Greek letters too."""
GREEK = "".join(map(chr, range(0x3B1, 0x3CB)))
CIPHER = str.maketrans(ascii_letters, GREEK + GREEK.upper())
KEPT = re.compile(r"(%\(\w+\)[sd]|\{\w+\}|</?\w+>)")
ADDRESSES = re.compile(r"\{\w+\}|\S*(?:https?:|@|/)\S*|\b[a-fA-F0-9]+\b|\S*\d\S*\d\S{8,}")


class MadeUp(NullTranslations):
    def gettext(self, text):
        return "".join(part if KEPT.fullmatch(part) else part.translate(CIPHER) for part in KEPT.split(text))

    def ngettext(self, one, many, num):
        return self.gettext(one if num == 1 else many)

    def pgettext(self, _context, text):
        return self.gettext(text)

    ugettext = gettext
    ungettext = ngettext
    upgettext = pgettext


def install(monkeypatch):
    read = catalogues.read_catalogue
    monkeypatch.setitem(catalogues.languages(), LANGUAGE, GREEK)
    monkeypatch.setattr("govern.web.language.language_codes", lambda: tuple(catalogues.languages()))
    monkeypatch.setattr(
        catalogues, "read_catalogue", lambda code, folder: MadeUp() if code == LANGUAGE else read(code, folder)
    )


@cache
def english_words():
    """The words of the interface that Spanish does not have, since that is what the small cluster types."""
    english, spanish = set(), set()
    for message in read_catalogues()["es"]:
        english.update(plain_words(KEPT.sub(" ", str(message.id))))
        spanish.update(plain_words(KEPT.sub(" ", str(message.string))))
    return {word for word in english - spanish if word.isalpha() and len(word) > 2} | {"of", "by", "to"}


def has_english(text):
    return not english_words().isdisjoint(plain_words(ADDRESSES.sub(" ", text)))


def list_texts(page):
    """What a reader sees or hears of a page, apart from commands and from what it declares to be English."""
    tree = html.fromstring(page)
    shown = "//*[not(ancestor-or-self::*[self::script or self::style or self::code or (@lang='en' and parent::*)])]"
    return tree.xpath(f"{shown}/text() | {shown}/@*[name()='aria-label' or name()='title' or name()='placeholder']")
