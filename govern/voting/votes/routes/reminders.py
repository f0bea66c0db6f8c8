"""Remind those who have not voted."""

from flask import redirect, url_for
from flask_babel import _, ngettext
from werkzeug import Response

from govern.kernel.errors import RuleBrokenError
from govern.voting.votes.actions.reminders import remind_silent
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.rules.access import may_remind_voters
from govern.web.access import actor, allow
from govern.web.forms import flash_message


@bp.post("/<int:vote_id>/remind")
@allow(may_remind_voters, vote=get_vote_detail)
def remind(vote: VoteDetail) -> Response:
    back = redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    try:
        reminded, left_out = remind_silent(actor(), vote.vote)
    except RuleBrokenError as refused:
        flash_message(refused.args[0], kind="warn")
        return back
    if reminded:
        flash_message(
            ngettext(
                "A reminder is on its way to %(num)s voter.", "A reminder is on its way to %(num)s voters.", reminded
            )
        )
    if left_out:
        how_many = ngettext(
            "%(num)s voter will not get a reminder.", "%(num)s voters will not get a reminder.", left_out
        )
        why = _(
            "Either they have no email address, they have switched reminders off, or an earlier email to them "
            "has not been sent yet."
        )
        flash_message(f"{how_many} {why}", kind="warn")
    return back
