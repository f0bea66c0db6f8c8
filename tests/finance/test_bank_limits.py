"""The treasurer matches costs and grants, the auditor reads, and the rest stays with the secretariat."""

import io
from datetime import date
from urllib.parse import urlsplit

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine
from govern.finance.banking.queries.lines import count_open, list_bookings, load_row
from govern.finance.banking.rules.names import names_person
from govern.finance.dues.actions.payments import record_payment
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import CASH_IN_HAND
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import get_member
from govern.services.jobs.actions.queue import run_chains
from tests.support import factories
from tests.support.banking import SAVINGS, billed, bring_in, camt, march, transaction
from tests.support.bookings import book_account, confirm_entry, save, type_cost
from tests.support.full_export import YEAR, export, pdfs_as_html, rows_of
from tests.support.mailbox import Mailbox
from tests.support.pages import has, leads_to, refusal, text_in

pytestmark = pytest.mark.ci

AURORAS_ACCOUNT = "NL91ABNA0417164300"
OWN, MEMBERS = "you or your organisation", "a payment from a member"


@pytest.fixture
def treasurer(app, at_d):
    """Maria Silva, who also represents Clinic Aurora."""
    billed(2)
    person = factories.officer(Role.TREASURER, "Maria Silva")
    factories.appointment(person, Capacity.MEMBER, Role.DELEGATE, member_id=1)
    db.session.add(AccountMemory(account=AURORAS_ACCOUNT, member_id=1, learned_at=clock.now()))
    return app.test_client().as_user(person.id, "office")


def arrive(amount, reference="", **others):
    bring_in(camt(transaction(amount, reference, **{"account": SAVINGS} | others)))
    return f"/bank/lines/{db.session.scalars(select(BankLine.id)).all()[-1]}"


def controls(page):
    return set(lxml.html.fromstring(page.text).xpath("//main//form//*[self::input or self::select]/@name"))


def test_she_imports_a_file_and_matches_a_cost_and_a_grant(treasurer):
    content = camt(
        transaction("-400.00", "Room", name="Clinic Borealis", account=SAVINGS),
        # As much as each clinic owes, which alone makes it nobody's dues.
        transaction("1560.00", "Grant", name="Ministry of Tourism"),
        transaction("1560.00", "2026-0002", name="Clinic Borealis", account=SAVINGS),
    )
    preview = treasurer.post("/bank/imports", data={"file": (io.BytesIO(content), "march.xml")}).location
    assert leads_to(treasurer.get(preview), f"{preview}/confirm")
    queue = treasurer.post(f"{preview}/confirm", follow_redirects=True)
    assert {"account-1", "account-2"} <= controls(treasurer.get("/bank/queue"))
    assert not has(queue, "book-3")
    assert not leads_to(treasurer.get(preview), f"{preview}/undo")

    grant = treasurer.get("/bank/lines/2")
    assert controls(grant).isdisjoint({"rows-0-member", "kept", "withheld", "reason"})
    assert save(treasurer, grant, {"account": "4200"}).status_code == 303
    treasurer.post("/bank/queue", data={"line": "1:", "account-1": "6100"})
    assert (balance_of("6100"), balance_of("4200"), count_open()) == (400_00, -1560_00, 1)
    for address in ("/bank/lines/1", "/bank/booked"):
        assert not leads_to(treasurer.get(address), "/bank/lines/1/correct")


@pytest.mark.parametrize(
    ("amount", "reference", "others", "why"),
    [
        ("-90.00", "Travel", {"name": "SILVA, M."}, OWN),
        ("-90.00", "TRF MARIA J SILVA TRAVEL", {"name": ""}, OWN),
        ("-90.00", "Room", {"name": "CLINIC AURORA LTD"}, OWN),
        ("-90.00", "Room", {"name": "Dawn Holding", "account": AURORAS_ACCOUNT}, OWN),
        ("25.00", "Thanks", {"name": "Clinic Borealis"}, MEMBERS),
        ("1560.00", "2026-0002", {"name": "North Holding"}, MEMBERS),
    ],
)
def test_some_transactions_are_refused_whatever_she_books_them_as(treasurer, amount, reference, others, why):
    address = arrive(amount, reference, **others)
    page = treasurer.get(address)
    assert why in text_in(page, "barred")
    assert controls(page) == set()
    assert why in refusal(treasurer.post(address, data={"rows-0-account": "6900"}))
    assert why in refusal(treasurer.post(f"{address}/aside"))
    treasurer.post("/bank/queue", data={"line": "1:", "account-1": "6900"})
    assert count_open() == 1


