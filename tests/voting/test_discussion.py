"""Comments, dispositions, amendments and versions of a text, through the actions."""

from dataclasses import replace
from datetime import timedelta

import pytest

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.models import Cluster
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions import amendments
from govern.voting.discussion.actions import comments as discussion
from govern.voting.discussion.actions.consultation import set_window
from govern.voting.discussion.models import Comment
from govern.voting.discussion.queries.comments import list_wordings
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.access import may_accept_amendment
from govern.voting.discussion.rules.amendments import AmendmentState, conflicts
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.queries import motions
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.motions import TEXT, YEAR, announced, liaison, propose, speaker
from tests.support.todo import waiting_for
from tests.support.votes import NO, YES

pytestmark = pytest.mark.usefixtures("app", "at_d")


@pytest.fixture
def house(app, at_d):
    return story.found()


def test_comments_count_and_are_answered_until_the_consultation_ends(house):
    forum = announced(house, consultation_days=60)
    said = discussion.write_comment(speaker(house, "M01"), forum, text="Too seldom.", clause_key="/1")
    assert (said.organisation, said.clause_key, said.late) == ("Member M01", "/1", False)
    day_61 = forum.vote.announced_at + timedelta(days=60)
    with clock.frozen_at(day_61 - timedelta(days=1)), pytest.raises(RuleBrokenError):
        story.open_now(house, forum.vote)
    with clock.frozen_at(day_61):
        late = discussion.write_comment(speaker(house, "M02"), forum, text="Me too.")
        assert late.late
        with pytest.raises(InputError):
            discussion.dispose_comment(house.staff, forum, said, disposition=Disposition.REJECTED, reason="")
        discussion.dispose_comment(house.staff, forum, said, disposition=Disposition.NOTED, reason="Next year.")
        with pytest.raises(RuleBrokenError, match="next review"):
            discussion.dispose_comment(house.staff, forum, late, disposition=Disposition.NOTED, reason="x")
        story.open_now(house, forum.vote)


def test_a_comment_blocks_by_the_role_in_which_it_was_written(house):
    forum = announced(house)
    delegate = speaker(house, "M01")
    discussion.write_comment(delegate, forum, text="Too seldom.")
    said = discussion.write_comment(replace(liaison(), user_id=delegate.user_id), forum, text="Who pays?")
    with pytest.raises(RuleBrokenError, match=said.organisation):
        story.open_now(house, forum.vote)
    discussion.dispose_comment(house.staff, forum, said, disposition=Disposition.NOTED, reason="The cluster.")
    assert story.open_now(house, forum.vote).opens_at is not None


def test_the_liaison_has_its_grace_where_it_is_set(house):
    forum, health = announced(house, consultation_days=60), liaison()
    set_window(house.staff, forum, closes_at=None, grace_days=5)
    with clock.frozen_at(forum.vote.announced_at + timedelta(days=61)):
        assert not discussion.write_comment(health, forum, text="We note this.").late
        assert discussion.write_comment(speaker(house, "M01"), forum, text="Late.").late
        with pytest.raises(RuleBrokenError, match="Comments are open until"):
            story.open_now(house, forum.vote)


def test_a_comment_is_changed_for_a_quarter_of_an_hour_and_keeps_its_wordings(house):
    forum, me = announced(house), speaker(house, "M01")
    said = discussion.write_comment(me, forum, text="Frist.")
    discussion.edit_comment(me, forum, said, text="First.")
    assert (said.text, [w.text for w in list_wordings(said.id)]) == ("First.", ["Frist."])
    with pytest.raises(RuleBrokenError, match="can only be changed by its author"):
        discussion.edit_comment(speaker(house, "M02"), forum, said, text="Mine.")
    with clock.frozen_at(said.written_at + timedelta(minutes=15)), pytest.raises(RuleBrokenError, match="15 minutes"):
        discussion.edit_comment(me, forum, said, text="Second.")


def test_replies_stand_one_level_deep(house):
    forum = announced(house)
    said = discussion.write_comment(speaker(house, "M01"), forum, text="One.", clause_key="/2")
    reply = discussion.write_comment(speaker(house, "M02"), forum, text="Two.", parent=said)
    deeper = discussion.write_comment(speaker(house, "M03"), forum, text="Three.", parent=reply)
    assert {reply.parent_id, deeper.parent_id} == {said.id}
    assert reply.clause_key == "/2"


