"""What members in arrears asked for, and what became of it."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Date, Row, Select, and_, cast, literal, null, or_, select, union_all
from sqlalchemy.types import String

from govern.database import Instant, fetch
from govern.extensions import db
from govern.finance.dues.models import DuesRequest, Relief
from govern.finance.dues.rules.requests import RequestState
from govern.kernel.actor import Actor
from govern.people.members.queries.register import member_card


def state_of_request(request: DuesRequest, relief: Relief | None) -> RequestState:
    """Derived from the request and the relief made of it."""
    if request.closed_at is not None:
        return RequestState.DECLINED if request.remark else RequestState.WITHDRAWN
    if relief is None:
        return RequestState.ASKED
    if relief.approved_at is not None:
        return RequestState.GRANTED
    return RequestState.PROPOSED if relief.refused_at is None else RequestState.DECLINED


def get_request(request_id: int) -> DuesRequest:
    """The request, or NotFoundError."""
    return fetch(DuesRequest, request_id)


def _unanswered() -> Any:
    open_relief = and_(Relief.approved_at.is_(None), Relief.refused_at.is_(None))
    return and_(DuesRequest.closed_at.is_(None), or_(DuesRequest.relief_id.is_(None), open_relief))


def find_waiting(member_id: int) -> DuesRequest | None:
    """The member's request that nobody has answered yet, or None."""
    statement = select(DuesRequest).outerjoin(Relief, Relief.id == DuesRequest.relief_id)
    return db.session.scalar(statement.where(DuesRequest.member_id == member_id, _unanswered()).limit(1))


def find_last(member_id: int) -> tuple[DuesRequest, RequestState] | None:
    """The member's newest request and where it stands, or None."""
    statement = (
        select(DuesRequest, Relief)
        .outerjoin(Relief, Relief.id == DuesRequest.relief_id)
        .where(DuesRequest.member_id == member_id)
        .order_by(DuesRequest.id.desc())
        .limit(1)
    )
    row = db.session.execute(statement).first()
    return None if row is None else (row[0], state_of_request(row[0], row[1]))


def list_asked() -> Sequence[Row[Any]]:
    """(request, member code, member name) that nobody of the secretariat has taken up, the oldest first."""
    return db.session.execute(
        select(DuesRequest, member_card.c.code, member_card.c.name)
        .join(member_card, member_card.c.id == DuesRequest.member_id)
        .where(DuesRequest.closed_at.is_(None), DuesRequest.relief_id.is_(None))
        .order_by(DuesRequest.id)
    ).all()


def needs_of_reliefs(actor: Actor) -> Select[Any]:
    """Requests to take up and reliefs that wait for a second person, for who may answer them (kind "relief")."""

    def need(table: Any) -> Select[Any]:
        return select(
            cast(literal("relief"), String).label("kind"),
            table.id.label("object_id"),
            member_card.c.name.label("title"),
            cast(table.reason, String).label("detail"),
            cast(null(), Instant).label("due_at"),
            cast(null(), Date).label("due_on"),
        ).join_from(table, member_card, member_card.c.id == table.member_id)

    proposed = need(Relief).where(
        Relief.approved_at.is_(None), Relief.refused_at.is_(None), Relief.proposed_by_id != actor.user_id
    )
    if not actor.is_staff:
        return proposed
    asked = need(DuesRequest).where(DuesRequest.closed_at.is_(None), DuesRequest.relief_id.is_(None))
    return select(union_all(asked, proposed).subquery("relief_needs"))
