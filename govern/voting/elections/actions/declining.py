"""A winner declines the seat: the next candidate moves up, or whoever gave way has it back."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Ending
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.voting.elections.actions.announcements import tell_declined
from govern.voting.elections.actions.handover import Earlier, note_terms, read_terms, restore_terms
from govern.voting.elections.actions.seats import drop_seating, lock_body, seat_winners, take_back
from govern.voting.elections.models import ContestOption, Seating
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.queries.counting import find_successor
from govern.voting.elections.queries.seats import Place, elected_of, list_given, list_left_open, plan_seats
from govern.voting.elections.rules.seats import may_decline_seat
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import lock_vote


def decline_seat(actor: Actor, decision: Decision, label: str, *, move_up: bool) -> str:
    """Record that an elected person declines, and return who moves up, or "". The certified result is unchanged."""
    vote = lock_vote(decision.vote_id)
    detail = lock_body(decision)
    elected = elected_of(decision, detail)
    # A winner who declined on their own left it to the secretariat whether somebody moves up.
    left_open = [option.label for option in list_left_open(vote.id) if move_up]
    if vote.annulled_at is not None or label not in [*elected, *left_open]:
        raise RuleBrokenError(_("%(name)s has no seat to decline.", name=label))
    option = next(option for option in detail.options if option.label == label)
    is_new = option.declined_at is None
    place = None
    ended = None
    gave_way: list[Earlier] = []
    if is_new:
        place = list_given(decision, detail).get(option.id)
        if place is not None:
            if not may_decline_seat(decision.declared_at, clock.now(), has_begun=_has_begun(place)):
                raise RuleBrokenError(
                    _(
                        "%(name)s has already taken the seat, so it can no longer be declined. "
                        "End the appointment under People instead.",
                        name=label,
                    )
                )
            ended, gave_way = take_back(actor, decision, place, document=_("Declined"), ending=Ending.DECLINED)
        drop_seating(option)
        option.declined_at = clock.now()

    # Whether the seat's own holder returns depends on who moves up. The others return in any case.
    body_id = detail.contest.body_id or 0
    seat_id = place.seat.id if place and place.seat else None
    predecessors = [term for term in gave_way if term.appointment.seat_id == seat_id]
    restore_terms(actor, body_id, [term for term in gave_way if term not in predecessors])
    if move_up:
        option.successor = find_successor(vote, decision, detail, label, elected)
    db.session.flush()
    record(actor, "elected.declined", "decision", decision.id, after={"name": label, "successor": option.successor})

    if place is None or not _pass_straight_on(actor, decision, place, predecessors):
        restore_terms(actor, body_id, predecessors)
        if option.successor:
            seat_winners(actor, decision)
    if body_id and (is_new or option.successor):
        tell_declined(actor, option, body_id, seat_id, tells_winner=ended is not None)
    return option.successor


def decline_refused_seat(actor: Actor, appointment: Appointment) -> bool:
    """Treat a winner's refused invitation as a declined seat. Return whether an election gave the appointment."""
    statement = (
        select(Decision, ContestOption.label)
        .join(ContestOption, ContestOption.vote_id == Decision.vote_id)
        .join(Seating, Seating.option_id == ContestOption.id)
        .where(Seating.appointment_id == appointment.id)
    )
    elections = db.session.execute(statement).all()
    for decision, label in elections:
        decline_seat(actor, decision, label, move_up=False)
    return bool(elections)


def _has_begun(place: Place) -> bool:
    was_refused = place.appointment is not None and place.appointment.ending is Ending.DECLINED
    return place.begins <= today_here() and not was_refused


def _pass_straight_on(actor: Actor, decision: Decision, declined: Place, predecessors: list[Earlier]) -> bool:
    """Seat whoever moves up, if that leaves no day for the seat's old holder to return for. Return whether it did."""
    today = today_here()
    places = plan_seats(decision, get_contest(decision.vote_id), today)
    place = next((place for place in places if place.label == declined.option.successor), None)
    if place is None or place.sits_already or place.seat != declined.seat:
        return False
    if place.begins != max(declined.begins, today):
        return False
    seat_winners(actor, decision)
    seating = db.session.get_one(Seating, place.option.id)
    if seating.appointment_id is None:
        return False
    # The old holder has now given way to this person, and returns if they decline too.
    seating.gave_way = note_terms([*predecessors, *read_terms(seating.gave_way)])
    return True
