"""A fee scale goes into the editor's table as its statutes give it, and bills what they say."""

import json
from dataclasses import replace
from datetime import date

import pytest
from flask import current_app
from flask_babel import force_locale
from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.dues.forms.prices import Price, price_text, read_price
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.tariffs import read_document
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import report_units
from govern.people.members.models import Category
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster
from govern.tariffs import Payer, compute_fee, joining_fee
from govern.tariffs._periods import due_day_in
from tests.support import factories
from tests.support.bills import APRIL, fill, scale
from tests.support.dues import on_day
from tests.support.online import press, read_english
from tests.support.pages import text_in, wrong_fields

pytestmark = pytest.mark.ci

NEW = "/dues/tariffs/drafts/new"
BANDS = "rules-1-components-1"


@pytest.fixture
def clerk(small_cluster):
    read_english()
    with on_day(APRIL):
        yield small_cluster.secretary.client()


def send(clerk, page, **typed):
    action, data = fill(page, "tariff", **typed)
    return clerk.post(action, data=data)


def shown(page):
    return fill(page, "tariff")[1]


def with_bands(clerk):
    return send(clerk, clerk.get(NEW), do="add rules-1-components bands", **{"rules-1-counts": "refeições/dia"})


def saved():
    return read_document(db.session.scalar(select(TariffDraft.document).order_by(TariffDraft.id.desc())))


def payer(category="", **facts):
    category = category or db.session.scalar(select(Category.code).order_by(Category.id))
    return Payer("A", "A", category=(category,), facts=facts)


def fee(category="", **facts):
    return compute_fee(saved(), payer(category, **facts), 2027).amount_minor


def count_in_register(label, units):
    db.session.execute(update(Category).values(unit=label))
    report_units(SYSTEM, get_member(1), year=2027, units=units, reported_on=APRIL)
    db.session.commit()


def test_an_amount_for_each_has_a_minimum_a_maximum_and_her_own_label(clerk):
    typed = {"rules-1-each": "2.50", "rules-1-counts": "refeições/dia", "rules-1-floor": "100", "rules-1-cap": "900"}
    address = send(clerk, clerk.get(NEW), **typed).location
    assert [fee(refeicoes_dia=count) for count in ("10", "100.5", "1000")] == [100_00, 251_25, 900_00]
    assert "refeições/dia x 2.50" in text_in(clerk.get(address), "scales")
    assert shown(clerk.get(f"{address}/edit"))["rules-1-counts"] == "refeições/dia"


def test_typed_bands_include_their_limit_unless_it_says_less_than(clerk):
    rows = {1: ("less than 10", "50"), 2: ("49", "90"), 4: ("", "1,200.00")}
    typed = {}
    for number, (limit, amount) in rows.items():
        typed |= {f"{BANDS}-steps-{number}-limit": limit, f"{BANDS}-steps-{number}-amount": amount}
    address = send(clerk, with_bands(clerk), **typed).location
    assert [fee(refeicoes_dia=count) for count in ("9", "10", "49", "50")] == [50_00, 90_00, 90_00, 1200_00]
    before = saved()
    page = clerk.get(f"{address}/edit")
    assert [shown(page)[f"{BANDS}-steps-{number}-limit"] for number in range(1, 7)] == ["< 10", "49", "", "", "", ""]
    assert send(clerk, page).status_code == 303
    assert saved() == before


@pytest.mark.parametrize(("mode", "minor"), [("whole", 515_00), ("excess", 475_00), ("sliced", 875_00)])
def test_a_band_can_have_an_amount_for_each(clerk, mode, minor):
    page = send(clerk, with_bands(clerk), do=f"more {BANDS}")
    typed = {f"{BANDS}-steps-1-limit": "20", f"{BANDS}-steps-1-amount": "400", f"{BANDS}-mode": mode}
    typed |= {f"{BANDS}-steps-2-amount": "465", f"{BANDS}-steps-2-rate": "2"}
    address = send(clerk, page, **typed).location
    assert send(clerk, clerk.get(f"{address}/edit")).status_code == 303
    assert [fee(refeicoes_dia=count) for count in ("20", "25")] == [400_00, minor]


@pytest.mark.parametrize(("mode", "wrong"), [("", "mode"), ("excess", "steps-2-amount")])
def test_an_amount_for_each_must_say_what_it_is_added_to(clerk, mode, wrong):
    page = send(clerk, with_bands(clerk), do=f"more {BANDS}")
    typed = {f"{BANDS}-steps-1-limit": "20", f"{BANDS}-steps-1-amount": "460", f"{BANDS}-steps-2-rate": "18.50"}
    assert list(wrong_fields(send(clerk, page, **typed, **{f"{BANDS}-mode": mode}))) == [f"{BANDS}-{wrong}"]


