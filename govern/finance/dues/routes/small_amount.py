"""The page of the small amount, and the second person's answer."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions import small_amount as actions
from govern.finance.dues.forms.small_amount import MEANING, SmallAmountForm
from govern.finance.dues.queries.small_amount import find_requested_amount, find_small_amount, get_small_amount
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.rules.declarations import may_approve_relief
from govern.finance.dues.rules.small_amount import usual_small_amount
from govern.finance.dues.second_person import describe_small_amount
from govern.kernel.currency import Money
from govern.people.accounts.routes.stand_in import Question
from govern.second_person import describe_ending
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.rules.shape import Fact
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.forms import prefilled, run_and_flash, submitted, text_value
from govern.web.pages import page


@bp.route("/small-amount", methods=["GET", "POST"])
@allow(may_approve_relief)
def small_amount() -> Response:
    currency = get_cluster().currency
    in_force = find_small_amount(today_here())
    form = prefilled(SmallAmountForm, amount=amount_for_form(in_force or usual_small_amount(currency), currency))

    def act() -> None:
        actions.ask_small_amount(actor(), minor_typed(text_value(form.amount), currency))

    if submitted(form, act, _("A second person must now approve this.")):
        return _back()
    requested = find_requested_amount()
    asked = describe_small_amount(requested) if requested else None
    return page("dues/small_amount.html", form=form, in_force=in_force, asked=asked, currency=currency)


@bp.post("/small-amount/agree")
@allow(may_approve_relief)
def agree_small_amount() -> Response:
    run_and_flash(lambda: actions.agree_small_amount(actor(), _shown_request()), _("Saved."))
    return _back()


@bp.post("/small-amount/refuse")
@allow(may_approve_relief)
def refuse_small_amount() -> Response:
    requested = find_requested_amount()
    ending = describe_ending(actor(), requested.asked_by_id if requested else None)
    run_and_flash(lambda: actions.refuse_small_amount(actor(), _shown_request()), ending)
    return _back()


def _shown_request() -> int:
    return request.form.get("request", 0, type=int)


def _back() -> Response:
    return redirect(url_for("dues.small_amount"), code=303)


def ask_about_small_amount(small_id: int) -> Question:
    """Put the request to a stand-in."""
    amount = Money(get_small_amount(small_id).amount_minor, get_cluster().currency)
    return Question(
        _("Approve"),
        agree=lambda actor: actions.agree_small_amount(actor, small_id),
        refuse=lambda actor: actions.refuse_small_amount(actor, small_id),
        facts=[Fact(_("Write-off limit"), amount)],
        notes=[str(MEANING)],
    )
