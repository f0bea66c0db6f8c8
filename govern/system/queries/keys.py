"""The recovery key, and those who may keep it."""

from datetime import datetime

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_holders, list_staff
from govern.services.audit.queries.payloads import find_last_payload
from govern.services.cluster.queries import today_here
from govern.services.notifications.keys import find_address_corrected_at
from govern.system.rules import keys as rules
from govern.system.rules.access import OVERSEERS
from govern.voting.secret_ballots.queries.exposure import has_sealed_ballots


def find_recovery_key() -> rules.RecoveryKey | None:
    entry = find_last_payload("recovery_key.made")
    if entry is None:
        return None
    public = entry["with"]["after"]["public"]
    return rules.RecoveryKey(public, entry["user"], entry["name"], datetime.fromisoformat(entry["at"]))


def check_may_make_key(actor: Actor) -> None:
    first_recorded = select(Appointment.user_id, func.min(Appointment.recorded_at)).where(
        Appointment.role.in_(OVERSEERS)
    )
    appointed = {row[0]: row[1] for row in db.session.execute(first_recorded.group_by(Appointment.user_id))}
    rules.check_maker(
        actor.user_id,
        staff=list_staff(),
        appointed=appointed,
        present=find_recovery_key(),
        now=clock.now(),
        corrected_at=find_address_corrected_at(actor.user_id),
    )


def explain_no_download(key: rules.RecoveryKey | None) -> str:
    return rules.explain_no_download(key, staff=list_staff(), has_sealed_ballots=has_sealed_ballots())


def list_overseers() -> list[User]:
    """Return the auditors and chairs who do not work in the secretariat."""
    staff = list_staff()
    return [user for user in list_holders(OVERSEERS, today_here()) if user.id not in staff]


def get_overseers() -> list[User]:
    """Like ``list_overseers``; RuleBrokenError if there is none."""
    overseers = list_overseers()
    if not overseers:
        raise RuleBrokenError(
            _("This step needs an auditor or chair who is not in the secretariat. Appoint one on the People page.")
        )
    return overseers
