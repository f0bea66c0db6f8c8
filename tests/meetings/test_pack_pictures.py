"""A paper looks in the pack as it looks alone, or is named with its link: compared as pictures."""

import struct
import zlib
from datetime import timedelta
from io import BytesIO

import pytest
from PIL import Image, ImageChops, ImageFilter, ImageOps
from pypdf import PdfReader
from pypdfium2 import PdfDocument

from govern.kernel import clock
from govern.meetings.queries.meetings import list_items
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.jobs.actions.queue import run_chains
from tests.support import meetings as material

pytestmark = pytest.mark.ci

WORDS = "BT /F 40 Tf 60 700 Td (Complaint) Tj 0 -60 Td (Patient: Jane Example) Tj ET"
FRAME = "0 0 1 RG 8 w 24 24 547 794 re S"
"""Blue, around every page: by it the paper is found and measured in the pack."""
BOX = "<</Subtype/Square/F 4/Rect[210 625 480 680]/IC[0 0 0]/AP<</N 6 0 R>>>>"
STAMP = "<</Subtype/Stamp/F 4/Rect[60 500 400 560]/AP<</N 7 0 R>>>>"
FIELD = "<</Type/Annot/Subtype/Widget/FT/Tx/T(amount)/V(EUR 48,000)/F 4/DA(/F 40 Tf 0 g)/Rect[60 400 500 460]>>"
LINK = "<</Subtype/Link/Rect[60 690 260 740]/Border[0 0 0]/A<</S/URI/URI(https://example.org/offer)>>>>"
FORM = "/AcroForm<</Fields[8 0 R]/DA(/F 40 Tf 0 g)/DR<</Font<</F 3 0 R>>>>{}>>"
HIDDEN = f"{WORDS} /OC /L BDC BT /F 40 Tf 60 300 Td (INTERNAL: 9,000) Tj ET EMC"


def stream(content, about=""):
    return f"<<{about}/Length {len(content)}>>stream\n{content}\nendstream"


def pdf(content=WORDS, *, page="", notes="", catalogue=""):
    """One page, written by hand as no library would."""
    resources = "/Resources<</Font<</F 3 0 R>>/Properties<</L 9 0 R>>>>"
    objects = [
        f"<</Type/Catalog/Pages 2 0 R{catalogue}>>",
        "<</Type/Pages/Count 1/Kids[4 0 R]/MediaBox[0 0 595 842]>>",
        "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
        f"<</Type/Page/Parent 2 0 R/Contents 5 0 R{resources}/Annots[{notes}]{page}>>",
        stream(f"q {FRAME} Q {content}"),
        stream("0 g 0 0 10 10 re f", "/Subtype/Form/BBox[0 0 10 10]"),
        stream("1 0 0 rg BT /F 40 Tf 5 9 Td (WITHDRAWN) Tj ET", f"/Subtype/Form/BBox[0 0 300 50]{resources}"),
        FIELD,
        "<</Type/OCG/Name(Notes)>>",
    ]
    text, places = "%PDF-1.6\n", ""
    for number, body in enumerate(objects, 1):
        places += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{body}\nendobj\n"
    end = f"trailer<</Size 10/Root 1 0 R>>\nstartxref\n{len(text)}\n%%EOF"
    return f"{text}xref\n0 10\n0000000000 65535 f \n{places}{end}".encode()


def drawn(document, number=0):
    """The page as a reader sees it."""
    document.init_forms()
    return document[number].render(scale=1.5).to_pil()


def saved(picture, kind, **how):
    out = BytesIO()
    picture.save(out, kind, **how)
    return out.getvalue()


def huge_png(side=14_000):
    """It says that it is so large; nobody gets as far as its pixels."""
    small = saved(Image.new("RGB", (1, 1)), "PNG")
    head = b"IHDR" + struct.pack(">II", side, side) + small[24:29]
    return small[:12] + head + struct.pack(">I", zlib.crc32(head)) + small[33:]


def inside_frame(picture):
    """What stands in the blue frame, at one size, and whether the frame is wider than high."""
    red, _green, blue = picture.convert("RGB").split()
    found = picture.crop(ImageChops.subtract(blue, red).point(lambda more: 255 * (more > 150)).getbbox())
    return found.convert("RGB").resize((150, 150)).filter(ImageFilter.BoxBlur(1)), found.width > found.height


def look_alike(one, other):
    (first, wide), (second, also_wide) = inside_frame(one), inside_frame(other)
    return wide == also_wide and ImageChops.difference(first, second).convert("L").getextrema()[1] < 40


