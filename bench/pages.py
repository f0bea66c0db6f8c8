"""Every page: the statements it sends at 10, 100 and 1,000 rows; time; the weight of the first."""

import gzip
import re
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from http import HTTPStatus
from http.client import HTTPConnection
from statistics import median

from sqlalchemy import func, select

from bench import filling
from bench.browser import Browsers, CookieJar
from bench.figures import Figure, Row
from bench.installation import SQLITE, Installation, installed
from bench.serving import Server, serving
from bench.statements import asked
from bench.unit import both, in_units
from govern.extensions import db
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision
from govern.web.paging import PAGE_SIZE

MOST_STATEMENTS = 25
MOST_UNITS = 75
FIRST_VIEW, FIRST_REQUESTS = 60, 6
LEDGER_GROWTH = 1.25
KILO = 1000
MEMBERS = 240
SLOWEST, TIMES = 8, 10
"""So many pages that took longest when all were opened are opened so many times more."""
LEFT_OUT = ("/static/", "/sign-in", "/invitations/", "/styleguide")
HOME = "/"

TO_DO_LISTS = (HOME, "/appointments/1/hand-over")
MOST_STATEMENTS_OF_HOME = 60
"""Home asks each package what waits, with a small query or two. A hand-over shows that list for another person."""

EVERYDAY = (HOME, "/members/", "/votes/", "/tasks/", "/patients/", "/move-in/")
"""Pages whose processor time is reported whether or not they are among the slowest pages."""

Page = tuple[str, str]
"""Who asks, and the path."""


def page_rows(most: int) -> Iterator[Row]:
    """On SQLite, with up to ``most`` further rows of everything; RuntimeError when a page answers 500."""
    with installed(SQLITE) as inst:
        story = filling.tell()
        cookies = {name: Browsers(inst.app, person).cookie(person) for name, person in story.people.items()}
        jars = {name: CookieJar(header) for name, header in cookies.items()}
        paths = _paths(inst)
        pages = [(name, path) for name in cookies for path in paths]
        counted = sorted({min(size, most) for size in (10, 100, most)})
        served = min(MEMBERS - _members(), most)
        seen: dict[Page, list[int]] = defaultdict(list)
        for size in sorted({*counted, served}):
            story.grow(size)
            if size in counted:
                found = {(name, path): asked(inst.app, path, jars[name]) for name, path in pages}
                refuse_broken((page, one.status) for page, one in found.items())
                pages = [page for page in pages if found[page].status != HTTPStatus.FORBIDDEN]
                for page in (page for page in pages if found[page].is_page):
                    seen[page].append(found[page].statements)
            if size == served:
                yield from _served_rows(inst, cookies, list(seen))
        yield _statement_row(counted, seen)


@contextmanager
def _ledger_reader(invoices: int, most: int) -> Iterator[Reader]:
    """The secretariat at a server of its own, with so many open invoices."""
    with installed(SQLITE) as inst:
        story = filling.tell()
        story.grow(min(MEMBERS - _members(), most))
        person = story.people["secretariat"]
        cookies = {"secretariat": Browsers(inst.app, person).cookie(person)}
        filling.leave_open(invoices)
        with serving(inst.environment, inst.folder) as server:
            reader = Reader(server, cookies)
            with closing(reader.connection):
                yield reader


def ledger_rows(most: int) -> Iterator[Row]:
    """The ledger of dues with the 50 open invoices that fill its page, and with ``most``."""
    with _ledger_reader(PAGE_SIZE, most) as few, _ledger_reader(most, most) as many:
        readers = {PAGE_SIZE: few, most: many}
        seconds: dict[int, list[float]] = {count: [] for count in readers}
        # The two take turns, because the speed of a shared machine changes within minutes.
        for _ in range(TIMES):
            for count, reader in readers.items():
                seconds[count].append(reader.seconds(("secretariat", "/dues/")))
    times = {count: median(taken) * KILO for count, taken in seconds.items()}
    yield Row(
        f"the ledger of dues with {most:,} open invoices, against {PAGE_SIZE}",
        [Figure("", times[most] / times[PAGE_SIZE], LEDGER_GROWTH, "x")],
        "; ".join(f"{count:,}: {both(spent)}" for count, spent in times.items()),
    )


def refuse_broken(statuses: Iterable[tuple[Page, int]]) -> None:
    """RuntimeError that names every page which answered 500."""
    broken = [f"{path} as {name}" for (name, path), status in statuses if status == HTTPStatus.INTERNAL_SERVER_ERROR]
    if broken:
        raise RuntimeError(f"answered 500: {', '.join(broken)}")


