"""The mails about tasks, each in its reader's language."""

from collections.abc import Mapping, Sequence
from datetime import date, time

from flask_babel import LazyString, ngettext
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.rules import INVITATION_LIFETIME
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail, wants_summary
from govern.services.notifications.rules import MailKind
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote
from govern.tasks.mails.readers import Reader, Readers, giver, owners, readers_of, secretariat
from govern.tasks.models import Goal, Task, TaskEvent
from govern.tasks.rules import SECRETARIAT, TO_DO, TaskAction, judge_of, owner_of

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


def assigned(actor: Actor, task: Task, event: TaskEvent) -> None:
    """To everybody who answers for the owner, except to whoever assigned it; once per assignment."""
    for reader in readers_of(task).values():
        if reader.user.id == actor.user_id:
            continue
        with translated_for(reader.user):
            day = day_text(task.due_on)
            title = _title(task, reader)
            facts = [_due(task), Fact(_("Given by"), event.by, wraps=True)]
            detail = ""
            if reader.reads_words:
                facts.append(Fact(_("Comes from"), task.source_label, wraps=True))
                detail = task.detail
            queue_mail(
                key=f"task-assigned:{event.id}:{reader.user.id}",
                to=reader.user.email,
                subject=_("Task until %(day)s: %(title)s", day=day, title=title),
                text=[_("You have a new task: %(title)s", title=title), Facts(facts), _link_accepts(reader)],
                button=_button(_("Accept or decline the task"), task, reader),
                more=[Quote(detail)],
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )


def tell_owner(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """What happened to a task, with its reason, to everybody who answers for the owner."""
    _tell(actor, task, event, subject, readers_of(task))


def tell_givers(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """To whoever gave the task; to all of the secretariat where nobody is known."""
    _tell(actor, task, event, subject, giver(task) or secretariat())


def tell_concerned(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    """To whoever gave the task; to its owner too when the secretariat acts on the task of somebody else."""
    theirs = readers_of(task) if actor.is_staff and owner_of(task) != SECRETARIAT else {}
    _tell(actor, task, event, subject, giver(task) | theirs)


def tell_judged(actor: Actor, task: Task, event: TaskEvent, subject: LazyString) -> None:
    _tell(actor, task, event, subject, giver(task) | readers_of(task))


def ask_judge(task: Task, goal: Goal) -> None:
    """To the people of the judge, once for each day on which the goal is due."""
    for reader in owners(judge_of(goal)).values():
        with translated_for(reader.user):
            subject = _("Is this goal reached? %(title)s", title=task.title)
            queue_mail(
                key=f"goal-to-judge:{task.id}:{task.due_on.isoformat()}:{reader.user.id}",
                to=reader.user.email,
                subject=subject,
                text=[subject, Facts([Fact(_("Measured by"), goal.measure, wraps=True), _due(task)])],
                button=(_("Say whether it is reached"), _page(task, reader)),
                user_id=reader.user.id,
            )


def remind(tasks: Sequence[tuple[Task, Reader]], today: date) -> None:
    """All tasks of one person that are late or nearly due (each with how it concerns them), in one mail a day."""
    user = tasks[0][1].user
    acting = [reader for _task, reader in tasks if reader.invitation is None]
    invited = [reader for _task, reader in tasks if reader.invitation is not None]
    if not invited and wants_summary(user.id):
        return
    with translated_for(user):
        late = sum(1 for task, _reader in tasks if task.due_on < today)
        soon = len(tasks) - late
        counts = []
        if late:
            counts.append(ngettext("%(num)s task is late", "%(num)s tasks are late", late))
        if soon:
            counts.append(ngettext("%(num)s task is due soon", "%(num)s tasks are due soon", soon))
        subject = ", ".join(counts)
        items = []
        for task, reader in tasks:
            due = _("Due at the end of %(day)s.", day=day_text(task.due_on))
            items.append(Item(_title(task, reader), note=due, link=_page(task, reader)))
        accepts = dict.fromkeys(map(_link_accepts, invited))
        queue_mail(
            key=f"task-reminder:{today.isoformat()}:{user.id}",
            to=user.email,
            subject=subject,
            text=[f"{subject}.", Listing(items), *accepts],
            button=(_("See my tasks"), link("/tasks/", acting[0].role)) if acting else None,
            small=_("Open a task to report it as done or to ask for more time."),
            user_id=user.id,
            kind=MailKind.TASKS,
            secret=bool(invited),
        )


def _tell(actor: Actor, task: Task, event: TaskEvent, subject: LazyString, readers: Readers) -> None:
    for reader in readers.values():
        if reader.user.id == actor.user_id:
            continue
        with translated_for(reader.user):
            told = str(subject) % {"title": _title(task, reader)}
            facts = [Fact(_("By"), event.by, wraps=True), Fact(_("Requested day"), task.asked_until)]
            if task.state in TO_DO:
                facts.append(_due(task))
            text: list[Part] = [told, Facts(facts), Quote(event.note if reader.reads_words else "")]
            button = None
            if subject is not TAKEN_AWAY:  # such a task is no longer theirs to read
                button = _button(_("See the task"), task, reader)
                text.append(_link_accepts(reader))
            elif reader.invitation is None:
                button = (_("See my tasks"), link("/tasks/", reader.role))
            queue_mail(
                key=f"task-event:{event.id}:{reader.user.id}",
                to=reader.user.email,
                subject=told,
                text=text,
                button=button,
                user_id=reader.user.id,
                secret=reader.invitation is not None,
            )


def _title(task: Task, reader: Reader) -> str:
    return task.title if reader.reads_words else str(_("Task %(number)s", number=task.id))


def _due(task: Task) -> Fact:
    return Fact(_("Last day"), task.due_on)


def _link_accepts(reader: Reader) -> str:
    return link_accepts(reader.invitation) if reader.invitation else ""


def _button(label: str, task: Task, reader: Reader) -> tuple[str, str]:
    if reader.invitation:
        label = _("Accept the invitation and open the task")
    return label, _page(task, reader)


def _page(task: Task, reader: Reader) -> str:
    path = f"/tasks/{task.id}"
    if reader.invitation is None:
        return link(path, reader.role)
    # Also for a task that is late: the link lasts as long beyond its day as an invitation would.
    last_day = max(task.due_on, today_here()) + INVITATION_LIFETIME
    expires_at = clock.at_local(last_day, time.max, get_cluster().zone)
    return make_ballot_link(reader.user, reader.invitation, next_url=path, expires_at=expires_at)
