"""The numbers that a restored copy must not give again, and who is told of its gap."""

import re
from dataclasses import dataclass

from govern.kernel.actor import Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

TOLD_OF_GAPS = (Role.AUDITOR, Role.CHAIR, Role.ADMIN, Role.SECRETARIAT, Role.SEAT, Role.DELEGATE, Role.LIAISON)
SKIPPED = 100
"""How many numbers a series leaves out that may have gaps, where nobody knows its last number."""


@dataclass(frozen=True, slots=True)
class Series:
    """Numbers that leave the house. ``is_gapless``: auditors expect every number, so none is skipped on a guess."""

    name: str
    label: str
    prefix: str
    digits: int
    is_gapless: bool = False

    def write(self, year: int, sequence: int) -> str:
        return f"{self.prefix}{year}-{sequence:0{self.digits}}"

    def read(self, text: str, year: int) -> tuple[int, int]:
        """Return year and sequence of a whole number, or of its last part alone, which is then one of ``year``."""
        found = re.fullmatch(rf"(?:(?:{self.prefix})?([0-9]{{4}})[-/])?([0-9]{{1,5}})", text.strip(), re.IGNORECASE)
        if found is None:
            example = self.write(year, 12)
            raise InputError(_("%(text)s is not a number in the format %(example)s.", text=text, example=example))
        return int(found[1] or year), int(found[2])


SERIES = {
    series.name: series
    for series in (
        Series("invoice", _("Last invoice or credit note"), prefix="", digits=4, is_gapless=True),
        Series("decision", _("Last decision"), prefix="", digits=3, is_gapless=True),
        Series("application", _("Last application"), prefix="A-", digits=3),
        Series("case", _("Last complaint"), prefix="C-", digits=3),
        Series("debit", _("Last batch of direct debits"), prefix="DD", digits=4),
    )
}

LastNumbers = dict[tuple[str, int], int]
"""By name of the series and year, the last number that went out."""
