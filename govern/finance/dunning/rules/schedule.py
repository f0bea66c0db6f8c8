"""Who is reminded of what and when, or why not. Pure; minor units, days of the cluster."""

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from govern.finance.dues.rules.standing import count_small
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.kernel.periods import Period

MOST_LEVELS = 5

LONGEST_DELAY = 1000


@dataclass(frozen=True, slots=True)
class Level:
    """Sent once something is ``days`` late; ``fee_minor`` is invoiced with it (0: none)."""

    days: int
    fee_minor: int = 0


@dataclass(frozen=True, slots=True)
class Terms:
    """``bank_days``: how old the newest bank day may be (None: not asked); ``gap_days`` between two notices."""

    levels: tuple[Level, ...]
    tolerance_minor: int = 0
    bank_days: int | None = 5
    gap_days: int = 14


@dataclass(frozen=True, slots=True)
class LateInstalment:
    """An open instalment past its day; ``sent``: the last level it was reminded at (0: none), and when."""

    instalment_id: int
    number: str
    what: str
    due_on: date
    open_minor: int
    sent: int = 0
    sent_on: date | None = None
    period: Period | None = None
    has_notice: bool = False
    """A notice to this member names it, and has got out, is on its way or waits to be posted."""


@dataclass(frozen=True, slots=True)
class Case:
    """A member with something late; ``held``: why it is not reminded now, "" when it may be."""

    member_id: int
    code: str
    name: str
    parts: tuple[LateInstalment, ...]
    held: str = ""
    extra_days: int = 0
    no_fee: bool = False
    language: str = ""
    is_paused: bool = False
    """It is ``held`` by nothing but the secretariat's pause."""

    @property
    def total(self) -> int:
        """Everything late, minor units."""
        return sum(part.open_minor for part in self.parts)

    @property
    def lacks_notice(self) -> bool:
        return not all(part.has_notice for part in self.parts)


@dataclass(frozen=True, slots=True)
class DunningStep:
    """What ``case`` gets: a notice of ``level`` for ``parts`` (with the level of each), or none and ``why_not``."""

    case: Case
    level: int = 0
    fee_minor: int = 0
    parts: tuple[tuple[LateInstalment, int], ...] = ()
    why_not: str = ""
    ended: bool = False
    """Every level was sent: from here on somebody has to decide."""
    is_notice: bool = False
    """It gets a notice of level 0: without a fee, and only so that it knows of the debt."""

    @property
    def is_sent(self) -> bool:
        return bool(self.level) or self.is_notice


BankDays = Sequence[tuple[str, date | None]]
"""(name, last day its statements speak of) of each account of the cluster."""


def known_until(accounts: BankDays) -> date | None:
    """Return the day up to which the statements of every account are in; None while any account has none."""
    days = [day for _name, day in accounts if day is not None]
    if not days or len(days) < len(accounts):
        return None
    return min(days)


def list_behind(accounts: BankDays, terms: Terms, on: date) -> BankDays:
    """Return the accounts of which too little is known to remind anybody."""
    if terms.bank_days is None:
        return []
    needed_until = on - timedelta(days=terms.bank_days)
    return [(name, last_day) for name, last_day in accounts if last_day is None or last_day < needed_until]


def why_bank_is_behind(accounts: BankDays, waiting: int, terms: Terms, on: date) -> str:
    """Say why nobody can be reminded and what to do about it, or return "" if the bank is up to date.

    A member may have paid while statements are missing, or while ``waiting`` payments are not matched to anybody.
    """
    if behind := list_behind(accounts, terms, on):
        needed_until = on - timedelta(days=terms.bank_days or 0)
        without_statement = [name for name, last_day in accounts if last_day is None]
        if without_statement:
            return _(
                "There are no bank statements for %(accounts)s. Import statements up to %(day)s before you send "
                "reminders.",
                accounts=without_statement,
                day=needed_until,
            )
        name, last_day = behind[0]
        return _(
            "Govern has no bank statements for %(account)s after %(last)s. "
            "Import the statements up to %(day)s before you send reminders.",
            account=name,
            last=last_day,
            day=needed_until,
        )
    if waiting:
        return ngettext(
            "%(num)s payment has not been matched yet. Match it before you send reminders.",
            "%(num)s payments have not been matched yet. Match them before you send reminders.",
            waiting,
        )
    return ""


