"""One small amount holds for reminders, votes, exclusion, and what one person may write off."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import Relief
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.declarations import get_draft
from govern.finance.dues.queries.small_amount import find_small_amount, small_amount_left
from govern.finance.dues.queries.tariff_wording import text_of_draft
from govern.finance.dues.queries.totals import open_figures
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.dunning.mails import ReminderText
from govern.finance.dunning.models import ExclusionProposal
from govern.finance.dunning.queries import list_cases, preview
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.messages import shown
from govern.people.accounts.models import User
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.bookings import save, shown_values
from tests.support.dues import set_small_amount
from tests.support.pages import text_in
from tests.support.payers import secretariat
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci


@pytest.mark.parametrize("other_minor", [5_00, 5_01])
def test_the_whole_overdue_sum_decides_everywhere_and_only_from_its_day(office, other_minor):
    today = today_here()
    counts = other_minor > 5_00
    record_payment(SYSTEM, get_member(1), received_on=date(2026, 2, 1), amount_minor=1545_00)
    charge_costs(SYSTEM, get_member(1), amount_minor=other_minor, text="Fair", issued_on=date(2026, 3, 1))
    remind_debtors(date(2026, 6, 1))
    set_small_amount(20_00)
    office.save("/reminders/")  # nothing since
    propose_exclusions()
    assert standing_of(1, today).good is not counts
    assert not standing_of(1, today - timedelta(days=1)).good
    assert ("voting rights suspended" in text_in(office.get("/dues/?q=M001"), "list")) is counts
    assert open_figures(today).suspended_members == 3 + counts
    assert len(preview(today, "EUR").due) == 3 + counts
    assert len(db.session.scalars(select(ExclusionProposal)).all()) == 3 + counts


def test_old_small_change_does_not_make_a_new_debt_very_late(office):
    today = today_here()
    record_payment(SYSTEM, get_member(1), received_on=date(2026, 2, 1), amount_minor=1545_00)
    charge_costs(SYSTEM, get_member(1), amount_minor=900_00, text="Fair", issued_on=today - timedelta(days=31))
    remind_debtors()
    set_small_amount(20_00)
    office.save("/reminders/")  # nothing since
    remind_debtors(today)
    propose_exclusions()
    assert [standing_of(1, today + timedelta(days=days)).good for days in (0, 89, 90)] == [True, True, False]
    assert "voting rights suspended" not in text_in(office.get("/dues/?q=M001"), "list")
    assert open_figures(today).suspended_members == 3
    assert 1 not in db.session.scalars(select(ExclusionProposal.member_id)).all()
    assert len(preview(today, "EUR").due) == 3
    assert ask_account(1, today).payment.has_later_parts
    assert not ask_account(2, today).payment.has_later_parts
    (case,) = list_cases(today, 1)
    assert shown(today + timedelta(days=89)) in ReminderText(case, level=3, fee=None, language="en", on=today).subject


def test_one_person_writes_off_that_much_a_year_and_never_for_her_own_member(office):
    set_small_amount(20_00)
    factories.staff("Olga Other")
    secretary = db.session.scalars(select(User).filter_by(name="Petra Lund")).one()
    factories.appointment(secretary, Capacity.MEMBER, Role.DELEGATE, member_id=2)
    for member_id, amount in [(1, "15"), (1, "6"), (1, "5"), (2, "1")]:
        office.save(f"/dues/statements/{member_id}/reduce", cause="write_off", amount=amount, reason="Small change")
    assert office.owed()[:2] == [1540, 1560]
    assert db.session.scalars(select(Relief.amount_minor).order_by(Relief.id)).all() == [6_00, 1_00]
    assert [small_amount_left([1], year) for year in (2026, 2027)] == [0, 20_00]
    assert office.faults() == []


@pytest.mark.parametrize("address", ["/dues/tariffs/drafts/new", "/dues/tariffs/drafts/new/text"])
def test_only_the_first_fee_scale_brings_it(app, at_d, address):
    factories.cluster()
    client = secretariat()
    draft = save(client, client.get(address)).location
    assert find_small_amount(today_here()) is None
    assert "20.00" in text_of_draft(get_draft(1))
    client.post(f"{draft}/adopt", data={"adopted_by": "Assembly"})
    page = client.get(address)
    assert "small_amount" not in shown_values(page)
    draft = save(client, page, small_amount="9000", from_year="2029").location
    assert client.post(f"{draft}/adopt", data={"adopted_by": "Assembly"}).status_code == 303
    assert "20.00" in text_in(client.get("/dues/tariffs"), "terms")
