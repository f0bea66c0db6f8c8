"""Terms of office: whoever stays until somebody follows leaves when somebody does."""

from datetime import timedelta

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts.actions.changes import tell_ended
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def relieve(actor: Actor, successor: Appointment) -> None:
    """End what ``successor`` follows on its seat, on the day before: the person's own last term, and who only stays."""
    if successor.seat_id is None:
        return
    for held, user in list_seat_holders([successor.seat_id], successor.valid_from):
        again = user.id == successor.user_id
        day = successor.valid_from if again else max(successor.valid_from, today_here())
        if (held.term_to or (again and held.valid_to)) and held.valid_from < day and held.id != successor.id:
            held.valid_to = day - timedelta(days=1)
            db.session.flush()
            record(actor, "appointment.ended", "appointment", held.id, after={"last_day": held.valid_to})
            if not again:
                tell_ended(actor, [held], successor=get_user(successor.user_id).name)
