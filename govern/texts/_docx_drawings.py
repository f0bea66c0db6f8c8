"""What a drawing in a Word file consists of, and how its pictures are placed. Pure."""

import re
from collections.abc import Iterator

from govern.texts._pictures import PIXELS_IN_POINT, Placed
from govern.texts.docx_parts import OFF, Element, read_attribute
from govern.texts.odt_styles import points_in

DRAWINGS = {"drawing", "pict", "object", "contentPart"}
UNITS_IN_PIXEL = 9525
UNITS_IN_DEGREE = 60_000
_PICTURES = {"pic", "imagedata"}
_COVER = "cover"
_SHAPES = {"wsp", "shape", "oval", "roundrect", "polyline", "graphicFrame", _COVER}
_PLAIN_SHAPES = {"line", "rect", "straightConnector1"}


def mark_covers(root: Element) -> None:
    """Mark each rectangle that lies in front in a picture's paragraph. It may hide or stress part of the picture."""
    pictured = {next(picture.iterancestors("p"), None) for picture in root.iter(*_PICTURES)}
    for shape in list(root.iter("wsp", "rect")):
        paragraph = next(shape.iterancestors("p"), None)
        if paragraph is not None and paragraph in pictured and _is_rectangle_in_front(shape):
            shape.tag = _COVER


def _is_rectangle_in_front(shape: Element) -> bool:
    if shape.tag == "rect":
        return "z-index:-" not in shape.get("style", "") and not read_attribute(shape, name="hr")
    anchor = next(shape.iterancestors("anchor"), None)
    is_behind = read_attribute(anchor, name="behindDoc") not in {"", *OFF}
    return read_attribute(shape, "spPr/prstGeom", "prst") == "rect" and not is_behind


def list_parts(drawing: Element) -> list[Element]:
    """Return the text boxes, pictures and shapes of a drawing. A chart or the like is one part: the drawing itself."""
    parts = list(_find_parts(drawing))
    if not parts and next(drawing.iter("wsp", "rect", "line", "unseen"), None) is None:
        return [drawing]
    return parts


def _find_parts(parent: Element) -> Iterator[Element]:
    for child in parent:
        if child.tag == "txbxContent" or child.tag in _PICTURES:
            yield child
            continue
        inner = list(_find_parts(child))
        if not inner and child.tag in _SHAPES and not _is_decoration(child):
            yield child
        yield from inner


def _is_decoration(shape: Element) -> bool:
    """Return whether a shape without words is only a rule or a band of colour. An arrow says something."""
    if shape.tag == _COVER:
        return False
    if any(read_attribute(end, name="type") not in {"", "none"} for end in shape.iter("headEnd", "tailEnd")):
        return False
    return read_attribute(shape, "spPr/prstGeom", "prst") in _PLAIN_SHAPES


def is_equation(drawing: Element) -> bool:
    """Return whether this is a formula of the equation editor that Word had before 2007, or of MathType."""
    return read_attribute(drawing, "OLEObject", "ProgID").startswith("Equation")


def describe(drawing: Element) -> str:
    return read_attribute(drawing, "*/docPr", "descr") or read_attribute(drawing, "shape", "alt")


def find_placing(part: Element) -> Placed | None:
    """Return how a picture is shown, with the id of its link as the name. None for a shape, or for what is unclear."""
    try:
        if part.tag == "pic":
            return _place_picture(part)
        if part.tag == "imagedata":
            return _place_older_picture(part)
    except ValueError:
        return None
    return None


def _place_picture(picture: Element) -> Placed:
    crop = tuple(_share(read_attribute(picture, "blipFill/srcRect", edge), 100_000) for edge in "ltrb")
    transform = picture.find("spPr/xfrm")
    width = read_attribute(transform, "ext", "cx") or read_attribute(picture, "../../../extent", "cx")
    return Placed(
        read_attribute(picture, "blipFill/blip", "embed"),
        int(width or 0) / UNITS_IN_PIXEL,
        crop,
        int(read_attribute(transform, name="rot") or 0) / UNITS_IN_DEGREE,
        is_mirrored=read_attribute(transform, name="flipH") not in {"", *OFF},
        is_flipped=read_attribute(transform, name="flipV") not in {"", *OFF},
    )


def _place_older_picture(picture: Element) -> Placed:
    crop = tuple(_share(picture.get(f"crop{edge}", ""), 1) for edge in ("left", "top", "right", "bottom"))
    style = dict(re.findall(r"(?<![\w-])([\w-]+):([^;]*)", picture.getparent().get("style", "")[:1000]))
    return Placed(
        read_attribute(picture, name="id"),
        points_in(style.get("width", "")) * PIXELS_IN_POINT,
        crop,
        float(style.get("rotation", 0)),
        is_mirrored="x" in style.get("flip", ""),
        is_flipped="y" in style.get("flip", ""),
    )


def _share(stated: str, whole: int) -> float:
    if stated.endswith("%"):
        return float(stated[:-1]) / 100
    if stated.endswith("f"):
        return float(stated[:-1]) / 0x10000
    return float(stated or 0) / whole
