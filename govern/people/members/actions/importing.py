"""Import members from a file: it is uploaded and checked first, and then written as a whole."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import delete, insert, select

from govern.database import start_writing
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import packed
from govern.people.members import signals
from govern.people.members.actions.import_undo import DECLARATION
from govern.people.members.actions.recategorising import assign_category
from govern.people.members.actions.register import list_former_counts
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
from govern.people.members.queries.membership import list_category_assignments
from govern.people.members.rules.import_columns import MANY, understood
from govern.people.members.rules.import_plan import TEXT_FIELDS, MemberChange, Plan
from govern.people.members.rules.persons import Person
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, written_here
from govern.services.deletions.actions import with_new_keys
from govern.services.jobs.actions.queue import enqueue
from govern.tables.headings import check_map, said_columns
from govern.tables.sheet import Sheet, read_sheet

KIND = "members"
JOB = "members.import"
LONGEST_FAULT = 2000


def upload_import(actor: Actor, *, file_name: str, content: bytes, given: Mapping[str, Any], today: date) -> ImportRun:
    """Keep a file to be checked and then applied; InputError when it cannot be read as a whole.

    ``given``: the map of its columns. Without one, a saved map that fits is used; whether the columns can be told
    apart then shows when the file is checked.
    """
    if given:
        plan_of(content, given, today=today)  # only to refuse a map that does not fit the file
    headers = read_sheet(content, understood, written_here(given)).headers
    mapping = dict(given)
    if not mapping:
        mapping = fitting_mapping(list_mappings(KIND), lambda saved: said_columns(headers, FIELDS, saved))
    start_writing()
    run = ImportRun(
        kind=KIND,
        file_name=file_name,
        file_hash=sha256_hex(content),
        at=clock.now(),
        user_id=actor.user_id,
        mapping=canonical_text(mapping),
        content=content,
    )
    db.session.add(run)
    db.session.flush()
    record(actor, "import.uploaded", "import_run", run.id, after={"file": file_name, "sha256": run.file_hash})
    return run


def _waiting(run: ImportRun) -> bytes:
    """Return the content of a file that is still to be applied; RuleBrokenError once it is applied or discarded."""
    if run.content is None:
        raise RuleBrokenError(_("This import has finished or been cancelled. Upload the file again."))
    return run.content


def read_import(run: ImportRun) -> Sheet:
    """Return the table of an uploaded file; RuleBrokenError once it is applied or discarded."""
    return read_sheet(_waiting(run), understood, written_here(run.given))


def apply_import(
    actor: Actor, run: ImportRun, *, today: date, skip_refused: bool = False, leave_out: Sequence[int] = ()
) -> Plan:
    """Write what the uploaded file says, all of it or nothing; returns what was done.

    InputError with one fault per refused row unless ``skip_refused``; RuleBrokenError when it was applied already.
    ``leave_out``: the rows that are duplicates.
    """
    return _apply(actor, run, read_import(run), today=today, skip_refused=skip_refused, leave_out=leave_out)


def _apply(  # noqa: PLR0913 - the file, and the answers to its preview
    actor: Actor, run: ImportRun, sheet: Sheet, *, today: date, skip_refused: bool, leave_out: Sequence[int]
) -> Plan:
    """Compare the file's table with the register under the write lock, and write the differences."""
    start_writing()
    # The file was read without the lock, so somebody else may have applied or discarded it meanwhile.
    db.session.refresh(run, with_for_update=True)
    _waiting(run)
    plan = plan_for(sheet, run.given, today=today, leave_out=leave_out)
    if plan.refused and not skip_refused:
        faults = [
            _("row %(row)s, %(field)s: %(why)s", row=fault.row, field=fault.field, why=fault.why)
            for fault in plan.refused
        ]
        raise InputError(faults)
    plan.refused += plan.left_out

    category_ids = _add_categories(run, plan)
    _create_members(run, plan.created, category_ids, today)
    figures = _list_figures(plan)
    signals.declared_figures.get().keep_former(figures, today)
    # A list does not say since when, so it leaves the periods that have begun as they were invoiced.
    billed = signals.dues_reader.get().list_billed_by_periods(today)
    for change in plan.changed:
        if change.category is not None:
            _date_category(run, change, category_ids[change.category], today, is_billed=change.member_id in billed)
        _change_member(run, change, category_ids, today)
    _declare_figures(actor, run, figures, today)

    run.content = None
    run.applied_at = clock.now()
    run.created = len(plan.created)
    run.changed = len(plan.changed)
    run.unchanged = plan.unchanged
    run.fees = canonical_text(plan.fees)
    run.refused = len(plan.refused)
    run.refused_rows = canonical_text(packed([(fault.row, fault.field, fault.why) for fault in plan.refused]))
    db.session.flush()
    after = plan.report() | {"file": run.file_name, "sha256": run.file_hash, "refused": len(plan.refused)}
    record(actor, "import.applied", "import_run", run.id, after=after)
    signals.roll_changed.send()
    return plan


