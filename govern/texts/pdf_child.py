"""Print the lines of each page of the PDF on standard input, as JSON: their words, looks and tags.

It runs as a process of its own, so that a file that hangs or breaks the library costs nothing else. A file beyond a
limit gives "pages" or "signs" in the place of the list.
"""

import ctypes
import json
import re
import resource
import sys
from contextlib import suppress
from typing import Any

from pypdfium2 import PdfDocument, raw

MOST_BYTES = 1 << 30
DEEPEST = 40
"""Tags within tags."""
BLOCKS = {"P", "H", "H1", "H2", "H3", "H4", "H5", "H6", "Title", "LI", "TR", "TOCI", "Note", "FENote", "Caption"}
WHOLE_BLOCKS = {"TR", "TOCI", "Note", "FENote"}
"""Tags whose paragraphs are not told apart."""
_LINE = re.compile(r"[^\s\u200b](?:[^\r\n]*[^\s\u200b])?")
_RAISED = "⁰¹²³⁴⁵⁶⁷⁸⁹"
_LAST_FIGURES = re.compile(r"(?<=[^\s\d])[0-9]{1,3}\b")
Tag = tuple[int, str, int]
"""The number of a block on its page, its role, and how many lists it is in."""
NO_TAG = (0, "", 0)


def main(most_pages: int, most_signs: int = sys.maxsize, *left_out: int) -> None:
    """``left_out``: the page, start and end of each run of words that is not to be read."""
    spans = list(zip(left_out[::3], left_out[1::3], left_out[2::3], strict=True))
    with suppress(ValueError, OSError):  # not every system limits memory
        resource.setrlimit(resource.RLIMIT_AS, (MOST_BYTES, MOST_BYTES))
    with PdfDocument(sys.stdin.buffer.read()) as document:
        json.dump(_read(document, most_pages, most_signs, spans), sys.stdout)


def _read(
    document: PdfDocument, most_pages: int, most_signs: int, left_out: list[tuple[int, int, int]]
) -> list[list[dict[str, Any]]] | str:
    """Return the lines of each page, or the name of a limit as soon as it is reached."""
    if len(document) > most_pages:
        return "pages"
    pages = []
    signs = 0
    for number, page in enumerate(document, 1):
        text_page = page.get_textpage()
        # The library counts two signs for the end of a line, so this only spares us from reading a huge page.
        if text_page.count_chars() > 3 * most_signs:
            return "signs"
        text = text_page.get_text_range()
        signs += len(text) - text.count("\r")
        if signs > most_signs:
            return "signs"
        for on_page, start, end in left_out:
            if on_page == number:
                # Spaces without width keep the place of every other sign, and are dropped from the lines.
                text = text[:start] + re.sub(r"[^\r\n]", "\u200b", text[start:end]) + text[end:]
        tags = _tags_of(page)
        pages.append([_line(text_page, found, tags) for found in _LINE.finditer(text)])
        page.close()
    return pages


def _line(text_page: Any, found: re.Match[str], tags: dict[int, Tag]) -> dict[str, Any]:
    """Return the words of a line, where it stands, how it looks, and the block to which it belongs."""
    places = (found.start(), (found.start() + found.end()) // 2, found.end() - 1)
    signs = [raw.FPDFText_GetCharIndexFromTextIndex(text_page, place) for place in places]
    first, _middle, last = signs
    # The bullet at its start may be in no block, or in one of its own.
    text_object = raw.FPDFText_GetTextObject(text_page, last)
    content_id = raw.FPDFPageObj_GetMarkedContentID(text_object) if text_object else -1
    block, role, depth = tags.get(content_id, NO_TAG)
    _small, size, _large = sorted(_size_of(text_page, sign) for sign in signs)
    return {
        # A space without width would hide a marker.
        "words": _with_raised_figures(text_page, found).replace("\u200b", ""),
        "top": _baseline_of(text_page, first),
        "bottom": _baseline_of(text_page, last),
        "size": size,
        "is_bold": _is_bold(text_page, first) and _is_bold(text_page, last),
        "block": block,
        "role": role,
        "depth": depth,
    }


def _with_raised_figures(text_page: Any, line: re.Match[str]) -> str:
    """Return the words of a line, in which a small raised number after a word stays raised."""

    def write_figures(found: re.Match[str]) -> str:
        place = line.start() + found.start()
        before, figure = (raw.FPDFText_GetCharIndexFromTextIndex(text_page, at) for at in (place - 1, place))
        is_higher = _baseline_of(text_page, figure) > _baseline_of(text_page, before) + 1
        if is_higher and _size_of(text_page, figure) < _size_of(text_page, before):
            return "".join(_RAISED[int(digit)] for digit in found[0])
        return found[0]

    return _LAST_FIGURES.sub(write_figures, line[0])


def _baseline_of(text_page: Any, sign: int) -> float:
    across = ctypes.c_double()
    up = ctypes.c_double()
    raw.FPDFText_GetCharOrigin(text_page, sign, across, up)
    return round(up.value, 1)


def _size_of(text_page: Any, sign: int) -> float:
    """Return the size at which a sign is printed. Some programs give every font the size 1, and scale it."""
    matrix = raw.FS_MATRIX()
    raw.FPDFText_GetMatrix(text_page, sign, matrix)
    return float(round(raw.FPDFText_GetFontSize(text_page, sign) * abs(matrix.d), 1))


def _is_bold(text_page: Any, sign: int) -> bool:
    name = ctypes.create_string_buffer(128)
    raw.FPDFText_GetFontInfo(text_page, sign, name, len(name), None)
    return b"bold" in name.value.lower()


def _tags_of(page: Any) -> dict[int, Tag]:
    """Return, for the id of each piece of content on a page, the block that holds it. Without tags there are none."""
    tags: dict[int, Tag] = {}
    tree = raw.FPDF_StructTree_GetForPage(page)
    if not tree:
        return tags
    count = raw.FPDF_StructTree_CountChildren(tree)
    waiting = [(raw.FPDF_StructTree_GetChildAtIndex(tree, index), NO_TAG, 0) for index in range(count)]
    blocks = 0
    while waiting:
        element, (block, role, depth), nesting = waiting.pop()
        if not element or nesting > DEEPEST:
            continue
        own_role = _role_of(element)
        is_part = role in WHOLE_BLOCKS or (role == "LI" and own_role == "P")
        if own_role == "L":
            depth += 1
        elif own_role in BLOCKS and not is_part:
            blocks += 1
            block = blocks
            role = own_role
        for index in range(raw.FPDF_StructElement_CountChildren(element)):
            content_id = raw.FPDF_StructElement_GetChildMarkedContentID(element, index)
            if content_id >= 0:
                tags[content_id] = (block, role, depth)
            else:
                child = raw.FPDF_StructElement_GetChildAtIndex(element, index)
                waiting.append((child, (block, role, depth), nesting + 1))
    raw.FPDF_StructTree_Close(tree)
    return tags


def _role_of(element: Any) -> str:
    role = ctypes.create_string_buffer(64)
    raw.FPDF_StructElement_GetType(element, role, len(role))
    return role.raw.decode("utf-16-le", "replace").rstrip("\0")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
