"""The importer of past payments. Its rules and records are those of ``finance.banking``."""

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import override

from flask import redirect, url_for
from werkzeug.wrappers import Response

from govern.finance.banking.actions import past as actions
from govern.finance.banking.models import PastImport
from govern.finance.banking.queries.past import get_past_import, list_past_imports, plan_for, sum_recovered
from govern.finance.banking.rules.access import may_manage_bank
from govern.finance.banking.rules.past import HEADINGS, Refusal, understood
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext, unpacked
from govern.moving_in.forms import ImportForm, PaymentsForm
from govern.moving_in.importers.base import Importer, Preview, count_only, list_filled
from govern.moving_in.rules.plans import KNOWN, Line
from govern.moving_in.rules.remarks import Remark
from govern.moving_in.rules.rows import Column, Holds
from govern.people.members.queries.register import list_names
from govern.services.cluster.queries import get_cluster, today_here, written_here
from govern.tables.headings import columns_by
from govern.tables.sheet import Sheet, read_sheet
from govern.web.access import actor
from govern.web.forms import flash_message

COLUMNS = (
    Column("member", _("Member"), required=True, hint=_("Its code or name. An invoice number is enough instead.")),
    Column(
        "invoice",
        _("Invoice number"),
        hint=_(
            "A payment that quotes one unpaid invoice goes towards that invoice. "
            "Other payments go towards the oldest invoice first."
        ),
    ),
    Column("date", _("Date"), Holds.DAY, required=True),
    Column("amount", _("Amount"), Holds.AMOUNT, required=True),
    Column("currency", _("Currency")),
    Column("reference", _("Reference")),
)


class PaymentImporter(Importer[PastImport]):
    key = "payments"
    title = _("Past payments")
    lead = _(
        "It is safe to import a table again, as nothing will be recorded twice. "
        "Two identical rows in the same table are treated as two payments."
    )
    columns = COLUMNS
    may_import = staticmethod(may_manage_bank)
    list_page = "banking.index"
    form = PaymentsForm

    @override
    def get_run(self, run_id: int) -> PastImport:
        return get_past_import(run_id)

    @override
    def list_runs(self) -> Sequence[PastImport]:
        return list_past_imports()

    @override
    def upload(self, file_name: str, content: bytes) -> PastImport:
        return actions.upload_past(actor(), file_name=file_name, content=content)

    @override
    def read_table(self, content: bytes, given: Mapping[str, str]) -> Sheet:
        return read_sheet(content, understood, written_here(given))

    @override
    def find_columns(self, run: PastImport, sheet: Sheet) -> Mapping[int, str]:
        return columns_by(sheet.headers, HEADINGS, run.given)

    @override
    def map_columns(self, run: PastImport, given: Mapping[str, str], layout_name: str) -> None:
        actions.map_past(actor(), run, given, name=layout_name)

    @override
    def preview(self, run: PastImport, sheet: Sheet, form: ImportForm) -> Preview:
        plan = plan_for(sheet, run.given, today=today_here())
        taken = self.find_columns(run, sheet)
        places = {key: place for place, key in taken.items()}
        payer_place = places["member"] if "member" in places else places["invoice"]
        payers = {number: str(cells[payer_place]) for number, cells in sheet.rows}
        names = {member.id: member.name for member in list_names()}
        currency = get_cluster().currency
        lines = []
        for past in plan.created:
            values = {
                "member": names[past.member_id],
                "date": past.received_on,
                "amount": Money(past.amount_minor, currency),
                "reference": past.reference,
            }
            lines.append(Line(past.row, values, past.member))
        notes = [_("Total: %(amount)s", amount=Money(sum(past.amount_minor for past in plan.created), currency))]
        if plan.unchanged:
            notes.append(_("%(label)s: %(text)s", label=KNOWN, text=plan.unchanged))
        return Preview(
            count=len(lines),
            button=ngettext("Record %(num)s payment", "Record %(num)s payments", len(lines)),
            faults=_as_remarks(plan.refused, payers),
            ignored=list_filled(sheet, [heading for place, heading in enumerate(sheet.headers) if place not in taken]),
            left_out=_as_remarks(plan.left_out, payers),
            notes=notes,
            lines=lines,
        )

    @override
    def import_rows(self, run: PastImport, form: ImportForm) -> Response:
        try:
            actions.record_past(
                actor(), run, today=today_here(), into=form.account.data, skip_refused=form.skip_faulty.data
            )
        except InputError as refused:
            raise count_only(refused) from None
        flash_message(ngettext("%(num)s payment recorded.", "%(num)s payments recorded.", run.payments))
        if recovered := sum_recovered(run):
            amount = Money(recovered, get_cluster().currency)
            text = _("Of the total, %(amount)s has gone towards debts that had been written off.", amount=amount)
            flash_message(text, kind="info")
        return redirect(url_for("moving_in.show", upload_id=self.key_of(run)), code=303)

    @override
    def cancel(self, run: PastImport) -> None:
        actions.discard_past(actor(), run)

    @override
    def undo(self, run: PastImport) -> None:
        actions.undo_past(actor(), run)

    @override
    def describe_undo(self, run: PastImport) -> list[str]:
        return [
            ngettext("%(num)s payment will be reversed.", "%(num)s payments will be reversed.", run.payments),
            _("The amounts covered by these payments will become outstanding again."),
            _(
                "Members will not get an email about this, even if their voting rights are suspended as a result. "
                "Import the corrected table straight away."
            ),
        ]

    @override
    def list_skipped(self, run: PastImport) -> list[Remark]:
        return [Remark(*stored) for stored in unpacked(json.loads(run.refused_rows))]


def _as_remarks(refusals: Iterable[Refusal], payers: Mapping[int, str]) -> list[Remark]:
    return [Remark(one["row"], one["field"], one["why"], payers.get(one["row"], "")) for one in refusals]
