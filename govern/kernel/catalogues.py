"""The translations, read from the files that translators edit: nothing has to be compiled. Pure."""

from collections.abc import Iterator
from functools import cache
from io import BytesIO
from pathlib import Path
from typing import BinaryIO

from babel import Locale
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po
from babel.support import NullTranslations, Translations

FOLDER = Path(__file__).parent.parent / "translations"
FILE = "LC_MESSAGES/messages.po"
SOURCE = "en"
"""The language that the texts are written in."""


@cache
def languages(folder: Path = FOLDER) -> dict[str, str]:
    found = sorted(path.parent.parent.name for path in folder.glob(f"*/{FILE}"))
    names = {code: str(Locale.parse(code).get_display_name(code)) for code in (SOURCE, *found)}
    return {code: name[0].upper() + name[1:] for code, name in names.items()}


@cache
def catalogue(language: str, folder: Path = FOLDER) -> NullTranslations:
    """The texts of ``language``, such as "pt"; those it lacks stay English."""
    path = folder / language / FILE
    if not path.is_file():
        return NullTranslations()
    compiled = BytesIO()
    with path.open("rb") as file:
        write_mo(compiled, read_po(file, locale=language))
    return Translations(BytesIO(compiled.getvalue()))


def titles(page: BinaryIO, *_given: object, **_options: object) -> Iterator[tuple[int, str, str, list[str]]]:
    """For Babel (babel.cfg): the title of a page of the manual, which stands in its first line."""
    yield 1, "gettext", page.readline().decode().removeprefix("# ").strip(), []
