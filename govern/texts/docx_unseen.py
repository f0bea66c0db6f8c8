"""What a Word file holds but does not show: comments, tracked changes and hidden text. Pure."""

from itertools import groupby

from govern.texts.asides import Aside, Why
from govern.texts.docx_parts import Element, is_on, read_attribute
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
_TRACE_ENDINGS = ("PrChange", "PrExChange", "numberingChange")
"""Not "tblGridChange": it holds only widths, and Google Docs leaves one in tables that nobody has changed."""
_BLACK = "000000"
_CONTENT = ("t", "sym", "instrText", "drawing", "pict", "object", "pic", "footnoteReference", "endnoteReference")


def remove_unseen(root: Element, looks: Looks, asides: list[Aside] | None = None) -> bool:
    """Empty all that is deleted or hidden in a part. Return whether it had any of that, a comment or a change.

    Their words are added to ``asides``, and so are those of comments and tracked insertions.
    """
    has_unseen = any(_is_trace(tag) for tag in {element.tag for element in root.iter()})
    # The outline of a drawn shape has a "moveTo" as well.
    has_unseen |= any(move.getparent().tag != "path" for move in root.iterdescendants("moveTo"))
    for table in root.iter("tbl"):
        looks.learn_table(table)
    candidates = root.iter("r", "tr", "tc", "del", "moveFrom", "conflictDel", "drawing", "shape", "rect", "wsp", "pic")
    unseen = [candidate for candidate in candidates if _is_unseen(candidate, looks)]
    if asides is not None and (has_unseen or unseen):
        asides += _list_asides(root, set(unseen))
    for element in unseen:
        if _has_content(element):
            has_unseen = True
        # The bounds of a field stay, since one without its end would swallow the words after it.
        bounds = element.findall("fldChar")
        for bound in bounds:
            del bound[:]
        element[:] = bounds
        # An empty drawing would still get the placeholder of a picture.
        if element.tag in {"drawing", "wsp", "shape", "pic"}:
            element.tag = "unseen"
    return has_unseen


def _has_content(element: Element) -> bool:
    """Return whether it holds more than spaces, which say nothing and which their author could not find."""
    return any(part.tag != "t" or (part.text or "").strip() for part in element.iter(*_CONTENT))


def _list_asides(parent: Element, unseen: set[Element]) -> list[Aside]:
    asides = []
    # Word cuts a sentence into runs wherever it likes, so neighbours are named together.
    for why, alike in groupby(parent, key=lambda child: _why_named(child, unseen)):
        elements = list(alike)
        if why is Why.COMMENT:
            asides += [Aside(why, _words_in([comment])) for comment in elements]
        elif why is not None:
            asides.append(Aside(why, _words_in(elements)))
        if why is not Why.DELETED:
            for element in elements:
                if element.tag != "Fallback":
                    asides += _list_asides(element, unseen)
    return [aside for aside in asides if aside.words]


def _why_named(element: Element, unseen: set[Element]) -> Why | None:
    if element in unseen:
        return Why.DELETED
    if element.tag == "comment":
        return Why.COMMENT
    if element.tag in {"ins", "moveTo"}:
        return Why.INSERTED
    return None


def _words_in(elements: list[Element]) -> str:
    pieces = []
    for element in elements:
        for inner in element.iter("t", "delText", "p", "tab", "br"):
            pieces.append(inner.text or " ")
    return " ".join("".join(pieces).split())


def _is_trace(tag: str) -> bool:
    return tag in _TRACES or tag.startswith(_TRACE_BEGINNINGS) or tag.endswith(_TRACE_ENDINGS)


def _is_unseen(element: Element, looks: Looks) -> bool:
    if element.tag == "r":
        return bool(looks.of_run(element).get("hidden")) or _is_blacked_out(element)
    if element.tag == "tr":
        return is_on(element, "trPr/del") or is_on(element, "trPr/hidden")
    if element.tag == "tc":
        return is_on(element, "tcPr/cellDel")
    if element.tag in {"drawing", "wsp", "pic"}:
        return bool(element.xpath("(*/docPr | cNvPr | nvPicPr/cNvPr)[@hidden = '1' or @hidden = 'true']"))
    if element.tag in {"shape", "rect"}:
        return "visibility:hidden" in element.get("style", "").replace(" ", "")
    return True


def _is_blacked_out(run: Element) -> bool:
    """Return whether words are black on black. Govern shows no colours, so it would lay them bare."""
    colour = read_attribute(run, "rPr/color")
    if read_attribute(run, "rPr/highlight") == "black":
        return colour in {"", "auto", _BLACK}
    # On a dark shade, Word turns the automatic colour to white.
    return colour == _BLACK and read_attribute(run, "rPr/shd", "fill") == _BLACK
