"""Reasons are for whom they concern: members compete, so others see what holds since when."""

from datetime import date

import pytest

from govern.kernel.actor import SYSTEM, Role
from govern.people.members.actions.classes import assign_class, save_class
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.restrictions import restrict_vote
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.pages import has

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
WHY = {
    "Insolvency proceedings",
    "Complaint of two patients",
    "Sold its theatre",
    "Court file 17",
    "One owner",
    "Deed 7",
}


@pytest.fixture
def house(app, at_d):
    """Salvia is suspended, restricted, of another class, and has taken over Thermae; one client for each reader."""
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college())
    salvia, thermae, rival = (factories.member(clinics, f"M0{n}", name) for n, name in enumerate("STR", 1))
    guest = save_class(SYSTEM, None, code="GUEST", name="Guest member", votes=False, fee_exempt=True, guest_months=6)
    told = {"reason": "Complaint of two patients", "document": "Court file 17"}
    merge_member(SYSTEM, thermae, salvia, on=TODAY, reason="One owner", document="Deed 7")
    assign_class(SYSTEM, salvia, guest, valid_from=TODAY, reason="Sold its theatre")
    restrict_vote(SYSTEM, salvia, valid_from=TODAY, valid_to=None, **told)
    move_member(SYSTEM, salvia, MemberStatus.SUSPENDED, on=TODAY, reason="Insolvency proceedings")
    board = factories.body("B", "Board")
    people = {
        "own": (factories.delegate(salvia), ""),
        "staff": (factories.staff(), "staff"),
        "auditor": (factories.officer(Role.AUDITOR), "office"),
        "treasurer": (factories.officer(Role.TREASURER), "office"),
        "rival": (factories.delegate(rival), ""),
        "seat": (factories.seat_holder(factories.seat(board, 1, "Care")), ""),
        "chair": (factories.seat_holder(factories.seat(board, 2, "Chair"), role=Role.CHAIR), ""),
        "liaison": (factories.liaison(factories.department()), ""),
        "observer": (factories.officer(Role.OBSERVER), "office"),
    }
    clients = {name: app.test_client().as_user(user.id, key) for name, (user, key) in people.items()}
    return clients, salvia.id


@pytest.mark.slow
def test_why_a_membership_changed_is_for_the_member_the_secretariat_and_the_auditor(house):
    clients, key = house
    for name, client in clients.items():
        pages = {tail: client.get(f"/members/{key}{tail}").text for tail in ("/history", "")}
        told = {why for why in WHY if why in pages["/history"]}
        assert told == (WHY if name in {"own", "staff", "auditor"} else set()), name
        assert "20 Nov 2026" in pages["/history"]
        assert "Suspended" in pages["/history"]
        if name not in {"own", "staff"}:
            assert not any(why in pages[""] for why in WHY), name
        assert not has(pages[""], "may-vote")
        assert has(pages["/history"], "restrictions") is (name not in {"liaison", "observer"}), name


def test_forms_say_who_reads_what_is_written(house):
    clients, key = house
    for form in ("status", "class", "restrict", "leaving"):
        assert "member, the secretariat and the auditor" in clients["staff"].get(f"/members/{key}/{form}").text