@pytest.fixture
def pack_of(lite_app):
    """Makes the pack of a meeting with these papers; they begin on its second page."""

    def make(papers):
        with clock.frozen_at(material.START + timedelta(minutes=5)):
            house = material.found()
            key = material.hold(house).id
            files = [Upload(name, content) for name, content in papers.items()]
            assert add_papers(house["staff"], find_place("agenda_item", list_items(key)[0].id), files).refused == []
            client = lite_app.test_client().as_user(house.people["petra"], "staff")
            client.post(f"/meetings/{key}/pack")
            run_chains()
            return client.get(f"/meetings/{key}/papers.pdf").data

    return make


@pytest.mark.slow
def test_every_paper_looks_in_the_pack_as_it_looks_alone(pack_of):
    plain = {
        "plain": pdf(notes=LINK),
        "upside down": pdf(page="/Rotate 180"),
        "turned and cropped": pdf(page="/Rotate 270/CropBox[10 10 590 830]"),
        "all layers on": pdf(HIDDEN, catalogue="/OCProperties<</OCGs[9 0 R]/D<</OFF[]>>>>"),
    }
    covered = {
        "turned scan": pdf(page="/Rotate 90", notes=BOX + STAMP + LINK),
        "upright scan": pdf(notes=BOX + STAMP),
        "box without a look": pdf(notes=BOX.replace("/AP<</N 6 0 R>>", "")),
        "hidden layer": pdf(HIDDEN, catalogue="/OCProperties<</OCGs[9 0 R]/D<</OFF[9 0 R]>>>>"),
        "all layers off": pdf(HIDDEN, catalogue="/OCProperties<</OCGs[9 0 R]/D<</BaseState/OFF>>>>"),
        "filled form": pdf(notes="8 0 R", catalogue=FORM.format("/NeedAppearances true")),
        "field without a look": pdf(notes="8 0 R", catalogue=FORM.format("")),
        "cropped beyond its edge": pdf(f"{WORDS} 600 0 200 842 re f", page="/CropBox[0 0 900 842]"),
    }
    alone = {name: drawn(PdfDocument(content)) for name, content in (plain | covered).items()}
    photo, sideways = alone["upright scan"], Image.Exif()
    sideways[0x0112] = 6
    clear = photo.convert("RGBA")
    clear.paste((0, 0, 0, 0), (100, 700, 700, 1100))
    pictures = {
        "photo": saved(photo.rotate(90, expand=True), "JPEG", exif=sideways),
        "large": saved(ImageOps.scale(photo, 2), "PNG", compress_level=1),
        "transparent": saved(clear, "PNG"),
    }
    alone |= dict.fromkeys(pictures, photo)
    pack = pack_of(plain | covered | pictures)
    shown = PdfDocument(pack)
    assert [name for at, name in enumerate(alone, 1) if not look_alike(alone[name], drawn(shown, at))] == []
    for name in ("upright scan", "filled form", "field without a look", "all layers on"):
        assert not look_alike(alone[name], alone["plain"]), "the comparison sees what was lost or uncovered"
    pages = dict(zip(alone, PdfReader(BytesIO(pack)).pages[1:], strict=True))
    assert [name for name, page in pages.items() if "Jane" in page.extract_text()] == list(plain), "found by a search"
    for name in ("plain", "turned scan"):
        assert [note.get_object()["/A"]["/URI"] for note in pages[name]["/Annots"]] == ["https://example.org/offer"]


@pytest.mark.slow
def test_what_cannot_be_drawn_is_named_with_its_link_and_costs_no_other_paper(pack_of):
    papers = {
        "huge.png": huge_png(),
        "cut.jpg": saved(Image.effect_noise((300, 300), 50), "JPEG")[:2000],
        "acrobat.pdf": pdf(catalogue="/NeedsRendering true"),
        "typed on.pdf": pdf(notes="<</Subtype/FreeText/Rect[60 500 400 560]/Contents(WITHDRAWN)>>"),
    }
    *named, last = PdfReader(BytesIO(pack_of(papers | {"sound.pdf": pdf()}))).pages[1:]
    for key, (name, page) in enumerate(zip(papers, named, strict=True), 1):
        assert name in " ".join(page.extract_text().split())
        assert page["/Annots"][0].get_object()["/A"]["/URI"].endswith(f"/papers/{key}")
    assert "Complaint" in last.extract_text()
