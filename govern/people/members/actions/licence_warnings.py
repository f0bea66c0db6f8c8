"""Warn members by mail before a licence ends."""

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.messages import shown
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.invited import list_invited_to_act
from govern.people.accounts.queries.people import list_representatives
from govern.people.members.queries.licences import list_expiring
from govern.people.members.rules.licences import warning_due
from govern.services.cluster.queries import find_cluster, translated_for
from govern.services.notifications.actions.queue import queue_mail

WARNED_ROLES = frozenset({Role.DELEGATE, Role.MEMBER_ADMIN})


def warn_of_licences(_arguments: object = None) -> None:
    """Daily job: warn a member's delegate and administrators, invited ones too, before a licence ends."""
    cluster = find_cluster()
    if cluster is None:  # the worker also runs before the cluster is founded
        return
    today = clock.today(cluster.zone)
    for licence, member in list_expiring(today):
        warning = warning_due(licence.valid_to, today)
        if licence.valid_to is None or not warning:  # 0: it has expired, and it is too late for a warning
            continue
        invited = list_invited_to_act(Appointment.member_id == member.id, today)
        for appointment, person in [*list_representatives(member.id, today), *invited]:
            if appointment.role not in WARNED_ROLES:
                continue
            with translated_for(person):
                day = shown(licence.valid_to)
                queue_mail(
                    # The key sends each warning once, and once more if the licence is given another last day.
                    key=f"licence:{licence.id}:{licence.valid_to}:{warning}:{person.id}",
                    to=person.email,
                    subject=_("Licence %(number)s expires on %(day)s", number=licence.number, day=day),
                    text=_(
                        "Licence %(number)s, held by %(member)s, expires on %(day)s. "
                        "Send the renewed licence to the secretariat before that date: %(help)s",
                        number=licence.number,
                        member=member.name,
                        day=day,
                        help=cluster.help_email or cluster.name,
                    ),
                    user_id=person.id,
                )
