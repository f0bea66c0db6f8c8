"""The text of a Word or OpenDocument file is that of its layout, and what it lacks is named beside it."""

import pytest

from govern.texts.asides import Why
from govern.texts.files import read_document, read_file
from tests.support.minutes_files import odt
from tests.support.word_files import line, row, run, word

pytestmark = pytest.mark.ci


def test_what_a_style_hides_or_strikes_is_named_and_not_taken_over():
    styles = '<style styleId="hidden"><rPr><vanish/></rPr></style><style styleId="old"><rPr><strike/></rPr></style>'
    body = f'<p><pPr><pStyle val="hidden"/></pPr>{run("Ask the ")}{run("lawyer")}</p>'
    body += "<p>" + run("Within ") + run("72", '<rStyle val="old"/>') + run("24 hours") + "</p>"
    text, asides = read_file(word(body, styles=styles))
    assert text == "Within 24 hours"
    assert asides == ((Why.DELETED, "Ask the lawyer"), (Why.DELETED, "72"))


def test_asides_are_not_stored_with_the_layout():
    body = f"<p>{run('Pay')}<del><r><delText>never</delText></r></del></p>"
    reading = read_document(word(body, comments=f"<comment>{line('Sure?')}</comment>"))
    assert reading.asides == ((Why.DELETED, "never"), (Why.COMMENT, "Sure?"))
    assert "never" not in reading.layout.to_text()
    assert "Sure?" not in reading.layout.to_text()


def test_a_link_keeps_its_address():
    content = word(
        f'<p><hyperlink id="r1">{run("Plan")}</hyperlink></p>', '<Relationship Id="r1" Target="https://a.example"/>'
    )
    assert read_file(content).text == "Plan (https://a.example)"


@pytest.mark.parametrize(
    "content",
    [
        word(
            line("Fees 2", '<pStyle val="a"/>') + line("Pay"), styles='<style styleId="a"><name val="toc 1"/></style>'
        ),
        odt(
            "<table-of-content><table-of-content-source><index-title-template>Contents</index-title-template>"
            "</table-of-content-source><index-body><p>Fees 2</p></index-body></table-of-content><p>Pay</p>"
        ),
    ],
    ids=["Word", "OpenDocument"],
)
def test_contents_are_shown_but_are_no_part_of_the_text(content):
    assert read_document(content).layout.words == "Fees 2\nPay"
    assert read_file(content) == ("Pay", ((Why.CONTENTS, "Fees 2"),))


def test_points_are_nested_by_their_level_and_not_by_their_indent():
    level = '<lvl ilvl="{}"><numFmt val="bullet"/><pPr><ind left="1440"/></pPr></lvl>'
    numbering = f'<abstractNum abstractNumId="1">{level.format(0)}{level.format(1)}</abstractNum>'
    numbering += '<num numId="1"><abstractNumId val="1"/></num>'
    body = "".join(line("Keys", f'<numPr><ilvl val="{depth}"/><numId val="1"/></numPr>') for depth in (0, 1))
    assert read_file(word(body, numbering=numbering)).text == "- Keys\n\n    - Keys"


def test_a_table_keeps_its_columns():
    merged = '<tcPr><gridSpan val="2"/></tcPr>' + line("Duty")
    body = f"<tbl>{row(merged, line('Who'))}{row(line('a|b'), line('Air') + line('daily'), line('All'))}</tbl>"
    assert read_file(word(body)).text == "| Duty |  | Who |\n| --- | --- | --- |\n| a\\|b | Air daily | All |"


def test_a_note_follows_the_text_as_one_line():
    note = "<note><note-citation>1</note-citation><note-body><p>Net</p><p>of tax</p></note-body></note>"
    assert read_file(odt(f"<p>Pay 10{note}</p>")).text == "Pay 10 [1]\n\n[1] Net of tax"


@pytest.mark.slow
def test_without_a_limit_a_text_may_have_any_number_of_paragraphs():
    assert read_file(word("<p/>" * 10_001 + line("End"))).text == "End"
