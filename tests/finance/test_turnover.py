"""Dues by turnover: the figure reads the same typed, imported and previewed, and the scale says what is billed."""

import json

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.queries.years import get_year
from govern.finance.invoices.rules.claims import lines_of
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.models import UnitReport
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, today_here
from govern.tariffs import read_tariff
from govern.tariffs.payers import Facts
from govern.tariffs.roster import read_roster
from tests.support import factories
from tests.support.dues import record_figure
from tests.support.pages import text_in
from tests.support.payers import secretariat

pytestmark = pytest.mark.ci

BANDS = {"bands": "turnover", "steps": [{"below": 600000, "amount": 400}, {"amount": 1149}]}
SCALE = json.dumps(
    {
        "format": "govern-tariff/1",
        "currency": "EUR",
        "rules": [{"components": [BANDS]}],
        "indexation": {"rises": [{"from_year": 2026, "percent": 3}]},
    }
)


@pytest.fixture(autouse=True)
def _by_turnover(app, at_d):
    factories.cluster()
    adopt_document(SYSTEM, SCALE, from_year=2026, adopted_by="2025-007")


def table(*cells, heading="Turnover"):
    rows = [f"{name};Clinic;{cell}" for name, cell in zip(("Alder", "Birch"), cells, strict=False)]
    return "\n".join([f"Name;Category;{heading}", *rows]).encode()


def bring_in(content, **given):
    run = upload_import(SYSTEM, file_name="members.csv", content=content, given=given, today=today_here())
    return apply_import(SYSTEM, run, today=today_here())


def reported():
    return db.session.scalars(select(UnitReport.units).order_by(UnitReport.member_id)).all()


def previewed(content):
    payers, _left_out = read_roster(content)
    return [Facts(read_tariff(SCALE), payer, 2026).declared("turnover") for payer in payers]


@pytest.mark.parametrize(
    ("language", "typed", "meant"),
    [("pt_PT", "760.000", 760_000), ("en", "4.500.000.000.000,00", 4_500 * 10**9), ("en", "760.000", None)],
)
def test_every_form_reads_a_turnover_like_an_amount(language, typed, meant):
    bring_in(table("5"))
    get_cluster().locale = language
    [missing] = get_year(2027).missing
    staff = secretariat()
    staff.post("/dues/years/2027/figures", data={missing.field: typed})
    said = {"units": typed, "evidence": "Accounts"}
    staff.post("/dues/figures?year=2028", data={missing.field: typed})
    staff.post("/members/1/units/new", data=said | {"year": 2029})
    assert sorted(reported()) == [5] + ([meant] * 3 if meant else [])
    assert set(db.session.scalars(select(UnitDeclaration.value))) == ({str(meant)} if meant else set())


def test_an_imported_turnover_is_billed_as_the_scale_shows_it():
    content = table("760.000", "90.000.000.000")
    bring_in(content)
    assert reported() == previewed(content) == [760_000, 90 * 10**9]
    alder, _birch = open_year(SYSTEM, 2026)
    line = lines_of(alder.computation)[0]
    assert (line.text, line.minor) == ("Fee for turnover of EUR 760,000 (band: from 600,000)", 1183_47)
    assert "1,183.47" in text_in(secretariat().get("/dues/tariffs"), "scales")


def test_a_file_that_leaves_the_thousands_open_is_not_guessed():
    content = table("760.000", "320.000")
    with pytest.raises(InputError, match="two"):
        previewed(content)
    plan = bring_in(content)
    assert reported() == []
    assert ["two" in fault.why for fault in plan.warned if fault.is_left_out] == [True, True]


def test_a_turnover_never_takes_the_place_of_beds():
    bring_in(table("80;900000", heading="Beds;Turnover"))
    plan = bring_in(table("900000", heading="Ciro 2026 (TL)"))
    assert reported() == [80]
    assert [fault.field for fault in plan.warned] == ["units"]


def test_a_year_that_was_billed_by_an_unclear_figure_opens_and_names_it():
    bring_in(table("760"))
    today = today_here()
    stored = record_figure(SYSTEM, get_member(1), year=2026, unit="turnover", value="760", evidence="Letter", on=today)
    open_year(SYSTEM, 2026)
    issue_invoices(SYSTEM, 2026, issued_on=today)
    stored.value = "760.000"  # as an earlier version kept it
    staff = secretariat()
    for address in ("/", "/members/1", "/dues/invoices/1", "/dues/units", "/dues/years/2027", "/dues/years/2026"):
        assert staff.get(address).status_code == 200
    assert "Alder: 760.000" in text_in(staff.get("/dues/years/2026"), "unclear")


@pytest.mark.parametrize("cell", ["600.000.000", "$ 600\u2019000.000"])
def test_millions_come_in_whole_under_any_heading(cell):
    get_cluster().currency = "COP"
    bring_in(table(cell, "760.000", heading="Activos"), units="Activos")
    assert reported() == [600_000_000, 760_000]


@pytest.mark.parametrize(("heading", "cell"), [("Beds", "600.000.000"), ("Beds", "1'000.000"), ("Sales", "1'000.000")])
def test_the_last_zeros_of_a_figure_are_never_dropped(heading, cell):
    plan = bring_in(table(cell, heading=heading))
    assert reported() == []
    assert [cell in fault.why for fault in plan.warned if fault.is_left_out] == [True]


def test_amounts_under_an_unknown_heading_never_take_the_place_of_beds():
    bring_in(table("80", "90", heading="Beds"))
    plan = bring_in(table("600.000.000", "760.000", heading="Activos"), units="Activos")
    assert reported() == [80, 90]
    assert len(plan.warned) == 2
