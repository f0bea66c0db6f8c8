"""The ballots that a person carries for other members, on the page of the vote."""

from collections.abc import Sequence
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.datastructures import MultiDict
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.voting.proxies import rules
from govern.voting.proxies.actions.casting import cast_by_proxy, mark_by_proxy
from govern.voting.proxies.forms import CarriedForm
from govern.voting.proxies.queries.ballots import CarriedBallot, list_ballots_carried, place_of
from govern.voting.proxies.queries.proxies import get_proxy, is_recused
from govern.voting.proxies.routes.blueprint import bp
from govern.voting.votes.models import Proxy
from govern.voting.votes.queries.ballots import OwnElector
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, terms_of_vote
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.ballots import show_again
from govern.voting.votes.routes.deadline import or_too_late
from govern.voting.votes.routes.for_others import (
    NOTHING_SENT,
    OWN_BALLOT,
    BallotForOther,
    SentBallots,
    VotingForOthers,
    find_marked,
    stored_answer,
)
from govern.voting.votes.rules.access import may_cast_ballot
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.lifecycle import Choice, VoteKind, check_open
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.shell import wants_fragment


def _read_carried_form(proxy_id: int) -> CarriedForm:
    """Return the form that was sent for a carried ballot. Its fields lack their prefix if it was sent alone."""
    prefix = f"{place_of(proxy_id)}-"
    if "all" in request.form:
        return CarriedForm(prefix=prefix)
    alone = MultiDict((prefix + name, value) for name, value in request.form.items(multi=True))
    return CarriedForm(formdata=alone, prefix=prefix)


def _describe_carried_ballots(vote: VoteDetail, own: OwnElector, sent: SentBallots = NOTHING_SENT) -> dict[str, Any]:
    """Return the template values for the ballots that the reader casts for other members in an open vote."""
    limit = terms_of_vote(vote).proxies
    if not limit:
        return {}
    all_carried = []
    if not own.recused and not labels.gate_shut(own):
        all_carried = list_ballots_carried(actor(), vote.vote)
    # For each proxy over the limit, the page names the members that have used the limit up.
    over_limit = {}
    for ballot in all_carried:
        ahead = rules.carried_before(ballot, all_carried)
        if len(ahead) >= limit:
            over_limit[ballot.proxy.id] = ahead
    carried = [ballot for ballot in all_carried if ballot.holds]
    within_limit = [ballot for ballot in carried if ballot.proxy.id not in over_limit]
    forms = {}
    # A ballot between options is filled in on a page of its own.
    if vote.vote.kind is VoteKind.MOTION:
        forms = {ballot.proxy.id: _build_form(vote, ballot, sent) for ballot in carried}
    return {
        "carried": carried,
        "beyond": over_limit,
        "forms": forms,
        "uncast": _list_uncast(own, within_limit),
        "may_grant": rules.may_grant_proxy(actor(), vote) and (actor().is_staff or own.has_vote),
    }


def _build_form(vote: VoteDetail, carried: CarriedBallot, sent: SentBallots) -> CarriedForm:
    """Return the form of one carried ballot: with its errors if it was just refused, else with the stored answer."""
    if sent.refused == carried.place and isinstance(sent.form, CarriedForm):
        return sent.form
    prefix = f"{carried.place}-"
    mandate = carried.mandate.number if carried.mandate else ""
    stored = {"choice": stored_answer(vote, carried.ballot), "mandate": mandate}
    if sent.cast == carried.place:
        # What was just sent is ignored, so that a secret choice does not stay on the screen.
        return CarriedForm(prefix=prefix, data=stored, formdata=None)
    return CarriedForm(prefix=prefix, data=stored)


def _list_uncast(own: OwnElector, carried: Sequence[CarriedBallot]) -> list[tuple[str, str]]:
    """Return (anchor, name) of the ballots that the reader may have forgotten: none until one has been cast."""
    ballots = []
    if own.elector and own.has_vote and may_cast_ballot(actor()):
        ballots.append((OWN_BALLOT, own.elector.label, own.ballot))
    for other in carried:
        ballots.append((other.place, other.elector.label, other.ballot))
    uncast = [(place, name) for place, name, ballot in ballots if ballot is None]
    if len(uncast) == len(ballots):
        return []
    return uncast


def find_carried(vote: VoteDetail, key: str) -> CarriedBallot:
    """Return the ballot that the reader casts under the proxy with the id ``key``, or raise NotAllowedError."""
    rules.check_not_recused(actor().name, recused=is_recused(actor().user_id, vote.vote.id))
    for carried in list_ballots_carried(actor(), vote.vote):
        if carried.holds and carried.key == key:
            return carried
    raise NotAllowedError(_("You do not hold that proxy for this vote."))


def _list_ballots(vote: VoteDetail) -> Sequence[BallotForOther]:
    return list_ballots_carried(actor(), vote.vote)


def _mark_ballot(vote_id: int, key: str, content: Content, mandate: str) -> str:
    return mark_by_proxy(actor(), vote_id, get_proxy(int(key)), content, mandate=mandate)


CARRIED = VotingForOthers(
    ballots="proxies/carried.html",
    links="proxies/links.html",
    shown=_describe_carried_ballots,
    listed=_list_ballots,
    find=find_carried,
    mark=_mark_ballot,
)
"""What proxies add to the page of an open vote."""


@bp.post("/<int:ballot_id>/proxies/<int:proxy_id>/ballots")
@allow(rules.is_holder, proxy=get_proxy)
@or_too_late
def cast(ballot_id: int, proxy: Proxy) -> Response:
    """Cast or replace the ballot of the member whose proxy this person carries, in the vote ``ballot_id``."""
    vote = get_vote_detail(ballot_id)
    form = _read_carried_form(proxy.id)
    place = place_of(proxy.id)
    if vote.vote.kind is not VoteKind.MOTION:
        raise NotFoundError
    check_open(vote.state)
    line = find_carried(vote, str(proxy.id))
    name = line.elector.label
    resolution = line.mandate.number if line.mandate else None
    if not form.is_complete(resolution):
        fault = _("The vote on behalf of %(name)s was not cast because some details are missing.", name=name)
        return show_again(vote, SentBallots(refused=place, form=form, fault=fault))
    cast_by_proxy(actor(), ballot_id, proxy, Choice(form.choice.data), mandate=form.mandate.data or "")
    if marked := find_marked(ballot_id, place):
        return show_again(marked, SentBallots(cast=place))
    if not wants_fragment():  # on a meeting's page the ballot itself says so
        flash_message(_("The vote on behalf of %(name)s has been recorded.", name=name))
    return redirect(url_for("votes.show", vote_id=ballot_id), code=303)
