"""An amendment is a step of its motion, and can be counted again until that opens."""

import pytest

from govern import texts
from govern.extensions import db
from govern.kernel.zips import unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.queries.register_check import check_register
from govern.overview.rules.verification.bundle import verify
from govern.overview.rules.verification.decision import check_decision
from govern.overview.rules.verification.report import Report
from govern.voting.discussion.actions.comments import write_comment
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.main_document import keep_reading, read_main_document
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.queries.checks import check_numbers
from govern.voting.votes.queries.recounts import check_results
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.rules.main_document import with_document
from tests.support.assembly import NAMES, Assembly
from tests.support.meetings import mails
from tests.support.pages import text_in

pytestmark = pytest.mark.slow
MOVE = "The office moves to the harbour.\n\nThe move may cost 20,000.\n\nIt happens in May."
AMEND = "Put the amendment to the vote"


@pytest.fixture
def hall(app, at_d):
    made = Assembly(app)
    made.other = made.prepare(2, "Accounts", "They are approved.")
    made.move = made.prepare(3, "The move", MOVE)
    made.call()
    made.mark(*NAMES[:7])
    return made


def test_an_amendment_to_a_rejected_motion_is_only_in_its_minutes_and_its_bundle(hall):
    hall.amend(hall.other, 0, "They are noted.")
    hall.amend(hall.move, 1, "The move may cost 40,000.")
    hall.count(3, AMEND, 6, 1)
    hall.count(3, "Put to the vote", 5, 2)
    hall.count(3, "Miscounted?", 2, 5, miscount="Swapped")
    hall.post("~/end")
    hall.work()
    step, first, second = (get_vote_detail(vote.id) for vote in hall.votes(3))
    assert (step.number, first.decision.sequence, second.decision.sequence) == (None, 1, 2)
    db.session.expunge_all()
    minutes = hall.get("~/minutes").text
    assert "Amendment 1 to The move" in minutes
    assert "6 for, 1 against" in minutes
    assert "Amendment 1" not in hall.get("/decisions").text
    assert hall.get(f"/votes/{step.vote.id}/certificate").status_code == 404
    pages = ("/", "~", "~/minutes", "/votes?view=closed", "/search?q=amendment", f"/votes/{step.vote.id}")
    for address in (*pages, f"/decisions/{first.number}"):
        page = hall.get(address, follow_redirects=True)
        assert (page.status_code, step.decision.number in page.text) == (200, False), address
    about_it = {mail.subject for mail in mails("") if "The move" in mail.subject}
    assert about_it == {
        "New amendment: The move",
        "Your amendment has been adopted: The move",
        f"Rejected: The move ({second.number})",
    }

    bundle = build_bundle([second.decision], in_folders=False)
    report = verify(bundle)
    assert report.faults == []
    assert f"Vote {step.vote.id} on an amendment recounted: adopted." in report.checked
    without = Report()
    check_decision(without, {name: file for name, file in unpack(bundle).items() if "/" not in name}, "")
    assert without.faults == [f"{step.decision.number}: its count is missing."]
    assert not any(check().faults for check in (check_numbers, check_results, check_register))


@pytest.mark.parametrize("words", ["The move costs what it must.", ""])
def test_swapped_totals_are_undone_with_their_words_and_the_rival_comes_back(hall, words):
    hall.amend(hall.move, 1, words)
    hall.amend(hall.move, 1, "The move may cost 30,000.")
    hall.count(3, AMEND, 6, 1)
    hall.amend(hall.move, -1, "It happens in June.")
    hall.count(3, AMEND, 7, 0)
    hall.count(3, "Miscounted?", 1, 6, miscount="Swapped")
    states = db.session.scalars(db.select(Amendment.state).order_by(Amendment.number)).all()
    assert states == ["rejected", "proposed", "adopted"]
    assert get_vote_detail(hall.move).text == MOVE.replace("May", "June")


def test_an_amendment_whose_words_were_amended_again_is_not_counted_again(hall):
    for amount in ("40,000", "50,000"):
        hall.amend(hall.move, 1, f"The move may cost {amount}.")
        hall.count(3, AMEND, 6, 1)
    assert "clause has been changed" in hall.press(hall.block(3), "Miscounted?", "Show of hands", miscount="Oh")
    assert not any(vote.annulled_at for vote in hall.votes(3))


def test_a_stopped_amendment_is_put_again_as_an_amendment(hall):
    hall.amend(hall.move, 1, "The move may cost 40,000.")
    hall.press(hall.block(3), AMEND, "Show of hands", "Withdraw the vote")
    hall.count(3, AMEND, 6, 1)
    assert [vote.amends_id for vote in hall.votes(3)] == [hall.move, None]
    assert "40,000" in get_vote_detail(hall.move).text


def test_a_miscount_that_was_already_emailed_is_taken_back_by_email(hall):
    hall.count(3, "Put to the vote", 5, 2)
    hall.post("~/end")
    hall.work()
    hall.post("~/end", over="no")
    hall.count(3, "Miscounted?", 2, 5, miscount="Swapped")
    assert "Annulled: The move" in {mail.subject for mail in mails("")}


def test_an_amendment_that_an_earlier_release_numbered_is_in_the_register_but_not_in_force(hall):
    hall.count(2, "Put to the vote", 6, 1)
    assert "2026-001" in hall.read("/decisions?state=effective")
    get_vote_detail(hall.other).vote.amends_id = hall.move  # as the upgrade does
    db.session.commit()
    assert "2026-001" not in hall.read("/decisions?state=effective")
    assert "Adopted Procedural step" in hall.read("/decisions?state=amendment")


@pytest.mark.parametrize("mover", ["", "Clinic M04"])
def test_the_minutes_do_not_name_the_typist_as_the_mover(hall, mover):
    clause = texts.split(MOVE)[2]
    typed = {"words": "It happens in June.", "reason": "May is busy.", "mover": mover}
    hall.post(f"/votes/{hall.move}/amendments/new", clause=clause.key, seen=clause.hash, **typed)
    hall.count(3, AMEND, 6, 1)
    assert get_vote_detail(hall.votes(3)[0].id).motion.mover == mover
    assert ("Proposed by" in hall.read("~/minutes")) == bool(mover)


def test_the_room_is_warned_of_words_in_the_document_and_of_unanswered_comments(hall):
    read = read_main_document("move.txt", b"Members charge a minimum price.")
    keep_reading(read)
    motion = get_forum(hall.move).motion
    text = with_document(motion.text, read.document)
    with hall.at():
        write_comment(hall.house["hana"], get_forum(hall.move), text="Too far from the station")
        revise_motion(hall.house["staff"], motion, title=motion.title, text=text, mover="", subjects=[], file=read.file)
    db.session.commit()
    step = hall.press(hall.block(3), "Put to the vote")
    assert "price" in text_in(step, "sensitive")
    assert "Too far from the station" in text_in(step, "unanswered")
