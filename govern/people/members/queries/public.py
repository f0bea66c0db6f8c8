"""What anybody may know of the members: organisations, never persons, dues or votes."""

from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import or_, select

from govern.extensions import db
from govern.people.members.models import Category, Member, MembershipClass, Site
from govern.people.members.queries.membership import class_on
from govern.people.members.queries.register import on_the_roll


class PublicMember(NamedTuple):
    """A line of the public register; ``sites``: names of its sites with whether they lie in the territory."""

    name: str
    category: str
    kind: str
    since: date | None
    sites: list[tuple[str, bool]]


def list_public(day: date) -> list[PublicMember]:
    """Members that belong to the cluster on ``day``, by name."""
    rows = db.session.execute(
        select(Member.id, Member.name, Category.name, MembershipClass.name, Member.joined_on)
        .join(Category, Category.id == Member.category_id)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(day))
        .where(on_the_roll(day))
        .order_by(Member.name, Member.id)
    )
    sites: dict[int, list[tuple[str, bool]]] = {}
    begun = or_(Site.valid_from.is_(None), Site.valid_from <= day), or_(Site.valid_to.is_(None), Site.valid_to >= day)
    for member_id, name, inside in db.session.execute(
        select(Site.member_id, Site.name, Site.inside_territory).where(*begun).order_by(Site.name, Site.id)
    ):
        sites.setdefault(member_id, []).append((name, inside))
    lines = map(tuple[Any, ...], rows)
    return [PublicMember(name, kind, rank or "", since, sites.get(key, [])) for key, name, kind, rank, since in lines]
