"""The list of one's cases, the yearly figures, and the days of the procedure."""

import re
from dataclasses import fields
from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct import queries, rules
from govern.conduct.actions import set_by_laws
from govern.conduct.forms import ByLawsForm, offer
from govern.conduct.models import Case
from govern.conduct.queries import COLUMNS, count_by_clause, list_numbered, list_reports
from govern.conduct.routes import bp, labels
from govern.conduct.rules import ByLaws, Rung, State
from govern.config import address
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.overview.queries.search import Search
from govern.overview.routes.search import Group, Hit, group_of
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow
from govern.web.forms import editing, submitted
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell
from govern.web.years import asked_year


@bp.get("/cases/")
@allow(queries.may_list)
def index() -> Response:
    """What still needs somebody, or with ``?show=all`` all."""
    me, everything = actor(), request.args.get("show") == "all"
    own, running = queries.select_cases(me), (Case.state != State.CLOSED) | (Case.waits_for > "")
    statement, backwards = keyset(own if everything or not me.is_staff else own.where(running), Case.id)
    return page(
        "conduct/index.html",
        cases=cut(db.session.scalars(statement).all(), backwards=backwards),
        everything=everything,
        unkept=queries.has_unkept(me),
        may_complain=rules.may_complain(me),
        manages=rules.may_manage_cases(me),
        reads_figures=rules.may_read_figures(me),
        public_form=address("/complain"),
        today=today_here(),
        words=labels,
    )


@bp.get("/cases/figures")
@allow(rules.may_read_figures)
def figures() -> Response:
    """The complaints of a year by clause, with ``?file=`` as a table; and the reports published in it."""
    today = today_here()
    year = asked_year() or today.year
    counted = count_by_clause(date(year, 1, 1), date(year, 12, 31))
    rows: list[list[Cell]] = [
        [str(name), each.total(), *(each[column] for column in COLUMNS)] for name, each in counted.items()
    ]
    head = [_("Clause"), _("Complaints"), *map(str, COLUMNS.values())]
    if "file" in request.args:
        return send_table(f"complaints-{year}", head, rows)
    reports = [each for each in list_reports(today) if each.published_on.year == year]
    return page("conduct/figures.html", year=year, today=today, head=head, rows=rows, reports=reports, words=labels)


@bp.route("/cases/rules", methods=["GET", "POST"])
@allow(rules.may_manage_cases)
def by_laws() -> Response:
    form = editing(ByLawsForm, obj=queries.get_by_laws())
    offer(form.highest_rung, {rung.value: name for rung, name in labels.RUNGS.items() if rung >= Rung.UNDERTAKING})

    def act() -> None:
        set_by_laws(actor(), ByLaws(**{each.name: form[each.name].data for each in fields(ByLaws)}))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("conduct.index"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Complaints"), url_for("conduct.index"))],
        back=url_for("conduct.index"),
        title=_("Rules for complaints"),
        lead=_("Calendar days, as in your by-laws. A last day on a free day moves to the next working day."),
        submit=_("Save"),
    )


NUMBER = re.compile(r"C-[0-9]{4}-[0-9]+")


def find_cases(reader: Actor, asked: Search) -> Group:
    found = list_numbered(reader, numbers) if (numbers := NUMBER.findall(asked.words.upper())) else ()
    hits = [Hit(each.number, url_for("conduct.show", case_id=each.id), each.member.name, "lock") for each in found]
    return group_of(asked, "case", _("Complaints"), hits)
