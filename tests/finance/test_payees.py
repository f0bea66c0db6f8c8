"""The list proposes what a payee had last time, and booked lines say what they are."""

import re
from datetime import date

import pytest

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.actions.proposals import book_certain, book_chosen
from govern.finance.banking.queries.booked import name_bookings
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.rules.parts import AccountPart, EntryPart, MemberPart
from govern.finance.dues.actions.accounts import store_open_items
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.actions.issuing import agree_plan
from govern.finance.ledger.actions import chart
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, AccountKind, FundKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.kernel.actor import SYSTEM
from govern.services.cluster.queries import get_cluster
from tests.support import factories, spending
from tests.support.banking import IBAN, SAVINGS, SENDER, add_savings, billed, bring_in, camt, transaction
from tests.support.edits import forms_of, save
from tests.support.pages import leads_to, text_in
from tests.support.reviews import on_day

pytestmark = pytest.mark.ci

LANDLORD = "DE36500105170005000091"
APRIL = date(2026, 4, 1)
TODAY = date(2026, 11, 20)


@pytest.fixture
def aurora(app, at_d):
    (member, _other), _invoices, _account = billed(2)
    return member


@pytest.fixture
def staff(app, aurora):
    return app.test_client().as_user(factories.staff(), "staff")


def arrives(amount="-900.00", text="Rent", day="2026-04-01", **given):
    payee = {"name": "Quay Estates", "account": LANDLORD} | given
    bring_in(camt(transaction(amount, text, day=day, **payee)))
    return list_open()[-1]


def booked(code="6200", *, fund="dues", use=None, day="2026-03-01", **given):
    line = arrives(day=day, **given).line
    book_line(SYSTEM, line, [AccountPart(code, line.amount_minor, fund, use=use)])
    return line


def proposal_of(row):
    return propose_bookings([row]).get(row.line.id)


def proposed(row):
    """The proposed account and whether it is ticked."""
    proposal = proposal_of(row)
    if proposal is None or proposal.account is None:
        return None
    return proposal.account.account, proposal.likely


def form_at(staff, address):
    return next(form for form in forms_of(staff.get(address)) if form.action == address)


def typed_cost(minor, code="6200", on=APRIL):
    legs = [LegDraft(code, minor), LegDraft(BANK, -minor)]
    return book_by_hand(SYSTEM, booked_on=on, text="Bill", document="7", legs=legs)


def test_one_press_books_known_payees_dues_and_a_chosen_account(staff):
    booked()
    rent = arrives("-910.00").line.id
    assert book_certain(SYSTEM, [rent]) == 0
    arrives("1560.00", "2026-0001", name="Clinic Aurora", account=SENDER)
    taxi = arrives("-20.00", "Ride", name="Taxi", account="").line.id
    florist = arrives("-30.00", "Flowers", name="Florist", account="").line.id
    form = form_at(staff, "/bank/queue")
    form.fields["line"].add(f"{taxi}:")
    save(staff, form, **{f"account-{taxi}": "6100", f"account-{florist}": "6900"})
    assert [balance_of(code) for code in ("6200", "6100")] == [1810_00, 20_00]
    assert [row.line.id for row in list_open()] == [florist]


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ({}, {"name": "QUAY ESTATES 4471", "account": ""}, ("6200", True)),
        ({}, {"name": "Another Shop"}, ("6200", False)),
        ({}, {"amount": "-990.00"}, ("6200", True)),
        ({}, {"amount": "-990.01"}, ("6200", False)),
        ({}, {"amount": "900.00"}, ("6200", False)),
        ({"name": ""}, {"name": "", "text": "Heating"}, ("6200", True)),
    ],
)
def test_a_payee_is_known_by_name_or_account_and_its_refund_is_only_possible(aurora, first, second, expected):
    booked(**first)
    assert proposed(arrives(**second)) == expected


def test_a_single_column_of_text_is_compared_without_numbers_and_months(aurora):
    booked(text="TRF 88A1 QUAY RENDA MARÇO 01/03", name="", account="")
    assert proposed(arrives(text="Trf 90B7 Quay renda abril 01/04", name="", account="")) == ("6200", True)
    assert proposed(arrives("-5.00", "TRF 90B8 FLORISTA", name="", account="")) is None


def test_a_payee_with_several_accounts_is_ticked_only_where_text_or_amount_tell(aurora):
    booked()
    booked("6900", amount="-70.00", text="Heating")
    assert proposed(arrives("-905.00")) == ("6200", True)
    assert proposed(arrives("-12.00", "Keys")) == ("6900", False)
    assert proposed(arrives("-900.00", "Office")) == ("6200", True)


