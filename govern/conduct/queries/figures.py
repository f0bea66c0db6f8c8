"""The yearly figures of complaints, which name nobody."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import joinedload

from govern.conduct.models import Case
from govern.conduct.rules.terms import Outcome, Source
from govern.extensions import db
from govern.kernel.messages import gettext as _

COLUMNS = {
    "open": _("Open"),
    "refused": _("Refused"),
    "dropped": _("Settled or withdrawn"),
    "no_breach": _("No breach"),
    "breach": _("Breach"),
}


def count_by_clause(first: date, last: date) -> dict[str, Counter[str]]:
    """Count the complaints received between two days, by clause and by how they ended, for the yearly figures.

    Appeals against sanctions are no complaints. Clauses that bind few members (``few_bound``) share one heading, so
    that the figures do not show who was accused. A complaint about several clauses counts under each.
    """
    rows = []
    for case in _list_complaints(Case.received_on.between(first, last)):
        if not case.charges:
            rows.append((False, "", _column(case.rung, case.outcome)))
        for charge in case.charges:
            is_cleared = case.rung and charge not in case.list_broken()
            column = "no_breach" if is_cleared else _column(case.rung, case.outcome)
            rows.append((charge.few_bound, charge.clause, column))
    found: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for few_bound, clause, column in sorted(rows):
        found[_name(clause, few_bound=few_bound)][column] += 1
    return dict(found)


def count_breaches(first: date, last: date) -> Counter[str]:
    """The breaches that became final on these days, by clause."""
    cases = _list_complaints(Case.final_on.between(first, last))
    broken = [charge for case in cases for charge in case.list_broken()]
    broken.sort(key=lambda charge: charge.clause)
    return Counter(_name(charge.clause, few_bound=charge.few_bound) for charge in broken)


def _list_complaints(wanted: ColumnElement[bool]) -> Sequence[Case]:
    complaints = select(Case).where(Case.source != Source.SANCTION, wanted)
    return db.session.scalars(complaints.options(joinedload(Case.further_clauses))).unique().all()


def _name(clause: str, *, few_bound: bool) -> str:
    """Return the heading under which a clause is counted."""
    # The figures of a clause that binds only one or two members would show who was accused.
    if few_bound:
        return _("Clauses that apply to only one or two members")
    return clause or _("Not linked to a clause")


def _column(rung: int | None, outcome: Outcome | None) -> str:
    """Return the key of COLUMNS under which a case is counted. A final ruling counts even before the case closes."""
    if rung is not None:
        return "breach" if rung else "no_breach"
    if outcome is None:
        return "open"
    if outcome is Outcome.REFUSED:
        return "refused"
    return "dropped"
