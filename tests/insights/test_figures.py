"""The figures of a motion are part of its text: announced, versioned, amended, frozen, and compared with the log."""

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.discussion.actions import amendments
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.amendments import AmendmentState
from govern.voting.votes.actions.calls import open_call
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.models import Motion, Subject, SubjectShare
from govern.voting.votes.queries import motions
from govern.voting.votes.queries.calls import find_call_after
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.text_checks import check_motions
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.votes import YES

pytestmark = pytest.mark.usefixtures("app", "at_d")
WORDS = "The assembly funds the campaign."
LINE = "- Budget line L2, Campaign: own share EUR 15,000.00; tourism EUR 45,000.00"


@pytest.fixture
def house(app, at_d):
    return story.found()


@pytest.fixture
def tourism(house):
    return factories.department("tourism", "Department of Tourism").id


def campaign(tourism, own=15_000_00, share=45_000_00):
    return SubjectDraft("budget_line", "L2", "Campaign", own, {tourism: share})


def announced(house, tourism, **terms):
    profile = story.adopt(house, story.simple(), terms=Terms(**terms))
    vote = story.prepare(house, profile, title="Campaign", text=WORDS, subjects=[campaign(tourism)])
    announce_vote(house.staff, vote)
    return get_forum(vote.id)


def revise(house, forum, *subjects, text=WORDS):
    revise_motion(house.staff, forum.motion, title="Campaign", text=text, mover="Board", subjects=subjects)


def amend(house, forum, words):
    lines = forum.motion.text.count("\n- ")
    return amendments.propose_amendment(
        house.delegate("M01"), forum, clause_key=f"/p{1 + lines}", new_text=words, reason="It is too much"
    )


def test_a_changed_figure_is_a_changed_text_that_needs_a_new_notice(house, tourism):
    forum = announced(house, tourism)
    assert forum.motion.text == f"{WORDS}\n\n{LINE}"
    revise(house, forum, campaign(tourism))
    assert (forum.vote.announced_at is None, motions.count_versions(forum.motion)) == (False, 1)
    revise(house, forum, campaign(tourism, share=1))
    assert (forum.vote.announced_at, motions.count_versions(forum.motion)) == (None, 2)
    assert forum.motion.text.endswith("tourism EUR 0.01")
    story.open_now(house, forum.vote)
    assert forum.vote.text_hash == sha256_hex(f"{WORDS}\n\n{LINE.replace('45,000.00', '0.01')}".encode())


def test_a_draft_whose_text_has_no_figures_yet_keeps_its_notice(house, tourism):
    forum = announced(house, tourism)
    db.session.execute(db.update(Motion).values(text=WORDS))  # as it was stored before figures stood in texts
    db.session.expire_all()
    revise(house, forum, campaign(tourism))
    assert (forum.motion.text, forum.vote.announced_at is None) == (WORDS, False)


def test_an_amendment_changes_the_amounts_that_departments_are_asked_about(house, tourism):
    forum = announced(house, tourism)
    less = amend(house, forum, LINE.replace("45,000.00", "20,000"))
    more = amend(house, forum, LINE.replace("15,000.00", "20,000"))
    amendments.accept_amendment(house.staff, forum, less)
    assert subjects_of(forum.motion.id) == [campaign(tourism, share=20_000_00)]
    assert more.state is AmendmentState.FALLEN, "40,000 for both together is a line that nobody proposed"
    assert forum.motion.text.endswith("own share EUR 15,000.00; tourism EUR 20,000.00")
    assert check_motions().faults == []


def test_an_amendment_has_the_words_that_the_text_gets(house, tourism):
    forum = announced(house, tourism)
    with pytest.raises(InputError, match="have not changed the text"):
        amend(house, forum, LINE.replace("45,000.00", "45000"))
    less = amend(house, forum, LINE.replace("45,000.00", "20,000"))
    amendments.accept_amendment(house.staff, forum, less)
    assert forum.motion.text == f"{WORDS}\n\n{less.new_text}"


