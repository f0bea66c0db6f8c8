"""Seats follow whoever sits there: roll, recusal, quorum and the places of those elected."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions import people
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.actions.bodies import change_rules
from govern.people.bodies.queries import list_seats
from govern.people.bodies.rules import BodyKind
from govern.voting.elections.actions.seats import seat_elected
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.queries.seats import plan_seats
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import contests as material
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import post_seen, seen
from tests.support.pages import wrong_fields
from tests.support.votes import cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
HOTEL, OPERATOR = "M13", "M17"  # categories REC and TOU


@pytest.fixture
def house(lite_app, at_d):
    """A board of four; the hotel's delegate was elected to the seat that the operator's person once held."""
    house = story.found(members=["M01", "M05", HOTEL, OPERATOR], weights=False)
    house.board = factories.body("BOARD", "Board", BodyKind.BOARD)
    for position, code in enumerate(("M01", "M05"), 1):
        seat = factories.seat(house.board, position, f"Board: Member {code}", member_id=house.members[code].id)
        factories.seat_holder(seat)
    house.seats["elected"] = factories.seat(
        house.board, 3, f"Board: Member {OPERATOR}", member_id=house.members[OPERATOR].id
    )
    factories.appointment(house.delegates[HOTEL], Capacity.SEAT, Role.SEAT, seat_id=house.seats["elected"].id)
    return house


def admission(house, category):
    rule = story.simple(quorum=[{"share": "1", "comparison": "at_least"}])
    profile = story.adopt(house, rule, code=f"admission-{category}", body=house.board)
    return story.prepare(house, profile, subjects=[story.apply(category, f"Applicant {category}")])


def line_of(vote, seat):
    return db.session.scalars(db.select(Elector).where(Elector.vote_id == vote.id, Elector.seat_id == seat.id)).one()


@pytest.mark.parametrize(("category", "recused"), [("REC", True), ("TOU", False)])
def test_who_competes_is_asked_of_the_person_who_sits_there(house, category, recused):
    vote = admission(house, category)
    sits_there = factories.actor_of(
        house.delegates[HOTEL],
        Capacity.SEAT,
        Role.SEAT,
        seat_id=house.seats["elected"].id,
        body_id=house.board.id,
        members=frozenset({house.members[HOTEL].id}),
    )
    assert (vote.id in barred_for(sits_there).grounds) == recused
    story.open_now(house, vote)
    line = line_of(vote, house.seats["elected"])
    assert (line.label, line.member_id) == (f"Board: Member {HOTEL}", house.members[HOTEL].id)
    assert line.recused == recused
    if not recused:
        cast_ballot(sits_there, vote, Choice.YES)


def test_a_recused_seat_is_not_waited_for_in_the_quorum(house):
    vote = story.open_now(house, admission(house, "REC"))
    voting = db.select(Elector.seat_id).where(Elector.vote_id == vote.id, Elector.recused.is_(False))
    for appointment, user in list_seat_holders(db.session.scalars(voting).all(), clock.now().date()):
        who = factories.actor_of(user, Capacity.SEAT, Role.SEAT, seat_id=appointment.seat_id, body_id=house.board.id)
        cast_ballot(who, vote, Choice.YES)
    with story.after_closing(vote):
        assert declare(house.staff, vote).outcome == "adopted"


def test_a_seat_of_one_member_is_not_given_to_the_person_of_another(house):
    own = factories.seat(house.board, 4, "Operators", member_id=house.members[OPERATOR].id)
    someone = house.delegates["M01"]
    options = (OptionDraft("Ada", user_id=someone.id), OptionDraft("Ben"))
    vote = material.opened(house, ContestDraft(OptionKind.PERSONS, Method.APPROVAL, options, body_id=house.board.id))
    for code in ("M01", "M05"):
        material.mark(house, vote, code, "Ada")
    with story.after_closing(vote):
        decision, day = declare(house.staff, vote), clock.now().date()
        (place,) = plan_seats(decision, get_contest(vote.id), day)
        assert (place.seat, place.barred_seats) == (None, (own,))
        with pytest.raises(RuleBrokenError, match="no vacant seat"):
            seat_elected(house.staff, decision, on=day)
        own.member_id = None
        (place,) = seat_elected(house.staff, decision, on=day)
        assert place.seat == own


def test_elected_persons_begin_when_the_last_term_ends(house):
    """One is elected again to the seat it has, one takes the seat of somebody who was not; both for two years."""
    today = clock.now().date()
    last = today + timedelta(days=30)
    change_rules(house.staff, house.board, most_seats=0, term_months=24, stays=True)
    seats = {seat.position: seat for seat in list_seats(house.board.id)}
    outgoing = db.session.scalars(db.select(Appointment).where(Appointment.seat_id.is_not(None))).all()
    for appointment in outgoing:
        appointment.term_to = last
    seats[1].member_id = None
    again, new = house.delegates[HOTEL], factories.user("Nora Lind")
    options = (OptionDraft("Again", user_id=again.id), OptionDraft("New", user_id=new.id), OptionDraft("Other"))
    draft = ContestDraft(OptionKind.PERSONS, Method.APPROVAL, options, seats=2, body_id=house.board.id)
    vote = material.opened(house, draft)
    for code in ("M01", "M05"):
        material.mark(house, vote, code, "New", "Again")
    with story.after_closing(vote):
        decision, day = declare(house.staff, vote), clock.now().date()
        seat_elected(house.staff, decision, on=day)
        places = plan_seats(decision, get_contest(vote.id), day)
        assert all(place.sits_already for place in places), "done once"
        assert {place.begins for place in places} == {last + timedelta(days=1)}
    begun = list_seat_holders([seats[1].id, seats[3].id], last + timedelta(days=1))
    assert [(appointment.seat_id, user.name) for appointment, user in begun] == [
        (seats[1].id, new.name),
        (seats[3].id, again.name),
    ]
    assert {appointment.valid_from for appointment, _user in begun} == {last + timedelta(days=1)}
    assert list_seat_holders([seats[1].id], last)[0].User.name != new.name


def test_inviting_to_a_seat_says_to_whom_it_belongs(house):
    seat = factories.seat(house.board, 4, "Operators", member_id=house.members[OPERATOR].id)

    def invite(user):
        return people.invite(
            house.staff,
            email=user.email,
            name=user.name,
            role=Role.SEAT,
            target=seat.id,
            target_name=seat.label,
            day=clock.now().date(),
            document="Letter",
        )

    with pytest.raises(RuleBrokenError, match=f"This seat belongs to Member {OPERATOR}"):
        invite(house.delegates["M01"])
    assert invite(house.delegates[OPERATOR]).seat_id == seat.id


def test_the_secretariat_changes_whom_a_seat_belongs_to(lite_app, house):
    seat_id, board_id, member_id = house.seats["elected"].id, house.board.id, house.members["M05"].id
    client = lite_app.test_client().as_user(house.staff_user, "staff")
    assert f"Board: Member {HOTEL}" in client.get(f"/bodies/{board_id}").text
    form = client.get(f"/bodies/seats/{seat_id}")
    assert f'value="Board: Member {OPERATOR}"' in form.text
    refused = post_seen(client, f"/bodies/seats/{seat_id}", {"label": "", "member": "0", "college": "0"})
    assert wrong_fields(refused) == ["label"]
    changed = {"label": "College II, first seat", "member": "0", "college": "0"}
    assert post_seen(client, f"/bodies/seats/{seat_id}", changed).status_code == 303
    assert f"College II, first seat (Member {HOTEL})" in client.get(f"/bodies/{board_id}").text
    assert post_seen(client, f"/bodies/seats/{seat_id}", changed | {"member": str(member_id)}).status_code == 303


def test_one_organisation_has_no_more_seats_than_the_body_allows(house, lite_app):
    """Whoever holds them: a seat of its own, an appointment, an election. Nobody who sits there has to leave."""
    free, first = factories.seat(house.board, 4, "Free seat"), house.delegates["M01"].id
    board, seat, member = house.board.id, free.id, house.members["M01"].id
    db.session.commit()
    staff = lite_app.test_client().as_user(house.staff_user, "staff")
    mark = seen(staff, f"/bodies/{board}")
    assert staff.post(f"/bodies/{board}/limit", data={"most": "-1"} | mark).status_code == 422
    assert staff.post(f"/bodies/{board}/limit", data={"most": "1"} | mark).status_code == 303
    why = (
        "Member M01 already holds Board: Member M01. An organisation can hold no more than 1 seat on this "
        "governing body"
    )
    owned = {"position": "5", "label": "Another", "member": member, "college": "0", "votes": "y", "kind": "ordinary"}
    owned |= seen(staff, f"/bodies/seats/{seat}")
    for address in (f"/bodies/{board}/seats/new", f"/bodies/seats/{seat}"):
        refused = staff.post(address, data=owned)
        assert (refused.status_code, why in refused.text) == (422, True)
    person, day = db.session.get(User, first), clock.now().date()
    with pytest.raises(RuleBrokenError, match=f"{person.name} cannot take this seat[.] {why}"):
        appoint(SYSTEM, person, Capacity.SEAT, Role.SEAT, valid_from=day, seat_id=seat)


def test_who_was_elected_before_the_limit_was_set_is_refused_the_seat_by_name(house):
    factories.seat(house.board, 4, "Free seat")
    someone = house.delegates["M01"]
    options = (OptionDraft("Ada", user_id=someone.id), OptionDraft("Ben"))
    vote = material.opened(house, ContestDraft(OptionKind.PERSONS, Method.APPROVAL, options, body_id=house.board.id))
    for code in ("M01", "M05"):
        material.mark(house, vote, code, "Ada")
    with story.after_closing(vote):
        house.board.most_seats = 1
        decision = declare(house.staff, vote)
        with pytest.raises(RuleBrokenError, match="Member M01 already holds Board: Member M01"):
            seat_elected(house.staff, decision, on=clock.now().date())
