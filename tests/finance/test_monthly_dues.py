"""Dues by the month: one bill a year, whose instalments follow joining, leaving and corrections."""

from dataclasses import replace
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.queries.tariff_wording import text_of_draft
from govern.finance.dues.queries.tariffs import read_document, weights
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.rules.tax import TAXED
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.bills import bill_year, fill, open_parts, scale, send_bills, submit
from tests.support.bookings import reverse_mistake
from tests.support.dues import OTHER, SENDER, STAFF, on_day
from tests.support.online import read_english
from tests.support.pages import figures_in, text_in, to_do, wrong_fields
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

JULY = date(2027, 7, 1)
DIFFERENCES = "/dues/years/2027/differences"
WITH_TAX = replace(SENDER, tax_category=TAXED, tax_name="IVA", tax_rate=16_00, vat_id="MX-1")


def monthly(fee):
    return {"period": "month", "due": "01-15", "rules": [{"components": [{"fixed": fee}]}]}


def months(first, last, minor):
    return [(date(2027, month, 15), minor) for month in range(first, last + 1)]


def first_bill(minor):
    """January's dues get 14 days from the bill."""
    return [(date(2027, 1, 24), minor), *months(2, 12, minor)]


@pytest.fixture
def cluster(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    return small_cluster


def leave(member_id, on):
    move_member(
        SYSTEM, get_member(member_id), MemberStatus.RESIGNED, on=on, reason="Letter", notice_on=date(2026, 1, 1)
    )
    db.session.commit()


def test_the_tax_is_rounded_for_each_month_and_the_votes_go_by_the_year(cluster):
    bill_year(cluster, WITH_TAX, **monthly("833.37"))
    with on_day(JULY):
        # 16 % of 833.37 is 133.3392. On the year's sum the tax would be a cent less.
        assert open_parts(1) == first_bill(966_71)
    invoice = db.session.scalars(select(Invoice).filter_by(member_id=1)).one()
    assert (invoice.amount_minor, invoice.tax_minor) == (11600_52, 1600_08)
    assert "rounded" in invoice.computation
    assert weights(2027)[1] == 3


def test_a_joiner_pays_its_own_months_and_is_active_with_the_first(cluster):
    bill_year(cluster, **monthly("166.67"), joining_fee={"amount": 500})
    with on_day(JULY):
        factories.member(get_member(1).category, "M13", status=MemberStatus.ADMITTED, joined_on=None)
        db.session.commit()
        send_bills(cluster.secretary.client())
        assert open_parts(13) == [(date(2027, 7, 15), 166_67), (date(2027, 7, 31), 500_00), *months(8, 12, 166_67)]
        member = get_member(13)
        record_payment(SYSTEM, member, received_on=JULY, amount_minor=666_66)
        assert member.status is MemberStatus.ADMITTED
        record_payment(SYSTEM, member, received_on=JULY, amount_minor=1)
        assert member.status is MemberStatus.ACTIVE
        # The later months are no first dues, so undoing a further payment leaves it active.
        wrong = record_payment(SYSTEM, member, received_on=JULY, amount_minor=166_67)
        reverse_mistake(wrong)
        assert member.status is MemberStatus.ACTIVE


@pytest.mark.parametrize(
    ("terms", "expected"),
    [
        (monthly(300), first_bill(300_00)[:6]),
        (
            {"rules": [{"components": [3600]}], "proration": {"by": "month", "on_leaving": True}},
            [(date(2027, 2, 28), 1800_00)],
        ),
    ],
    ids=["monthly", "yearly"],
)
def test_who_is_out_from_1_july_pays_six_months_and_home_says_so_at_once(cluster, terms, expected):
    bill_year(cluster, **terms)
    with on_day(date(2027, 5, 3)):
        clerk = cluster.secretary.client()
        leave(2, JULY)
        assert DIFFERENCES in to_do(clerk.get("/"))
        submit(clerk, DIFFERENCES, "differences", reason="Left")
        assert open_parts(2) == expected


def test_who_comes_back_pays_from_the_month_of_its_return(cluster):
    leave(2, date(2026, 12, 1))
    bill_year(cluster, **monthly(300))
    with on_day(date(2027, 10, 1)):
        move_member(SYSTEM, get_member(2), MemberStatus.ACTIVE, on=date(2027, 10, 1), reason="It is back")
        db.session.commit()
        send_bills(cluster.secretary.client())
        assert open_parts(2) == months(10, 12, 300_00)


def test_who_leaves_and_returns_within_the_year_pays_no_month_between(cluster):
    bill_year(cluster, **monthly(300))
    with on_day(date(2027, 10, 20)):
        leave(2, date(2027, 4, 1))
        move_member(SYSTEM, get_member(2), MemberStatus.ACTIVE, on=date(2027, 10, 20), reason="It is back")
        db.session.commit()
        correct(cluster.secretary.client(), 2)
        assert open_parts(2) == [*first_bill(300_00)[:3], *months(10, 12, 300_00)]


def test_home_is_quiet_again_when_a_leaver_stays(cluster):
    bill_year(cluster, **monthly(300))
    with on_day(date(2027, 5, 3)):
        leave(2, JULY)
        move_member(SYSTEM, get_member(2), MemberStatus.ACTIVE, on=JULY, reason="It stays")
        db.session.commit()
        assert DIFFERENCES not in to_do(cluster.secretary.client().get("/"))


@pytest.mark.parametrize(
    ("fee", "expected"),
    [
        (30, first_bill(30_00)),
        # The 10.00 more for January to June get 14 days, and nothing is late that was not.
        (50, [*first_bill(40_00)[:6], *months(7, 7, 10_00) * 6, *months(7, 12, 50_00)]),
    ],
)
def test_a_corrected_fee_changes_every_month(cluster, fee, expected):
    bill_year(cluster, **monthly(40))
    with on_day(JULY):
        adopt_document(SYSTEM, scale(**monthly(fee)), from_year=2027, adopted_by="A vote")
        db.session.commit()
        submit(cluster.secretary.client(), DIFFERENCES, "differences", reason="Mistyped")
        assert open_parts(1) == expected


def test_a_forgiven_month_stays_forgiven_through_two_corrections(cluster):
    bill_year(cluster, WITH_TAX, **monthly("166.67"))
    with on_day(date(2027, 5, 3)):
        clerk = cluster.secretary.client()
        cancel_invoice(SYSTEM, get_invoice(2), reason="The board", on=date(2027, 5, 3), amount_minor=193_34)
        leave(2, JULY)
        assert "193.34" in figures_in(clerk.get("/dues/totals"), "years")
        assert "833.35" in figures_in(clerk.get(DIFFERENCES), "bills")
        correct(clerk, 2)
        assert open_parts(2) == months(2, 6, 193_34)
        assert list_differences(2027) == []
        assert "193.34" in figures_in(clerk.get("/dues/totals"), "years")
        adopt_document(SYSTEM, scale(**monthly(100)), from_year=2027, adopted_by="A vote")
        db.session.commit()
        correct(clerk, 2)
        # Six months of 116.00, less the same 193.34.
        assert open_parts(2) == [(date(2027, 2, 15), 38_66), *months(3, 6, 116_00)]


def correct(clerk, member_id):
    (difference,) = [one for one in list_differences(2027) if one.invoice.member_id == member_id]
    submit(clerk, DIFFERENCES, "differences", reason="Left", bill=difference.fingerprint)


@pytest.mark.parametrize("answers_first", [False, True])
def test_a_cluster_that_moves_in_during_july_bills_from_july(cluster, answers_first):
    before_govern = "/dues/years/2027/before-govern"
    read_english()
    with on_day(date(2027, 7, 5)):
        set_billing(SYSTEM, SENDER, from_day=JULY)
        leave(3, JULY)
        clerk = cluster.secretary.client()
        if answers_first:
            submit(clerk, before_govern, "earlier")
        adopt_document(SYSTEM, scale(**monthly(900)), from_year=2027, adopted_by="A vote")
        db.session.commit()
        if not answers_first:
            submit(clerk, before_govern, "earlier")
        assert "/dues/years/2027" in to_do(clerk.get("/"))
        assert "Jul" in text_in(clerk.get("/dues/years/2027"), "billed-earlier")
        assert "59,400.00" in figures_in(clerk.get("/dues/years/2027"), "send")
        send_bills(clerk, last_number="0")
        assert open_parts(1) == [(date(2027, 7, 19), 900_00), *months(8, 12, 900_00)]
        assert open_parts(3) == []
        assert weights(2027)[1] == 3
        assert "/dues/years/2027" not in to_do(clerk.get("/"))
        # Saving the page again forgets nothing about those who have their bills.
        submit(clerk, before_govern, "earlier")
        assert list_differences(2027) == []
        with pytest.raises(RuleBrokenError, match="a billing period must begin"):
            adopt_document(SYSTEM, scale(), from_year=2027, adopted_by="A vote")
        leave(2, date(2027, 10, 1))
        correct(clerk, 2)
        assert open_parts(2) == [(date(2027, 7, 19), 900_00), *months(8, 9, 900_00)]


def test_a_relief_in_percent_leaves_the_months_equal(cluster):
    year = {"valid_from": date(2027, 1, 1), "valid_to": date(2027, 12, 31)}
    approve_relief(
        OTHER, propose_relief(STAFF, get_member(1), kind=ReliefKind.REDUCTION, percent=33, reason="Flood", **year)
    )
    bill_year(cluster, **monthly("10.05"))
    with on_day(JULY):
        assert open_parts(1) == first_bill(6_73)


@pytest.mark.parametrize(("first", "last"), [(date(2027, 1, 1), date(2027, 3, 31)), (JULY, date(2027, 12, 31))])
def test_a_relief_for_some_months_is_refused_since_it_would_lower_them_all(cluster, first, last):
    bill_year(cluster, **monthly(40))
    terms = {"kind": ReliefKind.REDUCTION, "percent": 50, "reason": "Flood", "valid_from": first, "valid_to": last}
    with pytest.raises(RuleBrokenError, match="whole year"):
        propose_relief(STAFF, get_member(1), **terms)


def test_the_editor_takes_a_monthly_fee_as_the_statutes_give_it(cluster):
    read_english()
    clerk = cluster.secretary.client()
    saved = submit(clerk, "/dues/tariffs/drafts/new", "tariff", period="month", due_day="10", **{"rules-1-fixed": "40"})
    draft = db.session.scalars(select(TariffDraft)).one()
    assert read_document(draft.document).period == "month"
    assert "mensuales" in text_of_draft(draft)
    assert "12 months x 40.00 = 480.00" in text_in(clerk.get(saved.location), "trial")
    assert "10 January, then every month" in text_in(clerk.get(saved.location), "terms")
    assert fill(clerk.get(f"{saved.location}/edit"), "tariff")[1]["period"] == "month"


def test_the_editor_points_to_a_term_that_only_a_yearly_scale_can_have(cluster):
    bill_year(cluster, proration="months")
    clerk = cluster.secretary.client()
    action, data = fill(clerk.get("/dues/tariffs/drafts/new"), "tariff", period="quarter")
    assert list(wrong_fields(clerk.post(action, data=data))) == ["proration-by"]
