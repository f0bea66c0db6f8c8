"""Who may see, manage, declare and annul a vote, and who may object to a recusal."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules import access, recusals
from govern.voting.votes.rules.decisions import may_manage_register
from govern.voting.votes.rules.lifecycle import VoteState
from tests.rules.voting.refusals import refusal, says

ASSEMBLY, BOARD, APPEAL = 1, 2, 3


def person(capacity, *roles, **ids):
    return Actor(7, "Ana", capacity, roles=frozenset(roles), **ids)


PEOPLE = {
    "nobody": person(Capacity.NONE),
    "staff": person(Capacity.STAFF, Role.SECRETARIAT),
    "auditor": person(Capacity.OFFICE, Role.AUDITOR),
    "observer": person(Capacity.OFFICE, Role.OBSERVER),
    "liaison": person(Capacity.LIAISON),
    "delegate": person(Capacity.MEMBER, Role.DELEGATE, member_id=5),
    "contact": person(Capacity.MEMBER, Role.DUES_CONTACT, member_id=5),
    "seat": person(Capacity.SEAT, Role.SEAT, seat_id=8, body_id=BOARD),
    "chair": person(Capacity.SEAT, Role.CHAIR, seat_id=9, body_id=BOARD),
    "appeal": person(Capacity.SEAT, Role.CHAIR, seat_id=10, body_id=APPEAL),
}
OVERSEERS = "staff auditor chair appeal"
INSIDE = f"{OVERSEERS} delegate contact seat"
EVERYBODY = f"{INSIDE} observer liaison"
DECLARERS = "staff chair appeal"


def vote(state, body=ASSEMBLY, *, announced=False, confidential=False, sealed=False):
    return SimpleNamespace(
        state=VoteState(state),
        opened=state != "prepared",
        announced=announced,
        body_id=body,
        body_kind=BodyKind.ASSEMBLY if body == ASSEMBLY else BodyKind.BOARD,
        confidential=confidential,
        sealed=sealed,
    )


def admitted(rule, *objects):
    return {name for name, actor in PEOPLE.items() if rule(actor, *objects)}


@pytest.mark.parametrize(
    ("rule", "who"),
    [
        (access.may_list_votes, EVERYBODY),
        (access.may_cast_ballot, "delegate seat chair appeal"),
        (access.may_manage_votes, "staff"),
        (access.may_propose_declaring, DECLARERS),
        (access.may_read_recusal_grounds, INSIDE),
        (access.may_read_why_no_vote, "staff auditor"),
        (may_manage_register, "staff"),
    ],
)
def test_rights_that_depend_on_the_person_alone(rule, who):
    assert admitted(rule) == set(who.split())


@pytest.mark.parametrize(
    ("rule", "about", "who"),
    [
        (access.may_see_vote, vote("prepared"), OVERSEERS),
        (access.may_see_vote, vote("prepared", announced=True), f"{INSIDE} liaison"),
        (access.may_see_vote, vote("prepared", BOARD, announced=True), f"{OVERSEERS} seat liaison"),
        (access.may_see_vote, vote("open"), f"{OVERSEERS} delegate contact"),
        (access.may_see_vote, vote("open", BOARD), f"{OVERSEERS} seat"),
        (access.may_see_vote, vote("closed", BOARD), EVERYBODY),
        (access.may_see_vote, vote("declared", confidential=True), INSIDE),
        (access.may_see_vote, vote("declared", BOARD, confidential=True), "staff auditor seat chair"),
        (access.may_discuss_vote, vote("prepared", BOARD, confidential=True), "staff auditor seat chair"),
        (access.may_see_roll, vote("prepared"), ""),
        (access.may_see_roll, vote("open", BOARD), f"{OVERSEERS} seat"),
        (access.may_see_ballots, vote("open"), ""),
        (access.may_see_ballots, vote("closed"), INSIDE),
        (access.may_manage_prepared_vote, vote("prepared"), "staff"),
        (access.may_manage_prepared_vote, vote("open"), ""),
        (access.may_remind_voters, vote("open"), "staff"),
        (access.may_remind_voters, vote("closed"), ""),
        (access.may_extend_vote, vote("open"), "staff"),
        (access.may_extend_vote, vote("closed"), ""),
        (access.may_withdraw_vote, vote("open"), "staff"),
        (access.may_withdraw_vote, vote("closed"), ""),
        (access.may_withdraw_vote, vote("closed", sealed=True), "staff"),
        (access.may_certify_result, vote("open"), ""),
        (access.may_certify_result, vote("closed"), DECLARERS),
        (access.may_certify_result, vote("declared", BOARD), "staff chair"),
        (access.may_read_certificate, vote("closed"), ""),
        (access.may_read_certificate, vote("declared"), EVERYBODY),
        (access.may_propose_annulling, vote("closed"), ""),
        (access.may_propose_annulling, vote("declared"), DECLARERS),
        (access.may_propose_annulling, vote("declared", BOARD, confidential=True), "staff chair"),
    ],
)
def test_rights_that_depend_on_the_vote(rule, about, who):
    assert admitted(rule, about) == set(who.split())


@pytest.mark.parametrize(("user_id", "who"), [(7, set(PEOPLE)), (8, {"staff"}), (None, {"staff"})])
def test_a_nomination_is_answered_by_the_nominee_or_the_secretariat(user_id, who):
    assert admitted(access.may_answer_nomination, SimpleNamespace(user_id=user_id)) == who


@pytest.mark.parametrize(
    ("annulling", "who"), [("nobody", ""), ("secretariat", "staff"), ("chair", "chair"), ("appeal", "appeal")]
)
def test_the_rule_names_who_annuls(annulling, who):
    assert admitted(access.may_annul_result, annulling, vote("declared", BOARD), {APPEAL}) == set(who.split())


@pytest.mark.parametrize(
    ("name", "annulling", "state", "annulled", "expected"),
    [
        ("appeal", "appeal", "declared", False, ""),
        ("chair", "chair", "declared", False, ""),
        ("chair", "appeal", "declared", False, "Under the rule for this vote, you cannot"),
        ("appeal", "appeal", "declared", True, "This result has already been annulled"),
        ("appeal", "appeal", "closed", False, "Only a declared result"),
    ],
)
def test_annulling(name, annulling, state, annulled, expected):
    words = refusal(access.check_annulling, PEOPLE[name], annulling, vote(state), {APPEAL}, annulled=annulled)
    assert says(words, expected)


OF_MEMBER = recusals.ProposedRecusal("M5", "Lake", "supplier", 5, None)
OF_CHAIR = recusals.ProposedRecusal("S9", "Chair", "supplier", None, 9)


@pytest.mark.parametrize(
    ("about", "who"),
    [
        (vote("prepared"), f"{OVERSEERS} delegate contact"),
        (vote("open", BOARD), f"{OVERSEERS} seat"),
        (vote("prepared", BOARD, confidential=True), "staff auditor chair"),
    ],
)
def test_who_reads_recusals(about, who):
    found = SimpleNamespace(detail=about, proposals=[OF_MEMBER])
    assert admitted(recusals.may_see_recusals, found) == set(who.split())


@pytest.mark.parametrize(
    ("state", "proposal", "objects", "rules"),
    [
        ("prepared", OF_MEMBER, "delegate", ""),
        ("prepared", OF_CHAIR, "chair", ""),
        ("prepared", replace(OF_MEMBER, contested=True), "", DECLARERS),
        ("prepared", replace(OF_CHAIR, contested=True), "", "staff appeal"),
        ("open", OF_MEMBER, "", ""),
        ("open", replace(OF_MEMBER, contested=True), "", ""),
    ],
)
def test_who_objects_to_a_recusal_and_who_rules_on_it(state, proposal, objects, rules):
    assert admitted(recusals.may_contest_recusal, vote(state), proposal) == set(objects.split())
    assert admitted(recusals.may_rule_on_objection, vote(state), proposal) == set(rules.split())


@pytest.mark.parametrize(("name", "may"), [("chair", False), ("staff", True)])
def test_a_chair_who_also_acts_for_the_member_does_not_rule_on_its_objection(name, may):
    actor = replace(PEOPLE[name], members=frozenset({5}))
    assert recusals.may_rule_on_objection(actor, vote("prepared"), replace(OF_MEMBER, contested=True)) is may
