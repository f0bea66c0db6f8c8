"""Reviews through the declaring transaction, their actions and their pages."""

import re
from datetime import datetime, time, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.findings import Finding
from govern.reviews.actions.answers import answer_review, ask_question, reply_to_question
from govern.reviews.actions.clocks import record_deemings, start_reviews
from govern.reviews.models import Review
from govern.reviews.queries.certificates import get_certificate
from govern.reviews.queries.checks import check_ends
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.register import ReviewFilter, Show, list_waiting
from govern.reviews.queries.reviews import get_line, late_of, pauses_of, reviews_of
from govern.reviews.rules.access import may_read_reviews
from govern.reviews.rules.clock import Answer, Ground, ReviewState, clock_of
from govern.reviews.rules.effects import EffectState
from govern.services.notifications.models import Mail
from govern.tasks.models import TaskEvent
from govern.tasks.queries.tasks import tasks_of
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support.factories import ZONE
from tests.support.pages import figures_in, has, leads_to, text_in
from tests.support.reviews import DAY_0, _world, budget, decide, list_reviews, on_day, review, state
from tests.support.todo import waiting_for

AT_NOON = time(12)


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
    assert len(set(re.findall(r"/reviews/\d+", mails[0].text))) == 4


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
        told = db.session.scalars(select(Mail.user_id).where(Mail.key.startswith("review-objected"))).all()
        assert told == [world["petra"]]
    with on_day(16):
        later = states_of([world["decision"]])[world["decision"]]
        assert later.of("L2").state is EffectState.EFFECTIVE
        assert later.of("L3").state is EffectState.OBJECTED


def test_a_question_stops_the_clock_and_moves_its_end(world):
    line = review(world, "health", "L6")
    before = line.ends_at
    with on_day(6):
        pause = ask_question(world["health"], line, "Which nurses staff the line?")
        assert state(world, "health", "L6") is ReviewState.PAUSED
        with pytest.raises(RuleBrokenError, match="not been answered yet"):
            ask_question(world["health"], line, "And on which licence?")
    with on_day(13):
        with pytest.raises(NotAllowedError):
            reply_to_question(world["health"], pause, "Ours")
        reply_to_question(world["staff"], pause, "Those of M12, licence PB-0014.")
        assert line.ends_at - before == timedelta(days=7)
        reading = clock_of(line, pauses_of(line.id), clock.now(), ZONE)
        assert (reading.used, reading.left, reading.moved) == (6, 9, 7)
        assert [(p.question, p.reply) for p in pauses_of(line.id)] == [
            ("Which nurses staff the line?", "Those of M12, licence PB-0014.")
        ]
        assert check_ends() == Finding("review clocks", 7, [])
        keys = db.session.scalars(
            select(Mail.key).where(Mail.key.contains("sked") | Mail.key.contains("replied"))
        ).all()
        assert sorted(key.split(":")[0] for key in keys) == ["review-asked", "review-replied"]
    with on_day(20):
        assert state(world, "health", "L6") is ReviewState.RUNNING
        assert state(world, "tourism", "L6") is ReviewState.DEEMED


def test_silence_is_deemed_whatever_any_job_does_and_late_reactions_change_nothing(world):
    line = review(world, "tourism", "L4")
    with on_day(15, 23):
        assert state(world, "tourism", "L4") is ReviewState.RUNNING
    with on_day(16, 0):
        assert state(world, "tourism", "L4") is ReviewState.DEEMED
        certificate = get_certificate(get_line(line.id), ZONE)
        assert certificate.reading.used == 15
        late = answer_review(
            world["tourism"], line, answer=Answer.OBJECTED, ground=Ground.PROCEDURE, remedy="Too late", remark="no"
        )
        assert late is not None
        assert state(world, "tourism", "L4") is ReviewState.DEEMED
        assert [kept.remark for kept in late_of(line.id)] == ["Too late\n\nno"]
        assert get_certificate(get_line(line.id), ZONE).fingerprint == certificate.fingerprint
        assert tasks_of("review", line.id) == []
        assert record_deemings() == 7
        assert record_deemings() == 0
        told = db.session.scalars(select(Mail).where(Mail.key.startswith(f"review-deemed:{line.id}:"))).all()
        assert {mail.user_id for mail in told} == {world["helena"], world["petra"]}


def test_a_liaison_acts_for_its_own_department_only(world):
    with pytest.raises(NotAllowedError):
        answer_review(world["tourism"], review(world, "health", "L6"), answer=Answer.NO_OBJECTION)
    with pytest.raises(NotAllowedError):
        ask_question(world["staff"], review(world, "health", "L6"), "May I?")


def test_an_explicit_answer_makes_the_line_effective_and_later_words_are_late(world):
    line = review(world, "tourism", "L2")
    with on_day(4):
        assert answer_review(world["tourism"], line, answer=Answer.NO_OBJECTION, remark="Good plan") is None
        effect = states_of([world["decision"]])[world["decision"]]
        assert (effect.of("L2").state, effect.of("L2").at) == (EffectState.EFFECTIVE, clock.now())
    with on_day(5):
        again = answer_review(world["tourism"], line, answer=Answer.OBJECTED, ground=Ground.PROCEDURE, remedy="x")
        assert again is not None
        assert line.answer is Answer.NO_OBJECTION


