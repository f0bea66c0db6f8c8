"""Drafting the next edition of a standard, paragraph by paragraph, and putting it to the vote."""

from collections.abc import Sequence
from functools import partial

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.extensions import db
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import pgettext
from govern.people.bodies.queries import get_body_by_id
from govern.services.cluster.queries import list_departments, today_here
from govern.services.deletions.routes import deletion_page
from govern.standards.actions.adoption import take_back_vote
from govern.standards.actions.documents import NewDocument, bring_document
from govern.standards.actions.editions import check_ready, draft_edition, put_to_vote, update_reviewers
from govern.standards.actions.files import copy_file
from govern.standards.actions.revising import bring_text, discard_revision, set_number_and_start, write_draft
from govern.standards.actions.standards import change_standard, delete_edition, deletion_of_edition, name_standard
from govern.standards.forms.editions import EditionForm
from govern.standards.forms.paragraphs import ParagraphForm
from govern.standards.forms.preview import PreviewForm
from govern.standards.forms.revision import read_decisions
from govern.standards.models import Standard
from govern.standards.queries.documents import find_edition_paper
from govern.standards.queries.editions import (
    Course,
    Draft,
    get_by_code,
    get_draft,
    get_draft_to_show,
    is_free_label,
    list_adopted,
    list_courses,
    list_reviewer_ids,
    list_stranded,
)
from govern.standards.routes.blueprint import bp
from govern.standards.routes.draft_page import (
    asks_name,
    choices_of,
    draft_page,
    find_default_source,
    guarded,
    taken_codes,
)
from govern.standards.routes.notation import wording
from govern.standards.rules.access import may_draft_standard, may_manage_standards
from govern.standards.rules.blocks import Block, clause_block, put_block, read_blocks, with_source
from govern.standards.rules.choices import list_questions, resolve, settle
from govern.standards.rules.clauses import Clause, common_bases, read_clauses
from govern.standards.rules.codes import free_code, next_label
from govern.standards.rules.faults import insist
from govern.standards.rules.levels import Level
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.voting.votes.actions.proposals import copy_to_correct
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import get_motion, get_vote_detail
from govern.voting.votes.routes.drafting import to_notice_or_opening
from govern.voting.votes.rules import figures
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message, run_and_flash, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.post("/<string:standard_id>/drafts")
@allow(may_draft_standard, standard=get_by_code)
def draft(standard: Standard) -> Response:
    """Go on with the draft of the standard, take up an edition that was given up, or else begin a new edition."""
    courses = [course for course in list_courses(today_here()) if course.standard.id == standard.id]
    for course in courses:
        if course.is_draft and course.vote is None:
            return redirect(url_for(".edition", draft_id=course.edition.id), code=303)
    latest = courses[-1] if courses else None
    if latest and latest.vote and may_manage_standards(actor()):
        if latest.is_given_up and ("again" in request.form or list_stranded(courses)):
            copy_to_correct(actor(), get_vote_detail(latest.vote.id))
            return redirect(url_for(".edition", draft_id=latest.edition.id), code=303)
        # The button was pressed twice, and the first press has taken it up.
        if latest.is_editable and "again" in request.form:
            return redirect(url_for(".edition", draft_id=latest.edition.id), code=303)
    label = next_label([course.edition.label for course in courses])
    begun = draft_edition(actor(), standard, label=label, text=_text_to_begin_with(courses))
    for course in courses:
        copy_file(actor(), begun, find_edition_paper(course.edition, begun.text))
    return redirect(url_for(".edition", draft_id=begun.id), code=303)


def _text_to_begin_with(courses: Sequence[Course]) -> str:
    """Return the text for a standard's next edition: the one that it would replace, else the last one moved."""
    standing = [adopted for adopted in list_adopted(courses) if adopted.until is None and not adopted.ended]
    if standing:
        return max(standing, key=lambda adopted: (adopted.adopted_on, adopted.edition.id)).text
    for course in reversed(courses):
        if course.vote:
            return figures.split(get_motion(course.vote.motion_id).text).words
    return ""


