"""The pages of dues: the ledger, our dues, a year opened after its preview, payments, plans, cancelling, tariffs."""

import csv
import io
import json
import re
from datetime import UTC, date, datetime

import lxml.html
import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_decided
from govern.finance.dues.models import Assessment, InvoicePlan, Payment, Tariff
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.unbilled import first_unbilled
from govern.finance.invoices.models import Invoice, InvoiceSending
from govern.finance.invoices.queries.papers import sender_on
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.members.actions.register import report_units
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Cluster
from govern.services.jobs.actions.queue import run_chains
from tests.support import factories
from tests.support.bills import fill
from tests.support.bookings import save
from tests.support.dues import TODAY, billed, browse
from tests.support.pages import figures_in, has, is_empty, leads_to, text_in, wrong_fields
from tests.support.reminders import remind_debtors
from tests.support.sheets import read_sheet
from tests.support.todo import waiting_for


@pytest.fixture
def keys(app, at_d):
    """Two clinics billed for 2026, the second of them late; keys of what the tests open."""
    return billed(2)


def test_the_ledger_shows_figures_ages_and_states(app, keys):
    remind_debtors()
    first = browse(app, keys["staff"]).get("/dues/").text
    assert "Clinic 002" in first
    assert "Clinic 001" not in first, "the ledger opens on what is open, whatever its year"
    text = browse(app, keys["staff"]).get("/dues/?year=2026").text
    assert "3,120.00" in text
    assert "50.0% of the amount" in text
    assert "265 days overdue" in text
    assert "voting rights suspended" in text
    assert "Clinic 001" in text
    overdue = browse(app, keys["staff"]).get("/dues/?show=overdue").text
    assert "Clinic 002" in overdue
    assert "Clinic 001" not in overdue
    assert "No results" in browse(app, keys["staff"]).get("/dues/?q=nobody").text
    assert is_empty(browse(app, keys["staff"]).get("/dues/?year=2020"), "invoices")
    assert browse(app, keys["staff"]).get("/dues/?before=nonsense&year=all").status_code == 200


def test_a_list_that_is_filtered_in_place_brings_the_links_to_its_own_files(app, keys):
    client = browse(app, keys["staff"])
    fragment = client.get("/dues/?year=2026&show=paid", headers={"HX-Request": "true"})
    files = lxml.html.fromstring(fragment.text).xpath("//a[contains(@href, '/export')]/@href")
    assert [row["state"] for row in read_sheet(client, *files)] == ["paid"]


def test_the_list_is_also_a_fragment_and_a_file(app, keys):
    client = browse(app, keys["staff"])
    fragment = client.get("/dues/", headers={"HX-Request": "true"}).text
    assert fragment.strip().startswith('<div id="list">')
    db.session.execute(db.update(Member).where(Member.id == keys["late"]).values(name="=1+1"))
    answer = client.get("/dues/export.csv")
    assert answer.mimetype == "text/csv"
    rows = list(csv.DictReader(io.StringIO(answer.data.decode("utf-8-sig"))))
    assert [(row["member"], row["amount"], row["open"], row["state"]) for row in rows] == [
        ("M002", "1560.00", "1560.00", "overdue"),
        ("M001", "1560.00", "0.00", "paid"),
    ]
    assert rows[0]["name"] == "'=1+1"


def test_a_member_sees_what_it_owes_and_why_and_nobody_elses(app, keys):
    remind_debtors()
    client = browse(app, keys["contact"], f"member:{keys['late']}")
    text = client.get("/dues/mine").text
    assert has(text, "locked")
    assert "6 licensed rooms or chairs x 60.00 = 360.00" in text
    assert figures_in(text, "why")[-1] == "2", "its votes"
    assert "Clinic 001" not in text
    assert "6 licensed rooms or chairs" in client.get(f"/dues/invoices/{keys['invoice']}").text
    other = db.session.scalar(select(Invoice.id).where(Invoice.member_id == keys["good"]))
    assert client.get(f"/dues/invoices/{other}").status_code == 403
    assert client.get("/dues/").status_code == 403
    assert client.get("/dues/tariffs").status_code == 200


def test_what_is_late_needs_the_people_who_pay(app, keys):
    member = db.session.get(Member, keys["late"])
    person = factories.user()
    for role in (Role.DUES_CONTACT, Role.DELEGATE):
        actor = factories.actor_of(person, Capacity.MEMBER, role, member_id=member.id)
        [payment] = waiting_for(actor, "invoice")
        assert (payment.headline, payment.due_on) == ("Pay EUR\u00a01,560.00", date(2026, 2, 28))
    admin = factories.actor_of(person, Capacity.MEMBER, Role.MEMBER_ADMIN, member_id=member.id)
    assert waiting_for(admin, "invoice") == []
    good = factories.actor_of(person, Capacity.MEMBER, Role.DELEGATE, member_id=keys["good"])
    assert waiting_for(good, "invoice") == []


