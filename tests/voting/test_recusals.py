"""Recusals that follow from declared interests: proposed, contested before opening, ruled on, counted nowhere."""

from dataclasses import replace

import pytest

from govern.extensions import db
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.people.interests.rules import Counterparty, InterestKind
from govern.services.notifications.models import Mail
from govern.voting.bylaws.queries.profiles import find_newest_profile
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions import declaring
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import change_profile
from govern.voting.votes.actions.proposals import repeat_vote
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.access import barred_for, find_ground, guarded_votes
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.recusals import get_recusals
from govern.voting.votes.queries.votes import get_motion, get_vote, get_vote_detail
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.motions import tie
from tests.support.pages import tags
from tests.support.votes import NO, YES, cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d")]
L3 = SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})
L4 = SubjectDraft("budget_line", "L4", "Information", 5_000_00, {})
REST = SubjectDraft("budget_line", "L1", "Office", 140_000_00, {})


def prepared(house, *subjects, rule=None, **given):
    return story.prepare(house, story.adopt(house, rule or story.simple(), **given), subjects=list(subjects))


def recused(vote):
    statement = db.select(Elector.code, Elector.recusal_ground).where(Elector.vote_id == vote.id, Elector.recused)
    return {row.code: row.recusal_ground for row in db.session.execute(statement)}


@pytest.mark.usefixtures("app")
def test_suppliers_are_recused_and_leave_quorum_and_majority():
    house = story.found()
    for code in ("M17", "M18"):
        tie(house, code, InterestKind.SUPPLIER, code="L3")
    vote = story.open_now(house, prepared(house, L3, rule=story.BUDGET, counting="weight"))
    assert recused(vote) == {"M17": "supplier for L3", "M18": "supplier for L3"}
    assert turnout_of(vote).votes_entitled == 54
    with pytest.raises(NotAllowedError, match="conflict of interest"):
        cast_ballot(house.delegate("M17"), vote, YES)


@pytest.mark.usefixtures("app")
def test_one_line_does_not_shut_a_member_out_of_the_whole_budget():
    house = story.found(members=["M01", "M17", "M22"], weights=False)
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    tie(house, "M22", InterestKind.CONTRACTOR, code="L4")
    assert recused(story.open_now(house, prepared(house, REST, L3, L4))) == {}
    # Of the two lines together L4 is 5 of 17 parts, more than a quarter.
    assert set(recused(story.open_now(house, prepared(house, L3, L4, code="two")))) == {"M17", "M22"}


@pytest.mark.usefixtures("app")
def test_competitor_and_its_partner_are_proposed_for_their_seats():
    house = story.found(members=list(story.BOARD[1:]), weights=False, board=True)
    applicant = SubjectDraft("admission", "A-1", "Bright Arch Dental Studio", 0, {})
    tie(house, "M06", InterestKind.COMPETITOR, counterparty=Counterparty.OTHER, name="bright arch dental studio")
    with_m06 = {"counterparty": Counterparty.MEMBER, "member_id": house.members["M06"].id}
    tie(house, "M17", InterestKind.PARTNER, **with_m06)
    vote = story.open_now(house, prepared(house, applicant, body=house.board))
    assert recused(vote) == {
        f"S{house.seats['M06'].id}": "competitor of Bright Arch Dental Studio",
        f"S{house.seats['M17'].id}": "partner of Member M06, a competitor of Bright Arch Dental Studio",
    }