def test_lines_are_added_and_struck_by_amendment(house, tourism):
    forum = announced(house, tourism)
    fairs = "- Budget line L3, Fairs: own share EUR 5.00"
    amendments.accept_amendment(house.staff, forum, amend(house, forum, f"{LINE}\n{fairs}"))
    assert [subject.code for subject in subjects_of(forum.motion.id)] == ["L2", "L3"]
    amendments.accept_amendment(house.staff, forum, amend(house, forum, ""))
    assert [subject.code for subject in subjects_of(forum.motion.id)] == ["L2"]


def test_an_amendment_that_no_line_can_be_read_from_is_refused(house, tourism):
    forum = announced(house, tourism)
    for words in ("Line L2 is EUR 40,000, of which Tourism 20,000.", f"{LINE}\n{LINE}", LINE.replace("tour", "t")):
        with pytest.raises(InputError):
            amend(house, forum, words)


def test_two_amendments_that_add_the_same_line_cannot_both_be_adopted(app, house, tourism):
    forum = announced(house, tourism)
    first = amend(house, forum, f"{LINE}\n- Budget line L3, Fairs: own share EUR 5.00")
    other = amendments.propose_amendment(
        house.delegate("M02"),
        forum,
        clause_key="/p1",
        new_text=f"{WORDS}\n\n- Budget line L3, Shows: own share EUR 7.00",
        reason="Shows are better",
    )
    amendments.accept_amendment(house.staff, forum, first)
    number, staff = other.id, app.test_client().as_user(house.staff_user, "staff")
    said = staff.post(f"/votes/{forum.vote.id}/amendments/{number}/accept", follow_redirects=True).text
    assert ("Two subjects have the code L3" in said, "The text has been changed" in said) == (True, False)
    assert db.session.get(Amendment, number).state is AmendmentState.FALLEN


@pytest.fixture(params=["first call", "second call"])
def decided(house, tourism, request):
    """A decision; one of a second call stands on a motion of its own."""
    terms = Terms(second_call=SecondCall(after_days=7))
    profile = story.adopt(house, story.simple(quorum=[{"count": "heads", "share": "1/2"}]), terms=terms)
    vote = story.open_now(house, story.prepare(house, profile, text=WORDS, subjects=[campaign(tourism)]))
    if request.param == "second call":
        with story.after_closing(vote):
            declare(house.staff, vote)
            call = find_call_after(vote.id)
        with clock.frozen_at(call.opens_at):
            open_call(call.vote_id)
            vote = get_vote(call.vote_id)
            story.cast_all(house, vote, YES)
    else:
        story.cast_all(house, vote, YES)
    with story.after_closing(vote):
        return declare(house.staff, vote)


@pytest.mark.parametrize("change", ["share", "own", "title", "gone"])
def test_a_figure_altered_after_the_vote_is_found_by_check_and_verify(decided, change):
    seal_all()
    assert check_motions().faults == []
    assert verify(build_bundle([decided], in_folders=False)).faults == []
    altered = {
        "share": db.update(SubjectShare).values(minor=SubjectShare.minor * 10),
        "own": db.update(Subject).values(own_minor=1),
        "title": db.update(Subject).values(title="Fairs"),
        "gone": db.delete(SubjectShare),
    }
    db.session.execute(altered[change])
    db.session.expire_all()
    assert [fault for fault in check_motions().faults if "amounts" in fault]
    assert [fault for fault in verify(build_bundle([decided], in_folders=False)).faults if "amounts" in fault]


def test_a_text_altered_in_the_database_is_found(house, tourism):
    forum = announced(house, tourism)
    revise(house, forum, campaign(tourism), text="Other words.")
    assert check_motions().faults == []
    db.session.execute(db.text("UPDATE motion SET text = 'We pay double.'"))
    db.session.execute(db.text("UPDATE text_version SET text = 'We never said so.' WHERE number = 1"))
    db.session.execute(db.text("UPDATE motion SET title = 'Shall we pay double?'"))
    db.session.expire_all()
    assert len(check_motions().faults) == 3
