"""What papers can hang on beside agenda items and comments: motions, tasks and reviews."""

from collections.abc import Sequence

from flask import url_for

from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.reviews import rules as reviews
from govern.reviews.queries import ReviewLine, get_line, lock_review
from govern.services.attachments.rules import Holder
from govern.tasks import rules as tasks
from govern.tasks.models import Task
from govern.tasks.queries import get_task, is_readable
from govern.tasks.rules import TaskState
from govern.voting.votes.queries.papers import barred_for
from govern.voting.votes.queries.records import VoteDetail, get_sheet, lock_motion, votes_of
from govern.voting.votes.rules.access import may_manage, may_see


def _find_motion(motion_id: int) -> Sequence[VoteDetail]:
    """The votes on a motion, oldest first, or NotFoundError."""
    found = [get_sheet(vote.id) for vote in votes_of(motion_id)]
    if not found:
        raise NotFoundError
    return found


def _lock_motion(motion_id: int) -> Sequence[VoteDetail]:
    """The same while nobody else opens a vote on it."""
    lock_motion(motion_id)
    return _find_motion(motion_id)


def _reads_motion(actor: Actor, sheets: Sequence[VoteDetail]) -> bool:
    """Whoever may see a vote on the motion and is barred from none."""
    if not any(may_see(actor, sheet) for sheet in sheets):
        return False
    barred = barred_for(actor)
    return not any(barred.hides(sheet.vote.id) for sheet in sheets)


def _why_motion_fixed(sheets: Sequence[VoteDetail]) -> str:
    opened = any(sheet.opened for sheet in sheets)
    return _("The vote has opened, and the papers belong to what is voted on.") if opened else ""


def _why_task_fixed(task: Task) -> str:
    ended = task.state in {TaskState.CANCELLED, TaskState.DECLINED}
    return _("Nobody has to do this task any more. Open it again to add papers.") if ended else ""


def _lock_review(review_id: int) -> ReviewLine:
    lock_review(review_id)
    return get_line(review_id)


def _reads_review(actor: Actor, line: ReviewLine) -> bool:
    return reviews.may_read(actor) and not barred_for(actor).hides(line.vote_id)


def _adds_to_review(actor: Actor, line: ReviewLine) -> bool:
    """Both sides of it: the department that answers, and the secretariat that replies."""
    return reviews.may_answer(actor, line.review) or reviews.may_reply(actor)


def _why_review_fixed(line: ReviewLine) -> str:
    running = line.state in {reviews.ReviewState.RUNNING, reviews.ReviewState.PAUSED}
    return "" if running else _("The review has ended.")


HOLDERS = {
    "motion": Holder(
        find=_find_motion,
        lock=_lock_motion,
        reads=_reads_motion,
        adds=lambda actor, _sheets: may_manage(actor),
        fixed=_why_motion_fixed,
        name=lambda sheets: str(sheets[-1].motion.title),
        href=lambda sheets: url_for("votes.show", vote_id=sheets[-1].vote.id),
        readers=lambda sheets: "body" if sheets[-1].confidential else "decision",
    ),
    "task": Holder(
        find=get_task,
        lock=get_task,
        reads=lambda actor, task: tasks.may_read(actor) and is_readable(actor, task),
        adds=lambda actor, task: bool(tasks.actions_for(actor, task)),
        fixed=_why_task_fixed,
        name=lambda task: str(task.title),
        href=lambda task: url_for("tasks.show", task_id=task.id),
        readers=lambda _task: "task",
    ),
    "review": Holder(
        find=get_line,
        lock=_lock_review,
        reads=_reads_review,
        adds=_adds_to_review,
        fixed=_why_review_fixed,
        name=lambda line: f"{line.review.subject_code} {line.review.subject_title}",
        href=lambda line: url_for("reviews.show", review_id=line.id),
        readers=lambda _line: "review",
    ),
}
