"""From link to link as each role: no page, export, feed, search or mail tells of a member what its pages hide.

Whoever walks also finds no link that refuses: what somebody may not open is not offered.
"""

import html
import io
import re
import zipfile
from collections import Counter
from secrets import token_hex
from unittest.mock import patch
from urllib.parse import urlsplit

import lxml.html
import pytest
from flask import g
from flask.testing import FlaskClient
from sqlalchemy import select
from werkzeug.exceptions import HTTPException
from werkzeug.routing import RequestRedirect

from govern import database
from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.signed_in import capacity_of
from govern.services.notifications.models import Mail
from govern.tasks.models import Task
from govern.web.pdf import Printer
from tests.arch.access_table._objects import _staff
from tests.arch.access_table._told import KEEPS, PROMISED, TOLD, WAYS
from tests.arch.conftest import PERSONAS, appointment_of
from tests.arch.matters_material import plant_matters
from tests.arch.secrets_material import plant
from tests.support import factories, selection
from tests.support.access import TABLE, arguments_of
from tests.support.selection import some_of

pytestmark = pytest.mark.ci

SECRETS = {secret: re.compile(secret) for secret in TOLD}
LINK = re.compile(r'(?:href|src|value)="(?:http://127.0.0.1:8000)?(/[^"#]*)')
EACH = 2
"""So many pages of a kind are opened, and all those about what was planted."""
WHEN_NEEDED = {
    "/votes/earlier-advice": "Home, while advice from an earlier release has not been checked",
    "/bank/comparison": "when more entries are unconfirmed than Bank lists",
    "/ledger/costs/known": "the form of a cost, while it is typed",
    "/dues/billing/tell": "after the bank account has changed",
    "/dues/unsent": "Home, while an invoice has not been sent",
    "/dues/restore": "to a member that has lost its vote",
    "/dues/totals": "to those who may not read the ledger, which shows the same sums",
    "/interests/confirmation": "when a confirmation is due",
    "/members/apply": "to visitors, by the cluster's own site",
    "/move-in/earlier-holders": "once offices have been imported",
    "/move-in/board": "while the board has no seats, or a vacant one",
    "/people/uninvited": "while imported offices wait for their invitations",
    "/public/": "to visitors, by the cluster's own site",
    "/sign-in/forgotten": "to visitors, by the sign-in page",
    "/sign-in/link-sent": "after a link was asked for",
    "/styleguide": "to developers",
    "/votes/unreached": "when somebody has missed several calls to vote",
    "/undelivered": "when a mail has come back",
}
"""Pages that are not always offered, and to whom they are."""
NO_PLACE = {"static", "accounts.sign_out"}
WALKERS = [role for role in PERSONAS if role != "alternate" or selection.current is selection.Run.ALL]
"""An alternate opens a delegate's pages and is told what a dues contact is told, so its walk is a repetition."""


@pytest.fixture(scope="module")
def planted(house, objects, personas):
    """Keys of what is told about a member for which no persona acts."""
    delegates = select(Appointment).where(Appointment.role == "delegate").order_by(Appointment.id)
    return plant(_staff(), db.session.scalars(delegates).first().member_id, objects["secret_open"])


@pytest.fixture(scope="module")
def matters(personas, planted):
    """Pages about conflicts of interest and closed items."""
    return plant_matters(_staff(), planted["own_id"], appointment_of("seat").seat_id)


