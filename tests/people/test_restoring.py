"""A restored copy admits its gap: it gives no number twice, and nobody takes it for the record that was lost."""

import re
from datetime import timedelta
from pathlib import Path

import pytest
from sqlalchemy import select

from govern import database
from govern.cli.checking import run_checks
from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import RuleBrokenError
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.people.installation.handlers import confirm_restore
from govern.people.installation.queries import find_restore
from govern.people.installation.rules.restoring import SERIES
from govern.people.members.actions.register import report_units
from govern.people.members.models import Category
from govern.services.audit.queries.checkpoints import find_log_key, sign_checkpoint
from govern.services.audit.queries.gaps import list_gaps
from govern.services.audit.queries.heads import find_latest_head
from govern.services.audit.rules.checkpoints import read_checkpoint
from govern.services.cluster.actions import draw_number
from govern.services.notifications.actions.calendar_feed import feed_address, renew_feed
from govern.services.notifications.actions.queue import queue_mail
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.models import Decision
from tests.support import factories
from tests.support import votes as story
from tests.support.audit import backed_up, seal_all, write
from tests.support.dues import TODAY, bill_joiner, billed
from tests.support.mailbox import Mailbox
from tests.support.pages import has, refusal, text_in

pytestmark = pytest.mark.ci

PAGE = "/settings/alarms/restore"
LOST = {"used": "yes", "invoice_2026": "0", "decision_2026": "0"}


def administrator(app):
    return app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")


def bill_new_member(code):
    member = factories.member(db.session.scalar(select(Category)), code, code, country="PT", joined_on=TODAY)
    report_units(SYSTEM, member, year=2026, units=6, reported_on=TODAY)
    bill_joiner(member, TODAY)
    return db.session.scalar(select(Invoice.number).filter_by(member_id=member.id))


def checkpoint_in_a_mail():
    seal_all()
    note, key = sign_checkpoint(find_latest_head())
    return f"{note}\n{key}"


@pytest.mark.slow
def test_an_invoice_number_that_went_out_after_the_backup_is_not_given_again(lite_app, at_d):
    billed(2)
    ada = administrator(lite_app)
    restore = backed_up()
    assert bill_new_member("Alder") == "2026-0003"
    restore()
    with pytest.raises(RuleBrokenError, match="not issue new document numbers"):
        bill_new_member("Birch")
    db.session.rollback()

    assert "2026-0002" in ada.get(PAGE).text
    assert ada.post(PAGE, data=LOST | {"invoice_2026": "2026-0003", "case_2026": "c-2026-007"}).status_code == 303
    assert bill_new_member("Birch") == "2026-0004"
    assert [draw_number(series, 2026) for series in ("decision", "case", "application", "debit")] == [1, 8, 101, 101]
    seal_all()
    findings = {finding.name: finding for finding in run_checks()}
    database.set_mode(database.WRITE)
    assert findings["dues: invoice numbers without gaps"].faults == ()
    assert len(findings["audit log: gaps after a restore"].notes) == 1


def test_numbers_that_cannot_be_true_confirm_nothing(lite_app, at_d):
    billed(2)
    ada = administrator(lite_app)
    backed_up()()
    for typed, reason in (
        ({"used": None}, "Choose whether"),
        ({"invoice_2026": ""}, "fill in this field"),
        ({"invoice_2026": "1"}, "already contains number 2026-0002"),
        ({"invoice_2026": "2025-0009"}, "not belong to 2026"),
        ({"invoice_2026": "20260009"}, "not a number in the format"),
        ({"used": "no", "invoice_2026": "3"}, "the original installation must have been used after the backup"),
    ):
        assert reason in refusal(ada.post(PAGE, data=LOST | {"invoice_2026": "2"} | typed))
    assert (find_restore() is not None, list_gaps()) == (True, [])


def test_a_backup_of_last_year_asks_for_the_numbers_of_both_years(lite_app, at_d):
    factories.cluster()
    ada = administrator(lite_app)
    restore = backed_up()
    with clock.frozen_at(at_d + timedelta(days=60)):
        restore()
        assert "2027" in refusal(ada.post(PAGE, data=LOST))
        ada.post(PAGE, data=LOST | {"invoice_2026": "5", "invoice_2027": "2", "decision_2027": "0"})
    assert (draw_number("invoice", 2026), draw_number("invoice", 2027)) == (6, 3)