def test_an_accepted_amendment_makes_the_next_version_and_the_notice_stands(house):
    forum = announced(house)
    made = propose(house, forum, YEAR.replace("every year", "every quarter"))
    with pytest.raises(RuleBrokenError, match="1 amendment has not been decided"):
        story.open_now(house, forum.vote)
    with pytest.raises(NotAllowedError):
        amendments.accept_amendment(speaker(house, "M02"), forum, made)
    amendments.accept_amendment(house.staff, forum, made)
    assert made.state is AmendmentState.ADOPTED
    assert "every quarter" in forum.motion.text
    assert [v.number for v in motions.list_versions_of(forum.motion)] == [1, 2]
    assert motions.list_versions_of(forum.motion)[0].text == TEXT
    assert forum.vote.announced_at is not None
    story.open_now(house, forum.vote)
    assert forum.vote.text_hash == sha256_hex(forum.motion.text.encode())


def test_untouched_amendments_are_carried_on_and_the_others_fall(house):
    forum = announced(house)
    first = propose(house, forum, YEAR.replace("year", "quarter"))
    same_words = propose(house, forum, YEAR.replace("year", "month"), code="M02")
    apart = propose(house, forum, YEAR.replace("board", "secretariat"), code="M03")
    elsewhere = propose(house, forum, "2. It begins in June.", code="M05", key="/2")
    amendments.accept_amendment(house.staff, forum, first)
    assert same_words.state is AmendmentState.FALLEN
    assert "version 2" in same_words.outcome
    assert apart.new_text == "1. The register is checked every quarter by the secretariat."
    assert (apart.version, elsewhere.version) == (2, 2)
    amendments.accept_amendment(house.staff, forum, apart)
    amendments.accept_amendment(house.staff, forum, elsewhere)
    assert forum.motion.text.endswith(
        "1. The register is checked every quarter by the secretariat.\n2. It begins in June."
    )


@pytest.mark.parametrize(
    ("clause", "key", "changes"),
    [
        (
            "- Budget line L2, Campaign: own share EUR 18,000.00; tourism EUR 18,000.00",
            "/p2",
            [("share EUR 18", "share EUR 20"), ("tourism EUR 18", "tourism EUR 20")],
        ),
        ("C-05 MUST The log is checked every quarter.", "c-05", [("quarter", "month"), ("MUST", "SHOULD")]),
    ],
)
def test_a_line_and_a_clause_with_a_code_change_as_a_whole(house, clause, key, changes):
    """Taken together, the two would adopt a sum, or a duty, that nobody proposed."""
    tourism = factories.department().id
    subjects = [SubjectDraft("budget_line", "L2", "Campaign", 18_000_00, {tourism: 18_000_00})]
    profile = story.adopt(house, story.simple())
    text = "We adopt this." if key == "/p2" else f"We adopt this.\n\n{clause}"
    vote = story.prepare(house, profile, text=text, subjects=subjects)
    announce_vote(house.staff, vote)
    forum = get_forum(vote.id)
    one, two = (propose(house, forum, clause.replace(*change), key=key) for change in changes)
    assert conflicts([one, two]) == {one.id: [two.id], two.id: [one.id]}
    amendments.accept_amendment(house.staff, forum, one)
    assert one.new_text in forum.motion.text
    assert two.state is AmendmentState.FALLEN


def test_the_furthest_is_voted_first_and_its_words_are_taken_over(house):
    forum = announced(house)
    near = propose(house, forum, YEAR.replace("year", "month"))
    far = propose(house, forum, YEAR.replace("every year", "whenever a member asks"), code="M02")
    with pytest.raises(RuleBrokenError, match=f"Amendment {far.id} makes wider changes"):
        amendments.put_amendment_to_vote(house.staff, forum, near)
    vote = amendments.put_amendment_to_vote(house.staff, forum, far)
    story.open_now(house, vote)
    story.cast_all(house, vote, YES)
    with pytest.raises(RuleBrokenError, match="There is an open vote"):
        amendments.accept_amendment(house.staff, forum, near)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        db.session.expire_all()
        assert far.state is AmendmentState.ADOPTED
        assert (decision.numbered, far.state) == (False, "adopted")
        assert near.state is AmendmentState.FALLEN
        assert "whenever a member asks" in forum.motion.text


