"""A liaison names a deputy for its department. The secretariat confirms it, and then the person accepts.

A deputy is a liaison with a rank. It belongs to the department, so it stays when the liaison leaves: without anybody
to answer, the department's silence would count as consent.
"""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.ending import dismiss, end_appointment
from govern.people.accounts.actions.people import add_user, appoint, ask_or_tell
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.liaisons import list_department_appointments
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.models import Department
from govern.services.cluster.queries import in_cluster_language, today_here


def name_deputy(  # noqa: PLR0913 - the fields of the form
    actor: Actor, *, email: str, name: str, document: str, first: date, last: date | None = None
) -> Appointment:
    """Ask the secretariat to confirm this person as a deputy of the actor's department; it hears of it only then."""
    today = today_here()
    if last is not None and last < first:
        raise RuleBrokenError(_("The end date is before the start date. Change one of them."))
    if last is not None and last < today:
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    # The lock keeps a form that is sent twice from naming the person twice.
    department = db.session.get_one(Department, actor.department_id, with_for_update=True)
    user = find_person(email, name) or add_user(actor, email=email, name=name.strip())
    for appointment in list_department_appointments(department.id, today):
        overlaps = appointment.valid_from <= (last or date.max) and first <= (appointment.valid_to or date.max)
        if appointment.user_id == user.id and overlaps:
            raise RuleBrokenError(
                _("%(name)s has already been appointed to act for your department on these dates.", name=user.name)
            )
    appointment = appoint(
        actor,
        user,
        Capacity.LIAISON,
        Role.LIAISON,
        valid_from=max(first, today),
        valid_to=last,
        department_id=department.id,
        rank=1,
        document=document,
        awaits=Awaits.SECRETARIAT,
    )
    ask_or_tell(actor, user, appointment)
    return appointment


def end_deputy(actor: Actor, appointment: Appointment) -> None:
    """Withdraw a deputy, confirmed or not; answers that it gave stay. RuleBrokenError when it has ended already."""
    document = in_cluster_language(_("Withdrawn by %(name)s", name=actor.name))
    db.session.refresh(appointment, with_for_update=True)
    if appointment.awaits is Awaits.SECRETARIAT:
        # The person has not heard of it yet.
        end_appointment(actor, appointment, document=document)
    else:
        dismiss(actor, appointment, document=document)
