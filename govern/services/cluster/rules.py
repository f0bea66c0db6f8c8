"""Who keeps the cluster's settings, and what a list of holidays says. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import KILOBYTE

LEAP_YEAR = 2028
"""A yearly holiday may fall on 29 February."""
MOST_LINES = 500
FIRST_YEAR, LAST_YEAR = 1900, 2200
# 2027-04-25, 25.04.2027, or every year: 04-25, 25.04.
_PATTERNS = (
    re.compile(r"(?P<year>\d{4})-(?P<month>\d{1,2})-(?P<day>\d{1,2})(?!\d)"),
    re.compile(r"(?P<month>\d{1,2})-(?P<day>\d{1,2})(?![\d-])"),
    re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.(?P<year>\d{4})(?!\d)"),
    re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.?(?!\d)"),
)
_BETWEEN = " \t,;:\N{EN DASH}-|"


class Extra(StrEnum):
    """What a small cluster does without. It shows nowhere until it is switched on or has data."""

    STANDARDS = "standards"
    BUDGETS = "budgets"
    BOOKS = "books"
    MINISTRIES = "ministries"
    COLLEGES = "colleges"
    WEIGHTS = "weights"
    DIRECT_DEBITS = "direct_debits"


class Stage(StrEnum):
    EXPLORING = "exploring"
    FORMING = "forming"
    OPERATING = "operating"
    BLOCKED = "blocked"
    RELAUNCHING = "relaunching"


NEXT_STAGES = {
    Stage.EXPLORING: frozenset({Stage.FORMING}),
    Stage.FORMING: frozenset({Stage.OPERATING, Stage.BLOCKED}),
    Stage.OPERATING: frozenset({Stage.BLOCKED, Stage.RELAUNCHING}),
    Stage.BLOCKED: frozenset({Stage.FORMING, Stage.OPERATING, Stage.RELAUNCHING}),
    Stage.RELAUNCHING: frozenset({Stage.OPERATING, Stage.BLOCKED}),
}
"""Which stage may follow which; the first one recorded may be any."""
NEEDS_OBSTACLE = frozenset({Stage.BLOCKED, Stage.RELAUNCHING})


@dataclass(frozen=True, slots=True)
class StageDraft:
    """A stage to record. ``document``: the founding assembly's statutes; ``owner``: who answers for the obstacle."""

    stage: Stage
    valid_from: date
    document: str = ""
    reason: str = ""
    obstacle: str = ""
    owner: str = ""
    decide_by: date | None = None


def check_stage(draft: StageDraft, now_in: Stage | None, since: date | None, today: date) -> None:
    """A stage follows the one before it, begins by today, and names what its kind demands.

    InputError with every fault.
    """
    faults: list[str] = []
    if now_in is not None and draft.stage not in NEXT_STAGES[now_in]:
        faults.append(_("This stage cannot follow the present one."))
    if draft.valid_from > today:
        faults.append(_("The stage cannot begin in the future."))
    if since is not None and draft.valid_from < since:
        faults.append(_("Choose a day from %(day)s on: the stage before began then.", day=since))
    if now_in is Stage.EXPLORING and not draft.document.strip():
        faults.append(_("Name the statutes that the founding assembly has adopted."))
    if draft.stage in NEEDS_OBSTACLE:
        faults += _obstacle_faults(draft)
    if faults:
        raise InputError(faults)


def _obstacle_faults(draft: StageDraft) -> list[str]:
    faults: list[str] = []
    if not draft.obstacle.strip():
        faults.append(_("Describe the obstacle."))
    if not draft.owner.strip():
        faults.append(_("Say who is responsible for the obstacle."))
    if draft.decide_by is None:
        faults.append(_("Choose the day by which the obstacle is decided."))
    elif draft.decide_by <= draft.valid_from:
        faults.append(_("The day of the decision must be after the day on which the stage begins."))
    return faults


