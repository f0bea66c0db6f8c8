"""The laws that duties come from, and what changes in them."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Row, exists, or_, select

from govern.database import fetch
from govern.extensions import db
from govern.people.members.queries.register import member_card
from govern.standards.models import Instrument, SourceChange, StandardReviewer
from govern.tasks.queries.tasks import STATES
from govern.tasks.rules import TO_DO

CHANGED = "source_change"
"""What tasks call a change of law they come from."""
NAME = Instrument.code + " " + SourceChange.article
UNSETTLED = exists().where(
    STATES.c.source_kind == CHANGED, STATES.c.source_id == SourceChange.id, STATES.c.state.in_(TO_DO)
)
"""Condition on SourceChange: a committee still has to decide."""


def get_instrument(law_id: int) -> Instrument:
    return fetch(Instrument, law_id)


def list_instruments() -> Mapping[str, Instrument]:
    found = db.session.scalars(select(Instrument).order_by(Instrument.code))
    return {instrument.code: instrument for instrument in found}


def list_changes() -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (name of the article, change) of the changes in laws that no committee has settled yet, by day."""
    statement = select(NAME, SourceChange).join(Instrument).where(UNSETTLED)
    return db.session.execute(statement.order_by(SourceChange.from_on, SourceChange.id)).all()


def reviews_standards(department_id: int | None) -> bool:
    own = select(StandardReviewer.standard_id).where(StandardReviewer.department_id == department_id)
    return db.session.scalar(own.limit(1)) is not None


def binds(member_id: int) -> ColumnElement[bool]:
    """Return the SQL condition that a change in a law touches clauses that bind this member."""
    bound = SourceChange.binds.contains("," + member_card.c.category_code + ",")
    return exists().where(member_card.c.id == member_id, or_(SourceChange.binds == "", bound))
