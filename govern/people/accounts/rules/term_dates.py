"""The dates of a term of office, and who may correct them. They are rights, so added days are like an appointment."""

from datetime import date, timedelta
from typing import NamedTuple

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

ONE_DAY = timedelta(days=1)
YEARS = range(1900, 2200)


class TermDates(NamedTuple):
    """The first and the last day; None for a term without an end."""

    first: date
    last: date | None

    @property
    def end(self) -> date:
        return self.last or date.max

    @property
    def mark(self) -> str:
        """Both days as one value, to notice that they have changed."""
        return f"{self.first}/{self.last or ''}"

    @property
    def words(self) -> str:
        if self.last is None:
            return _("from %(first)s", first=self.first)
        return _("from %(first)s to %(last)s", first=self.first, last=self.last)

    def overlaps(self, other: TermDates) -> bool:
        return self.first <= other.end and other.first <= self.end


def may_correct_term(actor: Actor, *_objects: object) -> bool:
    """The secretariat may correct the dates of a term of office (an elected term needs a second person)."""
    return actor.is_staff


def may_answer_term_request(actor: Actor, *_objects: object) -> bool:
    """The secretariat and chairs may agree to other dates for somebody else's elected term, or refuse them."""
    return actor.is_staff or actor.has(Role.CHAIR)


def check_new_dates(old: TermDates, new: TermDates) -> None:
    if any(day.year not in YEARS for day in new if day):
        raise InputError(_("Check the year of both dates."))
    if new.end < new.first:
        raise InputError(_("The end date is before the start date. Change one of them."))
    if new == old:
        raise InputError(_("The term already has these dates."))


def list_added_days(old: TermDates, new: TermDates) -> list[TermDates]:
    """Return the periods before and after the old term that the new one covers."""
    added = []
    if new.first < old.first:
        added.append(TermDates(new.first, min(new.end, old.first - ONE_DAY)))
    if new.end > old.end:
        added.append(TermDates(max(new.first, old.end + ONE_DAY), new.last))
    return added
