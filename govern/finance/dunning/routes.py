"""URLs of reminders: preview and sending, history, terms and texts, what holds for one member."""

from typing import Any

from flask import Blueprint, make_response, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.finance.banking.actions.quiet import confirm_quiet
from govern.finance.dues.queries.reductions import sum_waiting
from govern.finance.dues.queries.small_amount import find_small_amount
from govern.finance.dunning import queries
from govern.finance.dunning.actions import terms as terms_actions
from govern.finance.dunning.actions.sending import ask_sending, note_posted
from govern.finance.dunning.forms import HoldForm, OverrideForm, TermsForm, TextForm
from govern.finance.dunning.models import DunningHold, DunningNotice
from govern.finance.dunning.rules.access import may_read_reminders, may_remind
from govern.finance.dunning.rules.texts import PLACEHOLDERS, default_text
from govern.finance.invoices.queries.papers import party_of, sender_on
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel import clock
from govern.people.members.queries.register import Card, get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, date_value, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.pdf import Document, render_document, render_print

bp = Blueprint("dunning", __name__, url_prefix="/reminders")
LETTER = "dunning/documents/letter.html"


@bp.get("/")
@allow(may_read_reminders)
def index() -> Response:
    cluster = current_user.cluster
    today = clock.today(cluster.zone)
    found = queries.preview(today, cluster.currency)
    return page(
        "dunning/index.html",
        found=found,
        waiting=sum_waiting(),
        contacts=contacts_of([one.case.member_id for one in found.due], today),
        today=today,
        currency=cluster.currency,
        reminds=may_remind(actor()),
    )


@bp.post("/send")
@allow(may_remind)
def send() -> Response:
    form = PlainForm()
    to_untold = "untold" in request.form
    if submitted(form, lambda: ask_sending(actor(), to_untold=to_untold), _("The reminders are being sent.")):
        return redirect(url_for("dunning.sent"), code=303)
    flash_message(str(form.form_errors[0]) if form.form_errors else _("Nothing was sent."), kind="warn")
    return redirect(url_for("dunning.index"), code=303)


@bp.post("/quiet")
@allow(may_remind)
def quiet() -> Response:
    run_and_flash(lambda: confirm_quiet(actor(), request.form.get("account", "")), _("Saved."))
    return redirect(url_for("dunning.index"), code=303)


@bp.get("/sent")
@allow(may_read_reminders)
def sent() -> Response:
    letters = queries.list_letters(today_here())
    reminds = may_remind(actor())
    return page(
        "dunning/sent.html", rows=queries.list_notices(), runs=queries.list_runs(), letters=letters, reminds=reminds
    )


@bp.get("/notices/<int:notice_id>")
@allow(may_read_reminders, notice=queries.get_notice)
def notice(notice: DunningNotice) -> Response:
    posted = queries.find_letter(notice.id)
    reminds = may_remind(actor())
    return page("dunning/notice.html", notice=notice, card=get_card(notice.member_id), posted=posted, reminds=reminds)


def _letter(notice: DunningNotice) -> dict[str, Any]:
    """The text as it was sent, to the address of that day (of today for reminders older than letters)."""
    party = party_of(notice.member_id) if not notice.address else None
    address = notice.address.splitlines() if party is None else [party.name, *party.address.splitlines(), party.country]
    paragraphs = [part.splitlines() for part in notice.body.split("\n\n") if part.strip()]
    return {"letter": notice, "sender": sender_on(notice.sent_on), "address": address, "paragraphs": paragraphs}


@bp.get("/notices/<int:notice_id>/letter")
@allow(may_read_reminders, notice=queries.get_notice)
def letter(notice: DunningNotice) -> Response:
    instead = url_for("dunning.print_letter", notice_id=notice.id)
    html = render_document(LETTER, language=notice.language, **_letter(notice))
    return send_pdf(Document(html), f"reminder-{notice.id}", instead)


@bp.get("/notices/<int:notice_id>/print")
@allow(may_read_reminders, notice=queries.get_notice)
def print_letter(notice: DunningNotice) -> Response:
    return make_response(render_print(LETTER, language=notice.language, notice=why_no_pdf(), **_letter(notice)))


