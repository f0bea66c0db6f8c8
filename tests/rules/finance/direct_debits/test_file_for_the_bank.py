"""What the pain.008 file tells the bank."""

from dataclasses import replace
from datetime import date
from xml.etree import ElementTree as ET

import pytest

from govern.finance.direct_debits.rules.bank_file import VERSIONS, Collection, bank_letters, postal_address, write_pain
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.invoices.rules.sender import Sender
from govern.people.members.rules.addresses import PostalAddress

SWISS = "CH9300762011623852957"
CLUSTER = Sender(
    "Saúde & Spa", "", "DE", "", iban="DE89370400440532013000", bic="COBADEFFXXX", creditor_id="DE98ZZZ09999999999"
)
DEBIT = Collection(
    name="Clínica Norte",
    iban=SWISS,
    bic="POFICHBEXXX",
    amount_minor=1234_05,
    sequence="RCUR",
    mandate="M1/2026",
    signed_on=date(2026, 1, 5),
    end_to_end="DD2026-0001-1",
    text="Dues <2026>",
    address={"postcode": "8001", "town": "Zurich", "country": "CH", "lines": ["Seeweg 1"]},
)


@pytest.mark.parametrize(
    ("text", "written"),
    [
        ("Hôtel & Bäder #2", "Hotel + Bader 2"),
        ("Straße", "Strasse"),
        ("Клиника", "Klinika"),
        ('a_b; "c" d@e', "a-b, 'c' d(at)e"),
        ("[a]{b}<c>", "(a)(b)(c)"),
        ("Az09/?:().,'+-", "Az09/?:().,'+-"),
        (" a*b\n\t c! ", "a b c"),
        ("#*", ""),
    ],
)
def test_only_the_letters_of_sepa_are_written(text, written):
    assert bank_letters(text) == written


@pytest.mark.parametrize("country", ["DE", "PT", "IS", "LI", "NO"])
def test_an_account_in_the_eea_needs_no_address(country):
    assert (
        postal_address(
            f"{country}001234", PostalAddress("Seeweg 1", "8001", "Zürich", "CH"), creditor_iban=CLUSTER.iban
        )
        == {}
    )


def test_a_cluster_with_an_account_outside_the_eea_gives_every_address():
    postal = PostalAddress("Seeweg 1", "8001", "Zürich", "CH")
    assert postal_address(CLUSTER.iban, postal, creditor_iban=SWISS) == DEBIT.address


@pytest.mark.parametrize(
    "postal",
    [
        PostalAddress(country="CH", typed="Seeweg 1\n8001 Zürich"),
        PostalAddress(country="CH", typed="Seestrasse 5, 8002 Zürich, UID CHE-123.456.788 MWST"),
        PostalAddress("Seeweg 1", "8001", "", "CH"),
        PostalAddress("", "8001", "Zürich", "CH"),
        PostalAddress("Seeweg 1", "8001", "Zürich", ""),
    ],
)
def test_outside_the_eea_town_and_country_must_be_known(postal):
    assert postal_address(SWISS, postal, creditor_iban=CLUSTER.iban) is None


def test_the_fields_of_an_address_are_written_as_banks_take_them():
    postal = PostalAddress("Seeweg 1", "8001", "Zürich", "Switzerland", typed="Elsewhere 2, 3000 Bern")
    assert postal_address(SWISS, postal, creditor_iban=CLUSTER.iban) == DEBIT.address
    overlong = PostalAddress(f"{'s' * 69} 12", "1" * 17, "t" * 36, "CH")
    expected = {"postcode": "1" * 16, "town": "t" * 35, "country": "CH", "lines": ["s" * 69, "12"]}
    assert postal_address(SWISS, overlong, creditor_iban=CLUSTER.iban) == expected


def write(*debits, sender=CLUSTER, scheme=Scheme.CORE, version=VERSIONS[0]):
    return write_pain(
        sender, debits, scheme=scheme, collect_on=date(2026, 6, 15), message="DD2026-0001", version=version
    )


def find(file, path):
    root = ET.fromstring(file)  # noqa: S314 - written by the test
    return root.findall(".//" + "/".join("{*}" + tag for tag in path.split("/")))


