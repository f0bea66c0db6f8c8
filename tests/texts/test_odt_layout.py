"""An OpenDocument text is laid out as written, without what it does not show."""

import io
from zipfile import ZipFile

import pytest

from govern.texts.files import read_layout
from govern.texts.layout import UNKNOWN, Run

pytestmark = pytest.mark.ci

STYLES = """
<style family="paragraph" name="hidden"><text-properties display="none"/></style>
<style family="paragraph" name="heir" parent-style-name="hidden"/>
<style family="text" name="hidden"><text-properties display="none"/></style>
<style family="paragraph" name="P1"><text-properties font-style="italic"/></style>
<font-face name="F1" font-family="Webdings"/>
<style family="text" name="signs"><text-properties font-name="F1"/></style>
<list-style name="words"><list-level-style-number level="1" num-format="First, Second, Third, ..."/></list-style>
<list-style name="L"><list-level-style-number level="1" num-format="1" num-suffix="."/>
<list-level-style-number level="2" num-format="a" num-suffix=")"/></list-style>
<outline-style><outline-level-style level="2" num-format="1" start-value="3"/></outline-style>
"""


def read(body, page=""):
    own = '<style family="paragraph" name="P1"><text-properties font-weight="bold"/></style>'
    packed = io.BytesIO()
    with ZipFile(packed, "w") as archive:
        archive.writestr("content.xml", f"<d>{own}<body><text>{body}</text></body></d>")
        archive.writestr("Object 1/content.xml", "<math><mn>1</mn></math>")
        archive.writestr(
            "styles.xml", f"<d>{STYLES}<master-styles><master-page>{page}</master-page></master-styles></d>"
        )
    return read_layout(packed.getvalue())


def test_the_text_and_its_header_have_styles_of_their_own():
    header, text = read('<p style-name="P1">Fees</p>', '<header><p style-name="P1">Top</p></header>').blocks
    assert header.blocks[0].runs == (Run("Top", ("italic",)),)
    assert text.runs == (Run("Fees", ("bold",)),)


def test_a_list_goes_on_from_the_one_that_it_names():
    point = "<list-item><p>Fees</p></list-item>"
    body = f'<list id="x" style-name="L">{point}<list-item><p>Fair</p><list>{point}</list></list-item></list>'
    body += f'<list style-name="L">{point}</list><list style-name="L" continue-list="x">{point}</list>'
    points = [(block.marker, block.indent) for block in read(body).blocks]
    assert points == [("1.", 0), ("2.", 0), ("a)", 1), ("1.", 0), ("3.", 0)]


def test_a_hidden_point_is_counted_but_not_shown():
    points = '<list-item><p style-name="hidden">Secret</p></list-item><list-item><p>Fair</p></list-item>'
    layout = read(f'<list style-name="L">{points}</list>')
    assert ([block.marker for block in layout.blocks], layout.has_unseen) == (["2."], True)


def test_a_start_of_minus_one_is_no_number():
    starts = ["", "", 'restart-numbering="true" start-value="-1"', 'start-value="-1"', 'start-value="0"']
    headings = "".join(f'<h outline-level="2" {start}>Fees</h>' for start in starts)
    assert [block.marker for block in read(headings).blocks] == ["3", "4", "3", "4", "0"]
    points = '<list-item><p>Fees</p></list-item><list-item start-value="-1"><p>Fair</p></list-item>'
    assert [block.marker for block in read(f'<list style-name="L">{points}</list>').blocks] == ["1.", "2."]


def test_merged_cells_stay_in_their_columns():
    layout = read(
        '<table><table-row><table-cell number-columns-spanned="2" number-rows-spanned="2"><p>Fees</p></table-cell>'
        "<covered-table-cell/><table-cell><p>Ana</p></table-cell></table-row><table-row>"
        '<covered-table-cell number-columns-repeated="2"/><table-cell><p>Rui</p></table-cell></table-row></table>'
    )
    assert layout.blocks[0].rows[0].cells[0].down == 2
    assert [piece.cells for piece in layout.pieces] == [("Fees", "", "Ana"), ("", "", "Rui")]


def test_links_notes_boxes_and_pictures_are_kept():
    layout = read(
        '<h><a href="https://a.example">Plan</a><note><note-citation>1</note-citation><note-body><p>Net</p></note-body>'
        "</note><frame><text-box><p>Box</p></text-box></frame><frame><image/><title>Logo</title></frame></h>"
    )
    assert layout.words == "Plan (https://a.example)[1]\nBox\n[1] Net"
    assert layout.has_pictures
    assert not layout.has_unseen


@pytest.mark.parametrize(
    "unseen",
    [
        '<p style-name="heir">Secret</p>',
        '<p><span style-name="hidden">Secret</span></p>',
        '<section display="none"><p>Secret</p></section>',
        '<p><hidden-paragraph is-hidden="true"/>Secret</p>',
        '<p><hidden-text string-value="Secret"/></p>',
        "<p><annotation><p>Secret</p></annotation></p>",
        "<tracked-changes><changed-region><deletion><p>Secret</p></deletion></changed-region></tracked-changes>",
    ],
)
def test_what_is_unseen_is_reported_and_left_out(unseen):
    for layout in (read(f"<p>Open</p>{unseen}"), read("<p>Open</p>", f"<footer>{unseen}</footer>")):
        assert (layout.words, layout.has_unseen) == ("Open", True)


@pytest.mark.parametrize(
    "unknown",
    [
        "<frame><object><math><mfrac><mn>1</mn><mn>2</mn></mfrac></math></object></frame>",
        '<frame><object href="./Object 1"/><image href="./ObjectReplacements/Object 1"/></frame>',
        "<ruby><ruby-base>1</ruby-base><ruby-text>2</ruby-text></ruby>",
        '<span style-name="signs">a</span>',
    ],
)
def test_what_the_reader_does_not_know_gets_a_placeholder(unknown):
    layout = read(f"<p>Pay {unknown} of it by <date>May</date></p>")
    assert (layout.words, layout.has_unknown) == (f"Pay {UNKNOWN} of it by May", True)


def test_a_list_of_an_unknown_format_is_not_counted_in_digits():
    [point] = read('<list style-name="words"><list-item><p>Fees</p></list-item></list>').blocks
    assert point.marker == UNKNOWN
