"""What the list proposes for a line in the less usual cases, and how booked lines are found again."""

import pytest

from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.proposals import book_certain, book_chosen
from govern.finance.banking.queries.booked import matches_search, name_bookings
from govern.finance.banking.queries.lines import list_booked, list_open
from govern.finance.banking.queries.payees import list_plain_accounts, may_choose_account
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.rules.parts import AccountPart, MemberPart
from govern.finance.ledger.actions import chart
from govern.finance.ledger.rules.chart import BANK, CASH_IN_HAND, KEPT_BY_DUES, FundKind
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from tests.support.banking import SENDER
from tests.support.march import arrives, booked, on, paid, paid_at_bank, spent

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("clinics")]


def proposal_of(row):
    return propose_bookings([row]).get(row.line.id)


def found_by(text, minor=None):
    return [row.line.id for row in list_booked(matches_search(text, minor), before=None)]


def test_an_account_can_be_chosen_unless_the_line_names_a_member_and_fits_its_invoice():
    rows = [arrives(1560_00, "2026-0001"), arrives(7_00, name="Clinic Borealis"), arrives(1560_00)]
    assert [may_choose_account(row, proposal_of(row)) for row in rows] == [False, True, True]
    codes = list(list_plain_accounts())
    assert codes == sorted(codes)
    assert not {BANK, CASH_IN_HAND, *KEPT_BY_DUES} & set(codes)


def test_a_fund_is_repeated_until_it_is_closed():
    fund = chart.add_fund(SYSTEM, code="fair", name="Trade fair", kind=FundKind.JOINT)
    for code, minor in (("4900", 50_00), ("6200", -50_00)):
        book_line(SYSTEM, arrives(minor).line, [AccountPart(code, minor, "fair")])
    row = arrives(-50_00)
    assert proposal_of(row).account_label == "6200 External services, Trade fair"
    assert not may_choose_account(row, proposal_of(row))
    chart.close_fund(SYSTEM, fund, on=on(20))
    assert proposal_of(row) is None


def test_the_newest_bookings_are_remembered_except_dues_from_a_known_account(monkeypatch):
    monkeypatch.setattr("govern.finance.banking.queries.payees.REMEMBERED", 1)
    booked(-50_00)
    row = arrives(-50_00)
    paid_at_bank(1, 100_00, account=SENDER)
    assert proposal_of(row).account_label == "6200 External services"
    paid_at_bank(2, 100_00)
    assert proposal_of(row) is None


def test_only_awaited_dues_of_less_than_twice_the_line_may_be_in_a_payout():
    booked(50_00, "4900")
    row = arrives(50_00)
    spent(-60_00, code="4200")
    paid(1, 60_00, into=CASH_IN_HAND)
    paid(2, 100_00)
    assert proposal_of(row).likely
    paid(3, 1)
    assert proposal_of(row).may_be_entered


def test_a_possible_return_is_not_booked_from_the_list():
    paid_at_bank(1, 100_00)
    row = arrives(-100_00, name="Clinic Aurora")
    proposal = proposal_of(row)
    assert (proposal.score, proposal.may_be_entered) == (0, True)
    assert book_chosen(SYSTEM, {row.line.id: proposal.key}) == 0


def test_a_line_confirms_the_nearest_entry_and_leaves_the_other_to_the_next_line():
    entries = [spent(50_00, day=day) for day in (10, 12)]
    rows = [arrives(-50_00, day=day) for day in (20, 13, 10)]
    confirmed = {key: proposal.known.entry_id for key, proposal in propose_bookings(rows).items()}
    assert confirmed == {rows[2].line.id: entries[0], rows[1].line.id: entries[1]}


def test_another_amount_or_a_second_member_leaves_the_line_to_a_person():
    paid(1, 100_00, day=2)
    paid(1, 110_00, day=9)
    proposal = proposal_of(arrives(90_00, "2026-0001"))
    assert (proposal.known, proposal.may_be_entered) == (None, True)
    assert "9 Mar" in " ".join(proposal.reasons)
    proposal = proposal_of(arrives(2910_00, "2026-0001 2026-0002"))
    assert (proposal.named_members, proposal.known, proposal.may_be_entered) == ([1, 2], None, True)


def test_the_list_asks_about_a_payment_from_before_the_statements():
    entry_id = paid(1, 780_00, day=-10).entry_id
    proposal = proposal_of(arrives(780_00, "2026-0001"))
    assert (proposal.known, proposal.tick.entry_id) == (None, entry_id)


def test_a_paid_invoice_points_to_its_member_only_while_the_payment_awaits_its_line():
    entry_id = paid(1, 1560_00).entry_id
    paid_at_bank(2, 1560_00)
    assert proposal_of(arrives(1560_00, "2026-0001")).known.entry_id == entry_id
    assert proposal_of(arrives(70_00, "2026-0002")) is None


def test_a_refused_line_stops_the_others_unless_a_person_ticked_them(go_to):
    dated_ahead = arrives(1560_00, "2026-0001", day=200)
    arrives(1560_00, "2026-0002")
    go_to(on(100))
    shown = {key: proposal.key for key, proposal in propose_bookings(list_open()).items()}
    with pytest.raises(RuleBrokenError):
        book_certain(SYSTEM, list(shown))
    assert book_chosen(SYSTEM, shown) == 1
    assert list_open() == [dated_ahead]


def test_a_booked_line_names_each_account_once_and_a_refund_names_its_member():
    cent_in = booked(1, "4900")
    cent_out = booked(-1)
    split = arrives(-30_00).line
    book_line(SYSTEM, split, [AccountPart("6200", -10_00, text="Hall"), AccountPart("6200", -20_00, text="Chairs")])
    paid_at_bank(1, 1600_00)
    refund = arrives(-40_00).line
    book_line(SYSTEM, refund, [MemberPart(1, -40_00)])
    assert name_bookings([cent_in.id, cent_out.id, split.id, refund.id]) == {
        cent_in.id: ["4900 Other income"],
        cent_out.id: ["6200 External services"],
        split.id: ["6200 External services"],
        refund.id: ["Clinic Aurora"],
    }


def test_booked_lines_are_found_by_code_reason_text_account_and_amount_in_or_out():
    dues = arrives(50_00, "Thanks", account=SENDER).line
    book_line(SYSTEM, dues, [MemberPart(1, 50_00)], reason="She phoned")
    cost = booked(-50_00)
    arrives(50_00, "Thanks")
    assert [found_by(text) for text in ("M001", "phoned", "thanks", SENDER)] == [[dues.id]] * 4
    assert found_by("50.00", 50_00) == [cost.id, dues.id]


def test_a_page_of_booked_lines_has_one_more_to_tell_of_the_next(monkeypatch):
    monkeypatch.setattr("govern.finance.banking.queries.lines.PER_PAGE", 1)
    first, second, third = [booked(-5_00) for _ in range(3)]
    assert [row.line for row in list_booked(before=third.id)] == [second, first]
