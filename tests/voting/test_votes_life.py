"""The life of a vote by the terms of its rule: calls, notice, extension, mandates, silence, annulment, certificates."""

import json
from dataclasses import replace
from datetime import date, timedelta
from fractions import Fraction

import pytest
from sqlalchemy.exc import DBAPIError

from govern.counting.rule import Quorum
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.notifications.models import Mail
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.calls import open_due_calls
from govern.voting.votes.actions.closing import extend_vote
from govern.voting.votes.actions.declaring import declare, declare_due
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries import checks
from govern.voting.votes.queries.calls import find_call, list_mandates, list_waiting_calls
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.decisions import find_decision_of
from govern.voting.votes.queries.notes import find_withdrawal
from govern.voting.votes.queries.votes import find_certificate, get_motion, get_vote, list_extensions
from govern.voting.votes.rules.lifecycle import Stage, stage_of
from tests.support import factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.votes import ABSTAIN, NO, STATUTES, YES, cast_ballot

pytestmark = pytest.mark.usefixtures("app", "at_d")

SECOND = SecondCall(after_days=14, opening_days=12, quorum=(Quorum(share=Fraction(1, 3)),))


@pytest.fixture
def house(app, at_d):
    return story.found()


def terms(**given):
    return replace(Terms(), **given)


def failed_first_call(house, present=15, **given):
    """16 of 23 are needed; ``present`` take part."""
    profile = story.adopt(house, STATUTES, code="statutes", terms=terms(second_call=SECOND), **given)
    vote = story.open_now(house, story.prepare(house, profile, title="Associate class"))
    voting = [code for code in house.members if code != "M19"][:present]
    for code in voting:
        cast_ballot(house.delegate(code), vote, YES)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
    return vote, decision


def further_call(vote):
    return next(call for call in list_waiting_calls() if call.earlier_id == vote.id)


def test_a_first_call_that_fails_by_15_of_16_is_followed_by_a_second_after_14_days(house):
    vote, decision = failed_first_call(house)
    assert decision.outcome == "no_quorum"
    call = further_call(vote)
    assert call.opens_at == vote.closes_at + timedelta(days=14)
    second = get_vote(call.vote_id)
    assert get_motion(second.motion_id).title == "Associate class, second call"

    with clock.frozen_at(call.opens_at - timedelta(seconds=1)):
        assert open_due_calls() == 0
    house.members["M11"].status = "suspended"
    with clock.frozen_at(call.opens_at):
        assert open_due_calls() == 1
        opened = get_vote(call.vote_id)
        assert (opened.text, opened.text_hash) == (vote.text, vote.text_hash)
        assert opened.closes_at == call.opens_at + timedelta(days=12)
        assert opened.record_date == clock.local_day(call.opens_at, ZONE)
        assert turnout_of(opened).heads_entitled == 22  # the roll is that of the new record date
        assert json.loads(opened.rule)["quorum"][0]["share"] == "1/3"
        for code in ("M01", "M02", "M03", "M04", "M05", "M06", "M07", "M08"):
            cast_ballot(house.delegate(code), opened, YES)
    with story.after_closing(opened):
        assert declare(house.staff, opened).outcome == "adopted"


def test_one_changed_character_makes_it_a_new_first_call(house):
    vote, _decision = failed_first_call(house)
    first = get_motion(vote.motion_id)
    again = {"mover": "Board", "subjects": [], "follows": first, "title": "Associate class"}
    profile = get_profile(vote.profile_id)
    with clock.frozen_at(vote.closes_at + timedelta(days=14)):
        planned = further_call(vote).vote_id
        same = draft_motion(house.staff, text=first.text, **again)
        opened = story.open_now(house, prepare_vote(house.staff, same, profile))
        assert find_withdrawal(planned) == f"It was opened manually as vote {opened.id}."
        assert json.loads(opened.rule)["quorum"][0]["share"] == "1/3"
        other = draft_motion(house.staff, text=first.text + "!", **again)
        opened = story.open_now(house, prepare_vote(house.staff, other, profile))
        assert json.loads(opened.rule)["quorum"][0]["share"] == "2/3"


