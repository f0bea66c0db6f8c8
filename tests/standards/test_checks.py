"""Somebody who is no competitor accepts or returns evidence, and decides on requests."""

from datetime import time, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from tests.support import factories as make
from tests.support.commitments import TODAY, add, client_of, file, line_of, mails, say, staff_of, state
from tests.support.edits import post_seen
from tests.support.ownership import same_owner
from tests.support.pages import figures, to_do

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


@pytest.fixture
def piece(world):
    """The address of Lumen's log, which nobody has checked."""
    say(client_of(world, "lumen"), world, "lumen", "C-05")
    return add(client_of(world, "lumen"), world, "lumen", "C-05", files=file()).location


@pytest.mark.slow
def test_a_file_shows_nothing_until_it_is_accepted_and_the_verdict_can_be_taken_back(world, piece):
    staff, lumen = staff_of(world), client_of(world, "lumen")
    assert state(world, "lumen", "C-05") == "submitted"
    assert 'href="/standards/checks' in staff.get("/").text
    assert f'href="{piece}"' in staff.get("/standards/checks").text
    assert lumen.post(f"{piece}/verdict", data={"verdict": "accepted"}).status_code == 403
    assert staff.post(f"{piece}/verdict", data={"verdict": "accepted"}).status_code == 303
    assert state(world, "lumen", "C-05") == "shown"
    assert 'href="/standards/checks' not in staff.get("/").text
    assert f'href="{piece}"' not in staff.get("/standards/checks").text
    assert staff.post(f"{piece}/verdict", data={"verdict": "returned"}).status_code == 422
    assert staff.post(f"{piece}/verdict", data={"verdict": "returned", "note": "March is missing"}).status_code == 303
    assert state(world, "lumen", "C-05") == "unproven"
    assert mails(world["people"]["lumen"]) == ["Evidence returned: Log"]
    assert "March is missing" in lumen.get(piece).text
    assert f'href="{piece}"' in lumen.get("/").text
    staff.post(f"{piece}/verdict", data={"verdict": "accepted"})
    assert f'href="{piece}"' not in lumen.get("/").text
    assert mails(world["people"]["lumen"])[1:] == ["Evidence accepted: Log"]


@pytest.mark.slow
def test_no_member_grants_itself_an_exception_or_that_a_clause_does_not_apply(world):
    staff, lumen = staff_of(world), client_of(world, "lumen")
    say(lumen, world, "lumen", "A-01", "exempt", reason="We do no surgery.")
    say(lumen, world, "lumen", "C-05", "exception", reason="Soon", until=(TODAY + timedelta(days=9)).isoformat())
    assert [state(world, "lumen", code) for code in ("A-01", "C-05")] == ["requested", "requested"]
    assert "Lumen" in staff.get("/standards/network").text
    assert lumen.post("/standards/requests/1", data={"verdict": "accepted"}).status_code == 403
    assert "We do no surgery." in staff.get("/standards/requests/1").text
    staff.post("/standards/requests/1", data={"verdict": "accepted"})
    staff.post("/standards/requests/2", data={"verdict": "returned", "note": "Patients are at risk."})
    assert [state(world, "lumen", code) for code in ("A-01", "C-05")] == ["exempt", "refused"]
    assert "Lumen" not in staff.get("/standards/network").text
    assert mails(world["people"]["lumen"]) == [
        "Your request about A-01 has been granted",
        "Your request about C-05 has been refused",
    ]
    assert figures(to_do(lumen.get("/"))[f"/standards/commitments/{world['lumen']}"]) == ["3"]
    say(lumen, world, "lumen", "C-05")
    assert staff.post("/standards/requests/2", data={"verdict": "accepted"}).status_code == 403


@pytest.mark.parametrize(("sent_by", "checks"), [(None, True), ("general", True), ("sorriso", False), ("lumen", False)])
def test_whom_the_committee_names_checks_everybody_but_competitors(world, piece, sent_by, checks):
    seat = make.seat(make.body("CARE", "Care committee"), 1, "Care: seat 1")
    seat.member_id = world.get(sent_by)
    person, role = make.seat_holder(seat).id, f"seat:{seat.id}"
    db.session.commit()
    checker = world["app"].test_client().as_user(person, role)
    assert checker.get(piece).status_code == 403
    assert post_seen(staff_of(world), "/standards/checks/CARE/checker", {"checker_id": person}).status_code == 303
    assert (f'href="{piece}"' in checker.get("/standards/checks").text) is checks
    assert checker.get("/papers/on/evidence-1").status_code == (200 if checks else 403)
    checker.post(f"{piece}/verdict", data={"verdict": "accepted"})
    assert state(world, "lumen", "C-05") == ("shown" if checks else "submitted")


def test_a_sister_company_checks_neither_evidence_nor_requests(world, piece):
    seat = make.seat(make.body("CARE", "Care committee"), 1, "Care: seat 1", member_id=world["general"])
    person, role = make.seat_holder(seat).id, f"seat:{seat.id}"
    db.session.commit()
    checker = world["app"].test_client().as_user(person, role)
    post_seen(staff_of(world), "/standards/checks/CARE/checker", {"checker_id": person})
    say(client_of(world, "lumen"), world, "lumen", "A-01", "exempt", reason="We do no surgery.")
    waiting = (f'href="{piece}"', "/standards/requests/")
    assert [each in checker.get("/standards/checks").text for each in waiting] == [True, True]
    same_owner(world["general"], world["lumen"])
    assert [each in checker.get("/standards/checks").text for each in waiting] == [False, False]
    assert checker.get("/papers/on/evidence-1").status_code == 403
    assert checker.post(f"{piece}/verdict", data={"verdict": "accepted"}).status_code == 403


def test_the_time_to_answer_runs_from_the_clusters_day_of_a_refusal(world):
    lumen, refused_on = client_of(world, "lumen"), TODAY + timedelta(days=3)
    say(lumen, world, "lumen", "A-01", "exempt", reason="We do no surgery.")
    with clock.frozen_at(clock.at_local(refused_on, time(20), make.ZONE)):
        staff_of(world).post("/standards/requests/1", data={"verdict": "returned", "note": "You do."})
        assert line_of(world, "lumen", "A-01").due_on(None) == refused_on + timedelta(days=90)
