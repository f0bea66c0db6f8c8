"""All papers of a meeting as one PDF. The worker makes it once for all who may read the same papers."""

from flask import redirect, url_for
from werkzeug.wrappers import Response

from govern.config import address
from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel.actor import SYSTEM
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.open_tasks import list_tasks_for_all
from govern.meetings.rules.access import may_read_meeting
from govern.overview.queries.packs import describe_pack, read_pack
from govern.overview.routes.blueprint import bp
from govern.services.attachments.rules.places import PACK
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.files.actions.exports import start_export
from govern.services.files.queries import find_export, get_file
from govern.services.files.routes import send_file
from govern.services.files.rules.exports import ExportFile, ExportProgress, ExportState, Maker
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.pdf import Document, render, render_document
lazy from govern.services.viewer.rules.merging import join_at_end

PACK_SECONDS = 300


@bp.get("/meetings/<int:meeting_id>/pack")
@allow(may_read_meeting, meeting=get_meeting)
def pack(meeting: Meeting) -> Response:
    """Show how far the PDF is. The block reloads itself until it is ready."""
    export = find_export(PACK, describe_pack(actor(), meeting))
    return page("overview/pack.html", fragment="progress", meeting=meeting, export=export)


@bp.post("/meetings/<int:meeting_id>/pack")
@allow(may_read_meeting, meeting=get_meeting)
def make_pack(meeting: Meeting) -> Response:
    """Open the PDF if it was made already for somebody who may read the same papers. Otherwise have it made."""
    arguments = describe_pack(actor(), meeting)
    export = find_export(PACK, arguments)
    if export is not None and export.file_id is not None:
        return redirect(url_for("overview.pack_pdf", meeting_id=meeting.id), code=303)
    if export is None or export.state is ExportState.FAILED:
        # The export belongs to nobody, so it can be reached only through these views, which check the reader each time.
        start_export(SYSTEM, PACK, meeting.title, arguments=arguments, total=1)
    return redirect(url_for("overview.pack", meeting_id=meeting.id), code=303)


@bp.get("/meetings/<int:meeting_id>/papers.pdf")
@allow(may_read_meeting, meeting=get_meeting)
def pack_pdf(meeting: Meeting) -> Response:
    export = find_export(PACK, describe_pack(actor(), meeting))
    if export is None or export.file_id is None:
        return redirect(url_for("overview.pack", meeting_id=meeting.id), code=302)
    return send_file(get_file(export.file_id), inline=True)


def make_pack_pdf(step: ExportProgress) -> list[ExportFile]:
    """Make the PDF of a pack. The worker calls this.

    First a frame is printed: the agenda, and one empty page with a heading for each page of each paper. Then the
    papers are laid onto those pages.
    """
    meeting, chapters = read_pack(step.arguments)
    cluster = get_cluster()
    sender = letterhead_on(today_here())
    html = render_document(
        "overview/pack_paper.html",
        language=cluster.locale,
        address=address,
        meeting=meeting,
        chapters=chapters,
        open_tasks=list_tasks_for_all(meeting) if "tasks" in step.arguments else (),
        today=today_here(),
        sender=sender,
    )
    frame = render(Document(html, seconds=PACK_SECONDS))

    papers = []
    for chapter in chapters:
        papers += [paper.joined for paper in chapter.papers]
    name = in_cluster_language(_("Documents for %(title)s", title=meeting.title))
    return [ExportFile(f"{name}.pdf", join_at_end(frame, papers))]


PACK_MAKERS = {PACK: Maker(make=make_pack_pdf, alone=True)}
