"""What is said about a task while it runs: more time, asked for and answered, and comments."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions import mails
from govern.tasks.actions.life import add_history
from govern.tasks.models import Task
from govern.tasks.rules import check_asking, check_comment, may_answer, may_assign, may_report, told_with


def ask_longer(actor: Actor, task: Task, *, until: date, reason: str) -> None:
    """The owner needs more time; the secretariat answers."""
    db.session.refresh(task, with_for_update=True)
    if not may_answer(actor, task):
        raise NotAllowedError(_("Only the owner of a task can ask for more time."))
    check_asking(task.state, task.due_on, until, today_here(), reason)
    task.asked_until = until
    db.session.flush()
    event = add_history(actor, task, "asked_longer", reason)
    record(actor, "task.asked_longer", "task", task.id, after={"until": until, "reason": event.note})
    mails.tell_givers(actor, task, event, mails.ASKED_LONGER)


def answer_longer(actor: Actor, task: Task, *, granted: bool, reason: str = "") -> None:
    """Agree to the later day by one press, or keep the one that stands and say why."""
    db.session.refresh(task, with_for_update=True)
    if not may_assign(actor):
        raise NotAllowedError(_("Only the secretariat can give more time."))
    if task.asked_until is None:
        raise RuleBrokenError(_("Nobody is asking for more time, or it has already been answered."))
    if not granted and not reason.strip():
        raise RuleBrokenError(_("Say why the due day does not change. The owner reads it."))
    before = {"due": task.due_on}
    if granted:
        task.due_on, task.reminded_on = task.asked_until, told_with(task.asked_until, today_here())
    task.asked_until = None
    db.session.flush()
    until = _("Until the end of %(day)s", day=task.due_on)
    event = add_history(actor, task, "longer" if granted else "not_longer", until if granted else reason)
    after = {"due": task.due_on, "reason": event.note}
    record(actor, "task.answered_longer", "task", task.id, before=before, after=after)
    mails.tell_owner(actor, task, event, mails.LONGER if granted else mails.NOT_LONGER)


def comment(actor: Actor, task: Task, text: str) -> None:
    """A word between the owner and the secretariat, kept in the history; the other side is told."""
    if not may_report(actor, task):
        raise NotAllowedError(_("Only the owner of a task and the secretariat can comment on it."))
    check_comment(text)
    event = add_history(actor, task, "comment", text)
    record(actor, "task.commented", "task", task.id, after={"text": event.note})
    if actor.is_staff:
        mails.tell_owner(actor, task, event, mails.COMMENT)
    else:
        mails.tell_givers(actor, task, event, mails.COMMENT)
