"""Keeping a sheet and its corrections until the draft is saved."""

import json
from collections.abc import Mapping, Sequence

from sqlalchemy import delete

from govern.budgets.models import WaitingSheet
from govern.database import start_writing
from govern.extensions import db
from govern.kernel.actor import Actor


def keep_sheet(actor: Actor, address: str, fields: Mapping[str, Sequence[str]]) -> None:
    start_writing()
    db.session.merge(WaitingSheet(user_id=actor.user_id, address=address, fields=json.dumps(fields)))


def drop_sheet(actor: Actor, address: str) -> None:
    start_writing()
    db.session.execute(delete(WaitingSheet).filter_by(user_id=actor.user_id, address=address))
