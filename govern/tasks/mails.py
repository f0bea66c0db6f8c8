"""The mails about tasks, each in its reader's language."""

from collections.abc import Mapping, Sequence
from datetime import date

from flask_babel import LazyString, ngettext
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user, list_holders, list_representatives, list_seat_holders
from govern.people.accounts.rules import capacity_key
from govern.people.bodies.queries import list_seats
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail, wants_summary
from govern.services.notifications.rules import MailKind
from govern.tasks.models import Goal, Task, TaskEvent
from govern.tasks.queries import list_kept
from govern.tasks.rules import ANSWERING_ROLES, SECRETARIAT, TO_DO, Owner, TaskAction, judge_of, owner_of
from govern.voting.votes.queries.access import seat_holder

CORRECTED = _l("Task corrected: %(title)s")
ASKED_LONGER = _l("More time requested: %(title)s")
LONGER = _l("You have more time: %(title)s")
NOT_LONGER = _l("No more time: %(title)s")
COMMENT = _l("Comment on the task: %(title)s")
QUESTIONED = _l("Is this task still needed? %(title)s")
MET = _l("Goal reached: %(title)s")
MISSED = _l("Goal missed: %(title)s")
CLOSED = _l("Goal closed: %(title)s")
TAKEN_AWAY = _l("Task given to somebody else: %(title)s")
OF_ACTIONS: Mapping[TaskAction, LazyString] = {
    TaskAction.DECLINE: _l("Task declined: %(title)s"),
    TaskAction.COMPLETE: _l("Task done: %(title)s"),
    TaskAction.REOPEN: _l("Task open again: %(title)s"),
    TaskAction.CANCEL: _l("Task cancelled: %(title)s"),
}
"""What people hear of; that a task was accepted stands on its page."""
Readers = dict[int, tuple[User, str]]
"""Each person once, by key, with the role in which the mail concerns it."""


def assigned(actor: Actor, task: Task, event: TaskEvent) -> None:
    """To everybody who answers for the owner, except to whoever assigned it; once per assignment."""
    for reader, role in readers_of(task).values():
        if reader.id == actor.user_id:
            continue
        with translated_for(reader):
            day = day_text(task.due_on)
            subject = _("Task until %(day)s: %(title)s", day=day, title=task.title)
            text = _("You have a new task, due at the end of %(day)s: %(title)s", title=task.title, day=day)
            why = _("It comes from: %(source)s", source=task.source_label) if task.source_label else ""
            queue_mail(
                key=f"task-assigned:{event.id}:{reader.id}",
                to=reader.email,
                subject=subject,
                text=text,
                more="\n\n".join(filter(None, [_("Given by %(name)s.", name=event.by), why, task.detail])),
                button=(_("Accept or decline the task"), _page(task, role)),
                user_id=reader.id,
            )


