"""Requests to take away a second step whose phone and codes are lost, or to replace a lost address."""

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.people.accounts.models import Rescue, User

LOSS_WAITS = User.loss_reported_at.is_not(None) & User.totp_secret.is_not(None) & User.active


def get_rescue(rescue_id: int) -> Rescue:
    return fetch(Rescue, rescue_id)


def find_rescue(user_id: int, *, of_address: bool = False) -> Rescue | None:
    """Return the request about this person's second step, or address, that is neither stopped nor carried out."""
    statement = select(Rescue).where(Rescue.user_id == user_id, Rescue.done_at.is_(None), Rescue.refused_at.is_(None))
    is_of_address = Rescue.new_email != ""
    return db.session.scalar(statement.where(is_of_address if of_address else ~is_of_address))


def list_reporters_of_loss() -> list[User]:
    return list(db.session.scalars(select(User).where(LOSS_WAITS).order_by(User.id)))
