"""A billed fee scale is corrected by a new version beside it."""

from datetime import date

import pytest
from lxml import html
from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.tariffs import adopt_decided
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.queries.tariffs import list_tariffs, weights
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.ledger.actions.periods import close_period
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.register import get_member
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.votes import get_vote_detail
from tests.support.bills import APRIL, DUE, MAY, bill_year, open_parts, scale, submit
from tests.support.competition import ticked_for
from tests.support.dues import on_day, set_small_amount
from tests.support.edits import post_seen
from tests.support.mailbox import Mailbox
from tests.support.online import adopt_rule, draft_vote, key_in, press
from tests.support.pages import has, refusal, text_in, to_do
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

DIFFERENCES = "/dues/years/2027/differences"
ASKED = {"reason": "A nought was missing", "adopted_by": "Asamblea"}


@pytest.fixture
def cluster(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    bill_year(small_cluster)
    with on_day(APRIL):
        yield small_cluster


def draft(cluster, **terms):
    return press(cluster.secretary, "/dues/tariffs/drafts/new/text", from_year=2027, document=scale(**terms)).location


def agree_as_chair(cluster):
    address = "/requests/tariff_correction-1"
    page = cluster.chair.client().get(address)
    (seen, _again) = html.fromstring(page.text).xpath("//input[@name='seen']/@value")
    press(cluster.chair, address, answer="agree", seen=seen)
    return page


def test_a_mistyped_fee_changes_all_votes_at_once_and_then_the_bills(cluster):
    clerk = cluster.secretary.client()
    address = draft(cluster, high=45000)
    assert text_in(clerk.get(address), "changes").count("1 → 3") == 2
    submit(clerk, address, "correction", **ASKED)
    assert sum(weights(2027).values()) == 12
    assert "45000" in text_in(agree_as_chair(cluster), "changed-terms")
    assert sum(weights(2027).values()) == 16
    assert [tariff.version for tariff in list_tariffs()] == [2, 1]
    assert open_parts(1) == [(DUE, 4500_00)]
    assert "45,000" not in text_in(cluster.delegates[1].client().get("/dues/mine"), "why")

    assert DIFFERENCES in to_do(clerk.get("/"))
    Mailbox().take()
    submit(clerk, DIFFERENCES, "differences", reason="A slip")
    assert open_parts(1) == open_parts(2) == [(DUE, 4500_00), (MAY, 40500_00)]
    assert [mail.to for mail in Mailbox().take()] == [delegate.email for delegate in cluster.delegates[:2]]
    assert DIFFERENCES not in to_do(clerk.get("/"))


def test_one_person_can_neither_adopt_a_correction_nor_change_it_while_it_waits(cluster):
    clerk = cluster.secretary.client()
    address = draft(cluster, high=45000)
    assert "second person" in refusal(clerk.post(f"{address}/adopt", data=ASKED))
    press(cluster.secretary, f"{address}/correction", **ASKED)
    press(cluster.secretary, "/dues/tariffs/corrections/1/agree")
    edit = {"from_year": 2027, "document": scale(high=1)}
    assert "Withdraw" in refusal(post_seen(clerk, f"{address}/text", edit))
    assert len(list_tariffs()) == 1
    press(cluster.secretary, "/dues/tariffs/corrections/1/refuse")
    assert post_seen(clerk, f"{address}/text", edit).status_code == 303


def test_what_a_vote_adopted_is_corrected_only_by_a_vote(cluster):
    draft(cluster, high=45000)
    adopt_decided(1, number="2027-001")
    db.session.commit()
    address = draft(cluster, high=46000)
    assert "only be replaced by another vote" in refusal(
        cluster.secretary.client().post(f"{address}/correction", data=ASKED)
    )
    assert adopt_decided(2, number="2027-002").version == 3


def test_a_closed_year_is_refused(cluster):
    address = draft(cluster, high=45000)
    with on_day(date(2028, 1, 5)):
        close_period(SYSTEM, name="2027", last_on=date(2027, 12, 31), today=date(2028, 1, 5))
        db.session.commit()
        assert "closed" in refusal(cluster.secretary.client().post(f"{address}/correction", data=ASKED))
        assert adopt_decided(1, number="2028-001") is None


@pytest.mark.parametrize(
    ("terms", "owed"),
    [
        ({"due": "06-30"}, [(date(2027, 6, 30), 4500_00)]),
        ({"high": 0}, []),
        ({"high": 4000, "due": "02-15"}, [(DUE, 4000_00)]),
    ],
)
def test_bills_follow_a_later_due_date_and_a_lower_fee_but_no_earlier_date(cluster, terms, owed):
    press(cluster.secretary, f"{draft(cluster, **terms)}/correction", **ASKED)
    agree_as_chair(cluster)
    submit(cluster.secretary.client(), DIFFERENCES, "differences", reason="A slip")
    assert open_parts(1) == owed
    assert not has(cluster.secretary.client().get("/dues/years/2027"), "differ")


def test_a_member_that_left_before_the_year_is_listed_but_not_ticked(cluster):
    get_member(1).left_on = date(2026, 12, 15)
    db.session.commit()
    draft(cluster, high=45000)
    adopt_decided(1, number="2027-001")
    db.session.commit()
    submit(cluster.secretary.client(), DIFFERENCES, "differences", reason="A slip")
    assert open_parts(1) == [(DUE, 4500_00)]
    assert "Hospital Álamo" in text_in(cluster.secretary.client().get(DIFFERENCES), "bills")


def test_an_open_vote_keeps_its_weights_and_the_next_has_the_new_ones(cluster):
    rule = adopt_rule(cluster)
    db.session.execute(update(RuleProfile).filter_by(code=rule).values(counting=BY_WEIGHT))
    db.session.commit()

    def open_vote():
        vote_id = draft_vote(cluster, rule)
        press(cluster.secretary, f"/votes/{vote_id}/open", **ticked_for(vote_id), closes_on="2027-04-20")

    open_vote()
    press(cluster.secretary, f"{draft(cluster, high=45000)}/correction", **ASKED)
    agree_as_chair(cluster)
    open_vote()
    assert db.session.scalars(select(Elector.weight).filter_by(member_id=1).order_by(Elector.vote_id)).all() == [1, 3]


def test_bills_that_were_cancelled_over_the_mistake_can_be_issued_again_together(cluster):
    for invoice_id in (1, 3):
        cancel_invoice(SYSTEM, get_invoice(invoice_id), on=APRIL, reason="Wrong scale")
    db.session.commit()
    assert list_differences(2027) == []
    press(cluster.secretary, f"{draft(cluster, high=45000)}/correction", **ASKED)
    agree_as_chair(cluster)
    press(cluster.secretary, DIFFERENCES, reason="A slip", bill=[one.fingerprint for one in list_differences(2027)])
    assert (open_parts(1), open_parts(3)) == ([(MAY, 45000_00)], [(MAY, 1000_00)])


def test_the_vote_on_a_correction_says_what_changes(cluster):
    draft(cluster, high=45000)
    text = get_vote_detail(key_in(press(cluster.secretary, "/votes/tariffs/1"))).text
    assert "4500) → " in text


def test_billing_warns_of_a_draft_that_is_not_adopted_and_of_fees_within_the_small_amount(cluster):
    flat = scale(rules=[{"components": [300]}])
    address = press(cluster.secretary, "/dues/tariffs/drafts/new/text", from_year=2028, document=flat).location
    press(cluster.secretary, f"{address}/adopt", **ASKED)

    def warnings():
        page = cluster.secretary.client().get("/dues/years/2028")
        return has(page, "unadopted"), has(page, "small-fees")

    assert warnings() == (False, False)
    set_small_amount(300_00)
    db.session.commit()
    press(cluster.secretary, "/dues/tariffs/drafts/new/text", from_year=2028, document=scale())
    assert warnings() == (True, True)
