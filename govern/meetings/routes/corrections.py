"""Corrections: asked for by people of the body, answered by the secretariat."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.meetings.actions import corrections
from govern.meetings.forms import YES, AnswerForm, CorrectionForm, ListAnswerForm
from govern.meetings.queries.sheets import (
    CorrectionCase,
    MeetingDetail,
    get_correction_case,
    get_sheet,
    list_attendance,
    list_item_lines,
)
from govern.meetings.routes import bp
from govern.meetings.routes.minutes import show_minutes
from govern.meetings.rules.access import may_ask_correction, may_manage
from govern.meetings.rules.minutes import CHANGED_SINCE, text_mark
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, prefilled, submitted
from govern.web.pages import page


@bp.post("/<int:meeting_id>/corrections")
@allow(may_ask_correction, meeting=get_sheet)
def ask_correction(meeting: MeetingDetail) -> Response | Redirect:
    """Ask for a correction to the circulated minutes."""
    lines = list_item_lines(actor(), meeting.id)
    form, items = CorrectionForm(), {line.item.id: line.item for line in lines if not line.hidden}
    form.offer([(item.id, item.title) for item in items.values()])
    if form.validate_on_submit():
        item = items.get(form.item.data)
        attempt(
            form, lambda: corrections.ask_correction(actor(), meeting.meeting, text=form.text.data or "", item=item)
        )
    if form.errors:
        return show_minutes(meeting, form)
    flash_message(_("Your correction was sent to the secretariat. You will find the answer on this page."))
    return redirect(url_for(".minutes", meeting_id=meeting.id, _anchor="corrections"), code=303)


@bp.route("/corrections/<int:correction_id>/answer", methods=["GET", "POST"])
@allow(may_manage, correction=get_correction_case)
def answer_correction(correction: CorrectionCase) -> Response | Redirect:
    """Take the correction over, or refuse it with the reason."""
    form = _answer_form(correction)

    def act() -> None:
        corrections.answer_correction(
            actor(),
            correction.correction,
            accepted=form.accepted.data == YES,
            answer=form.answer.data or "",
            new_text=form.new_text.data or "",
            written_on=form.written_on.data or "",
            change=form.change if isinstance(form, ListAnswerForm) else None,
        )

    if submitted(form, act, _("The correction is answered. The person who asked gets an e-mail.")):
        return redirect(url_for(".minutes", meeting_id=correction.sheet.id, _anchor="corrections"), code=303)
    return _show_answer(correction, form)


def _answer_form(case: CorrectionCase) -> AnswerForm:
    if case.item is not None:
        text = case.item.minute
        return prefilled(AnswerForm, new_text=text, written_on=text_mark(text))
    form = ListAnswerForm()
    form.offer(list_attendance(case.sheet.id))
    return form


def _show_answer(case: CorrectionCase, form: AnswerForm) -> Response:
    """A refused answer stands beside the present text, and may now replace that one."""
    if case.item is not None and form.written_on.data != text_mark(case.item.minute):
        form.written_on.data = text_mark(case.item.minute)
        form.form_errors = [*(told for told in form.form_errors if told != CHANGED_SINCE), CHANGED_SINCE]
    return page("meetings/answer.html", form=form, case=case, meeting=case.sheet)
