"""Who is reminded of what, when, and why not. Pure. Amounts in minor units of one currency, days of the cluster."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from babel import Locale, UnknownLocaleError

from govern.finance.dues.rules import may_manage_dues, may_read_ledger
from govern.kernel.actor import Actor
from govern.kernel.catalogues import languages
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext

PLACEHOLDERS = ("member", "amount", "days", "items", "references", "iban", "fee", "suspended_on", "cluster")
PLACE = re.compile(r"\{([^{}]*)\}")
MOST_LEVELS, LONGEST_DELAY = 5, 1000
TEXTS = (
    (
        _("Reminder: {amount} of your dues is late"),
        _(
            "To {member}\n\nPlease pay:\n\n{items}\n\n"
            "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
    (
        _("Second reminder: {amount} of your dues is {days} days late"),
        _(
            "To {member}\n\nWe have reminded you before. Please pay:\n\n{items}\n\n"
            "If you cannot pay now, ask for instalments: after {suspended_on} you cannot vote until you have paid "
            "or agreed on them.\n\n"
            "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
    (
        _("Last reminder: after {suspended_on} you cannot vote until you have paid"),
        _(
            "To {member}\n\nWe have reminded you twice. Please pay:\n\n{items}\n\n"
            "After {suspended_on} you cannot vote until you have paid or agreed on instalments.\n\n"
            "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
)
"""Subject and text of each level where the cluster has written none of its own."""
SUSPENDED = _("Your vote is suspended until you have paid or agreed on instalments.")
TEXTS_WHEN_SUSPENDED = (
    (
        _("Second reminder: {amount} of your dues is {days} days late"),
        _(
            "To {member}\n\nWe have reminded you before. Please pay:\n\n{items}\n\n"
            "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
    (
        _("Last reminder: your vote is suspended until you have paid"),
        _(
            "To {member}\n\nWe have reminded you twice. Please pay:\n\n{items}\n\n"
            "Account: {iban}\nReference: {references}\n\nIf you have paid in the meantime, thank you.\n\n{cluster}\n"
        ),
    ),
)
"""The later levels without their warning of a day that has passed. ``SUSPENDED`` is added to them."""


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

    @property
    def total(self) -> int:
        """Everything late, minor units."""
        return sum(part.open_minor for part in self.parts)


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


BankDays = Sequence[tuple[str, date | None]]
"""(name, last day its statements speak of) of each account of the cluster."""


def known_until(accounts: BankDays) -> date | None:
    """The day up to which the statements of every account are in; None while one (or all) has none."""
    days = [day for _name, day in accounts if day is not None]
    return min(days) if days and len(days) == len(accounts) else None


def stale(accounts: BankDays, waiting: int, terms: Terms, on: date) -> str:
    """Why nobody is reminded at all on ``on``, saying what to do; "" when the bank is known well enough."""
    if terms.bank_days is not None:
        needed = on - timedelta(days=terms.bank_days)
        if missing := [name for name, day in accounts if day is None]:
            return _(
                "There is no bank statement of %(accounts)s. Import those up to %(day)s before you send reminders.",
                accounts=missing,
                day=needed,
            )
        if not accounts:
            return _("Import the bank statements up to %(day)s before you send reminders.", day=needed)
        if late := [(name, day) for name, day in accounts if day and day < needed]:
            return _(
                "The bank statements of %(account)s end on %(last)s. "
                "Import those up to %(day)s before you send reminders.",
                account=late[0][0],
                last=late[0][1],
                day=needed,
            )
    if waiting:
        return ngettext(
            "%(num)s payment is not matched yet. Match it before you send reminders.",
            "%(num)s payments are not matched yet. Match them before you send reminders.",
            waiting,
        )
    return ""


def answer(case: Case, terms: Terms, on: date, currency: str) -> DunningStep:
    """The notice ``case`` gets on ``on``, at the next level of each part and never one twice."""
    if case.held:
        return DunningStep(case, why_not=case.held)
    if case.total <= terms.tolerance_minor:
        least = Money(terms.tolerance_minor, currency)
        return DunningStep(case, why_not=_("No reminder for %(amount)s or less.", amount=least))
    due = tuple((part, part.sent + 1) for part in case.parts if _is_due(part, case, terms, on))
    last = max((part.sent_on for part in case.parts if part.sent_on is not None), default=None)
    free = last + timedelta(days=terms.gap_days) if last is not None else on
    if last is not None and all(part.sent >= len(terms.levels) for part in case.parts):
        return DunningStep(case, why_not=_("The last reminder was sent on %(day)s.", day=last), ended=True)
    if not due:
        return DunningStep(case, why_not=_("Next reminder on %(day)s.", day=max(_next_day(case, terms), free)))
    if on < free:
        return DunningStep(case, why_not=_("Reminded on %(last)s. Next reminder from %(day)s.", last=last, day=free))
    level = max(nth for _part, nth in due)
    fee = 0 if case.no_fee else terms.levels[level - 1].fee_minor
    return DunningStep(case, level, fee, due)


def _is_due(part: LateInstalment, case: Case, terms: Terms, on: date) -> bool:
    if part.sent >= len(terms.levels):
        return False
    return (on - part.due_on).days >= terms.levels[part.sent].days + case.extra_days


def _next_day(case: Case, terms: Terms) -> date:
    return min(
        part.due_on + timedelta(days=terms.levels[part.sent].days + case.extra_days)
        for part in case.parts
        if part.sent < len(terms.levels)
    )


def text_of(template: str, values: Mapping[str, str]) -> str:
    """``template`` with its placeholders filled in; what it does not know stays as it is."""
    return PLACE.sub(lambda found: values.get(found[1], found[0]), template)


def find_language(code: str) -> str:
    """The language that a code means, as its texts are kept: pt_PT for "pt" or "PT"; "" where it means none."""
    try:
        meant = Locale.parse(code.strip().replace("-", "_"))
    except (UnknownLocaleError, ValueError):
        return ""
    return next((own for own in languages() if own.partition("_")[0] == meant.language), str(meant))


def check_language(code: str) -> str:
    """The language that was meant; InputError where there is none."""
    if not (found := find_language(code)):
        raise InputError(_("%(text)s is not the code of a language, such as pt.", text=code))
    return found


def check_text(subject: str, body: str) -> None:
    """Both are there, and name only placeholders that will be filled in."""
    if not subject.strip() or not body.strip():
        raise InputError(_("Write a subject and a text."))
    unknown = sorted({name for name in PLACE.findall(subject + body) if name not in PLACEHOLDERS})
    if unknown:
        known = ", ".join("{" + name + "}" for name in PLACEHOLDERS)
        raise InputError(_("{%(value)s} is not a placeholder. Use %(known)s.", value=unknown[0], known=known))


def default_text(level: int, *, is_suspended: bool = False) -> tuple[str, str]:
    """Subject and text of a level (from 1) where none was written."""
    texts = (TEXTS[0], *TEXTS_WHEN_SUSPENDED) if is_suspended else TEXTS
    return texts[min(level, len(texts)) - 1]


def check_terms(terms: Terms) -> None:
    """Levels follow each other, and nothing is negative."""
    days = [level.days for level in terms.levels]
    if not 1 <= len(days) <= MOST_LEVELS:
        raise InputError(_("Write 1 to %(most_levels)s levels.", most_levels=MOST_LEVELS))
    if days != sorted(set(days)) or days[0] < 1 or days[-1] > LONGEST_DELAY:
        raise InputError(_("Each level must be later than the one before, such as 15, 45, 75."))
    amounts = [level.fee_minor for level in terms.levels] + [
        terms.tolerance_minor,
        terms.gap_days,
        terms.bank_days or 0,
    ]
    if min(amounts) < 0:
        raise InputError(_("Fees, amounts and days cannot be below 0."))


def levels_text(levels: Sequence[Level]) -> str:
    return json.dumps([[level.days, level.fee_minor] for level in levels])


def levels_of(text: str) -> tuple[Level, ...]:
    return tuple(Level(days, fee) for days, fee in json.loads(text))


def may_remind(actor: Actor, *_objects: object) -> bool:
    """The secretariat may send reminders, hold them back, and change their terms and texts."""
    return may_manage_dues(actor)


def may_read_reminders(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read who is reminded of what."""
    return may_read_ledger(actor)