def test_a_payment_that_came_back_is_no_cost(treasurer):
    record_payment(SYSTEM, get_member(2), received_on=date(2026, 2, 1), amount_minor=1560_00)
    address = arrive("-1560.00", name="Clinic Borealis")
    assert MEMBERS in refusal(treasurer.post(address, data={"rows-0-account": "6900"}))


def test_money_of_an_unknown_sender_is_neither_given_to_a_member_nor_set_aside(treasurer):
    typed = record_payment(SYSTEM, get_member(2), received_on=march(1), amount_minor=77_00).entry_id
    address = arrive("77.00")
    assert f"entry-{typed}" not in treasurer.get(address).text
    assert MEMBERS in refusal(treasurer.post(address, data={"rows-0-member": "M002"}))
    assert MEMBERS in refusal(treasurer.post(f"{address}/aside"))
    assert treasurer.post(address, data={"known": f"entry-{typed}"}).status_code == 422
    assert count_open() == 1
    assert treasurer.post(f"{arrive('-5.00')}/aside").status_code == 303


def test_she_confirms_a_typed_cost_unless_it_names_her(treasurer):
    rent = type_cost(march(1), 90_00).id
    own = type_cost(march(1), 90_00, text="Expenses of Maria Silva").id
    address = arrive("-90.00", name="")
    page = treasurer.get(address)
    assert [f"entry-{entry_id}" in page.text for entry_id in (rent, own)] == [True, False]
    assert treasurer.post(address, data={"known": f"entry-{own}"}).status_code == 422
    assert treasurer.post(address, data={"known": f"entry-{rent}"}).status_code == 303


def test_the_worker_books_no_dues_for_her(app, treasurer):
    arrive("1560.00", "2026-0002", name="Clinic Borealis")
    secretary = app.test_client().as_user(factories.staff().id, "staff")
    for client, left in ((treasurer, 1), (secretary, 0)):
        with clock.frozen_at(clock.now().replace(second=left)):
            client.post("/bank/queue", data={"all": "1"})
            run_chains()
        assert count_open() == left


@pytest.mark.parametrize(("name", "status"), [("Farol", 303), ("Maria Silva", 422)])
def test_she_cannot_rebook_her_own_payment_through_the_books(treasurer, name, status):
    arrive("-90.00", "Travel", name=name)
    book_account(load_row(1).line, "6100")
    entry_id = list_bookings(load_row(1).line)[0].entry_id
    page = treasurer.get(f"/ledger/entries/{entry_id}/correct")
    assert save(treasurer, page, **{"lines-0-account": "6300"}).status_code == status
    assert (balance_of("6300") > 0, count_open()) == (status == 303, 0)


@pytest.mark.parametrize(
    ("text", "is_named"),
    [("MARIA SILVA", True), ("Silva Maria João", True), ("M. Silva", True), ("Silva Printers", False), ("", False)],
)
def test_one_of_a_person_s_names_is_not_enough(text, is_named):
    assert names_person(text, "Dr Maria Silva") is is_named