@bp.post("/notices/<int:notice_id>/posted")
@allow(may_remind, notice=queries.get_notice)
def post_letter(notice: DunningNotice) -> Response:
    run_and_flash(lambda: note_posted(actor(), notice, on=today_here()), _("Saved."))
    return redirect(url_for("dunning.sent"), code=303)


def _terms(terms: TermsForm, text: TextForm, shown: TermsForm | TextForm) -> Response:
    defaults = [tuple(map(str, default_text(level))) for level in (1, 2, 3)]
    return page(
        "dunning/terms.html",
        form=shown,
        terms=terms,
        text=text,
        texts=queries.list_texts(),
        defaults=defaults,
        places=PLACEHOLDERS,
        small_minor=find_small_amount(today_here()),
        tolerance_minor=queries.get_terms(today_here()).tolerance_minor,
        currency=get_cluster().currency,
    )


def _terms_in_force() -> TermsForm:
    form = TermsForm(formdata=None).show(queries.get_terms(today_here()), get_cluster().currency)
    return form.guard(form)


@bp.route("/terms", methods=["GET", "POST"])
@allow(may_remind)
def terms() -> Response:
    """Set levels, fees and what stops reminders; the texts stand beside them."""
    form = TermsForm().guard(_terms_in_force()) if request.method == "POST" else _terms_in_force()
    if submitted(form, lambda: terms_actions.set_terms(actor(), form.read(get_cluster().currency)), _("Saved.")):
        return redirect(url_for("dunning.terms"), code=303)
    return _terms(form, TextForm(formdata=None), form)


@bp.post("/texts")
@allow(may_remind)
def set_text() -> Response:
    form = TextForm()
    if submitted(form, lambda: _set_text(form), _("Saved.")):
        return redirect(url_for("dunning.terms"), code=303)
    return _terms(_terms_in_force(), form, form)


def _set_text(form: TextForm) -> None:
    subject = text_value(form.subject)
    body = str(form.body.data or "")
    terms_actions.set_text(
        actor(), level=form.level.data or 1, language=text_value(form.language), subject=subject, body=body
    )


def _member(card: Card, override: OverrideForm, hold: HoldForm, shown: OverrideForm | HoldForm) -> Response:
    member_id = card.member.id
    return page(
        "dunning/member.html",
        form=shown,
        override=override,
        hold=hold,
        card=card,
        holds=queries.list_holds(member_id),
        rows=queries.list_notices(member_id),
        today=today_here(),
        reminds=may_remind(actor()),
    )


def _override_of(member_id: int) -> OverrideForm:
    form = OverrideForm(formdata=None, obj=queries.find_override(member_id))
    return form.guard(form)


@bp.get("/members/<int:member_id>")
@allow(may_read_reminders, member=get_card)
def member(member: Card) -> Response:
    """What was sent to one member, what stops it, and what holds instead."""
    form = _override_of(member.member.id)
    return _member(member, form, HoldForm(formdata=None), form)


@bp.post("/members/<int:member_id>/override")
@allow(may_remind, member=get_card)
def set_override(member: Card) -> Response:
    form = OverrideForm().guard(_override_of(member.member.id))

    def act() -> None:
        extra = form.extra_days.data or 0
        language = text_value(form.language)
        terms_actions.set_override(actor(), member.member, extra_days=extra, language=language, no_fee=form.no_fee.data)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("dunning.member", member_id=member.member.id), code=303)
    return _member(member, form, HoldForm(formdata=None), form)


@bp.post("/members/<int:member_id>/hold")
@allow(may_remind, member=get_card)
def hold(member: Card) -> Response:
    form = HoldForm()

    def act() -> None:
        until = date_value(form.until_on)
        reason = text_value(form.reason)
        terms_actions.pause_reminders(actor(), member.member, until_on=until, reason=reason, today=today_here())

    if submitted(form, act, _("Reminders have been paused until the date you chose.")):
        return redirect(url_for("dunning.member", member_id=member.member.id), code=303)
    return _member(member, _override_of(member.member.id), form, form)


@bp.post("/holds/<int:hold_id>/lift")
@allow(may_remind, hold=queries.get_hold)
def lift(hold: DunningHold) -> Response:
    run_and_flash(lambda: terms_actions.end_pause(actor(), hold), _("Reminders have been resumed."))
    return redirect(url_for("dunning.member", member_id=hold.member_id), code=303)
