"""Bodies, their seats and who holds them."""

import re

import pytest

from govern.counting.rule import parse_rule
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.rules.names import seat_label
from govern.people.bodies import queries
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.actions.seats import add_seat
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.queries.profiles import find_profile_for, rule_data
from tests.support import factories
from tests.support.pages import is_empty


@pytest.fixture
def staff(app, at_d):
    factories.cluster()
    return factories.staff()


def secretariat(staff):
    return factories.actor_of(staff, Capacity.STAFF, Role.SECRETARIAT)


def test_bodies_and_seats_are_added(staff):
    who = secretariat(staff)
    board = add_body(who, code="board", name="Board", kind=BodyKind.BOARD)
    college = factories.college()
    member = factories.member(factories.category(in_college=college), "M01")
    chair = add_seat(who, board, position=1, label="Chair", is_chair=True)
    seat = add_seat(who, board, position=2, label="College I", member=member, college=college)
    assert list(queries.list_bodies()) == [board]
    assert board.code == "BOARD"
    assert [line.id for line in queries.list_seats(board.id)] == [chair.id, seat.id]
    assert (seat.member_id, seat.college_id, seat.votes) == (member.id, college.id, True)
    assert queries.count_seats() == {board.id: (2, 2)}
    holder = factories.seat_holder(chair, "Irene Sol", Role.CHAIR)
    lines = queries.list_seat_lines(board.id, clock.now().date())
    assert [line.holders for line in lines] == [(holder.name,), ()]


def test_what_cannot_be_added(staff):
    who = secretariat(staff)
    board = add_body(who, code="B", name="Board", kind=BodyKind.BOARD)
    add_seat(who, board, position=1, label="Chair", is_chair=True)
    with pytest.raises(InputError, match="already in use"):
        add_body(who, code="b", name="Another", kind=BodyKind.PANEL)
    with pytest.raises(InputError, match="The next free number is 2"):
        add_seat(who, board, position=1, label="Again")
    add_seat(who, board, position=3, label="Third")
    with pytest.raises(InputError, match="The next free number is 2"):
        add_seat(who, board, position=3, label="Again")
    with pytest.raises(RuleBrokenError, match="already has a chair"):
        add_seat(who, board, position=2, label="Second chair", is_chair=True)


def test_pages(app, staff):
    client = app.test_client().as_user(staff.id, "staff")
    assert is_empty(client.get("/bodies/"), "bodies")
    assert client.get("/bodies/new").status_code == 200
    assert client.post("/bodies/new", data={"name": "", "kind": "board"}).status_code == 422
    address = client.post("/bodies/new", data={"name": "Board", "kind": "board"}).location
    assert client.post("/bodies/new", data={"name": "Board", "kind": "board"}).status_code == 422
    assert is_empty(client.get(address), "seats")
    assert client.get(f"{address}/seats/new").status_code == 200
    seat = {"position": "1", "label": "Chair", "member": "0", "college": "0", "votes": "y", "kind": "chair"}
    assert client.post(f"{address}/seats/new", data=seat).status_code == 303
    assert client.post(f"{address}/seats/new", data=seat).status_code == 422
    page = client.get(address).text
    assert "Chair</span>" in page
    assert "Vacant" in page
    invite = re.search(r'href="([^"]+)">Invite somebody<', page)[1].replace("&amp;", "&")
    assert '<option selected value="seat:' in client.get(invite).text, "the vacant seat is chosen already"
    assert client.get("/bodies/999").status_code == 404
    member = factories.member(factories.category())
    delegate = factories.delegate(member)
    reader = app.test_client().as_user(delegate, f"member:{db.session.merge(member).id}")
    assert reader.get(address).status_code == 200
    assert reader.get("/bodies/new").status_code == 403


@pytest.mark.parametrize(
    ("label", "belongs", "sits", "said"),
    [
        ("Board: Hotel Sol", "Hotel Sol", "Clinic Mar", "Board: Clinic Mar"),
        ("Board: second seat", "", "Clinic Mar", "Board: second seat (Clinic Mar)"),
        ("Board: Solaris", "Solaris", "Sol", "Board: Sol"),
        ("Article 5: Art", "Art", "Mar", "Article 5: Mar"),
        ("Board: Clinic Mar", "Clinic Mar", "", "Board: Clinic Mar"),
    ],
)
def test_a_seat_is_named_after_the_organisation_of_whoever_sits_there(label, belongs, sits, said):
    assert seat_label(label, belongs=belongs, sits=sits) == said


def test_a_new_body_can_decide_ordinary_business_at_once(app, staff):
    """More yes than no among those who vote, half of the seats taking part: as bodies do without a by-law."""
    client = app.test_client().as_user(staff.id, "staff")
    client.post("/bodies/new", data={"name": "Trade committee", "kind": "committee"})
    body = queries.list_bodies()[-1]
    profile = find_profile_for("ordinary", clock.now().date(), body_id=body.id)
    said = parse_rule(rule_data(profile)).sentences("seats")
    assert said[:2] == [
        "Quorum: at least half of the seats must take part.",
        "Majority: more than half of the seats voting for or against must be in favour.",
    ]
    assert (profile.counting, profile.name) == ("heads", "Ordinary decisions: Trade committee")
    assert "Ordinary decisions: Trade committee" in client.get(f"/votes/rules/new?code={profile.code}").text
