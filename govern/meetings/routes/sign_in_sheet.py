"""The attendance list on paper, for people to sign at the door."""

from datetime import timedelta
from typing import Any

from flask import make_response, url_for
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import sender_on
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.register import describe_register
from govern.meetings.rules.access import may_manage_meetings
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import allow
from govern.web.pdf import Document, render_document, render_print

TEMPLATE = "meetings/sign_in_sheet.html"


@bp.get("/<int:meeting_id>/attendance/sheet")
@allow(may_manage_meetings, meeting=get_meeting)
def print_sign_in_sheet(meeting: Meeting) -> Response:
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_describe_sheet(meeting)))


@bp.get("/<int:meeting_id>/attendance/sheet.pdf")
@allow(may_manage_meetings, meeting=get_meeting)
def sign_in_sheet(meeting: Meeting) -> Response:
    document = Document(render_document(TEMPLATE, **_describe_sheet(meeting)))
    return send_pdf(document, f"sign-in-sheet-{meeting.id}", url_for(".print_sign_in_sheet", meeting_id=meeting.id))


def _describe_sheet(meeting: Meeting) -> dict[str, Any]:
    shown = describe_register(meeting)
    wait = shown["second_call_after"]
    weights = {line.member_id: line.weight for line in shown["count"].roll if line.entitled}
    return shown | {
        "weights": weights if set(weights.values()) != {1} else {},
        "language": get_cluster().locale,
        "sender": sender_on(today_here()),
        "meeting": meeting,
        "today": today_here(),
        "second_call": meeting.starts_at + timedelta(minutes=wait) if wait else None,
    }
