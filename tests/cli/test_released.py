"""What the released versions made, and where their pages were, still works.

The sample of 376f59b is the demo's cluster on 19 November 2026: a standard, a budget, held meetings with sealed
minutes, papers, a secret election, an approved relief and a merger. That of 5bb051b is nine clinics on
12 December 2026: a complaint, a deferral, a write-off, two mandates, an assembly with an election, and an extract of
its minutes. Its closed_case.zip is another cluster, with a reprimand upheld on appeal and published.
That of 1de8ad2 is seven members in Auckland's time zone on 19 November 2026, and that of d4cdd02 four members in
Mexico City's on the same day. Those of e42e6a0 and b6f4971 are three and five members in Auckland's, on that day too.
The tests with ``kauri``, ``sierra``, ``rimu`` and ``totara`` say what they hold. Each has keys made for it alone.
"""

import csv
import json
import re
import shutil
import sqlite3
from collections import Counter
from contextlib import closing
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import func, select

from govern import __version__
from govern.budgets.queries.income import find_adopted_income
from govern.budgets.queries.plans import list_lines
from govern.budgets.rules.income import Income, Source
from govern.cli import govern
from govern.conduct.handlers import follow_cases
from govern.conduct.models import Case
from govern.conduct.queries.reports import list_reports
from govern.conduct.queries.verification import fingerprint
from govern.extensions import db
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.dues.actions.payments import account_into
from govern.finance.dues.models import OpenItem, Payment, Relief, ReminderRuleStart
from govern.finance.dues.queries.accounts import list_open_items, list_outdated, list_standing, load_facts, standing_of
from govern.finance.invoices.rules.claims import DOCUMENT
from govern.finance.ledger.queries.balances import balance_of, trial_balance
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.rules.chart import BANK
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.meetings.models import ActionItem, Correction, ItemDecision, Meeting, MinutesUpload, OldMinutes
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.document import MINUTES_FILE
from govern.meetings.rules.old_minutes import OLD_MINUTES
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_holders
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_seat_doubts
from govern.people.members.models import Application, Member
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.queries.checks import check_record
from govern.reviews.queries.reviews import get_line
from govern.services.attachments.queries import papers_of
from govern.services.documents.queries.issued import get_issued, list_unfixed
from govern.standards.models import Answer, Evidence
from govern.standards.queries.commitments import find_party, list_parties, open_book
from govern.standards.queries.editions import in_force
from govern.tasks.models import Task
from govern.voting.bylaws.queries.doubts import list_doubts
from govern.voting.bylaws.queries.profiles import find_assembly_profile, terms_of
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.votes.models import Decision, RegisterAct, Vote
from tests.conftest import running_app
from tests.support.commands import invoke
from tests.support.edits import post_seen
from tests.support.moving_in import stored
from tests.support.ownership import same_owner
from tests.support.pages import text_in, to_do
from tests.support.reviews import letters_seen
from tests.support.samples import RELEASES, SAMPLES, copy_upgraded
from tests.support.seats import can_chair, correct_seat, holders_shown, leave

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


