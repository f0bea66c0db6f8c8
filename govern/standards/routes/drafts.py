"""Founding a standard, and drafting its next edition."""

from dataclasses import asdict
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.extensions import db
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.services.cluster.queries import get_department_by_id, list_departments, today_here
from govern.standards.actions import editions as actions
from govern.standards.forms import EditionForm, KindForm, NewStandardForm, ParagraphForm, SourceForm, StandardForm
from govern.standards.models import Edition, Standard
from govern.standards.queries import editions as queries
from govern.standards.queries.editions import Draft, get_by_code, get_draft
from govern.standards.routes import bp, labels
from govern.standards.routes.notation import wording
from govern.standards.rules import blocks as paragraphs
from govern.standards.rules import clauses as rules
from govern.standards.rules.blocks import Block, Kind, read_blocks
from govern.standards.rules.clauses import Level
from govern.standards.rules.reading import free_code
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.routes.votes import to_opening
from govern.voting.votes.rules import figures
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, editing, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_found)
@reads_first
def new() -> Response:
    form = NewStandardForm()
    _offer(form)

    def act() -> Edition:
        read = form.read()
        title = text_value(form.title) or (read.title[:200] if read else "")
        if not title:
            raise InputError(_("Type a name."))
        start_writing()
        code = text_value(form.code).upper() or actions.code_of(title)
        standard = actions.found_standard(actor(), code=code, title=title, **_chosen(form))
        label, text = (read.edition, read.text) if read else ("1.0", "")
        return actions.draft_edition(actor(), standard, label=label, text=text)

    if form.validate_on_submit() and (made := attempt(form, act)):
        return redirect(url_for(".edition", draft_id=made.id), code=303)
    return page("standards/drafts/new.html", form=form)


@bp.route("/<string:standard_id>/edit", methods=["GET", "POST"])
@allow(rules.may_found, standard=get_by_code)
def change(standard: Standard) -> Response:
    reviewers = [str(key) for key in queries.list_reviewer_ids(standard)]
    form = editing(StandardForm, title=standard.title, body=str(standard.body_id or ""), reviewers=reviewers)
    _offer(form)

    def act() -> None:
        actions.change_standard(actor(), standard, title=text_value(form.title), **_chosen(form))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".show", standard_id=standard.code), code=303)
    return page("standards/drafts/change.html", form=form, standard=standard, is_unused=queries.is_unused(standard))


@bp.post("/<string:standard_id>/delete")
@allow(rules.may_found, standard=get_by_code)
def remove(standard: Standard) -> Response:
    run_and_flash(lambda: actions.remove_standard(actor(), standard), _("The standard is deleted."))
    return redirect(url_for(".index"), code=303)


def _offer(form: StandardForm) -> None:
    form.body.choices = [("", _("Only the secretariat")), *((str(each.id), each.name) for each in list_bodies())]
    form.reviewers.offer({str(each.id): each.name for each in list_departments()})


def _chosen(form: StandardForm) -> dict[str, Any]:
    return {
        "body": get_body_by_id(int(form.body.data)) if form.body.data else None,
        "reviewers": [get_department_by_id(int(key)) for key in dict.fromkeys(form.reviewers.data or ())],
    }


@bp.post("/<string:standard_id>/drafts")
@allow(rules.may_draft, standard=get_by_code)
def draft(standard: Standard) -> Response:
    """Go on with the draft there is, or begin a new edition with the text in force, or else the last one moved."""
    courses = [each for each in queries.list_courses(today_here()) if each.standard.id == standard.id]
    begun = next((each.edition.id for each in courses if each.is_draft and each.vote is None), None)
    if begun is None:
        held = queries.in_force(today_here(), courses)
        label = rules.next_code(each.edition.label for each in courses) or "1.0"
        moved = (figures.split(get_motion(each.vote.motion_id).text)[0] for each in reversed(courses) if each.vote)
        begun = actions.draft_edition(actor(), standard, label=label, text=held[0].text if held else next(moved, "")).id
    return redirect(url_for(".edition", draft_id=begun), code=303)


@bp.get("/editions/<int:draft_id>")
@allow(rules.may_draft, draft=get_draft)
def edition(draft: Draft) -> Response:
    """The draft: what is still missing, and every paragraph as heading, clause or explanation."""
    return _shown(draft)


def _guarded(form: EditionForm, draft: Draft) -> EditionForm:
    stored = EditionForm(None, obj=draft.edition)
    whole = "\n\n".join(map(wording().markdown, read_blocks(draft.text)))
    return form.guard([stored.label, stored.from_on, stored.months], {_("Text"): whole})


def _shown(draft: Draft, whole: EditionForm | None = None, source: SourceForm | None = None) -> Response:
    say, text = wording(), draft.text
    blocks, clauses = read_blocks(text), rules.read_clauses(text)
    common, form = rules.common_bases(clauses), whole or source
    if whole is None:
        told = {name: getattr(draft.edition, name) for name in ("label", "from_on", "months")}
        whole = _guarded(EditionForm(None, data=told), draft)
    source = source or SourceForm(None, data=asdict(common[0]) if len(common) == 1 else {})
    source.offer(say.laws)
    unsourced = [each for each in clauses if each.level.is_binding and not each.bases]
    asked = {rules.lacks_source(each) for each in unsourced}
    faults = queries.faults_of(text, draft.standard.code, say.laws, say.courses)
    return page(
        "standards/drafts/show.html",
        form=form,
        whole=whole,
        source=source,
        draft=draft,
        blocks=blocks,
        clauses=clauses,
        common=common,
        unsourced=unsourced,
        faults=[each for each in faults if each not in asked],
        strays=paragraphs.stray_duties(blocks),
        asides=paragraphs.read_asides(text),
        course=draft.motion and queries.find_course(say.courses, draft.motion.id),
        may_add_law=rules.may_found(actor()),
        say=say,
        words=labels,
        **say.changes(draft.edition, text),
    )


