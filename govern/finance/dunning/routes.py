"""URLs of reminders: preview and sending, history, terms and texts, what holds for one member."""

from flask import Blueprint, make_response, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.finance.dunning import actions, handlers, queries, rules
from govern.finance.dunning.forms import HoldForm, OverrideForm, TermsForm, TextForm
from govern.finance.dunning.models import DunningHold, DunningNotice
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel import clock
from govern.people.members.queries.register import Card, get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page

bp = Blueprint("dunning", __name__, url_prefix="/reminders")


@bp.get("/")
@allow(rules.may_read_reminders)
def index() -> Response:
    cluster = current_user.cluster
    today = clock.today(cluster.zone)
    found = queries.preview(today, cluster.currency)
    return page(
        "dunning/index.html",
        found=found,
        contacts=contacts_of([one.case.member_id for one in found.due], today),
        today=today,
        currency=cluster.currency,
        reminds=rules.may_remind(actor()),
    )


@bp.post("/send")
@allow(rules.may_remind)
def send() -> Response:
    form = PlainForm()
    if form.validate_on_submit() and attempt(form, lambda: actions.ask_sending(actor())):
        flash_message(_("The reminders are being sent."))
        return redirect(url_for("dunning.sent"), code=303)
    flash_message(str(form.form_errors[0]) if form.form_errors else _("Nothing was sent."), kind="warn")
    return redirect(url_for("dunning.index"), code=303)


@bp.get("/sent")
@allow(rules.may_read_reminders)
def sent() -> Response:
    letters, reminds = queries.list_letters(), rules.may_remind(actor())
    return page(
        "dunning/sent.html", rows=queries.list_notices(), runs=queries.list_runs(), letters=letters, reminds=reminds
    )


@bp.get("/notices/<int:notice_id>")
@allow(rules.may_read_reminders, notice=queries.get_notice)
def notice(notice: DunningNotice) -> Response:
    posted, reminds = queries.find_letter(notice.id), rules.may_remind(actor())
    return page("dunning/notice.html", notice=notice, card=get_card(notice.member_id), posted=posted, reminds=reminds)


@bp.get("/notices/<int:notice_id>/letter")
@allow(rules.may_read_reminders, notice=queries.get_notice)
def letter(notice: DunningNotice) -> Response:
    instead = url_for("dunning.print_letter", notice_id=notice.id)
    return send_pdf(handlers.letter_document(notice), f"reminder-{notice.id}", instead)


@bp.get("/notices/<int:notice_id>/print")
@allow(rules.may_read_reminders, notice=queries.get_notice)
def print_letter(notice: DunningNotice) -> Response:
    return make_response(handlers.letter_print(notice, why_no_pdf()))


@bp.post("/notices/<int:notice_id>/posted")
@allow(rules.may_remind, notice=queries.get_notice)
def post_letter(notice: DunningNotice) -> Response:
    run_and_flash(lambda: actions.note_posted(actor(), notice, on=today_here()), _("Saved."))
    return redirect(url_for("dunning.sent"), code=303)


def _terms(terms: TermsForm, text: TextForm, shown: TermsForm | TextForm) -> Response:
    defaults = [tuple(map(str, rules.default_text(level))) for level in (1, 2, 3)]
    return page(
        "dunning/terms.html",
        form=shown,
        terms=terms,
        text=text,
        texts=queries.list_texts(),
        defaults=defaults,
        places=rules.PLACEHOLDERS,
        currency=get_cluster().currency,
    )


def _terms_in_force() -> TermsForm:
    cluster = get_cluster()
    form = TermsForm(formdata=None).show(queries.get_terms(clock.today(cluster.zone)), cluster.currency)
    return form.guard(form)


@bp.route("/terms", methods=["GET", "POST"])
@allow(rules.may_remind)
def terms() -> Response:
    """Set levels, fees and what stops reminders; the texts stand beside them."""
    form = TermsForm().guard(_terms_in_force()) if request.method == "POST" else _terms_in_force()
    if submitted(form, lambda: actions.set_terms(actor(), form.read(get_cluster().currency)), _("Saved.")):
        return redirect(url_for("dunning.terms"), code=303)
    return _terms(form, TextForm(formdata=None), form)


@bp.post("/texts")
@allow(rules.may_remind)
def set_text() -> Response:
    form = TextForm()
    if submitted(form, lambda: _set_text(form), _("Saved.")):
        return redirect(url_for("dunning.terms"), code=303)
    return _terms(_terms_in_force(), form, form)


def _set_text(form: TextForm) -> None:
    subject, body = text_value(form.subject), str(form.body.data or "")
    actions.set_text(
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
        reminds=rules.may_remind(actor()),
    )


def _override_of(member_id: int) -> OverrideForm:
    form, found = OverrideForm(formdata=None), queries.find_override(member_id)
    if found is not None:
        form.extra_days.data, form.language.data, form.no_fee.data = found.extra_days, found.language, found.no_fee
    return form.guard(form)


@bp.get("/members/<int:member_id>")
@allow(rules.may_read_reminders, member=get_card)
def member(member: Card) -> Response:
    """What was sent to one member, what stops it, and what holds instead."""
    form = _override_of(member.member.id)
    return _member(member, form, HoldForm(formdata=None), form)


@bp.post("/members/<int:member_id>/override")
@allow(rules.may_remind, member=get_card)
def set_override(member: Card) -> Response:
    form, key = OverrideForm().guard(_override_of(member.member.id)), member.member.id
    if submitted(form, lambda: _set_override(member, form), _("Saved.")):
        return redirect(url_for("dunning.member", member_id=key), code=303)
    return _member(get_card(key), form, HoldForm(formdata=None), form)


def _set_override(card: Card, form: OverrideForm) -> None:
    extra, no_fee = form.extra_days.data or 0, bool(form.no_fee.data)
    actions.set_override(actor(), card.member, extra_days=extra, language=text_value(form.language), no_fee=no_fee)


@bp.post("/members/<int:member_id>/hold")
@allow(rules.may_remind, member=get_card)
def hold(member: Card) -> Response:
    form, key = HoldForm(), member.member.id
    if form.validate_on_submit() and attempt(form, lambda: _hold(member, form)):
        flash_message(_("Reminders are paused until then."))
        return redirect(url_for("dunning.member", member_id=key), code=303)
    return _member(get_card(key), _override_of(key), form, form)


def _hold(card: Card, form: HoldForm) -> DunningHold:
    today = today_here()
    until = form.until_on.data or today
    return actions.hold(actor(), card.member, until_on=until, reason=text_value(form.reason), today=today)


@bp.post("/holds/<int:hold_id>/lift")
@allow(rules.may_remind, hold=queries.get_hold)
def lift(hold: DunningHold) -> Response:
    key = hold.member_id
    run_and_flash(lambda: actions.lift(actor(), hold), _("Reminders are sent again."))
    return redirect(url_for("dunning.member", member_id=key), code=303)