def test_a_second_call_by_hand_waits_for_its_day(house):
    vote, _decision = failed_first_call(house)
    second = get_vote(further_call(vote).vote_id)
    with (
        clock.frozen_at(vote.closes_at + timedelta(days=13)),
        pytest.raises(RuleBrokenError, match="can be repeated from Fri 18 Dec 2026"),
    ):
        story.open_now(house, second)


def test_a_planned_call_whose_words_were_changed_waits_for_the_secretariat(house):
    vote, _decision = failed_first_call(house)
    call = further_call(vote)
    second = get_motion(get_vote(call.vote_id).motion_id)
    changed = {"title": second.title, "text": second.text + ".", "mover": "Board", "subjects": []}
    revise_motion(house.staff, second, **changed)
    with clock.frozen_at(call.opens_at):
        open_due_calls()
        assert "The text has changed" in find_call(call.vote_id).trouble
        opened = story.open_now(house, get_vote(call.vote_id))
        assert json.loads(opened.rule)["quorum"][0]["share"] == "2/3"


def test_after_the_last_call_nothing_follows(house):
    vote, _decision = failed_first_call(house)
    call = further_call(vote)
    with clock.frozen_at(call.opens_at):
        open_due_calls()
    second = get_vote(call.vote_id)
    with story.after_closing(second):
        assert declare(house.staff, second).outcome == "no_quorum"
    assert list_waiting_calls() == []


def mandated(house, **given):
    house.members["M20"].needs_mandate = True
    db.session.flush()
    return story.adopt(house, STATUTES, code="statutes", mandate_days=30, terms=terms(mandate_number=True, **given))


def test_a_statutes_vote_of_ten_days_is_refused_because_M20_needs_thirty(house):
    vote = story.prepare(house, mandated(house))
    with pytest.raises(
        RuleBrokenError,
        match="at least 30 days, because these members need a resolution from their own governing body: M20",
    ):
        story.open_now(house, vote, days=10)


def test_its_ballot_needs_the_number_of_the_resolution(house):
    vote = story.open_now(house, story.prepare(house, mandated(house)), days=30)
    with pytest.raises(InputError, match="resolution from its own governing body"):
        cast_ballot(house.delegate("M20"), vote, YES)
    cast_ballot(house.delegate("M20"), vote, YES, mandate="2026/118")
    cast_ballot(house.delegate("M20"), vote, NO)  # replacing keeps the number
    cast_ballot(house.delegate("M01"), vote, YES)
    assert [tuple(row) for row in list_mandates(vote.id)] == [("M20", "Member M20", "2026/118")]
    assert [finding.faults for finding in (checks.check_commitments(),)] == [[]]


def test_the_second_call_keeps_the_resolution_of_the_first(house):
    profile = mandated(house, second_call=SECOND)
    vote = story.open_now(house, story.prepare(house, profile), days=30)
    cast_ballot(house.delegate("M20"), vote, YES, mandate="2026/118")
    with story.after_closing(vote):
        declare(house.staff, vote)
    call = further_call(vote)
    with clock.frozen_at(call.opens_at):
        assert open_due_calls() == 1  # twelve days are enough, the resolution exists
        cast_ballot(house.delegate("M20"), get_vote(call.vote_id), YES)


def test_a_vote_opened_before_the_amendment_is_counted_by_the_rule_it_froze(house):
    at = factories.clock.now().replace(month=12, day=20)
    with clock.frozen_at(at):
        profile = story.adopt(house, story.simple("2/3", "at_least"), code="statutes")
        vote = story.open_now(house, story.prepare(house, profile), days=16)
        story.adopt(house, story.simple("3/4", "at_least"), code="statutes", in_force_from=date(at.year + 1, 1, 1))
        for code, choice in (("M01", YES), ("M02", YES), ("M03", NO)):
            cast_ballot(house.delegate(code), vote, choice)
    with story.after_closing(vote):
        assert declare(house.staff, vote).outcome == "adopted"


