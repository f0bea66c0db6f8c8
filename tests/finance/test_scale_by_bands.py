"""A fee scale by bands of turnover is typed, read, billed and corrected."""

import pytest
from lxml import html
from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.dues.actions import tariffs as actions
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.payers import find_payer
from govern.finance.dues.queries.tariffs import read_document
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import report_units
from govern.people.members.models import Category
from govern.people.members.queries.register import get_member
from govern.people.members.rules.import_columns import recognise
from tests.support.bills import APRIL, DUE, bill_year, fill, open_parts, scale
from tests.support.dues import on_day
from tests.support.online import press, read_english
from tests.support.pages import refusal, text_in
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

NEW = "/dues/tariffs/drafts/new"


@pytest.fixture
def cluster(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    read_english()
    db.session.execute(update(Category).values(unit="turnover"))
    db.session.commit()
    with on_day(APRIL):
        yield small_cluster


def banded(middle=4500):
    steps = [{"to": 5000000, "amount": 1000}, {"to": 10000000, "amount": middle}, {"amount": 8000}]
    zeros = [{"fixed": 0}, {"per_unit": "turnover", "amount": 0}]
    return [{"components": [*zeros, {"bands": "turnover", "steps": steps}]}]


def percentages(value):
    return {
        "indexation": {"rises": [{"from_year": 2027, "percent": value}]},
        "joining_fee": {"percent": value},
        "early_payment": [{"days": 10, "percent": value}],
        "rules": [{"components": [{"fixed": 1000}, {"discount": value}, {"surcharge": value}, {"percent": value}]}],
    }


def save(cluster, **terms):
    return press(cluster.secretary, f"{NEW}/text", from_year=2027, document=scale(**terms)).location


def send(clerk, page, **typed):
    action, data = fill(page, "tariff", **typed)
    return clerk.post(action, data=data)


def texts(page, path):
    return [" ".join(found.text_content().split()) for found in html.fromstring(page.text).xpath(path)]


@pytest.mark.parametrize("typed", ["2.5%", "2,5 %", "%2,5"])
def test_every_percentage_of_the_editor_may_have_its_sign(cluster, typed):
    clerk = cluster.secretary.client()
    page = clerk.get(f"{save(cluster, **percentages(7))}/edit")
    names = html.fromstring(page.text).xpath("//input[@value='7']/@name")
    assert send(clerk, page, **dict.fromkeys(names, typed)).status_code == 303
    assert read_document(db.session.scalar(select(TariffDraft.document))) == read_document(scale(**percentages(2.5)))


def test_a_document_is_refused_wherever_a_percent_sign_would_be_misread(cluster):
    document = scale(**percentages("5%"), reliefs=[{"for": "all", "amount": "50%"}])
    faults = refusal(cluster.secretary.client().post(f"{NEW}/text", data={"from_year": 2027, "document": document}))
    for place in ("rises[1].percent", "joining_fee.percent", "early_payment[1].percent", "reliefs[1].amount"):
        assert place in faults


def test_a_scale_adopted_with_a_percent_sign_keeps_its_amounts_and_its_copy_asks(cluster, monkeypatch):
    with monkeypatch.context() as older_version:
        older_version.setattr(actions, "read_valid_tariff", lambda text, _year: read_document(text))
        bill_year(cluster, indexation={"from_year": 2027, "percent": "5%"})
    assert open_parts(1) == [(DUE, 4502_25)]
    clerk = cluster.secretary.client()
    assert "without the percent sign" in refusal(send(clerk, clerk.get(NEW)))


def test_bands_are_read_line_by_line_and_without_prices_of_nothing(cluster):
    bill_year(cluster, rules=banded())
    clerk = cluster.secretary.client()
    bill = clerk.get(f"/dues/invoices/{db.session.scalar(select(Invoice.id).filter_by(member_id=1))}").text
    assert "Fee for turnover" in bill
    assert "Fixed part" not in bill
    assert "x 0.00" not in bill
    page = clerk.get("/dues/tariffs")
    assert texts(page, "//*[@id='scales']//td//bdi") == [
        "depending on turnover",
        "up to 5,000,000: 1,000.00",
        "up to 10,000,000: 4,500.00",
        "above 10,000,000: 8,000.00",
    ]
    correction = clerk.get(save(cluster, rules=banded(5400)))
    assert texts(correction, "//*[@id='changed-terms']//td") == [
        "depending on turnover, up to 10,000,000: 4,500.00",
        "depending on turnover, up to 10,000,000: 5,400.00",
    ]


def test_a_figure_of_the_register_is_listed_once_and_not_for_competitors(cluster):
    bill_year(cluster)
    member = get_member(1)
    address = f"/dues/units?member={member.code}"
    report_units(SYSTEM, member, year=2026, units=450_000_000, reported_on=APRIL)
    db.session.commit()
    clerk = cluster.secretary.client()
    figures = "//td[@data-l='Figure']"
    assert texts(clerk.get(f"{address}&year=2026"), figures) == ["450,000,000 turnover"]
    assert texts(clerk.get(f"{address}&year=2027"), figures) == ["9,000,000 turnover"]
    assert "nothing here" in text_in(cluster.delegates[1].client().get(address), "declared")


def test_last_years_turnover_has_separators_and_is_taken_over_as_it_was(cluster):
    bill_year(cluster)
    clerk = cluster.secretary.client()
    (form,) = html.fromstring(clerk.get("/dues/years/2028").text).xpath("//*[@id='missing']//form")
    assert form.fields["figure-3-turnover"] == "760,000"
    assert clerk.post(form.action, data=dict(form.form_values())).status_code == 303
    assert find_payer(3, 2028).facts["turnover"] == "760000"


def test_the_headings_of_a_mexican_address_are_known():
    columns = recognise(["Nombre", "Domicilio fiscal", "C.P.", "Ciudad"], {})
    assert columns.index == {"name": 0, "street": 1, "postcode": 2, "town": 3}


BY_ASSETS = {"bands": "activos", "steps": [{"to": 20_000_000_000, "amount": 1000}, {"amount": 8000}]}


def record(cluster, unit, value):
    return cluster.secretary.client().post("/dues/figures?year=2027", data={f"figure-1-{unit}": value})


@pytest.mark.parametrize(
    ("part", "units"),
    [
        (BY_ASSETS, {}),
        (BY_ASSETS, {"activos": {"most": 1_000_000}}),
        ({"formula": "if(activos < 20000000000, 1000, 8000)"}, {}),
    ],
)
def test_a_draft_is_tried_with_figures_as_large_as_its_limits(cluster, part, units):
    db.session.execute(update(Category).values(unit="activos"))
    db.session.commit()
    save(cluster, rules=[{"components": [part]}], units=units)
    for typed, stored in (("$ 25.000\u2019000.000", "25000000000"), ("10'000.000,50", "10000000.50")):
        assert record(cluster, "activos", typed).status_code == 303
        assert find_payer(1, 2027).facts["activos"] == stored
    assert "range of 0 to 1,000,000,000,000,000" in refusal(record(cluster, "activos", "-5"))


def test_a_fact_that_only_a_draft_reads_lasts(cluster):
    save(cluster, reliefs=[{"for": {"sector": "86.100"}, "amount": 5}])
    assert record(cluster, "sector", "86.100").status_code == 303
    assert find_payer(1, 2028).facts["sector"] == "86.100"
