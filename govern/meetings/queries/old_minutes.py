"""Find and list the minutes from before Govern."""

from collections.abc import Sequence
from itertools import product

from sqlalchemy import Select, and_, false, func, or_, select
from sqlalchemy.orm import joinedload

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.models import OldMinutes
from govern.meetings.rules.old_minutes import OLD_MINUTES, Readers, is_reader
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_bodies
from govern.services.attachments.models import Attachment

_HAS_FILE = and_(Attachment.on_kind == OLD_MINUTES, Attachment.file_id.is_not(None))


def get_old_minutes(minutes_id: int) -> OldMinutes:
    return fetch(OldMinutes, minutes_id)


def readable_old_minutes(actor: Actor, bodies: Sequence[Body]) -> Select[int]:
    """Select the ids of the old minutes of these bodies that the actor may read, unless their files were removed."""
    conditions = []
    for role, body in product(actor.each_role, bodies):
        circles = [readers for readers in Readers if is_reader(role, readers, body.id, body.kind)]
        conditions.append(and_(OldMinutes.body_id == body.id, OldMinutes.readers.in_(circles)))
    with_file = select(Attachment.on_id).where(_HAS_FILE).correlate(None)
    return select(OldMinutes.id).where(or_(false(), *conditions), OldMinutes.id.in_(with_file)).correlate(None)


def list_old_minutes(actor: Actor) -> Sequence[OldMinutes]:
    """Return those that the actor may read, the latest first."""
    statement = (
        select(OldMinutes)
        .options(joinedload(OldMinutes.body))
        .where(OldMinutes.id.in_(readable_old_minutes(actor, list_bodies())))
        .order_by(OldMinutes.held_on.desc(), OldMinutes.id)
    )
    return db.session.scalars(statement).all()


def count_old_minutes(actor: Actor) -> int:
    readable = readable_old_minutes(actor, list_bodies()).subquery()
    return db.session.scalars(select(func.count()).select_from(readable)).one()


def list_filed_hashes() -> set[str]:
    """Return the SHA-256 of every file that is kept as old minutes."""
    return set(db.session.scalars(select(Attachment.sha256).where(_HAS_FILE)))