def tell_owner(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """What happened to a task, with its reason, to everybody who answers for the owner."""
    _tell(actor, task, event, subject, readers_of(task))


def tell_givers(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """To whoever gave the task; to all of the secretariat where nobody is known."""
    _tell(actor, task, event, subject, _giver(task) or _secretariat())


def tell_concerned(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """To whoever gave the task; to its owner too when the secretariat acts on the task of somebody else."""
    theirs = readers_of(task) if actor.is_staff and owner_of(task) != SECRETARIAT else {}
    _tell(actor, task, event, subject, _giver(task) | theirs)


def tell_judged(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    _tell(actor, task, event, subject, _giver(task) | readers_of(task))


def ask_judge(task: Task, goal: Goal) -> None:
    """To the people of the judge, once for each day on which the goal is due."""
    for reader, role in owners(judge_of(goal)).values():
        with translated_for(reader):
            queue_mail(
                key=f"goal-to-judge:{task.id}:{task.due_on.isoformat()}:{reader.id}",
                to=reader.email,
                subject=_("Is this goal reached? %(title)s", title=task.title),
                text=_("Measured by: %(measure)s", measure=goal.measure),
                button=(_("Say whether it is reached"), _page(task, role)),
                user_id=reader.id,
            )


def remind(reader: User, tasks: Sequence[tuple[Task, str]], today: date) -> None:
    """All tasks of a reader that are late or nearly due (each with the role that opens it), in one mail a day."""
    if wants_summary(reader.id):
        return
    with translated_for(reader):
        late = sum(1 for task, _role in tasks if task.due_on < today)
        if late:
            subject = ngettext("%(num)s task is late", "%(num)s tasks are late", late)
        else:
            subject = ngettext("%(num)s task is due soon", "%(num)s tasks are due soon", len(tasks))
        lines = [
            _("%(title)s\nDue %(day)s: %(link)s", title=task.title, day=day_text(task.due_on), link=_page(task, role))
            for task, role in tasks
        ]
        closing = _("Open a task to report it as done or to ask for more time.")
        queue_mail(
            key=f"task-reminder:{today.isoformat()}:{reader.id}",
            to=reader.email,
            subject=subject,
            text=f"{subject}.",
            button=(_("See my tasks"), link("/tasks/", tasks[0][1])),
            more="\n\n".join(map(str, lines)),
            small=closing,
            user_id=reader.id,
            kind=MailKind.TASKS,
        )


def _page(task: Task, role: str) -> str:
    return link(f"/tasks/{task.id}", role)


def _tell(actor: Actor, task: Task, event: TaskEvent, subject: LazyString, readers: Readers) -> None:
    for reader, role in readers.values():
        if reader.id == actor.user_id:
            continue
        with translated_for(reader):
            told = str(subject) % {"title": task.title}
            asked = _("Asked for: until %(day)s.", day=day_text(task.asked_until)) if task.asked_until else ""
            due = _("Due at the end of %(day)s.", day=day_text(task.due_on)) if task.state in TO_DO else ""
            # A task taken away is no longer theirs to read.
            opens = (
                (_("See my tasks"), link("/tasks/", role))
                if subject is TAKEN_AWAY
                else (_("See the task"), _page(task, role))
            )
            queue_mail(
                key=f"task-event:{event.id}:{reader.id}",
                to=reader.email,
                subject=told,
                text="\n\n".join(str(part) for part in (told, event.by, event.note, asked, due) if part),
                button=opens,
                user_id=reader.id,
            )


def _giver(task: Task) -> Readers:
    if task.given_by is None or not (giver := get_user(task.given_by)).active:
        return {}
    return {giver.id: (giver, capacity_key(Capacity.STAFF, None))}


def _secretariat() -> Readers:
    role = capacity_key(Capacity.STAFF, None)
    return {user.id: (user, role) for user in list_holders({Role.SECRETARIAT}, today_here())}


def readers_of(task: Task) -> Readers:
    """Those of ``owners`` who may open it: not the people of a body whom a conflict of interest keeps from it."""
    found = owners(owner_of(task))
    if task.body_id is None or not task.source_kind or not _own(owner_of(task)):
        return found
    return {key: found[key] for key in found if not list_kept(seat_holder(key, task.body_id), [task.id])}


def owners(owner: Owner) -> Readers:
    """Who answers for an owner: people of the member, holders of the body's seats, liaisons of the department.

    Where nobody does, as for a member that has left, the secretariat.
    """
    return _own(owner) or _secretariat()


def _own(owner: Owner) -> Readers:
    today = today_here()
    if owner.member_id is not None:
        found = list_representatives(owner.member_id, today)
        role = capacity_key(Capacity.MEMBER, owner.member_id)
        return {user.id: (user, role) for post, user in found if post.role in ANSWERING_ROLES and user.active}
    if owner.body_id is not None:
        seats = [seat.id for seat in list_seats(owner.body_id)]
        return {
            user.id: (user, capacity_key(Capacity.SEAT, post.seat_id))
            for post, user in list_seat_holders(seats, today)
            if user.active
        }
    if owner.department_id is not None:
        role = capacity_key(Capacity.LIAISON, owner.department_id)
        people = list_holders({Role.LIAISON}, today, department_id=owner.department_id)
        return {user.id: (user, role) for user in people}
    return {}
