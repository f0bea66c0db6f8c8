"""The register of decisions, as a page and as a table to download."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from flask import request, url_for
from flask_babel import gettext as _
from sqlalchemy import Select
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.clock import local_day
from govern.overview.queries.register import select_register, states_on
from govern.overview.routes.blueprint import bp
from govern.overview.routes.decision_rows import EFFECTS, OUTCOMES, decision_rows
from govern.overview.rules.access import may_read_register
from govern.overview.rules.decision_state import DecisionState
from govern.people.bodies.queries import list_bodies
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.services.files.routes import send_table
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.decisions import DECISION_KEY, RegisterFilter, list_years
from govern.voting.votes.routes.lists import list_frame
from govern.web.access import LARGEST_KEY, allow, reader
from govern.web.pages import page
from govern.web.paging import cut, keyset_by_time
from govern.web.sheets import Cell


@dataclass(frozen=True, slots=True)
class Filters:
    """What the reader has narrowed the register to."""

    text: str
    state: DecisionState | None
    columns: RegisterFilter

    def select(self, day: date) -> Select[*tuple[Any, ...]]:
        return select_register(reader(), self.columns, text=self.text, state=self.state, day=day)

    def as_arguments(self) -> dict[str, Any]:
        """Return the filters as they stand in a link. ``url_for`` leaves out those that are None."""
        arguments = {
            "q": self.text,
            "outcome": self.columns.outcome,
            "state": self.state.value if self.state else "",
            "year": self.columns.year,
            "body": self.columns.body_id,
            "subject": self.columns.subject,
            "department": self.columns.department_id,
        }
        return {name: value or None for name, value in arguments.items()}


@bp.get("/decisions")
@allow(may_read_register)
def decisions() -> Response:
    today = today_here()
    filters = _read_filters()
    arguments = filters.as_arguments()
    statement, backwards = keyset_by_time(filters.select(today), Decision.decided_at, DECISION_KEY)
    shown = cut(db.session.execute(statement).all(), backwards=backwards, key="Decision.id")
    states = states_on([row.Decision for row in shown.rows], today)
    # Only whoever keeps the register gets the column that marks a result which today's count would change.
    corrected = [row.Decision for row in shown.rows if getattr(row, "corrected", False)]
    return page(
        "overview/decisions.html",
        fragment="list",
        rows=decision_rows(shown.rows, states),
        newer=url_for(".decisions", after=shown.newer, **arguments) if shown.newer else None,
        older=url_for(".decisions", before=shown.older, **arguments) if shown.older else None,
        here=arguments,
        choices=_choices(),
        corrected={decision.number: decision.id for decision in corrected},
        **list_frame("decided"),
    )


@bp.get("/decisions/export")
@allow(may_read_register)
def decisions_file() -> Response:
    """Send every page of the filtered register as a table."""
    today = today_here()
    statement = _read_filters().select(today)
    found = db.session.execute(statement).all()
    states = states_on([row.Decision for row in found], today)
    zone = get_cluster().zone
    head = [_("Number"), _("Decision"), _("Decided by"), _("Decided"), _("Result"), _("Status"), _("Note")]
    rows: list[list[Cell]] = []
    for row in decision_rows(found, states):
        rows.append([row.number, row.title, row.body, local_day(row.decided_at, zone), row.word, row.effect, row.note])
    return send_table(f"decisions-{today}", head, rows)


def _read_filters() -> Filters:
    """Read the filters from the address. An unknown result or state is ignored."""
    outcome = request.args.get("outcome", "")
    state = request.args.get("state", "")
    columns = RegisterFilter(
        outcome=outcome if outcome in OUTCOMES else "",
        year=request.args.get("year", type=_storable_number),
        body_id=request.args.get("body", type=_storable_number),
        subject=request.args.get("subject", "").strip(),
        department_id=request.args.get("department", type=_storable_number),
    )
    return Filters(
        text=request.args.get("q", "").strip(),
        state=DecisionState(state) if state in frozenset(DecisionState) else None,
        columns=columns,
    )


def _storable_number(text: str) -> int:
    """Read a number, kept within what the database's integers can hold."""
    return max(0, min(int(text), LARGEST_KEY))


def _choices() -> dict[str, list[tuple[Any, str]]]:
    outcomes = [(outcome, str(tag.word)) for outcome, tag in OUTCOMES.items()]
    states = [(str(state), str(tag.word)) for state, tag in EFFECTS.items()]
    years = [(year, str(year)) for year in list_years()]
    bodies = [(body.id, body.name) for body in list_bodies()]
    departments = [(department.id, department.name) for department in list_departments()]
    return {
        "outcome": [("", _("All results")), *outcomes],
        "state": [("", _("All statuses")), *states],
        "year": [("", _("All years")), *years],
        "body": [("", _("All governing bodies")), *bodies],
        "department": [("", _("All departments")), *departments],
    }