@pytest.mark.usefixtures("app")
def test_contested_before_opening_and_ruled_on():
    house = story.found(members=["M01", "M22"], weights=False, board=False)
    tie(house, "M22", InterestKind.CONTRACTOR, code="L4")
    vote = prepared(house, L4)
    assert [mail.to for mail in db.session.scalars(db.select(Mail))] == [house.delegates["M22"].email]
    with pytest.raises(NotAllowedError, match="No conflict of interest is recorded for you"):
        contest(house.delegate("M01"), vote, "M22", reason="No")
    contest(house.delegate("M22"), vote, "M22", reason="The contract has ended")
    with pytest.raises(RuleBrokenError, match="The chair must first rule"):
        story.open_now(house, vote)
    with pytest.raises(NotAllowedError):
        rule_on(house.delegate("M22"), vote, "M22", lifted=True, reason="I say so")
    rule_on(house.staff, vote, "M22", lifted=True, reason="Ended in June, as the chair found")
    with pytest.raises(RuleBrokenError, match="can vote: M22"):
        story.open_now(house, vote, recusals={"M22": "contractor"})
    story.open_now(house, vote)
    assert recused(vote) == {}
    cast_ballot(house.delegate("M22"), vote, NO)
    found = get_recusals(vote.id)
    assert (found.contests["M22"].lifted, found.contests["M22"].ruling) == (True, "Ended in June, as the chair found")
    with pytest.raises(NotAllowedError):
        contest(house.delegate("M22"), vote, "M22", reason="Too late")


@pytest.mark.usefixtures("app")
def test_who_is_proposed_later_is_told_too():
    """By a subject the motion gets, by another body that decides, and before the next call."""
    house = story.found(members=["M01", "M17", "M22"], weights=False, board=True)
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    tie(house, "M22", InterestKind.CONTRACTOR, code="L4")

    def told():
        return set(db.session.scalars(db.select(Mail.to).where(Mail.key.startswith("recusal-"))))

    quorum = [{"count": "heads", "number": 3, "share": None}]
    terms = Terms(second_call=SecondCall())
    vote = prepared(house, REST, rule=story.simple(quorum=quorum), terms=terms)
    assert told() == set()
    motion = get_motion(vote.motion_id)
    revise_motion(house.staff, motion, title="Lines", text="Both.", mover="Board", subjects=[L4, L3])
    assert told() == {house.delegates["M17"].email, house.delegates["M22"].email}
    on_board = story.adopt(house, story.simple(), code="board", body=house.board)
    change_profile(house.staff, vote, on_board)
    assert told() >= {house.holders["M17"].email}
    change_profile(house.staff, vote, find_newest_profile("rule"))
    story.open_now(house, vote)
    before = db.session.scalar(db.select(db.func.count()).select_from(Mail))
    with story.after_closing(vote):
        declaring.declare(house.staff, vote)
    assert db.session.scalar(db.select(db.func.count()).select_from(Mail)) == before + 2


@pytest.mark.usefixtures("app")
def test_a_ruling_that_stands_keeps_the_recusal():
    house = story.found(members=["M01", "M22"], weights=False)
    tie(house, "M22", InterestKind.CONTRACTOR, code="l4")
    vote = prepared(house, L4)
    contest(house.delegate("M22"), vote, "M22", reason="Small")
    rule_on(house.staff, vote, "M22", lifted=False, reason="It is paid for this line")
    assert recused(story.open_now(house, vote)) == {"M22": "contractor for L4"}


@pytest.mark.usefixtures("app")
def test_a_chair_does_not_rule_on_the_objection_of_a_member_it_acts_for_under_another_capacity():
    house = story.found(members=["M01", "M17"], weights=False, board=True)
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    vote = prepared(house, L3)
    contest(house.delegate("M17"), vote, "M17", reason="The contract ended")
    chair = replace(house.seat("chair"), members=frozenset({house.members["M17"].id}))
    with pytest.raises(NotAllowedError, match="cannot rule on their own"):
        rule_on(chair, vote, "M17", lifted=True, reason="So it did")
    assert rule_on(house.seat("chair"), vote, "M17", lifted=True, reason="So it did").lifted


