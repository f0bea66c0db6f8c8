"""All papers of a meeting as one PDF, made by the worker for whoever may read the same."""

from dataclasses import replace
from io import BytesIO
from typing import Any

from flask import redirect, url_for
from pypdf import PdfReader
from werkzeug.wrappers import Response

from govern.config import address
from govern.finance.invoices.queries.billing import sender_on
from govern.kernel.actor import SYSTEM
from govern.kernel.messages import gettext as _
from govern.meetings.queries.sheets import MeetingDetail, get_sheet
from govern.meetings.rules.access import may_read
from govern.overview.queries.packs import ask_pack, read_pack
from govern.overview.routes import bp
from govern.services.attachments.rules import PACK
from govern.services.attachments.rules.merging import Joined, join
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.files.actions import Maker, Part, Step, start_making
from govern.services.files.queries import find_making, get_file
from govern.services.files.routes import send_file
from govern.services.files.rules import MakingState
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.documents import render_document
from govern.web.pages import page
from govern.web.pdf import Document, render

MOST_SECONDS = 300


@bp.get("/meetings/<int:meeting_id>/pack")
@allow(may_read, meeting=get_sheet)
def pack(meeting: MeetingDetail) -> Response:
    """Where the making stands; the block asks for itself again until the PDF is there."""
    making = find_making(PACK, ask_pack(actor(), meeting))
    return page("overview/pack.html", fragment="progress", meeting=meeting, making=making)


@bp.post("/meetings/<int:meeting_id>/pack")
@allow(may_read, meeting=get_sheet)
def make_pack(meeting: MeetingDetail) -> Response:
    """Open the PDF if somebody who may read the same had it made already; otherwise have it made."""
    asked = ask_pack(actor(), meeting)
    making = find_making(PACK, asked)
    if making is not None and making.file_id is not None:
        return redirect(url_for("overview.pack_pdf", meeting_id=meeting.id), code=303)
    if making is None or making.state is MakingState.FAILED:
        # Nobody's own: who may read it is asked anew each time.
        start_making(SYSTEM, PACK, meeting.meeting.title, arguments=asked, total=1)
    return redirect(url_for("overview.pack", meeting_id=meeting.id), code=303)


@bp.get("/meetings/<int:meeting_id>/papers.pdf")
@allow(may_read, meeting=get_sheet)
def pack_pdf(meeting: MeetingDetail) -> Response:
    """The PDF of what this reader may read now."""
    making = find_making(PACK, ask_pack(actor(), meeting))
    if making is None or making.file_id is None:
        return redirect(url_for("overview.pack", meeting_id=meeting.id), code=302)
    return send_file(get_file(making.file_id), inline=True)


def make_document(step: Step) -> list[Part]:
    """The PDF, for a making of kind ``PACK``: agenda and contents, then a page for each page of each paper."""
    meeting, chapters = read_pack(step.arguments)
    cluster = get_cluster()
    sender = replace(sender_on(today_here()), iban="")  # nobody pays by an agenda
    context: dict[str, Any] = {"meeting": meeting, "chapters": chapters, "sender": sender}
    with formats.in_zone(cluster.zone):
        html = render_document("overview/pack_paper.html", language=cluster.locale, address=address, **context)
    frame = render(Document(html, seconds=MOST_SECONDS))
    bound = [paper.joined for chapter in chapters for paper in chapter.papers]
    number = len(PdfReader(BytesIO(frame)).pages) - sum(_length(joined) for joined in bound)
    placed = {}
    for joined in bound:
        if joined is not None:
            placed[number] = joined
        number += _length(joined)
    return [
        Part(f"{in_cluster_language(_('Papers of %(title)s', title=meeting.meeting.title))}.pdf", join(frame, placed))
    ]


def _length(joined: Joined | None) -> int:
    """Pages of a paper in the pack: one where it is only named."""
    return len(joined.wide) if joined else 1


MAKERS = {PACK: Maker(make=make_document, alone=True)}
"""What the worker makes."""
