"""Importing members: checked first, written as a whole, undone as a whole while nothing builds on it."""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from itertools import islice
from typing import Any

from sqlalchemy import Column, delete, insert, select, update

from govern.database import start_writing
from govern.extensions import Model, db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import packed
from govern.people.members.models import (
    Category,
    Contact,
    ImportChange,
    ImportProgress,
    ImportRun,
    Member,
    SavedMapping,
    UnitReport,
)
from govern.people.members.queries.imports import FIELDS, fitting_mapping, list_mappings, plan_for, plan_of
from govern.people.members.rules import MemberStatus
from govern.people.members.rules.importing import Change, Plan, understood
from govern.people.members.rules.persons import PERSON_FIELDS, Person
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, written_here
from govern.services.jobs.actions import enqueue
from govern.tables.headings import check_map, said_columns
from govern.tables.sheet import Sheet, read_sheet

KIND = "members"
DAYS = frozenset({"joined_on", "left_on", "reported_on"})
NAMED = 5
JOB = "members.import"
LONGEST_FAULT = 2000
TABLES: dict[str, type[Category] | type[Member] | type[UnitReport]] = {
    "category": Category,
    "member": Member,
    "unit_report": UnitReport,
}


def upload_import(actor: Actor, *, file_name: str, content: bytes, given: Mapping[str, Any], today: date) -> ImportRun:
    """Keep a file to be checked and then applied; InputError when it cannot be read as a whole.

    Without a map the saved one that fits is taken; whether the columns can be told is found when it is checked.
    """
    if given:
        plan_of(content, given, today=today)
    headers = read_sheet(content, understood, written_here(given)).headers
    known = dict(given) or fitting_mapping(list_mappings(KIND), lambda saved: said_columns(headers, FIELDS, saved))
    start_writing()
    run = ImportRun(
        kind=KIND,
        file_name=file_name,
        file_hash=sha256_hex(content),
        at=clock.now(),
        user_id=actor.user_id,
        mapping=canonical_text(known),
        content=content,
    )
    db.session.add(run)
    db.session.flush()
    record(actor, "import.uploaded", "import_run", run.id, after={"file": file_name, "sha256": run.file_hash})
    return run


def _waiting(run: ImportRun) -> bytes:
    """The file that is still to be applied, or RuleBrokenError."""
    if run.content is None:
        raise RuleBrokenError(_("This import is finished or cancelled. Upload the file again."))
    return run.content


def read_import(run: ImportRun) -> Sheet:
    """The table of an uploaded file; RuleBrokenError when it was applied or thrown away."""
    return read_sheet(_waiting(run), understood, written_here(json.loads(run.mapping)))


def apply_import(actor: Actor, run: ImportRun, *, today: date, skip_refused: bool = False) -> Plan:
    """Write what the uploaded file says, all of it or nothing; returns what was done.

    InputError with one fault per refused row unless ``skip_refused``; RuleBrokenError when it was applied already.
    """
    return _apply(actor, run, read_import(run), today=today, skip_refused=skip_refused)


def _apply(actor: Actor, run: ImportRun, sheet: Sheet, *, today: date, skip_refused: bool) -> Plan:
    start_writing()
    db.session.refresh(run, with_for_update=True)
    _waiting(run)
    plan = plan_for(sheet, json.loads(run.mapping), today=today)
    if plan.refused and not skip_refused:
        raise InputError(
            [
                _("row %(row)s, %(field)s: %(why)s", row=fault.row, field=fault.field, why=fault.why)
                for fault in plan.refused
            ]
        )
    categories = _add_categories(run, plan)
    _create(run, plan.created, categories, today)
    for change in plan.changed:
        _change(run, change, categories, today)
    run.content = None
    run.applied_at = clock.now()
    run.created, run.changed, run.unchanged = len(plan.created), len(plan.changed), plan.unchanged
    run.refused = len(plan.refused)
    run.refused_rows = canonical_text(packed([(one.row, one.field, one.why) for one in plan.refused]))
    db.session.flush()
    after = plan.report() | {"file": run.file_name, "sha256": run.file_hash, "refused": len(plan.refused)}
    record(actor, "import.applied", "import_run", run.id, after=after)
    return plan


