"""A slate: those whom an election outside Govern has put into seats."""

from datetime import date
from typing import NamedTuple

from govern.kernel.messages import gettext as _


class Elected(NamedTuple):
    """One person's term in a seat. With ``stays``, they keep it after ``last_day`` until somebody follows."""

    user_id: int
    seat_id: int
    first_day: date
    last_day: date | None
    stays: bool


def word_election(name: str, office: str, first: date, last: date | None) -> str:
    """Return the sentence by which register and minutes say that somebody is elected."""
    if last is None:
        return _("%(name)s is elected (%(office)s) with effect from %(first)s.", name=name, office=office, first=first)
    return _(
        "%(name)s is elected (%(office)s) for the period %(first)s to %(last)s.",
        name=name,
        office=office,
        first=first,
        last=last,
    )