def map_columns(actor: Actor, run: ImportRun, given: Mapping[str, str], *, name: str = "") -> None:
    """Store which column of an uploaded file holds which field. With a ``name`` the map is saved for later files.

    InputError when a field is named twice or no column holds the name.
    """
    start_writing()
    _waiting(run)
    check_map(given, FIELDS, many=MANY)
    if "name" not in given.values():
        raise InputError(_("No column of names was found. Give that column the heading “name”, or choose it yourself."))
    run.mapping = canonical_text(given)
    keep_mapping(KIND, name, given)
    record(actor, "import.mapped", "import_run", run.id, after={"mapping": given, "saved_as": name.strip()})


def keep_mapping(kind: str, name: str, given: Mapping[str, Any]) -> None:
    """Save a map of columns for later files of this kind, replacing one of the same name. No name saves nothing."""
    name = name.strip()
    if name:
        mapping = dict(given)
        mapping.pop("encoding", None)  # the next file may be saved in another one
        db.session.execute(delete(SavedMapping).where(SavedMapping.kind == kind, SavedMapping.name == name))
        db.session.add(SavedMapping(kind=kind, name=name, mapping=canonical_text(mapping)))
    db.session.flush()


def hand_to_worker(
    actor: Actor, run: ImportRun, *, rows: int, skip_refused: bool, leave_out: Sequence[int] = ()
) -> None:
    """Let the worker apply a large file; the page shows when it is done."""
    start_writing()
    if run.content is None or db.session.get(ImportProgress, run.id) is not None:
        raise RuleBrokenError(_("This import is in progress or has already been completed."))
    db.session.add(ImportProgress(run_id=run.id, skip_refused=skip_refused, total=rows))
    asked_by = {"user": actor.user_id, "name": actor.name, "label": actor.label}
    enqueue(f"import:{run.id}", JOB, {"run": run.id, "leave_out": list(leave_out), **asked_by})
    db.session.flush()


def apply_in_worker(arguments: Mapping[str, Any]) -> Callable[[], None]:
    """Slow job: read the file, then apply it as the person who asked; a refusal is kept, and nothing is written."""
    run = db.session.get_one(ImportRun, arguments["run"])
    actor = Actor(user_id=arguments["user"], name=arguments["name"], label=arguments["label"])
    try:
        return partial(_apply_read, actor, run, read_import(run), arguments.get("leave_out", ()))
    except (InputError, RuleBrokenError) as refused:
        return partial(_end_progress, run, in_cluster_language(refused))


def _apply_read(actor: Actor, run: ImportRun, sheet: Sheet, leave_out: Sequence[int]) -> None:
    """Apply a file that the worker has read. A refusal writes nothing but its reason, for the page to show."""
    skip_refused = db.session.get_one(ImportProgress, run.id).skip_refused
    fault = ""
    try:
        with db.session.begin_nested():
            _apply(actor, run, sheet, today=today_here(), skip_refused=skip_refused, leave_out=leave_out)
    except (InputError, RuleBrokenError) as refusal:
        fault = in_cluster_language(refusal)
    _end_progress(run, fault)


def _end_progress(run: ImportRun, fault: str) -> None:
    progress = db.session.get_one(ImportProgress, run.id)
    progress.fault = fault[:LONGEST_FAULT]
    progress.done = 0 if fault else progress.total
    progress.finished = True
    db.session.flush()


