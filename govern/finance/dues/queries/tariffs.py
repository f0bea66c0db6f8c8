"""Tariffs, and the reliefs with which dues are computed from them."""

import json
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from functools import lru_cache
from typing import Any

from sqlalchemy import select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import (
    NEWEST_TARIFF_FIRST,
    Assessment,
    AssessmentVotes,
    Relief,
    Tariff,
    TariffDocument,
    TariffRule,
    WeightBand,
)
from govern.finance.dues.rules.declarations import AT_ASSESSMENT, GrantedRelief
from govern.finance.dues.rules.scales import Band, Scale, Terms, document_of_scales, votes_for
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.categories import list_categories
from govern.services.cluster.queries import today_here


def document_of(tariff: Tariff) -> str:
    """Return the tariff's document as JSON text. One that was stored as plain scales is converted."""
    kept = db.session.scalar(select(TariffDocument.document).where(TariffDocument.tariff_id == tariff.id))
    return kept if kept is not None else json.dumps(_converted(tariff), ensure_ascii=False)


def _converted(tariff: Tariff) -> dict[str, Any]:
    """Return the tariff document for a tariff that was stored only as plain scales and bands of votes."""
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
        Terms(tariff.currency, half_after=half, start_up_years=tariff.start_up_years),
        category_cap=Fraction(tariff.category_cap) if tariff.category_cap else None,
        joining_fees=tariff.joining_fees,
        due=(tariff.due_month, tariff.due_day),
    )


@lru_cache(maxsize=16)
def read_document(text: str) -> engine.Tariff:
    """The tariff of a document; the same text is read once."""
    return engine.read_tariff(text, adopted=True)


def engine_of(tariff: Tariff, text: str | None = None) -> engine.Tariff:
    """Return the tariff in the form that computes dues. Pass ``text`` if its document was read already."""
    return read_document(text or document_of(tariff))


def reliefs_of_year(year: int) -> dict[int, list[GrantedRelief]]:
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


def granted_of(reliefs: Iterable[Relief]) -> dict[int, list[GrantedRelief]]:
    """Return the approved ones among these reliefs by member, in the form that computing dues reads."""
    found: dict[int, list[GrantedRelief]] = defaultdict(list)
    for relief in reliefs:
        if relief.approved_at is not None:
            granted = GrantedRelief(relief.kind, relief.percent, relief.amount_minor, relief.reason, relief.approved_by)
            found[relief.member_id].append(granted)
    return found


def find_tariff(year: int) -> Tariff | None:
    """Return the newest tariff for ``year`` or earlier. Its terms for lateness hold even after it has run out."""
    return db.session.scalar(select(Tariff).where(Tariff.from_year <= year).order_by(*NEWEST_TARIFF_FIRST).limit(1))


def find_running(year: int) -> tuple[Tariff | None, str | None]:
    """Return the tariff by which ``year`` is billed and its stored document; none once the tariff has run out."""
    row = db.session.execute(
        select(Tariff, TariffDocument.document, TariffDocument.valid_to)
        .outerjoin(TariffDocument, TariffDocument.tariff_id == Tariff.id)
        .where(Tariff.from_year <= year)
        .order_by(*NEWEST_TARIFF_FIRST)
        .limit(1)
    ).first()
    if row is None:
        return None, None
    tariff, document, valid_to = row
    if valid_to and valid_to.year < year:
        return None, None
    return tariff, document


def tariff_of_year(year: int) -> Tariff:
    """Return the tariff by which ``year`` is billed; RuleBrokenError when there is none."""
    found, _document = find_running(year)
    if found is None:
        raise RuleBrokenError(_("There is no fee scale for %(year)s. Adopt one first.", year=year))
    return found


def is_by_periods(year: int) -> bool:
    """Return whether the dues of ``year`` go by the month, quarter or half-year."""
    tariff, text = find_running(year)
    return tariff is not None and not engine_of(tariff, text).is_yearly


def list_tariffs() -> Sequence[Tariff]:
    return db.session.scalars(select(Tariff).order_by(*NEWEST_TARIFF_FIRST)).all()


def list_assessments(year: int) -> Sequence[Assessment]:
    """Assessments of ``year`` in the order they were made."""
    return db.session.scalars(select(Assessment).where(Assessment.year == year).order_by(Assessment.id)).all()


def find_assessment(member_id: int, year: int) -> Assessment | None:
    return db.session.scalar(select(Assessment).where(Assessment.member_id == member_id, Assessment.year == year))


@dataclass(frozen=True, slots=True)
class Share:
    """A member's assessment for a year and the votes it gives (0 without a weight table)."""

    assessment: Assessment
    votes: int


def find_share(member_id: int, year: int) -> Share | None:
    found = find_assessment(member_id, year)
    return Share(found, weights(year, member_id).get(member_id, 0)) if found else None


def weights(year: int, member_id: int | None = None, *, on: date | None = None) -> dict[int, int]:
    """Return by member the votes that its dues of ``year`` give today, or ``on`` a day; for all assessed, or one."""
    statement = (
        select(Assessment.member_id, Assessment.amount_minor, Assessment.tariff_id)
        .add_columns(AssessmentVotes.votes, AssessmentVotes.earlier)
        .outerjoin(AssessmentVotes, AssessmentVotes.assessment_id == Assessment.id)
        .where(Assessment.year == year)
    )
    if member_id is not None:
        statement = statement.where(Assessment.member_id == member_id)
    rows = db.session.execute(statement).all()

    # An assessment without stored votes gets them from the bands of its tariff, if that has any.
    bands: dict[int, list[Band]] = {}
    tariff_ids = {row.tariff_id for row in rows if row.votes is None}
    if tariff_ids:
        stored_bands = select(WeightBand).where(WeightBand.tariff_id.in_(tariff_ids)).order_by(WeightBand.id)
        for band in db.session.scalars(stored_bands):
            bands.setdefault(band.tariff_id, []).append(Band(band.below_minor, band.votes))
    votes = {}
    for row in rows:
        if row.earlier is not None:
            votes[row.member_id] = _votes_on(row, on or today_here())
        elif row.votes is not None:
            votes[row.member_id] = row.votes
        elif row.tariff_id in bands:
            votes[row.member_id] = votes_for(row.amount_minor, bands[row.tariff_id])
    return votes


def _votes_on(row: Any, day: date) -> int:
    for changed_on, votes in json.loads(row.earlier):
        if day < date.fromisoformat(changed_on):
            return int(votes)
    return int(row.votes)


def category_cap(year: int) -> Fraction | None:
    """Return the largest share of the votes that one category may hold in ``year``; None without a limit."""
    tariff = find_tariff(year)
    return Fraction(tariff.category_cap) if tariff is not None and tariff.category_cap else None
