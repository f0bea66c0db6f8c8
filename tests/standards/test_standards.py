"""What binds whom on a day, and where each clause can be read for good."""

import re
from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.actions.letters import add_letter
from govern.reviews.queries.reviews import reviews_of
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.services.jobs.models import Job
from govern.services.notifications.models import Mail
from govern.standards.actions.editions import draft_edition, move_edition
from govern.standards.models import Standard, StandardReviewer
from govern.standards.queries.editions import get_by_code, in_force, list_courses
from govern.standards.queries.laws import CHANGED
from govern.standards.rules.clauses import read_clauses
from govern.tasks.actions.tasks import complete_task
from govern.tasks.queries.tasks import tasks_of
from govern.voting.bylaws.queries.profiles import find_newest_profile
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support import votes as story
from tests.support.budgets import adopt, house  # noqa: F401 - a fixture
from tests.support.edits import post_seen
from tests.support.factories import actor_of
from tests.support.pages import has, leads_to
from tests.support.standards import edition_without_decision, post_preview


def _client(app, member):
    """The delegate of a member of the demo."""
    key = db.session.scalar(db.select(Member.id).where(Member.code == member))
    who = db.select(Appointment.user_id).where(Appointment.member_id == key, Appointment.role == Role.DELEGATE)
    return app.test_client().as_user(db.session.scalar(who), f"member:{key}")


def _staff(app):
    """Somebody of the secretariat of the demo, and their browser."""
    who = db.select(User).join(Appointment, Appointment.user_id == User.id).where(Appointment.role == Role.SECRETARIAT)
    user = db.session.scalars(who).first()
    return actor_of(user, Capacity.STAFF, Role.SECRETARIAT), app.test_client().as_user(user.id, "staff")


def _seat(app, body):
    """Somebody who holds a seat of a body of the demo."""
    who = db.select(Appointment).join(Seat, Seat.id == Appointment.seat_id).join(Body, Body.id == Seat.body_id)
    post = db.session.scalars(who.where(Body.code == body).order_by(Appointment.id.desc())).first()
    return app.test_client().as_user(post.user_id, f"seat:{post.seat_id}")


def _labels(day):
    return {held.standard.code: held.edition.label for held in in_force(day)}


def test_the_standards_of_the_demo_came_into_force_one_after_the_other(demo_app):
    today = today_here()
    days = {offset: set(_labels(today - timedelta(offset))) for offset in (901, 900, 540, 20, 0)}
    assert days == {
        901: set(),
        900: {"MARKETING"},
        540: {"MARKETING", "AFTERCARE"},
        20: {"MARKETING", "AFTERCARE"},  # adopted five days ago, while the ministry reviews it
        0: {"MARKETING", "AFTERCARE", "CARE"},
    }


@pytest.mark.parametrize(("member", "bound"), [("M05", {"C-05", "M-02", "A-01"}), ("M15", {"A-03", "M-02", "A-04"})])
def test_a_delegate_sees_what_binds_its_house_at_once(demo_app, member, bound):
    page = _client(demo_app, member).get("/standards/").text
    codes = {"C-05", "M-02", "A-01", "A-03", "A-04"}
    assert {code for code in codes if f"/{code}" in page} >= bound
    assert ("C-05" in page) == (member == "M05")


def test_a_clause_has_an_address_that_says_everything_about_it(demo_app):
    page = _client(demo_app, "M05").get("/standards/CARE/C-05").text
    told = ("logged and checked every quarter", "Facility Licensing Regulation", "art. 22", "four quarters", "Clinics")
    assert [words for words in told if words not in page] == []
    assert _client(demo_app, "M05").get("/standards/CARE/C-99").status_code == 404


def test_the_notice_waits_for_the_source_of_each_duty(demo_app):
    staff, client = _staff(demo_app)
    standard = get_by_code("CARE")
    edition = draft_edition(staff, standard, label="1.1", text="C-11 MUST The water is tested.\n\nC-12 MAY Ask.")
    motion = move_edition(staff, standard, edition, mover="Standards committee")
    vote = prepare_vote(staff, motion, find_newest_profile("standard"))
    address, key, title, text = f"/votes/{vote.id}/notice", motion.id, motion.title, edition.text
    page = client.get(address).text
    assert "C-11 has no source" in page
    assert "C-12" not in page
    refused = client.post(address, data={})
    assert refused.status_code == 422
    assert "C-11 has no source" in refused.text
    sourced, motion = text.replace("tested.", "tested. [restates: FLR art. 5]"), get_motion(key)
    revise_motion(staff, motion, title=title, text=sourced, mover="", subjects=subjects_of(key))
    assert client.post(address, data={}).status_code == 303
    assert "Under discussion" in client.get("/standards/CARE").text


