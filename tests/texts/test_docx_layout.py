"""A Word file is laid out as written, without what Word does not show."""

import pytest

from govern.kernel.errors import InputError
from govern.texts.files import read_file, read_layout
from govern.texts.layout import UNKNOWN, Layout, Run
from tests.support.word_files import line, row, run, word

HIDDEN = "<rPr><vanish/></rPr>"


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
    skipped = f"<p><pPr>{point.format(0)}{HIDDEN}</pPr></p>"
    deleted = f"<p><pPr>{point.format(0)}<rPr><del/></rPr></pPr></p>"
    body = hidden + skipped + deleted + "".join(line("Fees", point.format(depth)) for depth in (0, 1, 0))
    layout = read_layout(word(body, numbering=numbering))
    assert [(block.marker, block.indent) for block in layout.blocks] == [("27/9", 0), ("(a)", 2), ("27/10", 0)]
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


@pytest.mark.parametrize(
    "body",
    [line(" ", look="<vanish/>"), f"<tbl><tblGrid><tblGridChange/></tblGrid>{row(line('Fees'))}</tbl>"],
    ids=["hidden space", "table from Google Docs"],
)
def test_what_says_nothing_is_not_reported_as_unseen(body):
    assert not read_layout(word(line("Open") + body)).has_unseen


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


HALF = f"<oMath><f><num>{run('1')}</num><den>{run('2')}</den></f></oMath>"


def in_font(words, font):
    return run(words, f'<rFonts ascii="{font}" hAnsi="{font}"/>')


@pytest.mark.parametrize(
    "unknown",
    [
        HALF,
        f"<oMathPara>{HALF}</oMathPara>",
        '<r><object><shape><imagedata/></shape><OLEObject ProgID="Equation.3"/></object></r>',
        r'<fldSimple instr="EQ \f(1,2)"/>',
        r'<r><fldChar fldCharType="begin"/><instrText>EQ \f(1,2)</instrText><fldChar fldCharType="end"/></r>',
        f"<r><ruby><rt>{run('1')}</rt><rubyBase>{run('2')}</rubyBase></ruby></r>",
        f"<novelty>{run('12')}</novelty>",
        '<r><sym font="Wingdings 2" char="F0A3"/></r>',
        '<r><sym font="Symbol" char="F0F2"/></r>',
        in_font("a", "Webdings"),
        run("\uf0a3"),
    ],
)
def test_what_the_reader_does_not_know_gets_a_placeholder(unknown):
    content = word(f"<p>{run('Pay ')}{unknown}{run(' of it')}</p>")
    layout = read_layout(content)
    assert (layout.words, layout.has_unknown) == (f"Pay {UNKNOWN} of it", True)
    assert read_file(content).text == layout.words


def test_an_equation_between_paragraphs_gets_a_placeholder():
    assert read_layout(word(f"{line('Pay')}<oMathPara>{HALF}</oMathPara>")).words == f"Pay\n{UNKNOWN}"


@pytest.mark.parametrize(
    ("stored", "shown"),
    [
        (in_font("£ 5 m", "Symbol"), "≤ 5 µ"),
        (in_font("\uf0a3", "Symbol"), "≤"),
        (in_font("£ 5 m", "Segoe UI Symbol"), "£ 5 m"),
        (run("ü", '<rStyle val="signs"/>'), "✓"),
        (run("m", '<rStyle val="signs"/><rFonts asciiTheme="minorHAnsi"/>'), "m"),
        ('<r><sym font="Wingdings" char="F0FC"/><sym font="Wingdings" char="F0FB"/></r>', "✓✗"),
        (
            f"<smartTag><sdt><sdtPr><alias>Name</alias></sdtPr><sdtContent>{run('Ana')}</sdtContent></sdt></smartTag>",
            "Ana",
        ),
    ],
)
def test_known_signs_are_read_in_their_font(stored, shown):
    styles = '<style styleId="signs"><rPr><rFonts ascii="Wingdings" hAnsi="Wingdings"/></rPr></style>'
    layout = read_layout(word(f"<p>{stored}</p>", styles=styles))
    assert (layout.words, layout.has_unknown) == (shown, False)


@pytest.mark.parametrize(
    ("form", "fourth"),
    [
        ('<numFmt val="ordinalText"/>', f"{UNKNOWN})"),
        ('<numFmt val="russianLower"/>', f"{UNKNOWN})"),
        (
            '<Choice><numFmt val="custom" format="a, ç, ĝ, ..."/></Choice><Fallback><numFmt val="decimal"/></Fallback>',
            "ç)",
        ),
        ('<Choice><numFmt val="custom" format="001, 002, 003, ..."/></Choice>', f"{UNKNOWN})"),
        ("", "4)"),
    ],
)
def test_a_list_of_an_unknown_format_is_not_counted_in_digits(form, fourth):
    numbering = f'<abstractNum abstractNumId="1"><lvl ilvl="0">{form}<lvlText val="%1)"/></lvl></abstractNum>'
    numbering += '<num numId="1"><abstractNumId val="1"/></num>'
    layout = read_layout(word(line("Hotels", '<numPr><numId val="1"/></numPr>') * 4, numbering=numbering))
    assert (layout.blocks[3].marker, layout.has_unknown) == (fourth, UNKNOWN in fourth)


@pytest.mark.parametrize(
    ("switches", "shown"),
    [('firstRow="1"', ["Fair"]), ('val="0020"', ["Fair"]), ('val="0020" firstRow="0"', ["Fees", "Fair"])],
)
def test_the_style_of_a_first_row_counts_only_where_the_table_turns_it_on(switches, shown):
    styles = f'<style type="table" styleId="t"><tblStylePr type="firstRow">{HIDDEN}</tblStylePr></style>'
    table = f'<tbl><tblPr><tblStyle val="t"/><tblLook {switches}/></tblPr>{row(line("Fees"))}{row(line("Fair"))}</tbl>'
    assert [piece.words for piece in read_layout(word(table, styles=styles)).pieces] == shown
