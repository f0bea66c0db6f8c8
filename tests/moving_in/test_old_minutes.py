"""Ten years of minutes come in at once, with their days and nothing that is not known."""

import io
from datetime import date

import lxml.html
import pytest

from govern.kernel.actor import Role
from govern.meetings.models import Meeting, OldMinutes
from govern.moving_in.rules.file_names import propose_day
from govern.people.bodies.models import Seat
from govern.people.members.models import Member
from govern.services.files.models import StoredFile
from tests.support import factories, pages
from tests.support.edits import seen
from tests.support.moving_in import faults_of_check, mails_after_work, stored


def send(client, *names):
    files = [(io.BytesIO(f"Minutes in {name}".encode()), name) for name in names]
    return client.post("/move-in/minutes", data={"files": files})


def confirm(client, address, **changes):
    form = lxml.html.fromstring(client.get(address).text).get_element_by_id("minutes-form")
    return client.post(address, data=dict(form.form_values()) | changes)


@pytest.mark.parametrize(
    "name",
    [
        "2019-05-14 AGM",
        "Board_20190514_v2",
        "Protokoll 14.05.2019",
        "Ata 3 de 14 de maio de 2019",
        "14th May 2019",
        "May 14, 2019",
        "minutes_05-14-2019",
        "GA_2019_05_14",
    ],
)
def test_a_name_proposes_its_day(name):
    assert propose_day(f"{name}.pdf") == date(2019, 5, 14)


@pytest.mark.parametrize("name", ["03-04-2019", "May 2019", "19-05-14", "2019-05-14 approved 2019-09-01", "2019-02-30"])
def test_a_name_that_does_not_say_one_day_proposes_none(name):
    assert propose_day(f"{name}.pdf") is None


@pytest.mark.slow
def test_fifty_files_come_in_once_and_can_be_undone(secretary):
    names = [f"Board {year}-0{month}-14.txt" for year in range(2016, 2026) for month in range(1, 6)]
    address = send(secretary, *names).location
    assert confirm(secretary, address).status_code == 303
    assert [f"{minutes.body.name} {minutes.held_on}.txt" for minutes in stored(OldMinutes)] == names
    assert stored(Meeting) == [], "a meeting would have hours, and a day of approval"
    assert pages.leads_to(secretary.get("/meetings/"), "/meetings/old-minutes")
    assert "already in Govern" in pages.refusal(send(secretary, names[0]))
    assert mails_after_work() == []
    assert secretary.post(f"{address}/undo").status_code == 303
    assert stored(OldMinutes) == stored(StoredFile) == []
    assert confirm(secretary, send(secretary, names[3]).location).status_code == 303
    assert faults_of_check() == []


def test_what_a_name_leaves_open_is_asked(secretary):
    address = send(secretary, "Board on the AGM 03-04-2019.txt").location
    assert pages.wrong_fields(confirm(secretary, address)) == ["day_0", "body_0"]
    assert pages.wrong_fields(confirm(secretary, address, day_0="2029-04-03", body="2")) == ["day_0"]
    assert confirm(secretary, address, day_0="2019-04-03", body="2").status_code == 303


@pytest.mark.slow
def test_only_the_chosen_readers_list_find_and_open_them(app, secretary):
    confirm(secretary, send(secretary, "AGM lighthouse 2019-05-14.txt").location)
    mails_after_work()
    people = {
        "delegate": factories.delegate(stored(Member)[0]).id,
        "seat": factories.seat_holder(stored(Seat)[1]).id,
        "observer": factories.officer(Role.OBSERVER).id,
        "auditor": factories.officer(Role.AUDITOR).id,
    }
    clients = {name: app.test_client().as_user(user_id) for name, user_id in people.items()}
    for body_id, readers, expected in (
        (1, "usual", "delegate seat observer auditor"),
        (1, "body", "delegate seat auditor"),
        (2, "usual", "seat auditor"),
        (2, "keepers", "auditor"),
    ):
        said = {"body_id": body_id, "held_on": "2019-05-14", "readers": readers}
        said |= seen(secretary, "/meetings/old-minutes/1")
        assert secretary.post("/meetings/old-minutes/1", data=said).status_code == 303
        for name, client in clients.items():
            reads = name in expected
            assert (client.get("/papers/1").status_code == 200) is reads
            assert pages.leads_to(client.get("/meetings/old-minutes"), "/papers/1") is reads
            assert pages.leads_to(client.get("/search?q=lighthouse&year=2019"), "/papers/1") is reads


def test_the_day_of_signing_is_not_proposed_for_the_meeting_of_another_year():
    assert propose_day("20230110_Minutes_AGM_2022.pdf") is None
    assert propose_day("20231123_Minutes_AGM_2023.pdf") == date(2023, 11, 23)
