"""What authors bring is read into clauses with every word, and no level says the opposite of its words."""

import io
import random
import re
import time
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from pypdf import PdfWriter

from govern.kernel.errors import InputError
from govern.standards.rules import blocks
from govern.standards.rules.audiences import EVERY_MEMBER, NOBODY
from govern.standards.rules.blocks import read_blocks, write_blocks
from govern.standards.rules.changes import list_changes, lost_references
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.faults import turned_round
from govern.standards.rules.levels import Level
from govern.standards.rules.reading import read_standard
from govern.texts import plain
from govern.texts.asides import Why
from govern.texts.files import read_file
from tests.support.selection import examples
from tests.support.standards import confirmed

FILES = Path(__file__).parents[1] / "standards" / "files"
"""Our own texts, saved by LibreOffice."""
SAYINGS = {
    Level.MUST: ["Members must", "Each clinic SHALL", "Staff are required to", "O associado deve", "Os sócios têm de"],
    Level.MUST_NOT: [
        "Members MUST NOT",
        "A clinic of class 2 may not",
        "No member shall",
        "Staff shall, in any case, never",
        "Members mustn't",
        "Members **must** *not*",
        "Under no circumstances may a hotel",
        "A clinic may, under no circumstances,",
        "Clinics cannot",
        "It is forbidden to",
        "O associado NÃO PODE",
        "Nenhum associado deve",
        "É proibido",
        "Não é permitido",
    ],
    Level.SHOULD: ["Members should", "It is recommended to", "Recomenda-se"],
    Level.SHOULD_NOT: ["Members SHOULD NOT", "No hotel should", "Não se recomenda"],
    Level.MAY: ["A member may", "Hotels are not required to", "O associado pode", "O sócio não é obrigado a"],
}


def _levels(text):
    return [(each.code, each.nearest_level) for each in read_clauses(confirmed(read_standard(text).text))]


def _words(text):
    return re.findall(r"\w+", text)


def _standard(chance):
    """A text in one of many layouts, and the level of each sentence by the word that only it has."""
    lines, meant = ["Our Standard"], {}

    def deed(level):
        meant[word := f"deed{len(meant)}x"] = level
        filler = chance.choices(
            ["the", "log", "of 14 days", "(all)", "[restates: X]", "Proof: it", "a | b", "> 3"], k=6
        )
        return f"keep {word} {' '.join(filler)} safe"

    for chapter in range(1, chance.randint(2, 5)):
        lines += chance.choice([[f"## {chapter}. Care"], [f"{chapter}. Care"], [f"Artigo {chapter}.º", "Alta"], []])
        for point in range(1, chance.randint(2, 5)):
            level = chance.choice(list(SAYINGS))
            saying, shape = chance.choice(SAYINGS[level]), chance.random()
            if shape < 0.3:
                markers = chance.choice(["a) b) c)", "(i) (ii) (iii)", "- - -", "1. 2. 3."]).split()
                lines += [f"{saying}:", *(f"{marker} {deed(level)};" for marker in markers)]
                lines[-1] = lines[-1][:-1] + "."
            elif shape < 0.9:
                marker = chance.choice([f"{chapter}.{point} ", f"{point} - ", f"{point}.\t", "* ", ""])
                lines.append(f"{marker}{saying} {deed(level)}.")
            else:
                lines.append(chance.choice(["This explains it.", "NOTE", "ASIDE comment", "Page 1 of 2", "> quoted"]))
    if chance.random() < 0.3:
        lines = [re.sub(r" (?=safe|the |log )", "\n", line, count=1) for line in lines]
    return chance.choice(["\n", "\n\n", "\r\n"]).join(lines), meant


@pytest.mark.slow
def test_every_word_stands_in_the_draft_in_its_order_and_each_clause_says_its_own_level():
    for seed in range(examples(250)):
        chance = random.Random(seed)  # noqa: S311 - the same cases in every run
        text, meant = _standard(chance)
        read = read_standard(text)
        assert {words for _why, words in read.asides} <= {"Page 1 of 2"}, seed
        brought, found = _words(text.replace("Page 1 of 2", "")), read_blocks(read.text)
        assert _words(" ".join(each.text for each in found)) == brought, seed
        for word, level in meant.items():
            (block,) = (each for each in read_blocks(confirmed(read.text)) if word in each.text)
            clause = block.clause
            assert clause.level.is_binding or not level.is_binding, (seed, clause)
            assert any(plain(saying) in clause.words for saying in SAYINGS[level]), (seed, clause)


