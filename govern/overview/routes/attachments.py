"""Who may read and add the attachments of motions, tasks and reviews, and until when."""

from collections.abc import Sequence

from flask import url_for

from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.reviews.queries.letters import get_letter
from govern.reviews.queries.reviews import ReviewLine, get_line, lock_correspondence
from govern.reviews.rules.access import may_add_letter, may_manage_reviews, may_read_reviews
from govern.reviews.rules.clock import OPEN
from govern.reviews.rules.letters import LETTER_PLACE
from govern.services.attachments.rules.places import Holder
from govern.tasks import rules as tasks
from govern.tasks.models import Task
from govern.tasks.queries.access import describe_readers, is_readable, may_read_files
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import TaskState
from govern.voting.votes.actions.notice import changing_documents
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail, lock_motion, votes_of
from govern.voting.votes.routes.main_document import find_way_back
from govern.voting.votes.rules.access import may_manage_votes, may_see_vote
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.main_document import document_of


def _find_motion(motion_id: int) -> Sequence[VoteDetail]:
    """Return the votes on a motion, the oldest first, or raise NotFoundError."""
    not_undone = [vote for vote in votes_of(motion_id) if not (vote.recorded and vote.withdrawn_at)]
    details = [get_any_vote_detail(vote.id) for vote in not_undone]
    if not details:
        raise NotFoundError
    return details


def _lock_motion(motion_id: int) -> Sequence[VoteDetail]:
    """Return the votes on a motion, and keep anybody from opening one while a paper is added."""
    lock_motion(motion_id)
    return _find_motion(motion_id)


def _reads_motion(actor: Actor, details: Sequence[VoteDetail]) -> bool:
    """Return whether the actor may see one vote on the motion, and is barred from none: they share their papers."""
    if not any(may_see_vote(actor, detail) for detail in details):
        return False
    barred = barred_for(actor)
    return not any(barred.hides(detail.vote.id) for detail in details)


def _why_motion_fixed(details: Sequence[VoteDetail]) -> str:
    # The document of a recorded decision may turn up later.
    if any(detail.vote.minuted or (detail.opened and not detail.vote.recorded) for detail in details):
        return _("You cannot change the documents, because voting has opened and they are part of the motion.")
    return ""


def _warn_of_notice(details: Sequence[VoteDetail]) -> str:
    latest = details[-1]
    if latest.differs_from_notice:
        return _(
            "You have edited the vote, so its notice is no longer valid. "
            "Give notice again, or restore the wording that was sent out."
        )
    if latest.announced and latest.state is VoteState.PREPARED:
        return _("The documents are part of the motion. If you add, replace or remove one, you must give notice again.")
    return ""


def _main_of_motion(details: Sequence[VoteDetail]) -> str:
    document = document_of(details[-1].motion.text)
    # A wrong file that went out with the notice can be removed like any other, once its vote is withdrawn.
    is_given_up = all(detail.state is VoteState.WITHDRAWN and not detail.opened for detail in details)
    return document.sha256 if document and not is_given_up else ""


def _amendments_of_motion(details: Sequence[VoteDetail]) -> Sequence[tuple[str, str, str]]:
    document = document_of(details[-1].motion.text)
    return document.listed if document else ()


def _reads_task(actor: Actor, task: Task) -> bool:
    return tasks.may_read_tasks(actor) and is_readable(actor, task) and may_read_files(actor, task)


def _why_task_fixed(task: Task) -> str:
    if task.state in {TaskState.CANCELLED, TaskState.DECLINED}:
        return _("This task is no longer open. Reopen it to add documents.")
    return ""


def _lock_review(review_id: int) -> ReviewLine:
    lock_correspondence(review_id)
    return get_line(review_id)


def _reads_review(actor: Actor, line: ReviewLine) -> bool:
    return may_read_reviews(actor) and not barred_for(actor).hides(line.vote_id)


def _find_line_of_letter(letter_id: int) -> ReviewLine:
    return get_line(get_letter(letter_id).review_id)


def _why_review_fixed(line: ReviewLine) -> str:
    if line.state in OPEN:
        return ""
    return _("The review has ended.")


HOLDERS = {
    "motion": Holder(
        find=_find_motion,
        lock=_lock_motion,
        may_read=_reads_motion,
        may_add=lambda actor, _details: may_manage_votes(actor),
        why_fixed=_why_motion_fixed,
        name=lambda details: str(details[-1].motion.title),
        href=lambda details: url_for("votes.show", vote_id=details[-1].vote.id),
        readers=lambda details: "body" if details[-1].confidential else "decision",
        changing=lambda details: changing_documents(details[-1].vote),
        warning=_warn_of_notice,
        main_sha256=_main_of_motion,
        amendments=_amendments_of_motion,
        way_back=lambda _details: find_way_back(),
    ),
    "task": Holder(
        find=get_task,
        lock=get_task,
        may_read=_reads_task,
        may_add=lambda actor, task: bool(tasks.actions_for(actor, task)),
        why_fixed=_why_task_fixed,
        name=lambda task: str(task.title),
        href=lambda task: url_for("tasks.show", task_id=task.id),
        readers=describe_readers,
    ),
    LETTER_PLACE: Holder(
        find=_find_line_of_letter,
        lock=_find_line_of_letter,
        may_read=_reads_review,
        may_add=may_manage_reviews,
        why_fixed=lambda _line: _("You cannot change a letter. Add a new letter to the review instead."),
        name=lambda line: f"{line.number} {line.department}",
        href=lambda line: url_for("reviews.show", review_id=line.id),
        readers=lambda _line: "review",
        always_removable=True,  # a wrong scan must not stay open to every member
    ),
    # Releases before 0.6.0 attached documents to a line.
    "review": Holder(
        find=get_line,
        lock=_lock_review,
        may_read=_reads_review,
        may_add=lambda actor, line: may_add_letter(actor, line.review),
        why_fixed=_why_review_fixed,
        name=lambda line: f"{line.review.subject_code} {line.review.subject_title}",
        href=lambda line: url_for("reviews.show", review_id=line.id),
        readers=lambda _line: "review",
    ),
}
