"""What happens in other areas and leaves a task behind."""

from collections.abc import Sequence
from datetime import timedelta
from json import loads

from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.reviews.actions import ADOPTED
from govern.reviews.queries import ReviewLine, list_taken_up
from govern.reviews.rules import PROPOSAL_DAYS, Answer
from govern.services.cluster.queries import today_here
from govern.tasks.actions import assign_task, drop
from govern.tasks.queries import tasks_of
from govern.tasks.rules import TaskAction
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteKind

BY_ELECTION_DAYS = 30


def task_of_objection(actor: Actor, line: ReviewLine) -> None:
    """An objection asks for a proposal within 14 days; the secretariat prepares it for the board.

    A corrected answer ends the task of the one before.
    """
    review = line.review
    for task, _owner in tasks_of("review", review.id):
        drop(actor, task, reason=_("The department has corrected its answer."))
    if review.answer is not Answer.OBJECTED:
        return
    assign_task(
        actor,
        title=_("Propose to the board how to answer the objection to %(code)s", code=review.subject_code),
        detail=review.remedy,
        due_on=today_here() + timedelta(days=PROPOSAL_DAYS),
        source_kind="review",
        source_id=review.id,
        source_label=_(
            "%(department)s: objection to decision %(number)s", department=line.department, number=line.number
        ),
    )


def meet_objections(decision: Decision, vote: Vote, _profile: RuleProfile, subjects: Sequence[SubjectDraft]) -> None:
    """A new vote adopts other words for what a department objected to: the task to propose them is done."""
    if decision.outcome != ADOPTED:
        return
    for line in list_taken_up(vote.motion_id, subjects):
        for task, _owner in tasks_of("review", line.id):
            drop(
                SYSTEM,
                task,
                reason=_("Decision %(number)s was adopted instead.", number=decision.number),
                action=TaskAction.COMPLETE,
            )


def task_of_vacancy(decision: Decision, vote: Vote, _profile: RuleProfile, _subjects: Sequence[SubjectDraft]) -> None:
    """Seats that nobody was elected to stay vacant: the secretariat prepares a by-election."""
    if vote.kind is not VoteKind.OPTIONS or decision.outcome not in {"elected", "vacant"}:
        return
    for college, seats in loads(decision.result)["vacant"].items():
        title = ngettext("Prepare a by-election: %(num)s seat", "Prepare a by-election: %(num)s seats", seats)
        if college:
            title = ngettext(
                "Prepare a by-election: %(num)s seat of the college %(college)s",
                "Prepare a by-election: %(num)s seats of the college %(college)s",
                seats,
                college=college,
            )
        assign_task(
            SYSTEM,
            title=title,
            detail=_("%(title)s: some seats are still vacant.", title=decision.title),
            due_on=today_here() + timedelta(days=BY_ELECTION_DAYS),
            source_kind="vote",
            source_id=vote.id,
            source_label=_("Decision %(number)s", number=decision.number),
        )
