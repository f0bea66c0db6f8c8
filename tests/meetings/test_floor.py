"""People in the room nominate, answer and ask for a secret ballot from the meeting's page."""

from dataclasses import replace
from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.rules.lifecycle import Mark
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.notifications.models import Mail
from govern.texts import split
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions.amendments import accept_amendment, propose_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.elections.actions.preparing import prepare_contest, revise_contest
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import change_profile
from govern.voting.votes.queries.checks import CHECKS
from tests.support import factories as make
from tests.support.assembly import NAMES, ORDINARY, Assembly
from tests.support.moving_in import stored
from tests.support.room import SWAP

pytestmark = pytest.mark.ci

TELLERS = {"-teller": "Gil", "second_teller": "Ines"}


@pytest.fixture
def hall(app, at_d):
    """Item 3 is an election for which Dora is nominated, and item 4 a motion that needs seven days of notice."""
    made = Assembly(app)
    staff = made.house["staff"]
    rule = made.adopt("election", replace(ORDINARY, purpose="election", majority="valid", notice_days=7))
    motion = draft_motion(staff, title="Auditor", text="The assembly elects.", mover="", subjects=())
    dora = OptionDraft("Dora", user_id=made.house.people["dora"])
    made.election = prepare_contest(
        staff, motion, get_profile(rule), ContestDraft(OptionKind.PERSONS, Method.PLURALITY, [dora])
    ).id
    attach_vote(staff, made.item(3), made.election)
    made.motion = made.prepare(4, "Article 4", "The board has five seats.", made.adopt("strict", Terms(notice_days=7)))
    made.secret_rule = made.adopt("secret", Terms(secrecy="secret"))
    db.session.commit()
    made.warning = made.get("~/call").text
    made.call()
    made.mark(*NAMES[:-1])
    return made


def act(hall, name, path="", position=3, **data):
    vote = hall.election if position == 3 else hall.motion
    with hall.at():
        address = f"/meetings/items/{hall.items[position - 1]}/floor{path}"
        return hall.client(name).post(address, data={"vote": vote, **data}, headers=SWAP)


def standings(hall):
    db.session.expire_all()
    return {option.label: option.standing.value for option in list_options(hall.election)}


def test_the_call_names_nominees_who_have_not_answered(hall):
    assert "Dora" in lxml.html.fromstring(hall.warning).get_element_by_id("unanswered").text_content()


def test_a_delegate_nominates_and_each_nominee_answers_for_themselves(hall):
    assert f"/floor?vote={hall.election}" in hall.get("~", hall.client("hana")).text
    field = f"n{hall.election}-person"
    dora = list_options(hall.election)[0].id
    act(hall, "hana", **{field: hall.house.people["emil"], f"n{hall.election}-accepts": "y"})
    act(hall, "fay", **{field: hall.house.people["fay"]})
    assert act(hall, "owen", **{field: hall.house.people["emil"]}).status_code == 422
    assert act(hall, "hana", "/answer", answer=f"{dora} accepted").status_code == 403
    act(hall, "dora", "/answer", answer=f"{dora} declined")
    assert standings(hall) == {"Dora": "declined", "Emil": "nominated", "Fay": "accepted"}
    assert hall.votes(3)[0].announced_at is not None, "another candidate needs no new notice"


def test_the_secretary_enters_answers_and_a_guest_where_the_vote_is_opened(hall):
    step = hall.press(hall.block(3), "Put to the vote")
    hall.press(step, "Accept")
    hall.press(step, "Nominate", name="Zoe Outside", accepts="y")
    assert standings(hall) == {"Dora": "accepted", "Zoe Outside": "accepted"}
    hall.press(step, "Show of hands")
    late = act(hall, "hana", **{f"n{hall.election}-person": hall.house.people["emil"]})
    assert (late.status_code, len(standings(hall))) == (422, 2)


