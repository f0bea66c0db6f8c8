"""The states of a task and of a goal, who may change them, and when their owners are reminded. Pure."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import NamedTuple, Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs.years import add_months


class TaskState(StrEnum):
    """Stored state; overdue is derived from the due day, never stored. ACCEPTED is shown and treated as OPEN."""

    OPEN = "open"
    ACCEPTED = "accepted"
    DECLINED = "declined"
    DONE = "done"
    CANCELLED = "cancelled"


class TaskAction(StrEnum):
    DECLINE = "decline"
    COMPLETE = "complete"
    REOPEN = "reopen"
    CANCEL = "cancel"


TO_DO = frozenset({TaskState.OPEN, TaskState.ACCEPTED})
UNFINISHED = TO_DO | {TaskState.DECLINED}
ENDED = frozenset({TaskState.DONE, TaskState.DECLINED, TaskState.CANCELLED})
TRANSITIONS: Mapping[TaskAction, tuple[frozenset[TaskState], TaskState]] = {
    TaskAction.DECLINE: (TO_DO, TaskState.DECLINED),
    TaskAction.COMPLETE: (UNFINISHED, TaskState.DONE),
    TaskAction.REOPEN: (ENDED, TaskState.OPEN),
    TaskAction.CANCEL: (UNFINISHED, TaskState.CANCELLED),
}
"""Action -> (states it may start from, state it leads to)."""

ASSIGNING_EVENTS = frozenset({"assigned", "reassigned"})
"""Events by which a task gets an owner, or another person."""
EDITED = "changed"
"""An edit that leaves the task in the same hands."""
EARLIER_EDITS = frozenset({"edited", "corrected"})
"""Edits that earlier releases stored. They do not say whether the task changed hands."""
REASONS = frozenset({"declined", "asked_longer"})
"""Events whose note is for the giver alone: why somebody cannot do a task, or needs longer."""
ENDING_EVENTS = ("done", "cancelled", "met", "missed")
"""Events by which a task is finished."""
GOAL_EDITED = "goal_edited"
PROGRESS = "progress"
"""A comment that the judge of a goal reads too. Those stored as "comment" were promised to fewer readers."""
RESULT_EVENTS = frozenset({"met", "missed", "closed", GOAL_EDITED})
"""Events whose note whoever may open the task reads."""
NEEDS_REASON = frozenset({TaskAction.DECLINE, TaskAction.CANCEL, TaskAction.REOPEN})
OWNER_ACTIONS = frozenset({TaskAction.DECLINE, TaskAction.COMPLETE, TaskAction.REOPEN})
MANAGING_ACTIONS = frozenset({TaskAction.COMPLETE, TaskAction.REOPEN, TaskAction.CANCEL})
ANSWERING_ROLES = (Role.DELEGATE, Role.ALTERNATE, Role.MEMBER_ADMIN)
SOON = timedelta(days=3)
"""So long before its day the owner of a task is reminded."""
REMINDER_INTERVAL = timedelta(days=7)
"""So often once it is late."""
WEEK = timedelta(days=7)
FURTHEST_START = timedelta(days=3650)
"""A series that begins later than this has a slip in its year."""
ALL_MEMBERS = "all"
"""The circle of all members. The others are "category:3" and "seats:2", the people of a body."""
NAMED_PEOPLE = "people"
"""The circle of a task that several named people share. Its parts say who they are."""
FROM_MEETING = "agenda_item"
"""The kind of source whose tasks need no date."""


class Owned(Protocol):
    """Anything with an owner: one of these, or the secretariat."""

    member_id: int | None
    body_id: int | None
    department_id: int | None


class StoredTask(Owned, Protocol):
    """What the rules need of a task."""

    person_id: int | None
    chair_body_id: int | None
    circle: str
    parent_id: int | None

    @property
    def managing_body_id(self) -> int | None: ...


class StoredEvent(Protocol):
    """What the rules need of a line in a task's history."""

    what: str
    by: str
    by_id: int | None


class StoredSeries(Protocol):
    """What the rules need of a series."""

    months: int
    anchor_on: date
    anchor_number: int


