"""What a drafted tariff would change in years whose dues are calculated already."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import exists, select

from govern import tariffs as engine
from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff, TariffCorrection
from govern.finance.dues.queries.calculating import is_closed_year, recalculate
from govern.finance.dues.queries.tariffs import list_assessments, weights
from govern.finance.dues.queries.unbilled import list_earlier_billing
from govern.finance.dues.rules.earlier_billing import list_resuming_days
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _


@dataclass(frozen=True, slots=True)
class ChangedDues:
    year: int
    name: str
    before_minor: int
    after_minor: int
    votes_before: int
    votes_after: int

    @property
    def changes_votes(self) -> bool:
        return self.votes_before != self.votes_after


def list_corrected_years(from_year: int) -> Sequence[int]:
    """Return the assessed years that a tariff from ``from_year`` would govern. With any, it is a correction."""
    has_later_tariff = exists().where(Tariff.from_year > from_year, Tariff.from_year <= Assessment.year)
    years = select(Assessment.year).where(Assessment.year >= from_year, ~has_later_tariff)
    return db.session.scalars(years.distinct().order_by(Assessment.year)).all()


def _check_resuming_days(document: engine.Tariff, year: int) -> None:
    """Refuse a period that would reach back into what was billed before Govern, and so bill that again."""
    for earlier in list_earlier_billing(year):
        if earlier.resumes_on and earlier.resumes_on not in list_resuming_days(document, year):
            raise RuleBrokenError(
                _(
                    "Govern charges dues from %(day)s, so a billing period must begin on that date. Change the "
                    "period from next year instead.",
                    day=earlier.resumes_on,
                )
            )


def preview_correction(document: engine.Tariff, years: Sequence[int]) -> list[ChangedDues]:
    """Return whose dues or votes would change. Refuse a closed year, and a tariff that leaves any member out."""
    changes = []
    for year in years:
        if is_closed_year(year):
            raise RuleBrokenError(
                _(
                    "The accounts for %(year)s are closed, so the fee scale for that year cannot be changed. "
                    "Choose a later start year.",
                    year=year,
                )
            )
        if document.valid_to and document.valid_to.year < year:
            raise InputError(_("valid_to: the fee scale ends before %(year)s. Change its end date.", year=year))
        _check_resuming_days(document, year)
        assessments = list_assessments(year)
        calculation = recalculate(document, assessments, year)
        if calculation.faults:
            raise InputError(calculation.faults)
        votes = weights(year, on=date.max)
        for stored in assessments:
            dues = calculation.dues[stored.member_id]
            change = ChangedDues(
                year=year,
                name=dues.payer.name,
                before_minor=stored.amount_minor,
                after_minor=dues.computation.amount_minor,
                votes_before=votes.get(stored.member_id, 0),
                votes_after=dues.votes,
            )
            if change.before_minor != change.after_minor or change.changes_votes:
                changes.append(change)
    return changes


def get_correction(correction_id: int) -> TariffCorrection:
    return fetch(TariffCorrection, correction_id)


def find_waiting_correction(draft_id: int) -> TariffCorrection | None:
    return db.session.scalar(select(TariffCorrection).filter_by(draft_id=draft_id, closed_at=None))
