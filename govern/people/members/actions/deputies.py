"""Let a delegate name a deputy for a few weeks of absence."""

from datetime import date

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.ending import dismiss
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_deputies
from govern.people.accounts.rules.deputies import check_absence
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.models import Member
from govern.services.cluster.queries import in_cluster_language, today_here


def name_deputy(actor: Actor, member: Member, user: User, *, first: date, last: date) -> Appointment:
    """Let ``user`` vote for ``member`` from the ``first`` to the ``last`` day, before every other deputy.

    RuleBrokenError for days that make no sense, when somebody else is the deputy on one of them, and as
    ``appoint_representative``.
    """
    check_absence(first, last, today_here())
    for deputy in list_deputies(member.id, first):
        if deputy.valid_from <= last:
            raise RuleBrokenError(
                _(
                    "%(name)s is your deputy from %(first)s to %(last)s. Choose other dates, or end that "
                    "appointment first.",
                    name=deputy.user.name,
                    first=deputy.valid_from,
                    last=deputy.valid_to,
                )
            )
    document = in_cluster_language(_("Named by the voting representative, %(name)s", name=actor.name))
    return appoint_representative(
        actor, member, user, role=Role.ALTERNATE, valid_from=first, valid_to=last, document=document
    )


def end_deputy(actor: Actor, appointment: Appointment) -> None:
    """End a deputy's appointment, because the delegate is back early or wants somebody else."""
    dismiss(
        actor,
        appointment,
        document=in_cluster_language(_("Ended by the voting representative, %(name)s", name=actor.name)),
    )
