"""A cluster whose board decides on an application."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.criteria import add_criterion
from govern.people.members.models import Application, Member
from govern.people.members.queries.register import list_roll
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.queries.votes import get_vote
from tests.support import factories
from tests.support.edits import seen
from tests.support.votes import cast_ballot

TODAY = date(2026, 11, 20)


@pytest.fixture
def house(app, at_d):
    """A cluster with two clinics and a board of three members' seats."""
    factories.cluster()
    care = factories.college()
    clinics = factories.category("CLI", "Clinics", care, "chair")
    rows = {name: factories.member(clinics, f"M0{n}", name) for n, name in enumerate(("North", "South", "East"), 1)}
    board = factories.body("BOARD", "Board", BodyKind.BOARD)
    seats = {
        name: factories.seat(board, n, f"Board: {name}", member_id=row.id)
        for n, (name, row) in enumerate(rows.items(), 1)
    }
    people = {f"seat {name}": factories.seat_holder(seat) for name, seat in seats.items()}
    staff = factories.staff()
    rule = {
        "criteria": [{"name": "Board", "count": "heads", "base": "cast", "threshold": "2/3", "comparison": "at_least"}],
        "quorum": [],
    }
    store_version(
        SYSTEM,
        ProfileDraft(
            code="admission",
            name="Admission",
            body=board,
            rule=rule,
            counting="heads",
            opening_days=0,
            review_days=0,
            source="Statutes",
            in_force_from=date(2026, 1, 1),
        ),
    )
    add_criterion(SYSTEM, question="Do you hold a licence?", evidence="Number")
    keys = {name: row.id for name, row in rows.items()} | {f"S {name}": seat.id for name, seat in seats.items()}
    keys |= {name: person.id for name, person in people.items()} | {"staff": staff.id, "board": board.id}
    return keys | {"category": clinics.id}


def member(house, name):
    return db.session.get(Member, house[name])


def browse(app, house):
    return app.test_client().as_user(house["staff"], "staff")


def on_roll(day=TODAY):
    return {row.name: row for row in list_roll(day)}


def applied(app, **given):
    """An application sent on the public page; returns the address of its own page."""
    client = app.test_client()
    assert "Do you hold a licence?" in client.get("/members/apply?category=CLI").text
    values = {"name": "Bright Arch", "contact": "Noor", "email": "noor@example.org", "units": "5", "answer_1": "CL-1"}
    values |= {"street": "Quay 7", "postcode": "8000-001", "town": "Faro", "tax_number": "501964843"}
    values |= {"inside_territory": "y", "licence": "CL-1", "country": "PT"} | given
    answer = client.post("/members/apply?category=CLI", data=values)
    assert answer.status_code == 303, answer.text
    return answer.location


def decide(app, house, vote_id, *choices):
    """Open the vote, let the seats answer, declare it."""
    vote = get_vote(vote_id)
    open_vote(SYSTEM, vote, closes_at=clock.now() + timedelta(hours=1), recusals={})
    for name, choice in zip(("North", "South", "East"), choices, strict=True):
        person = db.session.get(factories.User, house[f"seat {name}"])
        seat = house[f"S {name}"]
        actor = factories.actor_of(
            person, factories.Capacity.SEAT, factories.Role.SEAT, seat_id=seat, body_id=house["board"]
        )
        cast_ballot(actor, vote, choice)
    with clock.frozen_at(clock.now() + timedelta(hours=2)):
        declare(SYSTEM, get_vote(vote_id))
    db.session.commit()


def brought_to_the_board(app, house):
    """The application examined and proposed by the secretariat in the browser; (address of its page, vote)."""
    address = applied(app)
    key = db.session.scalar(select(Application.id))
    client, at = browse(app, house), f"/members/applications/{key}"
    assert client.post(f"{at}/complete").status_code == 303
    assert client.post(f"{at}/propose").status_code == 422
    assert client.post(f"{at}/examine", data={"finding_1": "met", "reason_1": ""} | seen(client, at)).status_code == 303
    assert client.post(f"{at}/propose").status_code == 303
    return address, db.session.get(Application, key).vote_id
