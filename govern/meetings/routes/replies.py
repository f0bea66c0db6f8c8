"""Answering an invitation, from the mail without signing in or from the meeting's page."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions import replies
from govern.meetings.actions.replies import send_stand_in
from govern.meetings.actions.reply_tokens import read_token, reply_token
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import lines_of, list_stand_ins
from govern.meetings.queries.meetings import day_of_meeting, get_meeting
from govern.meetings.routes import labels
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.proxies import takes_proxies
from govern.meetings.rules.access import may_read_meeting
from govern.meetings.rules.lifecycle import Answer, MeetingState, Mode
from govern.people.accounts.queries.people import get_user
from govern.web import formats
from govern.web.access import any_role, find_actor, public
from govern.web.base_form import FlaskForm
from govern.web.forms import accepted, flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.route("/replies/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an invitation may say whether that person is coming to the meeting")
def reply(token: str) -> Response:
    """Let somebody invited say whether they come, by the link in their mail and without signing in.

    The answer can be changed until the meeting begins.
    """
    meeting, lines = _invited(token)
    # The lines were found by this account, so the 0 only satisfies the type checker.
    user = get_user(lines[0].user_id or 0)
    form = FlaskForm()
    if form.validate_on_submit() and _has_moved_unseen(meeting):
        return _ask_again(meeting, user.id, token)
    # Nobody need be signed in, so the log names the person whom the link was sent to.
    who = Actor(user.id, user.name, label=lines[0].organisation)
    is_saved = form.validate_on_submit() and accepted(form, lambda: _store_answer(who, meeting, lines))
    shown: dict[str, Any] = {
        "form": form,
        "meeting": meeting,
        "labels": labels,
        "reply": reply_choices(meeting, lines, token),
    }
    if wants_fragment():
        if shown["reply"] is None:
            # The meeting has begun or is cancelled, which the whole page has to say.
            return Response(status=204, headers={"HX-Refresh": "true"})
        return page("meetings/reply_block.html", fragment="answers", swapped=True, **shown)
    if not is_saved:
        return page("meetings/reply.html", **shown)
    # Whoever is signed in as that person goes on to the meeting. Anybody else stays on this page.
    if _reads_meeting_as(user.id, meeting):
        flash_message(_("Your answer has been saved. You can change it until the meeting begins."))
        return redirect(url_for(".show", meeting_id=meeting.id, _anchor="reply"), code=303)
    return redirect(url_for(".reply", token=token), code=303)


def _has_moved_unseen(meeting: Meeting) -> bool:
    """Return whether the reply comes from a page that showed another start."""
    return meeting.state is MeetingState.CALLED and request.form.get("start_seen") != _start_mark(meeting)


def _start_mark(meeting: Meeting) -> str:
    return str(int(meeting.starts_at.timestamp()))


def _ask_again(meeting: Meeting, user_id: int, token: str) -> Response:
    """Load the whole page again, because the old date stands outside the block of answers."""
    start = formats.current().moment_text(meeting.starts_at)
    text = _("Your reply was not saved because the meeting has moved to %(moment)s. Reply again.", moment=start)
    flash_message(text, kind="warn")
    if _reads_meeting_as(user_id, meeting):
        address = url_for(".show", meeting_id=meeting.id)
    else:
        address = url_for(".reply", token=token)
    if wants_fragment():
        return Response(status=204, headers={"HX-Redirect": address})
    return redirect(address, code=303)


def _reads_meeting_as(user_id: int, meeting: Meeting) -> bool:
    """Return whether the visitor is signed in as this person, and may open the meeting's page."""
    me = find_actor()
    return me is not None and me.user_id == user_id and any_role(may_read_meeting, meeting)


def _invited(token: str) -> tuple[Meeting, list[Attendance]]:
    """Return the meeting of a reply token, and that person's lines on its attendance list.

    Raise NotFoundError if they are no longer invited.
    """
    meeting_id, user_id = read_token(token)
    lines = list(lines_of(meeting_id, user_id))
    if not lines:
        raise NotFoundError
    return get_meeting(meeting_id), lines


def _store_answer(who: Actor, meeting: Meeting, lines: list[Attendance]) -> None:
    """Record the answer to an invitation that was pressed, or that the person ``instead`` comes as a stand-in.

    Somebody who represents several organisations has several ``lines``. An answer holds for all of them, a stand-in
    only for the ``line`` that the form names.
    """
    instead = request.form.get("instead", type=int)
    line = next((line for line in lines if line.id == request.form.get("line", type=int)), lines[0])
    if instead is not None:
        send_stand_in(who, line, instead)
    else:
        answers = {answer.value: answer for answer in (Answer.YES, Answer.ONLINE, Answer.NO)}
        if (answer := answers.get(request.form.get("answer", ""))) is None:
            raise InputError(_("Choose an answer."))
        replies.reply(who, meeting, who.user_id, answer)


def reply_choices(meeting: Meeting, lines: list[Attendance], token: str = "") -> dict[str, object] | None:
    """Return what the block of answers needs, or None if the person is not invited or the meeting has begun.

    ``lines`` are the reader's own on the attendance list. Without the ``token`` from their mail, one is made.
    """
    if not lines or meeting.state is not MeetingState.CALLED:
        return None
    return {
        # The lines were found by the reader's account, so the 0 only satisfies the type checker.
        "token": token or reply_token(meeting.id, lines[0].user_id or 0),
        "lines": lines,
        "start_mark": _start_mark(meeting),
        "others": {key: others.values() for key, others in list_stand_ins(lines, day_of_meeting(meeting)).items()},
        "by_proxy": any(line.member_id for line in lines) and takes_proxies(meeting),
        "online": meeting.mode is not Mode.IN_PERSON,
        "on_site": meeting.mode is not Mode.ONLINE,
    }