def check_binding(stage: Stage | None, *, binding: bool) -> None:
    """While the cluster is exploring, only consultative polls open: no statutes bind anybody yet."""
    if stage is Stage.EXPLORING and binding:
        raise RuleBrokenError(
            _(
                "Only consultative votes are possible while the cluster is exploring. Choose a consultative rule, or "
                "record the statutes of the founding assembly under Settings > Stage."
            )
        )


@dataclass(frozen=True, slots=True)
class HolidayDraft:
    """A public holiday: every year when ``year`` is None."""

    month: int
    day: int
    year: int | None = None
    name: str = ""

    @property
    def key(self) -> tuple[int | None, int, int]:
        """What makes it the same day as another one."""
        return (self.year, self.month, self.day)


def may_administer(actor: Actor, *_: object) -> bool:
    """The secretariat may change the settings of the cluster, such as its name, holidays and departments."""
    return actor.is_staff


def clean(text: str) -> str:
    """Without spaces around and doubled inside."""
    return " ".join(text.split())


def parse_holidays(text: str) -> list[HolidayDraft]:
    """The days of a pasted list, one a line, each with an optional name behind it.

    ``2027-04-25 Freedom Day`` and ``25.04.2027`` are days of one year, ``04-25`` and ``25.04.`` of every year. Empty
    lines are passed over. InputError naming each line that is no such day.
    """
    lines = [(number, line.strip()) for number, line in enumerate(text.splitlines(), 1) if line.strip()]
    if not lines:
        raise InputError(_("Paste at least one day, such as 2027-04-25 Freedom Day."))
    if len(lines) > MOST_LINES:
        raise InputError(
            _("These are %(count)s lines. Paste at most %(most)s at once.", count=len(lines), most=MOST_LINES)
        )
    read = [(number, line, _draft(line)) for number, line in lines]
    faults: list[str] = [
        _(
            "Line %(number)s, %(text)s: write a day such as 2027-04-25, or 04-25 for every year.",
            number=number,
            text=line[:40],
        )
        for number, line, draft in read
        if draft is None
    ]
    if faults:
        raise InputError(faults)
    return [draft for _number, _line, draft in read if draft is not None]


def _draft(line: str) -> HolidayDraft | None:
    for pattern in _PATTERNS:
        found = pattern.match(line)
        if found is None:
            continue
        parts = found.groupdict()
        year = int(parts["year"]) if parts.get("year") else None
        month, day = int(parts["month"]), int(parts["day"])
        try:
            date(year or LEAP_YEAR, month, day)
        except ValueError:
            return None
        if year is not None and not FIRST_YEAR <= year <= LAST_YEAR:
            return None
        return HolidayDraft(month, day, year, clean(line[found.end() :].strip(_BETWEEN)))
    return None


def check_ending(ended_on: date | None, posts: Sequence[str], reason: str) -> None:
    """A department ends once, with a reason, when nobody answers for it any more."""
    if ended_on is not None:
        raise RuleBrokenError(_("This department ended on %(day)s.", day=ended_on))
    if posts:
        raise RuleBrokenError(_("End the liaison posts of this department first: %(names)s.", names=list(posts)))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the department no longer reviews decisions."))


PNG = b"\x89PNG\r\n\x1a\n"
LARGEST_LOGO, LONGEST_SIDE = 200 * KILOBYTE, 2_000
_SIZE = slice(16, 24)
"""Where a PNG file says how many pixels wide and high it is."""


def check_logo(data: bytes) -> None:
    """InputError for what is no PNG picture, or too large to go with every mail."""
    sides = data[_SIZE][:4], data[_SIZE][4:]
    if not data.startswith(PNG) or not all(0 < int.from_bytes(side) <= LONGEST_SIDE for side in sides):
        raise InputError(_("Choose a PNG picture of at most 2,000 pixels a side."))
    if len(data) > LARGEST_LOGO:
        raise InputError(_("This picture is too large. Choose one of at most 200 kB."))
