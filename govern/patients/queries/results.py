"""The results that have appeared. The page, the sheet, the public JSON and goals all read them here."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.clock import local_day
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.overview import signals as overview_signals
from govern.patients.models import PatientNote, PatientRound
from govern.patients.queries.answers import list_years_lacking_markets
from govern.patients.queries.rounds import list_rounds, list_strikes
from govern.patients.rules.disclosure import Sums
from govern.services.cluster.queries import get_cluster

NO_SUMS = Sums(patients=None, markets={}, other=None, nights=None)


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
    updated_on: date
    sums: Sums
    """Empty where the year is struck out."""
    is_struck: bool
    at_least: bool
    """Whether the markets lack the patients of somebody who gave only a total."""
    markets_withheld: bool
    patients: Count
    nights: Count
    before: Result | None
    """The result that this one is compared with. A year between them may have been left out, or struck out."""
    notes: Sequence[PatientNote]
    promotion: Money | None

    @property
    def year_before(self) -> int | None:
        return self.before.year if self.before else None

    @property
    def markets_comparable(self) -> bool | None:
        """Whether both breakdowns hold all patients of the same members. None unless there are two."""
        if self.before is None or not (self.sums.markets and self.before.sums.markets):
            return None
        return self.patients.comparable and not (self.at_least or self.before.at_least)


def list_results(today: date) -> list[Result]:
    """Return every result, the earliest year first."""
    rounds = {one.year: one for one in list_rounds() if one.result_at is not None}
    if not rounds:
        return []
    notes = defaultdict(list)
    for note in db.session.scalars(select(PatientNote).order_by(PatientNote.id)):
        notes[note.year].append(note)
    promotion = _find_promotion(list(rounds), today)
    struck = list_strikes()
    incomplete = _list_incomplete(rounds.values())

    results = []
    last_standing: Result | None = None
    for year, patient_round in rounds.items():
        is_struck = year in struck
        sums = NO_SUMS if is_struck else _read_sums(patient_round)
        before = None if is_struck else last_standing
        round_before = rounds[before.year] if before else None
        result = Result(
            year=year,
            updated_on=_last_change(patient_round, notes[year]),
            sums=sums,
            is_struck=is_struck,
            at_least=bool(sums.markets) and year in incomplete,
            markets_withheld=bool(patient_round.markets) and not (sums.markets or is_struck),
            patients=_count(patient_round, round_before, "patients"),
            nights=_count(patient_round, round_before, "nights"),
            before=before,
            notes=[note for note in notes[year] if note.text and note.undone_on is None],
            promotion=promotion.get(year),
        )
        results.append(result)
        if not is_struck:
            last_standing = result
    return results


def _read_sums(patient_round: PatientRound) -> Sums:
    stored = json.loads(patient_round.result or "{}")
    return Sums(stored["patients"], dict(stored["markets"]), stored["other"], stored["nights"])


def _list_incomplete(rounds: Collection[PatientRound]) -> set[int]:
    """Return the years whose markets are incomplete. Results from before 0.4.0 do not say, but their answers do."""
    said = {one.year: json.loads(one.result or "{}").get("at_least") for one in rounds}
    incomplete = {year for year, at_least in said.items() if at_least}
    unsaid = [year for year, at_least in said.items() if at_least is None]
    return incomplete | list_years_lacking_markets(unsaid)


def _last_change(patient_round: PatientRound, notes: Sequence[PatientNote]) -> date:
    assert patient_round.result_at  # noqa: S101 - it has been released
    appeared_on = local_day(patient_round.result_at, get_cluster().zone)
    return max([appeared_on, *(note.undone_on or note.written_on for note in notes)])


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
                yield key, _("%(result)s. A correction note has been added to this result.", result=sentence)
            else:
                yield key, sentence


def list_measurement_keys(patient_round: PatientRound) -> list[str]:
    """Return the keys that ``list_measurements`` can have given for this year."""
    year = patient_round.year
    markets = [f"patients:{year}:{place}" for place in range(len(patient_round.question.markets))]
    return [f"patients:{year}", f"nights:{year}", *markets]


def list_struck_measurements(keys: Collection[str]) -> set[str]:
    """Return those keys of ``list_measurements`` whose year has been struck out since."""
    struck = list_strikes()
    return {key for key in keys if int(key.split(":")[1]) in struck}


def _list_sentences(result: Result) -> Iterator[tuple[str, str]]:
    # A message would take an int of four digits for a year, and write it without a separator.
    year = str(result.year)
    sums = result.sums
    if sums.patients is not None:
        sentence = ngettext(
            "Patients from abroad in %(year)s: %(number)s (%(answered)s of %(num)s member answered)",
            "Patients from abroad in %(year)s: %(number)s (%(answered)s of %(num)s members answered)",
            result.patients.asked,
            year=year,
            number=Decimal(sums.patients),
            answered=result.patients.answered,
        )
        yield f"patients:{year}", sentence
    for place, (market, number) in enumerate(sums.markets.items()):
        shown: Decimal | str = Decimal(number)
        if result.at_least:
            # A goal's target often says "at least" too, so the judge is told why this figure does.
            shown = _("at least %(number)s (not all members reported where their patients live)", number=shown)
        sentence = _("Patients from %(market)s in %(year)s: %(number)s", market=market, year=year, number=shown)
        yield f"patients:{year}:{place}", sentence
    if sums.nights is not None:
        nights = Decimal(sums.nights)
        sentence = _("Nights spent by patients from abroad in %(year)s: %(number)s", year=year, number=nights)
        yield f"nights:{year}", sentence