def test_the_auditor_follows_an_entry_to_its_transaction_and_finds_both_in_the_export(app, treasurer):
    made, confirming, still_open = (arrive(amount, name="Farol") for amount in ("-10.00", "-20.00", "-30.00"))
    book_account(load_row(1).line, "6200")
    entry_id = list_bookings(load_row(1).line)[0].entry_id
    typed_id = type_cost(march(1), 20_00).id
    confirm_entry(load_row(2).line, typed_id)
    auditor = app.test_client().as_user(factories.officer(Role.AUDITOR).id, "office")

    for number, address, is_by_hand in ((entry_id, made, False), (typed_id, confirming, True)):
        page = auditor.get(f"/ledger/entries/{number}")
        assert leads_to(page, address)
        assert ("manual entry" in text_in(page, "facts")) is is_by_hand
    assert leads_to(auditor.get("/bank/"), "/bank/booked")
    assert leads_to(auditor.get("/bank/booked"), made)
    assert leads_to(auditor.get("/bank/queue"), still_open)
    for address in (made, still_open, "/bank/queue"):
        assert controls(auditor.get(address)) <= {"csrf_token", "after", "as"}

    with pdfs_as_html():
        rows = rows_of(export(auditor, YEAR)["books/2026/bank-2026.csv"])
    assert [(row["amount"], row["state"], row["entries"]) for row in rows] == [
        ("-10.00", "booked", str(entry_id)),
        ("-20.00", "booked", str(typed_id)),
        ("-30.00", "open", ""),
    ]


def cost(supplier, **others):
    return {
        "on": "2026-11-20",
        "supplier": supplier,
        "amount": "90.00",
        "account": "6900",
        "paid": CASH_IN_HAND,
    } | others


@pytest.mark.parametrize("supplier", ["Maria Silva", "Clinic Aurora"])
def test_she_records_no_cost_or_payment_to_herself_or_her_member(treasurer, supplier):
    legs = {
        "lines-0-account": "6900",
        "lines-0-debit": "90.00",
        "lines-1-account": CASH_IN_HAND,
        "lines-1-credit": "90.00",
    }
    by_hand = {
        "booked_on": "2026-11-20",
        "text": supplier,
        "document": "Receipt",
        "lines-0-fund": "dues",
        "lines-1-fund": "dues",
    }
    assert OWN in refusal(treasurer.post("/ledger/costs", data=cost(supplier)))
    assert OWN in refusal(treasurer.post("/ledger/costs", data=cost(supplier, paid="unpaid")))
    assert OWN in refusal(treasurer.post("/ledger/entries", data=by_hand | legs))
    assert balance_of("6900") == 0
    assert treasurer.post("/ledger/costs", data=cost("Farol Printers")).status_code == 303


@pytest.mark.reads_back("mail:own-payment")
def test_the_treasurer_hears_of_what_the_secretary_books_for_herself(app, treasurer):
    secretary = app.test_client().as_user(factories.staff("Olga Ocelot").id)
    mailbox = Mailbox()
    assert secretary.post("/ledger/costs", data=cost("Farol Printers", amount="12.00")).status_code == 303
    assert mailbox.take("own-payment") == []
    assert secretary.post("/ledger/costs", data=cost("Olga Ocelot")).status_code == 303
    mail = mailbox.one("own-payment")
    mail.says("Olga Ocelot has recorded a payment", "90.00", "20 Nov 2026")
    assert treasurer.get(urlsplit(mail.button).path).status_code == 200
    line = arrive("-750.00", "Travel", name="OCELOT, O.")
    assert save(secretary, secretary.get(line), {"account": "6900"}).status_code == 303
    mailbox.one("own-payment").says("OCELOT, O.", "750.00")


def test_without_a_treasurer_the_boards_chair_hears_of_what_the_secretary_books_for_herself(app, at_d):
    billed(2)
    seat = factories.seat(factories.body("B", "Board", BodyKind.BOARD), 1, "Chair", is_chair=True)
    chair = factories.user("Clara Stein", "clara@example.org")
    factories.appointment(chair, Capacity.SEAT, Role.CHAIR, seat_id=seat.id)
    secretary = app.test_client().as_user(factories.staff("Olga Ocelot").id)
    mailbox = Mailbox()
    assert secretary.post("/ledger/costs", data=cost("Olga Ocelot")).status_code == 303
    mailbox.one("own-payment", to="clara@example.org").says("Olga Ocelot has recorded a payment", "90.00")