@pytest.mark.parametrize(
    ("text", "levels"),
    [
        ("## 3. Ads\n\nMembers MUST NOT:\n\na) lie;\nb) pay.", [("3", "MUST NOT")]),
        ("## Members must not\n\n- lie\n- pay", [("C-01", "MUST NOT"), ("C-02", "MUST NOT")]),
        ("4.2 A member MAY keep paper. It is REQUIRED to be locked away.", [("4.2", "MUST")]),
        (
            "Members must not:\n\nLie.\n\nPay.\n\nStaff must wash.",
            [("C-01", "MUST NOT"), ("C-02", "MUST")],
        ),
        ("It began in May 2026.\n\nNo later than day 3, staff shall call.", [("C-01", "MUST"), ("C-02", "MUST")]),
        ("Artigo 2.º\nAlta\n1 - O sócio deve ligar.\n2 - Não deve cobrar.", [("2.1", "MUST"), ("2.2", "MUST NOT")]),
        ("1. O associado entrega a nota.\n2. O hotel guarda a chave.", [("1", "MUST"), ("2", "MUST")]),
        (
            "# 2. Key\n\nAll shall:\n\na. Lock, if:\n    1. Is late,\n    2. Is empty, and\n    3. Is safe;\nb. Ask.",
            [("2", "MUST")],
        ),
        ("C-1 MUST NOT pay a commission.", [("C-1", "MUST NOT")]),
    ],
)
def test_levels_and_codes_are_proposed(text, levels):
    assert _levels(text) == levels


def test_the_foot_of_a_page_a_heading_and_a_table_are_no_words_of_a_clause():
    read = read_standard(
        "1. Consent\n1.1 The clinic shall wait between the first visit and any\ncosmetic surgery for at least\n\n"
        "Safety Standard - Page 1 of 2\n\n14 days.\n2. Discharge\n2.1 It should call.\nClass\tNights\n2\t3\n"
    )
    assert [each.words[-14:] for each in read_clauses(confirmed(read.text))[:2]] == ["least 14 days.", "t should call."]
    assert read.asides == [(Why.MARGIN, "Safety Standard - Page 1 of 2")]


def test_word_gives_its_automatic_numbers_and_names_what_was_tracked():
    read = read_standard(read_file((FILES / "recovery.docx").read_bytes()))
    clauses = read_clauses(confirmed(read.text, {6: NOBODY, 7: NOBODY}))
    assert [(each.code, each.nearest_level, each.words) for each in clauses] == [
        ("1.1", "MUST", "The clinic shall answer within 14 days. [1]"),
        ("1.2", "MUST NOT", "The clinic must not: (a) take a deposit; (b) advertise: (i) results, (ii) prices."),
        ("2.1", "SHOULD", "The clinic should call the patient."),
        ("3.1", "MUST", "Rooms must have a bell."),
        ("3.2", "MAY", "Guests may bring a helper."),
    ]
    assert {"Article 2 Discharge", "[1] Calendar days."} <= {each.text for each in read.blocks}
    assert "| 2 | 3 |" in read.text
    assert blocks.read_asides(read.text) == [
        (Why.DELETED, "30"),
        (Why.INSERTED, "14"),
        (Why.COMMENT, "On which day?"),
        (Why.MARGIN, "Recovery Standard, sheet 2"),
    ]


def _packed(parts):
    out = io.BytesIO()
    with ZipFile(out, "w", ZIP_DEFLATED) as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return out.getvalue()


@pytest.mark.parametrize(
    ("look", "read"),
    [('vertAlign val="superscript"', "10³"), ('position val="8"', "10³"), ('vertAlign val="subscript"', "10₃")],
)
def test_a_raised_figure_makes_no_other_number(look, read):
    runs = f"<r><t>Water must have fewer than 10</t></r><r><rPr><{look}/></rPr><t>3</t></r>"
    assert read_file(_packed({"word/document.xml": f"<document><p>{runs}</p></document>"})).text.endswith(read)


@pytest.mark.parametrize(
    "narrowing", ["This does not apply to small ones.", "2. O disposto no número anterior não se aplica aos pequenos."]
)
def test_an_exception_below_a_clause_stays_with_it(narrowing):
    first, second = read_clauses(
        confirmed(read_standard(f"1. Hotels must have a nurse.\n\n{narrowing}\n\n3. All must call.").text)
    )
    assert (first.words, second.words) == (f"Hotels must have a nurse. {narrowing}", "All must call.")


def _damaged(content, chance):
    at = chance.randrange(len(content))
    return chance.choice([content[:at], content[:at] + chance.randbytes(4) + content[at + 4 :]])


@pytest.mark.slow
def test_damaged_files_are_read_or_refused():
    word, pdf = (FILES / "recovery.docx").read_bytes(), (FILES / "acolhimento.pdf").read_bytes()
    with ZipFile(io.BytesIO(word)) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    chance, refused = random.Random(1), 0  # noqa: S311 - the same cases in every run
    files = [_damaged(word, chance) for _ in range(60)] + [_damaged(pdf, chance) for _ in range(3)]
    for _ in range(60):
        name = chance.choice(["word/document.xml", "word/numbering.xml", "word/styles.xml"])
        odd = [b'"-1"', b'"99999999999"', b'"x"', b'""', b'"8"']
        xml = re.sub(
            rb'"\d+"', lambda it, odd=odd: chance.choice(odd) if chance.random() < 0.05 else it[0], parts[name]
        )
        files.append(_packed(parts | {name: xml}))
    for content in files:
        try:
            read_standard(read_file(content))
        except InputError:
            refused += 1
    assert 30 < refused < len(files)


def _pages(number):
    writer, out = PdfWriter(), io.BytesIO()
    for _ in range(number):
        writer.add_blank_page(100, 100)
    writer.write(out)
    return out.getvalue()


