"""Embedded pictures are shown as their author placed them, encoded anew and within limits."""

import io
import random
import struct
import time
import zlib

import pytest
from PIL import Image

from govern.texts import _pictures
from govern.texts.files import read_document, read_layout
from govern.texts.layout import Layout, paragraphs_in
from tests.support.minutes_files import odt
from tests.support.word_files import drawing, saved, with_files, word, word_with_pictures

pytestmark = pytest.mark.ci

RED = (255, 0, 0)
BLUE = (0, 0, 255)


def flag():
    """Red on the left, and blue on the right."""
    picture = Image.new("RGB", (200, 100), BLUE)
    picture.paste(RED, (0, 0, 100, 100))
    return picture


def runs_of(reading):
    return [run for paragraph in paragraphs_in(reading.layout.blocks) for run in paragraph.runs if run.is_picture]


def opened(picture):
    return Image.open(io.BytesIO(picture))


def test_pictures_are_numbered_and_one_that_is_repeated_is_kept_once():
    body = drawing(1, description="Flag") + drawing(2) + drawing(1)
    reading = read_document(word_with_pictures(body, saved(flag()), saved(flag(), "JPEG")))
    assert [(run.picture, run.description) for run in runs_of(reading)] == [(1, "Flag"), (2, ""), (1, "")]
    assert [opened(picture).format for picture in reading.pictures] == ["PNG", "JPEG"]
    assert (runs_of(reading)[0].width, runs_of(reading)[0].height) == (100, 50)
    assert not reading.layout.lacks_pictures
    assert Layout.from_text(reading.layout.to_text()) == reading.layout


def test_a_layout_alone_names_no_picture_that_nobody_has():
    assert read_layout(word_with_pictures(drawing(1), saved(flag()))).lacks_pictures


def test_only_pixels_are_taken_over():
    exif = Image.Exif()
    exif[0x010E] = "Secret"
    source = saved(flag(), "JPEG", exif=exif, comment="Secret") + b"Secret"
    [picture] = read_document(word_with_pictures(drawing(1), source)).pictures
    assert b"Secret" not in picture


def test_what_is_cropped_off_is_not_kept():
    [picture] = read_document(word_with_pictures(drawing(1, crop='r="50000"'), saved(flag()))).pictures
    assert opened(picture).getcolors() == [(100 * 100, RED)]


@pytest.mark.parametrize(
    ("turn", "size", "corner"), [('rot="5400000"', (100, 200), RED), ('flipH="1"', (200, 100), BLUE)]
)
def test_a_picture_is_turned_as_in_the_file(turn, size, corner):
    [picture] = read_document(word_with_pictures(drawing(1, turn=turn), saved(flag()))).pictures
    assert (opened(picture).size, opened(picture).getpixel((0, 0))) == (size, corner)


def test_a_clear_ground_becomes_white():
    [picture] = read_document(word_with_pictures(drawing(1), saved(Image.new("RGBA", (9, 9))))).pictures
    assert opened(picture).getpixel((0, 0)) == (255, 255, 255)


def test_a_hidden_picture_is_left_out():
    body = drawing(1).replace("<docPr", '<docPr hidden="1"') + drawing(2)
    reading = read_document(word_with_pictures(body, saved(flag()), saved(flag(), "JPEG")))
    assert (len(runs_of(reading)), len(reading.pictures), reading.layout.has_unseen) == (1, 1, True)


def test_a_picture_of_an_older_word_is_shown():
    body = '<p><r><pict><shape style="width:75pt"><imagedata id="r1" cropleft="32768f"/></shape></pict></r></p>'
    [picture] = read_document(word_with_pictures(body, saved(flag()))).pictures
    assert opened(picture).getcolors() == [(100 * 100, BLUE)]


def test_a_photo_becomes_small_enough_for_a_phone():
    noise = Image.frombytes("RGB", (200, 150), random.Random(1).randbytes(90_000))  # noqa: S311 - the same in every run
    source = saved(noise.resize((4000, 3000)), "JPEG", quality=95)
    reading = read_document(word_with_pictures(drawing(1, width=2000), source))
    assert len(reading.pictures[0]) < 400_000 < len(source)
    assert (opened(reading.pictures[0]).width, runs_of(reading)[0].width) == (1240, 640)


