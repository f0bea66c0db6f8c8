"""A member in arrears is restored by paying, by instalments or by relief; two persons decide, both end."""

from datetime import date

import pytest
from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import approve_relief, propose_relief, refuse_relief, take_up
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.requests import ask_relief, decline_request, withdraw_request
from govern.finance.dues.models import DuesRequest, Relief
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.declarations import find_last
from govern.finance.dues.queries.invoices import list_instalments
from govern.finance.dues.rules.declarations import ReliefKind, RequestState
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.queries.people import get_user
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.dues import OTHER, STAFF
from tests.support.pages import has, leads_to, text_in, wrong_fields
from tests.support.reminders import remind_debtors
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

ON = date(2026, 11, 20)


@pytest.fixture
def late(at_d, cluster):
    """M02, whose dues of 4,160.00 were due on 28 February, and who may ask for it."""
    open_year(STAFF, 2026)
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 10))
    member = cluster[0]["M02"]
    person = factories.delegate(member)
    roles = frozenset({Role.DELEGATE})
    asker = Actor(person.id, person.name, Capacity.MEMBER, f"member:{member.id}", "", roles, member.id)
    remind_debtors()
    assert not standing_of(member.id, ON).good
    return member, asker


def ask_plan(late, **given):
    member, asker = late
    plan = {"kind": ReliefKind.PLAN, "parts": 3, "valid_from": date(2026, 12, 1), "reason": "Roof", "today": ON}
    return ask_relief(asker, member, **plan | given)


@pytest.mark.slow
def test_a_plan_restores_the_vote_once_two_persons_agreed(late):
    member, _asker = late
    record_payment(STAFF, member, received_on=date(2026, 11, 1), amount_minor=160_01)
    asked = ask_plan(late)
    with pytest.raises(RuleBrokenError, match="already have a request waiting"):
        ask_plan(late)
    relief = take_up(STAFF, asked, member)
    assert (relief.kind, relief.parts, relief.amount_minor, relief.valid_to) == (
        ReliefKind.PLAN,
        3,
        3999_99,
        date(2027, 2, 1),
    )
    with pytest.raises(RuleBrokenError):
        approve_relief(STAFF, relief)
    assert not standing_of(member.id, ON).good
    approve_relief(OTHER, relief)
    parts = list_instalments(find_live_invoice(member.id, 2026), ON)
    assert [(part.due_on, part.amount_minor, part.open_minor) for part in parts] == [
        (date(2026, 2, 28), 160_01, 0),
        (date(2026, 12, 1), 1333_33, 1333_33),
        (date(2027, 1, 1), 1333_33, 1333_33),
        (date(2027, 2, 1), 1333_33, 1333_33),
    ]
    now = standing_of(member.id, ON)
    assert (now.good, now.overdue_minor, now.owed_minor) == (True, 0, 3999_99)
    # Who does not keep to it is late again, from the plan's own days.
    assert standing_of(member.id, date(2027, 1, 1)).overdue_minor == 1333_33
    remind_debtors(date(2027, 1, 1))
    assert not standing_of(member.id, date(2027, 3, 2)).good
    assert find_last(member.id).state is RequestState.GRANTED
    assert "has been granted" in db.session.scalar(select(Mail.subject).order_by(Mail.id.desc()))


@pytest.mark.slow
def test_a_plan_leaves_what_is_not_due_yet_on_its_day(at_d, cluster):
    open_year(STAFF, 2026)
    member, person = cluster[0]["M02"], factories.user()
    agreed = [(date(2026, 2, 28), 1000_00), (date(2026, 8, 31), 1000_00), (date(2026, 12, 15), 2160_00)]
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 10), instalments={member.id: agreed})
    record_payment(STAFF, member, received_on=date(2026, 3, 1), amount_minor=400_00)
    asker = Actor(person.id, person.name, Capacity.MEMBER, "", "", frozenset({Role.DELEGATE}), member.id)
    relief = take_up(STAFF, ask_plan((member, asker), parts=2), member)
    assert relief.amount_minor == 1600_00
    approve_relief(OTHER, relief)
    assert relief.amount_minor == 1600_00
    parts = list_instalments(find_live_invoice(member.id, 2026), ON)
    assert [(part.due_on, part.amount_minor) for part in parts] == [
        (date(2026, 2, 28), 400_00),
        (date(2026, 12, 1), 800_00),
        (date(2026, 12, 15), 2160_00),
        (date(2027, 1, 1), 800_00),
    ]


@pytest.mark.slow
def test_relief_ends_by_itself_and_what_was_relieved_is_owed_again(late):
    member, asker = late
    given = {"kind": ReliefKind.WAIVER, "percent": 100, "valid_from": ON, "valid_to": date(2027, 3, 31)}
    asked = ask_relief(asker, member, reason="Flood", today=ON, **given)
    approve_relief(OTHER, take_up(STAFF, asked, member))
    assert standing_of(member.id, ON).good
    assert not standing_of(member.id, date(2027, 4, 1)).good


