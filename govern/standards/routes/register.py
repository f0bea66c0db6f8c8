"""Standards in force, and the laws behind them."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from flask import g, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.kernel.texts import fold
from govern.overview.queries.search import Search
from govern.overview.routes.search import Group, Hit, group_of
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import today_here
from govern.services.search.rules import excerpt, words_of
from govern.standards.actions import editions
from govern.standards.forms import ChangeForm, LawForm
from govern.standards.models import Standard
from govern.standards.queries.commitments import find_party
from govern.standards.queries.editions import (
    get_by_code,
    history_of,
    in_force,
    list_changes,
    list_courses,
    list_instruments,
    list_proposed,
    reviews_standards,
)
from govern.standards.routes import bp, labels
from govern.standards.routes.commitments import links
from govern.standards.rules import clauses as rules
from govern.standards.rules.blocks import read_blocks, turned_round
from govern.standards.rules.clauses import Clause
from govern.standards.rules.reading import write_standard
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message
from govern.web.markdown import as_file
from govern.web.pages import page

# --- Which standards are in force, and what each clause of them says.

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
        words=labels,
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
        may_change=rules.may_found(actor()),
        words=labels,
    )


@bp.get("/<string:standard_id>/text.md")
@allow(rules.may_read, standard=get_by_code)
def text_file(standard: Standard) -> Response:
    """The text in force as a Markdown file, which ``govern import standard`` reads."""
    held = next((each for each in in_force(today_here()) if each.standard.id == standard.id), None)
    if held is None:
        raise NotFoundError
    written = write_standard(standard.title, standard.code, held.edition.label, held.text)
    return as_file(written, f"{standard.code}-{held.edition.label}")


@bp.get("/<string:standard_id>/<string:code>")
@allow(rules.may_read)
def clause(standard_id: str, code: str) -> Response:
    """One clause: its words, why it is there, how it is judged, where it comes from, and what it said before."""
    courses = [each for each in list_courses(today_here()) if each.standard.code == standard_id]
    versions = history_of(courses, code)
    if not versions:
        raise NotFoundError
    said = next((each for each in versions if each.holds), versions[-1])
    names = {each.code: each.name for each in list_categories()}
    return page(
        "standards/clause.html",
        versions=versions,
        said=said,
        asked=code,
        proposed=list_proposed(courses, said.clause),
        is_turned=said.clause in turned_round(read_blocks(said.held.text)),
        binds=[names.get(each, each) for each in said.clause.binds],
        instruments=list_instruments(),
        words=labels,
    )


# --- The laws that duties come from, and their changes.


@bp.get("/laws")
@allow(rules.may_read)
def laws() -> Response:
    """Every law that clauses name, and what changes in them."""
    return page(
        "standards/laws.html",
        laws=list_instruments(),
        changes=_changes(),
        words=labels,
        may_add=rules.may_found(actor()),
        may_record=rules.may_record_change(actor()) and _reviews(),
    )


@bp.route("/laws/new", methods=["GET", "POST"])
@allow(rules.may_found)
def new_law() -> Response:
    form = LawForm()
    form.level.choices = [(key.value, name) for key, name in labels.REACHES.items()]
    if form.validate_on_submit():
        given: dict[str, Any] = {name: form[name].data or "" for name in ("code", "title", "level", "link")}
        if attempt(form, lambda: editions.add_instrument(actor(), **given)):
            return redirect(url_for(".laws"), code=303)
    return page("standards/drafts/form.html", form=form, title=_("New law"), back=url_for(".laws"))


@bp.route("/laws/change", methods=["GET", "POST"])
@allow(rules.may_record_change)
def change_law() -> Response:
    if not _reviews():
        raise NotAllowedError(_("Your department reviews no standard. Inform the secretariat of the change."))
    form, known = ChangeForm(), list_instruments()
    form.instrument.choices = [("", ""), *((code, f"{code}, {law.title}") for code, law in known.items())]
    if form.validate_on_submit():
        given: dict[str, Any] = {name: form[name].data or "" for name in ("article", "from_on", "note")}
        if attempt(form, lambda: editions.record_change(actor(), known[form.instrument.data], **given)):
            return redirect(url_for(".laws"), code=303)
    return page("standards/drafts/form.html", form=form, title=_("A law changes"), back=url_for(".laws"))


def _reviews() -> bool:
    """Whether the reader's department reviews a standard; the secretariat looks after all of them."""
    return actor().is_staff or reviews_standards(actor().department_id)


def _changes() -> Sequence[Row[*tuple[Any, ...]]]:
    """Read once for a page, however many clauses it shows."""
    if "law_changes" not in g:
        g.law_changes = list_changes()
    found: Sequence[Row[*tuple[Any, ...]]] = g.law_changes
    return found


@bp.app_template_global()
def list_law_changes(clause: Clause) -> list[Row[*tuple[Any, ...]]]:
    return [each for each in _changes() if rules.comes_from(clause, each[0])]


def find_clauses(_reader: Actor, asked: Search) -> Group:
    """Whoever may search may read the standards."""
    words, hits = words_of(asked.words), []
    for held in in_force(today_here()) if words else ():
        for clause in held.clauses if asked.year in {None, held.adopted_on.year} else ():
            said = fold(f"{clause.code} {clause.words}")
            if all(word in said for word in words):
                href = url_for("standards.clause", standard_id=held.standard.code, code=clause.code)
                hits.append(
                    Hit(f"{clause.code} · {held.standard.title}", href, excerpt(clause.words, words), "badge-check")
                )
    return group_of(asked, "clause", _("Clauses"), hits)