class Owner(NamedTuple):
    """Who answers for a task: one of these, or the secretariat."""

    member_id: int | None = None
    body_id: int | None = None
    department_id: int | None = None


SECRETARIAT = Owner()


class Share(NamedTuple):
    """Who has a task, or a part of a shared one: an owner, perhaps with one of its people."""

    owner: Owner
    person_id: int | None = None


class Terms(NamedTuple):
    """How a task is given: to a whole ``circle``, to a named person of its owner, again every so many ``months``.

    ``people``: several named people, who get a part each. ``outsider``: the name of somebody who is not in Govern.
    """

    circle: str = ""
    person_id: int | None = None
    months: int = 0
    people: tuple[Share, ...] = ()
    outsider: str = ""


ONCE = Terms()


def owner_of(task: Owned) -> Owner:
    return Owner(task.member_id, task.body_id, task.department_id)


def share_of(task: StoredTask) -> Share:
    return Share(owner_of(task), task.person_id)


def may_change_hands(task: StoredTask, share: Share) -> bool:
    """Return whether a task can go to ``share``. A part stays with its person or member, because of its files."""
    if task.circle:
        return False
    return task.parent_id is None or (task.member_id is not None and share.owner == owner_of(task))


def has_passed(due_on: date | None, today: date) -> bool:
    return due_on is not None and today > due_on


def due_words(due_on: date | None) -> str:
    """Return "due" with the day, or "by the next meeting"."""
    if due_on is None:
        return _("by the next meeting")
    return _("due %(day)s", day=due_on)


def is_overdue(state: TaskState, due_on: date | None, today: date) -> bool:
    """Return whether a task is still to do after its due day. ``today`` is the day in the cluster's time zone."""
    return state in TO_DO and has_passed(due_on, today)


def state_words(state: TaskState, due_on: date | None, today: date, *, met: bool | None = None) -> str:
    """Return the state in words. ``met``: the finding on a goal, which ends its task even if it was missed."""
    if met is not None:
        return _("Reached") if met else _("Missed")
    if is_overdue(state, due_on, today):
        return _("Overdue")
    words = {
        TaskState.OPEN: _("Open"),
        TaskState.ACCEPTED: _("Open"),
        TaskState.DONE: _("Done"),
        TaskState.DECLINED: _("Declined"),
        TaskState.CANCELLED: _("Cancelled"),
    }
    return words[state]


def answers_for(actor: Actor) -> Owner:
    """Return the member, body or department whose tasks the actor answers for in its present role.

    For any other role this is ``SECRETARIAT``, which here only means "none of those": check ``is_staff`` as well.
    """
    if actor.capacity is Capacity.MEMBER and actor.has(*ANSWERING_ROLES):
        return Owner(member_id=actor.member_id)
    if actor.capacity is Capacity.SEAT:
        return Owner(body_id=actor.body_id)
    if actor.has(Role.LIAISON):
        return Owner(department_id=actor.department_id)
    return SECRETARIAT


def chaired_body_id(actor: Actor) -> int | None:
    """Return the body that the actor chairs in its present role."""
    return actor.body_id if actor.has(Role.CHAIR) else None


def is_personal(task: StoredTask) -> bool:
    """Return whether a task is for the person it names alone. Colleagues stand in only on their member's tasks.

    ``queries.access.is_open_to_person`` is its SQL condition.
    """
    return task.person_id is not None and task.member_id is None


def _is_open_to_person(actor: Actor, task: StoredTask) -> bool:
    return not is_personal(task) or task.person_id == actor.user_id


def _answers_for_task(actor: Actor, task: StoredTask) -> bool:
    if not _is_open_to_person(actor, task):
        return False
    owner = owner_of(task)
    if owner == SECRETARIAT:
        return actor.is_staff
    return owner == answers_for(actor)


def actions_for(actor: Actor, task: StoredTask) -> frozenset[TaskAction]:
    """Return what the actor may do to a task with this owner, whatever its state."""
    manages = may_manage_task(actor, task)
    if task.circle:
        # These two end all its parts. Everything else is done to each part.
        return frozenset({TaskAction.CANCEL, TaskAction.COMPLETE} if manages else ())
    actions: set[TaskAction] = set()
    if manages:
        actions |= MANAGING_ACTIONS
    if _answers_for_task(actor, task):
        actions |= OWNER_ACTIONS
    return frozenset(actions)


