"""The page on which a whole board is entered."""

from datetime import date

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Contact, ImportRun
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.bills import fill
from tests.support.edits import forms_of, save
from tests.support.moving_in import bring_in, stored
from tests.support.pages import leads_to, refusal

pytestmark = pytest.mark.ci

PAGE = "/move-in/board"
FIVE = [{"person": name, "email": f"{name.lower()}@example.org"} for name in ("Ana", "Bea", "Cem", "Dan", "Eva")]


@pytest.fixture
def secretary(app, at_d):
    factories.cluster()
    return app.test_client().as_user(factories.staff())


def cells(*rows):
    return {f"rows-{number}-{key}": text for number, row in enumerate(rows) for key, text in row.items()}


def enter(client, *rows, **typed):
    action, data = fill(client.get(PAGE), "board", **cells(*rows), **typed)
    return client.post(action, data=data)


def list_seated():
    return [appointment for appointment in stored(Appointment) if appointment.seat_id]


def test_one_press_adds_the_board_its_seats_and_an_invitation_for_each(secretary):
    assert leads_to(secretary.get("/bodies/"), PAGE)
    rows = [row | {"term_ends_on": "2028-03-14"} for row in FIVE]
    answer = enter(secretary, *rows, since="2026-03-15")
    [board] = stored(Body)
    assert (answer.location, board.code, board.kind) == (f"/bodies/{board.id}", "BOARD", BodyKind.BOARD)
    assert [(seat.label, seat.kind, seat.votes, seat.carries_treasurer) for seat in stored(Seat)] == [
        ("President", "chair", True, False),
        ("Vice-president", "office", True, False),
        ("Secretary", "office", True, False),
        ("Treasurer", "office", True, True),
        ("Board member", "ordinary", True, False),
    ]
    terms = {(held.valid_from, held.valid_to, held.term_to, held.awaits) for held in list_seated()}
    assert terms == {(date(2026, 3, 15), None, date(2028, 3, 14), "person")}
    assert [mail.to for mail in stored(Mail)] == [row["email"] for row in FIVE]
    assert not leads_to(secretary.get("/bodies/"), PAGE)

    form = next(form for form in forms_of(secretary.get(answer.location)) if form.action.endswith("/limit"))
    assert save(secretary, form, term_months="24").status_code == 303
    assert {held.term_to for held in list_seated()} == {date(2028, 3, 14)}


@pytest.mark.parametrize("language", ["pt_PT", "es", "tr"])
def test_the_usual_offices_are_the_same_in_every_language(secretary, language):
    get_cluster().locale = language
    db.session.commit()
    assert enter(secretary, *FIVE).status_code == 303
    assert [seat.kind for seat in stored(Seat)] == ["chair", "office", "office", "office", "ordinary"]
    assert [seat.carries_treasurer for seat in stored(Seat)] == [False, False, False, True, False]


def test_a_known_person_needs_only_her_name_and_is_never_added_twice(secretary):
    member = factories.member(factories.category())
    delegate_id = factories.delegate(member, "Inês Costa").id
    run = factories.add(ImportRun(kind="members", file_name="members.csv", file_hash="", at=clock.now(), user_id=1))
    factories.add(Contact(member_id=member.id, run_id=run.id, name="Rui Melo", email="rui@example.org"))
    assert "Leave the email address empty" in refusal(enter(secretary, {"person": "Inês Costa", "email": "i@new.org"}))
    assert "Enter the email address of Zoe" in refusal(enter(secretary, {"person": "Zoe"}))
    assert enter(secretary, {"person": "ines costa"}, {"person": "Rui Melo"}).status_code == 303
    first, second = list_seated()
    assert (first.user_id, second.user.email) == (delegate_id, "rui@example.org")
    assert len(stored(Seat)) == 2, "rows without a name add no seat"


def test_a_board_without_seats_is_used(secretary):
    board_id = factories.body("DIR", "Direção", BodyKind.BOARD).id
    assert leads_to(secretary.get(f"/bodies/{board_id}"), PAGE)
    enter(secretary, FIVE[0])
    assert [seat.body_id for seat in stored(Seat)] == [body.id for body in stored(Body)] == [board_id]


def test_only_a_vacant_seat_is_filled(secretary):
    board = factories.body("BOARD", "Board", BodyKind.BOARD)
    held = factories.seat(board, 1, "Chair", is_chair=True)
    held_id = held.id
    vacant_id = factories.seat(board, 2, "Treasurer", carries_treasurer=True).id
    factories.seat_holder(held, "Olga Sol")
    assert leads_to(secretary.get(f"/bodies/{board.id}"), PAGE)
    assert "no longer vacant" in refusal(enter(secretary, FIVE[0] | {"seat": str(held_id)}))
    assert "nobody can hold two" in refusal(enter(secretary, {"person": "Olga Sol"}))
    assert enter(secretary, FIVE[0], since="2020-01-01").status_code == 303
    newcomer = list_seated()[-1]
    assert (newcomer.seat_id, newcomer.valid_from.year) == (vacant_id, 2026)
    assert [seat.carries_treasurer for seat in stored(Seat)] == [False, True]


@pytest.mark.parametrize(("name", "why"), [("Petra Lund", "cannot appoint yourself"), ("Other", "belongs to Petra")])
def test_the_secretary_gives_herself_no_seat(secretary, name, why):
    [herself] = stored(User)
    answer = enter(secretary, FIVE[0], {"person": name, "email": herself.email})
    assert why in refusal(answer)
    assert (stored(Body), stored(Mail), len(stored(User))) == ([], [], 1)
    assert fill(answer, "board")[1]["rows-0-person"] == "Ana"


def test_another_office_does_not_keep_the_rights_of_its_row_unseen(secretary):
    asked = enter(secretary, FIVE[0], {}, {}, FIVE[3] | {"office": "Substitute"})
    assert stored(Seat) == []
    assert secretary.post(PAGE, data=fill(asked, "board")[1]).status_code == 303
    substitute = stored(Seat)[-1]
    assert (substitute.kind, substitute.votes, substitute.carries_treasurer) == ("ordinary", False, False)


def test_more_rows_keep_what_was_typed(secretary):
    _action, kept = fill(enter(secretary, *FIVE, more="y"), "board")
    assert stored(Seat) == []
    kept.setlist("rows-7-person", ["Gül"])
    kept.setlist("rows-7-email", ["g@example.org"])
    assert secretary.post(PAGE, data=kept).status_code == 303
    assert [held.user.name for held in list_seated()] == ["Ana", "Bea", "Cem", "Dan", "Eva", "Gül"]


def test_mexican_and_turkish_auditors_are_imported_without_a_document(secretary):
    rows = "Norma,Comisario,,15/03/2026,n@example.org\nGül,Üye,Denetim Kurulu,15/03/2026,g@example.org"
    bring_in(secretary, "offices", f"Nombre,Cargo,Órgano,Desde,Correo\n{rows}")
    assert [held.role for held in stored(Appointment) if held.awaits] == ["auditor", "seat"]
