"""Who approves a write-off, who hears of a vote, and what opening items of one cent become."""

import pytest

from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.actions.votes import tell_changed_votes
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.opening import OpenItem
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.services.audit.queries.entries import find_last_entry
from tests.support import factories
from tests.support.dues import TODAY
from tests.support.march import arrives, member, on, paid
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci


def test_a_write_off_is_approved_once_by_a_second_person_who_does_not_act_for_the_member(office):
    proposer, other = [factories.actor_of(factories.staff(name)) for name in ("Ana Reis", "Olga Other")]
    delegate = factories.delegate(member(1))
    factories.appointment(delegate, Capacity.OFFICE, Role.TREASURER)
    values = {"valid_from": TODAY, "valid_to": TODAY, "reason": "Insolvent", "amount_minor": 60_00}
    relief = propose_relief(proposer, member(1), kind=ReliefKind.WRITE_OFF, **values)
    with pytest.raises(RuleBrokenError, match="You act for this member"):
        approve_relief(factories.actor_of(delegate), relief)
    with pytest.raises(RuleBrokenError):
        approve_relief(proposer, relief)
    approve_relief(other, relief)
    with pytest.raises(RuleBrokenError):
        approve_relief(other, relief)
    assert (relief.approved_by_id, office.owed()[0]) == (other.user_id, 1500)
    assert find_last_entry("relief.approved").object_id == str(relief.id)


def test_a_vote_that_is_back_is_announced_although_more_money_waits_to_be_booked(office):
    remind_debtors()
    tell_changed_votes()
    paid(1, 1560_00)
    arrives(20_00, "M001", name="Clinic Aurora")
    assert office.told() == []
    tell_changed_votes()
    assert office.told() == [1]


def test_one_cent_is_an_opening_debt_or_credit_and_nothing_is_neither(clinics):
    items = [OpenItem(key, key, on(1), minor, "") for key, minor in ((1, 1), (2, 0), (3, -1))]
    [invoice], [credit] = book_open_items(SYSTEM, items, on=on(1))
    assert (invoice.member_id, credit.member_id) == (1, 3)


def test_an_item_without_a_number_does_not_take_that_of_a_later_row(clinics):
    items = [OpenItem(1, 1, on(1), 10_00, ""), OpenItem(2, 2, on(1), 10_00, "2026-0005")]
    (drawn, kept), _credits = book_open_items(SYSTEM, items, on=on(1))
    assert (drawn.number, kept.number) == ("2026-0006", "2026-0005")
