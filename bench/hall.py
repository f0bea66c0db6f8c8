"""An assembly votes on phones: each opens the meeting's page and polls it, casts a ballot and reads its receipt.

The secretary's page and the projector look on. As behind the nginx of the manual, every request has a connection of its
own. Nobody waits for anybody else, so a slow server gets no fewer requests.

Every twentieth phone is slow: each of its requests stalls before the last bytes, and it reads its answers piece by
piece. What it waits for the server counts like anybody's wait; what it waits for its own line does not.
"""

import asyncio
import re
import sys
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from html import unescape
from http import HTTPStatus
from random import Random
from urllib.parse import urlencode, urlsplit

from sqlalchemy import func, select, text

from bench import load
from bench.browser import Browsers
from bench.figures import Figure, Row
from bench.installation import POSTGRESQL, SQLITE, installed
from bench.material import World, add_members, found_world
from bench.serving import SERVE_LOG, Server, serving_alone
from bench.unit import both, in_units
from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.attendance import mark_rest
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.rules.lifecycle import ItemKind, Presence
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes.models import Ballot

WITHIN, MOST_MILLISECONDS, MOST_OF_A_CORE = 30, 1000, 0.5
POLL, LOOK_UP, READ = 10, (0, 15), (2, 4)
"""Seconds until a phone polls first, until its owner looks at it, and until the ballot is cast: 29 at most."""
SMALL = 0.24
ARRIVALS_A_SECOND = 1000 / 120
ARRIVAL_UNITS = 15
VOTE_UNITS = 13
SLOW_EVERY = 20
STALL_SECONDS = 3
SLOW_BYTES_A_SECOND = 16_000
POLLED = re.compile(r'hx-get="([^"]+)"[^>]*hx-trigger="every (\d+)s"')
FORM = re.compile(r'hx-post="([^"#]+)')
HIDDEN = re.compile(r'<input type="hidden"[^>]* name="([^"]+)" value="([^"]*)"')
RECEIPT = "Your vote has been recorded"


