"""The one PDF that a liaison hands on: the department's amounts, the text of the motion, and its documents."""

from contextlib import closing
from typing import Any

from flask import make_response
from flask_babel import gettext
from werkzeug.wrappers import Response

from govern.config import address
from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel.errors import NotAllowedError
from govern.kernel.texts import as_file_name
from govern.kernel.writing import MEGABYTE
from govern.reviews.queries.reviews import ReviewLine, lines_of
from govern.reviews.queries.wording import say_silence
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.reviews import check_papers
from govern.reviews.rules.access import may_see_decided_text
from govern.reviews.rules.clock import OPEN
from govern.reviews.rules.letters import LETTER_PLACE
from govern.services.attachments.queries import PackPaper, papers_of, prepare_paper
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here, translated_for
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send
from govern.services.files.rules.uploads import PDF
from govern.services.notifications.rules.mail import Enclosure
from govern.services.viewer.rules.renderer import Renderer
from govern.voting.votes.queries.briefs import read_brief_key
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail
from govern.voting.votes.routes.labels import tag_of
from govern.voting.votes.routes.main_document import list_file_comparisons
from govern.voting.votes.routes.printed_document import for_pdf, for_printing
from govern.voting.votes.rules.access import may_see_vote
from govern.web.access import actor, allow
from govern.web.pdf import Attachment, Document, PdfMissingError, render, render_document, render_print
lazy from govern.services.viewer.rules.merging import join_at_end

TEMPLATE = "reviews/brief.html"
LARGEST_ENCLOSED = 5 * MEGABYTE
"""Many mail servers of public bodies refuse more. The email links to the file in any case."""


@bp.get("/votes/<int:vote_id>/departments/<int:department_id>/pdf")
@allow(may_see_decided_text, vote=get_any_vote_detail, department=get_department_by_id)
def brief(vote: VoteDetail, department: Department) -> Response:
    if not may_see_vote(actor(), vote):
        raise NotAllowedError(gettext("You cannot open this text at the moment. Ask the secretariat."))
    check_papers(vote.vote)
    try:
        return send(_file_name(vote), PDF, make_brief(vote, department), inline=True)
    except PdfMissingError:
        notice = gettext("This server cannot create PDF files. Print this page instead.")
        named = [PackPaper(paper, None) for paper in papers_of("motion", vote.motion.id)]
        printed = for_printing(find_main_paper(vote.motion.id, vote.text))
        html = render_print(TEMPLATE, notice=notice, papers=named, printed=printed, **_context(vote, department))
        return make_response(html)


def make_brief(vote: VoteDetail, department: Department) -> bytes:
    """Make the PDF. A document that cannot be shown as pages, such as a spreadsheet, travels inside it as a file."""
    papers = []
    inside = {}
    bytes_left = MOST_AT_ONCE
    with closing(Renderer()) as renderer:
        for paper in papers_of("motion", vote.motion.id):
            joined = prepare_paper(paper, renderer, bytes_left)
            papers.append(PackPaper(paper, joined))
            if joined is not None:
                bytes_left -= joined.size
            elif paper.file_id is not None and paper.size <= bytes_left:
                inside[paper.id] = Attachment(
                    paper.name, content_of(get_file(paper.file_id)), paper.title, "Supplement"
                )
                bytes_left -= paper.size
    # A PDF is among the joined papers. A Word file is printed as voters saw it, and travels inside too.
    main = find_main_paper(vote.motion.id, vote.text)
    printed = for_pdf(main) if main and main.media_type != PDF else None
    html = render_document(TEMPLATE, papers=papers, inside=inside, printed=printed, **_context(vote, department))
    frame = render(Document(html, list(inside.values())))
    if not any(paper.joined for paper in papers):
        return frame
    return join_at_end(frame, [paper.joined for paper in papers])


def _context(vote: VoteDetail, department: Department) -> dict[str, Any]:
    cluster = get_cluster()
    with translated_for():
        state = _name_state(vote)
    return {
        "language": cluster.locale,
        "currency": cluster.currency,
        "sender": letterhead_on(today_here()),
        "address": address,
        "vote": vote,
        "comparisons": list_file_comparisons(vote.text, vote.motion.id),
        "today": today_here(),
        "state": state,
        "waiting": _list_waiting(vote, department),
        "say_silence": say_silence,
        "answer_to": cluster.help_email,
        "department": department,
        "subjects": [subject for subject in subjects_of(vote.motion.id) if department.id in subject.shares],
    }


def _list_waiting(vote: VoteDetail, department: Department) -> list[ReviewLine]:
    lines = lines_of(vote.decision.id) if vote.decision else []
    return [line for line in lines if line.review.department_id == department.id and line.state in OPEN]


def _name_state(vote: VoteDetail) -> str:
    """Say whether the text is a proposal, adopted or annulled, because the file is read without its email."""
    if vote.decision is None and vote.vote.withdrawn_at is None:
        return str(gettext("Not decided yet"))
    _tone, word, _icon = tag_of(vote.vote, vote.decision.outcome if vote.decision else None)
    return str(word)


def _file_name(vote: VoteDetail) -> str:
    return f"{as_file_name(vote.motion.title)}.pdf"


def enclose_brief(key: int, _to: str) -> Enclosure | None:
    vote_id, department_id = read_brief_key(key)
    vote = get_any_vote_detail(vote_id)
    # A motion can be closed to the departments while the request for their comments waits.
    if vote.confidential:
        return None
    content = make_brief(vote, get_department_by_id(department_id))
    if len(content) > LARGEST_ENCLOSED:
        return None
    return Enclosure(_file_name(vote), PDF, content)


def enclose_file_of_reply(letter_id: int, _to: str) -> Enclosure | None:
    for paper in papers_of(LETTER_PLACE, letter_id):
        if paper.file_id is not None and paper.size <= LARGEST_ENCLOSED:
            return Enclosure(paper.name, paper.media_type, content_of(get_file(paper.file_id)))
    return None
