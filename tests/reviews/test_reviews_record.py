"""What departments said cannot be altered unnoticed, neither in the database nor in an export."""

import json

import pytest

from govern.extensions import db
from govern.kernel.canonical import canonical_bytes
from govern.kernel.zips import pack, unpack
from govern.overview.queries.bundle import build_bundle
from govern.reviews.models import LateReaction, Letter, LetterPart, Review, ReviewPause
from govern.reviews.queries.checks import check_record
from govern.reviews.rules.clock import Answer, Ground
from govern.voting.discussion.models import Comment
from govern.voting.discussion.queries.checks import check_comments
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.queries.decisions import list_decisions
from tests.support.audit import refusal, seal_all
from tests.support.reviews import _world, answer_review, ask_question, on_day, reply_to_question, review

pytestmark = pytest.mark.ci


@pytest.fixture
def world(app):
    """An objection, an agreement, a question with its reply, one that waits, and a word too late."""
    with on_day(0):
        world = _world()
    with on_day(3):
        objection = {"answer": Answer.OBJECTED, "ground": Ground.EQUAL_ACCESS, "remedy": "An open call."}
        answer_review(world["tourism"], review(world, "tourism", "L3"), **objection, remark="Two members supply it.")
        answer_review(world["health"], review(world, "health", "L7"), answer=Answer.NO_OBJECTION)
        asked = ask_question(world["health"], review(world, "health", "L6"), "Which nurses?")
        ask_question(world["health"], review(world, "health", "L5"), "Which doctors?")
    with on_day(5):
        reply_to_question(world["staff"], asked, "Those of the clinic.")
    with on_day(20):
        answer_review(world["tourism"], review(world, "tourism", "L4"), answer=Answer.NO_OBJECTION, remark="Fine.")
        yield world


def test_a_sound_record_passes(world):
    assert (check_record().count, check_record().faults) == (7, [])


ALTERED = {
    "an objection made consent": (
        Review,
        Review.answer == Answer.OBJECTED,
        {"answer": Answer.NO_OBJECTION, "ground": None, "remedy": ""},
    ),
    "another ground": (Review, Review.answer == Answer.OBJECTED, {"ground": Ground.PROCEDURE}),
    "consent out of silence": (
        Review,
        Review.subject_code == "L2",
        {"answer": Answer.NO_OBJECTION, "answered_at": Review.notified_at},
    ),
    "a smaller share": (Review, Review.subject_code == "L2", {"minor": 1}),
    "another reply": (ReviewPause, ReviewPause.reply != "", {"reply": "Nobody's."}),
    "another question": (ReviewPause, ReviewPause.answered_at.is_(None), {"question": "None."}),
    "a letter changed": (Letter, Letter.text == "Fine.", {"text": "Never."}),
    "told somebody else": (Review, Review.subject_code == "L2", {"told_to": "The minister"}),
    "a late word changed": (LateReaction, LateReaction.id > 0, {"remark": "Never."}),
}


@pytest.mark.parametrize("what", ALTERED)
def test_every_alteration_names_its_review(world, what):
    model, where, values = ALTERED[what]
    altered = db.session.scalars(db.select(model).where(where)).one()
    key = altered.id if model is Review else altered.review_id
    db.session.execute(db.update(model).where(where).values(**values))
    (fault,) = check_record().faults
    assert fault.startswith(f"Review {key} ")


def test_a_review_taken_away_is_missed(world):
    gone = review(world, "tourism", "L6").id
    db.session.execute(db.delete(Review).where(Review.id == gone))
    assert [fault for fault in check_record().faults if f"Review {gone} " in fault]


def test_a_rejected_comment_made_accepted_is_found(demo_app):
    assert check_comments().faults == []
    rejected = db.select(Comment).where(Comment.disposition == Disposition.REJECTED).order_by(Comment.id)
    comment = db.session.scalars(rejected).first()
    comment.disposition = Disposition.ACCEPTED
    db.session.flush()
    assert check_comments().faults == [f"Comment {comment.id} is not as the audit log recorded it: disposition."]


def test_an_export_with_another_answer_is_refused(demo_app):
    """Whether the file was changed, even by whoever holds the key, or the database that it was made from."""
    seal_all()
    chosen = [row.Decision for row in list_decisions() if row.Decision.title.startswith("Budget 2")]
    files = unpack(build_bundle(chosen, in_folders=False))
    told = json.loads(files["review.json"])
    objected = next(each for each in told["reviews"] if each["state"] == "objected")
    objected |= {"state": "no_objection", "ground": None, "remedy": ""}
    forged = pack({**files, "review.json": canonical_bytes(told)})
    assert any("not as the audit log recorded it: ground, remedy, state" in fault for fault in refusal(forged))
    for each in told["reviews"]:
        del each["letters"]
    assert any("it: letters" in fault for fault in refusal(pack({**files, "review.json": canonical_bytes(told)})))
    # What was taken out of the database is missed in a bundle made of it.
    db.session.execute(
        db.delete(Review).where(Review.subject_code == "L6", Review.id.not_in(db.select(LetterPart.review_id)))
    )
    fault, *_shifted = refusal(build_bundle(chosen, in_folders=False))
    assert fault.startswith("review.json: it holds 6 reviews, and the audit log 7.")


def test_an_export_misses_a_comment_taken_out_of_the_database(demo_app):
    seal_all()
    chosen = [row.Decision for row in list_decisions() if row.Decision.title.startswith("Adoption of")]
    gone = db.select(Comment.id).where(Comment.parent_id.is_(None), Comment.text.startswith("Let patients report"))
    db.session.execute(db.delete(Comment).where(Comment.id.in_(gone)))
    assert refusal(build_bundle(chosen, in_folders=False)) == [
        "comments.json: comments that stand in the log are missing."
    ]
