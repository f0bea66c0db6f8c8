"""The kinds of table, the uploaded files, and what a file would bring in."""

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from sqlalchemy import func, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import Plan
from govern.moving_in.rules.rows import Row, read_rows
from govern.moving_in.signals import TableKind, table_kinds
from govern.services.cluster.queries import get_cluster, written_here
from govern.tables.headings import columns_by, key_of, understood_by
from govern.tables.sheet import Sheet, read_sheet
from govern.words import words_of

FINISHED = _("This import has finished or been cancelled. Upload the file again.")
MOST_ROWS = 2000
"""Of one file, which is stored while the browser and all other writers wait."""


@dataclass(frozen=True, slots=True)
class Upload:
    """A run with its kind."""

    run: TableImport
    kind: TableKind[Any]

    @property
    def may_import(self) -> Callable[[Actor], bool]:
        return self.kind.may_import


def list_kinds() -> list[TableKind[Any]]:
    """Return the kinds of table that this cluster can import."""
    return [kind for kind in table_kinds.all().values() if kind.is_offered()]


def get_kind(key: str) -> TableKind[Any]:
    kind = table_kinds.find(key)
    if kind is None or not kind.is_offered():
        raise NotFoundError
    return kind


def get_upload(run_id: int) -> Upload:
    run = fetch(TableImport, run_id)
    return Upload(run, get_kind(run.kind))


def list_imported(key: str) -> Sequence[TableImport]:
    """Return the imports of a kind, the undone ones too, newest first."""
    statement = select(TableImport).where(TableImport.kind == key, TableImport.imported_at.is_not(None))
    return db.session.scalars(statement.order_by(TableImport.id.desc())).all()


def count_imported() -> dict[str, int]:
    """Return, by the key of the kind, how many rows were imported and not undone."""
    statement = (
        select(TableImport.kind, func.sum(TableImport.row_count))
        .where(TableImport.imported_at.is_not(None), TableImport.undone_at.is_(None))
        .group_by(TableImport.kind)
    )
    return {key: int(count) for key, count in db.session.execute(statement)}


def waiting_content(run: TableImport) -> bytes:
    """Return the uploaded file; RuleBrokenError once it is imported or cancelled."""
    if run.content is None:
        raise RuleBrokenError(FINISHED)
    return run.content


def _headings_of(kind: TableKind[Any]) -> dict[str, set[str]]:
    """Return the headings by which each column is known: its label in English and as read now, and the usual words."""
    usual = words_of(kind.key)
    headings = {}
    for column in kind.columns:
        english = str.__str__(column.label)
        headings[column.key] = {key_of(english), key_of(str(column.label)), *usual.get(column.key, ())}
    return headings


def read_table(kind: TableKind[Any], content: bytes, given: Mapping[str, str]) -> Sheet:
    """Return the table in a file; InputError where there is none, or it is too long."""
    sheet = read_sheet(content, understood_by(_headings_of(kind)), written_here(given))
    if not sheet.rows:
        raise InputError(_("The file has no rows below the column headings."))
    if len(sheet.rows) > MOST_ROWS:
        raise InputError(
            _("The file has more than %(most_rows)s rows. Split it into several files.", most_rows=MOST_ROWS)
        )
    return replace(sheet, headers=tuple(kind.clarify_headings(sheet.headers)))


def read_upload(upload: Upload) -> Sheet:
    return read_table(upload.kind, waiting_content(upload.run), upload.run.given)


def find_columns(upload: Upload, sheet: Sheet) -> dict[int, str]:
    """Return the key of the column at each place of the file that is read. Of rival columns, none is preselected."""
    taken = columns_by(sheet.headers, _headings_of(upload.kind), upload.run.given)
    rivals = _find_rivals(upload, sheet)
    return {place: key for place, key in taken.items() if key not in rivals}


def _has_chosen_columns(upload: Upload) -> bool:
    """Tell whether a person has seen the page of the columns. A stored map may hold the encoding alone."""
    return bool(upload.run.given.keys() - {"encoding"})


def _find_rivals(upload: Upload, sheet: Sheet) -> dict[str, list[str]]:
    """Return, by key, the headings that could hold the same thing, such as "Amount" and "Outstanding"."""
    if _has_chosen_columns(upload):
        return {}
    headings = _headings_of(upload.kind)
    taken = columns_by(sheet.headers, headings, {})
    others = [heading for place, heading in enumerate(sheet.headers) if place not in taken]
    rivals = {}
    for place, key in taken.items():
        also_fit = [heading for heading in others if key_of(heading) in headings[key]]
        # Lists often have a member's code beside its name, and either will do.
        if also_fit and key != "member":
            rivals[key] = [sheet.headers[place], *also_fit]
    return rivals


def _list_unread(upload: Upload, sheet: Sheet) -> list[str]:
    """Return the headings of the filled columns that mean nothing here, until a person has chosen the columns."""
    if _has_chosen_columns(upload):
        return []
    understood = understood_by(_headings_of(upload.kind))
    unread = []
    for place, heading in enumerate(sheet.headers):
        is_filled = any(cells[place] != "" for _number, cells in sheet.rows)
        if is_filled and not understood([heading]):
            unread.append(heading)
    return unread


def _check_columns_are_clear(upload: Upload, sheet: Sheet) -> None:
    questions: list[str] = []
    for key, names in _find_rivals(upload, sheet).items():
        label = upload.kind.labels[key]
        questions.append(
            _("“%(label)s” could be in any of these columns: %(names)s. Choose one.", names=names, label=label)
        )
    if upload.kind.unread_advice and (unread := _list_unread(upload, sheet)):
        questions.append(
            _("Govern will not import these columns: %(names)s. Is it safe to leave them out?", names=unread)
        )
        questions.append(upload.kind.unread_advice)
    if questions:
        raise InputError(questions)


def plan_upload(actor: Actor, upload: Upload, sheet: Sheet) -> Plan[Any]:
    """Return what importing the file would do now; InputError where a person has to say more about its columns."""
    taken = find_columns(upload, sheet)
    _check_columns_are_clear(upload, sheet)
    rows, faults = read_rows(sheet, upload.kind.columns, taken, upload.run.given, get_cluster().currency)
    answers = json.loads(upload.run.answers)
    rows = [Row(row.number, {**row.values, **answers.get(str(row.number), {})}) for row in rows]
    plan = upload.kind.plan(actor, rows)
    plan.faults = sorted([*faults, *plan.faults], key=lambda fault: fault.row)
    return plan
