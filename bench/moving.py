"""An association moves in through the pages and leaves with everything, at the usual size and at a multiple of it."""

import io
import os
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from contextvars import Context
from datetime import date, timedelta
from http import HTTPStatus
from typing import Any, NamedTuple

from markupsafe import Markup
from sqlalchemy import func, select

from bench.browser import Browsers, Person
from bench.figures import Figure, Row
from bench.installation import SQLITE, Installation, installed
from bench.material import add_secretary, found_world
from bench.serving import HERE, resident_of
from bench.unit import both
from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.meetings.models import OldMinutes
from govern.people.members.models import Member
from govern.services.jobs.actions.queue import run_chains
from govern.voting.bylaws.actions.paper_votes import minutes_mark
from govern.voting.bylaws.queries.paper_votes import get_paper_vote
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes.models import Decision

MEMBERS = 24
DECISIONS = 200
MINUTES = 50
TIME_SLACK = 1.2
MEMORY_GROWTH = 1.5
FIRST_DAY = date(2016, 1, 15)
BYTES_OF_MINUTES = 100_000


class Cost(NamedTuple):
    moving_ms: float
    export_ms: float
    export_megabytes: float


def moving_rows(times: int) -> Iterator[Row]:
    _measure(1, with_export=False)  # compiling templates and statements would make the usual size look dearer
    usual = _measure(1)
    large = _measure(times)
    yield Row(
        f"moving in and the full export, at {times} times the usual record",
        [
            Figure("moving in", large.moving_ms / usual.moving_ms, times * TIME_SLACK, "x"),
            Figure("export", large.export_ms / usual.export_ms, times * TIME_SLACK, "x"),
            Figure("its memory", large.export_megabytes / usual.export_megabytes, MEMORY_GROWTH, "x"),
        ],
        f"usual: {MEMBERS} members with a debt each, {DECISIONS} decisions, {MINUTES} minutes; "
        f"moving in {both(usual.moving_ms)}; export {both(usual.export_ms)}, {usual.export_megabytes:.0f} MB",
    )


class Secretary:
    """Sends forms to the application in this process, and reads the page that follows each."""

    def __init__(self, inst: Installation, person: Person) -> None:
        """``person`` works in the secretariat."""
        self.client = inst.app.test_client(use_cookies=False)
        cookie, body = Browsers(inst.app, person).form(person)
        self.headers = {"Cookie": cookie}
        self.token = body.partition("=")[2]

    def send(self, path: str, **fields: Any) -> str:
        """Return the address that the form leads to; RuntimeError if it is refused."""
        db.session.remove()
        # In an empty context, or the request would share the signed-in person with the one before it.
        answer = Context().run(self.client.post, path, data=fields | {"csrf_token": self.token}, headers=self.headers)
        if answer.status_code != HTTPStatus.SEE_OTHER:
            shown = Markup(answer.text.partition("<main")[2]).striptags()  # noqa: S704 - for the terminal
            raise RuntimeError(f"answered {answer.status_code}: {path}: {shown}")
        Context().run(self.client.get, answer.location, headers=self.headers)
        return str(answer.location)

    def upload(self, path: str, headings: str, rows: Sequence[str]) -> str:
        table = "\n".join([headings, *rows])
        return self.send(path, file=(io.BytesIO(table.encode()), "table.csv"))


def _measure(times: int, *, with_export: bool = True) -> Cost:
    with installed(SQLITE) as inst:
        world = found_world()
        assembly_id = get_profile(world.profile).body_id
        colleague = add_secretary(2)
        db.session.commit()
        first = Secretary(inst, world.staff)
        second = Secretary(inst, colleague)

        began = time.perf_counter()
        _bring_members(first, MEMBERS * times)
        _bring_decisions(first, second, DECISIONS * times)
        for batch in range(times):
            _bring_minutes(first, assembly_id, batch)
        moving_ms = (time.perf_counter() - began) * 1000

        _check_arrived(times)
        if not with_export:
            return Cost(moving_ms, 0, 0)
        return Cost(moving_ms, *_export(inst))


def _bring_members(secretary: Secretary, count: int) -> None:
    members = [f"Clinic {n};Category 0;{FIRST_DAY};Dana Reed;dana@clinic{n}.example" for n in range(count)]
    preview = secretary.upload("/move-in/tables/members", "Name;Type;Member since;Contact person;E-mail", members)
    secretary.send(preview)
    while run_chains():  # a long list is left to the worker
        pass
    debts = [f"Clinic {n};R-{n:04};2025-10-31;1500,00" for n in range(count)]
    secretary.send(
        secretary.upload("/move-in/tables/opening", "Member;Invoice number;Due;Open amount", debts), on="2026-01-01"
    )


def _bring_decisions(first: Secretary, second: Secretary, count: int) -> None:
    decisions = [f"D{n};{FIRST_DAY + timedelta(days=n)};GA;Item {n};adopted" for n in range(count)]
    first.send(first.upload("/move-in/tables/decisions", "No;Date;Body;Subject;Result", decisions))
    second.send("/votes/on-paper/1/confirm", seen=minutes_mark(get_paper_vote(1)))


def _bring_minutes(secretary: Secretary, body_id: int, batch: int) -> None:
    files = []
    answers = {"readers": "usual"}
    for number in range(MINUTES):
        day = FIRST_DAY + timedelta(days=batch * MINUTES + number)
        text = f"The assembly met on {day}.".ljust(BYTES_OF_MINUTES, ".")
        files.append((io.BytesIO(text.encode()), f"Assembly {day}.txt"))
        answers |= {f"day_{number}": str(day), f"body_{number}": str(body_id)}
    secretary.send(secretary.send("/move-in/minutes", files=files), body=body_id, **answers)


def _check_arrived(times: int) -> None:
    for model, usual in ((Member, MEMBERS), (Invoice, MEMBERS), (Decision, DECISIONS), (OldMinutes, MINUTES)):
        found = db.session.scalar(select(func.count()).select_from(model))
        if found != usual * times:
            raise RuntimeError(f"{found} of {usual * times} rows are in {model.__tablename__}")
    db.session.remove()


def _export(inst: Installation) -> tuple[float, float]:
    """Return the milliseconds of the command, and the most megabytes it held, without the processes that print."""
    command = [sys.executable, "-m", "govern", "export", "--everything", str(inst.folder / "all.zip")]
    peak = 0.0
    began = time.perf_counter()
    with subprocess.Popen(command, cwd=HERE, env=os.environ | inst.environment, stdout=subprocess.DEVNULL) as process:
        while process.poll() is None:
            with suppress(StopIteration):  # it has just ended
                peak = max(peak, resident_of(process.pid))
            time.sleep(0.02)
    if process.returncode:
        raise RuntimeError(f"the export ended with {process.returncode}")
    return (time.perf_counter() - began) * 1000, peak
