"""Each way of putting something right has one word, in both languages. The glossary lists them."""

import re

import pytest
from babel.messages.pofile import read_po

from govern.kernel.catalogues import FILE, FOLDER

PORTUGUESE = {
    "Edit": "editar",
    "Correct": "corri|corret",
    "Undo": "anular|desfazer",
    "Withdraw": "retirar",
    "Delete": "eliminar",
    "Reverse": "estornar",
}
SYNONYMS = re.compile(r"(Take( \w+)? back|Rename|Modify|Revert|Retract|Discard|Drop|Turn down|Throw away)\b|Change$")


@pytest.fixture(scope="module")
def labels():
    """The texts that are no sentences, each with its translation."""
    with (FOLDER / "pt_PT" / FILE).open("rb") as file:
        return {text.id: text.string for text in read_po(file) if not text.pluralizable and "." not in text.id}


def test_no_label_uses_a_synonym(labels):
    assert [label for label in labels if SYNONYMS.match(label)] == []


def test_only_what_the_glossary_names_is_undone(labels):
    others = {label for label in labels if re.match(r"Undo\b", label) and "import" not in label}
    assert others == {
        "Undo",
        "Undo requested by",
        "Undo ending it",
        "Undo the amendment",
        "Undo the entry",
        "Undo the entry of a letter",
        "Undo the entry of a letter on decision %(number)s: %(department)s",
    }


@pytest.mark.parametrize("word", PORTUGUESE)
def test_a_word_keeps_its_translation(labels, word):
    translations = [text for label, text in labels.items() if re.match(rf"{word}\b", label)]
    assert translations
    assert [text for text in translations if not re.search(PORTUGUESE[word], text.lower())] == []
