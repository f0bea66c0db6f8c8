"""A board that is typed, or whose cells are corrected, without a spreadsheet."""

from datetime import date

import pytest

from govern.people.accounts.models import Appointment
from govern.people.bodies.models import Seat
from tests.support import factories
from tests.support.bills import fill, submit
from tests.support.moving_in import bring_in, stored, upload
from tests.support.pages import has, leads_to
from tests.support.seats import press

pytestmark = pytest.mark.ci

HEAD = "Nombre,Cargo,Órgano,Desde,Correo\n"


@pytest.fixture
def secretary(app, at_d):
    factories.cluster()
    return app.test_client().as_user(factories.staff())


def list_waiting():
    return [appointment for appointment in stored(Appointment) if appointment.awaits]


@pytest.mark.parametrize(("answer", "carries"), [("office", False), ("keeps_books", True)])
def test_one_typed_row_can_give_the_treasurer_seat_its_role(secretary, answer, carries):
    row = {
        "name": "Leyva, Jesús",
        "office": "Tesorero",
        "body": "Board",
        "first_day": "2026-03-05",
        "email": "j@example.org",
    }
    _action, kept = fill(secretary.post("/move-in/offices", data=row | {"more": "y"}), "typed")
    assert kept.getlist("name") == ["Leyva, Jesús", "", "", ""]
    preview = secretary.post("/move-in/offices", data=kept).location
    assert secretary.post(preview, data={"answered": "y", "row-2": answer, "document": "Acta"}).status_code == 303
    assert [held.role for held in list_waiting()] == ["seat"]
    assert [seat.carries_treasurer for seat in stored(Seat)] == [carries]
    assert secretary.post(f"{preview}/undo").status_code == 303
    assert list_waiting() == []


def test_a_bad_cell_is_corrected_without_another_upload(secretary):
    preview = upload(secretary, "offices", f"{HEAD}Ana Ruiz,Presidenta,Board,15/03/2026,ana.example.org")
    assert has(secretary.get(preview), "faults")
    assert leads_to(secretary.get(preview), "/move-in/offices?upload=1")
    corrected = submit(secretary, "/move-in/offices?upload=1", "typed", email="ana@example.org").location
    assert secretary.post(corrected, data={"document": "Acta"}).status_code == 303
    [chair] = list_waiting()
    assert (chair.user.email, chair.valid_from) == ("ana@example.org", date(2026, 3, 15))


def test_mexican_and_turkish_auditors_are_understood(secretary):
    rows = "Norma,Comisario,,15/03/2026,n@example.org\nGül,Üye,Denetim Kurulu,15/03/2026,g@example.org"
    bring_in(secretary, "offices", HEAD + rows, document="Acta")
    assert [held.role for held in list_waiting()] == ["auditor", "seat"]


def test_a_typed_holder_can_stay_until_replaced(secretary):
    assert "stays" in fill(secretary.get("/move-in/offices"), "typed")[1]
    row = {"name": "Ana", "office": "Chair", "body": "Board", "email": "ana@example.org", "stays": "yes"}
    preview = submit(secretary, "/move-in/offices", "typed", first_day="2026-03-15", last_day="2028-03-14", **row)
    assert secretary.post(preview.location, data={"document": "Acta"}).status_code == 303
    [chair] = list_waiting()
    assert (chair.valid_to, chair.term_to) == (None, date(2028, 3, 14))


def test_cancel_asks_before_it_discards_the_rows(secretary):
    preview = upload(secretary, "offices", f"{HEAD}Ana Ruiz,Presidenta,Board,15/03/2026,ana@example.org")
    question = press(secretary, secretary.get(preview), "cancel-import")
    assert leads_to(secretary.get(preview), "/move-in/offices?upload=1")
    assert press(secretary, question, "confirm").status_code == 303
    assert not leads_to(secretary.get(preview), "/move-in/offices?upload=1")
