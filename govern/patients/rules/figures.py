"""The figures of one member: what they mean, how they are read, and which of them deserve a question."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

PATIENTS_MEAN = _(
    "People who live abroad and travelled here for planned treatment. Count each person once, however often they came. "
    "Leave out foreigners who live here, and visitors who fell ill."
)
NIGHTS_MEAN = _(
    "Nights spent at your premises by guests who live abroad and travelled here for planned treatment. "
    "Do not count their companions."
)
LARGEST = 9_999_999
# Well below ten, or an extra zero would pass whenever the true figure has fallen.
SUSPICIOUS_FACTOR = 3
# People come whole, so "1,200" and "1.200" both mean twelve hundred. The three kinds of space are those of sheets.
_WHOLE_NUMBER = re.compile(r"[0-9]{1,9}|[1-9][0-9]{0,2}(?:([.,' \u00a0\u202f])[0-9]{3})(?:\1[0-9]{3})?")


@dataclass(frozen=True, slots=True)
class Figures:
    """None is "no answer", and 0 is "none". ``markets`` is empty where the member does not know where patients live."""

    patients: int | None = None
    markets: Mapping[str, int] = field(default_factory=dict)
    nights: int | None = None

    @property
    def lacks_markets(self) -> bool:
        """Whether there are patients, and nothing says where they live."""
        return bool(self.patients) and not self.markets

    def as_text(self) -> str:
        return canonical_text({"patients": self.patients, "markets": dict(self.markets), "nights": self.nights})

    @classmethod
    def from_text(cls, text: str) -> Figures:
        return cls(**json.loads(text))


def read_count(text: str) -> int | None:
    """Return the whole number that was typed or pasted, or None where it is none that could count people."""
    written = text.strip()
    if not _WHOLE_NUMBER.fullmatch(written):
        return None
    number = int(re.sub("[^0-9]", "", written))
    return number if number <= LARGEST else None


def check_figures(figures: Figures) -> None:
    """Refuse an answer without a figure, and markets that hold more patients than the total."""
    if figures.patients is None and figures.markets:
        raise InputError(_("Enter the total number of patients."))
    if figures.patients is None and figures.nights is None:
        raise InputError(_("Enter a number, even if it is 0."))
    from_markets = sum(figures.markets.values())
    if from_markets > (figures.patients or 0):
        raise InputError(
            _(
                "The figures for the markets add up to %(sum)s, but your total number of patients is only %(total)s.",
                sum=from_markets,
                total=figures.patients,
            )
        )


def is_surprising(now: int | None, before: int | None) -> bool:
    """Tell whether a figure is three times larger or smaller than an earlier year's, as after one 0 too many."""
    if now is None or before is None:
        return False
    smaller = max(min(now, before), 1)
    return max(now, before) >= SUSPICIOUS_FACTOR * smaller
