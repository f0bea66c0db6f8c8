"""Lead to a new member's first bills on the year's page. Only earlier releases post here."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug import Response

from govern.finance.dues.actions.invoicing import charge_joiner
from govern.finance.dues.queries.joiners import first_year_of
from govern.finance.dues.queries.years import get_year
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.sending import say_sent
from govern.finance.dues.routes.years import issue_form, prepare_issue, year_page
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.invoices.models import Invoice
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message


@bp.route("/joiners/<int:member_id>", methods=["GET", "POST"])
@allow(may_manage_dues, member=get_member)
def joiner(member: Member) -> Response:
    year = first_year_of(member.joined_on, today_here())
    if request.method != "POST":
        return redirect(url_for("dues.year", year_id=year), code=303)
    form = issue_form()

    def act() -> list[Invoice]:
        prepare_issue(form)
        # With this key, a form that is sent twice issues the invoices once.
        key = form.key("joiner", actor().user_id, member.id)
        seen = request.form.get("seen", "")
        return charge_joiner(actor(), member, issued_on=date_value(form.issued_on), key=key, seen=seen)

    invoices = attempt(form, act) if form.validate_on_submit() else None
    if invoices is None:
        return year_page(get_year(year), form)
    if invoices:
        say_sent(invoices)
    else:
        flash_message(_("There is nothing to pay."))
    return redirect(url_for("members.show", member_id=member.id) + "#dues", code=303)
