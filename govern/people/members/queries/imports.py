"""Read the runs of imports, and work out what a file would do to the register as it is now."""

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from datetime import date
from typing import Any

from sqlalchemy import select

from govern.database import Folded, fetch
from govern.extensions import db
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.models import Category, ImportProgress, ImportRun, Member, SavedMapping, UnitReport
from govern.people.members.queries.contacts import known_people
from govern.people.members.queries.payers import counts_for_category
from govern.people.members.rules.import_cells import LEFT
from govern.people.members.rules.import_columns import HEADINGS, understood
from govern.people.members.rules.import_plan import MEMBER_FIELDS, KnownMember, Plan, plan_import
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import written_here
from govern.tables.sheet import Sheet, read_sheet

RUNS_SHOWN = 20


def plan_of(content: bytes, given: Mapping[str, str], *, today: date) -> Plan:
    """Work out what importing the file would do now; InputError when it cannot be read as a whole.

    ``given``: the map of its columns. Units without a year are taken for that of ``today``.
    """
    return plan_for(read_sheet(content, understood, written_here(given)), given, today=today)


def plan_for(sheet: Sheet, given: Mapping[str, str], *, today: date, leave_out: Collection[int] = ()) -> Plan:
    """Load the register as it is now, and work out what importing the table would do to it."""
    units_by_member: dict[int, dict[int, int]] = {}
    reports = select(UnitReport.member_id, UnitReport.year, UnitReport.units).where(counts_for_category)
    for member_id, year, units in db.session.execute(reports):
        units_by_member.setdefault(member_id, {})[year] = units
    rows = db.session.execute(select(Member, Category.code).join(Member.category)).all()
    people_by_member = known_people()
    declared = signals.declared_figures.get().list_approved()
    members = []
    for member, category_code in rows:
        known = KnownMember(
            id=member.id,
            code=member.code,
            category=category_code,
            values={name: getattr(member, name) for name in (*MEMBER_FIELDS, LEFT)},
            units=units_by_member.get(member.id, {}),
            people=people_by_member.get(member.id, ()),
            is_mistaken=member.status is MemberStatus.MISTAKEN,
            declared=declared.get(member.id, {}),
        )
        members.append(known)
    categories = db.session.scalars(select(Category)).all()
    return plan_import(
        sheet,
        given,
        members=members,
        categories={category.code: category.name for category in categories},
        today=today,
        leave_out=leave_out,
        units={category.code: category.unit for category in categories},
        currency=db.session.scalar(select(Cluster.currency)) or "",
    )


def get_run(run_id: int) -> ImportRun:
    return fetch(ImportRun, run_id)


def last_run() -> ImportRun:
    """Return the newest import that wrote something and was not undone; RuleBrokenError when there is none."""
    found = db.session.scalar(
        select(ImportRun)
        .where(
            ImportRun.applied_at.is_not(None), ImportRun.undone_at.is_(None), ImportRun.created + ImportRun.changed > 0
        )
        .order_by(ImportRun.id.desc())
        .limit(1)
    )
    if found is None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    return found


def list_runs() -> Sequence[ImportRun]:
    return db.session.scalars(select(ImportRun).order_by(ImportRun.id.desc()).limit(RUNS_SHOWN)).all()


def list_imported_fees() -> dict[str, str]:
    """Return, by code of category, the annual fee on which the imported member lists agree."""
    fees: dict[str, str] = {}
    for stored in db.session.scalars(select(ImportRun.fees).where(ImportRun.undone_at.is_(None))):
        for code, fee in json.loads(stored).items():
            fees[code] = fee if fees.get(code, fee) == fee else ""
    return {code: fee for code, fee in fees.items() if fee}


def list_mappings(kind: str) -> dict[str, dict[str, Any]]:
    """Return the saved maps of columns for files of this kind, by name."""
    statement = select(SavedMapping).where(SavedMapping.kind == kind).order_by(Folded(SavedMapping.name))
    return {saved.name: json.loads(saved.mapping) for saved in db.session.scalars(statement)}


def fitting_mapping(
    saved: Mapping[str, dict[str, Any]], check_columns: Callable[[Mapping[str, Any]], object]
) -> dict[str, Any]:
    """Return the ``saved`` map that names most columns, among those that fit the file; {} when none does.

    ``check_columns`` raises InputError for a map that does not fit.
    """
    fitting = []
    for mapping in saved.values():
        with suppress(InputError):
            check_columns(mapping)
            fitting.append(mapping)
    return max(fitting, key=len, default={})


def find_progress(run_id: int) -> ImportProgress | None:
    """Return how far the worker is with this import; None if it was not handed to the worker."""
    return db.session.get(ImportProgress, run_id)


FIELDS = tuple(HEADINGS)
"""What a column of a member file can hold, in the order of the form."""