def _members() -> int:
    return db.session.scalars(select(func.count(Member.id))).one()


def _paths(inst: Installation) -> list[str]:
    adapter = inst.app.url_map.bind("127.0.0.1")
    rules = [rule for rule in inst.app.url_map.iter_rules() if rule.methods and "GET" in rule.methods]
    # A decision of the story: the copies that fill the lists have no roll and no ballots.
    counted = db.session.scalars(select(Decision).where(Decision.sequence > 0).order_by(Decision.id).limit(1)).one()
    keys = {"decision_id": counted.number, "vote_id": counted.vote_id, "account_id": "1000"}
    keys["year"] = today_here().year
    return sorted(
        {
            adapter.build(rule.endpoint, {name: keys.get(name, 1) for name in rule.arguments})
            for rule in rules
            if not rule.rule.startswith(LEFT_OUT)
        }
    )


def _statement_row(sizes: Sequence[int], seen: Mapping[Page, Sequence[int]]) -> Row:
    homes = [page for page in seen if page[1] in TO_DO_LISTS]
    others = [page for page in seen if page[1] not in TO_DO_LISTS]
    name, path = max(others, key=lambda page: max(seen[page]))
    uneven = [f"{page[1]} as {page[0]}: {counts}" for page, counts in seen.items() if len(set(counts)) > 1]
    return Row(
        f"SQL statements of any page, at {', '.join(f'{size:,}' for size in sizes)} further rows",
        [
            Figure("most", max(seen[name, path]), MOST_STATEMENTS),
            Figure(
                "Home and the hand-over of its to-do list",
                max(max(seen[page]) for page in homes),
                MOST_STATEMENTS_OF_HOME,
            ),
            Figure("pages where they differ", len(uneven), 0),
        ],
        "; ".join([f"{len({page[1] for page in seen})} pages; most: {path} as {name}", *uneven[:5]]),
    )


class Reader:
    """One kept-alive connection, so that one worker makes all pages."""

    def __init__(self, server: Server, cookies: Mapping[str, str]) -> None:
        """``cookies``: the Cookie header of each person who asks."""
        self.server = server
        self.jars = {name: CookieJar(header) for name, header in cookies.items()}
        self.connection = HTTPConnection(*server.address, timeout=60)

    def read(self, page: Page) -> bytes:
        """Return the body; RuntimeError for any answer but 200."""
        name, path = page
        self.connection.request("GET", path, headers={"Cookie": self.jars[name].header})
        answer = self.connection.getresponse()
        if answer.status != HTTPStatus.OK:
            raise RuntimeError(f"answered {answer.status}: {path} as {name}")
        self.jars[name].keep(answer.headers.get_all("Set-Cookie", []))
        return answer.read()

    def seconds(self, page: Page) -> float:
        """How long it takes when it is not read for the first time."""
        self.read(page)
        began = time.perf_counter()
        self.read(page)
        return time.perf_counter() - began

    def milliseconds(self, page: Page) -> float:
        """Processor time of the worker for it."""
        before = self.server.cpu()
        for _ in range(TIMES):
            self.read(page)
        return (self.server.cpu() - before) / TIMES * KILO


def _served_rows(inst: Installation, cookies: Mapping[str, str], pages: Sequence[Page]) -> Iterator[Row]:
    members = _members()
    db.session.remove()
    with serving(inst.environment, inst.folder) as server:
        reader = Reader(server, cookies)
        with closing(reader.connection):
            times = {page: reader.milliseconds(page) for page in sorted(pages, key=reader.seconds)[-SLOWEST:]}
            everyday = [f"{path} {both(reader.milliseconds(('secretariat', path)))}" for path in EVERYDAY]
            home = reader.read(("secretariat", "/"))
            files = set(re.findall(r'(?:href|src)="(/static/[^"#]+)', home.decode()))
            view = [home, *(reader.read(("secretariat", path)) for path in files)]
    slowest = sorted(times, key=lambda page: -times[page])[:3]
    slowest_times = [f"{path} as {name} {both(times[name, path])}" for name, path in slowest]
    yield Row(
        f"processor time of the slowest page, with {members} members",
        [in_units("", max(times.values()), MOST_UNITS)],
        "; ".join([*slowest_times, f"everyday pages of the secretariat: {', '.join(everyday)}"]),
    )
    weight = sum(len(gzip.compress(body, 6)) for body in view) / KILO
    yield Row("first view", [Figure("gzip", weight, FIRST_VIEW, "KB"), Figure("requests", len(view), FIRST_REQUESTS)])
