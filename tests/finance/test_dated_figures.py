"""With dues by the month, a figure and a category hold from a day, and earlier months keep their price."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.differences import list_differences
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.kernel.actor import SYSTEM
from govern.people.accounts.queries.people import list_representatives
from govern.people.members.actions.classes import assign_class
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.recategorising import apply_due_categories
from govern.people.members.models import MembershipClass
from govern.people.members.queries.register import get_member
from govern.voting.bylaws.queries.roll import members_on
from tests.support import by_the_month as dues
from tests.support import factories
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.bookings import save, shown_values
from tests.support.pages import figures_in, leads_to, refusal, text_in, to_do
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

JULY = date(2027, 7, 1)
OCTOBER = date(2027, 10, 1)
HOSPITAL, CLINIC = 1, 2


def bill_two(go_to, **terms):
    go_to(date(2026, 12, 15))
    categories = dues.found(**terms)
    dues.add_member(categories["HOS"], "Aurora", 140)
    dues.add_member(categories["CLI"], "Borealis")
    dues.bill()
    go_to(JULY)


@pytest.fixture
def billed(app, go_to, monkeypatch):
    """It is 1 July. Aurora pays 200 a month for its 140 beds, and Borealis 80 as a clinic."""
    without_printing(monkeypatch)
    bill_two(go_to)


def votes_on(day):
    return [line.weight for line in members_on(day, by_weight=True)]


def test_more_beds_from_july_leave_the_first_half_year_as_it_was(billed):
    late_before = standing_of(HOSPITAL, JULY).overdue_minor
    dues.change_figure(HOSPITAL, "beds", 180, JULY)
    assert "3,300.00" in figures_in(dues.secretary().get("/dues/years/2027/differences"), "bills")
    dues.correct_invoices()
    assert dues.prices(HOSPITAL) == [200] * 6 + [350] * 6
    assert standing_of(HOSPITAL, JULY).overdue_minor == late_before
    assert list_differences(2027) == []


def test_a_month_that_has_begun_keeps_its_price(billed):
    dues.change_figure(HOSPITAL, "beds", 180, date(2027, 7, 2))
    dues.correct_invoices()
    assert dues.prices(HOSPITAL) == [200] * 7 + [350] * 5


@pytest.mark.parametrize("day", ["", date(2028, 1, 1)])
def test_a_changed_figure_needs_a_day_of_its_year(billed, day):
    assert "date" in refusal(dues.change_figure(HOSPITAL, "beds", 180, day))
    assert list_differences(2027) == []


@pytest.mark.parametrize(
    ("beds", "day", "months_at_200"),
    [(180, date(2027, 1, 1), 0), (180, date(2027, 5, 1), 4), (180, OCTOBER, 9), (140, JULY, 12), (149, OCTOBER, None)],
)
def test_the_same_form_puts_a_change_right(billed, beds, day, months_at_200):
    dues.change_figure(HOSPITAL, "beds", 180, JULY)
    dues.correct_invoices()
    assert "140 until Wed 30 Jun 2027 then 180" in text_in(dues.secretary().get("/dues/figures"), "grid")
    dues.change_figure(HOSPITAL, "beds", beds, day)
    dues.correct_invoices()
    if months_at_200 is None:  # a further change, and no correction
        assert dues.prices(HOSPITAL) == [200] * 6 + [350] * 3 + [200] * 3
    else:
        assert dues.prices(HOSPITAL) == [200] * months_at_200 + [350] * (12 - months_at_200)


def test_saving_the_grid_again_keeps_a_change(billed):
    dues.change_figure(HOSPITAL, "beds", 180, JULY)
    dues.post_form("/dues/figures", valid_from=date(2027, 1, 1))
    dues.correct_invoices()
    assert sum(dues.prices(HOSPITAL)) == 3300


def test_a_member_declares_its_figure_from_a_day(app, billed):
    ((_appointment, person),) = list_representatives(HOSPITAL, JULY)
    member = app.test_client().as_user(person.id, f"member:{HOSPITAL}")
    declared = {"year": "2027", "unit": "beds", "value": "180"}
    assert "date" in refusal(member.post("/dues/units", data=declared))
    member.post("/dues/units", data=declared | {"valid_from": "2027-07-01"})
    dues.secretary().post(f"/dues/units/{db.session.scalars(select(UnitDeclaration.id)).one()}/approve")
    dues.correct_invoices()
    assert sum(dues.prices(HOSPITAL)) == 3300


def test_a_clinic_becomes_a_hospital_on_a_day_to_come(billed, go_to):
    assert "date" in refusal(dues.change_category(CLINIC, "HOS"))
    answer = dues.change_category(CLINIC, "HOS", OCTOBER)
    assert answer.status_code == 303
    assert "From Fri 1 Oct 2027: Hospitals" in text_in(dues.secretary().get(f"/members/{CLINIC}"), "facts")
    # Home keeps asking until the beds are known.
    differences = "/dues/years/2027/differences"
    assert differences in to_do(dues.secretary().get("/"))
    assert leads_to(dues.secretary().get(differences), f"/dues/figures?year=2027&member={CLINIC}", "lacking")
    dues.change_figure(CLINIC, "beds", 60)
    # Saving another field keeps the change.
    dues.post_form(f"/members/{CLINIC}/edit", town="Faro")
    dues.correct_invoices()
    assert dues.prices(CLINIC) == [80] * 9 + [200] * 3
    assert (votes_on(date(2027, 9, 30)), votes_on(OCTOBER)) == ([2, 1], [2, 2])
    assert [members_on(day, by_weight=False)[1].category for day in (JULY, OCTOBER)] == ["CLI", "HOS"]
    assert get_member(CLINIC).category.code == "CLI"
    go_to(OCTOBER)
    apply_due_categories()
    db.session.commit()
    assert get_member(CLINIC).category.code == "HOS"
    assert list_differences(2027) == []


def test_a_new_category_that_counts_something_else_leaves_the_old_count_to_the_old_months(billed):
    client = dues.secretary()
    answer = save(client, client.get(f"/members/{HOSPITAL}/edit"), category="HOT", category_from="2027-07-01")
    assert leads_to(client.get(answer.location), f"/dues/figures?year=2027&member={HOSPITAL}")
    dues.change_figure(HOSPITAL, "rooms", 30)
    dues.correct_invoices()
    assert dues.prices(HOSPITAL) == [200] * 6 + [60] * 6


@pytest.mark.parametrize(("day", "months_as_hospital"), [(date(2027, 1, 1), 0), (OCTOBER, 9)])
def test_the_day_of_a_new_category_can_be_corrected(billed, day, months_as_hospital):
    dues.change_category(HOSPITAL, "CLI", JULY)
    dues.change_category(HOSPITAL, "CLI", day)
    dues.correct_invoices()
    assert dues.prices(HOSPITAL) == [200] * months_as_hospital + [80] * (12 - months_as_hospital)


def test_the_weight_changes_on_the_day_even_if_the_invoice_is_kept(billed):
    dues.change_figure(HOSPITAL, "beds", 180, OCTOBER)
    assert (votes_on(date(2027, 9, 30)), votes_on(OCTOBER)) == ([2, 1], [3, 1])


def test_the_weight_follows_a_change_from_the_first_of_january_too(billed):
    dues.change_figure(HOSPITAL, "beds", 180, date(2027, 1, 1))
    assert votes_on(JULY) == [3, 1]


def test_a_class_holds_from_its_day(app, go_to, monkeypatch):
    without_printing(monkeypatch)
    supporting = {"for": {"class": "Supporting"}, "components": [10]}
    bill_two(go_to, rules=[supporting, *dues.SCALE["rules"]])
    for name, day in (("Supporting", JULY), ("Full", OCTOBER)):
        given = factories.add(MembershipClass(code=name, name=name))
        assign_class(SYSTEM, get_member(CLINIC), given, valid_from=day, reason="Letter")
    db.session.commit()
    dues.correct_invoices()
    assert dues.prices(CLINIC) == [80] * 6 + [10] * 3 + [80] * 3


def test_an_imported_list_charges_nothing_back_and_can_be_undone(billed):
    codes = [get_member(key).code for key in (HOSPITAL, CLINIC)]
    rows = f"code,name,category,beds\n{codes[0]},Aurora,HOS,180\n{codes[1]},Borealis,HOS,20\n"
    run = upload_import(SYSTEM, file_name="members.csv", content=rows.encode(), given={}, today=JULY)
    apply_import(SYSTEM, run, today=JULY)
    assert [one.corrected_minor for one in list_differences(2027)] == [3300_00, 1680_00]
    undo_import(SYSTEM, run)
    assert list_differences(2027) == []


def test_two_months_at_different_prices_in_one_bank_file_are_not_taken_for_a_short_payment(billed, go_to):
    dues.change_category(CLINIC, "HOS", JULY)
    dues.change_figure(CLINIC, "beds", 60)
    dues.correct_invoices()
    record_payment(SYSTEM, get_member(CLINIC), received_on=date(2027, 5, 15), amount_minor=400_00)
    go_to(date(2027, 7, 20))
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    number = find_live_invoice(CLINIC, 2027).number
    paid = {"2027-06-15": "80.00", "2027-07-15": "200.00"}
    bring_in(camt(*(transaction(amount, number, name="Borealis", day=day) for day, amount in paid.items())))
    assert [proposal.short_minor for proposal in propose_bookings(list_open()).values()] == [0, 0]


def test_a_yearly_scale_asks_for_no_day(app, go_to):
    bill_two(go_to, period="year")
    client = dues.secretary()
    assert "valid_from" not in shown_values(client.get("/dues/figures"))
    assert "category_from" not in shown_values(client.get(f"/members/{CLINIC}/edit"))
    dues.change_figure(HOSPITAL, "beds", 180)
    assert [one.corrected_minor for one in list_differences(2027)] == [350_00]
