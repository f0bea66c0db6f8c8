"""An open invoice of earlier books keeps its number, and a payment that quotes it goes to the member that paid."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.past import plan_of
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.dues.actions import opening
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.opening import book_open_items, undo_open_items
from govern.finance.dues.rules.opening import OpenItem
from govern.finance.dunning.queries import list_cases
from govern.finance.invoices.actions.numbering import continue_invoices
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invariants import check_numbers
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.invoices.rules.references import reference_of
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.queries.register import get_member
from govern.services.cluster.actions import draw_number
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.edits import post_seen

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


@pytest.fixture
def clinics(app, at_d):
    """Aurora and Borealis, which owe 1,560.00 each under the numbers 2026-0001 and 2026-0002."""
    members, _invoices, _account = billed(2)
    return members


def take_over(clinics, *items):
    """Import open items of 1,500.00; an item is (A or B, its reference)."""
    members = {"A": clinics[0].id, "B": clinics[1].id}
    debts = [OpenItem(row, members[who], date(2026, 3, 31), 1500_00, text) for row, (who, text) in enumerate(items)]
    invoices, _credits = book_open_items(SYSTEM, debts, on=TODAY)
    return invoices


def proposal_for(text, name, day="2026-11-20"):
    bring_in(camt(transaction("1500.00", text, name=name, day=day)))
    row = list_open()[-1]
    return propose_bookings([row])[row.line.id]


def next_invoice(member):
    return charge_costs(SYSTEM, member, amount_minor=5_00, text="Fee", issued_on=TODAY).number


def test_a_payment_goes_to_the_member_whose_old_number_it_quotes(clinics):
    take_over(clinics, ("A", "2026-0006"), ("B", "2026-0005"))
    proposal = proposal_for("Invoice 2026-0006", "Clinic Aurora")
    assert (proposal.first_member_id, proposal.invoices, proposal.certain) == (clinics[0].id, ("2026-0006",), True)


@pytest.mark.parametrize(("quoted", "warns"), [("2026-0001", False), ("R-17", False), ("of last year", True)])
def test_the_proposal_says_when_an_older_debt_is_paid_first(clinics, quoted, warns):
    take_over(clinics, ("A", "R-17"))
    reasons = proposal_for(f"Invoice {quoted}", "Clinic Aurora").reasons
    assert any("so it will go towards 2026-0001" in str(reason) for reason in reasons) is warns


def test_a_number_of_an_undone_import_means_only_the_corrected_invoice(clinics):
    [wrong] = take_over(clinics, ("B", "2026-0006"))
    undo_open_items(SYSTEM, [wrong.id], [])
    take_over(clinics, ("A", "2026-0006"))
    proposal = proposal_for("Invoice 2026-0006", "Clinic Aurora")
    assert (proposal.first_member_id, proposal.certain) == (clinics[0].id, True)
    assert get_payer("2026-0006").id == clinics[0].id
    assert next_invoice(clinics[0]) == "2026-0007"


@pytest.mark.parametrize("text", ["FT 2026/13", "ft2026-13 dues", "quota FT 2026 13", reference_of("FT 2026/13")])
def test_a_number_of_another_shape_is_matched_however_it_is_written(clinics, text):
    take_over(clinics, ("A", "FT 2026/13"), ("B", "FT 2026/131"))
    proposal = proposal_for(text, "Clinic Aurora")
    assert (proposal.first_member_id, proposal.invoices, proposal.certain) == (clinics[0].id, ("FT 2026/13",), True)


def test_pages_papers_and_reminders_name_the_old_number(app, clinics):
    [invoice] = take_over(clinics, ("A", "FT 2026/13"))
    assert "FT 2026/13" in [part.number for case in list_cases(TODAY) for part in case.parts]
    address = f"/dues/invoices/{invoice.id}"
    note = cancel_invoice(SYSTEM, invoice, reason="Paid in cash", on=TODAY)
    assert note.number == "2026-0003"
    assert check_numbers().faults == ()
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert "FT 2026/13" in staff.get(address).text


def test_new_numbers_follow_the_highest_imported_one_and_the_check_holds(clinics):
    invoices = take_over(clinics, ("A", ""), ("B", "2026/0003"), ("A", "2026-0040"), ("B", "2026/2027"))
    assert [invoice.number for invoice in invoices] == ["2026-0041", "2026/0003", "2026-0040", "2026-0042"]
    assert next_invoice(clinics[0]) == "2026-0043"
    assert check_numbers().faults == ()


def test_words_and_repeated_references_are_no_numbers(clinics):
    invoices = take_over(clinics, ("A", "Dues 2025"), ("A", "R-7"), ("B", "R-7"))
    assert [invoice.number for invoice in invoices] == ["2026-0003", "2026-0004", "2026-0005"]


def test_a_number_that_fits_two_invoices_is_never_sure(clinics):
    [invoice] = take_over(clinics, ("A", "2026-0002"))
    assert (invoice.number, invoice.old_number) == ("2026-0003", "2026-0002")
    proposal = proposal_for("2026-0002", "Clinic Aurora")
    assert (proposal.first_member_id, proposal.certain) == (clinics[0].id, False)
    assert "the number quoted matches two invoices" in map(str, proposal.reasons)
    past = plan_of(b"invoice,date,amount\n2026-0002,2026-11-01,1500.00\n", {}, today=TODAY)
    assert "two members" in str(past.refused[0])


def test_a_payer_with_another_members_name_is_never_sure(clinics):
    take_over(clinics, ("A", "2026-0006"))
    proposal = proposal_for(reference_of("2026-0006"), "Clinic Borealis")
    assert (proposal.first_member_id, proposal.likely, proposal.certain) == (clinics[0].id, False, False)


def test_invoices_that_an_earlier_version_renumbered_are_matched_by_their_old_number(clinics, monkeypatch):
    monkeypatch.setattr(opening, "with_kept_numbers", lambda plan, _taken: plan)
    # Those versions stored the text alone.
    monkeypatch.setattr("govern.finance.invoices.actions.issuing.wording_of", lambda _text: None)
    take_over(clinics, ("A", "R-2026-013"), ("B", "R-2026-014"))
    proposal = proposal_for("R-2026-013", "Somebody")
    assert (proposal.first_member_id, proposal.invoices) == (clinics[0].id, ("2026-0003",))


def test_numbering_goes_on_from_paper_and_a_slip_can_be_corrected_until_a_number_is_drawn(app, clinics):
    aurora_id = clinics[0].id
    staff = app.test_client().as_user(factories.staff().id, "staff")
    assert post_seen(staff, "/settings/numbering", {"invoice": "410", "decision": "7"}).status_code == 303
    assert post_seen(staff, "/settings/numbering", {"invoice": "41", "decision": "7"}).status_code == 303
    aurora = get_member(aurora_id)
    assert (next_invoice(aurora), draw_number("decision", 2026)) == ("2026-0042", 8)
    with pytest.raises(RuleBrokenError, match="42 has already been issued"):
        continue_invoices(SYSTEM, 2026, 41)
    assert check_numbers().faults == ()
    draw_number("invoice", 2026)
    next_invoice(aurora)
    assert check_numbers().faults == ("Invoice numbers of 2026: 2026-0043 missing.",)
    assert db.session.scalars(select(Invoice.number).order_by(Invoice.id.desc())).first() == "2026-0044"


def test_a_payment_from_before_the_opening_balance_is_not_deducted_again(clinics):
    take_over(clinics, ("A", "2026-0006"))
    proposal = proposal_for("Invoice 2026-0006", "Clinic Aurora", day="2026-11-19")
    assert not proposal.likely
    assert "counted twice" in " ".join(map(str, proposal.reasons))
    plan = plan_of(b"invoice,date,amount\n2026-0006,2026-11-19,5.00\n2026-0006,2026-11-20,6.00", {}, today=TODAY)
    assert [past.amount_minor for past in plan.created] == [6_00]
    assert [refusal["row"] for refusal in plan.refused] == [2]


def test_a_member_that_had_paid_everything_before_moving_in_is_not_credited_again(clinics):
    take_over(clinics, ("B", "2026-0005"))
    proposal = proposal_for("Dues", clinics[0].name, day="2026-11-19")
    assert proposal.first_member_id == clinics[0].id
    assert "counted twice" in " ".join(map(str, proposal.reasons))
    plan = plan_of(b"invoice,date,amount\n2026-0001,2026-11-19,5.00\n2026-0001,2026-11-20,6.00", {}, today=TODAY)
    assert [past.amount_minor for past in plan.created] == [6_00]
