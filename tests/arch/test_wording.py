"""One word for each thing in what readers see, while the texts that records hold stay translatable."""

import json
import re
import sqlite3
from contextlib import closing

import pytest
from babel.messages.catalog import Catalog
from babel.messages.pofile import read_po

from govern.kernel.catalogues import FOLDER, STORED, catalogue
from govern.kernel.payment_notices import cluster_words
from tests.support.samples import RELEASES, SAMPLES
from tests.translations import COMPLETE, list_faults, read_catalogues

pytestmark = pytest.mark.ci

VALUE = re.compile(r"%\(\w+\)[sd]|\{\w+\}")
RETIRED = re.compile(
    r"\b(bill(s|ed)?|delegates?|reliefs?|ministr(y|ies)|worker|by-laws?|own share|small amount|signed heads?)\b",
    re.IGNORECASE,
)
INVOICE_WORDS = {
    "en": r"invoic|credit note",
    "pt_PT": r"\bfatur(?!ação)|notas? de crédito",
    "es": r"\bfactur(?!ación|-x)|notas? de crédito",
    "tr": r"fatura|alacak dekont",
}
"""Without the words for turnover, and the name of the file format Factur-X."""
WITH_MESSAGES = {"invoice": "computation", "assessment": "computation", "account_notice": "words"}


@pytest.fixture(scope="module")
def messages():
    return [message for message in read_catalogues()[COMPLETE] if message.id]


def list_shown(texts, message):
    """Each form of a text without a context, as the reader of a catalogue gets it."""
    if message.pluralizable:
        return [texts.ngettext(*message.id, count) for count in (1, 2)]
    return [] if message.context else [texts.gettext(message.id)]


def test_english_readers_meet_no_retired_word(messages):
    shown = [text for message in messages for text in list_shown(catalogue("en"), message)]
    assert [text for text in shown if RETIRED.search(VALUE.sub("", text))] == []


@pytest.mark.parametrize("language", INVOICE_WORDS)
def test_no_text_calls_a_payment_notice_an_invoice(messages, language):
    shown = [text for message in messages for text in list_shown(catalogue(language), message)]
    exchanged = [cluster_words(language).for_notices(text) for text in shown]
    assert [text for text in exchanged if re.search(INVOICE_WORDS[language], VALUE.sub("", text), re.IGNORECASE)] == []
    assert [VALUE.findall(text) for text in exchanged] == [VALUE.findall(text) for text in shown]


def test_the_article_and_the_capital_follow_the_exchanged_word():
    exchange = cluster_words("en").for_notices
    assert exchange("An invoice, not %(invoice)s. Invoices:") == "A payment notice, not %(invoice)s. Payment notices:"


def test_each_stored_text_that_is_shown_in_other_words_is_still_in_the_code(messages):
    with (FOLDER / STORED).open("rb") as file:
        stored: Catalog = read_po(file, locale="en")
    known = {message.id for message in messages}
    assert [message.id for message in stored if message.id and message.id not in known] == []
    assert list_faults(stored) == []


def list_patterns(packed):
    if isinstance(packed, dict):
        if "one" in packed:
            yield packed["one"]
        packed = list(packed.values())
    for part in packed if isinstance(packed, list) else ():
        yield from list_patterns(part)


def test_what_the_releases_stored_still_reads_in_portuguese(messages):
    patterns = set()
    for release in RELEASES:
        address = f"file:{SAMPLES / release / 'instance' / 'govern.db'}?immutable=1"
        with closing(sqlite3.connect(address, uri=True)) as database:
            tables = {name for (name,) in database.execute("SELECT name FROM sqlite_master")}
            for table in tables & WITH_MESSAGES.keys():
                rows = database.execute(f"SELECT {WITH_MESSAGES[table]} FROM {table}")  # noqa: S608 - names from above
                patterns.update(pattern for (text,) in rows for pattern in list_patterns(json.loads(text)))
    known = {message.id[0] if message.pluralizable else message.id for message in messages}
    assert "%(count)s x %(price)s = %(amount)s" in patterns
    assert patterns - known == set()
