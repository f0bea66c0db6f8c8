"""One mail tells the results, and whoever keeps it is a witness of the log."""

from dataclasses import replace
from datetime import timedelta

import pytest
from click.testing import CliRunner
from sqlalchemy import select, text

from govern.budgets.actions.drafts import save_draft
from govern.cli.bundles import verify
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.models import AgendaItem, ItemVote, Meeting
from govern.overview.mails import tell_results
from govern.overview.models import UntoldResult
from govern.overview.queries.bundle import build_bundle
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.reviews.actions.letters import add_letter
from govern.reviews.models import Review
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.audit.actions import record
from govern.services.audit.queries.checkpoints import find_decision_entry, find_log_key
from govern.services.audit.rules.checkpoints import read_checkpoint
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.claiming import claim
from govern.services.notifications.actions.composing import compose, read_letterhead
from govern.services.notifications.models import Mail
from govern.standards.queries.editions import in_force
from govern.voting.bylaws.queries.profiles import find_assembly_profile
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.decisions import get_decision_by_number
from tests.support import factories
from tests.support import votes as story
from tests.support.audit import rewrite_log, seal_all
from tests.support.budgets import line
from tests.support.mailbox import Mailbox
from tests.support.online import on, open_until, vote_yes, work
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci


def told():
    """Person -> the mail about results that it got since this was asked last."""
    db.session.execute(db.delete(Mail))
    tell_results()
    mails = db.session.scalars(select(Mail)).all()
    assert len(mails) == len({mail.user_id for mail in mails})
    return {mail.user_id: mail for mail in mails}


def test_results_come_in_one_mail_and_of_what_is_not_for_the_reader_only_the_number(lite_app, at_d):
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    auditor, rule = factories.officer(Role.AUDITOR), story.adopt(house, story.simple())
    votes = [story.prepare(house, rule, title=title) for title in ("Harbour", "Lease", "Salary")]
    votes[2].confidential = True
    for vote in votes:
        story.open_now(house, vote, recusals={"M02": "Landlord"} if vote is votes[1] else None)
        story.cast_all(house, vote, story.YES, M02=None)
    with story.after_closing(votes[0]):
        decisions = [declare(SYSTEM, vote) for vote in votes]
        assert told() == {}  # no checkpoint includes them yet
        seal_all()
        mails = told()
        assert set(mails) == {auditor.id, house.staff_user.id, *(user.id for user in house.delegates.values())}
        first, recused = (mails[house.delegates[code].id].text for code in ("M01", "M02"))
        assert [title in first for title in ("Harbour", "Lease", "Salary")] == [True, True, False]
        assert [title in recused for title in ("Harbour", "Lease", "Salary")] == [True, False, False]
        assert all(each.number in recused for each in decisions)
        assert read_checkpoint(first.encode()).size > find_decision_entry(decisions[-1].id).position
        assert told() == {}


def chair_of(body):
    seat = factories.seat(body, 1, "Chair", is_chair=True)
    return factories.seat_holder(seat, role=Role.CHAIR)


def test_the_chair_of_the_board_hears_each_result_that_is_not_closed_to_her(lite_app, at_d):
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    chair = chair_of(factories.body("BOARD", "Board", BodyKind.BOARD))
    factories.appointment(chair, Capacity.MEMBER, Role.DUES_CONTACT, member_id=house.members["M02"].id)
    committee = factories.body("C", "Committee", BodyKind.COMMITTEE)
    other_chair = chair_of(committee)
    of_assembly = story.adopt(house, story.simple())
    of_committee = story.adopt(house, story.simple(), code="committee", body=committee)
    readable = [story.prepare(house, of_assembly), story.prepare(house, of_committee)]
    conflicting = story.prepare(house, of_assembly)
    closed = story.prepare(house, of_committee)
    closed.confidential = True
    votes = [*readable, conflicting, closed]
    for vote in votes:
        story.open_now(house, vote, recusals={"M02": "Landlord"} if vote is conflicting else None)
    with story.after_closing(closed):
        numbers = [declare(SYSTEM, vote).number for vote in votes]
        seal_all()
        mails = told()
    assert [mails[chair.id].text.count(number) for number in numbers] == [1, 1, 1, 0]
    assert f"Result {numbers[2]} has been added to the register" in mails[chair.id].text, (
        "with a conflict, only the number"
    )
    assert [mails[other_chair.id].text.count(number) for number in numbers] == [0, 1, 0, 1]


