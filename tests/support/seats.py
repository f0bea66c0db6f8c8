"""Change a board through its pages, and read who sits on it."""

from datetime import time, timedelta

import lxml.html
from werkzeug.datastructures import MultiDict

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.recording import list_body_for_ticks, record_held
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.presence import get_electorate
from govern.people.accounts.models import Appointment
from govern.people.bodies.queries import get_body_by_id
from govern.services.cluster.queries import get_cluster


def press(client, page, form_id, **typed):
    """Send a form of this page as it was filled in beforehand, apart from what is typed."""
    element = lxml.html.fromstring(page.text).get_element_by_id(form_id)
    form = next(element.iter("form"))
    sent = MultiDict(form.form_values())
    for name, value in typed.items():
        sent.setlist(name, value if isinstance(value, list) else [value])
    return client.post(form.action, data=sent)


def leave(client, user_id, appointment_id=None, **typed):
    page = client.get(f"/people/{user_id}/leaving", query_string={"appointment": appointment_id})
    return press(client, page, "leave", **{"document": "Letter"} | typed)


def correct_seat(client, seat_id, **typed):
    return press(
        client, client.get(f"/bodies/seats/{seat_id}/correct"), "form-card", **{"reason": "Article 12"} | typed
    )


def agree_to_seat(client, seat_id):
    return press(client, client.get(f"/bodies/seats/{seat_id}/request"), "request")


def holders_shown(client, body_id, day=""):
    """Seat -> names on the body's page, without the vacant seats."""
    page = lxml.html.fromstring(client.get(f"/bodies/{body_id}?on={day}").text)
    rows = page.xpath("//*[@id='seats']//tbody/tr")
    shown = {row.findtext("th//bdi"): row.xpath("td[1]//bdi/text()") for row in rows}
    return {label: ", ".join(names) for label, names in shown.items() if names}


def write_up(body_id, day, hour=18):
    """Record a meeting of one hour afterwards, with the list that is offered for ticking."""
    starts_at = clock.at_local(day, time(hour), get_cluster().zone)
    times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=1)}
    meeting = record_held(SYSTEM, get_body_by_id(body_id), title="Meeting", place="", people=[], **times)
    list_body_for_ticks(meeting)
    return meeting


def listed(meeting_id):
    return [line.name for line in list_attendance(meeting_id) if line.seat_id or line.member_id]


def count_voters(meeting_id):
    return len(get_electorate(get_meeting(meeting_id)).voters)


def can_chair(client):
    return client.get("/tasks/new").status_code == 200


def end_on_page(client, appointment_id, **typed):
    """Open the page for leaving from this appointment, and end it alone."""
    user_id = db.session.get_one(Appointment, appointment_id).user_id
    page = client.get(f"/people/{user_id}/leaving", query_string={"appointment": appointment_id})
    others = lxml.html.fromstring(page.text).xpath("//input[starts-with(@name, 'role-')]/@name")
    return press(client, page, "leave", **{"document": "Letter", "closes": []} | dict.fromkeys(others, "stays") | typed)


def renew(client, body_id, **typed):
    return press(client, client.get(f"/bodies/{body_id}"), "renewal", **typed)
