"""The licences of members: how long they are valid, and which of them end soon."""

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import ColumnElement, Row, Subquery, and_, exists, select

from govern.database import fetch
from govern.extensions import db
from govern.people.members.models import Licence, LicenceRenewal, Member
from govern.people.members.rules.licences import SOON, WARN_DAYS
from govern.people.members.rules.status import ON_THE_ROLL


def _licence_days() -> Subquery:
    """Select id, valid_from and valid_to of each licence, where valid_to is that of its latest renewal."""
    chain = select(Licence.id, Licence.valid_from, Licence.valid_to, Licence.id.label("newest")).cte(recursive=True)
    next_renewal = (
        select(chain.c.id, chain.c.valid_from, Licence.valid_to, Licence.id)
        .join(LicenceRenewal, LicenceRenewal.renews_id == chain.c.newest)
        .join(Licence, Licence.id == LicenceRenewal.licence_id)
    )
    chain = chain.union_all(next_renewal)
    # The chain has a row for every renewal. Only the last one, which nothing renews, is wanted.
    renewed = exists().where(LicenceRenewal.renews_id == chain.c.newest)
    return select(chain.c.id, chain.c.valid_from, chain.c.valid_to).where(~renewed).subquery("licence_days")


LICENCES = _licence_days()
"""How long each licence is valid with its renewals, for others to join."""


def get_licence(licence_id: int) -> Licence:
    return fetch(Licence, licence_id)


def ends_by(day: date) -> ColumnElement[bool]:
    """Condition: a present member's licence ends by ``day``, and its renewal is expected but has not come."""
    renewed = exists().where(LicenceRenewal.renews_id == Licence.id)
    return and_(Licence.valid_to <= day, ~renewed, Licence.not_renewed == "", Member.status.in_(ON_THE_ROLL))


def list_expiring(day: date) -> Sequence[Row[Licence, Member]]:
    """Return the licences that end within the time of warning or have ended unrenewed, the earliest first."""
    ending = select(Licence, Member).join(Member, Member.id == Licence.member_id)
    ending = ending.where(ends_by(day + timedelta(days=SOON)))
    return db.session.execute(ending.order_by(Licence.valid_to, Licence.id)).all()


LOOKS_AHEAD = timedelta(days=WARN_DAYS[0])
"""How long before a licence ends its member finds that among the to-do items."""

STAFF_LOOKS_AHEAD = timedelta(days=WARN_DAYS[1])
"""The same for the secretariat, which sees all ending licences on a page of their own."""
