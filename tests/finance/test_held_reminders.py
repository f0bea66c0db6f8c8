"""What holds back reminders, and with them the news of a suspension."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest

from govern.extensions import db
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.votes import tell_changed_votes
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import pause_reminders
from govern.finance.dunning.queries import preview, why_stopped
from govern.finance.invoices.queries.invoices import get_invoice
from govern.kernel.actor import SYSTEM
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.queries.lists import is_vote_ahead
from tests.support import factories, votes
from tests.support.dues import STAFF, on_day
from tests.support.mailbox import Mailbox
from tests.support.payers import bill, two_hotels
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci


def test_without_a_bank_account_a_member_that_has_left_is_reminded_but_not_of_a_vote(app, go_to):
    aurora, borealis = two_hotels()
    bill()
    remind_debtors()
    move_member(SYSTEM, aurora.member, MemberStatus.RESIGNED, on=today_here(), reason="Letter")
    mailbox = Mailbox()
    for _level in range(3):
        send_in_worker({"run": ask_sending(STAFF).id})
        mail = mailbox.one("dunning", to=aurora.email)
        mail.never_says("vote")
        assert "vote" not in mail.subject
        mailbox.one("dunning", to=borealis.email).says("voting rights are suspended")
        go_to(today_here() + timedelta(days=14))


@pytest.fixture
def held(office):
    """All four could vote when last seen, and have not heard otherwise, because the statements end in January."""
    remind_debtors()
    with on_day(date(2026, 3, 1)):
        tell_changed_votes()
    tell_changed_votes()
    assert office.told() == []
    return office


def test_nothing_since_counts_like_a_statement_of_today(held):
    held.save("/reminders/")
    assert not why_stopped(today_here() + timedelta(days=5))
    assert why_stopped(today_here() + timedelta(days=6))
    pause_reminders(STAFF, get_member(1), until_on=today_here(), reason="Disputed", today=today_here())
    tell_changed_votes()
    assert held.told() == [2, 3, 4]


def test_an_unrecognised_transfer_holds_back_everybody(held):
    held.line("77.00", "?", day=str(today_here()), name="Shared Services")
    tell_changed_votes()
    assert held.told() == []


@pytest.mark.parametrize("opens", [False, True])
def test_a_vote_ends_the_wait(held, opens):
    held.pay("M001")
    house = SimpleNamespace(staff=STAFF, assembly=factories.body("GA", "Assembly", BodyKind.ASSEMBLY))
    vote = votes.prepare(house, votes.adopt(house, votes.simple()))
    assert not is_vote_ahead()
    if opens:
        votes.open_now(house, vote)
    else:
        announce_vote(STAFF, vote)
    db.session.commit()
    run_due()
    assert held.told() == [2, 3, 4]
    assert is_vote_ahead()


def test_a_corrected_bill_does_not_start_its_reminders_again(office):
    office.save("/reminders/")
    send_in_worker({"run": ask_sending(STAFF).id})
    invoice = get_invoice(1)
    for name in ("Aurora Ltd", "Aurora Group"):
        get_member(1).billing_name = name
        invoice = correct_invoice(SYSTEM, invoice, Basis.SAME, reason="Name", on=today_here())
    assert not preview(today_here(), "EUR").due
    assert [step.level for step in preview(today_here() + timedelta(days=14), "EUR").due] == [2, 2, 2, 2]
