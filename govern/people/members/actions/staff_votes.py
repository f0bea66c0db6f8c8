"""Members whose vote somebody of the secretariat can cast since before they had to confirm that: told once."""

from collections.abc import Mapping
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity
from govern.people.accounts.models import User
from govern.people.accounts.queries.asked import list_staff
from govern.people.accounts.queries.people import list_representatives
from govern.people.accounts.rules import CASTS_VOTES, capacity_key
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.words import link


def tell_of_staff_votes(_arguments: Mapping[str, Any]) -> None:
    """The job that an update queues: each such appointment stays, and the member's own people are told of it."""
    staff, today = list_staff(), today_here()
    for member in db.session.scalars(select(Member).order_by(Member.id)):
        people = list_representatives(member.id, today)
        voting = sorted({user.name for post, user in people if user.id in staff and post.role in CASTS_VOTES})
        if voting:
            _tell(member, voting, {user.id: user for _post, user in people if user.id not in staff})


def _tell(member: Member, voting: list[str], people: Mapping[int, User]) -> None:
    """To everybody who acts for the member, or else to its address in the register."""
    cluster = get_cluster()
    readers: list[User | None] = [*people.values()] or [None]
    for reader in readers:
        if not (to := reader.email if reader else member.email):
            continue
        with translated_for(reader):
            queue_mail(
                key=f"staff-votes:{member.id}:{reader.id if reader else to}",
                to=to,
                subject=_("Somebody of the secretariat can vote for %(member)s", member=member.name),
                text=_(
                    "%(voting)s of the secretariat can cast the vote of %(member)s.",
                    voting=", ".join(voting),
                    member=member.name,
                ),
                button=(
                    _("See who acts for you"),
                    link(f"/members/{member.id}", capacity_key(Capacity.MEMBER, member.id)),
                ),
                more=_(
                    "The appointment stays until somebody ends it. New ones of this kind need your confirmation.\n\n"
                    "Is this wrong? Write to the secretariat: %(help)s",
                    help=cluster.help_email or cluster.name,
                ),
                user_id=reader.id if reader else None,
            )