def allowed_actions(actor: Actor, task: StoredTask, state: TaskState) -> frozenset[TaskAction]:
    """Return what the actor may do to the task in its present state."""
    allowed = set()
    for action in actions_for(actor, task):
        starts_from, _leads_to = TRANSITIONS[action]
        if state in starts_from and not _cancelled_by_giver(actor, task, state, action):
            allowed.add(action)
    return frozenset(allowed)


def _cancelled_by_giver(actor: Actor, task: StoredTask, state: TaskState, action: TaskAction) -> bool:
    """Return whether this would reopen a cancelled task, which only those may who can cancel it."""
    return action is TaskAction.REOPEN and state is TaskState.CANCELLED and not may_manage_task(actor, task)


def check_action(actor: Actor, task: StoredTask, state: TaskState, action: TaskAction, reason: str = "") -> TaskState:
    """Return the state that ``action`` leads to. Refuse the wrong person, the wrong state or a missing reason."""
    if action not in actions_for(actor, task):
        raise NotAllowedError(_("Only the owner of a task can do this."))
    starts, leads_to = TRANSITIONS[action]
    if state not in starts:
        raise RuleBrokenError(_("The task has changed, so this action is no longer possible. Reload the page."))
    if _cancelled_by_giver(actor, task, state, action):
        if task.chair_body_id is not None:
            raise RuleBrokenError(_("This task has been cancelled. Ask the chair to reopen it."))
        raise RuleBrokenError(_("The secretariat cancelled this task. Ask the secretariat to reopen it."))
    if action in NEEDS_REASON and not reason.strip():
        raise RuleBrokenError(_("Give a reason. It will stay in the task history."))
    return leads_to


def check_title(title: str) -> None:
    """Refuse a task without a title."""
    if not title.strip():
        raise RuleBrokenError(_("Say what has to be done."))


def may_read_tasks(actor: Actor, *_: object) -> bool:
    """Everybody but observers may read their own tasks, goals, and the tasks of meetings and decisions that they may
    read (liaisons only those of their department, and goals with their results)."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def may_read_all_tasks(actor: Actor) -> bool:
    """The secretariat, which gives out tasks, and the auditor, who checks them, may read all of them."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_read_tasks_of_others(actor: Actor) -> bool:
    """Everybody but observers and liaisons may read the tasks of others, if they may open their source."""
    return may_read_tasks(actor) and actor.capacity is not Capacity.LIAISON


def readable_notes(
    actor: Actor, task: StoredTask, history: Sequence[StoredEvent], *, is_judge: bool = False
) -> list[bool]:
    """Return, for each event of a task's history (oldest first), whether the actor may read its note.

    The secretariat, the auditor and the chair who gave the task read all, and everybody what they wrote. Anybody who
    may open the task reads its result, unless a member reported it. The owner also reads comments, and the judge of a
    goal its progress and its result.
    """
    if may_follow_task(actor, task):
        return [True] * len(history)
    owner = owner_of(task)
    is_owner = owner != SECRETARIAT and owner == stands_for(actor) and _is_open_to_person(actor, task)
    # What was written before the last assignment stays between the earlier owner and the secretariat.
    assignments = [index for index, event in enumerate(history) if _may_have_changed_hands(task, event)]
    owned_since = max(assignments, default=0)
    open_events = RESULT_EVENTS | {PROGRESS} if is_judge else RESULT_EVENTS
    reads_report = task.member_id is None or is_judge
    readable = []
    for index, event in enumerate(history):
        is_current = index >= owned_since
        had_task = is_owner and is_current
        is_open = event.what in open_events or (event.what == "done" and reads_report and is_current)
        wrote_it = event.by_id == actor.user_id
        if event.by_id is None:
            # Anybody can change their name, so a signature counts only among the owner's people.
            wrote_it = had_task and event.by == actor.signature
        readable.append(wrote_it or is_open or (had_task and event.what not in REASONS))
    return readable


