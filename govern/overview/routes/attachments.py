"""Attachments of motions, tasks and members, the shelf of statutes, and the pack of all papers of a meeting."""

from collections.abc import Sequence
from dataclasses import replace
from io import BytesIO
from typing import Any

from flask import redirect, url_for
from werkzeug.wrappers import Response

from govern.config import address
from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.rules.access import may_read
from govern.overview import rules
from govern.overview.queries.packs import ask_pack, read_pack
from govern.overview.routes import bp
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.reviews import rules as reviews
from govern.reviews.queries import ReviewLine, get_line, lock_review
from govern.services.attachments.queries import list_papers
from govern.services.attachments.rules import PACK, Holder
from govern.services.attachments.rules.renderer import Joined
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.files.actions import ExportFile, ExportProgress, Maker, start_export
from govern.services.files.queries import find_export, get_file
from govern.services.files.routes import send_file
from govern.services.files.rules import ExportState
from govern.tasks import rules as tasks
from govern.tasks.models import Task
from govern.tasks.queries import get_task, is_readable
from govern.tasks.rules import TaskState
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, lock_motion, votes_of
from govern.voting.votes.rules.access import may_manage, may_see
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.pdf import Document, render, render_document

# --- What papers can hang on beside agenda items and comments: motions, tasks and reviews.


def _find_motion(motion_id: int) -> Sequence[VoteDetail]:
    """The votes on a motion, oldest first, or NotFoundError."""
    found = [get_vote_detail(vote.id) for vote in votes_of(motion_id)]
    if not found:
        raise NotFoundError
    return found


def _lock_motion(motion_id: int) -> Sequence[VoteDetail]:
    """The same while nobody else opens a vote on it."""
    lock_motion(motion_id)
    return _find_motion(motion_id)


def _reads_motion(actor: Actor, sheets: Sequence[VoteDetail]) -> bool:
    """Whoever may see a vote on the motion and is barred from none."""
    if not any(may_see(actor, sheet) for sheet in sheets):
        return False
    barred = barred_for(actor)
    return not any(barred.hides(sheet.vote.id) for sheet in sheets)


def _why_motion_fixed(sheets: Sequence[VoteDetail]) -> str:
    opened = any(sheet.opened for sheet in sheets)
    return _("The vote has opened, and the papers belong to what is voted on.") if opened else ""


def _why_task_fixed(task: Task) -> str:
    ended = task.state in {TaskState.CANCELLED, TaskState.DECLINED}
    return _("Nobody has to do this task any more. Open it again to add papers.") if ended else ""


def _lock_review(review_id: int) -> ReviewLine:
    lock_review(review_id)
    return get_line(review_id)


def _reads_review(actor: Actor, line: ReviewLine) -> bool:
    return reviews.may_read(actor) and not barred_for(actor).hides(line.vote_id)


def _adds_to_review(actor: Actor, line: ReviewLine) -> bool:
    """Both sides of it: the department that answers, and the secretariat that replies."""
    return reviews.may_answer(actor, line.review) or reviews.may_reply(actor)


def _why_review_fixed(line: ReviewLine) -> str:
    running = line.state in {reviews.ReviewState.RUNNING, reviews.ReviewState.PAUSED}
    return "" if running else _("The review has ended.")


HOLDERS = {
    "motion": Holder(
        find=_find_motion,
        lock=_lock_motion,
        reads=_reads_motion,
        adds=lambda actor, _sheets: may_manage(actor),
        fixed=_why_motion_fixed,
        name=lambda sheets: str(sheets[-1].motion.title),
        href=lambda sheets: url_for("votes.show", vote_id=sheets[-1].vote.id),
        readers=lambda sheets: "body" if sheets[-1].confidential else "decision",
    ),
    "task": Holder(
        find=get_task,
        lock=get_task,
        reads=lambda actor, task: tasks.may_read(actor) and is_readable(actor, task),
        adds=lambda actor, task: bool(tasks.actions_for(actor, task)),
        fixed=_why_task_fixed,
        name=lambda task: str(task.title),
        href=lambda task: url_for("tasks.show", task_id=task.id),
        readers=lambda _task: "task",
    ),
    "review": Holder(
        find=get_line,
        lock=_lock_review,
        reads=_reads_review,
        adds=_adds_to_review,
        fixed=_why_review_fixed,
        name=lambda line: f"{line.review.subject_code} {line.review.subject_title}",
        href=lambda line: url_for("reviews.show", review_id=line.id),
        readers=lambda _line: "review",
    ),
}


