"""Pasted text loses nothing."""

import pytest

from govern.kernel.errors import InputError
from govern.texts.files import layout_of_text, read_layout
from govern.texts.layout import Run


@pytest.mark.parametrize(
    "text",
    [
        "---\ntitle: Board\n---\n<!-- draft -->",
        "3. Fees\n3. Fair\n9) Other",
        "2*3*4 in a_file_name, signed ______\n+ 3,000",
        "[plan]: https://a.example/_x_",
    ],
)
def test_text_stays_as_typed(text):
    assert read_layout(text.encode("utf-16")).words == text


def test_markdown_gives_headings_emphasis_and_nested_points():
    heading, point, inner = layout_of_text("## Fees\n- **Pay**\n  - [Plan](https://a.example)").blocks
    assert heading.rank == 2
    assert point.runs == (Run("Pay", ("bold",)),)
    assert (inner.indent, inner.words) == (1, "Plan (https://a.example)")


@pytest.mark.parametrize("table", ["What\tWho\nPay\tAna\tMay", "| What | Who |\n|---|---|\n| Pay | Ana | May |"])
def test_a_row_keeps_all_its_cells(table):
    piece = layout_of_text(f"**Tasks**\n{table}").pieces[2]
    assert (piece.cells, piece.columns, piece.heading) == (("Pay", "Ana", "May"), ("What", "Who", ""), "Tasks")


def test_a_list_pasted_from_word_is_no_table():
    assert [block.marker for block in layout_of_text("1.\tFees\r\n1.1\tFair\r\no\tStand").blocks] == ["1.", "1.1", "•"]


def test_too_many_lines_are_refused():
    with pytest.raises(InputError, match="paragraphs"):
        layout_of_text("a\n" * 10_001)