@bp.get("/editions/<int:draft_id>")
@allow(may_draft_standard, draft=get_draft_to_show)
def edition(draft: Draft) -> Response:
    """Show a draft: what is still missing, and every paragraph as a heading, clause or explanation."""
    if draft.is_fixed:
        return redirect(url_for(".show", standard_id=draft.standard.code), code=303)
    if draft.courses is not None:
        wording().courses = list(draft.courses)
    return draft_page(draft)


@bp.post("/editions/<int:draft_id>")
@allow(may_draft_standard, draft=get_draft)
@reads_first
def revise(draft: Draft) -> Response:
    """Replace the text of a draft. One that somebody else has changed meanwhile is replaced only when asked again."""
    form = guarded(EditionForm(), draft)
    text_before = draft.text

    def act() -> None:
        reading = form.read(draft.text)
        start_writing()
        # The file was read without the lock, so the draft may have changed since the form was checked.
        db.session.expire_all()
        get_draft(draft.edition.id)  # refuses if its vote has opened meanwhile
        guarded(form, draft).check_seen()
        values = {name: form[name].data for name in ("label", "from_on", "months")}
        if reading and values["label"] == draft.edition.label:
            values["label"] = _propose_label(draft, reading.stated_edition)
        set_number_and_start(actor(), draft, **values)
        if isinstance(reading, NewDocument):
            bring_document(actor(), draft, reading)
        elif reading:
            bring_text(actor(), draft, reading)

    if form.validate_on_submit() and accepted(form, act):
        return redirect_to_draft(draft, is_replaced=draft.text != text_before)
    return draft_page(draft, form)


def _propose_label(draft: Draft, stated: str) -> str:
    """Return the number that the file gives itself, unless that is taken or the edition is a motion already."""
    if draft.motion is None and is_free_label(draft.standard.id, stated):
        return stated
    return draft.edition.label


@bp.post("/editions/<int:draft_id>/discard")
@allow(may_draft_standard, draft=get_draft)
def discard(draft: Draft) -> Response:
    run_and_flash(lambda: discard_revision(actor(), draft), _("Revised text deleted"))
    return redirect(_url_of(draft, None), code=303)


def redirect_to_draft(draft: Draft, at: int | None = None, *, is_replaced: bool = False) -> Response:
    """Return to the draft after saving it, at the paragraph with index ``at`` if one was edited."""
    if draft.motion:
        # The top of the page says whether it waits to be confirmed, or needs notice again.
        at = None
    if at is None and not draft.is_waiting:
        flash_message(_("The draft has been saved."))
    if is_replaced:
        return redirect(url_for(".edition", draft_id=draft.edition.id, replaced="y"), code=303)
    return redirect(_url_of(draft, at), code=303)


def _url_of(draft: Draft, at: int | None) -> str:
    """Return the URL of a draft, or of its paragraph with index ``at``."""
    if at is None:
        return url_for(".edition", draft_id=draft.edition.id)
    return url_for(".edition", draft_id=draft.edition.id, _anchor=f"p{at}")


def _find_paragraph(blocks: tuple[Block, ...], at: int, mark: str) -> int:
    """Return the place of a paragraph that somebody saw, though others may have added some before it."""
    places = [place for place, block in enumerate(blocks) if block.mark == mark]
    if not places:
        raise RuleBrokenError(_("Somebody else has changed this paragraph. Open the draft again."))
    return min(places, key=lambda place: abs(place - at))


def _free_code(draft: Draft) -> str:
    return free_code(taken_codes(draft))


def _save_preview(
    draft: Draft, form: PreviewForm, blocks: Sequence[Block], *, confirm: bool, for_vote: bool = False
) -> None:
    """Store the paragraphs, with the name and source that the preview sent."""
    blocks = take_name_and_source(draft, form, blocks, confirm=confirm, for_vote=for_vote)
    _take_reviewers(draft)
    decisions = read_decisions(blocks, confirmed=confirm)
    write_draft(actor(), draft, blocks, decisions)


def save_choices(draft: Draft) -> None:
    """Store what was chosen on the page of a draft, if that was sent, without confirming anything."""
    form = _source_form()
    if form.shown.data and form.validate():
        _save_preview(draft, form, read_answers(draft, form), confirm=False)


