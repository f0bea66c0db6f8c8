"""Life of a task. Pure."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import NamedTuple, Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _


class TaskState(StrEnum):
    """Stored state; overdue is derived from the due day, never stored."""

    OPEN = "open"
    ACCEPTED = "accepted"
    DECLINED = "declined"
    DONE = "done"
    CANCELLED = "cancelled"


class TaskAction(StrEnum):
    ACCEPT = "accept"
    DECLINE = "decline"
    COMPLETE = "complete"
    REOPEN = "reopen"
    CANCEL = "cancel"
    REASSIGN = "reassign"


TO_DO = frozenset({TaskState.OPEN, TaskState.ACCEPTED})
ENDED = frozenset({TaskState.DONE, TaskState.DECLINED, TaskState.CANCELLED})
TRANSITIONS: Mapping[TaskAction, tuple[frozenset[TaskState], TaskState]] = {
    TaskAction.ACCEPT: (frozenset({TaskState.OPEN}), TaskState.ACCEPTED),
    TaskAction.DECLINE: (TO_DO, TaskState.DECLINED),
    TaskAction.COMPLETE: (TO_DO, TaskState.DONE),
    TaskAction.REOPEN: (ENDED, TaskState.OPEN),
    TaskAction.CANCEL: (TO_DO | {TaskState.DECLINED}, TaskState.CANCELLED),
    TaskAction.REASSIGN: (TO_DO | {TaskState.DECLINED}, TaskState.OPEN),
}
"""Action -> (states it may start from, state it leads to)."""

GIVEN = frozenset({"assigned", "reassigned"})
"""Events by which a task gets an owner."""
RESULTS = frozenset({"done", "met", "missed", "closed"})
"""Events whose note whoever may open the task reads."""
NEEDS_REASON = frozenset({TaskAction.DECLINE, TaskAction.CANCEL, TaskAction.REOPEN})
OWNER_ACTIONS = frozenset({TaskAction.ACCEPT, TaskAction.DECLINE, TaskAction.COMPLETE, TaskAction.REOPEN})
STAFF_ACTIONS = frozenset({TaskAction.COMPLETE, TaskAction.REOPEN, TaskAction.CANCEL, TaskAction.REASSIGN})
ANSWERING_ROLES = (Role.DELEGATE, Role.ALTERNATE, Role.MEMBER_ADMIN)
SOON = timedelta(days=3)
"""So long before its day the owner of a task is reminded."""
AGAIN = timedelta(days=7)
"""So often once it is late."""


class Owned(Protocol):
    """Anything with an owner: one of these, or the secretariat."""

    member_id: int | None
    body_id: int | None
    department_id: int | None


class Owner(NamedTuple):
    """Who answers for a task: one of these, or the secretariat."""

    member_id: int | None = None
    body_id: int | None = None
    department_id: int | None = None


SECRETARIAT = Owner()


def owner_of(task: Owned) -> Owner:
    return Owner(task.member_id, task.body_id, task.department_id)


def is_overdue(state: TaskState, due_on: date, today: date) -> bool:
    """True the day after the due day while there is something left to do. ``today``: the cluster's calendar."""
    return state in TO_DO and today > due_on


def answers_for(actor: Actor) -> Owner:
    """Whose tasks this role answers for: its member's, its body's, its department's; the secretariat's for no other."""
    if actor.capacity is Capacity.MEMBER and actor.has(*ANSWERING_ROLES):
        return Owner(member_id=actor.member_id)
    if actor.capacity is Capacity.SEAT:
        return Owner(body_id=actor.body_id)
    return Owner(department_id=actor.department_id) if actor.has(Role.LIAISON) else SECRETARIAT


def actions_for(actor: Actor, task: Owned) -> frozenset[TaskAction]:
    """What ``actor`` may do to a task with this owner, whatever its state."""
    owner = owner_of(task)
    if actor.is_staff:
        return STAFF_ACTIONS | (OWNER_ACTIONS if owner == SECRETARIAT else frozenset())
    return OWNER_ACTIONS if owner == answers_for(actor) != SECRETARIAT else frozenset()