def decide_step(case: Case, terms: Terms, on: date, currency: str) -> DunningStep:
    """Decide which reminder a late member gets on a day, or why it gets none."""
    if case.held:
        return DunningStep(case, why_not=case.held)
    if case.total <= terms.tolerance_minor:
        tolerance = Money(terms.tolerance_minor, currency)
        return DunningStep(
            case, why_not=_("Reminders are not sent for amounts of %(amount)s or less.", amount=tolerance)
        )

    last_sent_on = max((part.sent_on for part in case.parts if part.sent_on is not None), default=None)
    # Old small change is listed in a reminder, but does not bring one forward.
    small_count = count_small((part.open_minor for part in case.parts), terms.tolerance_minor)
    with_levels_left = [part for part in case.parts[small_count:] if part.sent < len(terms.levels)]
    if last_sent_on is not None and not with_levels_left:
        return DunningStep(case, why_not=_("The final reminder was sent on %(day)s.", day=last_sent_on), ended=True)

    # However late it is, a member gets some days to answer one reminder before the next.
    gap_ends_on = on
    if last_sent_on is not None:
        gap_ends_on = last_sent_on + timedelta(days=terms.gap_days)
    due = [part for part in with_levels_left if _next_level_day(part, case, terms) <= on]
    if not due:
        next_day = min(_next_level_day(part, case, terms) for part in with_levels_left)
        return DunningStep(case, why_not=_("Next reminder on %(day)s.", day=max(next_day, gap_ends_on)))
    if on < gap_ends_on:
        why_not = _(
            "Last reminder sent on %(last)s. The next can be sent from %(day)s.", last=last_sent_on, day=gap_ends_on
        )
        return DunningStep(case, why_not=why_not)

    # Each instalment goes up by one level and skips none. The notice has the words and the fee of the highest.
    parts_with_level = tuple((part, part.sent + 1) for part in due)
    level = max(part_level for _part, part_level in parts_with_level)
    fee_minor = 0 if case.no_fee else terms.levels[level - 1].fee_minor
    return DunningStep(case, level=level, fee_minor=fee_minor, parts=parts_with_level)


def needs_notice(case: Case, terms: Terms, on: date) -> bool:
    """Return whether a member that gets no reminder has yet to hear of a debt of which others would be reminded."""
    if not terms.levels or (case.held and not case.is_paused):
        return False
    small_count = count_small((part.open_minor for part in case.parts), terms.tolerance_minor)
    if small_count == len(case.parts):
        return False
    oldest = case.parts[small_count]
    return not oldest.has_notice and (on - oldest.due_on).days >= terms.levels[0].days


def add_notices(steps: Sequence[DunningStep], untold: Collection[int]) -> list[DunningStep]:
    """Give these members a notice, so that neither a pause nor extra days decide who keeps the vote.

    Those whom the secretariat spares get it only when others are written to.
    """
    noticed = [step.case for step in steps if step.case.member_id in untold]
    is_anybody_due = any(step.level for step in steps) or not all(case.is_paused or case.extra_days for case in noticed)
    if not is_anybody_due:
        return list(steps)
    return [DunningStep(step.case, is_notice=True) if step.case.member_id in untold else step for step in steps]


def _next_level_day(part: LateInstalment, case: Case, terms: Terms) -> date:
    """Return the day on which an instalment is late enough for the first level that it has not had yet."""
    next_level = terms.levels[part.sent]
    days = next_level.days + case.extra_days
    # Extra days are typed, and may reach beyond the calendar.
    return part.due_on + timedelta(days=min(days, (date.max - part.due_on).days))


def check_terms(terms: Terms) -> None:
    """Refuse terms whose levels do not follow each other, or in which anything is negative."""
    days = [level.days for level in terms.levels]
    if not 1 <= len(days) <= MOST_LEVELS:
        raise InputError(_("Enter between 1 and %(most_levels)s reminder levels.", most_levels=MOST_LEVELS))
    if days != sorted(set(days)):
        raise InputError(
            _(
                "Each reminder level must start later than the one before, for example 15, 45 and 75 days after the "
                "due date."
            )
        )
    if days[0] < 1 or days[-1] > LONGEST_DELAY:
        raise InputError(
            _("Each reminder level must start between 1 and %(most)s days after the due date.", most=LONGEST_DELAY)
        )
    fees = [level.fee_minor for level in terms.levels]
    if min(*fees, terms.tolerance_minor, terms.gap_days, terms.bank_days or 0) < 0:
        raise InputError(_("Fees, amounts and days cannot be negative."))


def levels_text(levels: Sequence[Level]) -> str:
    return json.dumps([[level.days, level.fee_minor] for level in levels])


def levels_of(text: str) -> tuple[Level, ...]:
    return tuple(Level(days, fee) for days, fee in json.loads(text))
