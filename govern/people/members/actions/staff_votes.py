"""Tell a member, once, that somebody of the secretariat can cast its vote without its confirmation."""

from collections.abc import Mapping
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity
from govern.kernel.texts import fold
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_representatives, list_staff
from govern.people.accounts.rules.appointments import CASTS_VOTES, capacity_key
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail


def tell_of_staff_votes(_arguments: Mapping[str, Any]) -> None:
    """Job queued by an upgrade: warn each member whose vote somebody of the secretariat can cast.

    Such an appointment now needs the member's confirmation. Older ones stay valid, so the member has to know of them.
    """
    staff_ids = list_staff()
    today = today_here()
    for member in db.session.scalars(select(Member).order_by(Member.id)):
        voting_staff = set()
        own_people = {}
        for appointment, user in list_representatives(member.id, today):
            if user.id not in staff_ids:
                own_people[user.id] = user
            elif appointment.role in CASTS_VOTES:
                voting_staff.add(user.name)
        if not voting_staff:
            continue
        names = ", ".join(sorted(voting_staff, key=fold))
        for user in own_people.values():
            _queue_warning(member, names, user)
        if not own_people:
            _queue_warning(member, names, None)


def _queue_warning(member: Member, staff_names: str, reader: User | None) -> None:
    """Queue the warning to ``reader`` or, without one, to the member's own address in the register."""
    if reader is None:
        to = member.email
        user_id = None
    else:
        to = reader.email
        user_id = reader.id
    if not to:
        return
    cluster = get_cluster()
    member_page = link(f"/members/{member.id}", capacity_key(Capacity.MEMBER, member.id))
    with translated_for(reader):
        queue_mail(
            key=f"staff-votes:{member.id}:{user_id or to}",
            to=to,
            subject=_("Somebody in the secretariat can vote on behalf of %(member)s", member=member.name),
            text=_(
                "%(voting)s, from the secretariat, can vote on behalf of %(member)s.",
                voting=staff_names,
                member=member.name,
            ),
            button=(_("See your representatives"), member_page),
            more=_(
                "The appointment will continue until somebody ends it. You will need to confirm any new "
                "appointments of this kind.\n\nIf this is wrong, write to the secretariat: %(help)s",
                help=cluster.help_email or cluster.name,
            ),
            user_id=user_id,
        )
