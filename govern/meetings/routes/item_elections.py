"""Prepare an election from its agenda item."""

from typing import Any

from flask import request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.models import AgendaItem
from govern.meetings.queries.meetings import get_item
from govern.meetings.routes.agenda import back_to_agenda
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.elections.forms import RESERVE
from govern.voting.elections.routes import contests
from govern.voting.elections.rules.contests import Method, OptionKind
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.rule_choice import list_rules_for
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message


@bp.route("/items/<int:agenda_item_id>/election", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def new_election(agenda_item: AgendaItem) -> Response:
    """Show the form of an election with what the item and the body's rule say, and put the result under the item."""
    proposed = None if request.method == "POST" else _propose(agenda_item)
    form = contests.build_form(proposed, body_id=agenda_item.body_id)

    def act() -> Vote:
        vote = contests.prepare_from_form(form)
        attach_vote(actor(), agenda_item, vote.id)
        return vote

    if contests.is_ready_to_save(form) and (vote := attempt(form, act)):
        flash_message(
            _("Vote linked to an agenda item"),
            href=url_for("votes.show", vote_id=vote.id),
            href_text=_("Record who has accepted their nomination"),
        )
        contests.warn_of_vacant_seats(vote.id)
        return back_to_agenda(agenda_item)
    return contests.form_page(form, None, agenda_item=agenda_item)


def _propose(item: AgendaItem) -> dict[str, Any]:
    values: dict[str, Any] = {"asked": OptionKind.PERSONS.value, "title": item.shown_title}
    values["method"] = Method.APPROVAL.value
    rules = [rule for rule in list_rules_for({"election"}, today_here()) if rule.body_id == item.body_id]
    if len(rules) != 1:
        return values
    [rule] = rules
    values["profile"] = rule.code
    terms = terms_of(rule)
    # A rule that is written for motions leaves the method and the seats open.
    if terms.method != "motion":
        values |= {"method": terms.method, "seats": terms.seats}
        values |= {f"{RESERVE}{college}": seats for college, seats in terms.reserved}
    return values
