"""The pictures embedded in a Word or OpenDocument file, encoded anew and within limits. Pure.

Only pixels are taken over, and only those that the author shows: what she has cropped off, and what a camera has noted
in the file, reach no reader. A picture of another format, or beyond a limit, keeps its placeholder.
"""

import io
import time
from dataclasses import replace
from typing import NamedTuple
from zipfile import ZipFile

from PIL import Image, ImageOps
from PIL.JpegImagePlugin import JpegImageFile
from PIL.PngImagePlugin import PngImageFile

from govern.kernel.texts import printable
from govern.kernel.writing import MEGABYTE
from govern.tables.packing import unpack
from govern.texts.layout import Run
from govern.texts.layout_building import PICTURE

MOST_PICTURES = 60
LARGEST_SOURCE = 20 * MEGABYTE
MOST_PIXELS = {"JPEG": 25_000_000, "PNG": 12_000_000}
"""Of one picture, as the head of its file tells before any pixel is unpacked. A PNG takes more memory to shrink."""
LONGEST_SIDE = 20_000
MOST_PIXELS_IN_ALL = 150_000_000
MOST_SCANS = 40
"""Of a progressive JPEG, which usually has ten. Each costs a pass over the whole picture, and may take a few bytes."""
MOST_SECONDS = 10
"""Of the processor. After them no further picture is begun."""
MOST_BYTES_SHOWN = 5 * MEGABYTE
"""A picture counts at each of its places, because on paper each place holds a copy."""
LARGE = 150_000
"""Bytes above which a picture is encoded more coarsely, for the sake of phones."""
LARGEST_SIZE = (1240, 1754)
"""Pixels: an A4 page at 150 to the inch."""
LARGEST_SHOWN = (640, 830)
"""The room for text on a page, in pixels of the screen."""
SHARPEST = 3
"""Pixels of the picture for each pixel of the screen, as the best phones have."""
LONGEST_DESCRIPTION = 500
PIXELS_IN_POINT = 4 / 3


class Placed(NamedTuple):
    """A file of the archive as the author shows it. ``width``: in pixels of the screen, or 0 if she does not say.

    ``crop``: the shares that are cut off at the left, top, right and bottom. ``turn``: degrees clockwise.
    """

    name: str
    width: float = 0
    crop: tuple[float, ...] = (0, 0, 0, 0)
    turn: float = 0
    is_mirrored: bool = False
    is_flipped: bool = False


class Album:
    """Numbers the pictures of one document from 1, in the order in which they are met."""

    def __init__(self, content: bytes) -> None:
        self.content = content
        self.pictures: list[bytes] = []
        self.encoded: dict[Placed, tuple[bytes, Run] | None] = {}
        self.pixels = 0
        self.bytes_shown = 0
        self.seconds = 0.0

    def add(self, placed: Placed, description: str) -> Run:
        """Return the run that shows a picture, or else the placeholder."""
        if placed not in self.encoded and len(self.encoded) < MOST_PICTURES and self.seconds < MOST_SECONDS:
            began = time.thread_time()
            self.encoded[placed] = self._try_to_encode(placed)
            self.seconds += time.thread_time() - began
        found = self.encoded.get(placed)
        if found is None:
            return PICTURE
        picture, run = found
        if self.bytes_shown + len(picture) > MOST_BYTES_SHOWN:
            return PICTURE
        self.bytes_shown += len(picture)
        if picture not in self.pictures:
            self.pictures.append(picture)
        description = " ".join(printable(description[:LONGEST_DESCRIPTION]).split())
        return replace(run, picture=self.pictures.index(picture) + 1, description=description)

    def _try_to_encode(self, placed: Placed) -> tuple[bytes, Run] | None:
        try:
            source = self._open(placed.name)
            return None if source is None else _encode(source, placed)
        except Exception:  # each of Pillow's readers fails in its own way, and a damaged picture must not cost the text
            return None

    def _open(self, name: str) -> Image.Image | None:
        """Return a picture of which only the head is read, unless it is of another format or beyond a limit."""
        with ZipFile(io.BytesIO(self.content)) as archive:
            part = archive.getinfo(name)
            if part.file_size > LARGEST_SOURCE:
                return None
            content = unpack(archive, part)
        source: Image.Image
        if content.startswith(b"\x89PNG"):
            source = PngImageFile(io.BytesIO(content))
        elif content.startswith(b"\xff\xd8"):
            source = JpegImageFile(io.BytesIO(content))
            if _count_scans(content) > MOST_SCANS:
                return None
        else:
            return None
        pixels = source.width * source.height
        if pixels > MOST_PIXELS[str(source.format)] or max(source.size) > LONGEST_SIDE:
            return None
        if self.pixels + pixels > MOST_PIXELS_IN_ALL:
            return None
        self.pixels += pixels
        return source