@bp.post("/editions/<int:draft_id>")
@allow(rules.may_draft, draft=get_draft)
@reads_first
def revise(draft: Draft) -> Response:
    """Replace the text; one that somebody else changed meanwhile is replaced only when asked again."""
    form = _guarded(EditionForm(), draft)

    def act() -> None:
        read = form.read()
        start_writing()
        db.session.refresh(draft.edition)
        _guarded(form, draft).check_seen()
        given = {name: form[name].data for name in ("label", "from_on", "months")}
        actions.revise_edition(
            actor(), draft.edition, text=read.following(draft.text).text if read else draft.text, **given
        )

    return _saved(draft) if form.validate_on_submit() and accepted(form, act) else _shown(draft, form)


def _saved(draft: Draft, at: int | None = None) -> Response:
    if draft.motion:
        flash_message(_("The text of the motion is changed. If notice was given, give it again."))
    elif at is None:
        flash_message(_("The draft is saved."))
    return redirect(url_for(".edition", draft_id=draft.edition.id, _anchor=None if at is None else f"p{at}"), code=303)


def _find(blocks: tuple[Block, ...], at: int, mark: str) -> int:
    """Return the place of a paragraph that somebody saw, though others may have added some before it."""
    places = [place for place, block in enumerate(blocks) if block.mark == mark]
    if not places:
        raise RuleBrokenError(_("Someone else changed this paragraph. Open the draft again."))
    return min(places, key=lambda place: abs(place - at))


def _free_code(draft: Draft) -> str:
    held = [each for each in queries.list_held(wording().courses) if each.standard.id == draft.standard.id]
    return free_code(
        {each.code for text in (draft.text, *(it.text for it in held)) for each in rules.read_clauses(text)}
    )


@bp.post("/editions/<int:draft_id>/kind")
@allow(rules.may_draft, draft=get_draft)
def set_kind(draft: Draft) -> Response:
    form, blocks = KindForm(), read_blocks(draft.text)
    if not form.validate_on_submit():
        return redirect(url_for(".edition", draft_id=draft.edition.id), code=303)
    place, mark, kind = text_value(form.choice).split()
    at = _find(blocks, int(place), mark)
    block = paragraphs.as_kind(blocks, at, Kind(kind), _free_code(draft))
    actions.write_draft(actor(), draft, [*blocks[:at], block, *blocks[at + 1 :]])
    return _saved(draft, at)


@bp.route("/editions/<int:draft_id>/clause", methods=["GET", "POST"])
@allow(rules.may_draft, draft=get_draft)
def write(draft: Draft) -> Response:
    """The form of the clause ``?code=``, of the paragraph ``?at=`` with ``?mark=``, or of a new one ``?after=``."""
    say, blocks = wording(), read_blocks(draft.text)
    at = _place(blocks)
    blank = rules.Clause(_free_code(draft), Level.MUST, "", bases=rules.common_bases(rules.read_clauses(draft.text)))
    block = paragraphs.clause_block(blank) if at is None else blocks[at]
    form = ParagraphForm.of(block, say.categories, say.laws, sent=request.method == "POST")
    if at is None:
        at = min(max(request.args.get("after", len(blocks), type=int) + 1, 0), len(blocks))
        blocks = (*blocks[:at], block, *blocks[at:])
    form.guard(ParagraphForm.of(block, say.categories, say.laws, sent=False))

    def act() -> None:
        actions.write_draft(actor(), draft, paragraphs.put_block(blocks, at, form.blocks()))

    if form.validate_on_submit() and accepted(form, act):
        return _saved(draft, at)
    return page("standards/drafts/paragraph.html", form=form, passage_form=form, draft=draft, at=at)


def _place(blocks: tuple[Block, ...]) -> int | None:
    if "mark" in request.args:
        return _find(blocks, request.args.get("at", 0, type=int), request.args["mark"])
    if not (code := request.args.get("code")):
        return None
    for at, block in enumerate(blocks):
        if block.clause and block.clause.code == code:
            return at
    raise NotFoundError


@bp.post("/editions/<int:draft_id>/sources")
@allow(rules.may_draft, draft=get_draft)
def add_source(draft: Draft) -> Response:
    form = _source_form()

    def act() -> None:
        if form.basis is None:
            raise InputError(_("Choose how it relates to the law."))
        actions.name_source(actor(), draft, form.basis)

    return _saved(draft) if form.validate_on_submit() and accepted(form, act) else _shown(draft, source=form)


def _source_form() -> SourceForm:
    form = SourceForm()
    form.offer(wording().laws)
    return form


@bp.post("/editions/<int:draft_id>/vote")
@allow(rules.may_draft, draft=get_draft)
def move(draft: Draft) -> Response:
    """Confirm the draft, with the law behind it if that is asked here, and put it to the vote."""
    form = _source_form()

    def act() -> Vote:
        if form.basis:
            actions.name_source(actor(), draft, form.basis)
        return actions.put_to_vote(actor(), draft.standard, draft.edition)

    vote = attempt(form, act) if form.validate_on_submit() else None
    if vote is None:
        return _shown(draft, source=form)
    if actor().is_staff:
        return to_opening(vote)
    flash_message(_("The vote is prepared. The secretariat can now give notice of it."))
    return redirect(url_for(".show", standard_id=draft.standard.code), code=303)
