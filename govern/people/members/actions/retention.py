"""Contact data is kept as long as it is needed: that of applicants, and of people whom member lists named."""

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import Appointment, User
from govern.people.members.actions.invitations import settle_contact
from govern.people.members.models import Application, Contact
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.rules.admission import ended_on
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster
from govern.tariffs.years import add_months


def forget_contacts(_arguments: object = None) -> None:
    """Daily job: once the months of the by-laws are over, the person and the address of a refused applicant go.

    So does who was named by a member list and is appointed by now.

    What the organisation asked for, and how it was decided with which reasons, stays on record.
    """
    cluster = find_cluster()
    if cluster is None:
        return
    today, months = clock.today(cluster.zone), get_by_laws().contact_months
    named = or_(Application.contact != "", Application.email != "")
    waiting = select(Application).where(Application.member_id.is_(None), named).order_by(Application.id)
    for application in db.session.scalars(waiting):
        ended = ended_on(application)
        if ended is None or today <= add_months(ended, months):
            continue
        application.contact, application.email, application.address = "", "", ""
        record(SYSTEM, "application.contact_erased", "application", application.id, after={"ended_on": ended})
    _forget_appointed()
    db.session.flush()


def _forget_appointed() -> None:
    """Whoever acts for a member by now says itself how it is reached."""
    acts = and_(Appointment.member_id == Contact.member_id, Appointment.ended_at.is_(None))
    statement = select(Contact.member_id, User).join(Appointment, acts).join(User, User.id == Appointment.user_id)
    for member_id, user in db.session.execute(statement.where(User.email == func.lower(Contact.email))).all():
        settle_contact(member_id, user)
