"""Papers of anything: the list with its form, one file, its replacement; and what the macro ``ui.papers`` asks."""

from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel.writing import MEGABYTE
from govern.services.attachments import actions, queries, rules
from govern.services.attachments.forms import PapersForm, TakeAwayForm, VersionForm, uploads
from govern.services.attachments.rules import Place
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files

bp = Blueprint("attachments", __name__, url_prefix="/papers")


@bp.url_value_preprocessor
def take_more(_endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Papers are larger than other forms; said here, before anything reads the body."""
    take_files(rules.MOST_AT_ONCE)


@bp.get("/on/<string:place_id>")
@allow(rules.may_read, place=queries.get_place)
def index(place: Place) -> Response:
    """The papers of one thing with their earlier versions, and the form that adds some."""
    return _list(place, PapersForm(formdata=None))


@bp.post("/on/<string:place_id>")
@allow(rules.may_add, place=queries.get_place)
@reads_first
def add(place: Place) -> Response:
    """Keep the files that can be kept, and say what is wrong with the others."""
    form = PapersForm()
    if form.validate_on_submit():
        files, title = uploads(form.files.data), text_value(form.title)
        start_writing()
        done = attempt(form, lambda: actions.add_papers(actor(), place, files, title=title))
        if done:
            flash_message(ngettext("%(num)s paper is added.", "%(num)s papers are added.", len(done.papers)))
            for why in done.refused:
                flash_message(_("Not added: %(why)s", why=why), kind="warn")
            return redirect(url_for(".index", place_id=place.id), code=303)
    return _list(place, form)


@bp.get("/<int:paper_id>")
@allow(rules.may_read, paper=queries.get_paper)
def show(paper: Place) -> Response:
    """The file; where it was taken away, the list that says why."""
    if paper.paper.file_id is None:
        return redirect(url_for(".index", place_id=paper.id), code=302)
    return send_file(get_file(paper.paper.file_id), inline=True)


@bp.route("/<int:paper_id>/edit", methods=["GET", "POST"])
@allow(rules.may_add, paper=queries.get_paper)
@reads_first
def edit(paper: Place) -> Response:
    """The form for a newer version, and the one that takes the paper away."""
    if request.method != "POST":
        rules.check_changing(paper)
    form = prefilled(VersionForm, title=paper.paper.title)
    if form.validate_on_submit():
        file = next(iter(uploads([form.file.data])), None)
        start_writing()
        if attempt(form, lambda: actions.replace_paper(actor(), paper, file, title=text_value(form.title))):
            flash_message(_("The new version is added. The earlier one can still be read."))
            return redirect(url_for(".index", place_id=paper.id), code=303)
    return _edit(paper, form)


@bp.post("/<int:paper_id>/take-away")
@allow(rules.may_add, paper=queries.get_paper)
def take_away(paper: Place) -> Response:
    """Delete its files; the reason stays."""
    form = TakeAwayForm()
    if submitted(form, lambda: actions.take_away(actor(), paper, reason=text_value(form.reason)), _("Removed.")):
        return redirect(url_for(".index", place_id=paper.id), code=303)
    return _edit(paper, form)


def _list(place: Place, form: PapersForm) -> Response:
    adds, fixed = place.holder.adds(actor(), place.thing), place.fixed
    return page(
        "attachments/index.html",
        form=form,
        place=place,
        lines=queries.papers_on(place.kind, place.key),
        may_add=adds and not fixed,
        fixed=fixed,
        **_limits(),
    )


def _edit(place: Place, tried: FlaskForm) -> Response:
    """``tried``: the form of the two that was sent, with its errors."""
    version = tried if isinstance(tried, VersionForm) else VersionForm(formdata=None, title=place.paper.title)
    away = tried if isinstance(tried, TakeAwayForm) else TakeAwayForm(formdata=None)
    return page("attachments/edit.html", form=tried, version=version, away=away, place=place, **_limits())


def _limits() -> dict[str, Any]:
    """What a file may be, in words, and the bytes that a browser refuses beforehand."""
    told = _(
        "PDF, images, Word, Excel, PowerPoint, OpenDocument, CSV or text; up to %(each)s MB each, %(all)s MB together.",
        each=rules.LARGEST // MEGABYTE,
        all=rules.MOST_AT_ONCE // MEGABYTE,
    )
    return {"limits": told, "largest": rules.LARGEST}


@bp.app_template_global()
def may_add_papers(kind: str, key: int) -> bool:
    """Whether the reader may add papers there now, for pages that do not know it themselves."""
    place = queries.find_place(kind, key)
    return place.holder.adds(actor(), place.thing) and not place.fixed
