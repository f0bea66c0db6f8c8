"""Members as the tariff engine reads them: with their approved figures, and what they were earlier in the year."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from sqlalchemy import and_, literal, null, or_, select, union_all

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import FORMER_CLASS, FormerFigure, UnitDeclaration
from govern.finance.dues.rules.declarations import DeclarationState
from govern.people.members.models import CategoryAssignment
from govern.people.members.queries.membership import list_category_assignments
from govern.people.members.queries.payers import get_payer, list_payers
from govern.people.members.rules.import_counts import is_same_count
from govern.tariffs.payers import Earlier


def list_assessable(year: int) -> list[engine.Payer]:
    """Members that belong to the cluster in ``year`` with their approved figures, by code."""
    return describe_payers(list_payers(year), year)


def describe_payers(rows: Sequence[Any], year: int) -> list[engine.Payer]:
    """Describe rows of ``list_payers`` to the tariff engine, with their approved figures."""
    declared, former = _read_figures(year, rows[0].id if len(rows) == 1 else None)
    categories = defaultdict(list)
    if recategorised := [row.id for row in rows if row.has_other_categories]:
        for assignment in list_category_assignments(*recategorised):
            if assignment.valid_from.year <= year:
                categories[assignment.member_id].append(assignment)
    payers = []
    for row in rows:
        payer = _payer(row, declared.get(row.id, {}))
        if row.id in former or row.id in categories:
            earlier = _list_earlier(row, year, declared.get(row.id, {}), former[row.id], categories[row.id])
            payer = replace(payer, earlier=earlier)
        payers.append(payer)
    return payers


def sharing_with(document: engine.Tariff, members: Sequence[engine.Payer], year: int) -> Sequence[engine.Payer]:
    """Return ``members``, and also everybody else of ``year`` where the tariff shares a total among all."""
    if not engine.shares_totals(document):
        return members
    by_code = {payer.code: payer for payer in list_assessable(year)}
    # The caller may have changed a member, such as a joiner's day of joining, which is not stored yet.
    for payer in members:
        by_code[payer.code] = payer
    return list(by_code.values())


def find_payer(member_id: int, year: int) -> engine.Payer:
    """One member as its assessment for ``year`` reads it, whatever its status; NotFoundError when unknown."""
    return describe_payers([get_payer(member_id, year)], year)[0]


def _read_figures(year: int, member_id: int | None) -> tuple[dict[int, dict[str, str]], dict[int, list[Any]]]:
    """Return by member the figures of ``year`` and the facts that still last, and what they were before each change."""
    holds = or_(UnitDeclaration.year == year, and_(UnitDeclaration.lasts, UnitDeclaration.year < year))
    before = select(
        FormerFigure.member_id,
        FormerFigure.unit,
        FormerFigure.value,
        FormerFigure.until_on,
        literal(year).label("year"),
    ).where(FormerFigure.is_of(year))
    approved = select(
        UnitDeclaration.member_id, UnitDeclaration.unit, UnitDeclaration.value, null(), UnitDeclaration.year
    ).where(holds, UnitDeclaration.state == DeclarationState.APPROVED)
    if member_id is not None:
        before = before.where(FormerFigure.member_id == member_id)
        approved = approved.where(UnitDeclaration.member_id == member_id)
    declared: dict[int, dict[str, str]] = defaultdict(dict)
    former: dict[int, list[Any]] = defaultdict(list)
    # The newest of a lasting fact holds.
    rows: Sequence[Any] = db.session.execute(union_all(before, approved).order_by("year", "until_on")).all()
    for row in rows:
        if row.until_on is None:
            declared[row.member_id][row.unit] = row.value
        else:
            former[row.member_id].append(row)
    return declared, former


def _list_earlier(
    row: Any, year: int, declared: Mapping[str, str], former: Sequence[Any], categories: Sequence[CategoryAssignment]
) -> tuple[Earlier, ...]:
    """Return how the member differed before each change of the year from what it is at the end."""
    payer = _payer(row, declared)
    days = {figure.until_on for figure in former}
    days |= {assignment.valid_from for assignment in categories if assignment.valid_from > date(year, 1, 1)}
    earlier = []
    for day in sorted(days):
        names, unit = payer.category, row.unit
        for assignment in categories:
            if assignment.valid_from < day:
                names, unit = (assignment.category.code, assignment.category.name), assignment.category.unit
        facts = _facts(row, unit, declared)
        # The first change from this day on says what the figure was until then.
        facts |= {figure.unit: figure.value for figure in reversed(former) if figure.until_on >= day}
        kind = facts.pop(FORMER_CLASS, payer.kind)
        keys = [key for key in facts | dict(payer.facts) if facts.get(key) != payer.facts.get(key)]
        earlier.append(Earlier(day, names, kind, {key: facts.get(key, "") for key in keys}))
    return tuple(earlier)


def _facts(row: Any, unit: str, declared: Mapping[str, str]) -> dict[str, str]:
    """Return a member's facts in a category that counts ``unit``. What it has ``declared`` wins over the register."""
    units: dict[str, str] = {}
    if row.units is not None and (row.counted in ("", unit) or is_same_count(row.counted, unit)):
        # A formula may use any of the names of the count, such as "beds" or "units".
        units = dict.fromkeys(engine.names_of_label(unit), str(row.units))
    flags = {"start_up": "yes" if row.start_up else "no", "public_body": "yes" if row.public_body else "no"}
    return {"country": row.country, **flags, **units, **declared}


def _payer(row: Any, declared: Mapping[str, str]) -> engine.Payer:
    """Describe a member as it is at the end of the year."""
    # The register has a leaver's first day outside the cluster, and the engine wants its last day inside.
    last_day = row.left_on - timedelta(days=1) if row.left_on else None
    away = None
    if row.returned_on:
        # A member that was imported as a former one has no recorded departure.
        away = (row.away_from or date.min, row.returned_on)
    return engine.Payer(
        code=row.code,
        name=row.name,
        category=(row.category_code, row.category),
        kind=row.kind or "",
        joined_on=row.joined_on,
        left_on=last_day,
        founded_on=found_day(declared.get("founded", "")),
        facts=_facts(row, row.unit, declared),
        member_id=row.id,
        away=away,
    )


def found_day(text: str) -> date | None:
    """Return the declared day of founding, or None when the text is no day. A declaration is refused for None."""
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None
