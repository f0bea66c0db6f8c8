"""The page of results, and the same as a sheet."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.currency import major_text
from govern.patients.queries.answers import duty_of, find_own_figures, find_own_member_id
from govern.patients.queries.results import Count, Result, list_results
from govern.patients.queries.rounds import list_rounds
from govern.patients.routes.blueprint import bp
from govern.patients.rules.access import may_manage_patient_rounds, may_read_patient_results
from govern.patients.rules.figures import NIGHTS_MEAN, PATIENTS_MEAN, Figures
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.sheets import Cell

YEARS_IN_CHART = 8


def describe_results(results: Sequence[Result]) -> dict[str, Any]:
    """Return what ``patients/results.html`` needs, for members and for the public alike."""
    by_year = {result.year: result for result in results}
    newest = results[-1] if results else None
    return {
        "results": results,
        "charted": results[-YEARS_IN_CHART:],
        "chosen": by_year.get(request.args.get("year", 0, type=int), newest),
        "meanings": {"patients": PATIENTS_MEAN, "nights": NIGHTS_MEAN},
    }


@bp.get("/")
@allow(may_read_patient_results)
def index() -> Response:
    today = today_here()
    shown = describe_results(list_results(today))
    own = find_own_figures(actor(), today)
    member_id = find_own_member_id(actor(), today)
    may_manage = may_manage_patient_rounds(actor())

    running = []
    for patient_round in list_rounds():
        if patient_round.result_at is not None:
            continue
        if may_manage or (member_id is not None and any(duty_of(patient_round, member_id))):
            running.append(patient_round)
    chosen = shown["chosen"]
    return page(
        "patients/index.html",
        own=own.get(chosen.year, Figures()) if chosen else Figures(),
        answered_years=set(own),
        running=running,
        today=today,
        may_manage=may_manage,
        **shown,
    )


@bp.get("/sheet")
@allow(may_read_patient_results)
def sheet() -> Response:
    head = (_("Year"), _("Figure"), _("Number"), _("Members that responded"), _("Members asked"), _("Note"))
    rows = [row for result in list_results(today_here()) for row in _list_rows(result)]
    return send_table("patients-from-abroad", head, rows)


def _list_rows(result: Result) -> Iterator[Sequence[Cell]]:
    """Yield the figures of a year. Each row carries its own caveats, because rows get copied into other papers."""
    sums = result.sums
    yield _total_row(result, _("Total number of patients"), sums.patients, result.patients)
    for market, number in sums.markets.items():
        yield _market_row(result, market, number, at_least=result.at_least)
    if sums.other is not None:
        yield _market_row(result, _("Other, or not stated"), sums.other, at_least=False)
    if result.markets_withheld:
        yield (result.year, _("Main markets"), "", "", "", _("Withheld to protect individual members' figures."))
    if result.nights.asked:
        yield _total_row(result, _("Nights"), sums.nights, result.nights)
    if result.promotion is not None:
        amount = Decimal(major_text(result.promotion.minor, result.promotion.currency))
        yield (result.year, _("Spent on promotion"), amount, "", "", result.promotion.currency)


def _market_row(result: Result, name: str, number: int, *, at_least: bool) -> Sequence[Cell]:
    notes = []
    if at_least:
        notes.append(_("The true figure may be higher, because not all members reported where their patients live."))
    if result.markets_comparable is False:
        notes.append(
            _("The figures by market cannot be compared with those for %(year)s.", year=str(result.year_before))
        )
    notes += [note.text for note in result.notes]
    return (result.year, name, number, "", "", " ".join(notes))


def _total_row(result: Result, name: str, number: int | None, count: Count) -> Sequence[Cell]:
    notes = []
    if result.is_struck:
        notes.append(_("The result for %(year)s has been struck out.", year=str(result.year)))
    elif number is None:
        notes.append(_("Withheld to protect individual members' figures."))
    elif count.comparable is False:
        notes.append(
            _("Cannot be compared with %(year)s because different members responded.", year=str(result.year_before))
        )
    notes += [note.text for note in result.notes]
    return (result.year, name, "" if number is None else number, count.answered, count.asked, " ".join(notes))
