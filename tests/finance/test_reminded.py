"""A debt costs the vote only 14 days after a reminder of it has got out."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.upgrading import carry_over
from govern.finance.dues.actions.votes import tell_changed_votes
from govern.finance.dues.models import ReminderRuleStart
from govern.finance.dues.queries.accounts import list_standing, standing_of
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.totals import open_figures
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.dunning.actions.terms import pause_reminders, set_override, set_terms
from govern.finance.dunning.models import DunningNotice, ExclusionProposal
from govern.finance.dunning.queries import list_letters, preview
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.register import get_member
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from tests.support.bills import bill_year
from tests.support.dues import SENDER, STAFF, on_day, record_figure
from tests.support.mailbox import Mailbox
from tests.support.online import adopt_rule, draft_vote, press, work
from tests.support.pages import has, text_in
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

MARCH = date(2027, 3, 20)
LAST_DAY = date(2027, 5, 29)
"""90 days after the due date."""
JULY = date(2027, 7, 1)
IN_TIME = date(2027, 7, 14)
TOO_LATE = date(2027, 7, 15)


@pytest.fixture
def cluster(small_cluster, monkeypatch):
    """Everybody owes the dues of 28 February."""
    without_printing(monkeypatch)
    bill_year(small_cluster)
    db.session.execute(update(Cluster).values(locale="en"))
    set_terms(STAFF, Terms((Level(15, fee_minor=500), Level(45)), bank_days=None))
    db.session.commit()
    return small_cluster


def send(cluster, **fields):
    press(cluster.secretary, "/reminders/send", **fields)
    work()


def refuse_mails_to(person):
    refusal = {"given_up_at": clock.now(), "last_error": "550 no such user"}
    db.session.execute(update(Mail).where(Mail.to == person.email, Mail.sent_at.is_(None)).values(refusal))


def suspended_on(day):
    return {member_id for member_id, standing in list_standing(day).items() if not standing.good}


def everybody(cluster):
    return {person.member_id for person in cluster.delegates}


def test_without_a_reminder_nobody_loses_the_vote_or_is_proposed_for_exclusion(cluster):
    with on_day(MARCH):
        tell_changed_votes()
        Mailbox().take()
    with on_day(date(2027, 12, 1)):
        tell_changed_votes()
        propose_exclusions()
        assert Mailbox().take() == []
        assert suspended_on(today_here()) == set()
        assert db.session.scalars(select(ExclusionProposal)).all() == []
        way_out = standing_of(cluster.delegates[0].member_id, today_here()).way_out
        assert "can be suspended after Tue 14 Dec 2027, but only 14 days" in way_out
        send(cluster)
        Mailbox().take()
    for day, expected in ((14, set()), (15, everybody(cluster))):
        with on_day(date(2027, 12, day)):
            propose_exclusions()
            assert set(db.session.scalars(select(ExclusionProposal.member_id))) == expected


def test_after_an_early_reminder_the_days_count_from_the_due_date(cluster):
    with on_day(MARCH):
        send(cluster)
        Mailbox().take()
    assert suspended_on(LAST_DAY) == set()
    assert suspended_on(LAST_DAY + timedelta(days=1)) == everybody(cluster)


def test_a_corrected_invoice_keeps_its_reminders(cluster):
    member_id = cluster.delegates[0].member_id
    with on_day(MARCH):
        send(cluster)
        Mailbox().take()
    with on_day(JULY):
        figure = {"unit": "turnover", "value": "760000", "evidence": "Accounts"}
        record_figure(SYSTEM, get_member(member_id), year=2027, on=JULY, **figure)
        correct_invoice(STAFF, find_live_invoice(member_id, 2027), Basis.TARIFF, reason="Wrong turnover", on=JULY)
        standing = standing_of(member_id, JULY)
    assert (standing.good, standing.suspending_minor) == (False, 1000_00)


def test_the_14_days_begin_when_the_email_leaves_and_the_lists_follow(cluster):
    with on_day(JULY - timedelta(days=3)):
        send(cluster)
    assert suspended_on(TOO_LATE) == set()
    with on_day(JULY):
        Mailbox().take()
    for day, expected in ((IN_TIME, set()), (TOO_LATE, everybody(cluster))):
        with on_day(day):
            assert suspended_on(day) == expected
            assert open_figures(day).suspended_members == len(expected)
            assert cluster.secretary.client().get("/dues/").text.count("voting rights suspended") == len(expected)


def test_a_refused_email_is_no_reminder_but_its_letter_is_and_so_is_the_suspension_told(cluster):
    person = cluster.delegates[0]
    with on_day(MARCH):
        send(cluster)
        refuse_mails_to(person)
        Mailbox().take()
    with on_day(JULY):
        assert suspended_on(JULY) == everybody(cluster) - {person.member_id}
        (letter,) = list_letters(JULY)
        press(cluster.secretary, f"/reminders/notices/{letter.id}/posted")
    assert person.member_id not in suspended_on(IN_TIME)
    with on_day(TOO_LATE):
        for _again in range(2):
            tell_changed_votes()
        (letter,) = list_letters(TOO_LATE)
    assert (letter.member_id, letter.fee_invoice_id) == (person.member_id, None)
    assert letter.subject == "Your voting rights are suspended until you pay"


@pytest.mark.parametrize("spared_by", ["pause", "extra days"])
def test_whoever_the_secretariat_spares_gets_one_notice_without_a_fee(cluster, spared_by):
    person = cluster.delegates[0]
    with on_day(JULY):
        member = get_member(person.member_id)
        if spared_by == "pause":
            pause_reminders(STAFF, member, until_on=date(2027, 12, 31), reason="A friend", today=JULY)
        else:
            set_override(STAFF, member, extra_days=300, language="", no_fee=False)
        db.session.commit()
        send(cluster)
        Mailbox().one("dunning", to=person.email).says("After Wed 14 Jul 2027, you will not be able to vote")
    notice = db.session.scalars(select(DunningNotice).filter_by(member_id=person.member_id)).one()
    assert (notice.level, notice.fee_invoice_id) == (0, None)
    assert suspended_on(TOO_LATE) == everybody(cluster)
    assert {step.case.member_id for step in preview(TOO_LATE, "MXN").due} == everybody(cluster) - {person.member_id}


def test_the_check_before_a_vote_names_the_untold_and_writes_to_them_all(cluster):
    with on_day(JULY):
        names = [get_member(member_id).name for member_id in everybody(cluster)]
        check = f"/votes/{draft_vote(cluster, adopt_rule(cluster))}/opening?closes_on=2027-07-20"
        client = cluster.secretary.client()
        named = text_in(client.get(check), "untold-debtors")
        assert all(name in named for name in names)
        send(cluster, untold=1)
        assert "not emailed or posted yet" in text_in(client.get(check), "untold-debtors")
        assert {mail.to for mail in Mailbox().take("dunning")} == {person.email for person in cluster.delegates}
        assert not has(client.get(check), "untold-debtors")
    assert set(db.session.execute(select(DunningNotice.level, DunningNotice.fee_invoice_id))) == {(0, None)}
    assert suspended_on(TOO_LATE) == everybody(cluster)


def test_an_upgrade_keeps_the_days_before_it_and_the_suspensions_that_were_told(cluster):
    unreached = cluster.delegates[0]
    start = ReminderRuleStart(id=1, first_on=date.max)
    db.session.add(start)
    for day in (MARCH, JULY):
        with on_day(day):
            tell_changed_votes()
            refuse_mails_to(unreached)
            Mailbox().take()
    db.session.execute(update(ReminderRuleStart).values(first_on=None))
    upgraded_on = JULY + timedelta(days=2)
    with on_day(upgraded_on):
        carry_over()
        tell_changed_votes()
        assert Mailbox().take() == []
    assert suspended_on(LAST_DAY) == set()
    assert suspended_on(upgraded_on - timedelta(days=1)) == everybody(cluster)
    assert suspended_on(upgraded_on) == everybody(cluster) - {unreached.member_id}


def test_without_a_bank_account_a_reminder_has_no_line_for_it(cluster):
    with on_day(MARCH):
        send(cluster)
    with on_day(JULY):
        set_billing(SYSTEM, replace(SENDER, iban="", bic="", creditor_id=""), from_day=JULY)
        db.session.commit()
        send(cluster)
    first, *_others, last = db.session.scalars(select(DunningNotice.body).order_by(DunningNotice.id))
    assert "Account:" in first
    assert "Account:" not in last
    assert "Reference:" in last
