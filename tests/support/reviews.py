"""A decided budget whose lines departments review."""

from contextlib import contextmanager
from datetime import date, time, timedelta

from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.kernel.clock import at_local
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.actions.letters import add_letter
from govern.reviews.actions.telling import lock_up_to_date, note_letter_sent
from govern.reviews.queries.letters import list_letters
from govern.reviews.queries.register import reviews_statement
from govern.reviews.queries.reviews import (
    get_correspondence,
    get_line,
    group_lines,
    list_open_lines,
    pauses_of,
    read_lines,
    reviews_of,
)
from govern.reviews.rules.clock import Answer
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.notifications.models import Mail
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support.factories import ZONE

DAY_0 = date(2026, 10, 23)


@contextmanager
def on_day(number, hour=12):
    with clock.frozen_at(at_local(DAY_0 + timedelta(days=number), time(hour), ZONE)) as now:
        yield now


def decide(number="2026-001", outcome="adopted"):
    """A declared decision as votes leaves it, without going through a vote."""
    now = clock.now()
    body = db.session.scalar(select(make.Body)) or make.body()
    profile = make.add(
        RuleProfile(
            code=number, version=1, name="Budget", rule="{}", counting="heads", body_id=body.id, in_force_from=DAY_0
        )
    )
    motion = make.add(Motion(title="Budget 2027", text="The budget is adopted.\n\nLine by line.", created_at=now))
    vote = make.add(
        Vote(
            motion_id=motion.id,
            profile_id=profile.id,
            body_id=body.id,
            counting="heads",
            rule="{}",
            text=motion.text,
            opens_at=now - timedelta(days=14),
            closes_at=now,
            declared_at=now,
            created_at=now,
        )
    )
    sequence = int(number[-3:])
    decision = make.add(
        Decision(
            number=number,
            year=2026,
            sequence=sequence,
            vote_id=vote.id,
            title=motion.title,
            outcome=outcome,
            result="{}",
            result_hash=sha256_hex(b"{}"),
            decided_at=now,
            declared_at=now,
        )
    )
    return decision, vote, profile


def budget(tourism, health):
    """The lines of the demo's budget with their departments."""
    shares = {
        "L1": {},
        "L2": {tourism: 1_800_000},
        "L3": {tourism: 1_200_000},
        "L4": {tourism: 500_000},
        "L5": {health: 1_400_000},
        "L6": {tourism: 800_000, health: 1_000_000},
        "L7": {health: 400_000},
        "L8": {},
    }
    return [SubjectDraft("budget_line", code, f"Line {code}", 100, part) for code, part in shares.items()]


def _world(*, told=True):
    make.cluster()
    tourism, health = make.department(), make.department("health", "Department of Health")
    helena, tomas = make.liaison(tourism, "Helena Voss"), make.liaison(health, "Tomas Arden")
    petra = make.staff()
    decision, vote, profile = decide()
    start_reviews(decision, vote, profile, budget(tourism.id, health.id))
    if told:
        deliver()
    return {
        "decision": decision.id,
        "tourism": make.actor_of(
            helena, Capacity.LIAISON, Role.LIAISON, department_id=tourism.id, label="Department of Tourism"
        ),
        "health": make.actor_of(tomas, Capacity.LIAISON, Role.LIAISON, department_id=health.id),
        "staff": make.actor_of(petra, Capacity.STAFF, Role.SECRETARIAT, label="Secretariat"),
        "helena": helena.id,
        "tomas": tomas.id,
        "petra": petra.id,
    }


def review(world, department, code):
    found = reviews_of(world["decision"])
    wanted = (world[department].department_id, code)
    return next(each for each in found if (each.department_id, each.subject_code) == wanted)


def list_reviews(actor, chosen):
    return read_lines(reviews_statement(actor, chosen))


def state(world, department, code):
    line = get_line(review(world, department, code).id)
    return line.state


def deliver():
    """Let the mail server take the waiting notices and replies now, without the second that each PDF costs."""
    starts_days = Mail.key.startswith("review-started:") | Mail.key.startswith("review-reply:")
    waiting = update(Mail).where(starts_days, Mail.sent_at.is_(None), Mail.given_up_at.is_(None))
    db.session.execute(waiting.values(sent_at=clock.now()))
    for each in group_lines(list_open_lines()):
        lock_up_to_date(each.id)


def send_letters():
    """Start the days of all departments that are not told yet, whether or not they have a liaison."""
    for each in group_lines(line for line in list_open_lines() if line.is_untold):
        note_letter_sent(SYSTEM, each.id, "By post")


def write_on_line(actor, row, kind, text="", **more):
    return add_letter(actor, row.id, LetterDraft(kind, text, line_ids=[row.id], leaves_others=True, **more))


def answer_review(actor, row, *, answer, remark="", remedy="", **more):
    if answer is Answer.OBJECTED:
        return write_on_line(actor, row, LetterKind.OBJECTS, f"{remedy}\n\n{remark}", **more)
    return write_on_line(actor, row, LetterKind.CONDITIONS if remark else LetterKind.AGREES, remark)


def ask_question(actor, row, question):
    write_on_line(actor, row, LetterKind.ASKS, question)
    return pauses_of(row.id)[-1]


def reply_to_question(actor, pause, reply):
    write_on_line(actor, get_line(pause.review_id), LetterKind.REPLIES, reply)
    deliver()


def letters_seen(line_id):
    """The field by which a page says that it showed every letter that the review has now."""
    return {"letters_seen": len(list_letters(get_correspondence(line_id).id))}