def map_columns(actor: Actor, run: ImportRun, given: Mapping[str, str], *, name: str = "") -> None:
    """Say which column holds which field (heading -> field) for an uploaded file; ``name`` keeps the map for others.

    InputError when a field is named twice or no column holds the name.
    """
    start_writing()
    _waiting(run)
    check_map(given, FIELDS, many=PERSON_FIELDS)
    if "name" not in given.values():
        raise InputError(_("Choose the column with the name."))
    run.mapping = canonical_text(given)
    keep_mapping(KIND, name, given)
    record(actor, "import.mapped", "import_run", run.id, after={"mapping": given, "saved_as": name.strip()})


def keep_mapping(kind: str, name: str, given: Mapping[str, Any]) -> None:
    """Keep a map of columns for the next files of this kind, in the place of one of the same name; "" keeps none.

    The encoding is that of one file: the next may be saved in another.
    """
    if name.strip():
        given = {heading: said for heading, said in given.items() if heading != "encoding"}
        db.session.execute(delete(SavedMapping).where(SavedMapping.kind == kind, SavedMapping.name == name.strip()))
        db.session.add(SavedMapping(kind=kind, name=name.strip(), mapping=canonical_text(given)))
    db.session.flush()


def hand_to_worker(actor: Actor, run: ImportRun, *, rows: int, skip_refused: bool) -> None:
    """Let the worker apply a large file; the page shows when it is done."""
    start_writing()
    if run.content is None or db.session.get(ImportProgress, run.id) is not None:
        raise RuleBrokenError(_("This import is running or was done already."))
    db.session.add(ImportProgress(run_id=run.id, skip_refused=skip_refused, total=rows))
    enqueue(f"import:{run.id}", JOB, {"run": run.id, "user": actor.user_id, "name": actor.name, "label": actor.label})
    db.session.flush()


def apply_in_worker(arguments: Mapping[str, Any]) -> Callable[[], None]:
    """Slow job: read the file, then apply it as the person who asked; a refusal is kept, and nothing is written."""
    run = db.session.get_one(ImportRun, arguments["run"])
    actor = Actor(user_id=arguments["user"], name=arguments["name"], label=arguments["label"])
    try:
        return partial(_apply_read, actor, run, read_import(run))
    except (InputError, RuleBrokenError) as refused:
        return partial(_end_progress, run, in_cluster_language(refused))


def _apply_read(actor: Actor, run: ImportRun, sheet: Sheet) -> None:
    skip, fault = db.session.get_one(ImportProgress, run.id).skip_refused, ""
    try:
        with db.session.begin_nested():
            _apply(actor, run, sheet, today=today_here(), skip_refused=skip)
    except (InputError, RuleBrokenError) as refused:
        fault = in_cluster_language(refused)
    _end_progress(run, fault)


def _end_progress(run: ImportRun, fault: str) -> None:
    progress = db.session.get_one(ImportProgress, run.id)
    progress.fault, progress.done, progress.finished = fault[:LONGEST_FAULT], 0 if fault else progress.total, True
    db.session.flush()


def _note(
    run: ImportRun, kind: str, key: int, before: Mapping[str, Any] | None, after: Mapping[str, Any]
) -> dict[str, Any]:
    return {
        "run_id": run.id,
        "object_kind": kind,
        "object_id": key,
        "before": canonical_text(before) if before is not None else "",
        "after": canonical_text(after),
    }


def _keep(notes: Sequence[dict[str, Any]]) -> None:
    if notes:
        db.session.execute(insert(ImportChange), list(notes))


def _add_categories(run: ImportRun, plan: Plan) -> dict[str, int]:
    for code, said in plan.new_categories.items():
        name = in_cluster_language(said)
        category = Category(code=code, name=name, unit=plan.counting.get(code, ""))
        db.session.add(category)
        db.session.flush()
        _keep([_note(run, "category", category.id, None, {"code": code, "name": name})])
    return {row[0]: row[1] for row in db.session.execute(select(Category.code, Category.id))}


