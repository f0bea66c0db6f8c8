"""The steps that Home lists for a new cluster."""

import lxml.html
import pytest

from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.services.cluster.rules.settings import Extra
from tests.support import factories
from tests.support.moving_in import stored, upload
from tests.support.pages import flashed, has
from tests.support.statutes import PAGE, answer_statutes

MEMBERS = "/move-in/tables/members"
BOARD = "/move-in/board"
DUES = "/dues/tariffs/drafts/new"


@pytest.fixture
def secretary(app, at_d):
    factories.cluster(extras=Extra.MINISTRIES, has_statutes=False)
    return app.test_client().as_user(factories.staff(), "staff")


def steps(client):
    return lxml.html.fromstring(client.get("/").text).xpath("//*[@id='setup']//a[@class='t']/@href")


def test_there_are_at_most_five_and_the_rest_takes_turns(secretary):
    secretary.post("/set-up/past/moving_in")
    assert steps(secretary) == [MEMBERS, PAGE, BOARD, DUES, "/move-in/"]
    secretary.post("/set-up/past/moved_in")
    assert steps(secretary) == [MEMBERS, PAGE, BOARD, DUES, "/settings/departments"]


def test_members_and_statutes_cannot_be_skipped(secretary):
    for step in ("board", "tariff", "departments"):
        assert secretary.post(f"/set-up/{step}/skip").status_code == 303
    for step in ("members", "statutes"):
        assert secretary.post(f"/set-up/{step}/skip").status_code == 404
    assert steps(secretary) == [MEMBERS, PAGE]

    factories.member(factories.category())
    assert steps(secretary) == ["/members/invitations", PAGE]
    factories.delegate(stored(Member)[0])
    answer_statutes(secretary)
    assert steps(secretary) == []


def test_the_statutes_lead_to_the_board_which_they_have_made(secretary):
    secretary.get("/")
    assert answer_statutes(secretary).location == BOARD
    assert BOARD in steps(secretary)


def test_a_cluster_at_work_is_asked_for_its_statutes_alone(secretary):
    factories.delegate(factories.member(factories.category()))
    factories.seat(factories.body("BOARD", "Board", BodyKind.BOARD), 1, "President")
    factories.department()
    secretary.post("/set-up/tariff/skip")
    assert steps(secretary) == [PAGE]
    assert not has(secretary.get("/"), "past")


def test_an_import_leads_on_in_the_readers_language(app, at_d):
    factories.cluster(locale="es", has_statutes=False)
    secretary = app.test_client().as_user(factories.staff(), "staff")
    secretary.get("/")
    table = "Nombre;RUT;Dirección;Comuna;Correo contabilidad\nSur;76.086.428-5;Prat 12;Talca;pagos@sur.example\n"
    led_on = secretary.post(upload(secretary, "members", table), follow_redirects=True)
    assert "Ver " in flashed(led_on)
    [member] = stored(Member)
    assert (member.street, member.town, member.tax_number) == ("Prat 12", "Talca", "76.086.428-5")