@dataclass
class Hall:
    """A meeting that runs, and what its browsers have seen of the server."""

    server: Server
    meeting: int
    item: int
    slow: frozenset[str]
    """The cookies of the slow phones."""
    outcome: load.Outcome = field(default_factory=load.Outcome)
    errors: Counter[str] = field(default_factory=Counter)
    receipts: dict[str, float] = field(default_factory=dict)

    async def ask(self, cookie: str, path: str, form: dict[str, str] | None = None, *, htmx: bool = True) -> str:
        """Ask, and follow a redirect; the page, or "" where nothing has changed or something failed."""
        host = self.server.host
        request = load.get(path, host, cookie) if form is None else load.post(path, host, urlencode(form), cookie)
        headers = b"\r\nConnection: close\r\n"
        if htmx:
            headers += b"HX-Request: true\r\n"
        try:
            async with asyncio.timeout(WITHIN):
                answer = await self._exchange(request.replace(b"\r\n", headers, 1), is_slow=cookie in self.slow)
            head, _gap, body = answer.decode().partition("\r\n\r\n")
            status = int(head[9:12])
        except (OSError, ValueError) as error:
            self.outcome.latencies.append(WITHIN)
            self.errors[f"{type(error).__name__} at {urlsplit(path).path}"] += 1
            return ""
        if status >= HTTPStatus.BAD_REQUEST:
            self.errors[f"{status} at {urlsplit(path).path}"] += 1
            return ""
        moved = re.search(r"\r\nLocation: ([^#\r]+)", head)
        return await self.ask(cookie, moved[1]) if moved else body

    async def _exchange(self, request: bytes, *, is_slow: bool) -> bytes:
        """Return the answer, and note how long the server took."""
        began = time.perf_counter()
        reader, writer = await asyncio.open_connection(*self.server.address)
        if is_slow:
            writer.write(request[:-10])
            await asyncio.sleep(STALL_SECONDS)
            began += STALL_SECONDS
            request = request[-10:]
        writer.write(request)
        answer = await reader.read(1 if is_slow else -1)
        self.outcome.latencies.append(time.perf_counter() - began)
        while piece := await reader.read(SLOW_BYTES_A_SECOND // 10):
            answer += piece
            await asyncio.sleep(0.1)
        writer.close()
        return answer

    async def arrive(self, phones: Sequence[str]) -> float:
        """Let every phone open the meeting's page; the milliseconds of the server's processor time for each."""
        random = Random(1)  # noqa: S311 - no secret

        async def open_page(cookie: str) -> None:
            await asyncio.sleep(random.uniform(0, len(phones) / ARRIVALS_A_SECOND))
            page = await self.ask(cookie, f"/meetings/{self.meeting}", htmx=False)
            if page and not POLLED.search(page):
                self.errors["a page that does not poll"] += 1

        used = self.server.cpu()
        await asyncio.gather(*map(open_page, phones))
        return (self.server.cpu() - used) / len(phones) * 1000

    async def watch(self, cookie: str, page: str, first: float, offered: asyncio.Future[str] | None = None) -> None:
        """Keep a block up to date as often as it asks for, from ``first`` seconds on; it may offer a ballot."""
        await asyncio.sleep(first)
        while polled := POLLED.search(page):
            seen = {name: value for name, value in HIDDEN.findall(page) if name == "seen"}
            page = await self.ask(cookie, unescape(polled[1]) + (f"?{urlencode(seen)}" if seen else "")) or page
            if offered and not offered.done() and FORM.search(page):
                offered.set_result(page)
            await asyncio.sleep(int(polled[2]))

    async def vote(self, cookie: str, offered: asyncio.Future[str], random: Random) -> None:
        """What the owner of a phone does once it shows the ballot."""
        ballot = await offered
        await asyncio.sleep(random.uniform(*LOOK_UP))
        await asyncio.sleep(random.uniform(*READ))
        form, marked = FORM.search(ballot), dict(HIDDEN.findall(ballot)) | {"choice": random.choice(("yes", "no"))}
        if form and RECEIPT in await self.ask(cookie, form[1], marked):
            self.receipts[cookie] = time.perf_counter()

    async def play(self, secretary: str, opening: dict[str, str], phones: Sequence[str]) -> tuple[float, float]:
        """Open the vote and wait for all; return the seconds until the last quick phone's receipt, and the server's."""
        address, random = f"/meetings/{self.meeting}", Random(1)  # noqa: S311 - no secret
        now = await self.ask(phones[0], f"{address}/now")
        desk = [await self.ask(secretary, f"{address}/{page}") for page in ("attendance/now", "projector")]
        began, used = time.perf_counter(), self.server.cpu()
        offers = [asyncio.get_running_loop().create_future() for _phone in phones]
        watching, voting = [], []
        for cookie, offered in zip(phones, offers, strict=True):
            watching.append(asyncio.create_task(self.watch(cookie, now, random.uniform(0, POLL), offered)))
            voting.append(asyncio.create_task(self.vote(cookie, offered, random)))
        desk.append(await self.ask(secretary, f"/meetings/items/{self.item}/ballot", opening))
        watching += [asyncio.create_task(self.watch(secretary, page, first)) for first, page in enumerate(desk, 1)]
        await asyncio.wait(voting, timeout=2 * WITHIN)
        quick = [moment for cookie, moment in self.receipts.items() if cookie not in self.slow]
        return max(quick, default=time.perf_counter()) - began, self.server.cpu() - used


def hall_rows(phones: int) -> Iterator[Row]:
    """So many phones on either engine, and on SQLite also about a quarter and twice as many."""
    yield _row(SQLITE, round(phones * SMALL), small=True)
    yield _row(SQLITE, phones, with_units=True)
    yield _row(POSTGRESQL, phones)
    yield _row(SQLITE, 2 * phones)


def _row(engine: str, phones: int, *, small: bool = False, with_units: bool = False) -> Row:
    with installed(engine) as inst:
        world = found_world()
        people = add_members(world, phones)
        keys, browsers = _meet(world), Browsers(inst.app, world.staff)
        secretary, token = browsers.form(world.staff)
        words = {"csrf_token": token.partition("=")[2], "title": "Accounts", "text": "The accounts are approved."}
        words |= {"rule": str(world.profile), "competition": "y"}
        opening = {f"b{keys[1]}-{key}": value for key, value in words.items()}
        opening |= {"csrf_token": words["csrf_token"], "vote": "new", "room": "phones"}
        cookies = [browsers.cookie(person) for person in people]
        db.session.remove()
        with serving_alone(inst.environment, inst.folder) as server:
            hall = Hall(server, *keys, slow=frozenset(cookies[SLOW_EVERY - 1 :: SLOW_EVERY]))
            arrival = asyncio.run(hall.arrive(cookies))
            seconds, used = asyncio.run(hall.play(secretary, opening, cookies))
        if hall.errors:
            # The log goes with the installation's folder.
            print((inst.folder / SERVE_LOG).read_text(errors="replace"), file=sys.stderr)
        stored = db.session.scalars(select(func.count(Ballot.elector_id))).one()
    figures = [
        Figure("errors", hall.errors.total(), 0),
        Figure("ballots or receipts missing", phones - min(stored, len(hall.receipts)), 0),
        Figure("last receipt on a good line after", seconds, WITHIN, "s"),
        Figure("p99", hall.outcome.at(0.99), MOST_MILLISECONDS, "ms"),
    ]
    each = used / phones * 1000
    detail = f"{len(hall.outcome.latencies):,} requests, p99 {both(hall.outcome.at(0.99))}"
    if small:
        figures.append(Figure("share of a core while voting", used / seconds, MOST_OF_A_CORE))
    if with_units:
        figures.append(in_units("a phone's arrival", arrival, ARRIVAL_UNITS))
        figures.append(in_units("its vote", each, VOTE_UNITS))
    else:
        detail += f"; a phone's arrival {both(arrival)}, its vote {both(each)}"
    for error, count in hall.errors.most_common():
        detail += f"; {count} x {error}"
    return Row(f"a hall of {phones:,} phones, 5% of them slow, arrives and votes, {inst.label}", figures, detail)


def _meet(world: World) -> tuple[int, int]:
    """An assembly that has just begun, with everybody in the room; its key and that of its item. Commits."""
    start, body = clock.now(), get_profile(world.profile).body
    with clock.frozen_at(start - timedelta(days=30)):
        end = start + timedelta(hours=2)
        meeting = plan_meeting(
            world.actor, body, title="Annual assembly", place="The hall", starts_at=start, ends_at=end
        )
        item = add_item(world.actor, meeting, title="Accounts", kind=ItemKind.DECISION, purpose="")
        call_meeting(world.actor, meeting)
    mark_rest(world.actor, meeting, Presence.PRESENT)
    db.session.execute(text("ANALYZE"))
    db.session.commit()
    return meeting.id, item.id