def test_a_year_is_previewed_opened_and_invoiced(app, keys):
    client = browse(app, keys["staff"])
    assert client.get("/dues/years").location.endswith("/dues/years/2027")
    preview = client.get("/dues/years/2027").text
    assert "2 invoices, EUR\u00a03,120.00" in preview
    assert db.session.scalar(select(func.count()).select_from(Assessment)) == 2
    assert client.post("/dues/years/2027/open").status_code == 303
    assert "Issue and send" in client.get("/dues/years/2027").text
    assert client.post("/dues/years/2027/bill", data={"issued_on": ""}).status_code == 422
    started = client.post("/dues/years/2027/bill", data={"issued_on": "2026-11-20"})
    assert run_chains() == 1
    assert "2 of 2 done" in client.get(started.location).text
    assert "2026-0004" in client.get("/dues/years/2027").text
    assert "No fee scale" in client.get("/dues/years/2020").text


@pytest.mark.parametrize(("email", "then"), [("dues@example.org", "/dues/?year=2027"), ("", "/dues/years/2027")])
def test_one_button_assesses_issues_and_sends(app, keys, email, then):
    db.session.execute(db.text("UPDATE member SET email = :email"), {"email": email})
    client = browse(app, keys["staff"])
    early = client.post("/dues/years/2027/bill", data={"issued_on": "2027-01-02"})
    assert wrong_fields(early) == ["issued_on"], "they would be sent to nobody"
    assert '<details class="more" open>' in early.text, "its field is shown"
    started = client.post("/dues/years/2027/bill", data={"issued_on": "2026-11-20"})
    assert run_chains() == 1
    found = db.session.scalars(select(Invoice).where(Invoice.fiscal_year == 2027)).all()
    assert sorted(one.amount_minor for one in found) == [1560_00, 1560_00]
    assert db.session.scalar(select(func.count()).select_from(InvoiceSending)) == 2
    done = client.get(started.location, headers={"HX-Request": "true"})
    assert done.headers["HX-Redirect"] == then, "the year's page names those whose invoices are to be posted"
    assert has(client.get("/dues/years/2027"), "post") is (not email)
    assert client.post("/dues/years/2027/bill", data={"issued_on": "2026-11-20"}).status_code == 422, "nothing is left"


def test_who_bills_is_asked_before_the_first_invoice(app, keys):
    db.session.execute(db.text("UPDATE billing SET address = '', iban = '', terms = '', bic = 'CGDIPTPL'"))
    client = browse(app, keys["staff"])
    assert 'name="iban"' in client.get("/dues/years/2027").text
    day = {"issued_on": "2026-11-20"}
    who = {"seller": "Aurel Coast", "address": "Quay 1", "country": "PT", "registration": "AC-1", "exemption": "Dues"}
    for lacking in ({}, who, who | {"iban": "PT50 0002"}):
        assert client.post("/dues/years/2027/bill", data=day | lacking).status_code == 422
    assert client.post("/dues/years/2027/open").status_code == 303
    assert db.session.scalar(select(func.count()).where(Invoice.fiscal_year == 2027)) == 0
    who["iban"] = "PT50 0002 0123 1234 5678 9015 4"
    assert client.post("/dues/years/2027/bill", data=day | who).status_code == 303
    assert run_chains() == 1
    assert db.session.scalar(select(func.count()).where(Invoice.fiscal_year == 2027)) == 2
    assert sender_on(TODAY).bic == "CGDIPTPL", "what was not asked stays"


def test_missing_figures_are_filled_in_with_those_of_the_year_before(app, keys):
    db.session.execute(db.text("DELETE FROM unit_report WHERE year = 2027"))
    client = browse(app, keys["staff"])
    page = client.get("/dues/years/2027").text
    assert "missing" not in text_in(client.get("/dues/years/2027"), "missing"), "last year's need only be confirmed"
    assert "Issue and send" not in page
    name = f"figure-{keys['late']}-licensed_room_or_chair"
    assert re.search(f'<input[^>]* name="{name}"[^>]*>', page)[0].count('value="6"') == 1, "as in 2026"
    other = f"figure-{keys['good']}-licensed_room_or_chair"
    refused = client.post("/dues/years/2027/figures", data={name: "many", other: "9"})
    assert refused.status_code == 422
    assert 'value="9"' in re.search(f'<input[^>]* name="{other}"[^>]*>', refused.text)[0], "what was typed stays"
    assert client.post("/dues/years/2027/figures", data={name: "8"}).status_code == 303
    left = client.get("/dues/years/2027").text
    assert [f'name="{field}"' in left for field in (name, other)] == [False, True]
    db.session.execute(db.text("DELETE FROM unit_report WHERE year < 2027"))
    assert "1 figure is missing" in text_in(client.get("/dues/years/2027"), "missing")


