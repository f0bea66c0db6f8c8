"""Founding a standard, and drafting its next edition."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.database import start_writing
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import list_departments, today_here
from govern.standards import rules
from govern.standards.actions import editions as actions
from govern.standards.forms import ClauseForm, EditionForm, SourceForm, StandardForm
from govern.standards.models import Instrument, Standard
from govern.standards.queries import Draft, faults_of, get_by_code, get_draft, in_force, list_courses, list_instruments
from govern.standards.routes import bp, words
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message
from govern.web.pages import page
from govern.web.transaction import reads_first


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
    form.relation.choices = [(key.value, f"{key}: {told}") for key, told in words.RELATIONS.items()]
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
