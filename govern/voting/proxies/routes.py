"""URLs of proxies, below those of votes."""

from collections.abc import Sequence
from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.datastructures import MultiDict
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.people.accounts.queries.people import get_user
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.voting.proxies import actions, rules
from govern.voting.proxies.actions import mark_by_proxy
from govern.voting.proxies.forms import CarriedForm, ProxyForm
from govern.voting.proxies.queries import (
    Carried,
    get_proxy,
    is_recused,
    list_ballots_carried,
    list_possible_holders,
    list_principals,
    list_proxies,
    place_of,
)
from govern.voting.votes.models import Proxy
from govern.voting.votes.queries.ballots import OwnElector
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, terms_of_vote
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.ballots import (
    NOTHING,
    OWN,
    Other,
    Others,
    Sent,
    find_marked,
    or_too_late,
    show_again,
    stored_answer,
)
from govern.voting.votes.rules.access import may_cast
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.lifecycle import Choice, VoteKind, check_open, state_of
from govern.web.access import actor, allow
from govern.web.forms import flash_message, submitted
from govern.web.pages import page

bp = Blueprint("proxies", __name__, url_prefix="/votes")


# --- Ballots that a person carries for other members, on the page of the vote.


def read_carried(proxy_id: int) -> CarriedForm:
    """The carried ballot as it was sent: beside others, or alone with plain names."""
    prefix = f"{place_of(proxy_id)}-"
    if "all" in request.form:
        return CarriedForm(prefix=prefix)
    alone = MultiDict((prefix + name, value) for name, value in request.form.items(multi=True))
    return CarriedForm(formdata=alone, prefix=prefix)


def by_proxy(vote: VoteDetail, own: OwnElector, sent: Sent = NOTHING) -> dict[str, Any]:
    """What the reader casts for other members in an open vote, and whether it may give a proxy away."""
    cap = terms_of_vote(vote).proxies
    if not cap:
        return {}
    free = not own.recused and not labels.gate_shut(own)
    lines = list_ballots_carried(actor(), vote.vote) if free else []
    before = {line.proxy.id: rules.carried_before(line, lines) for line in lines}
    beyond = {key: codes for key, codes in before.items() if len(codes) >= cap}
    carried = [line for line in lines if line.holds]
    motion = vote.vote.kind is VoteKind.MOTION
    return {
        "carried": carried,
        "beyond": beyond,
        "forms": {line.proxy.id: _form(vote, line, sent) for line in carried} if motion else {},
        "uncast": _uncast(own, [line for line in carried if line.proxy.id not in beyond]),
        "may_grant": rules.may_grant(actor(), vote) and (actor().is_staff or own.has_vote),
    }


def _form(vote: VoteDetail, line: Carried, sent: Sent) -> CarriedForm:
    if sent.refused == line.place and isinstance(sent.form, CarriedForm):
        return sent.form
    known = {"choice": stored_answer(vote, line.ballot), "mandate": line.mandate.number if line.mandate else ""}
    fresh = {"formdata": None} if sent.cast == line.place else {}
    return CarriedForm(prefix=f"{line.place}-", data=known, **fresh)


def _uncast(own: OwnElector, carried: Sequence[Carried]) -> list[tuple[str, str]]:
    """(place, name) of the ballots that are still to be cast, once another one is."""
    mine = [(OWN, own.elector.label, own.ballot)] if own.elector and own.has_vote and may_cast(actor()) else []
    found = mine + [(line.place, line.elector.label, line.ballot) for line in carried]
    waiting = [(place, name) for place, name, ballot in found if ballot is None]
    return waiting if len(waiting) < len(found) else []


def find_carried(vote: VoteDetail, key: str) -> Carried:
    """The ballot that the reader fills in under the proxy with this key; nobody who is recused sees it."""
    rules.check_not_recused(actor().name, recused=is_recused(actor().user_id, vote.vote.id))
    lines = list_ballots_carried(actor(), vote.vote)
    found = next((line for line in lines if line.holds and str(line.proxy.id) == key), None)
    if found is None:
        raise NotAllowedError(_("You have no such proxy in this vote."))
    return found


def _list(vote: VoteDetail) -> Sequence[Other]:
    return list_ballots_carried(actor(), vote.vote)


def _mark(vote_id: int, key: str, content: Content, mandate: str) -> str:
    return mark_by_proxy(actor(), vote_id, get_proxy(int(key)), content, mandate=mandate)


CARRIED = Others(
    ballots="proxies/carried.html",
    links="proxies/links.html",
    shown=by_proxy,
    listed=_list,
    find=find_carried,
    mark=_mark,
)
"""What proxies add to the page of an open vote."""


