"""Patients from abroad: the figures of two years."""

from functools import partial

from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.patients.actions import give_answer, open_round, show_result
from govern.patients.queries.rounds import get_round
from govern.patients.rules.figures import Figures
from govern.patients.rules.rounds import Question

MARKETS = ("United Kingdom", "Germany", "Nordic countries", "Gulf states")
# In the first year: patients in all, then from each market. Only two members have patients from the Gulf, so that
# market is never shown.
PATIENTS = {
    "M01": (410, 120, 90, 40, 25),
    "M02": (330, 110, 60, 35, 0),
    "M03": (260, 70, 85, 30, 0),
    "M04": (140, 30, 25, 10, 45),
    "M05": (190, 80, 30, 20, 0),
    "M06": (380, 170, 70, 55, 0),
    "M07": (210, 105, 35, 25, 0),
    "M08": (150, 45, 50, 20, 0),
}
# For each of the four years, against the first.
PERCENT = (100, 118, 131, 142)
# It first answers for the second year, so the first two are not comparable.
LATECOMER = "M08"
ANSWERED_SO_FAR = ("M01", "M02", "M03", "M05")


def plan(world: World) -> None:
    line = world.timeline
    # A year's result cannot be released before the next April.
    last_year = line.on(-200).year - 1
    for place, year in enumerate((last_year - 1, last_year), 1):
        line.add_on(-110, 10, partial(ask_for_figures, world, year, closes_in=-100))
        line.add_on(-105, 11, partial(give_figures, world, year, place))
        line.add_on(-95, 10, partial(add_up, world, year))


def ask_for_figures(world: World, year: int, *, closes_in: int) -> None:
    question = Question(
        patient_categories=frozenset(world.members[code].category_id for code in PATIENTS),
        night_categories=frozenset(),
        markets=MARKETS,
        closes_on=world.timeline.on(closes_in),
    )
    open_round(world.staff(RECORDS), year, question)


def give_figures(world: World, year: int, place: int) -> None:
    is_open_round = place == len(PERCENT) - 1
    for code, first_numbers in PATIENTS.items():
        if place == 0 and code == LATECOMER:
            continue
        if is_open_round and code not in ANSWERED_SO_FAR:
            continue
        total, *by_market = (number * PERCENT[place] // 100 for number in first_numbers)
        figures = Figures(total, dict(zip(MARKETS, by_market, strict=True)))
        give_answer(world.delegate(code), get_round(year), figures)


def add_up(world: World, year: int) -> None:
    show_result(world.staff(RECORDS), get_round(year))