@pytest.mark.parametrize("price", ["1/1.000", "0,1 %", "0,001"])
def test_a_small_price_is_read_as_the_secretary_writes_numbers(small_cluster, price):
    get_cluster().zone = "Europe/Madrid"
    db.session.commit()
    clerk = small_cluster.secretary.client()
    assert send(clerk, clerk.get(NEW), **{"rules-1-each": price, "rules-1-counts": "capital"}).status_code == 303
    assert fee(capital="6000000") == 6000_00


def test_a_point_for_thousands_in_a_formula_is_refused(small_cluster):
    get_cluster().zone = "Europe/Madrid"
    db.session.commit()
    document = scale(rules=[{"components": [{"formula": "capital / 1000"}]}])
    address = press(small_cluster.secretary, f"{NEW}/text", from_year=2027, document=document).location
    clerk = small_cluster.secretary.client()
    name = "rules-1-components-1-formula"
    assert list(wrong_fields(send(clerk, clerk.get(f"{address}/edit"), **{name: "capital / 2.500"}))) == [name]


def test_faults_are_in_the_readers_language(small_cluster):
    clerk = small_cluster.secretary.client()
    refused = send(clerk, with_bands(clerk), **{f"{BANDS}-pasted": "Hasta 10\t50\n21 a 50\t90"})
    assert "hueco" in text_in(refused, f"{BANDS}-pasted-error")


def test_a_pasted_table_with_a_gap_names_the_row_and_loses_nothing(clerk):
    table = "Refeições\tMensalidade\nAté 19\t40\n21 a 199\t70\n200 ou mais\t110"
    refused = send(clerk, with_bands(clerk), period="month", name="Quotas", **{f"{BANDS}-pasted": table})
    assert list(wrong_fields(refused)) == [f"{BANDS}-pasted"]
    assert "21 a 199" in text_in(refused, f"{BANDS}-pasted-error")
    assert shown(refused)[f"{BANDS}-pasted"].strip() == table
    assert send(clerk, refused, **{f"{BANDS}-pasted": table.replace("21", "20")}).status_code == 303
    assert [fee(refeicoes_dia=count) for count in ("19", "20", "200")] == [480_00, 840_00, 1320_00]
    assert saved().name == "Quotas"
    assert "above 19, up to 199" in str(compute_fee(saved(), payer(refeicoes_dia="20"), 2027).steps[0].text)


@pytest.mark.parametrize(
    ("name", "typed"),
    [
        (f"{BANDS}-steps-2-limit", "5"),
        (f"{BANDS}-steps-1-limit", ""),
        (f"{BANDS}-steps-2-amount", "exempt"),
        ("rules-1-fixed", "exempt"),
        ("rules-1-counts", ""),
    ],
)
def test_a_slip_is_refused_at_its_cell(clerk, name, typed):
    right = {f"{BANDS}-steps-1-limit": "10", f"{BANDS}-steps-1-amount": "50", f"{BANDS}-steps-2-amount": "90"}
    refused = send(clerk, with_bands(clerk), **right | {name: typed})
    assert list(wrong_fields(refused)) == [name]
    assert shown(refused)[name] == typed
    assert shown(refused)[f"{BANDS}-steps-1-amount"] == "50"


def test_an_empty_category_pays_as_everybody_else_and_can_get_its_own_amount_later(clerk):
    factories.category("ZZZ", "Zoos", None)
    db.session.commit()
    page = clerk.get(NEW)
    *_categories, everybody = [name for name in shown(page) if name.endswith("-fixed")]
    address = send(clerk, page, **{everybody: "300"}).location
    assert (len(saved().rules), fee("ZZZ")) == (1, 300_00)
    page = clerk.get(f"{address}/edit")
    *_categories, zoos, everybody = [name for name in shown(page) if name.endswith("-fixed")]
    assert everybody == "rules-1-fixed"
    row = zoos.removesuffix("-fixed")
    refused = send(clerk, page, **{zoos: "80", f"{row}-floor": "90", f"{row}-cap": "70"})
    assert list(wrong_fields(refused)) == [f"{row}-cap"]
    assert send(clerk, page, **{zoos: "80", f"{row}-joining_fee-amount": "25"}).status_code == 303
    assert (fee("ZZZ"), fee()) == (80_00, 300_00)
    assert [joining_fee(saved(), payer(code), 2027)[0] for code in ("ZZZ", "")] == [25_00, 0]


@pytest.mark.parametrize(
    ("typed", "minor"), [({"joining_months": "3"}, 120_00), ({"joining_fee-amount": "10%"}, 48_00)]
)
def test_a_joining_fee_can_be_a_part_of_the_dues(clerk, typed, minor):
    address = send(clerk, clerk.get(NEW), period="month", **typed, **{"rules-1-fixed": "40"}).location
    assert send(clerk, clerk.get(f"{address}/edit")).status_code == 303
    amount, steps = joining_fee(saved(), payer(), 2027)
    assert [step.minor for step in steps] == [amount] == [minor]


