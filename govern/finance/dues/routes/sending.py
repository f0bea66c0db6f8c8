"""Invoices that were issued and have not reached their members."""

from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug import Response

from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.queries.unsent import count_mailed, list_undelivered
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.actions.sending import note_posted
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.accountant import list_outdated_numbers
from govern.finance.invoices.queries.invoices import list_live
from govern.finance.invoices.queries.payers import contacts_of
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, flash_message
from govern.web.pages import page

MOST_LISTED = 200


@bp.get("/unsent")
@allow(may_manage_dues)
def unsent() -> Response:
    rows = list_undelivered(today_here())[:MOST_LISTED]
    contacts = contacts_of({row.Invoice.member_id for row in rows}, today_here())
    return page("dues/unsent.html", rows=rows, contacts=contacts)


@bp.post("/invoices/send")
@allow(may_manage_dues)
def send_chosen() -> Response:
    """Mail the invoices that were ticked in a list, or note that they went by post."""
    invoices = list_live(set(request.form.getlist("invoice", type=int)))
    if not PlainForm().validate_on_submit() or not invoices:
        flash_message(_("Select the invoices first."), kind="warn")
    elif request.form.get("do") == "posted":
        note_posted(actor(), invoices)
        flash_message(_("Saved."))
    else:
        send_invoices(actor(), invoices, on=today_here())
        say_sent(invoices)
    return redirect(url_for("dues.index"), code=303)


def say_sent(invoices: Sequence[Invoice]) -> None:
    """Say how many of these have just been mailed, and lead to those that have to be printed."""
    mailed = count_mailed(invoices)
    if mailed:
        flash_message(ngettext("%(num)s invoice is on its way.", "%(num)s invoices are on their way.", mailed))
    if unreached := len(invoices) - mailed:
        flash_message(
            ngettext(
                "%(num)s invoice cannot be emailed, because the member has no email address.",
                "%(num)s invoices cannot be emailed, because there is no email address to send them to.",
                unreached,
            ),
            kind="warn",
            href=url_for("dues.unsent"),
            href_text=_("Invoices to print and post"),
        )


def remind_of_accountant(results: Sequence[Invoice]) -> None:
    if numbers := list_outdated_numbers(results):
        flash_message(
            _("Tell your accountant, who may need to correct these documents: %(numbers)s", numbers=", ".join(numbers)),
            kind="warn",
        )
