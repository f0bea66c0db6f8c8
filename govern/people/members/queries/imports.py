"""Reads around imports: the runs, and what a file would do to the register as it is now."""

import json
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import date
from typing import Any

from sqlalchemy import select

from govern.database import Folded, fetch
from govern.extensions import db
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Category, ImportProgress, ImportRun, Member, SavedMapping, UnitReport
from govern.people.members.queries.register import known_people
from govern.people.members.rules.importing import (
    HEADINGS,
    LEFT,
    MEMBER_FIELDS,
    Known,
    Plan,
    plan_import,
    understood,
)
from govern.services.cluster.queries import written_here
from govern.tables.sheet import Sheet, read_sheet

RUNS_SHOWN = 20


def plan_of(content: bytes, given: Mapping[str, str], *, today: date) -> Plan:
    """What importing the file would do now; ``given`` maps columns; units without a year are for this one.

    InputError when the file as a whole cannot be read.
    """
    return plan_for(read_sheet(content, understood, written_here(given)), given, today=today)


def plan_for(sheet: Sheet, given: Mapping[str, str], *, today: date) -> Plan:
    units: dict[int, dict[int, int]] = {}
    for member_id, of, count in db.session.execute(select(UnitReport.member_id, UnitReport.year, UnitReport.units)):
        units.setdefault(member_id, {})[of] = count
    rows = db.session.execute(select(Member, Category.code).join(Member.category)).all()
    people = known_people()
    members = [
        Known(
            member.id,
            member.code,
            category,
            {name: getattr(member, name) for name in (*MEMBER_FIELDS, LEFT)},
            units.get(member.id, {}),
            people.get(member.id, ()),
        )
        for member, category in rows
    ]
    categories = {category.code: category.name for category in db.session.scalars(select(Category))}
    return plan_import(sheet, given, members=members, categories=categories, today=today)


def get_run(run_id: int) -> ImportRun:
    """The import, or NotFoundError."""
    return fetch(ImportRun, run_id)


def last_run() -> ImportRun:
    """The newest import that wrote something and stands; RuleBrokenError when there is none to undo."""
    found = db.session.scalar(
        select(ImportRun)
        .where(
            ImportRun.applied_at.is_not(None), ImportRun.undone_at.is_(None), ImportRun.created + ImportRun.changed > 0
        )
        .order_by(ImportRun.id.desc())
        .limit(1)
    )
    if found is None:
        raise RuleBrokenError(_("There is no import to undo."))
    return found


def list_runs() -> Sequence[ImportRun]:
    return db.session.scalars(select(ImportRun).order_by(ImportRun.id.desc()).limit(RUNS_SHOWN)).all()


def list_mappings(kind: str) -> dict[str, dict[str, Any]]:
    """Saved maps of columns for files of this kind, by name."""
    statement = select(SavedMapping).where(SavedMapping.kind == kind).order_by(Folded(SavedMapping.name))
    return {saved.name: json.loads(saved.mapping) for saved in db.session.scalars(statement)}


def fitting_mapping(
    saved: Mapping[str, dict[str, Any]], columns: Callable[[Mapping[str, Any]], object]
) -> dict[str, Any]:
    """The one of the ``saved`` maps that names most columns and is no fault to ``columns``; {} when none fits."""
    fitting = []
    for given in saved.values():
        with suppress(InputError):
            columns(given)
            fitting.append(given)
    return max(fitting, key=len, default={})


def find_progress(run_id: int) -> ImportProgress | None:
    """How far the worker is with this import, None when no worker was asked."""
    return db.session.get(ImportProgress, run_id)


FIELDS = tuple(HEADINGS)
"""What a column of a member file can hold, in the order of the form."""
