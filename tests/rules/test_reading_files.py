"""A PDF gives the paragraphs of its source, and a file beyond a limit is refused at once, for the true cause."""

import io
import json
import resource
import time
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from click.testing import CliRunner

from govern.cli.comparing import compare
from govern.kernel.errors import InputError
from govern.standards.rules.reading import LONGEST, read_standard
from govern.texts.files import read_file

SENTENCE = "Each hotel must keep the keys of its guests in a safe. "


def _pdf(*pages, tags=()):
    """A PDF of pages of (height, size, words). ``tags`` has (role, indexes of lines) for the first page."""
    objects = {3: "<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>"}
    for number, lines in enumerate(pages):
        drawn = ""
        for index, (height, size, words) in enumerate(lines):
            drawn += f"/P <</MCID {index}>> BDC BT /F {size} Tf 50 {height} Td ({words}) Tj ET EMC\n"
        objects[100 + 2 * number] = (
            f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Resources<</Font<</F 3 0 R>>>>"
            f"/StructParents {number}/Contents {101 + 2 * number} 0 R>>"
        )
        objects[101 + 2 * number] = f"<</Length {len(drawn)}>>stream\n{drawn}endstream"
    kids = " ".join(f"{100 + 2 * number} 0 R" for number in range(len(pages)))
    objects[2] = f"<</Type/Pages/Count {len(pages)}/Kids[{kids}]>>"
    objects[1] = f"<</Type/Catalog/Pages 2 0 R{'/MarkInfo<</Marked true>>/StructTreeRoot 4 0 R' if tags else ''}>>"
    parents = ""
    for number, (role, indexes) in enumerate(tags, 10):
        objects[number] = f"<</Type/StructElem/S/{role}/P 4 0 R/Pg 100 0 R/K[{' '.join(map(str, indexes))}]>>"
        parents += f"{number} 0 R " * len(indexes)
    elements = " ".join(f"{number} 0 R" for number in range(10, 10 + len(tags)))
    objects[4] = f"<</Type/StructTreeRoot/K[{elements}]/ParentTree<</Nums[0[{parents}]]>>>>"
    body = "".join(f"{number} 0 obj\n{content}\nendobj\n" for number, content in sorted(objects.items()))
    return f"%PDF-1.7\n{body}trailer<</Root 1 0 R>>\n%%EOF".encode("cp1252")


def _passages(content):
    return [(each["code"], each["text"]) for each in read_standard(read_file(content)).passages]


def test_tags_tell_paragraphs_apart_where_the_layout_does_not():
    words = ["Rooms", "Staff must air each room.", "They must note it.", "Guests should lock the door."]
    lines = [(800 - 14 * index, 12, line) for index, line in enumerate(words)]
    text = read_file(_pdf(lines, tags=[("H1", [0]), ("P", [1, 2]), ("P", [3])])).text
    assert text.split("\n\n") == ["## Rooms", "Staff must air each room. They must note it.", words[3]]


def test_a_footnote_follows_the_text_and_shifts_no_code():
    first = [(800, 12, "Artigo 2.ª"), (780, 12, "1. São vícios:"), (766, 12, "a. mentir;"), (752, 12, "b. furtar;")]
    note = [(60, 8, "1 Ver a lei."), (50, 8, "2 Idem.")]
    found = _passages(_pdf([*first, *note], [(800, 12, "c. insultar.")]))
    assert found[0] == ("2.1", "São vícios: a. mentir; b. furtar; c. insultar.")
    assert [text for _code, text in found[1:]] == ["[1] Ver a lei.", "[2] Idem."]


@pytest.mark.parametrize(("days", "changed"), [("two", 0), ("ten", 1)])
def test_a_pdf_is_compared_with_its_source(tmp_path, days, changed):
    halves = ["Each hotel must keep a room on the ground floor free for guests who come", "from a clinic, for %s days."]
    source = tmp_path / "lodging.txt"
    source.write_text(f"# Lodging\n\n## 1. Rooms\n\n{' '.join(halves) % 'two'}\n\nIt must say so.", encoding="utf-8")
    words = ["Lodging", "1. Rooms", halves[0], halves[1] % days, "It must say so."]
    printed = tmp_path / "lodging.pdf"
    printed.write_bytes(_pdf([(800 - 14 * index, 12, line) for index, line in enumerate(words)]))
    found = json.loads(CliRunner().invoke(compare, [str(source), str(printed), "--json"]).stdout)
    assert (len(found["changed"]), found["added"], found["removed"]) == (changed, [], [])


