"""The importer of member lists. Its rules and records are those of ``people.members``."""

import json
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import override

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext, shown, unpacked
from govern.moving_in.forms import ImportForm, MembersForm
from govern.moving_in.importers.base import ROWS_SHOWN, Importer, Preview, count_only, list_filled
from govern.moving_in.rules.remarks import Remark
from govern.moving_in.rules.rows import Column
from govern.people.members.actions import importing as actions
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.invitations import invite_people
from govern.people.members.forms.importing import FIELD_NAMES
from govern.people.members.forms.representatives import ROLE_NAMES
from govern.people.members.models import ImportProgress, ImportRun
from govern.people.members.queries import imports as queries
from govern.people.members.queries.categories import list_categories
from govern.people.members.queries.contacts import list_invitees
from govern.people.members.routes.contacts import flash_invited, name_list_as_document
from govern.people.members.rules.access import may_manage_members
from govern.people.members.rules.import_columns import columns_of, understood
from govern.people.members.rules.import_plan import Plan, RowFault
from govern.people.members.rules.persons import with_delegate
from govern.people.members.signals import dues_reader
from govern.services.cluster.queries import today_here, uses, written_here
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import next_setup_page
from govern.tables.days import WHICH_ORDER
from govern.tables.sheet import Sheet, read_sheet
from govern.web.access import actor
from govern.web.forms import flash_message

MOST_AT_ONCE = 2000
"""Rows written while the browser waits; a longer file is the worker's."""
USUAL = ("name", "code", "category", "joined_on", "email", "delegate", "delegate_email", "street", "postcode", "town")
HINTS = {
    "name": _("Existing members are matched by code or name. Empty cells do not overwrite anything."),
    "category": _("New categories will be added."),
    "units": _("For example beds, rooms or employees."),
    "notes": _("Only the secretariat can read the notes."),
}


class MemberImporter(Importer[ImportRun]):
    key = "members"
    title = _("Import members")
    lead = _("You will see a preview before anything changes, and you can undo an import.")
    columns = tuple(
        Column(key, label, required=key == "name", hint=HINTS.get(key, ""), rare=key not in USUAL)
        for key, label in FIELD_NAMES.items()
    )
    may_import = staticmethod(may_manage_members)
    list_page = "members.index"
    form = MembersForm

    @override
    def get_run(self, run_id: int) -> ImportRun:
        return queries.get_run(run_id)

    @override
    def list_runs(self) -> Sequence[ImportRun]:
        return queries.list_runs()

    @override
    def upload(self, file_name: str, content: bytes) -> ImportRun:
        return actions.upload_import(actor(), file_name=file_name, content=content, given={}, today=today_here())

    @override
    def read_table(self, content: bytes, given: Mapping[str, str]) -> Sheet:
        return read_sheet(content, understood, written_here(given))

    @override
    def find_columns(self, run: ImportRun, sheet: Sheet) -> Mapping[int, str]:
        return columns_of(sheet, run.given)

    @override
    def map_columns(self, run: ImportRun, given: Mapping[str, str], layout_name: str) -> None:
        actions.map_columns(actor(), run, given, name=layout_name)

    @override
    def preview(self, run: ImportRun, sheet: Sheet, form: ImportForm) -> Preview:
        plan = queries.plan_for(sheet, run.given, today=today_here())
        if plan.needs_date_order:
            raise InputError(WHICH_ORDER)
        form.ask_about_duplicates(plan, ROWS_SHOWN)
        count = len(plan.created) + len(plan.changed)
        button = ngettext("Import %(num)s member", "Import %(num)s members", count)
        if plan.duplicates:
            button = _("Import members")  # their number depends on the ticks
        categories = {category.code: category.name for category in list_categories()} | plan.new_categories
        return Preview(
            count=count,
            button=button,
            faults=_as_remarks(plan.refused, plan),
            ignored=list_filled(sheet, plan.unused_columns),
            left_out=_as_remarks((fault for fault in plan.warned if fault.is_left_out), plan),
            warnings=_as_remarks((fault for fault in plan.warned if not fault.is_left_out), plan),
            notes=_list_notes(plan, categories),
            invitations=_count_invitations(plan, sheet),
            rows_template="moving_in/member_rows.html",
            context={
                "plan": plan,
                "categories": categories,
                "role_names": ROLE_NAMES,
                "with_delegate": with_delegate,
                "meanings": {str(row): likeness.text for row, likeness in plan.duplicates.items()},
            },
        )

    @override
    def import_rows(self, run: ImportRun, form: ImportForm) -> Response:
        address = url_for("moving_in.show", upload_id=self.key_of(run))
        skip_refused = form.skip_faulty.data
        leave_out = form.leave_out.data or ()
        rows = len(actions.read_import(run).rows)
        if rows > MOST_AT_ONCE:
            actions.hand_to_worker(actor(), run, rows=rows, skip_refused=skip_refused, leave_out=leave_out)
            return redirect(address, code=303)
        try:
            plan = actions.apply_import(
                actor(), run, today=today_here(), skip_refused=skip_refused, leave_out=leave_out
            )
        except InputError as refused:
            raise count_only(refused) from None
        for year in sorted({figure.year for change in plan.changed for figure in change.figures}):
            dues_reader.get().warn_of_differences(year)

        done = ngettext("%(num)s member imported.", "%(num)s members imported.", run.row_count)
        if "invite" in request.form:
            flash_message(done, href=address, href_text=_("View the imported records"))
            if not _invite_representatives(run, plan):
                return redirect(url_for("members.invitations"), code=303)
            return redirect(next_setup_page.get()("members") or address, code=303)
        # Rows that were refused must be seen before going on.
        if not plan.refused and (next_page := next_setup_page.get()("members")):
            flash_message(done, href=address, href_text=_("View the imported records"))
            return redirect(next_page, code=303)
        if plan.people:
            flash_message(done, href=url_for("members.invitations"), href_text=_("Invite people"))
        else:
            flash_message(done)
        return redirect(address, code=303)

    @override
    def cancel(self, run: ImportRun) -> None:
        actions.discard_import(actor(), run)

    @override
    def undo(self, run: ImportRun) -> None:
        undo_import(actor(), run)

    @override
    def describe_undo(self, run: ImportRun) -> list[str]:
        return [
            ngettext("%(num)s new member will be removed.", "%(num)s new members will be removed.", run.created),
            ngettext(
                "Changes to %(num)s member will be undone.", "Changes to %(num)s members will be undone.", run.changed
            ),
            _("If a member's record is in use, for example on an invoice, nothing will be undone."),
        ]

    @override
    def find_progress(self, run: ImportRun) -> ImportProgress | None:
        return queries.find_progress(run.id)

    @override
    def list_figures(self, run: ImportRun) -> list[tuple[str, int]]:
        return [
            (_("Created"), run.created),
            (_("Changed"), run.changed),
            (_("Unchanged"), run.unchanged),
            (_("Refused"), run.refused),
        ]

    @override
    def list_skipped(self, run: ImportRun) -> list[Remark]:
        return [Remark(*stored) for stored in unpacked(json.loads(run.refused_rows))]


