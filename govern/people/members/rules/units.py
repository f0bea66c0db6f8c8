"""The limits of the units (beds, rooms, staff) that a member declares for a year."""

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.rules.import_columns import COUNTED
from govern.tables.headings import key_of
from govern.tariffs.reading import MONEY_MOST, is_money

MOST_UNITS = 1_000_000
"""A count above this is a typing mistake: no member has a million beds, rooms or employees."""
FIRST_YEAR = 1900
LAST_YEAR = 2200


def is_count(unit: str) -> bool:
    """Tell whether a unit has no name, or names things such as beds. Any other word may stand for an amount."""
    words = key_of(unit).split()
    things = set(COUNTED).union(*COUNTED.values())
    return not words or (not is_money(unit) and not things.isdisjoint([key_of(unit), *words]))


def most_of(unit: str) -> int:
    return MOST_UNITS if is_count(unit) else int(MONEY_MOST)


def check_units(units: int, year: int, unit: str = "") -> None:
    """Refuse a declared count or a year that can only be a typing mistake."""
    if not 0 <= units <= most_of(unit):
        raise RuleBrokenError(
            _("%(count)s is not valid. Enter a whole number from 0 to %(most)s.", count=units, most=most_of(unit))
        )
    if not FIRST_YEAR <= year <= LAST_YEAR:
        raise RuleBrokenError(_("%(year)s is not valid. Enter a year such as 2027.", year=year))