def test_a_year_with_missing_data_names_the_member_and_stays_closed(app, keys):
    db.session.execute(db.text("DELETE FROM unit_report WHERE year = 2027 AND member_id = :id"), {"id": keys["late"]})
    client = browse(app, keys["staff"])
    assert "licensed rooms or chairs for Clinic 002" in client.get("/dues/years/2027").text
    refused = client.post("/dues/years/2027/open")
    assert refused.status_code == 422
    assert "M002 Clinic 002: the number of" in refused.text
    assert db.session.scalar(select(func.count()).select_from(Assessment)) == 2


def test_a_payment_is_recorded_by_invoice_number_or_code_and_taken_back(app, keys):
    client = browse(app, keys["staff"])
    assert 'value="1560.00"' in client.get("/dues/payments/new?invoice=2026-0002").text
    typed = {"member": "2026-0002", "amount": "1,000.00", "received_on": "2026-11-20", "reference": "bank"}
    typed |= {"short": 560_00, "difference": "owed"}
    assert client.post("/dues/payments/new", data=typed).status_code == 303
    assert client.post("/dues/payments/new", data=typed | {"member": "M002", "amount": "560"}).status_code == 303
    assert standing_of(keys["late"], TODAY).good
    for wrong in ({"member": "M999"}, {"amount": "ten"}, {"amount": "0"}, {"amount": "1.234"}, {"received_on": ""}):
        assert client.post("/dues/payments/new", data=typed | wrong).status_code == 422
    payment = db.session.scalar(select(func.max(Payment.id)))
    assert client.get(f"/dues/payments/{payment}/reverse", follow_redirects=True).status_code == 200
    back = {"on": "2026-11-20", "reason": "Returned by the bank"}
    assert client.post(f"/dues/payments/{payment}/return", data=back).status_code == 303
    assert client.post(f"/dues/payments/{payment}/return", data=back).status_code == 422
    assert standing_of(keys["late"], TODAY).owed_minor == 560_00


def test_an_entry_of_the_books_leads_to_what_it_was_posted_for(app, keys):
    client = browse(app, keys["staff"])
    typed = {"member": "2026-0002", "amount": "1,000.00", "received_on": "2026-11-20", "reference": "bank"}
    typed |= {"short": 560_00, "difference": "owed"}
    assert client.post("/dues/payments/new", data=typed).status_code == 303
    invoice = db.session.get_one(Invoice, keys["invoice"])
    payment = db.session.scalars(select(Payment).order_by(Payment.id.desc())).first()
    proofs = {
        invoice.entry_id: f"/dues/invoices/{invoice.id}",
        payment.entry_id: f"/dues/payments/{payment.id}/receipt/print",
    }
    for entry, proof in proofs.items():
        assert f'<a href="{proof}">' in client.get(f"/ledger/entries/{entry}").text
        assert client.get(proof).status_code == 200


def test_a_payment_plan_is_typed_line_by_line(app, keys):
    remind_debtors()
    client, address = browse(app, keys["staff"]), f"/dues/invoices/{keys['invoice']}/plan"
    assert "2026-02-28 1560.00" in client.get(address).text
    typed = {"document": "Letter", "parts": "2026-12-31 780.00\n2027-01-31 780.00"}
    assert client.post(address, data=typed | {"parts": "tomorrow 5"}).status_code == 422
    assert client.post(address, data=typed | {"parts": "2026-12-31 780.00"}).status_code == 422
    assert client.post(address, data=typed).status_code == 303
    assert client.post(address, data=typed).status_code == 422, "it waits already"
    assert has(client.get(f"/dues/invoices/{keys['invoice']}"), "plan-waits")
    relief = db.session.scalars(select(InvoicePlan.relief_id)).one()
    client.post(f"/dues/reliefs/{relief}/approve")
    assert not standing_of(keys["late"], TODAY).good, "one person alone restores no vote"
    other = browse(app, factories.staff("Second Person").id)
    assert "31 Jan 2027 780.00" in other.get("/dues/reliefs").text
    assert other.post(f"/dues/reliefs/{relief}/approve").status_code == 303
    assert standing_of(keys["late"], TODAY).good
    assert "2 of 2" in client.get(f"/dues/invoices/{keys['invoice']}").text


