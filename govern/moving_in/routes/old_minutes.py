"""The import of old minutes: upload, say who met when, import, undo."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.meetings.forms.old_minutes import MEANINGS
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.old_minutes import Readers
from govern.moving_in.forms import minutes_form
from govern.moving_in.importers.base import ALL_REMOVED, UNLESS_USED
from govern.moving_in.kinds import minutes as kind
from govern.moving_in.models import TableImport
from govern.moving_in.queries import list_imported
from govern.moving_in.routes.blueprint import bp
from govern.people.bodies.queries import list_bodies
from govern.services.attachments.forms import PapersForm, uploads
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, attempt, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Raise the limit on the size of the request before anything reads its body."""
    if endpoint == "moving_in.minutes":
        take_files(MOST_AT_ONCE)


@bp.route("/minutes", methods=["GET", "POST"])
@allow(may_manage_meetings)
@reads_first
def minutes() -> Response:
    form = PapersForm()
    if form.validate_on_submit() and (run := attempt(form, lambda: kind.upload_minutes(uploads(form.files.data)))):
        return redirect(url_for(".check_minutes", upload_id=run.id), code=303)
    return page("moving_in/minutes.html", form=form, runs=list_imported(kind.MINUTES))


@bp.route("/minutes/<int:upload_id>", methods=["GET", "POST"])
@allow(may_manage_meetings, upload=kind.get_minutes_run)
@reads_first
def check_minutes(upload: TableImport) -> Response:
    """Show the day and the body that each file's name proposes, and import the files."""
    if upload.content is None:
        flash_message(_("This import has finished or been cancelled. Upload the file again."), kind="info")
        return redirect(url_for(".minutes"), code=303)
    names_by_hash = upload.given["names"]
    hashes = sorted(names_by_hash, key=names_by_hash.get)
    names = [names_by_hash[digest] for digest in hashes]
    form = minutes_form(names, list_bodies())

    def act() -> None:
        meetings = {}
        for number, digest in enumerate(hashes):
            body_id = int(form[f"body_{number}"].data or form.body.data)
            meetings[digest] = kind.PastMeeting(body_id, form[f"day_{number}"].data)
        kind.import_minutes(actor(), upload, meetings, Readers(form.readers.data))

    if form.validate_on_submit() and accepted(form, act):
        done = ngettext("%(num)s file imported.", "%(num)s files imported.", upload.row_count)
        flash_message(done, href=url_for("meetings.old_minutes"), href_text=_("View the imported records"))
        return redirect(url_for(".index"), code=303)
    return page(
        "moving_in/check_minutes.html",
        form=form,
        run=upload,
        names=names,
        lacks_body=not all(form[f"body_{number}"].data for number in range(len(names))),
        meanings=MEANINGS,
        crumbs=_crumbs(),
    )


@bp.route("/minutes/<int:upload_id>/undo", methods=["GET", "POST"])
@allow(may_manage_meetings, upload=kind.get_minutes_run)
def undo_minutes(upload: TableImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: kind.undo_minutes(actor(), upload), _("The import has been undone.")):
        return redirect(url_for(".minutes"), code=303)
    paragraphs = [ALL_REMOVED, UNLESS_USED]
    return page(
        "moving_in/undo.html", form=form, run=upload, paragraphs=paragraphs, crumbs=_crumbs(), back=url_for(".minutes")
    )


def _crumbs() -> list[tuple[str, str]]:
    return [(_("Import records"), url_for(".index")), (_("Old minutes"), url_for(".minutes"))]