def bomb():
    """A PNG whose head promises ten gigabytes."""
    small = saved(flag())
    head = b"IHDR" + struct.pack(">II", 60_000, 60_000) + small[24:29]
    return small[:12] + head + struct.pack(">I", zlib.crc32(head)) + small[33:]


@pytest.mark.parametrize(
    "source",
    [bomb(), saved(flag(), "GIF"), saved(flag())[:90], saved(flag(), "JPEG") + b"\xff\xda" * 41],
    ids=["bomb", "other format", "damaged", "endless scans"],
)
def test_any_other_picture_keeps_its_placeholder_at_no_cost(source):
    began = time.process_time()
    reading = read_document(word_with_pictures(drawing(1), source))
    assert (list(reading.pictures), reading.layout.lacks_pictures) == ([], True)
    assert time.process_time() - began < 1


@pytest.mark.parametrize(
    ("limit", "value"), [("MOST_PICTURES", 1), ("MOST_PIXELS_IN_ALL", 30_000), ("MOST_BYTES_SHOWN", 500)]
)
def test_beyond_a_limit_the_placeholder_stays(monkeypatch, limit, value):
    monkeypatch.setattr(_pictures, limit, value)
    reading = read_document(word_with_pictures(drawing(1) + drawing(2), saved(flag()), saved(flag(), "JPEG")))
    assert [run.picture for run in runs_of(reading)] == [1, 0]


@pytest.mark.parametrize(("shape", "is_missed"), [("rightArrow", True), ("line", False)])
def test_a_shape_has_a_placeholder_unless_it_is_decoration(shape, is_missed):
    body = f'<p><r><t>Go</t><drawing><wsp><spPr><prstGeom prst="{shape}"/></spPr></wsp></drawing></r></p>'
    assert read_document(word(body)).layout.lacks_pictures is is_missed


RECTANGLE = '<drawing><anchor behindDoc="{}"><wsp><spPr><prstGeom prst="rect"/></spPr></wsp></anchor></drawing>'


@pytest.mark.parametrize(
    ("shape", "is_missed"),
    [
        (RECTANGLE.format(0), True),
        (RECTANGLE.format(1), False),
        ('<pict><rect style="z-index:2"/></pict>', True),
        ('<pict><rect style="z-index:-2"/></pict>', False),
    ],
    ids=["in front", "behind", "older, in front", "older, behind"],
)
def test_a_rectangle_that_may_cover_a_picture_has_a_placeholder(shape, is_missed):
    over = drawing(1).replace("</r>", f"{shape}</r>")
    assert read_document(word_with_pictures(over, saved(flag()))).layout.lacks_pictures is is_missed
    apart = drawing(1) + f"<p><r><t>Go</t>{shape}</r></p>"
    assert not read_document(word_with_pictures(apart, saved(flag()))).layout.lacks_pictures


@pytest.mark.parametrize("shape", ["<rect/>", '<custom-shape><enhanced-geometry type="rectangle"/></custom-shape>'])
@pytest.mark.parametrize(("between", "is_missed"), [("", True), ("</p><p>Go", False)])
def test_so_has_such_a_rectangle_in_opendocument(shape, between, is_missed):
    body = f'<p><frame width="1in"><image href="a.png"/></frame>{between}{shape}</p>'
    assert read_document(with_files(odt(body), {"a.png": saved(flag())})).layout.lacks_pictures is is_missed


def test_opendocument_shows_the_first_format_that_can_be_shown_and_nothing_cropped():
    styles = '<style family="graphic" name="cut"><graphic-properties clip="rect(0cm, 1cm, 0cm, 0cm)"/></style>'
    body = '<p><frame width="1in"><image href="a.svg"/><image href="a.png"/><desc>Flag</desc></frame></p>'
    body += '<p><frame style-name="cut"><image href="a.png"/></frame></p>'
    reading = read_document(with_files(odt(body, styles), {"a.svg": b"<svg/>", "a.png": saved(flag())}))
    assert [(run.picture, run.width, run.description) for run in runs_of(reading)] == [(1, 96, "Flag"), (0, 0, "")]
