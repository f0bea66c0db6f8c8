"""Read, circulate, correct, approve and sign minutes."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import minutes as minutes_actions
from govern.meetings.forms import YES, AddendumForm, AnswerForm, CorrectionForm, ListAnswerForm
from govern.meetings.models import Attendance, Correction, Meeting
from govern.meetings.queries.attendance import list_left_out, vote_of
from govern.meetings.queries.meetings import (
    ItemLine,
    Minutes,
    VoteLine,
    get_correction,
    get_meeting,
    get_minutes,
    list_attendance,
    list_item_lines,
)
from govern.meetings.queries.minutes import (
    SigningCase,
    count_unanswered,
    find_signatory,
    get_signing,
    list_deciding,
    list_set_aside,
)
from govern.meetings.routes import bp, labels
from govern.meetings.routes.ballots import ballot_of
from govern.meetings.routes.minutes_text import describe_minutes
from govern.meetings.routes.papers import may_upload
from govern.meetings.rules import minutes as minutes_rules
from govern.meetings.rules.access import may_approve, may_ask_correction, may_manage, may_read_minutes
from govern.meetings.rules.competition import sensitive_words
from govern.meetings.rules.lifecycle import CAME, MinutesState
from govern.meetings.rules.minutes import (
    CHANGED_SINCE,
    Doubt,
    Hint,
    Listed,
    Told,
    find_hints,
    last_day_for_corrections,
    may_sign,
    text_mark,
    who_presided,
)
from govern.services.cluster.queries import today_here
from govern.services.documents.queries.signatures import list_signed_files
from govern.services.documents.rules.signatures import is_installed
from govern.tasks import rules as task_rules
from govern.voting.votes.queries.room import list_voters
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, attempt, flash_message, prefilled, submitted
from govern.web.pages import page

# --- Contradictions in minutes, in words: shown to the secretariat before they are circulated.

BEFORE = timedelta(hours=1)


def hints_of(meeting: Meeting, lines: Sequence[ItemLine], people: Sequence[Attendance]) -> list[str]:
    """What does not fit together, each with what to look at."""
    presided = who_presided(people)
    listed = [
        Listed(one.name, vote_of(meeting.body_kind, one), one.presence in CAME, one is presided) for one in people
    ]
    voters = list_voters([each.vote.id for line in lines for each in line.held if _held_there(meeting, each)])
    items = [
        Told(line.item.position, line.item.minute, [task.due_on for task in line.agreed], _roll(line, voters))
        for line in lines
    ]
    unused = [
        _(
            "Item %(item)s: a text by %(who)s is not in the minutes. You find it under “Earlier texts”.",
            item=item,
            who=who,
        )
        for item, who in list_set_aside([line.item for line in lines])
    ]
    return [*(_said(hint) for hint in find_hints(listed, items)), *_spoken_of(lines), *unused]


def _spoken_of(lines: Sequence[ItemLine]) -> list[str]:
    """What competitors may not settle among themselves, unless the item was released for it."""
    found = {line.item.position: sensitive_words(line.item.minute) for line in lines if line.item.released_at is None}
    return [
        _("Item %(item)s mentions: %(words)s. Competitors must decide this alone.", item=item, words=", ".join(words))
        for item, words in found.items()
        if words
    ]


def _held_there(meeting: Meeting, line: VoteLine) -> bool:
    """A vote on the members' own pages while they met. One held in the room has counted who was there itself."""
    vote = line.vote
    if vote.room is not None or vote.opens_at is None:
        return False
    return meeting.starts_at - BEFORE <= vote.opens_at <= (meeting.ended_at or meeting.ends_at)


def _roll(line: ItemLine, voters: Sequence[Row[int, Any, str, bool]]) -> dict[int, tuple[str, bool]]:
    keys = {each.vote.id for each in line.held}
    return {key: (label, took_part) for vote_id, key, label, took_part in voters if vote_id in keys}


def _said(hint: Hint) -> str:
    item: dict[str, object] = {"item": hint.item, "who": hint.who}
    match hint.doubt:
        case Doubt.SILENT:
            return str(_("Item %(item)s: present but did not vote: %(who)s.", **item))
        case Doubt.VOTED_AWAY:
            return str(_("Item %(item)s: %(who)s voted but is recorded as absent.", **item))
        case Doubt.NAMED_AWAY:
            return str(_("Item %(item)s mentions %(who)s, who is recorded as absent.", **item))
        case Doubt.OTHER_DAY:
            day = formats.current().day(date.fromisoformat(hint.who))
            return str(
                _("Item %(item)s mentions %(day)s, but its tasks are due on other days.", item=hint.item, day=day)
            )
        case Doubt.NO_CHAIR:
            return str(_("No chair is recorded. Press the name of the person who chaired the meeting."))


