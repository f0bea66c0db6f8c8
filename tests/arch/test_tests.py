"""The tests themselves: they quote no page, what they say is absent could be there, none imports another."""

import ast
import re
from functools import cache
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]
GOVERN = TESTS.parent / "govern"
WORDS = re.compile(r"[^\W\d_]{2,}(?: [^\W\d_]+)+")
"""Several in a row. Figures, addresses and single words are mostly put together as the program runs."""
FOUR_WORDS = re.compile(r"\b(?=((?:[^\W\d]+,? ){3}[^\W\d]+))")


@cache
def tree_of(file):
    return ast.parse(file.read_text())


def texts_in(tree):
    return [node for node in ast.walk(tree) if isinstance(node, ast.Constant) and isinstance(node.value, str)]


@cache
def texts_of_govern():
    return [text.value for file in GOVERN.rglob("*.py") for text in texts_in(ast.parse(file.read_text()))]


def in_fours(*texts):
    return {words for text in texts for words in FOUR_WORDS.findall(text)}


def quoted(tree, pages, elsewhere):
    """Lines that assert words of ``pages`` which stand neither ``elsewhere`` nor among the file's own data."""
    asserted = {text for claim in ast.walk(tree) if isinstance(claim, ast.Assert) for text in texts_in(claim.test)}
    own = in_fours(*(text.value for text in texts_in(tree) if text not in asserted))
    found = {text: in_fours(text.value) for text in asserted}
    return sorted(text.lineno for text, words in found.items() if words <= pages and words - elsewhere - own)


def test_a_quoted_sentence_is_noticed():
    tree = ast.parse(
        "post(title='Buy a new scanner')\nassert 'Buy a new scanner' in page\nassert 'No meeting is planned' in page\n"
    )
    assert quoted(tree, in_fours("No meeting is planned.", "Such as: Buy a new scanner"), set()) == [3]


@pytest.mark.slow
def test_no_sentence_of_a_template_is_asserted():
    """Read the page with tests/support/pages.py. What the code puts into words (a reason, a rule) is a result."""
    pages, code = in_fours(*(file.read_text() for file in GOVERN.rglob("*.html"))), in_fours(*texts_of_govern())
    found = [(file.name, line) for file in TESTS.rglob("test_*.py") for line in quoted(tree_of(file), pages, code)]
    assert found == []


def said_absent(tree):
    """The texts before an asserted ``not in``."""
    asserted = (node for claim in ast.walk(tree) if isinstance(claim, ast.Assert) for node in ast.walk(claim.test))
    absent = (node.left for node in asserted if isinstance(node, ast.Compare) and isinstance(node.ops[0], ast.NotIn))
    return [text for node in absent if isinstance(node, ast.Constant | ast.JoinedStr) for text in texts_in(node)]


def blind(tree, known):
    """(line, words) said to be absent that stand neither in ``known``, nor in the same test, nor in its helpers."""
    helpers = [node for node in tree.body if not getattr(node, "name", "").startswith("test_")]
    for test in tree.body:
        if absent := said_absent(test):
            own = "\n".join(text.value for node in (test, *helpers) for text in texts_in(node) if text not in absent)
            for text in absent:
                yield from ((text.lineno, w) for w in WORDS.findall(text.value) if w not in own and w not in known)


def test_words_that_nothing_could_say_are_noticed():
    tree = ast.parse(
        "def test_one():\n"
        "    assert 'Call it off' in before\n"
        "    assert 'Call it off' not in after and 'Vote now' not in after\n"
        "def test_other():\n"
        "    assert 'Call it off' not in after\n"
    )
    assert list(blind(tree, "Vote now")) == [(5, "Call it off")]


@pytest.mark.slow
def test_words_that_are_said_to_be_absent_could_be_there():
    """After a rewording such an assertion holds for ever. Assert on an id or a link, or see the words first."""
    helpers = [file for file in TESTS.rglob("*.py") if not file.name.startswith("test_")]
    texts = [*texts_of_govern(), *(text.value for file in helpers for text in texts_in(tree_of(file)))]
    texts += [file.read_text() for ending in ("html", "txt", "js") for file in GOVERN.rglob(f"*.{ending}")]
    known = "\n".join(texts)
    found = [(file.name, *place) for file in TESTS.rglob("test_*.py") for place in blind(tree_of(file), known)]
    assert found == []


def test_no_file_of_tests_is_imported():
    """What several need stands in tests/support."""
    imported = re.compile(r"^\s*(?:from|import) tests\b.*\btest_\w+", re.MULTILINE)
    assert [line for file in TESTS.rglob("*.py") for line in imported.findall(file.read_text())] == []