def test_needs_you_and_lists(world):
    def needs(who):
        items = waiting_for(world[who], "review", "question", "deputy")
        return sorted((item.kind.name, item.headline.partition(": ")[2]) for item in items)

    assert [title for _kind, title in needs("tourism")] == ["Line L2", "Line L3", "Line L4", "Line L6"]
    ask_question(world["tourism"], review(world, "tourism", "L2"), "Why?")
    assert ("review", "Line L2") not in needs("tourism")
    assert needs("staff") == [("question", "Line L2")]
    assert waiting_for(make.actor_of(make.user(), Capacity.MEMBER, Role.DELEGATE, member_id=1), "review") == []
    assert [line.review.subject_code for line in list_waiting(world["staff"])] == ["L2"]
    assert len(list_waiting(world["tourism"])) == 4
    assert len(list_reviews(world["staff"], ReviewFilter(show=Show.RUNNING))) == 7
    assert len(list_reviews(world["staff"], ReviewFilter(q="line l6"))) == 2
    assert len(list_reviews(world["staff"], ReviewFilter(q="line l6", year=2026))) == 2
    assert list_reviews(world["staff"], ReviewFilter(year=2027)) == []
    assert not may_read_reviews(make.actor_of(make.user(), Capacity.OFFICE, Role.OBSERVER))
    with on_day(16):
        assert len(list_reviews(world["staff"], ReviewFilter(show=Show.ENDED))) == 6
        assert len(list_reviews(world["staff"], ReviewFilter(show=Show.RUNNING))) == 1


def test_pages_of_the_liaison(world, app):
    l3, other = review(world, "tourism", "L3").id, review(world, "health", "L5").id
    client = app.test_client().as_user(world["helena"])
    register = client.get("/reviews/")
    assert has(register, "waiting")
    assert "read only" not in register.text, "the earlier answers of the own department come first"
    assert "read only" in client.get("/reviews/?department=").text
    shown = client.get(f"/reviews/{l3}")
    assert "Day 0 of 15, 15 days left" in shown.text
    assert " checked" not in shown.text
    assert "Object" in shown.text
    assert "Object</" not in client.get(f"/reviews/{other}").text
    assert client.post(f"/reviews/{other}/answer", data={"answer": "no_objection"}).status_code == 403
    assert client.post(f"/reviews/{l3}/answer", data={}).status_code == 422
    refused = client.post(f"/reviews/{l3}/answer", data={"answer": "objected", "remedy": "Open call"})
    assert refused.status_code == 422
    assert "Choose the legal ground" in refused.text
    assert "Open call" in refused.text
    asked = client.post(f"/reviews/{l3}/answer", data={"answer": "ask", "remark": "Who bids?"})
    assert asked.status_code == 303
    assert asked.location.endswith(f"/reviews/{review(world, 'tourism', 'L2').id}")
    waiting = client.get(f"/reviews/{l3}").text
    assert "Paused on day 0 of 15" in waiting
    assert 'value="ask"' not in waiting
    assert not leads_to(waiting, f"/reviews/{l3}/certificate")
    assert client.get(f"/reviews/{l3}/certificate").status_code == 404
    l4 = review(world, "tourism", "L4").id
    assert client.post(f"/reviews/{l4}/answer", data={"answer": "no_objection"}).status_code == 303
    corrected = client.get(f"/reviews/{l4}").text
    assert "Fri 23 Oct 2026, 12:15" in text_in(corrected, "until-when")
    assert client.get(f"/reviews/{l4}/certificate").status_code == 404  # it may still become an objection
    assert not leads_to(corrected, f"/reviews/{l4}/certificate")
    with clock.frozen_at(clock.now() + timedelta(minutes=15)):
        ended = client.get(f"/reviews/{l4}").text
        assert leads_to(ended, f"/reviews/{l4}/certificate")
        assert figures_in(ended, "until-when") == []
        assert "deadline has passed" not in ended
        assert client.get(f"/reviews/{l4}/certificate").status_code == 200


def test_pages_of_the_secretariat_and_the_certificate(world, app):
    l2 = review(world, "tourism", "L2").id
    ask_question(world["tourism"], db.session.get(Review, l2), "Who bids?")
    client = app.test_client().as_user(world["petra"])
    assert leads_to(client.get("/reviews/"), f"/reviews/{l2}", "waiting")
    assert "Who bids?" in client.get(f"/reviews/{l2}").text
    assert client.post(f"/reviews/{l2}/reply", data={"reply": ""}).status_code == 422
    assert client.post(f"/reviews/{l2}/reply", data={"reply": "Everybody"}).status_code == 303
    late = client.post(f"/reviews/{l2}/reply", data={"reply": "Again"})
    assert (late.status_code, "No question is waiting for a reply." in late.text) == (422, True)
    with on_day(16):
        client.as_user(world["petra"])
        deemed = client.get(f"/reviews/{l2}/certificate")
        assert "This counts as no objection" in deemed.text
        assert re.search(r"Answers received\D+none", text_in(deemed, "main"))
        liaison = app.test_client().as_user(world["helena"])
        assert "deadline has passed" in text_in(liaison.get(f"/reviews/{l2}"), "until-when")
        data = {"answer": "objected", "ground": "procedure", "remedy": "x", "remark": "We object"}
        assert liaison.post(f"/reviews/{l2}/answer", data=data).status_code == 303
        assert "have no effect" in liaison.get(f"/reviews/{l2}").text
        assert liaison.post(f"/reviews/{l2}/answer", data={"answer": "ask", "remark": "?"}).status_code == 422


def test_whoever_answers_what_a_colleague_objected_to_reads_why_it_is_refused(world, app):
    l3, client = review(world, "tourism", "L3").id, app.test_client().as_user(world["helena"])
    objection = {"answer": "objected", "ground": "procedure", "remedy": "Open call"}
    assert client.post(f"/reviews/{l3}/answer", data=objection).status_code == 303
    with clock.frozen_at(clock.now() + timedelta(minutes=20)):
        refused = client.post(f"/reviews/{l3}/answer", data=objection)
    assert (refused.status_code, "Your department has already objected." in refused.text) == (422, True)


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
