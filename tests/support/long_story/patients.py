"""Patients from abroad: three years with a result, and last year's round, which is open."""

from functools import partial

from govern.demo.founding import World
from govern.demo.patients import add_up, ask_for_figures, give_figures
from tests.support.long_story import past_campaigns


def plan(world: World) -> None:
    line = world.timeline
    # The open round was asked for twelve days ago, about a year that was over by then.
    first_year = line.on(-12).year - 4
    for place in range(3):
        year = first_year + place
        line.add_on(-110, 10, partial(ask_for_figures, world, year, closes_in=-100))
        line.add_on(-105, 11, partial(give_figures, world, year, place))
        line.add_on(-95, 10, partial(add_up, world, year))
    last_year = first_year + 3
    past_campaigns.plan(world, range(first_year, last_year))
    line.add_on(-12, 10, partial(ask_for_figures, world, last_year, closes_in=18))
    line.add_on(-8, 11, partial(give_figures, world, last_year, 3))
