"""A fee scale goes into the editor's table as its statutes give it, and bills what they say."""

import pytest
from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.tariffs import read_document
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import report_units
from govern.people.members.models import Category
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster
from govern.tariffs import Payer, compute_fee, joining_fee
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
