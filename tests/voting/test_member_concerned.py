"""The member that a motion concerns is proposed for recusal, with its group and its people's seats."""

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.actions.proposals import repeat_vote
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.models import ToldRecusal, Vote
from govern.voting.votes.queries.recusals import get_recusals
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote_detail
from tests.support import votes as story
from tests.support.edits import post_seen
from tests.support.ownership import same_owner
from tests.support.pages import refusal

pytestmark = pytest.mark.ci

MOTION = {"title": "A lease", "text": "We rent the zebra hall.", "profile": "rule"}
GROUNDS = {"M06": "the motion concerns Member M06", "M17": "in the same group of companies as Member M06"}


@pytest.fixture
def house(app, at_d):
    found = story.found(members=[*story.BOARD[1:]], weights=False, board=True)
    quorum = [{"count": "heads", "number": 1, "share": None}]
    story.adopt(found, story.simple(quorum=quorum), terms=Terms(second_call=SecondCall()))
    story.adopt(found, story.simple(), code="board", body=found.board)
    same_owner(found.members["M06"], found.members["M17"])
    # Requests end the session, and these rows are read afterwards.
    db.session.flush()
    db.session.expunge_all()
    return found


@pytest.fixture
def clerk(app, house):
    return app.test_client().as_user(house.staff_user.id)


def newest():
    vote = db.session.scalar(select(Vote).order_by(Vote.id.desc()))
    db.session.expunge(vote)
    return vote


def send(clerk, address, **typed):
    form = lxml.html.fromstring(clerk.get(address).text).get_element_by_id("vote-form")
    assert clerk.post(address, data=dict(form.form_values()) | MOTION | typed).status_code == 303
    return newest()


def announce(clerk, vote):
    assert clerk.post(f"/votes/{vote.id}/notice").status_code == 303


def grounds(vote):
    return {each.code: each.ground for each in get_recusals(vote.id).proposals}


def page_of(app, person, vote):
    return app.test_client().as_user(person.id).get(f"/votes/{vote.id}", follow_redirects=True).text


def test_the_group_is_kept_out_until_the_chair_lifts_it(app, house, clerk):
    vote = send(clerk, "/votes/new", concerned=house.members["M06"].id)
    assert grounds(vote) == GROUNDS
    assert subjects_of(vote.motion_id) == []
    assert GROUNDS["M06"] in clerk.get(f"/votes/{vote.id}/recusals").text
    assert GROUNDS["M06"] in clerk.post(f"/votes/{vote.id}/check", data={"closes_on": "2026-12-10"}).text
    announce(clerk, vote)
    for code, person in house.delegates.items():
        assert ("zebra" in page_of(app, person, vote)) == (code not in GROUNDS)
    contest(house.delegate("M17"), vote, "M17", reason="Sold")
    rule_on(house.staff, vote, "M17", lifted=True, reason="It was sold")
    assert "zebra" in page_of(app, house.delegates["M17"], vote)
    story.open_now(house, vote)
    assert set(grounds(vote)) == {"M06"}


def test_seats_are_proposed_and_a_closed_vote_stays_closed(app, house, clerk):
    vote = send(clerk, "/votes/new", concerned=house.members["M06"].id, profile="board", confidential="y")
    announce(clerk, vote)
    assert "zebra" in page_of(app, house.holders["chair"], vote)
    assert grounds(vote) == {f"S{house.seats[code].id}": ground for code, ground in GROUNDS.items()}
    assert "zebra" not in page_of(app, house.holders["M06"], vote)
    assert GROUNDS["M17"] not in page_of(app, house.delegates["M17"], vote)


def test_editing_keeps_the_member_until_it_is_taken_off(app, house, clerk):
    vote = send(clerk, "/votes/new")
    announce(clerk, vote)
    edit = f"/votes/{vote.id}/edit"
    send(clerk, edit, concerned=house.members["M06"].id)
    send(clerk, edit, mover="Board")
    assert post_seen(clerk, edit, MOTION).status_code == 303
    assert refusal(post_seen(clerk, edit, MOTION | {"concerned": "nobody"}))
    assert grounds(vote) == GROUNDS
    send(clerk, edit, concerned="")
    assert grounds(vote) == {}
    assert "zebra" in page_of(app, house.delegates["M06"], vote)


def test_copies_and_second_calls_keep_the_member(house, clerk):
    member_id = house.members["M06"].id
    first = story.open_now(house, send(clerk, "/votes/new", concerned=member_id))
    withdraw_vote(house.staff, first, reason="Too early")
    repeated = story.open_now(house, repeat_vote(house.staff, get_vote_detail(first.id)))
    assert grounds(repeated) == GROUNDS
    with story.after_closing(repeated):
        declare_due()
    second_call = get_motion(newest().motion_id)
    assert second_call.follows_id == repeated.motion_id
    assert second_call.concerned_member_id == member_id
    assert grounds(send(clerk, f"/votes/new?follows={first.id}")) == GROUNDS


@pytest.mark.parametrize("is_corrected_later", [False, True])
def test_the_copy_of_a_vote_about_the_wrong_member_keeps_out_only_the_right_one(app, house, clerk, is_corrected_later):
    first = send(clerk, "/votes/new", concerned=house.members["M06"].id)
    withdraw_vote(house.staff, first, reason="Wrong member")
    address = f"/votes/new?follows={first.id}"
    if is_corrected_later:
        address = f"/votes/{send(clerk, address).id}/edit"
    form = lxml.html.fromstring(clerk.get(address).text).get_element_by_id("vote-form")
    clerk.post(form.action, data=dict(form.form_values()) | {"concerned": house.members["M01"].id})
    copy = newest()
    announce(clerk, copy)
    assert (copy.id, set(grounds(copy))) == (2, {"M01"})
    assert "zebra" in page_of(app, house.delegates["M06"], copy)


def test_the_copy_of_a_vote_about_the_wrong_member_keeps_the_recusals_that_were_entered_by_hand(app, house, clerk):
    first = send(clerk, "/votes/new", concerned=house.members["M06"].id)
    other = next(code for code in house.members if code not in {"M01", *GROUNDS})
    db.session.add(ToldRecusal(vote_id=first.id, code=other, member_id=house.members[other].id, ground="owns it"))
    withdraw_vote(house.staff, first, reason="Wrong member")
    copy = send(clerk, f"/votes/new?follows={first.id}", concerned=house.members["M01"].id)
    announce(clerk, copy)
    assert grounds(copy) == {"M01": "the motion concerns Member M01", other: "owns it"}
    assert "zebra" not in page_of(app, house.delegates[other], copy)
