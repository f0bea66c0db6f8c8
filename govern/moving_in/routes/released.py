"""The address at which earlier releases took opening balances. It hands them to the import of tables."""

import json

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.rules.access import may_manage_dues
from govern.kernel.errors import InputError
from govern.moving_in import actions, queries
from govern.moving_in.kinds.open_items import ASKS_LAST_NUMBER, OPEN_ITEMS, OpenItemsForm
from govern.moving_in.queries import Upload
from govern.moving_in.routes.tables import preview_page
from govern.web.access import actor, allow
from govern.web.columns import read_chosen_columns
from govern.web.forms import flash_message
from govern.web.transaction import reads_first

bp = Blueprint("opening_address", __name__)


@bp.route("/dues/opening", methods=["GET", "POST"])
@allow(may_manage_dues)
@reads_first
def take() -> Response:
    """Import the table in ``file`` or ``text`` if ``step`` is "write", or else show its preview."""
    if request.method != "POST":
        return redirect(url_for("moving_in.table", kind_id=OPEN_ITEMS.key))
    form = OpenItemsForm()
    if not form.validate_on_submit():
        raise InputError([str(error) for field in form for error in field.errors])
    file = request.files.get("file")
    content = file.read() if file else request.form.get("text", "").encode()
    given = _read_mapping()
    sheet = queries.read_table(OPEN_ITEMS, content, given)
    run = actions.start_run(OPEN_ITEMS.key, file_name=str(OPEN_ITEMS.title), content=content)
    upload = Upload(run, OPEN_ITEMS, sheet)
    writes = request.form.get("step") == "write"
    if writes and not given:
        # This address never asked about the columns that it did not know.
        given = {sheet.headers[place]: key for place, key in queries.find_columns(upload, sheet).items()}
    if given:
        actions.map_columns(upload, given)
    if not writes:
        return preview_page(upload, form)
    _check_rows(upload)
    actions.import_table(actor(), upload, {"on": form.on.data, ASKS_LAST_NUMBER: False})
    flash_message(ngettext("%(num)s row imported.", "%(num)s rows imported.", upload.run.row_count))
    return redirect(url_for("dues.index", year="all"), code=303)


def _check_rows(upload: Upload) -> None:
    """Refuse a table with the row of each fault, since no preview has shown them."""
    plan = queries.plan_upload(actor(), upload, queries.read_upload(upload))
    if plan.faults:
        raise InputError([_("Row %(row)s: %(fault)s", row=fault.row, fault=fault.why) for fault in plan.faults])


def _read_mapping() -> dict[str, str]:
    if request.form.get("step") == "map":
        given, _name = read_chosen_columns()
        return given
    try:
        return {key: str(value) for key, value in json.loads(request.form.get("mapping") or "{}").items()}
    except ValueError, AttributeError:
        return {}