def _may_have_changed_hands(task: StoredTask, event: StoredEvent) -> bool:
    if event.what == "edited" and task.member_id is not None:
        # It kept the member, all of whose people read the task's comments.
        return False
    return event.what in ASSIGNING_EVENTS | EARLIER_EDITS


def stands_for(actor: Actor) -> Owner:
    """Return whose tasks the actor reads as its own. That is open to all people of a member, whatever their role."""
    if actor.capacity is Capacity.MEMBER:
        return Owner(member_id=actor.member_id)
    return answers_for(actor)


def may_assign_tasks(actor: Actor, *_: object) -> bool:
    """The secretariat may assign tasks to anybody and set goals."""
    return actor.is_staff


def may_give_tasks(actor: Actor, *_: object) -> bool:
    """The secretariat and chairs may give tasks (chairs only within their own body)."""
    return actor.is_staff or chaired_body_id(actor) is not None


def may_manage_task(actor: Actor, task: StoredTask) -> bool:
    """The secretariat, and the chair of the body whose task it is, may edit and cancel it, give more time, remind its
    owners and stop it repeating (a chair not with a conflict of interest, and not a goal)."""
    if actor.is_staff:
        return True
    body_id = chaired_body_id(actor)
    return body_id is not None and body_id == task.managing_body_id


def speaks_for_giver(actor: Actor, task: StoredTask) -> bool:
    """Return whether the actor is the secretariat, or chairs the body whose chair gave the task."""
    if actor.is_staff:
        return True
    return task.chair_body_id is not None and task.chair_body_id == chaired_body_id(actor)


def may_follow_task(actor: Actor, task: StoredTask) -> bool:
    """Return whether the actor reads all that is said about a task, and how far each owner of a shared one is.

    A chair who only manages a task does not: she may compete with its owner, who wrote for the secretariat.
    """
    return may_read_all_tasks(actor) or speaks_for_giver(actor, task)


def check_giving(actor: Actor, owner: Owner, terms: Terms) -> None:
    """Refuse a task that a chair gives outside its body, and a named person for a whole circle."""
    names_people = terms.person_id is not None or bool(terms.people)
    if terms.outsider and (names_people or terms.circle or owner != SECRETARIAT):
        raise RuleBrokenError(
            _("Somebody who is not a Govern user cannot share a task. Give them a task of their own.")
        )
    if terms.circle and names_people:
        raise RuleBrokenError(
            _("A task with several owners cannot be assigned to a named person. Leave the person field empty.")
        )
    if actor.is_staff:
        return
    body_id = chaired_body_id(actor)
    owners = {share.owner for share in terms.people} or {owner}
    is_within_body = terms.circle == f"seats:{body_id}" if terms.circle else owners == {Owner(body_id=body_id)}
    if body_id is None or not is_within_body:
        raise NotAllowedError(_("A chair can only assign tasks within their own governing body."))


def is_circle(key: str) -> bool:
    """Return whether a value of the list of owners names a circle."""
    return key == ALL_MEMBERS or key.startswith(("category:", "seats:"))


def shared_state(parts: Collection[TaskState]) -> TaskState:
    """Return the state of a shared task from those of its parts. One that is declined keeps it open."""
    if any(state in UNFINISHED for state in parts):
        return TaskState.OPEN
    return TaskState.DONE if TaskState.DONE in parts else TaskState.CANCELLED


def newcomer_due_on(due_on: date | None, today: date) -> date | None:
    """Return the due day of a part that is given afterwards. Nobody is late on the day they are asked."""
    return today + WEEK if has_passed(due_on, today) else due_on


def check_series_day(due_on: date | None, today: date) -> date:
    """Return the day to count a series from. Refuse a past one, which would give all its missed occurrences at once."""
    if due_on is None or not today <= due_on <= today + FURTHEST_START:
        raise RuleBrokenError(_("For a repeating task, the due date must be today or within the next 10 years."))
    return due_on


def occurrence_due_on(series: StoredSeries, number: int) -> date:
    """Return the due day of an occurrence. Counting from the anchor brings the 31st back after a shorter month."""
    return add_months(series.anchor_on, (number - series.anchor_number) * series.months)