class Walk:
    """All that one person, or nobody, can reach."""

    def __init__(self, app, role, client, keys):
        self.role, self.client, self.adapter = role, client, app.url_map.bind("localhost")
        self.marked = {(name.removeprefix("hidden_"), key) for name, key in keys.items() if name != "entries"}
        self.marked |= {("entry_id", key) for key in keys["entries"]}
        self.seen, self.kinds = set(), Counter()
        self.told, self.refused, self.links = {}, {}, {}

    def go(self, addresses):
        """Open these, and then what they link to."""
        waiting = [(address, "") for address in addresses]
        while waiting:
            address, page = waiting.pop()
            if not self._is_new(address, typed=not page):
                continue
            answer = open_unchecked(self.client, address)
            if page and answer.status_code in {401, 403, 404}:
                self.refused[address] = page
            if answer.status_code != 200:
                continue
            for secret in secrets_in(text_of(answer)):
                self.told.setdefault((secret, way_of(address, answer)), address)
            if answer.mimetype == "text/html":
                links = [html.unescape(link) for link in LINK.findall(answer.text)]
                self.links.setdefault(address.partition("?")[0], set()).update(link.partition("?")[0] for link in links)
                waiting += [(link, address) for link in links]
        return self

    def out_of_reach(self):
        """The pages that opened, name no object, and to which no links lead from Home."""
        reached, new = set(), {"/"}
        while new:
            reached |= new
            new = {link for page in new for link in self.links.get(page, ())} - reached
        return {page for page in self.links.keys() - reached if not self.adapter.match(page, method="GET")[1]}

    def read_mails(self):
        """Every mail that was written to this person."""
        for mail in db.session.scalars(select(Mail).where(Mail.user_id == appointment_of(self.role).user_id)):
            for secret in secrets_in(f"{mail.subject} {mail.text}"):
                self.told.setdefault((secret, "mails"), mail.key)

    def _is_new(self, address, *, typed):
        try:
            endpoint, given = self.adapter.match(address.partition("?")[0], method="GET")
        except RequestRedirect, HTTPException:
            return False
        if address in self.seen or endpoint in NO_PLACE or "as=" in address:  # each role walks on its own
            return False
        kind = endpoint, tuple(re.findall(r"[?&](\w+)=", address))
        self.kinds[kind] += 1
        if typed and TABLE[endpoint][1] is not None and self.role not in TABLE[endpoint][1]:
            return False  # a door that is shut: test_access tries them all
        if typed or self.marked & set(given.items()) or self.kinds[kind] <= EACH:
            self.seen.add(address)
            return True
        return False


def open_unchecked(client, address):
    for name in list(g):  # as tests.support.client does, which also checks what is known to be right here
        g.pop(name)
    db.session.remove()
    return FlaskClient.open(client, address)


def way_of(address, answer):
    """By which of WAYS it came out."""
    if address.startswith("/audit/"):
        return "log"
    if address.startswith("/search"):
        return "search"
    return "pages" if answer.mimetype == "text/html" else "exports"


def text_of(answer):
    """What somebody reads in it, whatever kind of file it is."""
    if answer.data[:2] == b"PK":
        with zipfile.ZipFile(io.BytesIO(answer.data)) as packed:
            return "".join(packed.read(name).decode(errors="replace") for name in packed.namelist())
    return answer.data.decode(errors="replace").replace("\r\n ", "")


def secrets_in(text):
    return [secret for secret, pattern in SECRETS.items() if pattern.search(text)]


def addresses(app, made, keys):
    """Every address, for what is planted where it can name that, and the searches."""
    adapter = app.url_map.bind("localhost")
    for endpoint in TABLE:
        for rule in app.url_map.iter_rules(endpoint):
            if "GET" in rule.methods and endpoint not in NO_PLACE:
                given = arguments_of(endpoint, rule, made)
                yield adapter.build(endpoint, given | {name: keys[name] for name in given if name in keys})
    yield from (f"/votes/{keys['hidden_vote_id']}{page}" for page in ("", "/discussion", "/versions", "/roll"))
    yield from (f"/papers/{keys['hidden_paper_id']}{page}" for page in ("", "/read"))
    for secret in filter(str.isalpha, TOLD):  # the beginning alone, because the field repeats what was typed
        yield f"/search?q={secret[:5]}"
    yield from (f"/search?q={word}" for word in ("Mossp", "Ivyp", "Thymep"))
    yield "/tasks/?owner=all&show=all"
    yield from (*keys["shared_task"], *keys["notes"])
    yield f"/audit/?object=member+{keys['member_id']}"
    yield from (f"/audit/{entry}" for entry in keys["entries"])


