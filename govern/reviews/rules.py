"""The non-objection clock of a department. Pure.

Days are calendar days of the cluster's zone. Day 0 is the day of the notification; the clock of N days ends at 24:00 of
day N. A question stops it on the day it is asked, the reply starts it again on its own day; the days between move the
end.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from typing import Any, Protocol

from govern import texts
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.clock import at_local, end_of_day, local_day
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.texts import Change
from govern.voting.votes.rules import figures


class Answer(StrEnum):
    """What a department can say before its clock ends; silence is not an answer but a result."""

    NO_OBJECTION = "no_objection"
    OBJECTED = "objected"


class Ground(StrEnum):
    """The closed list of grounds for an objection."""

    PUBLIC_MONEY = "public_money"
    LICENCE_LAW = "licence_law"
    COMPETITION_LAW = "competition_law"
    EQUAL_ACCESS = "equal_access"
    PROCEDURE = "procedure"


class ReviewState(StrEnum):
    """Derived from the stored acts and the clock."""

    RUNNING = "running"
    PAUSED = "paused"
    NO_OBJECTION = "no_objection"
    DEEMED = "deemed"
    OBJECTED = "objected"
    WITHDRAWN = "withdrawn"


class EffectState(StrEnum):
    """What a decision, or one subject of it, may be used for now."""

    EFFECTIVE = "effective"
    UNDER_REVIEW = "under_review"
    OBJECTED = "objected"
    VOID = "void"


OPEN = frozenset({ReviewState.RUNNING, ReviewState.PAUSED})
CERTIFIED = frozenset({ReviewState.NO_OBJECTION, ReviewState.DEEMED})
"""Ended without objection: a reaction is kept but changes nothing."""
CERTIFICATE_DOCUMENT = "review_certificate"
"""The kind of issued document that a certificate of no objection is stored as."""
TICK = timedelta(microseconds=1)
CORRECTING = timedelta(minutes=15)
"""How long a department can put right what it answered by mistake."""
PROPOSAL_DAYS = 14
"""Calendar days within which somebody must propose how to meet an objection."""
REPLY_DAYS = 21
"""Calendar days within which the secretariat answers a question. No rule ends the wait: it is reminded."""


class Pause(Protocol):
    """A question and its reply; ``answered_at`` is None while it waits."""

    asked_at: datetime
    answered_at: datetime | None


class Clocked(Protocol):
    """What is stored of a review's clock, as ``models.Review`` tells; ``ends_at`` is the first instant too late."""

    days: int
    notified_at: datetime
    ends_at: datetime
    answer: Answer | None
    answered_at: datetime | None
    withdrawn_at: datetime | None


class Owned(Protocol):
    """Anything a department is answerable for."""

    department_id: int


@dataclass(frozen=True, slots=True)
class Clock:
    """A clock read at an instant.

    ``used`` + ``left`` = ``days`` ("day 6 of 15" is 6 used); ``moved``: days the end was moved by questions;
    ``last_day``: the day at whose end it stops (while paused: if the reply came now).
    """

    days: int
    used: int
    left: int
    moved: int
    last_day: date
    paused: bool


@dataclass(frozen=True, slots=True)
class SubjectEffect:
    """One subject's state; ``at``: since when effective or objected, until when under review (None: not known)."""

    state: EffectState
    at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Effect:
    """What a decision may be used for, subject by subject; subjects no department shares are effective at once.

    ``total``: how many it has, with those.
    """

    subjects: Mapping[str, SubjectEffect] = field(default_factory=dict)
    total: int = 0

    def of(self, code: str) -> SubjectEffect:
        """The subject's state; a subject without a review is effective."""
        return self.subjects.get(code, SubjectEffect(EffectState.EFFECTIVE))

    @property
    def in_force(self) -> int:
        return self.total - sum(part.state is not EffectState.EFFECTIVE for part in self.subjects.values())

    @property
    def overall(self) -> SubjectEffect:
        """The worst of all subjects: void before objected before under review before effective."""
        return worst(self.subjects.values())


def worst(parts: Iterable[SubjectEffect]) -> SubjectEffect:
    """Void before objected before under review before effective.

    Its instant is the latest one, None when one of them is open.
    """
    found = list(parts)
    for state in (EffectState.VOID, EffectState.OBJECTED, EffectState.UNDER_REVIEW, EffectState.EFFECTIVE):
        instants = [part.at for part in found if part.state is state]
        if instants:
            known = [instant for instant in instants if instant is not None]
            return SubjectEffect(state, max(known) if len(known) == len(instants) else None)
    return SubjectEffect(EffectState.EFFECTIVE)