def anchor_for(series: StoredSeries, last_number: int, months: int, today: date) -> tuple[date, int]:
    """Return the anchor's day and number for a series that repeats every ``months`` after its last occurrence."""
    offset = (last_number - series.anchor_number) * series.months
    # A yearly task that becomes monthly must not be given again for the months that have passed.
    while add_months(series.anchor_on, offset + months) < today:
        offset += months
    # An anchor in a shorter month would lose the 31st for good, so an earlier one is taken where there is one.
    for steps_back in range(4):
        day = add_months(series.anchor_on, offset - steps_back * months)
        if day.day == series.anchor_on.day:
            return day, last_number - steps_back
    return add_months(series.anchor_on, offset), last_number


def occurrence_given_on(series: StoredSeries, number: int) -> date:
    """Return the day on which an occurrence is given: the first of the month that ends on its due day."""
    month_before = add_months(series.anchor_on, (number - series.anchor_number) * series.months - 1)
    return month_before + timedelta(days=1)


class TaskHeading(StrEnum):
    """Under which heading the list shows a task that is still to do."""

    NEEDS_YOU = "needs_you"
    LATE = "late"
    THIS_WEEK = "this_week"
    LATER = "later"
    NEXT_MEETING = "next_meeting"


def group_of(due_on: date | None, today: date, *, needs_reader: bool) -> TaskHeading:
    """Return the group of a task. "This week" is the seven days from today, so that it is as useful on a Friday."""
    if needs_reader:
        return TaskHeading.NEEDS_YOU
    if due_on is None:
        return TaskHeading.NEXT_MEETING
    if due_on < today:
        return TaskHeading.LATE
    return TaskHeading.THIS_WEEK if due_on < today + WEEK else TaskHeading.LATER


def may_answer_task(actor: Actor, task: StoredTask) -> bool:
    """The person whom a task names may decline it or ask for more time. So may the voting representatives, deputies and
    administrators of its member, and those in its body or department if it names nobody."""
    return TaskAction.DECLINE in actions_for(actor, task)


def may_report_on_task(actor: Actor, task: StoredTask) -> bool:
    """Whoever answers for a task or manages it may report it done and open it again."""
    return TaskAction.COMPLETE in actions_for(actor, task)


def may_comment_on_task(actor: Actor, task: StoredTask) -> bool:
    """Whoever answers for a task, the secretariat and the chair who gave it may comment on it."""
    return not task.circle and (_answers_for_task(actor, task) or speaks_for_giver(actor, task))