def allowed_actions(actor: Actor, task: Owned, state: TaskState) -> frozenset[TaskAction]:
    """What ``actor`` may do to the task now."""
    return frozenset(
        action
        for action in actions_for(actor, task)
        if state in TRANSITIONS[action][0] and not _cancelled_by_staff(actor, state, action)
    )


def _cancelled_by_staff(actor: Actor, state: TaskState, action: TaskAction) -> bool:
    """Only the secretariat cancels, so only the secretariat takes a cancelled task up again."""
    return action is TaskAction.REOPEN and state is TaskState.CANCELLED and not actor.is_staff


def check_action(actor: Actor, task: Owned, state: TaskState, action: TaskAction, reason: str = "") -> TaskState:
    """The state after ``action``; NotAllowedError for the wrong person, RuleBrokenError for the wrong moment."""
    if action not in actions_for(actor, task):
        raise NotAllowedError(_("Only the owner of a task can do this."))
    starts, leads_to = TRANSITIONS[action]
    if state not in starts:
        raise RuleBrokenError(_("The task has changed, so this is no longer possible. Reload the page."))
    if _cancelled_by_staff(actor, state, action):
        raise RuleBrokenError(_("The secretariat cancelled this task. Ask the secretariat to reopen it."))
    if action in NEEDS_REASON and not reason.strip():
        raise RuleBrokenError(_("Give the reason. It stays in the history of the task."))
    return leads_to


def check_title(title: str) -> None:
    """RuleBrokenError when nothing is asked for."""
    if not title.strip():
        raise RuleBrokenError(_("Say what has to be done."))


def may_read(actor: Actor, *_: object) -> bool:
    """Everybody but observers may read tasks (liaisons those of their department)."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def reads_everything(actor: Actor) -> bool:
    """The secretariat gives out tasks and the auditor checks them; others read those whose source they may open."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def reads_of_others(actor: Actor) -> bool:
    return may_read(actor) and actor.capacity is not Capacity.LIAISON


def readable_notes(actor: Actor, task: Owned, happened: Sequence[str]) -> list[bool]:
    """Of which events of a task's history (what happened, oldest first) the actor reads the note.

    The result is for whoever may open the task; reasons are for the secretariat, the auditor and the owner. What an
    earlier owner wrote stays between that one and the secretariat.
    """
    if reads_everything(actor):
        return [True] * len(happened)
    given = max((at for at, what in enumerate(happened) if what in GIVEN), default=0)
    is_owner = owner_of(task) == stands_for(actor) != SECRETARIAT
    return [what in RESULTS or (is_owner and at >= given) for at, what in enumerate(happened)]


def stands_for(actor: Actor) -> Owner:
    """Whose tasks and notes it reads: everybody of a member may, whether or not it answers for its tasks."""
    return Owner(member_id=actor.member_id) if actor.capacity is Capacity.MEMBER else answers_for(actor)


def may_assign(actor: Actor, *_: object) -> bool:
    """The secretariat may assign and cancel tasks."""
    return actor.is_staff


def may_answer(actor: Actor, task: Owned) -> bool:
    """Delegates, deputies and administrators of members, holders of seats and liaisons may accept or decline a task
    of their member, body or department, and ask for more time."""
    return TaskAction.ACCEPT in actions_for(actor, task)


def may_report(actor: Actor, task: Owned) -> bool:
    """Whoever answers for a task, and the secretariat, may report it done, open it again and comment on it."""
    return TaskAction.COMPLETE in actions_for(actor, task)