def _take_reviewers(draft: Draft) -> None:
    """Store the departments that are ticked, if the page had their boxes. Browsers send nothing for an empty one."""
    if "asks_reviewers" not in request.form or not may_manage_standards(actor()) or draft.motion:
        return
    standard = draft.standard
    ticked = set(request.form.getlist("reviewers", type=int))
    reviewers = [department for department in list_departments() if department.id in ticked]
    if {department.id for department in reviewers} != set(list_reviewer_ids(standard)):
        body = get_body_by_id(standard.body_id) if standard.body_id else None
        change_standard(actor(), standard, title=standard.title, body=body, reviewers=reviewers)
        update_reviewers(actor(), standard)


def take_name_and_source(
    draft: Draft, form: PreviewForm, blocks: Sequence[Block], *, confirm: bool, for_vote: bool = False
) -> Sequence[Block]:
    """Name the standard as the preview says, and return the paragraphs with its source. ``confirm`` checks any name."""
    is_renamed = text_value(form.title) != draft.standard.title
    if asks_name(draft) and (confirm or is_renamed):
        name_standard(actor(), draft.standard, text_value(form.title))
    # The form comes filled with the common source, which a press on one paragraph must not hand to others.
    common = common_bases([block.point for block in blocks if block.point])
    is_named = confirm or (form.basis,) != common
    if not common and form.basis == find_default_source():
        # The default is stored only for a vote. A text that was adopted on paper must not be made to name a source.
        is_named = for_vote or draft.motion is not None
    if form.basis and is_named:
        blocks = with_source(blocks, form.basis)
    return blocks


def read_answers(draft: Draft, form: PreviewForm) -> list[Block]:
    """Return the paragraphs of a draft as its page sent them. Only what was shown can be confirmed."""
    if not form.is_for(draft.text):
        raise RuleBrokenError(_("Somebody else has changed this draft. Check your answers and submit them again."))
    offered = choices_of(draft)
    choices = form.apply_to(offered, wording().categories)
    if any(choices[place] != offered[place] for place in list_questions(choices)):
        raise InputError(_("If you choose “Several categories”, tick at least one category."))
    shown = read_blocks(draft.text)
    blocks = settle(shown, resolve(choices), levels=form.read_levels(shown), taken=taken_codes(draft))
    return insist(blocks, text_value(form.insisted).split())


@bp.post("/editions/<int:draft_id>/kind")
@allow(may_draft_standard, draft=get_draft)
def set_kind(draft: Draft) -> Response:
    """Save the choices on the page, and go on to add a law or to edit one paragraph."""
    form = _source_form()
    adds_law = "new_law" in request.form
    if adds_law:
        # The source cannot be complete while its law is missing.
        for field in (form.relation, form.instrument, form.reason):
            field.data = ""
    if not form.validate_on_submit():
        return draft_page(draft, source=form)
    shown = read_blocks(draft.text)
    at = None
    if not adds_law:
        place, _space, mark = text_value(form.choice).partition(" ")
        at = _find_paragraph(shown, int(place or 0), mark)
    if not accepted(form, lambda: _save_preview(draft, form, read_answers(draft, form), confirm=False)):
        return draft_page(draft, source=form)
    if at is None:
        return redirect(url_for(".new_law"), code=303)
    return _redirect_to_editor(draft, shown[at].text, at)


def _redirect_to_editor(draft: Draft, words: str, at: int) -> Response:
    """Lead to the form of the paragraph with these words, which the answers just saved may have moved from ``at``."""
    blocks = read_blocks(draft.text)
    places = [place for place, block in enumerate(blocks) if block.text == words]
    if not places:
        return redirect_to_draft(draft, at)
    place = min(places, key=lambda place: abs(place - at))
    return redirect(url_for(".write", draft_id=draft.edition.id, at=place, mark=blocks[place].mark), code=303)


