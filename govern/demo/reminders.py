"""Reminders of the story: the two who pay late are written to, the statements of the bank are asked for afterwards."""

from govern.demo.founding import World
from govern.demo.people import FINANCE
from govern.finance.dues.actions.requests import ask_relief
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.actions import ask_sending, hold, send_in_worker, set_terms
from govern.finance.dunning.rules import Level, Terms

LEVELS = (Level(15), Level(45), Level(75))
TOLERANCE = 5_00


def plan(world: World) -> None:
    line = world.timeline
    line.add(line.at(line.on(-140), 9), lambda: _terms(world, None))
    for offset in (-130, -100, -70, -45):
        line.add(line.at(line.on(offset), 10), lambda: _send(world))
    line.add(line.at(line.on(-20), 9), lambda: _terms(world, 5))
    line.add(line.at(line.on(-12), 9), lambda: _hold(world))


def _terms(world: World, bank_days: int | None) -> None:
    """Statements are imported from D-20 on; before that nobody could ask for them."""
    set_terms(world.staff(FINANCE), Terms(LEVELS, TOLERANCE, bank_days))


def _send(world: World) -> None:
    run = ask_sending(world.staff(FINANCE))
    send_in_worker({"run": run.id})


def _hold(world: World) -> None:
    """M19 asks for instalments and waits for an answer; reminders stop meanwhile, the vote stays suspended."""
    day, member, reason = world.timeline.on(-12), world.members["M19"], "Talks about instalments"
    hold(world.staff(FINANCE), member, until_on=world.timeline.on(10), reason=reason, today=day)
    ask_relief(
        world.delegate("M19"),
        member,
        kind=ReliefKind.PLAN,
        parts=3,
        valid_from=world.timeline.on(14),
        reason="Two cancelled seasons; we can pay monthly",
        today=day,
    )
