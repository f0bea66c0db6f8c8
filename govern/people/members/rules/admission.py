"""Admission by objective criteria, and the composition that the by-laws ask of the membership. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from fractions import Fraction
from typing import Protocol

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

# --- Admission: objective criteria, a clock, a decision with reasons, an appeal. Pure.
#
# An answer is due in writing, with reasons, within three months, and whoever was refused may turn to the assembly:
# clubs that refuse a competitor without criteria are what competition authorities attack.

ADMITTED, REFUSED = "admitted", "refused"
SUBJECT = "admission"
"""Kind of a motion's subject that is an application; its code is the application's number."""


class Finding(StrEnum):
    """What was found about one criterion."""

    OPEN = "open"
    MET = "met"
    NOT_MET = "not_met"


class ApplicationState(StrEnum):
    """Where an application stands; derived from its dates, never stored."""

    RECEIVED = "received"
    COMPLETE = "complete"
    PROPOSED = "proposed"
    ADMITTED = "admitted"
    REFUSED = "refused"
    APPEALED = "appealed"
    DECIDED = "decided"
    WITHDRAWN = "withdrawn"


class Dates(Protocol):
    """The stored facts an application's state follows from."""

    received_on: date
    completed_on: date | None
    vote_id: int | None
    outcome: str
    decided_on: date | None
    appealed_on: date | None
    appeal_outcome: str
    appeal_decided_on: date | None
    withdrawn_on: date | None


def state_of(application: Dates) -> ApplicationState:
    """received -> complete -> proposed -> admitted | refused -> appealed -> decided; withdrawn before a decision."""
    steps = (
        (application.withdrawn_on is not None, ApplicationState.WITHDRAWN),
        (bool(application.appeal_outcome), ApplicationState.DECIDED),
        (application.appealed_on is not None, ApplicationState.APPEALED),
        (application.outcome == REFUSED, ApplicationState.REFUSED),
        (application.outcome == ADMITTED, ApplicationState.ADMITTED),
        (application.vote_id is not None, ApplicationState.PROPOSED),
        (application.completed_on is not None, ApplicationState.COMPLETE),
    )
    return next((state for holds, state in steps if holds), ApplicationState.RECEIVED)


def appeal_by(told_on: date, days: int) -> date:
    """The last day to appeal: ``days`` after the applicant was told."""
    return told_on + timedelta(days=days)


def check_state(state: ApplicationState, *allowed: ApplicationState) -> None:
    """Raise RuleBrokenError unless the application stands where the step begins."""
    if state not in allowed:
        raise RuleBrokenError(_("This step is not possible in the present state of the application."))


def check_findings(findings: Iterable[tuple[str, Finding, str]]) -> None:
    """Every criterion is found met or not met before the board decides, and each "not met" says why.

    ``findings``: (question, finding, reason); InputError with every fault.
    """
    faults: list[str] = []
    for question, finding, reason in findings:
        if finding is Finding.OPEN:
            faults.append(_("Say whether this criterion is met: %(question)s", question=question))
        elif finding is Finding.NOT_MET and not reason.strip():
            faults.append(_("Give the reason why this criterion is not met: %(question)s", question=question))
    if faults:
        raise InputError(faults)


def ended_on(application: Dates) -> date | None:
    """The day an application ended without a member, or None while it runs or when it led to one."""
    state = state_of(application)
    if state is ApplicationState.WITHDRAWN:
        return application.withdrawn_on
    if state is ApplicationState.REFUSED:
        return application.decided_on
    if state is ApplicationState.DECIDED and application.appeal_outcome == REFUSED:
        return application.appeal_decided_on
    return None


def check_reasons(outcome: str, reasons: str) -> None:
    """A refusal is answered in writing with reasons."""
    if outcome == REFUSED and not reasons.strip():
        raise RuleBrokenError(_("A refusal needs reasons in writing: say which criterion is not met and why."))


def check_appeal(last_day: date | None, today: date) -> None:
    """An appeal is in time until the day that the applicant was told; nobody is late who was never told."""
    if last_day is not None and today > last_day:
        raise RuleBrokenError(_("The time to appeal ended on %(day)s.", day=last_day))


