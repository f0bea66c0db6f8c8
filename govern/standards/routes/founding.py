"""Founding, changing and deleting a standard."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel.errors import InputError
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.services.cluster.queries import get_department_by_id, list_departments
from govern.standards.actions.documents import bring_document
from govern.standards.actions.editions import draft_edition, draft_from_file, update_reviewers
from govern.standards.actions.review_dates import set_review_date
from govern.standards.actions.standards import change_standard, code_of, found_standard, remove_standard
from govern.standards.forms.editions import NewStandardForm, StandardForm
from govern.standards.models import Edition, Standard
from govern.standards.queries.editions import Draft, get_by_code, is_unused, list_reviewer_ids
from govern.standards.routes.blueprint import bp
from govern.standards.rules.access import may_manage_standards
from govern.standards.rules.reading import Reading
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import attempt, editing, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage_standards)
@reads_first
def new() -> Response:
    """Found a standard with its first draft, which is a document or a pasted text, or is empty."""
    form = NewStandardForm()
    _offer_choices(form)

    def act() -> Edition:
        # Reading a file can take seconds, so it comes before the write lock is taken.
        reading = form.read()
        title = text_value(form.title)
        if not title and reading:
            # This is only a suggestion. The preview asks for the name.
            title = (reading.title or _("New standard"))[:200]
        if not title:
            raise InputError(_("Enter a name."))
        start_writing()
        code = text_value(form.code).upper() or code_of(title)
        standard = found_standard(actor(), code=code, title=title, **_chosen_values(form))
        if isinstance(reading, Reading):
            return draft_from_file(actor(), standard, reading)
        stated = reading.stated_edition if reading else ""
        edition = draft_edition(actor(), standard, label=stated or "1.0", text="")
        if reading:
            bring_document(actor(), Draft(standard, edition), reading)
        return edition

    if form.validate_on_submit() and (edition := attempt(form, act)):
        return redirect(url_for(".edition", draft_id=edition.id), code=303)
    return page("standards/drafts/new.html", form=form)


@bp.route("/<string:standard_id>/edit", methods=["GET", "POST"])
@allow(may_manage_standards, standard=get_by_code)
def change(standard: Standard) -> Response:
    reviewers = [str(key) for key in list_reviewer_ids(standard)]
    body = str(standard.body_id or "")
    form = editing(StandardForm, title=standard.title, body=body, reviewers=reviewers, review_on=standard.review_on)
    _offer_choices(form)

    def act() -> None:
        change_standard(actor(), standard, title=text_value(form.title), **_chosen_values(form))
        update_reviewers(actor(), standard)
        set_review_date(actor(), standard, form.review_on.data)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".show", standard_id=standard.code), code=303)
    return page("standards/drafts/change.html", form=form, standard=standard, is_unused=is_unused(standard))


@bp.post("/<string:standard_id>/delete")
@allow(may_manage_standards, standard=get_by_code)
def remove(standard: Standard) -> Response:
    run_and_flash(lambda: remove_standard(actor(), standard), _("Standard deleted"))
    return redirect(url_for(".index"), code=303)


def _offer_choices(form: StandardForm) -> None:
    choices = [SelectChoice(str(body.id), body.name) for body in list_bodies()]
    form.body.choices = [SelectChoice("", _("Only the secretariat")), *choices]
    form.reviewers.offer({str(department.id): department.name for department in list_departments()})


def _chosen_values(form: StandardForm) -> dict[str, Any]:
    return {
        "body": get_body_by_id(int(form.body.data)) if form.body.data else None,
        "reviewers": [get_department_by_id(int(key)) for key in dict.fromkeys(form.reviewers.data or ())],
    }
