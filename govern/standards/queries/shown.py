"""Which members have shown, by accepted evidence, that they keep a whole standard."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from govern.standards.queries.commitments import Party, open_book
from govern.standards.queries.editions import Held
from govern.standards.rules.commitments import State


class Shown(NamedTuple):
    """A standard in force, and the keys of the members that it binds and of those that have shown to keep it."""

    held: Held
    bound: frozenset[int]
    shown: frozenset[int]


def list_shown(day: date, members: Sequence[Party]) -> list[Shown]:
    """Shown: the member complies with every duty and ban, each proof they ask for is accepted, and there is one."""
    book, found = open_book(day, *(member.id for member in members)), []
    for asking in book.catalogue.current:
        binding = {each.key for each in asking.questions if each.clause.level.is_binding}
        bound, shown = set(), set()
        for member in members:
            states = {state for state, keys in book.states_of(member, asking).items() if keys & binding}
            if states - {State.EXEMPT}:
                bound.add(member.id)
            if State.SHOWN in states and states <= {State.SHOWN, State.KEPT, State.EXEMPT}:
                shown.add(member.id)
        found.append(Shown(asking.held, frozenset(bound), frozenset(shown)))
    return found
