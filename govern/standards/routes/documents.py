"""The document of an edition: who reads it, how a draft shows it, and how members are to answer it."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.services.attachments.queries import read_paper
from govern.services.attachments.rules.places import Holder
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.services.cluster.queries import today_here
from govern.standards.actions.documents import choose_answering, read_checklist
from govern.standards.models import Edition
from govern.standards.queries.documents import find_edition_paper
from govern.standards.queries.editions import Course, Draft, get_draft, list_courses
from govern.standards.routes.blueprint import bp
from govern.standards.routes.drafts import save_choices
from govern.standards.rules.access import may_draft_standard, may_manage_standards, may_read_standards
from govern.voting.bylaws.rules.access import may_read_paper_vote
from govern.voting.votes.models import PaperDecision
from govern.voting.votes.routes.main_document import find_way_back
from govern.voting.votes.rules.main_document import document_of
from govern.web.access import actor, allow
from govern.web.forms import run_and_flash
from govern.web.transaction import reads_first, take_files


@bp.url_value_preprocessor
def take_document(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Raise the limit on the size of a request that may bring a document, before anything reads its body."""
    if endpoint in {"standards.new", "standards.revise"}:
        take_files(MOST_AT_ONCE)


@bp.post("/editions/<int:draft_id>/answering")
@allow(may_draft_standard, draft=get_draft)
@reads_first
def set_answering(draft: Draft) -> Response:
    """Let members answer the document clause by clause if ``checklist`` is sent, and otherwise once."""
    paper = find_edition_paper(draft.edition, draft.text)
    if paper is None:
        raise NotFoundError
    edition_id = draft.edition.id
    sha256 = paper.sha256

    def act() -> None:
        checklist = read_checklist(read_paper(paper)) if "checklist" in request.form else None
        start_writing()
        current = get_draft(edition_id)
        # The button sends the form of the page, so that what was just chosen there is not lost.
        save_choices(current)
        choose_answering(actor(), current, sha256, checklist)

    run_and_flash(act, _("The draft has been saved."))
    return redirect(url_for(".edition", draft_id=edition_id), code=303)


class _Kept(NamedTuple):
    """An edition with its ``text``: as it was adopted, or else its ``draft``. That is None while it is voted on."""

    course: Course
    draft: Draft | None
    text: str


def _find_edition(edition_id: int) -> _Kept:
    course = next((course for course in list_courses(today_here()) if course.edition.id == edition_id), None)
    if course is None:
        raise NotFoundError
    if course.adoptions:
        return _Kept(course, None, course.adoptions[-1].text)
    if course.vote is not None and not course.is_editable:
        return _Kept(course, None, "")
    draft = get_draft(edition_id)
    return _Kept(course, draft, draft.text)


def _may_read(reader: Actor, kept: _Kept) -> bool:
    if kept.course.adoptions:
        return may_read_standards(reader)
    # Until it is adopted, all others read the copy that its vote has.
    if kept.draft is None:
        return may_manage_standards(reader)
    return may_draft_standard(reader, kept.draft) or _has_to_confirm(reader, kept.course.edition)


def _has_to_confirm(reader: Actor, edition: Edition) -> bool:
    """Return whether the reader may check an entry that says that the edition was adopted on paper."""
    entries = db.session.scalars(select(PaperDecision).filter_by(draft_kind="standard", draft_id=edition.id))
    waiting = [entry.paper_vote for entry in entries if entry.paper_vote.settled_at is None]
    return any(may_read_paper_vote(reader, paper_vote) for paper_vote in waiting)


def _href(kept: _Kept) -> str:
    if kept.draft is not None:
        return url_for("standards.edition", draft_id=kept.course.edition.id)
    return url_for("standards.show", standard_id=kept.course.standard.code)


def _main_sha256(kept: _Kept) -> str:
    document = document_of(kept.text)
    return document.sha256 if document else ""


def _amendments(kept: _Kept) -> Sequence[tuple[str, str, str]]:
    document = document_of(kept.text)
    return document.listed if document else ()


EDITION_FILES = Holder(
    find=_find_edition,
    lock=_find_edition,
    may_read=_may_read,
    may_add=lambda _actor, _kept: False,
    why_fixed=lambda _kept: _("To replace a standard's document, open the draft of an edition."),
    name=lambda kept: f"{kept.course.standard.title} {kept.course.edition.label}",
    href=_href,
    main_sha256=_main_sha256,
    amendments=_amendments,
    way_back=lambda _kept: find_way_back(),
)
