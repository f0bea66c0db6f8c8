"""The address of a member: how it is printed, and what an import makes of its columns."""

from datetime import date

import pytest

from govern.people.members.rules.addresses import PostalAddress
from govern.people.members.rules.import_columns import columns_of, understood
from govern.people.members.rules.import_plan import TEXT_FIELDS, KnownMember, plan_import
from govern.tables.sheet import read_sheet

FIELDS = {"street": "Seestrasse 5", "postcode": "8002", "town": "Zürich"}


def plan(text, given=None, **stored):
    values = dict.fromkeys(TEXT_FIELDS, "") | {"name": "Lake"} | stored
    members = [KnownMember(1, "M01", "CLI", values, {})] if stored else []
    sheet = read_sheet(text.encode(), understood)
    return plan_import(sheet, given or {}, members=members, categories={}, today=date(2026, 11, 20))


@pytest.mark.parametrize(
    ("postal", "lines"),
    [
        (PostalAddress(**FIELDS, country="CH"), ["Seestrasse 5", "8002 Zürich"]),
        (PostalAddress("12 Mews Lane", "W1G 9PF", "London", "United Kingdom"), ["12 Mews Lane", "London W1G 9PF"]),
        (PostalAddress("Marina Walk", "", "Dubai", "AE"), ["Marina Walk", "Dubai"]),
        (PostalAddress(typed="Quay 1\r\n3000 Bern"), ["Quay 1", "3000 Bern"]),
        (PostalAddress(street="Quay 1", typed="Quay 1, 3000 Bern"), ["Quay 1, 3000 Bern"]),
        (PostalAddress(**FIELDS, typed="Quay 1, 3000 Bern"), ["Seestrasse 5", "8002 Zürich"]),
        (PostalAddress(), []),
    ],
)
def test_the_typed_address_is_printed_until_street_and_town_replace_it(postal, lines):
    assert postal.lines == lines


@pytest.mark.parametrize(
    "headings",
    [
        "Name,Street,Post code,City,VAT number",
        "Name,Address,ZIP,Town,Tax ID",
        "Firma,Straße,PLZ,Ort,USt-IdNr.",
        "Nome,Morada,Código postal,Localidade,NIF",
        "Nom,Adresse,Code postal,Ville,N° TVA",
        "Nombre,Calle,CP,Población,RFC",
        "Nome,Indirizzo,CAP,Città,Partita IVA",
        "Naam,Straat,Postcode,Plaats,BTW-nummer",
    ],
)
def test_the_columns_of_an_address_are_known_in_the_usual_languages(headings):
    text = f"{headings}\nLake,Seestrasse 5,8002,Zürich,CHE-1\n"
    (created,) = plan(text).created
    assert created.values == {"name": "Lake", **FIELDS, "tax_number": "CHE-1"}
    assert columns_of(read_sheet(text.encode(), understood), {})[1] == "street", "the preview says the same"


def test_a_single_address_column_is_not_split():
    (created,) = plan('Name,Country,Address\nHarley,GB,"12 Mews Lane\nLondon\nW1G 9PF"\n').created
    assert created.values.keys() == {"name", "country", "address"}
    assert created.values["address"].split() == ["12", "Mews", "Lane", "London", "W1G", "9PF"]


def test_who_says_that_a_column_is_the_whole_address_is_believed():
    (created,) = plan('Name,Address,City\nLake,"Quay 1, Bern",Bern\n', {"Address": "address"}).created
    assert created.values == {"name": "Lake", "address": "Quay 1, Bern", "town": "Bern"}


@pytest.mark.parametrize(
    ("text", "street"),
    [
        ("Name,Strasse,Hausnummer,Ort\nLake,Seestrasse,5,Bern\n", "Seestrasse 5"),
        ("Name,House number,Street,Town\nLake,12,Mews Lane,London\n", "12 Mews Lane"),
    ],
)
def test_a_house_number_joins_its_street_in_the_order_of_the_columns(text, street):
    assert plan(text).created[0].values["street"] == street


def test_a_stored_address_keeps_its_lines_when_a_list_repeats_it():
    assert plan('Name,Address\nLake,"Quay 1\n3000 Bern"\n', address="Quay 1\r\n3000 Bern").unchanged == 1


@pytest.mark.parametrize(
    ("text", "stored", "warned"),
    [
        ("Name,Address\nLake,Quay 1 Bern\n", FIELDS, ["address"]),
        ("Name,Town\nLake,Basel\n", {"address": "Quay 1 Bern"}, ["address"]),
        ("Name,Street,Town\nLake,Ufer 2,Basel\n", {"address": "Quay 1 Bern"}, []),
        ("Name,Address\nLake,Ufer 2 Basel\n", {"address": "Quay 1 Bern"}, []),
        ("Name,Status\nLake,Suspended\n", {}, ["status"]),
    ],
)
def test_an_import_says_what_will_not_take_effect(text, stored, warned):
    assert [fault.field for fault in plan(text, **stored).warned] == warned


@pytest.mark.parametrize("cell", ["no", "Nein", "FALSE", "yes"])
def test_a_yes_or_no_exempts_nobody(cell):
    found = plan(f"Name,Reason for tax exemption\nLake,{cell}\n")
    assert [fault.field for fault in found.warned if fault.is_left_out] == ["tax_exemption"]
    assert found.created[0].values == {"name": "Lake"}