@dataclass(frozen=True, slots=True)
class Share:
    """Members with a site inside the territory, of all members."""

    inside: int
    members: int

    @property
    def fraction(self) -> Fraction:
        """The share; 0 without members."""
        return Fraction(self.inside, self.members) if self.members else Fraction(0)

    def with_applicant(self, *, inside: bool) -> "Share":
        """The share once the applicant is a member."""
        return Share(self.inside + inside, self.members + 1)

    def reaches(self, percent: int) -> bool:
        """Whether the share is at least ``percent`` of the members, exactly."""
        return self.fraction >= Fraction(percent, 100)


def motion_text(  # noqa: PLR0913 - what a board must know of an applicant
    name: str,
    category: str,
    licence: str,
    findings: Sequence[tuple[str, Finding, str]],
    *,
    number: str,
    answer_on: date,
) -> str:
    """The text of the motion to admit, in the language of the moment: who, and each criterion with what was found."""
    lines = [_("The board admits %(name)s as a member of the category %(category)s.", name=name, category=category)]
    if licence:
        lines.append(_("It holds the licence %(number)s.", number=licence))
    lines.append(_("Application %(number)s: answer in writing by %(day)s.", number=number, day=answer_on))
    said = {Finding.MET: _("Met"), Finding.NOT_MET: _("Not met")}
    told = [
        f"- {question}: {said[finding]}{f' ({reason.strip()})' if reason.strip() else ''}"
        for question, finding, reason in findings
    ]
    return "\n\n".join([" ".join(map(str, lines)), *(["\n".join([str(_("Criteria:")), *told])] if told else [])])


# --- Whether the membership is made up as the by-laws ask, on any day. Pure.
#
# Such as: at least two recovery places with a nursing licence, and one tourism operator. A minimum counts
# members of a category; with a scope only those that hold, on the day, a licence of that scope.

FOREVER = date.max
ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Span:
    """Days from ``first`` to ``last``, both included; ``who`` counts on them."""

    who: int
    first: date
    last: date = FOREVER


@dataclass(frozen=True, slots=True)
class Shortfall:
    """``found`` members instead of at least ``least``, on every day from ``since`` to the day that was asked."""

    since: date
    found: int
    least: int


def scope_fits(scope: str, *, number: str, licence_scope: str) -> bool:
    """Whether a licence counts for a minimum: its scope or its number names what is asked ("nursing", "RC-")."""
    wanted = scope.casefold().strip()
    return wanted in licence_scope.casefold() or wanted in number.casefold()


def both(left: Iterable[Span], right: Sequence[Span]) -> list[Span]:
    """The days on which somebody has both a span of ``left`` and one of ``right``."""
    found = []
    for one in left:
        for other in right:
            first, last = max(one.first, other.first), min(one.last, other.last)
            if one.who == other.who and first <= last:
                found.append(Span(one.who, first, last))
    return found


def count_on(spans: Iterable[Span], day: date) -> int:
    """How many different members count on ``day``."""
    return len({span.who for span in spans if span.first <= day <= span.last})


def shortfall_on(spans: Sequence[Span], least: int, day: date, *, begin: date) -> Shortfall | None:
    """Since when fewer than ``least`` members count, seen from ``day``; None when enough do.

    ``begin``: the first day the records can speak of, the answer never lies before it.
    """
    found = count_on(spans, day)
    if found >= least:
        return None
    # The count only changes where a span begins or the day after it ends.
    edges = {span.first for span in spans} | {span.last + ONE_DAY for span in spans if span.last != FOREVER} | {begin}
    since = day
    for edge in sorted((edge for edge in edges if begin <= edge <= day), reverse=True):
        if count_on(spans, edge) >= least:
            break
        since = edge
    return Shortfall(since, found, least)


def told(label: str, shortfall: Shortfall) -> str:
    """The sentence everybody sees: "Composition below minimum since ...: ..."."""
    return _(
        "Composition below minimum since %(day)s: %(label)s, %(found)s of %(least)s.",
        day=shortfall.since,
        label=label,
        found=shortfall.found,
        least=shortfall.least,
    )
