"""A second edition with 20 reworded clauses, from its file to the page of its vote, for a short and a long text."""

import time
from collections.abc import Iterator
from contextvars import Context
from statistics import median
from typing import Any

from flask.testing import FlaskClient
from lxml import html
from werkzeug.datastructures import MultiDict

from bench import filling
from bench.browser import Browsers
from bench.figures import Figure, Row, paired
from bench.installation import SQLITE, installed
from bench.pages import KILO
from bench.unit import both
from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import today_here
from govern.standards.models import Edition, Standard

REWORDED = 20
TIMES_LONGER = 10
MOST_TIMES = 12
REPETITIONS = 3


def revision_rows(clauses: int) -> Iterator[Row]:
    """On SQLite, without a server. Each run has a text of its own, so that nothing is cached for it."""
    few = clauses // TIMES_LONGER
    short = []
    long = []
    with installed(SQLITE) as inst:
        person = filling.tell().people["secretariat"]
        client = inst.app.test_client()
        name, _sign, value = Browsers(inst.app, person).cookie(person).partition("=")
        client.set_cookie(name, value)
        _revise(client, "WARM", few)
        for run in range(REPETITIONS):
            short.append(_revise(client, f"SHORT{run}", few))
            long.append(_revise(client, f"LONG{run}", clauses))
    yield Row(
        f"revise a standard of {clauses} clauses, against one of {few}",
        [Figure("", paired(long, short), MOST_TIMES, "x")],
        f"{REWORDED} reworded in each; {few}: {both(median(short))}; {clauses}: {both(median(long))}",
    )


def _revise(client: FlaskClient, code: str, clauses: int) -> float:
    """Return the milliseconds of processor time for bringing the text, checking it, moving it and reading it."""
    duties = [f"1.{number} Members must keep record {number} of {code} safe." for number in range(1, clauses + 1)]
    draft = f"/standards/editions/{_begin_second_edition(code, duties)}"
    for at in range(REWORDED):
        duties[at] = duties[at].replace("safe", "safe and dry")
    # Outside the bench's own application context, each request has one of its own, as on a server.
    return Context().run(_time_pages, client, draft, duties)


def _time_pages(client: FlaskClient, draft: str, duties: list[str]) -> float:
    began = time.process_time()
    fields = read_form(client.get(draft).text, "edition-form")
    fields["text"] = "\n\n".join(duties)
    revised = client.post(draft, data=fields, follow_redirects=True)
    moved = client.post(f"{draft}/vote", data=read_form(revised.text, "source-form"))
    vote = client.get(moved.location.rpartition("/")[0])
    if vote.text.count("data-change=") != REWORDED:
        raise RuntimeError("the vote does not show the reworded clauses")
    return (time.process_time() - began) * KILO


def read_form(page: str, form_id: str) -> MultiDict[str, str]:
    form: Any = html.fromstring(page).find(f".//form[@id='{form_id}']")
    return MultiDict(form.form_values())


def _begin_second_edition(code: str, duties: list[str]) -> int:
    db.session.rollback()
    database.set_mode(database.WRITE)
    standard = Standard(code=code, title=code)
    db.session.add(standard)
    db.session.flush()
    text = "\n\n".join(f"{duty.split()[0]} BINDS [fills a gap: patients ask for it]\n> {duty}" for duty in duties)
    shared = {"standard_id": standard.id, "text": text, "made_at": clock.now(), "made_by": "Board"}
    draft = Edition(label="2", **shared)
    db.session.add_all([Edition(label="1", adopted_on=today_here(), **shared), draft])
    db.session.flush()
    draft_id = draft.id
    db.session.commit()
    return draft_id