def test_the_chair_sets_the_order_and_a_lost_vote_leaves_the_text(house):
    forum = announced(house)
    near = propose(house, forum, YEAR.replace("year", "month"))
    far = propose(house, forum, YEAR.replace("every year", "whenever a member asks"), code="M02")
    amendments.order_amendment(house.staff, forum, near, distance=50)
    vote = amendments.put_amendment_to_vote(house.staff, forum, near)
    story.open_now(house, vote)
    story.cast_all(house, vote, NO)
    with story.after_closing(vote):
        declare(house.staff, vote)
        db.session.expire_all()
        assert near.state is AmendmentState.REJECTED
        assert far.state is AmendmentState.PROPOSED
        assert forum.motion.text == TEXT


def test_the_vote_on_an_amendment_is_named_in_the_clusters_language(house):
    forum = announced(house)
    made = propose(house, forum, YEAR.replace("year", "month"))
    db.session.execute(db.update(Cluster).values(locale="pt_PT"))
    vote = amendments.put_amendment_to_vote(house.staff, forum, made)
    assert get_motion(vote.motion_id).title == f"Alteração {made.id} a {forum.motion.title}"


def test_the_chair_of_the_body_that_moved_accepts_for_it(app, at_d):
    house = story.found(board=True)
    panel = factories.body("ETHICS", "Comiss\u00e3o de \u00e9tica", BodyKind.PANEL)
    chairs = [
        Actor(0, "Chair", Capacity.SEAT, roles=frozenset({Role.CHAIR}), seat_id=0, body_id=body.id)
        for body in (house.board, panel)
    ]
    forum = announced(house)
    for mover, accepts in (("The board", [True, False]), ("Comiss\u00e3o de \u00c9tica", [False, True])):
        forum.motion.mover = mover
        assert [may_accept_amendment(chair, forum) for chair in chairs] == accepts


def test_the_body_that_decides_the_motion_decides_on_its_amendments(app, at_d):
    house = story.found(board=True)
    ordinary = Terms(purpose="ordinary")
    story.adopt(house, story.simple(), code="board", body=house.board, terms=ordinary)
    terms = Terms(purpose="admission")
    admission = story.adopt(house, story.simple("2/3"), code="admission", body=house.board, terms=terms)
    chosen = replace(ordinary, method="approval")
    for code, body, terms in (("assembly", house.assembly, ordinary), ("seats", house.board, chosen)):
        story.adopt(house, story.simple(), code=code, body=body, terms=terms)
    vote = story.prepare(house, admission, text=TEXT)
    announce_vote(house.staff, vote)
    forum = get_forum(vote.id)
    made = amendments.propose_amendment(house.staff, forum, clause_key="/2", new_text="2. In June.", reason="Later")
    put = amendments.put_amendment_to_vote(house.staff, forum, made)
    assert (put.body_id, get_profile(put.profile_id).code) == (house.board.id, "board")


def test_an_amendment_to_an_ordinary_motion_is_voted_on_under_the_same_rule(house):
    forum = announced(house)
    story.adopt(house, story.simple("2/3"), code="later", terms=Terms(secrecy="secret"))
    put = amendments.put_amendment_to_vote(house.staff, forum, propose(house, forum, "", key="/2"))
    assert put.profile_id == forum.profile.id


def test_a_withdrawn_vote_gives_the_amendment_back(house):
    forum = announced(house)
    made = propose(house, forum, YEAR.replace("year", "month"))
    withdraw_vote(house.staff, amendments.put_amendment_to_vote(house.staff, forum, made))
    amendments.withdraw_amendment(speaker(house, "M01"), forum, made)
    assert (made.state, made.vote_id) == (AmendmentState.WITHDRAWN, None)
    story.open_now(house, forum.vote)


def test_what_an_amendment_must_say(house):
    forum = announced(house)
    with pytest.raises(InputError, match="have not changed the text"):
        propose(house, forum, f"  {YEAR}\r\n")
    with pytest.raises(InputError, match="changed or deleted"):
        propose(house, forum, "x", key="/99")
    struck = propose(house, forum, "", key="/2")
    amendments.accept_amendment(house.staff, forum, struck)
    assert forum.motion.text.endswith("by the board.")


def test_revising_the_text_keeps_its_versions_and_takes_the_notice_back(house):
    forum = announced(house)
    made = propose(house, forum, "2. It begins in June.", key="/2")
    revise_motion(
        house.staff,
        forum.motion,
        title="A motion",
        text=TEXT.replace("every year", "daily"),
        mover="Board",
        subjects=[],
    )
    assert forum.vote.announced_at is None
    assert [v.number for v in motions.list_versions_of(forum.motion)] == [1, 2]
    assert (made.version, made.state) == (2, AmendmentState.PROPOSED)