@pytest.mark.slow
def test_whoever_sits_in_the_committee_drafts_the_next_edition(demo_app):
    page, committee = "/standards/CARE", _seat(demo_app, "STD")
    assert _seat(demo_app, "BOARD").post(f"{page}/drafts").status_code == 403
    assert leads_to(committee.get(page), f"{page}/drafts")
    assert not leads_to(_client(demo_app, "M05").get(page), f"{page}/drafts")
    draft = committee.post(f"{page}/drafts").location
    assert committee.post(f"{page}/drafts").location == draft  # pressed twice, it is one draft
    assert "Sterilisation and infections are logged" in committee.get(draft).text  # it begins with the text in force
    assert _client(demo_app, "M05").get(draft).status_code == 403

    new = {"code": "C-11", "text": "The water is tested.", "binds": ["HOS", "CLI"], "why": "Fever."}
    assert post_seen(committee, f"{draft}/clause", new).status_code == 303
    assert post_preview(committee, draft, "vote").status_code == 422  # it would be a motion that gets no notice
    assert (
        post_seen(committee, f"{draft}/clause", new | {"text": "Other words."}).status_code == 422
    )  # the code is taken
    gap = {"instrument": "", "relation": "fills a gap", "reason": "nobody tests it"}
    for half in ({"relation": ""}, {"relation": "restates"}, {"reason": ""}):
        assert post_preview(committee, draft, "sources", gap | half).status_code == 422
    assert post_preview(committee, draft, "sources", gap).status_code == 303
    source = {"sources-0-relation": "makes verifiable", "sources-0-instrument": "FLR", "sources-0-article": "art. 22"}
    changed = new | source | {"code": "C-05", "text": "Sterilisation is logged."}
    assert post_seen(committee, f"{draft}/clause?code=C-05", changed).status_code == 303

    assert post_preview(committee, draft, "vote").status_code == 303
    assert committee.get(draft).status_code == 403  # it is a motion now, amended like any other
    text = db.session.scalars(db.select(Motion.text).order_by(Motion.id.desc())).first()
    now = {clause.code: clause for clause in read_clauses(text)}
    assert list(now) == [f"C-{number:02}" for number in range(1, 12)]
    assert now["C-05"].words == "Sterilisation is logged."
    assert [now[code].bases[0].source for code in ("C-01", "C-05", "C-11")] == ["FLR art. 5", "FLR art. 22", ""]
    assert now["C-11"].binds == ("HOS", "CLI")
    assert "Standard CARE-1.1, Care Standard 1.1: reviewed by health" in text
    assert text.count("HOS = Hospitals; CLI = Clinics;") == 1  # whoever holds the paper knows the codes
    assert "FLR = Facility Licensing Regulation" in text


def test_a_standard_without_a_text_is_found_again_by_those_who_draft_it(demo_app):
    new = {
        "code": "hotel",
        "title": "Recovery hotels",
        "body": str(db.session.scalar(db.select(Body.id).filter_by(code="STD"))),
    }
    assert "/standards/editions/" in _staff(demo_app)[1].post("/standards/new", data=new).location
    assert "/standards/HOTEL" in _seat(demo_app, "STD").get("/standards/").text
    assert "/standards/HOTEL" not in _client(demo_app, "M05").get("/standards/").text


def test_whoever_acts_for_a_member_is_led_to_its_seat_in_the_committee(demo_app):
    draft = _staff(demo_app)[1].post("/standards/CARE/drafts").location
    client = _seat(demo_app, "STD")
    member = re.search(r'value="(member:\d+)"', client.get("/account").text)[1]
    assert "What happens next" in client.get(f"/standards/?as={member}").text
    page = client.get(f"/standards/CARE?as={member}").text
    assert "/standards/CARE/drafts" not in page
    seat = re.search(r"/standards/CARE\?as=(seat:\d+)", page)[1]
    assert client.get(f"{draft}?as={seat}").status_code == 200


@pytest.mark.parametrize(
    ("first", "told"),
    [
        ({"from_on": date(2027, 3, 1)}, ", in force from Mon 1 Mar 2027"),
        ({"months": 6}, ", to come into force after 6 months"),
        ({}, ""),
    ],
)
def test_who_votes_reads_from_when_an_edition_holds(demo_app, first, told):
    staff, standard = _staff(demo_app)[0], get_by_code("CARE")
    edition = draft_edition(staff, standard, label="1.1", text="C-11 MAY Ask.", **first)
    assert move_edition(staff, standard, edition, mover="Committee").title == f"Adoption of Care Standard 1.1{told}"


