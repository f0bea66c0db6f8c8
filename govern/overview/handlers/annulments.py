"""What becomes of the tasks of a decision when it is annulled."""

from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.queries.decided import find_decided, find_successor
from govern.meetings.queries.lists import items_of_vote
from govern.overview.queries.dossier import tasks_behind
from govern.reviews.queries.reviews import lines_of
from govern.tasks.actions.tasks import drop_task, question_task
from govern.voting.votes.models import Decision


def end_tasks(actor: Actor, decision: Decision, reason: str) -> list[str]:
    """Cancel the tasks that came from an annulled decision. Return a sentence for each effect."""
    why = _("Decision %(number)s has been annulled: %(reason)s", number=decision.number, reason=reason)
    effects: list[str] = []
    # The tasks of an agenda item belong to whichever decision stands under it.
    items = [] if _is_carried_on(decision) else items_of_vote(decision.vote_id)
    for task, _owner in tasks_behind(decision, lines_of(decision.id), items):
        if task.source_kind == "agenda_item":
            # The meeting gave this task under the same item. It may not depend on the decision, so its owner is asked.
            if question_task(actor, task, reason=why):
                effects.append(
                    _(
                        "The owner of the task “%(task)s” has been asked whether it is still needed.",
                        task=task.title,
                    )
                )
        elif drop_task(actor, task, reason=why):
            effects.append(_("The task %(task)s has been cancelled.", task=task.title))
    return effects


def _is_carried_on(decision: Decision) -> bool:
    """Return whether a correction with the same outcome has taken its place under the same item."""
    successor = find_successor(decision.number) if decision.stated else None
    earlier = find_decided(decision.id) if successor else None
    if successor is None or earlier is None:
        return False
    return successor.item_id == earlier.item_id and successor.result.is_adopted == earlier.result.is_adopted