def run(*words):
    """What the command prints; it must end well."""
    result = invoke(govern, words, catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result.output


def point_commands_at(folder, monkeypatch):
    monkeypatch.setenv("HOME", str(folder.parent))
    monkeypatch.setenv("GOVERN_MODE", "test")
    monkeypatch.setenv("GOVERN_SECRET_KEY", "t" * 40)
    monkeypatch.setenv("GOVERN_INSTANCE", str(folder))
    monkeypatch.delenv("GOVERN_DATABASE_URL", raising=False)


@pytest.fixture
def folder(tmp_path, monkeypatch):
    point_commands_at(tmp_path / "instance", monkeypatch)
    return tmp_path / "instance"


@pytest.mark.parametrize(
    ("version", "decisions"),
    [("376f59b", 6), ("5bb051b", 2), ("1de8ad2", 1), ("d4cdd02", 2), ("e42e6a0", 4), ("b6f4971", 6)],
)
@pytest.mark.slow
def test_its_database_is_upgraded_checked_and_exported(folder, tmp_path_factory, tmp_path, version, decisions):
    copy_upgraded(version, folder, tmp_path_factory)
    assert re.search(rf"holds +{decisions}  decisions: stored result", run("check"))
    run("export", "--decision", "2026-001", tmp_path / "bundle.zip")
    assert "The bundle has been verified." in run("verify", tmp_path / "bundle.zip")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "ordinary", "doubted"), [("376f59b", "ordinary-ga", []), ("5bb051b", "ordinary", ["ordinary"])]
)
def test_its_ordinary_rule_stays_and_only_a_doubtful_one_is_asked_about(
    folder, tmp_path_factory, version, ordinary, doubted
):
    copy_upgraded(version, folder, tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        rule = find_assembly_profile("ordinary", date.max)
        assert (rule.code, rule.is_default) == (ordinary, ordinary == "ordinary-ga")
        assert [doubt.rule.code for doubt in list_doubts(date.max)] == doubted


@pytest.mark.slow
@pytest.mark.parametrize("version", RELEASES)
def test_its_balances_open_bills_and_voting_rights_stay(folder, tmp_path_factory, version):
    """Each dues.txt was written by its release, or by the last code that paid oldest first. Never write one anew."""
    copy_upgraded(version, folder, tmp_path_factory)
    lines = []
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        assert not list_outdated(load_facts(None))
        # Only the days before an upgrade keep their voting rights, so it is taken to come after all of these.
        for start in db.session.scalars(select(ReminderRuleStart)):
            assert start.first_on is not None
            start.first_on = date(2028, 1, 1)
        for day in (date(2026, 6, 30), date(2026, 12, 31), date(2027, 12, 31)):
            for member_id, standing in sorted(list_standing(day).items()):
                line = f"{day} {member_id} {standing.balance_minor} {'votes' if standing.good else 'suspended'}"
                for item in list_open_items(day, member_id):
                    line += f" {item.invoice.number}:{item.due_on}:{item.open_minor}:{item.to_pay_minor}"
                lines.append(line)
    assert lines == (SAMPLES / version / "dues.txt").read_text(encoding="utf-8").splitlines()


@pytest.mark.slow
@pytest.mark.parametrize("version", RELEASES)
def test_its_accounts_keep_their_balances_and_no_payable_is_taken_as_surely_open(
    folder, tmp_path_factory, tmp_path, version
):
    released = shutil.copy(SAMPLES / version / "instance" / "govern.db", tmp_path)
    with closing(sqlite3.connect(released)) as old:
        before = dict(old.execute("SELECT account_code, sum(minor) FROM leg GROUP BY 1 HAVING sum(minor) <> 0"))
    copy_upgraded(version, folder, tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        assert {row.code: row.balance for row in trial_balance() if row.balance} == before != {}
        assert not any(debt.is_sure for debt in list_debts())


@pytest.mark.slow
def test_its_answers_still_count_and_its_evidence_waits_to_be_accepted(folder, tmp_path_factory):
    copy_upgraded("376f59b", folder, tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        day = db.session.scalar(select(func.max(Answer.given_at))).date() + timedelta(days=1)
        members = list_parties(day)
        book = open_book(day, *(member.id for member in members))
        found = Counter(line.state for member in members for line in book.lines_of(member) if not line.waits)
        assert found.total() == db.session.scalar(select(func.count(Answer.id))) == 307
        assert (found["shown"], found["requested"], found["dissent"]) == (0, 2, 1)
        assert found["submitted"] > found["unproven"] > 0


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize("version", ["b6f4971", "e42e6a0", "d4cdd02", "1de8ad2", "5bb051b", "376f59b"])
@pytest.mark.repeats("version")  # all backups have one format, and each release's database is upgraded above
@pytest.mark.slow
def test_its_backup_is_restored(version):
    assert "it passes every check" in run("restore", SAMPLES / version / "backup.zip")


@pytest.mark.parametrize(
    "file",
    [
        "376f59b/bundle.zip",
        "5bb051b/bundle.zip",
        "5bb051b/extract.zip",
        "1de8ad2/bundle.zip",
        "d4cdd02/bundle.zip",
        "e42e6a0/bundle.zip",
        "b6f4971/bundle.zip",
    ],
)
def test_its_bundle_is_verified(file):
    assert "The bundle has been verified." in run("verify", SAMPLES / file)


def test_the_program_names_its_version():
    assert run("--version") == f"Govern {__version__}\n"


@pytest.mark.slow
def test_its_invoices_are_fixed_without_the_mandate_that_was_recorded_after_them(folder, tmp_path_factory):
    copy_upgraded("5bb051b", folder, tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        assert list_unfixed(DOCUMENT) == []
        before, after = (get_issued(DOCUMENT, invoice_id).wording for invoice_id in (5, 6))
        assert "under your mandate M05-1. You do not need to pay." in before.parts["main"]
        assert ("Pay into" in after.parts["main"], "You do not need to pay" in after.parts["main"]) == (True, False)
        assert b"M06-1" not in after.files[0].content


@pytest.mark.slow
def test_its_closed_case_is_unchanged_and_provable(folder):
    shutil.unpack_archive(SAMPLES / "5bb051b" / "closed_case.zip", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    with clock.frozen_at(datetime(2027, 1, 15, tzinfo=UTC)):
        run("upgrade")
        assert re.search(r"holds +1  cases", run("check"))
        with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
            case = db.session.scalars(select(Case)).one()
            before = fingerprint(case)
            follow_cases()
            assert (case.state, case.report, len(case.told_rulings)) == ("closed", "published", 2)
            assert [charge.clause for charge in case.list_broken()] == ["Adverts, M-01"]
            assert fingerprint(case) == before


@pytest.fixture
def kauri(tmp_path, tmp_path_factory, at_d):
    """An application on a copy of the cluster of 1de8ad2, after the upgrade."""
    folder = copy_upgraded("1de8ad2", tmp_path / "instance", tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app


def only(model):
    return db.session.scalars(select(model)).one()


@pytest.mark.usefixtures("kauri")
def test_its_typed_imported_and_returned_payments_are_on_their_accounts():
    payments = db.session.scalars(select(Payment).order_by(Payment.member_id))
    assert [
        (one.member_id, one.amount_minor, account_into(one), one.received_on, one.reversed_on) for one in payments
    ] == [
        (1, 1260_00, BANK, date(2026, 9, 10), None),
        (2, 1000_00, "1020", date(2026, 9, 10), None),
        (3, 1380_00, BANK, date(2026, 9, 15), None),
        (4, 1440_00, "1020", date(2026, 9, 15), None),
        (5, 1500_00, BANK, date(2026, 9, 15), date(2026, 9, 21)),
        (6, 1560_00, BANK, date(2026, 9, 10), None),
    ]
    # The payments of members 1, 2 and 6 were typed, and only the last of them was found on a statement.
    bookings = db.session.scalars(select(LineBooking).order_by(LineBooking.id))
    found = [(booking.payment.member_id, booking.kind) for booking in bookings]
    assert found == [(6, "known"), (3, "payment"), (5, "payment"), (4, "payment"), (5, "return")]
    assert (balance_of(BANK), balance_of("1020")) == (4200_00, 2440_00)
    owed = [standing_of(member_id, TODAY).owed_minor for member_id in range(1, 8)]
    assert owed == [0, 320_00, 0, 0, 1500_00, 0, 1620_00]


def test_its_called_meeting_keeps_its_document_and_the_amendment_to_its_motion(kauri):
    meeting = only(Meeting)
    assert meeting.called_at == datetime(2026, 11, 17, 21, tzinfo=UTC)
    assert meeting.competition_confirmed_by == "Petra Lund, Secretariat"
    [item] = list_items(meeting.id)
    [vote] = list_votes(item)
    amendment = only(Amendment)
    assert (amendment.motion_id, amendment.author, amendment.state) == (vote.motion_id, "Dana Birch", "proposed")
    assert amendment.new_text == "1. The register is checked every quarter by the board."

    [document] = papers_of("agenda_item", item.id)
    address = f"/papers/{document.id}"
    delegate = kauri.test_client().as_user("dana.elm@example.org")
    assert delegate.get(address).data == b"Two addresses were out of date.\n"
    assert "15 Dec 2026, 09:00" in delegate.get("/meetings/1").text


@pytest.mark.usefixtures("kauri")
def test_its_recorded_decision_and_its_budget_keep_their_effect():
    recorded = db.session.scalars(select(Decision).filter_by(number="7/2024")).one()
    assert (recorded.recorded, recorded.outcome) == (True, "adopted")
    assert [(adopted.standard.code, adopted.since) for adopted in in_force(TODAY)] == [("CARE", date(2024, 5, 14))]
    assert find_adopted_income(2027) == Income((Source("", 10080_00),))
    lines = [(line.code, line.own_minor, line.shares) for line in list_lines(2027, TODAY)]
    assert lines == [("L1", 6000_00, {}), ("L2", 3000_00, {1: 2000_00, 2: 1500_00})]


@pytest.mark.usefixtures("kauri")
def test_its_seats_still_wait_for_a_newcomer_and_a_delegate_to_accept():
    holders = select(User.name, Seat.label).join(Appointment, Appointment.user_id == User.id).join(Seat)
    waiting = db.session.execute(holders.where(Appointment.awaits == "person").order_by(Seat.position)).all()
    assert waiting == [("Noa Rangi", "Board: second seat"), ("Dana Cedar", "Board: third seat")]


@pytest.mark.usefixtures("kauri")
def test_its_aftercare_agreement_still_proves_the_clause():
    agreement = only(Evidence)
    assert (agreement.member_id, agreement.partner_id, agreement.covers_from) == (1, 7, date(2026, 9, 23))
    states = {line.clause.code: line.state for line in open_book(TODAY, 1).lines_of(find_party(1))}
    assert states["A-01"] == "shown"


def test_its_patient_figures_are_still_released(kauri):
    same_owner(1, 2, 3, 4)
    db.session.commit()
    sheet = kauri.test_client().as_user("helena.voss@example.org").get("/patients/sheet")
    _head, *rows = csv.reader(sheet.text.splitlines())
    assert rows == [
        ["2025", "Total number of patients", "810", "6", "6", ""],
        ["2025", "Australia", "261", "", "", ""],
        ["2025", "Other, or not stated", "549", "", "", ""],
    ]


@pytest.mark.usefixtures("kauri")
def test_its_ruling_is_still_published():
    case = only(Case)
    assert (case.member.name, case.state, case.rung) == ("Hazel Clinic", "closed", 3)
    assert [charge.clause for charge in case.list_broken()] == ["Care Standard, M-01"]
    assert (case.report, case.published_on) == ("published", date(2026, 10, 20))
    [report] = list_reports(date(2026, 11, 20))
    assert (report.number, report.member, report.rung) == (case.number, "Hazel Clinic", 3)
    assert (report.text, report.corrected_on, len(report.rulings)) == ("An advert promised a cure.", None, 1)
    before = fingerprint(case)
    follow_cases()
    assert fingerprint(case) == before


@pytest.fixture
def sierra(tmp_path, tmp_path_factory, at_d):
    """An application on a copy of the cluster of d4cdd02, after the upgrade."""
    folder = copy_upgraded("d4cdd02", tmp_path / "instance", tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app


def terms_on(seat_id):
    return [term for term in stored(Appointment) if term.seat_id == seat_id]


@pytest.mark.usefixtures("sierra")
def test_its_ended_and_unaccepted_terms_keep_their_dates():
    terms = [term for term in stored(Appointment) if term.ended_at or term.awaits]
    assert [(term.user.name, term.awaits, term.valid_from, term.ended_at) for term in terms] == [
        ("Elena Soto", None, date(2025, 1, 10), datetime(2026, 6, 30, 18, tzinfo=UTC)),
        ("Owen Vega", "person", date(2025, 1, 10), None),
        # He attended a meeting without ever accepting, and the secretary ended his term.
        ("Luis Prado", "person", date(2025, 1, 10), datetime(2026, 6, 30, 18, tzinfo=UTC)),
        # She declined.
        ("Dana Cedar", "person", date(2026, 3, 2), datetime(2026, 3, 9, 18, tzinfo=UTC)),
        # The secretary withdrew his invitation after two hours.
        ("Walter Cruz", "person", date(2026, 3, 2), datetime(2026, 3, 2, 20, tzinfo=UTC)),
        # These two were imported, and never invited.
        ("Sara Nieto", "invitation", date(2026, 3, 1), None),
        ("Simon Paz", "invitation", date(2026, 3, 1), None),
    ]


@pytest.mark.usefixtures("sierra")
@pytest.mark.parametrize(
    ("label", "is_chair", "holders"),
    [
        ("President", True, [("Irene Mora", "chair"), ("Nora Campos", "seat")]),
        ("Convener", False, [("Carmen Luna", "chair")]),
        ("Tesorero", False, [("Hana Rios", "seat")]),
        ("Treasurer", False, [("Tomas Gil", "seat")]),
        ("Suplente", False, [("Sara Nieto", "seat")]),
        ("Substitute", False, [("Simon Paz", "seat")]),
    ],
)
def test_its_seats_keep_their_votes_and_holders_whatever_their_names_suggest(label, is_chair, holders):
    seat = db.session.scalars(select(Seat).filter_by(label=label)).one()
    assert (seat.is_chair, seat.votes) == (is_chair, True)
    terms = terms_on(seat.id)
    assert [(term.user.name, term.role) for term in terms] == holders
    assert {(term.valid_to, term.ended_at) for term in terms} == {(None, None)}


def test_its_chairs_keep_their_rights_until_the_secretary_has_answered(sierra):
    def chairs():
        people = ("irene.mora", "nora.campos", "carmen.luna")
        return [name for name in people if can_chair(sierra.test_client().as_user(f"{name}@example.org"))]

    secretary = sierra.test_client().as_user("petra.lund@example.org")
    assert [seat.label for seat in list_seat_doubts(TODAY)] == [
        "President",
        "Tesorero",
        "Convener",
        "Suplente",
        "Substitute",
    ]
    assert "/bodies/seats/1" in to_do(secretary.get("/"))
    secretary.post("/bodies/seats/1/confirm")
    assert chairs() == ["irene.mora", "carmen.luna"], "the seat has two holders, so confirming it is refused"

    leave(secretary, 6, 7)
    secretary.post("/bodies/seats/1/confirm")
    correct_seat(secretary, 8, kind="chair")
    assert chairs() == ["nora.campos", "carmen.luna"]
    assert [seat.label for seat in list_seat_doubts(TODAY)] == ["Tesorero", "Suplente", "Substitute"]


def test_its_ended_invitations_have_a_past_once_the_secretary_says_so(sierra):
    secretary = sierra.test_client().as_user("petra.lund@example.org")
    post_seen(secretary, "/people/terms/14/ending", {"ending": "declined"})
    post_seen(secretary, "/people/terms/15/ending", {"ending": "mistake"})
    assert "/people/terms/11/ending" in secretary.get("/").text
    before = holders_shown(secretary, 2, "2026-03-05")
    post_seen(secretary, "/people/terms/11/ending", {"ending": "served"})
    assert holders_shown(secretary, 2, "2026-03-05").items() - before.items() == {("Vocal 3", "Luis Prado")}
    assert "/ending" not in secretary.get("/").text


def test_its_uploaded_minutes_keep_their_states_and_files(sierra):
    assert [(meeting.title, meeting.minutes_state, meeting.signed_by) for meeting in stored(Meeting)] == [
        ("Board in June", "approved", "Irene Mora"),
        ("Board in July", "approved", ""),
        ("Board in September", "draft", ""),
        ("Board in October", "draft", ""),
        ("Board in November", "circulated", ""),
        ("Assembly of 2025", "approved", ""),
    ]
    assert only(Correction).text == "The balance is MXN 39,365."
    secretary = sierra.test_client().as_user("petra.lund@example.org")
    for meeting_id in (1, 2, 3, 5):
        [original] = papers_of(MINUTES_FILE, meeting_id)
        assert b"catamaran" in secretary.get(f"/papers/{original.id}").data
        assert "39,356" in secretary.get(f"/meetings/{meeting_id}/minutes").text

    # October's file was left in the preview.
    assert only(MinutesUpload).meeting_id == 4
    assert "catamaran" in secretary.get("/meetings/4/minutes/preview").text


def test_its_minutes_that_were_filed_whole_can_still_be_read(sierra):
    secretary = sierra.test_client().as_user("petra.lund@example.org")
    [item] = list_items(6)
    [recorded] = papers_of("agenda_item", item.id)
    assert secretary.get(f"/papers/{recorded.id}").data == b"The accounts of 2024 were approved.\n"
    [old] = papers_of(OLD_MINUTES, only(OldMinutes).id)
    assert secretary.get(f"/papers/{old.id}").data == b"The tariff was adopted.\n"


@pytest.mark.usefixtures("sierra")
def test_its_part_payments_of_two_years_leave_the_same_debts():
    # Member 2 paid 1,000 of 1,320 in each year. Member 3 paid 500 and then 400, of 1,380 a year.
    owed = [standing_of(member_id, TODAY).owed_minor for member_id in range(1, 5)]
    assert owed == [0, 640_00, 1860_00, 0]
    items = db.session.scalars(select(OpenItem).where(OpenItem.until_on > TODAY))
    debts = sorted((item.member_id, item.due_on.year, item.open_minor) for item in items)
    assert debts == [(2, 2026, 640_00), (3, 2025, 480_00), (3, 2026, 1380_00)]


@pytest.mark.usefixtures("sierra")
def test_its_standard_that_an_advisory_vote_adopted_stays_in_force():
    decision = db.session.scalars(select(Decision).filter_by(number="2026-002")).one()
    vote = db.session.get_one(Vote, decision.vote_id)
    assert (decision.outcome, terms_of(vote).binding) == ("adopted", False)
    assert "Adverts name the clinic." in vote.text
    assert {adopted.standard.code for adopted in in_force(TODAY)} == {"ADS", "CARE"}


def test_its_secretariat_is_asked_once_about_that_advice(sierra):
    secretary = sierra.test_client().as_user(list_holders({Role.SECRETARIAT}, TODAY)[0].id, "staff")
    address = "/votes/earlier-advice"
    assert "earlier advisory votes" in secretary.get("/").text
    assert "2026-002" in text_in(secretary.get(address), "earlier-advice")
    assert secretary.post(address).status_code == 303
    assert "earlier advisory votes" not in secretary.get("/").text
    assert "treated it as binding" in secretary.get("/decisions/2026-002").text


def test_its_proposed_standard_is_still_under_discussion(sierra):
    delegate = sierra.test_client().as_user("dana.elm@example.org")
    page = delegate.get("/votes/4/discussion").text
    assert "Patients are called after 30 days." in page
    assert "Thirty days is too late." in page
    assert delegate.post("/votes/4/comments/new", data={"text": "We call after ten."}).status_code == 303
    assert len(stored(Comment)) == 2


@pytest.mark.usefixtures("sierra")
@pytest.mark.parametrize(("member_id", "state"), [(1, "shown"), (2, "submitted")])
def test_its_evidence_stays_accepted_or_waiting(member_id, state):
    lines = open_book(TODAY, member_id).lines_of(find_party(member_id))
    states = {line.clause.code: line.state for line in lines}
    assert states["C-01"] == state


@pytest.fixture
def rimu(tmp_path, tmp_path_factory, at_d):
    """An application on a copy of the cluster of e42e6a0, after the upgrade."""
    folder = copy_upgraded("e42e6a0", tmp_path / "instance", tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app


def read(client, address):
    page = client.get(address, follow_redirects=True)
    assert page.status_code == 200, address
    return text_in(page, "main")


def test_its_objection_can_be_lifted_and_its_certificates_stay(rimu):
    liaison = rimu.test_client().as_user("helena.voss@example.org")
    issued = liaison.get("/reviews/1/certificate").text
    assert "Certificate of no objection" in issued
    assert (
        liaison.post("/reviews/1/letters/new", data={"kind": "agrees", "lines": 3} | letters_seen(1)).status_code == 303
    )
    assert get_line(3).state == "no_objection"
    assert liaison.get("/reviews/1/certificate").text == issued
    assert "There is no record of how the department was notified" in liaison.get("/reviews/3/certificate").text
    assert check_record().faults == []


def test_its_reviews_keep_their_states_dates_and_words(rimu):
    reviews = [(review.subject_title, get_line(review.id).state, review.ends_at.date()) for review in stored(Review)]
    assert reviews == [
        ("Trade fair", "no_objection", date(2026, 9, 6)),
        # This department has no liaison, so nobody was told.
        ("Trade fair", "deemed", date(2026, 9, 6)),
        ("Website", "objected", date(2026, 9, 9)),
        ("Training", "deemed", date(2026, 9, 6)),
        ("Survey", "deemed", date(2026, 9, 6)),
        ("Brochure", "withdrawn", date(2026, 9, 6)),
        ("Congress", "running", date(2026, 11, 29)),
        ("Interpreters", "paused", date(2026, 11, 29)),
    ]
    assert [(pause.review_id, bool(pause.reply)) for pause in stored(ReviewPause)] == [(3, True), (8, False)]
    assert only(LateReaction).review_id == 5

    liaison = rimu.test_client().as_user("helena.voss@example.org")
    shown = {
        "/reviews/1": "Provided that the stand names the region.",
        "/reviews/3": "The cluster owns the website.",
        "/reviews/4/certificate/print": "Training",
        "/reviews/5": "We were not asked first.",
        "/reviews/6": "Brochure",
        "/reviews/7": "Congress",
        "/reviews/8": "For which languages?",
    }
    for address, words in shown.items():
        assert words in liaison.get(address, follow_redirects=True).text, address


def test_its_standard_under_discussion_keeps_its_amendment_comments_and_attachment(rimu):
    amendment = only(Amendment)
    assert (amendment.author, amendment.state) == ("Dana Alder", "proposed")
    assert [comment.disposition for comment in stored(Comment)] == ["noted", None]
    [attachment] = papers_of("motion", amendment.motion_id)
    address = f"/papers/{attachment.id}"

    delegate = rimu.test_client().as_user("dana.birch@example.org")
    assert delegate.get(address).data == b"Most problems show in the first two weeks.\n"
    assert "Clinics must call each patient after 30 days." in read(delegate, "/votes/6")
    assert "Who pays for the calls?" in read(delegate, "/votes/6/discussion")
    assert "Thirty days is too late." in read(delegate, "/votes/6/amendments/1")


def test_its_tasks_keep_their_states_people_and_notes(rimu):
    expected = {
        3: ("open", None, "It is being renewed."),
        4: ("accepted", None, "Birch has the larger room."),
        5: ("declined", 6, "My brother works there."),
        6: ("done", None, "Fourteen."),
        7: ("cancelled", None, "We have enough."),
        8: ("open", 6, "Draft the plan"),  # overdue, and given by the chair
        9: ("open", None, "Win two members"),  # a goal
        10: ("open", None, "Check your address"),  # shared by all members
        14: ("open", None, "File the report"),  # every quarter
    }
    secretary = rimu.test_client().as_user("petra.lund@example.org")
    for task_id, (state, person_id, words) in expected.items():
        task = db.session.get_one(Task, task_id)
        assert (task.state, task.person_id) == (state, person_id)
        assert words in read(secretary, f"/tasks/{task_id}")


def test_its_word_and_pdf_minutes_keep_their_decisions_and_tasks(rimu):
    assert [meeting.minutes_state for meeting in stored(Meeting)] == ["approved", "circulated", "draft"]
    assert [correction.accepted for correction in stored(Correction)] == [True, None]
    assert [item.task_id for item in stored(ActionItem)] == [15, 16]
    decided = [decision.text for decision in stored(ItemDecision)]
    assert decided == ["We insure the office for EUR 48,000.", "Vine keeps our books."]

    secretary = rimu.test_client().as_user("petra.lund@example.org")
    # The document was corrected after its decision had been confirmed, and was sealed like that.
    assert "84,000" in read(secretary, "/meetings/1/minutes")
    assert "48,000" in read(secretary, "/decisions/2026-004")
    assert "Hana to sign the policy" in read(secretary, "/tasks/15")
    assert "Vine keeps our books." in read(secretary, "/meetings/2/minutes")
    assert secretary.get("/meetings/documents/3/file").data.startswith(b"%PDF")
    assert "Owen to book the stand" in read(secretary, "/meetings/3/minutes/preview")


def test_its_instalments_stay_and_its_waiting_write_off_can_be_approved(rimu):
    # The fee scale bills in halves. Member 2 has agreed on three parts for its second half.
    assert [item.open_minor for item in list_open_items(TODAY, 3)] == [600_00, 600_00]
    assert [item.open_minor for item in list_open_items(TODAY, 2)] == [200_00, 200_00, 200_00]
    reliefs = [(relief.kind, relief.approved_by) for relief in stored(Relief)]
    assert reliefs == [("plan", "Tomas Gil"), ("write_off", "Tomas Gil"), ("write_off", "")]

    treasurer = rimu.test_client().as_user("tomas.gil@example.org")
    assert "30 Nov" in read(treasurer, "/dues/invoices/2")
    assert "The annex has closed." in read(treasurer, "/dues/reliefs")
    assert treasurer.post("/dues/reliefs/3/approve").status_code == 303
    assert standing_of(2, TODAY).balance_minor == 400_00


@pytest.fixture
def totara(tmp_path, tmp_path_factory, at_d):
    """An application on a copy of the cluster of b6f4971, after the upgrade."""
    folder = copy_upgraded("b6f4971", tmp_path / "instance", tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app


@pytest.mark.usefixtures("totara")
def test_its_monthly_dues_keep_their_ticks_bank_lines_and_corrected_figure():
    # Member 2 grew from 20 to 25 beds in July. Member 4 has paid nothing since February.
    assert list_open_items(TODAY, 2)[-1].open_minor == 90_00
    assert not standing_of(4, TODAY).good
    assert [booking.kind for booking in stored(LineBooking)] == ["known", "payment"]
    assert (len(stored(BankLine)), len(stored(Payment))) == (4, 15)


def test_its_decisions_of_each_kind_and_what_waits_are_still_there(totara):
    assert [(decision.title, decision.outcome) for decision in stored(Decision)] == [
        ("Adoption of Monthly dues", "adopted"),  # on paper
        ("Budget 2026", "adopted"),
        ("Adoption of Care Standard 1", "adopted"),
        ("Trade fair", "adopted"),
        ("New office", "rejected"),
        ("Insurance", "adopted"),  # in minutes
        ("By-laws: Ordinary decisions: General assembly", "adopted"),
        ("Election to the board", "elected"),
        ("The seat moves to Wellington", "adopted"),  # from before set-up
    ]
    assert only(RegisterAct).reason == "The fair is postponed."
    assert (only(Application).vote_id, only(Application).outcome) == (10, "")

    secretary = totara.test_client().as_user("petra.lund@example.org", "staff")
    assert "Report of the board" in read(secretary, "/meetings/2")
    assert secretary.post("/move-in/imports/members-1/undo").status_code == 303
    assert len(stored(Member)) == 4


@pytest.mark.parametrize(("position", "vote_id"), [(-2, 11), (-1, 12)])
def test_its_emailed_links_still_cast_a_ballot(totara, position, vote_id):
    sent = map(json.loads, (SAMPLES / "b6f4971" / "links.jsonl").read_text(encoding="utf-8").splitlines())
    own = [mail["link"] for mail in sent if mail["to"] == "dana.cedar@example.org"]
    links = [link for link in own if link.startswith("/ballot-link/")]
    browser = totara.test_client()
    assert browser.post(links[position]).location.startswith(f"/votes/{vote_id}")
    assert browser.post(f"/votes/{vote_id}/ballots", data={"choice": "yes"}).status_code == 303


@pytest.mark.slow
@pytest.mark.parametrize("start", ["/ballot-link/", "/meetings/replies/", "/unsubscribe/"])
def test_its_emailed_links_with_a_token_still_open(totara, start):
    sent = map(json.loads, (SAMPLES / "b6f4971" / "links.jsonl").read_text(encoding="utf-8").splitlines())
    *_earlier, newest = (mail["link"] for mail in sent if mail["link"].startswith(start))
    assert totara.test_client().get(newest).status_code == 200