def paused_days(pauses: Sequence[Pause], until: datetime, zone: str) -> int:
    """Calendar days the clock stood still up to ``until``; a waiting question counts until then."""
    return sum(
        (local_day(min(pause.answered_at or until, until), zone) - local_day(pause.asked_at, zone)).days
        for pause in pauses
        if pause.asked_at <= until
    )


def end_of(notified_at: datetime, days: int, moved: int, zone: str) -> datetime:
    """24:00 local time of the last day: ``days`` + ``moved`` calendar days after the day of notification."""
    return end_of_day(last_day_of(notified_at, days, moved, zone), zone)


def last_day_of(notified_at: datetime, days: int, moved: int, zone: str) -> date:
    """The last calendar day of the clock in ``zone``."""
    return local_day(notified_at, zone) + timedelta(days=days + moved)


def clock_of(review: Clocked, pauses: Sequence[Pause], now: datetime, zone: str) -> Clock:
    """The clock as it stands at ``now``, or as it stood when it was answered or ran out."""
    state = state_of(review, pauses, now)
    at = now if state in OPEN else min(review.answered_at or review.withdrawn_at or review.ends_at, review.ends_at)
    moved = paused_days(pauses, at, zone)
    used = (local_day(at, zone) - local_day(review.notified_at, zone)).days - moved
    used = min(max(used, 0), review.days)
    last = last_day_of(review.notified_at, review.days, moved, zone)
    return Clock(review.days, used, review.days - used, moved, last, paused=state is ReviewState.PAUSED)


def state_of(review: Clocked, pauses: Sequence[Pause], now: datetime) -> ReviewState:
    """Where the review stands at ``now``: nothing but the stored acts and the clock decides."""
    return state_when(review, paused=any(pause.answered_at is None for pause in pauses), now=now)


def state_when(review: Clocked, *, paused: bool, now: datetime) -> ReviewState:
    """``state_of`` for callers that only know whether a question is waiting."""
    if review.answer is not None:
        return ReviewState(review.answer.value)
    if review.withdrawn_at is not None:
        return ReviewState.WITHDRAWN
    if paused:
        return ReviewState.PAUSED
    return ReviewState.DEEMED if now >= review.ends_at else ReviewState.RUNNING


def correctable_until(review: Clocked, *, paused: bool) -> datetime | None:
    """Until when an answer can be corrected: not beyond the end of a clock that runs. None without an answer."""
    if review.answered_at is None:
        return None
    end = review.answered_at + CORRECTING
    return end if paused else min(end, review.ends_at)


def standing(review: Clocked, *, paused: bool, now: datetime) -> ReviewState:
    """``state_when`` for whoever answers: what can still be corrected is not final."""
    until = correctable_until(review, paused=paused)
    if until is not None and now < until:
        return ReviewState.PAUSED if paused else ReviewState.RUNNING
    return state_when(review, paused=paused, now=now)


def effect_of(review: Clocked, state: ReviewState) -> SubjectEffect:
    if state is ReviewState.OBJECTED:
        return SubjectEffect(EffectState.OBJECTED, review.answered_at)
    if state is ReviewState.WITHDRAWN:
        return SubjectEffect(EffectState.VOID, review.withdrawn_at)
    if state in OPEN:
        return SubjectEffect(EffectState.UNDER_REVIEW, None if state is ReviewState.PAUSED else review.ends_at)
    return SubjectEffect(EffectState.EFFECTIVE, review.answered_at or review.ends_at)


def check_answer(state: ReviewState, answer: Answer, ground: Ground | None, remedy: str) -> None:
    """RuleBrokenError unless the answer may be taken: an objection needs a ground of the list and a remedy."""
    if state is ReviewState.OBJECTED:
        raise RuleBrokenError(_("Your department has already objected."))
    if state is ReviewState.WITHDRAWN:
        raise RuleBrokenError(_("The decision was annulled. There is nothing left to answer."))
    if answer is not Answer.OBJECTED:
        return
    if ground is None:
        raise RuleBrokenError(_("Choose the legal ground of the objection. A text alone is not enough."))
    if not remedy.strip():
        raise RuleBrokenError(_("Say what would remove the objection."))