def _create(run: ImportRun, created: Sequence[Change], categories: Mapping[str, int], today: date) -> None:
    if not created:
        return
    rows = [
        {
            "code": change.code,
            "category_id": categories[str(change.category)],
            "status": MemberStatus.RESIGNED if "left_on" in change.values else MemberStatus.ACTIVE,
            "joined_on": None,
            "left_on": None,
            "start_up": False,
            "public_body": False,
            "needs_mandate": False,
            **dict.fromkeys(("website", "email", "address", "country"), ""),
            **change.values,
        }
        for change in created
    ]
    db.session.execute(insert(Member), rows)
    codes = [change.code for change in created]
    ids = {row[0]: row[1] for row in db.session.execute(select(Member.code, Member.id).where(Member.code.in_(codes)))}
    _keep([_note(run, "member", ids[row["code"]], None, row) for row in rows])
    _name_people(run, {ids[change.code]: change.people for change in created})
    _report_new(run, {ids[change.code]: change.units for change in created if change.units}, today)


def _name_people(run: ImportRun, people: Mapping[int, Sequence[Person]]) -> None:
    rows = [{"member_id": key, "run_id": run.id} | asdict(one) for key, persons in people.items() for one in persons]
    if rows:
        db.session.execute(insert(Contact), rows)


def _evidence(run: ImportRun) -> str:
    return in_cluster_language(_("Import of %(file)s", file=run.file_name))


def _report_new(run: ImportRun, figures: Mapping[int, tuple[int, int]], today: date) -> None:
    """Figures of members created just now, which have none yet: member -> (year, units)."""
    if not figures:
        return
    evidence = _evidence(run)
    values = {
        key: {"year": year, "units": units, "evidence": evidence, "reported_on": today}
        for key, (year, units) in figures.items()
    }
    db.session.execute(insert(UnitReport), [{"member_id": key} | row for key, row in values.items()])
    newest = select(UnitReport.member_id, UnitReport.id).where(UnitReport.evidence == evidence)
    made = {row[0]: row[1] for row in db.session.execute(newest) if row[0] in values}
    kept = ("units", "evidence", "reported_on")
    _keep([_note(run, "unit_report", made[key], None, {k: row[k] for k in kept}) for key, row in values.items()])


def _change(run: ImportRun, change: Change, categories: Mapping[str, int], today: date) -> None:
    member = db.session.get_one(Member, change.member_id)
    values = dict(change.values)
    if change.category is not None:
        values["category_id"] = categories[change.category]
    if values:
        before = {name: getattr(member, name) for name in values}
        for name, value in values.items():
            setattr(member, name, value)
        db.session.flush()
        _keep([_note(run, "member", member.id, before, values)])
    # Who was named without an address before has one now.
    names = [one.name for one in change.people]
    db.session.execute(
        delete(Contact).where(Contact.member_id == member.id, Contact.name.in_(names), Contact.email == "")
    )
    _name_people(run, {member.id: change.people})
    _report(run, member.id, change, today)


def _report(run: ImportRun, member_id: int, change: Change, today: date) -> None:
    if change.units is None:
        return
    year, units = change.units
    found = db.session.scalar(select(UnitReport).where(UnitReport.member_id == member_id, UnitReport.year == year))
    values = {"units": units, "evidence": _evidence(run), "reported_on": today}
    if found is None:
        found = UnitReport(member_id=member_id, year=year, **values)
        db.session.add(found)
        before = None
    else:
        before = {name: getattr(found, name) for name in values}
        for name, value in values.items():
            setattr(found, name, value)
    db.session.flush()
    _keep([_note(run, "unit_report", found.id, before, values)])


def discard_import(actor: Actor, run: ImportRun) -> None:
    db.session.refresh(run, with_for_update=True)
    if run.applied_at is not None:
        raise RuleBrokenError(_("This file was already imported. Undo the import instead."))
    run.content = None
    db.session.flush()
    record(actor, "import.discarded", "import_run", run.id)


