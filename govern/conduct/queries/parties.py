"""Former members that a complaint can still be about."""

from sqlalchemy import select

from govern.conduct.queries.days import get_by_laws
from govern.extensions import db
from govern.people.members.models import Member, Succession
from govern.people.members.queries.mergers import list_heirs
from govern.services.cluster.queries import today_here
from govern.tariffs.years import add_months


def list_lately_absorbed() -> list[tuple[Member, int]]:
    """Return the members that merged within the time to complain, each with the key of its successor today."""
    today = today_here()
    heirs = list_heirs(today)
    if not heirs:
        return []
    since = add_months(today, -get_by_laws().complain_months)
    lately = select(Succession.from_id).where(Succession.on.between(since, today))
    members = db.session.scalars(select(Member).where(Member.id.in_(lately)).order_by(Member.id))
    return [(member, heirs[member.id]) for member in members]
