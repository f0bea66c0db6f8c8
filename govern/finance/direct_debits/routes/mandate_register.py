"""The list of mandates, and recording, renaming and ending one."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.direct_debits.actions import mandates as mandates_actions
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.forms import BicForm, LastCollectionForm, MandateForm
from govern.finance.direct_debits.models import Mandate
from govern.finance.direct_debits.queries.mandates import get_mandate, list_mandates
from govern.finance.direct_debits.routes.blueprint import bp
from govern.finance.direct_debits.rules.mandates import MANDATE, Scheme
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.forms.books import ReasonForm
from govern.people.members.queries.register import get_card, list_names
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import (
    PlainForm,
    accepted,
    attempt,
    date_value,
    editing,
    flash_message,
    prefilled,
    submitted,
    text_value,
)
from govern.web.pages import page


@bp.get("/mandates")
@allow(may_read_ledger)
def mandates() -> Response:
    rows = list_mandates(today_here())
    manages = may_manage_dues(actor())
    creditor_iban = sender_on(today_here()).iban
    return page(
        "direct_debits/mandates.html", rows=rows, manages=manages, taken=MANDATE.fullmatch, creditor_iban=creditor_iban
    )


@bp.route("/mandates/new", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_mandate() -> Response:
    form = prefilled(MandateForm, member=request.args.get("member", ""))

    def act() -> Mandate:
        return add_mandate(
            actor(),
            get_payer(text_value(form.member)),
            scheme=Scheme(form.scheme.data),
            iban=text_value(form.iban),
            bic=text_value(form.bic),
            holder=text_value(form.holder),
            signed_on=date_value(form.signed_on),
            reference=text_value(form.reference),
            one_off=bool(form.one_off.data),
            collected_before_on=form.collected_before_on.data,
        )

    if form.validate_on_submit() and (made := attempt(form, act)):
        flash_message(_("Mandate %(reference)s has been recorded.", reference=made.reference))
        return redirect(url_for("direct_debits.mandates"), code=303)
    return page("direct_debits/new_mandate.html", form=form, members=list_names())


@bp.route("/mandates/<int:mandate_id>/end", methods=["GET", "POST"])
@allow(may_manage_dues, mandate=get_mandate)
def end_mandate(mandate: Mandate) -> Response:
    form = prefilled(ReasonForm, on=today_here())
    if submitted(
        form,
        lambda: mandates_actions.end_mandate(actor(), mandate, on=date_value(form.on), reason=text_value(form.reason)),
        _("Direct debit mandate ended"),
    ):
        return redirect(url_for("direct_debits.mandates"), code=303)
    return page("direct_debits/end_mandate.html", form=form, mandate=mandate, card=get_card(mandate.member_id))


@bp.route("/mandates/<int:mandate_id>/last-collection", methods=["GET", "POST"])
@allow(may_manage_dues, mandate=get_mandate)
def last_collection(mandate: Mandate) -> Response:
    """Say when an older mandate was last collected with, so that its 36 months run from that day."""
    form = editing(LastCollectionForm, obj=mandate)

    def act() -> None:
        mandates_actions.note_last_collection(actor(), mandate, form.collected_before_on.data)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("direct_debits.mandates"), code=303)
    return page("direct_debits/last_collection.html", form=form, mandate=mandate)


@bp.route("/mandates/<int:mandate_id>/bic", methods=["GET", "POST"])
@allow(may_manage_dues, mandate=get_mandate)
def add_bic(mandate: Mandate) -> Response:
    form = editing(BicForm, obj=mandate)
    if submitted(form, lambda: mandates_actions.add_bic(actor(), mandate, text_value(form.bic)), _("Saved.")):
        return redirect(url_for("direct_debits.mandates"), code=303)
    return page("direct_debits/bic.html", form=form, mandate=mandate)


@bp.post("/mandates/<int:mandate_id>/reference")
@allow(may_manage_dues, mandate=get_mandate)
def renew_reference(mandate: Mandate) -> Response:
    """Replace a reference that banks would refuse."""
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: mandates_actions.renew_reference(actor(), mandate)):
        flash_message(_("The new mandate reference is %(text)s.", text=mandate.reference))
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("direct_debits.mandates"), code=303)
