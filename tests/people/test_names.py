"""Names of every alphabet: read from files, found, ordered, and printed."""

import io

import pytest
from flask_babel import force_locale
from sqlalchemy import literal, select, update

from govern.database import Folded
from govern.database.alphabet import sort_key
from govern.extensions import db
from govern.finance.invoices.queries.payers import get_payer
from govern.kernel.texts import fold
from govern.people.members.models import Member
from govern.people.members.queries.member_list import MemberFilter, list_members
from govern.people.members.rules.persons import people_in
from govern.services.cluster.models import Cluster
from govern.tariffs.payers import ungrouped
from govern.texts.files import read_file
from govern.web import pdf
from tests.support import factories
from tests.support.banking import billed

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

NAMES = ["Clínica Sul", "İzmir Göz", "Özel Ege", "Yıldız Kıbrıs Tıp", "zeta 100%", "새빛병원"]


def test_names_are_found_and_ordered_however_they_are_typed(app, at_d):
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college())
    made = [factories.member(clinics, f"M{n}", name) for n, name in enumerate(reversed(NAMES))]
    assert [row.Member.name for row in list_members()] == NAMES
    typed = {"clinica": 0, "CLÍNICA": 0, "izmir": 1, "özel": 2, "OZEL": 2, "YILDIZ KIBRIS": 3, "%": 4, "병원": 5}
    for text, place in typed.items():
        assert [row.Member.name for row in list_members(MemberFilter(text=text))] == [NAMES[place]], text
    assert get_payer("YILDIZ KIBRIS TIP") is made[2]
    for text in (*NAMES, "Straße ẞ Ærø Œuvre Łódź Đakovo Þór Ħal", "ΚΛΙΝΙΚΉΣ κλινικής", "ЁЖ Їжак Љ", "คลินิกฟัน", "أَمل"):
        assert db.session.scalar(select(Folded(literal(text)))) == fold(text)


@pytest.fixture
def client(lite_app, at_d):
    factories.cluster()
    return lite_app.test_client().as_user(factories.staff().id, "staff")


def upload(client, content):
    return client.post("/move-in/tables/members", data={"file": (io.BytesIO(content), "list.csv")}).location


@pytest.mark.parametrize(
    ("zone", "encoding", "name"),
    [
        ("Europe/Istanbul", "cp1254", "Şifa Sağlık Kliniği"),
        ("Asia/Bangkok", "cp874", "คลินิกฟันสวยภูเก็ต"),
        ("Asia/Seoul", "cp949", "새빛병원"),
        ("Asia/Seoul", "utf-8", "새빛병원"),
    ],
)
def test_a_list_is_read_in_the_encoding_of_the_country(client, zone, encoding, name):
    db.session.execute(update(Cluster).values(zone=zone))
    db.session.commit()
    client.post(upload(client, f"Name;Category;Joined\n{name};Hospital;01.03.2020\n".encode(encoding)))
    assert db.session.scalars(select(Member.name)).all() == [name]


def test_another_encoding_is_chosen_under_columns_also_where_it_changes_the_headings(client):
    at = upload(client, "Üye adı;Category\nBarış Tıp;Hospital\n".encode("cp1254"))
    assert 'value="cp1254"' in client.get(f"{at}/columns").text
    said = {"heading": ["Üye adý", "Category"], "field": ["name", "category"]}
    assert client.post(f"{at}/columns", data=said | {"encoding": "utf-8"}).status_code == 422
    assert client.post(f"{at}/columns", data=said | {"encoding": "cp1254"}).status_code == 303
    client.post(at)
    assert db.session.scalars(select(Member.name)).all() == ["Barış Tıp"]


def test_refused_rows_stay_on_the_page_of_their_import(client):
    at = upload(client, b"Name,Category,Joined\nAlder,Clinic,2020-01-01\nBirch,,2020-01-01\n")
    client.post(at, data={"skip_faulty": "y"})
    assert db.session.scalars(select(Member.name)).all() == ["Alder"]
    assert "needs a category" in client.get(at).text.partition('id="faults"')[2]


@pytest.mark.parametrize(
    "office", ["Front Office <desk@a.example>", "Alder Clinic <info@a.example>", "info@a.example (head office)"]
)
def test_the_address_of_an_office_is_no_second_contact(office):
    found = people_in([("email", f"Ana Reis <ana@a.example>; {office}")])
    assert [one.name for one in found] == ["Ana Reis"]


@pytest.mark.parametrize(
    ("text", "plain"), [("1 250", "1250"), ("1,25,000", "125000"), ("12 5", "12 5"), ("1.250", "1.250")]
)
def test_a_figure_may_group_its_thousands(text, plain):
    assert ungrouped(text) == plain


@pytest.mark.slow
def test_a_name_that_no_font_has_is_told_before_its_invoice_is_sent(lite_app, at_d, monkeypatch):
    monkeypatch.setattr(pdf, "_covered", lambda _period: frozenset([range(0x20, 0x250)]))
    # An invoice keeps the name that its member had when it was issued.
    monkeypatch.setattr("tests.support.banking.WORDS", ("คลินิกฟันสวย", "Özel Ege"))
    _members, invoices, _account = billed(2)
    keys, numbers = [one.id for one in invoices], [one.number for one in invoices]
    client = lite_app.test_client().as_user(factories.staff().id, "staff")
    told = client.get("/dues/years/2026").text.partition('id="unprintable"')[2].partition("<form")[0]
    assert ("คลินิกฟันสวย" in told, "Özel" in told) == (True, False)
    assert ['id="unprintable"' in client.get(f"/dues/invoices/{key}").text for key in keys] == [True, False]
    assert numbers[1] in client.get("/dues/?year=2026&q=ozel").text
    assert numbers[0] not in client.get("/dues/?year=2026&q=ozel").text


def test_the_fonts_of_this_machine_are_asked():
    if not pdf._covered(0):
        pytest.skip("no Fontconfig here")
    assert pdf.list_unprintable(["Clínica", "\U00017000"]) == ["\U00017000"]


def test_a_turkish_reader_gets_names_in_the_order_of_the_turkish_alphabet(app, at_d):
    names = ["Cumhuriyet", "Çam", "Huzur", "Ilgaz", "Işıl", "İlknur", "Sıla", "Side", "Süt", "Şeker"]
    factories.cluster()
    clinics = factories.category()
    for number, name in enumerate(reversed(names)):
        factories.member(clinics, f"M{number}", name)
    with force_locale("tr"):
        assert [row.Member.name for row in list_members()] == names
        assert sorted(set(names), key=sort_key) == names
    assert list_members()[0].Member.name == "Çam"


def test_a_text_file_from_windows_is_read_as_in_its_country():
    text = "IĞDIR şubesi ve ışıklandırma görüşüldü."
    assert read_file(text.encode("cp1254"), country="TR").text == text
    western = "¿Aprobó Íñigo el “artículo 2.º” por 300 €? Não."
    assert read_file(western.encode("cp1252"), country="ES").text == western
