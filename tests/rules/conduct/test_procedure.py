"""The procedure without a database."""

from datetime import date
from random import Random

import pytest

from govern.conduct.rules.bench import BENCH, propose_bench
from govern.conduct.rules.procedure import STEPS, Position, may_take_step, whose_turn
from govern.conduct.rules.rulings import Terms, check_terms, propose_rung
from govern.conduct.rules.terms import Exclusion, Report, Side, Source, Stance, State, Step
from govern.kernel.errors import InputError

BEFORE, TODAY, AFTER = (date(2027, 5, day) for day in (2, 3, 4))
NO_WAY_ON = {Step.WRITE, Step.PAUSE, Step.STEP_DOWN, Step.NAME, Step.LETTER}


def test_whoever_has_the_turn_can_move_the_case_and_an_open_case_is_somebodys_turn():
    pick = Random(27).choice  # noqa: S311 - the same positions each time
    for _ in range(5000):
        state, due_on = pick(list(State)), pick([BEFORE, TODAY, AFTER])
        stances = {State.TALKS: Stance.SETTLED, State.RULED: Stance.ACCEPTS, State.CLOSED: Stance.SEEN}
        at = Position(
            state=state,
            source=pick([Source.PERSON, Source.MEMBER] if state is State.TALKS else list(Source)),
            today=TODAY,
            due_on=due_on,
            preview_by=due_on,
            says={Side.COMPLAINANT: pick([None, stances.get(state)])},
            rung=pick([None, *range(6)]),
            seated=pick(range(BENCH + 1)),
            report=pick(list(Report)),
            exclusion=pick(list(Exclusion)),
            **{name: pick([True, False]) for name in ("answered", "drafted", "proved", "moot")},
        )
        turn = whose_turn(at)
        assert turn or state is State.CLOSED, at
        for side in turn:
            assert any(may_take_step(at, step, side) for step in STEPS.keys() - NO_WAY_ON), (side, at)


def test_a_bench_has_two_independent_people_and_the_ladder_has_ends():
    assert propose_bench([], [(1, False), (2, False), (3, True)]) == [3, 1]
    assert propose_bench([True, False], [(1, False), (2, True), (3, True)]) == [2]
    assert [propose_rung(last, self_reported=False, highest=4) for last in (None, 1, 3, 4)] == [2, 2, 4, 4]


@pytest.mark.parametrize(
    "terms",
    [
        Terms(2, "So."),
        Terms(2, "So.", remedy="Mend it.", remedy_by=TODAY),
        Terms(0, "So.", stop="Stop it."),
        Terms(4, "So.", months=13, departure="Grave."),
        Terms(3, "So.", months=2, departure="Grave."),
        Terms(5, "So.", departure="Grave."),
    ],
)
def test_a_ruling_that_contradicts_its_measure_is_refused(terms):
    with pytest.raises(InputError) as refused:
        check_terms(terms, proposed=2, highest=4, shielded=False, today=TODAY)
    assert len(refused.value.faults) == 1
