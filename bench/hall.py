"""An assembly votes on phones: each opens the meeting's page and polls it, casts a ballot and reads its receipt.

The secretary's page and the projector look on. As behind the nginx of the manual, every request has a connection of its
own. Nobody waits for anybody else, so a slow server gets no fewer requests.
"""

import asyncio
import re
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from html import unescape
from http import HTTPStatus
from random import Random
from urllib.parse import urlencode

from sqlalchemy import func, select, text

from bench import load
from bench.browser import Browsers
from bench.figures import Figure, Row
from bench.installation import POSTGRESQL, SQLITE, installed
from bench.material import World, add_members, found_world
from bench.serving import Server, serving_alone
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
"""Seconds until a phone polls first, until its owner presses the button, and until the ballot is cast: 29 at most."""
SMALL = 0.24
ARRIVALS_A_SECOND = 1000 / 120
ARRIVAL_UNITS = 15
VOTE_UNITS = 28
POLLED = re.compile(r'hx-get="([^"]+)"[^>]*hx-trigger="every (\d+)s"')
OFFERED, FORM = re.compile(r'hx-get="(/votes/\d+)"'), re.compile(r'hx-post="([^"#]+)')
HIDDEN = re.compile(r'<input type="hidden"[^>]* name="([^"]+)" value="([^"]*)"')
RECEIPT = "Your vote has been recorded"


@dataclass
class Hall:
    """A meeting that runs, and what its browsers have seen of the server."""

    server: Server
    meeting: int
    item: int
    outcome: load.Outcome = field(default_factory=load.Outcome)
    errors: int = 0
    receipts: list[float] = field(default_factory=list)

    async def ask(self, cookie: str, path: str, form: dict[str, str] | None = None, *, htmx: bool = True) -> str:
        """Ask, and follow a redirect; the page, or "" where nothing has changed or something failed."""
        host, began = self.server.host, time.perf_counter()
        request = load.get(path, host, cookie) if form is None else load.post(path, host, urlencode(form), cookie)
        headers = b"\r\nConnection: close\r\n"
        if htmx:
            headers += b"HX-Request: true\r\n"
        try:
            async with asyncio.timeout(WITHIN):
                reader, writer = await asyncio.open_connection(*self.server.address)
                writer.write(request.replace(b"\r\n", headers, 1))
                head, _gap, body = (await reader.read()).decode().partition("\r\n\r\n")
                writer.close()
            status = int(head[9:12])
        except (OSError, ValueError):
            status = HTTPStatus.SERVICE_UNAVAILABLE
        self.outcome.latencies.append(time.perf_counter() - began)
        if status >= HTTPStatus.BAD_REQUEST:
            self.errors += 1
            return ""
        moved = re.search(r"\r\nLocation: ([^#\r]+)", head)
        return await self.ask(cookie, moved[1]) if moved else body

    async def arrive(self, phones: Sequence[str]) -> float:
        """Let every phone open the meeting's page; the milliseconds of the server's processor time for each."""
        random = Random(1)  # noqa: S311 - no secret

        async def open_page(cookie: str) -> None:
            await asyncio.sleep(random.uniform(0, len(phones) / ARRIVALS_A_SECOND))
            page = await self.ask(cookie, f"/meetings/{self.meeting}", htmx=False)
            if page and not POLLED.search(page):
                self.errors += 1

        used = self.server.cpu()
        await asyncio.gather(*map(open_page, phones))
        return (self.server.cpu() - used) / len(phones) * 1000

    async def watch(self, cookie: str, page: str, first: float, offered: asyncio.Future[str] | None = None) -> None:
        """Keep a block up to date as often as it asks for, from ``first`` seconds on; it may offer a ballot."""
        await asyncio.sleep(first)
        while polled := POLLED.search(page):
            seen = {name: value for name, value in HIDDEN.findall(page) if name == "seen"}
            page = await self.ask(cookie, unescape(polled[1]) + (f"?{urlencode(seen)}" if seen else "")) or page
            if offered and not offered.done() and (button := OFFERED.search(page)):
                offered.set_result(button[1])
            await asyncio.sleep(int(polled[2]))

    async def vote(self, cookie: str, offered: asyncio.Future[str], random: Random) -> None:
        """What the owner of a phone does once it shows the button."""
        path = await offered
        await asyncio.sleep(random.uniform(*LOOK_UP))
        ballot = await self.ask(cookie, path)
        await asyncio.sleep(random.uniform(*READ))
        form, marked = FORM.search(ballot), dict(HIDDEN.findall(ballot)) | {"choice": random.choice(("yes", "no"))}
        if form and RECEIPT in await self.ask(cookie, form[1], marked):
            self.receipts.append(time.perf_counter())

    async def play(self, secretary: str, opening: dict[str, str], phones: Sequence[str]) -> tuple[float, float]:
        """Open the vote and wait for all; the seconds until the last receipt, and the server's share of a core."""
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
        share = (self.server.cpu() - used) / (time.perf_counter() - began)
        return max(self.receipts, default=time.perf_counter()) - began, share


def hall_rows(phones: int) -> Iterator[Row]:
    """So many phones on either engine, and about a quarter of them on SQLite."""
    yield _row(SQLITE, round(phones * SMALL), small=True)
    yield _row(SQLITE, phones)
    yield _row(POSTGRESQL, phones)


def _row(engine: str, phones: int, *, small: bool = False) -> Row:
    with installed(engine) as inst:
        world = found_world()
        people = add_members(world, phones)
        keys, browsers = _meet(world), Browsers(inst.app, world.staff)
        secretary, token = browsers.form(world.staff)
        words = {"csrf_token": token.partition("=")[2], "title": "Accounts", "text": "The accounts are approved."}
        opening = {f"b{keys[1]}-{key}": value for key, value in (words | {"rule": str(world.profile)}).items()}
        opening |= {"csrf_token": words["csrf_token"], "vote": "new", "room": "phones"}
        cookies = [browsers.cookie(person) for person in people]
        db.session.remove()
        with serving_alone(inst.environment, inst.folder) as server:
            hall = Hall(server, *keys)
            arrival = asyncio.run(hall.arrive(cookies))
            seconds, share = asyncio.run(hall.play(secretary, opening, cookies))
        stored = db.session.scalars(select(func.count(Ballot.elector_id))).one()
    figures = [
        Figure("errors and ballots missing", hall.errors + phones - min(stored, len(hall.receipts)), 0),
        Figure("last receipt after", seconds, WITHIN, "s"),
        Figure("p99", hall.outcome.at(0.99), MOST_MILLISECONDS, "ms"),
    ]
    each = share * seconds / phones * 1000
    detail = f"{len(hall.outcome.latencies):,} requests, p99 {both(hall.outcome.at(0.99))}"
    if small:
        figures.append(Figure("share of a core while voting", share, MOST_OF_A_CORE))
    if engine == SQLITE and not small:
        figures.append(in_units("a phone's arrival", arrival, ARRIVAL_UNITS))
        figures.append(in_units("its vote", each, VOTE_UNITS))
    else:
        detail += f"; a phone's arrival {both(arrival)}, its vote {both(each)}"
    return Row(f"a hall of {phones:,} phones arrives and votes, govern serve, {inst.label}", figures, detail)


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