def test_a_liaison_who_reviews_a_decision_gets_one_email_for_each_event(small_cluster, monkeypatch):
    without_printing(monkeypatch)
    liaison, chair = small_cluster.liaison, small_cluster.chair
    tourism = factories.department()
    colleague = factories.liaison(tourism)
    colleague_email = colleague.email
    objector = factories.actor_of(colleague, Capacity.LIAISON, Role.LIAISON, department_id=tourism.id)
    bystander = factories.liaison(factories.department("culture", "Culture"), "Bo Lind").email
    shared = line("L1", 100, {small_cluster.ministry_id: 50, tourism.id: 50})
    box = Mailbox()

    def kinds_for(*addresses):
        work()
        mails = box.take()
        return [[mail.kind for mail in mails if mail.to == address] for address in addresses]

    with on(1):
        motion = save_draft(SYSTEM, 2027, None, text="Yes.", mover="Board", subjects=[shared])
        vote_id = prepare_vote(SYSTEM, motion, find_assembly_profile("ordinary", today_here())).id
        open_until(small_cluster, vote_id, 16)
        vote_yes(small_cluster.delegates[:8], vote_id)
    with on(17):
        heard = kinds_for(liaison.email, colleague_email, bystander, chair.email)
        assert heard == [["review-started"], ["review-started"], ["results"], ["results"]]

        review_id = db.session.scalar(select(Review.id).filter_by(department_id=objector.department_id))
        add_letter(objector, review_id, LetterDraft(LetterKind.OBJECTS, "Too much.", [review_id]))
        assert kinds_for(liaison.email, colleague_email, chair.email) == [["review-letter"], [], ["review-letter"]]

        annul(factories.actor_of(get_user(chair.id)), db.session.scalars(select(Decision)).one(), reason="No notice")
        assert kinds_for(liaison.email, bystander, chair.email) == [["review-annulled"], ["vote-annulled"], []]


def test_the_results_of_a_meeting_wait_for_its_end_and_a_later_one_comes_alone(demo_app):
    seal_all()
    meeting = db.session.scalars(select(Meeting).order_by(Meeting.id)).first()
    item = db.session.scalars(select(AgendaItem.id).where(AgendaItem.meeting_id == meeting.id)).first()
    decisions = db.session.scalars(select(Decision).where(Decision.sequence > 0).order_by(Decision.id)).all()
    db.session.execute(db.delete(ItemVote))
    db.session.add_all(ItemVote(item_id=item, vote_id=each.vote_id, position=each.id) for each in decisions)
    meeting.starts_at, meeting.ends_at, meeting.ended_at = clock.now(), clock.now() + timedelta(hours=2), None
    assert told() == {}
    meeting.ended_at = clock.now()
    texts = [mail.text for mail in told().values()]
    assert any(all(each.number in text for each in decisions) for text in texts)
    standard = next(each for each in in_force(clock.now().date()) if not each.recorded_on)
    late = db.session.get(Decision, standard.decision_id)
    db.session.add(UntoldResult(decision_id=late.id))
    mail = next(iter(told().values()))
    assert mail.button.endswith(f"/decisions/{late.number}")
    assert f"{standard.standard.title} is in force from" in mail.text


@pytest.mark.slow
def test_page_and_command_say_whether_the_record_continues_a_mail(demo_app, tmp_path, monkeypatch):
    seal_all()
    told()
    db.session.commit()
    due, kept, export = claim(), tmp_path / "kept.eml", tmp_path / "export.zip"
    kept.write_bytes(saved := compose(due, "govern@example.org", read_letterhead()).as_bytes())
    name, title = find_log_key().name, get_decision_by_number("2026-001").title
    assert f"\r\nList-Unsubscribe: <{due.unsubscribe}>\r\n".encode() in saved

    def answers():
        export.write_bytes(build_bundle([get_decision_by_number("2026-001")], in_folders=False))
        page = demo_app.test_client().post("/check", data={"mail": due.text}).text
        ended = CliRunner().invoke(verify, [str(export), "--witness", str(kept)])
        return 'id="continues"' in page, 'id="differs"' in page, ended.exit_code

    monkeypatch.setitem(demo_app.config, "GOVERN", replace(demo_app.config["GOVERN"], origin="http://new.example.org"))
    record(SYSTEM, "task.completed", "task", 1)
    seal_all()
    assert (answers(), find_log_key().name) == ((True, False, 0), name)
    altered = demo_app.test_client().post("/check", data={"mail": due.text.replace(f"{name}\n", f"{name}\n1")})
    assert altered.status_code == 422
    db.session.execute(text("UPDATE decision SET title = 'Buy a yacht' WHERE number = '2026-001'"))
    db.session.commit()
    assert answers() == (True, False, 1)  # the page speaks of the log alone, the command of the decision too
    db.session.execute(text("UPDATE decision SET title = :title WHERE number = '2026-001'"), {"title": title})
    db.session.commit()
    rewrite_log()
    assert answers() == (False, True, 1)
    assert kept.read_bytes() == saved