def test_the_proposal_follows_a_correction_and_what_was_seen_before_is_not_booked(aurora):
    first = booked()
    row = arrives()
    seen = {row.line.id: proposal_of(row).key}
    correct_line(SYSTEM, first, [AccountPart("6300", -900_00)])
    assert proposed(row) == ("6300", True)
    assert book_chosen(SYSTEM, seen) == 0
    correct_line(SYSTEM, first, [])
    assert proposed(row) is None
    book_line(SYSTEM, first, [AccountPart("6200", -900_00), AccountPart("6900", -5_00), AccountPart("4900", 5_00)])
    assert proposed(row) is None


def test_a_typed_cost_that_a_line_confirmed_is_remembered_too(aurora):
    book_line(SYSTEM, arrives(day="2026-03-30").line, [EntryPart(typed_cost(900_00, "6300").id, -900_00)])
    assert proposed(arrives()) == ("6300", True)


def test_a_closed_account_a_transfer_and_dues_are_neither_proposed_nor_chosen(aurora):
    rooms = chart.add_account(SYSTEM, code="6210", name="Rooms", kind=AccountKind.EXPENSE)
    booked("6210")
    chart.close_account(SYSTEM, rooms, on=APRIL)
    row = arrives()
    assert proposed(row) is None
    booked("1010", day="2026-03-02")
    assert proposed(row) is None
    for code in ("6210", "1010", "4000", "nonsense"):
        assert book_chosen(SYSTEM, {row.line.id: ""}, {row.line.id: code}) == 0


def test_a_cost_that_was_typed_is_confirmed_and_cannot_be_given_an_account_again(aurora):
    booked()
    entry = typed_cost(900_00)
    row = arrives()
    assert proposal_of(row).known.entry_id == entry.id
    assert book_chosen(SYSTEM, {row.line.id: ""}, {row.line.id: "6200"}) == 0


@pytest.mark.parametrize(
    ("minor", "code", "day", "is_ticked"),
    [(1800_00, "6200", 8, False), (1800_00, "6100", 1, True), (-50_00, "6200", 1, True)],
)
def test_a_line_that_may_be_part_of_a_typed_bill_is_not_ticked(aurora, minor, code, day, is_ticked):
    booked()
    typed_cost(minor, code, date(2026, 4, day))
    row = arrives()
    assert proposed(row) == ("6200", is_ticked)
    assert book_chosen(SYSTEM, {row.line.id: ""}, {row.line.id: "6200"}) == is_ticked


def test_a_payout_that_may_hold_typed_dues_is_not_ticked(aurora):
    booked("4900", amount="40.00")
    booked("4900", amount="41.00")
    record_payment(SYSTEM, aurora, amount_minor=100_00, received_on=APRIL)
    assert proposed(arrives("97.00")) == ("4900", False)
    assert proposed(arrives("50.00")) == ("4900", True)


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({}, ("6200", False)),
        ({"day": "2026-03-31"}, ("6200", True)),
        ({"amount": "-905.00"}, ("6200", True)),
        ({"amount": "-905.00", "account": SENDER}, None),
        ({"amount": "-905.00", "text": "Back 2026-0001"}, None),
        ({"amount": "-905.00", "name": "CLINIC AURORA"}, None),
        ({"amount": "-1800.00", "account": SENDER}, ("6200", False)),
    ],
)
def test_what_may_be_a_returned_payment_is_not_ticked(aurora, given, expected):
    booked()
    book_line(SYSTEM, arrives("900.00", "Dues", name="A", account=SENDER).line, [MemberPart(aurora.id, 900_00)])
    row = arrives(**given)
    assert proposed(row) == expected
    assert book_chosen(SYSTEM, {row.line.id: ""}, {row.line.id: "6200"}) == bool(expected)


def test_a_member_that_once_bought_tickets_still_pays_its_invoice(aurora):
    booked("4900", amount="40.00", name="Clinic Aurora")
    assert proposed(arrives("40.00", name="Clinic Aurora")) == ("4900", False)
    assert proposal_of(arrives("1560.00", name="Clinic Aurora")).parts == ((aurora.id, 1560_00),)


def test_fund_and_budget_line_are_repeated_in_the_list_and_the_form_while_the_year_has_that_line(app):
    people = spending.found()
    with on_day(70):
        add_account(SYSTEM, name="Main", number=IBAN, currency="EUR")
        chart.add_fund(SYSTEM, code="fair", name="Trade fair", kind=FundKind.JOINT)
        booked(fund="fair", use=Use("line:2026-L1", "Quay", "17"))
        row = arrives(day="2026-12-31")
        line_id = row.line.id
        assert proposal_of(row).account == AccountPart("6200", -900_00, "fair", use=Use("line:2026-L1", "Quay"))
        assert proposed(row) == ("6200", True)
        assert book_chosen(SYSTEM, {line_id: ""}, {line_id: "6100"}) == 0
        next_year = proposal_of(arrives(day="2027-01-01"))
        assert next_year.account.use is None
        assert not next_year.likely
        arrives("5.00", name="Somebody", account="")
        typed_cost(3_00, "6100")
        staff = app.test_client().as_user(*people["staff"])
        assert "6200 External services, Trade fair, 2026 L1" in text_in(staff.get("/bank/queue"), f"line-{line_id}")
        form = form_at(staff, f"/bank/lines/{line_id}")
        assert [form.fields[f"rows-0-{name}"] for name in ("account", "fund", "use")] == [
            "6200",
            "fair",
            "line:2026-L1",
        ]