def test_the_page_shows_the_proposal_to_those_concerned_and_takes_objection_and_ruling(app):
    house = story.found(members=["M01", "M22"], weights=False)
    tie(house, "M22", InterestKind.CONTRACTOR, code="L4")
    address = f"/votes/{prepared(house, L4).id}/recusals"
    own, other = (
        app.test_client().as_user(house.delegates[code].id, f"member:{house.members[code].id}")
        for code in ("M22", "M01")
    )
    staff = app.test_client().as_user(house.staff_user.id, "staff")
    assert other.get(address).status_code == 403
    assert "Object on behalf of Member M22" in own.get(address).text
    assert own.post(f"{address}/contest", data={"code": "M22", "reason": ""}).status_code == 422
    assert own.post(f"{address}/contest", data={"code": "M22", "reason": "It ended"}).status_code == 303
    assert tags(own.get(address), "recusals") == ["warn"], "it waits for the chair"
    assert "Ruling on Member M22" in staff.get(address).text
    ruling = {"code": "M22", "lifted": "lifted", "reason": "It did end"}
    assert own.post(f"{address}/ruling", data=ruling).status_code == 403
    assert staff.post(f"{address}/ruling", data=ruling).status_code == 303
    assert "Can vote" in own.get(address).text


@pytest.mark.parametrize("lifted", [False, True])
@pytest.mark.parametrize("in_board", [False, True])
@pytest.mark.slow
def test_a_conflict_that_was_typed_and_told_stays_with_the_vote(app, in_board, lifted):
    house = story.found(members=["M01", "M17", "M22"], weights=False, board=True)
    key = prepared(house, **({"body": house.board} if in_board else {})).id
    code = f"S{house.seats['M17'].id}" if in_board else "M17"
    member = house.seat("M17") if in_board else house.delegate("M17")
    other, staff = house.delegate("M01"), house.staff
    db.session.commit()
    client = app.test_client().as_user(staff.user_id, "staff")
    filled = {"closes_on": "2026-12-04", "closes_at": "", "recusals": f"{code}: landlord"}
    for _twice in range(2):
        assert client.post(f"/votes/{key}/tell-recused", data=filled).status_code == 200
    assert f"({code}): landlord</textarea>" in client.get(f"/votes/{key}/opening").text
    assert "landlord" in client.get(f"/votes/{key}/recusals").text
    assert "/tell-recused" not in client.post(f"/votes/{key}/check", data=filled).text
    assert barred_for(member).grounds == {key: "landlord"}
    assert barred_for(other).grounds == {}
    contest(member, get_vote(key), code, reason="We sold it")
    rule_on(staff, get_vote(key), code, lifted=lifted, reason="As the deed says")
    assert barred_for(member).hides(key) is not lifted
    db.session.commit()
    assert ("landlord</textarea>" in client.get(f"/votes/{key}/opening").text) is not lifted
    client.post(f"/votes/{key}/open", data=ticked_for(key) | filled | {"recusals": ""})
    assert get_vote(key).opens_at is not None
    assert recused(get_vote(key)) == ({} if lifted else {code: "landlord"})


def test_a_conflict_hides_the_withdrawn_votes_that_the_new_one_repeats(app):
    house = story.found(members=["M01", "M17", "M22"], weights=False)
    vote, keys = prepared(house), []
    words = get_motion(vote.motion_id).text.splitlines()[0]
    for _twice in range(2):
        withdraw_vote(house.staff, story.open_now(house, vote))
        keys.append(vote.id)
        vote = repeat_vote(house.staff, get_vote_detail(vote.id))
    story.open_now(house, vote, recusals={"M17": "landlord"})
    member, other = house.delegate("M17"), house.delegate("M01")
    assert barred_for(member).votes == sorted(db.session.scalars(guarded_votes())) == [*keys, vote.id]
    assert find_ground(member, get_vote(keys[0])) == "landlord"
    db.session.commit()
    for reader, reads in ((member, False), (other, True)):
        client = app.test_client().as_user(reader.user_id, f"member:{reader.member_id}")
        answer = client.get(f"/votes/{keys[0]}", follow_redirects=True)
        assert answer.status_code == 200
        assert (words in answer.text) is reads
