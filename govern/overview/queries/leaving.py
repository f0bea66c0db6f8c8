"""All that a member holds, out of every area, before it leaves the cluster."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import nulls_last, select, union_all

from govern.extensions import db
from govern.meetings.queries.lists import held_by as meetings_held_by
from govern.overview import signals
from govern.people.accounts.queries.terms import people_of
from govern.people.bodies.queries import held_by as seats_held_by
from govern.tasks.queries import held_by as tasks_held_by
from govern.voting.elections.queries import held_by as elections_held_by
from govern.voting.votes.queries.lists import held_by as votes_held_by

KINDS = ("vote", "proxy", "candidate", "seat", "task", "meeting", "agreement", "person")


def list_held(member_id: int, day: date) -> dict[str, Sequence[Any]]:
    """Kind to what the member holds on ``day``: rows as of a need (kind, object_id, title, detail, due_at, due_on).

    Every one of ``KINDS`` stands there.
    """
    parts = [
        votes_held_by(member_id),
        seats_held_by(member_id, day),
        tasks_held_by(member_id),
        meetings_held_by(member_id),
        people_of(member_id, day),
        elections_held_by(member_id, day),
        *signals.member_leaving.send(member_id, day),
    ]
    rows = union_all(*(select(part.subquery()) for part in parts)).subquery()
    ordered = select(rows).order_by(
        nulls_last(rows.c.due_at), nulls_last(rows.c.due_on), rows.c.title, rows.c.object_id
    )
    found: dict[str, list[Any]] = {kind: [] for kind in KINDS}
    for row in db.session.execute(ordered):
        found[row.kind].append(row)
    return dict(found)
