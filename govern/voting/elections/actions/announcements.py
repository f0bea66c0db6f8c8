"""Telling a body that an election's result no longer says who has a seat."""

from flask_babel import gettext as _

from govern.kernel.actor import Actor
from govern.people.accounts.actions.mails import written_for
from govern.people.accounts.queries.people import list_acting_holders
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Item, Listing
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries.seats import find_account
from govern.voting.elections.queries.tenures import get_bench


def tell_declined(
    actor: Actor, option: ContestOption, body_id: int, seat_id: int | None, *, tells_winner: bool
) -> None:
    """Tell those who sit in the body that a winner declines, and who moves up or keeps the seat."""
    bench = get_bench(body_id, today_here())
    seat_ids = [seat.id for seat in bench.seats]
    kept = bench.latest(bench.seat(seat_id)) if seat_id in seat_ids else None
    holders = [user for _appointment, user in list_acting_holders(seat_ids, today_here())]
    winner = find_account(option) if tells_winner else None
    for reader in dict.fromkeys([*holders, winner]):
        if reader is None or reader.id == actor.user_id:
            continue
        with written_for(reader):
            items = [Item(_("%(name)s was elected, but has declined the seat.", name=option.label))]
            if option.successor:
                items.append(Item(_("%(name)s will take the seat instead.", name=option.successor)))
            elif kept is not None:
                names = {"name": kept.appointment.user.name, "seat": bench.seat(seat_id).label}
                items.append(Item(_("%(name)s keeps the seat %(seat)s.", **names)))
            # The winner may have no other role with which to sign in.
            button = (_("See current appointments"), link(f"/bodies/{body_id}", "")) if reader in holders else None
            queue_mail(
                key=f"seat-declined:{option.id}:{bool(option.successor)}:{reader.id}",
                to=reader.email,
                subject=_("%(body)s: %(name)s has declined a seat", body=bench.body.name, name=option.label),
                text=[_("%(actor)s has recorded the following:", actor=actor.signature), Listing(items)],
                button=button,
                more=_("If this is wrong, tell the secretariat at once."),
                user_id=reader.id,
            )