def test_a_row_begins_with_what_its_category_counts_and_reads_its_figures(clerk):
    count_in_register("Habitaciones", 24)
    address = send(clerk, clerk.get(NEW), **{"rules-1-each": "10"}).location
    assert "24 Habitaciones x 10.00" in text_in(clerk.get(address), "trial")


@pytest.mark.parametrize(("answer", "key"), [("yes", "beds"), ("no", "plazas")])
def test_a_new_label_keeps_the_stored_key_only_if_it_is_the_same_count(small_cluster, clerk, answer, key):
    count_in_register("bed", 120)
    document = scale(rules=[{"components": [{"per_unit": "beds", "amount": 2}]}])
    address = press(small_cluster.secretary, f"{NEW}/text", from_year=2027, document=document).location
    # The member list's own word for beds needs no question.
    assert send(clerk, clerk.get(f"{address}/edit"), **{"rules-1-counts": "Camas"}).status_code == 303
    assert "120 Camas" in text_in(clerk.get(address), "trial")
    asked = send(clerk, clerk.get(f"{address}/edit"), **{"rules-1-counts": "Plazas"})
    assert list(wrong_fields(asked)) == ["rules-1-same"]
    assert send(clerk, asked, **{"rules-1-same": answer}).status_code == 303
    assert {name: unit.plural for name, unit in saved().units.items()} == {key: "Plazas"}
    assert fee(**{key: "7"}) == 14_00


def test_yearly_dues_can_be_paid_in_instalments_and_shared_in_the_first_year(clerk):
    page = send(clerk, clerk.get(NEW), do="add instalments-parts", **{"rules-1-fixed": "600", "proration-by": "month"})
    page = send(clerk, page, do="add instalments-parts")
    typed = {}
    for number, day in ((1, "30 June"), (2, "31 October")):
        typed |= {f"instalments-parts-{number}-share": "1/2", f"instalments-parts-{number}-due": day}
    assert send(clerk, page, **typed).status_code == 303
    assert [part.due.month for part in saved().instalments] == [6, 10]
    assert saved().proration.by == "month"


@pytest.mark.parametrize(("count", "minor"), [("exact", 2125_00), ("started", 2250_00), ("completed", 2000_00)])
def test_a_price_for_each_million_asks_how_a_part_of_one_counts(clerk, count, minor):
    typed = {"rules-1-each": "250 for each million of turnover", "rules-1-counts": "turnover"}
    asked = send(clerk, clerk.get(NEW), **typed)
    assert wrong_fields(asked) == ["rules-1-each_count"]
    address = send(clerk, asked, **{"rules-1-each_count": count}).location
    again = clerk.get(f"{address}/edit")
    assert shown(again)["rules-1-each"] == "250 per 1,000,000"
    assert send(clerk, again).status_code == 303
    assert [fee(turnover="8000000"), fee(turnover="8500000")] == [2000_00, minor]
    assert send(clerk, clerk.get(f"{address}/edit"), **{"rules-1-each": "2"}).status_code == 303
    assert fee(turnover="1000.5") == 2001_00


@pytest.mark.parametrize(
    ("language", "typed", "price"),
    [
        ("en", "MXN 0.40 per 1,000", ("0.40", "1000")),
        ("en", "5 for every 10 beds", ("5", "10")),
        ("en", "0.25 \N{PER MILLE SIGN}", ("0.025%", "")),
        ("pt_PT", "1,50 por cada mil euros", ("1.50", "1000")),
        ("pt_PT", "250 por 1 000 000", ("250", "1000000")),
        ("es", "250 por cada millón", ("250", "1000000")),
        ("es", "3 por 1.000", ("3", "1000")),
        ("tr", "her 2 milyon için 1.250", ("1250", "2000000")),
    ],
)
def test_a_price_is_read_in_each_language_and_back_as_it_is_shown(small_cluster, language, typed, price):
    with current_app.test_request_context(), force_locale(language):
        assert read_price(typed, Price()) == price
        assert read_price(price_text(Price(*price)), Price()) == price


@pytest.mark.parametrize("typed", ["250 per million above 2 million", "2 per cent", "3 per m", "5 per 0", "per 100"])
def test_a_price_that_says_more_or_less_is_refused(clerk, typed):
    refused = send(clerk, clerk.get(NEW), **{"rules-1-each": typed, "rules-1-counts": "turnover"})
    assert wrong_fields(refused) == ["rules-1-each"]


