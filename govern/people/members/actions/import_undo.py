"""Undo an import of members as a whole, as long as nothing builds on it."""

import json
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from itertools import islice
from typing import Any

from sqlalchemy import delete, select, update

from govern.database import columns_referring_to
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.models import (
    Category,
    CategoryAssignment,
    Contact,
    ImportChange,
    ImportRun,
    Member,
    UnitReport,
)
from govern.services.audit.actions import record

DAYS = frozenset({"joined_on", "left_on", "reported_on"})
DECLARATION = "unit_declaration"
"""The kind of a step that the dues have taken for an import, and that they undo."""
NAMED = 5
TO_DOS = ("standard_waiting", "standard_gap")
"""Tables in which a new member has rows without anybody's doing."""
TABLES: dict[str, type[Category | CategoryAssignment | Member | UnitReport]] = {
    "category": Category,
    "category_assignment": CategoryAssignment,
    "member": Member,
    "unit_report": UnitReport,
}


def undo_import(actor: Actor, run: ImportRun) -> None:
    """Take an applied import back: delete what it created and the people it named, and restore what it changed.

    RuleBrokenError names what is in the way: a created member that something refers to by now, or a value that was
    changed again since. The caller then rolls back, so that nothing is undone by half.
    """
    db.session.refresh(run, with_for_update=True)
    if run.applied_at is None or run.undone_at is not None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    steps = db.session.scalars(
        select(ImportChange).where(ImportChange.run_id == run.id).order_by(ImportChange.id)
    ).all()
    touched = _take_back_figures(steps)
    own_steps = [step for step in steps if step.object_kind != DECLARATION]
    updates = [step for step in own_steps if step.before]
    created_ids: dict[str, set[int]] = {kind: set() for kind in TABLES}
    for step in own_steps:
        if not step.before:
            created_ids[step.object_kind].add(step.object_id)

    _refuse_changed_since(updates)
    db.session.execute(delete(Contact).where(Contact.run_id == run.id))
    for step in reversed(updates):
        model = TABLES[step.object_kind]
        db.session.execute(update(model).where(model.id == step.object_id).values(**_read_values(step.before)))
    for column in columns_referring_to(Member.__tablename__):
        if column.table.name in TO_DOS:
            db.session.execute(delete(column.table).where(column.in_(created_ids["member"])))
    # Only now: a member that this import moved into one of its new categories no longer refers to that category.
    _refuse_in_use(created_ids)
    for kind in ("category_assignment", "unit_report", "member", "category"):  # each refers to later ones
        if created_ids[kind]:
            db.session.execute(delete(TABLES[kind]).where(TABLES[kind].id.in_(created_ids[kind])))
    run.undone_at = clock.now()
    db.session.flush()
    db.session.expire_all()
    signals.declared_figures.get().follow(actor, touched)
    record(actor, "import.undone", "import_run", run.id, after={"file": run.file_name, "changes": len(steps)})
    signals.roll_changed.send()


def _take_back_figures(steps: Sequence[ImportChange]) -> set[tuple[int, int]]:
    """Undo the import's declarations. Return (member id, year) of them and of its figures in the register."""
    made_ids = [step.object_id for step in steps if step.object_kind == DECLARATION and not step.before]
    replaced_ids = [step.object_id for step in steps if step.object_kind == DECLARATION and step.before]
    touched = signals.declared_figures.get().take_back(made_ids, replaced_ids)
    report_ids = [step.object_id for step in steps if step.object_kind == "unit_report"]
    reports = db.session.execute(select(UnitReport.member_id, UnitReport.year).where(UnitReport.id.in_(report_ids)))
    return touched | {(report.member_id, report.year) for report in reports}


def _read_values(stored: str) -> dict[str, Any]:
    """Return the values of an ``ImportChange`` from their JSON, with days as dates again."""
    values: dict[str, Any] = json.loads(stored)
    for name in DAYS:
        if values.get(name) is not None:
            values[name] = date.fromisoformat(values[name])
    return values


def _refuse_changed_since(updates: Sequence[ImportChange]) -> None:
    """Refuse if a row no longer holds what the import wrote: restoring it would destroy somebody's later change."""
    names = []
    for step in updates:
        row = db.session.get(TABLES[step.object_kind], step.object_id)
        imported = _read_values(step.after)
        former_category_id = _read_values(step.before).get("category_id")
        has_no_way_back = former_category_id and db.session.get(Category, former_category_id) is None
        if row is None or has_no_way_back or any(getattr(row, name) != value for name, value in imported.items()):
            names.append(_name_of(step.object_kind, step.object_id))
    if names:
        distinct = dict.fromkeys(names)
        what = _first_names(distinct, len(distinct))
        raise RuleBrokenError(
            _(
                "The following records have changed since the import: %(what)s. Correct them manually instead.",
                what=what,
            )
        )


def _refuse_in_use(created_ids: Mapping[str, set[int]]) -> None:
    """Refuse if any table refers to a created member or category, other than by rows of this same import."""
    in_use = []
    for kind in ("member", "category"):
        for column in columns_referring_to(TABLES[kind].__tablename__):
            # Some tables have no id. The import creates no rows in those, so any column will do.
            row_key = column.table.c.get("id", column)
            statement = select(row_key, column).where(column.in_(created_ids[kind])).order_by(column)
            own_rows = created_ids.get(column.table.name, set())
            for row_id, referred_id in db.session.execute(statement).all():
                if row_id not in own_rows:
                    in_use.append((kind, referred_id))
    if in_use:
        distinct = dict.fromkeys(in_use)
        names = (_name_of(kind, key) for kind, key in distinct)  # lazy, because each name costs a query
        what = _first_names(names, len(distinct))
        raise RuleBrokenError(
            _("You cannot undo this import, because the following records have since been used: %(what)s.", what=what)
        )


def _first_names(names: Iterable[str], count: int) -> list[str]:
    """Return the first few of ``count`` names, and how many more there are."""
    first = list(islice(names, NAMED))
    if count > NAMED:
        first.append(_("%(number)s more", number=count - NAMED))
    return first


def _name_of(kind: str, key: int) -> str:
    row = db.session.get(TABLES[kind], key)
    if isinstance(row, UnitReport):
        return _name_of("member", row.member_id)
    return str(getattr(row, "name", key))
