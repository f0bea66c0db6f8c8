"""Which standards are in force, and what each clause of them says."""

from datetime import date
from typing import Any

from flask import Response, request
from flask_babel import gettext as _
from flask_login import current_user

from govern.kernel.errors import NotFoundError
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import today_here
from govern.standards import rules
from govern.standards.models import Standard
from govern.standards.queries import find_party, get_by_code, history_of, in_force, list_courses, list_instruments
from govern.standards.routes import bp, words
from govern.standards.routes.matrix import links
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.markdown import as_file
from govern.web.pages import page

EVERYBODY = "all"
"""Shows every clause, whomever it binds."""


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    """The clauses in force on a day, today by default: those that bind the reader's member, or whoever is asked for."""
    day, categories = _day(), list_categories()
    courses = list_courses(day)
    own = actor().member_id
    whom = request.args.get("whom") or (EVERYBODY if own is None else find_party(own).category_code)
    return page(
        "standards/index.html",
        fragment="list",
        day=day,
        today=today_here(),
        whom=whom,
        names=[(each.code, each.name) for each in categories],
        held=in_force(day, courses),
        coming=[each for each in courses if each.is_ahead or (each.is_draft and _drafts(each.standard))],
        may_found=rules.may_found(actor()),
        words=words,
        links=links(),
    )


def _seat(standard: Standard) -> Any:
    """What the reader may act as to draft the standard, whomever they act for now."""
    return next(
        (capacity for capacity in current_user.capacities if capacity.body_id and capacity.body_id == standard.body_id),
        None,
    )


def _drafts(standard: Standard) -> bool:
    return rules.may_draft(actor(), standard) or _seat(standard) is not None


def _day() -> date:
    said = request.args.get("day", "")
    try:
        return date.fromisoformat(said) if said else today_here()
    except ValueError:
        flash_message(_("%(day)s is not a valid date. You see today.", day=said), kind="warn")
        return today_here()


@bp.get("/<string:standard_id>")
@allow(rules.may_read, standard=get_by_code)
def show(standard: Standard) -> Response:
    """The text in force, and every edition; drafts for those who draft."""
    drafts = rules.may_draft(actor(), standard)
    courses = [each for each in list_courses(today_here()) if each.standard.id == standard.id]
    now = in_force(today_here(), courses)
    return page(
        "standards/show.html",
        standard=standard,
        may_draft=drafts,
        seat=_seat(standard),
        courses=[each for each in courses if drafts or each.held or each.is_ahead],
        now=now[0] if now else None,
        words=words,
    )


@bp.get("/<string:standard_id>/text.md")
@allow(rules.may_read, standard=get_by_code)
def text_file(standard: Standard) -> Response:
    """The text in force as a Markdown file, which ``govern import standard`` reads."""
    held = next((each for each in in_force(today_here()) if each.standard.id == standard.id), None)
    if held is None:
        raise NotFoundError
    written = rules.write_standard(standard.title, standard.code, held.edition.label, held.text)
    return as_file(written, f"{standard.code}-{held.edition.label}")


@bp.get("/<string:standard_id>/<string:code>")
@allow(rules.may_read)
def clause(standard_id: str, code: str) -> Response:
    """One clause: its words, why it is there, how it is judged, where it comes from, and what it said before."""
    versions = history_of(standard_id, code)
    if not versions:
        raise NotFoundError
    said = next((each for each in versions if each.holds), versions[-1])
    names = {each.code: each.name for each in list_categories()}
    return page(
        "standards/clause.html",
        versions=versions,
        said=said,
        binds=[names.get(each, each) for each in said.clause.binds],
        instruments=list_instruments(),
        words=words,
    )
