"""The main job of a small cluster over HTTP: dues, a standard, a budget, votes, a review, minutes and a task."""

import json
import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from datetime import date, timedelta
from http import HTTPStatus
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from typing import Any
from urllib.parse import urldefrag, urlencode

import lxml.html
from sqlalchemy import ColumnElement, func, select

from bench.load import Address
from govern import database
from govern.extensions import Model, db
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.models import InvoiceSending
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.accounts.keys import hash_password
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.models import Decision
from tests.support import dues, factories, votes

PASSWORD = "four boats in the harbour"  # noqa: S105 - of people who do not exist
LONGEST_SECONDS = 300
FORMS_FOR_ADDRESS = "//form[starts-with(@action, $to) or @id = //button[starts-with(@formaction, $to)]/@form]"


@dataclass(frozen=True)
class People:
    """Their email addresses."""

    secretary: str
    liaison: str
    delegates: list[str]


def found_cluster(members: int) -> People:
    """Found a cluster that works in Portuguese, and whose assembly has just met. Commits."""
    factories.cluster(zone="Europe/Lisbon", locale="pt_PT")
    year = today_here().year
    set_billing(SYSTEM, dues.SENDER, from_day=date(year, 1, 1))
    clinics = factories.category("CLI", "Clinics", factories.college())
    delegates = []
    for number in range(1, members + 1):
        member = factories.member(clinics, f"M{number:02}", f"Clinic {number}", country="PT")
        delegates.append(factories.delegate(member))
    secretary = factories.staff()
    liaison = factories.liaison(factories.department())
    password_hash = hash_password(PASSWORD)
    for person in (secretary, liaison, *delegates):
        person.password_hash = password_hash

    tariff = {"format": "govern-tariff/1", "currency": "EUR", "rules": [{"components": [1000]}], "due": "12-31"}
    adopt_document(SYSTEM, json.dumps(tariff), from_year=year, adopted_by="Statutes")
    house = votes.House(staff_user=secretary, assembly=factories.body())
    # The server has the real clock, so nothing may take days.
    votes.adopt(house, votes.simple(), terms=Terms(ends_early=True, may_change=False))
    ends_at = clock.now()
    starts_at = ends_at - timedelta(hours=2)
    with clock.frozen_at(starts_at - timedelta(days=30)):
        meeting = plan_meeting(
            house.staff, house.assembly, title="Assembly", starts_at=starts_at, ends_at=ends_at, place="Quay 1"
        )
        add_item(house.staff, meeting, title="A new office", kind=ItemKind.DISCUSSION, purpose="Compare two offers.")
        call_meeting(house.staff, meeting)
    people = People(secretary.email, liaison.email, [person.email for person in delegates])
    db.session.commit()
    return people


class Visitor:
    """Somebody who signs in with a password, reads pages and sends their forms. RuntimeError for any refusal."""

    def __init__(self, address: Address, email: str) -> None:
        self.address = address
        self.cookies = SimpleCookie()
        self.send("/sign-in", email=email, password=PASSWORD)

    def read(self, path: str) -> bytes:
        return self._ask("GET", path)

    def send(self, path: str, action: str = "", **typed: str | list[str]) -> None:
        """Open a page, and send its form for the address ``action``, by default its own, with what it has filled in."""
        action = action or path
        page: Any = lxml.html.fromstring(self.read(path))
        forms = page.xpath(FORMS_FOR_ADDRESS, to=action)
        if not forms:
            raise RuntimeError(f"{path} has no form for {action}: {page.xpath('//@action')}")
        filled = [(name, value) for name, value in forms[0].form_values() if name not in typed]
        self._ask("POST", action, urlencode([*filled, *typed.items()], doseq=True))

    def _ask(self, method: str, path: str, form: str | None = None) -> bytes:
        cookies = "; ".join(f"{name}={cookie.coded_value}" for name, cookie in self.cookies.items())
        headers = {"Cookie": cookies, "Content-Type": "application/x-www-form-urlencoded"}
        with closing(HTTPConnection(*self.address, timeout=LONGEST_SECONDS)) as connection:
            connection.request(method, path, form, headers)
            answer = connection.getresponse()
            body = answer.read()
        for header in answer.headers.get_all("Set-Cookie", []):
            self.cookies.load(header)
        if answer.status == HTTPStatus.SEE_OTHER:
            return self.read(urldefrag(answer.headers["Location"]).url)
        if answer.status != HTTPStatus.OK or method == "POST":
            shown = lxml.html.fromstring(body).xpath("normalize-space(//main)")
            raise RuntimeError(f"answered {answer.status}: {path}: {shown!r:.600}")
        return body


def do_main_job(secretary: Visitor, people: People, today: date) -> None:
    year = f"/dues/years/{today.year}"
    secretary.send(year, f"{year}/bill")
    wait_until(lambda: count_rows(InvoiceSending) == len(people.delegates), "the bills")
    secretary.read("/dues/")
    secretary.send("/dues/payments/new", member="M01", amount="1000", received_on=today.isoformat())

    _open_votes(secretary, today)
    for email in people.delegates:
        delegate = Visitor(secretary.address, email)
        delegate.read("/dues/mine")
        for vote in ("/votes/1", "/votes/2"):
            delegate.send(vote, f"{vote}/ballots", choice="yes")
    wait_until(lambda: count_rows(Decision) > 1, "the decisions")
    liaison = Visitor(secretary.address, people.liaison)
    liaison.send("/reviews/1", "/reviews/1/letters/new", kind="agrees")

    secretary.send("/meetings/1/attendance", rest="present")
    secretary.send("/meetings/1/minutes/edit", "/meetings/items/1/minute", **{"minute1-minute": "Offer A was chosen."})
    secretary.send("/meetings/1/circulate")
    secretary.send("/tasks/new", title="Sign the lease", owner="0", due_on=(today + timedelta(days=30)).isoformat())
    secretary.send("/tasks/1", "/tasks/1/complete")
    for path in ("/", "/members/", "/votes/", "/decisions", "/meetings/", "/standards/", "/budgets/", "/tasks/"):
        secretary.read(path)


def _open_votes(secretary: Visitor, today: date) -> None:
    clause = "C-01 MUST The licence is shown at the entrance. [fills a gap: patients ask for it]"
    secretary.send("/standards/new", title="Care Standard", code="CARE", text=clause)
    secretary.send("/standards/editions/1", "/standards/editions/1/vote")
    # The form has three rows.
    line = {"title": ["Trade fair", "", ""], "own": ["2000", "", ""], "share-1": ["500", "", ""]}
    secretary.send(f"/budgets/{today.year + 1}/draft", "", propose="1", **line)
    for vote in ("/votes/1", "/votes/2"):
        secretary.send(f"{vote}/opening?closes_on={today + timedelta(days=15)}", f"{vote}/open", competition="y")


def count_rows(model: type[Model], *conditions: ColumnElement[bool]) -> int:
    with database.short_read() as connection:
        return connection.execute(select(func.count()).select_from(model).where(*conditions)).scalar_one()


def wait_until(is_done: Callable[[], bool], what: str) -> None:
    until = time.monotonic() + LONGEST_SECONDS
    while not is_done():
        if time.monotonic() > until:
            raise RuntimeError(f"waited in vain for {what}")
        time.sleep(0.2)