@pytest.mark.slow
def test_a_demanded_secret_ballot_keeps_rule_and_notice_and_holds_for_the_run_off(hall):
    step = hall.press(hall.block(3), "Put to the vote")
    hall.press(step, "Accept")
    for name in ("Yan", "Zoe"):
        hall.press(step, "Nominate", name=name, accepts="y")
    act(hall, "hana", "/secrecy")
    warned = hall.press(step, "Show of hands")
    assert "Clinic M01" in lxml.html.fromstring(warned).get_element_by_id(f"demands-{hall.election}").text_content()
    hall.press(warned, "Make it a secret ballot")
    secret = hall.press(hall.block(3), "Put to the vote")
    assert 'value="hands"' in warned
    assert 'value="hands"' not in secret
    marks = {"marks1": "3", "marks2": "3", "marks3": "2", "blank": "0", "invalid": "0"}
    second_marks = {"marks1": "3", "marks2": "4", "blank": "1", "invalid": "0"}
    hall.press(secret, "On paper", "Close with these totals", **marks, **TELLERS)
    first, run_off = hall.votes(3)
    assert (terms_of(first).secrecy, run_off.made_secret) == ("secret", True)
    assert "by paper ballot. The ballot was secret, at the request of 1 voter." in hall.get("~/minutes").text
    assert "Yan, nominated from the floor" in lxml.html.fromstring(hall.get("~/minutes").text).text_content()
    assert "was elected and," not in hall.get("~/minutes").text
    hall.press(hall.block(3), "Put to the vote", "On paper", "Close with these totals", **second_marks, **TELLERS)
    assert "Yan was elected and," in hall.get("~/minutes").text
    assert [fault for check in CHECKS for fault in check().faults] == []


def test_a_request_that_the_chair_overrules_is_in_the_minutes(hall):
    for name in ("hana", "owen", "grace"):
        act(hall, name, "/secrecy", position=4)
    act(hall, "owen", "/secrecy", position=4, secret="no")
    assert act(hall, NAMES[-1], "/secrecy", position=4).status_code == 422, "is not in the room"
    hall.adopt_by_hands(hall.press(hall.block(4), "Put to the vote"))
    assert "2 voters asked for a secret ballot" in hall.get("~/minutes").text


def test_new_words_can_be_made_secret_or_put_under_a_secret_rule(hall):
    for position, press, typed in (
        (1, "Make it a secret ballot", {}),
        (2, "Vote on phones", {"rule": hall.secret_rule}),
    ):
        hall.press(hall.block(position), "Put to the vote", press, **typed)
        [vote] = hall.votes(position)
        assert vote.opens_at is None
        assert "key-holders" in hall.press(hall.block(position), "Put to the vote")


def test_whoever_gets_no_paper_is_named_with_the_reason(hall):
    db.session.get_one(Member, hall.house.members["M07"]).status = MemberStatus.SUSPENDED
    db.session.commit()
    step = hall.press(hall.block(3), "Put to the vote")
    hall.press(step, "Accept")
    page = lxml.html.fromstring(hall.press(step, "On paper", recusals="M06: candidate's employer"))
    assert page.get_element_by_id(f"papers-{hall.items[2]}").text == "Hand out 6 ballot papers."
    named = [row.text_content() for row in page.get_element_by_id(f"without-ballot-{hall.items[2]}").iter("li")]
    assert ["M06" in named[0], "conflict of interest" in named[0]] == [True, True]
    assert ["M07" in named[1], "suspended" in named[1], len(named)] == [True, True, 2]


