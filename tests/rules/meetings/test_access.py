"""Who may do what with meetings: each row names everybody who may."""

from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.rules import access, approval
from govern.people.bodies.rules import BodyKind
from tests.rules.meetings.material import APPROVED, CIRCULATED, meeting
from tests.support.rule_tables import ALLOWED, expect


def actor(capacity, role, **given):
    return Actor(user_id=given.pop("user_id", 1), name="A", capacity=capacity, roles=frozenset({role}), **given)


ACTORS = {
    "staff": actor(Capacity.STAFF, Role.SECRETARIAT),
    "delegate": actor(Capacity.MEMBER, Role.DELEGATE, member_id=1, user_id=7),
    "payer": actor(Capacity.MEMBER, Role.DUES_CONTACT, member_id=1),
    "seat": actor(Capacity.SEAT, Role.SEAT, body_id=2),
    "chair": actor(Capacity.SEAT, Role.CHAIR, body_id=2),
    "other_chair": actor(Capacity.SEAT, Role.CHAIR, body_id=3),
    "auditor": actor(Capacity.OFFICE, Role.AUDITOR),
    "treasurer": actor(Capacity.OFFICE, Role.TREASURER),
    "observer": actor(Capacity.OFFICE, Role.OBSERVER),
    "liaison": actor(Capacity.LIAISON, Role.LIAISON),
    "nobody": Actor(user_id=1, name="A", capacity=Capacity.NONE),
}
ASSEMBLY = {"body_id": 1, "body_kind": BodyKind.ASSEMBLY}
OF_ASSEMBLY = "staff delegate payer seat chair other_chair"
EVERYBODY = OF_ASSEMBLY + " auditor treasurer observer liaison"


def allowed(rule, *things):
    return " ".join(name for name, person in ACTORS.items() if rule(person, *things))


@pytest.mark.parametrize(
    ("rule", "changes", "who"),
    [
        (access.may_list_meetings, {}, EVERYBODY),
        (access.may_manage_meetings, {}, "staff"),
        (access.may_read_meeting, ASSEMBLY, EVERYBODY),
        (access.may_read_meeting, {}, "staff seat chair auditor"),
        (access.may_read_meeting, {"called": False}, "staff chair"),
        (access.may_read_minutes, ASSEMBLY, "staff chair other_chair"),
        (access.may_read_minutes, ASSEMBLY | {"minutes_state": CIRCULATED}, OF_ASSEMBLY + " auditor observer liaison"),
        (access.may_read_minutes, ASSEMBLY | {"minutes_state": APPROVED}, EVERYBODY),
        (access.may_read_minutes, {"minutes_state": CIRCULATED}, "staff seat chair auditor"),
        (access.may_ask_correction, ASSEMBLY | {"minutes_state": CIRCULATED}, "delegate seat chair other_chair"),
        (access.may_ask_correction, {"minutes_state": CIRCULATED}, "seat chair"),
        (access.may_propose_items, {}, OF_ASSEMBLY),
        (access.may_demand_assembly, {}, "delegate"),
        (access.may_give_proxy, ASSEMBLY, "staff delegate"),
        (access.may_give_proxy, ASSEMBLY | {"called": False}, ""),
        (access.may_give_proxy, {}, ""),
        (access.may_release_items, {}, "staff auditor"),
        (access.may_object_to_item, ASSEMBLY, OF_ASSEMBLY),
        (access.may_object_to_item, {}, "staff seat chair"),
        (access.may_object_to_item, {"called": False}, "staff"),
        (access.may_oversee_meeting, {}, "staff chair"),
    ],
)
def test_who_may(rule, changes, who):
    assert allowed(rule, meeting(**changes)) == who


def test_items_are_proposed_to_ones_own_body():
    assert allowed(access.may_propose_to_body, 2, BodyKind.BOARD) == "staff seat chair"
    assert allowed(access.may_propose_to_body, 1, BodyKind.ASSEMBLY) == OF_ASSEMBLY


@pytest.mark.parametrize(
    ("name", "refusal"), [("seat", ALLOWED), ("delegate", "Only people who belong to the governing body")]
)
def test_only_the_body_asks_for_corrections(name, refusal):
    expect(refusal, access.check_may_ask_correction, ACTORS[name], meeting(minutes_state=CIRCULATED))


@pytest.mark.parametrize(
    ("changes", "signatory", "signs", "uploads"),
    [
        ({}, None, "chair", "staff chair"),
        (ASSEMBLY, 7, "delegate", "staff delegate chair other_chair"),
        ({}, 7, "delegate", "staff chair"),
    ],
)
def test_whoever_presided_signs(changes, signatory, signs, uploads):
    signing = SimpleNamespace(meeting=meeting(minutes_state=APPROVED, **changes), signatory=signatory)
    assert allowed(approval.may_sign_minutes, signing) == signs
    assert allowed(approval.may_upload_signed_minutes, signing) == uploads