def _word(paragraphs, words):
    out = io.BytesIO()
    with ZipFile(out, "w", ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", f"<document>{f'<p><r><t>{words}</t></r></p>' * paragraphs}</document>")
    return out.getvalue()


def _processor_time():
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


@pytest.mark.parametrize(
    ("make", "cause"),
    [
        (lambda: _word(80_000, SENTENCE), "characters"),
        (lambda: _word(80_000, "a"), "paragraphs"),
        (lambda: _pdf(*[[(800 - 7 * line, 6, f"{line} {SENTENCE * 3}") for line in range(100)]] * 100), "characters"),
        (lambda: SENTENCE.encode() * 70_000, "characters"),
        (lambda: b"Keys.\n" * 20_000, "lines"),
        (lambda: b"Keys are kept.\n\n" * 6000, "paragraphs"),
        (
            lambda: b"Staff must " + b"wash and " * 2000 + b"dry:\n\n" + b"- hands\n" * 4000,
            "the opening words",
        ),
    ],
)
def test_a_file_beyond_a_limit_is_refused_within_two_seconds_for_the_true_cause(make, cause):
    content = make()
    began = _processor_time()
    with pytest.raises(InputError, match=cause):
        read_standard(read_file(content, LONGEST)).check()
    assert _processor_time() - began < 2


def test_a_time_out_is_called_one(monkeypatch):
    monkeypatch.setattr("govern.texts.pdf.MOST_SECONDS", 0)
    with pytest.raises(InputError, match="seconds"):
        read_file(_pdf([(800, 12, SENTENCE)]))


@pytest.mark.sweep
def test_statutes_of_a_hundred_pages_go_in():
    pages = [[(800 - 14 * line, 9, f"{page}.{line} {SENTENCE * 2}") for line in range(1, 31)] for page in range(1, 101)]
    read = read_standard(read_file(_pdf(*pages), LONGEST))
    assert (read.refused, len(read.passages)) == ([], 3000)


@pytest.mark.parametrize(
    ("head", "tail", "word", "is_guessed"),
    [
        ("hos", "pital", "hospital", False),
        ("hand", "over", "hand-over", False),
        ("accom", "modation", "accommodation", True),
        ("step", "free", "step-free", True),
        ("night", "nurse", "night-nurse", True),
        ("obriga", "se", "obriga-se", True),
        ("pre", "and", "pre- and", True),
    ],
)
def test_a_word_that_is_broken_at_the_end_of_a_line_is_mended(head, tail, word, is_guessed):
    start = "At night the hospital nurse signs the hand-over for"
    lines = [f"{start} {head}-", f"{tail} care."]
    pdf = _pdf([(700, 11, lines[0]), (686, 11, lines[1])])
    for brought in (read_file(pdf), "\n".join(lines)):
        reading = read_standard(brought)
        assert [passage["text"] for passage in reading.passages] == [f"{start} {word} care."]
        assert [aside.words for aside in reading.asides] == [word] * is_guessed


def test_a_long_text_that_breaks_no_syllables_keeps_its_hyphens():
    filler = " ".join(f"word{number}" for number in range(200))
    assert "decision-making" in read_standard(f"See {filler} on decision-\nmaking.").text


@pytest.mark.parametrize(
    ("name", "frame", "paragraph"),
    [
        ("word/document.xml", "<document><tbl><tr><tc>{}</tc></tr></tbl></document>", "<p><r><t>{}</t></r></p>"),
        (
            "content.xml",
            "<d><body><text><table><table-row><table-cell>{}</table-cell></table-row></table></text></body></d>",
            "<p>{}</p>",
        ),
    ],
)
def test_a_table_of_one_column_is_only_a_frame(name, frame, paragraph):
    articles = ["Article 1. The door is locked.", "Article 2. No key is lent."]
    file = io.BytesIO()
    with ZipFile(file, "w") as archive:
        archive.writestr(name, frame.format("".join(map(paragraph.format, articles))))
    assert read_file(file.getvalue()).text.split("\n\n") == articles


def test_left_and_right_pages_may_have_different_headers():
    pages = []
    for page in range(6):
        header = f"Ward rules | {page + 11}" if page % 2 else "Harbour Health"
        pages.append([(820, 12, header), (700, 12, f"{page + 1}. {SENTENCE}")])
    text, asides = read_file(_pdf(*pages))
    assert text.split("\n") == [f"{number}. {SENTENCE.strip()}" for number in range(1, 7)]
    assert {words for _why, words in asides} == {"Harbour Health", *(f"Ward rules | {page}" for page in (12, 14, 16))}


def test_a_title_that_begins_two_pages_of_many_is_no_header():
    titles = ["Proof", "Rooms", "Proof", "Meals", "Staff"]
    text, asides = read_file(_pdf(*([(800, 12, title), (700, 12, SENTENCE)] for title in titles)))
    assert (text.count("Proof"), asides) == (2, ())


def test_contents_without_dots_are_left_out_and_headings_drawn_last_keep_their_place():
    titles = ["Capítulo I Altas", "Capítulo II Camas", "Capítulo III Quejas"]
    contents = [(800, 12, "Índice"), *((780 - 20 * at, 12, f"{title} 2") for at, title in enumerate(titles))]
    articles = [(700 - 100 * at, 12, f"Artículo {at + 1}. Cada hotel debe cumplir.") for at in range(3)]
    chapters = [(740 - 100 * at, 16, title) for at, title in enumerate(titles)]
    reading = read_standard(read_file(_pdf(contents, articles + chapters)))
    assert [block.text for block in reading.blocks[::2]] == titles
    assert [block.point.code for block in reading.blocks[1::2]] == ["1", "2", "3"]
    assert [words for _why, words in reading.asides] == [words for _height, _size, words in contents]


def test_the_mark_of_a_footnote_does_not_stick_to_its_word():
    raised = ") Tj /F 8 Tf 3 Ts (1) Tj /F 12 Tf 0 Ts ("
    content = _pdf([(800, 12, f"Each hotel must keep records{raised} for form B1."), (60, 8, "1 On paper.")])
    assert read_file(content).text == "Each hotel must keep records [1] for form B1.\n\n[1] On paper."


def test_a_broken_word_is_mended_beside_a_turkish_capital():
    [block] = read_standard("İdare belgeyi sakla-\nmak zorundadır.").blocks
    assert block.text == "İdare belgeyi saklamak zorundadır."
