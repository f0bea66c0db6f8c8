"""How the parts of an OpenDocument text look, and which of them it does not show. Pure."""

import re

from govern.texts.asides import Aside, Why
from govern.texts.docx_parts import DEEPEST, Element, read_attribute
from govern.texts.docx_styles import Look

_FAMILIES = {"p": "paragraph", "h": "paragraph", "span": "text", "a": "text", "frame": "graphic"}
_SWITCHES = {
    "font-weight": "bold",
    "font-style": "italic",
    "text-underline-style": "underline",
    "text-line-through-style": "strike",
}
_OFF = {"none", "normal", "100", "200", "300", "400", "500"}
_HIDING = {"none", "condition", "false"}
"""Values of "display". Conditions are not worked out: what they might hide counts as hidden."""
_CAN_HIDE = ("section", "header", "footer", "variable-set", "user-field-get")
_TRACES = {"annotation", "changed-region", "deletion", "change", "change-start", "hidden-text"}
_LENGTH = re.compile(r"(-?\d{0,6}\.?\d{1,20})(cm|mm|in|pt)")
_POINTS = {"cm": 72 / 2.54, "mm": 72 / 25.4, "in": 72, "pt": 1}


class Styles:
    """The styles in ``roots``. Each part has automatic styles of its own, so the last part's go before the others."""

    def __init__(self, roots: list[Element]) -> None:
        self.elements: dict[tuple[str, str], Element] = {}
        self.looks: dict[tuple[str, str], Look] = {}
        self.fonts: dict[str, str] = {}
        for root in roots:
            for face in root.iter("font-face"):
                self.fonts[read_attribute(face, name="name")] = read_attribute(face, name="font-family")
            for style in root.iter("style", "default-style"):
                self.elements[read_attribute(style, name="family"), read_attribute(style, name="name")] = style

    def look_of(self, element: Element) -> Look:
        family = _FAMILIES.get(element.tag, element.tag)
        look = dict(self._look(family, ""))
        for name in read_attribute(element, name="class-names").split():
            look |= self._look(family, name)
        if name := read_attribute(element, name="style-name"):
            look |= self._look(family, name)
        return look

    def _look(self, family: str, name: str, steps: int = DEEPEST) -> Look:
        key = (family, name)
        if key not in self.looks and key in self.elements and steps:
            style = self.elements[key]
            parent = read_attribute(style, name="parent-style-name")
            inherited = self._look(family, parent, steps - 1) if parent else {}
            self.looks[key] = inherited | _properties(style) | self._font(style)
        return self.looks.get(key, {})

    def _font(self, style: Element) -> Look:
        name = read_attribute(style, "text-properties", "font-name")
        font = self.fonts.get(name) or name or read_attribute(style, "text-properties", "font-family")
        return {"font": font} if font else {}


def _properties(style: Element) -> Look:
    look = {}
    for attribute, mark in _SWITCHES.items():
        if value := read_attribute(style, "text-properties", attribute):
            look[mark] = "" if value in _OFF else "on"
    for attribute in ("text-align", "margin-left", "text-indent"):
        if value := read_attribute(style, "paragraph-properties", attribute):
            look[attribute] = value
    for properties in ("text-properties", "table-properties"):
        if value := read_attribute(style, properties, "display"):
            look["hidden"] = "on" if value in _HIDING else ""
    # Govern shows no colours, so it would lay bare what is black on black.
    if all(read_attribute(style, "text-properties", name) == "#000000" for name in ("color", "background-color")):
        look["hidden"] = "on"
    if position := read_attribute(style, "text-properties", "text-position"):
        look["position"] = position
    for attribute in ("clip", "mirror"):
        if value := read_attribute(style, "graphic-properties", attribute):
            look[attribute] = value
    for list_style in style.xpath("@*[local-name() = 'list-style-name']"):
        look["list"] = str(list_style)
    if read_attribute(style, name="name") == "Title":
        look["title"] = "on"
    return look


def points_in(length: str) -> float:
    found = _LENGTH.fullmatch(length)
    return float(found[1]) * _POINTS[found[2]] if found else 0


def remove_unseen(parent: Element, styles: Styles, asides: list[Aside] | None = None) -> bool:
    """Empty the comments, deletions and hidden text within an element, and return whether it had any, or a change.

    Their words are added to ``asides``.
    """
    has_unseen = False
    for element in parent:
        if element.tag in _TRACES or _is_hidden(element, styles):
            if element.tag in _TRACES or "".join(element.itertext()).strip() or element.find(".//image") is not None:
                has_unseen = True
            if asides is not None and (words := _unseen_words(element)):
                asides.append(Aside(Why.COMMENT if element.tag == "annotation" else Why.DELETED, words))
            _empty(element, styles)
        else:
            # Such a field holds a second text, which it shows under another condition.
            has_unseen |= element.tag == "conditional-text"
            has_unseen |= remove_unseen(element, styles, asides)
    return has_unseen


def _empty(element: Element, styles: Styles) -> None:
    # A paragraph that its style hides is still counted in its list, so it keeps its tag and attributes.
    if element.tag in {"p", "h"} and styles.look_of(element).get("hidden"):
        element.text = None
        del element[:]
        return
    element.clear(keep_tail=True)
    if not element.tag.endswith("table-cell"):
        element.tag = "unseen"


def _unseen_words(element: Element) -> str:
    """Return the words of a comment, a deletion or a hidden text, without the name of its author and its date."""
    if element.tag == "hidden-text":
        return read_attribute(element, name="string-value")
    paragraphs = element.xpath("descendant-or-self::*[self::p or self::h][not(parent::change-info)]")
    if element.tag in _TRACES:
        parts = paragraphs
    else:
        parts = paragraphs or [element]
    return " ".join(" ".join("".join(part.itertext()) for part in parts).split())


def _is_hidden(element: Element, styles: Styles) -> bool:
    if element.tag == "covered-table-cell":
        return True
    if element.tag.startswith(_CAN_HIDE) and read_attribute(element, name="display") in _HIDING:
        return True
    if element.tag in {"p", "h"} and element.find(".//hidden-paragraph") is not None:
        return True
    if element.tag == "table-row" and read_attribute(element, name="visibility") in {"collapse", "filter"}:
        return True
    return bool(styles.look_of(element).get("hidden"))
