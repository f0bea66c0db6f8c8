"""The translations, read from the files that translators edit: nothing has to be compiled. Pure."""

from collections.abc import Iterator
from functools import cache
from io import BytesIO
from pathlib import Path
from threading import Lock
from typing import BinaryIO

from babel import Locale
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po
from babel.support import NullTranslations, Translations

FOLDER = Path(__file__).parent.parent / "translations"
FILE = "LC_MESSAGES/messages.po"
SOURCE = "en"
"""The language that the texts are written in."""
STORED = "stored.po"
"""How readers see those English texts that records hold, which can therefore not be reworded in the code."""
REGIONS = {"es_MX": "es"}
"""Locales that use the texts of another, but write numbers in their own way: 1,250.00 in Mexico, 1.250,00 in Spain."""
_reading = Lock()


@cache
def language_codes(folder: Path = FOLDER) -> tuple[str, ...]:
    """Return the languages that people can choose. Their names would load a megabyte of Babel's data for each."""
    translated = [path.parent.parent.name for path in folder.glob(f"*/{FILE}")]
    regional = [code for code, language in REGIONS.items() if language in translated]
    return (SOURCE, *sorted(translated + regional))


@cache
def languages(folder: Path = FOLDER) -> dict[str, str]:
    """Return the name of each language that people can choose, by its code. No catalogue is read for that."""
    names = {code: str(Locale.parse(code).get_display_name(code)) for code in language_codes(folder)}
    return {code: name[0].upper() + name[1:] for code, name in names.items()}


@cache
def catalogue(language: str, folder: Path = FOLDER) -> NullTranslations:
    """The texts of ``language``, such as "pt_PT", read when they are first needed; those it lacks stay English."""
    # A cache alone lets in every thread that asks before the first has its answer, and reading takes a second.
    with _reading:
        return read_catalogue(REGIONS.get(language, language), folder)


@cache
def read_catalogue(language: str, folder: Path) -> NullTranslations:
    english = _compile(FOLDER / STORED, SOURCE) if language == SOURCE else read_catalogue(SOURCE, folder)
    path = folder / language / FILE
    if not path.is_file():
        return english
    translations = _compile(path, language)
    translations.add_fallback(english)
    return translations


def _compile(path: Path, language: str) -> Translations:
    compiled = BytesIO()
    with path.open("rb") as file:
        write_mo(compiled, read_po(file, locale=language))
    return Translations(BytesIO(compiled.getvalue()))


def titles(page: BinaryIO, *_given: object, **_options: object) -> Iterator[tuple[int, str, str, list[str]]]:
    """For Babel (babel.cfg): the title of a page of the manual, which stands in its first line."""
    yield 1, "gettext", page.readline().decode().removeprefix("# ").strip(), []
