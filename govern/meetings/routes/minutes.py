"""Reading and circulating minutes."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import minutes as minutes_actions
from govern.meetings.actions.decided import MOST_ASKED
from govern.meetings.actions.decided_corrections import follow_minutes
from govern.meetings.forms.minutes import THE_DOCUMENT, AddendumForm, CorrectionForm
from govern.meetings.models import Correction, Meeting
from govern.meetings.queries.approval import SigningCase, find_signatory, revision_mark
from govern.meetings.queries.confirmers import list_approval_confirmers
from govern.meetings.queries.decided_corrections import list_own_corrections
from govern.meetings.queries.document import IN_DOUBT, latest_by_item, pair_versions
from govern.meetings.queries.document_tasks import list_made_tasks
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.minutes import Minutes, get_minutes
from govern.meetings.queries.participants import list_left_out, list_participants
from govern.meetings.routes import labels
from govern.meetings.routes.ballots import ballot_of
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.entries import describe_touched
from govern.meetings.routes.hints import describe_opening_doubts, hints_of
from govern.meetings.routes.minutes_text import describe_minutes
from govern.meetings.routes.papers import may_upload
from govern.meetings.rules.access import may_ask_correction, may_manage_meetings, may_oversee_meeting, may_read_minutes
from govern.meetings.rules.approval import may_sign_as_writer, may_sign_minutes
from govern.meetings.rules.corrections import last_day_for_corrections
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.seal import MINUTES_DOCUMENT
from govern.services.cluster.queries import today_here
from govern.services.documents.queries.signatures import list_signed_files
from govern.services.documents.rules.signatures import is_installed
from govern.tasks import rules as task_rules
from govern.texts.differences import list_differences
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import submitted
from govern.web.pages import page


@bp.get("/<int:meeting_id>/minutes")
@allow(may_read_minutes, meeting=get_meeting)
def minutes(meeting: Meeting) -> Response:
    return show_minutes(meeting)


def show_minutes(meeting: Meeting, form: FlaskForm | None = None) -> Response:
    """Show the minutes, with the forms for asking for a correction and for adding to them after the approval.

    ``form`` is one of these two that was sent and refused, so that what was typed stays.
    """
    window = labels.window_of(meeting)
    document = document_of(meeting)
    found: Minutes = document["minutes"]
    takes_corrections = meeting.minutes_state is MinutesState.CIRCULATED
    correction_form = form if isinstance(form, CorrectionForm) else CorrectionForm(formdata=None)
    addendum_form = form if isinstance(form, AddendumForm) else AddendumForm(formdata=None)
    readable = [(line.item.id, f"{line.item.position}. {line.title}") for line in found.lines if not line.hidden]
    if found.document is None:
        correction_form.offer(readable)
    else:
        with_facts = [(line.item.id, line.title) for line in found.lines if line.has_facts and not line.hidden]
        correction_form.offer([(THE_DOCUMENT, _("The document")), *with_facts])
    addendum_form.offer(readable)
    checks_tasks = takes_corrections and meeting.revision and may_manage_meetings(actor())
    case = SigningCase(meeting, find_signatory(found.attendance) if document["signing"] else None)
    return page(
        "meetings/minutes.html",
        form=form,
        items={line.item.id: line.item for line in found.lines},
        labels=labels,
        window=window,
        asking=correction_form if takes_corrections and may_ask_correction(actor(), meeting) else None,
        adding=addendum_form,
        may_manage=may_manage_meetings(actor()),
        may_approve=may_oversee_meeting(actor(), meeting),
        may_sign=document["signing"] and may_sign_minutes(actor(), case),
        chair_cannot_sign=case.signatory is None,
        is_writer=may_sign_as_writer(actor(), case),
        has_signatures=_offers_signatures(found),
        in_doubt=IN_DOUBT if found.document and found.document.in_doubt else None,
        lines=found.lines,
        touched=describe_touched(found.lines, latest_by_item(found.documents).values()),
        made_tasks=list_made_tasks(meeting.id, found.documents) if checks_tasks else (),
        withheld=_list_withheld(found),
        versions=pair_versions(found.readable),
        list_differences=list_differences,
        **_describe_confirming(meeting, found),
        **document,
    )


def _list_withheld(found: Minutes) -> list[Correction]:
    """Return the corrections whose words the reader may not see. A request about "the document" may quote any item."""
    hidden = {line.item.id for line in found.lines if line.hidden}
    withheld = []
    for correction in found.corrections:
        is_general = correction.of_document and correction.item_id is None
        is_of_others = correction.user_id not in {None, actor().user_id}
        if correction.item_id in hidden or (hidden and is_general and is_of_others):
            withheld.append(correction)
    return withheld


def _describe_confirming(meeting: Meeting, found: Minutes) -> dict[str, Any]:
    """Return who must confirm minutes that a meeting approved as corrected, if they wait for that."""
    if meeting.corrected_for_id is None or meeting.approved_at is not None:
        return {}
    deciding = get_meeting(meeting.corrected_for_id)
    confirmers = [user for user, _role in list_approval_confirmers(meeting, deciding)]
    written = [decided for line in found.lines for decided in line.decided]
    own = list_own_corrections(
        actor(), [decided for line in found.lines if not line.hidden for decided in line.decided]
    )
    return {
        "deciding": deciding,
        "own_corrections": own,
        "waits_for_others": sum(decided.decision is None for decided in written) > len(own),
        "confirmers": confirmers[:MOST_ASKED],
        "may_confirm": any(user.id == actor().user_id for user in confirmers),
        "revision_mark": revision_mark(meeting),
    }


def document_of(meeting: Meeting) -> dict[str, Any]:
    """What the minutes say on their page, to the person who is signed in."""
    document = describe_minutes(get_minutes(actor(), meeting), ballot_of)
    return document | {
        "signing": meeting.minutes_state is MinutesState.APPROVED and meeting.signed_at is None,
        "may_read_tasks": task_rules.may_read_tasks_of_others(actor()),
    }


def _offers_signatures(found: Minutes) -> bool:
    """Whether the reader has a use for the page of signatures: to add one, or to see those that are there."""
    meeting = found.meeting
    # Only approved minutes are signed, and the signed PDF holds every item.
    if meeting.approved_at is None or any(line.hidden for line in found.lines):
        return False
    # Signing PDFs is an optional part of the installation.
    if is_installed() and may_upload(found):
        return True
    return bool(list_signed_files(MINUTES_DOCUMENT, meeting.id))


@bp.route("/<int:meeting_id>/circulate", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def circulate(meeting: Meeting) -> Response:
    """Show the minutes as they will go out, and send them to the people of the body."""
    if meeting.has_document and request.method == "GET":
        return redirect(url_for(".preview_minutes", meeting_id=meeting.id, _anchor="send"), code=303)
    form = FlaskForm()

    def act() -> None:
        follow_minutes(actor(), meeting)
        minutes_actions.circulate(actor(), meeting)

    if submitted(form, act, _("Minutes circulated")):
        return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)
    document = document_of(meeting)
    found = document["minutes"]
    hints = []
    if meeting.minutes_state is MinutesState.DRAFT:
        hints += describe_opening_doubts(meeting, document["facts"], found.attendance)
        hints += hints_of(meeting, found.lines, found.attendance)
        if titles := [task.title for task in list_made_tasks(meeting.id, ())]:
            hints.append(
                _(
                    "These tasks came from a document that you removed: %(tasks)s. "
                    "Add them to the text of the minutes.",
                    tasks="; ".join(titles),
                )
            )
    return page(
        "meetings/circulate.html",
        form=form,
        until=last_day_for_corrections(today_here()),
        hints=hints,
        left_out=list_left_out(meeting, found.attendance, list_participants(meeting.body, today_here())),
        lacking=None if form.errors else _lacking(meeting),
        **document,
    )


def _lacking(meeting: Meeting) -> str:
    """Return why the minutes cannot be circulated yet, or "" if they can."""
    try:
        minutes_actions.check_complete(meeting)
    except RuleBrokenError as refused:
        return str(refused)
    return ""
