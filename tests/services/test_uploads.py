"""No file stops the voting: a ballot is counted while any upload is read, and sizes are stated as they are."""

import re
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from pkgutil import resolve_name

import pytest
from flask.testing import FlaskClient

from govern import config
from govern.database import sqlite
from govern.finance.banking.actions.accounts import add_account
from govern.kernel.writing import MEGABYTE
from govern.moving_in.importers import members
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.jobs.actions.queue import run_chains
from govern.tables.sheet import read_sheet
from tests.support import votes as story
from tests.support.edits import seen
from tests.support.proxies import opened

pytestmark = pytest.mark.ci

TABLE, PAPER = "govern.tables.sheet._table_in", "govern.services.attachments.actions.check_paper"
MEMBERS = b"code;name;category\nN1;Sorriso;Dentists\n"
PAYMENTS = b"member;date;amount\nM01;2026-03-01;100.00\n"
STATEMENT = b"Date;Amount;Reference\n2026-03-01;+100.00;Dues\n"
HELD = {"title": "Old", "day": "2026-03-01", "starts": "10:00", "ends": "11:00", "people": "Ada", "text": "We met."}


class Room:
    """An open vote, the secretariat at its browser, and a delegate who votes whenever a file is being read."""

    def __init__(self, app, monkeypatch):
        house = story.found(members=["M01", "M02"], weights=False)
        add_account(house.staff, name="Main", number="DE89370400440532013000", currency="EUR")
        self.clerk = house.staff
        self.vote, self.body = opened(house).id, house.assembly.id
        self.motion = story.prepare(house, story.adopt(house, story.simple(), code="other")).motion_id
        voter = house.delegates["M01"].id, f"member:{house.members['M01'].id}"
        self.staff = app.test_client().as_user(house.staff_user.id, "staff")
        self.voter, self.monkeypatch, self.ballots = app.test_client().as_user(*voter), monkeypatch, []
        monkeypatch.setattr(sqlite, "LOCK_WAIT_SECONDS", 2)

    def slow_down(self, reader):
        """``reader`` takes as long as it takes to cast a ballot."""
        read = resolve_name(reader)

        def slowly(*given, **named):
            with ThreadPoolExecutor(1) as beside:
                ballot = {"method": "POST", "data": {"choice": "yes"}}
                answer = beside.submit(FlaskClient.open, self.voter, f"/votes/{self.vote}/ballots", **ballot).result()
            self.ballots.append(answer.status_code)
            return read(*given, **named)

        self.monkeypatch.setattr(reader, slowly)

    def beside_ballots(self, act):
        """What ``act`` returned; it read a file, and every ballot meanwhile was counted."""
        read_sheet.cache_clear()
        self.ballots.clear()
        done = act()
        assert set(self.ballots) == {303}
        return done

    def post(self, address, content=None, field="file", **data):
        sent = {field: (BytesIO(content), "list.csv")} if content else {}
        return self.beside_ballots(lambda: self.staff.post(address, data=data | sent))


@pytest.fixture
def room(lite_app, at_d, monkeypatch):
    """On SQLite, where one transaction writes at a time."""
    return Room(lite_app, monkeypatch)


@pytest.mark.parametrize(
    ("address", "content", "confirm"),
    [
        ("/move-in/tables/members", MEMBERS, ""),
        ("/move-in/tables/payments", PAYMENTS, ""),
        ("/bank/imports", STATEMENT, "/confirm"),
    ],
)
def test_ballots_are_counted_while_an_import_is_read_mapped_and_confirmed(room, address, content, confirm):
    room.slow_down(TABLE)
    run = room.post(address, content).location
    twice = {"heading": ["a", "b"], "field": ["name", "name"]}
    assert room.beside_ballots(lambda: room.staff.post(f"{run}/columns", data=twice)).status_code == 422
    assert room.post(f"{run}{confirm}").status_code == 303


def test_ballots_are_counted_while_the_worker_reads_a_long_list(room, monkeypatch):
    monkeypatch.setattr(members, "MOST_AT_ONCE", 0)
    room.slow_down(TABLE)
    room.post(room.post("/move-in/tables/members", MEMBERS).location)
    assert "Sorriso" not in room.staff.get("/members/").text
    room.beside_ballots(run_chains)
    assert "Sorriso" in room.staff.get("/members/").text


def test_ballots_are_counted_while_budgets_balances_and_papers_are_read(room):
    for reader in (TABLE, PAPER):
        room.slow_down(reader)
    budget = b"Code;Title;Own share\nL1;Fair;100\n;Total;100\n"
    mark = seen(room.staff, "/budgets/2027/draft")
    assert room.post("/budgets/2027/draft", budget, text="Adopted.", profile="", **mark).status_code == 200
    assert room.post("/move-in/tables/opening", b"member;amount;due\nM01;5.00;2026-01-31\n").status_code == 303
    assert room.post(f"/papers/on/motion-{room.motion}", b"one", "files").status_code == 303
    assert room.post("/papers/1/edit", b"two").status_code == 303
    assert room.post("/meetings/record", b"minutes", "files", body=room.body, approved="y", **HELD).status_code == 303


def test_every_form_that_sends_a_file_is_read_before_the_lock_is_taken(lite_app):
    templates = "".join(path.read_text() for path in (config.ROOT / "templates").rglob("*.html"))
    forms = re.findall(r"ui\.form\((url_for[^%]*)upload=True", templates)
    assert len(forms) == templates.count("upload=True") > 0
    endpoints = re.findall(r'url_for\("([\w.]+)"', " ".join(forms))
    endpoints.remove("first_start.restore")  # of another application, which answers while there is no database
    assert [name for name in endpoints if not hasattr(lite_app.view_functions[name], "reads_first")] == []


def test_form_list_and_refusal_state_the_same_sizes(room):
    address = f"/papers/on/motion-{room.motion}"
    assert "up to 25 MB each, 50 MB in total" in room.staff.get(address).text
    add_papers(room.clerk, find_place("motion", room.motion), [Upload("long.txt", b"word " * (5 * MEGABYTE))])
    assert "TXT, 25.0 MB" in room.staff.get(address).text
    announced = {"CONTENT_LENGTH": str(9 * MEGABYTE)}
    answer = room.staff.post("/move-in/tables/members", data={"title": "x"}, environ_overrides=announced)
    assert ("up to 8 MB" in room.staff.get("/move-in/tables/members").text, "up to 8 MB" in answer.text) == (True, True)
