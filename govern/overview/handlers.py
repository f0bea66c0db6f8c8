"""What other areas ask of those above them, put together where all of them can be seen."""

from collections.abc import Sequence
from datetime import timedelta

from govern.finance.dunning.actions import Exclusion, withdraw_exclusions
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import add_item
from govern.meetings.queries.lists import find_prepared_meeting, items_of_vote
from govern.meetings.rules.lifecycle import ItemKind
from govern.overview.queries.dossier import tasks_behind
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.queries import list_bodies, list_seats
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.applications import AdmissionMotion
from govern.people.members.actions.register import Alert
from govern.people.members.queries.register import get_member
from govern.people.members.rules import GONE
from govern.people.members.rules.admission import SUBJECT, told
from govern.reviews.queries import lines_of
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.tasks.actions import assign_task
from govern.tasks.actions import drop as drop_task
from govern.tasks.actions import question as question_task
from govern.tasks.queries import tasks_of
from govern.tasks.rules import TO_DO
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_in_force, list_in_force
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import get_vote, subjects_of
from govern.voting.votes.rules.lifecycle import SubjectDraft

ADMISSION, APPEAL = "admission", "admission-appeal"
"""Codes of the rules admissions and appeals are decided by; without them the first rule of the right body is taken."""
EXCLUSION = "exclusion"
WEEKS_TO_ACT = timedelta(days=14)
NAMED = 20
"""Members that the text of a task names."""


def propose_admission(actor: Actor, proposal: AdmissionMotion) -> int:
    """Draft the motion to admit, with the application as its subject, and prepare its vote; returns the vote's key."""
    profile = _rule_for(proposal)
    motion = draft_motion(
        actor,
        title=proposal.title,
        text=proposal.text,
        mover=proposal.name if proposal.appeal else in_cluster_language(_("Secretariat")),
        subjects=[SubjectDraft(SUBJECT, proposal.number, proposal.name)],
    )
    return prepare_vote(actor, motion, profile).id


def _rule_for(proposal: AdmissionMotion) -> RuleProfile:
    code, kind = (APPEAL, BodyKind.ASSEMBLY) if proposal.appeal else (ADMISSION, BodyKind.BOARD)
    today = today_here()
    found = find_profile_in_force(code, today)
    if found is not None:
        return found
    fitting = [each for each in list_in_force(today) if each.body.kind is kind and each.counting == BY_HEADS]
    if not fitting:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    return min(fitting, key=lambda profile: profile.code)


def answer_shortfall(actor: Actor, alert: Alert) -> None:
    """Tell the board, and bring it onto its agenda: the next one not called yet, or else a task."""
    board = next((body for body in list_bodies() if body.kind is BodyKind.BOARD), None)
    sentence = told(alert.label, alert.shortfall)
    if board is None:
        return
    for _appointment, user in list_seat_holders([seat.id for seat in list_seats(board.id)], today_here()):
        with translated_for(user):
            queue_mail(
                key=f"composition:{alert.id}:{today_here().isoformat()}:{user.id}",
                to=user.email,
                subject=str(_("Below minimum: %(label)s", label=alert.label)),
                text=f"{sentence}\n\n{alert.cause}\n",
                user_id=user.id,
            )
    said = f"{in_cluster_language(sentence)} {in_cluster_language(alert.cause)}".strip()
    meeting = find_prepared_meeting(board.id)
    if meeting is None:
        assign_task(
            actor,
            title=_("Put on the agenda of the board: %(label)s below minimum", label=alert.label),
            due_on=today_here() + WEEKS_TO_ACT,
            detail=said,
            source_kind="composition",
            source_id=alert.id,
            source_label=alert.label,
        )
        return
    add_item(
        actor,
        meeting,
        title=in_cluster_language(_("Composition: %(label)s", label=alert.label)),
        kind=ItemKind.DISCUSSION,
        purpose=said,
    )


def end_tasks(actor: Actor, decision: Decision, reason: str) -> list[str]:
    """An annulled decision's tasks: what came from it is cancelled, what a meeting added is asked about.

    What people have to put right themselves becomes a task of the secretariat.
    """
    why = _("Decision %(number)s is annulled: %(reason)s", number=decision.number, reason=reason)
    said = list[str]()
    for task, _owner in tasks_behind(decision, lines_of(decision.id), items_of_vote(decision.vote_id)):
        if task.source_kind == "agenda_item":
            if question_task(actor, task, reason=why):
                said.append(_("The owner of the task %(task)s is asked whether it still applies.", task=task.title))
        elif drop_task(actor, task, reason=why):
            said.append(_("The task %(task)s is cancelled.", task=task.title))
    left = _left_behind(decision)
    if left:
        assign_task(
            actor,
            title=_("Correct what followed from the annulled decision %(number)s", number=decision.number),
            due_on=today_here() + WEEKS_TO_ACT,
            detail="\n".join(map(in_cluster_language, left)),
            source_kind="decision",
            source_id=decision.id,
            source_label=_("Decision %(number)s", number=decision.number),
        )
    return said + left


def _left_behind(decision: Decision) -> list[str]:
    """What no program can take back: a member admitted."""
    if decision.outcome != "adopted":
        return []
    admitted = [each for each in subjects_of(get_vote(decision.vote_id).motion_id) if each.kind == SUBJECT]
    return [
        _(
            "%(name)s was admitted by it. The board decides on application %(number)s again.",
            name=each.title,
            number=each.code,
        )
        for each in admitted
    ]


def propose_exclusions(actor: Actor, late: Sequence[Exclusion]) -> None:
    """Give the secretariat one task to put them before the board: a member is never excluded by a rule alone.

    Who has left cannot be excluded, and still owes.
    """
    first, *others = late
    names = [_("%(name)s (%(days)s days)", name=one.name, days=one.days_late) for one in late[:NAMED]]
    who = _("Late for longer than the tariff allows: %(names)s.", names=names)
    more = _("%(number)s more are on the page of reminders.", number=len(late) - NAMED) if len(late) > NAMED else ""
    if others:
        title = _("Put before the board: %(number)s members whose dues are late", number=len(late))
        ways = _("Hear each first. The board can agree instalments, propose relief, or move the exclusion.")
    elif get_member(first.member_id).status in GONE:
        title = _("Decide about the debt of %(name)s", name=first.name)
        ways = _("It has left, and gets no more reminders. Agree instalments, propose relief, or have it collected.")
    else:
        title = _("Put before the board: exclusion of %(name)s", name=first.name)
        ways = _("Hear the member first. The board can agree instalments, propose relief, or move the exclusion.")
    assign_task(
        actor,
        title=title,
        due_on=today_here() + WEEKS_TO_ACT,
        detail=" ".join(map(in_cluster_language, filter(None, (who, more, ways)))),
        source_kind=EXCLUSION,
        source_id=first.instalment_id,
        source_label=_("%(number)s members", number=len(late)) if others else first.name,
    )


def end_exclusions() -> None:
    """Each round: a task that is still to do names only those whose dues are still late."""
    for instalments, left in withdraw_exclusions():
        waiting = [task for task, _owner in tasks_of(EXCLUSION, *instalments) if task.state in TO_DO]
        for task in waiting:
            drop_task(SYSTEM, task, reason=_("What was late is paid, credited or agreed anew."))
        if waiting and left:
            propose_exclusions(SYSTEM, left)