# --- The minutes as they read.


@bp.get("/<int:meeting_id>/minutes")
@allow(may_read_minutes, meeting=get_meeting)
def minutes(meeting: Meeting) -> Response:
    return show_minutes(meeting)


def show_minutes(meeting: Meeting, form: FlaskForm | None = None) -> Response:
    """The minutes' page; ``form``: a correction or an addendum that was refused, so that what was typed stays."""
    window, told = labels.window_of(meeting), document_of(meeting)
    found: Minutes = told["minutes"]
    running = meeting.minutes_state is MinutesState.CIRCULATED and window is not None and not window.over
    asking = form if isinstance(form, CorrectionForm) else CorrectionForm(formdata=None)
    adding = form if isinstance(form, AddendumForm) else AddendumForm(formdata=None)
    readable = [(line.item.id, f"{line.item.position}. {line.title}") for line in found.lines if not line.hidden]
    asking.offer(readable)
    adding.offer(readable)
    return page(
        "meetings/minutes.html",
        form=form,
        items={line.item.id: line.item for line in found.lines},
        hidden_items={line.item.id for line in found.lines if line.hidden},
        words=labels,
        window=window,
        asking=asking if running and may_ask_correction(actor(), meeting) else None,
        adding=adding,
        may_manage=may_manage(actor()),
        may_approve=may_approve(actor(), meeting),
        may_sign=told["signing"] and _may_sign(found),
        has_signatures=_offers_signatures(found),
        **told,
    )


def document_of(meeting: Meeting) -> dict[str, Any]:
    """What the minutes say on their page, to the person who is signed in."""
    told = describe_minutes(get_minutes(actor(), meeting), ballot_of)
    return told | {
        "signing": meeting.minutes_state is MinutesState.APPROVED and meeting.signed_at is None,
        "may_read_tasks": task_rules.reads_of_others(actor()),
    }


def _offers_signatures(found: Minutes) -> bool:
    """Whether the reader has a use for the page of signatures: to add one, or to see those that are there."""
    meeting = found.meeting
    if meeting.approved_at is None or any(line.hidden for line in found.lines):
        return False
    if is_installed() and may_upload(found):
        return True
    return bool(list_signed_files(minutes_rules.MINUTES_DOCUMENT, meeting.id))


def _may_sign(found: Minutes) -> bool:
    """Only for a chair that did not preside do we look whether who did still can."""
    presided = who_presided(found.attendance)
    if presided is not None and presided.user_id == actor().user_id:
        return True
    case = SigningCase(found.meeting, None)
    return may_sign(actor(), case) and find_signatory(found.attendance) is None


# --- Sending the minutes out: what everybody will read, and what in it does not fit together, are shown first.


@bp.route("/<int:meeting_id>/circulate", methods=["GET", "POST"])
@allow(may_manage, meeting=get_meeting)
def circulate(meeting: Meeting) -> Response:
    """Show the minutes as they will go out, and send them to the people of the body."""
    form = FlaskForm()
    if submitted(
        form,
        lambda: minutes_actions.circulate(actor(), meeting),
        _("The minutes are circulated. Corrections are possible for ten days."),
    ):
        return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)
    told = document_of(meeting)
    found = told["minutes"]
    return page(
        "meetings/circulate.html",
        form=form,
        until=last_day_for_corrections(today_here()),
        hints=hints_of(meeting, found.lines, found.attendance) if meeting.minutes_state == MinutesState.DRAFT else [],
        left_out=list_left_out(actor(), meeting.body, today_here()),
        lacking=None if form.errors else _lacking(meeting),
        **told,
    )


def _lacking(meeting: Meeting) -> str:
    try:
        minutes_actions.check_complete(meeting)
    except RuleBrokenError as refused:
        return str(refused)
    return ""


# --- Corrections: asked for by people of the body, answered by the secretariat.


