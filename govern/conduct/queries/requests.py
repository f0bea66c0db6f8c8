"""Who can answer the secretariat's request in a case."""

from sqlalchemy import select

from govern.conduct.models import Case
from govern.conduct.queries.people import list_people, list_readers
from govern.conduct.queries.position import find_approver
from govern.kernel.actor import STAFF_ROLES
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.missing import MissingPerson, describe_missing
from govern.people.accounts.queries.validity import gives_role
from govern.second_person import ANOTHER_IN_SECRETARIAT
from govern.services.cluster.queries import today_here


def list_answerers(case: Case) -> list[User]:
    approver = find_approver(case)
    if approver is None:
        return []
    return [user for user in list_readers(case, approver) if user.id != case.asked_by]


def describe_missing_answerer(case: Case) -> MissingPerson:
    """Say whom to invite, for a request without answerers."""
    unaccepted = select(Appointment.user_id).where(gives_role(STAFF_ROLES, today_here(), once_accepted=True))
    people = list_people(case, User.id.in_(unaccepted.correlate(None)) & (User.id != case.asked_by))
    return describe_missing(ANOTHER_IN_SECRETARIAT, [person.user for person in people if not person.conflict])
