"""What dues are computed with: the tariff's document, the members' approved figures, reliefs in force."""

import json
from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from fractions import Fraction
from functools import lru_cache
from typing import Any

from sqlalchemy import and_, or_, select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import Relief, Tariff, TariffDocument, TariffRule, UnitDeclaration, WeightBand
from govern.finance.dues.rules.assessment import Band, Scale, Terms
from govern.finance.dues.rules.declarations import AT_ASSESSMENT, DeclarationState, Granted
from govern.finance.dues.rules.scales import document_of_scales
from govern.people.members.queries.membership import get_payer, list_payers
from govern.people.members.queries.register import list_categories


def document_of(tariff: Tariff) -> str:
    """The tariff's document (JSON text); one adopted as plain scales is converted."""
    kept = db.session.scalar(select(TariffDocument.document).where(TariffDocument.tariff_id == tariff.id))
    return kept if kept is not None else json.dumps(_converted(tariff), ensure_ascii=False)


def _converted(tariff: Tariff) -> dict[str, Any]:
    codes = {category.id: category.code for category in list_categories()}
    rules = db.session.scalars(select(TariffRule).where(TariffRule.tariff_id == tariff.id).order_by(TariffRule.id))
    scales = {
        codes[rule.category_id]: Scale(rule.unit, rule.fixed_minor, rule.per_unit_minor, rule.cap_minor)
        for rule in rules
    }
    bands = db.session.scalars(select(WeightBand).where(WeightBand.tariff_id == tariff.id).order_by(WeightBand.id))
    half = (tariff.half_after_month, tariff.half_after_day) if tariff.half_after_month else None
    return document_of_scales(
        tariff.name,
        scales,
        [Band(band.below_minor, band.votes) for band in bands],
        Terms(tariff.currency, half, tariff.start_up_years),
        category_cap=Fraction(tariff.category_cap) if tariff.category_cap else None,
        joining_fees=tariff.joining_fees,
        due=(tariff.due_month, tariff.due_day),
    )


@lru_cache(maxsize=16)
def read_document(text: str) -> engine.Tariff:
    """The tariff of a document; the same text is read once."""
    return engine.read_tariff(text, adopted=True)


def engine_of(tariff: Tariff, text: str | None = None) -> engine.Tariff:
    """The tariff as it computes; ``text``: its document, where that was read already."""
    return read_document(text or document_of(tariff))


def list_assessable(year: int) -> list[engine.Payer]:
    """Members to be assessed for ``year`` with their approved figures, by code."""
    declared = _declared(year)
    return [_payer(row, declared.get(row.id, {})) for row in list_payers(year)]


def sharing_with(made: engine.Tariff, members: Sequence[engine.Payer], year: int) -> Sequence[engine.Payer]:
    """``members``, and everybody else of ``year`` where the tariff shares a total among all."""
    if not engine.shares_totals(made):
        return members
    return list(({one.code: one for one in list_assessable(year)} | {one.code: one for one in members}).values())


def find_payer(member_id: int, year: int) -> engine.Payer:
    """One member as its assessment for ``year`` reads it, whatever its status; NotFoundError when unknown."""
    return _payer(get_payer(member_id, year), _declared(year, member_id).get(member_id, {}))


def _declared(year: int, member_id: int | None = None) -> dict[int, dict[str, str]]:
    """Approved figures of ``year`` and facts that still last, by member; the newest of a fact holds."""
    holds = or_(UnitDeclaration.year == year, and_(UnitDeclaration.lasts, UnitDeclaration.year < year))
    statement = select(UnitDeclaration.member_id, UnitDeclaration.unit, UnitDeclaration.value).where(
        holds, UnitDeclaration.state == DeclarationState.APPROVED
    )
    if member_id is not None:
        statement = statement.where(UnitDeclaration.member_id == member_id)
    found: dict[int, dict[str, str]] = defaultdict(dict)
    for row in db.session.execute(statement.order_by(UnitDeclaration.year, UnitDeclaration.id)):
        found[row.member_id][row.unit] = row.value
    return found


def _payer(row: Any, declared: dict[str, str]) -> engine.Payer:
    units = {} if row.units is None else dict.fromkeys(engine.names_of_count(row.unit), str(row.units))
    flags = {"start_up": "yes" if row.start_up else "no", "public_body": "yes" if row.public_body else "no"}
    return engine.Payer(
        code=row.code,
        name=row.name,
        category=(row.category_code, row.category),
        kind=row.kind or "",
        joined_on=row.joined_on,
        left_on=row.left_on,
        founded_on=found_day(declared.get("founded", "")),
        facts={"country": row.country, **flags, **units, **declared},
        member_id=row.id,
    )


def found_day(text: str) -> date | None:
    """The day of founding as it was declared; None when it is no day."""
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None


def reliefs_of_year(year: int) -> dict[int, list[Granted]]:
    """Approved reliefs that lower an assessment of ``year``, by member, in the order of their approval."""
    return granted_of(list_reliefs_for(year))


def list_reliefs_for(year: int) -> Sequence[Relief]:
    """Reliefs that lower an assessment of ``year``, and those that would once a second person approves them."""
    return db.session.scalars(
        select(Relief)
        .where(
            Relief.kind.in_(AT_ASSESSMENT),
            Relief.refused_at.is_(None),
            Relief.valid_from <= date(year, 12, 31),
            Relief.valid_to >= date(year, 1, 1),
        )
        .order_by(Relief.approved_at, Relief.id)
    ).all()


def granted_of(reliefs: Iterable[Relief]) -> dict[int, list[Granted]]:
    """The approved ones by member, as an assessment reads them."""
    found: dict[int, list[Granted]] = defaultdict(list)
    for one in reliefs:
        if one.approved_at is not None:
            granted = Granted(one.kind, one.percent, one.amount_minor, one.reason, one.approved_by)
            found[one.member_id].append(granted)
    return found
