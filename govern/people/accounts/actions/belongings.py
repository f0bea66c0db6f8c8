"""Pass on what names a person who leaves, beside their appointments."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.leaving import list_belongings
from govern.people.accounts.rules.leaving import Belonging

CLERK = replace(SYSTEM, capacity=Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
"""Govern, passing on later what somebody has ticked. Their right to do so was checked then."""


def pass_on(actor: Actor, user: User, keys: Collection[str], began: Sequence[Appointment]) -> list[Belonging]:
    """Take these belongings from the person, and return those that the successor now has."""
    successor_id = next((each.user_id for each in began if each.ended_at is None), None)
    passed_on = []
    for belonging in list_belongings(actor, user):
        if belonging.key in keys and belonging.pass_on(successor_id):
            passed_on.append(belonging)
    return passed_on
