"""The pages of papers: the list with its form, one file, its replacement and removal."""

from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel.errors import NotFoundError
from govern.kernel.writing import MEGABYTE
from govern.services.attachments import actions, queries
from govern.services.attachments.forms import PapersForm, TakeAwayForm, VersionForm, uploads
from govern.services.attachments.models import Attachment
from govern.services.attachments.rules.places import (
    Place,
    check_annex,
    check_removing,
    may_change_papers,
    may_read_papers,
)
from govern.services.attachments.rules.uploads import LARGEST, MOST_AT_ONCE
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.services.viewer.models import Rendering
from govern.services.viewer.queries import count_pictures, find_picture, layout_of
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import attempt, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files

bp = Blueprint("attachments", __name__, url_prefix="/papers")


@bp.url_value_preprocessor
def take_more(_endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Raise the limit on the size of a request, before anything reads its body: papers are larger than other forms."""
    take_files(MOST_AT_ONCE)


@bp.get("/on/<string:place_id>")
@allow(may_read_papers, place=queries.get_place)
def index(place: Place) -> Response:
    """List the papers of one thing with their earlier versions, above the form that adds more."""
    return _list(place, PapersForm(formdata=None))


@bp.post("/on/<string:place_id>")
@allow(may_change_papers, place=queries.get_place)
@reads_first
def add(place: Place) -> Response:
    """Keep the files that can be kept, and say what is wrong with the others."""
    form = PapersForm()
    if not form.validate_on_submit():
        return _list(place, form)
    files = uploads(form.files.data)  # checking them takes time, so it comes before the write lock
    start_writing()
    result = attempt(form, lambda: actions.add_papers(actor(), place, files, title=text_value(form.title)))
    if not result:
        return _list(place, form)
    flash_message(ngettext("%(num)s document added.", "%(num)s documents added.", len(result.papers)))
    for why in result.refused:
        flash_message(_("Not added: %(why)s", why=why), kind="warn")
    return redirect(url_for(".index", place_id=place.id), code=303)


@bp.get("/<int:paper_id>")
@allow(may_read_papers, paper=queries.get_paper)
def show(paper: Place) -> Response:
    """Send the file or, if it was taken away, lead to the list that says why."""
    if paper.paper.file_id is None:
        return redirect(url_for(".index", place_id=paper.id), code=302)
    return send_file(get_file(paper.paper.file_id), inline=True)


@bp.get("/<int:paper_id>/read")
@allow(may_read_papers, paper=queries.get_paper)
def read(paper: Place) -> Response:
    """Show a document as its author laid it out, with the way back always in sight."""
    rendering = _get_rendering(paper)
    way_back = paper.holder.way_back(paper.thing) or (_("Back"), paper.href)
    return page(
        "attachments/read.html",
        place=paper,
        paper=paper.paper,
        layout=layout_of(rendering),
        as_text="text" in request.args,
        drawn=count_pictures(rendering),
        is_replaced=queries.find_later(paper.paper) is not None,
        amendments=paper.holder.amendments(paper.thing) if paper.is_main(paper.paper) else (),
        way_back=way_back,
    )


@bp.get("/<int:paper_id>/picture")
@allow(may_read_papers, paper=queries.get_paper)
def picture(paper: Place) -> Response:
    """Send the page of a PDF, or the embedded picture, with this ``?number=``."""
    number = request.args.get("number", 1, type=int)
    file = find_picture(_get_rendering(paper), min(max(number, 0), queries.LARGEST_KEY))
    if file is None:
        raise NotFoundError
    return send_file(file, inline=True)


def _get_rendering(place: Place) -> Rendering:
    rendering: Rendering | None = place.paper.rendering
    if rendering is None or place.paper.file_id is None:
        raise NotFoundError
    return rendering


@bp.route("/<int:paper_id>/edit", methods=["GET", "POST"])
@allow(may_change_papers, paper=queries.get_paper)
@reads_first
def edit(paper: Place) -> Response:
    """Replace a paper by a newer version. The same page has the form that takes it away."""
    if request.method != "POST":
        check_removing(paper)
        check_annex(paper)
    form = prefilled(VersionForm, title=paper.paper.title)
    if form.validate_on_submit():
        files = uploads([form.file.data])
        file = files[0] if files else None  # without a file, only the title changes
        start_writing()
        if attempt(form, lambda: actions.replace_paper(actor(), paper, file, title=text_value(form.title))):
            flash_message(_("The new version has been added. The previous version is still available."))
            return redirect(url_for(".index", place_id=paper.id), code=303)
    return _edit(paper, form)


@bp.post("/<int:paper_id>/take-away")
@allow(may_change_papers, paper=queries.get_paper)
def take_away(paper: Place) -> Response:
    """Delete the files of a paper, and keep the reason."""
    form = TakeAwayForm()
    if submitted(form, lambda: actions.take_away(actor(), paper, reason=text_value(form.reason)), _("Removed.")):
        return redirect(url_for(".index", place_id=paper.id), code=303)
    return _edit(paper, form)


def _list(place: Place, form: PapersForm) -> Response:
    has_right = place.holder.may_add(actor(), place.thing)
    why_fixed = place.fixed
    return page(
        "attachments/index.html",
        form=form,
        place=place,
        lines=queries.papers_on(place.kind, place.key),
        may_add=has_right and not why_fixed,
        may_remove=has_right and place.holder.always_removable,
        fixed=why_fixed,
        **describe_limits(),
    )


def _edit(place: Place, sent_form: FlaskForm) -> Response:
    """Render the page with both forms; the one that was sent keeps its input and its errors."""
    version_form = VersionForm(formdata=None, title=place.paper.title)
    removal_form = TakeAwayForm(formdata=None)
    if isinstance(sent_form, VersionForm):
        version_form = sent_form
    elif isinstance(sent_form, TakeAwayForm):
        removal_form = sent_form
    return page(
        "attachments/edit.html",
        form=sent_form,
        version=version_form,
        away=removal_form,
        place=place,
        **describe_limits(),
    )


def describe_limits() -> dict[str, Any]:
    """Return which files are accepted, in words, and the size in bytes above which the browser refuses one."""
    limits = _(
        "PDF, images, Word, Excel, PowerPoint, OpenDocument, CSV or text; up to %(each)s MB each, %(all)s MB in total.",
        each=LARGEST // MEGABYTE,
        all=MOST_AT_ONCE // MEGABYTE,
    )
    return {"limits": limits, "largest": LARGEST}


@bp.app_template_global()
def may_add_papers(kind: str, key: int) -> bool:
    """Tell whether the reader may add papers to this place now, for templates whose view does not know."""
    place = queries.find_place(kind, key)
    return place.holder.may_add(actor(), place.thing) and not place.fixed


@bp.app_template_global()
def may_read_paper(paper: Attachment) -> bool:
    """Tell whether the reader may open this paper, for a page that more people may read."""
    try:
        return may_read_papers(actor(), queries.find_place(paper.on_kind, paper.on_id))
    except NotFoundError:  # the decision that it belongs to was undone
        return False