@pytest.mark.parametrize(("amount", "fits"), [("500.00", True), ("530.00", True), ("1030.00", True), ("501.00", False)])
def test_an_instalment_without_a_reference_is_recognised(app, at_d, amount, fits):
    _members, (invoice,), _account = billed(1)
    parts = [(TODAY, 500_00), (date(2026, 12, 20), 530_00), (date(2027, 1, 20), 530_00)]
    agree_plan(SYSTEM, invoice, parts, on=TODAY, document="Letter")
    store_open_items([invoice.member_id])
    assert proposal_of(arrives(amount, "", name="Clinic Aurora")).likely is fits


def test_booked_lines_name_their_members_and_accounts_and_are_found_by_them(aurora, staff):
    rent = booked("6300")
    correct_line(SYSTEM, rent, [AccountPart("6200", -900_00)])
    dues = arrives("1600.00", "Thanks", name="Holding", account=SENDER).line
    book_line(SYSTEM, dues, [MemberPart(aurora.id, 1570_00), AccountPart("4900", 30_00)])
    stray = arrives("1.00", "Test", name="Other", account="").line
    set_aside(SYSTEM, stray)
    ids = [rent.id, dues.id, stray.id]
    assert list(name_bookings(ids).values()) == [
        ["6200 External services"],
        ["Clinic Aurora", "4900 Other income"],
        [],
    ]
    searches = {"": ids, "quay": ids[:1], "-900": ids[:1], "6200": ids[:1], "AURORA": ids[1:2], "1,600.00": ids[1:2]}
    for text, expected in (searches | {"6300": [], "%": [], "9" * 40: []}).items():
        page = staff.get("/bank/booked", query_string={"q": text})
        assert [key for key in ids if leads_to(page, f"/bank/lines/{key}/correct")] == expected


def book_ticked():
    proposals = propose_bookings(list_open())
    return book_chosen(SYSTEM, {line_id: one.key for line_id, one in proposals.items() if one.likely})


def test_a_payee_whose_text_ends_in_a_changing_code_is_learnt(aurora):
    unnamed = {"name": "", "account": ""}
    booked(text="CARD HOSTING*KXQWE", day="2026-02-01", **unnamed)
    booked(text="CARD HOSTING*AB-7C-PLM", **unnamed)
    proposal = proposal_of(arrives(text="CARD HOSTING*ZUTRE", **unnamed))
    assert (proposal.account.account, proposal.likely) == ("6200", True)
    assert proposal_of(arrives("-35.00", "CARD HOSTING FAIR", **unnamed)) is None


def test_money_to_a_member_with_credit_is_proposed_as_its_refund_once(aurora):
    record_payment(SYSTEM, aurora, received_on=date(2026, 3, 1), amount_minor=1600_00, reference="")
    arrives("-40.00", "Paid too much", name=aurora.name)
    arrives("-40.00", "Coffee", name=aurora.name, day="2026-04-02")
    assert book_ticked() == 1
    assert standing_of(aurora.id, TODAY).balance_minor == 0


@pytest.mark.parametrize("books_between", [False, True])
def test_a_transfer_between_own_accounts_is_proposed_and_posted_once(aurora, books_between):
    savings = add_savings()
    bring_in(camt(transaction("500.00", "Reserve", name="", account=IBAN, day="2026-04-02"), iban=SAVINGS))
    if books_between:
        assert book_ticked() == 1
    arrives("-500.00", "Reserve", name="", account=SAVINGS)
    book_ticked()
    book_ticked()
    assert not list_open()
    assert (balance_of(BANK), balance_of(savings.ledger_account)) == (-500_00, 500_00)


def test_with_the_books_off_no_page_of_dues_or_bank_numbers_an_account(staff):
    get_cluster().extras = ""
    line_id = arrives().line.id
    db.session.commit()
    for address in ("/dues/payments/new", "/dues/invoices/1", "/bank/", "/bank/queue", f"/bank/lines/{line_id}"):
        page = staff.get(address)
        assert page.status_code == 200
        assert not re.search(r"1000 |6200 |entry \d", text_in(page, "main"))
    assert staff.get("/bank/queue").text.count("<option") == 3
    staff.post("/bank/queue", data={"line": f"{line_id}:", f"account-{line_id}": "aside"})
    assert not list_open()
    assert balance_of(BANK) == 0