@pytest.mark.slow
def test_no_says_why_and_nothing_changes(late):
    member, asker = late
    asked = ask_plan(late)
    with pytest.raises(RuleBrokenError, match="Give a reason for declining"):
        decline_request(STAFF, asked, remark=" ")
    decline_request(STAFF, asked, remark="The board asks for half of it first.")
    assert find_last(member.id).state is RequestState.DECLINED
    mail = db.session.scalar(select(Mail).order_by(Mail.id.desc()))
    assert mail.to == get_user(asker.user_id).email
    assert "half of it first" in mail.text
    with pytest.raises(RuleBrokenError, match="already been decided"):
        take_up(STAFF, asked, member)
    again = take_up(STAFF, ask_plan(late), member)
    refuse_relief(OTHER, again)
    assert find_last(member.id).state is RequestState.DECLINED
    third = ask_plan(late)
    relief = take_up(STAFF, third, member)
    withdraw_request(asker, third)
    with pytest.raises(RuleBrokenError, match="already been decided"):
        approve_relief(OTHER, relief)
    assert not standing_of(member.id, ON).good


@pytest.mark.parametrize(
    ("given", "why"),
    [
        ({"parts": 1}, "2 and 12 monthly instalments"),
        ({"parts": 13}, "2 and 12 monthly instalments"),
        ({"valid_from": date(2026, 11, 19)}, "due within the next 60 days"),
        ({"valid_from": date(2027, 2, 1)}, "due within the next 60 days"),
        ({"reason": " "}, "Enter a reason"),
        ({"kind": ReliefKind.ZERO}, "Enter a reason"),
    ],
)
@pytest.mark.slow
def test_what_cannot_be_asked(late, given, why):
    with pytest.raises(RuleBrokenError, match=why):
        ask_plan(late, **given)


@pytest.mark.slow
def test_a_plan_whose_arrears_were_paid_meanwhile_is_not_approved(late):
    member, _asker = late
    relief = take_up(STAFF, ask_plan(late), member)
    record_payment(STAFF, member, received_on=ON, amount_minor=4160_00)
    with pytest.raises(RuleBrokenError, match="Nothing is overdue any more"):
        approve_relief(OTHER, relief)
    with pytest.raises(RuleBrokenError, match="nothing is overdue"):
        ask_plan(late)


@pytest.mark.slow
def test_one_button_leads_from_the_lock_to_the_answer(late):
    member, asker = late
    need = f"Concession or write-off for {member.name}"
    contact = current_app.test_client().as_user(asker.user_id, f"member:{member.id}")
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    second = current_app.test_client().as_user(factories.staff(), "staff")
    for path in ("/", "/dues/mine"):
        assert contact.get(path).text.count('href="/dues/restore"') == 1, path
    assert "265 days overdue" in text_in(contact.get("/"), "standing")
    assert leads_to(contact.get("/dues/restore"), "/dues/restore/plan")
    wrong = contact.post("/dues/restore/plan", data={"parts": "5", "first_on": "2026-12-01", "why": ""})
    assert wrong_fields(wrong) == ["parts", "why"]
    plan = {"parts": "3", "first_on": "2026-12-01", "why": "Roof"}
    assert contact.post("/dues/restore/plan", data=plan).status_code == 303
    assert "request is pending" in contact.get("/dues/restore").text
    assert need in staff.get("/").text
    asked = db.session.scalar(select(DuesRequest.id))
    assert "Roof" in staff.get("/dues/reliefs").text
    assert staff.get(f"/dues/requests/{asked}/decline").status_code == 200
    assert staff.post(f"/dues/requests/{asked}/decline", data={"remark": ""}).status_code == 422
    assert staff.post(f"/dues/requests/{asked}/propose").status_code == 303
    assert need not in staff.get("/").text
    relief = db.session.scalar(select(Relief.id))
    assert need in second.get("/").text
    assert second.post(f"/dues/reliefs/{relief}/approve").status_code == 303
    assert "Nothing is overdue." in contact.get("/dues/restore").text
    assert not has(contact.get("/"), "standing")
    waiver = {"percent": "50", "valid_to": "2027-03-31", "reason": "x"}
    refused = contact.post("/dues/restore/relief", data=waiver)
    assert refused.status_code == 422
    assert "You cannot make this request, because nothing is overdue." in refused.text
    assert contact.post("/dues/restore/withdraw").status_code == 303


def test_a_request_leaves_home_on_the_day_its_member_leaves(late, go_to):
    member, _asker = late
    ask_plan(late)
    move_member(STAFF, member, MemberStatus.RESIGNED, on=date(2027, 12, 31), notice_on=ON, reason="Closes down")
    go_to(date(2027, 12, 30))
    assert len(waiting_for(STAFF, "relief")) == 1
    go_to(date(2027, 12, 31))
    assert waiting_for(STAFF, "relief") == []


@pytest.mark.parametrize("has_colleague", [True, False])
def test_a_treasurer_writes_off_her_own_members_debt_only_where_nobody_else_could(late, has_colleague):
    member, delegate = late
    treasurer = get_user(delegate.user_id)
    factories.appointment(treasurer, Capacity.OFFICE, Role.TREASURER, title="Treasurer")
    secretary = factories.actor_of(factories.staff(), Capacity.STAFF, Role.SECRETARIAT)
    if has_colleague:
        factories.staff("Samir Okoye")
    days = {"valid_from": ON, "valid_to": ON}
    relief_id = propose_relief(
        secretary, member, kind=ReliefKind.WRITE_OFF, amount_minor=5_00, reason="Lost", **days
    ).id
    client = current_app.test_client().as_user(treasurer.id, "office")
    address = f"/dues/reliefs/{relief_id}/approve"
    page = client.get("/dues/reliefs")
    assert leads_to(page, address) is not has_colleague
    assert ("from a second person: Samir Okoye." in page.text) is has_colleague
    client.post(address)
    assert (db.session.get(Relief, relief_id).approved_at is None) is has_colleague
