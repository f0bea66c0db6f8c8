"""The numbers of the lists and headings of an OpenDocument text. Pure."""

from govern.texts.docx_numbers import list_label
from govern.texts.docx_parts import Element, read_attribute

_FORMS = {
    "": "none",
    "1": "decimal",
    "01, 02, 03, ...": "decimalZero",
    "a": "lowerLetter",
    "A": "upperLetter",
    "i": "lowerRoman",
    "I": "upperRoman",
}


class Numbering:
    def __init__(self, roots: list[Element]) -> None:
        self.levels: dict[str, dict[int, Element]] = {}
        self.counts: dict[str, dict[int, int]] = {}
        for root in roots:
            for style in root.iter("list-style", "outline-style"):
                name = read_attribute(style, name="name") if style.tag == "list-style" else "Outline"
                self.levels[name] = {int(read_attribute(level, name="level") or 1): level for level in style}

    def begin_list(self, element: Element, style: str, depth: int) -> None:
        continues = (
            read_attribute(element, name="continue-list")
            or read_attribute(element, name="continue-numbering") == "true"
        )
        if depth == 1 and not continues:
            self.counts[style] = {}

    def begin_point(self, point: Element, style: str, depth: int) -> None:
        # LibreOffice writes -1 for a point that has no number of its own to start from.
        start = int(read_attribute(point, name="start-value") or -1)
        counts = self.counts.setdefault(style, {})
        if start >= 0:
            counts[depth] = start - 1
        elif read_attribute(point, name="restart-numbering") == "true":
            counts.pop(depth, None)

    def count(self, style: str, depth: int) -> str:
        """Count the next point of a list, and return its marker."""
        levels = self.levels.get(style, {})
        level = levels.get(depth)
        if level is None or level.tag.endswith(("bullet", "image")):
            return "-"
        counts = {above: count for above, count in self.counts.get(style, {}).items() if above <= depth}
        counts[depth] = counts.get(depth, int(read_attribute(level, name="start-value") or 1) - 1) + 1
        self.counts[style] = counts
        first_shown = max(depth - int(read_attribute(level, name="display-levels") or 1) + 1, 1)
        labels = []
        for shown in range(first_shown, depth + 1):
            form = read_attribute(levels.get(shown), name="num-format")
            labels.append(list_label(counts.get(shown, 1), _FORMS.get(form, form)))
        marker = (
            read_attribute(level, name="num-prefix")[:40]
            + ".".join(filter(None, labels))
            + read_attribute(level, name="num-suffix")[:40]
        )
        return marker.strip()