def _undo_note(
    run: ImportRun, kind: str, key: int, before: Mapping[str, Any] | None, after: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the ``ImportChange`` row by which one step can be undone. ``before`` is None for what was created."""
    before_text = "" if before is None else canonical_text(before)
    return {
        "run_id": run.id,
        "object_kind": kind,
        "object_id": key,
        "before": before_text,
        "after": canonical_text(after),
    }


def _store_undo_notes(notes: Sequence[dict[str, Any]]) -> None:
    if notes:
        db.session.execute(insert(ImportChange), list(notes))


def _add_categories(run: ImportRun, plan: Plan) -> dict[str, int]:
    """Add the file's new categories, label the counts of others, and return the ids of all categories by code."""
    for code, planned_name in plan.new_categories.items():
        name = in_cluster_language(planned_name)
        category = Category(code=code, name=name, unit=plan.counting.get(code, ""))
        db.session.add(category)
        db.session.flush()
        _store_undo_notes([_undo_note(run, "category", category.id, None, {"code": code, "name": name})])
    for category in db.session.scalars(select(Category).where(Category.code.in_(plan.counting))).all():
        if category.unit != plan.counting[category.code]:
            after = {"unit": plan.counting[category.code]}
            _store_undo_notes([_undo_note(run, "category", category.id, {"unit": category.unit}, after)])
            category.unit = after["unit"]
    return {row.code: row.id for row in db.session.execute(select(Category.code, Category.id))}


def _create_members(
    run: ImportRun, creations: Sequence[MemberChange], category_ids: Mapping[str, int], today: date
) -> None:
    """Insert all new members with a few statements, however many thousands there are."""
    if not creations:
        return
    rows = [_new_member_row(creation, category_ids) for creation in creations]
    db.session.execute(insert(Member), with_new_keys(Member, rows))
    codes = [creation.code for creation in creations]
    inserted = db.session.execute(select(Member.code, Member.id).where(Member.code.in_(codes)))
    member_ids = {member.code: member.id for member in inserted}
    _store_undo_notes([_undo_note(run, "member", member_ids[row["code"]], None, row) for row in rows])

    people = {member_ids[creation.code]: creation.people for creation in creations}
    _add_contacts(run, people)
    units = {member_ids[creation.code]: creation.units for creation in creations if creation.units}
    _add_first_units(run, units, today)


def _new_member_row(creation: MemberChange, category_ids: Mapping[str, int]) -> dict[str, Any]:
    status = MemberStatus.RESIGNED if "left_on" in creation.values else MemberStatus.ACTIVE
    # Every row names the same columns, so that all of them go into one INSERT.
    defaults = {
        "code": creation.code,
        "category_id": category_ids[str(creation.category)],
        "status": status,
        "joined_on": None,
        "left_on": None,
        "start_up": False,
        "public_body": False,
        "needs_mandate": False,
        "notes": "",
        **dict.fromkeys(TEXT_FIELDS, ""),
    }
    return {**defaults, **creation.values}


def _add_contacts(run: ImportRun, people_by_member: Mapping[int, Sequence[Person]]) -> None:
    rows = []
    for member_id, people in people_by_member.items():
        for person in people:
            rows.append({"member_id": member_id, "run_id": run.id, **asdict(person)})
    if rows:
        db.session.execute(insert(Contact), rows)


def _add_first_units(run: ImportRun, units_by_member: Mapping[int, tuple[int, int]], today: date) -> None:
    """Insert the (year, units) of members that were created just now, and so have no figures to correct."""
    if not units_by_member:
        return
    evidence = _evidence(run)
    rows = [
        {"member_id": member_id, "year": year, "units": units, "evidence": evidence, "reported_on": today}
        for member_id, (year, units) in units_by_member.items()
    ]
    db.session.execute(insert(UnitReport), rows)
    inserted = db.session.execute(select(UnitReport.member_id, UnitReport.id).where(UnitReport.evidence == evidence))
    report_ids = {report.member_id: report.id for report in inserted}
    notes = []
    for member_id, (_year, units) in units_by_member.items():
        after = {"units": units, "evidence": evidence, "reported_on": today}
        notes.append(_undo_note(run, "unit_report", report_ids[member_id], None, after))
    _store_undo_notes(notes)


def _change_member(run: ImportRun, change: MemberChange, category_ids: Mapping[str, int], today: date) -> None:
    member = db.session.get_one(Member, change.member_id)
    values = dict(change.values)
    if change.category is not None:
        values["category_id"] = category_ids[change.category]
        _keep_former_counts(run, member, values["category_id"], change)
    if values:
        before = {name: getattr(member, name) for name in values}
        for name, value in values.items():
            setattr(member, name, value)
        db.session.flush()
        _store_undo_notes([_undo_note(run, "member", member.id, before, values)])
    # Somebody whom an earlier list named without an address is replaced, not listed twice.
    names = [person.name for person in change.people]
    db.session.execute(
        delete(Contact).where(Contact.member_id == member.id, Contact.name.in_(names), Contact.email == "")
    )
    _add_contacts(run, {member.id: change.people})
    _set_units(run, member.id, change, today)


def _date_category(run: ImportRun, change: MemberChange, category_id: int, today: date, *, is_billed: bool) -> None:
    """Let a new category hold from today if this year's periods are invoiced, or if earlier changes have a day."""
    member = db.session.get_one(Member, change.member_id)
    if is_billed or list_category_assignments(member.id):
        added = assign_category(member, category_id, today)
        _store_undo_notes([_undo_note(run, "category_assignment", row.id, None, {}) for row in added])


def _keep_former_counts(run: ImportRun, member: Member, category_id: int, change: MemberChange) -> None:
    """Note what a member's figures count before it changes its category, except one that the file replaces."""
    replaced_year = change.units[0] if change.units else None
    for report, label in list_former_counts(member, category_id):
        if report.year != replaced_year:
            before = {"former_count": report.former_count}
            _store_undo_notes([_undo_note(run, "unit_report", report.id, before, {"former_count": label})])
            report.former_count = label


def _set_units(run: ImportRun, member_id: int, change: MemberChange, today: date) -> None:
    """Record the figure that the file gives for a known member, or correct the one it has for that year."""
    if change.units is None:
        return
    year, units = change.units
    report = db.session.scalar(select(UnitReport).where(UnitReport.member_id == member_id, UnitReport.year == year))
    values = {"units": units, "evidence": _evidence(run), "reported_on": today, "former_count": ""}
    if report is None:
        report = UnitReport(member_id=member_id, year=year, **values)
        db.session.add(report)
        before = None
    else:
        before = {name: getattr(report, name) for name in values}
        for name, value in values.items():
            setattr(report, name, value)
    db.session.flush()
    _store_undo_notes([_undo_note(run, "unit_report", report.id, before, values)])


def _list_figures(plan: Plan) -> list[signals.ListedFigure]:
    member_ids = {member.code: member.id for member in db.session.execute(select(Member.code, Member.id))}
    figures = []
    for change in (*plan.created, *plan.changed):
        member_id = member_ids[change.code]
        for new in change.figures:
            figures.append(signals.ListedFigure(member_id, new.year, new.label, new.value, new.names, new.is_own))
    return figures


def _declare_figures(actor: Actor, run: ImportRun, figures: Sequence[signals.ListedFigure], today: date) -> None:
    """Hand the new figures to the dues, which keep those that the register does not, and follow all of them."""
    if not figures:
        return
    made_ids, replaced_ids = signals.declared_figures.get().record(actor, figures, _evidence(run), today)
    notes = [_undo_note(run, DECLARATION, key, None, {"state": "approved"}) for key in made_ids]
    notes += [_undo_note(run, DECLARATION, key, {"state": "approved"}, {"state": "replaced"}) for key in replaced_ids]
    _store_undo_notes(notes)


def _evidence(run: ImportRun) -> str:
    return in_cluster_language(_("Import of %(file)s", file=run.file_name))


def discard_import(actor: Actor, run: ImportRun) -> None:
    """Throw an uploaded file away without importing it."""
    db.session.refresh(run, with_for_update=True)
    if run.applied_at is not None:
        raise RuleBrokenError(
            _("This file has already been imported, so it is too late to cancel. Undo the import instead.")
        )
    run.content = None
    db.session.flush()
    record(actor, "import.discarded", "import_run", run.id)
