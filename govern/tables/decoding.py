"""Turn the bytes of a file into text."""

from contextlib import suppress

lazy import chardet

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

WESTERN = "cp1252"
_COUNTRIES = {
    "cp1250": "AL BA CZ HR HU PL RO SI SK",
    "cp1251": "BG BY KZ MK RU UA",
    "cp1253": "CY GR",
    "cp1254": "AZ TR",
    "cp1255": "IL",
    "cp1256": "AE BH EG IQ IR JO KW LB LY OM QA SA",
    "cp1257": "EE LT LV",
    "cp874": "TH",
    "cp932": "JP",
    "cp949": "KR",
    "cp950": "HK TW",
    "gb18030": "CN",
}
"""The code page in which Windows saves text, where that is not the Western one."""
_CODE_PAGES = {country: name for name, countries in _COUNTRIES.items() for country in countries.split()}
_UNICODE = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be")


def decode(content: bytes, *, encoding: str = "", country: str = "", errors: str = "strict") -> str:
    """Return the text of a file in ``encoding``, or else as Unicode or in the code page of ``country``.

    ``errors`` is that of ``bytes.decode``, and holds only where no encoding is named.
    """
    if encoding:
        try:
            return content.decode(encoding).removeprefix("\ufeff")
        except LookupError, UnicodeError:
            raise InputError(
                _("The file cannot be read using the character encoding '%(encoding)s'.", encoding=encoding)
            ) from None

    # A list may hold a single name with an accent, too little to tell two code pages apart. So only one is tried.
    code_page = _CODE_PAGES.get(country, WESTERN)
    detected = chardet.detect(
        content, max_bytes=len(content) + 1, include_encodings=[*_UNICODE, code_page], no_match_encoding=code_page
    )
    if detected["encoding"] is None:
        raise InputError(_("The file is damaged or is not a text file. Save it again in UTF-8."))
    try:
        return content.decode(detected["encoding"], errors)
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        raise InputError(
            _("Line %(line)s contains characters that cannot be read. Save the file in UTF-8 and try again.", line=line)
        ) from None


def reread(text: str, country: str) -> set[str]:
    """Return how ``decode`` may read the bytes of a stored text, which were read in any encoding at the time."""
    if text.isascii():
        return set()
    code_page = _CODE_PAGES.get(country, WESTERN)
    readings = set()
    for read_as in ("utf-8", "latin-1", "cp852", WESTERN, *_COUNTRIES):
        with suppress(UnicodeEncodeError):
            readings.add(text.encode(read_as).decode(code_page, "replace"))
    return readings - {text}
