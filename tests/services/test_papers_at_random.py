"""Random interests and amounts: who is kept from the papers of a prepared vote is who the proposals name."""

from dataclasses import replace
from datetime import date

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from govern.extensions import db
from govern.kernel import clock
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.voting.votes.models import RecusalContest
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.recusals import get_recusals
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import votes as story

pytestmark = pytest.mark.ci

MEMBERS, SEATS = ("M01", "M17", "M20"), ("chair", "M01", "M17")
ties = st.tuples(
    st.sampled_from([("member", code) for code in MEMBERS] + [("seat", name) for name in SEATS]),
    st.sampled_from((InterestKind.SUPPLIER, InterestKind.COMPETITOR, InterestKind.PARTNER)),
    st.sampled_from(("L1", "L2", "L3", *MEMBERS)),
)


@pytest.fixture
def house(lite_app, at_d):
    found = story.found(members=MEMBERS, weights=False, board=True)
    found.rules = [
        story.adopt(found, story.simple(), code="all"),
        story.adopt(found, story.simple(), code="board", body=found.board),
    ]
    found.applicant = story.apply("TOU", "Sunny Tours")
    return found


def people_of(house):
    """Everybody as signed in: with the members and seats the person acts for."""
    found = {f"delegate {code}": house.delegate(code) for code in MEMBERS}
    for name in SEATS:
        seat = house.seats[name]
        members = frozenset({seat.member_id} - {None})
        found[f"seat {name}"] = replace(house.seat(name), members=members, seats=frozenset({seat.id}))
    return {who: replace(me, members=me.members | ({me.member_id} - {None})) for who, me in found.items()}


def enter(house, whose, kind, to):
    what, name = whose
    key = {"member_id": house.members[name].id} if what == "member" else {"user_id": house.holders[name].id}
    by_member = {"counterparty": Counterparty.MEMBER, "member_id": house.members[to].id} if to in MEMBERS else {}
    tied = by_member or {"counterparty": Counterparty.SUBJECT, "code": to}
    declare(house.staff, InterestDraft(kind, name="", since=date(2026, 1, 1), **tied), **key)


def lift(vote, proposal):
    said = {
        "reason": "It ended",
        "contested_at": clock.now(),
        "contested_by": "Its delegate",
        "lifted": True,
    }
    named = {"code": proposal.code, "label": proposal.label, "ground": proposal.ground}
    db.session.add(RecusalContest(vote_id=vote.id, **named, **said))
    db.session.flush()


@pytest.mark.slow
@settings(max_examples=15, suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(
    amounts=st.lists(st.integers(0, 3), max_size=3),
    declared=st.lists(ties, min_size=1, max_size=5),
    lifted=st.booleans(),
    admits=st.booleans(),
)
def test_the_reading_for_one_person_says_what_the_proposals_say(house, amounts, declared, lifted, admits):
    undone = db.session.begin_nested()
    subjects = [SubjectDraft("budget_line", f"L{at}", f"Line {at}", minor, {}) for at, minor in enumerate(amounts, 1)]
    subjects += [house.applicant] if admits else []
    for tie in declared:
        enter(house, *tie)
    for rule in house.rules:
        vote = story.prepare(house, rule, subjects=subjects)
        if lifted and (proposals := get_recusals(vote.id).proposals):
            lift(vote, proposals[0])
        standing = [each for each in get_recusals(vote.id).proposals if not each.lifted]
        for who, person in people_of(house).items():
            named = any(each.keeps_out(person) for each in standing)
            assert (find_ground(person, vote) is not None) == named, (who, rule.code)
    undone.rollback()