def undo_import(actor: Actor, run: ImportRun) -> None:
    """Take an applied import back: what it created goes, whom nobody invited too, what it changed is as before.

    RuleBrokenError naming what stands in the way: a created member that something refers to by now, or a value that
    was changed again since. The caller rolls back then, so that nothing is undone by half.
    """
    db.session.refresh(run, with_for_update=True)
    if run.applied_at is None or run.undone_at is not None:
        raise RuleBrokenError(_("This import does not exist, or was already undone."))
    changes = db.session.scalars(
        select(ImportChange).where(ImportChange.run_id == run.id).order_by(ImportChange.id)
    ).all()
    _refuse_changed_since([change for change in changes if change.before])
    db.session.execute(delete(Contact).where(Contact.run_id == run.id))
    for change in reversed([change for change in changes if change.before]):
        model = TABLES[change.object_kind]
        db.session.execute(update(model).where(model.id == change.object_id).values(**_thaw(change.before)))
    # After the restoring: a member that this import moved into its own new category does not keep that category.
    _refuse_in_use([change for change in changes if not change.before])
    for kind in ("unit_report", "member", "category"):
        ids = [change.object_id for change in changes if change.object_kind == kind and not change.before]
        if ids:
            db.session.execute(delete(TABLES[kind]).where(TABLES[kind].id.in_(ids)))
    run.undone_at = clock.now()
    db.session.flush()
    db.session.expire_all()
    record(actor, "import.undone", "import_run", run.id, after={"file": run.file_name, "changes": len(changes)})


def _thaw(text: str) -> dict[str, Any]:
    values: dict[str, Any] = json.loads(text)
    return {
        name: date.fromisoformat(value) if value is not None and name in DAYS else value
        for name, value in values.items()
    }


def _refuse_changed_since(changes: Sequence[ImportChange]) -> None:
    later = []
    for change in changes:
        row = db.session.get(TABLES[change.object_kind], change.object_id)
        after = _thaw(change.after)
        if row is None or any(getattr(row, name) != value for name, value in after.items()):
            later.append(_name_of(change.object_kind, change.object_id))
    if later:
        what = _some(dict.fromkeys(later), len(set(later)))
        raise RuleBrokenError(_("Changed again since this import: %(what)s. Correct these by hand instead.", what=what))


def _refuse_in_use(created: Sequence[ImportChange]) -> None:
    """A created row that any table refers to, except what the same import created, is in use."""
    mine = {kind: {c.object_id for c in created if c.object_kind == kind} for kind in TABLES}
    used = []
    for kind in ("member", "category"):
        for column in _referring(TABLES[kind].__tablename__):
            key = column.table.c.id if "id" in column.table.c else column
            found = db.session.execute(select(key, column).where(column.in_(mine[kind])).order_by(column)).all()
            inside = mine.get(column.table.name, set())
            used += [(kind, row[1]) for row in found if row[0] not in inside]
    if used:
        each = dict.fromkeys(used)
        what = _some((_name_of(kind, key) for kind, key in each), len(each))
        raise RuleBrokenError(_("In use since this import: %(what)s. So it cannot be undone.", what=what))


def _referring(table: str) -> list[Column[Any]]:
    return [
        foreign.parent
        for other in Model.metadata.sorted_tables
        for foreign in sorted(other.foreign_keys, key=lambda key: key.parent.name)
        if foreign.column.table.name == table
    ]


def _name_of(kind: str, key: int) -> str:
    row = db.session.get(TABLES[kind], key)
    if isinstance(row, UnitReport):
        return _name_of("member", row.member_id)
    return str(getattr(row, "name", key))


def _some(names: Iterable[str], count: int) -> list[str]:
    """The first of ``count`` names, and how many more there are."""
    shown = list(islice(names, NAMED))
    return shown if count <= NAMED else [*shown, _("%(number)s more", number=count - NAMED)]
