"""A seat says what it is and whether it votes, and both can be corrected from a day on."""

from datetime import date, timedelta

import pytest

from govern.kernel import clock
from govern.people.accounts.queries.terms import list_terms
from govern.people.bodies.queries import find_seat_request, get_body_by_id, get_seat, list_seats
from govern.people.bodies.rules import propose_facts
from govern.voting.bylaws.queries.roll import seats_on
from tests.support import factories
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in, mails_after_work, upload
from tests.support.pages import has, refusal
from tests.support.seats import can_chair, correct_seat, count_voters, holders_shown, leave, press, write_up

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
LAST_WEEK = date(2026, 11, 13)


@pytest.mark.parametrize(
    ("labels", "kind", "votes"),
    [
        ("Chair;Presidenta;Yönetim Kurulu Başkanı;Presidente da Direção", "chair", True),
        (
            "Tesorero;Vicepresidente;Secretario;Sekreter;Sayman;Başkan Yardımcısı;Tesoureiro;Past President",
            "office",
            True,
        ),
        ("Vocal;Vocal 2;Üye;Member;Vogal", "ordinary", True),
        ("Yedek Üye;Primer suplente;Substitute;Observer", "ordinary", False),
    ],
)
def test_a_name_proposes_the_same_in_each_language(labels, kind, votes):
    assert {propose_facts(label, has_chair=False) for label in labels.split(";")} == {(kind, votes, False)}


@pytest.mark.parametrize(("typed", "votes"), [({}, False), ({"votes": "y"}, True)])
def test_a_proposal_is_shown_before_it_is_stored(small, typed, votes):
    secretary = small.secretary.client()
    page = secretary.get(f"/bodies/{small.board_id}/seats/new")
    proposal = press(secretary, page, "seat-form", label="Tercer suplente")
    assert has(proposal, "proposal")
    assert len(list_seats(small.board_id)) == 7
    assert press(secretary, proposal, "seat-form", **typed).status_code == 303
    assert list_seats(small.board_id)[-1].votes is votes
    Mailbox().one("seat-changed", to=small.chair.email).says("Tercer suplente, Consejo Directivo")


def test_the_preview_of_an_import_proposes_each_seat_and_takes_corrections(small):
    offices = ["Program Başkanı", "Başkan", "Sayman", "Yedek Üye", "Yedek Üye"]
    rows = [f"Kişi {n};{office};Etik Komitesi;2025-04-15;k{n}@example.org" for n, office in enumerate(offices)]
    secretary = small.secretary.client()
    address = upload(secretary, "offices", "\n".join(["Adı Soyadı;Görevi;Kurul;Başlangıç Tarihi;E-posta", *rows]))
    preview = secretary.get(address)
    two_chairs = press(secretary, preview, "apply", document="Karar", **{"row-2": "chair"})
    assert "already has a chair" in refusal(two_chairs)
    assert press(secretary, preview, "apply", document="Karar", **{"row-6": "ordinary"}).status_code == 303
    stored = [(seat.kind, seat.votes) for seat in list_seats(small.board_id + 1)]
    assert stored == [("office", True), ("chair", True), ("office", True), ("ordinary", False), ("ordinary", True)]


def test_the_chairs_rights_move_with_the_kind_of_seat(small):
    secretary = small.secretary.client()
    assert "already has a chair" in refusal(correct_seat(secretary, small.vice_chair.seat_id, kind="chair"))
    correct_seat(secretary, small.chair.seat_id, kind="office")
    correct_seat(secretary, small.vice_chair.seat_id, kind="chair")
    assert can_chair(small.vice_chair.client())
    assert not can_chair(small.chair.client())
    assert [line.label for line in seats_on(small.board_id, TODAY) if line.casting] == ["Vicepresidente"]
    assert [line.label for line in seats_on(small.board_id, LAST_WEEK) if line.casting] == ["Presidenta"]


def test_the_role_of_chair_is_refused_for_another_seat(small):
    seat_id = factories.seat(get_body_by_id(small.board_id), 8, "Vocal").id
    typed = {"name": "Nora", "email": "nora@example.org", "role": "chair", "target": f"seat:{seat_id}", "document": "1"}
    assert "not the chair's seat" in refusal(small.secretary.client().post("/people/invite", data=typed))


