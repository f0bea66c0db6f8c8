"""Type a board instead of uploading it, or correct the cells of an uploaded one. Both lead to the usual preview."""

import csv
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date
from io import StringIO

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError, NotFoundError
from govern.moving_in import actions, queries
from govern.moving_in.kinds.offices import OFFICES
from govern.moving_in.models import TableImport
from govern.moving_in.queries import Upload, get_upload
from govern.moving_in.routes.blueprint import bp
from govern.moving_in.rules.rows import MOST_TYPED, Column, Holds
from govern.people.accounts.rules.access import may_invite_holders
from govern.tables.days import order_in, read_day
from govern.web.access import allow
from govern.web.forms import PlainForm, attempt
from govern.web.pages import page
from govern.web.transaction import reads_first

EMPTY_ROWS = 3
DAYS = frozenset(column.key for column in OFFICES.columns if column.holds is Holds.DAY)
Cells = Mapping[str, str]


@bp.route("/offices", methods=["GET", "POST"])
@allow(may_invite_holders)
@reads_first
def type_offices() -> Response:
    """Show empty rows, or those of the waiting import ``upload``. Saving makes a table of them, as a file would."""
    form = PlainForm()
    upload = _find_upload()
    if form.is_submitted():
        rows = _read_sent()
    else:
        rows = _read_uploaded(upload) if upload else []
    # The preview points to "Stays until replaced", and nobody can add a column here.
    wanted = {"stays"} | {key for row in rows for key, text in row.items() if text}
    columns = [column for column in OFFICES.columns if not column.rare or column.key in wanted]
    if not rows or "more" in request.form:
        rows += [{}] * min(EMPTY_ROWS, MOST_TYPED - len(rows))
    elif form.validate_on_submit() and (run := attempt(form, lambda: _save(rows, columns, upload))):
        return redirect(url_for("moving_in.show", upload_id=run.id), code=303)
    return page("moving_in/type_offices.html", form=form, kind=OFFICES, rows=rows, columns=columns, type_of=_type_of)


def _find_upload() -> Upload | None:
    upload_id = request.args.get("upload", type=int)
    if upload_id is None:
        return None
    upload = get_upload(upload_id)
    if upload.kind is not OFFICES:
        raise NotFoundError
    return upload


def _read_sent() -> list[Cells]:
    sent = {key: request.form.getlist(key) for key in OFFICES.labels if key in request.form}
    return [dict(zip(sent, cells, strict=True)) for cells in zip(*sent.values(), strict=False)]


def _read_uploaded(upload: Upload) -> list[Cells]:
    sheet = queries.read_upload(upload)
    if len(sheet.rows) > MOST_TYPED:
        raise NotFoundError
    taken = queries.find_columns(upload, sheet)
    rows = [{key: str(cells[place]) for place, key in taken.items()} for _number, cells in sheet.rows]
    order = upload.run.given.get("date_order") or order_in(row.get(key, "") for row in rows for key in DAYS)
    for row in rows:
        for key in DAYS.intersection(row):
            with suppress(InputError):  # it stays as it was written, to be corrected
                row[key] = read_day(row[key], order).isoformat()
    return list(rows)


def _type_of(column: Column, text: str) -> str:
    """Return the type of a cell's input. A date picker would silently drop a text that is no date."""
    with suppress(ValueError):
        if column.key in DAYS and (not text or date.fromisoformat(text).isoformat() == text):
            return "date"
    return "text"


def _save(rows: Sequence[Cells], columns: Sequence[Column], upload: Upload | None) -> TableImport:
    lines = [[row.get(column.key, "").strip() for column in columns] for row in rows]
    if not any(map(any, lines)):
        raise InputError(_("Fill in at least one row."))
    text = StringIO()
    # English headings are understood whichever language the next reader has.
    headings = [str.__str__(column.label) for column in columns]
    csv.writer(text, quoting=csv.QUOTE_ALL).writerows([headings, *lines])
    name = upload.run.file_name if upload else str(OFFICES.title)
    return actions.upload_table(OFFICES, file_name=name, content=text.getvalue().encode())