@bp.route("/editions/<int:draft_id>/clause", methods=["GET", "POST"])
@allow(may_draft_standard, draft=get_draft)
def write(draft: Draft) -> Response:
    """Edit the clause ``?code=`` or the paragraph ``?at=`` with ``?mark=``, or add a clause ``?after=`` a paragraph."""
    clause_wording = wording()
    blocks = read_blocks(draft.text)
    at = _chosen_paragraph(blocks)
    if at is None:
        # An empty clause is put in its place, and then edited like any other.
        after = request.args.get("after", len(blocks), type=int)
        at = min(max(after + 1, 0), len(blocks))
        empty = Clause(_free_code(draft), Level.AS_WORDED, "", bases=common_bases(read_clauses(draft.text)))
        blocks = (*blocks[:at], clause_block(empty), *blocks[at:])
    build_form = partial(ParagraphForm.of, blocks[at], clause_wording.categories, clause_wording.laws)
    form = build_form(sent=request.method == "POST")
    form.guard(build_form(sent=False))

    def act() -> None:
        write_draft(actor(), draft, put_block(blocks, at, form.blocks()))

    if form.validate_on_submit() and accepted(form, act):
        return redirect_to_draft(draft, at)
    return page("standards/drafts/paragraph.html", form=form, passage_form=form, draft=draft, at=at)


def _chosen_paragraph(blocks: tuple[Block, ...]) -> int | None:
    """Return the index of the paragraph that the URL names by mark or code, or None if it names none."""
    if "mark" in request.args:
        return _find_paragraph(blocks, request.args.get("at", 0, type=int), request.args["mark"])
    if not (code := request.args.get("code")):
        return None
    for at, block in enumerate(blocks):
        if block.clause and block.clause.code == code:
            return at
    raise NotFoundError


@bp.post("/editions/<int:draft_id>/sources")
@allow(may_draft_standard, draft=get_draft)
def add_source(draft: Draft) -> Response:
    """Save the preview: the name, whom the text binds, and the law behind it."""
    form = _source_form()

    def act() -> None:
        _save_preview(draft, form, read_answers(draft, form), confirm=True)

    if form.validate_on_submit() and accepted(form, act):
        if draft.is_waiting:
            flash_message(
                _("The text has not been replaced yet. Check the points below and confirm the new text."), kind="warn"
            )
        return redirect_to_draft(draft)
    return draft_page(draft, source=form)


def _source_form() -> PreviewForm:
    form = PreviewForm()
    form.offer(wording().laws)
    return form


@bp.post("/editions/<int:draft_id>/vote")
@allow(may_draft_standard, draft=get_draft)
def move(draft: Draft) -> Response:
    """Confirm the draft, with all that its preview asks, and put it to the vote."""
    form = _source_form()

    def act() -> Vote:
        _save_preview(draft, form, read_answers(draft, form), confirm=True, for_vote=True)
        return put_to_vote(actor(), draft.standard, draft.edition, without_clauses=bool(form.without_clauses.data))

    vote = attempt(form, act) if form.validate_on_submit() else None
    if vote is None:
        return draft_page(draft, source=form)
    if actor().is_staff:
        return to_notice_or_opening(vote)
    flash_message(_("The vote has been drafted. The secretariat can now give notice of it."))
    return redirect(url_for(".show", standard_id=draft.standard.code), code=303)


@bp.post("/editions/<int:draft_id>/on-paper")
@allow(may_write_bylaws, draft=get_draft)
def record_adoption(draft: Draft) -> Response:
    """Confirm the draft in the same way, and go on to the decision that adopted it outside Govern."""
    form = _source_form()

    def act() -> None:
        _save_preview(draft, form, read_answers(draft, form), confirm=True)
        take_back_vote(actor(), draft)
        check_ready(draft.edition, without_clauses=bool(form.without_clauses.data), on_paper=True)

    if form.validate_on_submit() and accepted(form, act):
        return redirect(url_for("paper_votes.new", kind="standard", draft=draft.edition.id), code=303)
    return draft_page(draft, source=form)


@bp.route("/editions/<int:draft_id>/delete", methods=["GET", "POST"])
@allow(may_draft_standard, draft=get_draft)
def delete_draft(draft: Draft) -> Response:
    back = url_for(".show", standard_id=draft.standard.code)
    deletion = deletion_of_edition(draft.edition)
    ways_on = [(pgettext("questions", "Votes"), url_for("votes.index"))]
    return deletion_page(deletion, lambda: delete_edition(actor(), draft.edition), back=back, ways_on=ways_on)
