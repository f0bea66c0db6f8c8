"""The minutes as they read."""

from typing import Any

from flask import Response
from flask_wtf import FlaskForm

from govern.meetings.forms import AddendumForm, CorrectionForm
from govern.meetings.queries.ending import SigningCase, find_signatory
from govern.meetings.queries.minutes import is_altered
from govern.meetings.queries.sheets import ItemLine, MeetingDetail, MinutesSheet, get_minutes, get_sheet
from govern.meetings.routes import bp, words
from govern.meetings.rules.access import may_approve, may_ask_correction, may_manage, may_read_minutes
from govern.meetings.rules.course import MinutesState, Outcome
from govern.meetings.rules.ending import may_sign, who_presided
from govern.tasks import rules as task_rules
from govern.web.access import actor, allow
from govern.web.pages import page


@bp.get("/<int:meeting_id>/minutes")
@allow(may_read_minutes, meeting=get_sheet)
def minutes(meeting: MeetingDetail) -> Response:
    """The minutes as a document, with the corrections asked for."""
    return show_minutes(meeting)


def show_minutes(meeting: MeetingDetail, form: FlaskForm | None = None) -> Response:
    """The minutes' page; ``form``: a correction or an addendum that was refused, so that what was typed stays."""
    window, told = words.window_of(meeting), document_of(meeting)
    found: MinutesSheet = told["minutes"]
    running = meeting.minutes_state is MinutesState.CIRCULATED and window is not None and not window.over
    asking = form if isinstance(form, CorrectionForm) else CorrectionForm(formdata=None)
    asking.offer([(line.item.id, f"{line.item.position}. {line.title}") for line in found.lines if not line.hidden])
    return page(
        "meetings/minutes.html",
        form=form,
        items={line.item.id: line.item for line in found.lines},
        hidden_items={line.item.id for line in found.lines if line.hidden},
        words=words,
        window=window,
        asking=asking if running and may_ask_correction(actor(), meeting) else None,
        adding=form if isinstance(form, AddendumForm) else AddendumForm(formdata=None),
        may_manage=may_manage(actor()),
        may_approve=may_approve(actor(), meeting),
        may_sign=told["signing"] and _may_sign(found),
        **told,
    )


def document_of(meeting: MeetingDetail) -> dict[str, Any]:
    """What the minutes say, on their page and on paper."""
    found = get_minutes(actor(), meeting)
    presided, closed = who_presided(found.attendance), {line.item.id for line in found.lines if line.closed}
    waits = meeting.minutes_state is MinutesState.APPROVED and meeting.meeting.signed_at is None
    return {
        "meeting": meeting,
        "minutes": found,
        "ballots": {line.item.id: _ballot_of(meeting, line) for line in found.lines},
        "groups": words.by_presence(meeting, found.attendance),
        "moves": words.moves(found),
        "presided": presided,
        "signing": waits,
        "altered": is_altered(found),
        "addenda": [row for row in found.corrections if row.addendum],
        "asked": [row for row in found.corrections if not row.addendum and row.item_id not in closed],
        "may_read_tasks": task_rules.reads_of_others(actor()),
    }


def _ballot_of(meeting: MeetingDetail, line: ItemLine) -> words.Ballot | None:
    """An item that was not reached takes its vote along; the result stands in the minutes of the next meeting."""
    ended = meeting.meeting.ended_at or meeting.meeting.ends_at
    opened = line.vote.vote.opens_at if line.vote else None
    moved_on = line.item.outcome is Outcome.NOT_REACHED and (opened is None or opened > ended)
    return None if moved_on else words.ballot_of(line)


def _may_sign(found: MinutesSheet) -> bool:
    """Only for a chair that did not preside do we look whether who did still can."""
    presided = who_presided(found.attendance)
    if presided is not None and presided.user_id == actor().user_id:
        return True
    case = SigningCase(found.sheet, None)
    return may_sign(actor(), case) and find_signatory(found.attendance) is None