def texts(file, path):
    return [element.text for element in find(file, path)]


@pytest.mark.parametrize(("version", "bic"), [("pain.008.001.08", "BICFI"), ("pain.008.001.02", "BIC")])
def test_the_file_says_who_collects_what_from_whom(version, bic):
    file = write(DEBIT, version=version)
    expected = {
        "GrpHdr/MsgId": ["DD2026-0001"],
        "PmtInfId": ["DD2026-0001-RCUR"],
        "BtchBookg": ["true"],
        "ReqdColltnDt": ["2026-06-15"],
        "Cdtr/Nm": ["Saude + Spa"],
        "CdtrAcct/Id/IBAN": [CLUSTER.iban],
        f"CdtrAgt/FinInstnId/{bic}": [CLUSTER.bic],
        "CdtrSchmeId/Id/PrvtId/Othr/Id": [CLUSTER.creditor_id],
        "EndToEndId": ["DD2026-0001-1"],
        "InstdAmt": ["1234.05"],
        "MndtId": ["M1/2026"],
        "DtOfSgntr": ["2026-01-05"],
        "Dbtr/Nm": ["Clinica Norte"],
        "DbtrAcct/Id/IBAN": [SWISS],
        f"DbtrAgt/FinInstnId/{bic}": [DEBIT.bic],
        "Ustrd": ["Dues (2026)"],
    }
    assert {path: texts(file, path) for path in expected} == expected
    (amount,) = find(file, "InstdAmt")
    assert amount.tag == f"{{urn:iso:std:iso:20022:tech:xsd:{version}}}InstdAmt"
    assert amount.attrib == {"Ccy": "EUR"}
    assert file.startswith(b"<?xml version='1.0' encoding='UTF-8'?>")


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("pain.008.001.08", [("PstCd", "8001"), ("TwnNm", "Zurich"), ("Ctry", "CH"), ("AdrLine", "Seeweg 1")]),
        ("pain.008.001.02", [("Ctry", "CH"), ("AdrLine", "Seeweg 1"), ("AdrLine", "8001 Zurich")]),
    ],
)
def test_each_version_has_the_address_in_the_fields_that_banks_allow(version, expected):
    (address,) = find(write(DEBIT, version=version), "Dbtr/PstlAdr")
    assert [(field.tag.partition("}")[2], field.text) for field in address] == expected


@pytest.mark.parametrize(("scheme", "code"), [(Scheme.CORE, "CORE"), (Scheme.B2B, "B2B")])
def test_the_file_names_its_scheme(scheme, code):
    assert texts(write(DEBIT, scheme=scheme), "LclInstrm/Cd") == [code]


def test_each_sequence_is_a_block_with_its_own_name_and_sum():
    file = write(DEBIT, replace(DEBIT, sequence="OOFF", amount_minor=5), replace(DEBIT, amount_minor=95))
    assert texts(file, "PmtInfId") == ["DD2026-0001-RCUR", "DD2026-0001-OOFF"]
    assert texts(file, "PmtInf/CtrlSum") == ["1235.00", "0.05"]
    assert (texts(file, "GrpHdr/NbOfTxs"), texts(file, "GrpHdr/CtrlSum")) == (["3"], ["1235.05"])


def test_within_the_eea_the_iban_is_enough():
    debit = replace(DEBIT, iban="NL91ABNA0417164300", bic="", address={})
    file = write(debit, sender=replace(CLUSTER, bic=""))
    assert texts(file, "BICFI") == texts(file, "Dbtr/PstlAdr") == []
    assert texts(file, "FinInstnId/Othr/Id") == ["NOTPROVIDED", "NOTPROVIDED"]


def test_names_are_cut_at_70_letters_and_texts_at_140():
    file = write(replace(DEBIT, name="n" * 71, text="t" * 141), sender=replace(CLUSTER, seller="c" * 71))
    assert texts(file, "Cdtr/Nm") == ["c" * 70]
    assert texts(file, "Dbtr/Nm") == ["n" * 70]
    assert texts(file, "Ustrd") == ["t" * 140]