def _count_scans(jpeg: bytes) -> int:
    return jpeg.count(b"\xff\xda")


def _encode(source: Image.Image, placed: Placed) -> tuple[bytes, Run]:
    is_photo = source.format == "JPEG"
    if is_photo and not any(placed.crop):
        # A JPEG can be unpacked at a fraction of its size, which saves most of the time and memory.
        source.draft("RGB", (min(source.width, LARGEST_SIZE[0]), 1))
    picture = _crop(source, placed.crop)
    stated_width = placed.width if placed.width >= 1 else picture.width
    picture = _on_white(picture)
    scale = stated_width / picture.width
    picture = _turn(picture, placed)

    scale = min(scale, LARGEST_SHOWN[0] / picture.width, LARGEST_SHOWN[1] / picture.height)
    width = max(1, round(picture.width * scale))
    height = max(1, round(picture.height * scale))
    picture.thumbnail((min(width * SHARPEST, LARGEST_SIZE[0]), LARGEST_SIZE[1]))
    return _save(picture, is_photo=is_photo), replace(PICTURE, width=width, height=height)


def _crop(picture: Image.Image, crop: tuple[float, ...]) -> Image.Image:
    # A share below zero only adds an empty margin.
    left, top, right, bottom = (max(share, 0) for share in crop)
    if not any((left, top, right, bottom)):
        return picture
    width, height = picture.size
    return picture.crop((left * width, top * height, (1 - right) * width, (1 - bottom) * height))


def _on_white(picture: Image.Image) -> Image.Image:
    """Return the pixels alone, as they look on paper, and no more of them than a page can show."""
    if picture.mode.startswith("I;16"):
        # Converting at once would cut all greys off to white.
        picture = picture.point(lambda grey: grey / 256).convert("L")
    if picture.mode not in {"RGB", "RGBA", "L"} or "transparency" in picture.info:
        picture = picture.convert("RGBA")
    longest_side = max(LARGEST_SIZE)
    picture.thumbnail((longest_side, longest_side))
    picture = picture.convert("RGBA")
    paper = Image.new("RGB", picture.size, "white")
    paper.paste(picture, mask=picture)
    return paper


def _turn(picture: Image.Image, placed: Placed) -> Image.Image:
    if placed.is_mirrored:
        picture = ImageOps.mirror(picture)
    if placed.is_flipped:
        picture = ImageOps.flip(picture)
    return picture.rotate(-placed.turn, Image.Resampling.BICUBIC, expand=True, fillcolor="white")


def _save(picture: Image.Image, *, is_photo: bool) -> bytes:
    """Return the finest form that is not large, or else the smallest. A PNG keeps the lines of a drawing sharp."""
    tried = []
    for quality in (80, 50) if is_photo else (None, 80, 50):
        saved = io.BytesIO()
        if quality is None:
            picture.save(saved, "PNG")
        else:
            picture.save(saved, "JPEG", quality=quality, optimize=True)
        if saved.tell() <= LARGE:
            return saved.getvalue()
        tried.append(saved.getvalue())
    return min(tried, key=len)