# --- Proxies: what was given and is carried, giving one, answering, revoking, and voting by it.


@bp.get("/proxies")
@allow(rules.may_list_proxies)
def index() -> Response:
    """What the own member gave, what this person carries, and what waits for an answer."""
    me, now, found = actor(), clock.now(), list_proxies(actor())
    ended = {row.Proxy.id for row in found if row.Vote and state_of(row.Vote, now) not in rules.RUNNING}
    ended |= {row.Proxy.id for row in found if row.Meeting and row.Meeting.is_over}
    rows = sorted(found, key=lambda row: row.Proxy.id in ended or not rules.waits(row.Proxy))
    carried = [row for row in rows if rules.is_holder(me, row.Proxy)]
    given = [row for row in rows if not rules.is_holder(me, row.Proxy)]
    parts = [
        (_("Given to you"), "carried", carried),
        (_("Given on paper") if me.is_staff else _("Given by your member"), "given", given),
    ]
    return page("proxies/index.html", parts=parts, me=me, ended=ended, rules=rules)


@bp.route("/<int:vote_id>/proxies/new", methods=["GET", "POST"])
@allow(rules.may_grant, vote=get_vote_detail)
def new(vote: VoteDetail) -> Response:
    form = _offered(ProxyForm(), vote)

    def act() -> None:
        if not form.member.data or not form.holder.data:
            raise NotFoundError
        actions.grant_proxy(
            actor(),
            vote.vote,
            member_id=form.member.data,
            holder=get_user(form.holder.data),
            document=form.document.data or "",
            whole_meeting=form.whole_meeting.data,
        )

    if submitted(form, act, _("The proxy is given. It counts once it is accepted.")):
        return redirect(url_for(".index"), code=303)
    return page("proxies/new.html", form=form, vote=vote, cap=terms_of_vote(vote).proxies)


@bp.post("/proxies/<int:proxy_id>/answer")
@allow(rules.is_holder, proxy=get_proxy)
def answer(proxy: Proxy) -> Response:
    accept = request.form.get("answer") == "accept"
    actions.answer_proxy(actor(), proxy, accept=accept)
    flash_message(_("The proxy is accepted. You can now vote for the member.") if accept else _("Proxy declined"))
    return redirect(url_for(".index"), code=303)


@bp.post("/proxies/<int:proxy_id>/revoke")
@allow(rules.may_revoke, proxy=get_proxy)
def revoke(proxy: Proxy) -> Response:
    actions.revoke_proxy(actor(), proxy)
    flash_message(_("Proxy revoked"))
    return redirect(url_for(".index"), code=303)


@bp.post("/<int:ballot_id>/proxies/<int:proxy_id>/ballots")
@allow(rules.is_holder, proxy=get_proxy)
@or_too_late
def cast(ballot_id: int, proxy: Proxy) -> Response:
    """Cast or replace the ballot of the member whose proxy this person carries, in the vote ``ballot_id``."""
    vote, form, place = get_vote_detail(ballot_id), read_carried(proxy.id), place_of(proxy.id)
    if vote.vote.kind is not VoteKind.MOTION:
        raise NotFoundError
    check_open(vote.state)
    line = find_carried(vote, str(proxy.id))
    name = line.elector.label
    if not form.is_complete(line.mandate.number if line.mandate else None):
        fault = _("The vote of %(name)s was not cast: something is missing.", name=name)
        return show_again(vote, Sent(refused=place, form=form, fault=fault))
    actions.cast_by_proxy(actor(), ballot_id, proxy, Choice(form.choice.data), mandate=form.mandate.data or "")
    if marked := find_marked(ballot_id, place):
        return show_again(marked, Sent(cast=place))
    flash_message(_("The vote of %(name)s is recorded.", name=name))
    return redirect(url_for("votes.show", vote_id=ballot_id), code=303)


def _offered(form: ProxyForm, vote: VoteDetail) -> ProxyForm:
    """The form with those who have a vote to give, and those who may carry it."""
    me = actor()
    members = [(each.id, each.name) for each in list_roll(today_here())]
    if vote.vote.opens_at is not None:
        giving = set(list_principals(vote.vote.id))
        members = [row for row in members if row[0] in giving]
    if not me.is_staff:
        members = [row for row in members if row[0] == me.member_id]
    holders = list_possible_holders(None if me.is_staff else me.member_id)
    return form.offer(members, [(key, f"{person}, {member}") for key, person, member in holders])
