"""The numbers that Word counts by itself. Pure."""

import re
from string import ascii_lowercase

from govern.texts._signs import read_signs
from govern.texts.docx_parts import Element, is_on, read_attribute
from govern.texts.layout import UNKNOWN

LEVELS = 9
_ROMAN = ((100, "c"), (90, "xc"), (50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"))
_IN_DIGITS = {"", "decimal", "decimalHalfWidth", "decimalFullWidth", "ordinal", "bullet"}
"""An ordinal lacks its ending, which depends on the language. Bullets are counted where a pattern names them."""
_ALPHABETS = {"a, ç, ĝ, ...": "abcçdefgğhıijklmnoöprsştuüvyz", "A, Ç, Ĝ, ...": "ABCÇDEFGĞHIİJKLMNOÖPRSŞTUÜVYZ"}
"""Turkish, under the names that Word gives to these formats."""
_IN_LETTERS = {"lowerLetter", "upperLetter", "lowerRoman", "upperRoman"}


def list_label(number: int, form: str) -> str:
    """Return the number as a list of this format writes it, such as "03", "c" or "III", or else ``UNKNOWN``."""
    if form == "none":
        return ""
    if form == "decimalZero":
        return f"{number:02}"
    if form in _IN_DIGITS or number < 1:
        return str(number)
    if number <= len(_ALPHABETS.get(form, "")):
        return _ALPHABETS[form][number - 1]
    if form not in _IN_LETTERS or number >= 400:  # noqa: PLR2004 - beyond the signs of _ROMAN
        return UNKNOWN
    if form.endswith("Roman"):
        label = ""
        for value, sign in _ROMAN:
            times, number = divmod(number, value)
            label += sign * times
    else:
        # After z, Word goes on with aa, bb, cc.
        rounds, position = divmod(number - 1, len(ascii_lowercase))
        label = ascii_lowercase[position] * (rounds + 1)
    return label.upper() if form.startswith("upper") else label


def _marker(levels: dict[int, Element], counts: dict[int, int], depth: int) -> str:
    """Return the pattern of the level at ``depth``, such as "%1.%2", filled with the numbers that are reached."""

    def fill(placeholder: re.Match[str]) -> str:
        level = int(placeholder[1]) - 1
        # In "legal" numbering, every level is written in digits.
        if is_on(levels[depth], "isLgl"):
            form = "decimal"
        else:
            form = _format_of(levels.get(level))
        return list_label(counts.get(level, 1), form)

    pattern = read_attribute(levels[depth], "lvlText")[:80]
    return re.sub(r"%([1-9])", fill, read_signs(pattern, ""))


def _format_of(level: Element) -> str:
    """Return the name of a level's format. Word wraps a newer one in an alternative, and names it by an example."""
    return read_attribute(level, ".//numFmt", "format") or read_attribute(level, ".//numFmt")


class Numbering:
    """Counts paragraphs as Word does: lists with one definition share their count, unless one begins anew."""

    def __init__(self, roots: list[Element]) -> None:
        self.lists: dict[str, Element] = {}
        definitions = []
        for root in roots:
            self.lists |= {read_attribute(element, name="numId"): element for element in root.iterfind("num")}
            definitions += root.findall("abstractNum")
        # A definition may only point, through a style, to the one that has the levels.
        by_style = {
            read_attribute(element, "styleLink"): element
            for element in definitions
            if read_attribute(element, "styleLink")
        }
        self.definitions: dict[str, Element] = {}
        for element in definitions:
            self.definitions[read_attribute(element, name="abstractNumId")] = by_style.get(
                read_attribute(element, "numStyleLink"), element
            )
        self.counts: dict[Element, dict[int, int]] = {}
        self.levels: dict[str, dict[int, Element]] = {}

    def count(self, list_id: str, given_depth: str, style: str) -> tuple[int, str]:
        """Count the next paragraph of a list, and return its depth and marker: (0, "") if it is in no list."""
        if not list_id or list_id not in self.lists:
            return 0, ""
        definition = self.definitions.get(read_attribute(self.lists[list_id], "abstractNumId"))
        if definition is None:
            return 0, ""
        counts = self.counts.setdefault(definition, {})
        if list_id not in self.levels:
            self._begin(list_id, definition)
        levels = self.levels[list_id]
        depth = int(given_depth) if given_depth else _depth_of_style(levels, style)
        if depth not in levels:
            return 0, ""
        # A list may begin with 1.1, without a paragraph 1 before it.
        for above in range(depth):
            counts.setdefault(above, _start_of(levels.get(above)))
        counts[depth] = counts.get(depth, _start_of(levels[depth]) - 1) + 1
        # The levels below begin again, unless they say that only a higher one restarts them.
        for below in range(depth + 1, LEVELS):
            if depth < int(read_attribute(levels.get(below), "lvlRestart") or below):
                counts.pop(below, None)
        if _format_of(levels[depth]) == "bullet":
            return depth, "-"
        return depth, _marker(levels, counts, depth)

    def _begin(self, list_id: str, definition: Element) -> None:
        """Read the levels of a list when it is first used, and restart the counts that it overrides."""
        own = self.lists[list_id]
        levels = {}
        for level in (*definition.findall("lvl")[:LEVELS], *own.findall("lvlOverride/lvl")[:LEVELS]):
            depth = _depth_of(level)
            if 0 <= depth < LEVELS:
                levels[depth] = level
        self.levels[list_id] = levels
        for override in own.iterfind("lvlOverride"):
            if start := read_attribute(override, "startOverride"):
                self.counts[definition][_depth_of(override)] = int(start) - 1


def _depth_of(level: Element) -> int:
    return int(read_attribute(level, name="ilvl") or 0)


def _start_of(level: Element) -> int:
    return int(read_attribute(level, "start") or 1)


def _depth_of_style(levels: dict[int, Element], style: str) -> int:
    """Return the depth of the level that belongs to a paragraph style, or 0 if none does."""
    for depth, level in levels.items():
        if style and read_attribute(level, "pStyle") == style:
            return depth
    return 0
