"""What hangs on a member: licences, sites, declared figures, people whom lists named."""

from sqlalchemy import Subquery, exists, select

from govern.database import fetch
from govern.people.members.models import Licence, LicenceRenewal, Site


def _licence_days() -> Subquery:
    """(id, valid_from, valid_to) of each licence, to the end of the one that renewed it last."""
    step = select(Licence.id, Licence.valid_from, Licence.valid_to, Licence.id.label("newest")).cte(recursive=True)
    after = (
        select(step.c.id, step.c.valid_from, Licence.valid_to, Licence.id)
        .join(LicenceRenewal, LicenceRenewal.renews_id == step.c.newest)
        .join(Licence, Licence.id == LicenceRenewal.licence_id)
    )
    step = step.union_all(after)
    renewed = exists().where(LicenceRenewal.renews_id == step.c.newest)
    return select(step.c.id, step.c.valid_from, step.c.valid_to).where(~renewed).subquery("licence_days")


LICENCES = _licence_days()
"""How long each licence is valid with its renewals, for others to join."""


def get_licence(licence_id: int) -> Licence:
    """The licence, or NotFoundError."""
    return fetch(Licence, licence_id)


def get_site(site_id: int) -> Site:
    """The site, or NotFoundError."""
    return fetch(Site, site_id)
