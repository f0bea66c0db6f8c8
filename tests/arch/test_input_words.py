"""Every language of the interface has all the words by which input is read."""

import re
from importlib.resources import files

import pytest

from govern.kernel.texts import fold
from govern.words import any_of, read_languages, split_entries

pytestmark = pytest.mark.ci

TRANSLATED = sorted(folder.name[:2] for folder in (files("govern") / "translations").iterdir() if folder.is_dir())


def list_keys(language):
    return {(kind, key) for kind, table in read_languages()[language].items() for key in table}


@pytest.mark.parametrize("language", TRANSLATED)
def test_each_language_has_every_key(language):
    assert list_keys(language) == list_keys("en")


def test_other_languages_have_no_misspelt_key():
    assert {kind for kind, _key in list_keys("other") - list_keys("en")} == {"bank_letters"}


@pytest.mark.parametrize("language", ["en", *TRANSLATED])
def test_entries_are_written_as_input_is_compared(language):
    for kind, key in list_keys(language):
        for entry in split_entries(read_languages()[language][kind][key]):
            assert entry, (kind, key)
            assert entry == fold(entry).strip(", "), (kind, key)


@pytest.mark.parametrize(
    ("text", "found"),
    [("2027 BÜTÇESİ", "BÜTÇESİ"), ("bir BAĞIŞ", "BAĞIŞ"), ("bağış", "bağış"), ("bin\nTL", "bin\nTL"), ("bina", None)],
)
def test_entries_match_whatever_their_capitals_accents_and_endings(text, found):
    match = re.search(rf"\b{any_of(['butce*', 'bagis', 'bin', 'bin tl'])}\b", text)
    assert (match and match[0]) == found
