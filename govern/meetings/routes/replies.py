"""Whether people come: answered from the mail without signing in, or from the meeting's page."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response as Redirect

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions import replies
from govern.meetings.actions.replies import send_stand_in
from govern.meetings.actions.signed import read_token, reply_token
from govern.meetings.models import Attendance
from govern.meetings.queries.invited import lines_of, list_stand_ins
from govern.meetings.queries.sheets import MeetingDetail, get_sheet
from govern.meetings.routes import bp, words
from govern.meetings.rules.access import may_read
from govern.meetings.rules.course import Answer, MeetingState, Mode
from govern.people.accounts.queries.people import get_user
from govern.services.cluster.queries import get_cluster
from govern.web.access import find_actor, public
from govern.web.forms import attempt, flash_message
from govern.web.pages import page

RIGHT = "Whoever holds the link from an invitation may say whether that person comes to the meeting"


@bp.get("/replies/<token>")
@public(RIGHT)
def ask_reply(token: str) -> Response:
    """When and where, and one press for the answer."""
    meeting, lines = _invited(token)
    return _ask(meeting, lines, token, FlaskForm())


@bp.post("/replies/<token>")
@public(RIGHT)
def reply(token: str) -> Response | Redirect:
    """Keep the answer; another one can follow until the meeting begins."""
    meeting, lines = _invited(token)
    user = get_user(lines[0].user_id or 0)
    form, who = FlaskForm(), Actor(user.id, user.name, label=lines[0].organisation)
    if form.validate_on_submit():
        attempt(form, lambda: _keep(who, meeting, lines))
    if form.errors:
        return _ask(meeting, lines, token, form)
    me = find_actor()
    if me is not None and me.user_id == user.id and may_read(me, meeting):
        flash_message(_("Your answer is saved. You can change it until the meeting begins."))
        return redirect(url_for(".show", meeting_id=meeting.id, _anchor="reply"), code=303)
    return redirect(url_for(".ask_reply", token=token), code=303)


def _invited(token: str) -> tuple[MeetingDetail, list[Attendance]]:
    meeting_id, user_id = read_token(token)
    lines = list(lines_of(meeting_id, user_id))
    if not lines:
        raise NotFoundError
    return get_sheet(meeting_id), lines


def _keep(who: Actor, meeting: MeetingDetail, lines: list[Attendance]) -> None:
    instead = request.form.get("instead", type=int)
    line = next((line for line in lines if line.id == request.form.get("line", type=int)), lines[0])
    if instead is not None:
        send_stand_in(who, line, instead)
    else:
        answers = {answer.value: answer for answer in (Answer.YES, Answer.ONLINE, Answer.NO)}
        if (answer := answers.get(request.form.get("answer", ""))) is None:
            raise InputError(_("Press one of the answers below."))
        replies.reply(who, meeting.meeting, who.user_id, answer)


def _ask(meeting: MeetingDetail, lines: list[Attendance], token: str, form: FlaskForm) -> Response:
    return page(
        "meetings/reply.html", form=form, meeting=meeting, words=words, reply=reply_choices(meeting, lines, token)
    )


def reply_choices(meeting: MeetingDetail, lines: list[Attendance], token: str = "") -> dict[str, object] | None:
    """What the block of answers needs; None where this person is not invited or the meeting has begun."""
    if not lines or meeting.state is not MeetingState.CALLED:
        return None
    day = clock.local_day(meeting.meeting.starts_at, get_cluster().zone)
    return {
        "token": token or reply_token(meeting.id, lines[0].user_id or 0),
        "lines": lines,
        "others": {key: others.values() for key, others in list_stand_ins(lines, day).items()},
        "online": meeting.meeting.mode is not Mode.IN_PERSON,
        "on_site": meeting.meeting.mode is not Mode.ONLINE,
    }
