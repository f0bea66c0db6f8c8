"""Show the document that a motion adopts: what has changed, its amendments, and its beginning."""

from collections.abc import Sequence

from flask import render_template, request, url_for
from flask_babel import gettext as _
from markupsafe import Markup

from govern.kernel.writing import MEGABYTE
from govern.services.attachments.models import Attachment
from govern.services.attachments.routes import may_read_paper
from govern.services.viewer.queries import layout_of, opening_of
from govern.texts.files import LARGEST_DOCUMENT
from govern.texts.pdf import MOST_PAGES
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.main_document import FileComparison, find_main_paper
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.rules.main_document import CHECKLIST, LONGEST_DOCUMENT, document_of
from govern.web import formats


@bp.app_template_global()
def document_limits() -> str:
    return str(
        _(
            "Use a Word, OpenDocument, PDF or text file of up to %(size)s MB and %(characters)s characters. "
            "A PDF can have up to %(pages)s pages.",
            size=LARGEST_DOCUMENT // MEGABYTE,
            pages=MOST_PAGES,
            characters=formats.current().number(LONGEST_DOCUMENT),
        )
    )


@bp.app_template_global()
def reading_url(paper: Attachment) -> str:
    """Return the address at which a document is read. From a ballot it names the vote, which may be another one's."""
    vote_id = (request.view_args or {}).get("vote_id") if request.blueprint == bp.name else None
    return url_for("attachments.read", paper_id=paper.id, vote=vote_id)


def find_way_back() -> tuple[str, str] | None:
    """Return the button that leads from a document back to the choices on the ballot from which it was opened."""
    vote_id = request.args.get("vote", type=int)
    if vote_id is None:
        return None
    return _("Back to the vote"), url_for("votes.show", vote_id=vote_id, _anchor="ballot")


def draw_document(
    text: str, paper: Attachment | None, comparisons: Sequence[FileComparison] = (), *, for_author: bool = False
) -> Markup:
    """Draw the document of a text, which is this attachment; nothing for a typed text.

    ``for_author``: also say what of the file readers will not see.
    """
    document = document_of(text)
    if document is None:
        return Markup()
    rendering = paper.rendering if paper else None
    html = render_template(
        "votes/document.html",
        document=document,
        paper=paper,
        pages=rendering.pages if rendering else 0,
        opening=opening_of(rendering) if rendering else None,
        whole=layout_of(rendering) if rendering and for_author else None,
        comparisons=comparisons,
        checklist=CHECKLIST,
    )
    return Markup(html)  # noqa: S704 - a template has escaped it


@bp.app_template_global()
def amended_document(vote: Vote) -> Markup:
    """Draw the document that the vote on an amendment would amend, if the reader may see it."""
    if vote.amends_id is None:
        return Markup()
    motion = get_motion(get_vote(vote.amends_id).motion_id)
    paper = find_main_paper(motion.id, motion.text)
    if paper is None or not may_read_paper(paper):
        return Markup()
    return draw_document(motion.text, paper)


def list_file_comparisons(text: str, motion_id: int) -> list[FileComparison]:
    found = (notation.compared_file(text, motion_id) for notation in signals.notations.all().values())
    return [comparison for comparison in found if comparison]


def motion_document(text: str, motion_id: int | None, *, for_author: bool = False) -> Markup:
    """Draw the document of a motion, after how it differs from the one that it would replace."""
    if motion_id is None or document_of(text) is None:
        return draw_document(text, None)
    comparisons = list_file_comparisons(text, motion_id)
    return draw_document(text, find_main_paper(motion_id, text), comparisons, for_author=for_author)
