"""Tells the board when the composition of the cluster falls below a minimum of its by-laws."""

from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import add_item
from govern.meetings.queries.lists import find_prepared_meeting
from govern.meetings.rules.lifecycle import ItemKind
from govern.overview.handlers.deadline import WEEKS_TO_ACT
from govern.people.accounts.queries.people import list_acting_holders
from govern.people.bodies.queries import list_bodies, list_seats
from govern.people.bodies.rules import BodyKind
from govern.people.members.rules.composition import ShortfallAlert, describe_shortfall
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.tasks.actions.tasks import assign_task


def answer_shortfall(actor: Actor, alert: ShortfallAlert) -> None:
    """Email the board, and put the shortfall on the agenda of its next meeting."""
    board = next((body for body in list_bodies() if body.kind is BodyKind.BOARD), None)
    if board is None:
        return
    sentence = describe_shortfall(alert.label, alert.shortfall)
    _mail_board(board.id, alert, sentence)

    explanation = f"{in_cluster_language(sentence)} {in_cluster_language(alert.cause)}".strip()
    meeting = find_prepared_meeting(board.id)
    if meeting is not None:
        title = in_cluster_language(_("Composition of the cluster: %(label)s", label=alert.label))
        add_item(actor, meeting, title=title, kind=ItemKind.DISCUSSION, purpose=explanation)
        return
    # No agenda is still open: the notice of a called meeting has gone out. So the secretariat must remember it.
    assign_task(
        actor,
        title=_("Add to the board's agenda: too few members in “%(label)s”", label=alert.label),
        due_on=today_here() + WEEKS_TO_ACT,
        detail=explanation,
        source_kind="composition",
        source_id=alert.id,
        source_label=alert.label,
    )


def _mail_board(board_id: int, alert: ShortfallAlert, sentence: str) -> None:
    today = today_here()
    seat_ids = [seat.id for seat in list_seats(board_id)]
    for _appointment, user in list_acting_holders(seat_ids, today):
        with translated_for(user):
            queue_mail(
                key=f"composition:{alert.id}:{today.isoformat()}:{user.id}",
                to=user.email,
                subject=str(_("Minimum membership not met: %(label)s", label=alert.label)),
                text=f"{sentence}\n\n{alert.cause}\n",
                user_id=user.id,
            )
