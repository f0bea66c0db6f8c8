"""Which country is meant by what people write."""

import pytest

from govern.kernel.countries import country_code, country_names


@pytest.mark.parametrize(
    ("written", "code"),
    [
        ("pt", "PT"),
        (" Spain ", "ES"),
        ("Österreich", "AT"),
        ("España", "ES"),
        ("UK", "GB"),
        ("U.K.", "GB"),
        ("EL", "GR"),
        ("Ελλάδα", "GR"),
        ("The moon", ""),
        ("EU", ""),
        ("", ""),
    ],
)
def test_a_country_is_known_by_code_and_name(written, code):
    assert country_code(written) == code


def test_the_list_is_that_of_the_standard():
    assert len(country_names()) == 249


def test_portugal_reads_its_own_names_by_name():
    names = list(country_names("pt_PT").values())
    assert {"Polónia", "Irão", "Chéquia"} <= set(names)
    assert names.index("África do Sul") < names.index("Albânia") < names.index("Áustria") < names.index("Azerbaijão")


@pytest.mark.parametrize("language", ["de", "el", "nb", "pl", "pt", "pt_PT"])
def test_a_country_is_known_by_the_name_that_a_language_of_europe_shows(language):
    codes = ["AT", "CH", "GB", "NO", "PL", "US"]
    assert [country_code(country_names(language)[code]) for code in codes] == codes


@pytest.mark.parametrize("written", ["Northern Ireland", "Great Britain"])
def test_parts_of_the_united_kingdom_have_its_code(written: str) -> None:
    assert country_code(written) == "GB"
