"""The emails about tasks, each in its reader's language."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, time

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext
from flask_babel.speaklater import LazyString

from govern.kernel import clock, messages
from govern.kernel.actor import Actor
from govern.kernel.messages import shown
from govern.people.accounts.actions.login import link_for_invited
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.sign_in import INVITATION_LIFETIME
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.preferences import wants_summary
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.mail import MailKind
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote
from govern.tasks.mails.readers import (
    Reader,
    Readers,
    giver_as_reader,
    lacks_its_person,
    readers_for_judge,
    readers_of,
    secretariat_as_readers,
)
from govern.tasks.models import Goal, Task, TaskEvent
from govern.tasks.queries.goals import describe_aim, find_goal
from govern.tasks.queries.owners import name_of
from govern.tasks.queries.shared import task_topic
from govern.tasks.rules import (
    REASONS,
    SECRETARIAT,
    TO_DO,
    Owner,
    TaskAction,
    aim_of,
    has_passed,
    judge_of,
    may_manage_task,
    owner_of,
)

EDITED = _l("Task changed: %(title)s")
REMINDED = _l("Reminder: %(title)s")
STOPPED = _l("Task no longer repeats: %(title)s")
ASKED_LONGER = _l("More time requested: %(title)s")
LONGER = _l("You have more time: %(title)s")
NOT_LONGER = _l("Extension refused: %(title)s")
COMMENT = _l("New comment on a task: %(title)s")
QUESTIONED = _l("Is this task still needed? %(title)s")
TO_JUDGE = _l("You will assess this goal: %(title)s")
GOAL_CHANGED = _l("Goal changed: %(title)s")
MET = _l("Goal reached: %(title)s")
MISSED = _l("Goal missed: %(title)s")
CLOSED = _l("Goal closed: %(title)s")
TAKEN_AWAY = _l("Task reassigned: %(title)s")
TAKEN_OVER = _l("Task taken over by the secretariat: %(title)s")
PASSED_ON = _l("Repeating task passed to the successor: %(title)s")
OF_ACTIONS: Mapping[TaskAction, LazyString] = {
    TaskAction.DECLINE: _l("Task declined: %(title)s"),
    TaskAction.COMPLETE: _l("Task done: %(title)s"),
    TaskAction.REOPEN: _l("Task reopened: %(title)s"),
    TaskAction.CANCEL: _l("Task cancelled: %(title)s"),
}


def mail_assignment(actor: Actor, task: Task, event: TaskEvent) -> None:
    """Email a new task to everybody who answers for its owner, except the person who assigned it."""
    if not task.unannounced:
        _mail_new_task(task, event, actor.user_id)


def mail_announcement(task: Task, event: TaskEvent, told: Collection[int], told_invitations: Collection[int]) -> None:
    """Email a task that has waited for the minutes. Those who are ``told`` learn only of what they act for."""
    _mail_new_task(task, event, task.given_by, told, told_invitations)


def _mail_new_task(
    task: Task,
    event: TaskEvent,
    giver_id: int | None,
    told: Collection[int] = (),
    told_invitations: Collection[int] = (),
) -> None:
    readers = list(readers_of(task).values())
    if any(reader.invitation for reader in readers):
        # The task reaches its owner. Otherwise one task for all members would fill the secretariat's inbox.
        readers = [reader for reader in readers if not reader.stands_in]
    aim = _aim_of_task(task)
    keys = {}
    for reader in readers:
        if reader.user.id == giver_id or (reader.acts and reader.user.id in told):
            continue
        if reader.invitation and reader.invitation.id in told_invitations:
            continue
        key = f"task-assigned:{event.id}:{reader.user.id}"
        keys[reader.user.id] = key
        with translated_for(reader.user):
            day = shown(task.due_on)
            title = _title_for(task, reader)
            opening = _("You have a new task: %(title)s", title=title)
            label = _("See the task")
            subject = _("Task due %(day)s: %(title)s", day=day, title=title)
            if task.due_on is None:
                subject = _("Task for the next meeting: %(title)s", title=title)
            if aim:
                opening = _("You have a new goal: %(title)s", title=title)
                label = _("See the goal")
                subject = _("Goal due %(day)s: %(title)s", day=day, title=title)
            if reader.stands_in:
                opening = _opening_for_stand_in(task)
                label = _("See the task")
            facts = [
                *_goal_facts(aim, reader),
                *_part_facts(task),
                _due_fact(task),
                Fact(_("Assigned by"), event.by, wraps=True),
            ]
            withheld = (
                "" if reader.reads_words else _("You can see the details once you have accepted your invitation.")
            )
            detail = ""
            if reader.reads_words:
                facts.append(Fact(_("Source"), task.source_label, wraps=True))
                detail = task.detail
            queue_mail(
                key=key,
                to=reader.user.email,
                subject=subject,
                text=[opening, withheld, Facts(facts), _link_accepts(reader)],
                button=_button(label, task, reader),
                more=[Quote(detail)],
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )
    own_people = [reader.user.id for reader in readers if not reader.stands_in]
    # Somebody who was left out knows of the task already.
    if task.member_id is not None and all(user_id in keys for user_id in own_people):
        own_keys = [keys[user_id] for user_id in own_people]
        note_told_by(task_topic(task), party_of(task.member_id, None), str(_owner_name(task)), own_keys)


def _opening_for_stand_in(task: Task) -> str:
    if lacks_its_person(task):
        return f"{task.title}. {why_unreached(task)}"
    return str(
        _(
            "%(owner)s has a new task: %(title)s. You are getting this email because the task's owner does not have "
            "a representative yet.",
            owner=_owner_name(task),
            title=task.title,
        )
    )


def why_unreached(task: Task) -> str:
    if task.person_id is not None and lacks_its_person(task):
        name = get_user(task.person_id).name
        return str(_("This task is for %(name)s, who has left or has not been invited yet.", name=name))
    return str(_("The task's owner does not have a representative yet."))


def informed_readers(task: Task) -> Readers:
    """Return who hears of a change for the owner: nobody, while they have not heard of the task."""
    return {} if task.unannounced else readers_of(task)


def tell_owner(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """Email what happened to a task, with the reason, to everybody who answers for its owner."""
    _mail_event(actor, task, event, subject, informed_readers(task))


def tell_last_owner(actor: Actor, task: Task, event: TaskEvent, last: Readers, title: str) -> None:
    """Tell the ``last`` readers of a task, who know it by this ``title``, that it has gone to somebody else."""
    keepers = readers_of(task)
    for reader in last.values():
        if reader.user.id in {*keepers, actor.user_id} or reader.stands_in:
            continue
        with translated_for(reader.user):
            # It is no longer theirs to read, so the email has neither its note nor a link to it.
            headline = str(TAKEN_AWAY) % {"title": title if reader.reads_words else _title_for(task, reader)}
            button = None
            if reader.invitation is None:
                button = (_("See my tasks"), link("/tasks/", reader.role))
            queue_mail(
                key=f"task-event:{event.id}:{reader.user.id}",
                to=reader.user.email,
                subject=headline,
                text=[headline, Facts([Fact(_("By"), event.by, wraps=True)])],
                button=button,
                user_id=reader.user.id,
            )


def tell_givers(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """Email an event to whoever gave the task or, if that is nobody, to the whole secretariat."""
    _mail_event(actor, task, event, subject, giver_as_reader(task) or secretariat_as_readers())


def tell_concerned(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """Email an event to whoever gave the task, and also to its owner if the giver acted on another's task."""
    readers = giver_as_reader(task)
    is_for_others = task.person_id is not None or owner_of(task) != SECRETARIAT
    # A chair may decline a task of her whole body, and her reason is not for the others in it.
    if may_manage_task(actor, task) and is_for_others and event.what not in REASONS:
        readers |= informed_readers(task)
    _mail_event(actor, task, event, subject, readers)


