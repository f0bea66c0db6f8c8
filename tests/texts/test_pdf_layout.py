"""A PDF gives paragraphs to mark, and pictures of its pages."""

import io
from dataclasses import replace

import pytest
from PIL import Image

from govern.kernel.errors import InputError
from govern.texts.files import read_layout
from govern.texts.pdf_lines import Line, with_raised_signs
from govern.texts.pdf_pages import draw_pages
from tests.support.documents import pdf

pytestmark = pytest.mark.ci


def test_lines_become_paragraphs_that_know_their_page():
    layout = read_layout(pdf(["1. Fees", "The board agreed to raise", "the fee."], [], ["Ana pays."]))
    pieces = [(piece.words, piece.page) for piece in layout.pieces]
    assert pieces == [("Fees", 1), ("The board agreed to raise the fee.", 1), ("Ana pays.", 3)]


def test_pages_without_text_are_accepted():
    layout = read_layout(pdf([], []))
    assert (layout.pages, layout.pieces, layout.has_unseen) == (2, (), False)


def test_a_page_is_always_drawn_alike():
    content = pdf(["Fees"], ["Fair"])
    second, first = draw_pages(content, [2, 1])
    assert draw_pages(content, [1]) == [first] != [second]


@pytest.mark.parametrize(("size", "pixels"), [("595 842", (1240, 1755)), ("3 900000", (1, 2480))])
def test_pictures_are_bounded(size, pixels):
    [drawn] = draw_pages(pdf([], size=size), [1])
    picture = Image.open(io.BytesIO(drawn))
    assert (picture.format, picture.size) == ("JPEG", pixels)


@pytest.mark.parametrize("number", [0, 2])
def test_a_missing_page_is_refused(number):
    with pytest.raises(InputError):
        draw_pages(pdf([]), [number])


@pytest.mark.parametrize(
    ("sign", "rest", "joined"),
    [
        ("2", "each", "Rooms of 9 m² each"),
        ("1", ", or more", "Rooms of 9 m [1], or more"),
        ("º", ".", "Rooms of 9 mº."),
    ],
)
def test_a_raised_sign_stays_in_its_line(sign, rest, joined):
    first = Line("Rooms of 9 m", top=700, bottom=700, size=11, is_bold=False, block=0, role="", depth=0)
    raised = replace(first, words=sign, top=704, bottom=704, size=7)
    below = replace(first, words="Fees", top=686, bottom=686)
    lines = with_raised_signs([first, raised, replace(first, words=rest), below], {"1": "Without the bath."})
    assert lines == [replace(first, words=joined), below]