def test_an_extension_is_logged_and_everybody_is_told(house):
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    before, later = vote.closes_at, vote.closes_at + timedelta(days=3)
    with pytest.raises(InputError, match="Choose a time after"):
        extend_vote(house.staff, vote, closes_at=before, reason="Storm")
    with pytest.raises(InputError, match="reason"):
        extend_vote(house.staff, vote, closes_at=later, reason=" ")
    extend_vote(house.staff, vote, closes_at=later, reason="The network was down for a day.")
    told = set(db.session.scalars(db.select(Mail.to)))
    # M19 is suspended, and hears only that the vote has opened.
    assert {house.delegates[code].email for code in house.members} == told
    assert [e.reason for e in list_extensions(vote.id)] == ["The network was down for a day."]
    with clock.frozen_at(before):
        cast_ballot(house.delegate("M01"), vote, YES)
    with clock.frozen_at(later), pytest.raises(RuleBrokenError, match="Only an open vote"):
        extend_vote(house.staff, vote, closes_at=later + timedelta(days=1), reason="Again")
    with clock.frozen_at(later), pytest.raises(RuleBrokenError, match="has closed"):
        cast_ballot(house.delegate("M02"), vote, YES)


def test_a_vote_not_opened_in_time_expires(house):
    vote = story.prepare(house, story.adopt(house, story.simple()))
    now = clock.now()
    announce_vote(house.staff, vote, expires_at=now + timedelta(days=5))
    assert stage_of(vote, now) is Stage.DISCUSSION
    with clock.frozen_at(now + timedelta(days=5)):
        assert stage_of(vote, clock.now()) is Stage.EXPIRED
        with pytest.raises(RuleBrokenError):
            story.open_now(house, vote)


def test_notice_and_bounds_count_the_days_the_rule_names(house):
    days = terms(notice_days=5, day_kind="working", least_days=3, most_days=8)
    vote = story.prepare(house, story.adopt(house, story.simple(), terms=days))
    with pytest.raises(RuleBrokenError, match="requires you to give notice"):
        story.open_now(house, vote)
    announce_vote(house.staff, vote)  # a Friday
    now = clock.now()
    with clock.frozen_at(now + timedelta(days=6)), pytest.raises(RuleBrokenError, match="4 working days ago"):
        story.open_now(house, vote)
    with clock.frozen_at(now + timedelta(days=7)):
        with pytest.raises(InputError, match="at least 3 working days"):
            story.open_now(house, vote, days=4)
        with pytest.raises(InputError, match="more than 8 working days"):
            story.open_now(house, vote, days=14)
        story.open_now(house, vote, days=7)


def test_a_changed_text_needs_a_new_notice(house):
    vote = story.prepare(house, story.adopt(house, story.simple(), terms=terms(notice_days=1)))
    announce_vote(house.staff, vote)
    motion = get_motion(vote.motion_id)
    revise_motion(house.staff, motion, title=motion.title, text="Other words.", mover="Board", subjects=[])
    assert vote.announced_at is None


def test_the_electorate_can_be_a_college_or_a_category(house):
    profile = story.adopt(house, story.simple(), terms=terms(electorate="college:II"))
    vote = story.open_now(house, story.prepare(house, profile))
    assert turnout_of(vote).heads_entitled == 6
    with pytest.raises(NotAllowedError, match="only members of college II can take part"):
        cast_ballot(house.delegate("M01"), vote, YES)


def test_no_single_member_above_its_cap(house):
    capped = terms(member_cap=Fraction(1, 20))
    profile = story.adopt(house, story.BUDGET | {"category_cap": "1/2"}, counting="weight", terms=capped)
    with pytest.raises(RuleBrokenError, match="M01 has 4 of the 58 votes"):
        story.open_now(house, story.prepare(house, profile))


def test_a_ballot_can_be_final(house):
    vote = story.open_now(
        house, story.prepare(house, story.adopt(house, story.simple(), terms=terms(may_change=False)))
    )
    cast_ballot(house.delegate("M01"), vote, YES)
    with pytest.raises(RuleBrokenError, match="does not allow changes"):
        cast_ballot(house.delegate("M01"), vote, NO)


@pytest.mark.parametrize(
    ("silence", "outcome"), [("consent", "adopted"), ("abstention", "rejected"), ("none", "rejected")]
)
def test_silence_counts_as_the_rule_says(house, silence, outcome):
    rule = story.simple(silence=silence) if silence != "none" else story.simple()
    vote = story.open_now(house, story.prepare(house, story.adopt(house, rule)))
    for code in ("M01", "M02", "M03"):
        cast_ballot(house.delegate(code), vote, NO)
    cast_ballot(house.delegate("M04"), vote, ABSTAIN)
    with story.after_closing(vote):
        assert declare(house.staff, vote).outcome == outcome


