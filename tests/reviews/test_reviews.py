"""Reviews through the declaring transaction, their actions and their pages."""

import re
from datetime import datetime, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotAllowedError
from govern.kernel.findings import Finding
from govern.reviews.actions.clocks import record_deemings, start_reviews
from govern.reviews.models import LateReaction, Review
from govern.reviews.queries.checks import check_ends
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.register import list_waiting
from govern.reviews.queries.reviews import reviews_of
from govern.reviews.rules.clock import Answer, Ground, ReviewState
from govern.reviews.rules.effects import EffectState
from govern.services.notifications.models import Mail
from govern.tasks.models import TaskEvent
from govern.tasks.queries.tasks import tasks_of
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support.pages import leads_to
from tests.support.reviews import (
    DAY_0,
    _world,
    answer_review,
    ask_question,
    budget,
    decide,
    on_day,
    reply_to_question,
    review,
    state,
)
from tests.support.todo import waiting_for


@pytest.fixture
def world(app):
    with on_day(0):
        yield _world()


def test_clocks_start_for_the_departments_in_scope_and_the_rest_is_executable(world):
    started = [(r.department_id, r.subject_code) for r in reviews_of(world["decision"])]
    tourism, health = world["tourism"].department_id, world["health"].department_id
    assert sorted(code for department, code in started if department == tourism) == ["L2", "L3", "L4", "L6"]
    assert sorted(code for department, code in started if department == health) == ["L5", "L6", "L7"]
    ends = {r.ends_at for r in reviews_of(world["decision"])}
    assert {at.isoformat() for at in ends} == {"2026-11-08T06:00:00+00:00"}  # 24:00 of day 15, after summer time
    effect = states_of([world["decision"]])[world["decision"]]
    assert effect.of("L1").state is effect.of("L8").state is EffectState.EFFECTIVE
    assert effect.of("L6").state is EffectState.UNDER_REVIEW
    assert effect.overall.state is EffectState.UNDER_REVIEW


def test_the_liaisons_are_told_once(world):
    mails = db.session.scalars(select(Mail).where(Mail.key.startswith("review-started")).order_by(Mail.key)).all()
    assert [mail.user_id for mail in mails] == [world["helena"], world["tomas"]]
    assert "Sat 7 Nov 2026" in mails[0].subject
    assert len(set(re.findall(r"Line L\d", mails[0].text))) == 4


def test_a_rejected_motion_starts_nothing(world):
    decision, vote, profile = decide("2026-002", outcome="rejected")
    drafts = budget(world["tourism"].department_id, world["health"].department_id)
    assert start_reviews(decision, vote, profile, drafts) == []


def test_a_standard_counts_with_a_share_of_nothing(world):
    decision, vote, profile = decide("2026-003")
    standard = SubjectDraft("standard", "CARE-1.0", "Care Standard", 0, {world["health"].department_id: 0})
    started = start_reviews(decision, vote, profile, [standard])
    assert [(r.subject_code, r.minor, r.days) for r in started] == [("CARE-1.0", 0, 15)]


def test_an_objection_freezes_its_own_line_only(world):
    with on_day(9):
        answer_review(
            world["tourism"],
            review(world, "tourism", "L3"),
            answer=Answer.OBJECTED,
            ground=Ground.EQUAL_ACCESS,
            remedy="Open call",
        )
        effect = states_of([world["decision"]])[world["decision"]]
        assert effect.of("L3").state is effect.overall.state is EffectState.OBJECTED
        assert effect.of("L2").state is EffectState.UNDER_REVIEW
        (row,) = tasks_of("review", review(world, "tourism", "L3").id)
        assert row.Task.due_on == DAY_0 + timedelta(days=9 + 14)
        assert row.Task.detail == "Open call"
        assert db.session.scalar(select(TaskEvent.by).filter_by(task_id=row.Task.id)) == "Govern"
        told = db.session.scalars(select(Mail.user_id).where(Mail.key.startswith("review-letter"))).all()
        assert told == [world["petra"], world["tomas"]]
        assert not db.session.scalars(select(Mail).where(Mail.key.startswith("task-"))).all()
    with on_day(16):
        later = states_of([world["decision"]])[world["decision"]]
        assert later.of("L2").state is EffectState.EFFECTIVE
        assert later.of("L3").state is EffectState.OBJECTED


