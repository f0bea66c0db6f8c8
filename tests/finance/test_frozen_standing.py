"""What a roll froze is told with its day: nobody who has paid is asked to pay again, and no proxy is refused so."""

from datetime import date, timedelta

import pytest

from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.payments import record_payment
from govern.kernel import clock
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.voting.bylaws.rules.roll import explain_no_vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import votes as story
from tests.support.dues import standing_after
from tests.support.pages import is_empty, leads_to
from tests.support.proxies import given, opened
from tests.support.reminders import remind_debtors
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci

THEN = "On Fri 20 Nov 2026, when this vote opened, {} dues were 284 days overdue"


@pytest.fixture
def late(app, at_d):
    """A vote in which M02 has no say: it owed a charge on the day of the roll. Returns who is there, and the vote."""
    house = story.found(members=["M01", "M02"], weights=False)
    charge_costs(house.staff, house.members["M02"], amount_minor=225_00, text="Costs", issued_on=date(2026, 1, 10))
    remind_debtors()
    return house, opened(house)


def readers(app, house):
    """The delegates of M01 and M02, and the secretariat, at their browsers."""
    capacities = [(house.delegates[code].id, f"member:{member.id}") for code, member in house.members.items()]
    return [app.test_client().as_user(*who) for who in (*capacities, (house.staff_user.id, "staff"))]


def test_who_still_owes_is_shown_the_way_to_the_next_vote(app, late):
    house, vote = late
    address, (_able, owing, _staff) = f"/votes/{vote.id}", readers(app, house)
    page = owing.get(address).text
    assert f"{THEN.format('your')}, so you cannot take part." in page
    assert leads_to(page, "/dues/restore")


def test_who_has_paid_since_is_not_asked_to_pay(app, late):
    house, vote = late
    address, (_able, owing, staff) = f"/votes/{vote.id}", readers(app, house)
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        record_payment(house.staff, house.members["M02"], received_on=date(2026, 11, 21), amount_minor=225_00)
        with pytest.raises(RuleBrokenError) as proxy:
            given(house, vote, "M02", "M01")
        with pytest.raises(NotAllowedError) as ballot:
            cast_ballot(house.delegate("M02"), vote, Choice.YES)
        page, roll = owing.get(address).text, staff.get(f"{address}/roll").text
    assert "The amount has since been paid or settled. You can take part from the next vote onwards." in page
    assert not leads_to(page, "/dues/restore")
    for told in (page, roll, str(proxy.value), str(ballot.value)):
        assert any(THEN.format(whose) in told for whose in ("your", "the member's", "the member&#39;s"))
        assert "or ask for instalments or a concession" not in told


def test_the_proxy_is_offered_to_whoever_can_give_one(app, late):
    house, vote = late
    address, (able, owing, staff) = f"/votes/{vote.id}", readers(app, house)
    offers = ["Ask somebody to vote as your proxy" in each.get(address).text for each in (able, owing, staff)]
    assert offers == [True, False, False]
    form = staff.get(f"{address}/proxies/new").text
    assert (">Member M01</option>" in form, ">Member M02</option>" in form) == (True, False)
    assert is_empty(owing.get(f"{address}/proxies/new"))


@pytest.mark.parametrize(("what", "paid", "days"), [("2026 dues", 0, 91), ("joining fee", 100, 92), ("charge", 1, 400)])
def test_every_sentence_on_late_dues_is_told_as_of_its_day(what, paid, days):
    due_on = date(2026, 1, 1)
    found = standing_after([(what, due_on, 1000_00)], paid * 100, due_on + timedelta(days=days))
    told = explain_no_vote(found.reason + " " + found.way_out, date(2027, 3, 4))  # the wording that a roll stores
    assert told == (
        f"On Thu 4 Mar 2027, when this vote opened, the member's dues were {days} days overdue, so it cannot take part."
    )
