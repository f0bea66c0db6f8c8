"""Tell a body, or its chair, of a change to one of its seats, and of terms that end."""

from collections.abc import Sequence
from datetime import date
from secrets import token_hex

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_chairs, list_holders, list_seat_holders
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import facts_on, get_seat, list_seats
from govern.people.bodies.rules import SeatFacts, describe_term_end
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing


def tell_chair(actor: Actor, seat: Seat, what: str) -> None:
    """Email the body's chair that a seat was added, changed or deleted, with what it is now."""
    facts = [Fact(_("Type"), seat.facts.words, wraps=True)]
    if seat.member_id is not None:
        facts.append(Fact(_("Belongs to"), get_member(seat.member_id).name, wraps=True))
    if seat.carries_treasurer:
        facts.append(Fact(_("Carries the role of treasurer"), _("Yes")))
    _send(actor, list_chairs(seat.body_id), seat, what, facts)


def tell_of_treasurer(actor: Actor, seat: Seat) -> None:
    """Email the body and the secretariat that a seat carries the role of treasurer, or no longer does."""
    carries = Fact(_("Carries the role of treasurer"), _("Yes") if seat.carries_treasurer else _("No"))
    # A holder who has yet to accept reads it on that page.
    invited = [user for held, user in list_seat_holders([seat.id], today_here()) if held.awaits]
    readers = [reader for reader in _list_readers(seat) if reader not in invited]
    _send(actor, readers, seat, _("Seat changed"), [_held_by(seat), carries])


def _list_readers(seat: Seat) -> list[User]:
    """Return who hears of a correction: the secretariat, and everybody in the body who has been invited."""
    today = today_here()
    holders = list_seat_holders([other.id for other in list_seats(seat.body_id)], today)
    invited = [user for appointment, user in holders if user.active and appointment.awaits is not Awaits.INVITATION]
    return [*invited, *list_holders({Role.SECRETARIAT}, today)]


def _held_by(seat: Seat) -> Fact:
    """Name the holder, which tells seats with one name apart."""
    holders = dict.fromkeys(user.name for _appointment, user in list_seat_holders([seat.id], today_here()))
    return Fact(_("Held by"), ", ".join(holders) or _("Vacant"), wraps=True)


def compare_facts(seat: Seat, new: SeatFacts, first_day: date) -> list[Fact]:
    """Describe a correction before it is stored."""
    return [
        _held_by(seat),
        Fact(_("Before"), facts_on(seat, first_day).words, wraps=True),
        Fact(_("After"), new.words, wraps=True),
        Fact(_("Start date"), first_day),
        Fact(
            _("Note"),
            _(
                "The list of voters will not change for votes that have already opened or decisions that have "
                "been confirmed."
            ),
            wraps=True,
        ),
    ]


def tell_body(actor: Actor, seat: Seat, facts: Sequence[Fact], reason: str) -> None:
    _send(actor, _list_readers(seat), seat, _("Seat changed"), [*facts, Fact(_("Reason"), reason, wraps=True)])


def _send(actor: Actor, readers: Sequence[User], seat: Seat, what: str, facts: Sequence[Fact]) -> None:
    occasion = token_hex(8)
    for reader in readers:
        if reader.id == actor.user_id:
            continue
        with translated_for(reader):
            queue_mail(
                key=f"seat-changed:{occasion}:{reader.id}",
                to=reader.email,
                subject=f"{what}: {seat.full_name}",
                text=[
                    _("%(actor)s has recorded the following:", actor=actor.signature),
                    Facts([Fact(what, seat.full_name, wraps=True), *facts]),
                ],
                button=(_("See the seats"), link(f"/bodies/{seat.body_id}", "")),
                user_id=reader.id,
            )


def tell_of_term_end(body: Body, appointments: Sequence[Appointment], last_day: date) -> None:
    """Email the secretariat and the body's chair. The key sends it once before the last day, and once after."""
    today = today_here()
    is_over = last_day < today
    seats = dict.fromkeys(f"{get_seat(each.seat_id or 0).label}: {each.user.name}" for each in appointments)
    for reader in [*list_holders({Role.SECRETARIAT}, today), *list_chairs(body.id)]:
        with translated_for(reader):
            lead = _("These seats are now vacant.") if is_over else _("No successor has been recorded for these seats.")
            queue_mail(
                key=f"term-end:{body.id}:{last_day}:{int(is_over)}:{reader.id}",
                to=reader.email,
                subject=describe_term_end(body.name, is_over=is_over),
                text=[
                    lead,
                    Listing([Item(seat) for seat in seats]),
                    Facts([Fact(_("Last day"), last_day)]),
                    _("The secretariat can hold an election, invite a successor or record a new term of office."),
                ],
                button=(_("See the seats"), link(f"/bodies/{body.id}", "")),
                user_id=reader.id,
            )
