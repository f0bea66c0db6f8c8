"""A Mexican and a Turkish member list: headings, dates as text, addresses and fees."""

from datetime import date
from io import BytesIO

import pytest
from lxml import html
from werkzeug.datastructures import MultiDict

from govern.people.members.models import Member
from govern.people.members.queries.imports import plan_of
from tests.support import factories
from tests.support.moving_in import stored
from tests.support.pages import has, notices

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

TODAY = date(2026, 11, 20)
PADRON = """Razón social;Giro;Domicilio fiscal;Municipio;Fecha de afiliación;Cuota anual
Mirador;Hospital;Av. Uno 100, Col. Centro, C.P. 22000;Tijuana;02/05/2019;48,000.50
Brisa;Hotel;Av. Dos 200, Col. Centro, C.P. 22000;Tijuana;03/06/2019;15,000
Faro;Hotel;Av. Tres 300, Col. Centro, C.P. 22000;Tijuana;04/07/2019;9,500
"""


@pytest.fixture
def secretary(app, at_d):
    factories.cluster(currency="MXN")
    return app.test_client().as_user(factories.staff())


def test_a_mexican_list_needs_one_answer_and_begins_the_fee_scale(secretary):
    address = secretary.post(
        "/move-in/tables/members", data={"file": (BytesIO(PADRON.encode()), "padron.csv")}
    ).location
    question = secretary.get(address)
    assert has(question, "unclear")
    assert not notices(question, "warn", "main")
    [form] = html.fromstring(question.text).xpath("//main//form")
    form.fields["date_order"] = "dmy"
    assert secretary.post(form.action, data=MultiDict(form.form_values())).status_code == 303
    assert not has(secretary.get(address), "warned")
    assert secretary.post(address).status_code == 303
    first = stored(Member)[0]
    assert (first.joined_on, first.category.name, first.postal.is_complete) == (date(2019, 5, 2), "Hospital", True)
    fields = html.fromstring(secretary.get("/dues/tariffs/drafts/new").text).get_element_by_id("tariff").fields
    assert [value for name, value in fields.items() if name.endswith("fixed")] == ["48000.5", "", ""]
    assert "vote_suspended_after" in fields


def test_a_brazilian_list_proposes_its_annual_fee(secretary):
    plan = plan_of("Razão social;Categoria;Anuidade\nPousada Sol;Hotel;1.200,50".encode(), {}, today=TODAY)
    assert list(plan.fees.values()) == ["1200.5"]


@pytest.mark.parametrize(("heading", "fees"), [("AİDAT", {"OTEL": "45000"}), ("AYLIK AİDAT", {}), ("Aidat (USD)", {})])
def test_a_turkish_list_proposes_only_an_annual_fee(secretary, heading, fees):
    content = f"FİRMA ÜNVANI;FAALİYET ALANI;YETKİLİ ADI SOYADI;{heading}\nİnci;Otel;Işıl Öztürk;45.000"
    plan = plan_of(content.encode(), {}, today=TODAY)
    assert (plan.fees, plan.people) == (fees, 1)
