"""Admission by objective criteria, with a deadline, a decision with reasons, and an appeal.

An answer is due in writing within the months that the by-laws set, and a refused applicant may turn to the assembly.
Competition authorities act against associations that refuse a competitor without criteria.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

ADMITTED = "admitted"
REFUSED = "refused"
SUBJECT = "admission"
"""Kind of a motion's subject that is an application; its code is the application's number."""


class Finding(StrEnum):
    """What was found about one criterion."""

    OPEN = "open"
    MET = "met"
    NOT_MET = "not_met"


class ApplicationState(StrEnum):
    """How far an application has come. It is derived from its dates, never stored."""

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
    """Return the latest step that the application has reached.

    The steps are: received, complete, proposed, admitted or refused, appealed, decided on appeal. It can be withdrawn
    until it is proposed.
    """
    if application.withdrawn_on is not None:
        return ApplicationState.WITHDRAWN
    if application.appeal_outcome:
        return ApplicationState.DECIDED
    if application.appealed_on is not None:
        return ApplicationState.APPEALED
    if application.outcome == REFUSED:
        return ApplicationState.REFUSED
    if application.outcome == ADMITTED:
        return ApplicationState.ADMITTED
    if application.vote_id is not None:
        return ApplicationState.PROPOSED
    if application.completed_on is not None:
        return ApplicationState.COMPLETE
    return ApplicationState.RECEIVED


def appeal_by(told_on: date, days: int) -> date:
    """Return the last day to appeal: ``days`` after the applicant was told."""
    return told_on + timedelta(days=days)


def check_state(state: ApplicationState, *allowed: ApplicationState) -> None:
    """Refuse a step unless the application is in one of the ``allowed`` states."""
    if state not in allowed:
        raise RuleBrokenError(_("You cannot take this step at the application's current stage."))


def check_findings(findings: Iterable[tuple[str, Finding, str]]) -> None:
    """Refuse to go to the board until every criterion is judged, and every "not met" has its reason.

    ``findings``: (question, finding, reason). The InputError names every fault.
    """
    faults: list[str] = []
    for question, finding, reason in findings:
        if finding is Finding.OPEN:
            faults.append(_("Choose whether this criterion is met: %(question)s", question=question))
        elif finding is Finding.NOT_MET and not reason.strip():
            faults.append(_("Explain why this criterion is not met: %(question)s", question=question))
    if faults:
        raise InputError(faults)


def ended_on(application: Dates) -> date | None:
    """Return the day on which an application ended without admission; None while it is open, or if it succeeded."""
    state = state_of(application)
    if state is ApplicationState.WITHDRAWN:
        return application.withdrawn_on
    if state is ApplicationState.REFUSED:
        return application.decided_on
    if state is ApplicationState.DECIDED and application.appeal_outcome == REFUSED:
        return application.appeal_decided_on
    return None


def check_reasons(outcome: str, reasons: str) -> None:
    """Refuse to send a refusal without reasons."""
    if outcome == REFUSED and not reasons.strip():
        raise RuleBrokenError(
            _("You must give written reasons for a refusal. State which criterion is not met and why.")
        )


def check_appeal(last_day: date | None, today: date) -> None:
    """Refuse an appeal after the last day that the applicant was given. One who was never told is never late."""
    if last_day is not None and today > last_day:
        raise RuleBrokenError(_("The deadline to appeal was %(day)s.", day=last_day))


def motion_text(  # noqa: PLR0913 - what a board must know of an applicant
    name: str,
    category: str,
    licence: str,
    findings: Sequence[tuple[str, Finding, str]],
    *,
    number: str,
    answer_on: date | None,
    by_assembly: bool = False,
) -> str:
    """Write the motion to admit, in the language now in force: who applies, and what was found on each criterion."""
    who = {"name": name, "category": category}
    if by_assembly:
        sentences = [_("The assembly admits %(name)s as a member in the category %(category)s.", **who)]
    else:
        sentences = [_("The board admits %(name)s as a member in the category %(category)s.", **who)]
    if licence:
        sentences.append(_("It holds licence %(number)s.", number=licence))
    if answer_on is not None:
        due = _("A written reply to application %(number)s is due by %(day)s.", number=number, day=answer_on)
        sentences.append(due)
    introduction = " ".join(map(str, sentences))
    if not findings:
        return introduction

    finding_names = {Finding.MET: _("Met"), Finding.NOT_MET: _("Not met")}
    lines = [str(_("Criteria:"))]
    for question, finding, reason in findings:
        line = f"- {question}: {finding_names[finding]}"
        if reason.strip():
            line += f" ({reason.strip()})"
        lines.append(line)
    return introduction + "\n\n" + "\n".join(lines)


@dataclass(frozen=True, slots=True)
class AdmissionMotion:
    """What the package of votes needs to put an application to a body.

    ``number`` is that of the application. ``appeal``: it goes to the assembly, after a refusal by the board.
    """

    number: str
    name: str
    title: str
    text: str
    appeal: bool
