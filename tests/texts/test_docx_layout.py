"""A Word file is laid out as written, without what Word does not show."""

import io
from zipfile import ZIP_DEFLATED, ZipFile

import pytest

from govern.kernel.errors import InputError
from govern.texts.files import read_layout
from govern.texts.layout import Layout, Run

HIDDEN = "<rPr><vanish/></rPr>"


def word(body, links="", **parts):
    packed = io.BytesIO()
    with ZipFile(packed, "w", ZIP_DEFLATED) as archive:
        for name, xml in {"document": body, **parts}.items():
            archive.writestr(f"word/{name}.xml", f'<root xmlns="urn:word">{xml}</root>')
        archive.writestr("word/_rels/document.xml.rels", f"<Relationships>{links}</Relationships>")
    return packed.getvalue()


def run(words, look=""):
    return f"<r><rPr>{look}</rPr><t>{words}</t></r>"


def line(words, placing="", look=""):
    return f"<p><pPr>{placing}</pPr>{run(words, look)}</p>"


def row(*cells):
    return "<tr>" + "".join(f"<tc>{cell}</tc>" for cell in cells) + "</tr>"


def box(body):
    return f"<p><r><drawing><txbxContent>{body}</txbxContent></drawing></r></p>"


def test_looks_come_from_styles_and_can_be_switched_off():
    styles = '<style styleId="a"><pPr><jc val="center"/></pPr><rPr><b/><u val="single"/></rPr></style>'
    styles += '<style styleId="b"><name val="heading 1"/><basedOn val="a"/></style>'
    body = line("Fees", '<pStyle val="b"/>', '<u val="none"/><i/><dstrike/>')
    [heading] = read_layout(word(body, styles=styles)).blocks
    assert heading.runs == (Run("Fees", ("bold", "italic", "strike")),)
    assert (heading.rank, heading.align) == (2, "centre")


def test_nested_points_have_the_numbers_that_word_shows():
    numbering = (
        '<abstractNum abstractNumId="1"><lvl ilvl="0"><start val="7"/><lvlText val="27/%1"/></lvl>'
        '<lvl ilvl="1"><numFmt val="lowerLetter"/><lvlText val="(%2)"/><pPr><ind left="1080" hanging="360"/></pPr>'
        '</lvl></abstractNum><num numId="1"><abstractNumId val="1"/></num>'
    )
    point = '<numPr><ilvl val="{}"/><numId val="1"/></numPr>'
    hidden = line("Secret", point.format(0) + HIDDEN, "<vanish/>")
    body = hidden + "".join(line("Fees", point.format(depth)) for depth in (0, 1, 0))
    layout = read_layout(word(body, numbering=numbering))
    assert [(block.marker, block.indent) for block in layout.blocks] == [("27/7", 0), ("(a)", 2), ("27/8", 0)]
    assert [piece.words for piece in layout.pieces] == ["Fees"] * 3


def test_each_way_to_set_a_line_in_gives_the_same_indent():
    body = line("A", '<ind left="720"/>') + line("B", '<ind firstLine="720"/>') + "<p><r><tab/><t>C</t></r></p>"
    assert [block.indent for block in read_layout(word(body)).blocks] == [2, 2, 2]


def test_merged_and_nested_cells_stay_in_their_columns():
    first = row('<tcPr><gridSpan val="2"/><vMerge val="restart"/></tcPr>' + line("Item"), line("Who"))
    second = row('<tcPr><gridSpan val="2"/><vMerge/></tcPr><p/>', f"<tbl>{row(line('Ana'), line('Rui'))}</tbl>")
    layout = read_layout(word(f"<tbl>{first}{second}</tbl>"))
    merged = layout.blocks[0].rows[0].cells[0]
    assert (merged.across, merged.down) == (2, 2)
    assert [piece.cells for piece in layout.pieces] == [("Item", "", "Who"), ("", "", "Ana · Rui"), ("Ana", "Rui")]
    assert Layout.from_text(layout.to_text()) == layout


def test_paragraphs_of_a_cell_are_pieces_under_the_title_of_their_row():
    rows = [row(line(title, look="<b/>") + line("Agreed"), line("Ana", look="<b/>")) for title in ("Fees", "Fair")]
    pieces = read_layout(word(f"<tbl>{''.join(rows)}</tbl>")).pieces
    assert [piece.words for piece in pieces[3:]] == ["Fair Agreed · Ana", "Fair", "Agreed"]
    assert [piece.heading for piece in pieces] == ["Fees"] * 3 + ["Fair"] * 3


