"""How the paragraphs and words of a Word file look, by their styles and their own properties. Pure."""

import re
from collections.abc import Callable

from govern.texts.docx_numbers import LEVELS
from govern.texts.docx_parts import DEEPEST, OFF, Element, read_attribute

Look = dict[str, str]
"""Properties by name. One that is switched off is empty, and one that is inherited is missing."""
_SWITCHES = {"b": "bold", "i": "italic", "u": "underline", "strike": "strike", "dstrike": "double", "vanish": "hidden"}
_EDGES = {
    "firstCol": ("firstColumn", 0x80),
    "lastCol": ("lastColumn", 0x100),
    "firstRow": ("firstRow", 0x20),
    "lastRow": ("lastRow", 0x40),
}
"""The edges to which a table style may give a look, with the attribute and the older bit that turn each on."""


class Styles:
    """The styles of a file, of which ``read`` picks the properties that matter."""

    def __init__(self, roots: list[Element], read: Callable[[Element], Look]) -> None:
        self.read = read
        self.elements: dict[str, Element] = {}
        self.looks: dict[str, Look] = {}
        for root in roots:
            self.elements |= {read_attribute(style, name="styleId"): style for style in root.iter("style")}

    def look(self, style: str, steps: int = DEEPEST) -> Look:
        """Return what a style says, with what it inherits. ``steps`` ends a circle."""
        if style not in self.looks and style in self.elements and steps:
            found = self.elements[style]
            inherited = self.look(read_attribute(found, "basedOn"), steps - 1)
            self.looks[style] = inherited | self.read(found) | {"name": read_attribute(found, "name").lower()}
        return self.looks.get(style, {})


def heading_rank(look: Look) -> int:
    """Return how many "#" a paragraph with these properties gets as a heading, or 0 if it is none."""
    name = look.get("name", "")
    if numbered := re.fullmatch(r"heading (\d)", name):
        outline = int(numbered[1])
    else:
        outline = int(look.get("outline", LEVELS)) + 1
    if name == "title":
        return 1
    if outline > LEVELS:
        return 0
    # One "#" is kept for the title, and Markdown has six.
    return min(max(outline, 1) + 1, 6)


def paragraph_properties(element: Element) -> Look:
    paths = {"list": "pPr/numPr/numId", "depth": "pPr/numPr/ilvl", "outline": "pPr/outlineLvl"}
    return {name: value for name, path in paths.items() if (value := read_attribute(element, path))}


def placing(element: Element) -> Look:
    """Return the alignment and indents that a paragraph, a style or the level of a list states."""
    look = {"align": read_attribute(element, "pPr/jc")}
    indent = element.find("pPr/ind")
    look["left"] = read_attribute(indent, name="left") or read_attribute(indent, name="start")
    hanging = read_attribute(indent, name="hanging")
    look["first line"] = f"-{hanging}" if hanging else read_attribute(indent, name="firstLine")
    return {name: value for name, value in look.items() if value}


def _emphasis(element: Element) -> Look:
    look = {}
    for switch in element.iterfind("rPr/*"):
        if switch.tag in _SWITCHES:
            value = read_attribute(switch)
            look[_SWITCHES[switch.tag]] = "" if value in OFF or value == "none" else "on"
        elif switch.tag == "rFonts":
            look |= _fonts(switch)
    return look


def _fonts(fonts: Element) -> Look:
    """Return the fonts for the signs of ASCII and for the others. That of a theme is never a symbol font."""
    look = {}
    for signs, name in (("ascii", "font"), ("hAnsi", "other font")):
        if read_attribute(fonts, name=f"{signs}Theme"):
            look[name] = ""
        elif font := read_attribute(fonts, name=signs):
            look[name] = font
    return look


def _all_properties(style: Element) -> Look:
    look = paragraph_properties(style) | placing(style) | _emphasis(style)
    for region in style.iterfind("tblStylePr"):
        edge = read_attribute(region, name="type")
        emphasis = _emphasis(region)
        if edge in _EDGES:
            look |= {f"{edge} {name}": value for name, value in emphasis.items()}
        elif emphasis.get("hidden"):
            # Bands and corners are not worked out, and hiding too much is the smaller harm.
            look["hidden"] = "on"
    return look


def _overlay(below: Look, above: Look) -> Look:
    """Return two kinds of style together. In Word, one kind does not switch off what another has hidden."""
    look = below | above
    if below.get("hidden"):
        look["hidden"] = "on"
    return look


def children(parent: Element, tag: str) -> list[Element]:
    """Return the rows of a table or the cells of a row, also those within content controls."""
    found = []
    for child in parent:
        if child.tag == tag:
            found.append(child)
        elif child.tag in {"sdt", "sdtContent", "customXml", "ins", "moveTo"}:
            found += children(child, tag)
    return found


class Looks:
    """Works out a look in Word's order: the defaults, the styles of table, paragraph and run, the run's own."""

    def __init__(self, roots: list[Element]) -> None:
        self.styles = Styles(roots, _all_properties)
        self.base: Look = {}
        self.defaults: dict[str, str] = {}
        self.known: dict[Element, Look] = {}
        for root in roots:
            for default in root.iter("rPrDefault"):
                self.base |= _emphasis(default)
        for name, style in self.styles.elements.items():
            if read_attribute(style, name="default") not in {"", *OFF}:
                self.defaults[read_attribute(style, name="type")] = name

    def of_run(self, run: Element) -> Look:
        paragraph = next(run.iterancestors("p"), None)
        around = self.base if paragraph is None else self.of_paragraph(paragraph)
        style = self._style("character", read_attribute(run, "rPr/rStyle"))
        return _overlay(around, style) | _emphasis(run)

    def of_paragraph(self, paragraph: Element) -> Look:
        """Return what a paragraph inherits, without its own properties."""
        if paragraph not in self.known:
            cell = next(paragraph.iterancestors("tc"), None)
            style = self._style("paragraph", read_attribute(paragraph, "pPr/pStyle"))
            self.known[paragraph] = _overlay(self.known.get(cell, self.base), style)
        return self.known[paragraph]

    def learn_table(self, table: Element) -> None:
        """Note what the style of a table gives to each cell. This must come before questions about its words."""
        style = self._style("table", read_attribute(table, "tblPr/tblStyle"))
        edges = _styled_edges(table)
        rows = children(table, "tr")
        for row in rows:
            cells = children(row, "tc")
            for cell in cells:
                is_at = {
                    "firstCol": cell is cells[0],
                    "lastCol": cell is cells[-1],
                    "firstRow": row is rows[0],
                    "lastRow": row is rows[-1],
                }
                look: Look = {}
                for prefix in ["", *(f"{edge} " for edge in edges if is_at[edge])]:
                    look |= {name: style[prefix + name] for name in _SWITCHES.values() if prefix + name in style}
                self.known[cell] = _overlay(self.base, look)

    def _style(self, kind: str, name: str) -> Look:
        if name not in self.styles.elements:
            name = self.defaults.get(kind, "")
        return self.styles.look(name)


def _styled_edges(table: Element) -> list[str]:
    switches = table.find("tblPr/tblLook")
    if switches is None:
        return ["firstCol", "firstRow"]
    bits = int(read_attribute(switches) or "0", 16)
    edges = []
    for edge, (name, bit) in _EDGES.items():
        value = read_attribute(switches, name=name) or str(bits & bit)
        if value not in OFF:
            edges.append(edge)
    return edges