def check_interest(code: str, *, tied: bool, others: Sequence[str]) -> None:
    """RuleBrokenError with who answers instead, for somebody with an interest of its own in the subject."""
    if tied:
        if not others:
            raise RuleBrokenError(_("You have a conflict of interest in %(code)s. Ask for another liaison.", code=code))
        raise RuleBrokenError(
            _("You have a conflict of interest in %(code)s. These can answer: %(names)s.", code=code, names=others)
        )


def check_question(state: ReviewState, question: str) -> None:
    """RuleBrokenError unless the clock runs and something is asked."""
    if state is ReviewState.PAUSED:
        raise RuleBrokenError(_("Your question is not answered yet. The deadline is paused."))
    if state is not ReviewState.RUNNING:
        raise RuleBrokenError(_("The deadline has passed. A question can no longer pause it."))
    if not question.strip():
        raise RuleBrokenError(_("Write your question. It pauses the deadline."))


def check_reply(*, waiting: bool, reply: str) -> None:
    """RuleBrokenError unless a question waits and something is said."""
    if not waiting:
        raise RuleBrokenError(_("No question is waiting for a reply."))
    if not reply.strip():
        raise RuleBrokenError(_("Write the reply. The deadline then continues."))


def may_read(actor: Actor, *_: object) -> bool:
    """Everybody but observers may read reviews and their certificates."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def acts_as_liaison(actor: Actor) -> bool:
    return actor.capacity is Capacity.LIAISON and actor.has(Role.LIAISON) and actor.department_id is not None


def may_answer(actor: Actor, review: Owned) -> bool:
    """Liaisons may answer the reviews of their department."""
    return acts_as_liaison(actor) and actor.department_id == review.department_id


def may_name_liaison(actor: Actor) -> bool:
    """Liaisons may name a deputy for their department, whom the secretariat confirms."""
    return acts_as_liaison(actor)


def may_end_liaison(actor: Actor, appointment: Any) -> bool:
    """Liaisons may withdraw a deputy of their department."""
    return acts_as_liaison(actor) and appointment.department_id == actor.department_id and appointment.rank > 0


def may_reply(actor: Actor, *_: object) -> bool:
    """The secretariat may answer what a department asks."""
    return actor.is_staff


def sees_text(actor: Actor) -> bool:
    """Whether the review page itself shows the decided text; members read it in the dossier, which knows recusals."""
    return actor.is_staff or actor.has(Role.LIAISON, Role.AUDITOR)


# --- What became of the words to which a department objected. Pure.


def changed_since(old: str, new: str, code: str, new_code: str, readable: Callable[[str], str]) -> Sequence[Change]:
    """The clauses that differ between two texts, as far as they are about the subject with these codes."""
    changes = texts.compare(readable(_about(old, code)), readable(_about(new, new_code)))
    return [change for change in changes if change.changed]


def _about(text: str, code: str) -> str:
    """The clauses that name the subject; the whole text where it is about nothing else."""
    if len(figures.split(text)[1]) <= 1:
        return text
    named = re.compile(rf"\b{re.escape(code)}\b", re.IGNORECASE)
    return "\n\n".join(clause.text for clause in texts.split(text) if named.search(clause.text))


# --- A review as its entries in the audit log tell it, and where what is stored or exported says something else. Pure.
#
# An entry holds what was said and done. The first releases wrote less into it: what an entry does not say is not
# compared, and where it names no instant its own one stands for it.

Entry = Mapping[str, Any]
"""The payload of an entry of the log (audit.rules.entries)."""
STARTED, PAUSED, RESUMED = "review.started", "review.paused", "review.resumed"
ANSWERED, REACTED_LATE, WITHDRAWN = "review.answered", "review.reacted_late", "review.withdrawn"
ACTIONS = (STARTED, PAUSED, RESUMED, ANSWERED, REACTED_LATE, WITHDRAWN)
UNANSWERED = {"answered_at": None, "answered_by": "", "ground": None, "remark": "", "remedy": ""}
LONGEST_TRANSACTION = timedelta(hours=1)
"""An action and its entry are written in one transaction."""


@dataclass(frozen=True, slots=True)
class Around:
    """The instant of the entry, where it does not name the one of the action."""

    at: str

    def fits(self, said: object) -> bool:
        """Whether the action may have had this instant."""
        if not isinstance(said, str):
            return False
        return abs(datetime.fromisoformat(said) - datetime.fromisoformat(self.at)) <= LONGEST_TRANSACTION


def differences(told: Mapping[str, Any], entries: Sequence[Entry]) -> list[str]:
    """What the review, told as queries.record.tell does, says otherwise than its entries, oldest first."""
    said = dict(told)
    if said["state"] == ReviewState.DEEMED.value:  # whether a silent clock has run out depends on the day it is read
        said["state"] = ReviewState.RUNNING.value
    return [
        name.replace("_", " ")
        for name, logged in retell(entries).items()
        if name in said and not _same(said[name], logged)
    ]


def retell(entries: Sequence[Entry]) -> dict[str, Any]:
    """The review as the entries leave it, in the form of queries.record.tell, as far as they speak."""
    told: dict[str, Any] = {"withdrawn_at": None, "withdrawn_why": "", "questions": [], "late": [], **UNANSWERED}
    for entry in entries:
        _add(told, entry["action"], entry, dict(entry["with"]["after"]))
    answered = told.pop("answer", None)
    paused = any(question["answered_at"] is None for question in told["questions"])
    if answered is not None:
        told["state"] = answered
    elif told["withdrawn_at"] is not None:
        told["state"] = ReviewState.WITHDRAWN.value
    else:
        told["state"] = (ReviewState.PAUSED if paused else ReviewState.RUNNING).value
    return told


def _add(told: dict[str, Any], action: str, entry: Entry, after: dict[str, Any]) -> None:
    """One action more. What the entry itself names goes before what follows from who wrote it, and when."""
    at, by = Around(entry["at"]), ", ".join(filter(None, (entry["name"], entry["with"]["label"])))
    if action == STARTED:
        after["department_id"] = after.pop("department")
        told |= {"id": int(entry["object"][1]), "notified_at": at} | after
    elif action == ANSWERED:
        told |= {"answered_at": at, "answered_by": by} | after
    elif action == PAUSED:  # also instead of an answer given by mistake
        told |= {"answer": None, **UNANSWERED}
        told["questions"].append({"asked_at": at, "asked_by": by, "answered_at": None, "reply": ""} | after)
    elif action == RESUMED:
        told["ends_at"] = after.pop("ends_at")
        told["questions"][-1] |= {"answered_at": at, "answered_by": by} | after
    elif action == REACTED_LATE:
        told["late"].append({"at": at, "by": by} | after)
    elif action == WITHDRAWN:
        told |= {"withdrawn_at": at, "withdrawn_why": after.pop("reason")} | after


def _same(said: Any, logged: Any) -> bool:
    if isinstance(logged, Around):
        return logged.fits(said)
    if isinstance(logged, dict):
        return all(_same(said[name], value) for name, value in logged.items() if name in said)
    if isinstance(logged, list):
        return len(said) == len(logged) and all(map(_same, said, logged))
    return bool(said == logged)


# --- When a department that has not answered is reminded. Pure.

MORNING = time(9)
WEEK = 7
LAST_CALL = 2
"""Calendar days before the last one; the other reminder comes half way."""


def is_reply_due(due_on: date, told_at: datetime, now: datetime, zone: str) -> bool:
    """Whether the secretariat has to hear again that a question waits: two days before its day, and weekly after it."""
    late = (local_day(now, zone) - due_on).days
    if late < -LAST_CALL:
        return False
    last = due_on + timedelta(days=late - (late - 1) % WEEK if late > 0 else -LAST_CALL)
    return told_at < at_local(last, MORNING, zone) <= now


class Reminded(Clocked, Protocol):
    """A running clock; ``reminded_at``: when the department last read its end in a mail, after the first one."""

    reminded_at: datetime | None


def is_due(review: Reminded, now: datetime, zone: str) -> bool:
    """Whether a moment for a reminder has come since the department was last told; many missed ones are one."""
    last_day = local_day(review.ends_at - TICK, zone)
    told_at = review.reminded_at or review.notified_at
    left = {LAST_CALL, max(review.days // 2, LAST_CALL)}
    return any(told_at < at_local(last_day - timedelta(days=days), MORNING, zone) <= now for days in left)