def test_what_waits_for_the_secretariat(house):
    forum = announced(house)
    discussion.write_comment(speaker(house, "M01"), forum, text="One.")
    propose(house, forum, "2. It begins in June.", key="/2")
    items = waiting_for(house.staff, "comment", "amendment")
    found = {(item.kind.name, item.link.values["vote_id"]) for item in items}
    assert found == {
        ("comment", forum.vote.id),
        ("amendment", forum.vote.id),
    }
    assert waiting_for(house.delegate("M01"), "comment", "amendment", "answered") == []


def test_comments_do_not_exist_before_the_notice(house):
    vote = story.prepare(house, story.adopt(house, story.simple()))
    with pytest.raises(RuleBrokenError, match="notice of the vote"):
        discussion.write_comment(speaker(house, "M01"), get_forum(vote.id), text="x")
    assert db.session.query(Comment).count() == 0


DUTIES = """1. The clinic keeps the consent form for ten years.
2. The clinic keeps the hand-over record for two years.
3. The hotel keeps the medication log for two years."""


def revise(house, forum, text):
    revise_motion(house.staff, forum.motion, title="A motion", text=text, mover="Board", subjects=[])


def test_an_amendment_and_a_comment_go_along_with_a_clause_that_is_numbered_anew(house):
    forum = announced(house, text=DUTIES)
    log = propose(house, forum, "3. The hotel keeps the medication log for five years.", key="/3")
    said = discussion.write_comment(speaker(house, "M03"), forum, text="On the second duty.", clause_key="/2")
    first = "1. The clinic keeps the consent form for ten years."
    amendments.accept_amendment(house.staff, forum, propose(house, forum, f"{first}\n2. A new duty.", key="/1"))
    # There are two points "2." by now; the secretariat numbers them 1 to 4.
    record, medicines = DUTIES.splitlines()[1:]
    revise(house, forum, f"{first}\n2. A new duty.\n3. {record[3:]}\n4. {medicines[3:]}")
    assert (log.state, log.clause_key, log.new_text) == (
        AmendmentState.PROPOSED,
        "/4",
        "4. The hotel keeps the medication log for five years.",
    )
    assert said.clause_key == "/3"
    amendments.accept_amendment(house.staff, forum, log)
    assert forum.motion.text.splitlines()[2:] == [
        "3. The clinic keeps the hand-over record for two years.",
        "4. The hotel keeps the medication log for five years.",
    ]


def test_another_clause_at_the_same_place_takes_over_nothing(house):
    forum = announced(house, text=DUTIES)
    log = propose(house, forum, "3. The hotel keeps the medication log for five years.", key="/3")
    said = discussion.write_comment(speaker(house, "M03"), forum, text="On the log.", clause_key="/3")
    reply = discussion.write_comment(speaker(house, "M02"), forum, text="Yes.", parent=said)
    revise(house, forum, DUTIES.replace("medication log", "guest book"))
    assert log.state is AmendmentState.FALLEN
    assert "changed in version 2" in log.outcome
    clauses = texts.split(forum.motion.text)
    assert texts.find_clause(clauses, said.clause_key, said.clause_hash) is None
    assert (said.version, reply.version) == (1, 1)


def test_what_is_written_on_a_clause_stays_off_the_one_that_took_its_place_meanwhile(house):
    forum = announced(house, text=DUTIES)
    seen = texts.split(DUTIES)[2].hash
    revise(house, forum, DUTIES.replace("medication log", "guest book"))
    announce_vote(house.staff, forum.vote)
    with pytest.raises(InputError, match="changed or deleted while you were writing"):
        discussion.write_comment(speaker(house, "M03"), forum, text="On the log.", clause_key="/3", seen=seen)
    with pytest.raises(InputError, match="changed or deleted while you were writing"):
        amendments.propose_amendment(
            speaker(house, "M03"), forum, clause_key="/3", seen=seen, new_text="3. Five years.", reason="Our insurer"
        )


def test_comments_stay_with_a_clause_that_an_amendment_rewrote(house):
    forum = announced(house, text=DUTIES)
    said = discussion.write_comment(speaker(house, "M03"), forum, text="Longer.", clause_key="/3")
    five = propose(house, forum, "3. The hotel keeps the medication log for five years.", key="/3")
    amendments.accept_amendment(house.staff, forum, five)
    clauses = texts.split(forum.motion.text)
    assert texts.find_clause(clauses, said.clause_key, said.clause_hash).text == five.new_text