# --- All papers of a meeting as one PDF, made by the worker for whoever may read the same.

MOST_SECONDS = 300


@bp.get("/meetings/<int:meeting_id>/pack")
@allow(may_read, meeting=get_meeting)
def pack(meeting: Meeting) -> Response:
    """Where the export stands; the block asks for itself again until the PDF is there."""
    export = find_export(PACK, ask_pack(actor(), meeting))
    return page("overview/pack.html", fragment="progress", meeting=meeting, export=export)


@bp.post("/meetings/<int:meeting_id>/pack")
@allow(may_read, meeting=get_meeting)
def make_pack(meeting: Meeting) -> Response:
    """Open the PDF if somebody who may read the same had it made already; otherwise have it made."""
    asked = ask_pack(actor(), meeting)
    export = find_export(PACK, asked)
    if export is not None and export.file_id is not None:
        return redirect(url_for("overview.pack_pdf", meeting_id=meeting.id), code=303)
    if export is None or export.state is ExportState.FAILED:
        # Nobody's own: who may read it is asked anew each time.
        start_export(SYSTEM, PACK, meeting.title, arguments=asked, total=1)
    return redirect(url_for("overview.pack", meeting_id=meeting.id), code=303)


@bp.get("/meetings/<int:meeting_id>/papers.pdf")
@allow(may_read, meeting=get_meeting)
def pack_pdf(meeting: Meeting) -> Response:
    export = find_export(PACK, ask_pack(actor(), meeting))
    if export is None or export.file_id is None:
        return redirect(url_for("overview.pack", meeting_id=meeting.id), code=302)
    return send_file(get_file(export.file_id), inline=True)


def make_document(step: ExportProgress) -> list[ExportFile]:
    """The PDF, for an export of kind ``PACK``: agenda and contents, then a page for each page of each paper."""
    meeting, chapters = read_pack(step.arguments)
    cluster = get_cluster()
    sender = replace(sender_on(today_here()), iban="")  # nobody pays by an agenda
    context: dict[str, Any] = {"meeting": meeting, "chapters": chapters, "sender": sender}
    with formats.in_zone(cluster.zone):
        html = render_document("overview/pack_paper.html", language=cluster.locale, address=address, **context)
    from pypdf import PdfReader  # noqa: PLC0415 - the worker alone needs it

    from govern.services.attachments.rules.merging import join  # noqa: PLC0415 - as above

    frame = render(Document(html, seconds=MOST_SECONDS))
    bound = [paper.joined for chapter in chapters for paper in chapter.papers]
    number = len(PdfReader(BytesIO(frame)).pages) - sum(_length(joined) for joined in bound)
    placed = {}
    for joined in bound:
        if joined is not None:
            placed[number] = joined
        number += _length(joined)
    return [
        ExportFile(f"{in_cluster_language(_('Papers of %(title)s', title=meeting.title))}.pdf", join(frame, placed))
    ]


def _length(joined: Joined | None) -> int:
    """Pages of a paper in the pack: one where it is only named."""
    return len(joined.wide) if joined else 1


MAKERS = {PACK: Maker(make=make_document, alone=True)}
"""What the worker makes."""


SHELF = Holder(
    find=get_body_by_id,
    lock=get_body_by_id,
    reads=lambda reader, body: rules.reads_shelf(reader, body.id, body.kind),
    adds=lambda reader, _body: reader.is_staff,
    fixed=lambda _body: "",
    name=lambda body: "{} ({})".format(_("Statutes and contracts"), body.name),
    href=lambda _body: url_for("overview.shelf"),
    readers=lambda body: "everybody" if body.kind is BodyKind.ASSEMBLY else "body",
)


@bp.get("/statutes")
@allow(rules.may_open_shelf)
def shelf() -> Response:
    bodies = [body for body in list_bodies() if SHELF.reads(actor(), body)]
    papers = list_papers("body", [body.id for body in bodies])
    return page("overview/shelf.html", bodies=bodies, papers=papers, may_add=actor().is_staff)
