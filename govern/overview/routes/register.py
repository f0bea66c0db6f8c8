"""The decision register."""

from typing import Any

from flask import Response, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as File

from govern.kernel.clock import local_day
from govern.overview import rules
from govern.overview.queries.register import list_register, register, states_on
from govern.overview.routes import bp
from govern.overview.routes.words import EFFECTS, OUTCOMES, decision_rows
from govern.overview.rules.register import DecisionState
from govern.people.bodies.queries import list_bodies
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.services.files.routes import send_table
from govern.voting.votes.queries.decisions import DECISION_KEY
from govern.voting.votes.queries.register import RegisterFilter, list_years
from govern.web.access import LARGEST_KEY, actor, allow
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell


@bp.get("/decisions")
@allow(rules.may_read_register)
def decisions() -> Response:
    """Every declared decision with its state, newest first."""
    text, state, chosen, here = _asked()
    day = today_here()
    statement, backwards = keyset(register(actor(), chosen, text=text, state=state, day=day), DECISION_KEY)
    shown = cut(list_register(statement), backwards=backwards, key="Decision.id")
    return page(
        "overview/decisions.html",
        fragment="list",
        rows=decision_rows(shown.rows, states_on([row.Decision for row in shown.rows], day)),
        newer=url_for(".decisions", after=shown.newer, **here) if shown.newer else None,
        older=url_for(".decisions", before=shown.older, **here) if shown.older else None,
        here=here,
        choices=_choices(),
        corrected={r.Decision.number: r.Decision.id for r in shown.rows if getattr(r, "corrected", False)},
    )


@bp.get("/decisions/export")
@allow(rules.may_read_register)
def decisions_file() -> File:
    """All pages of the register as it is filtered, for spreadsheets."""
    text, state, chosen, _here = _asked()
    day = today_here()
    found = list_register(register(actor(), chosen, text=text, state=state, day=day).order_by(DECISION_KEY.desc()))
    zone = get_cluster().zone
    head = [_("Number"), _("Decision"), _("Decided by"), _("Decided"), _("Result"), _("State")]
    rows: list[list[Cell]] = [
        [row.number, row.title, row.body, local_day(row.decided_at, zone), row.word, row.effect]
        for row in decision_rows(found, states_on([row.Decision for row in found], day))
    ]
    return send_table(f"decisions-{day}", head, rows)


def _asked() -> tuple[str, DecisionState | None, RegisterFilter, dict[str, Any]]:
    """The filters in the address, as they are used, and as they stand in the addresses of other pages of the list."""
    given = request.args.get
    text, outcome, state = given("q", "").strip(), given("outcome", ""), given("state", "")
    chosen = RegisterFilter(
        outcome=outcome if outcome in OUTCOMES else "",
        year=given("year", type=_key),
        body_id=given("body", type=_key),
        subject=given("subject", "").strip(),
        department_id=given("department", type=_key),
    )
    state = state if state in frozenset(DecisionState) else ""
    here = {"q": text, "outcome": chosen.outcome, "state": state, "year": chosen.year, "body": chosen.body_id}
    here |= {"subject": chosen.subject, "department": chosen.department_id}
    return text, DecisionState(state) if state else None, chosen, {name: value or None for name, value in here.items()}


def _key(text: str) -> int:
    return max(0, min(int(text), LARGEST_KEY))


def _choices() -> dict[str, list[tuple[Any, str]]]:
    """What the filters offer: (value, text)."""
    return {
        "outcome": [("", _("All results")), *((key, str(word)) for key, (_tone, word) in OUTCOMES.items())],
        "state": [("", _("All states")), *((str(key), str(word)) for key, (_tone, word) in EFFECTS.items())],
        "year": [("", _("All years")), *((year, str(year)) for year in list_years())],
        "body": [("", _("All bodies")), *((body.id, body.name) for body in list_bodies())],
        "department": [("", _("All departments")), *((each.id, each.name) for each in list_departments())],
    }
