"""What happens in other areas and leaves a task behind."""

from collections.abc import Sequence
from datetime import timedelta
from json import loads
from textwrap import shorten

from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.reviews.actions.clocks import ADOPTED
from govern.reviews.queries.objections import list_taken_up, list_unmet
from govern.reviews.queries.reviews import Correspondence, get_correspondence, group_lines
from govern.reviews.rules.letters import PROPOSAL_DAYS
from govern.services.cluster.queries import today_here
from govern.tasks.actions.tasks import assign_task, drop_task
from govern.tasks.mails.letters import mail_missed
from govern.tasks.mails.readers import readers_of
from govern.tasks.queries.owners import list_open_tasks_of
from govern.tasks.queries.tasks import tasks_of
from govern.tasks.rules import TaskAction
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.rules.subjects import SubjectDraft

BY_ELECTION_DAYS = 30
LONGEST_NAMES = 60


def follow_objections(actor: Actor, review: Correspondence) -> None:
    """Keep one task for the secretariat while lines of a review are blocked. The letter's own email announces it."""
    for task, _owner in tasks_of("review", *(line.id for line in review.lines)):
        drop_task(actor, task, reason=_("The department has changed its answer."), tells_owner=False)
    blocked = list_unmet(review)
    if not blocked:
        return
    first = blocked[0]
    names = ", ".join(line.name for line in blocked)
    assign_task(
        SYSTEM,
        title=_(
            "Suggest how the board should respond to the objection to %(code)s",
            code=shorten(names, LONGEST_NAMES, placeholder=" …"),
        ),
        detail="\n\n".join(dict.fromkeys(line.review.remedy for line in blocked)),
        due_on=today_here() + timedelta(days=PROPOSAL_DAYS),
        source_kind="review",
        source_id=first.id,
        source_label=_(
            "%(department)s: objection to decision %(number)s", department=first.department, number=first.number
        ),
        tells_owner=False,
    )


def meet_objections(decision: Decision, vote: Vote, _profile: RuleProfile, subjects: Sequence[SubjectDraft]) -> None:
    """Complete the task of a review once new votes have adopted other words for all that was objected to."""
    if decision.outcome != ADOPTED:
        return
    reason = _("Decision %(number)s was adopted instead.", number=decision.number)
    for taken_up in group_lines(list_taken_up(vote.motion_id, subjects)):
        review = get_correspondence(taken_up.id)
        if list_unmet(review):
            continue
        for task, _owner in tasks_of("review", *(line.id for line in review.lines)):
            drop_task(SYSTEM, task, reason=reason, action=TaskAction.COMPLETE)


def task_of_vacancy(decision: Decision, vote: Vote, _profile: RuleProfile, _subjects: Sequence[SubjectDraft]) -> None:
    """Give the secretariat the task of preparing a by-election for the seats that an election left vacant."""
    if vote.kind is not VoteKind.OPTIONS or decision.outcome not in {"elected", "vacant"}:
        return
    for college, seats in loads(decision.result)["vacant"].items():
        title = ngettext("Prepare a by-election for %(num)s seat", "Prepare a by-election for %(num)s seats", seats)
        if college:
            title = ngettext(
                "Prepare a by-election for %(num)s seat in the %(college)s college",
                "Prepare a by-election for %(num)s seats in the %(college)s college",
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


def send_missed_tasks(user: User, posts: Sequence[Appointment]) -> None:
    """Email the open tasks of these posts to somebody whom they have not reached."""
    roles = {capacity_of(post) for post in posts}
    missed = []
    for task in list_open_tasks_of(posts):
        reader = readers_of(task).get(user.id)
        if reader is not None and reader.role in roles:
            missed.append((task, reader))
    if missed:
        mail_missed(missed)
