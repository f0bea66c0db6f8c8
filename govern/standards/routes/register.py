"""Standards in force, the drafts of their next editions, and the laws behind them."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from flask import Response, g, redirect, request, url_for
from flask.blueprints import BlueprintSetupState
from flask_babel import gettext as _
from flask_login import current_user
from sqlalchemy import Row
from werkzeug.wrappers import Response as Redirect

from govern.database import start_writing
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import list_departments, today_here
from govern.standards.actions import editions
from govern.standards.actions import editions as actions
from govern.standards.forms import ChangeForm, ClauseForm, EditionForm, LawForm, SourceForm, StandardForm
from govern.standards.models import Instrument, Standard
from govern.standards.queries.commitments import find_party
from govern.standards.queries.editions import (
    Draft,
    faults_of,
    get_by_code,
    get_draft,
    history_of,
    in_force,
    list_changes,
    list_courses,
    list_instruments,
    reviews_standards,
)
from govern.standards.routes import bp, labels
from govern.standards.routes.commitments import links
from govern.standards.rules import clauses as rules
from govern.standards.rules.reading import write_standard
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message
from govern.web.markdown import as_file
from govern.web.pages import page
from govern.web.transaction import reads_first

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
        words=labels,
    )


# --- Founding a standard, and drafting its next edition.


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_found)
def new() -> Response | Redirect:
    """Add a standard that has no text yet."""
    form, departments = StandardForm(), {str(each.id): each for each in list_departments()}
    form.body.choices = [("", _("Only the secretariat")), *((str(each.id), each.name) for each in list_bodies())]
    form.reviewers.offer({key: each.name for key, each in departments.items()})
    if form.validate_on_submit():
        given = {"code": (form.code.data or "").strip().upper(), "title": form.title.data or ""}
        body = get_body_by_id(int(form.body.data)) if form.body.data else None
        reviewers = [departments[key] for key in form.reviewers.data or ()]
        made = attempt(form, lambda: actions.found_standard(actor(), **given, body=body, reviewers=reviewers))
        if made:
            begun: Redirect = draft(standard_id=made.code)
            return begun
    return page("standards/drafts/form.html", form=form, title=_("New standard"), back=url_for(".index"))


@bp.post("/<string:standard_id>/drafts")
@allow(rules.may_draft, standard=get_by_code)
def draft(standard: Standard) -> Redirect:
    """Go on with the draft there is, or begin a new edition with the text in force."""
    courses = [each for each in list_courses(today_here()) if each.standard.id == standard.id]
    begun = next((each.edition.id for each in courses if each.is_draft and each.vote is None), None)
    if begun is not None:
        return redirect(url_for(".edition", draft_id=begun), code=303)
    held = in_force(today_here(), courses)
    label = rules.next_code(each.edition.label for each in courses) or "1.0"
    edition = actions.draft_edition(actor(), standard, label=label, text=held[0].text if held else "")
    return redirect(url_for(".edition", draft_id=edition.id), code=303)


@bp.get("/editions/<int:draft_id>")
@allow(rules.may_draft, draft=get_draft)
def edition(draft: Draft) -> Response:
    """The draft: what is still missing, its clauses, and its whole text."""
    return _shown(draft)


def _whole(draft: Draft) -> EditionForm:
    form = EditionForm(None, obj=draft.edition)
    return form.guard(form)


def _shown(draft: Draft, form: EditionForm | None = None, source: SourceForm | None = None) -> Response:
    edition, instruments = draft.edition, list_instruments()
    clauses, whole = rules.read_clauses(edition.text), form or _whole(draft)
    none = [_("No clause was found. Write MUST, SHOULD or MAY in capital letters in each clause.")]
    return page(
        "standards/drafts/show.html",
        form=form or source,
        whole=whole,
        source=_offer(source or SourceForm(None), draft, instruments),
        draft=draft,
        clauses=clauses,
        faults=faults_of(edition.text, draft.standard.code, instruments) if clauses else none,
    )


def _offer(form: SourceForm, draft: Draft, instruments: Mapping[str, Instrument]) -> SourceForm:
    clauses = rules.read_clauses(draft.edition.text)
    form.codes.offer({each.code: f"{each.code} {each.words:.80}" for each in clauses})
    form.relation.choices = [(key.value, f"{key}: {told}") for key, told in labels.RELATIONS.items()]
    if request.method == "GET":
        form.codes.data = [each.code for each in clauses if not each.bases]
    form.instrument.choices = [("", ""), *((code, f"{code}, {each.title}") for code, each in instruments.items())]
    return form


@bp.post("/editions/<int:draft_id>")
@allow(rules.may_draft, draft=get_draft)
@reads_first
def revise(draft: Draft) -> Response | Redirect:
    """Save the whole text; one that somebody else changed meanwhile is replaced only when asked again."""
    form = EditionForm().guard(_whole(draft))
    if form.validate_on_submit():
        attempt(form, lambda: _revise(draft, form))
    return _shown(draft, form) if form.errors else _saved(draft)


def _revise(draft: Draft, form: EditionForm) -> None:
    text, given = form.written(), {name: form[name].data for name in ("label", "from_on", "months")}
    start_writing()
    form.guard(_whole(draft)).check_seen()
    actions.revise_edition(actor(), draft.edition, text=text, **given)


def _saved(draft: Draft) -> Redirect:
    flash_message(_("The draft is saved."))
    return redirect(url_for(".edition", draft_id=draft.edition.id), code=303)


@bp.route("/editions/<int:draft_id>/clause", methods=["GET", "POST"])
@allow(rules.may_draft, draft=get_draft)
def write(draft: Draft) -> Response | Redirect:
    """The form of one clause, ``?code=`` or a new one."""
    code, clauses = request.args.get("code", ""), rules.read_clauses(draft.edition.text)
    there = next((each for each in clauses if each.code == code), None)
    stored = ClauseForm(formdata=None)
    if there:
        stored.show(there)
    form = (ClauseForm() if request.method == "POST" else stored).guard(stored)
    form.binds.offer({each.code: each.name for each in list_categories()})
    if form.validate_on_submit():
        section, key = (there.section, code) if there else ("", "")
        save = partial(actions.write_clauses, actor(), draft.edition)
        if accepted(form, lambda: save({key: form.clause(section)})):
            return _saved(draft)
    elif request.method == "GET" and not there:
        form.code.data = rules.next_code(each.code for each in clauses)
    back = url_for(".edition", draft_id=draft.edition.id)
    return page("standards/drafts/form.html", form=form, title=code or _("New clause"), back=back)


@bp.post("/editions/<int:draft_id>/sources")
@allow(rules.may_draft, draft=get_draft)
def add_source(draft: Draft) -> Response | Redirect:
    """Name one source for several clauses at once."""
    form = _offer(SourceForm(), draft, list_instruments())
    if form.validate_on_submit():
        ticked = [each for each in rules.read_clauses(draft.edition.text) if each.code in (form.codes.data or ())]
        written = {each.code: replace(each, bases=(*each.bases, form.basis)) for each in ticked}
        attempt(form, lambda: actions.write_clauses(actor(), draft.edition, written))
    return _shown(draft, source=form) if form.errors else _saved(draft)


@bp.post("/editions/<int:draft_id>/vote")
@allow(rules.may_draft, draft=get_draft)
def move(draft: Draft) -> Redirect:
    """Put the draft to the vote: from now on it is a motion like any other."""
    vote = actions.put_to_vote(actor(), draft.standard, draft.edition)
    flash_message(_("The vote is prepared. The secretariat can now give notice of it."))
    if actor().is_staff:
        return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    return redirect(url_for(".show", standard_id=draft.standard.code), code=303)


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
def new_law() -> Response | Redirect:
    """Add a law."""
    form = LawForm()
    form.level.choices = [(key.value, name) for key, name in labels.REACHES.items()]
    if form.validate_on_submit():
        given: dict[str, Any] = {name: form[name].data or "" for name in ("code", "title", "level", "link")}
        if attempt(form, lambda: editions.add_instrument(actor(), **given)):
            return redirect(url_for(".laws"), code=303)
    return page("standards/drafts/form.html", form=form, title=_("New law"), back=url_for(".laws"))


@bp.route("/laws/change", methods=["GET", "POST"])
@allow(rules.may_record_change)
def change_law() -> Response | Redirect:
    """Record that an article will say something else."""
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


@bp.record_once
def mark_clauses(state: BlueprintSetupState) -> None:
    """Let every page that shows a clause say that its law changes (ui.law_changes)."""
    asked: Any = state.app.jinja_env.globals["areas"]
    asked.law_changes = lambda clause: [each for each in _changes() if rules.comes_from(clause, each[0])]