def tell_secretariat(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    _mail_event(actor, task, event, subject, secretariat_as_readers())


def tell_both_sides(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    _mail_event(actor, task, event, subject, giver_as_reader(task) | informed_readers(task))


def tell_judge(actor: Actor, task: Task, event: TaskEvent, subject: LazyString, judge: Owner) -> None:
    _mail_event(actor, task, event, subject, readers_for_judge(task, judge))


def ask_judge(task: Task, goal: Goal) -> None:
    """Ask the people of a goal's judge whether it is reached. Each is asked once for each due day."""
    aim = _aim_of_task(task)
    for reader in readers_for_judge(task, judge_of(goal)).values():
        with translated_for(reader.user):
            subject = _("Has this goal been reached? %(title)s", title=task.title)
            queue_mail(
                key=f"goal-to-judge:{task.id}:{task.due_on}:{reader.user.id}",
                to=reader.user.email,
                subject=subject,
                text=[subject, Facts([*_goal_facts(aim, reader), _due_fact(task)])],
                button=(_("Say whether the goal has been reached"), _link_to_task(task, reader)),
                user_id=reader.user.id,
            )


def tell_judge_of_strike(task: Task, goal: Goal, *, is_struck: bool, occasion: int) -> None:
    """Tell the judge that the figure it took is struck out, or no longer. Whoever struck it may not know the goal."""
    for reader in readers_for_judge(task, judge_of(goal)).values():
        with translated_for(reader.user):
            text = _("The figure used to assess this goal is no longer marked as wrong.")
            label = _("See the goal")
            if is_struck:
                text = _("The figure used to assess this goal has been marked as wrong.")
                label = _("Correct the result")
            queue_mail(
                key=f"goal-figure:{task.id}:{occasion}:{is_struck}:{reader.user.id}",
                to=reader.user.email,
                subject=_("Check the result of this goal: %(title)s", title=_title_for(task, reader)),
                text=[text, _link_accepts(reader)],
                button=_button(label, task, reader),
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )


def mail_reminder(tasks: Sequence[tuple[Task, Reader]], today: date) -> None:
    """Email one person all its tasks that are late or nearly due. Each comes with the role that it concerns."""
    readers = [reader for _task, reader in tasks]
    user = readers[0].user
    acting = [reader for reader in readers if reader.invitation is None]
    invited = [reader for reader in readers if reader.invitation is not None]
    # The summary email lists these tasks anyway, but not those of a role that the person has yet to accept.
    if not invited and wants_summary(user.id):
        return
    with translated_for(user):
        subject = _reminder_subject([task for task, _reader in tasks], today)
        items = []
        for task, reader in tasks:
            due = _due_note(task)
            if reader.stands_in:
                due += " " + why_unreached(task)
            items.append(Item(_title_for(task, reader), note=due, link=_link_to_task(task, reader)))
        opening = f"{subject}."
        if any(reader.stands_in for reader in readers):
            opening += " " + _("This reminder does not cover tasks assigned to others. They get their own reminders.")
        invitation_notes = dict.fromkeys(_link_accepts(reader) for reader in invited)
        button = None
        if acting:
            button = (_("See my tasks"), link("/tasks/", acting[0].role))
        queue_mail(
            key=f"task-reminder:{today.isoformat()}:{user.id}",
            to=user.email,
            subject=subject,
            text=[opening, Listing(items), *invitation_notes],
            button=button,
            small=_("Open a task to report it as done or to ask for more time."),
            user_id=user.id,
            kind=MailKind.TASKS,
            secret=bool(invited),
        )


def mail_missed(tasks: Sequence[tuple[Task, Reader]]) -> None:
    """Email one person the open tasks that were assigned before email could reach them."""
    first_task, first_reader = tasks[0]
    user = first_reader.user
    with translated_for(user):
        subject = ngettext("%(num)s task is waiting for you", "%(num)s tasks are waiting for you", len(tasks))
        items = []
        for task, reader in tasks:
            due = _due_note(task)
            items.append(Item(_title_for(task, reader), note=due, link=_link_to_task(task, reader)))
        invitation_notes = dict.fromkeys(_link_accepts(reader) for _task, reader in tasks)
        queue_mail(
            key=f"task-reminder:{clock.now().isoformat()}:{first_task.id}:{user.id}",
            to=user.email,
            subject=subject,
            text=[f"{subject}.", Listing(items), *invitation_notes],
            user_id=user.id,
            secret=True,
        )


def _reminder_subject(tasks: Sequence[Task], today: date) -> str:
    late = len([task for task in tasks if has_passed(task.due_on, today)])
    soon = len(tasks) - late
    counts = []
    if late:
        counts.append(ngettext("%(num)s task is overdue", "%(num)s tasks are overdue", late))
    if soon:
        counts.append(ngettext("%(num)s task is due soon", "%(num)s tasks are due soon", soon))
    return ", ".join(counts)


def _mail_event(actor: Actor, task: Task, event: TaskEvent, subject: LazyString, readers: Readers) -> None:
    """Email an event to these readers, except the actor. ``subject`` has a placeholder for the task's title."""
    aim = _aim_of_task(task)
    for reader in readers.values():
        if reader.user.id == actor.user_id:
            continue
        with translated_for(reader.user):
            headline = str(subject) % {"title": _title_for(task, reader)}
            facts = [
                *_goal_facts(aim, reader),
                *_part_facts(task),
                Fact(_("By"), event.by, wraps=True),
                Fact(_("Extension requested until"), task.asked_until),
            ]
            if task.state in TO_DO:
                facts.append(_due_fact(task))
            text: list[Part] = [headline, Facts(facts), Quote(event.note if reader.reads_words else "")]
            text.append(_link_accepts(reader))
            button = _button(_("See the goal") if aim else _("See the task"), task, reader)
            queue_mail(
                key=f"task-event:{event.id}:{reader.user.id}",
                to=reader.user.email,
                subject=headline,
                text=text,
                button=button,
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )


def _title_for(task: Task, reader: Reader) -> str:
    """Return the title of a task, or only its number for a reader who may not learn what it is.

    It names the owner for those who get the same title from many: who stands in, and the giver of a shared task.
    """
    if not reader.reads_words:
        return str(_("Task %(number)s", number=task.id))
    if reader.stands_in or (reader.is_giver and task.parent_id is not None):
        return f"{task.title} ({_owner_name(task)})"
    return task.title


def _owner_name(task: Task) -> str:
    if task.parent_id is not None and task.member_id is None and task.person_id is not None:
        return get_user(task.person_id).name
    return name_of(owner_of(task))


def _aim_of_task(task: Task) -> list[tuple[str, str]]:
    """Return (name, value) of the aim and the owner of a goal, and nothing for another task."""
    # A part is never a goal, and there may be hundreds of them.
    goal = find_goal(task.id) if task.parent_id is None else None
    if goal is None:
        return []
    owner = _owner_name(task) or messages.gettext("Secretariat")
    return [*describe_aim(aim_of(goal)), (messages.gettext("Owner"), owner)]


def _goal_facts(aim: Sequence[tuple[str, str]], reader: Reader) -> list[Fact]:
    if not reader.reads_words:
        return []
    return [Fact(str(name), str(value), wraps=True) for name, value in aim]


def _part_facts(task: Task) -> list[Fact]:
    """Say whose part this is, because one person may act for several members."""
    if task.outsider:
        return [Fact(_("Owner"), task.outsider, wraps=True)]
    if task.parent_id is None:
        return []
    return [Fact(_("Owner"), _owner_name(task), wraps=True)]


def _due_note(task: Task) -> str:
    if task.due_on is None:
        return str(_("By the next meeting"))
    return str(_("Due by the end of %(day)s.", day=shown(task.due_on)))


def _due_fact(task: Task) -> Fact:
    if task.due_on is None:
        return Fact(_("Due"), _("By the next meeting"))
    return Fact(_("Last day"), task.due_on)


def _link_accepts(reader: Reader) -> str:
    return link_accepts(reader.invitation) if reader.invitation else ""


def _button(label: str, task: Task, reader: Reader) -> tuple[str, str]:
    if reader.invitation:
        label = _("Accept the invitation and open the task")
    return label, _link_to_task(task, reader)


def _link_to_task(task: Task, reader: Reader) -> str:
    """Return the link to a task. For somebody who is only invited, it leads through accepting."""
    path = f"/tasks/{task.id}"
    if reader.invitation is None:
        return link(path, reader.role)
    # Also for a task that is late: the link lasts as long beyond its day as an invitation would.
    last_day = max(task.due_on or date.min, today_here()) + INVITATION_LIFETIME
    expires_at = clock.at_local(last_day, time.max, get_cluster().zone)
    return link_for_invited(reader.invitation, path, expires_at)
