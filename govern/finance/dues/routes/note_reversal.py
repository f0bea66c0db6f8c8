"""Reverse a credit note."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.forms.payments import UndoForm
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.sending import remind_of_accountant
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.rules.claims import NOTES
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page


@bp.route("/invoices/<int:invoice_id>/cancel", methods=["GET", "POST"])
@allow(may_manage_dues, invoice=get_invoice)
def cancel(invoice: Invoice) -> Response:
    """Answer a credit note for a part with a debit note."""
    if invoice.kind not in NOTES:
        # A bill is lowered only under "Reduce", which asks a second person.
        raise NotFoundError
    form = prefilled(UndoForm, on=today_here())

    def act() -> Invoice:
        # With this key, a form that is sent twice issues one note.
        key = form.key("credit note", actor().user_id, invoice.id)
        return cancel_invoice(actor(), invoice, reason=text_value(form.reason), on=date_value(form.on), key=key)

    if form.validate_on_submit() and (debit_note := attempt(form, act)):
        flash_message(_("%(name)s has been issued.", name=debit_note.document_name))
        remind_of_accountant([debit_note])
        return redirect(url_for("dues.invoice", invoice_id=debit_note.corrects_id), code=303)
    effect = Forecast([invoice.member_id], today_here()).of_debit_note(invoice)
    return page("dues/reverse_note.html", form=form, note=invoice, effect=effect)
