"""The importer of the kinds of table that this package plans and stores itself."""

from collections.abc import Mapping, Sequence
from typing import Any, override

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.kernel.errors import StepMissingError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.moving_in import actions, queries
from govern.moving_in.forms import ImportForm
from govern.moving_in.importers.base import ALL_REMOVED, UNLESS_USED, Importer, Preview, list_filled
from govern.moving_in.models import TableImport
from govern.moving_in.queries import Upload
from govern.moving_in.rules.remarks import Remark
from govern.moving_in.signals import TableKind
from govern.services.cluster.routes.setting_up import to_next_step
from govern.services.cluster.rules.settings import Past
from govern.tables.sheet import Sheet
from govern.web.access import actor
from govern.web.forms import flash_message


class TableImporter(Importer[TableImport]):
    file_hint = _("CSV, Excel or ODS, up to 2,000 rows.")
    saves_layouts = False

    def __init__(self, kind: TableKind[Any]) -> None:
        self.kind = kind
        self.key = kind.key
        self.title = kind.title
        self.lead = kind.lead
        self.columns = kind.columns
        self.may_import = kind.may_import
        self.list_page = kind.list_page
        self.form = kind.form or ImportForm

    @property
    @override
    def head(self) -> list[str]:
        return self.kind.head

    @override
    def key_of(self, run: TableImport) -> str:
        return str(run.id)

    @override
    def get_run(self, run_id: int) -> TableImport:
        return queries.get_upload(run_id).run

    @override
    def list_runs(self) -> Sequence[TableImport]:
        return queries.list_imported(self.key)

    @override
    def upload(self, file_name: str, content: bytes) -> TableImport:
        return actions.upload_table(self.kind, file_name=file_name, content=content)

    @override
    def read_table(self, content: bytes, given: Mapping[str, str]) -> Sheet:
        return queries.read_table(self.kind, content, given)

    @override
    def find_columns(self, run: TableImport, sheet: Sheet) -> Mapping[int, str]:
        return queries.find_columns(Upload(run, self.kind), sheet)

    @override
    def map_columns(self, run: TableImport, given: Mapping[str, str], layout_name: str) -> None:
        actions.map_columns(Upload(run, self.kind), given)

    @override
    def preview(self, run: TableImport, sheet: Sheet, form: ImportForm) -> Preview:
        plan = queries.plan_upload(actor(), Upload(run, self.kind), sheet)
        taken = self.find_columns(run, sheet)
        ignored = [heading for place, heading in enumerate(sheet.headers) if place not in taken]
        # The first column of each kind says what a row is about: the member, the person, the task.
        places = {key: place for place, key in taken.items()}
        name_place = next(places[column.key] for column in self.columns if column.key in places)
        names = {number: str(cells[name_place]) for number, cells in sheet.rows}
        left_out = [Remark(line.row, "", line.why, line.text) for line in sheet.left_out]
        for why, numbers in plan.skipped.items():
            left_out += [Remark(number, "", why, names[number]) for number in numbers]
        return Preview(
            count=len(plan.lines),
            button=ngettext("Import %(num)s row", "Import %(num)s rows", len(plan.lines)),
            faults=[Remark(*fault, names.get(fault.row, "")) for fault in plan.faults],
            ignored=list_filled(sheet, ignored),
            left_out=left_out,
            notes=plan.notes,
            lines=plan.lines,
            proposals=plan.proposals,
        )

    @override
    def import_rows(self, run: TableImport, form: ImportForm) -> Response:
        upload = Upload(run, self.kind)
        if "answered" in request.form:
            actions.answer_proposals(actor(), upload, request.form)
        if "as_election" in request.form:
            return redirect(url_for("paper_votes.new", kind="election", draft=run.id), code=303)
        try:
            actions.import_table(actor(), upload, form.data, skip_faulty=form.skip_faulty.data)
        except StepMissingError as missing:
            # The page of the missing step leads back to this import.
            missing.link = link_to(missing.link.endpoint, **missing.link.values, upload=run.id)
            raise
        done = ngettext("%(num)s row imported.", "%(num)s rows imported.", run.row_count)
        if self.kind.next_address and (next_address := self.kind.next_address(run)):
            flash_message(done)
            return redirect(next_address, code=303)
        flash_message(done, href=url_for(self.list_page), href_text=_("View the imported records"))
        return to_next_step(Past.MOVING_IN, url_for("moving_in.index"))

    @override
    def cancel(self, run: TableImport) -> None:
        actions.cancel_import(run)

    @override
    def undo(self, run: TableImport) -> None:
        actions.undo_import(actor(), Upload(run, self.kind))

    @override
    def describe_undo(self, run: TableImport) -> list[str]:
        return [self.kind.undo_text or ALL_REMOVED, UNLESS_USED]

    @override
    def find_undo_page(self, run: TableImport) -> str | None:
        if self.kind.undo_address and run.imported_at:
            return self.kind.undo_address(run)
        return None
