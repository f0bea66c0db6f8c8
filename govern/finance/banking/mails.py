"""What those who check the books are told."""

from datetime import date
from secrets import token_hex

from flask_babel import gettext as _

from govern.kernel.actor import Actor, Role
from govern.kernel.currency import Money
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_chairs, list_holders
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts


def tell_of_own_payment(actor: Actor, words: str, amount: Money, day: date, *, path: str) -> None:
    """Tell the treasurer and the auditors, or else the board's chair, that somebody has booked their own payment."""
    holders = list_holders({Role.TREASURER, Role.AUDITOR}, today_here())
    checkers = [user for user in holders if user.id != actor.user_id]
    for user in checkers or _list_other_chairs(actor):
        with translated_for(user):
            facts = [Fact(_("Description"), words, wraps=True), Fact(_("Amount"), amount), Fact(_("Date"), day)]
            lead = _(
                "%(name)s has recorded a payment that may have been made to them or to their own organisation. "
                "Check that it is correct.",
                name=actor.name,
            )
            queue_mail(
                key=f"own-payment:{token_hex(8)}",
                to=user.email,
                subject=_("%(name)s may have recorded a payment to themselves", name=actor.name),
                text=[lead, Facts(facts)],
                # A chair cannot open the books.
                button=(_("See the payment"), link(path, "")) if checkers else None,
                user_id=user.id,
            )


def _list_other_chairs(actor: Actor) -> list[User]:
    chairs: list[User] = []
    for body in list_bodies():
        if body.kind is BodyKind.BOARD:
            chairs += [chair for chair in list_chairs(body.id) if chair.id != actor.user_id]
    return chairs
