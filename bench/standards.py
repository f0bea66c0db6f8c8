"""A standard of 150 clauses that 240 members have answered: the pages that compare them, and the jobs of a night."""

import time
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta

from sqlalchemy import Connection, event, insert, select

from bench import filling
from bench.browser import Browsers
from bench.figures import Figure, Row
from bench.installation import SQLITE, installed
from bench.pages import KILO, MOST_UNITS, Reader
from bench.serving import serving
from bench.unit import both, in_units
from govern import database
from govern.extensions import db
from govern.kernel import clock, memory
from govern.meetings.actions.invited import follow_appointments
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import plan_daily, run_due
from govern.services.jobs.models import Job
from govern.standards.models import Answer, Edition, Evidence, EvidenceClause, Standard
from govern.standards.queries.commitments import list_parties
from govern.standards.queries.questions import get_catalogue
from govern.standards.rules.commitments import Choice, Verdict

CLAUSES, PIECES, SILENT = 150, 3, 20
"""Each member proves its clauses with so many pieces of evidence; one member in ``SILENT`` has not answered."""
MOST_MEGABYTES, MOST_LOCKED = 30, 200
PAGES = (("secretariat", "/standards/matrix?standard=LONG"), ("secretariat", "/standards/network"))


def standard_rows(members: int) -> Iterator[Row]:
    """On SQLite."""
    with installed(SQLITE) as inst:
        story = filling.tell()
        story.grow(members - len(list_parties(today_here())))
        _answer_long_standard()
        person = story.people["secretariat"]
        cookies = {"secretariat": Browsers(inst.app, person).cookie(person)}
        locked, job = max(_night())
        db.session.remove()
        with serving(inst.environment, inst.folder) as server:
            reader = Reader(server, cookies)
            with closing(reader.connection):
                reader.read(("secretariat", "/standards/"))
                before = sum(server.resident())
                for page in PAGES:
                    reader.read(page)
                matrix, network = (reader.milliseconds(page) for page in PAGES)
            added = sum(server.resident()) - before
    yield Row(
        f"who complies, with {members} members and {CLAUSES} clauses",
        [
            in_units("matrix", matrix, MOST_UNITS),
            in_units("agreements", network, MOST_UNITS),
            Figure("memory added", added, MOST_MEGABYTES, "MB"),
            Figure("write lock of a nightly job", locked, MOST_LOCKED, "ms"),
        ],
        f"the longest job: {job}, {both(locked)}",
    )


def _answer_long_standard() -> None:
    today, now = today_here(), clock.now()
    proofs = ["Proof by another member: the agreement", *["Proof: the log"] * (CLAUSES - 1)]
    text = "\n\n".join(f"L-{at} MUST Members keep record {at} for ten years.\n{one}" for at, one in enumerate(proofs))
    standard = Standard(code="LONG", title="Long standard")
    db.session.add(standard)
    db.session.flush()
    since = today - timedelta(days=100)
    edition = Edition(standard_id=standard.id, label="1", text=text, adopted_on=since, made_at=now, made_by="Board")
    db.session.add(edition)
    questions = next(each for each in get_catalogue(today).current if each.adopted.standard is standard).questions
    members = [member.id for at, member in enumerate(list_parties(today)) if at % SILENT]
    for member, partner in zip(members, members[1:] + members[:1], strict=True):
        said = {"member_id": member, "standard_id": standard.id, "choice": Choice.KEPT, "given_at": now, "given_by": ""}
        db.session.execute(
            insert(Answer), [said | {"code": one.clause.code, "words_hash": one.key} for one in questions]
        )
        for at in range(PIECES):
            piece = Evidence(member_id=member, title="Log", covers_from=since, added_at=now, added_by="")
            piece.verdict = Verdict.ACCEPTED
            if not at:
                piece.partner_id, piece.confirmed_at = partner, now
            db.session.add(piece)
            db.session.flush()
            named = {"evidence_id": piece.id, "standard_id": standard.id, "edition_id": edition.id}
            served = questions[at :: PIECES - 1] if at else questions[:1]
            db.session.execute(insert(EvidenceClause), [named | {"code": one.clause.code} for one in served])
    db.session.commit()


def _night() -> list[tuple[float, str]]:
    """Do the daily jobs and those they queue, on two days; for each the milliseconds of its longest write."""
    memory.collect_rarely()  # as the worker does
    began, spans, found = [0.0], [0.0], []

    def begin(_connection: Connection) -> None:
        began[0] = 0.0 if database.is_reading() else time.perf_counter()

    def commit(_connection: Connection) -> None:
        spans.append(began[0] and (time.perf_counter() - began[0]) * KILO)

    # The further delegates were copied into their tables. Appointing each would have invited them there and then.
    follow_appointments()
    db.session.commit()
    while run_due():  # what the story itself has queued belongs to no night
        pass
    event.listen(db.engine, "begin", begin)
    event.listen(db.engine, "commit", commit)
    for day in (0, 1):
        with clock.frozen_at(clock.now() + timedelta(days=day)):
            plan_daily()
            db.session.commit()
            waiting = select(Job.kind).where(Job.done_at.is_(None), Job.run_at <= clock.now(), Job.tries == 0)
            while kind := db.session.scalar(waiting.order_by(Job.run_at, Job.id).limit(1)):
                db.session.rollback()
                spans[:] = [0.0]
                run_due(limit=1)
                found.append((max(spans), kind))
            db.session.rollback()
    return found
