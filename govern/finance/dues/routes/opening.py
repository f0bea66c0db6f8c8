"""Opening balances in the browser: a file is checked, shown, and booked as a whole."""

import json
from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.dues.actions.invoicing import import_opening_balances
from govern.finance.dues.forms.invoices import OPENING_FIELDS, OpeningForm
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.opening import HEADINGS, OpeningPlan, plan_opening, understood, with_kept_numbers
from govern.finance.invoices.queries.numbers import list_number_keys
from govern.kernel.errors import InputError
from govern.people.members.queries.member_list import list_members
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.services.cluster.queries import get_cluster, today_here, written_here
from govern.tables.headings import check_map, columns_by
from govern.tables.sheet import Sheet, read_sheet, text_of
from govern.web.access import actor, allow
from govern.web.columns import columns_page, read_chosen_columns
from govern.web.forms import accepted, attempt, date_value, flash_message
from govern.web.pages import page
from govern.web.transaction import reads_first

COLUMNS = "columns"
MAP = "map"
WRITE = "write"
"""What a press asks for beside a check: the page of columns, what was chosen there, or the booking."""
TITLE = _l("Opening balances")


@bp.route("/opening", methods=["GET", "POST"])
@allow(may_manage_dues)
@reads_first
def opening() -> Response:
    """Import opening balances from a table: check it, ask what its columns are if need be, and book it.

    Every step posts the whole table again, and ``form.step`` says which button was pressed. Nothing is booked until
    the treasurer has seen the table without a fault.
    """
    if request.method != "POST":
        # People use the import of tables, which also takes credits and can be undone. What is posted here still works.
        return redirect(url_for("moving_in.table", kind_id="opening"))
    form = OpeningForm()
    sheet = attempt(form, lambda: _sheet(form)) if form.validate_on_submit() else None
    if sheet is None:
        return _page(form, None)
    if form.step.data == COLUMNS:
        return _columns_page(form, sheet, [])
    if form.step.data == MAP and not accepted(form, lambda: _map(form)):
        return _columns_page(form, sheet, [])
    if form.step.data == WRITE:
        # Take the lock before the members are read, so that what is checked is what gets booked.
        start_writing()
    known = index_by_code_and_name([member for member, _category, _college in list_members()])
    try:
        plan = plan_opening(sheet, known, get_cluster().currency, _given(form))
    except InputError as unclear:
        return _columns_page(form, sheet, unclear.faults)
    if form.step.data != WRITE or plan.faults:
        return _page(form, with_kept_numbers(plan, list_number_keys()))
    content = str(form.text.data).encode()
    made = attempt(form, lambda: import_opening_balances(actor(), plan, on=date_value(form.on), content=content))
    if made is None:
        return _page(form, None)
    flash_message(ngettext("%(num)s open item has been booked.", "%(num)s open items have been booked.", len(made)))
    return redirect(url_for("dues.index", year="all"), code=303)


def _page(form: OpeningForm, plan: OpeningPlan | None) -> Response:
    names = {member.id: member.name for member, _category, _college in list_members()} if plan else {}
    return page(
        "dues/opening.html", form=form, plan=plan, names=names, currency=get_cluster().currency, title=str(TITLE)
    )


def _sheet(form: OpeningForm) -> Sheet:
    if sent := form.file.data:
        form.text.data = text_of(sent.read(), understood, written_here({}))
    return read_sheet(str(form.text.data or "").encode(), understood)


def _map(form: OpeningForm) -> None:
    given, _name = read_chosen_columns()
    check_map(given, HEADINGS)
    form.mapping.data = json.dumps(given, ensure_ascii=False)


def _given(form: OpeningForm) -> dict[str, str]:
    """Return what the user has said about the file's columns, from the form's hidden field; nothing if broken."""
    try:
        found = json.loads(form.mapping.data or "{}")
    except ValueError:
        return {}
    return {str(key): str(value) for key, value in found.items()} if isinstance(found, dict) else {}


def _columns_page(form: OpeningForm, sheet: Sheet, unclear: Sequence[str]) -> Response:
    """Ask which columns of the file of opening balances hold what. ``unclear`` says why they were not recognised."""
    given = _given(form)
    day = form.on.data or today_here()
    return columns_page(
        form,
        sheet,
        columns_by(sheet.headers, HEADINGS, given),
        given,
        fields=OPENING_FIELDS,
        file_name=str(TITLE),
        crumbs=[(_("Dues"), url_for("dues.index"))],
        action=url_for("dues.opening"),
        back=url_for("dues.opening"),
        unclear=unclear,
        # Nothing is stored between the steps, so the table and the day travel in hidden fields.
        carried={"step": MAP, "on": day.isoformat(), "text": form.text.data},
    )