def test_a_text_that_somebody_else_changed_is_not_overwritten_unseen(demo_app):
    _actor, client = _staff(demo_app)
    draft = client.post("/standards/CARE/drafts").location
    seen = re.search(r'name="seen"[^>]*value="(\w+)"', client.get(draft).text)[1]
    first = {"seen": seen, "label": "1.1", "text": "C-01 MAY One.", "months": "6"}
    assert client.post(draft, data=first).status_code == 303
    second = client.post(draft, data=first | {"text": "C-01 MAY Two."})
    assert second.status_code == 422
    assert "C-01 MAY Two." in second.text  # nothing typed is lost
    assert client.post(draft, data=first | {"label": "1.0"}).status_code == 422  # in force already


def test_a_clause_that_somebody_else_changed_is_not_overwritten_unseen(demo_app):
    _actor, client = _staff(demo_app)
    page = f"{client.post('/standards/CARE/drafts').location}/clause?code=C-05"
    shown = re.search(r'name="seen"[^>]*value="(\w+)"', client.get(page).text)[1]
    given = {"seen": shown, "code": "C-05", "level": "", "text": "Log it."}
    assert client.post(page, data=given).status_code == 303
    second = client.post(page, data=given | {"text": "Keep a log."})
    assert has(second, "meanwhile")
    assert second.status_code == 422
    assert "Keep a log." in second.text
    again = re.search(r'name="seen"[^>]*value="(\w+)"', second.text)[1]
    assert client.post(page, data=given | {"text": "Keep a log.", "seen": again}).status_code == 303


def test_when_its_law_changes_a_clause_is_marked_until_the_committee_has_decided(demo_app):
    """Article 22 changes in sixty days; C-05 comes from it and binds hospitals and clinics."""
    marked, clinic = "FLR art. 22 changes on", _client(demo_app, "M05")
    assert clinic.get("/standards/").text.count(marked) == 1
    assert marked in clinic.get("/standards/CARE/C-05").text
    assert marked not in clinic.get("/standards/CARE/C-06").text
    assert "FLR art. 22" in clinic.get("/").text
    assert "FLR art. 22" not in _client(demo_app, "M13").get("/").text  # a recovery place is not bound by it

    ((task, owner),) = tasks_of(CHANGED, 1)
    assert (task.due_on, owner) == (today_here() + timedelta(60), "Standards committee")
    complete_task(_staff(demo_app)[0], task, note="The clause asks for more already.")
    db.session.commit()
    assert marked not in clinic.get("/standards/CARE/C-05").text
    assert "FLR art. 22" not in clinic.get("/").text


@pytest.mark.parametrize("how", ["stayed", "annulled", "objected"])
def test_what_takes_an_edition_away_brings_the_one_before_back(demo_app, how):
    today, (staff, _client) = today_here(), _staff(demo_app)
    paper = {"text": "C-01 MAY Ask.", "adopted_on": today - timedelta(250), "adopted_by": "Minutes"}
    edition_without_decision(staff, get_by_code("CARE"), label="0.9", **paper)
    assert [_labels(today - timedelta(ago))["CARE"] for ago in (250, 20, 10, 0)] == ["0.9", "0.9", "1.0", "1.0"]

    key = next(held.decision_id for held in in_force(today) if held.standard.code == "CARE")
    decision = db.session.get_one(Decision, key)
    if how == "stayed":
        given = {"effective_on": today, "ends_on": today + timedelta(5), "reason": "An appeal runs"}
        enter_act(staff, decision, ActKind.STAYED, **given)
    elif how == "annulled":
        db.session.get_one(Vote, decision.vote_id).annulled_at = clock.now()
    else:
        objection = LetterDraft(LetterKind.OBJECTS, "Ask all", dated_on=today - timedelta(12))
        add_letter(staff, reviews_of(key)[0].id, objection)
    assert _labels(today)["CARE"] == "0.9"
    assert _labels(today - timedelta(10))["CARE"] == "1.0"
    assert _labels(today + timedelta(6))["CARE"] == ("1.0" if how == "stayed" else "0.9")


@pytest.mark.parametrize("how", ["rescinded", "annulled", None])
def test_what_was_taken_back_before_its_first_day_does_not_come_next(demo_app, how):
    today, (staff, client) = today_here(), _staff(demo_app)
    held = next(held for held in in_force(today) if held.standard.code == "CARE")
    held.edition.from_on = today + timedelta(30)
    decision = db.session.get_one(Decision, held.decision_id)
    if how == "annulled":
        db.session.get_one(Vote, decision.vote_id).annulled_at = clock.now()
    elif how:
        other = db.session.scalars(
            db.select(Decision).filter_by(outcome="adopted").order_by(Decision.decided_at.desc())
        ).first()
        enter_act(staff, decision, ActKind.RESCINDED, effective_on=today, by=other.number, reason="Too early")
    db.session.commit()
    assert ('id="next"' in client.get("/standards/").text) is (how is None)


