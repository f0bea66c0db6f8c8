"""The copy of a case that the secretariat posts to a party: what that party would read in Govern, and no more."""

from contextlib import closing, suppress
from dataclasses import replace
from datetime import date
from typing import Any

from flask import make_response
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct.models import Case
from govern.conduct.queries.cases import CaseReading, get_case, may_print_copy
from govern.conduct.queries.days import days_if_told
from govern.conduct.queries.papers import get_file, list_papers
from govern.conduct.queries.position import position_of
from govern.conduct.queries.reports import find_publication_day
from govern.conduct.routes import labels
from govern.conduct.routes.blueprint import bp
from govern.conduct.routes.cases import describe_case
from govern.conduct.rules.procedure import Position, may_take_step
from govern.conduct.rules.terms import PARTIES, RESPONSES, Side, Step
from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.files.routes import send
from govern.services.files.rules.uploads import JPEG, PDF, PNG
from govern.services.viewer.rules.renderer import Joined, Renderer
from govern.web.access import allow
from govern.web.pdf import Document, PdfMissingError, render, render_document, render_print
lazy from govern.services.viewer.rules.merging import join_at_ids

TEMPLATE = "conduct/copy.html"


@bp.get("/cases/<int:case_id>/copy/<party>")
@allow(may_print_copy, refusal=NotFoundError, case=get_case)
def copy(case: Case, party: str) -> Response:
    if party not in PARTIES or Side(party) not in position_of(case).writers or case.erased_on:
        raise NotFoundError
    reading = CaseReading(case, Side(party))
    try:
        return send(f"{case.number}-{party}.pdf", PDF, _make_pdf(reading), inline=True)
    except PdfMissingError:
        notice = _("This server cannot create PDF files. Print this page instead.")
        return make_response(render_print(TEMPLATE, notice=notice, joined={}, **_context(reading)))


def _make_pdf(reading: CaseReading) -> bytes:
    joined = _prepare_files(reading)
    frame = render(Document(render_document(TEMPLATE, joined=joined, **_context(reading))))
    if not joined:
        return frame
    return join_at_ids(frame, {f"file-{file_id}": pages for file_id, pages in joined.items()})


def _prepare_files(reading: CaseReading) -> dict[int, Joined]:
    """Return the pages of the PDFs and pictures that this party may open, by the key of each file."""
    prepared = {}
    with closing(Renderer()) as renderer:
        for paper in list_papers(reading):
            for file in paper.files:
                # A party needs no print of what it has sent itself.
                if paper.entry.side is reading.side or file.media_type not in {PDF, PNG, JPEG}:
                    continue
                # A file of which no safe copy can be made is only named, like one that cannot be drawn.
                with suppress(RuleBrokenError):
                    if pages := renderer.prepare(get_file(reading, file.id).content):
                        prepared[file.id] = pages
    return prepared


def _last_day_of(at: Position, step: Step, side: Side) -> date | None:
    """Return until when this party is sure to be able to take a step."""
    if step is Step.APPEAL:
        return at.appeal_by
    if step is Step.SEEN:
        return at.preview_by
    if step is Step.PLEAD:
        return None
    # A late response counts only until the panel rules, which it can do long before its own last day.
    is_waited_for = at.bench is None or side in at.awaited or at.last_word
    return at.due_on if is_waited_for else None


def _context(reading: CaseReading) -> dict[str, Any]:
    case, side = reading
    cluster = get_cluster()
    today = today_here()
    # Sending it can only make these days later.
    days = days_if_told(case, case.list_untold(side) + case.list_untold(Side.MEMBER), today)
    at = replace(position_of(case), **days._asdict())
    can_send = {}
    for step, text in labels.BY_LETTER.items():
        has_responded = step in RESPONSES and side in at.written
        if may_take_step(at, step, side) and not has_responded:
            can_send[step] = (text, _last_day_of(at, step, side))
    with translated_for():
        described = describe_case(reading)
    return described | {
        "language": cluster.locale,
        "sender": letterhead_on(today),
        "today": today,
        "at": at,
        "can_send": can_send,
        "publish_by": find_publication_day(case),
        "answer_to": cluster.help_email,
        "labels": labels,
    }
