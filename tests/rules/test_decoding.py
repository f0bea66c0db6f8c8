"""A file reads the same as Unicode and as Windows saves it in the cluster's country."""

# ruff: noqa: RUF001 - the names are written as their languages write them

import pytest

from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError
from govern.tables.decoding import decode

NAMES = {
    ("PT", "cp1252"): ["Clínica São João", "JOSÉ", "Peña Nº 3", "Europæiske Søfart", "Età – Più", "120,00 €"],
    ("", "cp1252"): ["Crèche Les Chrétiens 3 m³", "Heilbrigðisstofnun"],
    ("HR", "cp1250"): ["Poliklinika Marić", "Szpital Łódź", "Győri Kórház", "Městská nemocnice"],
    ("TR", "cp1254"): ["Işık Sağlık Merkezi", "İZMİR"],
    ("BG", "cp1251"): ["Клиника Здоровье", "ООО"],
    ("GR", "cp1253"): ["Κλινική Αθηνών"],
    ("IL", "cp1255"): ["מרפאה"],
    ("JO", "cp1256"): ["مستشفى النور"],
    ("LT", "cp1257"): ["Šiaulių ligoninė"],
    ("TH", "cp874"): ["โรงพยาบาลแสงจันทร์"],
    ("JP", "cp932"): ["さくら病院"],
    ("KR", "cp949"): ["새빛병원"],
    ("TW", "cp950"): ["台北醫院"],
    ("CN", "gb18030"): ["北京医院"],
}
MT940 = "\x01{{1:F01}}{{4:\n:20:1\n:25:12345678\n:60F:C270203EUR0,00\n:61:270204C50,00NTRF\n:86:{}\n-}}\x03"


@pytest.mark.parametrize(("country", "code_page"), list(NAMES))
def test_one_name_is_enough(country, code_page):
    for name in NAMES[country, code_page]:
        text = f"Name;Category\r\n{name};Hospital\r\n"
        for encoding in (code_page, "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"):
            assert decode(text.encode(encoding), country=country) == text, encoding


@pytest.mark.parametrize("encoding", ["cp1252", "utf-8"])
def test_the_only_accent_may_stand_at_the_end_of_a_long_file(encoding):
    text = "Harbour Clinic;Hospital\n" * 20_000 + "José"
    assert decode(text.encode(encoding), country="PT") == text


def test_an_encoding_that_is_named_holds_or_is_refused():
    assert decode("Işık".encode("cp1254"), encoding="cp1254", country="PT") == "Işık"
    for encoding in ("utf-8", "no such"):
        with pytest.raises(InputError, match=f"cannot be read using the character encoding '{encoding}'"):
            decode("Işık".encode("cp1254"), encoding=encoding)


def test_what_cannot_be_read_is_refused_with_its_cause():
    with pytest.raises(InputError, match="Line 2 contains characters that cannot be read"):
        decode("Name\nBiałystok\n".encode("cp852"), country="PL")
    with pytest.raises(InputError, match="not a text file"):
        decode(bytes(range(256)))


@pytest.mark.parametrize(
    ("country", "encoding", "name", "read"),
    [("TR", "cp1254", "Işık", "Işık"), ("TR", "utf-8", "Işık", "Işık"), ("PL", "cp852", "Białystok", "Bia\ufffdystok")],
)
def test_a_statement_is_read_as_in_its_country_and_is_not_refused_for_a_letter(country, encoding, name, read):
    (statement,) = read_bank_file(MT940.format(name).encode(encoding), {"country": country}).statements
    assert (statement.credits_minor, statement.entries[0].details[0].reference) == (5000, read)
