"""The sheet that somebody was correcting."""

import json

from govern.budgets.models import WaitingSheet
from govern.extensions import db
from govern.kernel.actor import Actor


def find_sheet_fields(actor: Actor, address: str) -> dict[str, list[str]] | None:
    """Return the form of the draft at this address as its sheet was last read, or None."""
    waiting = db.session.get(WaitingSheet, (actor.user_id, address))
    return json.loads(waiting.fields) if waiting else None