def test_a_question_stops_the_clock_and_moves_its_end(world):
    line = review(world, "health", "L6")
    before = line.ends_at
    with on_day(6):
        pause = ask_question(world["health"], line, "Which nurses staff the line?")
    with on_day(8):
        assert ask_question(world["health"], line, "And on which licence?") is pause
        assert state(world, "health", "L6") is ReviewState.PAUSED
    with on_day(13):
        with pytest.raises(NotAllowedError):
            reply_to_question(world["health"], pause, "Ours")
        reply_to_question(world["staff"], pause, "Those of M12, licence PB-0014.")
        assert line.ends_at - before == timedelta(days=7)
        assert (pause.question, pause.reply) == ("Which nurses staff the line?", "Those of M12, licence PB-0014.")
        assert check_ends() == Finding("review clocks", 7, [])
    with on_day(20):
        assert state(world, "health", "L6") is ReviewState.RUNNING
        assert state(world, "tourism", "L6") is ReviewState.DEEMED


def test_silence_is_deemed_whatever_any_job_does_and_a_late_objection_blocks_nothing(world):
    line = review(world, "tourism", "L4")
    with on_day(15, 23):
        assert state(world, "tourism", "L4") is ReviewState.RUNNING
    with on_day(16, 0):
        answer_review(world["tourism"], line, answer=Answer.OBJECTED, remedy="Too late", remark="no")
        assert state(world, "tourism", "L4") is ReviewState.DEEMED
        assert db.session.scalars(select(LateReaction.remark)).all() == ["Too late\n\nno"]
        assert tasks_of("review", line.id) == []
        assert record_deemings() == 7
        assert record_deemings() == 0


def test_a_liaison_acts_for_its_own_department_only(world):
    with pytest.raises(NotAllowedError):
        answer_review(world["tourism"], review(world, "health", "L6"), answer=Answer.NO_OBJECTION)
    with pytest.raises(NotAllowedError):
        ask_question(world["tourism"], review(world, "health", "L6"), "May I?")


def test_people_see_one_review_for_each_decision_and_department(world, app):
    tourism, health = review(world, "tourism", "L2").id, review(world, "health", "L5").id
    client = app.test_client().as_user(world["petra"])

    def listed(query):
        return [int(key) for key in re.findall(r'id="review-(\d+)"', client.get(f"/reviews/?{query}").text)]

    assert [item.headline for item in waiting_for(world["tourism"], "review")] == ["Review: Budget 2027"]
    assert [len(each.lines) for each in list_waiting(world["tourism"])] == [4]
    assert listed("show=running") == listed("q=line+l6&year=2026") == [health, tourism]
    assert listed("q=line+l7") == [health]
    assert listed("year=2027") == []
    assert listed(f"after={tourism}") == [health]
    ask_question(world["tourism"], review(world, "tourism", "L3"), "Why?")
    assert [item.headline for item in waiting_for(world["staff"], "question")] == ["Reply: Budget 2027"]
    assert leads_to(client.get("/reviews/"), f"/reviews/{tourism}", "waiting")
    with on_day(16):
        client.as_user(world["petra"])
        assert (listed("show=running"), listed("show=ended")) == ([tourism], [health])


def test_the_register_costs_the_same_at_any_size(lite_app):
    with on_day(0):
        world = _world()
        client = lite_app.test_client().as_user(world["helena"])
        values = {
            "decision_id": world["decision"],
            "department_id": world["tourism"].department_id,
            "subject_kind": "budget_line",
            "days": 15,
            "notified_at": clock.now(),
            "ends_at": datetime.fromisoformat("2026-11-08T06:00:00+00:00"),
        }
        seen = set()
        for start, rows in ((0, 10), (10, 90), (100, 900)):
            new = [{"subject_code": f"X{start + n}", "subject_title": f"Line {n}"} | values for n in range(rows)]
            db.session.execute(db.insert(Review), new)
            assert client.get("/reviews/?show=all").status_code == 200
            seen.add(len(client.statements))
        assert len(seen) == 1
