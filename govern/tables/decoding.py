"""Bytes to text where no encoding is declared."""

import re
from codecs import BOM_UTF8
from contextlib import suppress

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable

_CENTRAL = re.compile(
    r"[\u00e8\u00c8]([aeiouk]|n[aiou])|i\u00e6\b|[\u00b3\u00b9][a-z]|[a-z][\u00b9\u00bf]|[a-z][\u00ec\u00f9][a-z]"
    # A Polish word can begin with the sign that opens a Spanish question, but no question mark follows it.
    r"|\u00bf[a-z](?![^?\u00bf]{0,500}\?)",
    re.IGNORECASE,
)
"""What Central European words look like when they are read as Western ones, and no Western word does."""
_UTF_8 = re.compile(rb"(?<![\x80-\xff])[\xc3-\xc5][\x80-\xbf](?![\x80-\xff])")
"""A Latin letter with an accent in UTF-8. As one-byte text it would be a capital and a sign, which no word holds."""
_OTHERS = ("cp1250", "cp852")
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
_OF_COUNTRY = {country: name for name, countries in _COUNTRIES.items() for country in countries.split()}
"""What Windows saves text in, where that is not Western European."""
WESTERN = "cp1252"
LEGACY = (WESTERN, *_COUNTRIES, "cp852")
"""The encodings that a file may have without saying so."""
_LATIN = frozenset({WESTERN, "cp1250", "cp1254", "cp1257"})
"""Those in which a line of UTF-8 can be told from the others."""


def encoding_of_country(country: str) -> str:
    return _OF_COUNTRY.get(country, WESTERN)


def list_legacy_lines(content: bytes) -> list[bytes]:
    """Return the lines of a text that are not UTF-8."""
    with suppress(UnicodeDecodeError):
        content.decode()
        return []
    lines = []
    for line in content.removeprefix(BOM_UTF8).splitlines():
        try:
            line.decode()
        except UnicodeDecodeError:
            lines.append(line)
    return lines


def one_byte(content: bytes, western: str = "cp1252") -> str:
    """Return text of one byte a letter: as Western European, or as Central European where its letters show that.

    A line pasted from an older program does not spoil the others, which are UTF-8. UnicodeDecodeError when it is
    neither. Klini\u00e8ki, Mari\u00e6 and G\u00b3os were \u010d, \u0107 and \u0142.
    """
    if _is_mixed(content):
        return "".join(_line(line, western) for line in content.splitlines(keepends=True))
    text = content.decode(western)
    if _CENTRAL.search(text):
        with suppress(UnicodeDecodeError):
            return content.decode("cp1250")
    return text


def _is_mixed(content: bytes) -> bool:
    """Return whether bytes that are not UTF-8 as a whole have an accented letter in UTF-8 somewhere."""
    return _UTF_8.search(content) is not None


def _line(line: bytes, western: str) -> str:
    with suppress(UnicodeDecodeError):
        return line.decode()
    return line.decode(western)


def two_bytes(content: bytes) -> str:
    """Return the encoding of a text of two bytes a letter, by its mark or its zeros; "" for any other."""
    if content.startswith((b"\xff\xfe", b"\xfe\xff")):
        return "utf-16"
    half = content[:400]
    if half.count(b"\x00") * 3 > len(half) > 1:
        return "utf-16-le" if half[1:2] == b"\x00" else "utf-16-be"
    return ""


def reread(text: str, country: str) -> list[str]:
    """Return what a text may have said, if it was written in the encoding of ``country`` and read in another."""
    if country not in _OF_COUNTRY or text.isascii():
        return []
    meanings = []
    for read_as in ("cp1252", *_OTHERS):
        with suppress(UnicodeError):
            meanings.append(text.encode(read_as).decode(_OF_COUNTRY[country]))
    return meanings


def _as_in(content: bytes, country: str) -> str:
    """Return the text in the encoding of a country, or raise UnicodeDecodeError."""
    name = encoding_of_country(country)
    if name == WESTERN or (name in _LATIN and _is_mixed(content)):
        return one_byte(content, name)
    return content.decode(name)


def _as_told(content: bytes, encoding: str) -> str:
    """Return the text in the encoding that somebody named. Lines of UTF-8 between the others stay as they are."""
    if encoding in _LATIN and _is_mixed(content) and list_legacy_lines(content):
        return one_byte(content, encoding)
    return content.decode(encoding)


def readings(content: bytes, encoding: str = "", country: str = "") -> list[str]:
    """Return the ways to read a CSV file, the likeliest first: UTF-8 or UTF-16, then the encoding of ``country``.

    In what encodings banks of Central Europe wrote, the headings tell alone.
    """
    if encoding:
        try:
            return [printable(_as_told(content, encoding).removeprefix("\ufeff"))]
        except LookupError, UnicodeDecodeError:
            raise InputError(
                _("The file does not use the encoding '%(encoding)s' given in the mapping.", encoding=encoding)
            ) from None
    if wide := two_bytes(content):
        return [printable(content.decode(wide, errors="replace"))]
    try:
        texts = [content.decode("utf-8-sig")]
    except UnicodeDecodeError:
        texts = []
        # "" stands for the Western countries, which are tried after the cluster's own.
        countries = [country, ""] if country in _OF_COUNTRY else [""]
        for where in countries:
            with suppress(UnicodeDecodeError):
                texts.append(_as_in(content, where))
        for name in _OTHERS:
            with suppress(UnicodeDecodeError):
                texts.append(content.decode(name))
    if not texts or "\x00" in texts[0]:
        raise InputError(
            _("The file is neither CSV nor a spreadsheet, or is damaged. Save it as CSV in UTF-8 and try again.")
        )
    return [printable(text) for text in texts]