def test_an_officer_certifies_and_the_clock_does_not(house):
    vote = story.open_now(
        house, story.prepare(house, story.adopt(house, story.simple(), terms=terms(declaring="officer")))
    )
    story.cast_all(house, vote, YES)
    with story.after_closing(vote):
        assert declare_due() == 1
        assert find_decision_of(vote.id) is None
        assert stage_of(get_vote(vote.id), clock.now()) is Stage.TALLIED
        assert declare_due() == 0
        with pytest.raises(RuleBrokenError, match="has changed since you last saw it"):
            declare(house.staff, vote, seen="0" * 64)
        decision = declare(house.staff, vote)
    certificate = find_certificate(decision.id)
    document = json.loads(certificate.document)
    assert document["number"] == decision.number
    assert document["result_hash"] == decision.result_hash
    assert certificate.certified_by.startswith("Petra Lund")


def test_a_decision_is_annulled_only_by_whom_the_rule_names_and_its_number_stays(house):
    vote = story.open_now(
        house, story.prepare(house, story.adopt(house, story.simple(), terms=terms(annulling="chair")))
    )
    story.cast_all(house, vote, YES)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        with pytest.raises(NotAllowedError):
            annul_decision(house.staff, decision, reason="A mistake")
        board = factories.body("BOARD", "Board", "board")
        chair = factories.seat_holder(factories.seat(board, 1, "Chair", is_chair=True), role=Role.CHAIR)
        presiding = factories.actor_of(chair, Capacity.SEAT, Role.CHAIR, body_id=board.id)
        annul_decision(presiding, decision, reason="The roll left out a member.")
        assert stage_of(get_vote(vote.id), clock.now()) is Stage.ANNULLED
        with pytest.raises(RuleBrokenError, match="already been annulled"):
            annul_decision(presiding, decision, reason="Again")
        again = story.open_now(house, story.prepare(house, get_profile(vote.profile_id)))
    with story.after_closing(again):
        number = declare(house.staff, again).number
    assert number != decision.number
    assert not checks.check_numbers().faults


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE vote SET text = 'Other' WHERE id = {id}",
        "UPDATE vote SET rule = '{{}}' WHERE id = {id}",
        "UPDATE vote SET terms = 'x' WHERE id = {id}",
        "UPDATE vote SET closes_at = opens_at WHERE id = {id}",
        "UPDATE vote SET roll_frozen = false WHERE id = {id}",
        "DELETE FROM vote WHERE id = {id}",
        "UPDATE elector SET weight = 9 WHERE vote_id = {id}",
        "DELETE FROM elector WHERE vote_id = {id}",
        "UPDATE roll_block SET electors = 9 WHERE vote_id = {id}",
        "INSERT INTO elector (vote_id, code, label, kind, weight, entitled, reason, recused, recusal_ground, casting) "
        "VALUES ({id}, 'M99', 'Late', 'member', 1, true, '', false, '', false)",
    ],
)
def test_the_database_itself_keeps_an_opened_vote(house, change):
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    db.session.commit()
    with pytest.raises(DBAPIError):
        db.session.execute(db.text(change.format(id=vote.id)))
    db.session.rollback()
    assert not checks.check_frozen_triggers().faults
    assert not checks.check_frozen().faults


def test_a_missing_trigger_is_named(house):
    story.thaw()
    assert len(checks.check_frozen_triggers().faults) == 11
    assert db.session.scalars(db.select(Elector)).all() == []


def test_no_audit_entry_of_an_open_vote_holds_an_answer(house):
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    story.cast_all(house, vote, YES, M01=NO)
    db.session.flush()
    entries = [after for _key, after in read_afterwards(("ballot.cast", "ballot.replaced"))]
    assert len(entries) == 23
    assert all(set(after) == {"elector", "commitment"} for after in entries)
    assert db.session.get(Vote, vote.id).roll_frozen
