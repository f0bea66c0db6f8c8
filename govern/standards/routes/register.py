"""Which standards are in force, and what each of their clauses says."""

from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.people.members.queries.categories import list_categories
from govern.reviews.queries.letters import list_reservations
from govern.reviews.routes.reservations import show_reservations
from govern.services.cluster.queries import today_here
from govern.standards.models import Standard
from govern.standards.queries.commitments import find_party
from govern.standards.queries.documents import find_edition_paper, list_annexes
from govern.standards.queries.editions import get_by_code, in_force, list_courses, list_stranded, list_suspended
from govern.standards.queries.history import history_of, list_proposed
from govern.standards.queries.laws import list_instruments
from govern.standards.routes import labels
from govern.standards.routes.blueprint import bp
from govern.standards.routes.notation import Wording
from govern.standards.routes.tabs import list_tabs
from govern.standards.rules.access import may_draft_standard, may_manage_standards, may_read_standards
from govern.standards.rules.blocks import read_blocks
from govern.standards.rules.faults import turned_round
from govern.standards.rules.reading import write_standard
from govern.standards.rules.revision_notes import without_notes
from govern.web.access import actor, allow, any_role
from govern.web.forms import flash_message
from govern.web.markdown import as_file
from govern.web.pages import page

EVERYBODY = "all"
"""Shows every clause, whomever it binds."""


@bp.get("/")
@allow(may_read_standards)
def index() -> Response:
    """List the clauses in force on a day. By default that is today, and those that bind the reader's member."""
    day = _chosen_day()
    categories = list_categories()
    courses = list_courses(day)
    whom = request.args.get("whom")
    if not whom:
        member_id = actor().member_id
        whom = EVERYBODY
        if member_id is not None:
            whom = find_party(member_id).category_code
    editions = in_force(day, courses)
    coming = [course for course in courses if course.is_ahead or (course.is_draft and _can_draft(course.standard))]
    coming += list_suspended(courses)
    coming += [course for course in list_stranded(courses) if _can_draft(course.standard)]
    return page(
        "standards/index.html",
        day=day,
        today=today_here(),
        whom=whom,
        names=[(category.code, category.name) for category in categories],
        editions=editions,
        coming=coming,
        may_found=may_manage_standards(actor()),
        standard_labels=labels,
        tabs=list_tabs(editions if day == today_here() else in_force(today_here())),
    )


def _can_draft(standard: Standard) -> bool:
    return any_role(may_draft_standard, standard)


def _chosen_day() -> date:
    typed = request.args.get("day", "")
    try:
        return date.fromisoformat(typed) if typed else today_here()
    except ValueError:
        flash_message(_("%(day)s is not a valid date, so today's date has been used instead.", day=typed), kind="warn")
        return today_here()


@bp.get("/<string:standard_id>")
@allow(may_read_standards, standard=get_by_code)
def show(standard: Standard) -> Response:
    """Show the text in force and every edition of a standard. Only those who draft it see its drafts."""
    drafts = may_draft_standard(actor(), standard)
    courses = [course for course in list_courses(today_here()) if course.standard.id == standard.id]
    now = in_force(today_here(), courses)
    shown = list(now) + [course.adoptions[-1] for course in list_suspended(courses)]
    numbers = {adopted.number for adopted in shown}
    numbers |= {course.decision.number for course in courses if course.decision and course.is_ahead}
    return page(
        "standards/show.html",
        reservations=show_reservations(list_reservations(numbers)),
        standard=standard,
        may_draft=drafts,
        courses=[course for course in courses if drafts or course.adoptions or course.is_ahead],
        now=now[0] if now else None,
        paper=find_edition_paper(now[0].edition, now[0].text) if now else None,
        annexes=list_annexes(now[0]) if now else (),
        latest=courses[-1] if courses else None,
        is_stranded=bool(list_stranded(courses)),
        may_change=may_manage_standards(actor()),
        standard_labels=labels,
    )


@bp.get("/<string:standard_id>/text.md")
@allow(may_read_standards, standard=get_by_code)
def text_file(standard: Standard) -> Response:
    """Send the text in force as a Markdown file, which ``govern import standard`` reads."""
    adopted = next((adopted for adopted in in_force(today_here()) if adopted.standard.id == standard.id), None)
    if adopted is None:
        raise NotFoundError
    if paper := find_edition_paper(adopted.edition, adopted.text):
        # Its clauses alone would pass for the standard.
        return redirect(url_for("attachments.read", paper_id=paper.id))
    written = write_standard(standard.title, standard.code, adopted.edition.label, without_notes(adopted.text))
    return as_file(written, f"{standard.code}-{adopted.edition.label}")


@bp.get("/<string:standard_id>/<string:code>")
@allow(may_read_standards)
def clause(standard_id: str, code: str) -> Response:
    """Show a clause: its words, why it is there, how it is judged, where it comes from, and what it said before."""
    courses = [course for course in list_courses(today_here()) if course.standard.code == standard_id]
    versions = history_of(courses, code)
    if not versions:
        raise NotFoundError
    # A clause that is not in force today is shown in its latest version.
    version = next((version for version in versions if version.holds), versions[-1])
    wording = Wording()
    return page(
        "standards/clause.html",
        versions=versions,
        version=version,
        asked=code,
        clause_wording=wording,
        proposed=list_proposed(courses, version.clause),
        is_turned=version.clause in turned_round(read_blocks(version.adopted.text)),
        binds=wording.category_names(version.clause.binds),
        partners=wording.partners(version.clause),
        instruments=list_instruments(),
        standard_labels=labels,
    )
