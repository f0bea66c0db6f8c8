"""The page on which the secretariat says who came for one member."""

from typing import Any

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions.member_rows import record_nobody, record_person, record_proxy
from govern.meetings.forms.attendance import BY_PROXY, NOBODY, SOMEBODY_ELSE, MemberRowForm
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.bylaws import most_proxies
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.member_rows import MemberRow, get_member_row, list_possible_holders
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.proxies import allows_proxies
from govern.meetings.routes.register import back_to_register
from govern.meetings.rules.access import may_manage_meetings
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.web.access import actor, allow
from govern.web.forms import prefilled, submitted, text_value
from govern.web.pages import page


@bp.route("/<int:meeting_id>/attendance/members/<int:member_id>", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting, member=get_member)
def member_row(meeting: Meeting, member: Member) -> Response:
    row = get_member_row(meeting, member.id)
    holders = list_possible_holders(meeting, member.id)
    most = most_proxies(meeting)
    form = prefilled(MemberRowForm, **_read_row(row, holders))
    form.offer(row, holders, takes_proxies=allows_proxies(meeting, most))

    def act() -> None:
        if form.came.data == NOBODY:
            record_nobody(actor(), meeting, member.id)
        elif form.came.data == BY_PROXY:
            record_proxy(actor(), meeting, member.id, holder_line_id=form.holder.data, paper=text_value(form.paper))
        elif form.came.data == SOMEBODY_ELSE:
            record_person(actor(), meeting, member.id, text_value(form.name))
        else:
            record_person(actor(), meeting, member.id, form.people[form.came.data])

    if submitted(form, act, _("Saved.")):
        return back_to_register(meeting)
    back = url_for(".attendance", meeting_id=meeting.id)
    return page(
        "meetings/member_row.html", form=form, meeting=meeting, most=most, title=row.name, submit=_("Save"), back=back
    )


def _read_row(row: MemberRow, holders: list[Attendance]) -> dict[str, Any]:
    """Return what the form shows at first. Nothing is chosen for a member that has no entry."""
    values: dict[str, Any] = {}
    if proxy := row.proxy:
        values["came"] = BY_PROXY
        values["holder"] = next((line.id for line in holders if proxy.is_held_by(line)), 0)
        values["paper"] = proxy.document
    if row.came:
        values["came"] = f"line-{row.came[0].id}"
    return values