def test_a_mail_and_a_calendar_address_of_the_lost_time_are_not_taken_for_later_ones(lite_app, at_d):
    def welcome(name):
        person = factories.user(name)
        renew_feed(person.id)
        queue_mail(key=f"welcome:{person.id}", to="office@example.org", subject=name, text="Hello")
        [mail] = Mailbox().take(to="office@example.org")
        return person.id, feed_address(person.id), mail.message["Message-ID"]

    factories.cluster()
    restore = backed_up()
    lost = welcome("Alder")
    restore()
    confirm_restore(SYSTEM)
    later = welcome("Birch")
    assert [first == second for first, second in zip(lost, later, strict=True)] == [True, False, False]


def test_every_series_that_leaves_the_house_is_asked_for():
    source = "".join(path.read_text() for path in (Path(__file__).parents[2] / "govern").rglob("*.py"))
    drawn = re.findall(r"""(?:draw_number\(|\nSERIES = )["']([a-z ]+)""", source)
    assert set(drawn) - {"imported invoice"} == set(SERIES)


@pytest.mark.slow
def test_the_new_name_hides_nothing_of_what_was_lost(lite_app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()))
    story.open_now(house, vote)
    story.cast_all(house, vote, story.YES)
    ada = administrator(lite_app)
    earlier, old_name = checkpoint_in_a_mail(), find_log_key().name
    restore = backed_up()
    with story.after_closing(vote):
        assert declare_due() == 1
        lost = checkpoint_in_a_mail()
        restore()
        assert declare_due() == 0, "the worker would give the number again"
        assert old_name not in checkpoint_in_a_mail(), "a log never contradicts what it has signed"
        ada.post(PAGE, data=LOST | {"decision_2026": "2026-001"})
        assert declare_due() == 1
        write(30)
        seal_all()
        decision = db.session.scalars(select(Decision)).one()
        assert decision.number == "2026-002"
        bundle = build_bundle([decision], in_folders=False)

    [gap] = list_gaps()
    assert (gap.since, gap.old_name, gap.name) == (at_d, old_name, find_log_key().name)
    kept = verify(bundle, witness=read_checkpoint(earlier.encode()))
    [note] = kept.notes
    assert (kept.faults, old_name in note, gap.name in note) == ([], True, True)
    assert verify(bundle, witness=read_checkpoint(lost.encode())).faults
    visitor = lite_app.test_client()
    assert has(visitor.post("/check", data={"mail": earlier}), "gaps")
    assert text_in(visitor.post("/check", data={"mail": earlier}), "continues")
    assert text_in(visitor.post("/check", data={"mail": lost}), "differs")
    assert all(has(ada.get(page), "gaps") for page in ("/audit/", "/audit/verification", "/audit/witnesses"))


@pytest.mark.reads_back("mail:record-gap")
def test_members_chairs_and_auditors_are_told_unless_somebody_says_that_nothing_was_lost(lite_app, at_d):
    house = story.found(members=["M01"], weights=False)
    readers = [house.delegates["M01"], factories.officer(Role.AUDITOR), factories.officer(Role.CHAIR)]
    addresses, box = [reader.email for reader in readers], Mailbox()
    write(1)
    seal_all()
    names = [find_log_key().name]
    backed_up()()
    confirm_restore(SYSTEM, nothing_lost=True)
    assert (find_log_key().name, list_gaps(), box.take("record-gap")) == (names[0], [], [])

    for days in (1, 2):
        restore = backed_up()
        with clock.frozen_at(at_d + timedelta(days=days)):
            restore()
            confirm_restore(SYSTEM)
            names.append(find_log_key().name)
            for address in addresses:
                mail = box.one("record-gap", to=address)
                mail.says("missing from the records", *names[-2:])
                assert "20 Nov 2026" in mail.facts["Start of the gap in the records"]
                assert f"{20 + days} Nov 2026" in mail.facts["End of the gap in the records"]
    assert len(set(names)) == 3
