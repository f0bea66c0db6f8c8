"""One form to correct the title of a meeting, an agenda item, a vote or a decision."""

from collections.abc import Callable
from functools import partial
from urllib.parse import quote

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database.titles import CorrectableTitle
from govern.meetings.actions import titles as actions
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.overview.forms import TitleForm
from govern.overview.routes.blueprint import bp
from govern.overview.rules.access import may_correct_title
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.decisions import get_decision_by_number
from govern.voting.votes.queries.votes import VoteDetail, get_vote, get_vote_detail
from govern.web.access import actor, allow
from govern.web.forms import editing, submitted, text_value
from govern.web.pages import page


@bp.route("/meetings/<int:meeting_id>/title", methods=["GET", "POST"])
@allow(may_correct_title, meeting=get_meeting)
def meeting_title(meeting: Meeting) -> Response:
    back = url_for("meetings.show", meeting_id=meeting.id)
    return _edit(meeting, partial(actions.correct_meeting_title, actor(), meeting), back)


@bp.route("/meetings/items/<int:agenda_item_id>/title", methods=["GET", "POST"])
@allow(may_correct_title, agenda_item=get_item)
def item_title(agenda_item: AgendaItem) -> Response:
    back = url_for("meetings.show", meeting_id=agenda_item.meeting_id)
    return _edit(agenda_item, partial(actions.correct_item_title, actor(), agenda_item), back)


@bp.route("/votes/<int:vote_id>/title", methods=["GET", "POST"])
@allow(may_correct_title, vote=get_vote_detail)
def vote_title(vote: VoteDetail) -> Response:
    back = url_for("votes.show", vote_id=vote.vote.id)
    return _edit(vote.decision or vote.motion, partial(actions.correct_vote_title, actor(), vote.vote), back)


@bp.route("/decisions/<number:decision_id>/title", methods=["GET", "POST"])
@allow(may_correct_title, decision=get_decision_by_number)
def decision_title(decision: Decision) -> Response:
    back = url_for("overview.decision", decision_id=decision.number)
    return _edit(decision, partial(actions.correct_vote_title, actor(), get_vote(decision.vote_id)), back)


def _edit(row: CorrectableTitle, correct: Callable[[str], None], back: str) -> Response:
    form = editing(TitleForm, title=row.shown_title)
    if submitted(form, lambda: correct(text_value(form.title)), _("Saved.")):
        return redirect(back, code=303)
    return page("overview/title.html", form=form, row=row, back=back, action=request.script_root + quote(request.path))
