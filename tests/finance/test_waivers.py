"""What reliefs take off, in the overview and in the totals: amounts, shares, plans, and who is late all the same."""

from datetime import date

import pytest
from flask import current_app

from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.queries.batches import list_collectable
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.accounts import list_late, standing_of
from govern.finance.dues.queries.totals import list_year_totals, open_figures, year_figures
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.queries import preview
from govern.finance.invoices.actions.billing import set_billing
from tests.support import factories
from tests.support.dues import OTHER, SENDER, STAFF
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

ON = date(2026, 11, 20)
DAYS = {"valid_from": date(2026, 1, 1), "valid_to": date(2026, 12, 31)}


def grant(member, kind, **given):
    approve_relief(OTHER, propose_relief(STAFF, member, kind=kind, reason="Flood", **DAYS | given))


@pytest.fixture
def billed(at_d, cluster):
    """Everybody owes 2026, a quarter less for M01 (7,040.00)."""
    grant(cluster[0]["M01"], ReliefKind.REDUCTION, percent=25)
    open_year(STAFF, 2026)
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 10))
    return cluster[0]


def test_a_waived_amount_counts_in_the_year_s_overview(billed):
    remind_debtors()
    before = open_figures(ON)
    assert (before.deferred_minor, before.late_members) == (0, 24)
    assert year_figures(2026, ON).lowered_minor == 1760_00
    grant(billed["M02"], ReliefKind.WAIVER, amount_minor=4160_00)
    grant(billed["M03"], ReliefKind.WAIVER, amount_minor=80_00)
    grant(billed["M04"], ReliefKind.WAIVER, percent=50)
    now = open_figures(ON)
    assert now.deferred_minor == 4160_00 + 80_00 + 1360_00
    # M02 has nothing left to pay; M03 and M04 are late with the rest.
    assert (now.late_members, now.suspended_members) == (23, 23)
    assert now.late_members == len(list_late(ON))
    found = standing_of(billed["M03"].id, ON)
    assert (found.owed_minor, found.deferred_minor, found.next_minor) == (3080_00, 80_00, 3000_00)
    (totals,) = list_year_totals(ON)
    assert totals.relieved_minor == 1760_00 + now.deferred_minor
    assert list_year_totals(date(2027, 1, 1), fewest=1)[0].relieved_minor == 1760_00


@pytest.mark.slow
def test_the_pages_say_it(billed):
    grant(billed["M02"], ReliefKind.PLAN, parts=4, valid_from=ON)
    grant(billed["M03"], ReliefKind.WAIVER, amount_minor=80_00)
    figures = open_figures(ON)
    assert (figures.planned_members, figures.planned_minor) == (1, 4160_00)
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    text = staff.get("/dues/?year=2026").text.replace("\u00a0", " ")
    for words in ("Deferred", "EUR 80.00", "EUR 1,760.00", "Agreed monthly instalments", "EUR 4,160.00"):
        assert words in text, words
    assert "1,840.00" in staff.get("/dues/totals").text


def test_what_is_paid_no_longer_stands_in_agreed_parts(billed):
    grant(billed["M02"], ReliefKind.PLAN, parts=4, valid_from=ON)
    for paid, left in ((1040_00, (1, 3120_00)), (3120_00, (0, 0))):
        record_payment(STAFF, billed["M02"], received_on=ON, amount_minor=paid)
        figures = open_figures(ON)
        assert (figures.planned_members, figures.planned_minor) == left


def test_what_is_waived_is_neither_reminded_nor_collected(billed):
    set_billing(STAFF, SENDER, from_day=date(2026, 1, 1))
    for code in ("M02", "M03", "M04"):
        add_mandate(STAFF, billed[code], scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=date(2026, 5, 1))
    grant(billed["M02"], ReliefKind.WAIVER, amount_minor=4160_00)
    grant(billed["M03"], ReliefKind.WAIVER, amount_minor=80_00)
    grant(billed["M04"], ReliefKind.WAIVER, percent=50)
    collected: dict = {}
    for one in list_collectable(Scheme.CORE, date(2026, 12, 10), ON):
        collected[one.member.id] = collected.get(one.member.id, 0) + one.amount_minor
    assert collected == {billed[code].id: standing_of(billed[code].id, ON).overdue_minor for code in ("M03", "M04")}
    reminded = {one.case.code for one in preview(ON, "EUR").due + preview(ON, "EUR").others}
    assert ("M02" in reminded, "M03" in reminded) == (False, True)