@pytest.mark.parametrize(
    ("make", "told"),
    [
        (lambda: _packed({"word/document.xml": b" " * 17_000_000}), "too large"),
        (lambda: _packed({"word/document.xml": b"<d>" + b"<p/>" * 500_001 + b"</d>"}), "too large"),
        (lambda: _packed({"word/document.xml": b"<tbl>" * 70 + b"</tbl>" * 70}), "inside one another"),
        (lambda: _packed({"word/document.xml": b'<!DOCTYPE d [<!ENTITY e "x">]><d>&e;</d>'}), "damaged"),
        (lambda: _packed({"xl/workbook.xml": b"<w/>"}), "not a Word file"),
        (lambda: b"\xd0\xcf\x11\xe0", "Word file is in an old format"),
        (lambda: _pages(201), "200 pages"),
        (lambda: _pages(1), "only images"),
    ],
)
def test_what_is_beyond_the_limits_is_refused_with_the_reason(make, told):
    with pytest.raises(InputError, match=told):
        read_file(make())


@pytest.mark.parametrize("piece", ["no ", "a\n", "1. a:\n", "Members must:\n- x\n", "nem ", "A b c. ", "| must |\n"])
def test_the_longest_text_is_read_or_refused_within_seconds(piece):
    began = time.process_time()
    read_standard(piece * (99_000 // len(piece)))
    assert time.process_time() - began < 5


EARLIER = (
    "Members MUST NOT:\n\n3.a MUST guarantee the result\n\n## 4\n\n4.1 MAY A member MAY NOT pass a record on.\n\n"
    "C-1 MUST NOT pay\n\nC-2 MUST (HOS) The log is kept. [restates: FLR art. 5]\nProof: the log"
)


def test_a_text_of_an_earlier_version_keeps_levels_and_hashes_and_its_turned_bans_are_named():
    clauses = read_clauses(EARLIER)
    assert [each.level for each in clauses] == ["MUST", "MAY", "MUST", "MUST"]
    assert clauses[3].hash == "6cc5d77130aa19908ba12afb0a060b140525c99a3923277d01a748b0c6494bec"
    assert write_blocks(read_blocks(EARLIER)) == EARLIER
    assert [each.code for each in turned_round(read_blocks(EARLIER))] == ["3.a", "4.1", "C-1"]


def test_a_new_file_keeps_codes_and_sources_of_the_clauses_that_stay():
    earlier = "C-1 MUST (HOS) Staff must keep the log. [restates: FLR art. 5]\nProof: it\n\nC-2 MAY Hotels may ask."
    text = read_standard("Rooms must have a bell, as C-2 says.\n\nStaff must keep the log.").following(earlier).text
    text = confirmed(text, {0: EVERY_MEMBER}, taken={"C-2"})
    new, kept = read_clauses(text)
    assert (new.code, new.bases) == ("C-3", ())
    assert (kept.code, kept.hash, kept.binds, kept.proof) == ("C-1", read_clauses(earlier)[0].hash, ("HOS",), "it")
    changes = list_changes(earlier, text)
    assert [(each.old and each.old.clause.code, each.new and each.new.clause.code) for each in changes] == [
        (None, "C-3"),
        ("C-2", None),
    ]
    assert [(block.clause.code, code) for block, code in lost_references(changes, read_blocks(text))] == [
        ("C-3", "C-2")
    ]


@pytest.mark.parametrize("day", ["1. desember", "17. mai", "31. März", "1. okt", "1. dez."])
@pytest.mark.parametrize("gap", ["\n", "\n\n"])
def test_a_line_break_before_a_date_keeps_the_day_in_its_sentence(day, gap):
    reading = read_standard(f"Regnskapet sendes til styret innen{gap}{day} hvert år.")
    assert [passage["text"] for passage in reading.passages] == [f"Regnskapet sendes til styret innen {day} hvert år."]


@pytest.mark.parametrize("text", ["Sendes innen\n\n1. desember hvert år.", "Reports are due by\n1. May each year."])
def test_a_date_stays_with_the_word_that_leads_to_it(text):
    assert [passage["text"] for passage in read_standard(text).passages] == [" ".join(text.split())]


def test_a_point_that_begins_with_may_is_not_a_date():
    reading = read_standard("Members\n1. may vote\n2. shall pay")
    assert [passage["level"] for passage in reading.passages] == ["MAY", "MUST"]


def test_a_title_with_a_line_below_it_is_a_heading():
    underlined = "Care code\n=========\n\nRooms\n-----\n\nEvery room must have a bell."
    assert (
        read_standard(underlined).text == read_standard("# Care code\n\n## Rooms\n\nEvery room must have a bell.").text
    )


def test_lines_with_tabs_are_a_pasted_table():
    pasted = "Members must keep these times:\n\nCase\tHours\nUrgent\t2\nOther\t48"
    table = "Members must keep these times:\n\n| Case | Hours |\n| --- | --- |\n| Urgent | 2 |\n| Other | 48 |"
    assert read_standard(pasted).text == read_standard(table).text
