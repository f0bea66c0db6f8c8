"""Tariffs, what they are applied to, and the votes that follow."""

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from sqlalchemy import func, or_, select

from govern.extensions import db
from govern.finance.dues.models import Assessment, AssessmentVotes, Tariff, TariffDocument, WeightBand
from govern.finance.dues.rules.assessment import Band, votes_for
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


def find_tariff(year: int) -> Tariff | None:
    """The newest tariff adopted for ``year`` or for a year before; its terms hold on, also where no dues rest on it."""
    return db.session.scalar(select(Tariff).where(Tariff.from_year <= year).order_by(Tariff.from_year.desc()).limit(1))


def find_running(year: int) -> tuple[Tariff | None, str | None]:
    """The tariff by which ``year`` is billed and its kept document; none after the last day it names."""
    row = db.session.execute(
        select(Tariff, TariffDocument.document, TariffDocument.valid_to)
        .outerjoin(TariffDocument, TariffDocument.tariff_id == Tariff.id)
        .where(Tariff.from_year <= year)
        .order_by(Tariff.from_year.desc())
        .limit(1)
    ).first()
    return (None, None) if row is None or (row[2] and row[2].year < year) else (row[0], row[1])


def tariff_of_year(year: int) -> Tariff:
    """The tariff by which ``year`` is billed; RuleBrokenError when there is none."""
    found, _document = find_running(year)
    if found is None:
        raise RuleBrokenError(_("There is no tariff for %(year)s. Adopt one first.", year=year))
    return found


def list_tariffs() -> Sequence[Tariff]:
    """All tariffs, newest first."""
    return db.session.scalars(select(Tariff).order_by(Tariff.from_year.desc())).all()


def list_assessments(year: int) -> Sequence[Assessment]:
    """Assessments of ``year`` in the order they were made."""
    return db.session.scalars(select(Assessment).where(Assessment.year == year).order_by(Assessment.id)).all()


def find_assessment(member_id: int, year: int) -> Assessment | None:
    """The member's assessment for ``year``, or None."""
    return db.session.scalar(select(Assessment).where(Assessment.member_id == member_id, Assessment.year == year))


@dataclass(frozen=True, slots=True)
class Share:
    """A member's assessment for a year and the votes it gives (0 without a weight table)."""

    assessment: Assessment
    votes: int


def find_share(member_id: int, year: int) -> Share | None:
    """The member's assessment for ``year`` with its votes, or None."""
    band = (
        select(WeightBand.votes)
        .where(
            WeightBand.tariff_id == Assessment.tariff_id,
            or_(WeightBand.below_minor.is_(None), Assessment.amount_minor < WeightBand.below_minor),
        )
        .order_by(WeightBand.id)
        .limit(1)
        .scalar_subquery()
    )
    kept = select(AssessmentVotes.votes).where(AssessmentVotes.assessment_id == Assessment.id).scalar_subquery()
    statement = select(Assessment, func.coalesce(kept, band, 0))
    found = db.session.execute(statement.where(Assessment.member_id == member_id, Assessment.year == year)).first()
    return Share(*found) if found is not None else None


def weights(year: int) -> dict[int, int]:
    """Votes of each member assessed for ``year``: as kept with it, else by the bands of its tariff."""
    rows = db.session.execute(
        select(Assessment.member_id, Assessment.amount_minor, Assessment.tariff_id, AssessmentVotes.votes)
        .outerjoin(AssessmentVotes, AssessmentVotes.assessment_id == Assessment.id)
        .where(Assessment.year == year)
    ).all()
    bands: dict[int, list[Band]] = {}
    if rows:
        tariffs = {row.tariff_id for row in rows}
        found = select(WeightBand).where(WeightBand.tariff_id.in_(tariffs)).order_by(WeightBand.id)
        for band in db.session.scalars(found):
            bands.setdefault(band.tariff_id, []).append(Band(band.below_minor, band.votes))
    return {
        row.member_id: votes_for(row.amount_minor, bands[row.tariff_id]) if row.votes is None else row.votes
        for row in rows
        if row.votes is not None or row.tariff_id in bands
    }


def category_cap(year: int) -> Fraction | None:
    """The largest share of the votes one category may hold in ``year``, or None when there is no limit."""
    tariff = find_tariff(year)
    return Fraction(tariff.category_cap) if tariff is not None and tariff.category_cap else None
