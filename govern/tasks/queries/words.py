"""A row of ``lists.select_rows`` in words, for every place that lists tasks."""

from datetime import date
from typing import Any

from sqlalchemy import Row

from govern.kernel.messages import gettext as _
from govern.tasks.rules import state_words


def who_does_it(row: Row[*tuple[Any, ...]]) -> str:
    if row.taken_over:
        return _("Secretariat, on behalf of %(owner)s", owner=row.owner)
    if row.person_left:
        return _("%(name)s (has left)", name=row.person)
    if row.person and row.Task.member_id:
        return f"{row.person}, {row.owner}"
    return row.person or row.owner or _("Secretariat")


def state_of(row: Row[*tuple[Any, ...]], today: date) -> str:
    return state_words(row.Task.state, row.Task.due_on, today, met=row.met)
