"""Tell the members with unpaid bills that the cluster's bank account has changed."""

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.queries.new_account import list_untold
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.queries.papers import parties_of, sender_on
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, flash_message
from govern.web.pages import page


@bp.route("/billing/tell", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_account() -> Response:
    """Offer to send the unpaid bills again. The email of a bill corrects the account on its paper."""
    today = today_here()
    invoices = list_untold(today)
    parties = parties_of(invoices)
    form = PlainForm()
    if not form.validate_on_submit():
        return page("dues/new_account.html", form=form, invoices=invoices, parties=parties, sender=sender_on(today))
    sendings = send_invoices(actor(), invoices, on=today) if invoices else []
    by_post = [parties[sending.invoice_id].name for sending in sendings if not sending.sent_to]
    reached = len(sendings) - len(by_post)
    flash_message(ngettext("%(num)s invoice is on its way.", "%(num)s invoices are on their way.", reached))
    if by_post:
        flash_message(_("No email address: %(names)s", names=", ".join(by_post)), kind="warn")
    return redirect(url_for("dues.index"), code=303)