@pytest.mark.slow
def test_called_words_change_only_by_a_vote_in_the_room_which_the_minutes_mark(hall):
    staff = hall.house["staff"]
    with hall.at():
        forum = get_forum(hall.motion)
        key = split(forum.motion.text)[0].key
        amendment = propose_amendment(
            staff, forum, clause_key=key, new_text="The board has nine seats.", reason="More."
        )
        db.session.commit()
        with pytest.raises(RuleBrokenError, match="has already been sent out with the notice"):
            accept_amendment(staff, forum, amendment)
    db.session.rollback()
    hall.adopt_by_hands(hall.press(hall.block(4), "Put the amendment to the vote"))
    hall.adopt_by_hands(hall.press(hall.block(4), "Put to the vote"))
    amended, motion = hall.votes(4)
    assert amended.text.index("nine") < amended.text.index("five"), "a phone shows the new words first"
    keys = (amended.id, motion.id)
    minutes = lxml.html.fromstring(hall.get("~/minutes").text)
    marked = ["from the floor" in minutes.get_element_by_id(f"procedure-{key}").text for key in keys]
    assert marked == [True, False]


def test_an_election_has_its_notice_back_once_rule_and_method_are_as_called(hall):
    staff = hall.house["staff"]
    [vote] = hall.votes(3)
    called_at, rule, draft = vote.announced_at, get_profile(vote.profile_id), get_contest(vote.id).draft
    change_profile(staff, vote, get_profile(hall.secret_rule))
    revise_contest(staff, vote, replace(draft, method=Method.APPROVAL))
    change_profile(staff, vote, rule)
    assert vote.announced_at is None
    revise_contest(staff, vote, draft)
    assert vote.announced_at == called_at


@pytest.mark.slow
def test_a_paper_in_the_box_counts_when_its_voter_leaves_during_the_count(hall):
    hall.mark(NAMES[7], made=Mark.OUT)
    step = hall.press(hall.block(3), "Put to the vote")
    hall.press(step, "Accept")
    counting = hall.press(step, "On paper")
    hall.at(5)
    hall.mark(NAMES[6], made=Mark.OUT)
    hall.press(counting, "Close with these totals", marks1=7, against=0, blank=0, invalid=0, **TELLERS)
    hall.adopt_by_hands(hall.press(hall.block(4), "Put to the vote"))
    minutes = lxml.html.fromstring(hall.get("~/minutes").text)
    assert "7 of the 9" in minutes.get_element_by_id(f"procedure-{hall.election}").text
    assert "6 of the 9" in minutes.get_element_by_id(f"procedure-{hall.motion}").text


def test_an_amendment_sent_in_beforehand_is_minuted_with_its_day(hall):
    sent_at = hall.meeting.starts_at - timedelta(days=3)
    with clock.frozen_at(sent_at):
        forum = get_forum(hall.motion)
        key = split(forum.motion.text)[0].key
        propose_amendment(hall.house["staff"], forum, clause_key=key, new_text="Nine seats.", reason="More.")
        db.session.commit()
    hall.adopt_by_hands(hall.press(hall.block(4), "Put the amendment to the vote"))
    minutes = " ".join(hall.get("~/minutes").text.split())
    assert f"proposed on {sent_at:%a %-d %b %Y}, and was not part of the notice" in minutes


def test_the_notice_names_the_office_that_an_election_fills(app, at_d):
    hall = Assembly(app)
    staff = hall.house["staff"]
    council = make.body("COUNCIL", "Council", BodyKind.COMMITTEE)
    seat = {"body_id": council.id, "office_id": make.seat(council, 1, "Treasurer").id}
    draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, [OptionDraft("Dora")], **seat)
    motion = draft_motion(staff, title="Election", text="The assembly elects.", mover="", subjects=())
    vote = prepare_contest(staff, motion, get_profile(hall.adopt("election", ORDINARY)), draft)
    attach_vote(staff, hall.item(3), vote.id)
    hall.call()
    assert any("Office to be filled: Treasurer (Council)." in mail.text for mail in stored(Mail))


def test_without_scripts_an_answer_leads_back_to_the_vote(hall):
    address = f"/meetings/items/{hall.items[2]}/floor"
    [dora] = list_options(hall.election)
    answer = hall.post(f"{address}/answer", hall.client("dora"), vote=hall.election, answer=f"{dora.id} accepted")
    assert (answer.status_code, answer.location) == (303, f"{address}?vote={hall.election}")
    assert standings(hall) == {"Dora": "accepted"}
