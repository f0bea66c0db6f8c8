"""Clauses have the numbers of their document, and titles and purposes are no clauses."""

import pytest

from govern.standards.rules.reading import read_standard

DUTY = "All must wash."


def codes_of(*paragraphs):
    return [passage["code"] for passage in read_standard("\n\n".join(paragraphs)).passages if passage["level"]]


@pytest.mark.parametrize(
    ("paragraphs", "codes"),
    [
        (["## 1.1 Rooms", "### 1.1.1", DUTY, "### 1.1.2", DUTY], ["1.1.1", "1.1.2"]),
        (["## 2.1 Staff", DUTY, DUTY, "### 2.1.1", DUTY], ["2.1", "C-01", "2.1.1"]),
        (["## 2.1 Staff", DUTY, "All must keep:\n\n- 2.1.1 A list of staff."], ["2.1", "C-01"]),
        (["## 2 Staff", DUTY, "2.1", DUTY], ["2", "C-01"]),
        (["## 4 Meals", DUTY, "## 5.", DUTY], ["4", "5"]),
        (["## 2. Staff", f"1. {DUTY}", "### 2.1 Nurses", DUTY], ["C-01", "2.1"]),
        (["## 1. Rooms", DUTY, "## Rules", f"Article 1. {DUTY}"], ["C-01", "1"]),
        ([f"MADDE 4- (1) {DUTY}", f"(2) {DUTY}", f"MADDE 5- (1) {DUTY}"], ["4.1", "4.2", "5"]),
        (["## 6. Changes", DUTY, "[1] A footnote."], ["6"]),
        (["## Article 7", "## Chapter II", DUTY], ["C-01"]),
        (
            [f"Artículo 3. {DUTY}", DUTY, f"Artículo 3 Bis. {DUTY}", f"Artigo 3.º-A. {DUTY}"],
            ["3", "3.2", "3.bis", "3.a"],
        ),
    ],
)
def test_a_number_of_the_text_is_given_to_no_other_clause(paragraphs, codes):
    assert codes_of("# Ward Rules", *paragraphs) == codes


def test_plain_titles_above_articles_are_headings_and_purposes_bind_nobody():
    articles = {
        "Amaç": "MADDE 1- (1) Bu metnin amacı misafirleri korumaktır.",
        "Odalar": "MADDE 2- (1) Her odada zil bulunması zorunludur.",
        "Yürürlük": "MADDE 3- (1) Bu metin kabul edildiği gün yürürlüğe girer.",
    }
    assert codes_of("# Konaklama Kuralları", *map("\n\n".join, articles.items())) == ["2"]


def test_an_article_may_name_its_purpose_in_its_first_words():
    assert codes_of("Artículo 1. Objeto. Esta norma fija mínimos.", "Artículo 2. Altas. El hotel avisa.") == ["2"]


def test_the_short_text_of_an_article_is_no_title_of_the_next():
    assert codes_of("# Rules", DUTY, "## Article 1 Bans", "No smoking", "## Article 2 Hands", DUTY) == [
        "C-01",
        "1",
        "2",
    ]


def test_front_matter_in_toml_and_the_addresses_of_links_are_no_clauses():
    text = f'+++\nversion = "2.1"\n+++\n\n# Rules\n\n1. {DUTY}\n\n[home]: https://example.org'
    reading = read_standard(text)
    assert (reading.title, reading.edition, codes_of(text)) == ("Rules", "2.1", ["1"])