@pytest.mark.reads_back("mail:seat-changed")
def test_earlier_meetings_keep_their_voters_and_the_body_is_told(small):
    this_morning = write_up(small.board_id, TODAY, hour=1).id
    correct_seat(small.secretary.client(), small.treasurer.seat_id, votes=[])
    assert count_voters(this_morning) == 5
    assert sum(line.entitled for line in seats_on(small.board_id, TODAY)) == 4
    mails = Mailbox().take("seat-changed")
    assert len(mails) == 7
    mails[0].says(
        "Other office (voting)",
        "Other office (non-voting)",
        "Fri 20 Nov 2026",
        "Article 12",
        small.treasurer.name,
    )


def test_a_planned_correction_takes_effect_on_its_day(small):
    correct_seat(small.secretary.client(), small.chair.seat_id, kind="office", first_day="2026-11-21")
    midnight = clock.end_of_day(TODAY, "America/Mexico_City")
    for moment, chairs in ((midnight - timedelta(minutes=1), True), (midnight, False)):
        with clock.frozen_at(moment):
            mails_after_work()
            assert can_chair(small.chair.client()) is chairs


def test_backdating_waits_for_a_second_person(small):
    meeting_id = write_up(small.board_id, LAST_WEEK).id
    day_before = write_up(small.board_id, LAST_WEEK - timedelta(days=1)).id
    correct_seat(small.secretary.client(), small.treasurer.seat_id, votes=[], first_day=LAST_WEEK)
    assert count_voters(meeting_id) == 5
    chair = small.chair.client()
    press(chair, chair.get(f"/requests/seat_facts-{small.treasurer.seat_id}"), "main")
    assert (count_voters(day_before), count_voters(meeting_id)) == (5, 4)


def test_neither_asker_nor_holder_is_the_second_person(small):
    seat_id = small.chair.seat_id
    correct_seat(small.secretary.client(), seat_id, kind="office", first_day=LAST_WEEK)
    seen = {"request": find_seat_request(seat_id).fingerprint}
    for person in (small.secretary, small.chair):
        person.client().post(f"/bodies/seats/{seat_id}/agree", data=seen)
        assert get_seat(seat_id).is_chair


def test_only_a_vacant_seat_is_abolished_and_its_past_stays(small):
    secretary = small.secretary.client()
    seat_id = small.treasurer.seat_id
    page = secretary.get(f"/bodies/seats/{seat_id}/abolish")
    assert "The seat must be vacant" in refusal(press(secretary, page, "form-card", reason="New statutes"))
    leave(secretary, small.treasurer.id)
    assert press(secretary, page, "form-card", reason="New statutes").status_code == 303
    assert seat_id not in [line.seat_id for line in seats_on(small.board_id, TODAY)]
    assert holders_shown(secretary, small.board_id, LAST_WEEK)["Tesorero"] == small.treasurer.name
    assert f'"seat:{seat_id}"' not in secretary.get("/people/invite").text

    correct_seat(secretary, seat_id, kind="office", votes="y")
    assert f'"seat:{seat_id}">Tesorero, Consejo Directivo' in secretary.get("/people/invite").text


def test_a_first_list_without_a_body_is_the_boards_with_its_auditor(app, at_d):
    factories.cluster()
    offices = ["Presidente", "Genel Sekreter", "Revisor de Cuentas 1°", "Denetim Kurulu Üyesi"]
    rows = [f"Persona {n};{office};2025-04-15;p{n}@example.org" for n, office in enumerate(offices)]
    secretary = app.test_client().as_user(factories.staff())
    bring_in(secretary, "offices", "\n".join(["Nombre;Cargo;Desde;Correo", *rows]), document="Acta", skip_faulty="y")
    stored = [(term.body, term.appointment.role) for term in list_terms() if term.appointment.awaits]
    assert sorted(stored) == [("", "auditor"), ("Board", "chair"), ("Board", "seat")]