def check_asking(state: TaskState, due_on: date, until: date, today: date, reason: str) -> None:
    """More time is asked for a task that is still to do, with a later day and a reason."""
    if state not in TO_DO:
        raise RuleBrokenError(_("This task has ended. It needs no more time."))
    if until <= max(due_on, today):
        raise RuleBrokenError(_("Choose a day after the due day and after today."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why you need more time."))


def check_comment(text: str) -> None:
    if not text.strip():
        raise RuleBrokenError(_("Write your comment."))


def is_near(due_on: date, today: date) -> bool:
    """Whether the next thing to do with a task is to report it, not to accept it."""
    return due_on - today <= SOON


def told_with(due_on: date, today: date) -> date | None:
    """When its owner was first reminded of a task given today: at once, where its day is that near."""
    return today if is_near(due_on, today) else None


def reminder_due(due_on: date, reminded_on: date | None, today: date) -> bool:
    """Once three days before the day, once when it has passed, then every week. ``today``: the cluster's calendar."""
    if reminded_on is None:
        return today >= due_on - SOON
    if reminded_on <= due_on:
        return today > due_on
    return today >= reminded_on + AGAIN


class GoalState(StrEnum):
    """Where a goal stands; derived from its task, its judge's finding and the day."""

    ASKED = "asked"
    RUNNING = "running"
    TO_JUDGE = "to_judge"
    MET = "met"
    MISSED = "missed"
    CLOSED = "closed"
    DROPPED = "dropped"


class Judged(Protocol):
    """What is stored of a goal's judge and end, as ``models.Goal`` tells; with none named the secretariat judges."""

    judge_member_id: int | None
    judge_body_id: int | None
    judge_department_id: int | None
    met: bool | None
    closed_at: datetime | None


def goal_state(task: TaskState, due_on: date, goal: Judged, today: date) -> GoalState:
    """Once it is reported, or its day has passed, it waits for its judge, whether or not the owner had accepted it."""
    if goal.closed_at is not None:
        return GoalState.CLOSED
    if goal.met is not None:
        return GoalState.MET if goal.met else GoalState.MISSED
    if task in {TaskState.DECLINED, TaskState.CANCELLED}:
        return GoalState.DROPPED
    if task is TaskState.DONE or today > due_on:
        return GoalState.TO_JUDGE
    return GoalState.RUNNING if task is TaskState.ACCEPTED else GoalState.ASKED


def judge_of(goal: Judged) -> Owner:
    return Owner(goal.judge_member_id, goal.judge_body_id, goal.judge_department_id)


def check_goal(measure: str, owner: Owner, judge: Owner) -> None:
    """RuleBrokenError where a goal lacks its measure or its owner, or judges itself."""
    if not measure.strip():
        raise RuleBrokenError(_("Say how you will measure the goal."))
    if owner == SECRETARIAT:
        raise RuleBrokenError(_("Choose the member, body or department that owns the goal."))
    if judge == owner:
        raise RuleBrokenError(_("The owner of a goal cannot judge it. Choose somebody else."))


def judges(actor: Actor, judge: Owner) -> bool:
    return actor.is_staff if judge == SECRETARIAT else answers_for(actor) == judge


def may_judge(actor: Actor, goal: Judged) -> bool:
    """Whoever answers for the judge of a goal may say whether it is reached."""
    return judges(actor, judge_of(goal))


def check_judging(actor: Actor, judge: Owner, state: GoalState, finding: str, *, belongs: bool) -> None:
    """The judge's people judge once, when there is something to judge, and nobody who ``belongs`` to the owner."""
    if not judges(actor, judge):
        raise NotAllowedError(_("Only the judge of a goal can say whether it is reached."))
    if belongs:
        raise RuleBrokenError(_("You also represent the owner of this goal. Somebody else must judge it."))
    if state is not GoalState.TO_JUDGE:
        raise RuleBrokenError(_("A goal can be judged when its owner has reported it, or after its due day."))
    if not finding.strip():
        raise RuleBrokenError(_("Say what was measured."))


def check_closing(actor: Actor, state: GoalState, reason: str) -> None:
    """The secretariat closes what was missed, with a reason."""
    if not may_assign(actor):
        raise NotAllowedError(_("Only the secretariat can close a goal."))
    if state is not GoalState.MISSED:
        raise RuleBrokenError(_("Only a missed goal can be closed."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the goal is no longer followed up. Everybody can read it."))