def test_bands_can_have_a_price_for_each_thousand(clerk):
    page = send(clerk, with_bands(clerk), do=f"more {BANDS}")
    typed = {"mode": "sliced", "steps-1-limit": "10,000", "steps-1-rate": "5 per 1,000", "steps-2-rate": "2"}
    refused = send(clerk, page, **{f"{BANDS}-{name}": text for name, text in typed.items()})
    assert wrong_fields(refused) == [f"{BANDS}-steps-2-rate"]
    asked = send(clerk, refused, **{f"{BANDS}-steps-2-rate": "2 per thousand"})
    address = send(clerk, asked, **{f"{BANDS}-count": "started"}).location
    assert send(clerk, clerk.get(f"{address}/edit")).status_code == 303
    assert fee(refeicoes_dia="12001") == 56_00


BETWEEN_LIMITS = {"rules-1-each": "10", "rules-1-counts": "beds", "rules-1-floor": "400", "rules-1-cap": "1000"}


def joiners_fees(year, joined_on=date(2027, 1, 1)):
    """What a new member pays below the minimum, between the limits, and above the maximum."""
    joiners = [replace(payer(beds=beds), joined_on=joined_on) for beds in ("2", "60", "500")]
    return [compute_fee(saved(), joiner, year).amount_minor // 100 for joiner in joiners]


@pytest.mark.parametrize(
    ("typed", "fees"),
    [({"share": "50 %"}, [200, 300, 500]), ({"share": "0"}, [0, 0, 0]), ({"amount": "150"}, [150, 150, 150])],
)
def test_new_members_pay_less_in_their_first_year(clerk, typed, fees):
    page = send(clerk, clerk.get(NEW), do="add reliefs", **BETWEEN_LIMITS)
    assert wrong_fields(send(clerk, page)) == ["reliefs-1-share"]
    address = send(clerk, page, **{f"reliefs-1-{name}": text for name, text in typed.items()}).location
    assert send(clerk, clerk.get(f"{address}/edit")).status_code == 303
    assert "for 1 annual fee (New members)" in text_in(clerk.get(address), "terms")
    assert (joiners_fees(2027), joiners_fees(2028)) == (fees, [400, 600, 1000])


def test_a_second_concession_is_for_the_second_year(clerk):
    page = send(clerk, clerk.get(NEW), do="add reliefs", **BETWEEN_LIMITS)
    page = send(clerk, page, do="add reliefs", **{"reliefs-1-share": "1/2"})
    assert send(clerk, page, **{"reliefs-2-share": "75%"}).status_code == 303
    assert [joiners_fees(year)[2] for year in (2027, 2028, 2029)] == [500, 750, 1000]


def test_half_a_year_costs_half_of_the_minimum_and_of_the_maximum(clerk):
    assert send(clerk, clerk.get(NEW), **BETWEEN_LIMITS, **{"proration-by": "month"}).status_code == 303
    assert joiners_fees(2027, date(2027, 7, 1)) == [200, 300, 500]


@pytest.mark.parametrize(
    ("period", "typed", "days"),
    [
        ("month", {}, [(1, 28), (2, 28)]),
        ("month", {"due_day": "31"}, [(1, 31), (2, 28)]),
        ("quarter", {"due_day": "10"}, [(1, 10), (4, 10)]),
        ("quarter", {"due_day": "30", "due_month": "2"}, [(2, 28), (5, 30)]),
        ("half_year", {"due_day": "1", "due_month": "6"}, [(6, 1), (12, 1)]),
    ],
)
def test_dues_of_a_period_are_due_on_a_day_of_the_month(clerk, period, typed, days):
    address = send(clerk, clerk.get(NEW), period=period, **typed, **{"rules-1-fixed": "40"}).location
    again = clerk.get(f"{address}/edit")
    assert typed.items() <= dict(shown(again)).items()
    assert send(clerk, again).status_code == 303
    due = [due_day_in(saved(), 2027, number) for number in (0, 1)]
    assert [(day.month, day.day) for day in due] == days


def test_a_quarter_has_no_fourth_month(clerk):
    refused = send(clerk, clerk.get(NEW), period="quarter", due_month="4", **{"rules-1-fixed": "40"})
    assert wrong_fields(refused) == ["due_month"]


def test_one_category_can_pay_its_first_year_in_full(clerk):
    factories.category("SUP", "Supporters", factories.college())
    db.session.commit()
    page = clerk.get(NEW)
    rules = json.loads(shown(page)["base"])["rules"]
    own = 1 + [rule["category"] for rule in rules].index(["SUP"])
    typed = {f"rules-{own}-fixed": "256", f"rules-{own}-proration-by": "none", f"rules-{len(rules)}-fixed": "16"}
    address = send(clerk, page, **typed, **{"proration-by": "quarter"}).location
    assert send(clerk, clerk.get(f"{address}/edit")).status_code == 303
    joiners = [replace(payer(code), joined_on=date(2027, 6, 30)) for code in ("SUP", "OTHER")]
    assert [compute_fee(saved(), joiner, 2027).amount_minor for joiner in joiners] == [256_00, 12_00]