@pytest.mark.slow
def test_an_invoice_is_cancelled_and_issued_again(app, keys):
    client, base = browse(app, keys["staff"]), f"/dues/invoices/{keys['invoice']}"
    page = client.get(f"/dues/statements/{keys['late']}/reduce?invoice={keys['invoice']}")
    assert save(client, page, cause="credit", reason="").status_code == 422
    assert save(client, page, cause="credit", reason="7 chairs, not 6").status_code == 303
    text = client.get(base).text
    assert "2026-0003" in text
    assert "Reissue" in text
    assert f'action="{base}/send"' not in text
    assert "has been cancelled" in client.post(f"{base}/send").text, "it would ask for money nobody owes"
    assert issue_invoices(SYSTEM, 2026, issued_on=TODAY) == [], "it would ask for the wrong amount once more"
    assert "Reissue" in client.get("/dues/years/2026").text
    assert first_unbilled(TODAY) == 2027
    note = db.session.scalar(select(Invoice.id).where(Invoice.number == "2026-0003"))
    assert f'href="{base}"' in client.get(f"/dues/invoices/{note}").text
    page = client.get(f"{base}/correct")
    assert save(client, page, seen=[]).status_code == 422, "nobody has seen the amount"
    assert "Invoice 2026-0004" in client.get(save(client, page).location).text
    assert save(client, page, once="b" * 32).status_code == 422


def test_a_new_member_is_charged_once(app, keys):
    clinic = db.session.get(Member, keys["late"]).category_id
    values = {"joined_on": date(2026, 11, 9), "status": MemberStatus.ADMITTED}
    studio = factories.add(Member(code="M900", name="Bright Arch", category_id=clinic, **values))
    report_units(SYSTEM, studio, year=2026, units=5, reported_on=TODAY)
    key, client = studio.id, browse(app, keys["staff"])
    assert leads_to(client.get(f"/members/{key}"), "/dues/years/2026")
    page = client.get("/dues/years/2026")
    action, data = fill(page, "bill")
    for _time in range(2):
        client.post(action, data=data)
        run_chains()
    assert standing_of(key, TODAY).owed_minor == 750_00 + 1500_00


def test_a_tariff_that_lets_one_category_dominate_is_refused_with_its_figures(app, keys):
    client = browse(app, keys["staff"])
    votes = {"bands": [{"below": 1000, "votes": 1}, {"votes": 4}], "category_cap": "1/3"}
    rule = {"for": "CLI", "components": [{"fixed": 1200}]}
    document = {"format": "govern-tariff/1", "name": "Tariff 2027", "rules": [rule], "votes": votes}
    typed = {"from_year": "2027", "document": json.dumps(document)}
    refused = client.post("/dues/tariffs/drafts/new/text", data=typed)
    assert refused.status_code == 422
    assert "Clinics would have 8 of the 8 votes" in refused.text
    assert db.session.scalar(select(func.count()).select_from(Tariff)) == 1
    typed["document"] = json.dumps(document | {"votes": {"bands": [{"votes": 1}]}, "vote_suspended_after": 60})
    assert client.post("/dues/tariffs/drafts/new/text", data=typed).status_code == 303
    adopt_decided(1, number="2026-014")
    shown = client.get("/dues/tariffs").text
    assert "when more than 60 days overdue" in shown
    assert "Clinics (CLI)" in shown


@pytest.mark.parametrize(("month", "year"), [(1, 2027), (9, 2027), (10, 2028)])
def test_the_first_tariff_is_for_this_year_until_the_last_quarter(lite_app, month, year):
    with clock.frozen_at(datetime(2027, month, 4, 12, tzinfo=UTC)):
        factories.cluster()
        assert f'value="Fee scale {year}"' in browse(lite_app, factories.staff()).get("/dues/tariffs/drafts/new").text


def test_the_first_tariff_begins_with_a_rule_for_each_category(lite_app, at_d):
    factories.cluster()
    factories.category("CLI", "Clinics", factories.college(), unit="licensed room or chair")
    staff = factories.staff()
    staff.locale = "en"
    db.session.execute(db.update(Cluster).values(locale="pt_PT"))
    begun = browse(lite_app, staff).get("/dues/tariffs/drafts/new").text
    assert 'value="Tabela de quotas 2027"' in begun, "what is kept is in the language of the cluster"
    assert "Fixed amount, Clinics" in begun
    assert 'value="licensed room or chair"' in begun


@pytest.mark.parametrize("count", [10, 100])
@pytest.mark.slow
def test_the_pages_cost_the_same_at_any_length(lite_app, at_d, count):
    keys = billed(count)
    client = browse(lite_app, keys["staff"])
    costs = []
    for address in ("/dues/", "/dues/years/2026", "/dues/years/2027", f"/dues/invoices/{keys['invoice']}", "/ledger/"):
        assert client.get(address).status_code == 200
        costs.append(len(client.statements))
    assert costs == COSTS.setdefault("dues", costs)
    if count > 50:
        older = client.get("/dues/?year=all")
        assert "Next page" in older.text


COSTS = {}
