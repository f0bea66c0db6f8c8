"""What a Word file holds but does not show: comments, tracked changes and hidden text. Pure."""

from govern.texts.docx_parts import Element, is_on
from govern.texts.docx_styles import Looks

_TRACES = {"comment", "commentReference", "ins", "del", "delText", "cellIns", "cellDel", "cellMerge"}
_TRACE_BEGINNINGS = (
    "moveFrom",
    "moveToRange",
    "customXmlIns",
    "customXmlDel",
    "customXmlMove",
    "conflictIns",
    "conflictDel",
)
_TRACE_ENDINGS = ("PrChange", "PrExChange", "tblGridChange", "numberingChange")
_CONTENT = ("t", "sym", "instrText", "drawing", "pict", "object", "footnoteReference", "endnoteReference")


def remove_unseen(root: Element, looks: Looks) -> bool:
    """Empty all that is deleted or hidden in a part. Return whether it had any of that, a comment or a change."""
    has_unseen = any(_is_trace(tag) for tag in {element.tag for element in root.iter()})
    # The outline of a drawn shape has a "moveTo" as well.
    has_unseen |= any(move.getparent().tag != "path" for move in root.iterdescendants("moveTo"))
    for table in root.iter("tbl"):
        looks.learn_table(table)
    candidates = root.iter("r", "tr", "tc", "del", "moveFrom", "conflictDel", "drawing", "shape", "rect", "wsp")
    for element in [candidate for candidate in candidates if _is_unseen(candidate, looks)]:
        if next(element.iter(*_CONTENT), None) is not None:
            has_unseen = True
        # The bounds of a field stay, since one without its end would swallow the words after it.
        bounds = element.findall("fldChar")
        for bound in bounds:
            del bound[:]
        element[:] = bounds
    return has_unseen


def _is_trace(tag: str) -> bool:
    return tag in _TRACES or tag.startswith(_TRACE_BEGINNINGS) or tag.endswith(_TRACE_ENDINGS)


def _is_unseen(element: Element, looks: Looks) -> bool:
    if element.tag == "r":
        return bool(looks.of_run(element).get("hidden"))
    if element.tag == "tr":
        return is_on(element, "trPr/del") or is_on(element, "trPr/hidden")
    if element.tag == "tc":
        return is_on(element, "tcPr/cellDel")
    if element.tag in {"drawing", "wsp"}:
        return bool(element.xpath("(*/docPr | cNvPr)[@hidden = '1' or @hidden = 'true']"))
    if element.tag in {"shape", "rect"}:
        return "visibility:hidden" in element.get("style", "").replace(" ", "")
    return True