@pytest.fixture(scope="module")
def walks(house, objects, personas, planted, matters):
    """persona -> where it went and what it read; a PDF says what the page says that it is made from."""
    people = {name: personas[name] for name in WALKERS} | {"nobody": house.test_client()}
    for client in personas.values():
        client.post("/reminders/calendar")  # its page tells the address then
    with patch.object(Printer, "render", lambda _self, document: document.html.encode()):
        found = {
            name: Walk(house, name, client, planted).go(["/", *addresses(house, objects, planted), *matters])
            for name, client in people.items()
        }
    for name in WALKERS:
        found[name].read_mails()
    return found


@pytest.mark.slow
@pytest.mark.parametrize("role", [*WALKERS, "nobody"])
def test_each_role_reads_of_others_what_it_may_and_nothing_else(walks, role):
    may = {(secret, way) for secret, row in TOLD.items() for way in WAYS if role in getattr(row, way)}
    wrong = {found: at for found, at in walks[role].told.items() if found not in may}
    assert wrong == {}
    assert set(walks[role].told) == may


@pytest.mark.slow
def test_each_sentence_that_promises_who_reads_something_is_true(house, walks):
    macros, _path, _is_current = house.jinja_env.loader.get_source(house.jinja_env, "ui/fields.html")
    read_by = macros.partition("macro read_by")[2].partition("endmacro")[0]
    assert set(re.findall(r'"(\w+)": _\(', read_by)) == PROMISED.keys()
    for circle, (allowed, *words) in PROMISED.items():
        for word in words:
            readers = {role for role, walk in walks.items() if any((word, way) in walk.told for way in WAYS)}
            assert readers, (circle, word)
            assert readers <= allowed, (circle, word)


@pytest.mark.slow
@pytest.mark.parametrize("role", [*WALKERS, "nobody"])
def test_no_page_offers_what_it_refuses(walks, role):
    assert walks[role].refused == {}


@pytest.mark.slow
@pytest.mark.parametrize("role", WALKERS)
def test_links_lead_from_home_to_every_page(walks, role):
    lost = walks[role].out_of_reach() - WHEN_NEEDED.keys()
    assert not lost, " ".join(sorted(lost))


SEVERAL_ROLES = [
    pytest.param(["seat"], marks=pytest.mark.slow, id="seat"),
    pytest.param(["chair", "treasurer"], marks=pytest.mark.sweep, id="chair-treasurer"),
    pytest.param(["auditor"], marks=pytest.mark.sweep, id="auditor"),
    pytest.param(["liaison", "observer"], marks=pytest.mark.sweep, id="liaison-observer"),
    pytest.param(["seat", "secretariat"], marks=pytest.mark.sweep, id="seat-secretariat"),
]
"""What somebody holds besides being the delegate of a member that has conflicts of interest."""


NAVIGATION = re.compile(r"|/|/decisions|/how-we-stand/|/dues/totals|/tasks/goals|secretariat@example.org")
"""Links that tell nothing. Whoever may read the ledger is led there instead of to its totals.

What is only under More for one role may be a tab for the person.
"""
ELSEWHERE = {"/interests/": "/members/", "/audit/": "/settings/", "/meetings/proposals": "/meetings/"}
"""What one role finds on Home or under More, and the page that leads a person with several roles there instead."""
WHOLE_LISTS = {
    "/tasks/": "/tasks/?owner=mine",
    "/tasks/export": "/tasks/export?owner=all",
    "/standards/": "/standards/?whom=all",
    "/reviews/": "/reviews/?show=all&department=",
}
"""Lists that open with another filter for each role, and the same with a filter that is given."""
CONFLICTS = re.compile("Reed|Sedge")
"""The words of the matters from which the member is recused."""


def person_with(personas):
    """Add somebody who holds what these personas hold. Return their id, and the keys of their roles."""
    db.session.remove()
    database.set_mode(database.WRITE)  # an unchecked GET leaves it read-only
    person = factories.user("Rita Duarte", f"rita.{token_hex(4)}@example.org")
    keys = []
    for post in map(appointment_of, personas):
        target = {name: getattr(post, name) for name in ("member_id", "seat_id", "department_id", "title")}
        keys.append(capacity_of(factories.appointment(person, post.kind, post.role, **target)))
    return person.id, keys


