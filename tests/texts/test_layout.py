"""A layout as it is stored and shown."""

import pytest
from jinja2 import Environment, PackageLoader, StrictUndefined
from lxml import html

from govern.texts.files import layout_of_text
from govern.texts.layout import Layout

pytestmark = pytest.mark.ci


def shown(text, beside=None):
    templates = Environment(loader=PackageLoader("govern"), autoescape=True, undefined=StrictUndefined)
    macros = templates.get_template("viewer/document.html", globals={"_": str}).module
    return html.fromstring(macros.show(layout_of_text(text), beside))


def test_the_stored_form_never_changes():
    stored = (
        '{"blocks":[{"kind":"paragraph","marker":"1.",'
        '"runs":[{"kind":"run","marks":["bold"],"text":"Ação"}]}],"kind":"layout"}'
    )
    assert layout_of_text("1. **Ação**").to_text() == stored
    assert Layout.from_text(stored) == layout_of_text("1. **Ação**")


def test_markup_links_and_pictures_are_only_words():
    page = shown("<script>x</script> [Plan](https://a.example) ![Logo](https://a.example/logo.png)")
    assert {element.tag for element in page.iter()} == {"div", "p", "span"}
    assert page.xpath("//@href | //@src | //@style | //@id") == []


def test_headings_begin_below_those_of_the_page():
    assert [element.tag for element in shown("## Fees\n##### Fair").find_class("layout-words")] == ["h3", "h4"]


def test_each_piece_has_its_place_beside_it_even_if_two_are_equal():
    page = shown("- Agreed\n- Agreed\nPay\tAna\nPay\tAna", lambda piece: f"piece-{piece.index}")
    places = [place.text for place in page.find_class("layout-beside")]
    assert places == [f"piece-{index}" for index in range(4)]
