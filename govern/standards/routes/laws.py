"""The laws that duties come from, and their changes."""

from collections.abc import Sequence
from typing import Any

from flask import Response, g, redirect, url_for
from flask.blueprints import BlueprintSetupState
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response as Redirect

from govern.kernel.errors import NotAllowedError
from govern.standards import rules
from govern.standards.actions import sources as actions
from govern.standards.forms import ChangeForm, LawForm
from govern.standards.queries import list_changes, list_instruments, reviews_standards
from govern.standards.routes import bp, words
from govern.web.access import actor, allow
from govern.web.forms import attempt
from govern.web.pages import page


@bp.get("/laws")
@allow(rules.may_read)
def laws() -> Response:
    """Every law that clauses name, and what changes in them."""
    return page(
        "standards/laws.html",
        laws=list_instruments(),
        changes=_changes(),
        words=words,
        may_add=rules.may_found(actor()),
        may_record=rules.may_record_change(actor()) and _reviews(),
    )


@bp.route("/laws/new", methods=["GET", "POST"])
@allow(rules.may_found)
def new_law() -> Response | Redirect:
    """Add a law."""
    form = LawForm()
    form.level.choices = [(key.value, name) for key, name in words.REACHES.items()]
    if form.validate_on_submit():
        given: dict[str, Any] = {name: form[name].data or "" for name in ("code", "title", "level", "link")}
        if attempt(form, lambda: actions.add_instrument(actor(), **given)):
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
        if attempt(form, lambda: actions.record_change(actor(), known[form.instrument.data], **given)):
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
