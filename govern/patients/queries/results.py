"""The results that have appeared. The page, the sheet, the public JSON and goals all read them here."""

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.clock import local_day
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.overview import signals as overview_signals
from govern.patients.models import PatientNote, PatientRound
from govern.patients.queries.rounds import list_rounds
from govern.patients.rules.disclosure import Sums
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class Count:
    """How many members were asked for a figure, and how many gave it."""

    asked: int
    answered: int
    comparable: bool | None
    """Whether the same members answered as for the result before. None where there is nothing to compare."""


@dataclass(frozen=True, slots=True)
class Result:
    year: int
    appeared_on: date
    sums: Sums
    patients: Count
    nights: Count
    year_before: int | None
    """The year of the result before this one. A year may have been left out."""
    notes: Sequence[PatientNote]
    promotion: Money | None


def list_results(today: date) -> list[Result]:
    """Return every result, the earliest year first."""
    rounds = [one for one in list_rounds() if one.result_at is not None]
    if not rounds:
        return []
    notes = defaultdict(list)
    for note in db.session.scalars(select(PatientNote).order_by(PatientNote.id)):
        notes[note.year].append(note)
    promotion = _find_promotion([one.year for one in rounds], today)

    results = []
    before = None
    for patient_round in rounds:
        assert patient_round.result and patient_round.result_at  # noqa: S101, PT018 - both are written together
        stored = json.loads(patient_round.result)
        result = Result(
            year=patient_round.year,
            appeared_on=local_day(patient_round.result_at, get_cluster().zone),
            sums=Sums(stored["patients"], dict(stored["markets"]), stored["other"], stored["nights"]),
            patients=_count(patient_round, before, "patients"),
            nights=_count(patient_round, before, "nights"),
            year_before=before.year if before else None,
            notes=notes[patient_round.year],
            promotion=promotion.get(patient_round.year),
        )
        results.append(result)
        before = patient_round
    return results


def _count(patient_round: PatientRound, before: PatientRound | None, figure: str) -> Count:
    stored = json.loads(patient_round.result or "{}")
    comparable = None
    if before is not None:
        comparable = patient_round.covers_same_members(before, figure)
    return Count(stored["asked"][figure], stored["answered"][figure], comparable)


def _find_promotion(years: Sequence[int], today: date) -> dict[int, Money]:
    sum_promotion = overview_signals.promotion_spending.find()
    if sum_promotion is None:
        return {}
    currency = get_cluster().currency
    return {year: Money(minor, currency) for year, minor in sum_promotion(years, today).items()}


def list_measurements(today: date) -> Iterator[tuple[str, str]]:
    """Yield each figure that is shown as a key and a sentence, for the judge of a goal. The newest comes first."""
    for result in reversed(list_results(today)):
        for key, sentence in _list_sentences(result):
            if result.notes:
                yield key, _("%(result)s. This result has a correction note.", result=sentence)
            else:
                yield key, sentence


def _list_sentences(result: Result) -> Iterator[tuple[str, str]]:
    year = str(result.year)
    sums = result.sums
    if sums.patients is not None:
        sentence = _(
            "Patients from abroad in %(year)s: %(number)s (%(answered)s of %(asked)s members answered)",
            year=year,
            number=sums.patients,
            answered=result.patients.answered,
            asked=result.patients.asked,
        )
        yield f"patients:{year}", sentence
    for place, (market, number) in enumerate(sums.markets.items()):
        sentence = _("Patients from %(market)s in %(year)s: %(number)s", market=market, year=year, number=number)
        yield f"patients:{year}:{place}", sentence
    if sums.nights is not None:
        sentence = _("Nights spent by patients from abroad in %(year)s: %(number)s", year=year, number=sums.nights)
        yield f"nights:{year}", sentence