def test_a_later_edition_takes_over_on_its_own_day(demo_app):
    today, (staff, client) = today_here(), _staff(demo_app)
    paper = {"text": "C-01 MAY Ask.", "adopted_on": today, "adopted_by": "Minutes", "months": 6}
    edition_without_decision(staff, get_by_code("CARE"), label="2.0", **paper)
    db.session.commit()
    first = date(2027, 5, 20)  # six months after 20 November
    assert [_labels(day)["CARE"] for day in (today, first - timedelta(1), first)] == ["1.0", "1.0", "2.0"]
    assert "20 May 2027" in client.get("/standards/").text
    assert "C-05" not in client.get(f"/standards/?day={first}").text


def test_a_standard_that_was_voted_without_a_draft_stands_among_the_others(house):  # noqa: F811
    def vote(code, **more):
        subject = SubjectDraft("standard", code, "Safe Transfers", shares={house.tourism.id: 0})
        decision = adopt(house, "Adoption of Safe Transfers", subject, **more)
        return decision, [(each.standard.code, each.edition.label) for each in list_courses(today_here())]

    first, courses = vote("safe-1.0")
    assert courses == [("SAFE", "1.0")]
    assert db.session.scalar(db.select(Job.id).filter_by(kind="standards.follow_commitments"))  # for Home, at once
    _again, courses = vote("safe-1.0", follows=first)
    assert courses == [("SAFE", "1.0")]  # other words for the same edition
    _next, courses = vote("safe-1.1", follows=first)
    assert courses == [("SAFE", "1.0"), ("SAFE", "1.1")]
    with clock.frozen_at(clock.now() + timedelta(60)):
        (held,) = in_force(today_here())
        assert (held.edition.label, held.standard.title) == ("1.1", "Safe Transfers")


def test_a_standard_has_the_day_of_its_decision_and_binds_once_that_is_declared(house):  # noqa: F811
    subject = SubjectDraft("standard", "safe-1.0", "Safe Transfers")
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()), subjects=[subject]))
    story.cast_all(house, vote, story.YES)
    with clock.frozen_at(vote.closes_at + timedelta(2)):
        declare(house.staff, vote)
        (held,) = in_force(today_here())
        assert (held.adopted_on, held.since) == (today_here() - timedelta(2), today_here())


@pytest.mark.parametrize("is_reviewed", [False, True])
def test_members_hear_of_an_adopted_standard_once_it_is_in_force(house, is_reviewed):  # noqa: F811
    def is_told():
        db.session.commit()
        while run_due():
            pass
        return bool(db.session.scalar(db.select(Mail.id).where(Mail.key.startswith("standard-in-force"))))

    shares = {house.tourism.id: 0} if is_reviewed else {}
    decision = adopt(house, "Safe Transfers", SubjectDraft("standard", "safe-1.0", "Safe Transfers", shares=shares))
    declared_at = decision.declared_at
    with clock.frozen_at(declared_at):
        assert is_told() is not is_reviewed
    with clock.frozen_at(declared_at + timedelta(60)):
        record_deemings()
        assert is_told()


def test_only_a_department_that_reviews_standards_is_asked_for_changes_of_law(app):
    make.cluster()
    care = make.add(Standard(code="CARE", title="Care Standard"))
    offered = []
    for code in ("health", "tourism"):
        department = make.department(code, code.title())
        if code == "health":
            make.add(StandardReviewer(standard_id=care.id, department_id=department.id))
        liaison = make.liaison(department, f"Liaison of {code}").id
        offered.append("/standards/laws/change" in app.test_client().as_user(liaison).get("/standards/laws").text)
    assert offered == [True, False]


@pytest.mark.parametrize(
    ("link", "status"), [("javascript:alert(1)", 422), ("https://laws.example/flr", 303), ("", 303)]
)
def test_the_text_of_a_law_is_linked_only_where_it_is_a_web_address(demo_app, link, status):
    _, client = _staff(demo_app)
    law = {"code": f"X{len(link)}", "title": "A law", "level": "national", "link": link}
    sent = client.post("/standards/laws/new", data=law)
    assert sent.status_code == status
    assert (law["code"] in client.get("/standards/laws").text) == (status == 303)