def check_request_for_time(state: TaskState, due_on: date | None, until: date, today: date, reason: str) -> None:
    """Refuse a request for more time unless the task is still to do, the day is later, and there is a reason."""
    if state not in TO_DO:
        raise RuleBrokenError(_("This task has ended, so no extension is needed."))
    if until <= max(due_on or today, today):
        raise RuleBrokenError(_("Choose a future date that is later than the current due date."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why you need more time."))


def check_comment(text: str) -> None:
    if not text.strip():
        raise RuleBrokenError(_("Enter your comment."))


def is_near(due_on: date | None, today: date) -> bool:
    """Return whether a task is due so soon that its owner would be reminded of it."""
    return due_on is not None and due_on - today <= SOON


def first_reminded_on(due_on: date | None, today: date) -> date | None:
    """Return ``reminded_on`` for a task given today. If it is nearly due, the assignment counts as the reminder."""
    return today if is_near(due_on, today) else None


def may_wait_for_minutes(due_on: date | None, given_on: date, today: date) -> bool:
    """Return whether the email about a new task can wait another day: for a week, unless the task is nearly due."""
    return today < given_on + WEEK and not is_near(due_on, today)


def reminder_due(due_on: date | None, reminded_on: date | None, today: date) -> bool:
    """Return whether a reminder is due: three days before the due day, on the day after it, and then every week."""
    if due_on is None:
        return False
    if reminded_on is None:
        return today >= due_on - SOON
    if reminded_on <= due_on:
        return today > due_on
    return today >= reminded_on + REMINDER_INTERVAL


class GoalState(StrEnum):
    """Where a goal stands; derived from its task, its judge's finding and the day."""

    RUNNING = "running"
    TO_JUDGE = "to_judge"
    MET = "met"
    MISSED = "missed"
    CLOSED = "closed"
    DROPPED = "dropped"


class StoredGoal(Protocol):
    """What the rules need of a goal: its aim and its end. If no judge is named, the secretariat judges."""

    measure: str
    target: str
    budget_line: str
    judge_member_id: int | None
    judge_body_id: int | None
    judge_department_id: int | None
    met: bool | None
    closed_at: datetime | None


def goal_state(task: TaskState, due_on: date | None, goal: StoredGoal, today: date) -> GoalState:
    """Return the state of a goal, from the state of its task, the judge's finding and the day."""
    if goal.closed_at is not None:
        return GoalState.CLOSED
    if goal.met is not None:
        return GoalState.MET if goal.met else GoalState.MISSED
    if task in {TaskState.DECLINED, TaskState.CANCELLED}:
        return GoalState.DROPPED
    # An owner cannot escape the judgement by never reporting on the goal.
    if task is TaskState.DONE or has_passed(due_on, today):
        return GoalState.TO_JUDGE
    return GoalState.RUNNING


def judge_of(goal: StoredGoal) -> Owner:
    return Owner(goal.judge_member_id, goal.judge_body_id, goal.judge_department_id)


class Aim(NamedTuple):
    """What a goal has beyond a task."""

    measure: str
    target: str
    judge: Owner
    budget_line: str

    @property
    def columns(self) -> dict[str, object]:
        judge = {f"judge_{name}": key for name, key in self.judge._asdict().items()}
        return {"measure": self.measure, "target": self.target, "budget_line": self.budget_line, **judge}


def aim_of(goal: StoredGoal) -> Aim:
    return Aim(goal.measure, goal.target, judge_of(goal), goal.budget_line)


def is_goal_fixed(state: TaskState, due_on: date | None, today: date) -> bool:
    """Return whether the result of a goal may be known, so that an edit could fit the goal to it."""
    return state is TaskState.DONE or has_passed(due_on, today)


def check_goal_editable(state: TaskState, due_on: date | None, today: date) -> None:
    if is_goal_fixed(state, due_on, today):
        raise RuleBrokenError(_("A goal cannot be edited once its result has been reported, or after its due date."))


def check_goal(measure: str, owner: Owner, judge: Owner) -> None:
    """Refuse a goal without a measure, and one that its own owner would judge."""
    if not measure.strip():
        raise RuleBrokenError(_("Say how you will measure the goal."))
    if judge == owner:
        raise RuleBrokenError(_("The owner of a goal cannot assess it. Choose somebody else."))


def belongs_to_judge(actor: Actor, goal: StoredGoal) -> bool:
    """Return whether the actor is one of the people of a goal's judge, who read its progress."""
    judge = judge_of(goal)
    if judge == SECRETARIAT:
        return actor.is_staff
    return answers_for(actor) == judge


JUDGED = frozenset({GoalState.MET, GoalState.MISSED})
"""The judge can correct its finding until the goal is closed."""


def check_judging(state: GoalState, finding: str, *, speaks_for_judge: bool, belongs: bool) -> None:
    """Refuse a finding unless it comes from the judge, at the right time, and says what was measured.

    ``belongs`` says that the person also represents the owner of the goal, and so must leave it to a colleague.
    """
    if not speaks_for_judge:
        raise NotAllowedError(_("Only those chosen to assess a goal can say whether it has been reached."))
    if belongs:
        raise RuleBrokenError(_("You also represent the owner of this goal. Somebody else must assess it."))
    if state is not GoalState.TO_JUDGE and state not in JUDGED:
        raise RuleBrokenError(_("A goal can be assessed once its owner has reported on it, or after its due date."))
    if not finding.strip():
        raise RuleBrokenError(_("Say what was measured."))


def check_closing(actor: Actor, state: GoalState, reason: str) -> None:
    """Refuse to close a goal unless it was missed, and the secretariat gives a reason."""
    if not may_assign_tasks(actor):
        raise NotAllowedError(_("Only the secretariat can close a goal."))
    if state is not GoalState.MISSED:
        raise RuleBrokenError(_("Only a missed goal can be closed."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the goal is no longer being pursued. Everybody will be able to read this."))
