"""What the one check finds in a file beyond its pages, and what it lets pass."""

from io import BytesIO

import pytest
from pypdf import PdfWriter
from pypdf.annotations import FreeText, Highlight, Link, Rectangle
from pypdf.generic import ArrayObject, NameObject, TextStringObject

from govern.texts._findings import Kind
from govern.texts._unseen import find_unseen
from tests.support.documents import BLACK_BAR, pdf, with_annotation
from tests.support.word_files import line, word

pytestmark = pytest.mark.ci

LINE = ["Greta Wendelin pays within 30 days."]
SPOT = (48, 796, 122, 811)
PICTURE = "q {} cm BI /W 1 /H 1 /CS /G /BPC 8 /F /AHx ID {}> EI Q "
SCAN = PICTURE.format("595 0 0 842 0 0", "F0")
LAYER = "<</Type/OCG/Name(Fallback)>>"


def note(subtype, words=""):
    made = Rectangle(rect=SPOT)
    made[NameObject("/Subtype")] = NameObject(subtype)
    made[NameObject("/Contents")] = TextStringObject(words)
    return made


def with_file(name):
    writer = PdfWriter(clone_from=BytesIO(pdf(LINE)))
    writer.add_attachment(name, b"90,000")
    file = BytesIO()
    writer.write(file)
    return file.getvalue()


def edited(old, new):
    """The PDF as an editor saves it: the changed page is added to the end of the file."""
    whole = BytesIO()
    PdfWriter(clone_from=BytesIO(pdf(LINE))).write(whole)
    writer = PdfWriter(whole, incremental=True)
    drawn = writer.pages[0]["/Contents"]
    drawn.set_data(drawn.get_data().replace(old, new))
    file = BytesIO()
    writer.write(file)
    assert file.getvalue().count(b"%%EOF") == 2
    return file.getvalue()


def text_at(height, words):
    return f"BT /F 10 Tf 100 {height} Td ({words}) Tj ET "


@pytest.mark.parametrize(
    ("content", "kind", "words"),
    [
        (with_annotation(pdf([]), FreeText(text="90", rect=SPOT)), Kind.TEXT_BOX, "90"),
        (with_annotation(pdf([]), note("/Square", "Too high")), Kind.COMMENT, "Too high"),
        (with_annotation(pdf(LINE), note("/Redact")), Kind.COVERED, "Greta Wendelin"),
        (pdf(LINE, over=BLACK_BAR), Kind.COVERED, "Greta Wendelin"),
        (pdf(LINE, under=BLACK_BAR), Kind.COVERED, "Greta Wendelin"),
        (pdf(LINE, over="86.3 796 35 15 re f "), Kind.COVERED, "endelin"),
        (pdf(LINE, under=SCAN + "3 Tr ", over=BLACK_BAR), Kind.COVERED, "Greta Wendelin"),
        (pdf([], over=text_at(400, "30") + "1 g 99 398 14 12 re f 0 g " + text_at(400, "45")), Kind.COVERED, "30"),
        (pdf([], over="1 g " + text_at(400, "We would pay more")), Kind.COVERED, "We would pay more"),
        (pdf([], catalog=f"/OCProperties<</OCGs[{LAYER}]/D<</OFF[{LAYER}]>>>>"), Kind.LAYER, "Fallback"),
        (edited(b"Greta Wendelin", b"A patient"), Kind.DELETED, "Greta Wendelin"),
        (with_file("offer.xlsx"), Kind.FILE, "offer.xlsx"),
        (word(line("We met.") + line("Greta", look='<highlight val="black"/>')), Kind.MARKUP, "Greta"),
    ],
    ids=[
        "typed",
        "box",
        "redaction",
        "bar",
        "highlight",
        "initial",
        "scan",
        "overwritten",
        "white",
        "layer",
        "deleted",
        "file",
        "word",
    ],
)
def test_what_the_pages_do_not_show_is_found(content, kind, words):
    assert (kind, words) in [(found.kind, found.words) for found in find_unseen(content)]


def test_links_signatures_highlights_and_shaded_tables_pass():
    shaded = "0.8 g 40 790 400 30 re f 0 g 90 390 200 30 re f 1 g " + text_at(400, "White on a black heading") + "0 g "
    content = pdf(LINE, under=shaded)
    highlight = Highlight(rect=SPOT, quad_points=ArrayObject())
    for annotation in (Link(rect=SPOT, url="https://example.org"), note("/Stamp", "Approved"), note("/Ink"), highlight):
        content = with_annotation(content, annotation)
    assert find_unseen(content) == []


def test_a_revision_that_takes_no_word_away_passes():
    assert find_unseen(edited(b"days.", b"days. Signed.")) == []


@pytest.mark.parametrize("scan", [{"under": SCAN + "3 Tr "}, {"over": SCAN}], ids=["invisible", "under the picture"])
def test_the_recognised_words_of_a_scan_pass(scan):
    assert find_unseen(pdf(LINE * 40, **scan)) == []
