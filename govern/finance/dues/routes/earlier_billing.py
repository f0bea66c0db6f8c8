"""The page that says who was invoiced for a year before Govern."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions.earlier_billing import set_billed_earlier
from govern.finance.dues.forms.earlier_billing import EarlierBillingForm
from govern.finance.dues.queries.payers import list_assessable
from govern.finance.dues.queries.tariffs import engine_of
from govern.finance.dues.queries.unbilled import list_earlier_billing
from govern.finance.dues.queries.years import FiscalYear
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.years import get_fiscal_year
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.earlier_billing import list_resuming_days, propose_resuming_day
from govern.finance.invoices.queries.invoices import list_billed
from govern.services.cluster.queries import get_set_up_day, today_here
from govern.web.access import actor, allow
from govern.web.forms import editing, submitted
from govern.web.pages import page


@bp.route("/years/<int:year_id>/before-govern", methods=["GET", "POST"])
@allow(may_manage_dues, year=get_fiscal_year)
def earlier_billing(year: FiscalYear) -> Response:
    billed_here = list_billed(year.year)
    payers = [payer for payer in list_assessable(year.year) if payer.member_id not in billed_here]
    # Whoever comes here first has said that the year was invoiced, and only unticks the exceptions.
    set_up_on = get_set_up_day()
    old_members = {payer.member_id for payer in payers if not payer.joined_on or payer.joined_on < set_up_on}
    stored = [earlier for earlier in list_earlier_billing(year.year) if earlier.member_id not in billed_here]
    ticked = {earlier.member_id for earlier in stored} or old_members
    days = list_resuming_days(engine_of(year.tariff), year.year) if year.tariff else []
    resumes_on = None
    if stored:
        resumes_on = stored[0].resumes_on
    elif year.tariff:
        resumes_on = propose_resuming_day(engine_of(year.tariff), year.year, today_here())
    form = editing(EarlierBillingForm, members=sorted(ticked), resumes_on=str(resumes_on or ""))
    form.offer(payers)
    form.offer_days(days)

    def save() -> None:
        set_billed_earlier(actor(), year.year, set(form.members.data or ()), form.read_day())

    if submitted(form, save, _("Saved.")):
        return redirect(url_for("dues.year", year_id=year.year), code=303)
    return page("dues/earlier_billing.html", form=form, year=year.year, asks_day=bool(days))
