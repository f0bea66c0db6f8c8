"""The laws that duties come from, and their changes."""

from collections.abc import Sequence
from typing import Any

from flask import g, redirect, url_for
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError
from govern.services.deletions.routes import deletion_page
from govern.standards.actions.laws import (
    add_instrument,
    change_instrument,
    delete_instrument,
    deletion_of_instrument,
    record_change,
)
from govern.standards.forms.laws import ChangeForm, EditLawForm, LawForm
from govern.standards.models import Instrument, SourceChange
from govern.standards.queries.laws import get_instrument, list_changes, list_instruments, reviews_standards
from govern.standards.routes import labels
from govern.standards.routes.blueprint import bp
from govern.standards.rules.access import may_manage_standards, may_read_standards, may_record_law_change
from govern.standards.rules.clauses import Clause, comes_from
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import attempt, editing, submitted, text_value
from govern.web.pages import page


@bp.get("/laws")
@allow(may_read_standards)
def laws() -> Response:
    """List every law that clauses can name, and what changes in them."""
    return page(
        "standards/laws.html",
        laws=list_instruments(),
        changes=_list_law_changes(),
        standard_labels=labels,
        may_add=may_manage_standards(actor()),
        may_record=may_record_law_change(actor()) and _reviews_a_standard(),
    )


@bp.route("/laws/new", methods=["GET", "POST"])
@allow(may_manage_standards)
def new_law() -> Response:
    form = LawForm()
    form.level.choices = [SelectChoice(key.value, name) for key, name in labels.REACHES.items()]
    if form.validate_on_submit():
        given: dict[str, Any] = {name: form[name].data or "" for name in ("code", "title", "level", "link")}
        if attempt(form, lambda: add_instrument(actor(), **given)):
            return redirect(url_for(".laws"), code=303)
    return page("standards/drafts/form.html", form=form, title=_("New law"), back=url_for(".laws"))


@bp.route("/laws/change", methods=["GET", "POST"])
@allow(may_record_law_change)
def change_law() -> Response:
    if not _reviews_a_standard():
        raise NotAllowedError(
            _(
                "Your department does not review any standards, so you cannot record a change to a law. "
                "Tell the secretariat about the change instead."
            )
        )
    form = ChangeForm()
    known = list_instruments()
    choices = [SelectChoice(code, f"{code}, {law.title}") for code, law in known.items()]
    form.instrument.choices = [SelectChoice("", ""), *choices]
    if form.validate_on_submit():
        given: dict[str, Any] = {name: form[name].data or "" for name in ("article", "from_on", "note")}
        if attempt(form, lambda: record_change(actor(), known[form.instrument.data], **given)):
            return redirect(url_for(".laws"), code=303)
    return page("standards/drafts/form.html", form=form, title=_("Change to a law"), back=url_for(".laws"))


def _reviews_a_standard() -> bool:
    """Return whether the reader's department reviews a standard. The secretariat looks after all of them."""
    return actor().is_staff or reviews_standards(actor().department_id)


def _list_law_changes() -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the unsettled changes in laws. They are read once for a page, however many clauses it shows."""
    if "law_changes" not in g:
        g.law_changes = list_changes()
    found: Sequence[Row[*tuple[Any, ...]]] = g.law_changes
    return found


@bp.app_template_global()
def list_law_changes(clause: Clause) -> list[tuple[str, SourceChange]]:
    """Return (name of the article, change) of the unsettled changes in the laws that a clause comes from."""
    return [(name, change) for name, change in _list_law_changes() if comes_from(clause, name)]


@bp.route("/laws/<int:law_id>/edit", methods=["GET", "POST"])
@allow(may_manage_standards, law=get_instrument)
def edit_law(law: Instrument) -> Response:
    form = editing(EditLawForm, obj=law)
    back = url_for(".laws")
    if submitted(
        form,
        lambda: change_instrument(actor(), law, title=text_value(form.title), link=text_value(form.link)),
        _("Saved."),
    ):
        return redirect(back, code=303)
    delete_href = url_for(".delete_law", law_id=law.id)
    return page("layouts/edit.html", form=form, name=law.title, back=back, delete_href=delete_href)


@bp.route("/laws/<int:law_id>/delete", methods=["GET", "POST"])
@allow(may_manage_standards, law=get_instrument)
def delete_law(law: Instrument) -> Response:
    return deletion_page(
        deletion_of_instrument(law),
        lambda: delete_instrument(actor(), law),
        back=url_for(".laws"),
        ways_on=[(_("Edit"), url_for(".edit_law", law_id=law.id))],
    )
