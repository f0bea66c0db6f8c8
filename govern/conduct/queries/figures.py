"""All that those outside a case learn of it: counts without names, and the reports that were published."""

from collections import Counter, defaultdict
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from govern.conduct.models import Case
from govern.conduct.rules.procedure import Outcome, Report, Rung, Source
from govern.conduct.rules.rulings import is_named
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
    """The complaints received on these days, by clause and by ``COLUMNS``."""
    told = select(Case.clause, Case.few_bound, Case.rung, Case.outcome).order_by(Case.few_bound, Case.clause)
    rows = db.session.execute(told.where(Case.source != Source.SANCTION, Case.received_on.between(first, last)))
    found: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for clause, few_bound, rung, outcome in rows:
        found[_name(clause, few_bound=few_bound)][_column(rung, outcome)] += 1
    return dict(found)


def count_breaches(first: date, last: date) -> Counter[str]:
    """The breaches that became final on these days, by clause."""
    final = Case.source != Source.SANCTION, Case.rung > 0, Case.final_on.between(first, last)
    rows = db.session.execute(select(Case.clause, Case.few_bound).where(*final).order_by(Case.clause))
    return Counter(_name(clause, few_bound=few_bound) for clause, few_bound in rows)


def _name(clause: str, *, few_bound: bool) -> str:
    return _("Clauses for only one or two members") if few_bound else clause or _("Without a clause")


def _column(rung: int | None, outcome: Outcome | None) -> str:
    if rung is not None:
        return "breach" if rung else "no_breach"
    return "open" if outcome is None else "refused" if outcome is Outcome.REFUSED else "dropped"


class CaseReport(NamedTuple):
    """What was published of a case. ``member_id`` and ``member``: None where it is not named, or no longer."""

    number: str
    published_on: date
    standard_id: int | None
    clause: str
    words: str
    rung: Rung
    text: str
    member_id: int | None
    member: str | None


def report_of(case: Case, today: date) -> CaseReport:
    """As the public reads it today, or would."""
    published_on, rung = case.published_on or today, Rung(case.rung or 0)
    named = (case.member_id, case.member.name) if is_named(rung, published_on, today) else (None, None)
    return CaseReport(
        case.number, published_on, case.standard_id, case.clause, case.words, rung, case.report_text, *named
    )


def list_reports(today: date) -> list[CaseReport]:
    """The newest first."""
    published = select(Case).where(Case.report == Report.PUBLISHED).options(joinedload(Case.member))
    return [
        report_of(each, today) for each in db.session.scalars(published.order_by(Case.published_on.desc(), Case.id))
    ]
