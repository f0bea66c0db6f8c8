"""What a stand-in reads and answers about the correction of a seat."""

from flask_babel import gettext as _

from govern.database import fetch
from govern.people.accounts.routes.stand_in import Question
from govern.people.bodies.actions.corrections import agree_to_correction, refuse_correction
from govern.people.bodies.mails import compare_facts
from govern.people.bodies.models import SeatRequest


def ask_about_seat(seat_id: int) -> Question:
    request = fetch(SeatRequest, seat_id)
    seat = request.seat
    seen = request.fingerprint
    return Question(
        _("Correct the seat"),
        agree=lambda actor: agree_to_correction(actor, seat, seen=seen),
        refuse=lambda actor: refuse_correction(actor, seat, seen=seen),
        facts=compare_facts(seat, request.facts, request.first_day),
    )
