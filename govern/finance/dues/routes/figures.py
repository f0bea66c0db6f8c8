"""The grid in which the secretariat types and corrects the members' figures."""

from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.finance.dues.actions.figures import record_cells
from govern.finance.dues.forms.declarations import EvidenceForm
from govern.finance.dues.forms.figures import CELLS_SHOWN, Grid
from govern.finance.dues.models import TariffDraft, YearToCorrect
from govern.finance.dues.queries.declarations import get_draft
from govern.finance.dues.queries.differences import list_lacking
from govern.finance.dues.queries.grid import list_cells
from govern.finance.dues.queries.payers import find_payer, list_assessable
from govern.finance.dues.queries.tariffs import is_by_periods
from govern.finance.dues.queries.years import try_draft
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.people.members.rules.units import FIRST_YEAR, LAST_YEAR
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import PlainForm, attempt, flash_message
from govern.web.pages import page


def save_grid(grid: Grid, form: FlaskForm, evidence: str = "", valid_from: date | None = None) -> bool:
    """Record the changed cells and say how many they were. Return False if ``form`` now says why none was."""
    if not form.validate_on_submit():
        return False

    def act() -> int:
        typed = grid.read()
        return record_cells(actor(), typed, year=grid.year, evidence=evidence, on=today_here(), valid_from=valid_from)

    count = attempt(form, act)
    if count is None:
        return False
    if count:
        flash_message(ngettext("%(num)s figure saved.", "%(num)s figures saved.", count))
        warn_of_differences(grid.year)
    else:
        flash_message(_("No figures have been changed."), kind="info")
    return True


def warn_of_differences(year: int) -> None:
    """Say after the change of a figure that invoices no longer agree with it."""
    if db.session.get(YearToCorrect, year):
        flash_message(
            _("Invoices for %(year)s differ from the fee scale", year=year),
            kind="warn",
            href=url_for("dues.differences", year_id=year),
            href_text=_("Correct"),
        )


def warn_of_new_category(member_id: int, on: date) -> None:
    """Lead from a change of category to the figures that it needs, or else to the invoices that it changes."""
    for year in range(on.year, today_here().year + 2):
        if any(cell.payer.member_id == member_id for cell in list_lacking(year)):
            flash_message(
                _("The new category uses a different billing unit."),
                kind="warn",
                href=url_for("dues.figures", year=year, member=member_id),
                href_text=_("Enter or correct billing units"),
            )
        else:
            warn_of_differences(year)


@bp.route("/figures", methods=["GET", "POST"])
@allow(may_manage_dues)
def figures() -> Response:
    """Correct the figures of a year, of all members or of one."""
    year = request.args.get("year", today_here().year, type=int)
    year = min(max(year, FIRST_YEAR), LAST_YEAR)
    member_id = request.args.get("member", type=int)
    first = max(0, request.args.get("row", 0, type=int))
    members = [find_payer(member_id, year)] if member_id else list_assessable(year)
    here = url_for("dues.figures", year=year, member=member_id, row=first or None)
    grid = Grid(list_cells(members, year), year, here, request.form, first)
    form = EvidenceForm()
    asks_day = is_by_periods(year)
    if save_grid(grid, form, form.evidence.data or "", form.valid_from.data if asks_day else None):
        return redirect(here, code=303)
    return page(
        "dues/figures.html", form=form, grid=grid, member_id=member_id, page_size=CELLS_SHOWN, asks_day=asks_day
    )


@bp.post("/tariffs/drafts/<int:draft_id>/figures")
@allow(may_manage_dues, draft=get_draft)
def draft_figures(draft: TariffDraft) -> Response:
    """Record the figures that a draft lacks, for its first year, and return to it."""
    grid = Grid(try_draft(draft).missing, draft.from_year, request.path, request.form)
    form = PlainForm()
    if save_grid(grid, form):
        return redirect(url_for("dues.draft", draft_id=draft.id), code=303)
    return page("dues/figures.html", form=form, grid=grid, draft=draft)


def find_grid_of(member_id: int) -> str | None:
    """Return the address of the member's figures, if a tariff or a draft bills it by any this year or next."""
    this_year = today_here().year
    for year in (this_year, this_year + 1):
        if list_cells([find_payer(member_id, year)], year):
            return url_for("dues.figures", year=year, member=member_id)
    return None
