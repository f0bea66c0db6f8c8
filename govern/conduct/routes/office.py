"""The list of one's cases, the yearly figures, and the days of the procedure."""

from dataclasses import fields
from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from sqlalchemy.orm import selectinload
from werkzeug.wrappers import Response

from govern.conduct.actions.deadlines import set_by_laws
from govern.conduct.forms import ByLawsForm, offer
from govern.conduct.models import Case
from govern.conduct.queries.cases import has_case_without_handler, may_list_cases, select_cases
from govern.conduct.queries.days import get_by_laws
from govern.conduct.queries.figures import COLUMNS, count_by_clause
from govern.conduct.queries.notices import list_with_untold_member
from govern.conduct.queries.reports import list_reports
from govern.conduct.routes import labels
from govern.conduct.routes.blueprint import bp
from govern.conduct.rules.access import may_complain, may_manage_cases, may_read_figures
from govern.conduct.rules.deadlines import ByLaws
from govern.conduct.rules.terms import Rung, State
from govern.config import address
from govern.extensions import db
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow, any_role, reader
from govern.web.forms import editing, submitted
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell
from govern.web.years import asked_year


@bp.get("/cases/")
@allow(may_list_cases)
def index() -> Response:
    """List the cases in which the reader takes part. The secretariat sees only running ones, unless ``?show=all``."""
    me = actor()
    everything = request.args.get("show") == "all"
    own = select_cases(reader()).options(selectinload(Case.further_clauses))
    # A closed case can still wait for its report.
    running = (Case.state != State.CLOSED) | (Case.waits_for > "")
    statement, backwards = keyset(own if everything or not me.is_staff else own.where(running), Case.id)
    cases = cut(db.session.scalars(statement).all(), backwards=backwards)
    return page(
        "conduct/index.html",
        cases=cases,
        untold=list_with_untold_member([case.id for case in cases.rows]),
        everything=everything,
        unkept=has_case_without_handler(me),
        may_complain=any_role(may_complain),
        manages=may_manage_cases(me),
        reads_figures=any_role(may_read_figures),
        public_form=address("/complain"),
        today=today_here(),
        labels=labels,
    )


@bp.get("/cases/figures")
@allow(may_read_figures)
def figures() -> Response:
    """Show the number of a year's complaints by clause and outcome, and the reports published in that year.

    With ``?file=`` the figures are sent as a table to download.
    """
    today = today_here()
    year = asked_year() or today.year
    counted = count_by_clause(date(year, 1, 1), date(year, 12, 31))
    rows: list[list[Cell]] = [
        [str(name), entry.total(), *(entry[column] for column in COLUMNS)] for name, entry in counted.items()
    ]
    head = [_("Clause"), _("Complaints"), *map(str, COLUMNS.values())]
    if "file" in request.args:
        return send_table(f"complaints-{year}", head, rows)
    reports = []
    for report in list_reports(today):
        if any(ruling.published_on.year == year for ruling in report.rulings):
            reports.append(report)
    return page("conduct/figures.html", year=year, today=today, head=head, rows=rows, reports=reports, labels=labels)


@bp.route("/cases/rules", methods=["GET", "POST"])
@allow(may_manage_cases)
def by_laws() -> Response:
    """Let the secretariat enter the by-laws on complaints: the days for each step, and the strongest measure."""
    form = editing(ByLawsForm, obj=get_by_laws())
    offer(form.highest_rung, {rung.value: name for rung, name in labels.RUNGS.items() if rung >= Rung.UNDERTAKING})

    def act() -> None:
        set_by_laws(actor(), ByLaws(**{field.name: form[field.name].data for field in fields(ByLaws)}))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("conduct.index"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Complaints"), url_for("conduct.index"))],
        back=url_for("conduct.index"),
        title=_("Rules for complaints"),
        lead=_(
            "Enter the periods set in your statutes, in calendar days. "
            "A deadline that falls on a weekend or holiday moves to the next working day."
        ),
        submit=_("Save"),
    )
