"""Mails about licences before they end."""

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.queries.people import list_representatives
from govern.people.members.queries.composition import list_expiring
from govern.people.members.rules.rights import warning_due
from govern.services.cluster.queries import find_cluster, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.words import day_text

TOLD = frozenset({Role.DELEGATE, Role.MEMBER_ADMIN})


def warn_of_licences(_arguments: object = None) -> None:
    """Daily job: tell the members' people 90 and 30 days before a licence ends, once each."""
    cluster = find_cluster()
    if cluster is None:  # not founded yet: the worker runs before that as well
        return
    today = clock.today(cluster.zone)
    for licence, member in list_expiring(today):
        warning = warning_due(licence.valid_to, today)
        if licence.valid_to is None or not warning:
            continue
        for appointment, person in list_representatives(member.id, today):
            if appointment.role not in TOLD:
                continue
            with translated_for(person):
                day = day_text(licence.valid_to)
                queue_mail(
                    key=f"licence:{licence.id}:{licence.valid_to}:{warning}:{person.id}",  # it may get another last day
                    to=person.email,
                    subject=_("Licence %(number)s ends on %(day)s", number=licence.number, day=day),
                    text=_(
                        "The licence %(number)s of %(member)s ends on %(day)s. Send the renewal to the secretariat "
                        "before that day: %(help)s",
                        number=licence.number,
                        member=member.name,
                        day=day,
                        help=cluster.help_email or cluster.name,
                    ),
                    user_id=person.id,
                )