def read_page(client, address):
    """What somebody gets at an address and behind its "For whom?": planted words, links and forms. None if refused."""
    answer = open_unchecked(client, address)
    if answer.status_code >= 400:
        return None
    found = set(secrets_in(text_of(answer)))
    if answer.status_code != 200 or answer.mimetype != "text/html" or not answer.text.strip():
        return found
    page = lxml.html.fromstring(answer.text)
    found |= {
        urlsplit(link).path
        for link in page.xpath("//main//a[not(ancestor::nav[@id='beside'])]/@href | //main//form/@action")
    }
    if "as=" not in address:
        for choice in page.xpath("//*[@id='for-whom']//a/@href"):
            found |= read_page(client, choice)
    return {each for each in found if each != urlsplit(address).path and not NAVIGATION.fullmatch(each)}


def list_paths(client, address):
    page = lxml.html.fromstring(open_unchecked(client, address).text)
    return {urlsplit(link).path for link in page.xpath("//main//a/@href")}


@pytest.mark.parametrize("further", SEVERAL_ROLES)
def test_a_person_reads_what_their_roles_read_one_by_one(house, objects, planted, matters, further):
    user_id, keys = person_with(["delegate", *further])
    # Conflicts hide nothing from an office that reads everything, but only once the person has chosen that role.
    main_role = keys[-1] if further[-1] in KEEPS else ""
    whole = house.test_client().as_user(user_id, main_role)
    # A shared task is listed once: as the reader's part of it, or whole for those who follow it.
    is_shared = (Task.circle != "") | Task.parent_id.is_not(None)
    shared = {f"/tasks/{key}" for key in db.session.scalars(select(Task.id).where(is_shared))}
    singles = [house.test_client().as_user(user_id, key).in_one_role() for key in keys]
    found_elsewhere = {link for link, start in ELSEWHERE.items() if link in list_paths(whole, start)}
    any_pages = some_of(list(addresses(house, objects, planted)))
    wrong = []
    with patch.object(Printer, "render", lambda _self, document: document.html.encode()):
        for listed in dict.fromkeys([*any_pages, "/", *WHOLE_LISTS, *matters, "/meetings/?view=all"]):
            address = WHOLE_LISTS.get(listed, listed)
            one_by_one = [found for client in singles if (found := read_page(client, address)) is not None]
            together = read_page(whole, address)
            if together is None or not one_by_one:
                if together is not None or one_by_one:
                    wrong.append(f"{address}: opens for one and not for the other")
                continue
            expected = set().union(*one_by_one)
            lacking = {each for each in expected - together if each.removesuffix("/complete") not in shared}
            lacking -= found_elsewhere
            if address == "/":
                lacking = {each for each in lacking if not re.fullmatch(r"/meetings/\d+", each)}  # only the next one
            if together - expected or (lacking and address not in shared):
                wrong.append(f"{address}: lacks {sorted(lacking)}, adds {sorted(together - expected)}")
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize(
    "office", [pytest.param("auditor", marks=pytest.mark.slow), pytest.param("secretariat", marks=pytest.mark.sweep)]
)
def test_an_office_that_was_not_asked_for_shows_nothing_that_a_conflict_hides(house, objects, planted, matters, office):
    user_id, (member_key, office_key) = person_with(["delegate", office])
    client = house.test_client().as_user(user_id, member_key)
    # Not Home: the to-do list has to show what is given to the secretariat.
    about_matters = re.compile(r"/(votes|meetings|decisions|tasks|papers|reviews|search)\b")
    told = {}
    with patch.object(Printer, "render", lambda _self, document: document.html.encode()):
        for address in filter(about_matters.match, [*addresses(house, objects, planted), *matters]):
            if words := list(filter(CONFLICTS.match, secrets_in(text_of(open_unchecked(client, address))))):
                told[address] = words
    assert told == {}
    assert "Reedpaper" in client.get(f"/votes/{planted['hidden_vote_id']}?as={office_key}").text