def test_boxes_notes_and_margins_are_shown_once():
    body = f"<Choice>{box(line('Box'))}</Choice><Fallback>{box(line('Box'))}</Fallback>"
    body += '<p><r><t>Fees</t><footnoteReference id="4"/><drawing><path><moveTo/></path></drawing></r></p>'
    notes = f'<footnote id="4">{line("Net")}</footnote>'
    layout = read_layout(word(body, footnotes=notes, header1=line("Top"), header2=line("Top"), footer1=line("End")))
    assert layout.words == "Top\nBox\nFees[1]\n[1] Net\nEnd"
    assert layout.has_pictures
    assert not layout.has_unseen


def test_links_show_their_addresses():
    body = f'<p><hyperlink id="r1">{run("Plan")}</hyperlink></p><p><r><fldChar fldCharType="begin"/>'
    body += f'<instrText>HYPERLINK "https://b.example"</instrText></r>{run("Map")}'
    body += '<r><fldChar fldCharType="end"/></r></p>'
    layout = read_layout(word(body, '<Relationship Id="r1" Target="https://a.example"/>'))
    assert layout.words == "Plan (https://a.example)\nMap (https://b.example)"


SECRET = line("Secret", look="<vanish/>")
STYLES = {"styles": f'<style styleId="a">{HIDDEN}</style><style styleId="b"><basedOn val="a"/></style>'}
STYLED_TABLE = f'<tbl><tblPr><tblStyle val="b"/></tblPr>{row(line("Secret"))}</tbl>'
UNSEEN = {
    "run": (SECRET, {}),
    "paragraph style": (line("Secret", '<pStyle val="b"/>'), STYLES),
    "character style": (line("Secret", look='<rStyle val="b"/>'), STYLES),
    "table style": (STYLED_TABLE, STYLES),
    "first row": (
        STYLED_TABLE,
        {"styles": f'<style styleId="b"><tblStylePr type="firstRow">{HIDDEN}</tblStylePr></style>'},
    ),
    "default style": (line("Secret"), {"styles": f'<style type="paragraph" default="1" styleId="a">{HIDDEN}</style>'}),
    "defaults": (line("Secret"), {"styles": f"<docDefaults><rPrDefault>{HIDDEN}</rPrDefault></docDefaults>"}),
    "box": (box(SECRET), {}),
    "header": ("", {"header1": SECRET}),
    "header switched off": (
        '<sectPr><headerReference type="first" id="r1"/></sectPr>',
        {"header1": line("Secret"), "links": '<Relationship Id="r1" Target="header1.xml"/>'},
    ),
    "note": ("", {"endnotes": f"<endnote>{SECRET}</endnote>"}),
    "comment": ("", {"comments": f"<comment>{line('Secret')}</comment>"}),
    "deleted": ("<p><del><r><delText>Secret</delText></r></del></p>", {}),
    "moved": (f"<p><moveFrom>{run('Secret')}</moveFrom></p>", {}),
    "deleted row": (f"<tbl><tr><trPr><del/></trPr><tc>{line('Secret')}</tc></tr></tbl>", {}),
    "changed format": (line("", look="<rPrChange/>"), {}),
}


@pytest.mark.parametrize("kind", UNSEEN)
def test_what_is_unseen_is_reported_and_left_out(kind):
    body, parts = UNSEEN[kind]
    layout = read_layout(word(line("Open", look='<vanish val="0"/>') + body, **parts))
    assert (layout.words, layout.has_unseen) == ("Open", True)


def test_a_hiding_style_that_is_not_used_hides_nothing():
    assert not read_layout(word(line("Open"), **STYLES)).has_unseen


def test_tracked_changes_show_as_accepted():
    layout = read_layout(word(line("Pay ", "<rPr><del/></rPr>") + f"<p><ins>{run('now')}</ins></p>"))
    assert (layout.words, layout.has_unseen) == ("Pay now", True)


@pytest.mark.parametrize(
    ("body", "times", "why"),
    [("<p>", 1, "damaged"), ("<p/>", 1, "empty"), ("<p/>", 10_001, "paragraphs"), (line("a"), 101, "characters")],
)
def test_refusals_name_their_cause(body, times, why):
    with pytest.raises(InputError, match=why):
        read_layout(word(body * times), longest=100)
