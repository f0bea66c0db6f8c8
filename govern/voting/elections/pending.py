"""To-do items about elections: a nomination to answer, and seats to give to those who were elected."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, String, and_, bindparam, cast, exists, or_, select

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import in_office_on
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import SOON
from govern.services.audit.models import AuditEntry
from govern.voting.elections.models import Contest, ContestOption, Seating
from govern.voting.elections.queries.seats import is_left_open
from govern.voting.elections.rules.contests import Standing
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.lifecycle import VoteState

NOMINATION = PendingKind(
    name="nomination",
    menu_entry="votes",
    icon="user-plus",
    action=_("Accept or decline"),
    headline_for_many=lambda num: ngettext(
        "%(num)s nomination to respond to", "%(num)s nominations to respond to", num
    ),
    personal=True,
)
SEATS_TO_ASSIGN = PendingKind(
    name="seats",
    menu_entry="votes",
    icon="user-plus",
    action=_("Assign the seats"),
    headline_for_many=lambda num: ngettext(
        "Seats need to be assigned for %(num)s election", "Seats need to be assigned for %(num)s elections", num
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    yield from _nominations(actor)
    if actor.is_staff:
        yield from _seats_to_assign(today)


def _nominations(actor: Actor) -> Iterator[PendingItem]:
    for option in fetch_rows(_select_nominations(), user_id=actor.user_id):
        yield PendingItem(
            NOMINATION,
            headline=_("You have been nominated: %(title)s", title=option.title),
            link=link_to("elections.nomination", option_id=option.id),
            detail=option.label,
            due_at=option.closes_at,
        )


@build_once
def _select_nominations() -> Select[*tuple[Any, ...]]:
    return (
        select(ContestOption.id, ContestOption.label, Motion.shown_title.label("title"), Vote.closes_at)
        .join_from(ContestOption, Vote, Vote.id == ContestOption.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(
            ContestOption.user_id == bindparam("user_id"),
            ContestOption.standing == Standing.NOMINATED,
            in_state(VoteState.PREPARED),
        )
        .order_by(ContestOption.id)
    )


def _seats_to_assign(today: date) -> Iterator[PendingItem]:
    for election in fetch_rows(_select_unseated(today)):
        headline = _("The winners have not been assigned seats yet: %(title)s", title=election.title)
        if election.is_declined:
            headline = _("A winner has declined the seat: %(title)s", title=election.title)
        yield PendingItem(
            SEATS_TO_ASSIGN,
            headline=headline,
            link=link_to("elections.seats", vote_id=election.id),
        )


@build_once
def _select_unseated(today: date) -> Select[*tuple[Any, ...]]:
    """Select the recent elections with a winner who could not be seated, or who has declined."""
    of_this_vote = exists().where(Seating.option_id == ContestOption.id, ContestOption.vote_id == Vote.id)
    somebody_waits = of_this_vote.where(Seating.seat_id.is_(None))
    is_declined = exists().where(ContestOption.vote_id == Vote.id, is_left_open())
    # Earlier versions seated nobody at the declaration, and only the log says that it was done afterwards.
    were_seated = exists().where(
        AuditEntry.object_kind == "decision",
        AuditEntry.object_id == cast(Decision.id, String),
        AuditEntry.action.in_(("elected.seated", "elected.declined")),
    )
    is_taken = exists().where(Appointment.seat_id == Seat.id, in_office_on(today))
    has_vacant_seat = exists().where(Seat.body_id == Contest.body_id, Seat.votes, ~is_taken)
    return (
        select(Vote.id, Decision.shown_title.label("title"), is_declined.label("is_declined"))
        .join_from(Decision, Vote, Vote.id == Decision.vote_id)
        .join(Contest, Contest.vote_id == Vote.id)
        .where(
            Decision.outcome == "elected",
            ~Decision.advisory,
            Decision.declared_at > at_this_instant(-SOON),
            Vote.annulled_at.is_(None),
            or_(somebody_waits, is_declined, and_(has_vacant_seat, ~were_seated)),
        )
        .order_by(Vote.id)
    )
