"""Enter a whole board at once: its new seats, and a holder for each of them and for those that are vacant."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.people import add_user, ask_or_tell
from govern.people.accounts.actions.succession import Vacancy, fill_vacancy, list_other_seats
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person, list_people_at
from govern.people.bodies import queries
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.actions.seats import add_seat
from govern.people.bodies.actions.treasurer import give_role_to_seat, take_role_from_seat
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind, SeatFacts, SeatKind, free_number
from govern.services.cluster.queries import in_cluster_language, today_here


@dataclass(frozen=True, slots=True)
class BoardRow:
    """A person in a seat: the vacant one ``seat_id``, or a new one with this ``label`` and these ``facts``."""

    name: str
    email: str
    term_ends_on: date | None
    carries_treasurer: bool
    seat_id: int | None
    label: str
    facts: SeatFacts


def fill_board(actor: Actor, rows: Sequence[BoardRow], *, since: date | None = None) -> Body:
    """Seat and invite these people, from today or ``since`` an earlier day. The board is added if there is none."""
    today = today_here()
    if not rows:
        raise InputError(_("Fill in at least one row."))
    if since is not None and since > today:
        raise InputError(_("Enter today's date or an earlier one."))
    board = queries.find_board() or add_body(actor, name=in_cluster_language(_("Board")), kind=BodyKind.BOARD)
    db.session.refresh(board, with_for_update=True)
    began = []
    for row in rows:
        try:
            began.append(_seat_person(actor, board, row, since or today))
        except RuleBrokenError as refusal:
            raise InputError(f"{row.name}: {refusal}") from refusal
    for appointment in began:
        ask_or_tell(actor, appointment.user, appointment)
    tell_others(actor, began=began)
    return board


def _seat_person(actor: Actor, board: Body, row: BoardRow, first_day: date) -> Appointment:
    if row.term_ends_on is not None and row.term_ends_on < today_here():
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    user = _find_or_add_person(actor, row)
    seat = _prepare_vacant_seat(actor, board, row) if row.seat_id else _add_seat(actor, board, row)
    # Never stored: it describes the office, as a predecessor's appointment would.
    office = Appointment(kind=Capacity.SEAT, role=seat.role, seat_id=seat.id, rank=0, title="")
    if list_other_seats(user, office):
        raise RuleBrokenError(_("This person already has a seat on the board, and nobody can hold two."))
    if board.stays:
        vacancy = Vacancy(office, first_day, valid_to=None, term_to=row.term_ends_on)
    else:
        vacancy = Vacancy(office, first_day, valid_to=row.term_ends_on, term_to=None)
    return fill_vacancy(actor, user, vacancy, document="", moves_up=False)


def _find_or_add_person(actor: Actor, row: BoardRow) -> User:
    if user := find_person(row.email, row.name):
        return user
    # Under another name at her own address, a secretary could otherwise give herself a seat.
    if others := [other.name for other in list_people_at(row.email) if other.active]:
        raise RuleBrokenError(
            _(
                "This email address belongs to %(names)s. Use that name, or go to People and invite the person "
                "named in this row.",
                names=others,
            )
        )
    return add_user(actor, email=row.email, name=row.name)


def _prepare_vacant_seat(actor: Actor, board: Body, row: BoardRow) -> Seat:
    seat = db.session.get(Seat, row.seat_id, with_for_update=True)
    if seat is None or seat not in queries.list_vacant_seats(board.id):
        raise RuleBrokenError(_("This seat is no longer vacant."))
    if row.carries_treasurer:
        give_role_to_seat(actor, seat)
    else:
        take_role_from_seat(actor, seat)
    return seat


def _add_seat(actor: Actor, board: Body, row: BoardRow) -> Seat:
    return add_seat(
        actor,
        board,
        position=free_number({seat.position for seat in queries.list_seats(board.id)}),
        label=row.label,
        votes=row.facts.votes,
        is_chair=row.facts.is_chair,
        is_office=row.facts.kind is SeatKind.OFFICE,
        carries_treasurer=row.carries_treasurer,
    )
