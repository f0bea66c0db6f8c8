"""Every page: how many statements it sends at 10, 100 and 1,000 rows; time of lists; weight; memory."""

import gzip
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from statistics import median

from sqlalchemy import select

from bench import filling, load
from bench.browser import Browsers
from bench.figures import Row
from bench.installation import Installation
from bench.serving import Server, serving
from bench.statements import asked
from govern.extensions import db
from govern.voting.votes.models import Decision

MOST_STATEMENTS, MOST_MILLISECONDS, MOST_MEGABYTES = 25, 100, 150
LISTS = ("/members/", "/tasks/", "/decisions", "/votes/", "/audit/")
KILO = 1000
FIRST_VIEW, FIRST_REQUESTS = 60, 6
REPETITIONS = 3
LEFT_OUT = ("/static/", "/sign-in", "/invitations/", "/styleguide")


@dataclass(frozen=True)
class Sizes:
    """Further rows of everything at each measurement, and requests in one turn."""

    rows: Sequence[int] = (10, 100, 1000)
    requests: int = 60


def page_rows(inst: Installation, sizes: Sizes) -> Iterator[Row]:
    """The rows of one engine."""
    story = filling.tell()
    seen: dict[tuple[str, str], list[int]] = defaultdict(list)
    for size in sizes.rows:
        story.grow(size)
        _ask_everything(inst, story, seen)
    yield from _statement_rows(inst, sizes, seen)
    with serving(inst.environment, inst.folder) as server:
        browsers = Browsers(inst.app, story.people["secretariat"])
        cookie = browsers.cookie(story.people["secretariat"])
        db.session.remove()
        yield _list_row(inst, server, cookie, sizes)
        yield from _weight_rows(inst, server, cookie)
        yield Row(
            f"Pages, {inst.label}",
            "resident memory of a worker after all this",
            max(server.resident()),
            MOST_MEGABYTES,
            "at most",
            "MB",
            detail="the floor's own code included",
        )


def _ask_everything(inst: Installation, story: filling.Story, seen: dict[tuple[str, str], list[int]]) -> None:
    """Ask for every page as every persona; one that is closed to a persona is left out, one that fails ends the run."""
    broken = []
    for persona, person in story.people.items():
        cookie = Browsers(inst.app, person).cookie(person)
        for path in _paths(inst):
            found = asked(inst.app, "GET", path, cookie)
            if found.is_page:
                seen[persona, path].append(found.statements)
            elif found.status == HTTPStatus.INTERNAL_SERVER_ERROR:
                broken.append(f"{path} as {persona}")
    if broken:
        raise RuntimeError(f"answered 500: {', '.join(broken)}")


def _paths(inst: Installation) -> list[str]:
    adapter = inst.app.url_map.bind("127.0.0.1")
    rules = [rule for rule in inst.app.url_map.iter_rules() if rule.methods and "GET" in rule.methods]
    # A decision of the story: the copies that fill the lists have no roll and no ballots.
    keys = {"decision_id": db.session.scalar(select(Decision.number).order_by(Decision.id)), "account_id": "1000"}
    return sorted(
        {
            adapter.build(rule.endpoint, {name: keys.get(name, 1) for name in rule.arguments})
            for rule in rules
            if not rule.rule.startswith(LEFT_OUT)
        }
    )


def _statement_rows(inst: Installation, sizes: Sizes, seen: dict[tuple[str, str], list[int]]) -> Iterator[Row]:
    group = f"Pages, {inst.label}"
    whole = {key: counts for key, counts in seen.items() if len(counts) == len(sizes.rows)}
    worst = max(whole, key=lambda key: max(whole[key]))
    uneven = {key: counts for key, counts in whole.items() if len(set(counts)) > 1}
    rows = ", ".join(f"{size:,}" for size in sizes.rows)
    yield Row(
        group,
        "SQL statements of any page",
        max(max(counts) for counts in whole.values()),
        MOST_STATEMENTS,
        "at most",
        detail=f"{len({path for _persona, path in whole})} pages as {len({p for p, _ in whole})} roles; "
        f"most: {worst[1]} as {worst[0]}",
    )
    yield Row(
        group,
        f"pages whose statements differ at {rows} further rows",
        len(uneven),
        0,
        "equal",
        detail="; ".join(f"{path} as {persona}: {counts}" for (persona, path), counts in list(uneven.items())[:5]),
    )


def _list_row(inst: Installation, server: Server, cookie: str, sizes: Sizes) -> Row:
    connections, times = server.connect(), {}
    for path in LISTS:
        request = load.get(path, server.host, cookie)
        load.run(connections, [request] * 8)
        turns = [_microseconds(server, connections, [request] * sizes.requests) for _ in range(REPETITIONS)]
        times[path] = median(turns) / KILO
    return Row(
        f"Pages, {inst.label}",
        "processor time of the slowest list of 50",
        max(times.values()),
        MOST_MILLISECONDS,
        "at most",
        "ms",
        detail=", ".join(f"{path} {time:.0f}" for path, time in times.items()),
    )


def _microseconds(server: Server, connections: Sequence[load.Connection], requests: Sequence[bytes]) -> float:
    before = server.cpu()
    outcome = load.run(connections, requests)
    if set(outcome.statuses) != {200}:
        raise RuntimeError(f"a page was answered with {sorted(outcome.statuses)}")
    return (server.cpu() - before) / len(requests) * 1e6


def _weight_rows(inst: Installation, server: Server, cookie: str) -> Iterator[Row]:
    """What travels, as gzip or brotli would send it: pages are compressed by the proxy in front, files here."""
    group = f"Weight, {inst.label}"
    connection = server.connect(2)[0]

    def weigh(path: str) -> tuple[float, str]:
        status, answer = connection.ask(load.get(path, server.host, cookie))
        if status != 200:  # noqa: PLR2004 - the one good answer
            raise RuntimeError(f"{path} was answered with {status}")
        body = answer.partition(b"\r\n\r\n")[2]
        return len(gzip.compress(body, 6)) / KILO, body.decode(errors="replace")

    home, html = weigh("/")
    files = set(re.findall(r'(?:href|src)="(/static/[^"#]+)', html))
    yield Row(group, "first view, gzip", home + sum(weigh(path)[0] for path in files), FIRST_VIEW, "at most", "KB")
    yield Row(group, "requests of the first view", 1 + len(files), FIRST_REQUESTS, "at most")