@bp.post("/<int:meeting_id>/corrections")
@allow(may_ask_correction, meeting=get_meeting)
def ask_correction(meeting: Meeting) -> Response:
    lines = list_item_lines(actor(), meeting.id)
    form, items = CorrectionForm(), {line.item.id: line.item for line in lines if not line.hidden}
    form.offer([(item.id, item.title) for item in items.values()])
    if form.validate_on_submit():
        item = items.get(form.item.data)
        attempt(form, lambda: minutes_actions.ask_correction(actor(), meeting, text=form.text.data or "", item=item))
    if form.errors:
        return show_minutes(meeting, form)
    flash_message(_("Your correction was sent to the secretariat. You will find the answer on this page."))
    return redirect(url_for(".minutes", meeting_id=meeting.id, _anchor="corrections"), code=303)


@bp.route("/corrections/<int:correction_id>/answer", methods=["GET", "POST"])
@allow(may_manage, correction=get_correction)
def answer_correction(correction: Correction) -> Response:
    """Take the correction over, or refuse it with the reason."""
    form = _answer_form(correction)

    def act() -> None:
        minutes_actions.answer_correction(
            actor(),
            correction,
            accepted=form.accepted.data == YES,
            answer=form.answer.data or "",
            new_text=form.new_text.data or "",
            written_on=form.written_on.data or "",
            change=form.change if isinstance(form, ListAnswerForm) else None,
        )

    if submitted(form, act, _("The correction is answered. The person who asked gets an e-mail.")):
        return redirect(url_for(".minutes", meeting_id=correction.meeting.id, _anchor="corrections"), code=303)
    return _show_answer(correction, form)


def _answer_form(correction: Correction) -> AnswerForm:
    if correction.item is not None:
        text = correction.item.minute
        return prefilled(AnswerForm, new_text=text, written_on=text_mark(text))
    form = ListAnswerForm()
    form.offer(list_attendance(correction.meeting.id))
    return form


def _show_answer(correction: Correction, form: AnswerForm) -> Response:
    """A refused answer stands beside the present text, and may now replace that one."""
    if correction.item is not None and form.written_on.data != text_mark(correction.item.minute):
        form.written_on.data = text_mark(correction.item.minute)
        form.form_errors = [*(told for told in form.form_errors if told != CHANGED_SINCE), CHANGED_SINCE]
    return page("meetings/answer.html", form=form, correction=correction, meeting=correction.meeting)


# --- The end of minutes: approved, signed, added to.


@bp.route("/<int:meeting_id>/approve", methods=["GET", "POST"])
@allow(may_approve, meeting=get_meeting)
def approve(meeting: Meeting) -> Response:
    """Fix the minutes for good: by silence, or because the meeting ``decided_in`` approved them."""
    form, key = PlainForm(), request.form.get("decided_in", type=int)
    decided_in = get_meeting(key) if key else None
    if not (
        form.validate_on_submit()
        and accepted(form, lambda: minutes_actions.approve(actor(), meeting, decided_in=decided_in))
    ):
        return page(
            "meetings/approve.html",
            form=form,
            meeting=meeting,
            deciding=list_deciding(meeting),
            window=labels.window_of(meeting),
            unanswered=count_unanswered(meeting.id),
        )
    told = _("The minutes are approved and can no longer be changed.")
    back = url_for(".minutes", meeting_id=meeting.id)
    if decided_in is None or decided_in.minutes_state is not MinutesState.DRAFT or not may_manage(actor()):
        flash_message(told)
        return redirect(back, code=303)
    flash_message(told, href=back, href_text=_("Read them"))
    return redirect(url_for(".edit_minutes", meeting_id=decided_in.id), code=303)


@bp.post("/<int:meeting_id>/signature")
@allow(minutes_rules.may_sign, meeting=get_signing)
def sign(meeting: SigningCase) -> Response:
    minutes_actions.sign(actor(), meeting.meeting)
    flash_message(_("You signed the minutes."))
    return redirect(url_for(".minutes", meeting_id=meeting.meeting.id), code=303)


@bp.post("/<int:meeting_id>/addenda")
@allow(may_approve, meeting=get_meeting)
def add_to_minutes(meeting: Meeting) -> Response:
    """Write down beside the sealed minutes what they lack."""
    items = {line.item.id: line.item for line in list_item_lines(actor(), meeting.id) if not line.hidden}
    form = AddendumForm()
    form.offer([(item.id, item.title) for item in items.values()])

    def act() -> None:
        minutes_actions.add_to_minutes(actor(), meeting, form.text.data or "", item=items.get(form.item.data))

    if submitted(form, act, _("Your addition is saved below the minutes.")):
        return redirect(url_for(".minutes", meeting_id=meeting.id, _anchor="addenda"), code=303)
    return show_minutes(meeting, form)
