"""No invoice gets a number that one on paper may have, and an imported one keeps its own."""

from dataclasses import replace
from datetime import date

import pytest

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs, issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers.papers import get_copy
from govern.finance.invoices.models import Billing, Invoice
from govern.finance.invoices.queries.numbering import is_numbering_confirmed
from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import StepMissingError
from govern.people.members.models import Member
from govern.services.documents.actions.fixing import fix_earlier_documents
from tests.support.edits import forms_of, save
from tests.support.moving_in import bring_in, faults_of_check, give_last_number, mails_after_work, stored, upload
from tests.support.pages import leads_to, refusal

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
NUMBERING = "/settings/numbering?year=2026"
DEBT = "member,invoice,due,amount\nV01,2026-0006,2026-03-31,1200.00\n"
TARIFF = """{"format": "govern-tariff/1", "name": "Dues", "currency": "EUR",
"rules": [{"name": "Members", "components": [1200]}]}"""


def charge(on=TODAY):
    return charge_costs(SYSTEM, stored(Member)[1], amount_minor=5_00, text="A stand", issued_on=on).number


@pytest.mark.slow
def test_nothing_is_numbered_until_the_last_number_on_paper_is_known(secretary):
    adopt_document(SYSTEM, TARIFF, from_year=2026, adopted_by="Assembly")
    open_year(SYSTEM, 2026)
    bring_in(secretary, "opening", DEBT, on=TODAY)
    [imported] = stored(Invoice)
    for issue in (
        charge,
        lambda: issue_invoices(SYSTEM, 2026, issued_on=TODAY),
        lambda: cancel_invoice(SYSTEM, imported, reason="A mistake", on=TODAY),
    ):
        with pytest.raises(StepMissingError):
            issue()
    give_last_number(secretary, 24)
    assert (charge(), faults_of_check()) == ("2026-0025", [])


@pytest.mark.slow
def test_the_form_that_bills_a_year_asks_for_the_number_and_keeps_the_typing(secretary):
    def billing_form(page):
        return next(form for form in forms_of(page) if form.action.endswith("/bill"))

    adopt_document(SYSTEM, TARIFF, from_year=2026, adopted_by="Assembly")
    db.session.execute(db.delete(Billing))
    secretary.post("/set-up/past/moving_in")
    form = billing_form(secretary.get("/dues/years/2026?earlier=no"))
    refused = save(
        secretary, form, address="1 Quay Street", country="PT", registration="7", iban="DE89370400440532013000"
    )
    assert "or 0 if there is none" in refusal(refused)
    assert save(secretary, billing_form(refused), last_number="24").status_code == 303
    mails_after_work()
    assert (stored(Invoice)[0].number, sender_on(TODAY).address) == ("2026-0025", "1 Quay Street")
    assert not is_numbering_confirmed(2026), "the last number of a decision is still to be asked"


def test_the_refusal_leads_to_the_question(secretary):
    adopt_document(SYSTEM, TARIFF, from_year=2026, adopted_by="Assembly")
    secretary.post("/set-up/past/moving_in")
    unnumbered = upload(secretary, "opening", "member,due,amount\nV01,2026-03-31,1200.00\n")
    from_import = f"{NUMBERING}&upload={unnumbered.rpartition('/')[2]}"
    answer = secretary.post(unnumbered, data={"on": TODAY})
    assert "last invoice number for 2026" in refusal(answer)
    assert leads_to(answer, from_import)
    assert "Enter your last invoice number" in refusal(
        secretary.post("/dues/years/2026/bill", data={"issued_on": TODAY})
    )
    assert secretary.post(from_import, data={"invoice": 0, "decision": 0}).location == unnumbered
    assert charge() == "2026-0001"


@pytest.mark.parametrize(("dated_on", "status"), [("2025-11-01", 303), ("2026-01-15", 422)])
def test_a_year_that_govern_invoiced_is_asked_only_if_the_file_has_an_invoice_of_it(secretary, dated_on, status):
    adopt_document(SYSTEM, TARIFF, from_year=2026, adopted_by="Assembly")
    open_year(SYSTEM, 2026)
    issue_invoices(SYSTEM, 2026, issued_on=TODAY)
    address = upload(secretary, "opening", f"member,invoice date,due,amount\nV01,{dated_on},2026-03-31,12.00\n")
    assert secretary.post(address, data={"on": TODAY}).status_code == status


def test_a_new_cluster_and_a_later_year_are_not_asked(secretary):
    secretary.post("/set-up/past/is_new")
    assert charge() == "2026-0001"
    secretary.post("/set-up/past/moving_in")
    assert charge(date(2027, 1, 4)) == "2027-0001"


@pytest.mark.slow
def test_the_series_can_go_back_over_the_number_of_an_undone_import(secretary):
    address = bring_in(secretary, "opening", DEBT, on=TODAY)
    assert secretary.post(f"{address}/undo").status_code == 303
    give_last_number(secretary, 5)
    assert (charge(), faults_of_check()) == ("2026-0006", [])


def test_an_imported_invoice_names_the_sender_that_is_entered_later(secretary):
    sender = sender_on(TODAY)
    db.session.execute(db.delete(Billing))
    bring_in(secretary, "opening", DEBT, on=TODAY)
    fix_earlier_documents()
    set_billing(SYSTEM, replace(sender, seller="First name"), from_day=TODAY)
    set_billing(SYSTEM, replace(sender, seller="Second name"), from_day=TODAY)
    assert "First name" in str(get_copy(stored(Invoice)[0]).issued.wording)