def _as_remarks(faults: Iterable[RowFault], plan: Plan) -> list[Remark]:
    return [Remark(fault.row, fault.field, fault.why, plan.names.get(fault.row, "")) for fault in faults]


def _list_notes(plan: Plan, categories: Mapping[str, str]) -> list[str]:
    """Return what the import does besides storing members. ``categories``: their names by code."""
    notes: list[str] = []
    if plan.unchanged:
        notes.append(_("%(label)s: %(text)s", label=_("Unchanged"), text=plan.unchanged))
    if plan.new_categories:
        notes.append(_("New categories: %(names)s.", names=list(plan.new_categories.values())))
        if uses(Extra.COLLEGES):
            notes.append(_("If your members vote in colleges, assign each of these categories to a college."))
    if any("notes" in change.values for change in (*plan.created, *plan.changed)):
        notes.append(_("Remarks and job titles will go into each member's notes, which only the secretariat can read."))
    if plan.fees:
        fees = [f"{categories[code]} ({shown(Decimal(fee))})" for code, fee in plan.fees.items()]
        notes.append(_("For your first fee scale, Govern will propose these dues from the file: %(fees)s.", fees=fees))
    elif plan.leaves_out_dues:
        notes.append(
            _(
                "The fee scale sets the dues for each category. "
                "If members of one category pay different amounts, put them in different categories."
            )
        )
    return notes


def _count_invitations(plan: Plan, sheet: Sheet) -> int:
    """Count the people of new members who can be invited at once.

    An email cannot be taken back, so none can if the file has errors, or more rows than the preview shows.
    """
    if plan.refused or len(plan.created) > ROWS_SHOWN or len(sheet.rows) > MOST_AT_ONCE:
        return 0
    people = set()
    for creation in plan.created:
        people |= {(one.name, one.email) for one in with_delegate(creation.people) if one.role and one.email}
    return len(people)


def _invite_representatives(run: ImportRun, plan: Plan) -> bool:
    """Invite the people of the members that were created just now. Return whether nobody was refused."""
    codes = {creation.code for creation in plan.created}
    chosen = {one.id: "" for one in list_invitees(today_here()) if one.code in codes and one.person.email}
    appointments, refusals = invite_people(actor(), chosen, document=name_list_as_document(run.file_name))
    flash_invited(appointments, refusals)
    return not refusals
